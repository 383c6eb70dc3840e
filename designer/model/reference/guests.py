"""Recognise a guest operating system from the free text that inventories and people give for it."""

import re
from enum import Enum, auto
from functools import lru_cache

from designer.model.era import Era


class GuestFamily(Enum):
    """``OTHER`` is recognised as not being Windows; ``UNKNOWN`` is not named, or not recognised."""

    WINDOWS_SERVER = auto()
    WINDOWS_CLIENT = auto()
    OTHER = auto()
    UNKNOWN = auto()

    @property
    def needs_server_licence(self) -> bool:
        return self in {GuestFamily.WINDOWS_SERVER, GuestFamily.UNKNOWN}


_SPELLINGS = (
    (r"\((r|tm)\)|[\W_]", " "),
    (r"\b(ms)?win(dows)?(?=\b|\d|srv|svr|server|xp|vista|net)|\bws?(?= ?(2k|20\d\d))|\bw(?=(7|10|11)\b)", "windows "),
    (r"\b2k(?=\d\d)", "20"),
    (r"\b2k(?=\d)", "200"),
    (r"windows +((server|srv|svr) *)?(20\d\d)", r"windows server \3 "),
)
_FAMILIES = {
    # VMware's ids call Windows Server 2008 R2 "windows7Server64Guest".
    GuestFamily.WINDOWS_CLIENT: r"^(?!.*(server|srv)).*windows (xp|vista|(7|8|10|11)(?!\d))",
    GuestFamily.WINDOWS_SERVER: r"windows|^(microsoft )?server 20\d\d",
    GuestFamily.OTHER: (
        r"linux|bsd|ubuntu|debian|cent ?os|red ?hat|suse|fedora|photon|coreos|solaris|(pf|opn)sense|(true|free)nas"
        r"|\b(rhel|rhcos|sles|oel|rocky|alma|alpine|gentoo|kali|flatcar|talos|unix|aix|hp ux|sunos|netware|darwin"
        r"|mac ?os|esxi?|vmkernel|fortios|pan os|junos|routeros|vyos)(?![a-z])"
    ),
}
_BIOS_GUESTS = re.compile(
    r"windows\W+(server\W+)?(200[038]|xp|vista|7)\b|32.bit|(red hat|rhel|centos)\D*5\b|suse\D*11\b|debian\D*7\b"
    r"|oracle linux\D*[56]\b|ubuntu\D*12\b|freebsd\D*(8|9|10)\b",
)
_ERAS = list(Era)
_UNSUPPORTED_ON = {
    r"windows (server 200[03]|xp|vista|nt [34]|9[58])\b(?! (or|and|20\d\d)\b)": _ERAS[_ERAS.index(Era.W2016) :],
    r"windows (server 2022|11)\b": _ERAS[: _ERAS.index(Era.W2019)],
    r"windows server 2025\b": _ERAS[: _ERAS.index(Era.W2022)],
}


@lru_cache(maxsize=256)
def normalised_guest(guest_os: str) -> str:
    """Return the name in lower-case words, with Windows spelled out: ``W2K8R2`` is ``windows server 2008 r2``."""
    name = guest_os.casefold()
    for pattern, replacement in _SPELLINGS:
        name = re.sub(pattern, replacement, name)
    return " ".join(name.split())


@lru_cache(maxsize=256)
def guest_family(guest_os: str) -> GuestFamily:
    name = normalised_guest(guest_os)
    return next((family for family, pattern in _FAMILIES.items() if re.search(pattern, name)), GuestFamily.UNKNOWN)


def needs_bios(guest_os: str) -> bool:
    """Whether the guest runs only in generation 1 (S142)."""
    return _BIOS_GUESTS.search(normalised_guest(guest_os)) is not None


def is_unsupported_guest(guest_os: str, host: Era) -> bool:
    """Whether Microsoft's list of Windows guests (S450) rules the guest out. False where the name does not tell."""
    return any(host in eras and re.search(name, normalised_guest(guest_os)) for name, eras in _UNSUPPORTED_ON.items())
