"""The assumptions that a document states: today's facts with their origins, and the stored entries that still hold."""

import re
from collections.abc import Iterator
from contextlib import suppress

from designer.assessment.targets import capacity_checks
from designer.base.errors import EditRefused
from designer.base.texts import Message, msg, msg_in
from designer.model.backup import SOUND_POLICY
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.register import RegisterEntry
from designer.model.requirements import FactOrigin
from designer.model.write_load import WriteOrigin, throughput_text, write_load
from designer.report.content import Text
from designer.report.wording.notices import outdated_text
from designer.report.wording.outdated import outdated_texts
from designer.requirements.backup_texts import setting_text
from designer.requirements.equipment_texts import equipment_text, owned_items
from designer.requirements.stored_texts import (
    is_source,
    left_out_text,
    outdated_entries,
    removals,
    sizing_entries,
)
from designer.requirements.table import ACCEPTED_STORAGE, DISTANCE, GROWTH, HEADROOM, MAX_LINK, OWNED, VCPU_RATIO
from designer.requirements.upgrade import upgrade

_ORIGINS = {
    FactOrigin.STATED: msg_in("origin of a fact", "stated"),
    FactOrigin.MEASURED: msg_in("origin of a fact", "measured"),
    FactOrigin.DEFAULT: msg_in("origin of a fact", "default"),
}
_OF_WRITES = {WriteOrigin.MEASURED: FactOrigin.MEASURED, WriteOrigin.ASSUMED: FactOrigin.DEFAULT}
_QUESTION = re.compile(r"Warning: (Rows? \d|Column “|Sheet “|Workbook:)")
"""An import's open question, as 0.4.0 stored it."""
_USUAL_DIRTY_RATE = "During a live migration, each VM changes 10 MiB of its memory per second, the default."
"""Every import stores this sentence. The assumptions chapter gives the design's own rate instead."""
_POOL_RESERVE = "Storage Spaces Direct is assumed to take "
"""Begins the sentence that an import stores if any of its variants has a pool."""
_SIZED_BY = {"growth": GROWTH, "ratio": VCPU_RATIO}


def stated_facts(project: Project, design: Design) -> Iterator[tuple[Message, Text, Message]]:
    """Yield the title, value and origin of each fact that the sizes rest on."""
    if not design.vms:
        return
    # An older import states its growth in a sentence, which is printed instead.
    if GROWTH.read(design)[""] is None and GROWTH.read(upgrade(project).design(design.id))[""] is None:
        yield GROWTH.title, msg_in("growth", "none planned"), _ORIGINS[FactOrigin.DEFAULT]
    for fact in (GROWTH, VCPU_RATIO, HEADROOM, DISTANCE, MAX_LINK):
        value = fact.read(design).get("")
        if value is not None:
            yield fact.title, fact.text(value), _ORIGINS[fact.origin(design)]
    if ACCEPTED_STORAGE.origin(design) is FactOrigin.STATED:
        accepted = design.cluster.requirements.accepted_storage
        yield ACCEPTED_STORAGE.title, ACCEPTED_STORAGE.text(accepted), _ORIGINS[FactOrigin.STATED]
    if items := owned_items(design):
        yield OWNED.title, equipment_text(items, (design,)), _ORIGINS[FactOrigin.STATED]
    if policy := design.cluster.requirements.backup:
        origin = FactOrigin.DEFAULT if policy.restore_mb_s == SOUND_POLICY.restore_mb_s else FactOrigin.STATED
        yield msg("Backup and restore rate"), setting_text(policy, "restore_mb_s"), _ORIGINS[origin]
    if not design.is_single_site:
        writes = write_load(design).whole
        first, *others = dict.fromkeys(_ORIGINS[_OF_WRITES.get(origin, FactOrigin.STATED)] for origin in writes.origins)
        mixed = msg("partly {first}, otherwise {others}", first=first, others=tuple(others))
        yield msg("Average writes of all VMs"), throughput_text(writes.average_mib_s), mixed if others else first


def printed_entries(project: Project, design: Design) -> tuple[RegisterEntry, ...]:
    """Leave out the sizing sentences that the facts replace, and an import's repetitions and name."""
    hidden = sizing_entries(project).keys() - {key for key, holds in _only_records(project, design).items() if holds}
    printed: dict[object, RegisterEntry] = {}
    english = project.document.own_words("en")
    for entry in project.registers:
        text = english.get(entry.text, entry.text)
        is_imported = entry.reason and is_source(entry.reason)
        is_question = is_imported and _QUESTION.match(text)
        is_usual = is_imported and text == _USUAL_DIRTY_RATE and not (entry.owner or entry.status)
        is_of_other_variant = is_imported and text.startswith(_POOL_RESERVE) and not design.pool_by_node
        if entry.id not in hidden and not (is_question or is_usual or is_of_other_variant):
            key = (entry.text, entry.owner, entry.status) if is_imported else entry.id
            printed.setdefault(key, entry.evolve(reason="") if is_imported else entry)
    return tuple(printed.values())


def text_warnings(project: Project, design: Design) -> Iterator[Message]:
    yield from left_out_warnings(project, design)
    yield from map(outdated_text, outdated_texts(project, design.id))


def left_out_warnings(project: Project, design: Design) -> Iterator[Message]:
    if count := len(removals(project)) + sum(not holds for holds in _only_records(project, design).values()):
        yield left_out_text(count)


def _only_records(project: Project, design: Design) -> dict[str, bool]:
    """Return the entries with a growth or vCPU ratio that the design does not store, and whether it meets them."""
    outdated, stating, claimed = outdated_entries(project), {}, design
    for key, stated in sizing_entries(project).items():
        is_for_it = "ratio" not in stated or ("headroom" in stated) != design.is_stretched
        for name, fact in _SIZED_BY.items():
            if is_for_it and key not in outdated and name in stated and fact.read(design)[""] is None:
                with suppress(EditRefused):
                    claimed = fact.write(claimed, {"": stated[name]})
                stating[key] = fact
    missed = {check.id for check in capacity_checks(claimed) if check.is_met is False} if stating else set()
    return {key: not missed if fact is GROWTH else fact.id not in missed for key, fact in stating.items()}
