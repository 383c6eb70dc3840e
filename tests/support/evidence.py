"""What a document is written from, in English and for a project that is made on the spot."""

from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.project import Project
from designer.report.subject import find_subject
from tests.support.documents import gather


def evidence_of(*designs, **fields):
    """Gather the evidence of a project with these designs and further fields."""
    return gather(Project(designs=designs, **fields), ENGLISH, BundledRuler())


def subject_of(project, design_id=None):
    return find_subject(project, design_id, with_comparison=False)
