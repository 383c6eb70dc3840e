"""The example Word template that ships with the program."""

import io
import runpy
from pathlib import Path

import docx
import pytest

from designer.assets.samples import sample
from designer.base.texts import ENGLISH
from designer.model.project import Project
from designer.model.project_data.register import DocumentDetails
from designer.report.document import report
from designer.report.handover.issued_files import issued_files
from tests.support.issued_projects import issued
from tests.support.office_files import parts_of
from tests.support.unstretched import single_site
from tests.support.word_files import structure_faults

EXAMPLE = sample("word-template")


@pytest.mark.every_case
def test_the_shipped_file_is_the_one_that_its_script_writes():
    script = Path(__file__).resolve().parents[6] / "packaging" / "word_template.py"

    generated = runpy.run_path(str(script))["word_template"]()

    assert EXAMPLE.file_name == "word-template.docx"
    assert structure_faults(EXAMPLE.content) == []
    for name in ("document", "styles", "header1", "footer1"):
        assert parts_of(generated)[f"word/{name}.xml"] == parts_of(EXAMPLE.content)[f"word/{name}.xml"]


@pytest.mark.slow
def test_a_document_on_the_example_needs_no_warning_and_is_recognised_as_issued(tmp_path):
    details = DocumentDetails(title="Two servers", customer="Contoso", author="IT")
    draft, warnings = Project(designs=(single_site(2, vms=2),), document=details), []
    project = issued(draft, "2.0", "2024-03-05")

    data = report(project, translator=ENGLISH, kind="docx", word_template=EXAMPLE.content, warn=warnings.append)

    texts = [paragraph.text for paragraph in docx.Document(io.BytesIO(data)).paragraphs]
    assert texts[1:4] == ["High-level design", "Two servers", "Contoso"]
    assert texts[4:8] == ["Author\tIT", "Version\t2.0", "Date\t5\u00a0March 2024", "Document control"]
    assert texts[-3] == "Legal notice"
    assert (warnings, structure_faults(data)) == ([], [])
    (tmp_path / "hld.docx").write_bytes(data)
    assert issued_files(tmp_path).name == "2.0"
