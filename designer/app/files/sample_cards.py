"""The cards of the samples on the welcome page. Each is headed by the question that its sample answers."""

from PySide6.QtCore import QTimer
from PySide6.QtGui import QPaintEvent
from PySide6.QtWidgets import QWidget

from designer.app.layouts import column
from designer.app.services.context import AppContext
from designer.app.widgets.design_card import DesignCard, variants_picture
from designer.assets.samples import EXAMPLES, Sample
from designer.base.errors import DesignerError
from designer.persistence.codec import decode


def sample_card(context: AppContext, sample: Sample) -> DesignCard:
    """Make the card of an example, with a picture and its title, or the small card of a lesson or a file."""
    if sample in EXAMPLES:
        card = DesignCard(context, sample.heading, sample.title, SamplePicture(context, sample))
    else:
        card = DesignCard(context, sample.heading)
    card.setObjectName(f"sample:{sample.name}")
    if not sample.is_project:
        card.setToolTip(context.text(sample.shows))
    return card


class SamplePicture(QWidget):
    """The miniatures of an example's variants.

    It reads the sample only after its first paint, so that the welcome page appears at once.
    """

    def __init__(self, context: AppContext, sample: Sample) -> None:
        super().__init__()
        self._context = context
        self._sample = sample
        self._column = column()
        self.setLayout(self._column)
        self._is_asked = False
        self._later = QTimer(self, singleShot=True, interval=0)
        self._later.timeout.connect(self._load)

    def paintEvent(self, event: QPaintEvent) -> None:
        if not self._is_asked:
            self._is_asked = True
            self._later.start()

    def _load(self) -> None:
        try:
            project = decode(self._sample.content, self._sample.name)
        except DesignerError:
            return  # opening the sample says why
        self._column.addWidget(variants_picture(self._context, project.designs, project.recommended))
