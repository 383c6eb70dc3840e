"""What was cut out of the document last, so that it comes back whole wherever it is pasted: canvas, tree or table."""

from designer.base.record import record
from designer.editing import clipboard
from designer.editing.clipboard import Paste
from designer.editing.returning import Cutting


@record
class _Cut:
    shown: str
    elements: str
    cutting: Cutting


class LastCut:
    """Rows of a table stand on the clipboard as cells for a spreadsheet, which do not hold all of their elements."""

    def __init__(self) -> None:
        self._cut: _Cut | None = None

    def remember(self, shown: str, elements: str, cutting: Cutting) -> None:
        """``shown`` was put on the clipboard for what ``elements`` holds in the program's own format."""
        self._cut = _Cut(shown, elements, cutting)

    def forget(self) -> None:
        """Something was copied, or another document has come."""
        self._cut = None

    def paste_of(self, text: str, design_id: str, inside: str | None = None) -> Paste | None:
        """What pastes the elements for which this text of the clipboard stands; None where it stands for none."""
        cut = self._cut
        if cut is not None and cut.shown.splitlines() == text.splitlines():  # systems change the ends of lines
            return Paste(design_id, cut.elements, inside=inside, cutting=cut.cutting)
        return Paste(design_id, text, inside=inside) if clipboard.FORMAT in text else None
