"""The customer's and the sites' names, as the new cluster wizard and the import ask for them."""

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLabel, QLineEdit, QWidget

from designer.app.layouts import extend, grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, label_for
from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.model.site import SiteRole

_LONGEST_CUSTOMER, _LONGEST_SITE = 200, 120


class NameFields(QWidget):
    """One row of optional names. A site whose field is empty keeps the name that it has."""

    changed = Signal()

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._row = row(spacing=PADDING)
        self.setLayout(self._row)
        self.customer = self._add(msg("Customer"), _LONGEST_CUSTOMER)
        self.primary = self._add(msg("Primary site"), _LONGEST_SITE)
        self.secondary = self._add(msg("Secondary site"), _LONGEST_SITE)
        for field in (self.primary, self.secondary):
            field.textChanged.connect(self.changed)

    @property
    def customer_name(self) -> str:
        return self.customer.text().strip()

    def applied_to(self, design: Design) -> Design:
        """Return the design with the entered site names."""
        names = {SiteRole.PRIMARY: self.primary.text().strip(), SiteRole.SECONDARY: self.secondary.text().strip()}
        return design.evolve(sites=tuple(site.evolve(name=names.get(site.role) or site.name) for site in design.sites))

    def _add(self, label: Message, longest: int) -> QLineEdit:
        field = QLineEdit(maxLength=longest, placeholderText=self._context.text(msg("optional")))
        extend(self._row, label_for(field, QLabel(self._context.text(label))), grows(field))
        return field
