"""Free texts name the shapes that they lie on, in or under; ids never do."""

import pytest

from designer.base.texts import ENGLISH
from designer.importing.diagrams import drawio
from designer.importing.diagrams.extraction import survey
from designer.importing.diagrams.reading import drawings
from designer.importing.draft import ImportOptions
from designer.importing.inventory import Inventory, Origin
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.errors import InventoryUnreadable

BOX, TEXT, SERVER = "rounded=0", "text", "shape=mxgraph.networks.server"
Cell = tuple[str, str, int, int, int, int]


def drawing(*cells: Cell) -> Contents:
    xml = "".join(
        f'<mxCell id="zz{number}" value="{label}" style="{style}" vertex="1" parent="1">'
        f'<mxGeometry x="{x}" y="{y}" width="{width}" height="{height}" as="geometry"/></mxCell>'
        for number, (label, style, x, y, width, height) in enumerate(cells)
    )
    page = f'<mxGraphModel><root><mxCell id="0"/><mxCell id="1" parent="0"/>{xml}</root></mxGraphModel>'
    return Contents("plan.drawio", page.encode())


def estate(*cells: Cell, hosts: tuple[str, ...] = ()) -> Inventory:
    return survey(drawio.read(drawing(*cells))[0], Origin("draw.io"), ImportOptions(hosts=hosts)).estate


def two_boxes() -> tuple[Cell, ...]:
    return ("", BOX, 0, 0, 300, 200), ("", BOX, 400, 0, 300, 200)


@pytest.mark.parametrize("y", [4, 170, 205, -26], ids=["top", "bottom", "under", "above"])
@pytest.mark.parametrize("style", [TEXT, "strokeColor=none;fillColor=none"])
def test_texts_name_sites_and_the_servers_in_them(y: int, style: str) -> None:
    found = estate(
        *two_boxes(),
        ("Ostrava", style, 10, y, 80, 20),
        ("Zlín", style, 410, y, 80, 20),
        ("", SERVER, 40, 30, 50, 50),
        ("alfa", style, 25, 84, 80, 20),
        ("", SERVER, 440, 30, 50, 50),
        ("beta", style, 425, 84, 80, 20),
        hosts=("alfa", "beta"),
    )
    assert [(host.name, host.site) for host in found.hosts] == [("alfa", "Ostrava"), ("beta", "Zlín")]
    assert (found.skipped, found.assumptions) == ((), ())


def test_figures_describe_a_host_and_do_not_name_it() -> None:
    found = estate(
        ("", BOX, 0, 0, 200, 90), ("EPYC, 384 GB RAM", TEXT, 0, 5, 200, 20), ("Host 7: gama", TEXT, 0, 50, 200, 20)
    )
    assert [(host.name, host.memory_mib) for host in found.hosts] == [("gama", 384 * 1024)]


def test_shapes_without_captions_are_numbered_and_asked_about() -> None:
    found = estate(*two_boxes(), ("", SERVER, 40, 30, 50, 50), ("Host 1", SERVER, 440, 30, 50, 50), hosts=("Shape 1",))
    assert [(host.name, host.site, host.cluster) for host in found.hosts] == [
        ("Host 2", "Site 1", ""),
        ("Host 1", "Site 2", ""),
    ]
    hosts, sites = map(ENGLISH.render, found.assumptions)
    assert "Host 2?" in hosts
    assert "Site 1" in sites


def test_a_choice_between_two_texts_is_asked_about() -> None:
    found = estate(
        ("", BOX, 0, 0, 300, 200),
        ("Kolín", TEXT, 0, 0, 80, 20),
        ("second floor", TEXT, 0, 170, 80, 20),
        ("hv1", BOX, 40, 60, 80, 40),
    )
    assert found.hosts[0].site == "Kolín"
    assert [ENGLISH.render(question) for question in found.assumptions] == [
        "Is “Kolín” the right name? Its shape also contains the text “second floor”."
    ]


@pytest.mark.parametrize("pseudonyms", [False, True])
def test_questions_do_not_reveal_names_when_anonymising(*, pseudonyms: bool) -> None:
    contents = drawing(
        ("", BOX, 0, 0, 300, 200),
        ("Kolín", TEXT, 0, 0, 80, 20),
        ("cellar", TEXT, 0, 170, 80, 20),
        ("hv1", BOX, 40, 60, 80, 40),
    )
    draft = drawings("draw.io", drawio.read)(contents).drafted(ImportOptions(pseudonyms=pseudonyms))
    assert any("cellar" in ENGLISH.render(text) for text in draft.assumptions) is not pseudonyms


def test_a_distant_text_names_nothing() -> None:
    found = estate(("", SERVER, 0, 0, 50, 50), ("Draft", TEXT, 0, 200, 50, 20), hosts=("Shape 1",))
    assert ([host.name for host in found.hosts], [left.name for left in found.skipped]) == (["Host 1"], ["Draft"])


@pytest.mark.every_case
@pytest.mark.parametrize("count", [4001, 40_001])
def test_the_refusal_states_the_limits(count: int) -> None:
    contents = drawing(*[("", BOX, 0, 0, 9, 9)] * count)
    with pytest.raises(InventoryUnreadable) as refused:
        drawings("draw.io", drawio.read)(contents).drafted(ImportOptions())
    text = ENGLISH.render(refused.value.message).replace(",", "")
    assert f"{count}. The limit is 4000 on a page and 40000 in a file" in text
