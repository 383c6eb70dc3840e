"""What is ordered is cabled, what is cabled is ordered, and the acceptance tests name ports that exist.

The tests read the printed tables, as a builder does.
"""

import re
from collections import Counter
from functools import cache, lru_cache
from itertools import product
from random import Random
from types import SimpleNamespace

import pytest

from designer.base.texts import ENGLISH
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import LinkProtocol, SanProtocol
from designer.model.storage.catalogue import OFFERED
from designer.model.switch import NetworkLayout
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.network.layouts import with_san
from designer.planning.network.san import iscsi_misfit
from designer.planning.storage_choice import StorageChoice
from designer.report.content import Cell, GroupRow, Table, walk
from designer.report.sections.inventory.materials import materials_section
from designer.report.sections.lld.cabling import cable_list, cabling_section
from designer.resilience.evaluation.matrix import matrix
from designer.runbook.acceptance.plan import whole_plan
from tests.support.designs import changed_all
from tests.support.switched import in_one_duct, on_own_circuits

PRODUCTS = {offered.id: offered for offered in OFFERED}
CASES = [
    pytest.param((name, layout, san), id=f"{name} {layout} {san}")
    for name, layout, san in product(PRODUCTS, NetworkLayout, SanProtocol)
    if san is SanProtocol.FC or iscsi_misfit(PRODUCTS[name]) is None
]
PORTS = re.compile(r"((?:Switch|FC) \w+-\w) ports? ([\d–, …]*\d)")


@cache
def analysed(case: tuple[str, NetworkLayout, SanProtocol]) -> SimpleNamespace:
    """Build the case; its name seeds the size, the witness and what was edited."""
    name, layout, san = case
    dice, storage = Random(" ".join(case)), PRODUCTS[name]
    era = Era.W2008R2 if name in {"srdf-ce", "mirrorview-ce"} else Era.W2025
    nodes, witness = dice.choice((1, 2)), dice.choice((WitnessPlace.THIRD, WitnessPlace.PRIMARY))
    blueprint = Blueprint(nodes, nodes, era=era, vms=2, witness=witness, storage=StorageChoice(storage), network=layout)
    design = dice.choice((lambda same: same, in_one_duct, with_another_carrier))(with_san(build(blueprint), san))
    return SimpleNamespace(design=design, failures=matrix(design), migration=None)


def with_another_carrier(design: Design) -> Design:
    if any(link.protocol is LinkProtocol.SMB for link in design.replication_links):
        return on_own_circuits(design)
    return changed_all(design, "replication_links", protocol=LinkProtocol.IP, carried_by="link-lan")


def said(text) -> str:
    return ENGLISH.render(text.text if isinstance(text, Cell) else text).replace("\u00a0", " ")


def table(section, caption: str) -> Table:
    return next(block for block in walk((section,)) if isinstance(block, Table) and str(block.caption) == caption)


@lru_cache(maxsize=4)
def rows(design: Design, caption: str) -> list[list[str]]:
    listed = cable_list(design) if caption == "Cable schedule" else table(cabling_section(design), caption)
    return [list(map(said, row)) for row in listed.rows]


def bill_of(studied: SimpleNamespace) -> dict[str, list[list[str]]]:
    groups: dict[str, list[list[str]]] = {}
    for row in table(materials_section(studied), "Equipment, links and licences").rows:
        if isinstance(row, GroupRow):
            group = groups.setdefault(said(row.text), [])
        else:
            group.append(list(map(said, row)))
    return groups


def split_at_the_sites(design: Design) -> tuple[list[list[str]], list[list[str]]]:
    """Return the cables between the sites, and the others."""
    site = {row[0]: row[2] for row in rows(design, "Switches")}
    cables = rows(design, "Cable schedule")
    between = [row for row in cables if {row[1], row[3]} <= site.keys() and site[row[1]] != site[row[3]]]
    return between, [row for row in cables if row not in between]


def numbers(text: str) -> list[int]:
    if "…" in text:
        first, second, _, last = text.split(", ")
        return list(range(int(first), int(last) + 1, int(second) - int(first)))
    runs = (list(map(int, run.split("–"))) for run in text.split(", "))
    return [number for run in runs for number in range(run[0], run[-1] + 1)]


@pytest.mark.sweep(every=16)
@pytest.mark.parametrize("case", CASES)
def test_the_bill_and_the_cable_schedule_have_the_same_links_cables_and_switches(case):
    bill = bill_of(studied := analysed(case))
    between, local = split_at_the_sites(studied.design)
    circuits, witness_paths = [], 0
    for item, where, count in bill["Links"]:
        if "witness" in item:
            witness_paths += int(count)
        else:
            ends = re.split(r", and |, | and ", where)
            assert len(ends) == int(count)
            rate = item.removesuffix(", private fibre with optics").rpartition(", ")[2]
            circuits += [(end, rate) for end in ends]
    cables = Counter()
    for item, _, count in bill["Cables"]:
        cables["Fibre Channel" in item, item.rpartition(", ")[2]] += int(count)

    assert sorted(circuits) == sorted((f"{row[1]} – {row[3]}", row[5]) for row in between) != []
    assert witness_paths == len({row[3] for row in local if "witness" in row[6]})
    assert cables == Counter((row[3].startswith("FC "), row[5]) for row in local)
    assert sum(int(row[2]) for row in bill["Switches"]) == len(rows(studied.design, "Switches"))
    ethernet = [row[0] for row in bill["Switches"] if row[0].startswith("Ethernet")]
    assert all(any(row[5] in item for item in ethernet) for row in local if row[3].startswith("Switch "))
    if studied.design.uses_iscsi:
        assert not any("HBA" in row[0] for row in bill["Servers"])
        assert not any(row[0].startswith("FC ") for row in rows(studied.design, "Switches"))


@pytest.mark.sweep(every=16)
@pytest.mark.parametrize("case", CASES)
def test_the_acceptance_tests_name_ports_cables_and_vlans_that_exist(case):
    design = (studied := analysed(case)).design
    schedule = rows(design, "Cable schedule")
    cable_on = {(row[at], row[at + 1]): int(row[0]) for row in schedule for at in (1, 3)}
    trunks = rows(design, "Switch port configuration")
    cuts = []
    for test in whole_plan(design, studied.failures, None):
        step = said(test.step).partition("\n")[2]
        if test.event.startswith(("link:", "route:", "array:", "path:", "fabric:")):
            assert PORTS.search(step) or "VLAN interfaces" in step, step
        for sentence in step.split(". "):
            ports = [(switch, str(port)) for switch, listed in PORTS.findall(sentence) for port in numbers(listed)]
            pulled = sorted(cable_on[port] for port in ports)
            if listed := re.search(r"\(cables? (.*)\)", sentence):
                assert numbers(listed[1]) == pulled
                cuts.append(pulled)
            for vlan in re.findall(r"VLAN (\d+)", sentence):
                assert any(vlan in row[3].split(", ") for row in trunks if not ports or row[2] == "Inter-site link")

    assert [int(row[0]) for row in split_at_the_sites(design)[0]] in cuts
