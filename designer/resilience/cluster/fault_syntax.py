"""Parse and describe fault expressions such as ``node:p1``, ``link:link-lan+witness`` or ``witness>node:p1``.

``+`` joins simultaneous faults. ``>`` (or the word ``then``) starts the next one after the cluster has settled.
"""

import re
from collections.abc import Callable, Iterable
from copy import replace
from enum import StrEnum
from urllib.parse import quote, unquote

from msgspec import Struct

from designer.base.errors import UnknownElement
from designer.base.texts import Decimal, Message, as_message, msg, msg_in, site_text
from designer.base.units import US_PER_MS, milliseconds_text
from designer.infrastructure.storage.arbitration import witness_mirror
from designer.infrastructure.storage.lookup import kind_for
from designer.infrastructure.storage.pair import handled_together
from designer.infrastructure.topology.carriers import carriers_of, runs_on_host_fabrics, sites_of
from designer.infrastructure.topology.down import Down
from designer.model.array import Array, LunPair
from designer.model.defaults.names import link_text
from designer.model.defaults.role_resources import resource_names
from designer.model.design import Design, Element
from designer.model.link import NetworkLink, ReplicationLink, SanLink, WitnessPath
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.products import mediator_of, product_of
from designer.model.site import Site
from designer.model.switch import Switch
from designer.model.witness import Witness, WitnessKind
from designer.model.workload import VirtualMachine
from designer.resilience.network.link_quality import Quality


class LossKind(StrEnum):
    """Kinds of fault targets, as written in expressions.

    Some are administrator actions, given as repairs: ``quorum`` forces quorum on a node, ``promote`` makes one side of
    a pair writable, ``update`` copies R2's changes back to R1, and ``prevent-quorum`` starts a node that may only join.

    ``pair`` suspends a pair, or resumes it as a repair. ``split`` makes both sides writable. ``swap`` makes a pair's
    R1/R2 swap fail. ``resource`` makes one resource of a group fail on every node until it is repaired. ``race`` breaks
    nothing: if two sides can win the witness, that site locks it first.

    ``drive`` fails one pool drive of a node, or replaces it as a repair. ``route`` cuts every link in a cable route.
    ``failover``, an administrator's action, starts the Hyper-V replicas of the VMs that are down.
    ``ransomware`` encrypts the data of all VMs. It takes no part down, and only the simulation knows it.
    """

    NODE = "node"
    NODES = "nodes"
    ARRAY = "array"
    PATH = "path"
    FABRIC = "fabric"
    FABRIC_SHARED = "fabric-shared"
    SITE = "site"
    WITNESS = "witness"
    LINK = "link"
    NIC = "nic"
    ENABLER = "enabler"
    VM = "vm"
    RANSOMWARE = "ransomware"
    RESOURCE = "resource"
    QUORUM = "quorum"
    PREVENT_QUORUM = "prevent-quorum"
    PAIR = "pair"
    SPLIT = "split"
    PROMOTE = "promote"
    UPDATE = "update"
    SWAP = "swap"
    RACE = "race"
    MEDIATOR = "mediator"
    DRIVE = "drive"
    SWITCH = "switch"
    ROUTE = "route"
    FAILOVER = "failover"


_RESERVED = re.compile(r"[+>~@%]|\s(?=then\b)|^\s|\s$")
"""What has a meaning in an expression, and is percent-encoded in the name of a route."""

_WITHOUT_ID = frozenset({LossKind.WITNESS, LossKind.MEDIATOR, LossKind.FAILOVER, LossKind.RANSOMWARE})

ONLY_REPAIRS = frozenset(
    {LossKind.QUORUM, LossKind.PREVENT_QUORUM, LossKind.PROMOTE, LossKind.UPDATE, LossKind.FAILOVER}
)
"""Administrator actions, which are valid only as repairs."""

ONLY_FAULTS = frozenset({LossKind.SPLIT, LossKind.RANSOMWARE})
"""Faults that cannot be repaired directly: a split ends when one copy is promoted, and ransomware with a restore."""


