"""The words on the summary's page that nobody reads as prose."""

from designer.drawing.graphics.marks import texts_of
from designer.report.content import Figure
from designer.report.sections.summary import summary_section


def diagram_words(evidence):
    """Count the words of the diagram's labels, which are extracted with the page's text."""
    (figure,) = (block for block in summary_section(evidence).blocks if isinstance(block, Figure))
    return sum(len(label.text.split()) for label, _ in texts_of(figure.scene.marks))
