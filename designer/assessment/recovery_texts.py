"""The one wording of a recovery: short for a cell, and long for a sentence. Importable without the evaluator.

The cells "42 min" and "7.6 min" are the clause "an administrator restarts 34 VMs in about 42 min, and up to 7.6 min of
data is lost". Clauses are in lower case and have no full stop. A target is worded like the recovery that it asks for.
"""

from math import inf

from designer.assessment.recovery import Certainty, LostData, Means, Recovery, recovery_by
from designer.assessment.takeover_texts import takeovers_clause
from designer.base.texts import Message, msg, msg_in, msg_n, sentence_of, sentences, with_semicolons
from designer.base.units import exact_duration_text, microseconds
from designer.infrastructure.backup.restore import Restore, estimate_text

BACKUPS_LOST = msg("every backup is lost too")
_LOSS_CELLS = {
    LostData.NONE: msg_in("loss of data", "none"),
    LostData.SECONDS: msg_in("loss of data", "seconds"),
    LostData.ASSUMED_SECONDS: msg_in("loss of data", "seconds (assumed)"),
    LostData.UNREPLICATED: msg_in("loss of data", "since replication stopped"),
    LostData.SINCE_BACKUP: msg_in("loss of data", "since the last backup"),
    LostData.POSSIBLE: msg_in("loss of data", "possible"),
    LostData.ALL: msg_in("loss of data", "all"),
}
_MEANS_CELLS = {
    Means.UNAFFECTED: msg_in("recovery", "not needed"),
    Means.MANUAL: msg_in("recovery", "manual"),
    Means.UNREACHABLE: msg("VMs are unreachable"),
    Means.RESTORE: msg_in("recovery", "from backup"),
    Means.LOST: msg_in("recovery", "no backup left"),
}
_LOSS_CLAUSES = {
    LostData.SECONDS: msg("the last seconds of data can be lost"),
    LostData.ASSUMED_SECONDS: msg("the last seconds of data are assumed to be lost"),
    LostData.UNREPLICATED: msg("data written since replication stopped is lost"),
    LostData.SINCE_BACKUP: msg("data written since the last backup is lost"),
    LostData.POSSIBLE: msg("data can be lost"),
}


def means_cell(recovery: Recovery) -> Message:
    """Fill a column that is headed "Recovery"."""
    if recovery.means is Means.OUTAGE:
        return msg_n("{n} VM stays off", "{n} VMs stay off", recovery.count) if recovery.count else msg("VMs stay off")
    return _MEANS_CELLS.get(recovery.means) or msg_in("recovery", "automatic")


def outage_cell(recovery: Recovery) -> Message:
    if not recovery.time_s:
        return msg_in("outage", "none")
    if recovery.time_s == inf:
        endless = {Means.RESTORE: msg("until restored"), Means.LOST: msg("until rebuilt")}
        return endless.get(recovery.means, msg("until repair"))
    if recovery.certainty is Certainty.AFTER_DELIVERY:
        return msg("hardware delivery + {time}", time=estimate_text(recovery.time_s))
    return _figure(recovery.time_s, recovery.certainty)


def loss_cell(recovery: Recovery) -> Message:
    """Fill a column that is headed "Data lost"."""
    return _LOSS_CELLS.get(recovery.loss) or _figure(recovery.loss_s, recovery.certainty)


def _figure(time_s: float, certainty: Certainty) -> Message:
    time = estimate_text(time_s)
    return msg("at least {time}", time=time) if certainty is Certainty.LOWER_BOUND else time


def loss_note(recovery: Recovery) -> Message | None:
    """Name the lost data in a cell without such a heading; None if there is none."""
    if recovery.loss is LostData.NONE:
        return None
    if recovery.loss is LostData.TIMED:
        return msg("{time} of data lost", time=estimate_text(recovery.loss_s))
    return BACKUPS_LOST if recovery.loss is LostData.ALL else msg("data may be lost")


