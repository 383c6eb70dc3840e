"""Where the paths to a VM's own array only stand by, its write crosses the link twice."""

import pytest

from designer.analysis.figures.replication_link import write_budget
from designer.assessment.latency_limits import latency_limits
from designer.cli.main import main
from designer.costs.circuits import lots_between_sites
from designer.persistence.files import load
from designer.planning.network.fabrics import inter_switch_links


def new_design(tmp_path, product, *options):
    path = str(tmp_path / "a.geocluster")
    shape = ["--nodes", "2+2", "--era", "2022", "--san", "fc", "--network", "converged", "--rtt-ms", "1"]
    main(["new", path, *shape, "--storage", product, *options])
    return load(path).designs[0]


# Of 5 ms, the arrays take 0.6 and sending a little: 4.3 ms are left for one round trip, or 2.1 for each of two.
@pytest.mark.parametrize(
    ("product", "options", "way_ms", "most_us"),
    [
        ("peer-persistence", ["--spread"], 2, 2100),
        ("peer-persistence", [], 1, 4300),
        ("srdf-metro", ["--spread"], 1, 4300),
    ],
)
def test_only_a_vm_beside_a_standby_array_pays_a_second_round_trip(tmp_path, product, options, way_ms, most_us):
    design = new_design(tmp_path, product, *options)

    assert write_budget(design, design.replication_links[0]).way_ms == way_ms
    assert latency_limits(design).replication.rtt_us == most_us


def test_a_typed_bandwidth_is_ordered_at_a_speed_that_fibre_channel_has(tmp_path):
    design = new_design(tmp_path, "peer-persistence", "--link-mbit", "10000")

    assert [(lot.count, lot.rate_mbit) for lot in lots_between_sites(design) if lot.is_fibre_channel] == [(2, 8000)]
    assert [circuit.rate_mbit for circuit in inter_switch_links(design)] == [8000, 8000]
