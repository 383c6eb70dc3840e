"""The explanation of one finding: what was found, the remedy, and what the rule rests on."""

from designer.analysis.finding import Finding, source_text
from designer.analysis.sources import titled
from designer.app.panels.findings.problem_groups import title_of_rule
from designer.app.panels.properties.field_help import FieldHelp
from designer.app.services.context import AppContext
from designer.app.widgets.severities import severity_name
from designer.base.texts import Message, msg, with_label
from designer.model.reference.limits import Standing


def explanation_of(context: AppContext, finding: Finding, objects: str) -> FieldHelp:
    """Explain the finding with its own values; ``objects`` names its subjects."""
    text, waiver = context.text, finding.waiver
    is_published = finding.standing is Standing.PUBLISHED
    facts: list[tuple[Message, Message | str]] = [
        (msg("Object"), objects),
        (msg("Remedy"), finding.remedy),
        (msg("Basis"), msg("published documentation") if is_published else source_text((), finding.standing)),
        (msg("Sources"), "\n".join(map(titled, finding.references))),
    ]
    if waiver is not None:
        state = msg("Accepted") if finding.waived else msg("Waiver expired")
        facts.append((state, " – ".join(filter(None, (waiver.reason, waiver.owner, waiver.expires)))))
    facts.append((msg("Rule"), finding.rule))
    title = with_label(severity_name(finding.severity), title_of_rule(finding.rule))
    return FieldHelp(
        text(title), text(finding.message), tuple((text(name), text(fact)) for name, fact in facts if fact)
    )
