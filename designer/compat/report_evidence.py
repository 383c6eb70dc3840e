"""A design analysed without its project, and therefore assessed with the default figures."""

from collections.abc import Sequence

from designer.analysis.finding import Finding
from designer.assessment.assess import Assessment
from designer.base.record import record
from designer.base.texts import Message, Translator
from designer.drawing.graphics.ruler import TextRuler
from designer.drawing.graphics.scene import Scene
from designer.engine.kernel.timeline import Timeline
from designer.model.design import Design
from designer.report.evidence import AnalysedDesign, analysed
from designer.resilience.evaluation.matrix import Row
from designer.resilience.evaluation.verdict import Verdict


@record
class Studied:
    """Stands in for an :class:`AnalysedDesign`, with results that are given instead of computed."""

    design: Design
    findings: tuple[Finding, ...]
    failures: Sequence[Row]
    migration: Timeline | None
    migration_refused: Message | None
    scene: Scene
    scene_with_legend: Scene
    assessment: Assessment | None = None

    def __post_init__(self) -> None:
        if self.assessment is None:
            object.__setattr__(self, "assessment", Assessment(self.design))

    def diagram(self, _least_text: float, *, legend: bool = True) -> Scene:
        return self.scene_with_legend if legend else self.scene

    def diagram_in(self, _width: float, _height: float, *, legend: bool = False) -> Scene:
        return self.diagram(0, legend=legend)

    def verdict(self, event: str) -> Verdict | None:
        return next((row.verdict for row in self.failures if row.event == event), None)


def study(
    design: Design, failures: tuple[Row, ...], translator: Translator, ruler: TextRuler, *, on: str = ""
) -> AnalysedDesign:
    studied = analysed(Assessment(design), translator, ruler, on=on)
    vars(studied)["failures"] = failures  # in place of the cached property
    return studied
