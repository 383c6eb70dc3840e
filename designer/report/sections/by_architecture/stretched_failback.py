"""How a stretched cluster returns to a repaired site: the runbook's failback in a few sentences."""

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg, msg_n, sentences
from designer.model.design import Design
from designer.model.products import products_of
from designer.resilience.failover.failback import automatic_failback_names, switched_manually


def stretched_failback(assessment: Assessment) -> Message:
    design = assessment.design
    return sentences(_resync(design), _move_back(assessment), _automatic_roles(design))


def _resync(design: Design) -> Message:
    products = products_of(design)
    arbitrations = [product.arbitration for product in products if product.arbitration]
    stops_after_failover = any(not arbitration.resumes_after_failover for arbitration in arbitrations)
    if stops_after_failover or not all(product.resumes for product in products):
        return msg(
            "After the repair, the servers rejoin and an administrator resumes any replication that has stopped."
        )
    return msg("After the repair, the servers rejoin and the storage resynchronizes automatically.")


def _move_back(assessment: Assessment) -> Message:
    design = assessment.design
    needs_switch = [bool(switched_manually(design, vm)) for vm in design.vms]
    if any(needs_switch) and not all(needs_switch):
        return msg(
            "The VMs then move back at a time that you choose; those whose storage is switched manually must stop."
        )
    if any(needs_switch):
        return msg(
            "In an agreed downtime, the VMs are then stopped, their storage is switched back, and they start again."
        )
    if assessment.blackout.time_s is None:
        return msg(
            "The workload then moves back at a time that you choose, with downtime where live migration is not "
            "possible."
        )
    return msg("The VMs then return by live migration, at a time that you choose.")


def _automatic_roles(design: Design) -> Message | None:
    count = len(automatic_failback_names(design))
    if not count:
        return None
    return msg_n(
        "{n} role has automatic failback, and does not wait for that.",
        "{n} roles have automatic failback, and do not wait for that.",
        count,
    )
