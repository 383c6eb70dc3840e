"""Read a VM's power state as tools and English, Czech or German lists write it."""

import re
from collections.abc import Iterable
from enum import Enum

from designer.importing.parsing.table import is_blank, plain_head

_ABOUT_POWER = re.compile(
    r"^(on|an|ein|aus|up)$|power|off|online|running|started|stop|down|halt|deallocated|suspended|saved|paused"
    r"|pnut|spusten|zastaven|bezi|gestartet|lauft|ausgefuhrt|herunter"
)


class Power(Enum):
    """A power state, by the words for it."""

    ON = (
        r"(power(ed)?|turned|switched)?on(line)?|(vm|powerstate)?running|2|1|true|y(es)?|up|started|active|ok|operatingnormally"
        r"|(zapnut|spusten)[aoy]?|bezi(ci)?|aktivni|ano|an|ein(geschaltet)?|gestartet|lauft|wirdausgefuhrt|aktiv|ja"
        r"|(in|pre|non)?prod(uction)?|test(ing|ovaci)?|dev(elopment)?|staging|uat|qa|live|operational|in(use|service)"
        r"|produk(ce|cni)|vyvoj(ov[aey])?|v?provozu?"
    )
    OFF = (
        r"(power(ed)?|shut|turned|switched)?off(line|critical)?|3|0|false|no?|ne|shutdown|down|halted|inactive"
        r"|(vm|powerstate)?(stopped|deallocated|stoppeddeallocated)|decommission(ed|ing)|retired|notrunning"
        r"|(vypnut|zastaven|vyrazen)[aoy]?|nebezi|neaktivni"
        r"|aus(geschaltet)?|gestoppt|heruntergefahren|inaktiv|nein"
    )
    SUSPENDED = r"suspended|((fast)?saved|paused)(critical)?|(pozastaven|ulozen|uspan)[aoy]?"


def is_about_power(state: str) -> bool:
    """Return whether it is a state such as “Off” or “Running”, unlike “yes”, “2” or “OK”, which fit any column."""
    return _ABOUT_POWER.search(plain_head(state)[0]) is not None and power_of(state) is not None


def power_of(state: str, chosen: Iterable[tuple[str, bool]] = ()) -> Power | None:
    """Return None for a state that is not understood. ``chosen`` says of further states whether they are running."""
    for text, is_running in chosen:
        if text.casefold() == state.casefold():
            return Power.ON if is_running else Power.OFF
    word = plain_head(state)[0]
    return Power.ON if is_blank(state) else next((power for power in Power if re.fullmatch(power.value, word)), None)
