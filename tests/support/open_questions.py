"""Projects whose recommendation has open questions."""

import re
from functools import cache

from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.table import CONFIRMED
from designer.model.prices import EditedRate, PriceList, Rate
from designer.model.project import Project
from designer.model.requirements import VENDOR_SUPPORT
from designer.planning.generate import generate
from tests.support.client_facts import edited
from tests.support.designs import changed
from tests.support.estates import estate


@cache
def variant_on(product, nodes=(2, 2), vms=12, distance_km=30):
    design = estate(product, nodes, vms, distance_km=distance_km, spread=True)
    return generate(design.evolve(id=product, label=product))


def project_of(*designs, **rates):
    edited_rates = tuple(EditedRate(rate=Rate[name.upper()], amount=amount) for name, amount in rates.items())
    project = Project(designs=designs, prices=PriceList(rates=edited_rates))
    # A design with two clusters is built without the demand that recovery be automatic.
    stretched = designs[0].cluster
    for design in designs[1:]:
        cluster = design.cluster.evolve(targets=stretched.targets)
        cluster = cluster.evolve(quorum=cluster.quorum.evolve(automatic_failover_wanted=True))
        project = project.with_design(design.evolve(cluster=cluster))
    return project


def stretch_or_replicate():
    return project_of(variant_on("storage-replica"), variant_on("hyper-v-replica", (2, 1)), variant_on("none", (2, 0)))


def supported(design):
    """Confirm the server vendor's support, so that S2D stretch competes on cost."""
    return CONFIRMED.write(design, {VENDOR_SUPPORT: True})


def pool_or_arrays(drive_tib=1500):
    designs = (supported(variant_on(product, vms=100)) for product in ("s2d-stretch", "storage-replica"))
    return project_of(*designs, drive_tib=drive_tib)


def with_dear_routes(*, is_busy):
    """Manual recovery is accepted, and only the rent of its bandwidth keeps the stretched cluster from winning."""
    designs = [variant_on(name, vms=100) for name in ("storage-replica", "hyper-v-replica")]
    if is_busy:
        designs = [generate(changed(design, "vms", "vm-01", dirty_mib_s=400.0)) for design in designs]
    rates = {"circuit_yearly": 0, "circuit_gbit_yearly": 6000, "witness_link_yearly": 0}
    manual = SetFact("storage-replica", "automatic-site-recovery", value=False)
    return edited(project_of(*designs, **rates), manual, SetFact("storage-replica", "vm-traffic", 5))


def stated_price(question):
    """Return the variant that is said to win, its price, and the next round price, at which it should not."""
    found = re.search(r"(?:^|\. )([^.]+) wins at or (below|above) ([\d,]+)", str(question.text))
    label, side, digits = found.groups()
    price = int(digits.replace(",", ""))
    if side == "below":
        return label, price, price + 10 ** (len(str(price)) - 2)
    return label, price, price - 10 ** (len(str(price - 1)) - 2)
