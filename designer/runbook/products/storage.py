"""Array commands by replication product. The script displays them but never runs them.

Device groups, mirrors and replication groups are assumed to be named after the consistency group or the LUN.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from copy import replace
from operator import is_

from msgspec import Struct

from designer.base.memoize import memoize
from designer.base.texts import Message, as_message, msg, sentences
from designer.infrastructure.storage.lookup import kind_of
from designer.model.array import LunPair, PairState, ReplicationMode
from designer.model.defaults.names import unique_names
from designer.model.design import Design
from designer.model.products import product_for, product_of, words_of
from designer.runbook.cmdlets import MOST_LINES, for_each
from designer.runbook.dialect import Dialect
from designer.runbook.products.vendor_commands import ArrayCommands, Instruction, commands_of, filled
from designer.runbook.quoting import comment, is_plain, quoted
from designer.runbook.steps import ANY_NODE, RunbookCommand
from designer.runbook.tools import TOOLS, ReplicationTool


class Mirrors(Struct, frozen=True):
    """Pairs that are managed as a unit: a consistency group or a single pair.

    ``here`` is the array that receives the commands, whose copy is or will be writable; ``there`` holds the other copy.
    """

    tool: ReplicationTool
    name: str
    is_group: bool
    is_async: bool
    here: str
    there: str
    product_id: str = ""
    is_destination: bool = False
    """Whether ``here`` holds the copy that the design does not write to."""
    copy_name: str = ""

    @property
    def replication_group(self) -> str:
        """The name of the Storage Replica group on ``here``."""
        return (self.copy_name or copy_of(self.name)) if self.is_destination else self.name


_NAMES = msg("The commands assume that the pairs on the arrays are named after their LUNs or consistency groups.")
_PLACEHOLDERS = {
    "<SP of ": msg("Replace <SP of …> with the address of a storage processor of the named array."),
    **dict.fromkeys(
        ("<ADDRESS-of-", "<NAME-of-", "<SVM-of-", "<VOLUME>"),
        msg("Enter each command as one line in the array's own console, and replace each <…> with its value."),
    ),
    "<NAME>": msg("Repeat the commands for each name that is listed as <NAME>."),
    "<IMAGE-UID on ": msg("Replace <IMAGE-UID on …> with the UID that the list shows for the image on that array."),
}


class StorageCommands(Struct, frozen=True):
    """Commands by product, the names of the mirrors for which none is known, and the vendor's checklist items."""

    commands: tuple[RunbookCommand, ...]
    unsaid: tuple[str, ...]
    points: tuple[Message, ...] = ()
    """Checklist items for mirrors that must be handled in the product's own console."""

    @property
    def notes(self) -> tuple[Message, ...]:
        """The commands' assumptions and the explanations of their placeholders."""
        text = "\n".join(command.text for command in self.commands)
        placeholders = dict.fromkeys(about for mark, about in _PLACEHOLDERS.items() if mark in text)
        return (_NAMES, *placeholders) if "naviseccli -h " in text else tuple(placeholders)


def mirrors_of(design: Design, lun_ids: Iterable[str], asked: Mapping[str, str] | None = None) -> tuple[Mirrors, ...]:
    """Group the replicated LUNs into distinct units of management, in order.

    ``asked`` maps a LUN to the array that receives the commands; the default is the initially writable array.
    """
    mirrors = {}
    for lun in (design.lun(lun_id) for lun_id in lun_ids):
        if lun.r2 is not None:
            group = lun.consistency_group
            here = (asked or {}).get(lun.id, lun.writable_array)
            there = lun.other_store(here)
            mirrors[group or lun.id] = Mirrors(
                tool_of(design, lun),
                lun.name if group is None else design.name_of(group),
                is_group=group is not None,
                is_async=lun.mode is ReplicationMode.ASYNC,
                here=design.name_of(here),
                there=design.name_of(there),
                product_id=product_of(design, lun).id,
                is_destination=here != lun.writable_array,
                copy_name=copy_names(design)[group or lun.id],
            )
    return tuple(mirrors.values())


def tool_of(design: Design, lun: LunPair) -> ReplicationTool:
    """Return the command set that fits the arrays of both copies."""
    if not (kind := kind_of(design, lun)).has_arrays:
        return ReplicationTool.STORAGE_REPLICA if kind.replicates_by_nodes else ReplicationTool.OTHER
    ids = {product_for(lun.technology, design.array(copy.array).family).id for copy in lun.copies}
    return TOOLS.get(ids.pop(), ReplicationTool.OTHER) if len(ids) == 1 else ReplicationTool.OTHER


