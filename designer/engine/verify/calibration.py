"""Calibration of the pre-copy model: its predictions for measured migrations, and their errors.

Every constant is a published parameter or a stated assumption for a whole family of measurements; none is fitted to a
single measurement.
"""

import re
from collections.abc import Iterable, Sequence
from statistics import fmean, median

from msgspec import Struct

from designer.base.grouping import multimap
from designer.base.texts import Decimal, Message, msg
from designer.base.units import BITS_PER_MIB, MIB_PER_GIB, mib_per_second
from designer.model.era import ERA_FACTS, Era
from designer.resilience.network.migration_options import allows_parallel_migrations
from designer.resilience.network.precopy import precopy

DOWNTIME_TARGET_S = 0.03
"""Downtime limit for the final transfer; QEMU's long-standing default, assumed for other hypervisors."""

LIMITER_SHARE = 0.997
"""Fraction of a hypervisor's bandwidth limit that is achieved, measured."""

SLOW_LINE_SHARE = 0.94
"""Goodput of links below 10 Gbit/s, measured: 940 Mbit/s on 1 GbE after Ethernet, IP and TCP headers."""

HYPER_V_SLOW_LINE_SHARE = 0.95
FAST_LINE_SHARE = 0.90
"""One stream on 10 GbE, measured with KVM."""

EARLY_HYPER_V_FAST_LINE_SHARE = 0.56
"""Hyper-V before 2012 R2 on 10 GbE, inferred from one published bound; assumed to cap a host's total rate."""

FASTEST_STREAM_GBPS = 10.0
"""No single-stream data exists above this rate, so a faster link helps only simultaneous migrations."""

STREAM_WINDOW_BYTES = 129e6 / 8 * 0.180
"""Data in flight in one TCP stream: 129 Mbit/s per VM was observed at an RTT of 180 ms."""

TUNNEL_MBIT = 2000.0
"""libvirt's tunnel: one encryption thread, about 2 Gbit/s on 10 GbE per the OpenStack Nova change that disabled it."""

ZERO_SCAN_FIXED_S = 0.09
ZERO_SCAN_S_PER_GIB = 0.30
"""QEMU scans all guest memory but sends only the number of a zero page; measured on 1–20 GiB."""

IDLE_LINUX_GIB = 0.12
IDLE_LINUX_SHARE = 0.02
"""Memory used by an idle Linux guest: the OS, plus somewhat over 64 bytes per 4 KiB page."""

IDLE_WINDOWS_SHARE = 0.85
"""Assumed fraction of a fresh, idle Windows guest's memory that is sent.

It is at most 0.93: such guests of 512 MiB migrated every 4 s over 1 Gbit/s, faster than their whole memory could be
sent at the raw link rate.
"""

ORDINARY_DIRTY_MIB_S = 10.0
"""Default dirty rate of a new VM; used for a busy Hyper-V guest whose rate is not published."""

_HYPER_V_BEFORE_S, _HYPER_V_AFTER_S, _HYPER_V_SWITCH_S = 0.5 + 1.5, 1.0, 0.3
_MODERATE_LOAD = 0.6
_LINKS: dict[float | None, tuple[str, str]] = {1.0: ("1gbe", "1\u00a0GbE"), 10.0: ("10gbe", "10\u00a0GbE")}
_TARGETS = {"1gbe": (35.0, 20.0), "10gbe": (20.0, None)}
_BANDS = ((0.0, 0.2), (0.2, 0.4), (0.4, 0.6), (0.6, 0.8), (0.8, 1.0))
_PORTS_GBPS = (100.0, 50.0, 40.0, 25.0, 10.0, 5.0, 2.5, 1.0)
_OTHER_METHODS = ("post-copy", "postcopy", "hybrid", "xbzrle", "compress", "throttl", "auto-converge")
_COPIES_DISKS = (
    "block migration",
    "local disk",
    "local storage",
    "shared-nothing",
    "shared nothing",
    "not shared",
    "no shared",
)
_STREAM = re.compile(r"(\d{1,6}(?:\.\d{1,6})?) ?(kB|KB|MB|GB|KiB|MiB|GiB)/s")
_TUNNEL = re.compile(r"(?<!no )(?<!not )(?<!without )\btunnel\w*(?!\w*\W+(?:off|false|disabled)\b)", re.IGNORECASE)
_STREAM_UNITS = {"kB": 1e3, "KB": 1e3, "MB": 1e6, "GB": 1e9, "KiB": 2**10, "MiB": 2**20, "GiB": 2**30}


