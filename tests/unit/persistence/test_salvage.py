"""Salvage: what is whole comes back, what is not is named, and nothing else is lost."""

import json
import re
from itertools import pairwise
from random import Random

import pytest

from designer.base.errors import ProjectUnreadable
from designer.base.texts import ENGLISH
from designer.model.project import Project
from designer.persistence.codec import decode, encode
from designer.persistence.salvage import salvage
from tests.support.builders import full_project
from tests.support.refusals import refused_with
from tests.support.sample_projects import article


def _document(project: Project) -> dict:
    return json.loads(encode(project))


def _bytes(document: dict) -> bytes:
    return json.dumps(document, indent=1).encode()


def test_a_whole_file_loses_nothing() -> None:
    project = full_project()

    saved = salvage(encode(project), "a.geocluster")

    assert saved.project == project
    assert saved.dropped == ()


def test_a_field_that_does_not_fit_takes_its_default_and_is_named() -> None:
    document = _document(full_project())
    node = document["designs"][0]["nodes"][0]
    node["sockets"] = "many"

    saved = salvage(_bytes(document), "a.geocluster")

    assert [node.id for node in saved.project.designs[0].nodes] == [
        node["id"] for node in document["designs"][0]["nodes"]
    ]
    assert len(saved.dropped) == 1
    assert "many" in str(saved.dropped[0])


def test_a_part_that_does_not_fit_is_named_by_the_vm_it_belongs_to() -> None:
    document = _document(full_project())
    vm = document["designs"][0]["vms"][0]
    vm["memory"]["startup_mib"] = "lots"

    saved = salvage(_bytes(document), "a.geocluster")

    assert ENGLISH.render(saved.dropped[0]) == f"Startup memory of {vm['name']}: lots"


def test_an_element_without_what_it_must_have_goes_with_what_hangs_on_it() -> None:
    document = _document(full_project())
    design = document["designs"][0]
    gone = design["san_links"][0]
    del gone["node"]

    saved = salvage(_bytes(document), "a.geocluster")

    kept = {link.id for link in saved.project.designs[0].san_links}
    assert kept == {link["id"] for link in design["san_links"]} - {gone["id"]}


@pytest.mark.parametrize(("field", "inner"), [("registers", None), ("reliability", "parts")])
def test_what_contradicts_itself_is_left_out_alone_and_named_once(field: str, inner: str | None) -> None:
    """The same entry twice; everything else of the project stays."""
    project = full_project()
    document = _document(project)
    entries = document[field] if inner is None else document[field][inner]
    entries.append(entries[0])

    saved = salvage(_bytes(document), "a.geocluster")

    assert len(saved.dropped) == 1
    assert getattr(saved.project, field) == type(project).model_fields[field].default
    assert saved.project == project.evolve(**{field: getattr(saved.project, field)})


def test_a_reference_to_nothing_is_left_out_and_its_owner_stays_where_it_can() -> None:
    document = _document(full_project())
    design = document["designs"][0]
    vm = next(vm for vm in design["vms"] if vm["luns"])
    vm["luns"] = [*vm["luns"], "lun-of-nobody"]

    saved = salvage(_bytes(document), "a.geocluster")

    assert saved.project.designs[0].vm(vm["id"]).luns == tuple(vm["luns"][:-1])
    assert "lun-of-nobody" in str(saved.dropped[0])


def test_a_node_that_is_gone_takes_only_its_dependants() -> None:
    project = full_project()
    document = _document(project)
    design = document["designs"][0]
    gone = design["nodes"][-1]["id"]
    design["nodes"] = design["nodes"][:-1]

    saved = salvage(_bytes(document), "a.geocluster")

    after = saved.project.designs[0]
    assert [node.id for node in after.nodes] == [node["id"] for node in design["nodes"]]
    assert gone not in after.by_id
    assert len(after.arrays) == len(project.designs[0].arrays)
    assert saved.dropped


@pytest.mark.parametrize(
    ("part", "lost"), [("sites", "site-p"), ("sites", "site-s"), ("nodes", "p2"), ("arrays", "array-s")]
)
def test_what_held_others_gets_a_stand_in_at_its_place(part: str, lost: str) -> None:
    whole = article().designs[-1]
    document = _document(Project(designs=(whole,)))
    design = document["designs"][0]
    design[part] = [one for one in design[part] if one["id"] != lost]

    saved = salvage(_bytes(document), "a.geocluster")

    after, place = saved.project.designs[0], "role" if part == "sites" else "site"
    assert {**after.by_id, lost: None} == {**whole.by_id, lost: None}
    assert getattr(after.by_id[lost], place) == getattr(whole.by_id[lost], place)
    assert [f"“{after.name_of(lost)}”" in str(one) for one in saved.dropped] == [True]


def test_a_node_that_stands_in_is_on_the_networks_of_the_cluster() -> None:
    whole = article().designs[-1]
    document = _document(Project(designs=(whole,)))
    del document["designs"][0]["nodes"][1]

    after = salvage(_bytes(document), "a.geocluster").project.designs[0]

    assert {nic.network for nic in after.node("p2").nics} == {nic.network for nic in whole.node("p2").nics}


