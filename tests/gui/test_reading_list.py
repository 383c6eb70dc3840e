"""A list of what differs: every sentence, and a sentence where there is nothing to say."""

from pytestqt.qtbot import QtBot

from designer.app.dialogs.recovering.change_list import ChangeListDialog, differences
from designer.app.services.context import AppContext
from designer.base.texts import msg
from designer.editing.commands.elements import RemoveElements
from designer.model.project import Project


def test_a_new_title_is_reported_and_equal_versions_are_said_to_be_equal(
    qtbot: QtBot, context: AppContext, project: Project
) -> None:
    changed = differences(project, project.evolve(title="Another"))
    shown = ChangeListDialog(context, msg("The file as it is now, beside yours"), changed)
    same = differences(project, project)
    equal = ChangeListDialog(context, msg("The file as it is now, beside yours"), same)
    qtbot.addWidget(shown)
    qtbot.addWidget(equal)

    assert shown.list.count() == len(changed) == 1
    assert shown.list.item(0).text() == "Title: “Two and one” → “Another”"
    assert equal.list.item(0).text() == "No differences."
    assert shown.list.accessibleName() == "The file as it is now, beside yours"


def test_each_fact_is_shown_with_its_value_before_and_after(context: AppContext, project: Project) -> None:
    design = project.designs[0]
    other = design.node("p2").evolve(memory_mib=131_072, votes=0)
    nodes = tuple(other if node.id == "p2" else node for node in design.nodes)
    after = project.evolve(designs=(design.evolve(nodes=nodes),))

    shown = [context.text(difference).replace("\N{NO-BREAK SPACE}", " ") for difference in differences(project, after)]

    assert shown == [f"{design.label}: P2: Memory 96 GiB → 128 GiB", f"{design.label}: P2: Votes 1 → 0"]


def test_a_vm_that_comes_or_goes_is_reported_once(context: AppContext, project: Project) -> None:
    fewer = RemoveElements(project.designs[0].id, ("vm-01",)).apply(project)

    for pair, shown in (((project, fewer), "2+1: VM-01 removed"), ((fewer, project), "2+1: VM-01 added")):
        assert [context.text(difference) for difference in differences(*pair)].count(shown) == 1
