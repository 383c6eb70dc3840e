import pytest

from designer.model.project_data.stationery import StationeryPart
from designer.report.stationery.choosing import choose_pdf


@pytest.fixture
def choose(tmp_path):
    def chosen(file, part=StationeryPart.CLOSING_PAGES):
        (tmp_path / "firm.pdf").write_bytes(file)
        return choose_pdf(part, tmp_path / "firm.pdf")

    return chosen
