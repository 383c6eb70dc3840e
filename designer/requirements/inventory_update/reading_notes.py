"""Replace the stored sentences on how an inventory was read."""

import re
from collections.abc import Sequence

from designer.base.texts import Message, Translator, msg
from designer.editing.commands.importing import with_assumptions
from designer.inventory.formats import FORMATS
from designer.model.project import Project
from designer.model.project_data.register import translations_of

_ABOUT_DESIGN = re.compile(
    r"(The new n|N)odes |Hosts are |\d+ hosts? outside |Values missing for some hosts|Unless the inventory |Each VM has"
    r"|The inventory (has no host|lists no hosts|names)|The VMs (stay|of)|All VMs run |VMs are packed |Server models"
    r"|Memory, vCPUs and disks|After the loss |A cluster at one site|With Hyper-V Replica|The link between"
)
"""Imports of every version store these sentences beside the others, with nothing but the wording to tell them apart."""


def with_reading_notes(
    project: Project, notes: Sequence[Message], source: str, languages: Sequence[Translator]
) -> Project:
    """Keep what the user wrote or reworded, which has no stored translation, and the entries that still hold."""
    own, *others = languages
    english = {entry.text: entry.text for entry in project.document.translations} | project.document.own_words("en")
    current = {language.render(note) for note in notes for language in languages}
    sources = {"CSV", "XLSX", *(known.product for known in FORMATS)} if project.estate else set()
    stale = {
        entry.text
        for entry in project.registers
        if entry.reason in sources and entry.text in english and not _ABOUT_DESIGN.match(english[entry.text])
    } - current
    kept = {(entry.text if entry.text in current else entry.id): entry for entry in project.registers}
    summary = msg("The VMs were updated from {source}.", source=source)
    generated = ("Sized for ", "Imported from ", "The VMs were updated from ")
    designs = tuple(
        design.evolve(description=own.render(summary))
        if english.get(design.description, "").startswith(generated)
        else design
        for design in project.designs
    )
    document = project.document.evolve(
        translations=tuple(entry for entry in project.document.translations if entry.text not in stale)
    )
    new = [note for note in notes if not any(language.render(note) in kept for language in languages)]
    project = project.evolve(
        designs=designs,
        registers=tuple(entry for entry in kept.values() if entry.text not in stale),
        document=document.with_new_translations(translations_of((summary, *new), own, others)),
    )
    return with_assumptions(project, map(own.render, new), source)
