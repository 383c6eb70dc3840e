"""The pre-copy model of live migration: what each round sends, and what is left for the blackout.

Pure arithmetic, independent of clusters and the engine's clock. See docs/model/migration.md.
"""

from math import expm1, fsum, isfinite
from typing import Literal, get_args

from msgspec import Struct

DirtyPageModel = Literal["saturating", "linear"]

MOST_ROUNDS = 10_000
"""Round limit for a copy that neither converges nor reaches a fixed point, if no other limit is given."""

SETTLED = 1e-6
"""Relative change in volume between rounds below which the model has reached its fixed point."""


class Round(Struct, frozen=True):
    """One pass over memory: MiB sent (without headers) and the seconds it took."""

    sent_mib: float
    time_s: float


class Precopy(Struct, frozen=True):
    """The duration, downtime and volume of a live migration.

    ``sent_mib`` covers the rounds and the remainder sent during the blackout; ``rest_mib`` is that remainder and
    ``rest_s`` its time. ``converged`` means that the remainder fits within the downtime target.
    """

    total_s: float
    downtime_s: float
    sent_mib: float
    rounds: tuple[Round, ...]
    rest_mib: float
    rest_s: float
    converged: bool


def precopy(  # noqa: PLR0913 - the model's parameters, all keyword-only
    *,
    memory_mib: float,
    rate_mib_s: float,
    dirty_mib_s: float,
    hot_set_mib: float | None,
    law: DirtyPageModel = "saturating",
    rounds: int | None = None,
    max_factor: float | None = None,
    downtime_target_s: float,
    header_overhead: float = 0.002,
    fixed_downtime_s: float,
    time_saving: float = 0.0,
) -> Precopy:
    """Compute the rounds, total time and downtime of one migration, in MiB, MiB/s and seconds.

    Rounds end when the remaining pages fit into the downtime target, after ``rounds`` rounds, when more than
    ``max_factor`` times the memory has been sent, or when the volume stops changing. Always terminates. Raises
    ``ValueError`` for an unknown model, a rate or round limit that is not positive, and any negative or non-finite
    value.

    ``time_saving`` (0 to below 1) is the share of each round's time that the transport saves. It is an assumption, so
    it only shortens the rounds: their volumes, the remainder and the downtime stay those of the plain copy.
    """
    return precopy_from(
        PrecopyProgress(left_mib=memory_mib),
        memory_mib=memory_mib,
        rate_mib_s=rate_mib_s,
        dirty_mib_s=dirty_mib_s,
        hot_set_mib=hot_set_mib,
        law=law,
        rounds=rounds,
        max_factor=max_factor,
        downtime_target_s=downtime_target_s,
        header_overhead=header_overhead,
        fixed_downtime_s=fixed_downtime_s,
        time_saving=time_saving,
    )


class PrecopyProgress(Struct, frozen=True):
    """Progress of a copy: what is left of the current round, and its elapsed time.

    ``made`` counts the completed rounds, and ``sent_mib`` everything sent so far.
    """

    left_mib: float
    elapsed_s: float = 0.0
    made: int = 0
    sent_mib: float = 0.0


def precopy_from(  # noqa: PLR0913 - the model's parameters, keyword-only
    begun: PrecopyProgress,
    *,
    memory_mib: float,
    rate_mib_s: float,
    dirty_mib_s: float,
    hot_set_mib: float | None,
    law: DirtyPageModel = "saturating",
    rounds: int | None = None,
    max_factor: float | None = None,
    downtime_target_s: float,
    header_overhead: float = 0.002,
    fixed_downtime_s: float,
    time_saving: float = 0.0,
) -> Precopy:
    """Continue a running copy at ``rate_mib_s``, using the model of :func:`precopy`.

    The first round returned is the remainder of the current one. Pages dirtied during the whole of that round count for
    the next, so its elapsed time is added. The stop conditions use the new rate.
    """
    values = (memory_mib, dirty_mib_s, hot_set_mib, max_factor, downtime_target_s, header_overhead, fixed_downtime_s)
    _check(law, rounds, rate_mib_s, (*values, begun.left_mib, begun.elapsed_s, begun.sent_mib))
    if not 0.0 <= time_saving < 1.0:
        raise ValueError("the time saving must be at least 0 and below 1")
    time_share = 1.0 - time_saving
    hot = 0.5 * memory_mib if hot_set_mib is None else hot_set_mib
    limit = MOST_ROUNDS if rounds is None else min(rounds, MOST_ROUNDS)
    target_mib = downtime_target_s * rate_mib_s
    made: list[Round] = []
    volume, sent, before_s = begun.left_mib, begun.sent_mib, begun.elapsed_s / time_share
    while True:
        time_s = volume * (1.0 + header_overhead) / rate_mib_s
        made.append(Round(volume, time_s * time_share))
        sent += volume
        left = _dirtied(dirty_mib_s, before_s + time_s, hot, law)
        enough = max_factor is not None and sent > max_factor * memory_mib
        settled = rounds is None and law == "saturating" and abs(left - volume) <= SETTLED * volume
        volume, before_s = left, 0.0
        if left <= target_mib or begun.made + len(made) >= limit or enough or settled:
            break
    rest_s = volume / rate_mib_s
    downtime_s = rest_s + fixed_downtime_s
    return Precopy(
        total_s=fsum(copy_round.time_s for copy_round in made) + downtime_s,
        downtime_s=downtime_s,
        sent_mib=sent + volume,
        rounds=tuple(made),
        rest_mib=volume,
        rest_s=rest_s,
        converged=volume <= target_mib,
    )


def _check(law: str, rounds: int | None, rate_mib_s: float, values: tuple[float | None, ...]) -> None:
    if law not in get_args(DirtyPageModel):
        raise ValueError(f"unknown law {law!r}; there are {get_args(DirtyPageModel)}")
    if rounds is not None and rounds < 1:
        raise ValueError("at least one round is made")
    if not (isfinite(rate_mib_s) and rate_mib_s > 0):
        raise ValueError("the rate must be positive")
    if any(value is not None and not (isfinite(value) and value >= 0) for value in values):
        raise ValueError("sizes, rates and times must be finite and not negative")


def _dirtied(dirty_mib_s: float, time_s: float, hot_set_mib: float, law: DirtyPageModel) -> float:
    """MiB of distinct pages written in ``time_s``; a page written twice is sent once."""
    if hot_set_mib <= 0.0:
        return 0.0
    written = dirty_mib_s * time_s
    if law == "linear":
        return min(written, hot_set_mib)
    return -hot_set_mib * expm1(-written / hot_set_mib)
