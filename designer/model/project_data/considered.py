"""What Propose variants tried and did not add. These are facts, so that any language can word them."""

from enum import StrEnum

from pydantic import Field

from designer.base.frozen import Frozen
from designer.base.ids import IdText


class Rejection(StrEnum):
    """Why an option was not proposed. ``WORSE_OUTCOME`` and ``MORE_SERVERS`` decide a tie in cost."""

    LATER_WINDOWS = "later-windows"
    ONE_LOCATION = "one-location"
    CAMPUS_IS_SIMPLER = "campus-is-simpler"
    CANNOT_BE_BUILT = "cannot-be-built"
    TOO_FAR = "too-far"
    BANDWIDTH = "bandwidth"
    COMPONENT_TARGET = "component-target"
    SITE_TARGET = "site-target"
    OTHER_TARGET = "other-target"
    ERRORS = "errors"
    VENDOR_SUPPORT = "vendor-support"
    COST = "cost"
    WORSE_OUTCOME = "worse-outcome"
    MORE_SERVERS = "more-servers"
    UNLISTED_SERVERS = "unlisted-servers"


class ConsideredOption(Frozen):
    """The storage ``product`` with this id, on its least costly ``node_counts``; those are None if it is ruled out.

    It lost to the design ``rival``, and costs ``extra_percent`` more. All this holds only while that design and the
    prices have the same ``fingerprint``.
    """

    product: IdText
    node_counts: tuple[int, int] | None = None
    rejection: Rejection
    rival: IdText
    extra_percent: int = Field(default=0, ge=-100)
    is_estimated: bool = False
    fingerprint: str = Field(max_length=64)
