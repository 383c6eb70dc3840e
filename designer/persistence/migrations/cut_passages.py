"""Keep the architect's wording of passages that the documents no longer have.

The text of a cut passage moves into the architect's text for its chapter, so it is still printed. If the passage was
hidden, those that now have its content are hidden instead. For example, an architect who hid "summary/main-failures"
does not get its successor, "summary/downtime".

To cut a passage, delete the code that generates it, and add a row to ``CUT_IN_FORMAT_17``.
"""

import re
from collections.abc import Iterable, Sequence
from fnmatch import fnmatchcase

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.texts import LANGUAGES
from designer.editing.support.text_bases import chapter_place, paragraphs_of, passage_text_key, text_key
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.authoring import MAX_MARKDOWN, OwnPassage
from designer.model.project_data.register import DocumentDetails, Translation
from designer.model.project_data.text_basis import OTHER_PROJECT


class CutPassage(Struct, frozen=True):
    """The passages whose names match a ``pattern``, in which ``*`` stands for anything.

    ``successors`` have their content today, and are hidden if the cut passage was. ``replaced`` are hidden if it was
    reworded too, because the architect's text says the same. ``{design}`` in either stands for each variant's id.
    Where a slide printed the text too, it is added to the slide's passage ``on_slide``. The slides have no chapters, so
    a passage of their own needs one.
    """

    pattern: str
    successors: tuple[str, ...] = ()
    replaced: tuple[str, ...] = ()
    on_slide: str = ""


_OUTCOMES = ("summary/tiers", "summary/risk-server", "summary/risk-site")
_MAIN_FAILURES = ("summary/downtime", "summary/data-loss", "slides/risks/server", "slides/risks/site", *_OUTCOMES)
_RESTORED_TIERS = "slides/need/restored-tiers"
_TIER_MEMBERS, _STATED_FACTS = "registers/tier-members", "registers/stated-facts"
_FOOTNOTES = ("summary/terms",)
_ON_RISKS, _ON_DECISION = "slides/risks/remarks", "slides/decision/remarks"

