"""The step explanations that depend on whether a cluster spans sites."""

from designer.base.texts import msg
from designer.base.units import US_PER_S, seconds_text
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind
from designer.engine.narration.quorum import explain_intervention_on_site, explain_manual_intervention
from designer.engine.narration.waiting import explain_unreachable_disk
from designer.model.architecture import Architecture
from designer.model.design import Design


class ClusterNarrator:
    """Words the steps of a cluster at one site."""

    pool_source = "S101"
    _without_period = msg("With a period of 0 the cluster would not wait.")

    def unmonitored(self, node: str, time_us: int) -> Narration:
        time = seconds_text(time_us / US_PER_S, 0)
        return Narration(
            msg("The cluster waits up to {time} for {node}; its VMs are Unmonitored", node=node, time=time),
            msg(
                "From Windows Server 2016 on, the survivors wait for ResiliencyDefaultPeriod before they fail over: "
                "they cannot tell a dead server from an isolated one."
            ),
            self._without_period,
            "S7, S56",
            StepKind.NODE_AWAITED,
        )

    def lost_quorum(self) -> Narration:
        return explain_intervention_on_site()

    def lost_array(self, vm: str) -> Narration | None:
        """Explain why the VM stays off; None leaves that to the storage failover's decision."""
        return explain_unreachable_disk(vm)


class _Stretched(ClusterNarrator):
    pool_source = "S87, S101"
    _without_period = msg(
        "With a period of 0 the cluster would not wait. Microsoft suggests 10 s for stretched clusters."
    )

    def lost_quorum(self) -> Narration:
        return explain_manual_intervention()

    def lost_array(self, _vm: str) -> None:
        return None


_NARRATORS = {Architecture.ONE_SITE: ClusterNarrator(), Architecture.STRETCHED: _Stretched()}


def narrator_for(cluster: Design) -> ClusterNarrator:
    """Return the narrator of one cluster. Each of two clusters runs as a design with one site."""
    return _NARRATORS[cluster.architecture]
