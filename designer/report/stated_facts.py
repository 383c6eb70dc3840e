"""The assumptions that a document states: today's facts with their origins, and the stored entries that apply."""

from collections.abc import Iterable, Iterator

from designer.base.texts import Message, msg, msg_in
from designer.editing.requirements.backup_texts import setting_text
from designer.editing.requirements.equipment_texts import equipment_text, owned_items
from designer.editing.requirements.imported_assumptions import entries_for
from designer.editing.requirements.imported_texts import is_source
from designer.editing.requirements.table import (
    ACCEPTED_STORAGE,
    ARRAY_BASIS,
    DISTANCE,
    GROWTH,
    HEADROOM,
    MAX_LINK,
    OWNED,
    VCPU_RATIO,
)
from designer.model.backup import SOUND_POLICY
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.register import RegisterEntry
from designer.model.requirements import ArrayBasis, FactOrigin
from designer.model.write_load import WriteOrigin, throughput_text, write_load
from designer.report.content import Text

_ORIGINS = {
    FactOrigin.STATED: msg_in("origin of a fact", "stated"),
    FactOrigin.MEASURED: msg_in("origin of a fact", "measured"),
    FactOrigin.DEFAULT: msg_in("origin of a fact", "default"),
}
DEFAULT_ORIGIN = _ORIGINS[FactOrigin.DEFAULT]
_OF_WRITES = {WriteOrigin.MEASURED: FactOrigin.MEASURED, WriteOrigin.ASSUMED: FactOrigin.DEFAULT}
_USUAL_DIRTY_RATE = "During a live migration, each VM changes 10 MiB of its memory per second, the default."
"""Every import stores this sentence. The assumptions chapter gives the design's own rate instead."""


def stated_facts(design: Design) -> Iterator[tuple[Message, Text, Message]]:
    """Yield the title, value and origin of each fact that the sizes rest on."""
    if not design.vms:
        return
    growth = () if design.is_today else (GROWTH,)
    if growth and GROWTH.read(design)[""] is None:
        yield GROWTH.title, msg_in("growth", "none planned"), _ORIGINS[FactOrigin.DEFAULT]
    for fact in (*growth, VCPU_RATIO, HEADROOM, DISTANCE, MAX_LINK):
        value = fact.read(design).get("")
        if value is not None:
            yield fact.title, fact.text(value), _ORIGINS[fact.origin(design)]
    if ACCEPTED_STORAGE.origin(design) is FactOrigin.STATED:
        accepted = design.cluster.requirements.accepted_storage
        yield ACCEPTED_STORAGE.title, ACCEPTED_STORAGE.text(accepted), _ORIGINS[FactOrigin.STATED]
    if design.arrays and design.cluster.requirements.sizes_by_use:
        yield ARRAY_BASIS.title, ARRAY_BASIS.text(ArrayBasis.USED), _ORIGINS[FactOrigin.STATED]
    if not design.is_in_service and (items := owned_items(design)):
        yield OWNED.title, equipment_text(items, (design,)), _ORIGINS[FactOrigin.STATED]
    if policy := design.cluster.requirements.backup:
        origin = FactOrigin.DEFAULT if policy.restore_mb_s == SOUND_POLICY.restore_mb_s else FactOrigin.STATED
        yield msg("Backup and restore rate"), setting_text(policy, "restore_mb_s"), _ORIGINS[origin]
    if not design.is_single_site:
        writes = write_load(design).whole
        yield msg("Average writes of all VMs"), throughput_text(writes.average_mib_s), _origin_text(writes.origins)


def printed_entries(project: Project, design: Design) -> tuple[RegisterEntry, ...]:
    """Return the entries of the registers that hold for the variant, without an import's name and repetitions."""
    english = project.document.own_words("en")
    printed: dict[object, RegisterEntry] = {}
    for entry in entries_for(project, design):
        is_imported = entry.reason and is_source(entry.reason)
        if not is_imported:
            printed.setdefault(entry.id, entry)
        elif english.get(entry.text, entry.text) != _USUAL_DIRTY_RATE or entry.owner or entry.status:
            # Two imports store the same sentences.
            printed.setdefault((entry.text, entry.owner, entry.status), entry.evolve(reason=""))
    return tuple(printed.values())


def _origin_text(origins: Iterable[WriteOrigin]) -> Message:
    first, *others = dict.fromkeys(_ORIGINS[_OF_WRITES.get(origin, FactOrigin.STATED)] for origin in origins)
    if not others:
        return first
    return msg("partly {first}, otherwise {others}", first=first, others=tuple(others))
