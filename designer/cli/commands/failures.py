"""``geocluster failures``: the failure-mode matrix of a design."""

from argparse import Namespace
from math import inf

from designer.analysis.caveats import Result, caveats, caveats_note
from designer.analysis.rules.products import figures_warning
from designer.assessment.effects import recovery_point_s
from designer.assessment.outcome_words import data_loss_note, impact_of
from designer.base.texts import Message, msg, msg_n, sentence_of, sentences
from designer.base.units import duration_text
from designer.cli.console import Console, in_seconds
from designer.cli.projects import add_project_options, open_design
from designer.cli.usage import Options
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.resilience.cluster.outcome import RANK
from designer.resilience.cluster.votes import initial_quorum, initial_votes, reachable_witness_vote, uses_dynamic_votes
from designer.resilience.evaluation.matrix import Row, matrix
from designer.resilience.evaluation.summary import Verdict

FORMAT = "geocluster/failures/1"


def add_options(options: Options) -> None:
    add_project_options(options)
    options.json_flag()


def run(arguments: Namespace, console: Console) -> int:
    _, design = open_design(arguments.file, arguments.design, console)
    evaluating = msg("Evaluating failures:")
    rows = matrix(design, lambda share: console.progress(evaluating, share))
    if arguments.json:
        console.json(_document(design, rows, console))
    else:
        _print_matrix(design, rows, console)
    return 0


def _document(design: Design, rows: tuple[Row, ...], console: Console) -> dict[str, object]:
    primary, *standby = each_cluster(design)
    return {
        "format": FORMAT,
        "design": design.id,
        "policy": design.cluster.enabler.policy.value,
        **_vote_facts(primary),
        **({"standby": _vote_facts(standby[0])} if standby else {}),
        "events": [_event(design, row, console) for row in rows],
        "caveats": [
            {"id": caveat.id, "text": console.text(caveat.text)} for caveat in caveats(design, Result.RECOVERY)
        ],
    }


def _vote_facts(cluster: Design) -> dict[str, object]:
    votes = initial_votes(cluster)
    shown: dict[str, object] = dict(votes.nodes)
    if cluster.witness is not None:
        shown[cluster.witness.id] = reachable_witness_vote(cluster)
    return {"votes": shown, "votes_kind": "dynamic" if uses_dynamic_votes(cluster) else "static", "need": votes.need}


def _event(design: Design, row: Row, console: Console) -> dict[str, object]:
    verdict = row.verdict

    def facts_of(ending: Verdict) -> dict[str, object]:
        return _facts(ending, recovery_point_s(design, ending), console)

    facts = facts_of(verdict)
    reason = facts.pop("reason")
    branches = {side: facts_of(branch) for side, branch in verdict.branches} or None
    event = {"id": row.event, **facts, "branches": branches}
    if verdict.default is not None:
        event["default"] = verdict.default
    return {**event, "title": console.text(row.title), "reason": reason}


def _facts(verdict: Verdict, rpo_s: float, console: Console) -> dict[str, object]:
    return {
        "outcome": verdict.outcome.value,
        "unprotected": verdict.unprotected,
        "manual": verdict.is_manual,
        "data_loss": verdict.data_loss.value,
        "rto_s": in_seconds(verdict.rto_us),
        "rpo_s": None if rpo_s == inf else rpo_s,
        "held_s": in_seconds(verdict.held_us),
        "io_pause_s": in_seconds(verdict.io_pause_us),
        "not_started": list(verdict.not_started),
        "reason": console.text(verdict.reason),
    }


def _print_matrix(design: Design, rows: tuple[Row, ...], console: Console) -> None:
    if not rows:
        console.say(
            msg(
                "The design {design} does not have servers at both sites, so there is no failover to evaluate.",
                design=design.label,
            )
        )
        return
    unprotected = None if design.is_single_site else msg("“u”: replication is down afterwards.")
    console.say(sentences(*_votes_by_cluster(design), unprotected, figures_warning(design)))
    console.line("")
    console.table(
        (msg("event"), msg("outcome"), msg("RTO"), msg("reason")),
        [(row.event, outcome_text(row.verdict), _time(row.verdict), _reason(design, row.verdict)) for row in rows],
        right=(2,),
    )
    console.line("")
    console.table((msg("outcome"), msg("impact on the VMs")), _legend(design, rows))
    note = caveats_note(design, Result.RECOVERY)
    if note is not None:
        console.section(note)


def _votes_by_cluster(design: Design) -> list[Message]:
    if design.replica is None:
        return [_votes(design, design.label)]
    return [_votes(cluster, cluster.sites[0].name) for cluster in each_cluster(design) if len(cluster.nodes) > 1]


def _votes(design: Design, name: str) -> Message:
    """Describe the current votes of the healthy cluster and the number needed for quorum."""
    quorum = initial_quorum(design)
    if not quorum.total:
        return msg("{design}: there are no votes.", design=name)
    return msg_n(
        "{design}: {n} current vote, {need} needed for quorum.",
        "{design}: {n} current votes, {need} needed for quorum.",
        quorum.gathered,
        design=name,
        need=quorum.need,
    )


def outcome_text(verdict: Verdict) -> str:
    """Format the outcome code, with both branches of a race and a trailing ``u`` if replication is down."""
    letter = verdict.outcome.value
    if verdict.branches:
        letter += "{" + "|".join(f"{side[0].upper()}:{branch.outcome.value}" for side, branch in verdict.branches) + "}"
    return f"{letter} u" if verdict.unprotected else letter


def _reason(design: Design, verdict: Verdict) -> Message:
    """Return the reason, followed by the data loss if there is any."""
    loss = data_loss_note(design, verdict)
    return sentences(verdict.reason, sentence_of(loss) if loss else None)


def _legend(design: Design, rows: tuple[Row, ...]) -> list[tuple[str, Message]]:
    """Give each code of the table its words; a restart on shared storage can be on site or a failover."""
    verdicts = [verdict for row in rows for verdict in (row.verdict, *dict(row.verdict.branches).values())]
    verdicts.sort(key=lambda verdict: RANK[verdict.outcome])
    return list(dict.fromkeys((verdict.outcome.value, impact_of(design, verdict).label) for verdict in verdicts))


def _time(verdict: Verdict) -> Message | str:
    return "–" if verdict.rto_us is None else duration_text(verdict.rto_us)
