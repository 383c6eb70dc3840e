"""The smallest change with which one variant meets every target."""

from designer.assessment.assess import Assessment
from designer.base.memoize import passing_owners
from designer.base.texts import Message
from designer.comparison.improvements.judge import Gain, achieves
from designer.comparison.improvements.settings import with_other_settings


def changes_to_meet_targets(variant: Assessment) -> tuple[Message, ...]:
    """Return the changes, such as "no vote for P2"; nothing if it misses no target, or if no small change helps."""
    return variant.derived(_smallest_changes)


def _smallest_changes(variant: Assessment) -> tuple[Message, ...]:
    if not variant.missed_targets or variant.idle_count:
        return ()
    with passing_owners():
        for candidate in with_other_settings(variant):
            if achieves(Gain.MEETS_TARGETS, candidate.assess(), variant):
                return candidate.changes
    return ()