class Loss(Struct, frozen=True):
    """One fault target.

    ``id`` is empty for the witness, ``NODE/NETWORK`` for an adapter, ``LUN/ARRAY`` for one side of a pair, and
    ``GROUP/RESOURCE`` for a resource: ``vm``, ``configuration``, ``disk``, ``enabler``, or the id of an additional one.
    """

    kind: LossKind
    id: str = ""
    quality: Quality | None = None

    def __str__(self) -> str:
        """Format the fault as an expression."""
        if self.quality is not None:
            return f"{self.kind.value}:{self.id}~{_format_quality(self.quality)}"
        name = _RESERVED.sub(lambda sign: quote(sign[0]).replace("~", "%7E"), self.id)
        return self.kind.value if self.kind in _WITHOUT_ID else f"{self.kind.value}:{name}"

    @property
    def element(self) -> str:
        """The id of the affected element, or of the element that owns the affected part; empty if there is none."""
        return "" if self.kind is LossKind.ROUTE else self.id.partition("/")[0]


def _format_quality(quality: Quality) -> str:
    words = []
    if quality.loss_ppm:
        words.append(f"loss={_format_decimal(quality.loss_ppm, _PPM_PER_PERCENT)}")
    if quality.latency_us:
        words.append(f"latency={_format_decimal(quality.latency_us, US_PER_MS)}")
    return ",".join(words)


def _format_decimal(whole: int, unit: int) -> str:
    """Format thousandths or ten-thousandths as a decimal without trailing zeros."""
    return f"{whole // unit}.{whole % unit:0{len(str(unit)) - 1}d}".rstrip("0").rstrip(".")


Instant = tuple[Loss, ...]
"""Simultaneous faults."""

_SUBJECTS: dict[LossKind, tuple[type, ...]] = {
    LossKind.NODE: (Node,),
    LossKind.NODES: (Site,),
    LossKind.ARRAY: (Array,),
    LossKind.PATH: (Site,),
    LossKind.FABRIC: (Site,),
    LossKind.FABRIC_SHARED: (Site,),
    LossKind.SITE: (Site,),
    LossKind.LINK: (ReplicationLink, NetworkLink, SanLink, WitnessPath),
    LossKind.ENABLER: (Node,),
    LossKind.VM: (VirtualMachine,),
    LossKind.QUORUM: (Node,),
    LossKind.PREVENT_QUORUM: (Node,),
    LossKind.PAIR: (LunPair,),
    LossKind.SPLIT: (LunPair,),
    LossKind.UPDATE: (LunPair,),
    LossKind.SWAP: (LunPair,),
    LossKind.RACE: (Site,),
    LossKind.DRIVE: (Node,),
    LossKind.SWITCH: (Switch,),
}


def parse_target(text: str, design: Design) -> tuple[Instant, ...]:
    """Parse a fault expression into its instants. Raises :class:`UnknownElement` for an unknown keyword or id."""
    steps = re.split(r">|\s+then\s+", text.strip())
    return tuple(tuple(_parse_fault(part.strip(), design) for part in step.split("+")) for step in steps)


_KIND_BY_ELEMENT: dict[type[Element], LossKind] = {
    Node: LossKind.NODE,
    Array: LossKind.ARRAY,
    Site: LossKind.SITE,
    Witness: LossKind.WITNESS,
    Mediator: LossKind.MEDIATOR,
    VirtualMachine: LossKind.VM,
    ReplicationLink: LossKind.LINK,
    NetworkLink: LossKind.LINK,
    SanLink: LossKind.LINK,
    WitnessPath: LossKind.LINK,
    Switch: LossKind.SWITCH,
}


def failing(elements: Iterable[Element]) -> Instant:
    """Return the simultaneous failure of these elements, skipping those that cannot fail on their own."""
    struck = ((element, _KIND_BY_ELEMENT.get(type(element))) for element in elements)
    return tuple(Loss(kind, "" if kind in _WITHOUT_ID else element.id) for element, kind in struck if kind is not None)


def format_target(instants: tuple[Instant, ...]) -> str:
    """Format the instants as a fault expression."""
    return ">".join("+".join(str(loss) for loss in instant) for instant in instants)


