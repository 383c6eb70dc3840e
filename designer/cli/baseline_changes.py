"""``geocluster compare --since``: changes since a baseline and their consequences."""

from collections.abc import Sequence

from designer.base.errors import UnknownElement
from designer.base.frozen import Frozen
from designer.base.texts import Message, msg
from designer.cli.console import Console
from designer.comparison.compare import FailureLine
from designer.comparison.diff.change_texts import altered_texts, element_text
from designer.comparison.diff.consequences import Consequences, consequences, issued_text
from designer.comparison.diff.difference import CLUSTER, Difference, difference
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.baseline import Baseline
from designer.persistence.clock import local_date
from designer.resilience.evaluation.summary import Verdict

FORMAT = "geocluster/changes/1"


def print_changes(
    project: Project, wanted: str, console: Console, *, as_json: bool, design_ids: Sequence[str] | None = None
) -> None:
    """Print the changes to designs since the baseline ``wanted`` (an id or a name); by default to all that it has."""
    baseline = _baseline(project, wanted)
    known = {design.id for design in project.designs if baseline.holds_earlier(design)}
    olds = baseline.designs if design_ids is None else [_kept(project, baseline, name) for name in design_ids]
    pairs = [(old, project.design(old.id)) for old in olds if old.id in known]
    today = local_date()
    compared = [
        (old, new, difference(old, new), consequences(project, old, new, today).without_costs()) for old, new in pairs
    ]
    gone = [old for old in olds if old.id not in known]
    if as_json:
        identity = {"id": baseline.id, "name": baseline.name, "date": baseline.date or None}
        designs = {new.id: _document(changes, follows) for _, new, changes, follows in compared}
        console.json({"format": FORMAT, "baseline": identity, "gone": [old.id for old in gone], "designs": designs})
        return
    for old in gone:
        console.item(msg("removed: {name}", name=old.label))
    for old, new, changes, follows in compared:
        console.section(msg("{label} since “{baseline}”:", label=new.label, baseline=baseline.name))
        if issued := issued_text(baseline, old.id, console.translator.language):
            console.item(issued)
        texts = _texts(old, new, changes, follows)
        for text in texts or [msg("no changes")]:
            console.item(text)


def _kept(project: Project, baseline: Baseline, design_id: str) -> Design:
    for design in baseline.designs:
        if design.id == design_id:
            return design
    message = msg(
        "The design {design} is not in the baseline “{baseline}”.",
        design=project.design(design_id).label,
        baseline=baseline.name,
    )
    raise UnknownElement("design-unknown", message, subjects=(design_id,))


def _baseline(project: Project, wanted: str) -> Baseline:
    for baseline in reversed(project.kept_baselines):
        if wanted in {baseline.id, baseline.name}:
            return baseline
    known = tuple(baseline.name for baseline in project.kept_baselines)
    raise UnknownElement(
        "baseline-unknown",
        msg("The project has no baseline “{id}”. Available: {known}.", id=wanted, known=known)
        if known
        else msg("Baseline “{id}” not found: the project has no baselines.", id=wanted),
        subjects=(wanted,),
    )


def _document(changes: Difference, follows: Consequences) -> dict[str, object]:
    return {
        "added": list(changes.added),
        "removed": list(changes.removed),
        "changed": [
            {
                "id": None if change.element == CLUSTER else change.element,
                "field": ".".join(change.path),
                "before": _serialize(change.old),
                "after": _serialize(change.new),
            }
            for change in changes.altered
        ],
        "criteria": {
            criterion.id: {"before": criterion.cells[0].value, "after": criterion.cells[1].value}
            for criterion in follows.criteria
        },
        "failures": {
            line.event: dict(zip(("before", "after"), map(_outcome_code, line.verdicts), strict=True))
            for line in follows.failures
        },
        "findings": {
            "new": [{"rule": finding.rule, "subjects": list(finding.subjects)} for finding in follows.new],
            "gone": [{"rule": finding.rule, "subjects": list(finding.subjects)} for finding in follows.gone],
        },
    }


def _serialize(value: object) -> object:
    """Serialize a model value as in a project file."""
    if isinstance(value, Frozen):
        return value.model_dump(mode="json")
    return [_serialize(item) for item in value] if isinstance(value, tuple) else value


def _outcome_code(verdict: Verdict | None) -> str | None:
    return None if verdict is None else verdict.outcome.value


def _texts(old: Design, new: Design, changes: Difference, follows: Consequences) -> list[Message]:
    """List the changes, then their consequences, one per line."""
    return [
        *(msg("added: {name}", name=element_text(new, element_id)) for element_id in changes.added),
        *(msg("removed: {name}", name=element_text(old, element_id)) for element_id in changes.removed),
        *(msg("changed: {what}", what=text) for text in altered_texts(changes, old, new)),
        *(_outcome_text(line) for line in follows.failures),
        *(msg("new finding {rule}: {text}", rule=finding.rule, text=finding.message) for finding in follows.new),
        *(msg("resolved finding {rule}: {text}", rule=finding.rule, text=finding.message) for finding in follows.gone),
    ]


def _outcome_text(line: FailureLine) -> Message:
    before, after = (_outcome_code(verdict) or "–" for verdict in line.verdicts)
    return msg("{event}: {before}, now {after}", event=line.title, before=before, after=after)
