"""Fields in the header and footer of a company's template."""

import base64
import io

import docx
import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.project import Project
from designer.model.project_data.register import DocumentDetails
from designer.report.content import Paragraph, Section
from designer.report.document import report
from designer.report.handover.export import export_handover
from designer.report.handover.order import Deliverable, HandoverOrder
from designer.report.office.word.markup import elements, field, run
from designer.report.office.word.stored_styles import stored_styles
from designer.report.office.word.writer import word
from tests.support.content_trees import document_of
from tests.support.unstretched import single_site


def simple(code, result):
    return f"<w:fldSimple w:instr='{code}'>{run(result)}</w:fldSimple>"


def split(code, result):
    return field(f"{code[:2]}|{code[2:]}", result).replace("|", "</w:instrText></w:r><w:r><w:instrText>")


def template(content):
    file = docx.Document()
    for margin in (file.sections[0].header, file.sections[0].footer):
        margin.part.element[:] = elements(f"<w:p>{run('<')}{content}{run('>')}{field('PAGE', '1')}</w:p>")
    file.save(target := io.BytesIO())
    return base64.b64decode(stored_styles(target.getvalue()))


@pytest.mark.slow
@pytest.mark.parametrize("form", [simple, split])
@pytest.mark.parametrize(
    ("code", "last", "shown"),
    [
        (r"REF Office \h", "Brno", "Brno"),
        ("PAGEREF Client", "4", "4"),
        ('STYLEREF "Cover Line"', "Offer", "Offer"),
        ('DOCPROPERTY "Client Name"', "Fabrikam", "Contoso"),
        ("docvariable customer", "", "Contoso"),
        ("REF Gone", "Error! Reference source not found.", ""),
        ('STYLEREF "Heading 1"', "Scope", None),
        ("STYLEREF 1", "Scope", None),
    ],
)
def test_a_field_without_a_source_becomes_text(form, code, last, shown):
    tree, warnings = document_of(Section("First", (Paragraph("text"),))), []
    styles, details = template(form(code, last)), DocumentDetails(customer="Contoso")
    data = word(tree, ENGLISH, BundledRuler(), template=styles, details=details, warn=warnings.append)
    section, is_kept = docx.Document(io.BytesIO(data)).sections[-1], shown is None

    assert bool(warnings) is not is_kept
    for margin in (section.header.part.element, section.footer.part.element):
        assert "".join(margin.xpath("./w:p[1]//w:r/w:t/text()")) == f"<{shown or ''}>1"
        assert len(margin.xpath(".//w:fldSimple | .//w:fldChar[@w:fldCharType='end']")) == 1 + is_kept


@pytest.mark.slow
def test_report_and_export_warn_once(tmp_path):
    project, styles, warnings = Project(designs=(single_site(2, vms=2),)), template(field("REF Office", "Brno")), []
    report(project, translator=ENGLISH, kind="docx", word_template=styles, warn=warnings.append)
    order = HandoverOrder(tmp_path, {Deliverable.HLD: ["docx"], Deliverable.LLD: ["docx"]}, word_template=styles)

    assert ["REF Office" in str(warning) for warning in warnings] == [True]
    assert export_handover(project, order).warnings == tuple(warnings)
