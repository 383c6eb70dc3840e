"""All that is said about a run is true: each result, caption and ending is held against a ledger of the raw states.

``tests/support/ledger`` explains the checker. To play other seeds: ``python -m tests.support.ledger --seeds 1000 500``.
"""

import ast
from pathlib import Path

import pytest

from designer.base.texts import msg
from designer.engine.narration import results
from designer.engine.sequence import manual_start
from tests.support import ledger
from tests.support.ledger.checker import findings_in, findings_in_forecasts
from tests.support.ledger.claims import CHECKS
from tests.support.ledger.parts import PART_PHRASES
from tests.support.ledger.phrases import is_read_as_argument
from tests.support.ledger.planted_faults import PLANTED_FAULTS
from tests.support.ledger.stories import seeded_story, written_story
from tests.support.ledger.templates import templates_in

CHECKED = {template for _, template in CHECKS}
STATUS = ("engine/status", "engine/narration/results.py", "engine/narration/lines.py", "film/script.py")

CHECKED_MODULES = (
    "designer.engine.status",
    "designer.engine.kernel.guest_status",
    "designer.engine.kernel.outages",
    "designer.engine.narration",
    "designer.film",
)
CONCLUSIONS = {
    *("down_by", "outage_us", "busy_us", "io_pause_us", "vm_pause_us", "protected_outage_us", "restart_outage_us"),
    *("moved", "stayed", "restarted", "vms_down", "left_down", "still_down", "planned_off", "planned_outages"),
    *("ended_outages", "blackout_us", "outcome", "refusal"),
}
"""What the engine has concluded, in a state, a result or a timeline."""
NOT_JUDGING = {"passages.py", "planted_faults.py", "stories.py"}
"""They collect what is said, spoil it, and choose the actions."""


@pytest.mark.every_case
@pytest.mark.sweep(every=7)
@pytest.mark.parametrize("seed", range(200))
def test_every_statement_about_a_story_is_true(seed):
    story = seeded_story(seed)

    findings = findings_in(story) + findings_in_forecasts(story, most=2)

    assert [str(finding) for finding in findings] == [], story.command


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("design", "actions"),
    [
        ("article", "fail link:san-p1"),
        ("storage-replica-1+1", "fail node:p1; repair node:p1"),
        ("single-host", "fail vm:vm-01"),
        ("two-clusters:5303", "drain p2"),
        ("storage-replica-1+1", "fail nic:p1/net-client; drain s1"),
    ],
)
def test_every_forecast_is_true_where_vms_need_a_start(design, actions):
    assert [str(finding) for finding in findings_in_forecasts(written_story(design, actions))] == []


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("design", "actions"),
    [
        ("hyper-v-replica", "test-failover; fail node:s1@25; planned-failover; fail site:site-p; failover"),
        ("backup-tier", "test-failover; end-test@25; test-failover; wait 60"),
        ("iscsi", "fail node:s1; repair node:s1; " * 3 + "wait 1200; start s1; fail site:site-p; clear-quarantine s1"),
    ],
)
def test_every_statement_about_a_test_failover_or_a_quarantine_is_true(design, actions):
    assert [str(finding) for finding in findings_in(written_story(design, actions))] == []


@pytest.mark.every_case
def test_an_administrator_who_starts_no_vm_is_caught(monkeypatch):
    monkeypatch.setattr(manual_start, "AWAITS_START", frozenset())

    findings = findings_in_forecasts(written_story("storage-replica-1+1", "fail node:p1; repair node:p1"))

    assert {finding.kind for finding in findings} == {"forecast leaves VMs off that an administrator can start"}


@pytest.mark.parametrize("name", PLANTED_FAULTS)
def test_a_planted_fault_is_caught(name, monkeypatch):
    fault = PLANTED_FAULTS[name]
    assert findings_in(fault.story) == []

    monkeypatch.setattr(fault.owner, fault.name, fault.spoil(getattr(fault.owner, fault.name)))

    kinds = [finding.kind for finding in findings_in(fault.story)]
    assert any(fault.kind in kind for kind in kinds), kinds


def test_an_unknown_template_names_itself(monkeypatch):
    monkeypatch.setattr(results, "_time_taken", lambda _: msg("Lasted {count} ticks.", count=3))

    (finding,) = findings_in(written_story("san", "wait 1"))

    assert finding.kind == "no check knows the template “Lasted {count} ticks.” in a result"


def is_known(template):
    return template.text in CHECKED or template.text in PART_PHRASES or is_read_as_argument(template.text)


def test_every_caption_with_arguments_has_a_check():
    with_arguments = [template for template in templates_in("film/captions") if template.has_arguments]

    assert len(with_arguments) > 50
    assert [template.text for template in with_arguments if not is_known(template)] == []


def test_every_sentence_of_a_status_or_a_result_has_a_check():
    assert [template.text for template in templates_in(*STATUS) if not is_known(template)] == []


@pytest.mark.slow
def test_every_check_has_its_template_in_the_program():
    """A sentence without arguments would otherwise lose its check when it is reworded."""
    in_program = {template.text for template in templates_in("engine", "film", "resilience", "infrastructure/storage")}

    assert sorted(CHECKED - in_program) == []


def judging_code():
    """Yield the file name and the node of all syntax in the modules that decide what is true."""
    for path in Path(ledger.__file__).parent.rglob("*.py"):
        if path.name not in NOT_JUDGING:
            yield from ((path.name, node) for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))))


