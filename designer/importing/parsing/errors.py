"""Import errors: one factory per message, each with a remedy."""

from difflib import get_close_matches

from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, sentences

MOST_MIB, MOST_UNPACKED_MIB = 128, 1024
MOST_ROWS, MOST_COLUMNS, MOST_CELLS = 100_000, 1000, 10_000_000
"""The limits of a text file or of one sheet."""
MOST_LEVELS = 100
"""The deepest nesting of shapes in a drawing, or of values in JSON."""

NOTHING_IN_SCOPE = "inventory-scope-empty"
MOST_COPIES = 10_000
"""The most VMs that the quantities of a file may add up to."""

_MOST_LISTED = 20


class InventoryUnreadable(DesignerError):
    """A file that is not an inventory this program can read."""


def damaged(name: str) -> InventoryUnreadable:
    """For a truncated or inconsistent file."""
    return InventoryUnreadable("inventory-damaged", msg("{name} is damaged. Export it again.", name=name))


def wrong_encoding(name: str, encoding: str) -> InventoryUnreadable:
    message = msg(
        "{name} cannot be read as “{encoding}”. Choose another encoding, such as utf-8, windows-1250 or windows-1252.",
        name=name,
        encoding=encoding,
    )
    return InventoryUnreadable("inventory-encoding", message)


def too_large(name: str) -> InventoryUnreadable:
    """For a file that exceeds the size limits, packed or unpacked."""
    message = msg(
        "{name} is too large for an inventory: the limit is {most} MiB, or {unpacked} MiB unpacked. Export a subset.",
        name=name,
        most=MOST_MIB,
        unpacked=MOST_UNPACKED_MIB,
    )
    return InventoryUnreadable("inventory-swollen", message)


def too_many_rows(name: str) -> InventoryUnreadable:
    message = msg(
        "{name} is too long for an inventory: a list or sheet may have {rows} rows and {cells} cells. Export a subset.",
        name=name,
        rows=MOST_ROWS,
        cells=MOST_CELLS,
    )
    return InventoryUnreadable("inventory-swollen", message)


def too_many_columns(name: str) -> InventoryUnreadable:
    message = msg(
        "{name} is too wide for an inventory: a list or sheet may have {columns} columns. Delete the unneeded ones.",
        name=name,
        columns=MOST_COLUMNS,
    )
    return InventoryUnreadable("inventory-swollen", message)


def too_deep(name: str) -> InventoryUnreadable:
    message = msg(
        "{name} is nested too deeply: the limit is {levels} levels. Flatten it and import it again.",
        name=name,
        levels=MOST_LEVELS,
    )
    return InventoryUnreadable("inventory-swollen", message)


def unknown_headings(name: str, heads: tuple[str, ...], known: tuple[str, ...]) -> InventoryUnreadable:
    """For a table in which no names and sizes were found; ``known`` lists the supported sources."""
    hint = msg(
        "As a list, it needs a column of names and one of memory, vCPUs or disk size, but its headings are {headings}. "
        "Assign them, as in --column “{first}=name”.",
        headings=heads[:_MOST_LISTED],
        first=heads[0],
    )
    return InventoryUnreadable("inventory-unknown", sentences(unknown(name, known).message, hint))


def no_sizes(name: str, names: str, others: tuple[str, ...], example: str) -> InventoryUnreadable:
    """For a list whose column of ``names`` was found, but no size among the ``others``; ``example`` assigns one."""
    message = msg(
        "{name} has names under “{names}”, but no column of memory, vCPUs or disk size among {headings}. Usage figures "
        "and counts are not sizes. Add such a column or assign one, as in --column “{example}”.",
        name=name,
        names=names,
        headings=others[:_MOST_LISTED],
        example=example,
    )
    return InventoryUnreadable("inventory-unknown", message)


def too_many_copies(name: str, column: str) -> InventoryUnreadable:
    message = msg(
        "The quantities under “{column}” in {name} add up to more than {most} VMs. If the column holds no quantities, "
        "leave it out with --column “{column}=ignore”.",
        name=name,
        column=column,
        most=MOST_COPIES,
    )
    return InventoryUnreadable("inventory-swollen", message)


def too_many_in_names(name: str, column: str) -> InventoryUnreadable:
    message = msg(
        "The names under “{column}” in {name} stand for more than {most} VMs. Correct them, or leave out some rows.",
        name=name,
        column=column,
        most=MOST_COPIES,
    )
    return InventoryUnreadable("inventory-swollen", message)


def too_many_files(name: str, most: int) -> InventoryUnreadable:
    message = msg(
        "The archive {name} holds more than {most} lists. Unpack it, and import the one that you need.",
        name=name,
        most=most,
    )
    return InventoryUnreadable("inventory-swollen", message)


def mixed_objects(name: str, number: int) -> InventoryUnreadable:
    message = msg(
        "In {name}, entry {number} has other properties than the first. Save the whole output of one command, "
        "as in Get-VM | Export-Csv vms.csv.",
        name=name,
        number=number,
    )
    return InventoryUnreadable("inventory-ambiguous", message)


