"""The parts of the options chapter as it was before the detailed comparison became a chapter of its own."""

from dataclasses import replace

from designer.base.texts import Message, msg
from designer.comparison.compare import Comparison, in_detail
from designer.report.chapter import Chapter
from designer.report.content import Paragraph, Section
from designer.report.evidence import Evidence
from designer.report.sections.comparison import criteria_section, failures_table
from designer.report.sections.variants import target_section


def recommendation_reasons(comparison: Comparison, design_id: str) -> tuple[Message, ...]:
    """Return the reasons why this design ranks first; empty if it does not."""
    first = comparison.recommendation
    return () if first is None or first.design != design_id else (first.paragraph,)


def comparison_section(evidence: Evidence) -> Section:
    section, first = criteria_section(evidence), evidence.compared.recommendation
    reasons = () if first is None else (Paragraph(first.paragraph),)
    return replace(section, blocks=(*reasons, *section.blocks[:-1]))


def compared_failures_section(evidence: Evidence) -> Section:
    table = failures_table(in_detail(evidence.compared))
    return Section(table.caption, (table,))


def variants_section(evidence: Evidence, comparison: Section, failures: Section) -> Section:
    pages = (target_section(each, msg("Variant {label}", label=each.design.label)) for each in evidence.designs)
    return Section(Chapter.VARIANTS.heading, (comparison, failures, *pages))
