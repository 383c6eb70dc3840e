"""The file that the slides are added to: a 16:9 presentation with our own master, layouts and theme.

python-pptx cannot create a master or a layout, and its own empty file is 4:3. So the parts are written here, with
their content types and relationships, and python-pptx opens the result.
"""

import io
import zipfile
from pathlib import PurePosixPath

import pptx
from pptx.enum.shapes import PP_PLACEHOLDER
from pptx.opc.constants import CONTENT_TYPE, NAMESPACE, RELATIONSHIP_TYPE
from pptx.presentation import Presentation
from pptx.util import Emu

from designer.base.texts import Translator
from designer.report.branding import logo_of
from designer.report.office.powerpoint.layouts import COVER, LAYOUTS
from designer.report.office.powerpoint.markup import NAMESPACES, elements, emu
from designer.report.office.powerpoint.master import LOGO_RELATION, MASTER_ID, MasterWriter
from designer.report.office.powerpoint.tables import PLAIN_TABLE_STYLE
from designer.report.office.powerpoint.theme import SlideTheme
from designer.report.slides.deck import SLIDE, Deck

_PRESENTATION = "/ppt/presentation.xml"
_MASTER = "/ppt/slideMasters/slideMaster1.xml"
_THEME = "/ppt/theme/theme1.xml"
_DECLARATION = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'
_NOTES_PAGE = '<p:notesSz cx="6858000" cy="9144000"/>'
"""The size for which python-pptx lays out its notes master."""


def empty_presentation(deck: Deck, translator: Translator) -> Presentation:
    """Return a presentation without slides, whose layouts are ``LAYOUTS``. Raises ``ReportFailed`` for a bad logo."""
    logo = logo_of(deck.template)
    writer = MasterWriter(deck, translator, logo)
    package = _Package()
    package.relate("/", RELATIONSHIP_TYPE.OFFICE_DOCUMENT, _PRESENTATION)

    layout_names = {layout: f"/ppt/slideLayouts/slideLayout{at}.xml" for at, layout in enumerate(LAYOUTS, start=1)}
    layout_relations = []
    for layout, name in layout_names.items():
        package.add(name, CONTENT_TYPE.PML_SLIDE_LAYOUT, writer.layout(layout))
        package.relate(name, RELATIONSHIP_TYPE.SLIDE_MASTER, _MASTER)
        layout_relations.append(package.relate(_MASTER, RELATIONSHIP_TYPE.SLIDE_LAYOUT, name))
    package.add(_MASTER, CONTENT_TYPE.PML_SLIDE_MASTER, writer.master(layout_relations))

    package.add(_THEME, CONTENT_TYPE.OFC_THEME, SlideTheme(deck.template).markup(deck.template.company or "Slides"))
    package.relate(_MASTER, RELATIONSHIP_TYPE.THEME, _THEME)

    if logo is not None:
        kind = "png" if logo.data.startswith(b"\x89PNG") else "jpeg"
        name = f"/ppt/media/logo.{kind}"
        package.add(name, f"image/{kind}", logo.data)
        for source in (_MASTER, layout_names[COVER]):
            package.relate(source, RELATIONSHIP_TYPE.IMAGE, name, LOGO_RELATION)

    _add_presentation(package, writer.default_style())
    presentation = pptx.Presentation(io.BytesIO(package.zipped()))
    _add_notes_master(presentation)
    return presentation


