"""The options: Compare's overview, the costs, the storage, the deciding failure, and the variants' diagrams."""

from collections.abc import Iterator
from dataclasses import replace
from math import ceil

from designer.assessment.outcome_words import joined
from designer.base.texts import Message, msg, sentences
from designer.comparison.automatic_failover import vote_trade_off
from designer.comparison.recommend import architects_choice
from designer.comparison.summary.key_rows import (
    KeyRow,
    OverviewAnswer,
    OverviewTopic,
    basis_note,
    key_caveats,
    key_rows,
)
from designer.drawing.diagram.sketch import variant_sketch
from designer.drawing.graphics.lettering import Lettering
from designer.film.joint.chart import joint_chart
from designer.film.joint.courses import estimated_courses
from designer.film.joint.deciding import deciding_event, has_joint_film
from designer.model.design import Design
from designer.report.chapter import Chapter
from designer.report.content import (
    Block,
    Cell,
    Column,
    Figure,
    Paragraph,
    Section,
    Storyboard,
    StoryFrame,
    Table,
    Text,
    Tone,
)
from designer.report.evidence import Evidence
from designer.report.paper import PORTRAIT
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.hld.alternatives import storage_alternatives
from designer.report.sections.hld.conclusions.requirements import errors_sentence
from designer.report.sections.hld.cost_chart import cost_chart
from designer.report.sections.story.advice import step_name
from designer.report.sections.story.headlines import as_sentence, is_only_kept, options_headline
from designer.report.sections.story.price import ComparedCosts
from designer.report.terms import JUDGEMENT
from designer.requirements.like_for_like.unequal import unequal_note
from designer.requirements.stored_texts import current_description

_ABREAST, _MOST_COLUMNS = 3, 4
_LONGEST_DESCRIPTION = 300
"""The characters that fit under a diagram. A longer description gets a paragraph of its own."""
_TITLE_WIDTH = 84.0


def options_chapter(evidence: Evidence) -> Block | None:
    """A single variant has no options."""
    if not evidence.is_comparison:
        return None
    blocks: tuple[Block, ...] = (
        Paragraph(_conclusion(evidence), name="conclusion"),
        *_overview(evidence),
        *_remarks(evidence),
        *cost_chart(evidence),
        *storage_alternatives(evidence),
        *_chart(evidence),
        _diagrams(evidence),
        *_long_descriptions(evidence),
    )
    return Section(Chapter.VARIANTS.heading, blocks)


def _conclusion(evidence: Evidence) -> Message:
    return sentences(as_sentence(options_headline(evidence)), errors_sentence(evidence.chosen.assessment))


def _chart(evidence: Evidence) -> Iterator[Figure]:
    """Yield the chart of the failure that tells the variants apart best."""
    variants = evidence.compared.assessments
    designs = [variant.design for variant in variants]
    if has_joint_film(designs) and (courses := estimated_courses(designs, deciding_event(variants))).is_playable:
        width = (evidence.sheet or PORTRAIT).room_width
        scene = joint_chart(courses, Lettering(evidence.ruler, evidence.translator), width)
        caption = msg("{event}: VMs running in each variant, with estimated times", event=courses.title)
        yield Figure(scene, caption, caption, name="failure-chart")


def _diagrams(evidence: Evidence) -> Storyboard:
    designs = [variant.design for variant in evidence.designs]
    lettering = Lettering(evidence.ruler, evidence.translator)
    differ = len({writer_of(design).product_names(design) for design in designs}) > 1
    frames = tuple(
        StoryFrame(
            number=0,
            scene=variant_sketch(design, lettering),
            title=_title(evidence, design),
            time=msg("{name}", name=writer_of(design).product_names(design) or msg("No replication")) if differ else "",
            texts=_frame_texts(evidence, design),
            why="",
        )
        for design in designs
    )
    has_silent = any(not node.votes for design in designs for node in design.nodes)
    caption = msg("The variants; a server with a small ring has no vote") if has_silent else msg("The variants")
    if len(frames) == _ABREAST + 1:  # the last one would stand alone, perhaps on another page
        return Storyboard(caption, caption, frames, abreast=2, name="diagrams")
    return Storyboard(caption, caption, frames, _ABREAST, whole=len(frames) <= 2 * _ABREAST, name="diagrams")


def _title(evidence: Evidence, design: Design) -> Text:
    """As in the summary, a variant that a small change would improve is recommended only by the architect."""
    can_be_mended = evidence.compared.suggestion is not None and not evidence.chosen.assessment.meets_targets
    only_comes_closest = can_be_mended and evidence.project.recommended != design.id
    is_advised = not only_comes_closest and not is_only_kept(evidence)
    is_recommended = design.id == evidence.chosen.design.id and design.vms and is_advised
    return msg("{label} (recommended)", label=design.label) if is_recommended else design.label