CUT_PASSAGES = (
    CutPassage("*summary/slow-route"),
    CutPassage("*summary/step-up"),
    CutPassage("*summary/caveats"),
    CutPassage("*summary/outcomes", successors=(*_OUTCOMES, _RESTORED_TIERS), on_slide=_RESTORED_TIERS),
    CutPassage("*summary/main-failures", successors=_MAIN_FAILURES, replaced=(_RESTORED_TIERS,)),
    CutPassage("*summary/variants", replaced=_FOOTNOTES),
    CutPassage("*summary/variants/note", successors=("slides/options/caveats",), replaced=_FOOTNOTES),
    CutPassage("*summary/tiers-title"),
    CutPassage("*summary/provisos"),
    CutPassage("*summary/risk-available-bandwidth"),
    CutPassage("*summary/risk-slow-link"),
    CutPassage("*summary/risk-failed-failover"),
    CutPassage("*summary/to-confirm"),
    CutPassage("*summary/vendor-support"),
    CutPassage("*summary/question-*"),
    CutPassage("slides/options/own-reasons", successors=("slides/options/reasons",), on_slide="slides/options/reasons"),
    CutPassage("slides/options/step-up", on_slide=_ON_DECISION),
    CutPassage("slides/risks/available-bandwidth", on_slide=_ON_RISKS),
    CutPassage("slides/risks/slow-link", on_slide=_ON_RISKS),
    CutPassage("slides/risks/failed-failover", on_slide=_ON_RISKS),
    CutPassage("slides/decision/conditions", on_slide=_ON_DECISION),
    CutPassage("slides/decision/vendor-support", on_slide=_ON_DECISION),
    CutPassage("slides/decision/to-confirm", on_slide=_ON_DECISION),
    CutPassage("slides/decision/caveats", on_slide=_ON_DECISION),
    CutPassage("*availability/markov-check"),
    CutPassage("*availability/cross-check*"),
    CutPassage("*registers/conclusion"),
    CutPassage("*registers/tiers", successors=("registers/targets", _TIER_MEMBERS)),
    CutPassage("*registers/tiers/note", replaced=(_TIER_MEMBERS,)),
    CutPassage("*registers/services/note"),
    CutPassage("*registers/targets/note"),
    CutPassage("*registers/sizing-basis", successors=(_STATED_FACTS,)),
    CutPassage("*registers/sizing-fact", replaced=(_STATED_FACTS,)),
    CutPassage("variants/conclusion"),
    CutPassage("variants/comparison-from-*/note", replaced=("variants/comparison/note",)),
    CutPassage("variants/comparison-from-*", successors=("variants/comparison-with-{design}",)),
    CutPassage("variants/diagrams", successors=("variants/description-{design}",)),
    CutPassage("variants/storage-drawbacks"),
    CutPassage("variants/failure-chart"),
    CutPassage("variants/given-up"),
    CutPassage("variants/suggestion"),
    CutPassage("variants/votes"),
    CutPassage("variants/close-call"),
    CutPassage("variants/step-down"),
    CutPassage("variants/step-up"),
    CutPassage("variants/runner-up"),
    CutPassage("*/why-storage"),
    CutPassage("*/storage-considered"),
    CutPassage("criteria/failure-chart"),
    CutPassage("current-state/clusters/note"),
    CutPassage("current-state/guest-systems/note"),
    CutPassage("current-state/left-out-introduction"),
    CutPassage("current-state/left-out", replaced=("current-state/not-included",)),
    CutPassage("current-state/conversion", successors=("current-state/before-move",)),
    CutPassage("architecture/cloud-witness"),
    CutPassage("capacity/workload/note"),
    CutPassage("storage/principle"),
    CutPassage("storage/link*", successors=("networks/traffic",)),
    CutPassage("storage/bandwidth*"),
    CutPassage("storage/pools/note"),
    CutPassage("storage/volumes/note"),
    CutPassage("storage/storage-drawbacks"),
    CutPassage("networks/route-rate", successors=("networks/traffic",)),
    CutPassage("networks/cluster-networks"),
    CutPassage("networks/routing", successors=("networks/addresses",)),
    CutPassage("networks/routing/note"),
    CutPassage("outages/precautions"),
    CutPassage("outages/removed-votes"),
    CutPassage("outages/downtime/heading"),
    CutPassage("outages/downtime/estimate"),
    CutPassage("outages/downtime/limits"),
    CutPassage("scenarios/*/protection"),
    CutPassage("backup/restores/note"),
    CutPassage("backup/advice"),
    CutPassage("implementation/waves/note"),
    CutPassage("migration/storyboard", successors=("migration/pause-chart",)),
    CutPassage("migration/limits", successors=("migration/timing/note",)),
)
"""They are in the order in which a chapter printed them, and the first that matches counts.

A name without ``lld/`` is the high-level design's.
"""
CUT_IN_FORMAT_17 = (
    CutPassage("*registers/options-*"),
    CutPassage("*availability/sensitivity"),
    CutPassage("registers/decisions", successors=("architecture/decisions/own",)),
    CutPassage("registers/tier-members"),
    CutPassage("storage/storage-diagram"),
    CutPassage("networks/network-diagram"),
)
"""The passages that a file of format 16 can still have. ``CUT_PASSAGES`` are those that were cut before."""

_HEADING = re.compile(r"^ {0,3}#{1,6}\s", re.MULTILINE)
_NO_TEXT = " "
"""The translation that prints nothing. An empty one would print the text of the other language."""


def without_cut_passages(
    details: DocumentDetails, project: Project | None = None, cuts: Sequence[CutPassage] = CUT_PASSAGES
) -> DocumentDetails:
    """Convert the wording of cut passages. That of a template has no ``project``."""
    found: list[tuple[CutPassage, OwnPassage]] = []
    for cut in cuts:
        taken = [own for _, own in found]
        found += [(cut, own) for own in details.passages if fnmatchcase(own.name, cut.pattern) and own not in taken]
    for cut, own in found:
        if own.text and cut.on_slide and not _document_and_chapter(own.name)[0]:
            details = _copied(details, own, cut.on_slide)
        details = _with_successors_hidden(details, cut, own, project.designs if project else ())

    on_slides = [own for _, own in found if own.name.startswith("slides/")]
    details = _without(details, on_slides)
    found = [(cut, own) for cut, own in found if own not in on_slides]

    # A hidden table did not print its note. Such a text stays where it is, so it is neither printed nor lost.
    hidden_notes = {(f"{own.name}/note", own.language) for _, own in found if own.text == ""}
    printed = [own for _, own in found if own.text and (own.name, own.language) not in hidden_notes]
    for chapter, passages in group_by(printed, lambda own: _document_and_chapter(own.name)[1]).items():
        details = moved_into_chapter(details, chapter, passages, project)
    return details


