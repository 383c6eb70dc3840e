"""Which designs can test their failover without an interruption, and the actions of such a test.

Only Hyper-V Replica's test is simulated: it starts isolated copies of the replicas beside the running VMs (S271).
"""

from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.model.replica import ReplicaProduct
from designer.model.scenario import Action, ActionKind
from designer.resilience.cluster.second_site import copies_any_data

_CHECKING_MS = 60 * 60 * 1000
"""How long the applications are checked on the test copies (assumed)."""


def failover_test_actions(design: Design) -> tuple[Action, ...]:
    """Return the actions of a test failover from its start to its end; none if the design cannot play one."""
    if why_no_test_failover(design) is not None:
        return ()
    return (
        Action(kind=ActionKind.TEST_FAILOVER),
        Action(kind=ActionKind.WAIT, wait_ms=_CHECKING_MS),
        Action(kind=ActionKind.END_TEST),
    )


def why_no_test_failover(design: Design) -> Message | None:
    """Return a clause that says why the design has no test failover and what takes its place, or None."""
    if design.replica is not None:
        if design.replica.product is ReplicaProduct.HYPER_V:
            return None
        return msg("only Hyper-V Replica's test is simulated; for this product, follow “Test failover” in the runbook")
    if design.is_stretched and copies_any_data(design):
        return msg(
            "a stretched cluster has no replicas to start as test copies; its test is a planned move and failback, "
            "as in the runbook"
        )
    return msg(
        "no second site has a copy of the VMs; the runbook's acceptance tests cover the failures that the design "
        "survives"
    )
