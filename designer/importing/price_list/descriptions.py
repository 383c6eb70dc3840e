"""Propose a row's kind and sizes from its description, such as "R660, 2x Xeon 6526Y 16C, 512GB RAM".

These are guesses. The window marks them for the architect to confirm or correct, so they need not be complete. Each is
a text as it would stand in the missing cell, and is then read like one.
"""

import re

from designer.importing.price_list.product_kinds import OTHER, RowKind, kind_named
from designer.model.array import ArrayFamily
from designer.model.array_names import family_named
from designer.model.list_corrections import ListColumn
from designer.model.product_size import ProductKind, ProductSize

MOST_DESCRIPTION_LENGTH = 2000
"""Searching a longer text could take minutes, so a row that has one is refused."""
_ALONE = r"(?<![\w.,])"
_FIGURE = r"\d+(?:[.,]\d+)?"
_TIMES = r" ?[x×] ?"


def _words(pattern: str) -> re.Pattern[str]:
    return re.compile(rf"\b(?:{pattern})", re.IGNORECASE)


_HEAD_END = re.compile(r"[;(+|]|, | [-–] | (?:with|incl|w/|s|vč)\b", re.IGNORECASE)
"""What a row is stands before the first of these, and what comes with it after."""
_SERVICES = r"\w*support|warranty|care\b|install|migra|services\b|podpora|záruk|instal"
_PARTS = r"cable|dac\b|transceiver|optics?\b|adapt[eé]r|hba\b|nic\b|upgrade|shelf|expansion|tape|kabel|rozšíř|police"
_SERVICE = _words(_SERVICES)
_PART = _words(_PARTS)
_ACCESSORY = _words(rf"{_SERVICES}|{_PARTS}|rails?\b|kit\b|card\b|modul|enclosure|karta")
"""The last words may also name a whole product, as in "Modular switch"."""
_WINDOWS = _words(r"win(?:dows)? ?(?:server|svr|srv)\b")
_BACKUP = _words(r"backup|repositor|z[aá]loh")
_SOFTWARE = _words(r"licen[cs]|subscription|předplatné")
_SWITCH = _words(r"switch|přepínač")
_PROTOCOL_FC = r"fc\b|\d+ ?g(?:b|bit)? ?fc\b|fib(?:re|er) channel"
_FIBRE_CHANNEL = _words(rf"{_PROTOCOL_FC}|san\b")
_PROTOCOL = _words(rf"(?P<fibre_channel>{_PROTOCOL_FC})|ethernet|iscsi|(?:\d+x)?\d* ?gbe\b")
_ARRAY = _words(r"array|usable|pole\b|využiteln|užitn")
_MIRRORED = _words(r"active[-/ ]?active(?! (?:controller|řadič))|activecluster|\w*metro|peer persistence|hyperswap")
_DRIVE = _words(r"nvme|ssd|hdd|drive|disk|(?:nl-)?sas\b|sata")
_HARD_DISK = _words(r"hdds?\b|hard (?:disk|drive)|nl-?sas|rpm\b|(?:5[.,]4|7[.,]2|10|15) ?k\b(?! ?iops)|7200\b|rotační")
_FLASH = _words(r"ssd|nvme|flash")
_CIRCUIT = _words(r"circuit|line\b|link|wave|lambda|dwdm|mpls|okruh|connectivity|konektivita|wan\b")
_INTERNET = _words("internet")

