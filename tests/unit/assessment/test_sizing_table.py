"""Every figure of lines, processors, licences and costs stands beside its reason; what is missing is named."""

from designer.assessment.sizing_table import line_sizes, purchase_sizes
from designer.model.design import Design
from designer.model.prices import Price
from tests.support.designs import changed, changed_all, sound, with_settings
from tests.support.prices import prices_for


def lines(design: Design) -> dict[str, tuple[str, bool]]:
    return {str(size.title): (str(size.value), size.is_short) for size in line_sizes(design)}


def test_a_write_is_shown_against_what_it_may_take():
    """0.50 local, 0.10 remote cache, a round trip of 1 ms, 0.02 for 8 KiB at 4 Gbit/s."""
    design = changed(sound(), "replication_links", "link-replication", rate_mbit=4000, rtt_us=1000)

    assert lines(design)["Write latency over the Replication link"] == ("1.62 of 5\u00a0ms", False)
    strict = with_settings(design, "targets", write_ms=1.0)
    assert lines(strict)["Write latency over the Replication link"] == ("1.62 of 1\u00a0ms", True)


def test_without_measured_writes_the_needed_bandwidth_is_stated_as_an_assumption():
    """5 % of 160 GiB a day are 0.795 Mbit/s; five times that needs 5.96 with the default margins."""
    load = next(size for size in line_sizes(sound()) if str(size.title) == "Bandwidth needed on Replication")

    assert str(load.value) == "6\u00a0Mbit/s"
    assert "is an assumption: 5\u00a0% of the disks a day" in str(load.reason)


def test_a_line_that_writes_fill_never_lets_the_copies_catch_up():
    """100 MiB/s to each of several LUNs are more than 100 Mbit/s carry."""
    design = changed_all(sound(), "luns", write_mib_s=100.0)
    full = changed(design, "replication_links", "link-replication", rate_mbit=100)

    title, (value, is_short) = next((key, one) for key, one in lines(full).items() if key.startswith("Resync after"))
    assert (value, is_short) == ("None", True), title


def test_what_is_bought_ends_with_the_cost_that_somebody_entered():
    prices = prices_for(sound(), {"array": Price(once=10_000)})

    assert purchase_sizes(sound())[-1].value is None
    assert str(purchase_sizes(sound(), prices)[-1].value) == "20,000\u00a0EUR (prices missing)"


def test_nothing_is_bought_without_servers():
    assert purchase_sizes(Design(id="empty", label="Empty")) == ()
