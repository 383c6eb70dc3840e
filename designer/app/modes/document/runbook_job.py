"""The background job that generates a runbook."""

from msgspec import Struct

from designer.assets.translations import translator
from designer.base.texts import Language
from designer.model.design import Design
from designer.runbook.dialect import Dialect


class RunbookOrder(Struct, frozen=True):
    """The runbook to generate: file extension, language and the Windows dialect of its commands."""

    kind: str
    language: Language
    dialect: Dialect


def generate_runbook(design: Design, order: RunbookOrder, on: str) -> bytes:
    """Generate the runbook, evaluating waivers as of the date ``on``."""
    from designer.runbook.writers.document import runbook  # noqa: PLC0415 - not needed at startup

    return runbook(design, order.kind, translator(order.language), dialect=order.dialect, on=on)
