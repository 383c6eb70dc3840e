"""The runbook's procedures and their expected times, from verdicts and migration estimates, without a simulation."""

from collections.abc import Iterator

from designer.analysis.single_verdicts import verdicts_of
from designer.assessment.effects import effect_of
from designer.assessment.site_link import evacuation_s
from designer.base.record import record
from designer.base.texts import Message, msg
from designer.base.units import duration_text, microseconds
from designer.model.design import Design
from designer.replica.clusters import clusters_of
from designer.resilience.cluster.fault_syntax import parse_target
from designer.runbook.dialect import dialect_of
from designer.runbook.procedures.forcing import WHEN_QUORUM, WHEN_STORAGE
from designer.runbook.steps import FORCE_QUORUM, FORCE_STORAGE
from designer.runbook.timing.rehearsal import cut_of, ends_of
from designer.runbook.two_clusters.setup import replication_procedure
from designer.runbook.unstretched import has_replication, operating_procedures
from designer.storage.racks import SiteText, worded_for


@record
class ProcedureOutline:
    """A procedure's title, when it is used, and its expected time in words; None where no time can be given."""

    title: Message
    purpose: Message
    time: Message | None = None


def outline(design: Design) -> Iterator[ProcedureOutline]:
    """Yield the procedures that apply to the design, in the order of the runbook."""
    yield ProcedureOutline(msg("Build and validate"), msg("Once, at installation."))
    if not design.is_stretched:
        yield from _unstretched(design)
        return
    ends = ends_of(design)
    if ends is None or not design.vms:
        return
    home, other = ends.home.name, ends.other.name
    moving_us = microseconds(evacuation_s(design, ends.home.id))
    moving = duration_text(moving_us)
    yield ProcedureOutline(
        msg("Move the VMs to {site}", site=other),
        msg("Before planned maintenance at {site}.", site=home),
        msg("about {time}, one VM at a time", time=moving) if moving_us else None,
    )
    for site in (ends.home, ends.other):
        yield ProcedureOutline(
            msg("{site} fails", site=site.name),
            worded_for(SiteText(msg("When the whole site is lost."), msg("When the whole rack is lost.")), design),
            _outage(design, f"site:{site.id}"),
        )
    if cut := cut_of(design):
        yield ProcedureOutline(
            msg("Link failure between {home} and {other}", home=home, other=other),
            worded_for(
                SiteText(
                    msg("When both sites run but cannot reach each other."),
                    msg("When both racks run but cannot reach each other."),
                ),
                design,
            ),
            _outage(design, cut),
        )
    yield ProcedureOutline(FORCE_QUORUM, WHEN_QUORUM)
    yield ProcedureOutline(FORCE_STORAGE, WHEN_STORAGE)
    yield ProcedureOutline(
        msg("Failback to {site}", site=home),
        msg("After the maintenance or the repair."),
        msg("about {time}, after any resync", time=moving) if moving_us else None,
    )


def _unstretched(design: Design) -> Iterator[ProcedureOutline]:
    dialect = dialect_of(design)
    setting_up = [replication_procedure(clusters_of(design), dialect)] if has_replication(design) else []
    for procedure in (*setting_up, *operating_procedures(design, dialect)):
        time = msg("about {time}", time=duration_text(procedure.time_us)) if procedure.time_us else None
        yield ProcedureOutline(procedure.title, procedure.about[0], time)


def _outage(design: Design, event: str) -> Message:
    (instant,) = parse_target(event, design)
    verdict = verdicts_of(design)(instant)
    expected, worst = _outage_text(verdict.outage_us), _outage_text(effect_of(design, (instant,), verdict).outage_us)
    if str(expected) == str(worst):
        return expected
    return msg("{expected}; at worst, {worst}", expected=expected, worst=worst)


def _outage_text(outage_us: int | None) -> Message:
    if outage_us is None:
        return msg("outage until the repair")
    return msg("outage of {time}", time=duration_text(outage_us)) if outage_us else msg("no outage")