def mixed_units(name: str, column: str) -> InventoryUnreadable:
    message = msg(
        "The column “{column}” in {name} names no unit, and some of its numbers look like GiB and others like MiB. "
        "Write the units into the cells, or choose one, as in --unit memory=GiB.",
        name=name,
        column=column,
    )
    return InventoryUnreadable("inventory-ambiguous", message)


def no_such_sheet(name: str, sheet: str, sheets: tuple[str, ...]) -> InventoryUnreadable:
    message = msg(
        "{name} has no sheet “{sheet}” (--sheet). Its sheets: {sheets}.", name=name, sheet=sheet, sheets=sheets or "–"
    )
    return InventoryUnreadable("inventory-choice", message)


def no_such_column(name: str, column: str, heads: tuple[str, ...]) -> InventoryUnreadable:
    message = msg(
        "{name} has no column “{column}” (--column). Its headings: {headings}.",
        name=name,
        column=column,
        headings=tuple(dict.fromkeys(heads))[:_MOST_LISTED] or "–",
    )
    return InventoryUnreadable("inventory-choice", message)


def no_such_heading(heading: str, heads: tuple[str, ...]) -> InventoryUnreadable:
    nearest = tuple(get_close_matches(heading, heads, _MOST_LISTED, 0)) or "–"
    message = msg("The VMs have no column “{column}”. The nearest headings: {known}.", column=heading, known=nearest)
    return InventoryUnreadable("inventory-choice", message)


def no_such_value(heading: str, value: str, values: list[str]) -> InventoryUnreadable:
    known = tuple(dict.fromkeys(filter(None, values)))[:_MOST_LISTED] or "–"
    message = msg(
        "No VM has “{value}” under “{column}”. Its values include {known}.", value=value, column=heading, known=known
    )
    return InventoryUnreadable("inventory-choice", message)


def nothing_in_scope() -> InventoryUnreadable:
    return InventoryUnreadable(NOTHING_IN_SCOPE, msg("No VM has the chosen values; choose more of them."))


def too_many_vms(count: int, most: int) -> InventoryUnreadable:
    message = msg(
        "{count} VMs are in scope, and a design takes at most {most}. Choose a cluster or another part of them "
        "(--cluster, --where).",
        count=count,
        most=most,
    )
    return InventoryUnreadable("inventory-swollen", message)


def no_such_row(name: str, row: str) -> InventoryUnreadable:
    return InventoryUnreadable("inventory-choice", msg("{name} has no row {row} (--row).", name=name, row=row))


def fixed_columns(name: str, product: str) -> InventoryUnreadable:
    """For choices of columns, units or sheets in a file that is no plain list."""
    message = msg(
        "{name} is an export from {product}, to which --column, --unit, --sheet, --row and --state do not apply. To "
        "read a table as a plain list, add --kind hyperv.",
        name=name,
        product=product,
    )
    return InventoryUnreadable("inventory-choice", message)


def protected(name: str) -> InventoryUnreadable:
    message = msg(
        "{name} is protected by a password or a sensitivity label. Save it without protection and import that.",
        name=name,
    )
    return InventoryUnreadable("inventory-protected", message)


def outdated(name: str, suffix: str) -> InventoryUnreadable:
    """For a file of Office before 2007 or Visio before 2013; ``suffix`` is the format to convert it to."""
    message = msg("{name} is in a legacy Office format. Save it as {suffix} and import that.", name=name, suffix=suffix)
    return InventoryUnreadable("inventory-outdated", message)


def unknown(name: str, known: tuple[str, ...]) -> InventoryUnreadable:
    """For a file that no reader recognises; ``known`` lists the supported sources."""
    message = msg("{name} is not in a recognised inventory format. Supported sources: {known}.", name=name, known=known)
    return InventoryUnreadable("inventory-unknown", message)


def wrong_format(name: str, product: str) -> InventoryUnreadable:
    """For a file that is not in the format that the user specified."""
    message = msg(
        "{name} is not an export from {product}. Use automatic format detection or choose another format.",
        name=name,
        product=product,
    )
    return InventoryUnreadable("inventory-kind", message)


def missing_column(name: str, product: str, column: str) -> InventoryUnreadable:
    """For a table without a required column."""
    message = msg(
        "{name} looks like an export from {product} but has no column “{column}”. Export it again with all columns.",
        name=name,
        product=product,
        column=column,
    )
    return InventoryUnreadable("inventory-column", message)


def contradictory(name: str, reason: Message) -> InventoryUnreadable:
    """For a diagram exported by this program whose shape data was edited inconsistently."""
    message = msg("The shape data in {name} is inconsistent: {reason}", name=name, reason=reason)
    return InventoryUnreadable("inventory-contradictory", message)


def empty(name: str) -> InventoryUnreadable:
    message = msg("{name} contains no hosts or VMs to import.", name=name)
    return InventoryUnreadable("inventory-empty", message)


def unmatched(pattern: str) -> InventoryUnreadable:
    """For a site pattern that matches no host."""
    message = msg("“{pattern}” does not match the name, site, cluster or datacenter of any host.", pattern=pattern)
    return InventoryUnreadable("inventory-pattern", message)
