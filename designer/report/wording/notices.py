"""Explain to the architect which texts are to check, and why."""

from collections.abc import Sequence

from designer.base.errors import EditRefused
from designer.base.texts import Message, msg, msg_n, truncated
from designer.editing.undo.command import refusal
from designer.report.content import plain_text
from designer.report.markdown import line_of
from designer.report.wording.states import CheckReason, PassageState
from designer.report.wording.typed_texts import TypedText

TEXTS_TO_CHECK = "passages-to-check"
"""The code of the error with which a version is refused."""
_QUOTED_LENGTH = 60
CHECK_REASONS = {
    CheckReason.CHANGED: msg("The generated text has changed."),
    CheckReason.FACTS_CHANGED: msg(
        "Your text may have outdated figures or names, because the requirements or the bill of materials changed."
    ),
    CheckReason.OTHER_VARIANT: msg("Your text is for another variant, so the generated one is printed."),
    CheckReason.OTHER_LANGUAGE: msg("Your text is in another language, so the generated one is printed."),
    CheckReason.LONG_FORM_REWORDED: msg("You have reworded the document's text that this slide shortens."),
}


def check_text(state: PassageState) -> Message:
    assert state.check_reason is not None
    return _to_check(state.name, state.own or state.passage.generated, state.check_reason)


def outdated_text(typed: TypedText) -> Message:
    return _to_check(typed.name, typed.text, CheckReason.FACTS_CHANGED)


def unchecked_refusal(names: Sequence[str]) -> EditRefused:
    """Return the error that names the texts which stop a version from being issued."""
    text = msg_n(
        "No version is issued while {n} text is to check: {names}.",
        "No version is issued while {n} texts are to check: {names}.",
        len(names),
        names=tuple(names),
    )
    return refusal(TEXTS_TO_CHECK, text)


def quoted(text: str) -> str:
    """Return the beginning of a text, without the marks of its emphasis."""
    return truncated(plain_text(line_of(" ".join(text.split())).spans), _QUOTED_LENGTH)


def _to_check(name: str, text: str, reason: CheckReason) -> Message:
    return msg("To check: {name} (“{text}”). {reason}", name=name, text=quoted(text), reason=CHECK_REASONS[reason])
