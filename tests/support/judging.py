"""What the program concludes about a design, in the form that tests compare."""

from designer.analysis.run import analyse
from designer.assessment.effects import Effect, evaluated
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import parse_target


def effect_of(design: Design, event: str) -> Effect:
    """Return the effect of a failure such as ``site:site-p``."""
    return evaluated(design, parse_target(event, design))


def error_rules(design: Design) -> list[str]:
    return [finding.rule for finding in analyse(design) if finding.severity == "error"]
