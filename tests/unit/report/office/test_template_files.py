"""A firm's Word or PowerPoint file: nothing unseen of an earlier client is kept, and a bad file is refused early."""

import base64
import io
import zipfile
from functools import cache

import docx
import pptx
import pytest
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.opc.packuri import PackURI
from docx.opc.part import Part
from pptx.opc.package import Part as SlidePart
from pptx.oxml import parse_xml
from pptx.oxml.ns import nsdecls

from designer.base.errors import ReportFailed
from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.project_data.authoring import Paper
from designer.persistence.files import save
from designer.report.content import Paragraph, Section
from designer.report.office.powerpoint.firm_file import firm_master, stored_master
from designer.report.office.word.markup import elements, field, run
from designer.report.office.word.stored_styles import stored_styles
from designer.report.office.word.writer import template_sheet, word
from tests.support.commands import in_process
from tests.support.content_trees import document_of
from tests.support.office_files import parts_of
from tests.support.shipped import sample_project
from tests.support.slide_masters import classic, edited, saved
from tests.support.word_files import TemplateBuilder, control, p, section, structure_faults

pytestmark = [pytest.mark.slow, pytest.mark.every_case]

CLIENT = "Tailspin"
BODY = "word/document.xml"
MIB = 1024 * 1024


def written(template):
    return word(document_of(Section("First", (Paragraph("text"),))), ENGLISH, BundledRuler(), template=template)


def parts_that_name_the_client(data):
    return [name for name, content in parts_of(data).items() if CLIENT.encode() in content]


def formatted(text, properties):
    return f"<w:r><w:rPr>{properties}</w:rPr><w:t>{text}</w:t></w:r>"


def earlier_offer(*, has_pages, header=""):
    """The client is named wherever Word keeps a text that it does not print."""
    builder = TemplateBuilder()
    file = builder.file
    file.core_properties.category = file.core_properties.content_status = CLIENT
    for number, (owner, kind) in enumerate(
        (
            (file.part, RELATIONSHIP_TYPE.CUSTOM_XML),
            (file.part, RELATIONSHIP_TYPE.GLOSSARY_DOCUMENT),
            (file.part.package, RELATIONSHIP_TYPE.CUSTOM_PROPERTIES),
            (file.part.package, "http://schemas.microsoft.com/office/2020/02/relationships/classificationlabels"),
        )
    ):
        part = Part(PackURI(f"/extra{number}.xml"), "application/xml", f"<a>{CLIENT}</a>".encode(), file.part.package)
        owner.relate_to(part, kind)
    file.settings.element.extend(
        elements(
            f'<w:docVars><w:docVar w:name="a" w:val="{CLIENT}"/></w:docVars>'
            f'<w:captions><w:caption w:name="{CLIENT} figure"/></w:captions><w:attachedSchema w:val="urn:{CLIENT}"/>'
        )
    )
    by = f'w:id="9" w:author="{CLIENT}"'
    hiding = f'<w:name w:val="Guidance"/><w:rPr><w:vanish/><w:rPrChange {by}/></w:rPr>'
    file.styles.element.extend(elements(f'<w:style w:type="character" w:styleId="Guidance">{hiding}</w:style>'))
    unseen = (
        f"<w:del {by}>{run(CLIENT)}</w:del>"
        + formatted(CLIENT, "<w:vanish/>")
        + formatted(CLIENT, '<w:rStyle w:val="Guidance"/>')
        + formatted("Fabrikam", '<w:rStyle w:val="Guidance"/><w:vanish w:val="0"/>')
    )
    builder.margin("footer", p(CLIENT))  # of a section that was deleted
    margins = builder.margin("header", p(unseen, header))
    logo = builder.picture("red", f"C:\\Clients\\{CLIENT}\\logo.png")
    logo = logo.replace('<pic:cNvPr id="1001" name="Picture 1001"', f'<pic:cNvPr id="1001" name="{CLIENT}.png"')
    pages = (p(unseen, logo), p("{{content}}")) if has_pages else (p(CLIENT),)
    return edited(builder.saved(*pages, section(margins)), "word/theme/theme1.xml", 'name="Office', f'name="{CLIENT}')


@pytest.mark.parametrize("has_pages", [False, True])
def test_neither_the_document_nor_the_stored_template_names_the_earlier_client(has_pages):
    template = earlier_offer(has_pages=has_pages)
    document, stored = written(template), base64.b64decode(stored_styles(template))

    assert len(parts_that_name_the_client(template)) == 11
    assert parts_that_name_the_client(document) == parts_that_name_the_client(stored) == []
    assert structure_faults(document) == []
    assert docx.Document(io.BytesIO(document)).sections[-1].header.paragraphs[0].text == "Fabrikam"


