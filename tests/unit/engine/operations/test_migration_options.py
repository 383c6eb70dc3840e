"""Parallel migrations and transports by Windows version, and the assumed gain wherever a migration time is shown."""

import pytest

from designer.analysis.figures.migration_estimate import moves_of
from designer.analysis.run import analyse
from designer.assessment.assess import Assessment
from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.engine.kernel.state import MOVEMENTS
from designer.infrastructure.topology.down import Down
from designer.model.era import Era
from designer.model.policy import MigrationTransport
from designer.model.scenario import Movement, MovementKind
from designer.model.workload import StartPriority
from designer.report.evidence import analysed
from designer.report.sections.assumptions import assumptions_section
from designer.resilience.network.link_quality import NO_DEGRADATION
from designer.resilience.network.migration_path import path_between, stream_limit_bps
from designer.runbook.dialect import dialect_of
from designer.runbook.procedures.building import build
from tests.support.designs import changed_all, with_settings
from tests.support.scripts import design, in_phase, moves, ran

TCP, COMPRESSION, SMB = MigrationTransport.TCP, MigrationTransport.COMPRESSION, MigrationTransport.SMB
PLAIN_ROUND_S = 4096 * 1.002 / (940e6 / 8 / 2**20)  # 4 GiB with page headers at 94 % of 1 Gbit/s


def cluster(era, vms=2, **settings):
    return with_settings(design(2, 1, vms=vms, era=era), "migration", **settings)


@pytest.mark.parametrize(
    ("era", "entered", "expected"),
    [
        (Era.W2008R2SP1, 4, 1),
        (Era.W2012, None, 2),
        (Era.W2019, None, 2),
        (Era.W2022, None, 1),
        (Era.W2025, None, 1),
        (Era.W2022, 4, 4),
    ],
)
def test_a_drain_runs_as_many_migrations_at_once_as_the_version_allows(era, entered, expected):
    timeline = ran(cluster(era, vms=8, parallel=entered), Movement(kind=MovementKind.DRAIN, node="p1"))

    running = (sum(procedure.kind in MOVEMENTS for procedure in step.state.procedures) for step in timeline.steps)
    assert max(running) == expected


@pytest.mark.parametrize(
    ("era", "settings", "share"),
    [
        (Era.W2012, {}, 1.0),
        (Era.W2012, {"transport": COMPRESSION}, 1.0),
        (Era.W2012R2, {}, 0.65),
        (Era.W2025, {"compression_saving_percent": 50}, 0.5),
        (Era.W2022, {"transport": TCP}, 1.0),
        (Era.W2022, {"transport": SMB}, 1.0),
        (Era.W2022, {"transport": SMB, "smb_saving_percent": 20}, 0.8),
    ],
)
def test_the_transport_shortens_the_copy_alike_in_run_and_rules(era, settings, share):
    of = cluster(era, **settings)

    timeline, move = ran(of, moves(to="p2")), moves_of(of).inside(of.vm("vm-01"))

    first = in_phase(timeline, "memory")[0]
    assert first.duration_us / 1e6 == pytest.approx(PLAIN_ROUND_S * share, abs=1e-3)
    assert ("assumed to save" in ENGLISH.render(first.text)) is (share < 1)
    assert move.total_s == pytest.approx(timeline.total_us / 1e6, abs=1e-3)


@pytest.mark.parametrize("dirty_mib_s", [5.0, 100.0, 150.0])
def test_the_assumed_gain_does_not_shorten_the_blackout(dirty_mib_s):
    plain, compressed = (
        ran(changed_all(cluster(Era.W2022, transport=transport), "vms", dirty_mib_s=dirty_mib_s), moves())
        for transport in (TCP, COMPRESSION)
    )

    assert compressed.blackout_us == plain.blackout_us
    assert compressed.total_us < plain.total_us


@pytest.mark.parametrize(
    ("era", "transport", "mbit"), [(Era.W2022, TCP, 129), (Era.W2022, SMB, 4 * 129), (Era.W2012, SMB, 129)]
)
def test_smb_multichannel_is_not_held_to_one_tcp_window(era, transport, mbit):
    of = changed_all(cluster(era, transport=transport), "network_links", rtt_us=180_000)

    way = path_between(of, Down(), None, ends=(of.node("p1"), of.node("s1")))

    assert stream_limit_bps(of, way, NO_DEGRADATION) == pytest.approx(mbit * 1e6, rel=0.001)


HOSTS = "Set-VMHost -ComputerName 'P1', 'P2', 'S1'"


@pytest.mark.parametrize(
    ("era", "transport", "expected"),
    [
        (Era.W2008R2SP1, None, []),
        (Era.W2012, SMB, [f"{HOSTS} -MaximumVirtualMachineMigrations 4"]),
        (
            Era.W2019,
            TCP,
            [f"{HOSTS} -MaximumVirtualMachineMigrations 4", f"{HOSTS} -VirtualMachineMigrationPerformanceOption TCPIP"],
        ),
        (
            Era.W2022,
            None,
            [
                "(Get-Cluster).MaximumParallelMigrations = 4",
                f"{HOSTS} -VirtualMachineMigrationPerformanceOption Compression",
            ],
        ),
    ],
)
def test_the_runbook_sets_what_is_simulated(era, transport, expected):
    of = cluster(era, parallel=4, transport=transport)

    commands = [command.text for step in build(of, dialect_of(of)).steps for command in step.commands]

    options = ("MaximumParallelMigrations", "MaximumVirtualMachineMigrations", "MigrationPerformanceOption")
    assert [text for text in commands if any(option in text for option in options)] == expected


@pytest.mark.parametrize(
    ("era", "priority", "values"),
    [
        (Era.W2012, StartPriority.LOW, ["1000"]),
        (Era.W2025, StartPriority.NONE, ["0"]),
        (Era.W2025, StartPriority.MEDIUM, []),
        (Era.W2008R2SP1, StartPriority.LOW, []),
    ],
)
def test_the_runbook_makes_a_drain_live_migrate_every_priority(era, priority, values):
    of = changed_all(cluster(era), "vms", priority=priority)

    commands = [command.text for step in build(of, dialect_of(of)).steps for command in step.commands]

    assert [text.split()[-1] for text in commands if "MoveTypeThreshold" in text] == values


@pytest.mark.parametrize(("parallel", "is_found"), [(None, True), (2, False)])
def test_a_slow_drain_is_found_where_2022_moves_one_vm_at_a_time(parallel, is_found):
    of = changed_all(cluster(Era.W2022, vms=8, parallel=parallel), "nodes", memory_mib=1 << 20)
    large = changed_all(of, "vms", memory=of.vms[0].memory.evolve(startup_mib=200 * 1024))

    assert ("MG10" in {finding.rule for finding in analyse(large)}) is is_found


def test_the_document_lists_the_gain_as_an_assumption():
    rows = assumptions_section(analysed(Assessment(cluster(Era.W2022)), ENGLISH, BundledRuler())).blocks[1].rows

    texts = [
        tuple(ENGLISH.render(cell) for cell in row) for row in rows if isinstance(row, tuple) and "compr" in str(row)
    ]
    assert texts == [("Memory copy time saved by compression; the blackout is not shortened", "35\u00a0%", "J")]
