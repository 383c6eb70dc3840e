"""Copy drawing instructions out of a PDF, with the fonts and pictures that they name.

Of every dictionary on the way, only the ``APPEARANCE_KEYS`` are copied. A picture that only another page shows stays
behind too.
"""

from contextlib import suppress
from enum import Flag, auto

from designer.base.record import record
from designer.report.images import MAX_PIXELS
from designer.report.stationery import layers
from designer.report.stationery.appearance_keys import (
    APPEARANCE_KEYS,
    DEFAULT_COLOUR_SPACES,
    KEYS_OF_NAME_TABLES,
    RESOURCE_KINDS,
)
from designer.report.stationery.firm_page import PdfObject, PdfValue
from designer.report.stationery.instructions import names_in, unescaped
from designer.report.stationery.objects import Dictionary, Malformed, PdfStream, object_number, spelled
from designer.report.stationery.streams import JPEG, checked_size, without_metadata

_MOST_INSTRUCTION_BYTES = 16 << 20
_MOST_UNPACKED_BYTES = 400 << 20
_MOST_VALUES = 300_000
_MOST_DEPTH = 100
"""How deeply values may be nested. Viewers give up earlier, and an object that holds itself has no end."""
_NULL = b"null"


class TooComplex(Exception):
    """The drawings or pictures exceed a limit."""


class LayerUse(Flag):
    """Whether a drawing uses layers, and hidden ones. Its copy has no layers, and so shows the content of them all."""

    NONE = 0
    ANY = auto()
    HIDDEN = auto()


@record
class Drawing:
    """The copied drawing instructions of a page or form, with the fonts and pictures that they use."""

    instructions: bytes
    resources: PdfValue
    layers: LayerUse


