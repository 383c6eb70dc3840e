"""What the words of an English, Czech or German heading say about its column, in whatever order they stand."""

import re
import unicodedata
from enum import Enum

from msgspec import Struct


class ColumnResource(Enum):
    """What a column is about, by the words that name it."""

    CPU = r"v?cpus?|v?procs|proce?s+or\w*|prozessor(en)?|v?cores?|kerne|jadra|jader|sockets?|sockel|threads?"
    MEMORY = r"v?memory|mem(size)?|v?ram|pameti?|(arbeits|haupt)speicher(grosse)?"
    DISK = (
        r"(v|os|boot|root|data|hard)?dis[kc](s|y|u|size|space)?|hdd?s?|ssd|nvme|vhdx?s?|vmdk|drives?|storage|volume|partition"
        r"|scsi|virtio|uloziste|oddil|(fest|daten|system)?platten?(grosse|platz)?|laufwerke?|datentrager|speicherplatz"
    )


_USAGE = (
    r"%|pct|percent\w*|procent\w*|prozent|[mg]hz|used|usage|actual|use|utili[sz]\w+|util|consumed|free|available|ready|load"
    r"|peak|avg|average|iops|[kmg]bps|read|write|latency|speed|reserv\w+|shares|weight|buffer|snapshots?|file"
    r"|(vy|po)uzit\w*|vytizen\w*|obsazen\w*|zabran\w*|voln[aeoy]|zatez|\w*auslastung|\w*nutzung|belegt\w*|[gb]enutzt\w*"
    r"|verwendet\w*|frei(e[rs]?)?"
)
_COUNT = r"#|count|number|num|no|nr|qty|quantity|pocet|anzahl|id"
_ALLOCATED = r"alloc(ated|ation)?|assigned|provisioned|configured|pridelen\w*|alokovan\w*|zugewiesen\w*|konfiguriert\w*"
_MEMORY_KIND = r"start(up)?|static|main|pocatecni"
_TOTAL = r"total|sum|logical|celkem|celkov\w+|gesamt\w*|summe"
_FIRST_DISK = r"0?[01]|c|os|system\w*|boot\w*|root\w*|osdisk"
_OTHER_DISK = (
    r"\d{1,2}|[d-z]|dat(a|en|ov[ey])\w*|logs?|temp|swap|db|second(ary)?|additional|extra|other|dalsi|druhy|weitere"
    r"|ssd|nvme|tier"
)
_NEUTRAL = (
    r"size|capacity|space|amount|of|in|v|vm|virtual\w*|virtuell\w*|hard|pevny|system|guest|new|velikost|kapacita|grosse|kapazitat"
    r"|[kmgt]i?b|bytes"
)
_WORD = re.compile(
    r"[KMGT]i?B(?![a-z])|[vV]?CPUs?|[vV]?RAM(?![A-Z])|(?:HDD|VM)(?=in[KMGT]|v?CPU|RAM)|[MG]Hz|[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+|[%#]"
)
_PER_VM = re.compile(r"(\b(per|pro|je|na)\s+|/\s*)(vm|server)\b|\beach\b", re.IGNORECASE)
_USED_OF = re.compile(rf"\b(?:{_USAGE})\s*/\s*(?=(?:{_TOTAL}|{_ALLOCATED})\b)", re.IGNORECASE)
_DRIVE_LETTER = re.compile(r"[c-z]:.*|[c-h]\s*[(\[]?[mgt]i?b[)\]]?", re.IGNORECASE)


class HeadingWords(Struct, frozen=True):
    """The words of a heading, without case and accents."""

    words: tuple[str, ...]
    is_drive_letter: bool = False

    @property
    def resource(self) -> ColumnResource | None:
        named = (resource for resource in ColumnResource if self._has(resource.value))
        return next(named, ColumnResource.DISK if self.is_drive_letter else None)

    @property
    def is_usage(self) -> bool:
        """Whether it is a measurement, such as “CPU (%)” or “Used space”, rather than what the VM is given."""
        return self._has(_USAGE)

    @property
    def is_count(self) -> bool:
        return self._has(_COUNT)

    @property
    def is_allocation(self) -> bool:
        return self._has(_ALLOCATED)

    @property
    def is_total(self) -> bool:
        return self._has(_TOTAL)

    @property
    def is_first_disk(self) -> bool:
        return self.is_one_disk and self._has(_FIRST_DISK)

    @property
    def is_one_disk(self) -> bool:
        """Whether it names one of several disks: “Disk 2”, “Data disk”, “D:” or “Data (GB)”."""
        which = f"{_FIRST_DISK}|{_OTHER_DISK}"
        is_disk = self.resource is ColumnResource.DISK or (self.resource is None and self._has("[gt]i?b"))
        named = (word for word in self.words if word not in {"v", "m", "g", "t"} or self.is_drive_letter)
        return (
            is_disk
            and self.words[-1:] != ("tier",)
            and any(re.fullmatch(which, word) for word in named)
            and self._has_only(ColumnResource.DISK.value, which, _NEUTRAL, _ALLOCATED)
        )

    def is_amount_of(self, resource: ColumnResource) -> bool:
        """Return whether it names the resource and nothing that changes the meaning, as “System Memory (MB)” does."""
        if self.resource is not resource or self.is_one_disk or self._has("sockets?|sockel|threads?"):
            return False
        own = {ColumnResource.CPU: (_COUNT,), ColumnResource.MEMORY: (_MEMORY_KIND,)}.get(resource, ())
        return self._has_only(resource.value, _NEUTRAL, _ALLOCATED, _TOTAL, *own)

    def _has(self, pattern: str) -> bool:
        return any(re.fullmatch(pattern, word) for word in self.words)

    def _has_only(self, *patterns: str) -> bool:
        return all(re.fullmatch("|".join(patterns), word) for word in self.words)


def words_of(heading: str) -> HeadingWords:
    """Split a heading at spaces, punctuation, digits and capitals."""
    plain = unicodedata.normalize("NFKD", heading.replace("ß", "ss")).encode("ascii", "ignore").decode()
    words = _WORD.findall(_USED_OF.sub(" ", _PER_VM.sub(" ", plain)))
    return HeadingWords(tuple(map(str.casefold, words)), bool(_DRIVE_LETTER.fullmatch(plain)))