_CPU = "intel|amd|xeon|epyc|cpu|gold|silver|platinum"
_CPUS = re.compile(
    rf"{_ALONE}([1248])"
    rf"(?:{_TIMES}(?:\d{{1,3}}[ -]?(?:cores?|c\b|j[aá]d)|{_CPU})"
    r"|[ -]?(?:sockets?|cpus?)\b)",
    re.IGNORECASE,
)
"""Matches "1x16 cores", "2 × Xeon" and "1-socket", but not "8 x 32 GB"."""
_CPU_COUNT_WORD = _words(rf"(single|dual|quad)[ -](?:socket|{_CPU})")
_CPU_COUNTS = {"single": "1", "dual": "2", "quad": "4"}
_CORES = re.compile(r"(?:(?<![\w.])|(?<=\dx))(\d{1,3})[ -]?(?:cores?|c|j[aá]d\w*)(?![a-z])", re.IGNORECASE)
_TOTAL_CORES = re.compile(
    r"(?:total|celkem):? (\d+) ?(?:cores|c\b|jad)|(\d+) ?(?:cores|c|jader) (?:in )?(?:total|celkem)"
    r"|[,;] (\d+) (?:cores|jader)(?! ?(?:each|per|na\b|/))",
    re.IGNORECASE,
)
_CPUS_TIMES_CORES = re.compile(rf"{_ALONE}([1248]){_TIMES}(\d{{1,3}})[ -]?(?:cores?|c\b|j[aá]d)", re.IGNORECASE)
_CPU_WORD = _words(_CPU)
_CORES_IN_PLURAL = re.compile(r"cores|j[aá]d(?:er|ra)", re.IGNORECASE)
_CPUS_TIMES_MODEL = re.compile(
    rf"{_ALONE}([1248]){_TIMES}(?:{_CPU})[^,;/+|]*?(?<![\w.])(\d{{1,3}})[ -]?(?:core|c)\b", re.IGNORECASE
)
"""Matches "2x Xeon 6526Y 16C", but not "2x Xeon, 32 cores", where the cores may be those of both."""
_SIZE = re.compile(rf"{_ALONE}(?:(?P<times>\d+){_TIMES})?(?P<size>{_FIGURE} ?[GTP]i?B)(?![A-Za-z]|/s)")
_IS_MEMORY = re.compile(r" ?(?:\([^)]*\) )?(?:ram|ddr|l?rdimm|ecc|memory|pamě[tť])", re.IGNORECASE)
_MEMORY_FOLLOWS = re.compile(r"(?:ram|memory|paměť):? $", re.IGNORECASE)
_MODULE = re.compile(r"(?:8|16|32|48|64|96|128) ?GB")
_IS_DISK = re.compile(r" ?(?:ssd|nvme|hdd|sas|sata|m\.2|boot|boss|raid|cache)", re.IGNORECASE)
_USABLE = _words(r"usable|net\b|využiteln|užitn|čist")
_NOT_USABLE = _words(r"raw|effective|hrub|efektivn")
_UPPER_LIMIT = re.compile(r"(?:up to|max\.?|až) $", re.IGNORECASE)
_SPEED = re.compile(
    rf"(?:{_ALONE}|(?<=\dx))(?:\d+/)*({_FIGURE}) ?([GM])(?:(?i:be|bit(?:/s)?|bps|fc|base-?t)|b(?:/s)?|E)?(?![A-Za-z])"
)
_SPEED_UNIT = re.compile(r"\d ?[GM](?:b|fc)", re.IGNORECASE)
"""A mere letter may end a model's number, as in "3750G"."""
_PORTS = re.compile(
    rf"{_ALONE}(\d{{1,3}})(?:{_TIMES}(?=[\d/]+ ?G|Q?SFP|RJ)|[ -]?(?:ports?|port[ůy]|p)\b)", re.IGNORECASE
)
_FEWEST_SWITCH_PORTS = 8
_USUAL_CPUS = 2
_PERIODS = {
    "per month": _words(r"per month|monthly|měsíčn[ěí]|za měsíc|pcm\b|(?<=/)(?:month|mo\b|měs)"),
    "per year": _words(r"per (?:year|annum)|annual|yearly|ročn[ěí]|za rok|(?<=/)(?:year|yr\b|rok)"),
}


