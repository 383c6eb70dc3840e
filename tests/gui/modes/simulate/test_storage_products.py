"""Simulate offers and shows what the design's storage product has, and nothing else."""

from designer.app.modes.simulate.scenarios.scenario_chooser import ScenarioChooser
from designer.app.modes.simulate.scenarios.scenario_titles import scenario_title
from designer.app.modes.simulate.views.run_facts import RunFacts
from designer.base.texts import ENGLISH
from designer.engine.run import run
from designer.engine.standard_scenarios.failures import failure
from designer.engine.standard_scenarios.offer import ScenarioParameter
from designer.model.storage.catalogue import SRDF_CE, STORAGE_REPLICA
from tests.support.product_designs import design_on
from tests.support.scenario_list import click_row, set_parameter, titles


def test_the_list_moves_a_volume_only_if_the_design_has_a_csv(qtbot, context):
    scenarios, design = ScenarioChooser(context), design_on(STORAGE_REPLICA)
    qtbot.addWidget(scenarios)
    scenarios.chosen.connect(scenarios.select)
    scenarios.set_design(design, ())
    click_row(scenarios, "Move a volume")

    with qtbot.waitSignal(scenarios.chosen) as chosen:
        set_parameter(scenarios, ScenarioParameter.VOLUME, design.luns[1].id)

    assert [action.command for action in chosen.args[0].sequence] == [f"move-volume {design.luns[1].id} s1"]
    assert ENGLISH.render(scenario_title(design, chosen.args[0])) == f"Move volume {design.luns[1].name} → S1"
    scenarios.set_design(design_on(SRDF_CE), ())
    assert "Move a volume" not in titles(scenarios)


def test_the_tables_of_a_run_speak_the_products_words():
    design = design_on(STORAGE_REPLICA)
    timeline = run(design, failure("nodes:site-s"))

    assert RunFacts(design, timeline).pair_state(timeline.end.pair("lun-01")) == "Waiting for Destination"
