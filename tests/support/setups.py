"""Make a choice in the popup for architecture, product and storage."""

from designer.app.cluster_setup.by_architecture import OFFERS, products_in
from designer.app.dialogs.variants.platform_button import PlatformButton
from designer.app.dialogs.variants.setup_edit import SetupEdit
from designer.model.products import product_named


def pick(box, at):
    box.setCurrentIndex(at)
    box.activated.emit(at)


def set_up(button, product="", *storage, era=None):
    popup = button.new_popup()
    choose_setup(popup, product, *storage, era=era)
    popup.accept()


def edit_of(qtbot, controller, context):
    """Open the popup of the button above the canvas."""
    qtbot.addWidget(button := PlatformButton(controller, context))
    edit = button.new_popup().findChild(SetupEdit)
    edit.button = button
    return edit


def choose_setup(popup, product="", *storage, era=None):
    """Choose a product by its id, and the storage of each site by the start of its text."""
    if era:
        pick(popup.era, popup.era.findData(era.value))
    if product:
        wanted = product_named(product)
        popup.offers.buttons[list(OFFERS).index(wanted.architecture)].click()
        pick(popup.product, products_in(OFFERS[wanted.architecture]).index(wanted))
    for options, text in zip(popup.storage.values(), storage, strict=False):
        next(option for option in options.buttons if option.text().replace("&", "").startswith(text)).click()
