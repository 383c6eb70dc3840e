"""An edit of a fact reaches the variants that agreed, and what is new starts with the others' facts."""

from copy import replace
from functools import cache

import pytest

from designer.analysis.run import analyse
from designer.base.errors import EditRefused
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.elements import AddElement, AddVms, RemoveElements, RenameElement
from designer.editing.commands.importing import ImportDesign
from designer.editing.commands.network import SetNetworkLayout, SetSan
from designer.editing.commands.placement import MoveIntoSite
from designer.editing.commands.properties import MoveVms, SetClusterSetting, SetProperty, SetVote
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.variants import AddDesign, AddEmptyDesign, DuplicateDesign
from designer.editing.requirements.commands import SetFact, SetHostNames, SetWrites, UseEverywhere
from designer.editing.requirements.differences import differences
from designer.editing.requirements.table import HEADROOM
from designer.editing.revision.regenerate import Regenerate
from designer.editing.revision.revise import revise
from designer.editing.support.new_elements import ElementKind
from designer.infrastructure.two_clusters.sizing import replica_writes
from designer.model.design_platform import Platform
from designer.model.link import SanProtocol
from designer.model.project import Project
from designer.model.requirements import FactOrigin
from designer.model.site import SiteRole
from designer.model.write_load import write_load
from designer.planning.advice import todays_blueprint
from designer.planning.network.addresses import address_plan
from designer.planning.network.cables import cables_of
from designer.planning.network.routing import ARRAY_REPLICATION
from tests.support.client_facts import difference_texts
from tests.support.designs import with_settings
from tests.support.drawn_variants import with_outlined_parts
from tests.support.edits import edited
from tests.support.estates import estate, three_architectures
from tests.support.old_files import growth_sentence, migrated, with_sentences
from tests.support.switched import on_own_circuits

start = cache(three_architectures)


@cache
def stated():
    return edited(
        start(),
        SetFact("single", "growth", 35),
        SetFact("single", "site-rto", 7200),
        SetFact("single", "domain", "corp.example"),
        SetFact("replica", "distance", 60),
        SetFact("replica", "site-name", "Kolín", "secondary"),
        SetFact("replica", "vlan", 110, "net-client"),
        SetFact("replica", "secondary-subnet", "10.9.0.0/24", "net-client"),
        SetHostNames("single", SiteRole.PRIMARY, "PRG-HV"),
        SetHostNames("replica", SiteRole.SECONDARY, "KOL-HV07"),
        SetProperty("single", "vm-02", "priority", "high"),
    )


@pytest.mark.every_case
def test_distance_reaches_every_link_with_its_latency():
    stretched = edited(start(), SetFact("replica", "distance", 1500)).design("stretched")

    # 10 µs a kilometre there and back, and 100 µs of equipment
    links = (*stretched.network_links, *stretched.replication_links)
    assert {(link.distance_km, link.rtt_us) for link in links} == {(1500, 15_100)}


@pytest.mark.parametrize(
    "command",
    [
        RenameElement("replica", "site-p", "Praha"),
        RenameElement("replica", "p1", "HV01"),
        RenameElement("replica", "vm-03", "ERP"),
        SetProperty("replica", "net-vms", "vlan", 300),
        SetProperty("replica", "lun-01", "write_mib_s", 40.0),
        SetProperty("replica", "vm-03", "memory.startup_mib", 65_536),
        SetClusterSetting("replica", "targets.recovery_s", 600),
        AddVms("replica", (("new", "p1"),)),
        RemoveElements("replica", ("vm-03",)),
        SetWrites("replica", 50.0),
    ],
    ids=str,
)
def test_fact_reaches_the_others_by_any_command_and_sharing_changes_no_hardware(command):
    revision = revise(start(), command)

    assert (revision.reached, difference_texts(revision.project)) == (("stretched", "single"), [])
    assert difference_texts(revision.unshared())
    for key in revision.reached:
        before, after = (
            ([node.memory_mib for node in design.nodes], [lun.r1.size_gib for lun in design.luns], design.links())
            for design in (start().design(key), revision.before_following.design(key))
        )
        assert after == before


@pytest.mark.parametrize(
    "command",
    [
        SetProperty("stretched", "p1", "memory_mib", 1 << 20),
        SetVote("stretched", "p1", 0),
        MoveVms("stretched", ("vm-01",), "s2"),
        SetProperty("stretched", "vm-01", "memory.kind", "dynamic"),
        SetProperty("replica", "vm-01", "replicated", value=False),
        RemoveElements("stretched", ("p1",)),
        RemoveElements("single", ("site-p",)),
        SetNetworkLayout("stretched", None),
        SetSan("stretched", SanProtocol.ISCSI),
        SetPlatform("stretched", Platform(storage="s2d-campus")),
        SetPlatform("replica", Platform(storage="none")),
        SetPlatform("single", Platform(storage="storage-replica")),
        AddVariant("single", 3, 3, storage="hyper-v-replica"),
        AddDesign(replace(todays_blueprint(), primary=4)),
    ],
    ids=lambda command: str(command)[:70],
)
def test_solution_stays_in_its_variant_and_makes_no_difference(command):
    revision = revise(stated(), command)

    assert revision.project != stated()
    assert (revision.reached, difference_texts(revision.project)) == ((), [])


