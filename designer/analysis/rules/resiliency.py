"""The rule about compute resiliency, which delays every failover from Windows Server 2016 on."""

from collections.abc import Iterator

from designer.analysis.finding import Severity
from designer.analysis.rule import EVERY_ERA, Observation, Rule, eras_before
from designer.base.texts import msg, sentences
from designer.base.units import US_PER_S
from designer.model.design import Design
from designer.model.entered_settings import RESILIENCY_PERIOD
from designer.model.era import Era
from designer.model.policy import ResiliencySettings
from designer.model.reference.limits import STRETCHED_PERIOD_S
from designer.resilience.cluster.isolation import isolation_us


def assumes_default_period(design: Design) -> bool:
    """Whether a cluster that exists waits for Windows' default only because no period was entered or collected."""
    if RESILIENCY_PERIOD in design.cluster.entered_settings:
        return False
    return design.is_in_service and isolation_us(design) == ResiliencySettings().period_s * US_PER_S


def long_resiliency_period(design: Design) -> Iterator[Observation]:
    """CL24: a stretched cluster waits longer for a lost node than Microsoft suggests."""
    period_s, advised_s = isolation_us(design) // US_PER_S, STRETCHED_PERIOD_S.value
    if period_s <= advised_s or len({node.site for node in design.nodes}) < 2:
        return
    waits = msg(
        "After a server or site failure, the cluster waits {period}\u00a0s (ResiliencyDefaultPeriod) before it "
        "restarts the VMs. This wait is part of the RTO.",
        period=period_s,
    )
    assumption = msg("We assume that this setting still has its default value.")
    yield Observation(
        (),
        sentences(waits, assumption) if assumes_default_period(design) else waits,
        msg(
            "Set ResiliencyDefaultPeriod to {advised}\u00a0s, as Microsoft suggests for stretched clusters. The "
            "drawback is that if the network is interrupted for longer than this wait, the VMs are restarted instead "
            "of only paused.",
            advised=advised_s,
        ),
    )


RULES: tuple[Rule, ...] = (
    Rule(
        "CL24",
        Severity.WARNING,
        msg("Long resiliency period delays failover"),
        long_resiliency_period,
        STRETCHED_PERIOD_S.references,
        eras=EVERY_ERA - eras_before(Era.W2016),
    ),
)
