"""Compare names what makes its ranking unfair: unequal equipment, and variants that are left out."""

import pytest
from PySide6.QtWidgets import QPushButton

from designer.app.dialogs.export.export_jobs import review_export
from designer.app.document.document_controller import DocumentController
from designer.app.modes.document.document_job import DocumentOrder
from designer.app.modes.unequal_box import UnequalBox
from designer.editing.commands.properties import SetProperty
from designer.model.project import Project
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built

pytestmark = pytest.mark.slow


@pytest.fixture
def controller(qapp) -> DocumentController:
    return DocumentController(Project(designs=(built(Blueprint(1, 1)), built(Blueprint(2, 2)), built(Blueprint(2, 1)))))


def test_make_equal_is_one_undo_step(page, controller):
    controller.run(SetProperty(controller.design_id, controller.design.arrays[0].id, "usable_gib", 51_200))
    unequal = controller.project
    page.refresh()
    assert any("50\u00a0TiB in “1+1”" in text for text in page.card.texts())

    page.card.findChild(UnequalBox).findChild(QPushButton).click()
    page.refresh()

    assert [design.arrays[0].usable_gib for design in controller.project.designs] == [51_200] * 3
    assert not any("equipment" in text for text in page.card.texts())
    controller.undo()
    assert controller.project is unequal


def test_a_variant_that_is_left_out_is_named_on_the_card_and_marked_among_the_costs(page):
    page.show_prices()
    page.choose(("one-plus-one", "two-plus-one"))

    assert "Left out of this comparison: “2+2”." in page.card.texts()
    assert "(left out)" in repr(page.cost.bars.value.marks)


def test_export_says_that_the_documents_compare_a_variant_that_is_left_out(controller):
    def texts(order):
        review = review_export(controller.project, order, "2026-01-01", {"two-plus-two"})
        return [str(item.text) for item in review.checklist]

    warning = "The documents also compare what you left out in Compare: “2+2”."
    assert warning in texts(DocumentOrder())
    assert warning not in texts(DocumentOrder(design_id="two-plus-two"))