def test_difference_is_kept_reported_copied_and_ended():
    apart = revise(start(), SetFact("replica", "distance", 200)).unshared()

    later = edited(apart, SetFact("stretched", "distance", 31), DuplicateDesign("replica", "copy"))

    assert difference_texts(later) == ["Distance: 31 km in “stretched”; 200 km in “replica” and “copy”."]
    assert difference_texts(edited(later, UseEverywhere("stretched", "distance"))) == []


@pytest.mark.every_case
def test_vms_of_one_id_in_two_variants_are_not_confused():
    apart = revise(start(), AddVms("replica", (("only here", "p1"),))).unshared()

    later = edited(apart, AddVms("single", (("new", "p1"),)), SetProperty("single", "vm-13", "vcpus", 9))

    assert [(vm.name, vm.vcpus) for vm in later.design("replica").vms[12:]] == [("only here", 2), ("new", 9)]
    assert difference_texts(later) == ["Workload: 13 VMs in “stretched” and “single”; 14 VMs in “replica”."]
    same = edited(later, UseEverywhere("replica"))
    assert (difference_texts(same), same.design("replica")) == ([], later.design("replica"))


def test_size_reaches_a_vm_with_dynamic_memory_but_its_settings_do_not_return():
    project = edited(
        start(),
        SetProperty("replica", "vm-01", "memory.kind", "dynamic"),
        SetProperty("single", "vm-01", "memory.startup_mib", 16_384),
        SetProperty("replica", "vm-01", "memory.startup_mib", 2048),
    )

    assert project.design("replica").vm("vm-01").memory.demand_mib == 16_384
    assert project.design("stretched").vm("vm-01").memory.startup_mib == 16_384


def test_typing_through_another_variants_value_does_not_capture_it():
    apart = revise(start(), SetProperty("replica", "vm-01", "vcpus", 1)).unshared()

    first = revise(apart, SetProperty("single", "vm-01", "vcpus", 1))
    last = revise(first.project, SetProperty("single", "vm-01", "vcpus", 16), continued=first)

    assert [design.vm("vm-01").vcpus for design in last.project.designs] == [16, 1, 16]


def test_larger_variant_continues_the_names():
    nodes = edited(stated(), AddVariant("single", 4, 3, storage="activecluster")).designs[-1].nodes

    assert [node.name for node in nodes] == [*(f"PRG-HV0{n}" for n in "1234"), *(f"KOL-HV0{n}" for n in "789")]


def test_iscsi_leaves_no_fibre_channel_rate_and_no_such_port():
    project = edited(start(), SetSan("stretched", SanProtocol.ISCSI))
    chosen = edited(project, SetProperty("stretched", "link-replication", "rate_mbit", 4000)).designs[0]

    assert [it.designs[0].replication_links[0].rate_mbit for it in (start(), project)] == [2 * 8000, 2 * 1000]
    assert {(it.rate_mbit, it.port_mbit) for it in cables_of(on_own_circuits(chosen)) if it.use == "replication"} == {
        (2000, 10_000)
    }


def test_network_of_the_arrays_replication_takes_the_clients_values():
    project = edited(
        start(),
        SetSan("stretched", SanProtocol.ISCSI),
        DuplicateDesign("stretched"),
        SetFact("stretched", "vlan", 160, ARRAY_REPLICATION),
        SetFact("stretched", "subnet", "172.20.6.0/24", ARRAY_REPLICATION),
    )

    ports = [it for it in address_plan(project.designs[1]).devices if it.network and it.network.vlan == 160]
    assert {str(port.planned.address).rpartition(".")[0] for port in ports} == {"172.20.6"}
    with pytest.raises(EditRefused, match="already has VLAN 10"):
        edited(project, SetFact("stretched", "vlan", 10, ARRAY_REPLICATION))


