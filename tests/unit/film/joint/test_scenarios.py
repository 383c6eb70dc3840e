"""Whole scenarios in the film of all variants."""

import pytest

from designer.assessment.outcome_words import Judgement
from designer.base.errors import UnknownElement
from designer.base.units import US_PER_H, US_PER_MIN, US_PER_S
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Path, flattened
from designer.editing.support.stale_scenarios import why_not_playable
from designer.engine.narration.lines import brief_text
from designer.engine.status.ending import ending_of
from designer.film.joint.chart import joint_chart
from designer.film.joint.counterparts import scenario_counterpart
from designer.film.joint.courses import joint_courses
from designer.film.joint.events import joint_generated, joint_scenario
from designer.film.joint.film import JointFilm
from designer.film.joint.outages import Outage, TimeScale, outages_of
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind, Scenario, ScenarioName
from designer.planning.blueprint import Blueprint
from designer.runbook.scenarios.generate import play_scenario
from tests.support.blueprints import built
from tests.support.shipped import sample_project
from tests.unit.film.joint.test_film import ONE_ONE, RULER, TWO_ONE, assert_readable, translator

BOTH = (ONE_ONE, TWO_ONE)
ONE_SITE = built(Blueprint(2, 0))
WAIT = Action(kind=ActionKind.WAIT, wait_ms=8 * 3_600_000)


def do(kind: str, target: str, after_ms: int | None = None, **more) -> Action:
    return Action(kind=ActionKind(kind), target=target, after_ms=after_ms, **more)


def scenario_of(*actions: Action) -> Scenario:
    return Scenario(id="a", name="A", design=TWO_ONE.id, sequence=actions)


def generated(name: ScenarioName, site: str | None = None) -> Scenario:
    return Scenario(id="a", name="A", from_runbook=name, site=site)


def played(scenario: Scenario, designs=BOTH):
    return joint_courses(designs, joint_scenario(designs, scenario), play=play_scenario)


@pytest.mark.parametrize(
    ("actions", "expected"),
    [
        ([do("drain", "p2"), do("drain", "p1")], [("drain p1", None)]),
        ([do("drain", "p2"), do("drain", "p1", 5000)], [("drain p1", 5000)]),
        (
            [do("drain", "p1"), do("drain", "p2", 3000), do("resume", "p1", 4000)],
            [("drain p1", None), ("resume p1", 7000)],
        ),
        ([do("drain", "p1"), do("drain", "p2"), do("resume", "p1", 0)], [("drain p1", None), ("resume p1", None)]),
        (
            [do("drain", "p1"), do("drain", "p2"), do("resume", "p1", 60_000)],
            [("drain p1", None), ("wait 1min", None), ("resume p1", 60_000)],
        ),
    ],
)
def test_the_other_actions_keep_their_times_around_a_skipped_one(actions, expected):
    own = scenario_counterpart(scenario_of(*actions), ONE_ONE, BOTH)

    assert [(action.command, action.after_ms) for action in own.scenario.sequence] == expected
    assert [str(title) for title in own.skipped] == ["Drain P2"]


def test_a_scenario_of_which_only_a_wait_is_left_is_not_played():
    with pytest.raises(UnknownElement):
        scenario_counterpart(scenario_of(do("drain", "p2"), WAIT), ONE_ONE, BOTH)


def test_targets_destinations_and_sites_are_matched_by_position():
    text = ONE_ONE.model_dump_json().replace('"s1"', '"far"').replace('"site-s"', '"site-far"')
    renamed = type(ONE_ONE).model_validate_json(text)
    scenario = scenario_of(do("migrate", "vm-01", to="s1"), do("evacuate", "site-s"))

    own = scenario_counterpart(scenario, renamed, (renamed, TWO_ONE)).scenario
    outage = scenario_counterpart(generated(ScenarioName.SITE_OUTAGE, "site-s"), renamed, (TWO_ONE, renamed)).scenario

    assert [action.command for action in own.sequence] == ["migrate vm-01 far", "evacuate site-far"]
    assert (outage.from_runbook, outage.site) == (ScenarioName.SITE_OUTAGE, "site-far")


