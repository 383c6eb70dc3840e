"""What a dropped element brings with it, the platform, and the next steps."""

from copy import replace

import pytest

from designer.analysis.run import analyse
from designer.assessment.effects import FailureKind, single_effects
from designer.base.errors import EditRefused
from designer.comparison.summary.if_this_fails import if_this_fails
from designer.drawing.diagram.compose import PictureOptions
from designer.editing.changes import diff
from designer.editing.commands.connections import Connect
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.properties import SetClusterSetting
from designer.editing.commands.variants import AddEmptyDesign
from designer.editing.fixes import fix_for
from designer.editing.layout.bounds import boxes
from designer.editing.next_steps import next_steps
from designer.editing.support.new_elements import ElementKind
from designer.model.defaults.names import ENGLISH_NAMES
from designer.model.design_platform import Platform
from designer.model.era import Era
from designer.model.project import Project
from designer.planning.platforms import platform_of
from tests.support import pictures
from tests.support.drawn_variants import with_outlined_parts

DESIGN = "design-1"
TWO_PLUS_ONE = "site site node@site-p node@site-p node@site-s"


def drawn(drops: str, project: Project | None = None, *, wired: bool = True) -> Project:
    """Drop elements, given as ``kind`` or ``kind@host``. ``link`` clicks the outlines of link and mediator."""
    project = project or AddEmptyDesign().apply(Project())
    for drop in drops.split():
        kind, _, host = drop.partition("@")
        if kind == "link":
            project = with_outlined_parts(project)
        else:
            project = AddElement(DESIGN, ElementKind(kind), inside=host or None, wired=wired).apply(project)
    return project


@pytest.mark.every_case
def test_an_empty_design_starts_on_the_wizards_defaults() -> None:
    design = drawn("site node array vm").design(DESIGN)
    assert design.nodes[0].os is Era.W2025
    assert design.arrays[0].model == "SAN"
    assert design.uses_iscsi
    assert design.cluster.resiliency.period_s == 10
    assert [(lun.name, lun.csv, lun.r2) for lun in design.luns] == [("CSV-01", True, None)]


def test_scripts_get_only_the_element_that_they_add() -> None:
    design = drawn("site site node witness", wired=False).design(DESIGN)
    assert (design.links(), len(design.sites), design.platform) == ((), 2, None)
    assert design.nodes[0].os is Era.W2008R2SP1


@pytest.mark.every_case
@pytest.mark.parametrize("storage", ["activecluster", "srdf-ce"])
def test_vms_are_numbered_without_gaps(storage: str) -> None:
    project = AddEmptyDesign(platform=Platform(storage=storage)).apply(Project())
    design = drawn(f"{TWO_PLUS_ONE} array@site-p vm array@site-s link vm vm", project).design(DESIGN)
    assert [vm.name for vm in design.vms] == ["VM-01", "VM-02", "VM-03"]


def test_a_witness_dropped_first_gets_a_third_site_and_later_its_paths() -> None:
    design = drawn("witness site site").design(DESIGN)
    assert design.witness is not None
    assert design.witness.site == "site-w"
    assert [path.site for path in design.witness_paths] == ["site-p", "site-s"]


@pytest.mark.every_case
def test_the_new_id_is_that_of_the_element_not_of_what_it_brings() -> None:
    project = drawn("site site array@site-p")
    assert AddElement(DESIGN, ElementKind.ARRAY, inside="site-s", wired=True).new_id(project) == "array-s"
    assert AddElement(DESIGN, ElementKind.WITNESS, wired=True).new_id(project) == "witness"


@pytest.mark.every_case
def test_a_removed_link_stays_removed_until_two_nodes_are_connected() -> None:
    project = drawn("node@site-s vm", RemoveElements(DESIGN, ("link-lan", "link-lan-b")).apply(drawn(TWO_PLUS_ONE)))
    assert project.design(DESIGN).network_links == ()

    project = Connect(DESIGN, "p1", "s1").apply(project)

    assert [(link.a, link.b, link.rate_mbit) for link in project.design(DESIGN).network_links] == [
        ("site-p", "site-s", 1000)
    ]
    for other in ("s2", "p2"):
        with pytest.raises(EditRefused):
            Connect(DESIGN, "p1", other).apply(project)


