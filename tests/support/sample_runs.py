"""The scenarios that the tests play on the samples: those saved in them, and standard ones that Simulate offers."""

from designer.model.scenario import Action, ActionKind, Movement, MovementKind, Scenario
from designer.planning.blueprint import LAN
from tests.support.shipped import sample_project


def _move(scenario_id: str, movement: Movement) -> Scenario:
    return Scenario(id=scenario_id, name=scenario_id, movement=movement)


def _loss(scenario_id: str, target: str, *later: Action) -> Scenario:
    return Scenario(id=scenario_id, name=scenario_id, actions=(Action(kind=ActionKind.FAIL, target=target), *later))


_MIGRATION = _move("live-migration", Movement(kind=MovementKind.LIVE, vm="vm-01", to="s1"))
_NODE_LOSS = _loss("node-loss", "node:p1")
_SITE_LOSS = _loss("site-loss", "site:site-p")
_LAN_CUT = _loss("lan-cut", f"link:{LAN}")

_STANDARD: dict[str, tuple[Scenario, ...]] = {
    "three-variants": (_MIGRATION, _SITE_LOSS),
    "article": (
        _MIGRATION,
        _move("lateral-migration", Movement(kind=MovementKind.LIVE, vm="vm-01", to="p2")),
        _NODE_LOSS,
        _SITE_LOSS,
        _LAN_CUT,
    ),
    "active-active": (_MIGRATION, _loss("array-loss", "array:array-p"), _SITE_LOSS),
    "stretch-or-replicate": (
        _move("planned-failover", Movement(kind=MovementKind.PLANNED_FAILOVER)),
        _loss("site-loss", "site:site-p", Action(kind=ActionKind.REPAIR, target="failover", at_ms=30 * 60_000)),
        _NODE_LOSS,
    ),
    "storage-replica": (
        _MIGRATION,
        _move("move-volume", Movement(kind=MovementKind.MOVE_VOLUME, lun="lun-01", to="s1")),
        _SITE_LOSS,
    ),
    "s2d-campus": (
        _MIGRATION,
        _NODE_LOSS,
        _loss("rack-loss", "site:site-p"),
        _loss("lan-cut", f"link:{LAN}+link:{LAN}-b"),
    ),
    "quorum": (_SITE_LOSS, _LAN_CUT),
    "rolling-disaster": (_loss("all-at-once", "site:site-p"),),
    "lan-cut": (_LAN_CUT,),
}


def sample_runs(name: str) -> dict[str, Scenario]:
    """Return a sample's scenarios by id. One that names no design is for the recommended variant."""
    scenarios = (*_STANDARD.get(name, ()), *sample_project(name).scenarios)
    return {scenario.id: scenario for scenario in scenarios}
