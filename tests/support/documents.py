"""The stages of a document, for tests that stop before the file: its evidence, its content tree and its texts."""

from copy import replace

from designer.comparison.compare import in_detail
from designer.report.assemble import assemble_chapters
from designer.report.chapter import Chapter
from designer.report.content import Section, texts_in
from designer.report.evidence import evidence_for
from designer.report.outline import printed_chapters
from designer.report.profile import Profile
from designer.report.sections.registers import registers_section
from designer.report.subject import find_subject
from designer.report.typesetting.pdf import typeset


def gather(project, translator, ruler, *, design_id=None, today=""):
    """Compare and analyse all designs, or only ``design_id``, for any chapter."""
    subject = find_subject(project, design_id, with_comparison=True, today=today)
    evidence = evidence_for(subject, translator, ruler, today=today)
    return replace(evidence, comparison=in_detail(evidence.comparison))


def assemble(evidence, profile, date, without=(), *, also=()):
    """Build the content tree, with the chapters that the project ticks and ``also``, but not those in ``without``."""
    printed = printed_chapters(evidence.project.document, profile, without, also)
    return assemble_chapters(evidence, profile, date, printed, generated={}).tree


def summary_section(evidence):
    """Return the summary as the high-level design prints it."""
    tree = assemble_chapters(evidence, Profile.HLD, "", (Chapter.SUMMARY,), generated={}).tree
    return next(block for block in tree.blocks if isinstance(block, Section) and block.title == Chapter.SUMMARY.heading)


def texts_of(document):
    """Yield the document's texts in reading order, except those inside diagrams."""
    cover = document.cover
    yield from (cover.kind, cover.title, cover.customer, cover.picture_caption)
    for name, value in cover.facts:
        yield from (name, value)
    yield from texts_in(document.blocks)


def pdf(document, translator, ruler, *, reproducible=False, progress=None):
    return typeset(document, translator, ruler, reproducible=reproducible, progress=progress).data


def registers_beside(evidence, *chapters):
    """Return the low-level design's chapter on requirements, in a document that has these other chapters."""
    return registers_section(evidence, Profile.LLD, chapters)