@pytest.mark.every_case
@pytest.mark.parametrize(("rule", "subject"), [("ST35", "vm-01"), ("ST45", "p1")])
def test_removed_host_paths_have_a_fix(rule: str, subject: str) -> None:
    project = drawn(f"{TWO_PLUS_ONE} array@site-p array@site-s link vm")
    paths = tuple(path.id for path in project.design(DESIGN).san_links_of("p1"))
    project = RemoveElements(DESIGN, paths).apply(project)
    fix = fix_for(project, DESIGN, rule, (subject,))
    assert fix is not None
    assert fix.apply(project).design(DESIGN).san_links_of("p1")[0].array == "array-p"


@pytest.mark.every_case
def test_another_platform_refits_the_arrays_and_keeps_servers_and_entered_settings() -> None:
    project = SetClusterSetting(DESIGN, "targets.recovery_s", 600).apply(drawn("site node array vm"))
    wanted = Platform(era=Era.W2012R2, storage="mirrorview-ce")
    design = SetPlatform(DESIGN, wanted).apply(project).design(DESIGN)
    assert platform_of(design) == wanted
    assert (design.nodes[0].cpu_family, design.arrays[0].model) == ("Xeon Gold 6500", "CX4")
    assert [lun.csv for lun in design.luns] == [False]
    assert design.cluster.targets.recovery_s == 600


def test_a_product_that_needs_a_later_version_is_refused() -> None:
    with pytest.raises(EditRefused) as refused:
        SetPlatform(DESIGN, Platform(era=Era.W2022, storage="s2d-campus")).apply(drawn(""))
    assert refused.value.code == "storage-misfit"


@pytest.mark.every_case
def test_a_campus_cluster_takes_no_array() -> None:
    project = AddEmptyDesign(platform=Platform(storage="s2d-campus")).apply(Project())
    with pytest.raises(EditRefused, match="own drives"):
        drawn(f"{TWO_PLUS_ONE} array@site-p", project)


@pytest.mark.every_case
def test_an_outline_is_where_the_part_will_be() -> None:
    project = drawn(f"{TWO_PLUS_ONE} vm array@site-p")
    steps = {step.id: step for step in next_steps(project.design(DESIGN))}
    lacking = [key for key, step in steps.items() if not step.is_done]
    assert lacking == ["storage", "replication", "mediator", "witness"]
    for step, element in ((steps["storage"], "array-s"), (steps["witness"], "witness")):
        assert step.command is not None
        assert boxes(step.command.apply(project).design(DESIGN))[element] == step.outline


@pytest.mark.every_case
def test_another_product_on_an_empty_design_is_a_change_of_its_settings() -> None:
    project = AddEmptyDesign(platform=Platform()).apply(Project())
    changes = diff(project, SetPlatform(DESIGN, Platform(storage="srdf-metro")).apply(project)).of(DESIGN)
    assert changes is not None
    assert changes.settings


@pytest.mark.slow
@pytest.mark.parametrize("storage", ["activecluster", "storage-replica", "srdf-ce"])
def test_a_whole_two_plus_one_is_offered_automatic_site_failover(storage: str) -> None:
    project = AddEmptyDesign(platform=Platform(storage=storage)).apply(Project())
    project = drawn(f"{TWO_PLUS_ONE} array@site-p array@site-s link vm witness", project)
    offer = fix_for(project, DESIGN, "QU04")
    assert "QU04" in {finding.rule for finding in analyse(project.design(DESIGN))}
    assert str(if_this_fails(project.design(DESIGN))[1].text) == "Manual failover"
    assert offer is not None

    design = offer.apply(project).design(DESIGN)

    assert [node.votes for node in design.nodes] == [1, 0, 1]
    assert str(if_this_fails(design)[1].text) == "Automatic failover"
    assert [step.id for step in next_steps(design) if not step.is_done] == []


@pytest.mark.every_case
def test_an_array_failure_that_stops_no_vm_names_its_io_pause() -> None:
    design = drawn(f"{TWO_PLUS_ONE} array@site-p array@site-s link vm witness").design(DESIGN)
    array = if_this_fails(design)[3]
    assert {str(effect.impact.label) for effect in single_effects(design).of(FailureKind.ARRAY)} == {"No restart"}
    assert (str(array.text), str(array.note)) == ("No restart", "I/O pauses for 30\u00a0s")


