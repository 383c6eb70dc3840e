"""Tell our own rewriting of a passage from a change of the design.

The architect's text is to check once the generated one that it replaced has changed. Where a release has rewritten
that passage, the two always differ. A text from before that release is therefore judged by its basis alone.
"""

from fnmatch import fnmatchcase

from designer.model.project_data.authoring import OwnPassage

EDITION = 1
"""That of today's generated texts. Releases up to 0.9 wrote edition 0."""

_REWRITTEN = (
    "summary/need",
    "summary/servers",
    "summary/downtime",
    "summary/main-failures",
    "summary/outcomes",
    "summary/other-risks",
    "registers/conclusion",
    "variants/conclusion",
    "variants/comparison*",
    "variants/diagrams",
    "variants/storage-drawbacks",
    "variants/why-storage",
    "variants/step-*",
    "variants/runner-up",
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
    "slides/decision/equipment",
    "slides/decision/to-confirm",
)
"""The passages whose generated text is another in this edition than in the one before."""


def predates_rewriting(stored: OwnPassage) -> bool:
    """Whether the architect's text replaced a generated one that we have rewritten since."""
    return stored.edition < EDITION and any(fnmatchcase(stored.name, pattern) for pattern in _REWRITTEN)
