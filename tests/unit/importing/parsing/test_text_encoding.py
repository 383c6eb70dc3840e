"""A code page is guessed among those of Windows or the language, is shown with a word, and can be chosen."""

import ctypes
import json
import locale
import zipfile
from types import SimpleNamespace

import pytest

from designer.base import code_pages
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.text_encoding import accented_word
from designer.persistence.files import load
from tests.support.commands import in_process

CZECH = "Účetnictví Plzeň Třebíč Počítač Měření Řízení Paměť Žďár Dvůr Čtečka Kříž"
WESTERN = "Système Genève Bibliothèque Fenêtre Løn Århus Næstved Umeå España Produção Città München"


def listing(names):
    return "Name;Memory GB;vCPU\n" + "".join(f"{name};8;2\n" for name in names.split())


@pytest.fixture(autouse=True)
def system(monkeypatch):
    """Run as on Linux. Calling the result switches to a Windows with these ANSI and OEM code pages."""
    monkeypatch.setattr(code_pages, "sys", SimpleNamespace(platform="linux"))

    def use_windows(ansi, oem):
        monkeypatch.setattr(code_pages, "sys", SimpleNamespace(platform="win32"))
        monkeypatch.setattr(locale, "getencoding", lambda: f"cp{ansi}")
        kernel = SimpleNamespace(GetOEMCP=lambda: oem)
        monkeypatch.setattr(ctypes, "windll", SimpleNamespace(kernel32=kernel), raising=False)

    return use_windows


@pytest.mark.parametrize("language", ["en", "cs"])
@pytest.mark.parametrize(
    ("ansi", "oem", "encoding", "names"),
    [
        (1252, 850, "windows-1252", "sql-01 file-Genève dc-01"),
        (1252, 850, "cp850", WESTERN),
        (1252, 437, "windows-1252", "Coruña"),
        (1250, 852, "windows-1250", "Plzeň"),
        (1250, 852, "cp852", CZECH),
        (1254, 857, "windows-1254", "Eskişehir Muğla"),
        (936, 936, "gb18030", "财务服务器 北京 上海"),
        (950, 950, "big5hkscs", "財務伺服器 台北 高雄"),
        (1252, 850, "utf-8", CZECH),
        (1252, 850, "utf-16", CZECH),
        (65001, 65001, "windows-1250", CZECH),
    ],
)
def test_windows_reads_a_list_in_its_own_code_pages(system, language, ansi, oem, encoding, names):
    system(ansi, oem)

    contents = Contents("a.csv", listing(names).encode(encoding), language=language)

    assert (contents.text, contents.encoding) == (listing(names), encoding)


@pytest.mark.parametrize("language", ["en", "cs"])
@pytest.mark.parametrize(
    ("encoding", "names"),
    [
        *((encoding, CZECH) for encoding in ("windows-1250", "iso-8859-2", "cp852", "utf-8", "utf-16", "utf-16-be")),
        ("windows-1251", "Бухгалтерия Почта Склад"),
        ("cp932", "経理サーバー 東京 大阪"),
        ("utf-8", "plain"),
    ],
)
def test_a_short_list_reads_as_it_was_written(encoding, names, language):
    contents = Contents("a.csv", listing(names).encode(encoding), language=language)

    assert (contents.text, contents.encoding) == (listing(names), encoding)


def test_western_code_pages_are_guessed_in_english_only():
    data = listing(WESTERN).encode("cp1252")

    assert Contents("a.csv", data, language="en").text == listing(WESTERN)
    assert Contents("a.csv", data, language="cs").encoding not in {"windows-1252", "cp850"}


@pytest.mark.parametrize("encoding", ["cp1250", "utf-8"])
def test_an_accent_in_the_last_row_of_a_long_list_is_read(encoding):
    text = listing("application-server " * 15_000 + "Třebíč")

    assert Contents("a.csv", text.encode(encoding), language="cs").text == text


def test_the_commands_show_a_name_as_it_was_read_and_the_option(tmp_path):
    (tmp_path / "a.csv").write_bytes("Název;Paměť GB;vCPU\ndc;8;2\nPlzeň;8;2\n".encode("cp1250"))
    options = ("-o", "a.geocluster", "--language", "cs", "--json")

    imported = in_process("import", "a.csv", *options, cwd=tmp_path)
    updated = in_process("update", "a.geocluster", "--inventory", "a.csv", *options, cwd=tmp_path)

    assert json.loads(imported.stdout)["encoding"] == "windows-1250"
    for done in (imported, updated):
        assert all(part in done.stderr.decode() for part in ("windows-1250", "„Plzeň“", "--encoding"))


def test_a_price_list_that_is_misread_and_refused_shows_the_guess(tmp_path):
    (tmp_path / "a.csv").write_text(listing("dc"), encoding="utf-8")
    (tmp_path / "prices.csv").write_bytes("Kind;Name;Price\nservice;Setup;£900\n".encode("cp1252"))

    done = in_process(
        "import", "a.csv", "-o", "a.geocluster", "--price-list", "prices.csv", "--language", "cs", cwd=tmp_path
    )

    guess, refusal = done.stderr.decode().splitlines()
    assert done.returncode == 2
    assert all(part in guess for part in ("prices.csv", "900“", "UTF-8"))
    assert "prices.csv" in refusal


@pytest.mark.parametrize(("encoding", "chosen"), [("utf-8", None), ("utf-16", None), ("cp1250", "cp1250")])
def test_what_is_not_guessed_needs_no_note(encoding, chosen):
    assert Contents("a.csv", listing(CZECH).encode(encoding), chosen).guess_note() is None


def test_a_chosen_encoding_holds_inside_an_archive(tmp_path):
    with zipfile.ZipFile(tmp_path / "a.zip", "w") as archive:
        archive.writestr("a.csv", listing("Třebíč").encode("cp852"))

    done = in_process("import", "a.zip", "-o", "a.geocluster", "--encoding", "cp852", "--json", cwd=tmp_path)

    assert json.loads(done.stdout)["encoding"] == "cp852"
    assert load(tmp_path / "a.geocluster").designs[0].vms[0].name == "Třebíč"


@pytest.mark.parametrize("encoding", ["utf-8", "western", "hex"])
def test_an_encoding_that_does_not_fit_is_refused(tmp_path, encoding):
    (tmp_path / "a.csv").write_bytes(listing("Genève").encode("cp1252"))

    done = in_process("import", "a.csv", "-o", "a.geocluster", "--encoding", encoding, cwd=tmp_path)

    assert (done.returncode, done.stdout) == (2, b"")
    assert f"cannot be read as “{encoding}”" in done.stderr.decode()


def test_a_letter_that_is_misread_as_a_space_is_shown_but_a_thousands_separator_is_not():
    misread = "Name;Memory MB\nsql;16\u00a0384\nDoch\u00a0zka;4096"  # the á of code page 852, in Windows-1250

    assert accented_word(misread) == "Doch\u00a0zka"


def test_the_word_has_a_letter_on_which_the_code_pages_differ():
    assert accented_word("Name\nÚsporný poèítaè\nŽádný") == "poèítaè"
