"""A high-level design of many machines lists them by size; the low-level one has them one by one."""

from designer.report.sections.inventory.infrastructure import vm_sizes
from tests.support.designs import changed
from tests.support.plain_texts import cells_of, plain
from tests.support.scripts import with_share


def test_vms_are_counted_by_size() -> None:
    """40 VMs of 4 GiB and 2 processors, but for one of 8 GiB."""
    design = with_share(vms=40)

    table = vm_sizes(changed(design, "vms", "vm-01", memory=design.vms[0].memory.evolve(startup_mib=8192)))

    assert [cells_of(row)[:4] for row in table.rows] == [
        ["39", "VM-02 and 38 more", "2", "4 GiB"],
        ["1", "VM-01", "2", "8 GiB"],
    ]
    assert "80 vCPUs and 164 GiB of startup memory" in plain(table.note)  # 39 × 4 + 8
