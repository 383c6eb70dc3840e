"""The overview of ``geocluster compare`` in the terminal, with the rows and words that the window has."""

import sys
from collections.abc import Sequence
from textwrap import wrap

from designer.assessment.failure_answers import OverviewAnswer
from designer.assessment.outcome_words import Judgement
from designer.assessment.target_texts import targets_text
from designer.assessment.witness_question import is_witness_undecided
from designer.base.texts import Message, msg, sentences, with_aside, with_full_stop, with_label
from designer.cli.console import Console
from designer.cli.streams import is_terminal
from designer.comparison.assumptions import ASSUMED_TITLE, WITNESS_QUESTION, Assumption
from designer.comparison.compare import Comparison, Ranking
from designer.comparison.recommend import Recommendation, nothing_ranked_text
from designer.comparison.summary.caveats import design_caveats
from designer.comparison.summary.key_rows import ALIKE_TITLE, KeyRow, cost_reference, detail_rows, key_rows
from designer.editing.requirements.like_for_like.unequal import unequal_note
from designer.editing.requirements.table import THIRD_SITE
from designer.model.project import Project

_GAP_WIDTH, _NARROWEST_COLUMN = 2, 18
_SIGNS: dict[Judgement | None, str] = {Judgement.GOOD: "+ ", Judgement.DOUBTFUL: "? ", Judgement.BAD: "× "}


def print_overview(project: Project, comparison: Comparison | Ranking, console: Console) -> None:
    designs = [variant.design for variant in comparison.assessments]
    shown = cost_reference(comparison, project.recommended).design
    console.say(msg("Targets: {targets}", targets=targets_text(shown)))
    console.line("")
    rows = key_rows(comparison, project.recommended)
    differing = [row for row in rows if row.shared is None]
    _print_rows([design.label for design in designs], differing, console)

    _print_shared_rows(rows, console)
    for caveat in design_caveats(designs):
        console.section(caveat)
    if unequal := unequal_note(designs):
        console.section(unequal)


def print_short_overview(project: Project, ranking: Ranking, console: Console) -> None:
    """Print the overview for one screen: the table has no notes, and is wrapped even in a pipe."""
    rows = key_rows(ranking, project.recommended)
    labels = [variant.design.label for variant in ranking.assessments]
    differing = [row for row in rows if row.shared is None]
    titles = [console.text(row.title) for row in differing]
    cells = [[_signed_text(answer, console) for answer in row.answers] for row in differing]
    table = [(title, *texts) for title, texts in zip(titles, cells, strict=True)]
    console.table(("", *labels), table, always_wrap=True)
    _print_shared_rows(rows, console)


def print_first_ranked(project: Project, recommendation: Recommendation | None, console: Console) -> None:
    """Print which variant ranks first and why, or why none does."""
    if recommendation is None:
        console.section(nothing_ranked_text(project))
        return
    console.section(msg("{label} ranks first:", label=project.design(recommendation.design).label))
    caveats = recommendation.price_request, recommendation.price_warning, recommendation.depends_on
    console.say(sentences(recommendation.deciding, *caveats))


def print_details(comparison: Comparison, console: Console) -> None:
    """Print the rows that the overview leaves out."""
    variants = comparison.assessments
    _print_rows([variant.design.label for variant in variants], detail_rows(variants), console)


def print_assumptions(project: Project, assumptions: Sequence[Assumption], console: Console) -> None:
    items = []
    for assumption in assumptions:
        remark = assumption.consequence
        if assumption.id == THIRD_SITE and is_witness_undecided(project.designs):
            remark = WITNESS_QUESTION
        items.append(sentences(with_full_stop(assumption.text), remark))
    if items:
        console.section(msg("{title}:", title=ASSUMED_TITLE), tuple(items))


def _print_rows(labels: Sequence[str], rows: Sequence[KeyRow], console: Console) -> None:
    titles = [console.text(row.title) for row in rows]
    width = max((console.width - max(map(len, titles))) // len(labels) - _GAP_WIDTH, _NARROWEST_COLUMN)
    if not is_terminal(sys.stdout):
        width = sys.maxsize
    cells = [[_answer_text(answer, width, console) for answer in row.answers] for row in rows]
    console.table(("", *labels), [(title, *texts) for title, texts in zip(titles, cells, strict=True)])


def _print_shared_rows(rows: Sequence[KeyRow], console: Console) -> None:
    """Print the rows in which all variants are alike, and then the legend of the signs."""
    shared = [_shared_line(row.title, row.shared, console) for row in rows if row.shared is not None]
    if shared:
        console.section(msg("{title}:", title=ALIKE_TITLE), tuple(shared))
    if any(answer.tone in _SIGNS for row in rows for answer in row.answers):
        console.section(msg("+ target met, × missed, ? open"))


def _signed_text(answer: OverviewAnswer, console: Console) -> str:
    return _SIGNS.get(answer.tone, "") + console.text(answer.text)


def _answer_text(answer: OverviewAnswer, width: int, console: Console) -> str:
    lines = wrap(_signed_text(answer, console), width)
    if answer.note is not None:
        lines += wrap(console.text(answer.note), width, initial_indent="  ", subsequent_indent="  ")
    return "\n".join(lines)


def _shared_line(title: Message, answer: OverviewAnswer, console: Console) -> Message:
    text = _signed_text(answer, console)
    return with_label(title, text if answer.note is None else with_aside(text, answer.note))
