"""The document explains each storage product in its own words, with the grade of its figures."""

import pytest

from designer.model.design import Design
from designer.model.storage.product import HostPaths
from designer.planning.storage_choice import MediatorPlace
from designer.report.content import Facts, Table, walk
from designer.report.profile import Profile
from designer.report.sections.inventory.products import product_blocks
from designer.report.sections.inventory.storage import lun_map
from tests.support.designs import changed_all, with_settings
from tests.support.documents import assemble
from tests.support.evidence import evidence_of
from tests.support.storage_designs import on_storage


def design(product: str, paths: HostPaths = HostPaths.UNIFORM, mediator: MediatorPlace = MediatorPlace.THIRD) -> Design:
    return on_storage(product, 1, 1, volumes=1, paths=paths, mediator=mediator)


def facts(subject: Design) -> dict[str, str]:
    (block,) = (block for block in product_blocks(subject) if isinstance(block, Facts))
    return {str(name): " ".join(str(value).split()) for name, value in block.items}


def test_a_figure_has_its_source_or_is_marked() -> None:
    assert facts(design("snapmirror-active-sync"))["I/O pause during arbitration"] == "15 s [S85]"
    assert facts(design("activecluster"))["I/O pause during arbitration"] == "30 s (assumed)"
    assert facts(design("storage-replica"))["Latency limit (RTT)"] == "5 ms [S56]"


def test_an_entered_pause_is_not_the_vendors() -> None:
    entered = with_settings(design("snapmirror-active-sync"), "timings", io_pause_ms=8000)

    assert facts(entered)["I/O pause during arbitration"] == "8 s (entered by the architect)"


def test_paths_and_mediator_are_those_of_the_design() -> None:
    usual, other = facts(design("activecluster")), facts(design("activecluster", HostPaths.LOCAL, MediatorPlace.NONE))

    assert (usual["Mediator"], usual["Host paths"].split(":")[0]) == ("Mediator, at the third site", "uniform")
    assert (other["Mediator"], other["Host paths"].split(":")[0]) == ("no mediator", "local")


def test_the_preferred_side_comes_first_in_the_lun_map() -> None:
    table = lun_map(changed_all(design("activecluster"), "luns", writable="array-s"))

    assert [str(column.title) for column in table.columns[2:4]] == ["Preferred", "Non-preferred"]
    assert table.rows[0][2:4] == ("Array S", "Array P")


def test_a_pool_states_its_copies() -> None:
    assert facts(design("s2d-campus"))["Copies"] == "2, with 1 in each rack"


@pytest.mark.slow
def test_variants_with_different_products_share_a_document() -> None:
    first = design("activecluster").evolve(id="a", label="A")
    second = design("s2d-campus").evolve(id="b", label="B")

    document = assemble(evidence_of(first, second), Profile.HLD, "")

    variants = next(block for block in walk(document.blocks) if isinstance(block, Table) and block.pictures)
    (products,) = (row[1:] for row in variants.rows if isinstance(row, tuple) and str(row[0].text) == "Replication")
    assert [str(cell.text) for cell in products] == ["Pure ActiveCluster", "Storage Spaces Direct campus"]
