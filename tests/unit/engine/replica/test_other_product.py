"""Two clusters with another replication product: the run, its film and its arrow."""

import re

import pytest

from designer.base.texts import ENGLISH
from designer.base.units import US_PER_MIN
from designer.drawing.views.view import compose_view
from designer.engine.kernel.step_kind import StepKind
from designer.engine.run import run
from designer.model.replica import ReplicaProduct, ReplicaSettings
from designer.model.view import View
from tests.support.film_beats import beats_of
from tests.support.pictures import RULER, texts_in
from tests.support.unstretched import PLANNED, replicated, script

FAILOVER = ("site:site-p", "+failover@1800")
MONTH_WITHOUT_LINK = ("link:link-lan", "+link:link-lan@2500000")


def other(**settings):
    return replicated(vms=4, settings=ReplicaSettings(product=ReplicaProduct.OTHER, **settings))


@pytest.mark.parametrize("interval_s", [1, 30 * 86400])
@pytest.mark.parametrize("events", [FAILOVER, MONTH_WITHOUT_LINK, ("node:p1",), (PLANNED,), ("node:p1", PLANNED)])
def test_nothing_mentions_hyper_v_replica_or_its_logs(events, interval_s):
    design = other(interval_s=interval_s)
    timeline = run(design, script(*events))
    texts = [text for step in timeline.steps for text in (step.text, step.why, step.source)]
    texts += [beat.detail or "" for beat in beats_of(design, timeline)]

    assert not re.findall(r"Hyper-V Replica|\blogs?\b|resynchroniz|S27\d", " ".join(map(ENGLISH.render, texts)))


def test_the_last_replica_boots_after_the_time_to_fail_over():
    timeline = run(other(product_failover_ms=20 * 60_000), script(*FAILOVER))

    assert max(step.time_us for step in timeline.steps if step.kind is StepKind.VM_BOOTING) == (30 + 20) * US_PER_MIN


def test_the_backlog_never_exceeds_the_disks():
    design = other()
    design = design.evolve(vms=tuple(vm.evolve(disk_gib=100) for vm in design.vms))
    steps = run(design, script(*MONTH_WITHOUT_LINK)).steps

    assert max(step.state.replica.backlog_mb[1] for step in steps) == round(400 * 2**30 / 1e6)


@pytest.mark.parametrize(("view", "key"), [(View.OVERVIEW, "link-lan:label"), (View.STORAGE, "link-lan")])
def test_a_long_name_is_shown_whole_between_the_sites(view, key):
    name = "Contoso Backup and Replication Enterprise Edition 12"
    items = compose_view(other(product_name=name, interval_s=86400), view, RULER, ENGLISH).by_key
    texts = [text for text, _ in texts_in(items[key])]

    assert {*name.split(), "24", "h"} <= {word for text in texts for word in text.text.split()}
    assert max(text.width for text in texts) < items["site-s"].bounds.x - items["site-p"].bounds.right
