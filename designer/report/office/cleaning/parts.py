"""Keep only the parts of a template that are printed, and clean each of them.

A Word or PowerPoint file is a set of parts that refer to each other by *relationships*, and only the parts that can be
reached are saved. The kinds of relationship that printing needs are listed here. Any other is dropped, so a chart's
workbook, an embedded object, a comment, custom XML or a kind that Office adds later never reaches the client.
"""

import re
from collections import defaultdict
from collections.abc import Callable

from msgspec import Struct

from designer.report.office.cleaning.drawings import clean_drawings, remove_picture
from designer.report.office.cleaning.links import clean_links
from designer.report.office.cleaning.pictures import Crop, clean_picture, crop_of, is_plain_svg, reduce_svg
from designer.report.office.cleaning.trees import Element, enclosing, local_name, named, references, remove, replace
from designer.report.office.damage import library_parsing

_ALWAYS_KEPT = frozenset(
    {"styles", "numbering", "settings", "fontTable", "footnotes", "endnotes", "theme", "themeOverride"}
    | {"slideMaster", "slideLayout", "tableStyles", "chartStyle", "chartColorStyle"}
)
_KEPT_IF_USED = frozenset(
    {"header", "footer", "image", "font", "chart", "chartUserShapes"}
    | {"diagramData", "diagramLayout", "diagramQuickStyle", "diagramColors", "diagramDrawing"}
)
_BINARY = frozenset({"image", "font"})
_NEUTRAL_NAME = re.compile(r"(image|picture)\d+\.\w+")


class XmlLibrary(Struct, frozen=True):
    """The functions with which python-docx or python-pptx reads and writes the XML of a part."""

    parse: Callable[[bytes], Element]
    serialize: Callable[[Element], bytes]


def keep_what_is_printed(main: Element, library: XmlLibrary) -> None:
    """Clean the main part and all that it leads to. Raises ``DamagedTemplateError``."""
    cleaner = _Cleaner(library)
    cleaner.clean(main)
    cleaner.clean_pictures()


def kind_of(relation: Element) -> str:
    """Return the last word of a relationship's type, such as "image"."""
    return str(relation.reltype).rpartition("/")[2]


class _Cleaner:
    """Cleans each part once, and gathers how the pictures are cropped wherever they are shown."""

    def __init__(self, library: XmlLibrary) -> None:
        self._library = library
        self._cleaned: set[Element] = set()
        self._crops: dict[Element, set[Crop]] = defaultdict(set)

    def clean(self, part: Element) -> None:
        """Clean a part that holds XML, and then those that it still refers to."""
        if part in self._cleaned:
            return
        self._cleaned.add(part)
        parsed = getattr(part, "_element", None)  # the libraries parse only the parts that they have a class for
        root = self._parsed(part) if parsed is None else parsed
        before = self._library.serialize(root) if parsed is None else None

        clean_drawings(root)
        addresses = {key: relation.target_ref for key, relation in part.rels.items() if relation.is_external}
        links = clean_links(root, addresses)
        printed = {key for key, relation in part.rels.items() if _is_printed(relation)}
        self._drop_svg_that_may_hide_content(root, part, printed)
        _remove_references(root, kept=printed | links)
        if before is not None and (after := self._library.serialize(root)) != before:
            _set_content(part, after)

        used = self._used_keys(root, part, printed)
        for key, relation in list(part.rels.items()):
            is_always_kept = key in printed and kind_of(relation) in _ALWAYS_KEPT
            if key not in used and not is_always_kept:
                part.rels.pop(key)
        self._follow(root, part)

    def _follow(self, root: Element, part: Element) -> None:
        """Note the pictures that a cleaned part shows, and clean the other parts that it refers to."""
        for element, _, key in references(root):
            if kind_of(part.rels[key]) == "image" and not part.rels[key].is_external:
                self._crops[part.rels[key].target_part].add(crop_of(element))
        for relation in list(part.rels.values()):
            if relation.is_external:
                continue
            if kind_of(relation) in _BINARY:
                for key in list(relation.target_part.rels):
                    relation.target_part.rels.pop(key)
            else:
                self.clean(relation.target_part)

    def clean_pictures(self) -> None:
        """Remove the pictures' metadata, file names and what no place shows of them."""
        taken = {part.partname.filename for part in self._crops}
        names = (f"picture{number}" for number in range(1, 2 * len(taken) + 1))
        free_names = (name for name in names if not any(file.startswith(f"{name}.") for file in taken))
        for part, crops in self._crops.items():
            if "svg" in str(part.content_type):
                reduce_svg(svg := self._parsed(part))
                _set_content(part, self._library.serialize(svg))
            else:
                _set_content(part, clean_picture(part.blob, frozenset(crops)))
            place = part.partname
            if not _NEUTRAL_NAME.fullmatch(place.filename):
                part.partname = type(place)(f"{place.baseURI.rstrip('/')}/{next(free_names)}.{place.ext}")

    def _parsed(self, part: Element) -> Element:
        with library_parsing():
            return self._library.parse(part.blob)

    def _drop_svg_that_may_hide_content(self, root: Element, part: Element, printed: set[str]) -> None:
        """Leave only the bitmap that Office stores beside an SVG picture, unless that is whole and only has shapes."""
        for element, _, key in list(references(root)):
            if key in printed and local_name(element.tag) == "svgBlip":
                svg = part.rels[key].target_part
                if crop_of(element) != Crop() or not is_plain_svg(self._parsed(svg)):
                    remove([element.getparent()])

    def _used_keys(self, root: Element, part: Element, printed: set[str]) -> set[str]:
        """Return the ids of the relationships that the XML uses. SmartArt names its drawing in its data part."""
        used = {key for _, _, key in references(root)}
        for key in used & printed:
            if kind_of(part.rels[key]) == "diagramData":
                data = self._parsed(part.rels[key].target_part)
                used |= {drawing.get("relId") for drawing in named(data, "dataModelExt")} & printed
        return used


def _is_printed(relation: Element) -> bool:
    return not relation.is_external and kind_of(relation) in _ALWAYS_KEPT | _KEPT_IF_USED


def _set_content(part: Element, content: bytes) -> None:
    part._blob = content  # noqa: SLF001 - python-docx has no setter for it


def _remove_references(root: Element, kept: set[str]) -> None:
    """Remove what refers to any other relationship. Where Office has stored a picture in its place, that stays."""
    for alternatives in named(root, "AlternateContent"):
        choices = alternatives.findall("{*}Choice")
        needed = (key for choice in choices for element, _, key in references(choice) if not _is_picture(element))
        if not kept.issuperset(needed):
            replace(alternatives, alternatives.findall("{*}Fallback/*"))
    for element, attribute, key in list(references(root)):
        if key in kept:
            continue
        if _is_picture(element):
            # A picture may be both stored and linked to its file.
            del element.attrib[attribute]
            if not any(references(element)):
                remove_picture(element)
        else:
            holder = enclosing(element, "sndAc", "custDataLst", "graphicFrame", "drawing")
            is_all_of_holder = local_name(element.getparent().tag) in {"graphicData", "stSnd", "custDataLst"}
            remove([holder if is_all_of_holder and holder is not None else element])


def _is_picture(element: Element) -> bool:
    return local_name(element.tag) in {"blip", "imagedata", "fill"}
