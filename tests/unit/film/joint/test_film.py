"""One event in all variants: it agrees with Compare, and stays readable."""

import re
from functools import cache
from itertools import combinations
from math import inf

import pytest

from designer.assessment.effects import FailureKind, evaluated, single_effects
from designer.assets.translations import translator
from designer.base.texts import ENGLISH
from designer.base.units import duration_text
from designer.cli.projects import open_design
from designer.comparison.ranking.measures import OverviewTopic
from designer.comparison.summary.key_rows import key_rows
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Path, flattened, text_bounds, texts_of
from designer.film.joint.chart import joint_chart
from designer.film.joint.counterparts import counterpart
from designer.film.joint.courses import joint_courses
from designer.film.joint.events import joint_events, joint_failure, joint_scenario
from designer.film.joint.film import JointFilm
from designer.model.design import Design
from designer.model.policy import FailoverPolicy
from designer.model.scenario import Action, ActionKind, Movement, MovementKind, Scenario
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.reshape import with_witness_at
from designer.report.fonts.ruler import FallbackRuler
from designer.resilience.cluster.fault_syntax import parse_target
from tests.support.commands import in_process
from tests.support.shipped import compared, sample_designs, sample_project

RULER = FallbackRuler()
ONE_ONE, TWO_ONE = build(Blueprint(1, 1)), build(Blueprint(2, 1))


def courses_of(designs, key):
    listed = (event for event in joint_events(designs) if event.key == key)
    return joint_courses(designs, next(listed, None) or joint_failure(designs, key))


@cache
def sample_film(name, key):
    return JointFilm(courses_of(sample_project(name).designs, key), RULER, ENGLISH)


def film_of_a_failed_node_without_witness():
    """Without a witness, the article's 1+1 loses quorum with its first node, and waits for an administrator."""
    small, *others = sample_project("article").designs
    return JointFilm(courses_of((with_witness_at(small, WitnessPlace.NONE), *others), "node"), RULER, ENGLISH)


def words(film, screen_s, key):
    return " ".join(text.text for text, _ in texts_of(film.frame(film.cue_at(screen_s)).by_key[key].marks))


def plain(text):
    return " ".join(ENGLISH.render(text).lower().split())


def assert_curves_agree(design):
    for event in joint_events([design]):
        (course,) = joint_courses([design], event).courses
        if isinstance(event.what, FailureKind):
            effect = single_effects(design).worst(event.what)
        else:
            effect = evaluated(design, parse_target(event.what, design))
        assert course.counts[-1].running == len(design.vms) - len(effect.left_off) - len(effect.left_out), event.key
        if effect.outage_s < inf:
            regroup_s = 2 if course.acts else 0
            assert course.settled_us / 1e6 == pytest.approx(effect.outage_s, abs=regroup_s + 0.01), event.key


def assert_readable(scene, bounds):
    boxes = [(text.text, at.apply_to_rect(text_bounds(text))) for text, at in texts_of(scene.marks)]
    assert [(a, b) for (a, first), (b, second) in combinations(boxes, 2) if first.overlaps(second)] == []
    assert all(box.x >= -1 and box.right <= bounds.right + 1 and box.bottom <= bounds.bottom + 1 for _, box in boxes)


@pytest.mark.every_case
def test_a_failed_node_stops_1_plus_1_for_the_decision_time_while_2_plus_1_restarts_on_site():
    small, _, larger = film_of_a_failed_node_without_witness().courses.courses
    minutes = (-1, 0, 5, 29, 35)

    assert [small.at(at * 60_000_000).by_node for at in minutes] == [(6, 0), (0, 0), (0, 0), (0, 0), (0, 6)]
    assert [larger.at(at * 60_000_000).by_node for at in minutes] == [(3, 3, 0), (0, 3, 0), *[(0, 6, 0)] * 3]
    assert plain(small.doing(600_000_000)) == "waiting for an administrator"
    assert plain(small.doing(1_801_000_000)) == "an administrator forces quorum"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "key", "topic"),
    [
        ("article", "node", OverviewTopic.NODE),
        ("article", "site:site-p", OverviewTopic.SITE),
        ("stretch-or-replicate", "node", OverviewTopic.NODE),
        ("stretch-or-replicate", "site:site-p", OverviewTopic.SITE),
    ],
)
def test_the_last_frame_has_the_figures_of_compare(name, key, topic):
    film = sample_film(name, key)
    row = next(row for row in key_rows(compared(name)) if row.topic is topic)

    for number, answer in enumerate(row.answers):
        figures = re.findall(r"[\d.]+ (?:s|min|h)\b", plain(answer.text) + " " + plain(answer.note or ""))
        card = plain(words(film, film.length_s, f"card:{number}"))
        assert figures or plain(answer.text) == "no downtime"
        assert all(figure in card for figure in figures)


