"""Translatable messages, rendered in a language only by the window, the command line and the document.

Lower layers return a :class:`Message`; a :class:`Translator` renders it. The English text is the catalogue's key. The
catalogue is passed in as bytes, because this layer reads no files.
"""

from collections.abc import Iterable, Mapping
from copy import copy
from functools import cache, lru_cache
from string import Formatter
from typing import Literal

from babel import Locale
from babel.lists import format_list
from babel.numbers import NumberPattern, format_decimal, parse_pattern
from msgspec import Struct

from designer.base.catalogue import Catalogue
from designer.base.default_sites import (
    SITE_PLACEHOLDERS,
    has_default_name,
    is_in_sentence,
    site_in_words,
    with_sites_in_words,
)

_CAPITALISED = "{phrase!s}"
_SITE = "{site!s}"
_UNFINISHED = "{sentence!s}"
_WRONG_PARAMETER = "a text parameter must be a string, a number, a message or a tuple of them"
Language = Literal["en", "cs"]
LANGUAGES: tuple[Language, ...] = ("en", "cs")


class Decimal(Struct, frozen=True, gc=False):
    """A number with the count of decimals it is to be shown with, grouped by the language's rules."""

    value: float
    digits: int = 1
    keep_zeros: bool = True


class KeptWording(Struct, frozen=True):
    """A text that was rendered earlier and stored, as pairs of language and wording. The first is the fallback."""

    wordings: tuple[tuple[str, str], ...]


class Message(Struct, frozen=True, gc=False):
    """A sentence of the catalogue and the values to put into its ``{names}``.

    ``plural`` holds the English plural form; then the parameter ``n`` decides which form is shown.
    """

    text: str
    params: tuple[tuple[str, Param], ...] = ()
    plural: str | None = None
    context: str | None = None

    def __str__(self) -> str:
        """The English sentence; for debugging and for exception texts only."""
        return ENGLISH.render(self)


Param = str | int | float | Decimal | KeptWording | Message | tuple["str | Message", ...]


def msg(text: str, /, **params: Param) -> Message:
    """A message without plural. ``text`` must be a literal, so that extraction finds it."""
    return Message(text, tuple(params.items()))


def msg_n(singular: str, plural: str, n: int, /, **params: Param) -> Message:
    """A message whose form depends on the count ``n``, which is also the parameter ``{n}``."""
    return Message(singular, (("n", n), *params.items()), plural)


def msg_in(context: str, text: str, /, **params: Param) -> Message:
    """A message told apart from an equal English text by its ``context`` (say, a verb and a noun)."""
    return Message(text, tuple(params.items()), None, context)


def sentences(*parts: Message | None) -> Message:
    """The messages one after the other, with a space between; None is left out."""
    return _separated(" ", parts)


def with_commas(*parts: Message | str | None) -> Message:
    return _separated(", ", parts)


def with_semicolons(*parts: Message | str | None) -> Message:
    return _separated("; ", parts)


def as_message(value: Param) -> Message:
    """Return a name, a number or a list as a message of its own."""
    return msg("{name}", name=value)


def with_full_stop(text: Param) -> Message:
    return msg("{title}.", title=text)


def with_label(label: Param, value: Param) -> Message:
    """Put a label before a value: ``Memory: 512 GiB``."""
    return msg("{title}: {value}", title=label, value=value)


def with_aside(text: Param, aside: Param) -> Message:
    """Follow a text with a remark in brackets: ``20 % (assumed)``."""
    return msg("{text} ({aside})", text=text, aside=aside)


def with_dot(first: Param, second: Param) -> Message:
    """Join two short facts, as in a diagram: ``P1 · 512 GiB``."""
    return msg("{first} · {second}", first=first, second=second)


def one_per_line(*parts: Message | str | None) -> Message:
    return _separated("\n", parts)


def _separated(separator: str, parts: tuple[Message | str | None, ...]) -> Message:
    kept = [part for part in parts if part is not None]
    if len(kept) == 1 and isinstance(kept[0], Message):
        return kept[0]
    return Message(_joining(len(kept), separator), tuple((f"part{number}", part) for number, part in enumerate(kept)))


def capitalised(message: Message) -> Message:
    """The message with a capital first letter, for a phrase that is also used inside sentences.

    A name at its beginning, such as that of the VM ``sql02``, stays as it is spelt.
    """
    return Message(_CAPITALISED, (("phrase", message),))


def yes_or_no(value: object) -> Message:
    return msg("yes") if value else msg("no")


def truncated(text: str, most: int) -> str:
    return text if len(text) <= most else text[: most - 1] + "…"


def site_text(name: Message | str) -> Message:
    """Name a site in lower case where no sentence around it does so: "the third site", but "Brno"."""
    return Message(_SITE, (("site", name),))


def sentence_of(clause: Message) -> Message:
    return with_full_stop(capitalised(clause))


