"""English and Czech keywords for classifying diagram shapes, and parsers for the figures in their labels."""

import re
import unicodedata

from designer.importing.diagrams.diagram import DiagramShape
from designer.importing.diagrams.kinds import ShapeKind
from designer.model.array import ReplicationMode
from designer.model.array_names import FAMILY_WORDS
from designer.model.era import Era


def _set(words: str) -> frozenset[str]:
    return frozenset(words.split())


_KINDS: tuple[tuple[ShapeKind, frozenset[str]], ...] = (
    (ShapeKind.WITNESS, _set("witness fsw quorum kvorum svedek arbiter arbitr tiebreaker")),
    (ShapeKind.DEVICE, _set("switch router firewall gateway fabric prepinac smerovac brana internet wan mpls dwdm")),
    (ShapeKind.LUN, _set("lun luns volume volumes svazek svazky ldev vdisk csv")),
    (ShapeKind.VM, _set("vm vms virtual virtualni virtualka guest")),
    (
        ShapeKind.ARRAY,
        FAMILY_WORDS
        | _set(
            "storage array arrays pole uloziste unity symmetrix compellent storwize nas datastore cylinder cylinder3"
            " database databaze"
        ),
    ),
    (
        ShapeKind.NODE,
        _set(
            "server servers servery srv host hosts node nodes uzel uzly hostitel hostitele hyperv hv esx esxi"
            " nod hypervisor blade fileserver poweredge proliant"
        ),
    ),
    (ShapeKind.DEVICE, _set("san")),
)
"""The first kind with a matching word wins. “SAN” alone means the fabric, not the storage."""
_KIND_FACTS = frozenset({"type", "kind", "class", "role", "typ", "druh"})
HOST_WORDS = _set("host node nod uzel hostitel hypervisor hyperv hv esx esxi")
_HOST = "|".join(sorted(HOST_WORDS))
_HOST_TITLE = re.compile(
    rf"""(?:
        (?:(?:hyperv|esxi?|cluster|physical|azure\ local|hci)\ )?(?:{_HOST})(?:[ ]?\#?[a-z]?\d+|[ -][a-z])  # Node 1
        | (?:(?:[a-z0-9]+[-_])*(?:hv|hyperv|esxi?)|{_HOST})(?:[-_][a-z0-9]+[-_]|[-_][a-z]*)?\d+[a-z]?  # prg-hv-01
        | (?:{_HOST})(?=:)
    )(?:\.[a-z][\w.-]*)?(?::\ ?[a-z][\w.-]+|\ [-–—]\ [a-z][\w.-]*\d)?(?:\ \([^()]*\))?(?:(?:\ [|·]|,)\ .*)?""",
    re.VERBOSE,
)
_ACCESSORY_WORDS = _set(
    "bmc idrac ilo ipmi oob mgmt management nic nics vnic port ports vlan network networks net switch vswitch storage"
    " disk disks vhd vhdx volume lun csv pool traffic workload workloads template witness"
)
_BUNDLE_WORDS = _set(
    "cluster klastr rack racks skrin chassis pool servers servery hosts nodes uzly hostitele storages arrays"
)
_PLACE_WORDS = _set(
    "site sites datacenter datacentre datacentrum centre center centrum dc lokalita lokality budova serverovna building"
    " location room campus areal pracoviste sal"
)
_MODEL = re.compile(r"(?i)\b(?:CX\d?-\d{2,3}\w?|[a-z]{0,4}\d{3,4}[a-z]?)\b")
_ERAS = re.compile(r"\b(?:2008\s*r2(?:\s*sp1)?|2012\s*r2|2012|2016|2019|2022|2025)\b")
_WINDOWS = re.compile(r"\b(?:windows|win|ws|server|hyperv)\b")
_SIZE = re.compile(r"(?<![\d.,])(\d{1,6}(?:[.,]\d{1,3})?)\s*([tg])i?b\b")
_MIB = re.compile(r'mib"?: *(\d{1,9})\b')
"""The format used in diagrams exported by this program."""
_MEMORY = re.compile(r"\b(?:ram|memory|pamet\w*)\b")
_RATE = re.compile(r"(?i)(?<![\d.,])(\d{1,6}(?:[.,]\d{1,3})?)\s*([gm])(?:bit(?:/s)?|bps|b/s|be|b|fc)?\b")
_DELAY = re.compile(r"(?i)(?<![\d.,])(\d{1,5}(?:[.,]\d{1,3})?)\s*ms\b")
_ROLE_AND_NAME = re.compile(r"(?i)(?:node|nod|uzel|host|hostitel|server) ?\d*: ?([a-z][\w.-]+)(?: [|·] .*)?")
_MAX_LINE = 120
_PICTURE = re.compile(r"\.(?:svg|png|gif|jpg)$")


def plain(text: str) -> str:
    """Normalise to lower case without accents and with single spaces."""
    letters = unicodedata.normalize("NFKD", text.lower().replace("hyper-v", "hyperv"))
    return " ".join("".join(letter for letter in letters if not unicodedata.combining(letter)).split())