@pytest.mark.slow
def test_the_last_frame_shows_the_played_failure_and_not_a_variants_worst():
    """No link stops a VM here, and a switch is all that the one-site variant can lose too."""
    switch = sample_film("stretch-or-replicate", "link").courses.courses
    replication = courses_of(sample_project("stretch-or-replicate").designs, "link:link-replication").courses

    assert {(failed(course), plain(course.ending)) for course in switch} == {("switch:switch-p-a", "no impact")}
    assert "i/o pauses" in plain(replication[0].note)
    assert [plain(course.refusal) for course in replication[1:]] == ["this variant has no replication."] * 2


@pytest.mark.slow
def test_the_curves_of_the_samples_end_as_assessed():
    for design in sample_designs().values():
        assert_curves_agree(design)


@pytest.mark.slow
@pytest.mark.parametrize("storage", ["activecluster", "storage-replica", "s2d-stretch", "srdf-ce", "hyper-v-replica"])
@pytest.mark.parametrize("options", ["--witness none", "--witness third --secondary-memory-mib 16384"])
def test_the_curves_of_generated_designs_end_as_assessed(tmp_path, storage, options):
    file = tmp_path / "made.geocluster"
    in_process("new", file, "--nodes", "2+2", "--vms", "7", "--storage", storage, *options.split())

    assert_curves_agree(open_design(str(file), None)[1])


@pytest.mark.parametrize(
    ("blueprint", "target", "minutes"),
    [
        (Blueprint(2, 2, WitnessPlace.THIRD), "link:link-replication>site:site-p", 30 + 30),
        (Blueprint(2, 2, WitnessPlace.THIRD, policy=FailoverPolicy.RESTRICT), "site:site-p", 30),
        (Blueprint(1, 1, policy=FailoverPolicy.RESTRICT), "node:p1", 30),
        (Blueprint(1, 1), "site:site-p", 30 + 30),
    ],
)
def test_a_copy_is_checked_first_if_it_is_stale_or_cut_off_without_quorum(blueprint, target, minutes):
    (course,) = courses_of([build(blueprint)], target).courses

    assert course.acts[-1][0] // 60_000_000 == minutes
    assert course.settled_us == pytest.approx(course.recovery_us, rel=0.01)


@pytest.mark.every_case
def test_a_short_and_a_long_recovery_both_get_their_seconds():
    film = film_of_a_failed_node_without_witness()
    times = [film.cue_at(second).time_us for second in range(round(film.length_s))]

    assert 25 <= film.length_s <= 35
    assert times == sorted(times)
    assert sum(0 < time < 120e6 for time in times) >= 5
    assert sum(1800e6 < time < times[-1] for time in times) >= 4
    assert "0 of 6; waiting for an administrator" in plain(film.spoken(film.cue_at(15)))


def test_each_variant_has_a_strip_of_its_own_that_begins_at_the_failure():
    """The same design twice gives the same curve twice, one strip of 36 points lower."""
    chart = joint_chart(courses_of((ONE_ONE, ONE_ONE.evolve(id="twin")), "node"), Lettering(RULER, ENGLISH), 480)
    paths = [(mark, at) for mark, at in flattened(chart.marks) if isinstance(mark, Path) and mark.stroke]
    boxes = [(path.stroke.role, at.apply_to_rect(path.curve.bounds())) for path, at in paths]
    frames = [box for role, box in boxes if role is Role.DIM and box.width and box.height]
    first, second = [box for role, box in boxes if role not in {Role.DIM, Role.TEXT}]

    assert (second.x, second.y) == pytest.approx((first.x, first.y + 36))
    for frame, curve in zip(frames, (first, second), strict=True):
        assert (curve.x, curve.y, curve.bottom) == pytest.approx((frame.x, frame.y, frame.bottom))


@pytest.mark.every_case
def test_the_recovery_time_is_written_once_the_vms_are_back():
    film = sample_film("article", "node")
    times = [plain(duration_text(course.recovery_us)) for course in film.courses.courses]

    assert words(film, 0, "curves") == ""
    assert plain(words(film, film.length_s, "curves")) == " ".join(f"all vms run after {time}" for time in times)


def test_a_variant_says_why_it_does_not_play():
    courses = courses_of((ONE_ONE, TWO_ONE, TWO_ONE.evolve(vms=(), groups=())), "node:p2")
    film = JointFilm(courses, RULER, ENGLISH)

    assert "This variant has no P2." in words(film, 9, "card:0")
    assert "No VMs yet" in words(film, 9, "card:2")
    assert [name for name in ("1+1", "2+1") if name in words(film, 9, "axes")] == ["2+1"]


def test_a_node_with_another_id_is_found_by_its_position():
    other = Design.model_validate_json(TWO_ONE.model_dump_json().replace('"p2"', '"host-b"'))

    assert counterpart("node:p2+node:s1", other, (TWO_ONE, other)) == "node:host-b+node:s1"


def failed(course):
    return course.scenario.every_action()[0].target


def crosses(film, number):
    marks = film.frame(film.cue_at(film.length_s)).by_key[f"card:{number}"].marks
    return [text.text for text, _ in texts_of(marks) if text.role is Role.FAILED and not text.text.isdigit()]


