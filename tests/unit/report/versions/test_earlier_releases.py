"""A project that 0.5.0 priced and issued keeps its total and its arrays, and Changes names the true cause."""

import gzip
import json
import re
from functools import cache
from pathlib import Path

import pytest

from designer.costs.bill import costs
from designer.costs.total import total_of
from designer.model.prices import Price
from designer.persistence.codec import decode, encode
from designer.persistence.files import load, save
from designer.report.subject import find_subject
from designer.report.versions.change_lines import change_lines
from tests.support.commands import in_process
from tests.support.designs import changed

FILE = gzip.decompress((Path(__file__).parents[3] / "released" / "issued-by-0.5.0.geocluster.gz").read_bytes())
TOTALS = [452_600, 466_000]
"""As 0.5.0 printed them."""
BY_RELEASE = "Version 1.0 was written with another release"


@cache
def opened():
    return decode(FILE, "old")


def reopened(document):
    return decode(json.dumps(document).encode(), "old")


def subject_of(project):
    return find_subject(project, "two-plus-two", with_comparison=False)


def changes(project):
    return [str(line).replace("\u00a0", " ") for line in change_lines(subject_of(project))]


def updated(folder, project, *options):
    save(project, file := folder / "a.geocluster")
    answer = json.loads(in_process("update", file, "-o", file, "--resize", "--json", *options).stdout)
    return load(file), answer["variants"][0]


def with_arrays_of(usable_gib):
    design = opened().designs[0]
    arrays = tuple(array.evolve(usable_gib=usable_gib) for array in design.arrays)
    return opened().evolve(designs=(design.evolve(arrays=arrays),))


@pytest.mark.every_case
def test_a_complete_bill_keeps_its_total_also_after_saving():
    project = decode(encode(opened()), "saved")

    totals = [total_of(design, project.prices) for design in project.designs]

    assert [total.amount for total in totals] == TOTALS
    assert not any(total.is_estimated for total in totals)
    assert all(costs(design, project.prices).is_complete for design in project.designs)


@pytest.mark.parametrize(
    ("fields", "is_complete"),
    [({"kept_baselines": []}, True), ({"schema": 11}, True), ({"schema": 11, "kept_baselines": []}, False)],
)
def test_the_format_or_the_issued_version_shows_that_the_bill_was_complete(fields, is_complete):
    project = reopened(json.loads(FILE) | fields)

    assert costs(project.designs[0], project.prices).is_complete == is_complete


def test_a_complete_bill_of_purchase_prices_gets_no_yearly_estimates():
    document = json.loads(FILE) | {"kept_baselines": []}
    for item in document["prices"]["items"]:
        item["price"] = {"once": 100}
    project = reopened(document)

    total = total_of(project.designs[0], project.prices)

    assert (total.is_estimated, total.yearly) == (False, 0)


def test_a_bill_that_was_incomplete_estimates_its_switches():
    document = json.loads(FILE) | {"kept_baselines": []}
    document["prices"]["items"] = [item for item in document["prices"]["items"] if "licence" not in item["kind"]]
    project = reopened(document)

    assert "switch/48/" in {cost.part.kind for cost in total_of(project.designs[0], project.prices).parts}


@pytest.mark.every_case
def test_a_part_outside_the_bill_is_named_and_counts_once_it_has_a_price():
    project = opened().evolve(prices=opened().prices.with_price("switch/48/", Price(once=5000)))

    assert total_of(project.designs[0], project.prices).amount == TOTALS[0] + 4 * 5000
    (remark,) = project.prices.named_costs
    assert remark.name.endswith(": switches, storage fabrics, mediator, witness, and links to the witness")


@pytest.mark.every_case
def test_changes_name_the_release_as_the_only_cause():
    (line,) = changes(opened())

    assert line.startswith(BY_RELEASE)


@pytest.mark.every_case
def test_an_edit_is_set_against_the_earlier_design_and_a_corrected_cost_against_the_printed_one():
    document = json.loads(FILE)
    issued = document["kept_baselines"][0]["issued"]
    issued["cost"] |= {"once": 450_000.0, "total": 450_000.0}
    project = reopened(document)
    without_votes = changed(changed(project.designs[0], "nodes", "s1", votes=0), "nodes", "s2", votes=0)

    found = changes(project.with_design(without_votes))

    (site,) = (line for line in found if line.startswith("A site is lost (recalculated): "))
    (cost,) = (line for line in found if line.startswith("Cost of the previous design (recalculated)"))
    assert ["automatic" in result for result in site.split(" → ")] == [True, False]
    assert cost.endswith("450,000 EUR over 5 years → 452,600 EUR over 5 years.")
    assert found[-1].startswith(BY_RELEASE)


@pytest.mark.every_case
def test_changes_list_the_arrays_and_give_no_part_of_a_cost_as_a_saving():
    text = " ".join(changes(with_arrays_of(20_480)))

    assert "Array capacity: 100 TiB → 20 TiB." in text
    assert re.search(r"Cost: 452,600 EUR over 5 years → about \d+ % less by our estimate", text)
    assert "152,600" not in text
    assert "(recalculated)" not in text


@pytest.mark.slow
def test_resizing_keeps_a_quoted_array(tmp_path):
    """At five to a core, one server of 16 cores runs all 56 vCPUs after growth."""
    project, variant = updated(tmp_path, with_arrays_of(102_400), "--vcpu-ratio", "5")

    assert [array.usable_gib for array in project.designs[0].arrays] == [102_400] * 2
    # Only the links are ordered anew, at the rates that they need.
    assert set(costs(project.designs[0], project.prices).unpriced) <= {"link-replication", "link-lan", "link-lan-b"}
    assert all(" link" in line for line in variant["lost_prices"])
    # One server of 25,000 and its eight licence packs of 800; the arrays stay.
    assert "2+1 would cost 31,400" in variant["cheaper_node_count"]


@pytest.mark.slow
def test_resizing_enlarges_a_full_array_and_names_the_lost_prices(tmp_path):
    project = with_arrays_of(1024)
    prices = project.prices.with_price("array/FlashArray//X50 R4/2/1024/mirroring", Price(once=77_000))
    project = project.evolve(prices=prices)

    project, variant = updated(tmp_path, project, "--growth", "200")

    design = project.designs[0]
    assert design.array("array-p").usable_gib >= sum(
        lun.r1.size_gib for lun in design.luns if lun.r1.array == "array-p"
    )
    assert [line.split()[3] for line in variant["lost_prices"]][:2] == ["25,000", "77,000"]


@pytest.mark.every_case
def test_an_incomplete_cost_that_loses_prices_is_compared_as_a_whole():
    document = json.loads(FILE)
    for prices in (document["prices"], document["kept_baselines"][0]["issued"]["prices"]):
        prices["items"] = [item for item in prices["items"] if "licence" not in item["kind"]]
    project = reopened(document).with_design(with_arrays_of(20_480).designs[0])

    assert re.search(r"→ about \d+ % less by our estimate", " ".join(changes(project)))
