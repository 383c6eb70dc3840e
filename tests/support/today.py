"""A cluster that has grown over the years, and projects in which it is Today."""

from copy import replace
from functools import cache

from designer.editing.commands.today import MarkToday
from designer.editing.commands.variants import DuplicateDesign
from designer.model.era import Era
from designer.model.project import Project
from designer.model.set_values import as_set
from designer.model.storage.catalogue import ACTIVECLUSTER
from designer.model.value_kind import ValueKind
from designer.planning.advice import advised
from designer.planning.arithmetic.vm_mix import GENERAL
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.generate import generate
from designer.planning.network.layouts import layout_for
from designer.planning.storage_choice import usual_choice
from tests.support.edits import edited

TODAY_ID, COPY_ID = "today", "copy"


@cache
def grown_cluster(product=ACTIVECLUSTER, primary=2, secondary=2):
    """Each server has 2 × 16 cores, and 512 GiB at the primary site but only 192 GiB at the other."""
    blueprint = Blueprint(
        primary,
        secondary,
        WitnessPlace.PRIMARY if product is ACTIVECLUSTER else WitnessPlace.CLOUD,
        vms=40,
        era=Era.W2022,
        storage=usual_choice(product, primary, secondary),
        network=layout_for(product, Era.W2022),
        distance_km=8,
        growth_percent=20,
        automatic_votes=True,
    )
    design = build(advised(replace(blueprint, mix=GENERAL, automatic_csvs=True, automatic_array_csvs=True)))
    nodes = []
    for node in design.nodes:
        gib = 512 if node.site == "site-p" else 192
        sized = node.evolve(memory_mib=gib * 1024, sockets=2, cores_per_socket=16)
        nodes.append(as_set(sized, ValueKind.MEMORY, ValueKind.CPU))
    return generate(design.evolve(id=TODAY_ID, nodes=tuple(nodes)))


@cache
def with_today(*shape):
    return edited(Project(designs=(grown_cluster(*shape),)), MarkToday(TODAY_ID, "Today"))


@cache
def with_copy(*shape):
    """Today, and an unedited copy of it."""
    today, copy = edited(with_today(*shape), DuplicateDesign(TODAY_ID)).designs
    return with_today(*shape).evolve(designs=(today, copy.evolve(id=COPY_ID)))
