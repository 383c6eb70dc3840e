"""The words for an RTO and an RPO, such as "automatic, RTO 5 min, RPO 0 s"."""

from designer.base.texts import Message, msg, msg_in, with_commas
from designer.base.units import exact_duration_text, microseconds
from designer.model.policy import RecoveryTargets


def limits_text(targets: RecoveryTargets) -> Message:
    return recovery_phrase(*_limits(targets), is_automatic=targets.is_automatic, is_target=True)


def recovery_phrase(
    rto: Message | None, rpo: Message | None, *, is_automatic: bool, is_target: bool = False
) -> Message:
    manual = msg_in("requirement", "may be manual") if is_target else msg_in("recovery is", "manual")
    return _with_times(msg_in("recovery is", "automatic") if is_automatic else manual, rto, rpo)


def with_limits(text: Message, targets: RecoveryTargets) -> Message:
    return _with_times(text, *_limits(targets))


def _limits(targets: RecoveryTargets) -> tuple[Message | None, Message | None]:
    rto, rpo = (None if it is None else exact_duration_text(microseconds(it)) for it in (targets.rto_s, targets.rpo_s))
    return rto, rpo


def _with_times(text: Message, rto: Message | None, rpo: Message | None) -> Message:
    for name, time in (("RTO", rto), ("RPO", rpo)):
        if time is not None:
            text = with_commas(text, msg("{name} {time}", name=name, time=time))
    return text