def _parse_fault(part: str, design: Design) -> Loss:
    part, mark, degraded = part.partition("~")
    if mark:
        return _parse_degraded_link(part, degraded, design)
    word, _, element_id = part.partition(":")
    if part in _WITHOUT_ID:
        return _parse_without_id(LossKind(part), design)
    if word not in set(LossKind) - _WITHOUT_ID or not element_id:
        raise UnknownElement(
            "target-unreadable",
            msg(
                "“{target}” is not a valid target; use {known}, or combine them with + or “then”.",
                target=part,
                known=(*_FORMS, LossKind.FAILOVER.value) if design.replica else _FORMS,
            ),
        )
    kind = LossKind(word)
    if kind in _SUBJECTS and _is_subject(design, kind, element_id):
        return Loss(kind, element_id)
    if kind is LossKind.RESOURCE and _is_resource(design, element_id):
        return Loss(kind, element_id)
    known, text = _known_ids(design, kind)
    if name := next((name for name in (element_id, unquote(element_id)) if name in known), None):
        return Loss(kind, name)
    if known:
        text = replace(text, params=(("target", part), ("design", design.label), ("known", known)))
    else:
        text = msg("“{target}”: the design {design} has no elements of this type.", target=part, design=design.label)
    raise UnknownElement("target-unknown", text, subjects=(element_id,))


def _is_resource(design: Design, resource_id: str) -> bool:
    """Look in one group only, since listing the resources of a thousand takes long."""
    group_id, _, name = resource_id.partition("/")
    group = next((group for group in design.groups if group.id == group_id), None)
    return group is not None and name in resource_names(design.vm(group.vm), group)


def _known_ids(design: Design, kind: LossKind) -> tuple[tuple[str, ...], Message]:
    """Return the ids that this kind of fault can name, and the text that rejects any other, yet to be filled in."""
    if kind is LossKind.NIC:
        ids = (f"{node.id}/{nic.network}" for node in design.nodes for nic in node.nics)
        return tuple(ids), msg("“{target}”: the design {design} has no such adapter; it has {known}.")
    if kind is LossKind.RESOURCE:
        ids = (f"{group.id}/{name}" for group in design.groups for name in resource_names(design.vm(group.vm), group))
        return tuple(ids), msg("“{target}”: the design {design} has no such resource; it has {known}.")
    if kind is LossKind.PROMOTE:
        ids = (f"{lun.id}/{copy.array}" for lun in design.luns if lun.r2 is not None for copy in lun.copies)
        return tuple(ids), msg("“{target}”: the design {design} has no such side of a pair; it has {known}.")
    if kind is LossKind.ROUTE:
        links: tuple[NetworkLink | ReplicationLink, ...] = (*design.network_links, *design.replication_links)
        names = dict.fromkeys(link.route for link in links if link.route)
        return tuple(names), msg("“{target}”: the design {design} has no such cable route; it has {known}.")
    ids = (element.id for element in subjects(design, kind))
    return tuple(ids), msg("“{target}”: the design {design} has no such element; it has {known}.")


def valid_targets(design: Design) -> tuple[Loss, ...]:
    """Return every single target that the design has, for a failure or a repair."""
    targets = [Loss(kind, known) for kind in LossKind for known in _known_ids(design, kind)[0]]
    parts = {
        LossKind.WITNESS: design.witness,
        LossKind.MEDIATOR: mediator_of(design),
        LossKind.FAILOVER: design.replica,
        LossKind.RANSOMWARE: design.vms or None,
    }
    return (*targets, *(Loss(kind) for kind, part in parts.items() if part is not None))


def _parse_without_id(kind: LossKind, design: Design) -> Loss:
    if kind is LossKind.WITNESS and design.witness is None:
        raise UnknownElement("witness-none", msg("The design {design} has no witness.", design=design.label))
    if kind is LossKind.MEDIATOR and mediator_of(design) is None:
        raise UnknownElement("mediator-none", msg("The design {design} has no mediator.", design=design.label))
    if kind is LossKind.FAILOVER and design.replica is None:
        raise replica_needed(design)
    if kind is LossKind.RANSOMWARE and not design.vms:
        raise UnknownElement("vms-none", msg("The design {design} has no VMs to encrypt.", design=design.label))
    return Loss(kind)


def replica_needed(design: Design) -> UnknownElement:
    return UnknownElement("replica-none", msg("The design {design} has no standby cluster.", design=design.label))


