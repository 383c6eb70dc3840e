"""The volume layout: how each LUN is formatted, mounted and owned.

The document has ``*`` for the name in a path, since whole paths would leave the other columns too little room. A design
with a LUN for each VM would fill pages, so a long table also has "its VM's node" for an owner. If its rows then agree
in all but the name, one row stands for every volume.
"""

from copy import replace

from designer.base.texts import Message, msg, sentences
from designer.infrastructure.storage.capacity.logs import logs_by_volume, raw_logs
from designer.infrastructure.storage.lookup import kind_of, pool_of
from designer.infrastructure.storage.volumes import planned_owners
from designer.infrastructure.two_clusters.clusters import is_plain_host
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.unknowns import UNKNOWN
from designer.report.appendices import LONG_ROWS
from designer.report.column_table import TableBuilder
from designer.report.content import Align, Cell, Table, Text
lazy from designer.runbook.provisioning.prerequisites import THIN_LUNS

_GIB_PER_UNIT_KIB = 4096
"""NTFS has at most 2³² allocation units, so each KiB of the unit allows 4 TiB."""
_LEAST_UNIT_KIB = 4


def volume_layout(design: Design) -> Table:
    """Return the layout as the document prints it, shortened if it is long."""
    is_long = len(design.luns) > LONG_ROWS
    note = layout_note(design, is_printed=True)
    table = layout_columns(design, is_printed=True).build(msg("Volume layout"), note, name="volume-layout")
    settings = {row[1:] for row in table.rows if isinstance(row, tuple)}
    if is_long and len(settings) == 1:
        return replace(table, rows=((Cell(msg("Every volume"), strong=True), *settings.pop()),))
    return table


def layout_columns(design: Design, *, is_printed: bool = False) -> TableBuilder[LunPair]:
    """Begin a table of the volumes. File systems and allocation units are those with which the runbook formats them."""
    is_long = is_printed and len(design.luns) > LONG_ROWS
    logs = logs_by_volume(design)
    unformatted = raw_logs(design)
    hosts = _hosts(design)
    disk = msg("a drive of the host") if is_plain_host(design) else msg("cluster disk")

    table = TableBuilder(design.luns)
    table.add(msg("Volume"), lambda lun: Cell(lun.name, strong=True), share=2)
    table.add(msg("Size"), _size_text, Align.RIGHT)
    table.add(msg("File system"), lambda lun: "RAW" if lun.id in unformatted else _file_system(design, lun))
    table.add(msg("Allocation unit"), lambda lun: "–" if lun.id in unformatted else _unit(design, lun), Align.RIGHT)
    table.add(msg("Path"), lambda lun: _csv_path(lun, is_printed=is_printed) if lun.csv else disk)
    table.add(msg("Owner"), lambda lun: _owner(design, lun, hosts.get(lun.id), is_long=is_long), share=2)
    if logs:
        table.add(msg("Log volumes"), lambda lun: ", ".join(map(design.name_of, logs.get(lun.id, ()))) or "–")
    return table


def layout_note(design: Design, *, is_printed: bool = False) -> Message:
    has_folders = any(lun.csv for lun in design.luns)
    notes = [msg("The allocation unit is Windows' default; the storage vendor's guide may ask for another.")]
    if design.has_thin_volumes:
        notes.append(THIN_LUNS)
    if has_folders:
        notes.append(
            msg("Where Windows calls a volume's folder Volume1, Volume2 and so on, rename it before creating VMs.")
        )
    if raw_logs(design):
        notes.append(msg("The log volumes stay unformatted (RAW) for Storage Replica's Enhanced Log."))
    if has_folders and is_printed:
        notes.append(msg("* is the volume's name."))
    return sentences(*notes)


def _hosts(design: Design) -> dict[str, str]:
    """Return the owning node by LUN: the one that the runbook chooses, or for a cluster disk that of its first VM."""
    hosts: dict[str, str] = {}
    for vm in design.vms:
        for lun_id in vm.luns:
            if not design.lun(lun_id).csv:
                hosts.setdefault(lun_id, vm.node)
    return hosts | {lun_id: node.id for lun_id, node in planned_owners(design).items()}


def _csv_path(lun: LunPair, *, is_printed: bool) -> str:
    folder = "*" if is_printed else lun.name
    return f"C:\\ClusterStorage\\{folder}"


def _file_system(design: Design, lun: LunPair) -> str:
    return "NTFS" if pool_of(design, lun) is None else "ReFS"


def _unit(design: Design, lun: LunPair) -> Message:
    is_pooled = pool_of(design, lun) is not None
    unit = _LEAST_UNIT_KIB
    while not is_pooled and lun.r1.size_gib >= unit * _GIB_PER_UNIT_KIB:
        unit *= 2
    return msg("{value}\u00a0KiB", value=unit)


def _owner(design: Design, lun: LunPair, host: str | None, *, is_long: bool) -> Text:
    """A cluster disk follows its VM; a CSV that the runbook does not place has any owner at its site."""
    if host is not None:
        return msg("its VM's server") if is_long and not lun.csv else design.name_of(host)
    site = kind_of(design, lun).owner_site(design, lun)
    if site is None or all(node.site == site for node in design.nodes):
        return msg("any server")
    return msg("any server at {site}", site=design.name_of(site))


def _size_text(lun: LunPair) -> Message:
    return UNKNOWN if lun.is_size_unknown else msg("{value}\u00a0GiB", value=lun.r1.size_gib)
