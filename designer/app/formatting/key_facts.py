"""The key properties of an element, for tooltips and screen readers."""

from designer.app.formatting.by_architecture import terms_of
from designer.base.texts import Message, msg, msg_n
from designer.base.units import MIB_PER_GIB, memory_text, milliseconds_text, rate_text
from designer.infrastructure.storage.capacity.usage import volume_usage
from designer.infrastructure.storage.lookup import pool_of
from designer.infrastructure.topology.carriers import as_carried
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.array import Array, LunPair, model_name
from designer.model.design import Design, Element
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.role_texts import role_counts
from designer.model.link import Network, NetworkLink, ReplicationLink, SanLink, WitnessPath
from designer.model.node import Node
from designer.model.pool import StoragePool
from designer.model.products import words_of
from designer.model.site import Site
from designer.model.surroundings import ExternalBox
from designer.model.switch import Switch
from designer.model.vlans import vlan_tags
from designer.model.witness import Witness
from designer.model.workload import VirtualMachine

_Facts = tuple[Message | str, ...]


def key_facts(design: Design, element: Element) -> _Facts:
    """Return at most three facts, most important first; none for notes, untagged networks and groups.

    Only the facts of a site, node, array, pool, CSV or replication link depend on other elements.
    """
    match element:
        case Site():
            return _of_site(design, element)
        case Node():
            cores = msg("{sockets}×{cores} cores", sockets=element.sockets, cores=element.cores_per_socket)
            return memory_text(element.memory_mib), cores, role_counts(design.vms_on(element.id))
        case Array():
            return _of_array(design, element)
        case VirtualMachine():
            return _of_role(design, element)
        case LunPair():
            return _of_lun(design, element)
        case ExternalBox(detail=detail) if detail:
            return (detail,)
        case StoragePool():
            volumes = msg_n(
                "{n} volume", "{n} volumes", sum(len(it.luns_on(element.id)) for it in each_cluster(design))
            )
            return name_of_choice(element.platform), _copies(element), volumes
        case _:
            return _of_witness(design, element) if isinstance(element, Witness) else _of_connectivity(design, element)


def _of_witness(design: Design, witness: Witness) -> _Facts:
    return name_of_choice(witness.kind), *terms_of(design).witness_facts


def _copies(pool: StoragePool) -> Message:
    return msg_n("{n} copy", "{n} copies", pool.copies)


def _of_lun(design: Design, lun: LunPair) -> _Facts:
    size = msg("size unknown") if lun.is_size_unknown else memory_text(lun.r1.size_gib * MIB_PER_GIB)
    if lun.csv and (usage := volume_usage(design).get(lun.id)) is not None:
        size = msg("{size}, {percent}\u00a0% used", size=size, percent=round(usage.percent))
    if lun.r2 is None and (pool := pool_of(design, lun)) is not None:
        return size, _copies(pool)
    if lun.r2 is None:
        return size, *terms_of(design).single_copy_facts
    state = dict(words_of(design, lun).states).get(lun.state) or name_of_choice(lun.state)
    return size, name_of_choice(lun.mode), state


def _of_role(design: Design, role: VirtualMachine) -> _Facts:
    last = terms_of(design).storage_fact(design, role)
    if role.is_vm:
        return memory_text(role.memory.startup_mib), msg_n("{n} vCPU", "{n} vCPUs", role.vcpus), last
    return *filter(None, (role.network_name, role.address)), last


def _of_site(design: Design, site: Site) -> _Facts:
    nodes, arrays = design.nodes_in(site.id), design.arrays_in(site.id)
    if not nodes and not arrays:
        return ()
    return (
        msg_n("{n} server", "{n} servers", len(nodes)),
        *((msg_n("{n} array", "{n} arrays", len(arrays)),) if arrays or not design.pools else ()),
        role_counts(vm for node in nodes for vm in design.vms_on(node.id)),
    )


def _of_array(design: Design, array: Array) -> _Facts:
    luns = design.luns_on(array.id)
    taken_gib = sum(copy.size_gib for lun in luns for copy in lun.copies if copy.array == array.id)
    taken = msg("{size} in use", size=memory_text(taken_gib * MIB_PER_GIB))
    return tuple(fact for fact in (model_name(array), msg_n("{n} LUN", "{n} LUNs", len(luns)), taken) if fact)


def _of_connectivity(design: Design, element: Element) -> _Facts:
    match element:
        case ReplicationLink():
            link = as_carried(design, element)
            return name_of_choice(link.protocol), rate_text(link.rate_mbit), _round_trip(link.rtt_us)
        case NetworkLink():
            networks = msg_n("{n} network", "{n} networks", len(element.networks))
            return rate_text(element.rate_mbit), _round_trip(element.rtt_us), networks
        case Switch():
            return msg_n("{n} port", "{n} ports", element.ports), f"MTU {element.mtu}"
        case Network() if tags := vlan_tags(design, element):
            return f"VLAN {', '.join(map(str, tags))}", f"MTU {element.mtu}"
        case SanLink():
            return msg_n("{n} path", "{n} paths", element.paths), rate_text(element.rate_mbit)
        case WitnessPath():
            return (_round_trip(element.rtt_us),)
        case _:
            return ()


def _round_trip(rtt_us: int) -> Message:
    return msg("RTT {time}", time=milliseconds_text(rtt_us))