_MODE_PATTERNS = {
    ReplicationMode.SYNC: r"\bsync(\b|hronous|hronni|hronne)|\b(srdf|mirrorview)[/ -]s\b",
    ReplicationMode.ASYNC: r"\basync|\b(srdf|mirrorview)[/ -]a\b",
}


def words_of(text: str) -> frozenset[str]:
    """Split into normalised words; ``HV01`` also yields ``hv``."""
    words = set(re.findall(r"[a-z0-9]+", plain(text)))
    return frozenset(words | {word.rstrip("0123456789") for word in words} - {""})


def replication_modes_of(label: str) -> frozenset[ReplicationMode]:
    """Return the replication modes that a line's label names, as in "SRDF/A" or "synchronní replikace"."""
    return frozenset(mode for mode, pattern in _MODE_PATTERNS.items() if re.search(pattern, plain(label)))


def kind_of(shape: DiagramShape) -> ShapeKind | None:
    """Suggest a kind by a shape's label, then its shape data, then its stencil; None if nothing matches.

    The last part of a stencil name is the most specific and is tried first.
    """
    looks = [_PICTURE.sub("", look.lower()) for look in shape.words]
    texts = [shape.label, *types_of(shape), *(text for look in looks for text in (re.split(r"[./]", look)[-1], look))]
    return next((kind for text in texts if (kind := _kind(words_of(text.replace("_", " ")))) is not None), None)


def types_of(shape: DiagramShape) -> list[str]:
    """List the values of shape data such as “Type” or “Role”."""
    return [text for name, text in shape.facts if name.lower() in _KIND_FACTS]


def is_host(label: str) -> bool:
    """Return whether the label's first line, and no other, designates one hypervisor host."""
    first, *others = [plain(line)[:_MAX_LINE] for line in label.splitlines() if line.strip()] or [""]
    is_alone = not any(_HOST_TITLE.fullmatch(line) for line in others if " " in line)
    return bool(_HOST_TITLE.fullmatch(first)) and is_alone and not is_accessory(first)


def is_accessory(title: str) -> bool:
    """Return whether the title names something that a machine has or uses, such as a port or a disk."""
    return bool(words_of(title) & _ACCESSORY_WORDS)


def host_name_of(title: str) -> str:
    """Strip a leading role: ``Node 1: hv-a1`` gives ``hv-a1``."""
    match = _ROLE_AND_NAME.fullmatch(title)
    return title if match is None else match[1]


def is_bundle(label: str) -> bool:
    """Return whether the label names a container that is not a site, such as a rack or a cluster."""
    return bool(words_of(label) & _BUNDLE_WORDS)


def is_place(label: str) -> bool:
    """Return whether the label names a site."""
    return bool(words_of(label) & _PLACE_WORDS)


def model_of(label: str) -> str:
    """Extract an array model such as ``CX4-240`` or ``VNX5300``; empty if there is none."""
    match = _MODEL.search(label)
    return "" if match is None else match[0]


def era_of(text: str) -> Era | None:
    """Extract the Windows Server version, or None."""
    normalised = plain(text)
    match = _ERAS.search(normalised) if _WINDOWS.search(normalised) else None
    return None if match is None else Era(match[0].replace(" ", ""))


def memory_of(text: str) -> int | None:
    """Extract a memory size in MiB, or None. A memory keyword on the same line distinguishes it from disk sizes."""
    if (exact := _MIB.search(text)) is not None:
        return int(exact[1])
    for line in re.split(r"[\n;]", text):
        size = _SIZE.search(plain(line))
        if size is not None and _MEMORY.search(plain(line)):
            return round(_figure(size[1]) * (1024 if size[2] == "g" else 1024 * 1024))
    return None


def rate_of(text: str) -> int | None:
    """Extract the bandwidth in Mbit/s from a connector label, or None."""
    match = _RATE.search(plain(text))
    return None if match is None else round(_figure(match[1]) * (1000 if match[2] == "g" else 1)) or None


def delay_of(text: str) -> int | None:
    """Extract the latency (RTT) in µs from a connector label, or None."""
    match = _DELAY.search(plain(text))
    return None if match is None else round(_figure(match[1]) * 1000)


def without_figures(text: str) -> str:
    """Remove bandwidth and latency from a connector label; the design stores them separately."""
    bare = _DELAY.sub("", _RATE.sub("", text))
    return ", ".join(part for piece in re.split(r"[,;·|\n]", bare) if (part := piece.strip(" -–")))


def _kind(words: frozenset[str]) -> ShapeKind | None:
    if words & HOST_WORDS and words & dict(_KINDS)[ShapeKind.VM]:
        return ShapeKind.NODE
    return next((kind for kind, known in _KINDS if words & known), None)


def _figure(text: str) -> float:
    return float(text.replace(",", "."))