class _Package:
    """The parts of an Office file. Their names begin with a slash, and "/" is the package itself."""

    def __init__(self) -> None:
        self._contents: dict[str, str | bytes] = {}
        self._types = f'<Default Extension="rels" ContentType="{CONTENT_TYPE.OPC_RELATIONSHIPS}"/>'
        self._relations: dict[str, list[str]] = {}

    def add(self, name: str, content_type: str, content: str | bytes) -> None:
        self._contents[name] = _DECLARATION + content if isinstance(content, str) else content
        self._types += f'<Override PartName="{name}" ContentType="{content_type}"/>'

    def relate(self, source: str, kind: str, target: str, relation: str = "") -> str:
        """Let one part refer to another, and return the id by which it does."""
        relations = self._relations.setdefault(source, [])
        relation = relation or f"rId{len(relations) + 1}"
        relations.append(f'<Relationship Id="{relation}" Type="{kind}" Target="{target}"/>')
        return relation

    def zipped(self) -> bytes:
        target = io.BytesIO()
        with zipfile.ZipFile(target, "w") as archive:
            types = f'<Types xmlns="{NAMESPACE.OPC_CONTENT_TYPES}">{self._types}</Types>'
            archive.writestr("[Content_Types].xml", types)
            for name, content in self._contents.items():
                archive.writestr(name.removeprefix("/"), content)
            for source, relations in self._relations.items():
                part = PurePosixPath(source.removeprefix("/"))
                listed = f'<Relationships xmlns="{NAMESPACE.OPC_RELATIONSHIPS}">{"".join(relations)}</Relationships>'
                archive.writestr(str(part.parent / "_rels" / f"{part.name}.rels"), listed)
        return target.getvalue()


def _add_presentation(package: _Package, default_style: str) -> None:
    """Add the main part, and the settings that PowerPoint's own files have beside it."""
    master = package.relate(_PRESENTATION, RELATIONSHIP_TYPE.SLIDE_MASTER, _MASTER)
    package.relate(_PRESENTATION, RELATIONSHIP_TYPE.THEME, _THEME)
    presentation = (
        f'<p:presentation {NAMESPACES} autoCompressPictures="0">'
        f'<p:sldMasterIdLst><p:sldMasterId id="{MASTER_ID}" r:id="{master}"/></p:sldMasterIdLst>'
        f'<p:sldSz cx="{emu(SLIDE.width)}" cy="{emu(SLIDE.height)}"/>{_NOTES_PAGE}'
        f"<p:defaultTextStyle>{default_style}</p:defaultTextStyle></p:presentation>"
    )
    package.add(_PRESENTATION, CONTENT_TYPE.PML_PRESENTATION_MAIN, presentation)
    table_styles = f'<a:tblStyleLst {NAMESPACES} def="{PLAIN_TABLE_STYLE}"/>'
    for name, content_type, relation, content in (
        ("presProps", CONTENT_TYPE.PML_PRES_PROPS, RELATIONSHIP_TYPE.PRES_PROPS, f"<p:presentationPr {NAMESPACES}/>"),
        ("viewProps", CONTENT_TYPE.PML_VIEW_PROPS, RELATIONSHIP_TYPE.VIEW_PROPS, f"<p:viewPr {NAMESPACES}/>"),
        ("tableStyles", CONTENT_TYPE.PML_TABLE_STYLES, RELATIONSHIP_TYPE.TABLE_STYLES, table_styles),
    ):
        package.add(f"/ppt/{name}.xml", content_type, content)
        package.relate(_PRESENTATION, relation, f"/ppt/{name}.xml")


def _add_notes_master(presentation: Presentation) -> None:
    """Add python-pptx's notes master, with a 16:9 picture of the slide, and list it, which python-pptx does not."""
    master = presentation.notes_master
    for shape in master.shapes:  # all are placeholders
        if shape.placeholder_format.type is PP_PLACEHOLDER.SLIDE_IMAGE:
            width = round(shape.height * SLIDE.width / SLIDE.height)
            shape.left = Emu(shape.left - (width - shape.width) // 2)
            shape.width = Emu(width)
    relation = presentation.part.relate_to(master.part, RELATIONSHIP_TYPE.NOTES_MASTER)
    (listed,) = elements(f'<p:notesMasterIdLst><p:notesMasterId r:id="{relation}"/></p:notesMasterIdLst>')
    presentation.element.insert(1, listed)  # after the list of slide masters
