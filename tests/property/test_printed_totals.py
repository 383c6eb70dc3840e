"""Each total of the high-level design, wherever it is printed, equals arithmetic on the inventory."""

import re
from decimal import ROUND_CEILING, Context, Decimal
from random import Random

import pytest

from designer.base.texts import ENGLISH
from designer.model.project import Project
from designer.model.requirements import Tier, TierTargets
from designer.model.workload import ServiceKind
from designer.planning.generate import generate
from designer.planning.structure.by_architecture import with_reachable_targets
from designer.report.content import Cell, Table, texts_in, walk
from designer.report.profile import Profile
from designer.report.sections.story.headlines import need_headline
from tests.support.documents import assemble
from tests.support.estates import estate
from tests.support.own_wording import writer_of
from tests.support.restores import with_policy
from tests.support.services import marked
from tests.support.tiers import TEST, tiered

SHAPES = {
    "activecluster": (2, 2),
    "hyper-v-replica": (2, 1),
    "storage-replica": (2, 1),
    "none": (3, 0),
    "s2d-campus": (2, 2),
    "other-replication": (2, 2),
    "srdf-ce": (1, 1),
}
GOLD = Tier(name="Gold", site=TierTargets(rto_s=3600, rpo_s=900))
SILVER = Tier(name="Silver", site=TierTargets(rto_s=14_400, rpo_s=900))
TOTALS = (
    r"to run (\d+) virtual machines",
    r"for (\d+) virtual machines",
    r"of the (\d+) virtual machines",
    r"[Aa]ll (\d+) virtual machines",
    r"\d+ of (\d+) VMs must survive",
    r"\d+ of (\d+), with ",
)


def seeded_design(seed):
    """Return a design, and the number of VMs that each of its tiers was given."""
    chance = Random(seed)
    product = list(SHAPES)[seed % len(SHAPES)]
    sizes = {tier: chance.randint(2, 5) for tier in chance.choice([(GOLD,), (GOLD, TEST), (GOLD, SILVER, TEST)])}
    design, start, members = estate(product, SHAPES[product], sum(sizes.values())), 0, []
    for tier, size in sizes.items():
        members.append((tier, slice(start, start + size)))
        start += size
    [design] = with_reachable_targets([design])
    design = generate(tiered(design, *members))
    if kind := chance.choice([None, *ServiceKind]):
        design = marked(design, kind)
    return with_policy(design) if chance.random() < 0.5 else design, {tier.name: size for tier, size in sizes.items()}


def values(table):
    rows = (row for row in table.rows if isinstance(row, tuple))
    return [[ENGLISH.render(cell.text if isinstance(cell, Cell) else cell) for cell in row] for row in rows]


def mbit(text):
    value, unit = text.split()
    return Decimal(value.replace(",", "")) * {"Mbit/s": 1, "Gbit/s": 1000}[unit]


@pytest.mark.every_case
@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("seed", range(21))
def test_every_total_equals_the_sum_of_the_inventory(seed):
    design, sizes = seeded_design(seed)
    total = sum(sizes.values())
    blocks = assemble(writer_of(Project(designs=(design,))).evidence, Profile.HLD, "").blocks
    text = " ".join(map(ENGLISH.render, (*texts_in(blocks), need_headline(design)))).replace("\u00a0", " ")
    tables = {block.name: values(block) for block in walk(blocks) if isinstance(block, Table)}

    assert {int(count) for pattern in TOTALS for count in re.findall(pattern, text)} == {total}
    assert set(re.findall(r"(\d+)(?: of \d+)? VMs must survive the loss", text)) == {str(total - sizes.get("Test", 0))}
    assert all(int(count) == sizes[tier] for count, tier in re.findall(r"the (\d+) (Gold|Silver|Test) VMs", text))
    assert re.findall(r"The design covers (\d+) VMs", text) == [str(total)]
    assert sum(int(row[1]) for row in tables["implementation/waves"]) == total
    if traffic := tables.get("networks/traffic"):
        *parts, needed = (mbit(row[-1]) for row in traffic)
        assert Context(prec=2, rounding=ROUND_CEILING).plus(sum(parts)) == needed
    own_volumes = [lun for lun in design.luns if not lun.name.startswith("LOG")]
    if not design.replica and (volumes := tables.get("storage/volumes")):
        assert sum(int(row[2]) for row in volumes if row[1] != "log volume") == len(own_volumes)
    assert any(getattr(block, "name", "") == "registers/services" for block in walk(blocks)) == any(
        vm.service_kind for vm in design.vms
    )