def recovery_clause(recovery: Recovery, vms: Message | None = None) -> Message:
    if recovery.takeovers:
        return _with_takeovers(recovery, recovery_clause(recovery.of_vms, vms), with_loss=True)
    outage, loss = outage_clause(recovery, vms), loss_clause(recovery)
    return msg("{outage}, and {loss}", outage=outage, loss=loss) if loss else outage


def outage_clause(recovery: Recovery, vms: Message | None = None) -> Message:
    """Say how long the VMs are down, and how they come back.

    ``vms`` is the subject. It is plural where the recovery is automatic, and otherwise counts the VMs.
    """
    if recovery.takeovers:
        return _with_takeovers(recovery, outage_clause(recovery.of_vms, vms), with_loss=False)
    n = recovery.count
    vms = vms or msg_n("{n} VM", "{n} VMs", n)
    if not n and not recovery.is_automatic:  # only VMs that did not run before are hit
        return msg("some VMs cannot run")
    time = estimate_text(recovery.time_s)
    automatic = msg("{vms} run again automatically after {time}", vms=vms, time=time)
    clauses = {
        Means.UNAFFECTED: msg("{vms} keep running", vms=vms),
        Means.ON_SITE: automatic,
        Means.FAILOVER: automatic,
        Means.MANUAL: msg("an administrator restarts {vms} in about {time}", vms=vms, time=time),
        Means.OUTAGE: msg_n("{vms} stays off until the repair", "{vms} stay off until the repair", n, vms=vms),
        Means.UNREACHABLE: msg("users cannot reach {vms} until the repair", vms=vms),
        Means.RESTORE: _restore_clause(recovery, vms, time),
        Means.LOST: msg_n("{vms} is lost with every backup", "{vms} are lost with every backup", n, vms=vms),
    }
    return clauses[recovery.means]


def _with_takeovers(recovery: Recovery, of_vms: Message, *, with_loss: bool) -> Message:
    """Add which partners take over.

    The text ``of_vms`` is left out if it says that all VMs keep running, which would not be true of the members.
    """
    are_vms_hit = recovery.of_vms.means is not Means.UNAFFECTED
    return with_semicolons(of_vms if are_vms_hit else None, takeovers_clause(recovery.takeovers, with_loss=with_loss))


def _restore_clause(recovery: Recovery, vms: Message, time: Message) -> Message:
    if recovery.time_s == inf:
        return msg("{vms} must be restored from a backup", vms=vms)
    restored = msg_n("{vms} is restored from backup", "{vms} are restored from backup", recovery.count, vms=vms)
    if recovery.certainty is Certainty.AFTER_DELIVERY:
        return msg("{restored} about {time} after new hardware arrives", restored=restored, time=time)
    return msg("{restored} in about {time}", restored=restored, time=time)


def loss_clause(recovery: Recovery) -> Message | None:
    """Return None if no data is lost, or if the outage's clause says that all is."""
    if recovery.loss is LostData.TIMED:
        return msg("up to {time} of data is lost", time=estimate_text(recovery.loss_s))
    if recovery.loss is LostData.POSSIBLE and recovery.means is Means.OUTAGE:
        return msg("the data may have to be restored from a backup")
    return _LOSS_CLAUSES.get(recovery.loss)


def restore_sentence(restore: Restore) -> Message:
    return sentence_of(recovery_clause(recovery_by(restore)))


def restore_explanation(restore: Restore) -> Message:
    """Add to the sentence what it assumes of the hardware."""
    return sentences(restore_sentence(restore), hardware_wait(restore))


def hardware_wait(restore: Restore | None) -> Message | None:
    if restore is None or not restore.last.wait_s:
        return None
    if restore.last.wait_s == inf:
        return msg("No hardware with enough room is left, and the wait for its replacement is not stated.")
    time = exact_duration_text(microseconds(restore.last.wait_s))
    return msg("The time includes {time} for replacement hardware.", time=time)
