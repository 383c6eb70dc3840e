"""The findings of one rule, without the time that all the others take."""

from designer.analysis.finding import Finding
from designer.analysis.run import RULES
from designer.model.design import Design

_RULES = {rule.id: rule for rule in RULES}


def found(design: Design, rule_id: str) -> list[Finding]:
    """Return them in the order of ``analyse``; waivers do not apply."""
    return sorted(_RULES[rule_id].findings(design), key=lambda finding: (finding.severity.rank, finding.subjects))
