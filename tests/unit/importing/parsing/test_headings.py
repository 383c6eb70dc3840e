"""What lists call their columns is known in English and Czech, whatever its case, accents and units."""

import pytest

from designer.importing.parsing.headings import GUEST, HOST, Heading, headings


@pytest.mark.parametrize(
    ("heads", "facts"),
    [
        (("VM", "CPUs", "Memory", "Host"), ("name", "vcpus", "memory.startup_mib", "node")),
        (("NÁZEV", "Počet procesorů", "pamet", "hostitel"), ("name", "vcpus", "memory.startup_mib", "node")),
        (("Owner", "Disk", "vCPU", "Name"), ("node", "disk_gib", "vcpus", "name")),
        (("HostName", "vCPU"), ("name", "vcpus")),
        (("HostName", "VM"), ("node", "name")),
    ],
)
def test_columns_are_found_by_their_names_in_any_order(heads, facts) -> None:
    found = headings(heads, GUEST)

    assert tuple(found[place].fact if place in found else None for place in range(len(heads))) == facts


@pytest.mark.parametrize(
    ("head", "unit"),
    [
        ("Memory (GB)", "gb"),
        ("RAM [MB]", "mb"),
        ("Operační paměť v GB", "gb"),
        ("Total memory", ""),
        ("RAM, MiB", "mib"),
    ],
)
def test_a_unit_in_a_heading_is_recognized(head: str, unit: str) -> None:
    assert headings((head,), HOST) == {0: Heading("memory_mib", unit)}


def test_a_fact_is_found_once() -> None:
    assert headings(("RAM", "Memory assigned"), GUEST) == {1: Heading("memory.startup_mib")}