def test_all_variants_lose_the_link_that_stops_one_of_them():
    """Without the LAN, each half of 1+1 has one vote of two; the primary site of 2+1 keeps two of three."""
    film = JointFilm(courses_of((TWO_ONE, ONE_ONE), "link"), RULER, ENGLISH)
    larger, small = film.courses.courses

    assert str(film.title) == "A link or switch fails (LAN link)"
    assert failed(larger) == failed(small) == "link:link-lan"
    assert (larger.at(60_000_000).running, small.at(60_000_000).running) == (6, 0)
    assert (plain(larger.ending), len(small.acts)) == ("no impact", 1)
    assert crosses(film, 0) == crosses(film, 1) == ["LAN"]


def test_all_variants_lose_the_same_node_whichever_is_worst_for_each():
    on_p2 = TWO_ONE.evolve(id="other", vms=tuple(vm.evolve(node="p2") for vm in TWO_ONE.vms))
    courses = courses_of((TWO_ONE, on_p2, ONE_ONE.evolve(vms=(), groups=())), "node").courses

    assert [failed(course) for course in courses[:2]] == ["node:p2", "node:p2"]


def test_the_witness_is_drawn_and_marked_when_it_fails():
    designs = (build(Blueprint(1, 1, WitnessPlace.THIRD)), ONE_ONE)
    film = JointFilm(courses_of(designs, "witness"), RULER, ENGLISH)

    assert "Witness" in words(film, 0, "card:0")
    assert crosses(film, 0) == ["Witness"]
    assert "has no witness" in words(film, 9, "card:1")


def test_the_copy_becomes_writable_when_the_primary_site_is_lost():
    (course,) = courses_of((ONE_ONE,), "site:site-p").courses

    assert course.counts[0].copies == {"site-s"}
    assert "site-s" not in course.counts[-1].copies


def test_a_redrawn_link_is_found_by_its_position_and_shown_by_its_own_name():
    redrawn = Design.model_validate_json(TWO_ONE.model_dump_json().replace("link-lan", "link-7"))
    redrawn = redrawn.evolve(network_links=(redrawn.network_links[0].evolve(name="WAN"),))
    first, second = courses_of((ONE_ONE, redrawn), "link").courses

    assert (failed(first), failed(second)) == ("link:link-lan", "link:link-7")
    assert (first.cause, str(second.cause)) == (None, "WAN link")


def test_a_variant_with_arrays_cannot_lose_a_pool_drive():
    (course,) = courses_of((ONE_ONE,), "drive:p1").courses

    assert str(course.refusal) == "This event does not apply to this variant."


def test_a_migration_and_a_script_run_as_they_stand():
    move = Scenario(id="a", name="a", movement=Movement(kind=MovementKind.LIVE, vm="vm-01", to="s1"))
    fault = Action(kind=ActionKind.FAIL, target="node:p1")
    script = Scenario(id="b", name="b", actions=(fault, fault.evolve(kind=ActionKind.REPAIR, at_ms=300_000)))
    moved, repaired = (joint_courses([ONE_ONE], joint_scenario([ONE_ONE], it)).courses[0] for it in (move, script))

    assert moved.counts[-1].by_node == (5, 1)
    assert (repaired.counts[-1].running, repaired.acts) == (6, ())


@pytest.mark.sweep(every=3)
@pytest.mark.parametrize(("count", "language"), [(1, "en"), (2, "cs"), (4, "cs"), (7, "en"), (9, "cs")])
def test_no_texts_collide_or_leave_the_frame(count, language):
    designs = [(ONE_ONE, TWO_ONE)[at % 2].evolve(label=f"{at} " + "long name " * (at % 4)) for at in range(count)]
    exported = JointFilm(courses_of(designs, "node"), RULER, translator(language))

    for film in (exported, exported.fitted(1320, 560)):
        for screen_s in (0, 15, 99):
            assert_readable(film.frame(film.cue_at(screen_s)), film.bounds)
    chart = joint_chart(exported.courses, Lettering(RULER, translator(language)), 480)
    assert_readable(chart, chart.bounds)


@pytest.fixture
def project_file(tmp_path):
    in_process("new", tmp_path / "made.geocluster", "--nodes", "1+1,2+1")
    return tmp_path / "made.geocluster"


@pytest.mark.slow
@pytest.mark.parametrize(("target", "kind", "start"), [("node", "html", b"<!DOCTYPE"), ("node:P2", "gif", b"GIF89a")])
def test_the_command_writes_the_film(project_file, target, kind, start):
    output = project_file.with_suffix(f".{kind}")

    assert in_process("animate", project_file, "--all-designs", "--fail", target, "-o", output).returncode == 0
    assert output.read_bytes().startswith(start)


@pytest.mark.parametrize(
    ("options", "error"),
    [
        ("--fail node --design two-plus-one", b"cannot be combined with --design"),
        ("--fail node:p9", b"no such element"),
        ("--planned-failover", b"No variant can play"),
        ("", b"Nothing to simulate"),
    ],
)
def test_the_command_says_what_does_not_apply(project_file, options, error):
    output = project_file.with_suffix(".html")
    done = in_process("animate", project_file, "--all-designs", *options.split(), "-o", output)

    assert (done.returncode, output.exists()) == (2, False)
    assert error in done.stderr
