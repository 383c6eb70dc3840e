"""The criteria side by side: figures keep their units and words where the columns are narrow."""

import pytest
from PySide6.QtGui import QFontMetrics

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.modes.compare.tabs.criteria_panel import CriteriaPanel
from designer.app.services.context import build_context
from designer.app.widgets.wrapped_text import fits, wrap_text
from tests.support.shipped import compared, sample_project

WIDTH_AT_1280 = 490


@pytest.mark.slow
@pytest.mark.parametrize("count", [3, 4])
@pytest.mark.parametrize(("language", "words"), [("en", ("needed", "GiB")), ("cs", ("nutných", "GiB"))])
def test_figures_keep_their_units_in_narrow_columns(qtbot, preferences, tasks, count, language, words) -> None:
    preferences.language = language
    project = sample_project("quorum")
    project = project.evolve(designs=project.designs[:count], scenarios=(), recommended=None, kept_baselines=())
    panel = CriteriaPanel(build_context(preferences, tasks))
    qtbot.addWidget(panel)
    panel.resize(WIDTH_AT_1280, 480)
    with qtbot.waitExposed(panel):
        panel.show()

    panel.show_comparison(compared("quorum"))

    table = panel.table
    rows = {row.key: place for place, row in enumerate(table.facts.rows)}
    for key, word in zip(("votes-left-after-site-loss", "memory-after-site-loss"), words, strict=True):
        for column in range(1, count + 1):
            lines = table.painter.lines_in(table.facts.rows[rows[key]].cells[column], table.columnWidth(column))
            assert lines[-1].endswith(word)
            assert "…" not in "".join(lines)
            assert table.rowHeight(rows[key]) >= len(lines) * table.fontMetrics().height()


@pytest.mark.parametrize("language", ["en", "cs"])
def test_outcomes_keep_their_usual_words_where_only_the_figures_are_narrow(qtbot, preferences, tasks, language) -> None:
    """The failures beside them have room for the usual words: one outcome must not have two names."""
    preferences.language = language
    panel = CriteriaPanel(build_context(preferences, tasks))
    qtbot.addWidget(panel)
    panel.resize(WIDTH_AT_1280, 480)
    with qtbot.waitExposed(panel):
        panel.show()

    panel.show_comparison(compared("article"))

    assert panel.table.painter.has_brief_figures
    assert not panel.table.painter.is_brief


def test_a_text_is_broken_at_whichever_width_before_a_word_is_cut(qapp) -> None:
    font, text = interface_font(9.5), "Worst loss of a site"

    for room in range(60, 160):
        lines = wrap_text(text, font, room=room, most=3)
        assert " ".join(lines) == text, room
        assert len(lines) > 1 or fits(text, QFontMetrics(font), room)