def consoles_of(mirrors: Iterable[Mirrors]) -> Message | None:
    """Name the arrays of the mirrors that are managed in their own console; None if there is no such mirror."""
    names = tuple(
        dict.fromkeys(mirror.here for mirror in mirrors if mirror.tool is not ReplicationTool.STORAGE_REPLICA)
    )
    return as_message(names) if names else None


def in_sync(design: Design, luns: Iterable[LunPair]) -> Message:
    """Say, in each product's words, that the copies of these volumes are as current as their mode allows."""
    has_local = any(design.lun(key).r2 is None for vm in design.vms for key in vm.luns)
    protected = (lun for lun in luns if kind_of(design, lun).is_protected)
    kinds = dict.fromkeys((words_of(design, lun), lun.mode is ReplicationMode.ASYNC) for lun in protected)
    texts = []
    for words, is_async in kinds:
        if words.states:
            state = words.state(PairState.CONSISTENT if is_async else PairState.SYNCHRONIZED)
            every = msg("Every volume is in the state “{state}”.", state=state)
            texts.append(msg("Every replicated volume is in the state “{state}”.", state=state) if has_local else every)
        elif is_async:
            texts.append(msg("Every asynchronous pair is Consistent."))
        else:
            is_mixed = (words, True) in kinds
            texts.append(
                msg("Every synchronous pair is Synchronized.") if is_mixed else msg("Every pair is Synchronized.")
            )
    return sentences(*dict.fromkeys(texts))


def is_updated(design: Design, lun: LunPair, state: PairState) -> bool:
    """Whether :func:`catch_up` ends in R1 Updated, which only a failback turns into Synchronized (S30)."""
    return state is PairState.FAILED_OVER and tool_of(design, lun) is ReplicationTool.SRDF


def show(mirrors: Iterable[Mirrors], dialect: Dialect) -> StorageCommands:
    """Query the pair states."""
    return _build_commands(
        mirrors,
        dialect,
        srdf=_SRDF_QUERY,
        mirrorview=lambda mirror: _list(mirror, mirror.here),
        replica=lambda mirror: (
            f"Get-SRGroup -Name {quoted(mirror.replication_group)} | "
            "Select-Object Name, ReplicationStatus, LastInSyncTime"
        ),
        listed=lambda known: known.show or CHECK_STATE,
    )


def show_direction(mirrors: Iterable[Mirrors], dialect: Dialect) -> StorageCommands:
    """Query the replication direction as both arrays see it."""
    return _build_commands(
        mirrors,
        dialect,
        srdf=_SRDF_QUERY,
        mirrorview=lambda mirror: f"{_list(mirror, mirror.here)}\n{_list(mirror, mirror.there)}",
        replica=lambda _: "Get-SRPartnership",
        listed=lambda known: known.show or CHECK_STATE,
    )


def right_direction(mirrors: Iterable[Mirrors]) -> tuple[Message, ...]:
    """Return the output expected from :func:`show_direction` if a resync will preserve the writable copy."""
    directions = {(mirror.tool, mirror.here, mirror.there): None for mirror in mirrors}
    return tuple(_DIRECTIONS[tool](here, there) for tool, here, there in directions)


def take_over(mirrors: Iterable[Mirrors], dialect: Dialect, cluster: str) -> StorageCommands:
    """Force a failover: make the local copy writable while the other array is unreachable."""
    return _build_commands(
        mirrors,
        dialect,
        srdf=msg("force an SRDF failover, which makes this copy writable (SRDF Family CLI User Guide)."),
        mirrorview=msg("force the promotion of the secondary image (Unisphere help for MirrorView)."),
        replica=lambda mirror: reverse_replica(mirror, cluster, home=not mirror.is_destination),
        listed=lambda _: msg(
            "on the other array, unmap these volumes from all hosts until they are in sync again; if you cannot reach "
            "it, keep its host ports disabled on the switches. Then force them online on this array alone, as the "
            "vendor's guide describes."
        ),
    )


def catch_up(mirrors: Iterable[Mirrors], dialect: Dialect, state: PairState) -> StorageCommands:
    """Resume replication of pairs in ``state``, from the writable side."""
    update = msg("start an SRDF update of R1, while the hosts keep using R2 (SRDF Family CLI User Guide).")
    resume = msg("resume SRDF replication from this copy (SRDF Family CLI User Guide).")
    return _build_commands(
        mirrors,
        dialect,
        srdf=update if state is PairState.FAILED_OVER else resume,
        mirrorview=lambda mirror: _change(mirror, "sync", image_on=mirror.there),
        replica=lambda mirror: f"Sync-SRGroup -Name {quoted(mirror.replication_group)}",
        listed=lambda known: (
            known.resume or msg("resume replication from this array, as the vendor's guide describes.")
        ),
    )


