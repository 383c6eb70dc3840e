"""A legacy code page is detected even in a short list, is named, and can be chosen."""

import json
import zipfile

import pytest

from designer.importing.parsing.contents import Contents
from designer.persistence.files import load
from tests.support.commands import in_process

WORDS = {
    "windows-1250": "Účetnictví Plzeň Třebíč Počítač Měření Řízení Paměť Žďár Dvůr Čtečka Kříž Łódź Győr Ľubovňa",
    "windows-1252": "Système Genève Bibliothèque Fenêtre Løn Århus Næstved Umeå España Produção Città München",
}


def listing(names):
    return "Name;Memory GB;vCPU\n" + "".join(f"{name};8;2\n" for name in names.split())


@pytest.mark.parametrize(
    ("encoding", "names"),
    [
        *WORDS.items(),
        *((encoding, word) for encoding, words in WORDS.items() for word in words.split()),
        ("windows-1251", "Бухгалтерия Почта Склад"),
        ("cp932", "経理サーバー 東京 大阪"),
    ],
)
def test_a_short_list_reads_as_it_was_written(encoding, names):
    assert Contents("a.csv", listing(names).encode(encoding)).text == listing(names)


def test_the_command_names_the_encoding(tmp_path):
    (tmp_path / "a.csv").write_bytes(listing("Genève").encode("cp1252"))
    command = ("import", "a.csv", "-o", "a.geocluster")

    assert b"read as windows-1252" in in_process(*command, cwd=tmp_path).stdout
    assert json.loads(in_process(*command, "--json", cwd=tmp_path).stdout)["encoding"] == "windows-1252"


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
