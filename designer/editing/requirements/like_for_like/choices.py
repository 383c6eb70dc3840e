"""The equipment for which the variants of one product have the same need, whatever their node counts.

Variants give their elements different ids, so equipment is matched by its *slot*: the first array of the primary site
is compared with the first array of the primary site. What the client owns is a fact, and has no slot.
"""

from abc import ABC, abstractmethod
from collections.abc import Hashable, Sequence

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.base.units import capacity_text
from designer.editing.commands.network import with_chosen_layout, with_chosen_san
from designer.editing.layout.spacing import with_free_positions
from designer.editing.support.lookups import with_element
from designer.editing.support.new_elements import with_mediator_paths
from designer.editing.support.replication_carrier import with_carrier
from designer.infrastructure.topology.carriers import is_on_routes
from designer.model.array import ARRAY_MODEL_FIELDS, Array, model_name
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.link import IP_PROTOCOLS, NetworkLink, ReplicationLink, SanProtocol
from designer.model.node import default_edition
from designer.model.set_values import as_automatic, set_rate_mbit
from designer.model.site import SiteRole
from designer.model.switch import Switch
from designer.model.value_kind import ValueKind
from designer.model.witness import WitnessKind
from designer.planning.extent import inter_site_links, main_sites
from designer.planning.generate import generate_values
from designer.planning.network.circuit_speeds import bandwidth_text
from designer.planning.platforms import platform_of
from designer.planning.reshape import with_witness_at, witness_place
from designer.planning.sizing.array_need import ordered_gib
from designer.planning.sizing.links import with_set_rate


class Slot(Struct, frozen=True):
    """The position by which equipment is matched between variants, such as the first array of the primary site.

    ``sort`` is the role of a site or the sort of a link, and ``number`` says which of several such elements is meant.
    """

    sort: Hashable = None
    number: int = 0


class Chosen(Struct, frozen=True):
    """What a variant has in a slot. The ``value`` is None while it is automatic, and ``text`` says what is there.

    Where variants differ, "Make equal" gives all of them the one with the highest ``precedence``.
    """

    element_id: str
    value: Hashable
    text: Message | str
    precedence: int = 0


class EquipmentChoice(ABC):
    """One respect in which variants should be equal, such as the arrays' capacity. It can be read and copied."""

    title: Message

    @abstractmethod
    def read(self, design: Design) -> dict[Slot, Chosen]: ...

    @abstractmethod
    def copy(self, source: Design, source_id: str, design: Design, element_id: str) -> Design:
        """Return the design in which this element is like that of the source."""


class _SanProtocol(EquipmentChoice):
    title = msg("SAN protocol")

    def read(self, design: Design) -> dict[Slot, Chosen]:
        """Read the protocol. Fibre Channel has precedence if the architect chose it, but not as a mere default."""
        if not design.arrays:
            return {}
        protocol = SanProtocol.ISCSI if design.uses_iscsi else SanProtocol.FC
        precedence = 1 if design.uses_iscsi else 2 * design.has_chosen_fibre_channel
        return {Slot(): Chosen(design.id, protocol, name_of_choice(protocol), precedence)}

    def copy(self, source: Design, source_id: str, design: Design, element_id: str) -> Design:  # noqa: ARG002 - interface
        return with_chosen_san(design, SanProtocol.ISCSI if source.uses_iscsi else SanProtocol.FC)


class _NetworkLayout(EquipmentChoice):
    title = msg("Network layout")

    def read(self, design: Design) -> dict[Slot, Chosen]:
        layout = design.network_layout
        text = msg("not set") if layout is None else name_of_choice(layout)
        return {Slot(): Chosen(design.id, layout, text, precedence=layout is not None)}

    def copy(self, source: Design, source_id: str, design: Design, element_id: str) -> Design:  # noqa: ARG002 - interface
        return with_chosen_layout(design, source.network_layout)


