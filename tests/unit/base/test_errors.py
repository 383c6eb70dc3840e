"""Refusals carry a stable code, a sentence, a hint and the ids they concern."""

from copy import copy

from designer.base.errors import DesignerError, EditRefused
from designer.base.texts import msg


def test_a_refusal_holds_everything_needed():
    error = EditRefused("no-site", msg("Draw {what} first.", what="a site"), hint=msg("Press S."), subjects=["p1"])

    assert isinstance(error, DesignerError)
    assert (error.code, str(error), str(error.hint), error.subjects) == (
        "no-site",
        "Draw a site first.",
        "Press S.",
        ("p1",),
    )


def test_a_refusal_comes_back_whole_from_another_process():
    error = EditRefused("no-site", msg("Draw {what} first.", what="a site"), hint=msg("Press S."), subjects=["p1"])
    back = copy(error)  # made anew as between processes

    assert type(back) is EditRefused
    assert (str(back), vars(back)) == (str(error), vars(error))
