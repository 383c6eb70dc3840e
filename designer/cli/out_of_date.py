"""What a command says, before any advice, about variants that are out of date."""

from collections.abc import Sequence

from designer.base.texts import Message, msg, sentences
from designer.cli.console import Console
from designer.editing.requirements.out_of_date import out_of_date_text
from designer.model.design import Design


def print_out_of_date(designs: Sequence[Design], console: Console) -> None:
    """Say it in the readable result, if there is such a variant."""
    if designs:
        console.say(_text(designs))
        console.line("")


def note_out_of_date(designs: Sequence[Design], console: Console) -> None:
    """Say it on standard error, where the result is a file or JSON."""
    if designs:
        console.note(_text(designs))


def _text(designs: Sequence[Design]) -> Message:
    remedy = msg("The results are for the stored values; “geocluster update --follow” updates them.")
    return sentences(out_of_date_text(designs), remedy)