def test_the_ledger_imports_nothing_that_it_checks():
    imports = set()
    for name, node in judging_code():
        if isinstance(node, ast.Import | ast.ImportFrom):
            package = f"{node.module}." if isinstance(node, ast.ImportFrom) else ""
            imports.update((name, package + alias.name) for alias in node.names)

    assert ("ledger.py", "designer.engine.kernel.timeline.Timeline") in imports
    assert [(name, module) for name, module in imports if module.startswith(CHECKED_MODULES)] == []


def test_the_ledger_reads_none_of_the_engines_conclusions():
    attributes = [(name, node) for name, node in judging_code() if isinstance(node, ast.Attribute)]
    of_steps = {node.attr for _, node in attributes if getattr(node.value, "id", "") == "step"}

    assert [(name, node.attr) for name, node in attributes if node.attr in CONCLUSIONS] == []
    assert of_steps == {"state", "time_us", "kind", "subject", "duration_us"}


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("design", "actions"),
    [
        ("srdf", "quick vm-01 p2; fail node:p1@28.1"),
        ("active-active", "repair pair:lun-01; fail array:array-s@0"),
        ("active-active", "fail array:array-s; fail link:link-lan@0"),
        ("storage-replica", "drain s2; fail array:array-s@4.457"),
        ("storage-replica", "fail pair:lun-02; evacuate site-s"),
        ("s2d-stretch", "drain p1; shutdown p1@3.25"),
        ("shaky", "fail link:link-lan; fail link:path-p@24"),
        ("disk-witness", "repair promote:lun-01/array-s; fail vm:vm-03@10"),
        ("srdf-async", "shutdown vm-03; fail vm:vm-03@3"),
        ("iscsi", "fail array:array-p; failback"),
        ("crowded", "drain p1"),
        ("hyper-v-replica", "planned-failover; fail site:site-s; repair site:site-s; failover@11"),
        ("two-clusters:493", "fail node:p1; repair node:p1@25"),
        ("two-clusters:790", "fail path:site-s"),
        ("two-clusters:2638", "shutdown s1"),
        ("two-clusters:50290", "fail site:site-p; fail nodes:site-s"),
        ("slow-arbitration", "fail link:link-replication; repair link:link-replication; shutdown site-p"),
        ("article", "fail pair:lun-02; fail array:array-p@0"),
        ("small-survivor", "fail node:p2; evacuate site-p; repair node:p2@53.592"),
        ("operated:60122", "shutdown site-p; repair quorum:s1; fail link:path-s@2"),
        ("small-backup-tier", "fail nodes:site-p; repair node:p2@22; repair array:array-p@12"),
        ("role", "fail node:s1; evacuate site-p; fail array:array-p@108.429"),
        ("storage-replica-async", "migrate vm-04 p1; failback; failback@0"),
        ("operated:40453", "evacuate site-p; fail array:array-p; shutdown s1"),
        ("s2d-stretch", "repair promote:lun-01/pool-s; fail node:p2@0"),
        ("service", "drain p1; fail site:site-s; resume p1; fail node:p1@0"),
        ("backup-tier", "fail site:site-p; failover; repair site:site-p; reverse@11; fail vm:vm-02@57"),
        ("s2d-campus", "fail site:site-s; repair site:site-s; fail link:path-s@0"),
        ("backup-tier", "fail site:site-p; failover; fail node:s1"),
        ("active-active", "shutdown vm-01; fail nodes:site-s; fail nodes:site-p"),
        ("hyper-v-replica", "planned-failover; fail site:site-s@430; failover"),
        ("hyper-v-replica", "planned-failover; fail node:s1@200"),
        ("article", "migrate vm-01 s1; fail link:link-replication@180"),
        ("article", "migrate vm-01 s1; fail node:p1@180"),
        ("article", "shutdown vm-01; start vm-01; fail node:p1@30"),
        ("hyper-v-replica", "planned-failover; fail array:array-s@115.264"),
        ("hosted-witness", "shutdown vm-01; start vm-01; fail node:p1@6"),
        ("backup-tier", "fail site:site-p; failover; fail node:s1@0.7"),
        ("article", "fail node:s1; drain s1@2"),
        ("storage-replica", "shutdown vm-01; fail array:array-s; failback"),
        ("iscsi", "fail node:s1; repair node:s1; " * 3 + "start s1; wait 1800; fail site:site-p; repair quorum:s1"),
        ("iscsi", "repair quorum:p1; fail site:site-p; repair quorum:s1@8"),
        ("active-active", "fail link:link-replication; fail site:site-p; fail mediator@3"),
        ("active-active", "fail site:site-p; fail witness@3"),
        ("operated:82034", "fail site:site-s; fail node:p1@0"),
        ("article", "fail link:link-lan+link:san-p2; fail node:s1@0"),
        ("article", "fail node:s1; fail link:link-lan+link:san-p2@0"),
        ("iscsi", "shutdown vm-01; fail node:p1@5; start vm-01@1"),
        ("article", "shutdown vm-01; fail array:array-p@5"),
        ("active-active", "shutdown p1; fail node:p1@3"),
        ("active-active", "shutdown site-s; start site-s; fail site:site-s@1"),
        ("article", "repair promote:lun-01/array-s; fail array:array-s@2"),
    ],
)
def test_rare_coincidences_are_narrated_truly(design, actions):
    assert [str(finding) for finding in findings_in(written_story(design, actions))] == []
