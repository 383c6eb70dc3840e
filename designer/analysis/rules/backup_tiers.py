"""Rules for VMs whose tier is restored from backup when their site is lost (docs/tiers.md)."""

from collections.abc import Iterator

from designer.analysis.by_architecture import across_sites
from designer.analysis.figures.restores import restore_advice, restore_after, restore_figures
from designer.analysis.figures.survivors import backup_vms_of
from designer.analysis.finding import Severity
from designer.analysis.lookups import cluster_sites, ids
from designer.analysis.rule import Observation, Rule
from designer.analysis.rules.cluster import STARTUP_DEPENDENCIES
from designer.analysis.single_verdicts import single_failures
from designer.base.texts import msg, msg_n, sentence_of, sentences
from designer.model.design import Design
from designer.model.reference.limits import Standing
from designer.resilience.evaluation.name_lists import named


def planned_outage(design: Design) -> Iterator[Observation]:
    """SF04: VMs that are restored from backup may stay off after the loss of their site."""
    spared = {site.id: vms for site in cluster_sites(design) if (vms := backup_vms_of(design, site.id))}
    for failure in single_failures(design, map(design.site, spared)):
        site_id = failure.element.id
        if off := tuple(vm_id for vm_id in failure.verdict.left_out if vm_id in spared[site_id]):
            text = msg_n(
                "After the failure of {lost}, {n} VM stays off as planned: {vms}.",
                "After the failure of {lost}, {n} VMs stay off as planned: {vms}.",
                len(off),
                lost=design.name_of(site_id),
                vms=named(design, off),
            )
            if design.cluster.requirements.backup is None:
                yield Observation(off, text, msg("State a backup policy, with a copy at another site."))
                continue
            whole = restore_after(design, failure.verdict)
            restore = whole and whole.of_vms(set(off))
            intact = msg("Their disks survive, so they need no restore.")
            result = sentence_of(restore_figures(restore)) if restore else intact
            yield Observation(off, sentences(text, result), restore_advice(restore))


@across_sites
def needed_by_survivors(design: Design) -> Iterator[Observation]:
    """SF05: the VMs that survive a site need a domain controller, DNS, the witness and the mediator."""
    services = () if design.cluster.name_services_outside else STARTUP_DEPENDENCIES
    needs = [ids(vm for vm in design.vms if provides(vm)) for _, provides, _ in services]
    needs += [(arbiter.hosted_by,) for arbiter in (design.witness, *design.mediators) if arbiter and arbiter.hosted_by]
    for site in cluster_sites(design):
        spared = backup_vms_of(design, site.id)
        lost = tuple(dict.fromkeys(vm_id for vm_ids in needs if spared.issuperset(vm_ids) for vm_id in vm_ids))
        if lost and len(spared) < len(design.vms):
            text = msg(
                "The other VMs depend on {vms} for logons, DNS or arbitration, but after the failure of {lost} only a "
                "restore from backup is planned.",
                vms=named(design, lost),
                lost=site.name,
            )
            yield Observation(lost, text, msg("Choose a tier that survives, or run the service at another site."))


_OURS = Standing.JUDGEMENT
RULES: tuple[Rule, ...] = (
    Rule("SF04", Severity.INFO, msg("VMs that stay off as planned"), planned_outage, (), _OURS),
    Rule(
        "SF05",
        Severity.WARNING,
        msg("Infrastructure restored from backup"),
        needed_by_survivors,
        (),
        _OURS,
        judges_names=True,
    ),
)
