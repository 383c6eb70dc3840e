"""The samples' Word, PowerPoint and Excel files, checked against the schemas and rules of Microsoft's Open XML SDK."""

from pathlib import Path

import pytest
lazy from openxml_audit import OpenXmlValidator

from designer.assets.loader import sample_names
from designer.assets.translations import translator
from designer.base.texts import ENGLISH
from designer.report.document import Profile, report
from designer.report.quotation import write_quotation
from tests.support.shipped import sample_project

pytestmark = pytest.mark.slow

WORD_TEMPLATE = Path(__file__).parents[2] / "resources/templates/word-template.docx"


def findings(data, path):
    path.write_bytes(data)
    return [f"{error.part_uri}: {error.description}" for error in OpenXmlValidator().validate(path).errors]


@pytest.mark.parametrize("kind", ["xlsx", "docx", "pptx"])
@pytest.mark.parametrize("sample", sample_names())
def test_what_the_client_gets_is_valid(sample, kind, tmp_path):
    data = report(sample_project(sample), translator=ENGLISH, kind=kind)

    assert findings(data, tmp_path / f"design.{kind}") == []


@pytest.mark.parametrize("profile", list(Profile))
def test_each_document_is_valid_in_czech_and_on_the_firm_s_template(profile, tmp_path):
    project, template = sample_project("three-variants"), WORD_TEMPLATE.read_bytes()

    data = report(project, profile=profile, translator=translator("cs"), kind="docx", word_template=template)

    assert findings(data, tmp_path / "design.docx") == []


def test_the_request_for_a_quotation_is_valid(tmp_path):
    data = write_quotation(sample_project("three-variants"), ".xlsx", ENGLISH)

    assert findings(data, tmp_path / "request.xlsx") == []