def described_kind(description: str, category: str, *, has_memory: bool) -> RowKind | None:
    """Return the kind of product that the description suggests; None if it gives no sign.

    ``category`` is the row's own, or the title above it. ``has_memory`` says that a cell of the row gives a memory.
    """
    text = description[:MOST_DESCRIPTION_LENGTH]
    if _ACCESSORY.search(_HEAD_END.split(text)[0]):
        return OTHER
    sizes = list(_SIZE.finditer(text))
    if _WINDOWS.search(text) and not sizes:
        return ProductKind.LICENCE
    if _BACKUP.search(f"{category} {text}") and not _SOFTWARE.search(text) and _capacity(text):
        return ProductKind.REPOSITORY
    if (_CORES.search(text) or described_cpus(text)) and (has_memory or _memory(text)):
        return ProductKind.SERVER
    if sizes:
        return _kind_of_storage(text, category)
    return _kind_of_network(text, category)


def described_cpus(description: str) -> str:
    if found := _CPUS.search(description[:MOST_DESCRIPTION_LENGTH]):
        return found[1]
    word = _CPU_COUNT_WORD.search(description[:MOST_DESCRIPTION_LENGTH])
    return _CPU_COUNTS[word[1].casefold()] if word else ""


def described_sizes(description: str, kind: ProductKind, cpus: int) -> dict[ListColumn, str]:
    """Return the sizes that the description suggests, by column; an empty text for one that it lacks.

    ``cpus`` is the number of a server's CPUs, or 0 if that is unknown.
    """
    text = description[:MOST_DESCRIPTION_LENGTH]
    match kind:
        case ProductKind.SERVER:
            return {ListColumn.CORES: _cores(text, cpus), ListColumn.MEMORY: _memory(text)}
        case ProductKind.SWITCH | ProductKind.FC_SWITCH:
            ports = _PORTS.search(text)
            speed = _speed(text[ports.start() :]) if ports else ""
            return {ListColumn.PORTS: ports[1] if ports else "", ListColumn.SPEED: speed or _speed(text)}
        case ProductKind.CIRCUIT:
            return {ListColumn.SPEED: _speed(text)}
        case ProductKind.LICENCE:
            return {ListColumn.CORES: _cores(text, 1)}
        case _:
            return {ListColumn.CAPACITY: _capacity(text)}


def certain_sizes(description: str, size: ProductSize) -> dict[ListColumn, list[str]]:
    """Return the texts that the description allows in each cell of a product of this ``size``, the likeliest first.

    A cell that differs from all of them contradicts the description. Without any text, nothing is certain.
    """
    text = description[:MOST_DESCRIPTION_LENGTH]
    has_one_size = len(_SIZE.findall(text)) == 1
    match size.kind:
        case ProductKind.SERVER:
            times = _CPUS_TIMES_CORES.search(text) or _CPUS_TIMES_MODEL.search(text)
            texts = {
                ListColumn.CORES: _certain_cores(text, size.sockets),
                ListColumn.CPUS: [times[1]] if times else [],
                ListColumn.MEMORY: [_named_memory(text)],
            }
        case ProductKind.SWITCH | ProductKind.FC_SWITCH:
            # Fewer ports are uplinks, whose speed says nothing about the others.
            ports = [found[1] for found in _PORTS.finditer(text) if int(found[1]) >= _FEWEST_SWITCH_PORTS]
            gives_speed = bool(ports) if _PORTS.search(text) else bool(_SPEED_UNIT.search(text))
            # The cell may count only the licensed ports, as in "24-port, 12 active".
            has_cells_number = re.search(rf"{_ALONE}{size.ports}(?![\d/]| ?G)", text)
            texts = {
                ListColumn.PORTS: [] if has_cells_number else ports,
                ListColumn.SPEED: _all_speeds(text) if gives_speed else [],
            }
        case ProductKind.CIRCUIT:
            texts = {ListColumn.SPEED: _all_speeds(text)}
        case ProductKind.LICENCE:
            texts = {ListColumn.CORES: _CORES.findall(text)}
        case ProductKind.DRIVE:
            texts = {ListColumn.CAPACITY: [_capacity(text)] if has_one_size else []}
        case _:
            texts = {ListColumn.CAPACITY: [_capacity(text)] if has_one_size and _USABLE.search(text) else []}
    return {column: list(filter(None, allowed)) for column, allowed in texts.items()}