class _WindowsEdition(EquipmentChoice):
    """The nodes' Windows edition, compared within one Windows version. A variant that mixes editions is left out."""

    title = msg("Edition")

    def read(self, design: Design) -> dict[Slot, Chosen]:
        if len({(node.os, node.edition) for node in design.nodes}) != 1:
            return {}
        node = design.nodes[0]
        is_typed = node.edition is not default_edition(node.os)
        return {Slot(node.os): Chosen(node.id, node.edition, name_of_choice(node.edition), is_typed)}

    def copy(self, source: Design, source_id: str, design: Design, element_id: str) -> Design:  # noqa: ARG002 - interface
        edition = source.node(source_id).edition
        return with_element(design, *(node.evolve(edition=edition) for node in design.nodes))


class _ArrayCapacity(EquipmentChoice):
    title = msg("Array capacity")

    def read(self, design: Design) -> dict[Slot, Chosen]:
        found = {}
        for slot, array in _by_slot(design, design.arrays).items():
            set_gib = _set_capacity_gib(design, array)
            found[slot] = Chosen(array.id, set_gib, capacity_text(ordered_gib(design, array)), precedence=set_gib or 0)
        return found

    def copy(self, source: Design, source_id: str, design: Design, element_id: str) -> Design:
        set_gib = _set_capacity_gib(source, source.array(source_id))
        array = as_automatic(design.array(element_id), ValueKind.VOLUME_SIZE)
        return with_element(design, array.evolve(usable_gib=set_gib))


class _ArrayModel(EquipmentChoice):
    title = msg("Array model")

    def read(self, design: Design) -> dict[Slot, Chosen]:
        found = {}
        for slot, array in _by_slot(design, design.arrays).items():
            model = array.family, array.model
            is_typed = model != platform_of(design).product.array
            found[slot] = Chosen(array.id, model, model_name(array) or name_of_choice(array.family), is_typed)
        return found

    def copy(self, source: Design, source_id: str, design: Design, element_id: str) -> Design:
        array = design.array(element_id).with_fields_of(source.array(source_id), ARRAY_MODEL_FIELDS)
        return with_element(design, array)


class _SwitchModel(EquipmentChoice):
    title = msg("Switch model")

    def read(self, design: Design) -> dict[Slot, Chosen]:
        switches = [switch for site in design.sites for switch in design.switches_in(site.id)]
        found = {}
        for slot, switch in _by_slot(design, switches).items():
            found[slot] = Chosen(switch.id, switch.model, switch.model or msg("not set"), bool(switch.model))
        return found

    def copy(self, source: Design, source_id: str, design: Design, element_id: str) -> Design:
        """Give the switch the source's model and its number of ports, unless it needs more ports than that."""
        model = next(switch for switch in source.switches if switch.id == source_id)
        switch = next(switch for switch in design.switches if switch.id == element_id)
        ports = max(model.ports, switch.ports) if switch.automatic_ports else model.ports
        changed = switch.evolve(model=model.model, ports=ports, automatic_ports=model.automatic_ports)
        return with_element(design, changed)


class _WitnessSite(EquipmentChoice):
    """The site of a file share witness.

    Whether a variant needs a witness, and of which type, depends on its nodes, and is not compared here.
    """

    title = msg("Site of the witness")

    def read(self, design: Design) -> dict[Slot, Chosen]:
        witness = design.witness
        if witness is None or witness.kind is not WitnessKind.FILE_SHARE:
            return {}
        return {Slot(): _chosen_site(design, witness.id, witness.site)}

    def copy(self, source: Design, source_id: str, design: Design, element_id: str) -> Design:  # noqa: ARG002 - interface
        moved = with_witness_at(design, witness_place(source))
        if design.witness is None or moved.witness is None:
            return moved
        return with_element(moved, moved.witness.evolve(name=design.witness.name))


class _MediatorSite(EquipmentChoice):
    title = msg("Site of the mediator")

    def read(self, design: Design) -> dict[Slot, Chosen]:
        mediator = design.mediator
        return {} if mediator is None else {Slot(): _chosen_site(design, mediator.id, mediator.site)}

    def copy(self, source: Design, source_id: str, design: Design, element_id: str) -> Design:  # noqa: ARG002 - interface
        """Put the mediator at the site with the same role as in the source, or in the cloud if there is none."""
        if source.mediator is None or design.mediator is None:
            return design
        site = design.site_with_role(_role_of(source, source.mediator.site))
        mediator = design.mediator.evolve(site=None if site is None else site.id, hosted_by=None)
        return with_free_positions(with_mediator_paths(with_element(design, mediator)), (element_id,))


