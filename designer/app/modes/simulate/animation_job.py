"""The background job that writes a run's animation. It imports no widgets, so that it can run in a worker process."""

from collections.abc import Callable
from pathlib import Path
from typing import TypeAlias

from designer.app.runtime.worker import report_progress
from designer.assets.translations import translator
from designer.base.errors import ReportFailed
from designer.base.record import record
from designer.base.texts import Language, Message, Translator, msg
from designer.drawing.graphics.ink import DARK, LIGHT
from designer.drawing.graphics.ruler import TextRuler
from designer.film.playable import Playable
from designer.persistence.files import write_atomically
from designer.report.animation.export import AnimationKind, animation
from designer.report.fonts.ruler import FallbackRuler

FilmMaker: TypeAlias = Callable[[TextRuler, Translator], Playable]
"""Must be picklable."""


@record
class AnimationOrder:
    """A film, and how its animation is to look."""

    film: FilmMaker
    kind: AnimationKind
    title: str
    language: Language
    is_dark: bool


def write_animation(order: AnimationOrder, path: Path) -> tuple[Path, tuple[Message, ...]]:
    """Render the animation, reporting progress, and write it atomically. Raises ``ReportFailed``.

    Returns the path and the warnings about characters that could not be drawn.
    """
    ruler = FallbackRuler()
    film = order.film(ruler, translator(order.language))
    content = animation(film, order.kind, DARK if order.is_dark else LIGHT, title=order.title, progress=report_progress)
    try:
        write_atomically(content, path)
    except OSError as error:
        message = msg("{name} could not be written: {reason}.", name=path.name, reason=error.strerror or "")
        raise ReportFailed("animation-unwritable", message, hint=msg("Choose another location.")) from error
    return path, ruler.warnings()
