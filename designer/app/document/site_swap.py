"""Swap the sites from the window, and say so where that changes nothing."""

from designer.app.document.document_controller import DocumentController
from designer.app.services.notices import Notice
from designer.assets.translations import all_default_names
from designer.editing.requirements.commands import SwapSites
from designer.editing.requirements.primary_site import SITES_ALIKE


def swap_sites(controller: DocumentController, design_id: str) -> None:
    before = controller.project
    if controller.run(SwapSites(design_id, all_default_names())) and controller.project is before:
        controller.notify(Notice(SITES_ALIKE))
