"""Fixes for the wizard's obstacles that the design rules have no quick fix for."""

from collections.abc import Iterator

from msgspec import Struct

from designer.analysis.rules.products import FAMILY_LABELS
from designer.base.texts import Message, msg
from designer.editing.cluster_enabler.configure import managed_arrays, releases_for
from designer.editing.commands.bulk import SetProperties
from designer.editing.commands.elements import RenameElement
from designer.editing.commands.properties import SetClusterSetting, Value
from designer.editing.fixes import fix_for
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.naming import free_id, free_name, names_in
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.infrastructure.storage.lookup import pool_of
from designer.model.array import MIRRORVIEW_FAMILIES, SRDF_FAMILIES, ArrayFamily, LunCopy, LunPair
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.policy import EnablerProduct
from designer.model.project import Project
from designer.model.reference import limits

_NAME_LENGTH = 120


class Pairing(Struct, frozen=True):
    """A product and the arrays it drives. ``family`` and ``model`` are what a switch to it puts in the design."""

    product: EnablerProduct
    families: frozenset[ArrayFamily]
    family: ArrayFamily
    model: str
    text: Message
    references: tuple[str, ...]


PAIRINGS: tuple[Pairing, ...] = (
    Pairing(
        EnablerProduct.MIRRORVIEW_CE,
        MIRRORVIEW_FAMILIES,
        ArrayFamily.CLARIION,
        "CX4",
        msg("CLARiiON CX4 or VNX arrays, replicated by MirrorView/S, with MirrorView/CE"),
        ("S24", "S33", "S37"),
    ),
    Pairing(
        EnablerProduct.SRDF_CE,
        SRDF_FAMILIES,
        ArrayFamily.VMAX,
        "V-Max SE",
        msg("Symmetrix DMX, VMAX or PowerMax arrays, replicated by SRDF/S, with SRDF/CE"),
        ("S24", "S25", "S38"),
    ),
)


def project_of(design: Design) -> Project:
    """Return a project with only this design, on which to try fixes."""
    return Project(title=design.label, designs=(design,))


def switches(design: Design) -> tuple[Command, ...]:
    """Return a switch to each pairing, with the licences it needs; the one that keeps the arrays comes first."""
    arrays = managed_arrays(design)
    order = sorted(PAIRINGS, key=lambda pairing: sum(array.family not in pairing.families for array in arrays))
    return tuple(_switch(design, pairing) for pairing in order)


def _switch(design: Design, pairing: Pairing) -> Command:
    arrays, product = managed_arrays(design), name_of_choice(pairing.product)
    like = next((array for array in arrays if array.family in pairing.families), None)
    family, model = (pairing.family, pairing.model) if like is None else (like.family, like.model)
    fields: dict[str, Value] = {"family": family, "model": model, "licences": (), "preset": "", "owned": False}
    wrong = [array.id for array in arrays if array.family not in pairing.families]
    steps: tuple[Command, ...] = (
        SetClusterSetting(design.id, "enabler.product", pairing.product),
        SetProperties(design.id, tuple((array, path, value) for array in wrong for path, value in fields.items())),
        *_renames(design, wrong, family),
    )
    name = (
        msg("Switch to {model} arrays with {product}", model=model, product=product)
        if wrong
        else msg("Keep the arrays and switch to {product}", product=product)
    )
    switched = MacroCommand(steps, name).apply(project_of(design))
    licences = fix_for(switched, design.id, "ST20", (array.id for array in arrays))
    return MacroCommand(steps if licences is None else (*steps, licences), name)


def _renames(design: Design, array_ids: list[str], family: ArrayFamily) -> Iterator[Command]:
    """Rename the arrays that are called after the model or family that they no longer are."""
    for array in (design.array(array_id) for array_id in array_ids):
        old = [word for word in (array.model, str(FAMILY_LABELS[array.family])) if word and word in array.name]
        if old:
            name = array.name.replace(old[0], str(FAMILY_LABELS[family]))[:_NAME_LENGTH]
            yield RenameElement(design.id, array.id, name)


def replicate(design: Design, lun_ids: tuple[str, ...]) -> Iterator[Command]:
    """Offer to mirror the unreplicated LUNs that have an array at another site, a linked one if possible."""
    changes = []
    for lun in (lun for lun in map(design.lun, lun_ids) if pool_of(design, lun) is None):
        home = design.array(lun.r1.array)
        linked = {end for link in design.replication_links if home.id in {link.a, link.b} for end in (link.a, link.b)}
        remote = sorted((array for array in design.arrays if array.site != home.site), key=lambda a: a.id not in linked)
        if lun.r2 is None and remote:
            changes.append((lun.id, "r2", LunCopy(array=remote[0].id, size_gib=lun.r1.size_gib)))
    if changes:
        yield MacroCommand((SetProperties(design.id, tuple(changes)),), msg("Replicate the LUNs to the other site"))


def upgrade(design: Design, *, for_shared_volumes: bool = False) -> Iterator[Command]:
    """Offer the oldest release that supports the nodes' Windows version and, if asked, Cluster Shared Volumes."""
    for release in releases_for(design):
        if not for_shared_volumes or release.shared_volumes is not limits.Support.NO:
            name = msg("Use Cluster Enabler {version}", version=release.text)
            yield MacroCommand((SetClusterSetting(design.id, "enabler.version", release.text),), name)
            return


class SplitLuns(DesignCommand, frozen=True):
    """Replace shared LUNs by one ordinary LUN for each VM on them, dividing their size and write rates equally."""

    lun_ids: tuple[str, ...]

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Give each VM its own LUN")

    def _edit(self, design: Design) -> Design:
        luns, vms = {lun.id: lun for lun in design.luns}, {vm.id: vm for vm in design.vms}
        ids, names = set(design.by_id), set(names_in(design))
        for lun in (design.lun(lun_id) for lun_id in self.lun_ids):
            users = [vm for vm in vms.values() if lun.id in vm.luns]
            luns[lun.id] = share = _share(lun, max(len(users), 1))
            for vm in users[1:]:
                own = share.evolve(
                    id=free_id(f"lun-{vm.id.removeprefix('vm-')}", ids),
                    name=free_name(lun.name, names),
                    r1=share.r1.evolve(device=""),
                    r2=share.r2 and share.r2.evolve(device=""),
                    consistency_group=None,
                )
                ids.add(own.id)
                names.add(own.name)
                luns[own.id] = own
                vms[vm.id] = vm.evolve(luns=tuple(own.id if held == lun.id else held for held in vm.luns))
        return design.evolve(luns=tuple(luns.values()), vms=tuple(vms.values()))


def _share(lun: LunPair, parts: int) -> LunPair:
    def part(copy: LunCopy) -> LunCopy:
        return copy.evolve(size_gib=-(-copy.size_gib // parts))

    return lun.evolve(
        csv=False,
        r1=part(lun.r1),
        r2=lun.r2 and part(lun.r2),
        write_mib_s=lun.write_mib_s and lun.write_mib_s / parts,
        peak_write_mib_s=lun.peak_write_mib_s and lun.peak_write_mib_s / parts,
    )
