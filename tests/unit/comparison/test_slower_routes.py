"""Compare says what the advised least rate of the routes costs."""

from dataclasses import replace

from designer.assessment.assess import assess
from designer.assets.translations import translator
from designer.comparison.slower_routes import slower_routes
from designer.model.project import Project
from designer.planning.advice import todays_blueprint
from designer.planning.blueprint import build
from designer.planning.generate import generate
from designer.planning.sizing.links import with_set_rate


def stretched(**changes):
    return generate(build(replace(todays_blueprint(), primary=2, secondary=2, **changes)))


def assessed(design):
    return assess(design, Project(designs=(design,)))


def test_a_small_estate_is_told_what_routes_of_one_gigabit_would_save():
    variant = assessed(stretched(vms=6))
    # Two routes for five years, each 9 Gbit/s slower at 1,200 a year, and 5 % more for 20 km.
    saving = 2 * 5 * 9 * 1200 * 1.05

    text = " ".join(translator("en").render(slower_routes(variant).advice).split())

    assert "have 10 Gbit/s" in text
    assert f"only 1 Gbit/s, at which it would cost about {round(100 * saving / variant.total.amount)} %" in text


def test_routes_whose_rate_the_architect_has_set_get_no_advice():
    design = stretched(vms=6)

    assert slower_routes(assessed(with_set_rate(design, [route.id for route in design.routes], 10_000))) is None


def test_routes_that_need_their_rate_get_no_advice():
    # Emptying a site of 80 × 64 GiB in two hours takes over 6 Gbit/s.
    assert slower_routes(assessed(stretched(vms=160, vm_memory_mib=64 * 1024))) is None


def test_a_rate_at_which_a_busy_vm_could_not_migrate_is_not_offered():
    # 600 MiB/s of changed memory are 5 Gbit/s, which no lower usual rate outruns.
    design = stretched(vms=6)
    busy = design.vms[0].evolve(dirty_mib_s=600)

    assert slower_routes(assessed(design.evolve(vms=(busy, *design.vms[1:])))) is None