def fail_back(mirrors: Iterable[Mirrors], dialect: Dialect, cluster: str) -> StorageCommands:
    """Make the original copies writable again, once they have caught up and nothing uses the other copies."""
    return _build_commands(
        mirrors,
        dialect,
        srdf=msg("run an SRDF failback, which makes R1 writable again (SRDF Family CLI User Guide)."),
        mirrorview=lambda mirror: _change(mirror, "promote", image_on=mirror.here),
        replica=lambda mirror: reverse_replica(mirror, cluster, home=True),
        listed=lambda _: msg("make this array the source again, as the vendor's guide describes."),
    )


def reverse_replica(one: Mirrors, cluster: str, *, home: bool = False) -> str:
    """Reverse a partnership, away from its original source or back ``home``.

    In a stretched cluster, the cluster name serves as both computer names.
    """
    name, groups = quoted(cluster), (one.copy_name or copy_of(one.name), one.name)
    source, target = map(quoted, reversed(groups) if home else groups)
    return (
        f"Set-SRPartnership -NewSourceComputerName {name} -SourceRGName {source} "
        f"-DestinationComputerName {name} -DestinationRGName {target}"
    )


def copy_of(name: str) -> str:
    """Return the preferred name of a destination volume or replication group."""
    return f"{name} copy"


@memoize(same=is_)
def copy_names(design: Design) -> dict[str, str]:
    """Return the name of the destination, by the id of each LUN and consistency group."""
    names = {key: design.name_of(key) for lun in design.luns for key in (lun.id, lun.consistency_group) if key}
    stems = dict.fromkeys(names.values())
    copies = dict(zip(stems, unique_names(map(copy_of, stems), stems), strict=True))
    return {key: copies[name] for key, name in names.items()}


def _mirrorview_direction(here: str, there: str) -> Message:
    return msg(
        "The output from {here} shows “Remote Mirror Status: Mirrored”, and the output from {there} shows “Secondary "
        "Copy”.",
        here=here,
        there=there,
    )


def _srdf_direction(here: str, there: str) -> Message:
    return msg("The query shows the devices on {here} as RW and those on {there} as WD.", here=here, there=there)


def _generic_direction(here: str, there: str) -> Message:
    return msg("The copy on {here} is the source and the copy on {there} is the destination.", here=here, there=there)


_DIRECTIONS: dict[ReplicationTool, Callable[[str, str], Message]] = {
    ReplicationTool.MIRRORVIEW: _mirrorview_direction,
    ReplicationTool.SRDF: _srdf_direction,
    ReplicationTool.STORAGE_REPLICA: _generic_direction,
    ReplicationTool.OTHER: _generic_direction,
}


_ANY = "{name}"
_Line = Callable[[Mirrors], str]
_Template = Callable[[ArrayCommands], Instruction | Message | None]
_SOURCES = {ReplicationTool.MIRRORVIEW: ("S170",), ReplicationTool.STORAGE_REPLICA: ("S56", "S60")}
_RUNS_ON = {
    ReplicationTool.MIRRORVIEW: msg("a host with Navisphere Secure CLI"),
    ReplicationTool.STORAGE_REPLICA: ANY_NODE,
}
_BY_GUIDE = msg("carry out this step in the array's console, as the vendor's guide describes.")
CHECK_STATE = msg("check the state of the pairs in the array's console.")
_SRDF_QUERY = msg("query the state of the SRDF pairs, in Unisphere or Solutions Enabler.")


def _build_commands(
    mirrors: Iterable[Mirrors],
    dialect: Dialect,
    *,
    srdf: Message,
    mirrorview: _Line | Message,
    replica: _Line,
    listed: _Template,
) -> StorageCommands:
    """Build one command per product, with one line per mirror, or loops for many.

    A message stands for a command that no vendor's document at hand shows; it becomes one checklist item per array.
    """
    known: dict[ReplicationTool, _Line | Message] = {ReplicationTool.SRDF: srdf, ReplicationTool.MIRRORVIEW: mirrorview}
    if dialect is Dialect.W2016:
        known[ReplicationTool.STORAGE_REPLICA] = replica
    typed: dict[tuple[ReplicationTool, _Line], list[Mirrors]] = {}
    worded: dict[tuple[str, Message], list[str]] = {}
    others = []
    for mirror in mirrors:
        action = known.get(mirror.tool)
        if isinstance(action, Message):
            worded.setdefault((mirror.here, action), []).append(mirror.name)
        elif action is not None and all(is_plain(name) for name in (mirror.name, mirror.here, mirror.there)):
            typed.setdefault((mirror.tool, action), []).append(mirror)
        else:
            others.append(mirror)
    commands = (
        RunbookCommand(
            "\n".join(dict.fromkeys(_lines(own, line))), _SOURCES[tool], by_hand=True, runs_on=_RUNS_ON[tool]
        )
        for (tool, line), own in typed.items()
    )
    items = (_item(names, array, action) for (array, action), names in worded.items())
    rest = from_table(others, listed)
    return StorageCommands((*commands, *rest.commands), rest.unsaid, (*items, *rest.points))


