"""The standard scenarios by name, in the order of Simulate's menu.

Scripts use these names, so a name never changes. A scenario whose actions are the same in every design is one line
with :func:`of_actions`. Any other is a function that returns the offer, or raises ``UnknownElement`` with the reason.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from copy import replace
from functools import partial

from designer.base.errors import UnknownElement
from designer.base.texts import Message, msg, sentences
from designer.engine.scripted_failover import with_failover
from designer.engine.standard_scenarios import failures, moves, recoveries
from designer.engine.standard_scenarios.offer import AD_HOC_ID, Offer, not_applicable
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind, Scenario
from designer.model.site import SiteRole
from designer.resilience.cluster.action_targets import check_targets

type OfferMaker = Callable[[Design, Mapping[str, str]], Offer]
"""Makes the offer for a design. The mapping holds the parameter values that the user wants."""


def of_actions(title: Message, *actions: Action) -> OfferMaker:
    """Return the maker of a scenario with these actions. It applies to a design that has all that they name."""
    first, *later = actions
    if first.kind is ActionKind.FAIL and not later:
        scenario = failures.failure(first.target)
    else:
        scenario = Scenario(id=AD_HOC_ID, name=first.kind.value, sequence=actions)

    def make_offer(design: Design, _wanted: Mapping[str, str]) -> Offer:
        for action in actions:
            check_targets(design, action)
        return Offer(title, scenario)

    return make_offer


MOVES: Mapping[str, OfferMaker] = {
    "planned-failover": of_actions(msg("Planned failover"), Action(kind=ActionKind.PLANNED_FAILOVER)),
    "test-failover": recoveries.failover_test,
    "live-migration": moves.migration,
    "node-drain": moves.drain,
    "move-volume": moves.volume_move,
}
FAILURES: Mapping[str, OfferMaker] = {
    "node-loss": failures.node_loss,
    "site-loss": partial(failures.site_loss, SiteRole.PRIMARY),
    "secondary-site-loss": partial(failures.site_loss, SiteRole.SECONDARY),
    "third-site-loss": partial(failures.site_loss, SiteRole.THIRD),
    "lan-cut": failures.lan_cut,
    "replication-cut": failures.replication_cut,
    "switch-loss": failures.switch_loss,
    "route-cut": failures.route_cut,
    "array-loss": failures.array_loss,
    "drive-loss": failures.drive_loss,
    "witness-loss": of_actions(msg("The witness"), Action(kind=ActionKind.FAIL, target="witness")),
    "mediator-loss": of_actions(msg("The mediator"), Action(kind=ActionKind.FAIL, target="mediator")),
    "ransomware": recoveries.ransomware,
}
_MAKERS = {**MOVES, **FAILURES}
STANDARD_NAMES = tuple(_MAKERS)


def standard_scenario(design: Design, name: str, *, adds_failover: bool = True) -> Scenario:
    """Return the standard scenario of this name, such as ``site-loss``, as the design plays it.

    With ``adds_failover``, an administrator starts the replicas after a failure that needs it.
    Raises ``UnknownElement`` if there is no such scenario, or if it does not apply to the design.
    """
    if name not in _MAKERS:
        known = applicable_names(design)
        text = msg("The project has no scenario “{name}”. Available: {known}.", name=name, known=known)
        raise UnknownElement("scenario-unknown", text)
    try:
        offer = _offer(design, name, {})
    except UnknownElement as error:
        refusal = msg("The scenario “{name}” cannot be played.", name=name)
        raise not_applicable(sentences(refusal, error.message)) from error
    scenario = offer.scenario.evolve(id=name, name=name)
    return with_failover(design, scenario) if adds_failover else scenario


def applicable_names(design: Design) -> tuple[str, ...]:
    """Return the names of the standard scenarios that the design can play."""
    return tuple(_offers(design, _MAKERS, {}))


def standard_moves(design: Design, wanted: Mapping[str, str]) -> Iterator[Offer]:
    """Yield the planned operations; ``wanted`` holds parameter values, each used where it applies."""
    yield from _offers(design, MOVES, wanted).values()


def standard_failures(design: Design, wanted: Mapping[str, str]) -> Iterator[Offer]:
    """Yield the failures of the parts that the design has, each with the failover to replicas that it needs."""
    for offer in _offers(design, FAILURES, wanted).values():
        yield replace(offer, scenario=with_failover(design, offer.scenario))


def _offers(design: Design, names: Iterable[str], wanted: Mapping[str, str]) -> dict[str, Offer]:
    """Return the offers by name, without those that do not apply to the design."""
    offers = {}
    for name in names:
        with suppress(UnknownElement):
            offers[name] = _offer(design, name, wanted)
    return offers


def _offer(design: Design, name: str, wanted: Mapping[str, str]) -> Offer:
    if not design.nodes:
        raise not_applicable(msg("The design {design} has no server.", design=design.label))
    return _MAKERS[name](design, wanted)
