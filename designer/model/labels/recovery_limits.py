"""The words for an RTO and an RPO, such as "automatic, RTO 5 min, RPO 0 s"."""

from designer.base.texts import Message, msg, msg_in, with_commas
from designer.base.units import exact_duration_text, microseconds
from designer.model.policy import RecoveryTargets


def limits_text(targets: RecoveryTargets) -> Message:
    manner = (
        msg_in("recovery is", "automatic") if targets.is_automatic else msg_in("requirement", "manual recovery allowed")
    )
    return with_limits(manner, targets)


def with_limits(text: Message, targets: RecoveryTargets) -> Message:
    for name, limit_s in (("RTO", targets.rto_s), ("RPO", targets.rpo_s)):
        if limit_s is not None:
            time = exact_duration_text(microseconds(limit_s))
            text = with_commas(text, msg("{name} {time}", name=name, time=time))
    return text
