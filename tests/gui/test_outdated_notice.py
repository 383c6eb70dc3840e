"""The offer to remove a stored sentence that an edit has made untrue."""

from designer.app.document.document_controller import DocumentController
from designer.planning.blueprint import Blueprint, build
from designer.requirements.commands import SetFact
from tests.support.old_imports import growth_sentence, with_sentences


def test_the_offer_waits_behind_the_notice_of_the_shared_edit():
    design, notices = build(Blueprint(2, 2)), []
    project = with_sentences(design, growth_sentence(20))
    controller = DocumentController(project.evolve(designs=(design, build(Blueprint(1, 1)))))
    controller.noticed.connect(notices.append)

    controller.run(SetFact(design.id, "growth", 30))
    offer, shared = notices
    assert (offer.stands, offer.holds(), str(shared.action_text)) == (True, True, "Only in this variant")
    assert controller.project.registers == project.registers

    offer.action()
    assert (controller.project.registers, offer.holds()) == ((), False)
