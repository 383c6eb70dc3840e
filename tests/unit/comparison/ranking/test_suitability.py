"""A suitable variant comes before a cheap one."""

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.table import judged_table
from designer.comparison.ranking import wording
from designer.comparison.ranking.measures import OUTCOMES_IN_KIND
from designer.comparison.ranking.order import leaders
from designer.comparison.recommend import recommendation_of
from designer.comparison.summary import quotes
from designer.editing.commands.elements import RemoveElements
from designer.editing.requirements.table import ACCEPTED_STORAGE, DISTANCE, RESTART_ON_SITE
from designer.model.array import ReplicationMode
from designer.model.era import Era
from designer.model.note import Waiver
from designer.model.project import Project
from designer.planning.storage_choice import excluded_storage
from designer.report.sections.story.risks import gravest_risks
from tests.support.designs import changed_all, with_settings
from tests.support.storage_findings import on


def variant(product, accepted="any", era=Era.W2025):
    design = ACCEPTED_STORAGE.write(changed_all(on(product), "nodes", os=era), {"": accepted})
    return Assessment(design.evolve(id=product, label=product))


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("facts", "winner", "reason"),
    [
        ({"accepted": "arrays"}, "storage-replica", "The requirements exclude the storage of s2d-stretch."),
        ({"accepted": "s2d"}, "s2d-stretch", "The requirements exclude the storage of storage-replica."),
        ({"era": Era.W2022}, "storage-replica", "s2d-stretch cannot work with this Windows version."),
    ],
)
def test_unsuitable_storage_is_ruled_out_and_is_no_step(facts, winner, reason):
    advice = recommendation_of([variant("s2d-stretch", **facts), variant("storage-replica", **facts)])

    assert (advice.design, advice.steps) == (winner, ())
    assert str(advice.deciding).startswith(reason)


@pytest.mark.every_case
@pytest.mark.parametrize("product", ["storage-replica", "hyper-v-replica", "none"])
@pytest.mark.parametrize("distance_km", [0, 30])
def test_two_sites_in_one_location_can_be_lost_together(product, distance_km):
    design = DISTANCE.write(on(product, (2, 0) if product == "none" else (2, 2)), {"": distance_km})

    causes = [str(risk.cause) for risk in gravest_risks(Assessment(design))]

    is_stated = "a disaster strikes the campus that holds both sites" in causes
    assert is_stated is (distance_km == 0 and product != "none")


def test_excluded_storage_is_named_even_without_an_alternative():
    advice = recommendation_of([variant("s2d-stretch", "arrays")])

    assert "exclude the storage of s2d-stretch" in str(advice.deciding)


@pytest.mark.parametrize("accepted", ["arrays", "s2d"])
def test_the_own_disks_of_single_hosts_are_always_accepted(accepted):
    assert excluded_storage(ACCEPTED_STORAGE.write(on("hyper-v-replica", (1, 1)), {"": accepted})) is None


def far(product):
    return changed_all(on(product), "replication_links", distance_km=250, rtt_us=2600, rate_mbit=10_000)


@pytest.mark.parametrize("product", ["storage-replica", "s2d-stretch"])
def test_a_far_mirror_gives_the_time_of_a_write_with_and_without_it(product):
    """A write of 0.5 ms at each site, and a round trip of 2.6 ms."""
    assert str(Assessment(far(product)).slower_writes).endswith("from about 0.5 to 3.6\u00a0ms.")


@pytest.mark.parametrize(("target_ms", "warns"), [(3, True), (4, False)])
def test_only_a_write_latency_target_that_is_met_settles_a_far_mirror(target_ms, warns):
    design = with_settings(far("storage-replica"), "targets", write_ms=target_ms)

    assert bool(Assessment(design).slower_writes) is warns


def test_a_far_mirror_loses_a_tie_although_it_recovers_better():
    mirror, replica = Assessment(far("storage-replica")), Assessment(on("hyper-v-replica"))
    near_mirror = Assessment(on("storage-replica"))

    assert leaders([mirror, replica], OUTCOMES_IN_KIND) == [replica]
    assert leaders([near_mirror, replica], OUTCOMES_IN_KIND) == [near_mirror]


def test_a_tie_of_three_is_explained_by_its_weightiest_reason():
    first = Assessment(on("hyper-v-replica", (2, 1)).evolve(id="first", label="First"))
    larger = Assessment(on("hyper-v-replica", (3, 1)).evolve(id="larger", label="Larger"))
    mirror = Assessment(far("storage-replica").evolve(id="mirror", label="Mirror"))

    _, sentence = wording._tie_sentence(first, [larger, mirror])

    assert "ahead of Mirror because it writes faster" in str(sentence)


def test_in_a_tie_an_automatic_failover_of_a_site_weighs_more_than_a_restart_on_site():
    mirrored_pair = Assessment(on("storage-replica", (1, 1)))
    mirrored_four = Assessment(on("storage-replica", (2, 2)))
    with_standby = Assessment(on("hyper-v-replica", (2, 1)))

    assert leaders([mirrored_pair, with_standby], OUTCOMES_IN_KIND) == [mirrored_pair]
    assert leaders([mirrored_pair, mirrored_four], OUTCOMES_IN_KIND) == [mirrored_four]


def test_asynchronous_writes_do_not_wait_for_a_far_site():
    assert Assessment(changed_all(far("storage-replica"), "luns", mode=ReplicationMode.ASYNC)).slower_writes is None


@pytest.mark.parametrize("waivers", [(), (Waiver(rule="SD26", reason="Confirmed", owner="Architect"),)])
def test_s2d_stretch_depends_on_the_server_vendor_until_that_is_confirmed(waivers):
    advice = recommendation_of([Assessment(on("s2d-stretch").evolve(waivers=waivers))])

    assert ("vendor confirm in writing" in str(advice.depends_on)) == (not waivers)


@pytest.mark.slow
def test_node_counts_that_the_storage_does_not_support_rank_behind_a_missed_target():
    """Microsoft supports a stretched pool only on equal sites. 1+1 can be built, though it cannot restart on site."""
    stretched = on("s2d-stretch").evolve(id="pools", label="pools")
    unequal = RemoveElements("pools", ("s2",)).apply(Project(designs=(stretched,))).designs[0]
    small = on("activecluster", (1, 1)).evolve(id="arrays", label="arrays")
    small = RESTART_ON_SITE.write(small, {"": True})

    advice = recommendation_of([Assessment(RESTART_ON_SITE.write(unequal, {"": True})), Assessment(small)])

    assert advice.design == "arrays"
    assert str(advice.deciding).startswith("The storage product does not support the servers of ")


@pytest.mark.slow
def test_a_variant_that_its_storage_does_not_support_never_reads_as_having_met_the_targets():
    stretched = with_settings(on("s2d-stretch", (3, 3)).evolve(id="pools"), "quorum", automatic_failover_wanted=False)
    unequal = Assessment(RemoveElements("pools", ("p3",)).apply(Project(designs=(stretched,))).designs[0])

    assert not unequal.missed_targets
    assert str(quotes.verdict(unequal, judged_table(unequal)).text) == "Cannot work"