def _parse_degraded_link(part: str, text: str, design: Design) -> Loss:
    loss = _parse_fault(part, design)
    if loss.kind is not LossKind.LINK:
        raise UnknownElement(
            "target-not-degradable",
            msg("“{target}”: only a link can be degraded; use link:ID~loss=2,latency=50.", target=f"{part}~{text}"),
        )
    matches = [_QUALITY.fullmatch(word.strip()) for word in text.split(",")]
    given = {match["what"]: float(match["number"]) for match in matches if match is not None}
    if None in matches or len(given) != len(matches):
        raise UnknownElement(
            "quality-unreadable",
            msg(
                "“{target}”: after ~ give loss= in per cent, latency= in ms, or both separated by a comma: "
                "link:{id}~loss=2,latency=50.",
                target=f"{part}~{text}",
                id=loss.id,
            ),
        )
    loss_ppm = round(given.get("loss", 0.0) * _PPM_PER_PERCENT)
    latency_us = round(given.get("latency", 0.0) * US_PER_MS)
    if not (loss_ppm or latency_us) or loss_ppm > _MAX_LOSS_PPM or latency_us > _MAX_LATENCY_US:
        raise UnknownElement(
            "quality-out-of-range",
            msg(
                "“{target}”: packet loss must be from 0.0001 to 99\u00a0% and latency from 0.001 to 60,000\u00a0ms; "
                "for a complete link failure use link:{id}.",
                target=f"{part}~{text}",
                id=loss.id,
            ),
        )
    return Loss(LossKind.LINK, loss.id, Quality(loss_ppm, latency_us))


def subjects(design: Design, kind: LossKind) -> tuple[Element, ...]:
    """Return the elements that this kind of fault can name with a plain id, in order."""
    return tuple(
        element for element in design.elements() if kind in _SUBJECTS and _is_subject(design, kind, element.id)
    )


def _is_subject(design: Design, kind: LossKind, element_id: str) -> bool:
    element = design.find(element_id)
    if kind is LossKind.DRIVE:
        return element in design.pool_nodes
    return isinstance(element, _SUBJECTS[kind]) and not (isinstance(element, LunPair) and element.r2 is None)


def _ends_of_adapter(loss: Loss) -> tuple[str, str]:
    node_id, _, network_id = loss.id.partition("/")
    return node_id, network_id


_PPM_PER_PERCENT = 10_000
_MAX_LOSS_PPM, _MAX_LATENCY_US = 99 * _PPM_PER_PERCENT, 60_000 * US_PER_MS
_QUALITY = re.compile(r"(?P<what>loss|latency)=(?P<number>\d{1,5}(?:\.\d{1,4})?)", re.ASCII)
_FORMS = (
    "node:ID",
    "nodes:SITE",
    "array:ID",
    "path:SITE",
    "fabric:SITE",
    "fabric-shared:SITE",
    "site:ID",
    "link:ID",
    "link:ID~loss=PERCENT,latency=MS",
    "switch:ID",
    "route:NAME",
    "nic:NODE/NETWORK",
    "drive:NODE",
    "enabler:NODE",
    "vm:ID",
    "resource:GROUP/RESOURCE",
    "quorum:NODE",
    "prevent-quorum:NODE",
    "pair:LUN",
    "split:LUN",
    "promote:LUN/ARRAY",
    "update:LUN",
    "swap:LUN",
    "race:SITE",
    "witness",
    "mediator",
    "ransomware",
)


def down_by(design: Design, losses: Instant) -> Down:
    """Return the components that these faults take down."""
    down = Down()
    for loss in losses:
        down = down.plus(_components(design, loss))
    return down


def newly_down(design: Design, before: Down, losses: Instant) -> Down:
    """Return what these faults take down given ``before``: the second failed host path takes down the fabric."""
    down = down_by(design, losses)
    if down.drives & before.drives:
        down = replace(down, unrebuilt=down.unrebuilt - before.drives)  # a failed drive has no more data to lose
    for site_id in sorted({loss.id for loss in losses if loss.kind is LossKind.PATH}):
        times = sum(loss.kind is LossKind.PATH and loss.id == site_id for loss in losses)
        if times + (site_id in before.paths) > 1:
            down = down.plus(_all_fabrics(design, site_id))
    return down


