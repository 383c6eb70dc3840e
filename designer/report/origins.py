"""The footnote mark and footnote for assumed figures."""

from designer.base.texts import Message, msg

ASSUMED = "†"


def assumed_note() -> Message:
    return msg(
        "{sign} Assumption: an engineering estimate, not a vendor figure.",
        sign=ASSUMED,
    )
