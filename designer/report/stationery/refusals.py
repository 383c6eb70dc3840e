"""Why a PDF cannot be the firm's stationery, or cannot be printed as a viewer shows it."""

from collections.abc import Sequence

from designer.base.errors import ReportFailed
from designer.base.texts import Message, msg, sentences
from designer.model.project_data.stationery import DifferenceKind, PrintDifference

MOST_PAGES = 20
_PRINT_AGAIN = msg("Print the file to a new PDF, and choose that.")


def damaged(name: Message | str) -> ReportFailed:
    text = msg("The file {name} is damaged or is not a PDF. Save it as PDF again.", name=name)
    return ReportFailed("stationery-damaged", text)


def encrypted(name: Message | str) -> ReportFailed:
    text = msg("The file {name} is encrypted. Save it without a password or restrictions.", name=name)
    return ReportFailed("stationery-encrypted", text)


def too_many_pages(name: Message | str) -> ReportFailed:
    text = msg(
        "The file {name} has more than {most} pages. Save only the pages that you need.", name=name, most=MOST_PAGES
    )
    return ReportFailed("stationery-too-long", text)


def too_complex(name: Message | str) -> ReportFailed:
    text = msg("The drawings or pictures in {name} are too large when unpacked. Save it with simpler ones.", name=name)
    return ReportFailed("stationery-too-complex", text)


def hidden_layers(name: Message | str) -> ReportFailed:
    text = msg("The file {name} has hidden layers, which would be printed.", name=name)
    return ReportFailed("stationery-has-layers", sentences(text, _PRINT_AGAIN))


def differs_from_viewer(name: Message | str, differences: Sequence[PrintDifference]) -> Message:
    """Say what differs, and what to do about it."""
    lead = msg("The file {name} cannot be printed as a viewer shows it.", name=name)
    return sentences(lead, *map(_difference_text, differences), _PRINT_AGAIN)


def unchecked_layers(name: Message | str) -> Message:
    return msg(
        "The file {name} has layers, and any hidden ones are printed too. Choose it again to have it checked.",
        name=name,
    )


def not_portrait(name: Message | str) -> ReportFailed:
    text = msg("A cover or letterhead must be in portrait, from A5 to A3. The first page of {name} is not.", name=name)
    return ReportFailed("stationery-not-portrait", text)


def _difference_text(difference: PrintDifference) -> Message:
    page = difference.page
    match difference.kind:
        case DifferenceKind.HIDDEN_LAYER:
            return msg("A hidden layer on page {page} becomes visible.", page=page)
        case DifferenceKind.CROPPED_CONTENT:
            return msg("Text or a picture beyond the edge of page {page} can be copied from the document.", page=page)
        case DifferenceKind.COVERED_CONTENT:
            return msg(
                "Text or a picture under a comment or form field on page {page} can be copied from the document, "
                "so delete it first.",
                page=page,
            )
        case DifferenceKind.MISSING_ANNOTATION:
            return msg("A comment or the value of a form field on page {page} is left out.", page=page)
        case _:
            return msg("Page {page} looks different.", page=page)
