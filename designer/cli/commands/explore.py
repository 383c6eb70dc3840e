"""``geocluster explore``: exhaustive fault injection that verifies the model's safety invariants."""

from argparse import Namespace

from designer.base.texts import Message, msg, msg_n
from designer.cli.console import Console
from designer.cli.executors import add_executor_option, parallel_map
from designer.cli.projects import add_project_options, open_design
from designer.cli.usage import Options
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.verify.explore import MOST_VMS, Findings, explore_task, tasks, with_first_vms
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.design import Design
from designer.report.terms import RUN_OUTCOME

FORMAT = "geocluster/exploration/1"


def add_options(options: Options) -> None:
    add_project_options(options)
    options.whole("--faults", 1, 2, metavar="1|2", default=1, about=msg("number of faults per run (default: 1)"))
    add_executor_option(options)
    options.json_flag()


def run(arguments: Namespace, console: Console) -> int:
    """Explore the state space. Return 1 if an invariant is violated or a run reaches a dead end."""
    _, design = open_design(arguments.file, arguments.design, console)
    clusters = tuple(map(with_first_vms, each_cluster(design)))
    vm_ids = tuple(vm.id for cluster in clusters for vm in cluster.vms)
    left_out = len(design.vms) - len(vm_ids)
    if replicated_vms(design):
        console.note(msg("Each cluster is explored by itself; failover between the two is not."))
    if left_out:
        console.note(
            msg(
                "Only {names} are explored: more than {most} VMs multiply the runs and show nothing new.",
                names=vm_ids,
                most=MOST_VMS,
            )
        )
    findings = _explore(clusters, arguments.faults, arguments.executor, console)
    if arguments.json:
        console.json(_document(design, vm_ids, arguments.faults, findings))
    else:
        _print_result(design, findings, console)
    return 1 if findings.violations or findings.dead_ends else 0


def _explore(clusters: tuple[Design, ...], faults: int, executor: str, console: Console) -> Findings:
    work = tuple(task for cluster in clusters for task in tasks(cluster, faults=faults))
    findings = Findings()
    done, whole = 0, sum(task.weight for task in work)
    for task, part in zip(work, parallel_map(explore_task, work, executor), strict=True):
        findings, done = findings.plus(part), done + task.weight
        console.progress(msg("Exploring {design}:", design=task.design.label), done / whole)
    return findings


def _document(design: Design, vm_ids: tuple[str, ...], faults: int, findings: Findings) -> dict[str, object]:
    return {
        "format": FORMAT,
        "design": design.id,
        "faults": faults,
        "vms": list(vm_ids),
        "vms_left_out": len(design.vms) - len(vm_ids),
        "states": len(findings.states),
        "transitions": findings.transitions,
        "runs": findings.runs,
        "violations": list(findings.violations),
        "dead_ends": list(findings.dead_ends),
        "outcomes": dict(findings.outcomes),
    }


def _print_result(design: Design, findings: Findings, console: Console) -> None:
    console.say(
        msg(
            "{design}: {states}, {transitions}, {runs} completed.",
            design=design.label,
            states=msg_n("{n} state", "{n} states", len(findings.states)),
            transitions=msg_n("{n} transition", "{n} transitions", findings.transitions),
            runs=msg_n("{n} run", "{n} runs", findings.runs),
        )
    )
    console.line("")
    rows: list[tuple[Message | str, ...]] = [
        (str(count), RUN_OUTCOME[RunOutcome(name)]) for name, count in findings.outcomes
    ]
    console.table((msg("runs"), msg("outcome")), rows, right=(0,))
    console.line("")
    if not findings.violations and not findings.dead_ends:
        console.say(msg("No invariant is violated, and every run ends in a defined outcome."))
    for violation in findings.violations:
        console.say(msg("Invariant violated (a bug in the program): {what}", what=violation))
    for dead_end in findings.dead_ends:
        console.say(msg("A run does not finish (a bug in the program): {what}", what=dead_end))
