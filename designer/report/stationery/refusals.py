"""Why a PDF cannot be the firm's stationery."""

from designer.base.errors import ReportFailed
from designer.base.texts import Message, msg

MOST_PAGES = 20


def damaged(name: Message | str) -> ReportFailed:
    text = msg("The file {name} is damaged or is not a PDF. Save it as PDF again.", name=name)
    return ReportFailed("stationery-damaged", text)


def encrypted(name: Message | str) -> ReportFailed:
    text = msg("The file {name} is encrypted. Save it without a password or restrictions.", name=name)
    return ReportFailed("stationery-encrypted", text)


def too_many_pages(name: Message | str) -> ReportFailed:
    text = msg(
        "The file {name} has more than {most} pages. Save only the pages that you need.", name=name, most=MOST_PAGES
    )
    return ReportFailed("stationery-too-long", text)


def too_small(name: Message | str) -> ReportFailed:
    text = msg("A page of {name} is less than 25\u00a0mm wide or high.", name=name)
    return ReportFailed("stationery-too-small", text)


def not_portrait(name: Message | str) -> ReportFailed:
    text = msg("A cover or letterhead must be in portrait, from A5 to A3. The first page of {name} is not.", name=name)
    return ReportFailed("stationery-not-portrait", text)


def needs_too_much_memory(name: Message | str, most_mib: int) -> ReportFailed:
    text = msg(
        "The file {name} is too complex: drawing it needs more than {most}\u00a0MiB of memory. "
        "Save it as PDF again with simpler graphics.",
        name=name,
        most=most_mib,
    )
    return ReportFailed("stationery-too-complex", text)


def takes_too_long(name: Message | str, most_seconds: float) -> ReportFailed:
    text = msg(
        "The file {name} is too complex: drawing it takes more than {most}\u00a0s. "
        "Save it as PDF again with simpler graphics or fewer pages.",
        name=name,
        most=most_seconds,
    )
    return ReportFailed("stationery-too-complex", text)


def worker_stopped(name: Message | str) -> ReportFailed:
    text = msg(
        "The background process could not finish drawing {name}. "
        "Close other programs to free memory, or save the file as PDF again.",
        name=name,
    )
    return ReportFailed("stationery-worker-stopped", text)
