"""Projects as earlier releases stored them."""

import json

from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.register import DocumentDetails, RegisterEntry, RegisterKind, Translation
from designer.persistence.codec import decode, encode


def in_format_15(project: Project, *, records_set_values: bool = True) -> bytes:
    """Return the file of release 1.0.0. Without ``records_set_values``, it holds unedited designs of 0.5.0."""
    document = json.loads(encode(project)) | {"schema": 15, "priorities": {"dismissed": [], "weights": []}}
    for holder in (document, *document["kept_baselines"]):
        for design in holder["designs"]:
            design["records_set_values"] = records_set_values
            for link in design["replication_links"]:
                link["growth_percent"] = 30
    return json.dumps(document, indent=1, sort_keys=True).encode()


def migrated(project: Project, *, records_set_values: bool = True) -> Project:
    return decode(in_format_15(project, records_set_values=records_set_values), "old.geocluster")


def growth_sentence(percent: int) -> tuple[str, str]:
    return (
        f"Memory, vCPUs and disks are sized for {percent}\u00a0% growth.",
        f"Paměť, vCPU a disky jsou dimenzovány na růst o {percent}\u00a0%.",
    )


def with_sentences(design: Design, *pairs: tuple[str, str], is_czech: bool = False) -> Project:
    """Store these sentences, in English and Czech, as an import did up to 0.4.0."""
    other = "en" if is_czech else "cs"
    translations = tuple(Translation(text=pair[is_czech], language=other, said=pair[not is_czech]) for pair in pairs)
    entries = tuple(
        RegisterEntry(id=f"asm-{number}", kind=RegisterKind.ASSUMPTION, text=pair[is_czech], reason="CSV")
        for number, pair in enumerate(pairs, start=1)
    )
    return Project(designs=(design,), registers=entries, document=DocumentDetails(translations=translations))
