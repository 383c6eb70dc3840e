"""The document's chapters and their order in each profile."""

from enum import StrEnum

from designer.base.texts import Message, msg
from designer.infrastructure.storage.racks import spans_racks
from designer.model.design import Design
from designer.report.profile import Profile


class Chapter(StrEnum):
    """A chapter that the user can add or omit; the value is its name on the command line."""

    SUMMARY = "summary"
    SCOPE = "scope"
    CURRENT_STATE = "current-state"
    REGISTERS = "registers"
    CHANGES = "changes"
    VARIANTS = "variants"
    CRITERIA = "criteria"
    ARCHITECTURE = "architecture"
    HOW_IT_WORKS = "how-it-works"
    SITES = "sites"
    NODES = "nodes"
    ADDRESSES = "addresses"
    CABLING = "cabling"
    STORAGE = "storage"
    GROUPS = "groups"
    QUORUM = "quorum"
    SETTINGS = "settings"
    NETWORKS = "networks"
    DIRECTORY = "directory"
    SECURITY = "security"
    BACKUP = "backup"
    MONITORING = "monitoring"
    MIGRATION = "migration"
    OUTAGES = "outages"
    SCENARIOS = "scenarios"
    FAILURES = "failures"
    FINDINGS = "findings"
    CAPACITY = "capacity"
    IMPLEMENTATION = "implementation"
    MOVE = "move"
    MATERIALS = "materials"
    SINGLE_POINTS = "single-points"
    AVAILABILITY = "availability"
    RUNBOOK = "runbook"
    ASSUMPTIONS = "assumptions"
    ALL_CHANGES = "all-changes"
    GLOSSARY = "glossary"
    VMS = "vms"
    INSTALLED_STATE = "installed-state"
    INSTALLATION = "installation"
    VALIDATION = "validation"
    TESTS = "tests"
    ACCEPTANCE = "acceptance"

    @property
    def heading(self) -> Message:
        """The title shown in the chapter selection."""
        return _TITLES[self]


_TITLES = {
    Chapter.SUMMARY: msg("Summary"),
    Chapter.SCOPE: msg("Scope"),
    Chapter.CURRENT_STATE: msg("Current state"),
    Chapter.REGISTERS: msg("Requirements and decisions"),
    Chapter.CHANGES: msg("Changes"),
    Chapter.VARIANTS: msg("Options considered"),
    Chapter.CRITERIA: msg("Detailed comparison"),
    Chapter.ARCHITECTURE: msg("Architecture"),
    Chapter.HOW_IT_WORKS: msg("How it works"),
    Chapter.SITES: msg("Sites, servers and networks"),
    Chapter.NODES: msg("Server configuration"),
    Chapter.ADDRESSES: msg("Address plan"),
    Chapter.CABLING: msg("Cabling and switch ports"),
    Chapter.STORAGE: msg("Storage and replication"),
    Chapter.GROUPS: msg("Resource groups"),
    Chapter.QUORUM: msg("Cluster and quorum"),
    Chapter.SETTINGS: msg("Cluster settings"),
    Chapter.NETWORKS: msg("Networks"),
    Chapter.DIRECTORY: msg("Active Directory and DNS"),
    Chapter.SECURITY: msg("Security"),
    Chapter.BACKUP: msg("Backup"),
    Chapter.MONITORING: msg("Monitoring"),
    Chapter.MIGRATION: msg("Live migration to the other site"),
    Chapter.OUTAGES: msg("When something fails"),
    Chapter.SCENARIOS: msg("Scenarios"),
    Chapter.FAILURES: msg("Failure modes and effects"),
    Chapter.FINDINGS: msg("Findings"),
    Chapter.CAPACITY: msg("Capacity"),
    Chapter.IMPLEMENTATION: msg("Implementation"),
    Chapter.MOVE: msg("The move of the VMs"),
    Chapter.MATERIALS: msg("Bill of materials"),
    Chapter.SINGLE_POINTS: msg("Single points of failure"),
    Chapter.AVAILABILITY: msg("Availability"),
    Chapter.RUNBOOK: msg("Runbook"),
    Chapter.ASSUMPTIONS: msg("Modelling assumptions"),
    Chapter.ALL_CHANGES: msg("Full list of changes"),
    Chapter.GLOSSARY: msg("Glossary"),
    Chapter.VMS: msg("Appendix: Virtual machines"),
    Chapter.INSTALLED_STATE: msg("Design and installed state"),
    Chapter.INSTALLATION: msg("Installation register"),
    Chapter.VALIDATION: msg("Validation record"),
    Chapter.TESTS: msg("Test plan"),
    Chapter.ACCEPTANCE: msg("Acceptance"),
}

