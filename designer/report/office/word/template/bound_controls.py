"""Content controls that show a document property, as those on Word's own cover pages do.

Such a control holds the text that it last showed, which may be an earlier client's, and the address of its property,
such as ``/ns1:coreProperties[1]/ns0:title[1]``. The template's properties are not kept, so the control becomes text.
"""

import re
from collections.abc import Iterable, Mapping

from designer.base.texts import Message, msg
from designer.report.office.word.markup import Element, remove, select, set_text, unwrap_control

_BINDING = "w:sdtPr/*[local-name() = 'dataBinding']"
"""Word 2013 added a second one, for formatted text, in a namespace of its own."""
_BOUND = f"descendant-or-self::w:sdt[{_BINDING}]"
_PREFIX_OR_INDEX = re.compile(r"^.*:|\[.*")
_AFFIXES = re.compile(r"^(?:cover|document|doc)|name$|[\W_]")
_VALUE_NAMES = {"creator": "author", "publishdate": "date"}


def value_name(property_name: str) -> str:
    """Return the value that a property, variable or bookmark is named after: "client" for "Client Name"."""
    return _AFFIXES.sub("", property_name.casefold())


def settle_controls(roots: Iterable[Element], values: Mapping[str, str]) -> list[Message]:
    """Fill each bound control that is named after one of the ``values``, and return a warning for each other one."""
    warnings = []
    for root in roots:
        for control in select(root, _BOUND):
            address = "".join(select(control, f"./{_BINDING}/@w:xpath"))
            property_name = _PREFIX_OR_INDEX.sub("", address.rpartition("/")[2])
            name = value_name(property_name)
            value = values.get(_VALUE_NAMES.get(name, name))
            texts = select(control, "./w:sdtContent//w:t")
            if texts and value is not None:
                _fill(control, texts, value)
            elif texts:
                warnings.append(_unfilled(property_name, "".join(text.text or "" for text in texts)))
            unwrap_control(control)
    return warnings


def _fill(control: Element, texts: list[Element], value: str) -> None:
    set_text(texts[0], value)
    remove(texts[1:])
    if select(control, "./w:sdtPr/w:showingPlcHdr"):
        remove(select(control, "./w:sdtContent//w:rStyle"))  # the grey of a prompt


def _unfilled(property_name: str, text: str) -> Message:
    return msg(
        "The property {name} in the Word template has no value in the project, and keeps the text “{text}”. "
        "Check it before you send the document.",
        name=property_name,
        text=text,
    )