@pytest.mark.slow
def test_each_variant_plays_its_own_patch_night_and_ends_on_its_ending_of():
    event = joint_generated(ScenarioName.PATCH_NIGHT)
    courses = joint_courses(BOTH, event, play=play_scenario)

    for design, course in zip(BOTH, courses.courses, strict=True):
        drained = [action.target for action in course.scenario.sequence if action.kind is ActionKind.DRAIN]
        assert drained == [node.id for node in design.nodes]
        assert (course.ending, course.note) == ending_of(design, play_scenario(design, event.what).timeline)
    assert JointFilm(courses, RULER, translator("en")).length_s < 75


@pytest.mark.slow
def test_a_variant_without_the_generated_scenario_says_so():
    stretched, single = played(generated(ScenarioName.SITE_OUTAGE), (ONE_ONE, ONE_SITE)).courses

    assert stretched.refusal is None
    assert "at a second site" in str(single.refusal)


def test_no_administrator_is_added_to_a_scenario_and_the_skipped_action_is_named():
    courses = played(scenario_of(do("drain", "p2"), do("fail", "site:site-p")))
    film = JointFilm(courses, RULER, translator("en"))
    small, large = courses.courses

    assert (str(small.ending), small.tone) == ("All VMs are down", Judgement.BAD)
    assert "Skipped, with no counterpart in this variant: “Drain P2”." in str(film.spoken(film.cue_at(999)))
    assert str(large.doing(1)) == "Drain P2"
    assert large.skipped is None


def test_a_variant_that_skips_the_failure_is_not_rated():
    small, large = played(scenario_of(do("drain", "p1"), do("fail", "node:p2"))).courses

    assert (str(small.label), small.tone) == ("Not comparable: a failure is skipped", None)
    assert large.tone is Judgement.DOUBTFUL


@pytest.mark.every_case
def test_a_variant_names_the_element_that_fails_in_place_of_another():
    designs = sample_project("stretch-or-replicate").designs[:2]
    (wan,) = designs[1].network_links
    scenario = Scenario(id="a", name="A", design=designs[1].id, sequence=(do("fail", f"link:{wan.id}"), WAIT))

    stretched, replicated = played(scenario, designs).courses

    assert list(map(str, stretched.remarks)) == ["“Failure: WAN link” is played as “Failure: LAN A link”."]
    assert replicated.remarks == ()


def test_a_level_line_is_not_labelled_with_the_final_state():
    course = played(scenario_of(do("drain", "p1"), do("resume", "p1"))).courses[1]

    assert (str(course.ending), str(course.label)) == (
        "All VMs are running on their original servers",
        "The VMs keep running",
    )


def roles_of(marks) -> set[Role]:
    paths = [mark for mark, _ in flattened(marks) if isinstance(mark, Path)]
    return {role for path in paths for role in (path.fill, path.stroke and path.stroke.role)}


@pytest.mark.slow
def test_nothing_looks_failed_in_a_planned_outage():
    film = JointFilm(played(generated(ScenarioName.SITE_OUTAGE)), RULER, translator("en"))

    assert all(course.at(4 * US_PER_H).off.sites == {"site-p"} for course in film.courses.courses)
    for beat in film.beats:
        assert Role.FAILED not in roles_of(film.frame(film.cue_at(beat.start_s)).marks)


def test_a_vm_that_was_shut_down_is_a_planned_outage():
    (course,) = played(scenario_of(do("shutdown", "vm-01"), WAIT), (TWO_ONE,)).courses
    (outage,) = outages_of(course)

    assert (outage.is_planned, outage.left_count) == (True, 1)
    assert course.tone is not Judgement.BAD


