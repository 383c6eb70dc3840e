"""Assumptions of the availability model other than MTTF and MTTR. All are estimates and reported with the result."""

from collections.abc import Mapping
from math import inf

from msgspec import Struct, field

from designer.model.project_data.reliability import COMMON_CAUSES, AssumptionKind, PartKind, Reliability

MINUTES_PER_YEAR = 525_600
HOURS_PER_YEAR = 8_760


class Assumptions(Struct, frozen=True):
    """Common causes, failover coverage and patching.

    ``common_causes`` holds the beta factor of each kind of redundant component (adapters of a node, fabrics of a site,
    cables of a link); it splits the failure rate and adds nothing to it. ``coverage`` is the share of automatic
    failovers that succeed; the rest need manual intervention. Every node is drained and patched ``windows_per_year``
    times for ``window_h`` hours.
    """

    common_causes: Mapping[PartKind, float] = field(default_factory=dict)
    coverage: float = 1.0
    windows_per_year: float = 12.0
    window_h: float = 1.0

    def __post_init__(self) -> None:
        """Raises ``ValueError`` for a share outside 0 to 1, or a negative time."""
        shares = (*self.common_causes.values(), self.coverage)
        times = (self.windows_per_year, self.window_h)
        if not (all(_is_in_range(value, 1.0) for value in shares) and all(_is_in_range(value, inf) for value in times)):
            raise ValueError("shares lie between 0 and 1, times are not negative")


def _is_in_range(value: object, most: float) -> bool:
    """Whether a value is between 0 and ``most``. Arrays of samples always pass."""
    return not isinstance(value, int | float) or 0.0 <= value <= most


def assumptions_of(reliability: Reliability) -> Assumptions:
    """Return the assumptions at their base values, with monthly patching."""
    return Assumptions(
        common_causes={part: reliability.assumed(kind).value.base for part, kind in COMMON_CAUSES.items()},
        coverage=reliability.assumed(AssumptionKind.COVERAGE).value.base,
        window_h=reliability.assumed(AssumptionKind.PATCHING).value.base,
    )
