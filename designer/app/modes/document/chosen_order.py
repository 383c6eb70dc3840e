"""The document that the settings of Document mode ask for. Export, Print and Present read it too."""

from designer.app.document.document_controller import DocumentController
from designer.app.modes.document.document_job import DocumentOrder
from designer.app.services.context import AppContext
from designer.report.chapter import Chapter
from designer.report.described_variant import DescribedVariant
from designer.report.profile import Profile


def chosen_order(controller: DocumentController, context: AppContext) -> DocumentOrder:
    """Return the request for the document as it is set in Document mode: its kind, language, variant and chapters."""
    settings = context.settings
    profile = settings.profile or Profile.HLD
    has_design = any(design.id == settings.documented_design for design in controller.project.designs)
    return DocumentOrder(
        profile,
        settings.document_language or context.translator.language,
        settings.documented_design if has_design else None,
        omitted_locally(controller, context),
        settings.collected if profile is Profile.AS_BUILT else None,
        DescribedVariant(controller.planned_id) if controller.project.awaits_choice else None,
    )


def omitted_locally(controller: DocumentController, context: AppContext) -> frozenset[Chapter]:
    """Return the chapters that the user's preferences switch off for this file.

    The next change of the chapters stores them in the project.
    """
    names = () if controller.path is None else context.preferences.left_out(controller.path)
    return frozenset(chapter for chapter in Chapter if chapter.value in names)
