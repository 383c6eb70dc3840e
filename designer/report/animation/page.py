"""A film as one HTML file that holds its frames, fonts and player, and makes no request."""

import json
import zlib
from base64 import b64encode
from collections.abc import Callable
from hashlib import sha256
from html import escape
from string import Template

from designer.assets.loader import resource_bytes
from designer.base.texts import Message, msg, msg_in
from designer.drawing.export.svg import style_sheet
from designer.drawing.graphics.geometry import Point
from designer.drawing.graphics.ink import Face, Palette, Role
from designer.drawing.graphics.marks import Text
from designer.drawing.graphics.xml_text import xml_safe
from designer.film.act_heading import act_role
from designer.film.playable import Playable
from designer.report.animation.parts import Parts
from designer.report.animation.sampling import samples

_MARGIN = 12.0
_PER_SECOND, _MOST_FRAMES = 24, 1500
_STILLS_PER_SECOND, _MOST_STILLS = 4, 300
_SPOKEN_CAPTION = "#picture:not(:empty)+#caption{position:absolute;top:0;clip-path:inset(50%)}"
"""Leaves the caption to screen readers, where the frames hold their own words."""
_LABELS = {
    "play": msg_in("player", "Play"),
    "pause": msg_in("player", "Pause"),
    "previous": msg_in("player", "Previous"),
    "next": msg_in("player", "Next"),
    "position": msg_in("player", "Position in the animation"),
    "keys": msg("Space plays and pauses. The arrow keys, Page Up and Page Down go back and forward."),
    "unsupported": msg("To play this animation, open it in a current browser with JavaScript enabled."),
}


def page(film: Playable, palette: Palette, *, title: str, progress: Callable[[float], None]) -> bytes:
    """Return the page in the film's language, with a second set of frames for viewers who prefer reduced motion."""

    def rendered(text: Message | str | None) -> str:
        return xml_safe(film.translator.render(text or ""))

    parts = Parts(palette)
    moving, still = _tracks(film, parts, progress)
    beats = [(rendered(beat.title), rendered(beat.detail)) for beat in film.beats]
    acts = [
        (rendered(act.line.title), round(1000 * act.start_s), round(1000 * act.length_s), str(act_role(act.line)))
        for act in film.named_acts
    ]
    data = {"parts": parts.table, "moving": moving, "still": still, "beats": beats, "acts": acts}
    data["stepping"] = [round(beat.length_s / beat.motion_s, 2) for beat in film.beats]
    labels = {name: rendered(label) for name, label in _LABELS.items()} | {"title": rendered(title or film.title)}
    characters = "".join((*labels.values(), *map("".join, beats), *(act[0] for act in acts), "0123456789:/ "))
    page_texts = [Text(Point(0, 0), characters, 0, 0, face) for face in (Face.REGULAR, Face.SEMIBOLD)]
    colours = "".join(f"--{role}:#{palette[role]};" for role in Role)
    hidden = _SPOKEN_CAPTION if film.captioned_bounds == film.bounds else ""
    view, script = film.bounds.grown(_MARGIN).whole(), _resource("player.js")
    filled = Template(_resource("player.html")).substitute(
        {name: escape(label) for name, label in labels.items()},
        language=film.translator.language,
        style=f":root{{{colours}}}{style_sheet([*parts.texts, *page_texts])}\n{_resource('player.css')}{hidden}",
        view=f"{view.x:g} {view.y:g} {view.width:g} {view.height:g}",
        data=b64encode(zlib.compress(json.dumps(data, separators=(",", ":")).encode("ascii"))).decode("ascii"),
        script=script,
        script_hash=b64encode(sha256(script.encode()).digest()).decode("ascii"),
    )
    return filled.encode()


def _tracks(film: Playable, parts: Parts, progress: Callable[[float], None]) -> list[list[tuple[int, int, int]]]:
    """Return the frames with full and with reduced motion, each as its end in milliseconds, its beat and its part."""
    moving = samples(film, _PER_SECOND, most=_MOST_FRAMES)
    still = samples(film, _STILLS_PER_SECOND, most=_MOST_STILLS)
    frames = []
    for number, sample in enumerate((*moving, *still)):
        progress(number / (len(moving) + len(still)))
        scene = film.frame(sample.cue, reduced_motion=number >= len(moving))
        frames.append((round(1000 * sample.end_s), sample.cue.beat, parts.frame(scene)))
    return [frames[: len(moving)], frames[len(moving) :]]


def _resource(name: str) -> str:
    """Line ends are normalised as a browser does before it checks the script's hash."""
    return resource_bytes(f"player/{name}").decode("utf-8").replace("\r\n", "\n")
