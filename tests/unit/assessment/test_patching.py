"""The row for a patched server, held against the engine. ``tests/property/test_results_replay.py`` has more designs."""

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.patching_row import patching_row
from designer.engine.run import run
from designer.model.era import Era
from designer.model.products import product_named
from designer.model.scenario import Scenario
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import usual_choice
from tests.support.blueprints import built


def row_and_run(design):
    row = patching_row(Assessment(design))
    return row, run(design, Scenario(id="patch", name="patch", sequence=row.shown_by.actions))


def on(product, primary, secondary, witness=WitnessPlace.THIRD):
    storage = usual_choice(product_named(product), primary, secondary)
    return built(Blueprint(primary, secondary, witness, vms=2, era=Era.W2025, storage=storage))


def test_two_servers_with_static_votes_and_no_witness_lose_quorum():
    row, timeline = row_and_run(built(Blueprint(1, 1, vms=2)))

    assert len(timeline.still_down) == row.shown_by.off_count == 2
    assert "quorum" in str(row.detail)


def test_the_vms_of_a_single_host_must_be_shut_down():
    row, timeline = row_and_run(on("hyper-v-replica", 1, 1, WitnessPlace.NONE))

    assert len(timeline.still_down) == row.shown_by.off_count == 2


@pytest.mark.parametrize("product", ["storage-replica", "hyper-v-replica"])
def test_the_only_server_of_a_site_is_named_if_replication_stops_without_it(product):
    assert "S1" in str(patching_row(Assessment(on(product, 2, 1))).detail)
    assert "replication" not in str(patching_row(Assessment(on(product, 2, 2))).detail)
