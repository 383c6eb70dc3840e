"""Compare, its JSON, the PDF and the Word document state the same figures and conclusions."""

import json
import re
from pathlib import Path

import docx
import pytest

from designer.assessment.requirement_table.row import RequirementRow, RowId
from designer.base.texts import ENGLISH, sentence_of
from designer.cli.main import main
from designer.comparison.compare import compare
from designer.comparison.requirements import requirements_of
from designer.comparison.summary.key_rows import detail_rows, key_rows
from designer.persistence.codec import encode
from tests.support.plain_texts import pdf_pages
from tests.support.shipped import sample_project

pytestmark = pytest.mark.slow


def squeezed(text: object) -> str:
    """Drop what typesetting changes: spaces, line breaks, hyphens, apostrophes and marks."""
    return re.sub(r"[✓×!\s\u2060\u00ad\ufffe\x02†'\u2019‑-]", "", ENGLISH.render(text or ""))


def printed_row(row: RequirementRow) -> str:
    return "".join(map(squeezed, (row.title, row.required, row.whole_result, row.status and row.status.label)))


def word_text(path: Path) -> str:
    return squeezed("".join(run.text or "" for run in docx.Document(str(path)).element.xpath("//w:t")))


@pytest.mark.parametrize("name", ["active-active", "article", "s2d-campus", "storage-replica"])
def test_every_output_states_the_same_assessment(name: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]):
    project = sample_project(name)
    file, pdf, word = (tmp_path / f"design.{suffix}" for suffix in ("geocluster", "pdf", "docx"))
    file.write_bytes(encode(project))
    comparison = compare(project)
    ids = [column.design.id for column in comparison.columns]
    rows = (*key_rows(comparison, project.recommended), *detail_rows(comparison.assessments))
    dated = compare(project, today=project.document.date)  # a document is judged on its own date
    assessment = dated.columns[ids.index(project.recommended)].assessment

    assert main(["compare", str(file), "--json"]) == 0
    printed = json.loads(capsys.readouterr().out)
    assert [main(["report", str(file), "-o", str(output)]) for output in (pdf, word)] == [0, 0]

    in_compare = [[squeezed(answer.text) + squeezed(answer.note) for answer in row.answers] for row in rows]
    in_json = [[squeezed(row["text"][id_]) + squeezed(row["note"][id_]) for id_ in ids] for row in printed["overview"]]
    assert in_json == in_compare
    requirements = requirements_of(assessment).rows
    expected = [printed_row(row) for row in requirements if not row.is_plain_result and row.kind != "accepted"]
    expected += [squeezed(row.subject) for row in requirements if row.kind == "accepted"]
    for row in requirements:
        if row.id == RowId.PATCHING:
            expected += [squeezed(row.result), squeezed(row.detail and sentence_of(row.detail))]
    if len(ids) > 1:
        for row in rows:
            if row.topic in {"node", "site"}:
                answers = row.answers if row.shared is None else (row.shared,)
                expected += [squeezed(part) for answer in answers for part in (answer.text, answer.note)]
    for text in (squeezed("".join(pdf_pages(pdf))), word_text(word)):
        assert [part for part in expected if part not in text] == []
