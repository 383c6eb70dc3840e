"""The storage chapter of the low-level and as-built documents."""

from designer.model.view import View
from designer.report.chapter import Chapter, heading_in
from designer.report.content import Section
from designer.report.evidence import Evidence
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.hld.bandwidth import bandwidth_tables
from designer.report.sections.lld.san import san_sections
from designer.report.sections.views import view_figures


def storage_chapter(evidence: Evidence, *, with_sizing: bool) -> Section:
    design = evidence.chosen.design
    bandwidth = bandwidth_tables(evidence.chosen.assessment) if with_sizing else ()
    blocks = writer_of(design).storage_details(evidence.chosen, view_figures(evidence, View.STORAGE))
    return Section(heading_in(design, Chapter.STORAGE), (*blocks, *bandwidth, *san_sections(design)))
