"""A reader refuses a damaged file with a message, and lets a bug of ours reach the crash notice."""

import io
import json
import re
import zipfile
from functools import cache
from pathlib import Path

import pytest

from designer.base.errors import DesignerError
from designer.importing.parsing.contents import Contents
from designer.persistence.codec import decode
from designer.persistence.journal import read_journal
from designer.persistence.migrations import chain
from designer.persistence.salvage import salvage
from designer.persistence.user_presets import load_user_presets
from designer.report.office.powerpoint.firm_file import firm_master
from designer.report.office.word.package import from_template
from tests.support.office_files import with_part
from tests.support.slide_masters import edited, gradient, painted, stripes
from tests.support.word_files import TemplateBuilder, p, section
from tests.support.workbooks import workbook

pytestmark = [pytest.mark.slow, pytest.mark.every_case]

FROZEN = Path(__file__).parents[1] / "golden" / "files"
MASTER, THEME = "ppt/slideMasters/slideMaster1.xml", "ppt/theme/theme1.xml"
POWERPOINT, WORD = "designer.report.office.powerpoint", "designer.report.office.word"


@cache
def master():
    return painted(gradient("FFFFFF", "EEEEEE"))


@cache
def word_template():
    builder = TemplateBuilder()
    return builder.saved(p("Cover"), p("{{content}}"), section(builder.margin("header", p("Firm"))))


@cache
def inventory():
    return workbook({"VMs": [["Name", "RAM"], ["app", 8]]})


def project(schema):
    return (FROZEN / f"v{schema:03d}.geocluster").read_bytes()


def read_word(data):
    return from_template(data, with_pages=True)


def read_workbook(data):
    return Contents("list.xlsx", data).lines


def read_project(data):
    return decode(data, "plan.geocluster")


@pytest.mark.parametrize("bug", [AttributeError, KeyError, TypeError, ValueError])
@pytest.mark.parametrize(
    ("ours", "read", "make_file"),
    [
        (f"{POWERPOINT}.slide_master._content_layout", firm_master, master),
        (f"{POWERPOINT}.firm_file.clean_page", firm_master, master),
        ("designer.report.office.visibility.fills._cropped", firm_master, lambda: painted(stripes("FFFFFF", "EEEEEE"))),
        (f"{WORD}.package.clean_text", read_word, word_template),
        ("designer.importing.parsing.workbook._is_oversized", read_workbook, inventory),
        ("designer.importing.parsing.workbook.Workbook", read_workbook, inventory),
        ("designer.persistence.migrations.v001_to_v002._keep_heartbeat", read_project, lambda: project(1)),
        ("designer.persistence.migrations.v006_to_v007._with_mediator", read_project, lambda: project(6)),
        ("designer.persistence.migrations.v007_to_v008._with_metro_licence", read_project, lambda: project(7)),
        ("designer.persistence.migrations.v008_to_v009._split_subnets", read_project, lambda: project(8)),
        ("designer.persistence.baseline_delta._apply_delta", read_project, lambda: project(14)),
        ("designer.persistence.baseline_delta._apply_delta", lambda data: salvage(data, "plan"), lambda: project(14)),
    ],
)
def test_a_bug_in_a_reader_is_not_taken_for_damage(monkeypatch, ours, read, make_file, bug):
    def fail(*_arguments):
        raise bug("ours")

    data = make_file()
    monkeypatch.setattr(ours, fail)

    with pytest.raises(bug, match="ours"):
        read(data)


@pytest.mark.parametrize("schema", range(1, chain.SCHEMA))
def test_a_failed_step_is_a_bug_for_an_intact_file_of_every_format(monkeypatch, schema):
    monkeypatch.setitem(chain.STEPS, schema, lambda document: document["ours"])

    with pytest.raises(KeyError, match="ours"):
        read_project(project(schema))


@pytest.mark.parametrize(
    ("read", "make_file"), [(firm_master, master), (read_word, word_template), (read_workbook, inventory)]
)
def test_a_cut_file_is_refused_and_a_mangled_part_never_crashes(read, make_file):
    data = make_file()
    with pytest.raises(DesignerError, match="damaged"):
        read(data[: len(data) // 2])

    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        names = [name for name in archive.namelist() if not re.search(r"Layout([3-9]|1\d)", name)]
    messages = []
    for name in names:
        for content in (b"<cut", b"<other/>"):
            try:
                read(with_part(data, name, content))
            except DesignerError as error:
                messages.append(str(error))
    assert any("damaged" in message for message in messages)


@pytest.mark.parametrize(
    ("part", "pattern", "damage"),
    [
        (MASTER, r"<p:clrMap [^>]*>", ""),
        (MASTER, r'<a:off x="\d+"', '<a:off x="left"'),
        (MASTER, r'<a:off x="\d+"', f'<a:off x="{"9" * 400}"'),
        (MASTER, r'sz="4400"', 'sz="large"'),
        (MASTER, r'<a:gs pos="0">', "<a:gs>"),
        (MASTER, r'<a:srgbClr val="EEEEEE"/>', ""),
        (MASTER, r'val="EEEEEE"', 'val="grey"'),
        (THEME, r"<a:dk1>.*?</a:dk1>", ""),
        (THEME, r"<a:dk1>.*?</a:dk1>", '<a:dk1><a:schemeClr val="tx1"/></a:dk1>'),
        (THEME, r'<a:latin typeface="Calibri"/>', ""),
    ],
)
def test_a_missing_or_invalid_value_of_a_master_is_damage(part, pattern, damage):
    with pytest.raises(DesignerError, match="damaged"):
        firm_master(edited(master(), part, pattern, damage))


def test_a_word_template_with_two_parts_of_lists_is_damaged():
    listed_twice = edited(
        word_template(),
        "word/_rels/document.xml.rels",
        r'<Relationship Id="\w+"([^>]*/numbering"[^>]*>)',
        r'\g<0><Relationship Id="again"\1',
    )

    with pytest.raises(DesignerError, match="damaged"):
        read_word(listed_twice)


@pytest.mark.parametrize("baselines", [7, [7], [{}], [{"designs": [{}]}]])
def test_a_malformed_baseline_is_named(baselines):
    document = json.loads(project(14)) | {"kept_baselines": baselines}

    with pytest.raises(DesignerError, match="A baseline"):
        read_project(json.dumps(document).encode())


def test_a_preset_of_a_malformed_kind_is_skipped(tmp_path):
    presets = [{"kind": [], "name": "Bad", "facts": {}}, {"kind": "node", "name": "Good", "facts": {}}]
    (file := tmp_path / "presets.json").write_text(
        json.dumps({"format": "geocluster/presets/1", "presets": presets}), "utf-8"
    )

    assert [preset.name for preset in load_user_presets(file)] == ["Good"]


def test_a_bug_in_the_journal_reader_does_not_hide_unsaved_work(monkeypatch, tmp_path):
    (file := tmp_path / "journal").write_bytes(b"not a journal")
    assert read_journal(file) is None

    monkeypatch.setattr("designer.persistence.journal._read_head", lambda _file: int("ours"))
    with pytest.raises(ValueError, match="ours"):
        read_journal(file)
