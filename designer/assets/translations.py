"""The translator of each language, made once from the catalogue that ships with the program."""

from functools import cache

from designer.assets.compiled_catalogue import compiled_catalogue
from designer.base.texts import ENGLISH, LANGUAGES, Language, Translator
from designer.model.defaults.names import DefaultNames, default_names_in


@cache
def translator(language: Language) -> Translator:
    """The translator of ``language``. English is the catalogue's key and needs no file."""
    if language == "en":
        return ENGLISH
    return Translator(language, compiled_catalogue(language))


def others_than(language: Language) -> tuple[Translator, ...]:
    """The translators of all languages that the program speaks besides this one."""
    return tuple(translator(other) for other in LANGUAGES if other != language)


@cache
def all_default_names() -> tuple[DefaultNames, ...]:
    """The default names of each language, since a project may have been made in any."""
    return tuple(default_names_in(translator(language)) for language in LANGUAGES)
