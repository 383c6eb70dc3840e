"""What a director reads, and what each output says of the failures, as text. Read a changed paragraph aloud."""

from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from designer.assessment.fit import fit_of
from designer.assets import translations
from designer.base.texts import ENGLISH
from designer.comparison.summary.if_this_fails import if_this_fails
from designer.drawing.graphics.ruler import BundledRuler
from designer.persistence.files import load
from designer.report.content import Callout, Cell, Figure, Look, Paragraph, Table
from designer.report.evidence import evidence_for
from designer.report.sections.hld.outages import outages_chapter
from designer.report.subject import find_subject
from tests.support.commands import in_process
from tests.support.documents import summary_section

pytestmark = [pytest.mark.slow, pytest.mark.every_case]

VMS = {"erp": (4, "8,32,500"), "app": (6, "4,16,200"), "test": (3, "2,8,300")}
"""By name: their number, and each one's vCPUs and GiB of memory and of disk."""
IN_TIERS = "--tier Test=backup --in-tier erp*=Gold --in-tier app*=Silver --in-tier test*=Test"
STRICT = f"--tier Gold=900,0 --tier Silver=14400,900 {IN_TIERS}"
MODERATE = f"--tier Gold=3600,900 --tier Silver=14400,3600 {IN_TIERS}"
LENIENT = f"--tier Gold=345600,172800 --tier Silver=604800,172800 {IN_TIERS}"
BACKUP = "--backup immutable-days=14 --backup copy="
ALL_THREE = "--nodes 2+2,2+1,2+0 --storage s2d-stretch,hyper-v-replica,none --site-storage s2d"
PROJECTS = {
    "stretched": ("--nodes 1+1,2+2 --storage active-active", ""),
    "stretched, with tiers and backup": (ALL_THREE, f"{STRICT} {BACKUP}secondary"),
    "stretched, with tiers and no backup policy": ("--nodes 2+2 --storage storage-replica", STRICT),
    "campus, with backup": ("--nodes 2+2 --storage s2d-campus", f"{BACKUP}outside"),
    "two clusters": ("--nodes 2+1 --storage hyper-v-replica", ""),
    "two clusters, with tiers and backup": (ALL_THREE, f"{MODERATE} {BACKUP}secondary"),
    "one site": ("--nodes 3+0 --storage none", ""),
    "one site, with tiers and backup": (
        "--nodes 3+0 --storage none",
        f"{LENIENT} {BACKUP}outside --backup replacement-wait-s=172800",
    ),
    "missed targets": ("--nodes 2+1,2+0 --storage hyper-v-replica,none", f"{STRICT} --backup copy=outside"),
}
"""The options of ``import``, and then those of ``update``."""


def test_the_summaries_are_those_that_were_reviewed(golden):
    for language in ("en", "cs"):
        translator = translations.translator(language)
        pages = {name: lines_of(summary_section(evidence_of(name, translator)), translator) for name in PROJECTS}
        golden(f"summaries-{language}.txt", as_file(pages))


def test_the_failures_are_described_as_they_were_reviewed(golden):
    golden("failures.txt", as_file({name: failure_lines(evidence_of(name, ENGLISH)) for name in PROJECTS}))


def evidence_of(name, translator):
    return evidence_for(subject_of(name), translator, BundledRuler())


@cache
def subject_of(name):
    importing, updating = PROJECTS[name]
    rows = [f"{prefix}{number},{sizes}" for prefix, (count, sizes) in VMS.items() for number in range(count)]
    with TemporaryDirectory() as folder:
        inventory, file = Path(folder, "vms.csv"), Path(folder, "client.geocluster")
        inventory.write_text("\n".join(("Name,vCPUs,Memory GiB,Disk GiB", *rows)), encoding="utf-8")
        usual = "--era", "2025", "--witness", "third", "--network", "converged"
        for words in (
            ("import", inventory, "-o", file, *usual, *importing.split()),
            ("update", file, "-o", file, "--follow", "--growth", "20", *updating.split()),
        ):
            result = in_process(*words)
            assert result.returncode == 0, result.stderr
        project = load(file)
    project = project.evolve(document=project.document.evolve(indicative_budget=bool(updating)))
    return find_subject(project, None, None, with_comparison=True)


def failure_lines(evidence):
    for variant in evidence.designs:
        yield f"## {variant.design.label}"
        for answer in if_this_fails(variant.design):
            yield f"If this fails: {answer.event} | {answer.text} | {answer.note or ''} | {answer.tone}"
        yield "Requirements: " + " ".join(map(str, fit_of(variant.assessment).lines))
        yield from (f"Risk: {risk.sentence}" for risk in variant.assessment.risks)
    yield "## The chapter on failures"
    yield from lines_of(outages_chapter(evidence), ENGLISH)


def lines_of(section, translator):
    def line(*texts, separator=" "):
        return separator.join(translator.render(text.text if isinstance(text, Cell) else text) for text in texts)

    for block in section.blocks:
        match block:
            case Paragraph(look=Look.CARD):
                yield f"<{line(block.label, block.text)}>"
            case Paragraph():
                yield line(block.label or "", block.text)
            case Callout():
                yield line(block.title, block.text, separator=": ")
            case Figure():
                yield f"[{line(block.caption)}]"
            case Table():
                rows = [tuple(column.title for column in block.columns), *block.rows]
                yield from (f"| {line(*row, separator=' | ')}" for row in rows if isinstance(row, tuple))
                yield line(block.note)


def as_file(pages):
    paragraphs = ["\n".join((f"# {name}", *map(str.strip, lines))) for name, lines in pages.items()]
    return "\n\n".join(paragraphs).replace("\u00a0", " ") + "\n"
