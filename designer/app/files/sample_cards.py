"""The samples of the welcome page, each as a card with its picture."""

from PySide6.QtCore import QTimer
from PySide6.QtGui import QPaintEvent
from PySide6.QtWidgets import QWidget

from designer.app.layouts import column
from designer.app.services.context import AppContext
from designer.app.widgets.design_card import DesignCard, DesignThumbnail, icon_picture, variants_picture
from designer.assets.samples import THREE_VARIANTS, Sample
from designer.base.errors import DesignerError
from designer.persistence.codec import decode


def sample_card(context: AppContext, sample: Sample) -> DesignCard:
    picture = SamplePicture(context, sample) if sample.is_project else icon_picture(context, "file-import")
    card = DesignCard(context, sample.title, sample.caption or "", picture)
    card.setObjectName(f"sample:{sample.name}")
    card.setToolTip(context.text(sample.shows))
    return card


class SamplePicture(QWidget):
    """A sample's miniature.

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
        if self._sample is THREE_VARIANTS:
            self._column.addWidget(variants_picture(self._context, project.designs, project.recommended))
        elif (design := project.main_design()) is not None:
            self._column.addWidget(DesignThumbnail(self._context, design))
