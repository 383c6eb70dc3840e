"""``geocluster texts``: list the passages of a document that can be reworded."""

from argparse import Namespace

from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_in, truncated
from designer.cli.console import Console
from designer.cli.passages import DocumentPassages
from designer.cli.projects import add_project_options, open_design
from designer.cli.usage import Options
from designer.report.profile import Profile
from designer.report.wording.outdated import outdated_texts
from designer.report.wording.states import PassageState

FORMAT = "geocluster/texts/1"
_SHOWN_LENGTH = 60
_TO_CHECK = msg_in("passage", "to check")


def add_options(options: Options) -> None:
    add_project_options(options, design=False)
    options.choice("--profile", Profile, default="hld", about=msg("document type"))
    options.json_flag()


def run(arguments: Namespace, console: Console) -> int:
    project, _ = open_design(arguments.file, None)
    passages = DocumentPassages(project, (Profile(arguments.profile),), console.translator)
    # A table without a caption has no text to reword.
    states = [
        state for state in passages.states_in(project).values() if state.passage.generated or state.own is not None
    ]
    entries = {state.name: _document(state) for state in states}
    rows = {}
    for state in states:
        rows[state.name] = (state.name, _status(state), _beginning(state.printed_own or state.passage.generated))

    # Any other text of the architect's is listed while it is to check, so that its name can be found.
    outdated = group_by(outdated_texts(project, passages.design_id), lambda text: text.name)
    for name, paragraphs in outdated.items():
        own = "\n\n".join(paragraph.text for paragraph in paragraphs)
        entries.setdefault(name, {"name": name, "generated": "", "own": own})["to_check"] = True
        rows[name] = (name, _TO_CHECK, _beginning(own))

    if arguments.json:
        console.json({"format": FORMAT, "design": passages.design_id, "texts": list(entries.values())})
    else:
        console.table((msg("Name"), msg("Status"), msg("Text")), list(rows.values()))
    return 0


def _document(state: PassageState) -> dict[str, object]:
    return {"name": state.name, "generated": state.passage.generated, "own": state.own, "to_check": state.is_to_check}


def _status(state: PassageState) -> Message | str:
    if state.is_to_check:
        return _TO_CHECK
    if state.is_hidden:
        return msg_in("passage", "hidden")
    return "" if state.own is None else msg_in("passage", "reworded")


def _beginning(text: str) -> str:
    return truncated(" ".join(text.split()), _SHOWN_LENGTH)