def _lines(mirrors: list[Mirrors], line: _Line) -> Iterator[str]:
    """Yield the lines of the mirrors; with many, one loop for those whose lines differ only in the name."""
    alike: dict[str, list[str]] = {}
    first: dict[str, Mirrors] = {}
    for mirror in mirrors:
        body = line(replace(mirror, name=_ANY)).replace(quoted(_ANY), "$_")
        if len(mirrors) > MOST_LINES and "$_" in body and _ANY not in body:
            alike.setdefault(body, []).append(mirror.name)
            first.setdefault(body, mirror)
        else:
            yield line(mirror)
    for body, names in alike.items():
        if "<IMAGE-UID" in body:  # each mirror has its own, so the command is given once and not looped
            yield f"{_name_list(names)}\n{line(replace(first[body], name='<NAME>'))}"
        else:
            yield for_each(names, body.replace("\n", "; "))


def _name_list(names: Iterable[str]) -> str:
    return comment(f"<NAME> = {', '.join(names)}")


def from_table(mirrors: Iterable[Mirrors], instruction_of: _Template) -> StorageCommands:
    """Fill in the chosen instruction of each mirror's product."""
    return instructed((mirror, instruction_of(commands_of(mirror.product_id))) for mirror in mirrors)


def instructed(instructions: Iterable[tuple[Mirrors, Instruction | Message | None]]) -> StorageCommands:
    """Fill in each mirror's instruction, with one command for those that share it and their arrays.

    A message says in words what to do where no instruction is known.
    """
    alike: dict[tuple[Instruction, str, str], list[str]] = {}
    worded: dict[tuple[str, Message], list[str]] = {}
    for mirror, chosen in instructions:
        if isinstance(chosen, Instruction) and all(map(is_plain, (mirror.name, mirror.here, mirror.there))):
            alike.setdefault((chosen, mirror.here, mirror.there), []).append(mirror.name)
        else:
            worded.setdefault((mirror.here, chosen if isinstance(chosen, Message) else _BY_GUIDE), []).append(
                mirror.name
            )
    commands = (_command(it, here, there, units) for (it, here, there), units in alike.items() if it.command)
    points = dict.fromkeys(point for instruction, _, _ in alike for point in instruction.points)
    items = (_item(names, array, action) for (array, action), names in worded.items())
    return StorageCommands(
        tuple(commands), tuple(name for names in worded.values() for name in names), (*points, *items)
    )


def _item(names: list[str], array: str, action: Message) -> Message:
    return msg("{names}, on {array}: {action}", names=", ".join(names), array=array, action=action)


def _command(instruction: Instruction, here: str, there: str, units: list[str]) -> RunbookCommand:
    """Fill in a vendor's command for each unit.

    An array's console has no loops: for many units, the commands are given once, below the list of names.
    """
    is_many = len(units) > MOST_LINES and "{name}" in instruction.command
    texts = (
        filled(instruction.command, name=unit, here=here, there=there) for unit in (["<NAME>"] if is_many else units)
    )
    text = "\n".join((*([_name_list(units)] if is_many else []), *dict.fromkeys(texts)))
    return RunbookCommand(text, instruction.references, by_hand=True, runs_on=instruction.on.named(here, there))


def _list(mirror: Mirrors, array: str) -> str:
    """List the mirror as one array sees it."""
    return f"{_navi(mirror, array)} {'-listgroups' if mirror.is_group else '-list'} -name {quoted(mirror.name)}"


def _change(mirror: Mirrors, verb: str, *, image_on: str) -> str:
    """Build a command for the writable side's array that acts on the image on ``image_on``.

    ``-o`` is omitted, so the CLI asks for confirmation.
    """
    if mirror.is_group:
        return f"{_navi(mirror, mirror.here)} -{verb}group -name {quoted(mirror.name)}"
    image = quoted(f"<IMAGE-UID on {image_on}>")
    return f"{_navi(mirror, mirror.here)} -{verb}image -name {quoted(mirror.name)} -imageuid {image}"


def _navi(mirror: Mirrors, array: str) -> str:
    """Return the Navisphere Secure CLI prefix, with a placeholder for the storage processor's address."""
    return f"naviseccli -h {quoted(f'<SP of {array}>')} mirror {'-async' if mirror.is_async else '-sync'}"