class Measurement(Struct, frozen=True):
    """One measured migration, or several VMs migrated together; unpublished values are None.

    ``memory_gib`` and ``dirty_mib_s`` are totals over its VMs; ``sent_gib`` is the volume transferred.
    """

    id: str
    hypervisor: str
    workload: str = ""
    storage: str = ""
    memory_gib: float | None = None
    line_gbps: float | None = None
    dirty_mib_s: float | None = None
    total_s: float | None = None
    vms: int = 1
    rate_limit_mib_s: float | None = None
    hot_set_gib: float | None = None
    sent_gib: float | None = None
    throughput_mbit_s: float | None = None
    rtt_ms: float | None = None


class MeasurementGroup(Struct, frozen=True):
    """Measurements of one kind whose errors are reported together; ``id`` is stable, ``title`` is for display.

    The targets are the accuracies that published data support, in per cent; None if unknown.
    """

    id: str
    title: Message
    target_mean_pct: float | None = None
    target_median_pct: float | None = None


class Prediction(Struct, frozen=True):
    """The model's prediction for one measurement.

    ``predicted_s`` is None if an input is unknown; ``reason`` names that input, or else the basis of the prediction.
    ``load`` is λ, the dirty rate divided by the transfer rate, if both are known. ``groups`` are the statistics it
    counts towards.
    """

    measurement: Measurement
    predicted_s: float | None
    reason: Message
    load: float | None = None
    groups: tuple[MeasurementGroup, ...] = ()

    @property
    def error_pct(self) -> float | None:
        """Relative error in per cent; negative if the prediction is too short."""
        measured_s = self.measurement.total_s
        if self.predicted_s is None or measured_s is None:
            return None
        return 100.0 * (self.predicted_s / measured_s - 1.0)


class Figures(Struct, frozen=True):
    """Absolute error statistics in per cent; None if no row was both measured and predicted."""

    rows: int
    predicted: int
    mean_pct: float | None
    median_pct: float | None
    worst_pct: float | None


class Calibration(Struct, frozen=True):
    """The predictions in measurement order, the overall statistics, and those of each group sorted by id."""

    predictions: tuple[Prediction, ...]
    overall: Figures
    groups: tuple[tuple[MeasurementGroup, Figures], ...]


class _Platform(Struct, frozen=True):
    """Parameters of one hypervisor generation; times in seconds."""

    slow_line_share: float = SLOW_LINE_SHARE
    fast_line_share: float = FAST_LINE_SHARE
    before_s: float = 0.0
    after_s: float = 0.0
    switch_s: float = 0.1
    rounds: int = 30
    max_factor: float | None = None
    one_at_a_time: bool = False


_KVM = _Platform()
_XEN = _Platform(rounds=29, max_factor=3.0)


def calibrate(measurements: Iterable[Measurement]) -> Calibration:
    """Predict each measurement and compute the error statistics."""
    predictions = tuple(predict(row) for row in measurements)
    members = multimap((group, prediction) for prediction in predictions for group in prediction.groups)
    groups = tuple((group, _figures(members[group])) for group in sorted(members, key=lambda group: group.id))
    return Calibration(predictions, _figures(predictions), groups)


def predict(row: Measurement) -> Prediction:
    """Predict the total time of a measurement without using its measured time."""
    if any(word in row.hypervisor.lower() for word in _OTHER_METHODS):
        return _unpredicted(row, msg("memory was not transferred by plain pre-copy, the only method the model covers"))
    if any(word in row.storage.lower() for word in _COPIES_DISKS):
        return _unpredicted(row, msg("an unknown volume of disk data was copied as well"))
    if row.memory_gib is None:
        return _unpredicted(row, msg("the memory size is unknown"))
    rate_mib_s = achieved_rate_mib_s(row)
    if rate_mib_s is None:
        return _unpredicted(row, msg("neither the link bandwidth nor a transfer rate is known"))
    return _predict_by_kind(row, row.memory_gib, rate_mib_s)


