"""The display name of the document, and file names suggested from project and variant names."""

from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.base.texts import msg
from designer.persistence.windows_files import is_device_name

_LONGEST = 100
_PUNCTUATION = ",:;.·–→()“”„"


def display_name(controller: DocumentController, context: AppContext) -> str:
    """Return the document's file name, else the project's title, else "Untitled"."""
    path = controller.path
    return path.name if path is not None else controller.project.title or context.text(msg("Untitled"))


def plain_stem(*parts: str) -> str:
    """Join the distinct non-empty parts into a file stem that is valid on every file system."""
    words = " ".join(dict.fromkeys(filter(None, parts))).split()
    name = " ".join(filter(None, (word.strip(_PUNCTUATION) for word in words)))
    stem = "".join(char if char.isalnum() or char in "-_+ " else "-" for char in name)[:_LONGEST].strip() or "project"
    return f"{stem}-project" if is_device_name(stem) else stem


def stem_of_variant(controller: DocumentController, subject: str = "", *, of_all: bool = False) -> str:
    """Return the file's stem or the title without its subtitle, the variant and the subject: ``article 2+1``."""
    path, design = controller.path, controller.design
    name = controller.project.title.partition(":")[0] if path is None else path.stem
    return plain_stem(name, "" if design is None or of_all else design.label, subject)
