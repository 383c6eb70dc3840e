"""Replace the stored sentences on how an inventory was read."""

import re
from collections.abc import Sequence

from designer.base.texts import Message, Translator
from designer.editing.commands.importing import with_assumptions
from designer.editing.requirements.imported_texts import is_source
from designer.model.project import Project
from designer.model.project_data.register import translations_of

_ABOUT_DESIGN = re.compile(
    r"Servers |Nodes |Hosts are |\d+ hosts? outside |Values missing for some hosts|Unless the inventory |Each VM has "
    r"|The inventory (has no host|lists no hosts|names)|The VMs (stay|of)"
)
"""An import stores these sentences beside the others, with nothing but the wording to tell them apart."""


def with_reading_notes(
    project: Project, notes: Sequence[Message], source: str, languages: Sequence[Translator]
) -> Project:
    """Keep what the user wrote or reworded, which has no stored translation, and the entries that still hold."""
    own, *others = languages
    english = {entry.text: entry.text for entry in project.document.translations} | project.document.own_words("en")
    current = {language.render(note) for note in notes for language in languages}
    stored = {entry.text for entry in project.registers if project.estate and entry.reason and is_source(entry.reason)}
    stale = {text for text in (stored & english.keys()) - current if not _ABOUT_DESIGN.match(english[text])}
    kept = {(entry.text if entry.text in current else entry.id): entry for entry in project.registers}
    designs = tuple(
        design.evolve(description="") if english.get(design.description, "").startswith("Imported from ") else design
        for design in project.designs
    )
    document = project.document.evolve(
        translations=tuple(entry for entry in project.document.translations if entry.text not in stale)
    )
    new = [note for note in notes if not any(language.render(note) in kept for language in languages)]
    project = project.evolve(
        designs=designs,
        registers=tuple(entry for entry in kept.values() if entry.text not in stale),
        document=document.with_new_translations(translations_of(new, own, others)),
    )
    return with_assumptions(project, map(own.render, new), source)