@pytest.mark.every_case
def test_the_next_step_centres_the_arrays() -> None:
    project = drawn(TWO_PLUS_ONE)
    command = next(step.command for step in next_steps(project.design(DESIGN)) if step.id == "storage")
    assert command is not None
    found = boxes(command.apply(project).design(DESIGN))
    for side in "ps":
        array, site = found[f"array-{side}"], found[f"site-{side}"]
        assert array.x - site.x == pytest.approx(site.right - array.right, abs=16)


@pytest.mark.every_case
def test_an_outage_for_lack_of_a_witness_path_has_a_fix() -> None:
    project = drawn("site site node@site-p node@site-s array@site-p array@site-s link vm witness")
    project = RemoveElements(DESIGN, ("path-s",)).apply(project)
    outage = next(finding for finding in analyse(project.design(DESIGN)) if finding.rule == "SF01")
    fix = fix_for(project, DESIGN, outage.rule, outage.subjects)
    assert fix is not None
    assert "SF01" not in {finding.rule for finding in analyse(fix.apply(project).design(DESIGN))}


@pytest.mark.every_case
def test_a_fix_names_what_it_adds_in_the_given_words() -> None:
    project = drawn("site node vm")
    fix = fix_for(project, DESIGN, "SF01", words=replace(ENGLISH_NAMES, secondary_site="Záložní lokalita"))
    assert fix is not None
    assert fix.apply(project).design(DESIGN).site("site-s").name == "Záložní lokalita"


def _two_clusters() -> Project:
    empty = AddEmptyDesign(platform=Platform(storage="hyper-v-replica")).apply(Project())
    return drawn(f"{TWO_PLUS_ONE} node@site-s array@site-p array@site-s vm", empty)


@pytest.mark.every_case
def test_a_witness_disk_is_offered_below_its_array_clear_of_the_san_lines() -> None:
    design = _two_clusters().design(DESIGN)
    (outline,) = (step.outline for step in next_steps(design) if step.id == "witness")
    assert outline.y > boxes(design)["array-p"].bottom


@pytest.mark.slow
@pytest.mark.parametrize("least", [0, 15, 20])
def test_the_frame_of_a_drawn_cluster_and_its_name_clear_the_heading(least: int) -> None:
    design = _two_clusters().design(DESIGN)
    items = pictures.drawn(design, options=PictureOptions(least_text=least)).by_key
    names = {text.text: box for text, box in pictures.texts_in(items["site-p"])}
    outline = f"cluster-outline:{design.nodes_in('site-p')[0].id}"
    ((_, cluster_name),) = pictures.texts_in(items[f"{outline}:name"])
    assert names["Primary site"].bottom < items[outline].bounds.y
    assert not any(map(cluster_name.overlaps, names.values()))


UNLINKED = f"{TWO_PLUS_ONE} array@site-p vm array@site-s"


@pytest.mark.every_case
def test_the_second_array_brings_only_its_cables_and_an_outline_between_the_arrays() -> None:
    before = drawn(f"{TWO_PLUS_ONE} array@site-p vm")
    project = drawn("array@site-s", before)
    design = project.design(DESIGN)

    assert diff(before, project).of(DESIGN).added == ("array-s", "san-s1")
    (outline,) = (step.outline for step in next_steps(design) if step.id == "replication")
    assert boxes(design)["array-p"].right < outline.x < outline.right < boxes(design)["array-s"].x


@pytest.mark.every_case
def test_nothing_but_the_link_starts_the_replication() -> None:
    project = SetPlatform(DESIGN, Platform(storage="srdf-metro")).apply(drawn(UNLINKED))
    design = drawn("lun vm node@site-s witness", project).design(DESIGN)

    assert (design.replication_links, design.mediators) == ((), ())
    assert not any(lun.r2 for lun in design.luns)


@pytest.mark.every_case
def test_a_connector_does_what_the_outline_does_and_a_second_one_finds_the_link() -> None:
    project, connect = drawn(UNLINKED), Connect(DESIGN, "array-s", "array-p")
    (outlined,) = (step.command for step in next_steps(project.design(DESIGN)) if step.id == "replication")

    linked = connect.apply(project)

    design = linked.design(DESIGN)
    assert design == outlined.apply(project).design(DESIGN)
    assert [bool(lun.r2) for lun in design.luns] == [True] * 4
    assert (design.mediators, len(design.sites)) == ((), 2)
    assert connect.apply(linked) is linked
    assert connect.new_id(project) == connect.new_id(linked) == design.replication_links[0].id
