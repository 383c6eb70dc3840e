"""Tell our own rewriting of a passage from a change of the design.

The architect's text is flagged as "to check" once the generated text that it replaced has changed. If a release has
rewritten that passage, the stored and the new generated text always differ, even for the same design. An own text from
before that release is therefore flagged only if its basis has changed: the client's facts or the bill.
"""

from fnmatch import fnmatchcase

from designer.model.project_data.authoring import OwnPassage

EDITION = 1
"""The edition of today's generated texts. Releases up to 0.9 wrote edition 0."""

_REWRITTEN = (
    "summary/need",
    "summary/servers",
    "summary/price",
    "summary/downtime",
    "summary/main-failures",
    "summary/outcomes",
    "summary/other-risks",
    "summary/question-targets*",
    "registers/conclusion",
    "variants/conclusion",
    "variants/comparison*",
    "variants/diagrams",
    "variants/storage-drawbacks",
    "variants/why-storage",
    "variants/step-*",
    "variants/runner-up",
    "*variants/diagram",
    "*architecture/diagram",
    "*architecture/cloud-witness",
    "*storage/principle*",
    "*quorum/arbitration*",
    "capacity/conclusion",
    "capacity/workload*",
    "storage/conclusion",
    "storage/storage-drawbacks",
    "networks/conclusion",
    "networks/route-rate",
    "scope/covered",
    "implementation/waves/note",
    "migration/conclusion",
    "outages/conclusion",
    "outages/failures/note",
    "outages/precautions",
    "materials/conclusion",
    "*materials/bill/note",
    "lld/materials/indicative-cost",
    "registers/services*",
    "directory/needs",
    "backup/advice",
    "monitoring/conclusion",
    "assumptions/conclusion",
    "assumptions/limits",
    "implementation/conclusion",
    "implementation/move",
    "lld/migration/conclusion",
    "scenarios/*/result",
    "scenarios/*/remarks",
    "slides/scenario/*/result",
    "slides/scenario/*/remarks",
    "slides/need/title",
    "slides/options/caveats",
    "slides/options/omitted",
    "slides/migration/title",
    "slides/risks/other-tiers",
    "slides/risks/removed-votes",
    "summary/risk-removed-votes",
    "slides/decision/equipment",
    "slides/decision/to-confirm",
)
"""Patterns for the names of the passages that this edition words differently from the one before."""


def predates_rewriting(stored: OwnPassage) -> bool:
    """Whether the architect's text replaced a generated one that we have rewritten since."""
    return stored.edition < EDITION and any(fnmatchcase(stored.name, pattern) for pattern in _REWRITTEN)
