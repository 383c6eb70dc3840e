"""For each HR rule, a design that breaks it and the nearest one that does not."""

from designer.model.era import Era
from designer.model.link import Network, NetworkRole, PortUse
from designer.model.replica import ReplicaAuthentication, ReplicaProduct, ReplicaSettings
from designer.model.workload import ServiceKind, ServiceRole, VirtualMachine
from tests.support.designs import changed, changed_all, with_settings
from tests.support.unstretched import replicated
from tests.support.write_loads import growing


def ten_terabytes(link_mbit=300, **settings):
    """Ten VMs of 931 GiB, 10,000 GB in all: 46.3 Mbit/s at 5 % a day, which need 226 Mbit/s after 30 % growth."""
    design = changed_all(replicated(vms=10, settings=ReplicaSettings(**settings)), "vms", disk_gib=931)
    luns = tuple(lun.evolve(r1=lun.r1.evolve(size_gib=20_000)) for lun in design.luns)
    return changed(growing(design).evolve(luns=luns), "network_links", "link-lan", rate_mbit=link_mbit)


def with_second_link(design, rate_mbit, **fields):
    second = design.network_links[0].evolve(id="link-2", name="Second", rate_mbit=rate_mbit, **fields)
    return design.evolve(network_links=(*design.network_links, second))


def with_own_vm(design, **fields):
    """Add a VM that runs on the first standby node, from its own disks."""
    return design.evolve(vms=(*design.vms, VirtualMachine(id="own", name="DC2", node="s1", **fields)))


def _service(kind):
    """Two replicated VMs are one service."""
    first = changed(replicated(), "vms", "vm-01", service="S", service_kind=kind)
    return changed(first, "vms", "vm-02", service="S", service_kind=kind)


def standby_memory(gib):
    """One standby host for twelve VMs of 4 GiB."""
    return changed(replicated(3, 1), "nodes", "s1", memory_mib=(gib + 4) * 1024, reserve_mib=4096)


def free_space(gib):
    """One VM of 1,000 GiB, whose log grows by 50 GiB a day."""
    design = changed_all(replicated(vms=1), "vms", disk_gib=1000)
    return design.evolve(luns=tuple(lun.evolve(r1=lun.r1.evolve(size_gib=1000 + gib)) for lun in design.luns))


def standby_capacity(gib):
    """1,000 GiB of disks, 5 % more for a day's history, on a volume that is 80 % full: 1,320 GiB."""
    design = changed_all(replicated(vms=1, settings=ReplicaSettings(history_h=24)), "vms", disk_gib=1000)
    return changed(design, "arrays", "array-s", usable_gib=gib)


def _of(era, interval_s):
    return changed_all(replicated(settings=ReplicaSettings(interval_s=interval_s)), "nodes", os=era)


def _rights():
    return replicated(settings=ReplicaSettings(has_recovery_rights=True))


def _controller():
    return changed(replicated(), "vms", "vm-01", service_role=ServiceRole.DOMAIN_CONTROLLER)


def _far_path():
    design = replicated()
    return design.evolve(san_links=(*design.san_links, design.san_links[0].evolve(id="far", array="array-s")))


def host_adapters(rate_mbit):
    """One standby host receives all 10,000 GB, which need 226 Mbit/s."""
    design = changed_all(growing(replicated(3, 1, vms=10)), "vms", disk_gib=931)
    return changed(design, "nodes", "s1", nics=tuple(nic.evolve(rate_mbit=rate_mbit) for nic in design.node("s1").nics))


def with_replication_network():
    design = replicated()
    network = Network(id="net-rep", name="Dedicated", roles=(NetworkRole.REPLICATION,), vlan=40, stretched=False)
    return design.evolve(networks=(*design.networks, network))


def firewalled(*ports, **settings):
    design = replicated(settings=ReplicaSettings(**settings))
    return changed(design, "network_links", "link-lan", firewalled=True, open_ports=ports)


REPLICA_CASES = {
    "HR01": (lambda: replicated().evolve(network_links=()), replicated),
    "HR02": (lambda: ten_terabytes(57), lambda: ten_terabytes(58)),
    "HR03": (lambda: ten_terabytes(225), lambda: ten_terabytes(226)),
    "HR04": (lambda: standby_memory(47), lambda: standby_memory(50)),
    "HR05": (lambda: standby_capacity(1319), lambda: standby_capacity(1320)),
    "HR06": (lambda: free_space(49), lambda: free_space(50)),
    "HR07": (lambda: changed(replicated(), "vms", "vm-01", replicated=False), lambda: with_own_vm(replicated())),
    "HR08": (lambda: changed(replicated(), "vms", "vm-01", node="s1"), replicated),
    "HR09": (lambda: _of(Era.W2012, 30), lambda: _of(Era.W2012R2, 30)),
    "HR10": (_far_path, replicated),
    "HR11": (lambda: with_own_vm(_rights()), _rights),
    "HR12": (
        lambda: with_settings(ten_terabytes(), "targets", data_loss_s=300),
        lambda: with_settings(ten_terabytes(), "targets", data_loss_s=600),
    ),
    "HR13": (
        replicated,
        lambda: replicated(settings=ReplicaSettings(authentication=ReplicaAuthentication.CERTIFICATE)),
    ),
    "HR14": (_controller, lambda: with_own_vm(_controller(), service_role=ServiceRole.DOMAIN_CONTROLLER)),
    "HR15": (lambda: host_adapters(225), lambda: host_adapters(226)),
    "HR16": (with_replication_network, replicated),
    "HR17": (firewalled, lambda: firewalled(PortUse.REPLICA_HTTP)),
    "HR18": (
        lambda: replicated(settings=ReplicaSettings(product=ReplicaProduct.OTHER, has_recovery_rights=True)),
        _rights,
    ),
    "HR19": (lambda: _service(ServiceKind.ASYNC_GROUP), lambda: _service(ServiceKind.CONTROLLERS)),
}
