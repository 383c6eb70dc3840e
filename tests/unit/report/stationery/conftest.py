import pytest

from designer.model.project_data.stationery import StationeryPart
from designer.report.stationery import choosing


@pytest.fixture
def choose(tmp_path, monkeypatch):
    """Choose a file, and render it in this process, since some tests try dozens. ``test_limits.py`` has the worker."""
    monkeypatch.setattr(choosing, "render_within_limits", lambda job, _name: job())

    def chosen(file, part=StationeryPart.CLOSING_PAGES):
        (tmp_path / "firm.pdf").write_bytes(file)
        return choosing.choose_pdf(part, tmp_path / "firm.pdf")

    return chosen
