"""Recognise the texts that an import has stored in a project."""

from designer.model.project import Project

_SOURCES = (
    "", "CSV", "XLSX", "Nutanix Collector", "RVTools", "Live Optics", "Azure Migrate", "NetBox",
    "draw.io", "GraphML", "Visio", "Hyper-V",
)  # fmt: skip


def is_source(reason: str) -> bool:
    """Whether an entry's reason is only the name of an imported format."""
    return reason in _SOURCES


def english_wordings(project: Project) -> dict[str, str]:
    """Return the English wording of each translated text, with plain spaces.

    An import stores its sentences in every language, and one that the architect has reworded has no translation.
    """
    document = project.document
    wordings = {entry.text: entry.text for entry in document.translations} | document.own_words("en")
    return {text: wording.replace("\u00a0", " ") for text, wording in wordings.items()}
