"""The restore that a verdict calls for. The rules and the assessment both ask here."""

from math import inf

from designer.analysis.lookups import ids
from designer.base.texts import Message, msg, msg_n
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.backup.restore import (
    Restore,
    TierRestore,
    estimate_text,
    restore_order,
)
from designer.model.design import Design
from designer.planning.restoring.choice import RestoreNeed, best_restore, surviving_backups
from designer.planning.restoring.lost_disks import vms_without_copy
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.single_failures import left_down
from designer.resilience.evaluation.summary import Verdict


def restore_after(design: Design, ending: Verdict) -> Restore | None:
    """Return None without a backup policy, or if every VM still has a copy. ``ending`` is no race."""
    down = ending.after.down
    plan = backup_plan(design) if down.sites or down.arrays else None
    if plan is None:
        return None
    stranded = [vm.vm for vm in left_down(ending) if vm.outcome is Outcome.O]
    lost = vms_without_copy(design, (*stranded, *ending.left_out), down)
    if not lost:
        return None

    sources = surviving_backups(design, down)
    if not sources:
        return Restore(None, tuple(TierRestore(group.name, ids(group.vms)) for group in restore_order(design, lost)))
    hosts = {vm.vm: vm.node for vm in ending.vms if vm.started and vm.node is not None}
    return best_restore(design, plan, RestoreNeed(down, lost, lost, hosts), sources).restore


def restore_figures(restore: Restore) -> Message:
    """Give, as a clause, the figures that the rules judge."""
    last = restore.last
    vms = msg_n("{n} VM", "{n} VMs", len(restore.vms))
    if not restore.is_possible:
        return msg("no backup is left for {vms}", vms=vms)
    time = estimate_text(last.least_s)
    if last.wait_s == inf:
        time = msg("{time} plus the wait for new hardware", time=time)
    loss = estimate_text(last.rpo_s)
    return msg("restoring {vms} from backup takes {time}, and {loss} of data is lost", vms=vms, time=time, loss=loss)


def restore_advice(restore: Restore | None) -> Message:
    if restore and not restore.is_possible:
        return msg("Keep a copy of the backups at another location.")
    if restore and restore.last.wait_s:
        return msg("Sign a contract for the delivery of replacement hardware, and test the restore.")
    return msg("Test the restore twice a year.")
