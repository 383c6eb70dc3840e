"""The sites that an inventory names, which a sized cluster keeps together with their VMs."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from msgspec import Struct

from designer.base.texts import Message, msg, msg_n
from designer.importing.inventory import Host, Machine
from designer.importing.names import sanitize_name
from designer.importing.placement import ranked
from designer.planning.blueprint import PRIMARY, SECONDARY

_MAX_NAME = 120


class NamedSites(Struct, frozen=True):
    """``names`` by site id, and in ``homes`` the site id of each VM that stays at its site.

    ``further`` counts the sites beyond two.
    """

    names: Mapping[str, str]
    homes: Mapping[str, str]
    further: int = 0

    def assumptions(self, vms: int) -> Iterator[Message]:
        """Say where a design's ``vms`` VMs run."""
        if not self.homes:
            return
        if self.further:
            yield msg(
                "The inventory names {count} sites. The two with the most VMs become the cluster's sites and keep "
                "their VMs.",
                count=self.further + 2,
            )
        else:
            yield msg("The VMs stay at the two sites that the inventory names.")
        if others := vms - len(self.homes):
            yield msg_n(
                "{n} VM of neither site goes to the emptiest server.",
                "{n} VMs of neither site go to the emptiest servers.",
                others,
            )


NO_SITES = NamedSites({}, {})


def named_sites(machines: Mapping[str, Machine], hosts: Sequence[Host]) -> NamedSites:
    """Find the sites of the VMs, given by id: their hosts' locations or their datacenters, whichever are two.

    Failing that, the first of them with more than two counts. A single name says nothing about two sites.
    """
    locations = {host.name: host.site for host in hosts}
    datacenters = {host.name: host.datacenter for host in hosts}
    by_location = {key: locations.get(vm.host) or vm.datacenter for key, vm in machines.items()}
    by_datacenter = {key: vm.datacenter or datacenters.get(vm.host, "") for key, vm in machines.items()}
    candidates = []
    for of_vms, of_hosts in ((by_location, locations), (by_datacenter, datacenters)):
        sizes = Counter(of_vms.values())
        sizes.update(dict.fromkeys(of_hosts.values(), 0))
        if len(names := ranked(sizes)) > 1:
            candidates.append((names, of_vms))
    if not candidates:
        return NO_SITES
    names, of_vms = min(candidates, key=lambda option: len(option[0]) > 2)
    ids = {names[0]: PRIMARY, names[1]: SECONDARY}
    return NamedSites(
        {site_id: sanitize_name(name, _MAX_NAME) for name, site_id in ids.items()},
        {key: ids[name] for key, name in of_vms.items() if name in ids},
        len(names) - 2,
    )
