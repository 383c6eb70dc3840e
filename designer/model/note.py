"""Annotations of a design: canvas notes and waivers of findings."""

from collections.abc import Container, Sequence
from typing import Annotated

from pydantic import Field

from designer.base.frozen import INDIVIDUAL, Frozen
from designer.base.ids import IdText
from designer.model.colour import CardColour
from designer.model.view import View


class Note(Frozen):
    """A text on the canvas; a callout when ``about`` names the element it points at."""

    id: IdText
    text: Annotated[str, INDIVIDUAL] = Field(max_length=4000)
    about: IdText | None = None
    colour: CardColour = CardColour.PLAIN
    view: Annotated[View, INDIVIDUAL] = View.OVERVIEW

    @property
    def is_floating(self) -> bool:
        """Whether it takes no part in the overview's layout."""
        return self.view is not View.OVERVIEW


SUPPORT_RULE = "SD26"
"""The rule that asks for the server vendor's support for S2D stretch."""


class Waiver(Frozen):
    """An accepted finding: the rule, its subjects (all if empty), the reason and the owner.

    ``expires`` is the last valid day, as YYYY-MM-DD; empty means no expiry.
    """

    rule: str = Field(pattern=r"^[A-Z]{2}\d{2}$")
    subjects: tuple[IdText, ...] = ()
    reason: str = Field(min_length=1, max_length=4000)
    owner: str = Field(default="", max_length=120)
    expires: str = Field(default="", pattern=r"^(\d{4}-\d{2}-\d{2})?$")

    @property
    def confirms_support(self) -> bool:
        """Whether it records the server vendor's support for the whole project. One that expires does not."""
        return self.rule == SUPPORT_RULE and not self.expires


def remaining_notes(notes: Sequence[Note], present: Container[str]) -> tuple[Note, ...]:
    """Keep every note. One whose target has gone no longer points at anything."""
    return tuple(note if note.about in present else note.evolve(about=None) for note in notes)


def remaining_waivers(waivers: Sequence[Waiver], present: Container[str]) -> tuple[Waiver, ...]:
    """Narrow the waivers to the subjects that are present; a waiver goes with its last subject."""
    merged: dict[tuple[str, tuple[str, ...]], Waiver] = {}
    for waiver in waivers:
        subjects = tuple(subject for subject in waiver.subjects if subject in present)
        if subjects or not waiver.subjects:
            merged.setdefault((waiver.rule, subjects), waiver.evolve(subjects=subjects))
    return tuple(merged.values())
