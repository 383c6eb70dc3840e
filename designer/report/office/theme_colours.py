"""Resolve the colours of an Office file to ``RRGGBB``.

A colour is often a *slot* of the file's theme, such as ``accent1``, with changes such as "40 % lighter". The slots of
text and background are mapped first: a dark master maps ``tx1`` to the theme's light colour, ``lt1``.
"""

import colorsys
import re
from collections.abc import Mapping
from typing import Any

from PIL.ImageColor import colormap, getrgb

from designer.report.contrast import BLACK, WHITE
from designer.report.office.cleaning.trees import local_name
from designer.report.office.damage import DamagedTemplateError, whole_number

Element = Any
"""An lxml element; lxml has no types."""

_WHOLE = 100_000
_FULL_CIRCLE = 21_600_000
_GAMMA = 2.2
_RGB = re.compile(r"\s*[0-9A-Fa-f]{6}\s*")
_SYSTEM_COLOURS = {"windowText": BLACK, "window": WHITE}


class ThemeColours:
    """Resolves colours with one file's theme. ``mapping`` leads from a slot such as ``tx1`` to the theme's ``dk1``.

    Its methods raise ``DamagedTemplateError`` for a damaged colour, or a slot that the theme lacks.
    """

    def __init__(self, theme: Element, mapping: Mapping[str, str]) -> None:
        self._theme = theme
        self._mapping = mapping
        self._open_slots: set[str] = set()
        """The slots that are being resolved. One may refer to another, but not to itself."""

    def slot_rgb(self, slot: str) -> str:
        name = self._mapping.get(slot, slot)
        slots = self._theme.iterfind(".//{*}clrScheme/*")
        definition = next((found for found in slots if local_name(str(found.tag)) == name), None)
        if definition is None or not len(definition) or name in self._open_slots:
            raise DamagedTemplateError(name)
        self._open_slots.add(name)
        try:
            return self.rgb(definition[0])
        finally:
            self._open_slots.remove(name)

    def rgb(self, colour: Element, given: str = WHITE) -> str:
        """Return a colour element as ``RRGGBB``, with its changes of lightness, tint and shade applied.

        The theme's fills leave their colour open, as the slot ``phClr``. That slot resolves to ``given``.
        """
        rgb = self._base_rgb(colour, given)
        if not _RGB.fullmatch(rgb):
            raise DamagedTemplateError(rgb)
        for change in colour.iterchildren("{*}lumMod", "{*}lumOff", "{*}tint", "{*}shade"):
            kind, share = local_name(str(change.tag)), _share(change, "val")
            if kind == "lumMod":
                rgb = relit(rgb, share, 0.0)
            elif kind == "lumOff":
                rgb = relit(rgb, 1.0, share)
            else:
                rgb = _tinted_or_shaded(rgb, share, added_light=1 - share if kind == "tint" else 0.0)
        return _as_hex(_channels(rgb))

    def _base_rgb(self, colour: Element, given: str) -> str:
        value = colour.get("val", "")
        match local_name(str(colour.tag)):
            case "schemeClr":
                return given if value == "phClr" else self.slot_rgb(value)
            case "srgbClr":
                return str(value)
            case "scrgbClr":
                return _as_hex(tuple(max(_share(colour, part), 0.0) ** (1 / _GAMMA) for part in "rgb"))
            case "hslClr":
                hue = whole_number(colour.get("hue")) / _FULL_CIRCLE
                return _as_hex(colorsys.hls_to_rgb(hue, _share(colour, "lum"), _share(colour, "sat")))
            case "prstClr":
                name = value.replace("dk", "dark").replace("lt", "light").lower()  # the names of CSS, shortened
                return bytes(getrgb(name)).hex() if name in colormap else BLACK
        return str(colour.get("lastClr") or _SYSTEM_COLOURS.get(value, BLACK))


def opacity_of(colour: Element) -> float:
    alpha = colour.find("{*}alpha")
    return 1.0 if alpha is None else min(max(_share(alpha, "val"), 0.0), 1.0)


def relit(rgb: str, factor: float, offset: float) -> str:
    """Change the lightness, as the colour picker's "lighter" and "darker" do."""
    hue, lightness, saturation = colorsys.rgb_to_hls(*_channels(rgb))
    lightness = min(max(lightness * factor + offset, 0.0), 1.0)
    return _as_hex(colorsys.hls_to_rgb(hue, lightness, saturation))


def _tinted_or_shaded(rgb: str, share: float, *, added_light: float) -> str:
    """Return a tint or shade: ``share`` of the colour plus ``added_light``, mixed in linear light."""
    linear = (part**_GAMMA * share + added_light for part in _channels(rgb))
    return _as_hex(tuple(max(part, 0.0) ** (1 / _GAMMA) for part in linear))


def _share(element: Element, name: str) -> float:
    return whole_number(element.get(name)) / _WHOLE


def _channels(rgb: str) -> tuple[float, float, float]:
    red, green, blue = (part / 255 for part in bytes.fromhex(rgb))
    return red, green, blue


def _as_hex(parts: tuple[float, ...]) -> str:
    return bytes(round(255 * min(max(part, 0.0), 1.0)) for part in parts).hex().upper()
