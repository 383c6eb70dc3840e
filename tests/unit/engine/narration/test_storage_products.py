"""A run explains itself in the terms of the design's storage product."""

from designer.base.texts import ENGLISH
from designer.engine.serialize import run_json
from designer.engine.verify.explore import tasks
from designer.model.scenario import MovementKind
from tests.support.scripts import fails, ran, repairs
from tests.support.storage_findings import on


def steps(design, *actions):
    return run_json(ran(design, None, *actions), ENGLISH, design)["steps"]


def test_a_failover_is_not_promised_when_both_active_arrays_have_stopped():
    last = steps(on("activecluster"), fails("link:link-replication+mediator"))[-1]

    assert last["text"] == "VM-02: restart attempts on P2 are exhausted"
    assert last["why"].endswith("if another server can bring it online.")


def test_a_volume_step_has_the_products_state_names_and_source():
    step = next(step for step in steps(on("storage-replica"), fails("nodes:site-s")) if step["subject"] == "lun-01")

    assert (step["from"], step["to"]) == ("Synchronized", "Partitioned")
    assert (step["from_name"], step["to_name"]) == ("Continuously Replicating", "Waiting for Destination")
    assert step["source"] == "S56"


def test_a_refused_resume_names_the_state_as_the_product_does():
    narrated = steps(on("storage-replica"), repairs("pair:lun-01", 0))

    assert any("in the state Continuously Replicating." in step["text"] + step["why"] for step in narrated)


def test_exploration_moves_a_volume_only_where_that_reverses_replication():
    def moved(product):
        return {task.movement.lun for task in tasks(on(product)) if task.movement and is_move(task.movement)}

    def is_move(movement):
        return movement.kind is MovementKind.MOVE_VOLUME

    assert moved("storage-replica") == {"lun-01"}
    assert moved("activecluster") == set()
