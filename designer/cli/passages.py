"""The passages of a project's documents, and the options of ``update`` that reword them."""

from argparse import Namespace
from collections.abc import Collection, Iterator
from difflib import get_close_matches

from designer.base.errors import UnknownElement
from designer.base.texts import Message, Translator, msg, msg_n, sentences
from designer.cli.projects import find_design
from designer.cli.usage import Options, UsageError, shortened
from designer.editing.commands.authoring import SetPassage
from designer.editing.undo.command import Command
from designer.model.project import Project
from designer.model.project_data.authoring import MAX_MARKDOWN
from designer.persistence.clock import local_date
from designer.report.profile import Profile
from designer.report.wording.basis import NO_FACTS
from designer.report.wording.edits import confirming, rewording, using_generated
from designer.report.wording.names import SLIDES, chapter_of, profile_of
from designer.report.wording.notices import check_text
from designer.report.wording.outdated import ConfirmTexts, missing_bases, outdated_texts, with_bases
from designer.report.wording.states import OwnWording, PassageState
from designer.report.wording.typed_texts import typed_texts
lazy from designer.report.document import DocumentWriter
lazy from designer.report.subject import find_subject


def add_text_options(options: Options) -> None:
    about = msg("reword a passage that “geocluster texts” lists, in Markdown; an empty TEXT hides it")
    options.repeatable("--text", metavar="NAME=TEXT", read=_read_text, about=about)
    options.repeatable("--confirm-text", metavar="NAME", about=msg("keep your text that is to check"))
    options.repeatable("--reset-text", metavar="NAME", about=msg("use the generated text of a passage"))
    about = msg("apply the three options above to the document about this design alone")
    options.option("--design", metavar="ID", about=about)


class DocumentPassages:
    """The passages of these documents about the documented variant, or about the variant ``design_id`` alone."""

    def __init__(
        self, project: Project, profiles: Collection[Profile], translator: Translator, design_id: str | None = None
    ) -> None:
        compares = design_id is None and len(project.designs) > 1
        subject = find_subject(project, design_id, with_comparison=compares, today=local_date())
        writer = DocumentWriter(subject, translator)
        states = [state for profile in profiles for state in writer.passages(profile)]
        if Profile.HLD in profiles:
            states += writer.slide_passages()
        self.design_id = subject.design.id
        self._translator = writer.translator
        self._facts = states[0].facts if states else NO_FACTS
        self._passages = [state.passage for state in states]

    def states_in(self, project: Project) -> dict[str, PassageState]:
        """The project may differ from the first one in its own wording."""
        return OwnWording(project.document, self._translator, self.design_id, self._facts).states(self._passages)


def with_own_texts(project: Project, arguments: Namespace, translator: Translator) -> tuple[Project, list[Message]]:
    """Apply the three options, and say what they did. Raises ``UnknownElement`` for a name that no passage has."""
    texts = dict(arguments.text)
    names = dict.fromkeys((*texts, *arguments.confirm_text, *arguments.reset_text))
    design_id = _chosen_design_id(project, arguments, has_names=bool(names))
    if not names:
        return project, []
    if design_id is not None:
        project = with_bases(project, missing_bases(project))  # new texts were written for the project's own document
    passages = DocumentPassages(project, {profile_of(name) for name in names}, translator, design_id)

    # A slide's passage is checked against the wording of its long form, so it comes last.
    for name in sorted(names, key=lambda name: chapter_of(name) == SLIDES):
        states = passages.states_in(project)
        outdated = [text for text in outdated_texts(project, passages.design_id) if text.name == name]
        command: Command
        if outdated and name in arguments.confirm_text:
            command = ConfirmTexts(passages.design_id, tuple((text, text.text) for text in outdated))
        elif name in arguments.reset_text and name not in states and _is_stored(project, name, translator):
            command = SetPassage(name, translator.language, None)
        elif name not in states and name in arguments.confirm_text and _is_typed(project, name):
            continue  # it is not to check
        elif name not in states:
            raise _unknown_passage(name, states)
        elif name in texts:
            command = rewording(states[name], texts[name])
        elif name in arguments.reset_text:
            command = using_generated(states[name], project)
        else:
            command = confirming(states[name], project)
        project = command.apply(project)
    return project, list(_summary(len(names), passages.states_in(project).values()))


def with_budget(project: Project, translator: Translator, design_id: str | None) -> tuple[Project, list[Message]]:
    """Tick the indicative budget for ``--budget``, and name the architect's passages whose generated text it changes.

    They stay confirmed, since ``--confirm-text`` sees only the text without the budget.
    """
    ticked = project.evolve(document=project.document.evolve(indicative_budget=True))
    profiles = {profile_of(passage.name) for passage in project.document.passages}
    if project.document.indicative_budget or not profiles:
        return ticked, []
    before = DocumentPassages(project, profiles, translator, design_id).states_in(project)
    after = DocumentPassages(ticked, profiles, translator, design_id).states_in(ticked)
    names = []
    for name, state in after.items():
        was_confirmed = name in before and not before[name].is_to_check
        if was_confirmed and state.is_to_check:
            ticked = confirming(state, ticked).apply(ticked)
            names.append(name)
    if not names:
        return ticked, []
    note = msg(
        "The budget changes passages that you have reworded or hidden. Your choice stays: {names}.", names=tuple(names)
    )
    return ticked, [note]


def _chosen_design_id(project: Project, arguments: Namespace, *, has_names: bool) -> str | None:
    if arguments.design is None:
        return None
    if not has_names:
        raise UsageError("usage", msg("--design applies only with --text, --confirm-text or --reset-text."))
    return find_design(project, arguments.design).id


def _summary(count: int, states: Collection[PassageState]) -> Iterator[Message]:
    yield msg_n("The wording of {n} passage was set.", "The wording of {n} passages was set.", count)
    yield from (check_text(state) for state in states if state.is_to_check)


def _is_stored(project: Project, name: str, translator: Translator) -> bool:
    """A passage that is no longer generated keeps its text until that is reset."""
    return any((stored.name, stored.language) == (name, translator.language) for stored in project.document.passages)


def _is_typed(project: Project, name: str) -> bool:
    return any(text.name == name and text.passage is None for text in typed_texts(project))


def _unknown_passage(name: str, known: Collection[str]) -> UnknownElement:
    similar = tuple(get_close_matches(name, known))
    text = sentences(
        msg("The documents have no passage “{name}”; “geocluster texts” lists them.", name=shortened(name)),
        msg("Similar names: {names}.", names=similar) if similar else None,
    )
    return UnknownElement("passage-unknown", text, subjects=(name,))


def _read_text(option: str) -> tuple[str, str]:
    name, equals, text = option.partition("=")
    if not equals or not name.strip():
        raise UsageError("usage", msg("--text takes NAME=TEXT, not “{text}”.", text=shortened(option)))
    if len(text) > MAX_MARKDOWN:
        raise UsageError("usage", msg("A text has at most {most} characters.", most=MAX_MARKDOWN))
    return name.strip(), text
