"""Commands that state a fact. ``revise`` takes it on to the other variants."""

import re
from collections.abc import Mapping, Sequence
from functools import partial
from math import fsum

from designer.base.quantities import COPY_RATE
from designer.base.texts import Message, msg
from designer.editing.commands.reshape import AddDerivedDesign
from designer.editing.requirements.differences import VMS
from designer.editing.requirements.followed_by_today import follows
from designer.editing.requirements.primary_site import PRIMARY_SITE, both_sites, building_name, reversed_designs
from designer.editing.requirements.site_swap import aligned_with, with_swapped_sites
from designer.editing.requirements.table import (
    AUTOMATIC_RECOVERY,
    AUTOMATIC_SITE_RECOVERY,
    CHANGE_RATE,
    CONFIRMED,
    FACT_BY_ID,
    HOST_NAME,
    OWNED,
    RTO,
    SITE_RTO,
    VLAN,
    lot_id,
)
from designer.editing.requirements.vms import can_hold_vms, with_workload_of
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import design_for_label, in_design, shortened
from designer.editing.support.naming import free_computer_name
from designer.editing.undo.command import BaseCommand, refusal
from designer.editing.undo.command_sharing import Sharing
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.equipment import Equipment
from designer.model.era import Era
from designer.model.ownership import as_new_cluster
from designer.model.policy import allows_manual_recovery
from designer.model.project import Project
from designer.model.site import SiteRole
from designer.model.write_load import throughput_text, write_load
from designer.planning.owned_equipment import LOT_KEYS, lot_of
from designer.planning.structure.era_change import in_era

_DEMAND_BY_RTO = {RTO.id: AUTOMATIC_RECOVERY, SITE_RTO.id: AUTOMATIC_SITE_RECOVERY}


class SetFact(DesignCommand, frozen=True):
    """Set a fact of the table. Its default counts as stated from then on; None leaves it to the program again.

    A new RTO of hours also withdraws the demand that recovery be automatic, which can be made again afterwards.
    """

    fact_id: str
    value: object
    key: str = ""

    sharing = Sharing(makes_choices=False)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Change {what}", what=FACT_BY_ID[self.fact_id].title)

    def _edit(self, design: Design) -> Design:
        """Change nothing where the fact does not apply."""
        fact = FACT_BY_ID[self.fact_id]
        if self.key not in fact.read(design):
            return design
        is_new = self.value != fact.read(design)[self.key]
        design = fact.write(design, {self.key: self.value})
        demand = _DEMAND_BY_RTO.get(fact.id)
        if demand and is_new and isinstance(self.value, int) and allows_manual_recovery(self.value):
            design = demand.write(design, {"": False})
        if fact is VLAN and self.value not in {None, fact.read(design)[self.key]}:
            raise refusal("value-refused", msg("Another network already has VLAN {vlan}.", vlan=str(self.value)))
        is_markable = fact.id in CONFIRMED.read(design)
        return CONFIRMED.write(design, {fact.id: self.value is not None}) if is_markable else design


class ConfirmAssumptions(DesignCommand, frozen=True):
    """Record that these assumed values hold. ``ids`` are keys of the fact ``CONFIRMED``."""

    ids: tuple[str, ...]

    sharing = Sharing(makes_choices=False)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Confirm assumptions")

    def _edit(self, design: Design) -> Design:
        return CONFIRMED.write(design, dict.fromkeys(self.ids, True))


