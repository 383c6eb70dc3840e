"""The assumptions that a document states: today's facts with their origins, and the stored entries that still hold.

Imports up to 0.4.0 stored their sizing as sentences, such as "Memory, vCPUs and disks are sized for 20 % growth."
Where the design has that fact today, the fact is printed instead. Where the sentence is its *only record*, the figure
is read from it, and the sentence is printed for as long as the design is large enough for that figure.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress

from msgspec import Struct

from designer.assessment.targets import capacity_checks
from designer.base.errors import EditRefused
from designer.base.texts import Message, msg, msg_in
from designer.editing.requirements.backup_texts import setting_text
from designer.editing.requirements.equipment_texts import equipment_text, owned_items
from designer.editing.requirements.fact import ClientFact
from designer.editing.requirements.stored_texts import (
    is_as_imported,
    is_source,
    left_out_text,
    outdated_entries,
    removals,
    sizing_entries,
)
from designer.editing.requirements.table import (
    ACCEPTED_STORAGE,
    DISTANCE,
    GROWTH,
    HEADROOM,
    MAX_LINK,
    OWNED,
    VCPU_RATIO,
)
from designer.editing.requirements.upgrade import upgrade
from designer.model.backup import SOUND_POLICY
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.register import RegisterEntry
from designer.model.requirements import FactOrigin
from designer.model.write_load import WriteOrigin, throughput_text, write_load
from designer.report.content import Text
from designer.report.wording.notices import outdated_text
from designer.report.wording.outdated import outdated_texts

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
_OF_IMPORTED_VARIANT = (
    "The inventory lists no hosts;",
    "Nodes of unknown size have ",
    "Nodes run ",
    "Unless the inventory specifies them,",
    "Each VM has one dedicated LUN,",
)
"""They begin the sentences on the variant that an import has built, which are untrue of one that was added later."""
_SIZED_BY = {"growth": GROWTH, "ratio": VCPU_RATIO}


class _Claim(Struct, frozen=True):
    """The value that a stored sentence gives a fact."""

    entry_id: str
    fact: ClientFact
    value: object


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
        yield msg("Average writes of all VMs"), throughput_text(writes.average_mib_s), _origin_text(writes.origins)


def printed_entries(project: Project, design: Design) -> tuple[RegisterEntry, ...]:
    """Leave out the sizing sentences that the facts replace, and an import's repetitions and name."""
    still_true = {entry_id for entry_id, holds in _only_records(project, design).items() if holds}
    hidden = sizing_entries(project).keys() - still_true
    english = project.document.own_words("en")
    is_added_later = not is_as_imported(design) and any(map(is_as_imported, project.designs))
    printed: dict[object, RegisterEntry] = {}
    for entry in project.registers:
        if entry.id in hidden or (is_added_later and _is_of_imported_variant(entry, english)):
            continue
        is_imported = entry.reason and is_source(entry.reason)
        if not is_imported:
            printed.setdefault(entry.id, entry)
        elif _is_worth_printing(entry, english.get(entry.text, entry.text), design):
            # Two imports store the same sentences.
            printed.setdefault((entry.text, entry.owner, entry.status), entry.evolve(reason=""))
    return tuple(printed.values())


def text_warnings(project: Project, design: Design) -> Iterator[Message]:
    yield from left_out_warnings(project, design)
    yield from map(outdated_text, outdated_texts(project, design.id))


def left_out_warnings(project: Project, design: Design) -> Iterator[Message]:
    no_longer_true = [entry_id for entry_id, holds in _only_records(project, design).items() if not holds]
    if count := len(removals(project)) + len(no_longer_true):
        yield left_out_text(count)


def _origin_text(origins: Iterable[WriteOrigin]) -> Message:
    first, *others = dict.fromkeys(_ORIGINS[_OF_WRITES.get(origin, FactOrigin.STATED)] for origin in origins)
    if not others:
        return first
    return msg("partly {first}, otherwise {others}", first=first, others=tuple(others))


def _is_of_imported_variant(entry: RegisterEntry, english: Mapping[str, str]) -> bool:
    is_untouched = bool(entry.reason) and is_source(entry.reason) and not (entry.owner or entry.status)
    return is_untouched and english.get(entry.text, entry.text).startswith(_OF_IMPORTED_VARIANT)


def _is_worth_printing(imported: RegisterEntry, english_text: str, design: Design) -> bool:
    is_question = _QUESTION.match(english_text)
    is_usual = english_text == _USUAL_DIRTY_RATE and not (imported.owner or imported.status)
    is_of_other_variant = english_text.startswith(_POOL_RESERVE) and not design.pool_by_node
    return not (is_question or is_usual or is_of_other_variant)


def _only_records(project: Project, design: Design) -> dict[str, bool]:
    """Return the entries with a growth or vCPU ratio that the design does not store, and whether it meets them."""
    claims = list(_unstored_claims(project, design))
    if not claims:
        return {}

    # Give the design the claimed figures, and see which of its capacity checks then fail.
    as_claimed = design
    for claim in claims:
        with suppress(EditRefused):
            as_claimed = claim.fact.write(as_claimed, {"": claim.value})
    missed = {check.id for check in capacity_checks(as_claimed) if check.is_met is False}

    holds = {}
    for claim in claims:
        # Growth enters every check, and the ratio only its own.
        is_missed = bool(missed) if claim.fact is GROWTH else claim.fact.id in missed
        holds[claim.entry_id] = not is_missed
    return holds


def _unstored_claims(project: Project, design: Design) -> Iterator[_Claim]:
    outdated = outdated_entries(project)
    for entry_id, stated in sizing_entries(project).items():
        if entry_id in outdated or not _is_about(design, stated):
            continue
        for name, fact in _SIZED_BY.items():
            if name in stated and fact.read(design)[""] is None:
                yield _Claim(entry_id, fact, stated[name])


def _is_about(design: Design, stated: Mapping[str, object]) -> bool:
    """The ratio has two sentences: one for stretched clusters, and one with the headroom for those at one site."""
    if "ratio" not in stated:
        return True
    is_about_stretched = "headroom" not in stated
    return is_about_stretched == design.is_stretched