def _document_and_chapter(name: str) -> tuple[str, str]:
    """Return ``("lld/", "summary")`` for ``lld/summary/need``."""
    document = next((prefix for prefix in ("lld/", "as-built/") if name.startswith(prefix)), "")
    return document, name.removeprefix(document).partition("/")[0]


def _copied(details: DocumentDetails, own: OwnPassage, name: str) -> DocumentDetails:
    before = [other.text or "" for other in details.passages if (other.name, other.language) == (name, own.language)]
    text = _joined([*before, own.text or ""])[:MAX_MARKDOWN]
    copy = OwnPassage(name=name, language=own.language, text=text, generated=None)
    if basis := details.basis_by_key.get(passage_text_key(own)):
        details = details.with_bases({passage_text_key(copy): basis})
    return details.with_passage(name, own.language, copy)


def _with_successors_hidden(
    details: DocumentDetails, cut: CutPassage, own: OwnPassage, designs: Sequence[Design]
) -> DocumentDetails:
    if own.text is None:
        return details
    patterns = cut.replaced if own.text else cut.successors + cut.replaced
    names = {pattern for pattern in patterns if "{design}" not in pattern}
    names.update(pattern.format(design=design.id) for pattern in patterns for design in designs)
    document, _ = _document_and_chapter(own.name)

    # Hiding held for all languages only where there was no generated text to tell them apart.
    hidden_in = {own.language}
    if not own.text and not own.generated:
        decided = {other.language for other in details.passages if other.name == own.name}
        hidden_in.update(language for language in LANGUAGES if language not in decided)

    for name in sorted(document + name for name in names):
        stored = {other.language: other.text for other in details.passages if other.name == name}
        texts: dict[str, str | None] = {language: "" for language in hidden_in if stored.get(language) is None}
        if texts:  # the other languages keep their generated text
            texts |= {language: None for language in LANGUAGES if language not in {*stored, *texts}}
        for language, text in texts.items():
            choice = OwnPassage(name=name, language=language, text=text, generated=None)
            details = details.with_passage(name, language, choice)
    return details


def moved_into_chapter(
    details: DocumentDetails, chapter: str, passages: Sequence[OwnPassage], project: Project | None
) -> DocumentDetails:
    """Add the passages to the chapter's text in their own language. The other languages become its translations."""
    before = details.text_of(chapter)
    texts = {}
    for language in dict.fromkeys((*LANGUAGES, *(own.language for own in passages))):
        written = details.own_words(language).get(before.markdown, before.markdown)
        texts[language] = _joined([written, *(own.text or "" for own in passages if own.language == language)])
    if any(len(text) > MAX_MARKDOWN for text in texts.values()):
        return details  # the passages stay stored, and the project still opens

    # The architect edits the untranslated text, so that one should have the moved passages.
    untranslated = [language for language in texts if before.markdown not in details.own_words(language)]
    with_passages = [language for language in untranslated if any(own.language == language for own in passages)]
    markdown = texts[next(iter((*with_passages, *untranslated, *texts)))]
    translations = []
    for language, text in texts.items():
        if markdown and text != markdown:
            translations.append(Translation(text=markdown, language=language, said=text or _NO_TEXT))

    # Each paragraph remains to check, or not, as its passage was.
    bases: dict[str, str] = {}
    for own in passages:
        basis = details.basis_by_key.get(passage_text_key(own))
        if project is not None and _is_for_other_variants(own, project):
            basis = OTHER_PROJECT
        if basis is not None:
            paragraphs = paragraphs_of(own.text or "")
            bases |= {text_key(chapter_place(before), paragraph): basis for paragraph in paragraphs}

    details = details.with_text(before.evolve(markdown=markdown)).with_translations(translations)
    return _without(details.with_bases(bases), passages)


def _joined(texts: Iterable[str]) -> str:
    """Join texts in Markdown. Those with a heading come last, so that no other one falls under it."""
    written = [text.strip("\n") for text in texts if text.strip()]
    return "\n\n".join(sorted(written, key=lambda text: _HEADING.search(text) is not None))


def _is_for_other_variants(own: OwnPassage, project: Project) -> bool:
    """Whether the text is about another variant than the documented one, or about a comparison that is gone."""
    if "variants" in own.name.split("/") and len(project.designs) < 2:
        return True
    documented_ids = [project.recommended] if project.recommended else [design.id for design in project.designs]
    return bool(own.generated) and not own.is_general and own.design not in documented_ids


def _without(details: DocumentDetails, passages: Iterable[OwnPassage]) -> DocumentDetails:
    for own in passages:
        details = details.with_passage(own.name, own.language, None)
    return details
