"""Explain to the architect which texts are to check, and why."""

import re
from collections.abc import Sequence

from designer.base.errors import EditRefused
from designer.base.texts import Message, msg, msg_n, truncated
from designer.editing.undo.command import refusal
from designer.report.content import plain_text
from designer.report.markdown import line_of
from designer.report.wording.states import CheckReason, PassageState
from designer.report.wording.typed_texts import TypedText

_QUOTED_LENGTH = 60
_MOST_NAMED = 10
_FIGURE = re.compile(r"\w+(?:\+\w+)+|[^\W\d]+\d\w*|\d+(?:[.,]\d+)*(?: ?%| ?[^\W\d]\w*)?")
"""Matches "2+2", "R660", and a number with the word that follows, such as "20 km"."""
CHECK_REASONS = {
    CheckReason.CHANGED: msg("The generated text has changed."),
    CheckReason.FACTS_CHANGED: msg(
        "Your text has figures or names, and was written for other requirements or another bill."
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


def stops_issue(state: PassageState) -> bool:
    """Whether a script's export is refused for it. It is not if the unchanged generated text has all its figures."""
    if state.check_reason is CheckReason.FACTS_CHANGED:
        return not _figures(state.own or "") <= _figures(state.passage.generated)
    return state.is_to_check


def unchecked_refusal(to_check: Sequence[PassageState]) -> EditRefused:
    names = tuple(state.name for state in to_check[:_MOST_NAMED]) + ("…",) * (len(to_check) > _MOST_NAMED)
    text = msg_n(
        "No version is issued while {n} passage is to check: {names}.",
        "No version is issued while {n} passages are to check: {names}.",
        len(to_check),
        names=names,
    )
    return refusal("passages-to-check", text)


def quoted(text: str) -> str:
    """Return the beginning of a text, without the marks of its emphasis."""
    return truncated(plain_text(line_of(" ".join(text.split())).spans), _QUOTED_LENGTH)


def _to_check(name: str, text: str, reason: CheckReason) -> Message:
    return msg("To check: {name} (“{text}”). {reason}", name=name, text=quoted(text), reason=CHECK_REASONS[reason])


def _figures(text: str) -> set[str]:
    return set(_FIGURE.findall(" ".join(text.replace("*", "").split())))
