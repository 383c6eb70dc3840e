"""List all that the architect has typed for the document, wherever the project stores it.

Names and labels on the drawing are left out, because "Phase 2 purchase" on a frame states no figure. So are the cover's
particulars, the history of versions and the sentences that an import wrote.
"""

from collections.abc import Iterator
from copy import replace
from typing import Any

from msgspec import Struct

from designer.base.frozen import Frozen
from designer.base.texts import Message, msg
from designer.editing.requirements.imported_texts import is_source
from designer.editing.support.imported_description import is_as_imported, starts_with_import
from designer.editing.support.text_bases import (
    REASON_PLACE,
    chapter_place,
    paragraphs_of,
    passage_place,
    text_key,
    with_paragraph_replaced,
)
from designer.model.design import Design
from designer.model.labels.field_labels import field_label
from designer.model.prices import NamedCost
from designer.model.project import Project
from designer.model.project_data.authoring import OwnPassage
from designer.model.project_data.register import KIND_TITLES
from designer.report.chapter import Chapter
from designer.report.outline import listed_title
from designer.report.profile import Profile
from designer.report.wording.states import STORED_FIELDS, printed_fields

FieldPath = tuple[str | int, ...]
"""The way from the project to a field, such as ``("registers", 2, "mitigation")``."""


class TypedText(Struct, frozen=True):
    """A text that the architect has typed: a reworded ``passage``, or one paragraph of any other field.

    ``name`` and ``title`` say where it stands. A text that several variants share has one of the ``paths`` for each.
    Only the documents about ``design_ids`` print it, or all documents if that is empty.
    """

    name: str
    title: Message | str
    text: str
    paths: tuple[FieldPath, ...]
    design_ids: tuple[str, ...] = ()
    passage: OwnPassage | None = None

    @property
    def key(self) -> str:
        return text_key(self.name if self.passage is None else passage_place(self.passage), self.text)


def typed_texts(project: Project) -> list[TypedText]:
    """Return all texts that the architect has typed for the document. One that variants share is listed once."""
    found = [*_statements(project), *_chapter_texts(project), *_passages(project), *_register_texts(project)]
    found += _scenario_texts(project)
    found += _cost_names(project.prices.named_costs, ("prices",))
    for index, design in enumerate(project.designs):
        path = ("designs", index)
        found += _description(project, design, path)
        found += [replace(text, design_ids=(design.id,)) for text in _variant_texts(design, path)]

    by_key: dict[str, TypedText] = {}
    for text in found:
        first = by_key.setdefault(text.key, text)
        if first is not text:
            paths = tuple(dict.fromkeys((*first.paths, *text.paths)))
            by_key[text.key] = replace(first, paths=paths, design_ids=(*first.design_ids, *text.design_ids))
    return list(by_key.values())


def with_text_replaced(project: Project, typed: TypedText, new_text: str) -> Project:
    """Return the project with the text replaced in every field that holds it.

    Raises pydantic's ``ValidationError`` if the field cannot hold the text.
    """
    for path in typed.paths:
        project = _replaced(project, path, typed.text, new_text)
    return project


def _replaced(value: Any, path: FieldPath, old_text: str, new_text: str) -> Any:  # noqa: ANN401 - any part of a project
    if isinstance(value, str):
        return with_paragraph_replaced(value, old_text, new_text)
    step, rest = path[0], path[1:]
    if isinstance(step, int):
        return (*value[:step], _replaced(value[step], rest, old_text, new_text), *value[step + 1 :])
    return value.evolve(**{step: _replaced(getattr(value, step), rest, old_text, new_text)})


class _Place(Struct, frozen=True):
    """Where texts stand in the document: a ``name`` for their keys, and a ``title`` for the architect."""

    name: str
    title: Message | str

    def texts(self, owner: Frozen, path: FieldPath, *fields: str) -> Iterator[TypedText]:
        """Yield the paragraphs of these fields of the ``owner``, to which the ``path`` leads."""
        for field in fields:
            for paragraph in paragraphs_of(getattr(owner, field)):
                yield TypedText(self.name, self.title, paragraph, ((*path, field),))


def _statements(project: Project) -> Iterator[TypedText]:
    details = project.document
    yield from _Place("title", field_label("title")).texts(details, ("document",), "title")
    for name in printed_fields(details):
        field = STORED_FIELDS[name]
        yield from _Place(name, field_label(field)).texts(details, ("document",), field)
    if project.recommended is not None:
        place = _Place(REASON_PLACE, field_label("recommendation_reason"))
        for text in place.texts(project, (), "recommendation_reason"):
            yield replace(text, design_ids=(project.recommended,))


def _chapter_texts(project: Project) -> Iterator[TypedText]:
    details = project.document
    for index, chapter in enumerate(details.chapters):
        if chapter.is_own or chapter.chapter in tuple(Chapter):
            title = msg("Chapter “{title}”", title=listed_title(project, Profile.HLD, chapter.chapter))
            place = _Place(chapter_place(chapter), title)
            yield from place.texts(chapter, ("document", "chapters", index), "title", "markdown")


def _passages(project: Project) -> Iterator[TypedText]:
    for index, passage in enumerate(project.document.passages):
        if passage.text:
            path = ("document", "passages", index, "text")
            yield TypedText(passage.name, passage.name, passage.text, (path,), passage=passage)


def _register_texts(project: Project) -> Iterator[TypedText]:
    translated = {translation.text for translation in project.document.translations}
    for index, entry in enumerate(project.registers):
        place = _Place(entry.id, KIND_TITLES[entry.kind])
        path = ("registers", index)
        # An import stores its sentences in both languages, and an edited one has no translation.
        names_import = bool(entry.reason) and is_source(entry.reason)
        is_imported = names_import and entry.text in translated
        if not is_imported:
            yield from place.texts(entry, path, "text", "reason")
        yield from place.texts(entry, path, "mitigation", "verified_by")


def _scenario_texts(project: Project) -> Iterator[TypedText]:
    for index, scenario in enumerate(project.scenarios):
        if scenario.is_in_document:
            place = _Place(f"scenario:{scenario.id}", msg("Scenario “{name}”", name=scenario.name))
            yield from place.texts(scenario, ("scenarios", index), "name", "note")


def _cost_names(costs: tuple[NamedCost, ...], path: FieldPath) -> Iterator[TypedText]:
    for index, cost in enumerate(costs):
        is_from_list = cost.list_row is not None and cost.name == cost.list_row.cost_name
        if not is_from_list:
            yield from _Place("costs", field_label("named_costs")).texts(cost, (*path, "named_costs", index), "name")


def _description(project: Project, design: Design, path: FieldPath) -> Iterator[TypedText]:
    is_translated = any(entry.text == design.description for entry in project.document.translations)
    if is_as_imported(design) or (is_translated and starts_with_import(design.description)):
        return
    place = _Place(f"description:{design.id}", msg("Description of {label}", label=design.label))
    yield from place.texts(design, path, "description")


def _variant_texts(design: Design, path: FieldPath) -> Iterator[TypedText]:
    """Yield what only the document about this variant prints."""
    diagram = _Place("diagram", msg("Diagram"))
    for index, note in enumerate(design.notes):
        yield from diagram.texts(note, (*path, "notes", index), "text")
    yield from _cost_names(design.cluster.costs.named_costs, (*path, "cluster", "costs"))
    for index, waiver in enumerate(design.waivers):
        place = _Place(f"waiver:{waiver.rule}", msg("Waiver of {rule}", rule=waiver.rule))
        yield from place.texts(waiver, (*path, "waivers", index), "reason")