class _ReplicationCarrier(EquipmentChoice):
    title = msg("Replication link")

    def read(self, design: Design) -> dict[Slot, Chosen]:
        found = {}
        for number, link in enumerate(design.replication_links):
            if design.switches and link.protocol in IP_PROTOCOLS and not link.owned:
                is_dedicated = not is_on_routes(design, link)
                text = msg("dedicated circuits") if is_dedicated else msg("the routes between the sites")
                found[Slot(link.protocol, number)] = Chosen(link.id, is_dedicated, text, is_dedicated)
        return found

    def copy(self, source: Design, source_id: str, design: Design, element_id: str) -> Design:
        link = next(link for link in source.replication_links if link.id == source_id)
        return with_carrier(design, element_id, on_routes=is_on_routes(source, link)) or design


class _Bandwidth(EquipmentChoice):
    title = msg("Bandwidth")

    def read(self, design: Design) -> dict[Slot, Chosen]:
        found: dict[Slot, Chosen] = {}
        for link in inter_site_links(design):
            if isinstance(link, ReplicationLink) and is_on_routes(design, link):
                continue
            # A replication link's rate is a total, which suits only the same paths.
            sort = None if isinstance(link, NetworkLink) else (link.protocol, link.paths)
            if not link.owned:
                number = sum(slot.sort == sort for slot in found)
                set_mbit = set_rate_mbit(link)
                found[Slot(sort, number)] = Chosen(link.id, set_mbit, bandwidth_text(design, link), set_mbit or 0)
        return found

    def copy(self, source: Design, source_id: str, design: Design, element_id: str) -> Design:
        set_mbit = set_rate_mbit(next(link for link in inter_site_links(source) if link.id == source_id))
        if set_mbit is not None:
            return with_set_rate(design, (element_id,), set_mbit)
        link = next(link for link in inter_site_links(design) if link.id == element_id)
        return with_element(design, as_automatic(link, ValueKind.BANDWIDTH))


CHOICES = (
    _SanProtocol(),
    _NetworkLayout(),
    _WindowsEdition(),
    _ArrayCapacity(),
    _ArrayModel(),
    _SwitchModel(),
    _WitnessSite(),
    _MediatorSite(),
    _ReplicationCarrier(),
    _Bandwidth(),
)


def _by_slot[Placed: (Array, Switch)](design: Design, elements: Sequence[Placed]) -> dict[Slot, Placed]:
    found = {}
    for site in main_sites(design):
        at_site = [element for element in elements if element.site == site.id]
        for number, element in enumerate(at_site):
            if not element.owned:
                found[Slot(site.role, number)] = element
    return found


def _set_capacity_gib(design: Design, array: Array) -> int | None:
    """Return the entered capacity, or the planned one if it was kept while the need has changed."""
    if array.usable_gib is not None or ValueKind.VOLUME_SIZE not in array.set_values:
        return array.usable_gib
    released = with_element(design, as_automatic(array, ValueKind.VOLUME_SIZE))
    automatic = generate_values(released, [(array.id, ValueKind.VOLUME_SIZE)]).array(array.id)
    return None if automatic.planned_gib == array.planned_gib else ordered_gib(design, array)


def _chosen_site(design: Design, element_id: str, site_id: str | None) -> Chosen:
    """Return the site of a witness or a mediator as a choice.

    A place outside both sites has precedence, since "Make equal" must not cost the others their automatic failover.
    """
    role = _role_of(design, site_id)
    text = msg("outside both sites") if site_id is None else design.name_of(site_id)
    return Chosen(element_id, role, text, precedence=role is SiteRole.THIRD)


def _role_of(design: Design, site_id: str | None) -> SiteRole:
    return SiteRole.THIRD if site_id is None else design.site(site_id).role