def achieved_rate_mib_s(row: Measurement) -> float | None:
    """Return the transfer rate B in MiB/s over all VMs: the minimum of link, limit, tunnel and TCP window / RTT.

    The measured rate is used only if neither link nor limit is known; None if it is unknown too.
    """
    platform = _platform(row)
    streams = 1 if platform.one_at_a_time else row.vms
    bounds: list[float] = []
    if row.line_gbps is not None:
        bounds.append(_link_mib_s(row.line_gbps, streams, platform))
    if row.rate_limit_mib_s is not None:
        # The fraction also applies to the link: a limit above its bandwidth acts like a limit equal to it.
        bounds = [LIMITER_SHARE * min([row.rate_limit_mib_s, *bounds])]
    if _is_tunnelled(row):
        bounds.append(mib_per_second(TUNNEL_MBIT))
    if not bounds:
        return None if row.throughput_mbit_s is None else mib_per_second(row.throughput_mbit_s)
    if row.rtt_ms:
        bounds.append(streams * STREAM_WINDOW_BYTES * 8 / BITS_PER_MIB * 1000 / row.rtt_ms)
    return min(bounds)


def _predict_by_kind(row: Measurement, memory_gib: float, rate_mib_s: float) -> Prediction:
    dirty = _dirty_mib_s(row)
    if dirty is not None:
        total_s = _copied_s(row, memory_gib, rate_mib_s, dirty)
        return _predicted(row, total_s, msg("from the model"), dirty / rate_mib_s)
    idle = re.search(r"\bidle\b", row.workload, re.IGNORECASE) is not None
    if _is_hyper_v(row):
        return _hyper_v(row, memory_gib, rate_mib_s, idle=idle)
    if row.sent_gib is not None:
        total_s = _scanned_s(memory_gib, row.sent_gib, rate_mib_s)
        return _predicted(row, total_s, msg("from the volume sent"))
    if idle:
        own_gib = min(IDLE_LINUX_GIB * row.vms + IDLE_LINUX_SHARE * memory_gib, memory_gib)
        total_s = _scanned_s(memory_gib, own_gib, rate_mib_s)
        return _predicted(row, total_s, msg("from the memory of an idle guest"))
    return _unpredicted(row, msg("neither the dirty rate nor the volume sent is known"))


def _hyper_v(row: Measurement, memory_gib: float, rate_mib_s: float, *, idle: bool) -> Prediction:
    """Predict a Hyper-V migration without a dirty rate; the guest's memory bounds the volume closely enough."""
    if row.sent_gib is not None:
        total_s = _copied_s(row, row.sent_gib, rate_mib_s, 0.0)
        return _predicted(row, total_s, msg("from the volume sent"))
    if idle:
        total_s = _copied_s(row, IDLE_WINDOWS_SHARE * memory_gib, rate_mib_s, 0.0)
        return _predicted(row, total_s, msg("from the model, idle guest"))
    total_s = _copied_s(row, memory_gib, rate_mib_s, ORDINARY_DIRTY_MIB_S * row.vms)
    return _predicted(row, total_s, msg("from the model, assuming a typical VM's dirty rate"))


def _copied_s(row: Measurement, memory_gib: float, rate_mib_s: float, dirty_mib_s: float) -> float:
    """Return the total time by the model. Simultaneous migrations share the link; sequential ones take turns.

    Setup and cleanup of simultaneous migrations overlap with the other transfers; each VM's final state is sent
    separately.
    """
    platform = _platform(row)
    turns = row.vms if platform.one_at_a_time else 1
    result = precopy(
        memory_mib=memory_gib * MIB_PER_GIB / turns,
        rate_mib_s=rate_mib_s,
        dirty_mib_s=dirty_mib_s / turns,
        hot_set_mib=None if row.hot_set_gib is None else row.hot_set_gib * MIB_PER_GIB / turns,
        rounds=platform.rounds,
        max_factor=platform.max_factor,
        downtime_target_s=DOWNTIME_TARGET_S,
        fixed_downtime_s=platform.switch_s * row.vms / turns,
    )
    return turns * (platform.before_s + result.total_s + platform.after_s)


def _scanned_s(memory_gib: float, sent_gib: float, rate_mib_s: float) -> float:
    return ZERO_SCAN_FIXED_S + ZERO_SCAN_S_PER_GIB * memory_gib + sent_gib * MIB_PER_GIB / rate_mib_s


def _dirty_mib_s(row: Measurement) -> float | None:
    """Return the dirty rate or, as a lower bound, the stated data ingest rate of the workload.

    The ingest rate is not used if the volume sent is known. Network traffic in bit/s does not count, because packets
    reuse the same few buffers.
    """
    if row.dirty_mib_s is not None or row.sent_gib is not None:
        return row.dirty_mib_s
    if stream := _STREAM.search(row.workload):
        each = float(stream[1]) * _STREAM_UNITS[stream[2]] * 8 / BITS_PER_MIB
        return each * row.vms
    return None