_CHAPTERS = {
    Profile.HLD: (
        Chapter.SUMMARY,
        Chapter.SCOPE,
        Chapter.CURRENT_STATE,
        Chapter.REGISTERS,
        Chapter.CHANGES,
        Chapter.VARIANTS,
        Chapter.CRITERIA,
        Chapter.ARCHITECTURE,
        Chapter.HOW_IT_WORKS,
        Chapter.CAPACITY,
        Chapter.SITES,
        Chapter.STORAGE,
        Chapter.NETWORKS,
        Chapter.QUORUM,
        Chapter.SETTINGS,
        Chapter.MIGRATION,
        Chapter.OUTAGES,
        Chapter.SCENARIOS,
        Chapter.SINGLE_POINTS,
        Chapter.FAILURES,
        Chapter.AVAILABILITY,
        Chapter.DIRECTORY,
        Chapter.SECURITY,
        Chapter.BACKUP,
        Chapter.MONITORING,
        Chapter.IMPLEMENTATION,
        Chapter.MATERIALS,
        Chapter.RUNBOOK,
        Chapter.TESTS,
        Chapter.FINDINGS,
        Chapter.ASSUMPTIONS,
        Chapter.ALL_CHANGES,
        Chapter.GLOSSARY,
        Chapter.VMS,
    ),
    Profile.LLD: (
        Chapter.VARIANTS,
        Chapter.REGISTERS,
        Chapter.CHANGES,
        Chapter.SITES,
        Chapter.NODES,
        Chapter.NETWORKS,
        Chapter.ADDRESSES,
        Chapter.CABLING,
        Chapter.STORAGE,
        Chapter.GROUPS,
        Chapter.QUORUM,
        Chapter.SETTINGS,
        Chapter.MIGRATION,
        Chapter.FAILURES,
        Chapter.AVAILABILITY,
        Chapter.CAPACITY,
        Chapter.MATERIALS,
        Chapter.FINDINGS,
        Chapter.ASSUMPTIONS,
        Chapter.RUNBOOK,
        Chapter.TESTS,
        Chapter.MOVE,
        Chapter.ALL_CHANGES,
        Chapter.GLOSSARY,
    ),
    Profile.AS_BUILT: (
        Chapter.VARIANTS,
        Chapter.INSTALLED_STATE,
        Chapter.INSTALLATION,
        Chapter.NODES,
        Chapter.ADDRESSES,
        Chapter.SITES,
        Chapter.NETWORKS,
        Chapter.CABLING,
        Chapter.STORAGE,
        Chapter.GROUPS,
        Chapter.SETTINGS,
        Chapter.VALIDATION,
        Chapter.FINDINGS,
        Chapter.TESTS,
        Chapter.ACCEPTANCE,
    ),
}

_OPTIONAL = {
    Profile.HLD: (
        Chapter.CRITERIA,
        Chapter.SITES,
        Chapter.QUORUM,
        Chapter.SETTINGS,
        Chapter.SINGLE_POINTS,
        Chapter.FAILURES,
        Chapter.AVAILABILITY,
        Chapter.DIRECTORY,
        Chapter.SECURITY,
        Chapter.MONITORING,
        Chapter.RUNBOOK,
        Chapter.TESTS,
        Chapter.FINDINGS,
        Chapter.ALL_CHANGES,
        Chapter.GLOSSARY,
    ),
    Profile.LLD: (
        Chapter.MIGRATION,
        Chapter.AVAILABILITY,
        Chapter.CAPACITY,
        Chapter.ASSUMPTIONS,
        Chapter.ALL_CHANGES,
        Chapter.GLOSSARY,
    ),
}
HLD_TITLES = {
    Chapter.REGISTERS: msg("Requirements"),
    Chapter.ARCHITECTURE: msg("The design"),
    Chapter.CAPACITY: msg("Servers and capacity"),
    Chapter.MATERIALS: msg("What to buy and to provide"),
    Chapter.ASSUMPTIONS: msg("Assumptions"),
}


def optional_chapters(profile: Profile) -> tuple[Chapter, ...]:
    """Return the profile's chapters that are printed only on request."""
    return _OPTIONAL.get(profile, ())


def heading_in(design: Design | None, chapter: Chapter) -> Message:
    """Return the heading that fits one site, two racks, or two clusters."""
    if design is not None and design.is_single_site and chapter is Chapter.STORAGE:
        return msg("Storage")
    if design is not None and design.replica and chapter is Chapter.MIGRATION:
        return msg("Planned failover")
    if design is not None and spans_racks(design) and chapter is Chapter.MIGRATION:
        return msg("Live migration to the other rack")
    return chapter.heading


def variants_heading(profile: Profile) -> Message:
    """Return the heading of the chapter with the diagrams, which depends on what it holds."""
    return (Chapter.VARIANTS if profile is Profile.HLD else Chapter.ARCHITECTURE).heading


def chapters_of(profile: Profile) -> tuple[Chapter, ...]:
    return _CHAPTERS[profile]


SHEET_CHAPTERS = frozenset(
    {Chapter.SITES, Chapter.STORAGE, Chapter.ADDRESSES, Chapter.CABLING, Chapter.MATERIALS}
    | {Chapter.TESTS, Chapter.FAILURES, Chapter.REGISTERS, Chapter.MOVE}
)
"""The chapters that have a sheet in the workbook."""
