"""PowerShell dialects by Windows version. A runbook uses exactly one (see docs/runbook.md)."""

from enum import StrEnum

from designer.base.texts import Message, msg
from designer.infrastructure.storage.racks import site_fault_domains
from designer.model.design import Design
from designer.model.era import Era
from designer.planning.extent import oldest_era


class BuiltInGroup(StrEnum):
    """A group that every cluster has, by its ``GroupType``. Its name depends on the language of Windows."""

    CORE = "Cluster"
    AVAILABLE_STORAGE = "AvailableStorage"


_ENGLISH_NAMES = {BuiltInGroup.CORE: "Cluster Group", BuiltInGroup.AVAILABLE_STORAGE: "Available Storage"}


class Dialect(StrEnum):
    """The Windows generation that commands are written for, oldest first."""

    W2008R2 = "2008r2"
    W2012R2 = "2012r2"
    W2016 = "2016+"

    @property
    def knows_hyper_v_cmdlets(self) -> bool:
        """Whether there is a Hyper-V module, and with it ``-MigrationType`` and ``-Drain``."""
        return self is not Dialect.W2008R2

    @property
    def preamble(self) -> str:
        """What a session needs before the first cluster cmdlet: PowerShell 2.0 does not load modules on demand."""
        return "" if self.knows_hyper_v_cmdlets else "Import-Module FailoverClusters"

    @property
    def least_powershell(self) -> str:
        """The PowerShell version that ships with the dialect's oldest Windows version."""
        return {Dialect.W2008R2: "2.0", Dialect.W2012R2: "3.0", Dialect.W2016: "5.1"}[self]

    @property
    def label(self) -> Message:
        return _LABELS[self]

    def find_group(self, group: BuiltInGroup) -> str:
        """Return the command that finds the group: by type, or in 2008 R2, which has no types, by its English name."""
        if self is Dialect.W2008R2:
            return f"Get-ClusterGroup -Name '{_ENGLISH_NAMES[group]}'"
        return f"Get-ClusterGroup | Where-Object {{ $_.GroupType -eq '{group}' }}"


_LABELS = {
    Dialect.W2008R2: msg("Windows Server 2008 R2"),
    Dialect.W2012R2: msg("Windows Server 2012 and 2012 R2"),
    Dialect.W2016: msg("Windows Server 2016 and newer"),
}
_BY_ERA = {
    Era.W2008R2: Dialect.W2008R2,
    Era.W2008R2SP1: Dialect.W2008R2,
    Era.W2012: Dialect.W2012R2,
    Era.W2012R2: Dialect.W2012R2,
}


def dialect_of(design: Design) -> Dialect:
    """Return the dialect of the oldest node, or the newest dialect if there are no nodes."""
    return _BY_ERA.get(oldest_era(design), Dialect.W2016)


def is_site_aware(design: Design, dialect: Dialect) -> bool:
    """Whether Build creates a fault domain for each site; a campus cluster has racks instead."""
    return dialect is Dialect.W2016 and len(site_fault_domains(design)) > 1
