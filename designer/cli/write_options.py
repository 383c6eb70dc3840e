"""The options ``--average-writes`` and ``--peak-writes``, which state how much all VMs write together."""

import re
from argparse import Namespace
from copy import replace
from functools import partial

from designer.base.quantities import COPY_RATE
from designer.base.texts import Message, msg, with_label
from designer.base.units import mib_per_second
from designer.cli.usage import Options, UsageError, number, shortened
from designer.editing.requirements.commands import SetWrites
from designer.editing.revision.revise import revise
from designer.model.project import Project
from designer.model.write_load import throughput_text, write_load

_MOST_MIB_S = 1_000_000
_MBIT_BY_UNIT = {"MB/s": 8, "GB/s": 8000, "Mbit/s": 1, "Gbit/s": 1000, "Mbps": 1, "Gbps": 1000}
_DECIMAL_UNITS = tuple((unit, mib_per_second(mbit)) for unit, mbit in _MBIT_BY_UNIT.items())
_WRITE_RATE = replace(COPY_RATE, units=(*COPY_RATE.units, *_DECIMAL_UNITS))


def add_write_options(options: Options) -> None:
    about_average = msg("average writes of all VMs together, in MiB/s; or write the unit, such as MB/s or Mbit/s")
    about_peak = msg("peak writes of all VMs together, in the same units")
    for name, about in (("--average-writes", about_average), ("--peak-writes", about_peak)):
        options.option(name, metavar="RATE", read=partial(_read_mib_s, name), about=about)


def with_stated_writes(project: Project, arguments: Namespace) -> Project:
    """Enter the rates as the Requirements page does. Raises ``DesignerError`` for a peak below the average."""
    for mib_s, is_peak in ((arguments.average_writes, False), (arguments.peak_writes, True)):
        if mib_s is None:
            continue
        for design in project.designs:
            # The edit of one variant reaches all others that have the same VMs.
            is_reached = project.design(design.id).vms != design.vms
            if not is_reached:
                project = revise(project, SetWrites(design.id, mib_s, is_peak), follows=False).project
    return project


def write_lines(project: Project, arguments: Namespace) -> list[Message]:
    """Return both rates if either was stated, since a peak that nobody has entered follows the average."""
    if arguments.average_writes is None and arguments.peak_writes is None:
        return []
    design = max(project.designs, key=lambda design: len(design.vms))
    writes = write_load(design).whole
    lines = []
    for title, mib_s in ((msg("Average writes"), writes.average_mib_s), (msg("Peak writes"), writes.peak_mib_s)):
        shown = throughput_text(mib_s) if design.vms else msg("applies to no variant")
        lines.append(with_label(title, shown))
    return lines


def _read_mib_s(option: str, text: str) -> float:
    # Units are otherwise read in any case, but Mb/s is an eighth of MB/s, and Mbps of MBps.
    spelled_out = re.sub(r"(?<=[MG])b(?!i)(?:ps)?", "bit", text).replace("Bps", "B/s")
    try:
        return number(option, 0, _MOST_MIB_S, _WRITE_RATE)(spelled_out)
    except UsageError:
        message = msg(
            "{option} must be a rate from 0 to {most}, such as 40, 40MB/s or 320Mbit/s, not “{text}”.",
            option=option,
            most=throughput_text(_MOST_MIB_S),
            text=shortened(text),
        )
        raise UsageError("usage-number", message) from None