def cores_of_cpus(cell: str, cpus: int) -> list[int]:
    """Return the total cores that a cell such as "2x Xeon 16C" allows; none if it names no cores."""
    text = cell[:MOST_DESCRIPTION_LENGTH]
    totals = [int(total) for total in _certain_cores(text, cpus)]
    # Beside the number of CPUs, cores are those of one, unless they are called a total.
    return totals if _TOTAL_CORES.search(text) else totals[:1]


def described_period(description: str) -> str:
    return next(
        (period for period, words in _PERIODS.items() if words.search(description[:MOST_DESCRIPTION_LENGTH])), ""
    )


def is_hard_disk(text: str) -> bool:
    return _HARD_DISK.search(text) is not None and not _FLASH.search(text)


def has_unclear_cores(description: str) -> bool:
    """Whether the described cores may be those of one CPU or of the whole server.

    A plain "Server 32 cores" is clear.
    """
    text = description[:MOST_DESCRIPTION_LENGTH]
    found = _CORES.search(text)
    if found is None or _TOTAL_CORES.search(text):
        return False
    return bool(_CPU_WORD.search(text)) or not _CORES_IN_PLURAL.search(found[0])


def describes_accessory(description: str, kind: ProductKind) -> bool:
    """Whether the description is clearly that of a part or a service for a product of this kind.

    A part that a server's description names does not count, since a server may list its own parts.
    """
    text = description[:MOST_DESCRIPTION_LENGTH]
    if kind in {ProductKind.CIRCUIT, ProductKind.LICENCE}:
        return False
    if _SERVICE.match(text):
        return True
    if kind is ProductKind.SERVER:
        return False
    head = _HEAD_END.split(text)[0]
    return bool(_PART.search(head)) or (kind is ProductKind.DRIVE and _is_memory_module(head))


def describes_drive(description: str) -> bool:
    text = description[:MOST_DESCRIPTION_LENGTH]
    has_several_drives = any(size["times"] for size in _SIZE.finditer(text))
    is_drive = bool(_DRIVE.search(text)) or is_hard_disk(text)
    return is_drive and not names_array(text) and not has_several_drives


def names_array(text: str) -> bool:
    return _ARRAY.search(text[:MOST_DESCRIPTION_LENGTH]) is not None


def names_fibre_channel_first(text: str) -> bool:
    """Whether the first protocol that the text names is Fibre Channel.

    Only the first counts, because such a switch also has an Ethernet port for its management. The word "SAN" counts
    only without any protocol, because a SAN may be iSCSI.
    """
    protocol = _PROTOCOL.search(text[:MOST_DESCRIPTION_LENGTH])
    return bool(protocol["fibre_channel"] if protocol else _FIBRE_CHANNEL.search(text[:MOST_DESCRIPTION_LENGTH]))


def names_ethernet_first(text: str) -> bool:
    protocol = _PROTOCOL.search(text[:MOST_DESCRIPTION_LENGTH])
    return protocol is not None and not protocol["fibre_channel"]


def _is_memory_module(text: str) -> bool:
    return bool(_named_memory(text)) and not _capacity(text)


def _kind_of_storage(text: str, category: str) -> RowKind | None:
    names_maker = family_named(text) is not ArrayFamily.OTHER
    if describes_drive(text):
        return ProductKind.DRIVE
    if _is_memory_module(text):
        return OTHER
    if _ARRAY.search(text) or names_maker or kind_named(category) is ProductKind.ARRAY:
        return ProductKind.ACTIVE_ACTIVE_ARRAY if _MIRRORED.search(text) else ProductKind.ARRAY
    return None


