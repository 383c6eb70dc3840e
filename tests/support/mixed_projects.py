"""Projects of imaginary clients, one for each seed, made with ``import`` and ``update`` as a user would.

They mix tiers, services, backup, prices, bandwidth limits, stars and every architecture. Many are unfit on purpose.
"""

from functools import cache
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory

import pytest

from designer.costs.price_rows import price_rows
from designer.editing.commands.prices import SetPrices
from designer.model.prices import Price
from designer.persistence.files import load
from tests.support.commands import in_process

SEEDS = [pytest.param(seed, marks=() if seed < 20 else pytest.mark.release) for seed in range(200)]
"""Every change is checked on the first twenty."""
TODAY = "2027-01-05"

_COUNTS_BY_STORAGE = {
    "active-active": ("1+1", "2+1", "2+2", "3+3"),
    "storage-replica": ("1+1", "2+1", "2+2", "3+2"),
    "hyper-v-replica": ("1+1", "2+1", "3+2"),
    "s2d-stretch": ("2+2", "3+3"),
    "none": ("2+0", "3+0"),
    "s2d-campus": ("1+1", "2+2"),
    "other-replication": ("2+1", "2+2"),
    "activecluster": ("2+2",),
    "srdf-ce": ("2+1", "2+2"),
}
FURTHER_PRODUCTS = (
    ("peer-persistence", "snapmirror-active-sync", "mirrorview-ce"),
    ("powerstore-metro", "srdf-metro", "vplex-metro"),
)
"""The products that no seed chooses, in groups for one project each."""
_TIER_TARGETS = ("1min,0", "15min,0", "1h,5min", "4h,15min", "8h,1h", "96h,48h")


@cache
def mixed_project(seed, products=()):
    """``products`` take the place of those that the seed would choose."""
    random = Random(seed)
    with TemporaryDirectory() as folder:
        inventory, file = Path(folder, "vms.csv"), Path(folder, "client.geocluster")
        inventory.write_text(_inventory(random), encoding="utf-8")
        for words in (
            ("import", inventory, "-o", file, *_import_options(random, seed, products)),
            ("update", file, "-o", file, *_update_options(random)),
        ):
            result = in_process(*words)
            assert result.returncode == 0, (words, result.stderr)
        project = load(file)

    project = _with_prices(project, random)
    if random.random() < 0.6:
        reason = random.choice(("", "The operations team knows this platform."))
        project = project.evolve(recommended=random.choice(project.designs).id, recommendation_reason=reason)
    return project


def _inventory(random):
    counts = {"dc": 2, "sql": 2, "app": random.randint(2, 24), "test": random.randint(1, 8)}
    lines = ["Name,vCPUs,Memory GiB,Disk GiB"]
    for prefix, count in counts.items():
        for number in range(1, count + 1):
            sizes = random.choice((2, 4, 8)), random.choice((4, 8, 16, 64)), random.choice((80, 300, 2000))
            lines.append(f"{prefix}{number:02},{','.join(map(str, sizes))}")
    return "\n".join(lines)


def first_product(seed):
    """The seed chooses the first product, so that a few seeds cover them all."""
    return list(_COUNTS_BY_STORAGE)[seed % len(_COUNTS_BY_STORAGE)]


def _import_options(random, seed, products):
    first = first_product(seed)
    others = [product for product in _COUNTS_BY_STORAGE if product != first]
    storage = products or [first, *random.sample(others, random.choice((0, 1, 2, 2, 3)))]
    nodes = [random.choice(_COUNTS_BY_STORAGE.get(product, ("2+1", "2+2"))) for product in storage]
    options = ["--era", "2025", "--nodes", ",".join(nodes), "--storage", ",".join(storage)]
    options += ["--witness", random.choice(("third", "third", "third", "cloud", "none"))]
    if random.random() < 0.8:
        options += ["--network", "converged"]
    if random.random() < 0.15:
        options += ["--node-memory-mib", str(1024 * random.choice((192, 384)))]
    return options


def _update_options(random):
    options = ["--growth", random.choice(("0", "20", "50"))]
    if random.random() < 0.65:
        gold, silver = sorted(random.sample(range(len(_TIER_TARGETS)), 2))
        options += ["--tier", f"Gold={_TIER_TARGETS[gold]}", "--tier", f"Silver={_TIER_TARGETS[silver]}"]
        options += ["--in-tier", "dc*=Gold", "--in-tier", "sql*=Gold", "--in-tier", "app*=Silver"]
        if random.random() < 0.7:
            options += ["--tier", "Test=backup", "--in-tier", "test*=Test"]
    if random.random() < 0.3:
        options += ["--service", "dc*=controllers", "--service", f"sql*={random.choice(('sync', 'async'))}-group"]
    if random.random() < 0.6:
        options += ["--backup", random.choice(("immutable-days=14", "repository-immutable-days=14", "days=30"))]
        options += ["--backup", f"copy={random.choice(('secondary', 'outside'))}"]
        if random.random() < 0.4:
            options += ["--backup", "replacement-wait-s=172800"]
    if random.random() < 0.8:
        options += ["--distance-km", random.choice(("0", "0", "15", "60", "280", "900"))]
    if random.random() < 0.45:
        options += ["--max-link-mbit", random.choice(("200", "1000", "1000", "5000"))]
    if random.random() < 0.4:
        options += ["--average-writes", random.choice(("2", "20", "90"))]
    if random.random() < 0.9:
        options.append("--follow")
    return options


def _with_prices(project, random):
    """Price no part, some or all, and perhaps ask for the indicative budget."""
    share = random.choice((0, 0, 0.4, 1))
    priced = [row for row in price_rows(project) if random.random() < share]
    changes = [
        row.change_to(Price(once=random.choice((200, 3000, 25_000)), yearly=random.choice((0, 500)))) for row in priced
    ]
    if changes:
        project = SetPrices(tuple(changes)).apply(project)
    return project.evolve(document=project.document.evolve(indicative_budget=random.random() < 0.4))
