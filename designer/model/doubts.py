"""Why a row of a price list is held back. A project stores the facts, so that each language can word them."""

from enum import StrEnum

from pydantic import Field

from designer.base.frozen import Frozen
from designer.model.list_corrections import MOST_CELL_LENGTH, ListColumn


class DoubtReason(StrEnum):
    """The reasons for which a row of a price list is held back. Projects store the values."""

    OUT_OF_RANGE = "out-of-range"
    UNCLEAR_UNIT = "unclear-unit"
    UNCLEAR_CORES = "unclear-cores"
    CONTRADICTS_CELL = "contradicts-cell"
    CONTRADICTS_DESCRIPTION = "contradicts-description"
    SEEMS_FIBRE_CHANNEL = "seems-fibre-channel"
    SEEMS_ETHERNET = "seems-ethernet"
    ONLY_MAKER = "only-maker"
    SEEMS_DRIVE = "seems-drive"
    SEEMS_ACCESSORY = "seems-accessory"


class Doubt(Frozen):
    """Why one row of a price list is held back.

    ``text`` is the cell of the ``column`` that is in doubt, and ``alternative`` is what stands against it. A number
    without a unit was read in the ``unit``, and its ``alternative`` is another one.
    """

    reason: DoubtReason
    column: ListColumn = ListColumn.KIND
    text: str = Field(default="", max_length=MOST_CELL_LENGTH)
    unit: str = Field(default="", max_length=MOST_CELL_LENGTH)
    alternative: str = Field(default="", max_length=MOST_CELL_LENGTH)
