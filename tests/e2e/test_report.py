"""The document as a person gets it from the command line, in both languages and all profiles."""

import io
import re
import shutil
import subprocess
from pathlib import Path

import pypdfium2
import pytest
from pypdf import PdfReader

from designer.assets.loader import sample_names
from tests.support.plain_texts import pdf_pages
from tests.support.processes import ROOT, command

pytestmark = pytest.mark.slow


def written(output: Path, sample: str, *words: str, seed: str = "0") -> bytes:
    """The bytes of a sample's document."""
    done = command("report", ROOT / "samples" / f"{sample}.geocluster", "-o", output, *words, PYTHONHASHSEED=seed)
    assert (done.returncode, done.stdout) == (0, b""), done.stderr.decode()
    return output.read_bytes()


def test_reproducible_documents_are_the_same_bytes_in_any_process(tmp_path: Path) -> None:
    first = written(tmp_path / "a.pdf", "article", "--reproducible", "--language", "cs", "--profile", "lld", seed="1")
    second = written(tmp_path / "b.pdf", "article", "--reproducible", "--language", "cs", "--profile", "lld", seed="2")

    assert first == second


def test_the_czech_document_is_czech_and_whole(tmp_path: Path) -> None:
    data = written(tmp_path / "cs.pdf", "article", "--language", "cs")

    text = " ".join(pdf_pages(data))
    text = re.sub(r"[\s\u00a0]+", " ", text)
    for expected in (
        "Požadované rozhodnutí",
        "Řízení dokumentu",
        "Prohození rolí R1/R2",
        "Když něco selže",
        "8,8 s",
        "strana 2 z",
    ):
        assert expected in text
    assert "?" not in re.sub(r"\S+\?\S*://", "", text)


@pytest.mark.parametrize("sample", sample_names())
def test_every_sample_has_its_document(tmp_path: Path, sample: str) -> None:
    data = written(tmp_path / "out.pdf", sample)

    assert len(PdfReader(io.BytesIO(data)).pages) >= 8


@pytest.mark.skipif(shutil.which("qpdf") is None, reason="qpdf is not installed")
def test_the_file_is_sound_to_an_independent_reader(tmp_path: Path) -> None:
    written(tmp_path / "out.pdf", "article")

    done = subprocess.run(["qpdf", "--check", str(tmp_path / "out.pdf")], capture_output=True, check=False, timeout=60)

    assert done.returncode == 0, done.stdout + done.stderr


def test_chapters_that_are_named_are_left_out(tmp_path: Path) -> None:
    whole = written(tmp_path / "a.pdf", "lan-cut", "--profile", "lld")
    short = written(tmp_path / "b.pdf", "lan-cut", "--profile", "lld", "--without", "runbook", "--without", "nodes")

    assert {"Runbook", "Server configuration"} <= _chapters(whole)
    assert _chapters(whole) - _chapters(short) == {"Runbook", "Server configuration"}


def _chapters(data: bytes) -> set[str]:
    with pypdfium2.PdfDocument(data) as document:
        return {one.get_title().lstrip("0123456789 ") for one in document.get_toc() if one.level == 0}