def newly_up(design: Design, before: Down, repaired: Instant) -> Down:
    """Return what these repairs restore. The first host path back also restores replication links that share it."""
    up = down_by(design, repaired)
    for loss in repaired:
        if loss.kind is LossKind.PATH and loss.id in before.fabrics:
            up = up.plus(Down(links=_all_fabrics(design, loss.id).links))
    return up


def _components(design: Design, loss: Loss) -> Down:  # noqa: C901, PLR0911, PLR0912 - one return per kind
    """Return the components that one fault takes down."""
    ids = frozenset({loss.id})
    match loss.kind:
        case LossKind.NODE:
            return Down(nodes=ids)
        case LossKind.NODES:
            return Down(nodes=frozenset(node.id for node in design.nodes_in(loss.id)))
        case LossKind.ARRAY:
            return Down(arrays=ids, witness=_hosts_disk_witness(design, loss.id))
        case LossKind.PATH:
            return _one_path(design, loss.id)
        case LossKind.FABRIC:
            return _fabric(design, loss.id, shared=False)
        case LossKind.FABRIC_SHARED:
            return _fabric(design, loss.id, shared=True)
        case LossKind.SITE:
            return _site(design, loss.id)
        case LossKind.WITNESS:
            return Down(witness=True)
        case LossKind.MEDIATOR:
            return Down(mediator=True)
        case LossKind.LINK:
            return _link(design, loss)
        case LossKind.ROUTE:
            return _cable_route(design, loss.id)
        case LossKind.NIC:
            return Down(nics=frozenset({_ends_of_adapter(loss)}))
        case LossKind.SWITCH:
            return Down(switches=ids)
        case LossKind.DRIVE:
            return Down(drives=ids, unrebuilt=ids)
        case LossKind.ENABLER:
            return Down(enablers=ids)
        case LossKind.VM:
            return Down(vms=ids)
        case LossKind.SWAP:
            return Down(swaps=frozenset(handled_together(design, loss.id)))
        case LossKind.RESOURCE:
            return Down(resources=ids)
        case LossKind.RACE:
            return Down(first=ids)
        case _:  # an administrator's action
            return Down()


def _link(design: Design, loss: Loss) -> Down:
    """Take down a link and the replication links that it carries. A link that is only degraded stays up."""
    if loss.quality is not None:
        return Down()
    carried = (link.id for link in design.replication_links if link.carrier == loss.id)
    return Down(links=frozenset({loss.id, *carried}))


def _cable_route(design: Design, route: str) -> Down:
    """Cut every cable in the route. A carried replication link has no cable of its own."""
    dedicated = (link for link in design.replication_links if not carriers_of(design, link))
    cables: tuple[NetworkLink | ReplicationLink, ...] = (*design.network_links, *dedicated)
    return down_by(design, failing(link for link in cables if link.route == route))


def _one_path(design: Design, site_id: str) -> Down:
    """Take down one host path of the site, and the replication links on its fabrics that have no second path."""
    is_only_path = design.site(site_id).fabrics == 1 and not design.uses_iscsi
    if is_only_path:
        return _all_fabrics(design, site_id)
    links = frozenset(link.id for link in _on_fabrics(design, site_id) if link.paths == 1)
    return Down(paths=frozenset({site_id}), links=links)


def _fabric(design: Design, site_id: str, *, shared: bool) -> Down:
    """Take down all host paths of the site, and the replication links that share its fabric (ST25)."""
    arrays = {array.id for array in design.arrays_in(site_id)}
    links = set()
    for link in design.replication_links:
        ends_at_site = link.a in arrays or link.b in arrays
        shares_fabric = shared or (link.shares_host_fabric and not design.switches)
        if ends_at_site and shares_fabric:
            links.add(link.id)
    return Down(fabrics=frozenset({site_id}), links=frozenset(links))


def _all_fabrics(design: Design, site_id: str) -> Down:
    """Take down the site's Fibre Channel switches, and so the replication links that end on them too."""
    ending = frozenset(link.id for link in _on_fabrics(design, site_id))
    return _fabric(design, site_id, shared=False).plus(Down(links=ending))


