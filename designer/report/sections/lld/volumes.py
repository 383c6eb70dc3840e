"""The volume layout: how each LUN is formatted, mounted and owned.

A design with a LUN for each VM would fill pages. A long table therefore has ``*`` for the name in a path, and "its VM's
node" for an owner. If its rows then agree in all but the name, one row stands for every volume.
"""

from designer.base.texts import Message, msg, sentences
from designer.infrastructure.storage.capacity.logs import logs_by_volume, raw_logs
from designer.infrastructure.storage.lookup import kind_of, pool_of
from designer.infrastructure.storage.volumes import planned_owners
from designer.model.array import LunPair
from designer.model.design import Design
from designer.report.appendices import LONG_ROWS
from designer.report.content import Align, Cell, Column, Table, Text
from designer.runbook.steps import is_plain_host

_GIB_PER_UNIT_KIB = 4096
"""NTFS has at most 2³² allocation units, so each KiB of the unit allows 4 TiB."""
_LEAST_UNIT_KIB = 4
_POINTS_A_CHARACTER = 5.5
_WIDEST_PATH = 165.0


def volume_layout(design: Design, *, compact: bool = True) -> Table:
    """File systems and allocation units are those with which the runbook formats the volumes."""
    logs = logs_by_volume(design)
    unformatted = raw_logs(design)
    hosts = _hosts(design)
    is_long = compact and len(design.luns) > LONG_ROWS
    disk = msg("a drive of the host") if is_plain_host(design) else msg("cluster disk")

    rows: list[tuple[Cell | Text, ...]] = []
    for lun in design.luns:
        size = msg("{value}\u00a0GiB", value=lun.r1.size_gib)
        file_system, allocation_unit = ("RAW", "–") if lun.id in unformatted else _format(design, lun)
        path = _csv_path(lun, is_long=is_long) if lun.csv else disk
        owner = _owner(design, lun, hosts.get(lun.id), is_long=is_long)
        row: tuple[Cell | Text, ...] = (Cell(lun.name, strong=True), size, file_system, allocation_unit, path, owner)
        if logs:
            log_names = ", ".join(map(design.name_of, logs.get(lun.id, ())))
            row += (log_names or "–",)
        rows.append(row)
    if is_long and len({row[1:] for row in rows}) == 1:
        rows = [(Cell(msg("Every volume"), strong=True), *rows[0][1:])]

    note = _note(design, has_raw_logs=bool(unformatted), is_long=is_long)
    columns = _columns(with_logs=bool(logs), path_width=0.0 if is_long else _path_width(design))
    return Table(msg("Volume layout"), columns, tuple(rows), note, name="volume-layout")


def _path_width(design: Design) -> float:
    """Estimate the points that keep a path on one line. It has no space, so it would break inside the name."""
    longest = max((len(_csv_path(lun, is_long=False)) for lun in design.luns if lun.csv), default=0)
    return min(longest * _POINTS_A_CHARACTER, _WIDEST_PATH)


def _hosts(design: Design) -> dict[str, str]:
    """Return the owning node by LUN: the one that the runbook chooses, or for a cluster disk that of its first VM."""
    hosts: dict[str, str] = {}
    for vm in design.vms:
        for lun_id in vm.luns:
            if not design.lun(lun_id).csv:
                hosts.setdefault(lun_id, vm.node)
    return hosts | {lun_id: node.id for lun_id, node in planned_owners(design).items()}


def _columns(*, with_logs: bool, path_width: float) -> tuple[Column, ...]:
    columns = [
        Column(msg("Volume"), share=2),
        Column(msg("Size"), Align.RIGHT),
        Column(msg("File system")),
        Column(msg("Allocation unit"), Align.RIGHT),
        Column(msg("Path"), least=path_width),
        Column(msg("Owner"), share=2),
    ]
    if with_logs:
        columns.append(Column(msg("Log volumes")))
    return tuple(columns)


def _note(design: Design, *, has_raw_logs: bool, is_long: bool) -> Message:
    has_folders = any(lun.csv for lun in design.luns)
    notes = [msg("The allocation unit is Windows' default; the storage vendor's guide may ask for another.")]
    if has_folders:
        notes.append(
            msg("Where Windows calls a volume's folder Volume1, Volume2 and so on, rename it before creating VMs.")
        )
    if has_raw_logs:
        notes.append(msg("The log volumes stay unformatted (RAW) for Storage Replica's Enhanced Log."))
    if has_folders and is_long:
        notes.append(msg("* is the volume's name."))
    return sentences(*notes)


def _csv_path(lun: LunPair, *, is_long: bool) -> str:
    folder = "*" if is_long else lun.name
    return f"C:\\ClusterStorage\\{folder}"


def _format(design: Design, lun: LunPair) -> tuple[Text, Text]:
    is_pooled = pool_of(design, lun) is not None
    unit = _LEAST_UNIT_KIB
    while not is_pooled and lun.r1.size_gib >= unit * _GIB_PER_UNIT_KIB:
        unit *= 2
    return "ReFS" if is_pooled else "NTFS", msg("{value}\u00a0KiB", value=unit)


def _owner(design: Design, lun: LunPair, host: str | None, *, is_long: bool) -> Text:
    """A cluster disk follows its VM; a CSV that the runbook does not place has any owner at its site."""
    if host is not None:
        return msg("its VM's node") if is_long and not lun.csv else design.name_of(host)
    site = kind_of(design, lun).owner_site(design, lun)
    if site is None or all(node.site == site for node in design.nodes):
        return msg("any node")
    return msg("any node at {site}", site=design.name_of(site))