def _description(evidence: Evidence, design: Design) -> str:
    """A description that all variants share, as after an import, says nothing about this one."""
    is_shared = all(other.design.description == design.description for other in evidence.designs)
    return "" if is_shared else current_description(design)


def _frame_texts(evidence: Evidence, design: Design) -> tuple[Text, ...]:
    description = _description(evidence, design)
    if 0 < len(description) <= _LONGEST_DESCRIPTION:
        return (" ".join(evidence.translator.render(description).split()),)
    options = {writer_of(variant.design).phrases(variant.design).option for variant in evidence.designs}
    return (writer_of(design).phrases(design).option,) if len(options) > 1 else ()


def _long_descriptions(evidence: Evidence) -> Iterator[Paragraph]:
    for variant in evidence.designs:
        description = _description(evidence, variant.design)
        if len(description) > _LONGEST_DESCRIPTION:
            yield Paragraph(
                description, label=msg("{title}.", title=variant.design.label), name=f"description-{variant.design.id}"
            )


def _overview(evidence: Evidence) -> Iterator[Table]:
    """Yield the key rows, with the chosen variant tinted; many variants are divided evenly among several tables."""
    comparison = evidence.compared
    titles: list[Text] = [variant.design.label for variant in comparison.assessments]
    column_ids = [variant.design.id for variant in comparison.assessments]
    if comparison.suggestion is not None:
        titles.append(msg("Suggested: {label}", label=comparison.suggestion.label))
        column_ids.append("suggestion")
    chosen = column_ids.index(evidence.chosen.design.id)
    rows = [
        _with_stated_costs(row, evidence) if row.topic is OverviewTopic.COST else row
        for row in key_rows(comparison, with_suggestion=True)
    ]
    note = sentences(
        msg("Each row shows the worst of the failures that it names; times are estimates."),
        basis_note([variant.design for variant in comparison.assessments]),
        msg("The best of a row, and whatever comes close, is in bold."),
        *key_caveats(comparison),
        unequal_note([variant.design for variant in comparison.assessments]),
    )
    step = ceil(len(titles) / ceil(len(titles) / _MOST_COLUMNS))
    for start in range(0, len(titles), step):
        places = range(start, min(start + step, len(titles)))
        columns = (Column(msg("Criterion"), share=0.5, least=_TITLE_WIDTH), *(Column(titles[at]) for at in places))
        cells = tuple(
            (Cell(row.title, strong=True), *(_answer(row.answers[at], is_chosen=at == chosen) for at in places))
            for row in rows
        )
        caption = msg("The variants compared, continued") if start else msg("The variants compared")
        name = f"comparison-from-{column_ids[start]}" if start else "comparison"
        yield Table(caption, columns, cells, note if places.stop == len(titles) else "", whole=True, name=name)


def _with_stated_costs(row: KeyRow, evidence: Evidence) -> KeyRow:
    variants = list(evidence.compared.assessments)
    if suggestion := evidence.compared.suggestion:
        variants.append(suggestion.assessment)
    costs = ComparedCosts(evidence, variants)
    answers = []
    for variant, in_compare in zip(variants, row.answers, strict=True):
        answers.append(replace(costs.answer(variant), is_best=in_compare.is_best))
    return replace(row, answers=tuple(answers))


def _answer(answer: OverviewAnswer, *, is_chosen: bool) -> Cell:
    note = joined(answer.note, answer.doubt)
    text = answer.text if note is None else msg("{base}\n{range}", base=answer.text, range=note)
    tone = Tone.GOOD if answer.is_best and answer.tone is None else JUDGEMENT[answer.tone]
    return Cell(text, tone, strong=answer.is_best, highlighted=is_chosen)


def _remarks(evidence: Evidence) -> Iterator[Paragraph]:
    """Yield what the table cannot say. The summary has the deciding reason."""
    comparison = evidence.compared
    if (choice := architects_choice(evidence.project, comparison)) is not None and choice.worse:
        yield _headed(msg("What this choice gives up"), sentences(*choice.worse), "given-up")
    if comparison.suggestion is not None:
        yield _headed(msg("A small change meets every target"), comparison.suggestion.sentence, "suggestion")
    if (trade_off := vote_trade_off(evidence.chosen.assessment)) is not None:
        yield _headed(msg("Votes"), trade_off, "votes")
    if (recommendation := comparison.recommendation) is None:
        return
    if recommendation.price_request is not None:
        yield _headed(msg("A close call"), recommendation.price_request, "close-call")
    if choice is None:  # the steps lead from the variant that ranks first
        for step in recommendation.steps:
            yield _headed(step.title, step.text, step_name(recommendation, step))


def _headed(title: Message, text: Message, name: str) -> Paragraph:
    return Paragraph(text, label=msg("{title}.", title=title), name=name)