def without_full_stop(sentence: Message) -> Message:
    return Message(_UNFINISHED, (("sentence", sentence),))


def with_clause(sentence: Message, clause: Message) -> Message:
    """The sentence, continued after a semicolon by a clause that has no full stop of its own."""
    return Message("{start}; {clause}.", (("start", without_full_stop(sentence)), ("clause", clause)))


def sentences_in(message: Message) -> tuple[Message, ...]:
    """Undo ``sentences``, however deeply it was nested."""
    if message.text != _joining(len(message.params)):
        return (message,)
    return tuple(sentence for _, part in message.params if isinstance(part, Message) for sentence in sentences_in(part))


def _joining(count: int, separator: str = " ") -> str:
    return separator.join(f"{{part{number}}}" for number in range(count))


class Translator:
    """Renders messages in one language, with that language's plurals and number formats."""

    def __init__(self, language: Language, catalogue: bytes = b"") -> None:
        """``catalogue`` is the language's MO or PO file; English needs none."""
        self.language: Language = language
        self._texts = Catalogue(catalogue)
        self._own: Mapping[str, str] = {}

    def knowing(self, own: Mapping[str, str]) -> Translator:
        """Return a copy that also translates the user's own texts, given as plain strings."""
        translator = copy(self)
        translator._own = dict(own)  # noqa: SLF001 - it is a copy of this one
        return translator

    def render(self, message: Message | str) -> str:
        """Return the message in this language. A plain string stays as it is, unless the user translated it."""
        if isinstance(message, str):
            return self._own.get(message, message)
        template = self._template(message)
        if not message.params:
            return template
        values = {}
        for name, value in message.params:
            values[name] = self._format_param(value)
            if name in SITE_PLACEHOLDERS:
                template = self._with_default_sites(template, message.text, name, value)
        text = template.format(**values)
        if message.text == _SITE:
            return site_in_words(text, self.language)
        if message.text == _CAPITALISED:
            name = self._leading_name(message)
            return text if name and text.startswith(name) else text[:1].upper() + text[1:]
        if message.text == _UNFINISHED:
            return text.removesuffix(".")
        return text

    def number(self, value: float, digits: int = 0, *, keep_zeros: bool = True) -> str:
        """``value`` rounded to ``digits`` decimals, grouped, with the language's decimal mark."""
        fraction = ("0" if keep_zeros else "#") * digits
        pattern = f"#,##0.{fraction}" if fraction else "#,##0"
        return _format_number(value or 0, pattern, self.language)

    def listing(self, items: Iterable[str | Message]) -> str:
        """Join the items as the language does: ``a, b and c``."""
        return format_list([self.render(item) for item in items], locale=self.language)

    def _leading_name(self, value: Param) -> str:
        """Return the plain string with which a text begins in this language; empty if it begins with other words."""
        if isinstance(value, str):
            return self.render(value)
        if isinstance(value, tuple):
            return self._leading_name(value[0]) if value else ""
        if isinstance(value, Message) and value.params:
            (literal, placeholder, *_), *_ = Formatter().parse(self._template(value))
            if placeholder and not literal:
                return self._leading_name(dict(value.params)[placeholder])
        return ""

    def _template(self, message: Message) -> str:
        if message.plural is not None:
            count = next(value for name, value in message.params if name == "n")
            if not isinstance(count, int):
                raise TypeError(_WRONG_PARAMETER)
            return self._texts.counted(message.text, message.plural, count)
        return self._texts.text(message.text, message.context or "")

    def _with_default_sites(self, template: str, english: str, placeholder: str, value: Param) -> str:
        names = [self._format_param(item) for item in (value if isinstance(value, tuple) else (value,))]
        if not has_default_name(names) or not is_in_sentence(english, placeholder):
            return template
        return with_sites_in_words(template, placeholder, names, self.language)

    def _format_param(self, value: Param) -> str:
        match value:
            case str():
                return self._own.get(value, value)
            case Message():
                return self.render(value)
            case Decimal():
                return self.number(value.value, value.digits, keep_zeros=value.keep_zeros)
            case KeptWording():
                return dict(value.wordings).get(self.language, value.wordings[0][1])
            case int():
                return self.number(value)
            case float():
                return self.number(value, 1)
            case tuple():
                return self.listing(value)
        raise TypeError(_WRONG_PARAMETER)


@lru_cache(maxsize=8192)
def _format_number(value: float, pattern: str, language: Language) -> str:
    """Format a number with Babel; cached, because diagrams repeat a few numbers thousands of times."""
    return str(format_decimal(value, *_number_format(pattern, language)))


@cache
def _number_format(pattern: str, language: Language) -> tuple[NumberPattern, Locale]:
    return parse_pattern(pattern), Locale.parse(language)


ENGLISH = Translator("en")
