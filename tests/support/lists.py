"""Plain lists, read as the import reads them."""

from designer.importing.column_mapping import NO_CHOICES, ColumnChoices
from designer.importing.formats import EstateReading, read
from designer.importing.inventory import Inventory
from designer.importing.kinds import InventoryKind
from designer.importing.missing_sizes import unanswered
from designer.importing.parsing.contents import Contents
from designer.importing.questions import Question

HEADS = "Name,vCPU,RAM (GB),Disk (GB)\n"


def reading_of(
    data: str | bytes, choices: ColumnChoices = NO_CHOICES, kind: InventoryKind | None = None
) -> EstateReading:
    reading = read(Contents("list", data.encode() if isinstance(data, str) else data), kind, choices)[1]
    assert isinstance(reading, EstateReading)
    return reading


def estate_of(data: str | bytes, choices: ColumnChoices = NO_CHOICES) -> Inventory:
    return reading_of(data, choices).estate


def sums(estate: Inventory) -> tuple[int, int, float, float]:
    """Return the number of VMs, their vCPUs, and their memory and disks in GiB."""
    vms = estate.machines
    memory_mib, disk_mib = sum(vm.memory_mib or 0 for vm in vms), sum(vm.disk_mib or 0 for vm in vms)
    return len(vms), sum(vm.processors or 0 for vm in vms), memory_mib / 1024, disk_mib / 1024


def required(estate: Inventory) -> tuple[Question, ...]:
    """Return the questions that stop an import of all its VMs."""
    return unanswered(estate, estate.machines)


def warnings(estate: Inventory) -> list[str]:
    return [str(question.warning()) for question in estate.open_questions]
