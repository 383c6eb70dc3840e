"""Guest operating systems: recognising one from the free text that people give for it, and what it supports."""

import re
from enum import Enum, auto
from functools import lru_cache

from msgspec import Struct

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


class GuestLimits(Struct, frozen=True):
    """What a guest needs and is supported with (S450, S530, S571). ``max_vcpus`` is None without a stated limit."""

    max_vcpus: int | None = None
    min_vcpus: int = 1
    min_mib: int = 0
    needs_tpm: bool = False
    needs_sse_4_2: bool = False


_SPELLINGS = (
    (r"\((r|tm)\)|[\W_]", " "),
    (r"\b(ms)?win(dows)?(?=\b|\d|srv|svr|server|xp|vista|net)|\bws?(?= ?(2k|20\d\d))|\bw(?=(7|10|11)\b)", "windows "),
    (r"\b2k(?=\d\d)", "20"),
    (r"\b2k(?=\d)", "200"),
    (r"windows +((server|srv|svr) *)?(20\d\d)", r"windows server \3 "),
)
_LINUX = (
    r"linux|ubuntu|debian|cent ?os|red ?hat|suse|fedora|photon|coreos"
    r"|\b(rhel|rhcos|sles|oel|rocky|alma|alpine|gentoo|kali|flatcar|talos)(?![a-z])"
)
_FAMILIES = {
    # VMware's ids call Windows Server 2008 R2 "windows7Server64Guest".
    GuestFamily.WINDOWS_CLIENT: r"^(?!.*(server|srv)).*windows (xp|vista|(7|8|10|11)(?!\d))",
    GuestFamily.WINDOWS_SERVER: r"windows|^(microsoft )?server 20\d\d",
    GuestFamily.OTHER: (
        rf"{_LINUX}|bsd|solaris|(pf|opn)sense|(true|free)nas"
        r"|\b(unix|aix|hp ux|sunos|netware|darwin|mac ?os|esxi?|vmkernel|fortios|pan os|junos|routeros|vyos)(?![a-z])"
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
    # Besides Windows, Microsoft lists only Linux and FreeBSD.
    r"solaris|\b(sunos|aix|hp ux|netware|darwin|mac ?os|esxi?|vmkernel|(open|net)bsd|os 2|sco)(?![a-z])": _ERAS,
}
_LIMITS = {
    r"windows server 2008\b(?!.*\br2\b)": GuestLimits(max_vcpus=8),
    r"windows server (2008|2012)\b": GuestLimits(max_vcpus=64),
    r"windows server (2016|2019)\b": GuestLimits(max_vcpus=240),
    r"windows server 2022\b": GuestLimits(max_vcpus=1024),
    r"windows server 2025\b": GuestLimits(max_vcpus=2048, needs_sse_4_2=True),
    r"windows 7\b": GuestLimits(max_vcpus=4),
    r"windows (8 1|10)\b": GuestLimits(max_vcpus=32),
    r"windows 11\b": GuestLimits(max_vcpus=32, min_vcpus=2, min_mib=4096, needs_tpm=True, needs_sse_4_2=True),
    r"(red ?hat|rhel|cent ?os|rocky|alma|oracle ?linux)\D*(9|10)\b": GuestLimits(needs_sse_4_2=True),
}
"""The first pattern that matches decides."""
_SEVERAL_VERSIONS = re.compile(r"\b(or|and) (later|newer|above|20\d\d)\b|\b20\d\d 20\d\d\b|\b10 (or )?11\b")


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


def is_linux(guest_os: str) -> bool:
    return re.search(_LINUX, normalised_guest(guest_os)) is not None


@lru_cache(maxsize=256)
def needs_bios(guest_os: str) -> bool:
    """Whether the guest runs only in generation 1 (S142)."""
    return _BIOS_GUESTS.search(normalised_guest(guest_os)) is not None


@lru_cache(maxsize=256)
def guest_limits(guest_os: str) -> GuestLimits:
    """Return the guest's limits; none for a name that does not give the version, such as "2016 or later"."""
    name = normalised_guest(guest_os)
    if not _SEVERAL_VERSIONS.search(name):
        for pattern, limits in _LIMITS.items():
            if re.search(pattern, name):
                return limits
    return GuestLimits()


def is_unsupported_guest(guest_os: str, host: Era) -> bool:
    """Whether Microsoft's list of guests (S450) rules the guest out. False where the name is ambiguous."""
    return any(host in eras and re.search(name, normalised_guest(guest_os)) for name, eras in _UNSUPPORTED_ON.items())