def test_a_header_does_not_keep_what_its_fields_last_showed():
    binding = '<w:dataBinding w:xpath="/ns1:coreProperties[1]/ns0:title[1]" w:storeItemID="{1}"/>'
    fields = [field(code, CLIENT) for code in ("TITLE", r"FILENAME \p", "KEYWORDS", 'STYLEREF "Heading 1"')]

    document = written(earlier_offer(has_pages=False, header=control(run(CLIENT), binding) + "".join(fields)))

    assert parts_that_name_the_client(document) == []
    header = docx.Document(io.BytesIO(document)).sections[-1].header
    assert header.paragraphs[0].text == "Fabrikam" + "Two sites" * 2


def test_a_slide_master_loses_the_data_of_add_ins_and_the_paths_of_pictures():
    presentation = pptx.Presentation()
    layout = presentation.slide_layouts[1]
    tags = SlidePart(PackURI("/ppt/tags/tag1.xml"), "application/xml", layout.part.package, f"<a>{CLIENT}</a>".encode())
    key = layout.part.relate_to(tags, pptx.opc.constants.RELATIONSHIP_TYPE.TAGS)
    layout.element.cSld.append(parse_xml(f'<p:custDataLst {nsdecls("p", "r")}><p:tags r:id="{key}"/></p:custDataLst>'))
    layout.element.xpath(".//p:cNvPr")[1].set("descr", f"C:\\Clients\\{CLIENT}\\logo.png")
    master = saved(presentation)

    stored = base64.b64decode(stored_master(master))

    assert (len(parts_that_name_the_client(master)), parts_that_name_the_client(stored)) == (2, [])
    assert b"custDataLst" not in parts_of(stored)["ppt/slideLayouts/slideLayout2.xml"]


@cache
def plain_template():
    return TemplateBuilder().saved(p("Cover"), p("{{content}}"), section(after='<w:titlePg w:val="1"/>'))


@pytest.mark.parametrize(
    ("part", "pattern", "damage", "words"),
    [
        (BODY, 'w:left="1417"', 'w:left="abc"', "“abc” is not a valid value for pgMar left"),
        (BODY, 'w:w="11906"', 'w:w="1e999"', "pgSz w"),
        (BODY, 'titlePg w:val="1"', 'titlePg w:val="maybe"', "titlePg val"),
        (BODY, 'w:left="1417"', 'w:left="11000"', "too little room"),
        ("word/numbering.xml", 'w:numId="1"', 'w:numId="one"', "num numId"),
        ("word/styles.xml", 'w:type="table"', 'w:type="chair"', "style type"),
        ("word/_rels/document.xml.rels", 'Id="rId1"', "", "damaged"),
    ],
)
def test_a_damaged_value_of_a_word_template_is_named(part, pattern, damage, words):
    with pytest.raises(ReportFailed, match=words):
        written(edited(plain_template(), part, pattern, damage))


def test_lengths_may_have_fractions_and_units():
    template = edited(plain_template(), BODY, 'w:left="1417"', 'w:left="1440.0000000000002"')
    template = edited(template, BODY, 'w:right="1417"', 'w:right="2.54cm"')

    assert template_sheet(template, None, Paper.A4).side == 72


@pytest.mark.parametrize(
    ("part", "pattern", "damage"),
    [
        ("ppt/presentation.xml", 'sldSz cx="9144000"', 'sldSz cx="abc"'),
        ("ppt/presentation.xml", 'sldSz cx="9144000"', 'sldSz cx="-9144000"'),
        ("ppt/slideLayouts/slideLayout2.xml", 'idx="1"', 'idx="-1"'),
        ("ppt/slideLayouts/slideLayout2.xml", 'type="dt"', 'type="abc"'),
    ],
)
def test_a_damaged_value_of_a_slide_master_is_refused(part, pattern, damage):
    with pytest.raises(ReportFailed, match="damaged"):
        firm_master(edited(classic(), part, pattern, damage))


def stating(name, size):
    """An archive whose directory states this size. Unpacking it would find it damaged."""
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr(name, b"")
        archive.getinfo(name).file_size = size
    return file.getvalue()


@pytest.mark.parametrize("read", [stored_styles, stored_master])
@pytest.mark.parametrize(("name", "most"), [("part.xml", 20), ("media/film.mp4", 200)])
def test_the_unpacked_size_is_checked_before_anything_is_unpacked(read, name, most):
    with pytest.raises(ReportFailed, match=rf"than {most}\sMiB"):
        read(stating(name, most * MIB + 1))
    with pytest.raises(ReportFailed, match="damaged"):
        read(stating(name, most * MIB))


@pytest.mark.parametrize("kind", ["docx", "pptx"])
def test_the_command_states_the_limit_of_a_file(tmp_path, kind):
    save(sample_project("three-variants"), tmp_path / "p.geocluster")
    with (tmp_path / f"big.{kind}").open("wb") as file:
        file.truncate(64 * MIB + 1)

    done = in_process("report", "p.geocluster", "-o", f"out.{kind}", "--template", f"big.{kind}", cwd=tmp_path)

    assert done.returncode == 2
    assert f"big.{kind} is larger than 64 MiB" in " ".join(done.stderr.decode().split())