def _on_fabrics(design: Design, site_id: str) -> list[ReplicationLink]:
    links = design.replication_links
    return [link for link in links if runs_on_host_fabrics(design, link) and site_id in sites_of(design, link)]


def _site(design: Design, site_id: str) -> Down:
    arrays = frozenset(array.id for array in design.arrays_in(site_id))
    witness = design.witness
    # A hosted share fails with its node or VM, which may have left the site.
    has_share = witness is not None and witness.site == site_id and design.witness_host is None
    lost = has_share or any(_hosts_disk_witness(design, array) for array in arrays)
    return Down(
        nodes=frozenset(node.id for node in design.nodes_in(site_id)),
        arrays=arrays,
        sites=frozenset({site_id}),
        witness=lost,
        mediator=design.mediator is not None and design.mediator.site == site_id,
    )


def _hosts_disk_witness(design: Design, array_id: str) -> bool:
    witness = design.witness
    is_there = witness is not None and witness.kind is WitnessKind.DISK and witness.array == array_id
    return is_there and witness_mirror(design) is None


def describe(design: Design, instants: tuple[Instant, ...]) -> Message:
    """Describe the event in words, using element names. The winner of a race is no fault, and is named last."""
    winners = [loss for instant in instants for loss in instant if loss.kind is LossKind.RACE]
    if not winners:
        return _sequence_text(design, instants, _loss_text)
    faults = without_race(instants)
    if not faults:
        return _loss_text(design, winners[-1])
    site, text = design.name_of(winners[-1].id), _sequence_text(design, faults, _loss_text)
    return msg("{faults}, and {site} wins the race for the witness", faults=text, site=site)


def failure_in_sentence(design: Design, instants: tuple[Instant, ...]) -> Message:
    """Describe the event for use inside a sentence, as in "the failure of the witness, then the primary site"."""
    return _sequence_text(design, instants, _loss_in_sentence)


def without_race(instants: tuple[Instant, ...]) -> tuple[Instant, ...]:
    """Return the instants without the choice of who wins the race for the witness."""
    kept = (tuple(loss for loss in instant if loss.kind is not LossKind.RACE) for instant in instants)
    return tuple(instant for instant in kept if instant)


def _sequence_text(design: Design, instants: tuple[Instant, ...], name: Callable[[Design, Loss], Message]) -> Message:
    texts = tuple(name(design, loss) for loss in instants[0])
    first = texts[0] if len(texts) == 1 else msg("{together} together", together=texts)
    if len(instants) == 1:
        return first
    return msg("{first}, then {second}", first=first, second=_sequence_text(design, instants[1:], name))


def _loss_in_sentence(design: Design, loss: Loss) -> Message:
    if loss.kind is LossKind.SITE:
        return site_text(design.name_of(loss.id))
    if loss.kind is LossKind.WITNESS:
        return msg_in("what fails", "the witness")
    if loss.kind is LossKind.MEDIATOR:
        return msg_in("what fails", "the mediator")
    return _loss_text(design, loss)


def packet_loss_text(quality: Quality) -> Message:
    """Give a link's packet loss as a percentage."""
    return msg("{value}\u00a0%", value=Decimal(quality.loss_ppm / _PPM_PER_PERCENT, 4, keep_zeros=False))


def _degraded_text(line: Message, quality: Quality) -> Message:
    lost = packet_loss_text(quality)
    slow = milliseconds_text(quality.latency_us)
    if not quality.latency_us:
        return msg("{line} with {loss} packet loss", line=line, loss=lost)
    if not quality.loss_ppm:
        return msg("{line} with {latency} of added latency", line=line, latency=slow)
    return msg("{line} with {loss} packet loss and {latency} of added latency", line=line, loss=lost, latency=slow)


