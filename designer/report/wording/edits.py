"""The architect's decisions on a passage, each as a command. Deciding also marks the passage as checked."""

from designer.editing.commands.authoring import SetPassage
from designer.editing.commands.properties import SetDocumentDetail
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.project import Project
from designer.model.project_data.authoring import OwnPassage, StoredImage
from designer.report.wording.names import name_in_document
from designer.report.wording.states import STORED_FIELDS, PassageState


def rewording(state: PassageState, markdown: str, images: tuple[StoredImage, ...] = ()) -> SetPassage:
    """An empty text hides the passage. Those of the ``images`` that the text names are stored."""
    return SetPassage(state.name, state.language, _stored(state, markdown.strip()), images, state.facts.fingerprint)


def confirming(state: PassageState, project: Project) -> Command:
    """Keep what the architect has, although the generated text or the long form has changed."""
    if state.own is None:
        return using_generated(state, project)
    if state.is_stored_field:
        return SetPassage(state.name, state.language, None)  # a field replaces nothing generated
    return rewording(state, state.own)


def showing_again(state: PassageState, project: Project) -> SetPassage:
    """Drop the stored passage of this language. A project's field that it had covered is printed again.

    The choice is stored only where the passage would otherwise be to check again: beside a text in another language,
    or beside the architect's wording of its long form.
    """
    passages = project.document.passages
    others = [stored for stored in passages if stored.name == state.name and stored.language != state.language]
    must_be_stored = bool(state.long_text) or any(stored.text is not None for stored in others)
    return SetPassage(state.name, state.language, _stored(state, None) if must_be_stored else None)


def using_generated(state: PassageState, project: Project) -> Command:
    """Give up the architect's text in this language, and the project's field for the passage."""
    command = showing_again(state, project)
    field = STORED_FIELDS.get(name_in_document(state.name))
    if field is None or not getattr(project.document, field):
        return command
    return MacroCommand((command, SetDocumentDetail(field, "")), command.label(project))


def _stored(state: PassageState, text: str | None) -> OwnPassage:
    return OwnPassage(
        name=state.name,
        language=state.language,
        text=text,
        generated=state.passage.generated,
        design=state.design,
        long_text=state.long_text,
        is_general=state.passage.is_general,
    )