def test_outages_of_seconds_and_minutes_keep_their_room_beside_a_wait_of_hours():
    turns = [(0, 2 * US_PER_MIN), (8 * US_PER_H, 8 * US_PER_H + 5 * US_PER_S)]
    outages = [Outage(pair, 1, pair[1] - pair[0], is_planned=False, is_level=True, left_count=0) for pair in turns]
    scale = TimeScale(outages, 9 * US_PER_H)

    assert not scale.is_linear
    assert all(scale.share(ends) - scale.share(begins) > 0.05 for begins, ends in turns)
    assert TimeScale(outages[:1], 10 * US_PER_MIN).share(2 * US_PER_MIN) == pytest.approx(0.2)


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "cs"])
def test_no_texts_collide_in_a_disaster_and_return(language):
    courses = played(generated(ScenarioName.DISASTER_AND_RETURN))
    film = JointFilm(courses, RULER, translator(language))

    for screen_s in (0, 10, 999):
        assert_readable(film.frame(film.cue_at(screen_s)), film.bounds)
    chart = joint_chart(courses, Lettering(RULER, translator(language)), 480)
    assert_readable(chart, chart.bounds)


@pytest.mark.parametrize(
    ("scenario", "design", "missing"),
    [
        (generated(ScenarioName.PATCH_NIGHT), ONE_SITE, None),
        (generated(ScenarioName.SITE_OUTAGE, "site-s"), ONE_ONE, None),
        (generated(ScenarioName.PATCH_NIGHT), Design(id="empty", label="Empty"), "VMs"),
        (generated(ScenarioName.SITE_OUTAGE), ONE_SITE, "servers and a copy of the VMs at a second site"),
        (generated(ScenarioName.SITE_OUTAGE, "gone"), ONE_ONE, "servers at “gone”"),
    ],
)
def test_a_saved_generated_scenario_says_what_it_lacks(scenario, design, missing):
    reason = why_not_playable(scenario, design)

    assert reason is None if missing is None else str(reason).endswith(f"lacks the following: {missing}.")


def test_a_repair_of_several_parts_repairs_those_that_the_variant_has():
    scenario = scenario_of(do("fail", "node:p1"), do("fail", "node:p2"), do("repair", "node:p1+node:p2"))

    own = scenario_counterpart(scenario, ONE_ONE, BOTH)

    assert [action.command for action in own.scenario.sequence] == ["fail node:p1", "repair node:p1"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("between", "is_remarked"),
    [((WAIT,), True), ((Action(kind=ActionKind.FAILOVER), WAIT), False), ((), False)],
    ids=["left down", "failed over", "repaired before anyone decides"],
)
def test_a_variant_says_which_recovery_the_scenario_lacks(between, is_remarked):
    design = sample_project("stretch-or-replicate").design("three-plus-two")
    actions = (do("fail", "site:site-p"), *between, do("repair", "site:site-p"))

    (course,) = played(Scenario(id="a", name="A", sequence=actions), (design,)).courses

    assert ["Fail over to the replicas" in str(remark) for remark in course.remarks] == [True] * is_remarked


@pytest.mark.slow
def test_the_protected_vms_lead_after_a_lost_site_and_a_stretched_cluster_returns_home():
    designs = sample_project("stretch-or-replicate").designs
    loss = do("fail", "site:site-p"), do("failover", "", 1_800_000), do("repair", "site:site-p", 28_800_000)
    scenario = Scenario(id="a", name="A", sequence=(*loss, do("reverse", ""), do("planned-failover", "")))

    courses = played(scenario, designs).courses

    for course, time in zip(courses, ("2.8 min", "49 min", "8.6 h"), strict=True):
        note = str(course.note).replace("\N{NO-BREAK SPACE}", " ")
        assert note.startswith(f"The longest downtime was {time}, not counting the VMs that rely on backup.")
        assert next(outages_of(course)).planned_off_count == 40
    stretched = courses[0]
    assert next(outages_of(stretched)).longest_us < 3 * US_PER_MIN
    assert str(stretched.ending) == "All VMs are running on their original servers"
    assert "Reverse" not in str(stretched.skipped)


@pytest.mark.slow
def test_a_pause_that_connections_survive_is_reported_but_is_no_outage():
    designs = sample_project("three-variants").designs[:1]

    (course,) = played(scenario_of(do("evacuate", "site-p"), WAIT), designs).courses

    assert {census.running for census in course.counts} == {10}
    assert str(course.note).startswith("The longest pause was 5\N{NO-BREAK SPACE}s.")
    assert str(brief_text(course.design, course.lines[0])).endswith("; pause of 5\N{NO-BREAK SPACE}s")