def _loss_text(design: Design, loss: Loss) -> Message:  # noqa: C901, PLR0911, PLR0912 - one return per kind
    name = design.name_of(loss.id)
    match loss.kind:
        case LossKind.NODE:
            return msg("server {name}", name=name)
        case LossKind.NODES:
            return msg("all servers of {site}", site=name)
        case LossKind.ARRAY | LossKind.SITE | LossKind.SWITCH:
            return as_message(name)
        case LossKind.PATH:
            return msg("one host path of {site}", site=name)
        case LossKind.FABRIC | LossKind.FABRIC_SHARED:
            return _fabric_text(design, loss)
        case LossKind.WITNESS:
            return msg("witness")
        case LossKind.MEDIATOR:
            return msg("mediator")
        case LossKind.RANSOMWARE:
            return msg("ransomware attack")
        case LossKind.FAILOVER:
            return msg("failover to the replicas")
        case LossKind.LINK:
            return _link_fault_text(design, loss)
        case LossKind.ROUTE:
            return msg("cable route {route}", route=loss.id)
        case LossKind.DRIVE:
            return msg("one drive of {name}", name=name)
        case LossKind.ENABLER:
            return msg("Cluster Enabler service on {name}", name=name)
        case LossKind.VM:
            return _guest_text(design, loss)
        case LossKind.RESOURCE:
            return _resource_text(design, loss)
        case LossKind.QUORUM:
            return msg("forced quorum on {name}", name=name)
        case LossKind.PREVENT_QUORUM:
            return msg("start of {name} with prevent quorum", name=name)
        case LossKind.PAIR:
            return msg("replication of {name}", name=name)
        case LossKind.SPLIT:
            return msg("splitting {name}", name=name)
        case LossKind.UPDATE | LossKind.SWAP:
            return _reversal_text(design, loss)
        case LossKind.RACE:
            return msg("{site} wins the race for the witness", site=name)
        case LossKind.PROMOTE:
            return _promotion_text(design, loss)
        case LossKind.NIC:  # pragma: no branch - no further kind
            return _adapter_text(design, loss)


def _fabric_text(design: Design, loss: Loss) -> Message:
    site = design.name_of(loss.id)
    if loss.kind is LossKind.FABRIC_SHARED:
        if design.uses_iscsi:
            return msg("iSCSI and replication paths of {site}", site=site)
        return msg("host and replication fabric of {site}", site=site)
    if design.uses_iscsi:
        return msg("all iSCSI paths of {site}", site=site)
    return msg("all server-to-array fabrics of {site}", site=site)


def _link_fault_text(design: Design, loss: Loss) -> Message:
    match design.find(loss.id):
        case SanLink(node=node_id, array=array_id):
            line = msg("SAN link {node} – {array}", node=design.name_of(node_id), array=design.name_of(array_id))
        case WitnessPath(name=name, site=site_id):
            line = msg("witness link “{name}” from {site}", name=name, site=design.name_of(site_id))
        case _:
            line = link_text(design.name_of(loss.id))
    return line if loss.quality is None else _degraded_text(line, loss.quality)


def _guest_text(design: Design, loss: Loss) -> Message:
    name = design.name_of(loss.id)
    if design.vm(loss.id).is_vm:
        return msg("guest OS of {name}", name=name)
    return msg("service of {name}", name=name)


def _promotion_text(design: Design, loss: Loss) -> Message:
    lun_id, _, array_id = loss.id.partition("/")
    return msg("{array} made the writable side of {pair}", array=design.name_of(array_id), pair=design.name_of(lun_id))


def _adapter_text(design: Design, loss: Loss) -> Message:
    node_id, network_id = _ends_of_adapter(loss)
    return msg("adapter of {node} on {network}", node=design.name_of(node_id), network=design.name_of(network_id))


def _resource_text(design: Design, loss: Loss) -> Message:
    group_id, _, name = loss.id.partition("/")
    group = next(group for group in design.groups if group.id == group_id)
    called = resource_names(design.vm(group.vm), group)[name]
    return msg("{resource} of {group}", resource=called, group=group.name)


def _reversal_text(design: Design, loss: Loss) -> Message:
    lun = design.lun(loss.id)
    updates = loss.kind is LossKind.UPDATE
    if kind_for(product_of(design, lun)).has_r1_and_r2:
        return msg("R1 update of {name}", name=lun.name) if updates else msg("R1/R2 swap of {name}", name=lun.name)
    if updates:
        return msg("update of the former source of {name}", name=lun.name)
    return msg("reversal of the replication of {name}", name=lun.name)
