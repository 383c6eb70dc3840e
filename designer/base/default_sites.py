"""Sites that still have their default name read as ordinary words inside a sentence.

A typed name is a proper noun: "The replicas boot at Brno". The default name "Secondary site" is only a description,
so the same message reads "The replicas boot at the secondary site". The translator does this for every placeholder
that is named as in ``SITE_PLACEHOLDERS``, unless it is a label, as in "2 × {site}".

A Czech sentence cannot decline a typed name, and puts the noun before it: "v lokalitě Brno". A default name joins that
noun as its adjective, which is the same in every case: "v sekundární lokalitě".
"""

import re
from collections.abc import Sequence

from babel.lists import format_list

SITE_PLACEHOLDERS = frozenset({"site", "sites", "home", "other", "lost", "element", "elements", "a", "b"})

_ADJECTIVES = {
    "en": ("primary", "secondary", "third"),
    "cs": ("primární", "sekundární", "třetí"),
}
_PHRASES = {"en": "the {} site", "cs": "{} lokalita"}
_POSITIONS = {
    "Primary site": 0,
    "Secondary site": 1,
    "Third site": 2,
    "Primární lokalita": 0,
    "Sekundární lokalita": 1,
    "Třetí lokalita": 2,
}
"""For each default name, the position of its adjective."""
_CZECH_SINGULARS = {"lokalit": "lokality", "lokalitách": "lokalitě", "lokalitami": "lokalitou"}
_CZECH_NEEDS_VOWEL = re.compile(r"\b([vkz](?= třetí )|[sz](?= sekundární ))", re.IGNORECASE)
"""The prepositions that gain an "e" before these adjectives: "ve třetí", "ze sekundární"."""


def site_in_words(name: str, language: str) -> str:
    """Return "the primary site" for that default name, and a typed name as it is."""
    if name not in _POSITIONS:
        return name
    return _PHRASES[language].format(_adjective(name, language))


def is_in_sentence(english: str, placeholder: str) -> bool:
    """Whether a word stands next to the placeholder in the English text."""
    return re.search(rf"[a-z]{{2}} {{{placeholder}}}|{{{placeholder}}} [a-z]{{2}}", english, re.IGNORECASE) is not None


def has_default_name(names: Sequence[str]) -> bool:
    return any(name in _POSITIONS for name in names)


def with_sites_in_words(template: str, placeholder: str, names: Sequence[str], language: str) -> str:
    """Fill one placeholder of a translated template with the sites' names. The result is still a template."""
    field = re.escape(f"{{{placeholder}}}")

    def as_adjectives(match: re.Match[str]) -> str:
        noun = match["noun"].lower()
        adjectives = format_list([_adjective(name, language) for name in names], locale=language)
        return _in_place(f"{adjectives} {_CZECH_SINGULARS.get(noun, noun)}", match)

    def as_phrases(match: re.Match[str]) -> str:
        phrases = [site_in_words(name, language) for name in names]
        return _in_place(format_list(phrases, locale=language), match)

    if language == "cs" and all(name in _POSITIONS for name in names):
        template = re.sub(rf"(?P<noun>[Ll]okalit\w*) {field}", as_adjectives, template)
        template = _CZECH_NEEDS_VOWEL.sub(r"\1e", template)
    return re.sub(field, as_phrases, template)


def _adjective(name: str, language: str) -> str:
    return _ADJECTIVES[language][_POSITIONS[name]]


def _in_place(words: str, replaced: re.Match[str]) -> str:
    """Begin with a capital where a sentence begins, and escape the braces of a typed name."""
    before = replaced.string[: replaced.start()]
    if not before or before.endswith((". ", "? ")):
        words = words[:1].upper() + words[1:]
    return words.replace("{", "{{").replace("}", "}}")