@pytest.mark.slow
@pytest.mark.parametrize("product", ["activecluster", "storage-replica", "hyper-v-replica", "s2d-stretch"])
def test_variant_drawn_from_nothing_has_the_facts_at_every_step(product):
    project = edited(stated(), AddEmptyDesign(platform=Platform(storage=product)))
    sites = ("site-p", "site-s")
    drops = [(ElementKind.SITE, None)] * 2 + [(ElementKind.NODE, site) for site in sites * 3]
    drops += [(ElementKind.ARRAY, site) for site in sites if product != "s2d-stretch"]

    for kind, inside in (*drops, (ElementKind.WITNESS, None)):
        project = edited(project, AddElement("design-1", kind, inside=inside, wired=True))
        assert difference_texts(project) == []

    *others, drawn = with_outlined_parts(project, "design-1").designs
    assert (tuple(others), len(drawn.vms)) == (stated().designs, 12)
    assert [node.name for node in drawn.nodes_in("site-s")] == ["KOL-HV07", "KOL-HV08", "KOL-HV09"]
    assert [str(finding.message) for finding in analyse(drawn) if finding.severity == "error"] == []


@pytest.mark.every_case
def test_wizard_takes_over_what_was_stated_for_the_empty_variant_that_it_replaces():
    empty = edited(Project(), AddEmptyDesign(), SetFact("design-1", "growth", 400))

    (plain,), (grown,) = (
        edited(project, AddDesign(todays_blueprint(), instead_of="design-1")).designs for project in (Project(), empty)
    )

    assert grown.cluster.requirements.workload_growth_percent == 400
    assert grown.nodes[0].memory_mib > 2 * plain.nodes[0].memory_mib


@pytest.mark.parametrize("command", [AddVariant("single", 2, 0), Regenerate(("single",))], ids=["variant", "resize"])
def test_older_import_is_sized_for_the_growth_that_its_sentence_states(command):
    sized = edited(start(), SetFact("single", "growth", 300)).design("single")
    older = with_sentences(with_settings(sized, "requirements", workload_growth_percent=None), growth_sentence(300))

    project = edited(migrated(older), command)

    # 12 × 8 GiB × 4 ÷ 0.9 = 427 GiB on the surviving node
    assert (project.designs[-1].nodes[0].memory_mib, difference_texts(project)) == (512 * 1024, [])


def test_imported_design_keeps_what_it_states():
    project = edited(stated(), ImportDesign(estate("none", (3, 0), 5).evolve(label="today"), "file"))

    assert [each.fact for each in differences(project.designs)] == ["vms", "vms"]
    assert len(project.designs[-1].vms) == 5


def test_default_that_is_typed_counts_as_stated_everywhere():
    project = edited(start(), SetFact("single", "headroom", 10))

    assert {HEADROOM.origin(design) for design in start().designs} == {FactOrigin.DEFAULT}
    assert {HEADROOM.origin(design) for design in project.designs} == {FactOrigin.STATED}


@pytest.mark.every_case
@pytest.mark.parametrize(("typed", "peak", "busiest_hour"), [(50.1, 50.07, 30.042), (20, 20, 20), (100, 100, 60)])
def test_typing_the_peak_that_is_shown_changes_no_rate(typed, peak, busiest_hour):
    """An average of 10.014 MiB/s peaks at five times that, shown as 50.1, and has three times in its busiest hour."""
    project = edited(start(), SetWrites("single", 10.014), SetWrites("single", typed, is_peak=True))

    assert write_load(project.design("stretched")).whole.peak_mib_s == pytest.approx(peak)
    assert replica_writes(project.design("replica")).peak_mib_s == pytest.approx(busiest_hour)


@pytest.mark.every_case
def test_stated_writes_are_every_variants_total_and_can_be_withdrawn():
    project = edited(start(), SetWrites("single", 26.0), SetWrites("single", 134.0, is_peak=True))

    for rate in (write_load(design).whole for design in project.designs):
        assert (rate.average_mib_s, rate.peak_mib_s) == pytest.approx((26, 134))
    assert edited(project, SetWrites("single", None), SetWrites("single", None, is_peak=True)) == start()


@pytest.mark.parametrize(
    ("command", "reason"),
    [
        (SetFact("single", "domain", "corp example"), "DNS name"),
        (SetFact("single", "growth", -1), "Growth"),
        (SetFact("single", "site-name", " ", "primary"), "needs a name"),
        (SetHostNames("single", SiteRole.PRIMARY, "s1"), "other site"),
        (SetWrites("single", 0.01, is_peak=True), "below the average"),
    ],
    ids=str,
)
def test_bad_value_is_refused_with_its_cause(command, reason):
    with pytest.raises(EditRefused, match=reason):
        revise(start(), command)


@pytest.mark.parametrize(
    "difference",
    [MoveIntoSite("stretched", ("p1",), "site-s"), RemoveElements("stretched", ("p1",))],
    ids=["moved", "removed"],
)
@pytest.mark.parametrize("renamed_in", ["stretched", "replica"])
def test_a_host_has_one_name_although_a_variant_has_other_hosts_at_the_site(difference, renamed_in):
    project = edited(start(), difference, SetHostNames(renamed_in, SiteRole.PRIMARY, "HV01"))

    assert differences(project.designs) == ()
    assert project.design(renamed_in).nodes_in("site-p")[0].name == "HV01"