class Copier:
    """Copies the drawings of one file. What several of them use is copied once.

    ``checks_streams`` also unpacks the fonts and pictures, to see that they are whole.
    """

    def __init__(self, *, checks_streams: bool) -> None:
        self._checks_streams = checks_streams
        self._copies: dict[int, tuple[PdfValue, LayerUse]] = {}
        self._layers = LayerUse.NONE
        self._depth = 0
        self._value_count = 0
        self._instruction_bytes = 0
        self._unpacked_bytes = 0

    def drawing(self, streams: list[object], resources: Dictionary) -> Drawing:
        """Copy the instructions in these streams. Raises ``Malformed`` or ``TooComplex``."""
        self._layers, self._depth = LayerUse.NONE, 0
        instructions = self._instructions(streams)
        copied_resources = self._resources(resources, instructions)
        return Drawing(instructions, copied_resources, self._layers)

    def _instructions(self, streams: list[object]) -> bytes:
        parts = []
        for stream in streams:
            if not isinstance(stream, PdfStream):
                raise Malformed("instructions are not a stream")
            self._instruction_bytes += checked_size(stream, _MOST_INSTRUCTION_BYTES)
            if self._instruction_bytes > _MOST_INSTRUCTION_BYTES:
                raise TooComplex
            parts.append(stream.unpacked_data())
        return b"\n".join(parts)

    def _resources(self, resources: Dictionary, instructions: bytes) -> PdfValue:
        """Copy the resources that the instructions name."""
        used_names = names_in(instructions) | DEFAULT_COLOUR_SPACES
        copy: dict[bytes, PdfValue] = {}
        for kind in RESOURCE_KINDS:
            table = resources.dictionary(kind)
            names = [name for name in table.entries if unescaped(spelled(name)) in used_names]
            if used := self._entries(table, names, resources):
                copy[kind.encode()] = used
        return copy

    def _entries(self, source: Dictionary, keys: list[str], resources: Dictionary) -> dict[bytes, PdfValue]:
        """Copy these entries, except for null ones, which count as missing."""
        copies = {spelled(key): self._copy(source.entries[key], resources) for key in keys}
        return {key: copy for key, copy in copies.items() if copy != _NULL}

    def _copy(self, value: object, resources: Dictionary) -> PdfValue:
        """Copy any value. ``resources`` are those of the page or form that uses it, for a form without its own."""
        self._value_count += 1
        if self._value_count > _MOST_VALUES:
            raise TooComplex
        self._depth += 1
        if self._depth > _MOST_DEPTH:
            raise Malformed("values are nested without end")
        number = object_number(value)
        if number is None:
            copy = self._resolved_copy(resources.file.resolved(value), resources)
        else:
            copy = self._shared_copy(number, value, resources)
        self._depth -= 1
        return copy

    def _shared_copy(self, number: int, reference: object, resources: Dictionary) -> PdfValue:
        """Copy the object behind a reference once, and return the same copy for each later reference to it."""
        layers_so_far = self._layers
        if number not in self._copies:
            self._layers = LayerUse.NONE
            copy = self._resolved_copy(resources.file.resolved(reference), resources)
            if copy != _NULL and not isinstance(copy, PdfObject):
                copy = PdfObject(copy)
            self._copies[number] = copy, self._layers
        copy, own_layers = self._copies[number]
        self._layers = layers_so_far | own_layers
        return copy

    def _resolved_copy(self, value: object, resources: Dictionary) -> PdfValue:
        if value is None:
            return _NULL
        if isinstance(value, list):
            return [self._copy(item, resources) for item in value]
        if not isinstance(value, Dictionary):
            return spelled(value)
        self._layers |= _layers_of(value)
        if isinstance(value, PdfStream):
            return self._stream(value, resources)
        return self._dictionary(value, resources)

    def _dictionary(self, source: Dictionary, resources: Dictionary) -> dict[bytes, PdfValue]:
        copy: dict[bytes, PdfValue] = {}
        for key in source.entries:
            if key in KEYS_OF_NAME_TABLES:
                table = source.dictionary(key)
                copy[spelled(key)] = self._entries(table, list(table.entries), resources)
            elif key in APPEARANCE_KEYS:
                copy |= self._entries(source, [key], resources)
        # The glyphs of a Type 3 font draw as a page does.
        table = source.dictionary("/CharProcs")
        if glyphs := [glyph for glyph in map(table.get, table.entries) if glyph is not None]:
            copy[b"/Resources"] = self._resources(resources_of(source, resources), self._instructions(glyphs))
        return copy

    def _stream(self, stream: PdfStream, resources: Dictionary) -> PdfObject:
        if stream.get("/Subtype") == "/PS":  # PostScript, which is a program for the printer
            return PdfObject({b"/Subtype": b"/Form", b"/BBox": [b"0"] * 4}, b"")
        self._check(stream)
        entries = self._dictionary(stream, resources)
        instructions = None
        # Forms and tiling patterns draw as a page does.
        if stream.get("/Subtype") == "/Form" or "/PaintType" in stream.entries:
            instructions = self._instructions([stream])
            entries[b"/Resources"] = self._resources(resources_of(stream, resources), instructions)
        filters = stream.filters()
        if JPEG not in filters:
            return PdfObject(entries, stream.packed_data(), instructions)
        if len(filters) > 1:
            entries[b"/Filter"] = JPEG.encode()
            entries.pop(b"/DecodeParms", None)
        return PdfObject(entries, without_metadata(stream.unpacked_data()))

    def _check(self, stream: PdfStream) -> None:
        is_image = stream.get("/Subtype") == "/Image"
        if is_image and stream.number("/Width") * stream.number("/Height") > MAX_PIXELS:
            raise TooComplex
        if self._checks_streams:
            self._unpacked_bytes += checked_size(stream, _MOST_UNPACKED_BYTES - self._unpacked_bytes)
            if self._unpacked_bytes > _MOST_UNPACKED_BYTES:
                raise TooComplex


def resources_of(form: Dictionary, inherited: Dictionary) -> Dictionary:
    """Return a form's own resources. Without any, it has those of the page or form that draws it."""
    with suppress(Malformed):
        if (own := form.dictionary("/Resources")).entries:
            return own
    return inherited


def _layers_of(source: Dictionary) -> LayerUse:
    """Say whether the dictionary is a layer, or is in one."""
    with suppress(Malformed):  # a viewer ignores a broken layer
        layer = source if layers.is_layer(source) else source.get("/OC")
        if layers.is_hidden(layer):
            return LayerUse.ANY | LayerUse.HIDDEN
        if layers.is_layer(layer):
            return LayerUse.ANY
    return LayerUse.NONE
