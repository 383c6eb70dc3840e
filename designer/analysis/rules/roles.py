"""Rules for clustered roles that are not VMs: network names, IP addresses and disks."""

from collections.abc import Iterator

from designer.analysis.by_architecture import analysis_of
from designer.analysis.finding import Severity
from designer.analysis.lookups import ids
from designer.analysis.rule import Observation, Rule
from designer.base.grouping import group_by
from designer.base.texts import Message, msg
from designer.infrastructure.two_clusters.clusters import voting_clusters
from designer.model.defaults.role_resources import IP_ADDRESS
from designer.model.design import Design
from designer.model.link import NetworkRole
from designer.model.node import NETBIOS_LENGTH, computer_name
from designer.model.reference.limits import Standing
from designer.model.tiers import is_from_backup
from designer.model.workload import VirtualMachine, WorkloadKind
from designer.resilience.evaluation.name_lists import named
from designer.resilience.failover.dependencies import CONFIGURATION, group_chain


def missing_network_name(design: Design) -> Iterator[Observation]:
    """CL30: clients reach a role only through its client access point."""
    lacking = ids([role for role in _roles(design) if not role.network_name.strip()])
    if lacking:
        yield Observation(
            lacking,
            msg(
                "No network name is set for {roles}. Clients need a name that follows the role from server to server.",
                roles=named(design, lacking),
            ),
            msg("Enter a network name for each of these roles."),
        )


def duplicate_network_name(design: Design) -> Iterator[Observation]:
    """CL31: a network name is a computer object in the domain, like those of the nodes and the cluster."""
    roles = group_by(_roles(design), lambda role: computer_name(role.network_name.strip()))
    clusters = [cluster.cluster.name for cluster in voting_clusters(design) if len(cluster.nodes) > 1 or cluster.groups]
    typed = (*(alike[0].network_name for name, alike in roles.items() if name), *clusters)
    for name, spellings in group_by(typed, lambda name: computer_name(name.strip())).items():
        subjects = (*ids(roles.get(name, [])), *(node.id for node in design.nodes if computer_name(node.name) == name))
        owners: tuple[str | Message, ...] = (
            *(msg("the cluster {name}", name=cluster) for cluster in clusters if computer_name(cluster) == name),
            *(named(design, subjects) if subjects else ()),
        )
        if len(owners) > 1:
            yield Observation(
                subjects,
                msg(
                    "The network name {name} is used by {owners}. Windows ignores case and uses the first 15 "
                    "characters, so only one of them can come online.",
                    name=spellings[0],
                    owners=owners,
                ),
                msg("Give each cluster and role a network name that is unique in its first 15 characters."),
            )


def invalid_network_name(design: Design) -> Iterator[Observation]:
    """CL32: a network name must be a DNS label, and NetBIOS keeps only its first 15 characters."""
    for role in _roles(design):
        name, remedy = role.network_name.strip(), msg("Use at most 15 letters, digits and hyphens.")
        if name and not _is_label(name):
            text = msg("The network name “{name}” of {role} is not a valid computer name.", name=name, role=role.name)
            yield Observation((role.id,), text, remedy, Severity.ERROR)
        elif len(name) > NETBIOS_LENGTH:
            text = msg(
                "The network name “{name}” of {role} is longer than 15 characters; NetBIOS truncates it.",
                name=name,
                role=role.name,
            )
            yield Observation((role.id,), text, remedy)


def missing_address(design: Design) -> Iterator[Observation]:
    """CL33: the Network Name resource depends on an IP Address resource."""
    lacking = ids([role for role in _roles(design) if not role.address])
    if lacking:
        yield Observation(
            lacking,
            msg(
                "No IP address is set for {roles}. A network name cannot come online without one.",
                roles=named(design, lacking),
            ),
            msg("Enter an IP address, or DHCP, for each of these roles."),
        )


def missing_disks(design: Design) -> Iterator[Observation]:
    """CL34: only a generic service can do without cluster storage."""
    lacking = ids([role for role in _roles(design) if not role.luns and role.kind is not WorkloadKind.GENERIC_SERVICE])
    if lacking:
        yield Observation(
            lacking,
            msg(
                "No LUN is assigned to {roles}. A file server or SQL Server instance keeps its data on cluster disks.",
                roles=named(design, lacking),
            ),
            analysis_of(design).role_lun_remedy,
        )


def subnets_without_or(design: Design) -> Iterator[Observation]:
    """CL35: an IP address comes online only in its own subnet, so the name must be content with any one of them."""
    clients = [network for network in design.networks if NetworkRole.CLIENT in network.roles]
    if not clients or any(network.stretched for network in clients):
        return
    surviving = (role for role in _roles(design) if not is_from_backup(design, role))
    wrong = ids([role for role in surviving if role.address and _is_tied_to_a_subnet(design, role)])
    if wrong:
        text = msg(
            "The client network is not stretched, but the network name of {roles} does not depend on alternative "
            "IP addresses. It cannot come online in the subnet of the other site.",
            roles=named(design, wrong),
        )
        remedy = msg(
            "Give the role an IP address in each subnet, and join them with OR in the dependencies of its network name."
        )
        yield Observation(wrong, text, remedy)


def _is_tied_to_a_subnet(design: Design, role: VirtualMachine) -> bool:
    """Whether the role may run at several sites, but its name needs one particular IP address."""
    group = design.group_of(role.id)
    if group is None or len({design.node(node_id).site for node_id in group.hosts_among(design.node_ids)}) < 2:
        return False
    chain = group_chain(design, group)
    return any(len(clause) == 1 and chain.type_of(clause[0]) == IP_ADDRESS for clause in chain.needs[CONFIGURATION])


def _is_label(name: str) -> bool:
    plain = name.replace("-", "").replace("_", "")
    return plain.isalnum() and not name.isdigit() and name == name.strip("-")


def _roles(design: Design) -> list[VirtualMachine]:
    return [vm for vm in design.vms if not vm.is_vm]


_ASSUMED = Standing.JUDGEMENT
RULES: tuple[Rule, ...] = (
    Rule("CL30", Severity.ERROR, msg("Role without a network name"), missing_network_name, (), _ASSUMED),
    Rule("CL31", Severity.ERROR, msg("Duplicate network name"), duplicate_network_name, ("S63",), judges_names=True),
    Rule("CL32", Severity.WARNING, msg("Invalid network name"), invalid_network_name, ("S63",)),
    Rule("CL33", Severity.WARNING, msg("Role without an IP address"), missing_address, (), _ASSUMED),
    Rule("CL34", Severity.ERROR, msg("Role without disks"), missing_disks, (), _ASSUMED),
    Rule("CL35", Severity.ERROR, msg("Subnets without an OR dependency"), subnets_without_or, (), _ASSUMED),
)
