"""Suggest the valid words that are nearest to a mistyped one."""

from collections.abc import Iterable, Sequence
from difflib import get_close_matches

from designer.base.texts import Message, msg

_MOST_NEAREST = 3
_MOST_LISTED = 20
_LEAST_SIMILARITY = 0.5


def nearest_text(typed: str, choices: Iterable[Sequence[str]]) -> Message:
    """Return a clause that names the nearest choices or, if none is near, those that there are.

    Each choice has several spellings, such as its id and its name. It is named once, by its nearest spelling.
    """
    usual_spellings = []
    by_folded: dict[str, tuple[str, str]] = {}
    for spellings in choices:
        usual_spellings.append(spellings[0])
        for spelling in spellings:
            by_folded.setdefault(spelling.casefold(), (spellings[0], spelling))

    nearest: dict[str, str] = {}
    for folded in get_close_matches(typed.casefold(), by_folded, 2 * _MOST_NEAREST, _LEAST_SIMILARITY):
        choice, spelling = by_folded[folded]
        nearest.setdefault(choice, spelling)
    if nearest:
        return msg("nearest: {names}", names=tuple(nearest.values())[:_MOST_NEAREST])
    if len(usual_spellings) > _MOST_LISTED:
        usual_spellings[_MOST_LISTED:] = ["…"]
    return msg("available: {names}", names=tuple(usual_spellings)) if usual_spellings else msg("it has none")
