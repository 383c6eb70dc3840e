"""What moves in the films of two clusters: the changes, the arrows and the sites' roles."""

from itertools import groupby

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.overlays.overlay import condition_in
from designer.engine.kernel.step_kind import StepKind
from designer.engine.narration.replica import backlog_text
from designer.engine.run import run
from designer.film.film import Film
from designer.model.scenario import Action, ActionKind, Scenario
from tests.support.film_beats import narrated_phases
from tests.support.pictures import RULER, drawn, texts_in
from tests.support.unstretched import PLANNED, replicated, script

DESIGN = replicated(2, 2, vms=3)
DOTS = "traffic:link-lan"


def filmed(*events, design=DESIGN):
    return Film(design, run(design, script(*events)), RULER, ENGLISH)


def frames(film, kind=None):
    steps = enumerate(film.timeline.steps)
    return [film.frame(film.step_cue(at)) for at, step in steps if kind in {None, step.kind}]


def words(scene, key):
    return [text.text for text, _ in texts_in(scene.by_key[key])]


def changes(values):
    return [value for value, _ in groupby(values)]


def test_changes_travel_to_the_standby_and_after_the_failover_back():
    film = filmed(PLANNED)

    def dots(second, **options):
        return [film.frame(film.cue_at(second + it), **options).by_key[DOTS].bounds for it in (0.1, 0.3)]

    forth, back, still = dots(0), dots(int(film.length_s) - 1), dots(0, reduced_motion=True)

    assert forth[1].x > forth[0].x
    assert back[1].right < back[0].right
    assert still[0] == still[1]


def test_the_last_changes_of_the_last_vm_travel_too():
    assert [DOTS in scene.by_key for scene in frames(filmed(PLANNED), StepKind.PENDING_WRITES_SENT)] == [True] * 3


def test_the_arrows_count_the_vms_of_each_direction():
    labels = [words(scene, "link-lan:label") for scene in frames(filmed(PLANNED), StepKind.REPLICATION_REVERSED)]

    assert [[text for text in label if "VM" in text] for label in labels] == [
        ["Hyper-V Replica · 2 VMs", "1 VM reversed"],
        ["Hyper-V Replica · 1 VM", "2 VMs reversed"],
        ["Hyper-V Replica · 3 VMs"],
    ]


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("events", "roles"),
    [
        ((PLANNED,), ["production/standby", "partly production/partly production", "standby/production"]),
        ((PLANNED, "!vm-03@5"), ["production/standby", "partly production/partly production"]),
        (("node:p1",), ["production/standby"]),
        (
            ("site:site-p", "+failover@900", "+site:site-p@9000"),
            ["failed/standby", "failed/production", "former production/production"],
        ),
    ],
)
def test_the_roles_follow_the_vms(events, roles):
    assert changes(f"{words(it, 'site-p')[1]}/{words(it, 'site-s')[1]}" for it in frames(filmed(*events))) == roles


@pytest.mark.parametrize("target", ["link:link-lan", "site:site-s", "array:array-s"])
def test_nothing_travels_until_the_repair_which_is_one_phase(target):
    film = filmed(target, f"+{target}@3600")
    phases = changes(narrated_phases(DESIGN, film.timeline))

    assert changes(DOTS in scene.by_key for scene in frames(film)) == [False, True]
    assert (phases[0], phases.count("repair"), phases[-1]) == ("failure", 1, "replication")


def test_changes_travel_over_a_link_that_is_too_slow():
    design = DESIGN.evolve(vms=tuple(vm.evolve(disk_gib=2000) for vm in DESIGN.vms))
    (scene,) = frames(filmed("link:link-lan~loss=5,latency=80", design=design), StepKind.REPLICA_BEHIND)

    assert DOTS in scene.by_key
    assert words(scene, "link-lan:label")[0].endswith("behind")


def test_a_node_does_not_count_as_down_what_is_off_as_planned():
    design = replicated(1, 1, vms=9)
    condition = condition_in(design, run(design, script("site:site-p")).end, (), frozenset({"vm-01", "vm-02"}))
    scene = drawn(design, condition=condition, options=PictureOptions(least_text=14))

    assert words(scene, "p1:more") == ["7 down,", "2 off as planned"]


@pytest.mark.slow
def test_during_a_wait_the_arrow_has_the_backlog_of_its_end():
    sequence = (
        Action(kind=ActionKind.FAIL, target="link:link-lan"),
        Action(kind=ActionKind.WAIT, wait_ms=4 * 3_600_000),
    )
    film = Film(DESIGN, run(DESIGN, Scenario(id="wait", name="Wait", sequence=sequence)), RULER, ENGLISH)
    (wait,) = (beat for beat in film.beats if str(beat.title) == "4 hours later")
    size = str(film.beats[-1].detail).partition("The backlog is ")[2].removesuffix(".")

    for share in (0.05, 0.5, 0.95):
        scene = film.frame(film.cue_at(wait.start_s + share * wait.length_s))
        assert f"{size} behind" in words(scene, "link-lan:label")


@pytest.mark.parametrize(("gb", "text"), [(0.031, "31 MB"), (0.9996, "1 GB"), (230, "230 GB")])
def test_a_backlog_below_a_gigabyte_reads_in_megabytes(gb, text):
    assert str(backlog_text(gb)) == text.replace(" ", "\u00a0")
