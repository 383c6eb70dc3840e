"""Recognise an array's family by its name, for the rows of a price list and the shapes of a drawing alike.

"PowerStore 1200T" names one of our families, "IBM FlashSystem" an array of another, and "Storage A" none at all.
"""

import re
from collections.abc import Iterable

from msgspec import Struct

from designer.model.array import ArrayFamily


class _Names(Struct, frozen=True):
    """The names of one family of arrays.

    ``words`` name an array in any text. ``hints`` do so only on an array: in a price list, a CX4 may be a NIC.
    """

    words: tuple[str, ...]
    hints: tuple[str, ...] = ()


_NAMES = {
    ArrayFamily.CLARIION: _Names(("clariion",), hints=("cx", "ax4")),
    ArrayFamily.VNX: _Names(("vnx",)),
    ArrayFamily.VMAX: _Names(("vmax",)),
    ArrayFamily.DMX: _Names(("dmx",), hints=("symmetrix",)),
    ArrayFamily.POWERMAX: _Names(("powermax",)),
    ArrayFamily.POWERSTORE: _Names(("powerstore",)),
    ArrayFamily.FLASHARRAY: _Names(("flasharray", "pure")),
    ArrayFamily.ALLETRA: _Names(("alletra", "primera", "3par")),
    ArrayFamily.ONTAP: _Names(("ontap", "netapp")),
}
"""The first match wins, so a Symmetrix VMAX is a VMAX."""
_OTHER_LINES = (
    "unity powervault msa nimble flashsystem storwize oceanstor dorado vsp eternus infinidat infortrend truenas"
)
_OTHER_MAKERS = "hp hpe ibm lenovo thinksystem huawei hitachi fujitsu seagate synology qnap"
"""These names stand on other products too."""
_OTHER_NAMES = _Names((*_OTHER_LINES.split(), *_OTHER_MAKERS.split()), hints=("compellent", "nas"))
_MAKERS_OF_SEVERAL_FAMILIES = ("dell", "emc")
FAMILY_WORDS = frozenset(word for names in _NAMES.values() for word in names.words)


def family_named(name: str) -> ArrayFamily | None:
    """Return the family of arrays that a product's name mentions.

    That is ``OTHER`` if it names no maker or line at all, and None for one that is none of our families. This is how
    :func:`~designer.model.product_size.can_stand_for` takes it.
    """
    for family, names in _NAMES.items():
        if _has_word(name, names.words):
            return family
    names_maker = _has_word(name, _OTHER_NAMES.words + _MAKERS_OF_SEVERAL_FAMILIES)
    return None if names_maker else ArrayFamily.OTHER


def names_only_maker(name: str) -> bool:
    """Whether a product's name has a maker of arrays, but none of the lines of arrays."""
    return family_named(name) is None and not _has_word(name, _OTHER_LINES.split())


def family_of_array(label: str) -> ArrayFamily | None:
    """Return the family for an array with this label; None if the label leaves it open, as "EMC storage" does."""
    for family, names in (*_NAMES.items(), (ArrayFamily.OTHER, _OTHER_NAMES)):
        if _has_word(label, names.words + names.hints):
            return family
    return None


def _has_word(name: str, words: Iterable[str]) -> bool:
    """Whether the name contains one of the words. A model's number may follow it directly, as in "VNX5400"."""
    return re.search(rf"(?<![a-z])(?:{'|'.join(words)})(?![a-z])", name.casefold()) is not None
