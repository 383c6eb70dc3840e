"""What ``draw`` and ``animate`` have in common: the theme and the output format."""

from collections.abc import Iterable

from designer.base.texts import msg
from designer.cli.usage import Options, UsageError

_THEMES = ("light", "dark")


def add_theme_option(options: Options) -> None:
    options.choice("--theme", _THEMES, default="light", about=msg("colour theme"))


def unknown_format(name: str, kinds: Iterable[str], code: str = "picture-suffix") -> UsageError:
    """Return the error for an output file whose suffix is none of ``kinds``."""
    known = tuple(f".{kind}" for kind in kinds)
    return UsageError(code, msg("Unknown output format: {name} must end in one of {known}.", name=name, known=known))