class SetHostNames(BaseCommand, frozen=True):
    """Name a site's nodes as a series from ``first``, in each variant that shares a name there with this one."""

    design_id: str
    role: SiteRole
    first: str

    sharing = Sharing(makes_choices=False)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Rename the hosts")

    def apply(self, project: Project) -> Project:
        """Give a node the same name in all these variants. Refuse a name that a node of the other site has."""
        edited = project.design(self.design_id)
        designs = self._designs_to_rename(project, edited)

        # The series covers this site's nodes in all of them, except a node that the edited variant has elsewhere.
        elsewhere = edited.node_ids.difference(self._node_ids(edited))
        node_ids: list[str] = []
        for design in designs:
            node_ids += [node_id for node_id in self._node_ids(design) if node_id not in elsewhere]

        taken: list[str] = []
        for design in designs:
            taken += [node.name for node in design.nodes if node.id not in node_ids]

        names = self._series(node_ids, taken)
        for design in designs:
            own_names = {node.id: names[node.id] for node in design.nodes if node.id in names}
            project = in_design(project, design.id, partial(_with_host_names, names=own_names))
        return project

    def _designs_to_rename(self, project: Project, edited: Design) -> list[Design]:
        """Return the edited variant, and then each other one that shares a host's name at this site with it."""
        own_names = {node_id: edited.node(node_id).name for node_id in self._node_ids(edited)}
        if not own_names:
            return []
        designs = [edited]
        for other in project.designs:
            shares_a_name = bool(own_names.items() & HOST_NAME.read(other).items())
            if other.id != edited.id and shares_a_name and follows(other, HOST_NAME):
                designs.append(other)
        return designs

    def _node_ids(self, design: Design) -> list[str]:
        return [node.id for node in design.nodes if design.site(node.site).role is self.role]

    def _series(self, node_ids: Sequence[str], taken: Sequence[str]) -> dict[str, str]:
        first = self.first.strip()
        first += "01" if first and not re.search(r"\d(\.|$)", first) and "." not in first else ""
        if free_computer_name(first, taken) != first:
            raise refusal("name-taken", msg("A server of the other site is already called {name}.", name=first))
        names: dict[str, str] = {}
        for node_id in dict.fromkeys(node_ids):
            names[node_id] = free_computer_name(first, [*taken, *names.values()])
        return names


def _with_host_names(design: Design, names: Mapping[str, str]) -> Design:
    return HOST_NAME.write(design, names)


class SetWrites(DesignCommand, frozen=True):
    """State the average or the peak of all VMs' writes, which each VM takes its present share of. None withdraws it."""

    mib_s: float | None
    is_peak: bool = False

    sharing = Sharing(makes_choices=False)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Change {what}", what=msg("Peak writes") if self.is_peak else msg("Average writes"))

    def _edit(self, design: Design) -> Design:
        """Refuse a peak below the average."""
        load, field = write_load(design), "peak_write_mib_s" if self.is_peak else "write_mib_s"
        shares = [load.of_vms((vm.id,)).average_mib_s for vm in design.vms]
        total = fsum(shares)
        mib_s, present_mib_s = self.mib_s, load.whole.peak_mib_s if self.is_peak else total
        if mib_s and mib_s == round(present_mib_s, COPY_RATE.digits):
            mib_s = present_mib_s  # the rounded figure that the field shows is confirmed
        if self.is_peak and mib_s is not None and round(mib_s, 6) < round(total, 6):
            message = msg("The peak cannot be below the average of {rate}.", rate=throughput_text(total))
            raise refusal("value-refused", message)
        fractions = [share / total if total else 1 / len(shares) for share in shares]
        rates = [None if mib_s is None else mib_s * fraction for fraction in fractions]
        design = design.evolve(
            vms=tuple(vm.evolve(**{field: rate}) for vm, rate in zip(design.vms, rates, strict=True)),
            luns=tuple(lun.evolve(**{field: None}) for lun in design.luns),
        )
        return design if self.is_peak or self.mib_s is not None else CHANGE_RATE.write(design, {"": None})


class SetOwnedEquipment(DesignCommand, frozen=True):
    """State all that the client owns. The variant uses what it has a place for."""

    items: tuple[Equipment, ...]

    sharing = Sharing(makes_choices=False)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Change {what}", what=OWNED.title)

    def _edit(self, design: Design) -> Design:
        """Refuse a link that is at a site, and anything else that is at neither of the two."""
        if any((item.kind, item.site) not in LOT_KEYS for item in self.items):
            raise refusal(
                "value-refused",
                msg(
                    "Equipment that the client owns must be at the primary or secondary site. A link must be between "
                    "the two sites."
                ),
            )
        lots = {lot_id(key): lot_of([item for item in self.items if (item.kind, item.site) == key]) for key in LOT_KEYS}
        return OWNED.write(design, lots)


