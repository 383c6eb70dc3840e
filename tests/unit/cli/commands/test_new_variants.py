"""``geocluster new --nodes`` with a list makes one variant for each shape."""

import json

import pytest

from designer.cli.main import main
from designer.persistence.files import load


@pytest.mark.every_case
@pytest.mark.parametrize("options", [[], ["--storage", "activecluster"], ["--unconfigured"]])
def test_each_variant_is_what_its_shape_gives_alone(tmp_path, options):
    def made(nodes: str):
        assert main(["new", str(tmp_path / nodes), "--nodes", nodes, *options]) == 0
        return load(tmp_path / nodes)

    project = made("1+1,2+2, 2+1,2+2")

    assert project.designs == tuple(made(nodes).designs[0] for nodes in ("1+1", "2+2", "2+1"))
    assert project.recommended is None


def test_json_lists_the_variants_only_if_there_are_several(tmp_path, capsys):
    main(["new", str(tmp_path / "two"), "--nodes", "1+1,2+1", "--json"])
    two = json.loads(capsys.readouterr().out)
    main(["new", str(tmp_path / "one"), "--nodes", "1+1", "--json"])

    assert list(json.loads(capsys.readouterr().out)) == ["format", "file", "design", "label", "nodes", "vms", "witness"]
    assert two["design"] == "one-plus-one"
    assert [variant["nodes"] for variant in two["variants"]] == [["p1", "s1"], ["p1", "p2", "s1"]]


@pytest.mark.parametrize("node", ["p2", "P2"])
def test_a_vote_is_removed_in_the_variants_that_have_the_node(tmp_path, node):
    assert main(["new", str(tmp_path / "new"), "--nodes", "1+1,2+1", "--no-vote", node]) == 0

    assert [[node.votes for node in design.nodes] for design in load(tmp_path / "new").designs] == [[1, 1], [1, 0, 1]]


@pytest.mark.parametrize(("options", "named"), [("1+1,2+1 --no-vote s2", "s2"), ("1+1,", "--nodes"), ("1+1,x", "“x”")])
def test_a_mistake_in_any_variant_writes_nothing(tmp_path, capsys, options, named):
    assert main(["new", str(tmp_path / "new"), "--nodes", *options.split()]) == 2

    assert named in capsys.readouterr().err
    assert not (tmp_path / "new").exists()


@pytest.mark.every_case
def test_each_variant_can_have_its_own_product(tmp_path):
    options = "--nodes 2+2,2+2,3+0 --storage activecluster,hyper-v-replica,none --replica-interval 30 --link-mbit 300"
    assert main(["new", str(tmp_path / "new"), *options.split(), "--spread"]) == 0

    stretched, replicated, single = load(tmp_path / "new").designs

    assert (stretched.id, stretched.label) == ("two-plus-two", "2+2 stretched")
    assert (replicated.id, replicated.label) == ("two-plus-two-hyper-v-replica", "2+2 Replica")
    assert (single.id, single.label) == ("three-plus-zero", "3+0 single-site")
    assert (replicated.replica.interval_s, replicated.network_links[0].rate_mbit) == (30, 300)
    assert {vm.node for vm in replicated.vms} == {"p1", "p2"}


def test_one_site_needs_no_product(tmp_path):
    assert main(["new", str(tmp_path / "new"), "--nodes", "2+1,2+0"]) == 0

    single = load(tmp_path / "new").designs[1]

    assert (single.is_single_site, [array.model for array in single.arrays]) == (True, ["CX4-240"])


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        ("3+0 --storage s2d-campus", "needs two sites"),
        ("3+2 --storage none", "Two sites need replication"),
        ("3+2 --storage hyper-v-replica --era 2008r2sp1", "2012 or later"),
        ("3+2 --storage hyper-v-replica --era 2012 --replica-interval 30", "every 5 minutes"),
        ("3+2 --storage hyper-v-replica --spread", "--spread does not apply"),
        ("3+3 --storage activecluster --replica-interval 30", "--replica-interval does not apply"),
        ("3+3,3+2,3+0 --storage activecluster,none", "one for each"),
        ("3+0 --witness secondary", "no secondary site"),
        ("0+3", "--nodes"),
    ],
)
def test_what_makes_no_sense_is_refused(tmp_path, capsys, options, reason):
    assert main(["new", str(tmp_path / "new"), "--nodes", *options.split()]) == 2

    assert reason in " ".join(capsys.readouterr().err.split())


@pytest.mark.slow
def test_an_inventory_is_sized_for_each_kind_of_design(tmp_path):
    (tmp_path / "vms.csv").write_text(
        "Name,vCPU,Memory (GiB),Disk (GiB)\n" + "".join(f"vm{n},1,10,100\n" for n in range(100)), "utf-8"
    )
    options = "--nodes 3+3,3+3,1+1,3+0 --storage activecluster,hyper-v-replica,hyper-v-replica,none --growth 0"
    assert main(["import", str(tmp_path / "vms.csv"), "-o", str(tmp_path / "new"), *options.split()]) == 0

    stretched, replicated, hosts, single = load(tmp_path / "new").designs

    def memory(design):
        return [node.memory_mib // 1024 for node in design.nodes]

    assert (memory(stretched), memory(replicated), memory(single)) == ([512] * 6, [768] * 3 + [512] * 3, [768] * 3)
    wanted = single.cluster.requirements
    assert (wanted.workload_growth_percent, wanted.vcpus_per_core, wanted.confirmed) == (0, 4, ("growth",))
    assert replicated.id == "three-plus-three-hyper-v-replica"
    assert {vm.node[0] for vm in replicated.vms} == {"p"}
    assert {(lun.r1.array, lun.r2) for lun in replicated.luns} == {("array-p", None)}
    assert replicated.network_links[0].rate_mbit == 200  # 10,737 GB need 187 Mbit/s without growth
    assert (hosts.luns, len(hosts.vms)) == ((), 100)
