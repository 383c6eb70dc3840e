"""Old documents climb the chain step by step; each step that exists has a frozen sample."""

import json
from pathlib import Path

import pytest

from designer.base.errors import ProjectUnreadable
from designer.persistence.baseline_delta import expand_baselines
from designer.persistence.codec import decode, encode, encode_on_one_line
from designer.persistence.migrations.chain import SCHEMA, STEPS, upgraded
from designer.persistence.migrations.malformed import RETIRED_KEYS
from designer.persistence.migrations.older_prices.forms import OlderPrices, take_older_prices
from tests.support.builders import full_project

_FROZEN = Path(__file__).parents[3] / "golden" / "files"


def _rename_machines(document):
    document["vms"] = document.pop("machines")
    return document


def _count_in_mib(document):
    document["memory_mib"] = document["memory_gib"] * 1024
    del document["memory_gib"]
    return document


_FAKE = {1: _rename_machines, 2: _count_in_mib}
_OLD = {"schema": 1, "machines": ["a"], "memory_gib": 4}


def test_a_document_climbs_every_step_to_the_target():
    assert upgraded(_OLD, "x", steps=_FAKE, target=3) == {"schema": 3, "vms": ["a"], "memory_mib": 4096}
    assert upgraded({"schema": 2, "memory_gib": 1}, "x", steps=_FAKE, target=3) == {"schema": 3, "memory_mib": 1024}


def test_the_old_document_is_left_as_it_was():
    before = {"schema": 1, "machines": ["a"], "memory_gib": 4}

    upgraded(before, "x", steps=_FAKE, target=3)

    assert before == _OLD


def test_a_document_of_today_is_left_alone():
    document = {"schema": 3, "machines": "kept"}

    assert upgraded(document, "x", steps=_FAKE, target=3) == document


@pytest.mark.parametrize(
    ("document", "code"),
    [
        ({"schema": 4}, "schema-newer"),
        ({"schema": 10**40}, "schema-newer"),
        ({"schema": 0}, "schema-missing"),
        ({"schema": None}, "schema-missing"),
        ({}, "schema-missing"),
        ({"schema": 1, "designs": 7}, "migration-failed"),
        ({"schema": 2, "memory_gib": None}, "migration-failed"),
    ],
)
def test_what_cannot_climb_is_refused(document, code):
    with pytest.raises(ProjectUnreadable) as refused:
        upgraded(document, "plan.geocluster", steps=_FAKE, target=3)

    assert refused.value.code == code
    assert "plan.geocluster" in str(refused.value)


def test_there_is_a_step_from_every_schema_and_a_frozen_sample_of_each():
    assert sorted(STEPS) == list(range(1, SCHEMA))
    for schema in range(1, SCHEMA + 1):
        assert (_FROZEN / f"v{schema:03d}.geocluster").is_file()


@pytest.mark.parametrize("path", sorted(_FROZEN.glob("v*.geocluster")), ids=lambda path: path.stem)
def test_frozen_samples_open_for_ever_and_lose_nothing(path):
    old = expand_baselines(json.loads(path.read_bytes()))
    new = json.loads(encode(decode(path.read_bytes(), path.name)))
    old["document"]["status"] = "for-review"  # what becomes of a Final that was entered
    _convert_wording(old["document"], old["schema"])
    _name_the_lump_sum(old)
    _convert_the_decision(old)

    assert list(_lost(old, new | {"schema": old["schema"]})) == []


def _convert_wording(details, schema):
    """Make the two changes to an older file's wording: it loses its editions, and its outline names three chapters."""
    for passage in details.get("passages", ()):
        passage.pop("edition", None)
        passage.pop("facts", None)
    for outline in details.get("outlines", ()) if schema < 16 else ():
        outline["order"] += ["directory", "security", "monitoring"]


def _name_the_lump_sum(old):
    """The samples store no price in a design, and some have one typed sum for other costs."""
    assert all(older == OlderPrices() for older in take_older_prices(old).values())
    prices = old.get("prices", {})
    if [item["kind"] for item in prices.get("items", ())] == ["other"]:
        prices["named_costs"] = [{"price": prices["items"].pop()["price"]}]
        old["document"]["translations"].append({"language": "cs"})  # that of the cost's name


def _convert_the_decision(old):
    """The samples of formats 3 to 16 have a decision record, whose words become its reason."""
    for entry in old.get("registers", ()):
        if entry.get("options"):
            entry["reason"] = (
                "Pros of B (chosen): One disk less\n\nCons of B (chosen): Two votes\n\nWeight of “cost”: 5 of 10"
            )
            old["document"].setdefault("translations", []).append({"language": "cs"})


def _lost(old, new, where=""):
    """Where something that the old document said does not stand in the new one."""
    if isinstance(old, dict):
        for key, value in old.items():
            if key in new:
                yield from _lost(value, new[key], f"{where}/{key}")
            elif key not in RETIRED_KEYS:
                yield f"{where}/{key}"
    elif isinstance(old, list):
        for index, (before, after) in enumerate(zip(old, new, strict=True)):
            yield from _lost(before, after, f"{where}/{index}")
    elif old != new:
        yield where


def test_the_sample_of_today_says_what_is_written_today():
    """Its baselines are written in short, as they are in journals and very large files."""
    frozen = json.loads((_FROZEN / f"v{SCHEMA:03d}.geocluster").read_bytes())

    assert frozen == json.loads(encode_on_one_line(full_project()))
    assert expand_baselines(frozen) == json.loads(encode(full_project()))


def test_a_common_cause_of_schema_3_counts_for_every_kind_of_part():
    """There was one share for all; the other assumptions stay."""
    shared = {"kind": "common-cause", "value": [0.0, 0.05, 0.1], "grade": "V", "source": "audit"}
    patching = {"kind": "patching", "value": [0.5, 1.0, 2.0], "grade": "J", "source": ""}

    found = upgraded({"schema": 3, "reliability": {"parts": [], "assumptions": [shared, patching]}}, "x", target=4)

    kinds = ("network-adapter", "host-bus-adapter", "switch", "cable")
    assert found["reliability"]["assumptions"] == [
        *(shared | {"kind": f"common-cause-{kind}"} for kind in kinds),
        patching,
    ]


@pytest.mark.parametrize(
    ("design", "is_chosen"),
    [
        ({"switches": [{}], "arrays": [{}], "san": "fc"}, True),
        ({"switches": [], "arrays": [{}], "san": "fc"}, False),
        ({"switches": [{}], "arrays": [], "san": "fc"}, False),
        ({"switches": [{}], "arrays": [{}], "san": "iscsi"}, False),
    ],
)
def test_fibre_channel_of_schema_12_was_chosen_where_iscsi_was_possible(design, is_chosen):
    (found,) = upgraded({"schema": 12, "designs": [design]}, "x", target=13)["designs"]

    assert found.get("has_chosen_fibre_channel", False) is is_chosen
