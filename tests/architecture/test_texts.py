"""The catalogue: every text translated, none left over, and translations that fill in the same values."""

import functools
import re
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "packaging"))

import texts  # noqa: E402 - the tool lies beside the package, not in it

PLACEHOLDER = re.compile(r"\{(\w+)\}")


@pytest.fixture(scope="module", autouse=True)
def _sources_and_catalogue_are_read_once():
    with pytest.MonkeyPatch.context() as patch:
        for name in ("extracted", "current"):
            patch.setattr(texts, name, functools.cache(getattr(texts, name)))
        yield


@pytest.mark.every_case
def test_every_text_of_the_program_is_translated():
    assert texts.unfinished(texts.merged()) == []


@pytest.mark.every_case
def test_no_translation_is_left_over():
    assert texts.unused() == []


@pytest.mark.every_case
def test_a_translation_fills_in_the_values_of_its_original():
    """A form for exactly one may leave the number out; nothing may ask for a value that is not there."""
    wrong = [str(message.id) for message in texts.current() if message.id and not _fits(message.id, message.string)]

    assert wrong == []


def _fits(original: str | tuple[str, ...], translation: str | tuple[str, ...]) -> bool:
    originals = _forms(original)
    strings = _forms(translation)
    asked = set(PLACEHOLDER.findall(" ".join(originals)))
    filled = [set(PLACEHOLDER.findall(string)) for string in strings]
    return all(one <= asked and asked - one <= {"n"} for one in filled)


def test_czech_has_one_word_for_a_node_and_one_for_a_machine():
    """Two words for one thing look like two things. The words are those of the product's own Czech window."""
    other_words = re.compile(r"\b(uzel|uzl\w+|virtuáln\w+ stroj\w*)\b", re.IGNORECASE)
    strings = [part for one in texts.current() if one.id for part in _forms(one.string)]

    assert [string for string in strings if other_words.search(string)] == []


def _forms(string: str | tuple[str, ...]) -> tuple[str, ...]:
    return (string,) if isinstance(string, str) else tuple(string)
