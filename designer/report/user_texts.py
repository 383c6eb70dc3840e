"""Collect the user-entered prose that needs translating for a document in a second language.

Names of nodes, sites and VMs are not translated. Variant labels are, because they are often descriptive, and so are
the default names that the user has not changed. Networks keep theirs, because commands name adapters after them.
"""

from collections.abc import Iterator

from designer.assets.translations import others_than
from designer.base.texts import Translator, msg, msg_in
from designer.model.defaults.names import default_names_in
from designer.model.project import Project
from designer.model.scenario import ScenarioName
from designer.model.site import SiteRole

_LETTERS = ("P", "S")
"""The suffixes of the two sites' default array names."""
_ENTRY_TEXTS = ("text", "reason", "mitigation", "priority", "owner", "status", "verified_by")


def own_texts(project: Project) -> tuple[str, ...]:
    """Return each distinct text in document order, skipping texts without letters."""
    return tuple(text for text in dict.fromkeys(_texts(project)) if any(character.isalpha() for character in text))


def default_name_translations(translator: Translator) -> dict[str, str]:
    """Map the default names and the default title of other languages to the translator's language."""
    own = _names(translator)
    return {
        name: translated
        for other in others_than(translator.language)
        for name, translated in zip(_names(other), own, strict=True)
        if name != translated
    }


def _names(translator: Translator) -> tuple[str, ...]:
    words = default_names_in(translator)
    links = (msg_in("name", "Replication"), *(msg_in("name", "Path {letter}", letter=letter) for letter in _LETTERS))
    arbiters = (msg_in("name", "File share witness"), msg("Witness disk"), msg("Mediator"))
    return (
        *map(words.site, SiteRole),
        *map(words.array_at, _LETTERS),
        *map(translator.render, (*links, *arbiters)),
        words.document_title,
        *(translator.render(name.title) for name in ScenarioName),
    )


def _texts(project: Project) -> Iterator[str]:
    details = project.document
    yield from (details.title or project.title, details.customer, details.author, details.classification)
    yield from (revision.change for revision in details.revisions)
    yield from (details.summary, details.decision_asked, project.recommendation_reason, details.template.footer)
    for chapter in details.chapters:
        yield from (chapter.title, chapter.markdown)
    yield from (cost.name for cost in project.prices.named_costs)
    for design in project.designs:
        yield from (design.label, design.description)
        yield from (cost.name for cost in design.cluster.costs.named_costs)
        yield from (text for box in (*design.client_boxes, *design.frames) for text in (box.name, box.detail))
        yield from (arrow.name for arrow in design.shown_arrows)
        for waiver in design.waivers:
            yield from (waiver.reason, waiver.owner)
    for scenario in project.scenarios:
        if scenario.is_in_document:
            yield from (scenario.name, scenario.note)
    for entry in project.registers:
        yield from (getattr(entry, name) for name in _ENTRY_TEXTS)
