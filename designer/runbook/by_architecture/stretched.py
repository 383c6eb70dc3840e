"""The procedures of one cluster over two sites or racks."""

from collections.abc import Iterator
from copy import replace

from designer.analysis.single_verdicts import verdicts_of
from designer.assessment.effects import effect_of
from designer.assessment.site_link import evacuation_s
from designer.base.job_map import JobMap
from designer.base.lazy import cached_property
from designer.base.texts import Message, msg
from designer.base.units import duration_text, microseconds
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.model.site import Site
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.cluster.second_site import copies_any_data
from designer.runbook.by_architecture.procedures import NO_FAILOVER, DesignProcedures, ProcedureOutline
from designer.runbook.procedures import maintenance, power
from designer.runbook.procedures.building import trials_of
from designer.runbook.procedures.forcing import WHEN_QUORUM, WHEN_STORAGE, quorum_procedure, storage_procedure
from designer.runbook.procedures.incident import (
    link_failure_procedure,
    link_failure_title,
    secondary_loss_procedure,
    site_loss_title,
    take_over,
)
from designer.runbook.procedures.moving import (
    failback_procedure,
    planned_migration_procedure,
    services_nodes_in_turn,
    steps_after_outage,
)
from designer.runbook.procedures.restoring import WHEN_RESTORE, plans_restores, restore_procedure
from designer.runbook.products.by_kind import storage_steps
from designer.runbook.steps import (
    FORCE_QUORUM,
    FORCE_STORAGE,
    RESTORE,
    AcceptanceTest,
    RunbookProcedure,
    ScriptParameter,
)
from designer.runbook.timing.rehearsal import (
    Return,
    SitePair,
    cut_of,
    ends_of,
    simulate_failure,
    simulate_failure_and_failback,
)
from designer.runbook.timing.site_rehearsals import SiteRehearsals

_AFTER_WORK = msg("After the planned maintenance.")
_WHEN_CUT = SiteText(
    msg("When both sites run but cannot reach each other."), msg("When both racks run but cannot reach each other.")
)