def test_groups_that_fell_into_a_hole_are_named_by_their_vms() -> None:
    whole = article().designs[-1]
    data = encode(Project(designs=(whole,)))
    start = data.index(b'"group-02"')

    saved = salvage(data[:start] + bytes(20) + data[start + 20 :], "a.geocluster")

    assert f"The resource group of {whole.vm('vm-02').name} in 2+1" in map(str, saved.dropped)


def test_what_is_left_out_is_called_by_its_name() -> None:
    whole = article().designs[-1]
    document = _document(Project(designs=(whole,)))
    del document["designs"][0]["luns"][0]

    saved = salvage(_bytes(document), "a.geocluster")

    assert [str(one) for one in saved.dropped] == [f"{whole.vm('vm-01').name} in 2+1: its LUN, “lun-01”, is missing"]


@pytest.mark.slow
@pytest.mark.parametrize("share", [0.3, 0.5, 0.7, 0.9, 0.99])
def test_a_file_that_breaks_off_keeps_what_stands_before(share: float) -> None:
    data = encode(full_project())

    saved = salvage(data[: int(len(data) * share)], "a.geocluster")

    assert saved.project.designs
    assert saved.dropped
    assert decode(encode(saved.project), "again") == saved.project


def test_one_unreadable_line_costs_that_line() -> None:
    project = full_project()
    lines = encode(project).decode().splitlines()
    at = next(place for place, line in enumerate(lines) if '"memory_mib":' in line)
    lines[at] = lines[at].replace('"memory_mib":', '"memory_mib" §§')

    saved = salvage("\n".join(lines).encode(), "a.geocluster")

    assert [design.id for design in saved.project.designs] == [design.id for design in project.designs]
    assert any("§§" in str(one) for one in saved.dropped)


@pytest.mark.parametrize("data", [b"", b"\x00\x01\x02", b"[]", b'{"format": "other"}', b"{" * 5000, b"1" * 5000])
def test_what_never_was_a_project_is_refused(data: bytes) -> None:
    with refused_with("nothing-to-salvage", ProjectUnreadable):
        salvage(data, "a.geocluster")


def test_a_newer_file_is_refused_as_ever() -> None:
    document = {**_document(full_project()), "schema": 999}

    with refused_with("schema-newer", ProjectUnreadable):
        salvage(_bytes(document), "a.geocluster")


@pytest.mark.slow
def test_every_single_cut_byte_range_still_gives_a_project_that_holds_together() -> None:
    data = encode(full_project())
    step = len(data) // 60
    for start in range(len(data) // 4, len(data) - 40, step):
        saved = salvage(data[:start] + data[start + 40 :], "a.geocluster")
        assert decode(encode(saved.project), "again") == saved.project


@pytest.mark.slow
@pytest.mark.parametrize(
    "hole", [bytes(512), Random(1).randbytes(4096), bytes(32768)], ids=["sector of zeros", "page of noise", "wide"]
)
def test_a_hole_costs_no_variant_that_it_does_not_touch_and_mixes_no_two_nodes(hole: bytes) -> None:
    project = article()
    data = encode(project)
    edges = [*(found.start() for found in re.finditer(rb'\n  \{\n   "arrays"', data)), data.index(b'\n "document"')]

    for start in range(0, len(data) - len(hole), 2048):
        saved = salvage(data[:start] + hole + data[start + len(hole) :], "a.geocluster")

        spans = zip(project.designs, pairwise(edges), strict=True)
        whole = [design for design, (first, last) in spans if last < start or start + len(hole) < first]
        assert all(design in saved.project.designs for design in whole), start
        nodes = [node for design in saved.project.designs for node in design.nodes]
        assert all(node.name.lower().removesuffix(" (?)") == node.id for node in nodes), start
        assert len(saved.project.designs) <= len(project.designs), start
        for design in (design for design in saved.project.designs if not design.id.startswith("variant-")):
            assert design.node_ids <= project.design(design.id).node_ids, start
        assert saved.dropped


def test_a_hole_in_one_group_costs_that_group() -> None:
    project = article()
    data, first = encode(project), project.designs[0]
    start = data.index(b'"disk_resource"')

    saved = salvage(data[:start] + bytes(512) + data[start + 512 :], "a.geocluster")

    assert saved.project == project.evolve(designs=(first.evolve(groups=first.groups[1:]), *project.designs[1:]))


def test_a_long_field_is_no_hole() -> None:
    first, second, _ = article().designs
    second = second.evolve(description='"' * 8000)
    data = encode(Project(designs=(first, second)))

    assert second in salvage(data[:4096] + bytes(512) + data[4608:], "a.geocluster").project.designs


def test_a_file_that_is_cut_short_is_said_to_be_and_no_loss_is_reported_twice() -> None:
    project = Project(designs=(article().designs[-1],))
    data = encode(project)

    reported = [str(one) for one in salvage(data[: data.rindex(b'"id": "vm-06"')], "a.geocluster").dropped]

    assert reported[0].startswith("Everything after line")
    assert reported[0].endswith("where the file is truncated")
    assert sum(project.designs[0].group_of("vm-06").name in one for one in reported) == 1
