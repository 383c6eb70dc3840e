"""Give openpyxl only those parts of a workbook that an import reads.

``openpyxl.load_workbook`` checks everything that it could write back, and so refuses valid files: for print titles of
``#N/A``, an empty fill, or a chart sheet. An import needs none of these. Nor does openpyxl know Strict Open XML, whose
cells differ from the usual ones only in their namespaces.
"""

import io
from typing import IO, Any, Literal
from xml.etree.ElementTree import tostring
from zipfile import ZipFile, ZipInfo

from defusedxml.ElementTree import fromstring
from openpyxl.reader.excel import ExcelReader
from openpyxl.styles.stylesheet import apply_stylesheet
from openpyxl.xml.constants import ARC_STYLE, REL_NS, SHEET_MAIN_NS

_FROM_STRICT = {
    b"http://purl.oclc.org/ooxml/spreadsheetml/main": SHEET_MAIN_NS.encode(),
    b"http://purl.oclc.org/ooxml/officeDocument/relationships": REL_NS.encode(),
}
_USED_STYLES = frozenset({"numFmts", "numFmt", "fonts", "font", "strike", "cellXfs", "xf"})


class WorkbookReader(ExcelReader):  # type: ignore[misc]  # openpyxl has no type hints
    """Lists a workbook's sheets at once; :meth:`read` then makes their cells available in ``wb``."""

    def __init__(self, data: bytes) -> None:
        super().__init__(io.BytesIO(data), read_only=True, data_only=True, keep_links=False)
        self.archive = _Parts(io.BytesIO(data))
        self.read_manifest()
        self.read_workbook()

    def read(self) -> None:
        self.read_strings()
        apply_stylesheet(self.archive, self.wb)
        self.read_worksheets()

    def read_chartsheet(self, sheet: object, rel: object) -> None:
        """Leave the sheet out, since it has no cells."""


class _Parts(ZipFile):
    """The workbook's files, with the usual namespaces, and without the styles that say nothing about a value."""

    def open(self, name: str | ZipInfo, mode: Literal["r", "w"] = "r", *args: Any, **options: Any) -> IO[bytes]:  # noqa: ANN401 - passed on
        with super().open(name, mode, *args, **options) as part:
            xml = part.read()
        for strict, usual in _FROM_STRICT.items():
            xml = xml.replace(strict, usual)
        return io.BytesIO(_used_styles(xml) if name == ARC_STYLE else xml)


def _used_styles(xml: bytes) -> bytes:
    styles = fromstring(xml)
    for parent in list(styles.iter()):
        parent[:] = [child for child in parent if child.tag.rpartition("}")[2] in _USED_STYLES]
    return bytes(tostring(styles))
