"""One translator for each language, from the catalogue that ships."""

import os
from io import BytesIO

import pytest
from babel.messages.pofile import read_po

from designer.assets.compiled_catalogue import compiled_catalogue, up_to_date_catalogue
from designer.assets.loader import resource_bytes
from designer.assets.translations import translator
from designer.base.catalogue import Catalogue
from designer.base.texts import msg


def test_english_is_the_text_itself() -> None:
    assert translator("en").render(msg("Node {node} fails", node="p1")) == "Node p1 fails"


def test_czech_comes_from_the_catalogue() -> None:
    assert translator("cs").language == "cs"
    assert translator("cs").number(1234.5, 1) == "1\u00a0234,5"


def test_a_translator_is_made_once() -> None:
    assert translator("cs") is translator("cs")


@pytest.mark.every_case
def test_the_compiled_catalogue_is_current() -> None:
    source = resource_bytes("locale/cs/geocluster.po")
    ours = Catalogue(compiled_catalogue("cs"))

    entries = [entry for entry in read_po(BytesIO(source)) if entry.id]

    assert len(entries) > 1000
    for entry in entries:
        if isinstance(entry.id, tuple):
            shown = tuple(ours.counted(*entry.id, count) for count in (1, 2, 5))
            assert shown == entry.string
        else:
            assert ours.text(entry.id, entry.context or "") == entry.string


def test_a_checkout_compiles_a_missing_or_outdated_catalogue(tmp_path):
    source, compiled = tmp_path / "texts.po", tmp_path / "texts.mo"
    source.write_bytes(b'msgid "Node"\nmsgstr "Uzel"\n')
    assert Catalogue(up_to_date_catalogue(compiled)).text("Node") == "Uzel"

    os.utime(compiled, (0, 0))
    source.write_bytes(b'msgid "Node"\nmsgstr "Nod"\n')
    up_to_date_catalogue(compiled)

    assert Catalogue(compiled.read_bytes()).text("Node") == "Nod"
    assert sorted(tmp_path.iterdir()) == [compiled, source]