class StretchedProcedures(DesignProcedures):
    def trials(self) -> tuple[AcceptanceTest, ...]:
        return trials_of(self.design, self._rehearsals.evacuation(self._ends)) if self._ends else ()

    def parameters(self) -> tuple[ScriptParameter, ...]:
        return (maintenance.NODE,)

    def rehearse_ahead(self, map_jobs: JobMap) -> None:
        self._rehearsals.begin([self._leaving(site) for site in self.replaceable_sites()], map_jobs)

    def operating(self) -> Iterator[RunbookProcedure]:
        yield from self._failovers()
        yield from restore_procedure(self.design)
        if self._is_operated:
            yield self.maintenance()
            yield power.shutdown_procedure(self.design, self.dialect)
            yield power.cold_start_procedure(self.design, self.dialect)

    def outline(self) -> Iterator[ProcedureOutline]:
        yield from self._failover_outline()
        if plans_restores(self.design):
            yield ProcedureOutline(RESTORE, WHEN_RESTORE)
        if self._is_operated:
            yield ProcedureOutline(maintenance.MAINTAIN, maintenance.WHEN_MAINTAIN)
            yield ProcedureOutline(power.SHUTDOWN, power.WHEN_SHUTDOWN)
            yield ProcedureOutline(power.COLD_START, power.WHEN_COLD_START)

    def maintenance(self) -> RunbookProcedure:
        if len(self.design.nodes) == 1:
            return maintenance.host_maintenance(self.design)
        return maintenance.stretched_maintenance(self.design, self.dialect)

    def replaceable_sites(self) -> tuple[Site, ...]:
        return (self._ends.home, self._ends.other) if self._ends and copies_any_data(self.design) else ()

    def before_outage(self, site: Site) -> tuple[RunbookProcedure, ...]:
        design, ends = self.design, self._leaving(site)
        procedure = planned_migration_procedure(design, ends, self.dialect, self._rehearsals.evacuation(ends))
        if ends == self._ends:
            return (procedure,)
        return (replace(procedure, word="MoveSecondary", title=_emptying_title(design, site)),)

    def after_outage(self, site: Site) -> tuple[RunbookProcedure, ...]:
        design, ends = self.design, self._leaving(site)
        if ends == self._ends:
            return (failback_procedure(design, ends, self.dialect, self._return_to(site)),)
        steps, time_us = steps_after_outage(design, ends, self.dialect, self._return_to(site))
        title = _refilling_title(design, site)
        return (RunbookProcedure("ReturnSecondary", title, (_AFTER_WORK,), steps, time_us or None),)

    def outage_notes(self, site: Site) -> tuple[Message, ...]:  # noqa: ARG002 - the same for both
        return tuple(note for kind in storage_steps(self.design) for note in kind.outage_notes)

    def after_disaster(self, site: Site) -> tuple[RunbookProcedure, ...]:
        design, ends, back = self.design, self._leaving(site), self._return_to(site)
        if ends == self._ends:
            return take_over(design, ends, self.dialect, back.loss), *self.after_outage(site)
        return (secondary_loss_procedure(design, ends, self.dialect, back),)

    def partition_title(self) -> Message | None:
        if self._ends and copies_any_data(self.design) and cut_of(self.design):
            return link_failure_title(self._ends)
        return None

    def loss_title(self, event: str) -> Message | None:
        for site in self.replaceable_sites():
            if event == f"site:{site.id}":
                return site_loss_title(site)
        return None

    def _failovers(self) -> Iterator[RunbookProcedure]:
        design, dialect, ends = self.design, self.dialect, self._ends
        if ends is None:
            yield _nothing_to_move(design)
            return
        if not copies_any_data(design):
            loss = simulate_failure(design, f"site:{ends.home.id}", ends.other)
            yield from (NO_FAILOVER, take_over(design, ends, dialect, loss), quorum_procedure(design, dialect))
            return
        takeover, failback = self.after_disaster(ends.home)
        yield from self.before_outage(ends.home)
        yield takeover
        yield from self.after_disaster(ends.other)
        if cut := cut_of(design):
            known = map(self._return_to, self.replaceable_sites())
            back = simulate_failure_and_failback(design, cut, ends.home, known)
            yield link_failure_procedure(design, ends, dialect, back)
        yield quorum_procedure(design, dialect)
        yield storage_procedure(design, ends, dialect)
        yield failback
        yield from self.before_outage(ends.other)
        yield from self.after_outage(ends.other)

    def _failover_outline(self) -> Iterator[ProcedureOutline]:
        design, ends = self.design, self._ends
        if ends is None:
            return
        if not copies_any_data(design):
            yield _site_loss_outline(design, ends.home)
            yield ProcedureOutline(FORCE_QUORUM, WHEN_QUORUM)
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
            yield _site_loss_outline(design, site)
        if cut := cut_of(design):
            yield ProcedureOutline(link_failure_title(ends), worded_for(_WHEN_CUT, design), _outage(design, cut))
        yield ProcedureOutline(FORCE_QUORUM, WHEN_QUORUM)
        yield ProcedureOutline(FORCE_STORAGE, WHEN_STORAGE)
        yield ProcedureOutline(
            msg("Failback to {site}", site=home),
            msg("After the maintenance or the repair."),
            msg("about {time}, after any resync", time=moving) if moving_us else None,
        )
        when = msg("Before planned maintenance at {site}.", site=other)
        if services_nodes_in_turn(design):
            when = maintenance.WHEN_MAINTAIN
        yield ProcedureOutline(_emptying_title(design, ends.other), when)
        yield ProcedureOutline(_refilling_title(design, ends.other), _AFTER_WORK)

    @property
    def _is_operated(self) -> bool:
        return bool(self.design.vms) and len(self.design.nodes) > 1

    @property
    def _ends(self) -> SitePair | None:
        return ends_of(self.design) if self.design.vms else None

    def _leaving(self, site: Site) -> SitePair:
        (other,) = (it for it in self.replaceable_sites() if it != site)
        return SitePair(site, other)

    @cached_property
    def _rehearsals(self) -> SiteRehearsals:
        return SiteRehearsals(self.design, times_moves=self.times_moves)

    def _return_to(self, site: Site) -> Return:
        return self._rehearsals.loss_and_return(self._leaving(site))


def _emptying_title(design: Design, site: Site) -> Message:
    if services_nodes_in_turn(design):
        return msg("Maintain the servers of {site}", site=site.name)
    return msg("Take {site} out of service", site=site.name)


def _refilling_title(design: Design, site: Site) -> Message:
    if services_nodes_in_turn(design):
        return msg("Failback to {site}", site=site.name)
    return msg("Return {site} to service", site=site.name)


def _nothing_to_move(design: Design) -> RunbookProcedure:
    if not design.vms:
        why = msg("The design has no VMs, so migration, failover and failback do not apply.")
    else:
        why = msg(
            "Only one site has servers: its VMs cannot be migrated to another site or recovered after a site failure."
        )
    return RunbookProcedure("Move", msg("Migration, failover and failback"), (why,))


def _site_loss_outline(design: Design, site: Site) -> ProcedureOutline:
    return ProcedureOutline(
        site_loss_title(site),
        worded_for(SiteText(msg("When the whole site is lost."), msg("When the whole rack is lost.")), design),
        _outage(design, f"site:{site.id}"),
    )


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
