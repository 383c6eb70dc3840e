"""The button that opens the choice of architecture and product, as a field of a form."""

from collections.abc import Sequence

from designer.app.cluster_setup.popup import SetupButton
from designer.app.services.context import AppContext
from designer.app.widgets.form import Form
from designer.model.storage.product import StorageProduct


def add_setup_button(form: Form, context: AppContext, extra: Sequence[StorageProduct | None] = ()) -> SetupButton:
    button = SetupButton(context, extra)
    button.changed.connect(form.changed)
    form.add_wide(button)
    return button
