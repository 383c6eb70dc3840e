"""Projects with the sizing sentences that imports stored up to version 0.4.0."""

from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.register import DocumentDetails, RegisterEntry, RegisterKind, Translation


def growth_sentence(percent: int) -> tuple[str, str]:
    return (
        f"Memory, vCPUs and disks are sized for {percent}\u00a0% growth.",
        f"Paměť, vCPU a disky jsou dimenzovány na růst o {percent}\u00a0%.",
    )


def with_sentences(design: Design, *pairs: tuple[str, str], is_czech: bool = False) -> Project:
    other = "en" if is_czech else "cs"
    translations = tuple(Translation(text=pair[is_czech], language=other, said=pair[not is_czech]) for pair in pairs)
    entries = tuple(
        RegisterEntry(id=f"asm-{number}", kind=RegisterKind.ASSUMPTION, text=pair[is_czech], reason="CSV")
        for number, pair in enumerate(pairs, start=1)
    )
    return Project(designs=(design,), registers=entries, document=DocumentDetails(translations=translations))
