"""Read recovery tiers from a column, and declare them in a design, the most important first."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace

from designer.base.errors import DesignerError
from designer.base.texts import msg
from designer.inventory.column_mapping import ColumnChoices, Field
from designer.inventory.inventory import Machine
from designer.inventory.names import sanitize_name
from designer.inventory.parsing.table import number
from designer.inventory.scope.conditions import CellRows, heading_in, headings_of, values_under
from designer.inventory.scope.doubts import says
from designer.model.design import Design
from designer.model.requirements import MOST_TIERS, TIER_NAME_LENGTH, Tier

_HEADING = (
    r"^((recovery|dr|bc|bcdr|service|sla|business|vm|criticality) )?(tier|criticality|importance)"
    r"( level| class)?( \d)*$"
    r"|^(recovery|dr|service|sla) (class|level)$|^(kriticnost|kritikalita|dulezitost|trida (obnovy|kriticnosti))$"
)
_OTHER_KIND = r"ssd|hdd|nvme|sas|sata|flash|hot|cold|web|app|db|database|frontend|backend"
_NONE = re.compile(r"\W*|n/?a|#[a-z].*|nan|null|none|tb[cd]|unknown|žádn[áý]", re.IGNORECASE)
_LEVELS = (
    r"^mission|very high|highest|platin\w+|nejvyssi|velmi vysok\w",
    r"^(business )?critical|^kritick\w|gold|zlat\w+",
    r"high|^important|^prod\w*|vysok\w|dulezit\w|yes|ano",
    r"medium|normal\w*|standard\w*|silver|stredni|bezn\w|stribr\w+",
    r"^low|no[nt]?\w{8}|no[nt]?|ne|bronz\w*|test\w*|^nizk\w|ne(kritick|dulezit)\w",
    r"very low|lowest|best effort|dev\w*|nejnizsi|velmi nizk\w|vyvoj\w*",
)
_MEDIUM = 3


def names_tiers(heading: str) -> bool:
    return says(heading, _HEADING)


def tier_heading(rows: CellRows, choices: ColumnChoices) -> str | None:
    """Return the chosen column, or else one whose heading says so and whose values are no storage or software tiers."""
    chosen = {heading_in(rows, heading): field for heading, field in choices.columns}
    named = (it for it in headings_of(rows) if it not in chosen and names_tiers(it))
    fitting = (
        heading
        for heading in named
        if len(values := set(values_under(rows, heading)) - {""}) <= MOST_TIERS
        and not any(says(value, _OTHER_KIND) for value in values)
    )
    return next((it for it, field in reversed(chosen.items()) if field is Field.TIER), None) or next(fitting, None)


def with_column_tiers(machines: Sequence[Machine], heading: str) -> tuple[Machine, ...]:
    values = values_under([vm.cells for vm in machines], heading)
    return tuple(replace(vm, tier=_tier_name(value)) for vm, value in zip(machines, values, strict=True))


def with_numbered_tiers(machines: Sequence[Machine]) -> tuple[Machine, ...]:
    names = {name: f"Tier {at}" for at, name in enumerate(_in_order(vm.tier for vm in machines), start=1)}
    return tuple(replace(vm, tier=names.get(vm.tier, "")) for vm in machines)


def with_declared_tiers(design: Design) -> Design:
    """Add the tiers that only VMs name. The last of three or more starts after the VMs without a tier."""
    requirements = design.cluster.requirements
    tiers, new = list(requirements.tiers), _in_order({vm.tier for vm in design.vms} - requirements.tier_by_name.keys())
    if not new:
        return design
    if (total := len(tiers) + len(new)) > MOST_TIERS:
        message = msg("The column gives {count} tiers, and a design takes {most}.", count=total, most=MOST_TIERS)
        raise DesignerError("inventory-tiers", message)
    for name in new:
        at = next((at for at, tier in enumerate(tiers) if _rank(tier.name) > _rank(name)), len(tiers))
        tiers.insert(at, Tier(name=name, after_others=at == total - 1 > 1 or any(it.after_others for it in tiers[:at])))
    return design.evolve(cluster=design.cluster.evolve(requirements=requirements.evolve(tiers=tuple(tiers))))


def _tier_name(value: str) -> str:
    if (figure := number(re.sub(r"(?i)^tier\W*", "", value))) is not None:
        return f"Tier {figure:g}"
    return "" if _NONE.fullmatch(value) else sanitize_name(value, TIER_NAME_LENGTH)


def _in_order(names: Iterable[str]) -> list[str]:
    return sorted(set(names) - {""}, key=_rank)


def _rank(name: str) -> tuple[int, int, str]:
    level = next((at for at, words in enumerate(_LEVELS) if says(name, words)), _MEDIUM)
    digits = re.match(r"(?:[^\W\d]+\W*)?(\d+)", name) if level == _MEDIUM else re.match(r"(?i)(?:tier )?(\d+)", name)
    return (_MEDIUM, int(digits[1]), name) if digits else (level, 0, name.casefold())