class SwapSites(BaseCommand, frozen=True):
    """Make the other building the primary site, in every variant that has the same primary site as this one.

    Names that ``wordings`` give, such as "Primary site", follow the role.
    """

    design_id: str
    wordings: tuple[DefaultNames, ...] = (ENGLISH_NAMES,)

    @property
    def sharing(self) -> Sharing:
        return Sharing(makes_choices=False, swapped_id=self.design_id)

    def label(self, project: Project) -> Message:
        design = design_for_label(project, self.design_id)
        sites = both_sites(design, project.designs) if design else None
        if sites and (name := building_name(sites[1])):
            return msg("Make {site} the primary site", site=name)
        return msg("Swap primary and secondary site")

    def apply(self, project: Project) -> Project:
        """Refuse if no variant has a second site. A cluster that exists is refused, and else left as it is."""
        design = project.design(self.design_id)
        if design.is_in_service:
            raise refusal("sites-in-service", msg("This cluster already exists, so its sites cannot be swapped."))
        if both_sites(design, project.designs) is None:
            raise refusal("sites-missing", msg("The variant needs a primary and a secondary site."))
        differing = reversed_designs(design, project.designs)
        return _with_swapped(project, [other for other in project.designs if other not in differing], self.wordings)


def _with_swapped(project: Project, designs: Sequence[Design], wordings: Sequence[DefaultNames]) -> Project:
    """Swap the sites of these variants, which agree on the primary site."""
    known = [*designs, *aligned_with(designs[0], project.designs, wordings)]
    for design in designs:
        if not design.is_in_service:
            project = in_design(project, design.id, partial(with_swapped_sites, others=known, wordings=wordings))
    return project


class AddOnOtherVersion(BaseCommand, frozen=True):
    """Append a copy of the variant on another Windows version. The difference is asked for, and so it stays."""

    design_id: str
    era: Era
    label_text: str

    sharing = Sharing(brings_facts=True)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Add design {label}", label=shortened(self.label_text))

    def apply(self, project: Project) -> Project:
        moved = in_era(as_new_cluster(project.design(self.design_id)), self.era)[0]
        return AddDerivedDesign(moved, self.label_text).apply(project)


class UseEverywhere(BaseCommand, frozen=True):
    """End a difference: give all variants this design's value. VMs and their writes go together, as do host names."""

    design_id: str
    fact_id: str = VMS
    key: str = ""
    wordings: tuple[DefaultNames, ...] = (ENGLISH_NAMES,)

    sharing = Sharing(makes_choices=False)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        fact = FACT_BY_ID.get(self.fact_id)
        other_title = msg("Primary site") if self.fact_id == PRIMARY_SITE else msg("Workload")
        return msg("Use in all variants: {what}", what=fact.title if fact else other_title)

    def apply(self, project: Project) -> Project:
        source, changed = project.design(self.design_id), project
        if self.fact_id == PRIMARY_SITE:
            differing = reversed_designs(source, project.designs)
            return _with_swapped(project, differing, self.wordings) if differing else project
        for design in project.designs:
            changed = in_design(changed, design.id, lambda other: self._agreeing(other, source))
        return changed

    def _agreeing(self, design: Design, source: Design) -> Design:
        fact = FACT_BY_ID.get(self.fact_id)
        if design.is_today and (fact is None or not follows(design, fact)):
            return design
        if fact is None:
            return with_workload_of(design, source) if can_hold_vms(design) and can_hold_vms(source) else design
        own, theirs = fact.read(design), fact.read(source)
        keys = [key for key in own if key in theirs and (key == self.key or fact is HOST_NAME)]
        values = {key: theirs[key] for key in keys if theirs[key] != own[key]}
        return fact.write(design, values) if values else design