def _platform(row: Measurement) -> _Platform:
    if _is_hyper_v(row):
        facts = ERA_FACTS[_era(row.hypervisor)]
        return _Platform(
            slow_line_share=HYPER_V_SLOW_LINE_SHARE,
            fast_line_share=FAST_LINE_SHARE if facts.copy_rounds < 10 else EARLY_HYPER_V_FAST_LINE_SHARE,
            before_s=_HYPER_V_BEFORE_S,
            after_s=_HYPER_V_AFTER_S,
            switch_s=_HYPER_V_SWITCH_S,
            rounds=facts.copy_rounds,
            one_at_a_time=not allows_parallel_migrations(facts),
        )
    return _XEN if "xen" in row.hypervisor.lower() else _KVM


def _is_hyper_v(row: Measurement) -> bool:
    return re.search(r"hyper-?v", row.hypervisor, re.IGNORECASE) is not None


def _is_tunnelled(row: Measurement) -> bool:
    return _TUNNEL.search(row.storage) is not None


def _era(hypervisor: str) -> Era:
    """Return the Windows Server version in the text; by default the oldest with live migration."""
    release = re.search(r"20(?:08|12|16|19|22|25)(?: ?R2)?", hypervisor, re.IGNORECASE)
    name = "2008r2" if release is None else release[0].replace(" ", "").lower()
    return next((era for era in Era if era.value == name), Era.W2008R2)


def _link_mib_s(gbps: float, streams: int, platform: _Platform) -> float:
    """Return the MiB/s that the streams get on a link. A non-standard rate is a NIC team, with one port per stream."""
    port = max((speed for speed in _PORTS_GBPS if (gbps / speed).is_integer()), default=gbps)
    stream = min(port, FASTEST_STREAM_GBPS)
    share = platform.fast_line_share if stream >= FASTEST_STREAM_GBPS else platform.slow_line_share
    return mib_per_second(min(gbps, streams * stream) * 1000, share)


def _predicted(row: Measurement, predicted_s: float, reason: Message, load: float | None = None) -> Prediction:
    return Prediction(row, predicted_s, reason, load, _groups_of(row, load))


def _unpredicted(row: Measurement, reason: Message) -> Prediction:
    return Prediction(row, None, reason, None, _groups_of(row, None))


def _groups_of(row: Measurement, load: float | None) -> tuple[MeasurementGroup, ...]:
    line, line_title = _LINKS.get(row.line_gbps, ("other-line", msg("other link")))
    if _is_hyper_v(row):
        target = 20.0 if line == "1gbe" else None
        return (MeasurementGroup(f"hyper-v-{line}", msg("Hyper-V, {line}", line=line_title), target),)
    if _is_tunnelled(row):
        return (MeasurementGroup("tunnelled", msg("through libvirt's tunnel")),)
    if row.dirty_mib_s is None:
        return (MeasurementGroup(f"no-dirty-rate-{line}", msg("no dirty rate given, {line}", line=line_title)),)
    title = msg("dirty rate known, {line}", line=line_title)
    whole = MeasurementGroup(f"dirty-rate-known-{line}", title, *_TARGETS.get(line, (None, None)))
    if load is None:
        return (whole,)
    if load >= _MODERATE_LOAD:
        return (whole, _band(whole, load))
    below = msg("{group}, λ below {most}", group=title, most=Decimal(_MODERATE_LOAD))
    target = 15.0 if line == "1gbe" else None
    return (whole, MeasurementGroup(f"{whole.id}-lambda-below-{_MODERATE_LOAD}", below, target), _band(whole, load))


def _band(whole: MeasurementGroup, load: float) -> MeasurementGroup:
    low, high = next(((low, high) for low, high in _BANDS if load < high), (1.0, None))
    if high is None:
        return MeasurementGroup(
            f"{whole.id}-lambda-from-{low}", msg("{group}, λ from {low}", group=whole.title, low=Decimal(low))
        )
    title = msg("{group}, λ {low}–{high}", group=whole.title, low=Decimal(low), high=Decimal(high))
    return MeasurementGroup(f"{whole.id}-lambda-{low}-{high}", title)


def _figures(predictions: Sequence[Prediction]) -> Figures:
    errors = [abs(prediction.error_pct) for prediction in predictions if prediction.error_pct is not None]
    if not errors:
        return Figures(len(predictions), 0, None, None, None)
    return Figures(len(predictions), len(errors), fmean(errors), median(errors), max(errors))
