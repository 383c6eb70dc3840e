"""The program's four jobs in one go, from an empty canvas. This stays in the quick run, however long it takes."""

from PySide6.QtTest import QTest

from designer.app.document.document_controller import Mode
from designer.editing.commands.variants import AddDesign
from designer.engine.kernel.timeline import RunOutcome
from designer.planning.blueprint import Blueprint
from tests.support.exporting import save_one_file
from tests.support.first_drawing import drop, on, take
from tests.support.plain_texts import pdf_pages


def test_a_cluster_is_drawn_compared_simulated_and_written_as_pdf(open_window, project, workspace, qtbot, tmp_path):
    window, controller, pdf = open_window(project), workspace.controller, tmp_path / "design.pdf"
    window.files.new_blank()
    QTest.qWait(1)

    take(window, "sites", "nodes")
    drop(window, "node", on(window, "site-p"))
    take(window, "storage", "replication", "mediator", "vms", "witness")
    drawn = controller.design
    assert [len(drawn.nodes_in(site)) for site in ("site-p", "site-s")] == [2, 1]

    controller.run(AddDesign(Blueprint(1, 1)))
    window.actions_set.trigger("mode.compare")
    qtbot.waitUntil(lambda: window.pages.compare.comparison is not None)
    assert [len(column.design.nodes) for column in window.pages.compare.comparison.columns] == [3, 2]

    controller.show_design(drawn.id)
    window.actions_set.trigger("mode.simulate")
    qtbot.waitUntil(lambda: window.pages.simulate.facts is not None)
    assert controller.mode is Mode.SIMULATE
    assert window.pages.simulate.facts.timeline.outcome is RunOutcome.COMPLETED

    window.actions_set.trigger("mode.document")
    window.actions_set.trigger("file.export_pdf")
    save_one_file(window, pdf)
    text = " ".join(pdf_pages(pdf.read_bytes()))
    assert "Options considered" in text
    assert "2+1" in text