def _kind_of_network(text: str, category: str) -> RowKind | None:
    if _SOFTWARE.search(_HEAD_END.split(text)[0]) or _INTERNET.search(text):
        return OTHER
    ports = _PORTS.search(text)
    has_many_ports = ports is not None and int(ports[1]) >= _FEWEST_SWITCH_PORTS and bool(_speed(text))
    if _SWITCH.search(text) or has_many_ports:
        return ProductKind.FC_SWITCH if _FIBRE_CHANNEL.search(text) else ProductKind.SWITCH
    if _speed(text) and _CIRCUIT.search(f"{category} {text}"):
        # The design's Fibre Channel circuits would otherwise price its Ethernet routes, and the other way round.
        return OTHER if _FIBRE_CHANNEL.search(text) else ProductKind.CIRCUIT
    return None


def _cores(text: str, cpus: int) -> str:
    """Return the total cores that the text gives, or an empty text.

    Unless it states a total, its cores are taken as those of one CPU. ``cpus`` is 0 if their number is not known.
    """
    if total := _TOTAL_CORES.search(text):
        return "".join(total.groups(""))
    found = _CORES.search(text)
    if not cpus:
        cpus = _USUAL_CPUS if _CPU_WORD.search(text) else 1
    return str(int(found[1]) * cpus) if found else ""


def _certain_cores(text: str, cpus: int) -> list[str]:
    """Return the cores that a server with so many CPUs can have. Only some wordings say that they are of one CPU."""
    if both := _CPUS_TIMES_CORES.search(text):
        return [str(int(both[1]) * int(both[2]))]
    if _TOTAL_CORES.search(text):
        found = _CORES.search(text)
        of_all_cpus = [str(int(found[1]) * cpus)] if found else []
        return [_cores(text, cpus), *of_all_cpus]
    found = _CORES.search(text)
    if found is None or _UPPER_LIMIT.search(text[: found.start()]):
        return []
    if both := _CPUS_TIMES_MODEL.search(text):
        return [str(int(both[1]) * int(both[2]))]
    return [str(int(found[1]) * cpus), found[1]]


def _all_speeds(text: str) -> list[str]:
    """Return every speed that the text names. "10/25 GbE" gives two, since either may stand in a cell."""
    speeds: list[str] = []
    for found in _SPEED.finditer(text):
        figures = reversed(re.findall(_FIGURE, found[0]))
        speeds += [f"{figure} {found[2]}bit/s" for figure in figures]
    return speeds


def _named_memory(text: str) -> str:
    for size in _SIZE.finditer(text):
        if _is_memory(size) and not _UPPER_LIMIT.search(text[: size.start()]):
            return size[0]
    return ""


def _is_memory(size: re.Match[str]) -> bool:
    return bool(_IS_MEMORY.match(size.string, size.end()) or _MEMORY_FOLLOWS.search(size.string[: size.start()]))


def _memory(text: str) -> str:
    """Return the memory that the text gives: the size that is called RAM, or else the first that is not a disk's."""
    for size in _SIZE.finditer(text):
        may_be_memory = not size["times"] or _MODULE.fullmatch(size["size"])
        if may_be_memory and not _IS_DISK.match(text, size.end()):
            return _named_memory(text) or size[0]
    return _named_memory(text)


def _capacity(text: str) -> str:
    """Return the usable capacity that the text gives, or an empty text.

    A raw or an effective capacity, or the size of several drives, does not count.
    """
    plain = []
    for size in _SIZE.finditer(text):
        if size["times"] or _is_memory(size):
            continue
        clause_before = re.split(r"[;(/|]|, |B ", text[: size.start()])[-1]
        words_after = " ".join(re.split(r"[;/|\d]|, ", text[size.end() :])[0].split()[:3])
        nearby = words_after if _USABLE.search(words_after) or _NOT_USABLE.search(words_after) else clause_before
        if _USABLE.search(nearby):
            return size["size"]
        if not _NOT_USABLE.search(nearby):
            plain.append(size["size"])
    in_terabytes = [size for size in plain if "G" not in size]
    return next(iter(in_terabytes or plain), "")


def _speed(text: str) -> str:
    found = _SPEED.search(text)
    return f"{found[1]} {found[2]}bit/s" if found else ""
