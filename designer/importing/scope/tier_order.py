"""Put an inventory's tiers in their start order, the most important first, and declare them in a design.

A column names tiers, but does not order them. Numbers (Tier 1, Tier 2) and known words (Gold, Silver) do. For other
words, such as Vital and Minor, only the alphabet is left, so that order is a question for the user.
"""

import re
from collections.abc import Iterable, Sequence
from copy import replace

from designer.base.errors import DesignerError
from designer.base.texts import msg
from designer.importing.column_mapping import ColumnChoices
from designer.importing.inventory import Inventory, Machine, TierOrder
from designer.importing.questions import Answer, Question
from designer.importing.scope.doubts import says
from designer.importing.scope.tier_column import tier_name
from designer.model.design import Design
from designer.model.requirements import MOST_TIERS, Tier

_LEVELS = (
    r"^mission|very high|highest|platin\w+|nejvyssi|velmi vysok\w",
    r"^(business )?critical|^kritick\w|gold|zlat\w+",
    r"high|^important|^prod\w*|vysok\w|dulezit\w|yes|ano",
    r"medium|normal\w*|standard\w*|silver|stredni|bezn\w|stribr\w+",
    r"^low|no[nt]?\w{8}|no[nt]?|ne|bronz\w*|test\w*|^nizk\w|ne(kritick|dulezit)\w",
    r"very low|lowest|best effort|dev\w*|nejnizsi|velmi nizk\w|vyvoj\w*",
)
_MEDIUM = 3


def tier_order(machines: Iterable[Machine], choices: ColumnChoices) -> TierOrder:
    """Order the VMs' tiers as the user has chosen, else as the project has them, else by their names."""
    names = {vm.tier for vm in machines} - {""}
    chosen = _among(names, map(tier_name, choices.tier_order))
    order = chosen or _among(names, choices.project_tiers)
    unplaced = sorted(names.difference(order), key=_rank)
    for name in unplaced:
        later = (at for at, placed in enumerate(order) if not chosen and _rank(placed) > _rank(name))
        at = next(later, len(order))
        order = (*order[:at], name, *order[at:])
    # A tier that the user's order leaves out may have been mistyped.
    is_in_doubt = bool(choices.tier_order) or not _order_themselves(names)
    return TierOrder(order, is_chosen=bool(chosen), is_guessed=len(names) > 1 and bool(unplaced) and is_in_doubt)


def order_question(tiers: TierOrder, heading: str) -> Question:
    problem = msg("The start order of the tiers is a guess: {names}. Put the most important first.", names=tiers.names)
    return Question(problem, (Answer(msg("Keep this order"), ColumnChoices(tier_order=tiers.names)),), column=heading)


def with_numbered_tiers(estate: Inventory) -> Inventory:
    used = {vm.tier for vm in estate.machines} - {""}
    order = _among(used, (*estate.tiers.names, *sorted(used, key=_rank)))
    numbered = {name: f"Tier {at}" for at, name in enumerate(order, start=1)}
    machines = tuple(replace(vm, tier=numbered.get(vm.tier, "")) for vm in estate.machines)
    return replace(estate, machines=machines, tiers=TierOrder(tuple(numbered.values())))


def with_declared_tiers(design: Design, order: Sequence[str]) -> Design:
    """Add the tiers that only VMs name. The last of three or more starts after the VMs without a tier."""
    requirements = design.cluster.requirements
    undeclared = {vm.tier for vm in design.vms} - requirements.tier_by_name.keys() - {""}
    if not undeclared:
        return design
    tiers = list(requirements.tiers)
    if (total := len(tiers) + len(undeclared)) > MOST_TIERS:
        message = msg("The column gives {count} tiers, and a design takes {most}.", count=total, most=MOST_TIERS)
        raise DesignerError("inventory-tiers", message)
    for name in _among(undeclared, (*order, *sorted(undeclared, key=_rank))):
        at = next((at for at, tier in enumerate(tiers) if _starts_before(name, tier.name, order)), len(tiers))
        tiers.insert(at, Tier(name=name, after_others=at == total - 1 > 1 or any(it.after_others for it in tiers[:at])))
    return _with_tiers(design, tiers)


def with_reordered_tiers(design: Design, order: Sequence[str]) -> Design:
    """Let these tiers change places. The design's other tiers, and the VMs without a tier, keep theirs."""
    requirements = design.cluster.requirements
    moved = _among(requirements.tier_by_name, order)
    successors = iter(moved)
    tiers = list(requirements.tiers)
    for at, tier in enumerate(requirements.tiers):
        if tier.name in moved:
            tiers[at] = requirements.tier_by_name[next(successors)].evolve(after_others=tier.after_others)
    return design if tuple(tiers) == requirements.tiers else _with_tiers(design, tiers)


def _with_tiers(design: Design, tiers: Iterable[Tier]) -> Design:
    requirements = design.cluster.requirements.evolve(tiers=tuple(tiers))
    return design.evolve(cluster=design.cluster.evolve(requirements=requirements))


def _among(names: Iterable[str], order: Iterable[str]) -> tuple[str, ...]:
    """Return those of the ``names`` that the ``order`` has in any case of letters, in that order."""
    places: dict[str, int] = {}
    for at, name in enumerate(order):
        places.setdefault(name.casefold(), at)
    listed = (name for name in names if name.casefold() in places)
    return tuple(sorted(listed, key=lambda name: (places[name.casefold()], name)))


def _starts_before(name: str, other: str, order: Sequence[str]) -> bool:
    listed = _among((name, other), order)
    return listed[0] == name if len(listed) == 2 else _rank(name) < _rank(other)


def _order_themselves(names: set[str]) -> bool:
    """Whether all are numbered alike or all are known words, and no two rank the same."""
    numbered = [match for name in names if (match := _numbering(name))]
    if numbered:
        prefixes = {match["prefix"].casefold() for match in numbered}
        is_one_scale = len(numbered) == len(names) and len(prefixes) == 1
    else:
        is_one_scale = all(_level(name) is not None for name in names)
    ranks = {(level, figure) for level, figure, _ in map(_rank, names)}
    return is_one_scale and len(ranks) == len(names)


def _rank(name: str) -> tuple[int, int, str]:
    """Return the level of its word, its number, and the name. Numbers and unknown words rank as medium."""
    if match := _numbering(name):
        return _MEDIUM, int(match["number"]), name
    level = _level(name)
    return _MEDIUM if level is None else level, 0, name.casefold()


def _level(name: str) -> int | None:
    return next((at for at, words in enumerate(_LEVELS) if says(name, words)), None)


def _numbering(name: str) -> re.Match[str] | None:
    """Match “P2” and “1 - Critical”. In “Gold 2” the word counts, and not the number."""
    prefix = r"(?:[^\W\d]+\W*)?" if _level(name) in {None, _MEDIUM} else "(?:tier )?"
    return re.match(rf"(?P<prefix>{prefix})(?P<number>\d+)", name, re.IGNORECASE)
