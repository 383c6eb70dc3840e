"""The shipped sample projects as they are made: a test compares each file with what stands here.

``python -m tests.support.sample_projects`` writes the files anew after a change.
"""

import json
from copy import replace
from pathlib import Path

from designer.assets.samples import sample
from designer.editing.requirements.table import (
    CONFIRMED,
    HEADROOM,
    NO_BACKUP,
    TARGETS,
    THIRD_SITE,
    VCPU_RATIO,
    WRITE_RATE,
)
from designer.model.array import ReplicationLicence
from designer.model.design import Design
from designer.model.note import Waiver
from designer.model.policy import EnablerProduct, Targets
from designer.model.project import Project
from designer.model.project_data.register import (
    DocumentDetails,
    DocumentStatus,
    RegisterEntry,
    RegisterKind,
    Revision,
    Translation,
)
from designer.model.scenario import Action, ActionKind, Movement, MovementKind, Scenario
from designer.model.set_values import as_set
from designer.model.value_kind import ValueKind
from designer.model.workload import MemoryKind, VmMemory
from designer.persistence.codec import encode
from designer.planning.auto_layout import arrange
from designer.planning.blueprint import LAN, PRIMARY, REPLICATION, SECONDARY, Blueprint, WitnessPlace
from designer.planning.kept_values import with_kept_values
from tests.support.blueprints import built
from tests.support.current_samples import (
    active_active,
    existing_cluster,
    s2d_campus,
    storage_replica,
    stretch_or_replicate,
    three_variants,
    with_stated_growth,
)
from tests.support.sample_texts import with_texts
from tests.support.sample_translations import CZECH, SINGLE_SERVER

GIB = 1024
FOLDER = Path(__file__).resolve().parents[2] / "samples"

_CONFIRMED_ASSUMPTIONS = {
    "article": (THIRD_SITE, WRITE_RATE, NO_BACKUP),
    "three-variants": (THIRD_SITE, WRITE_RATE),
    **dict.fromkeys(("quorum", "rolling-disaster", "lan-cut", "small-survivor"), (THIRD_SITE, WRITE_RATE, NO_BACKUP)),
}


def all_projects() -> dict[str, Project]:
    """Every sample by its name."""
    projects = {
        "article": article(),
        "quorum": quorum(),
        "rolling-disaster": rolling_disaster(),
        "lan-cut": lan_cut(),
        "small-survivor": small_survivor(),
    }
    # Their VMs are placed as the story of each sample needs them.
    projects = {
        name: project.evolve(designs=tuple(map(with_kept_values, project.designs)))
        for name, project in projects.items()
    }
    current = {"active-active": active_active(), "storage-replica": storage_replica(), "s2d-campus": s2d_campus()}
    current["stretch-or-replicate"] = stretch_or_replicate()
    current["existing-cluster"] = existing_cluster()
    current["three-variants"] = three_variants()
    translated = {name: _in_two_languages(project, CZECH[name]) for name, project in projects.items()}
    finished = {}
    for name, project in (translated | current).items():
        guest = "Windows Server 2025" if name in current else "Windows Server 2008 R2 SP1"
        guest = "Windows Server 2022" if project.today else guest
        confirmed = _with_confirmed_facts(_with_guest(project, guest), _CONFIRMED_ASSUMPTIONS.get(name, ()))
        finished[name] = with_texts(name, confirmed)
    return finished


def _with_guest(project: Project, guest_os: str) -> Project:
    """The samples' clients have named their guests' operating system."""
    designs = (
        design.evolve(vms=tuple(vm.evolve(guest_os=guest_os) for vm in design.vms)) for design in project.designs
    )
    return project.evolve(designs=tuple(designs))


def _with_confirmed_facts(project: Project, assumption_ids: tuple[str, ...]) -> Project:
    """The samples' clients have agreed to every target that applies, and to these assumptions."""
    designs = []
    for design in project.designs:
        stated = [fact.id for fact in (*TARGETS, HEADROOM, VCPU_RATIO) if fact.read(design)[""] is not None]
        designs.append(CONFIRMED.write(design, dict.fromkeys((*stated, *assumption_ids), True)))
    return project.evolve(designs=tuple(designs))


def _in_two_languages(project: Project, czech: tuple[tuple[str, str], ...]) -> Project:
    said = (Translation(text=text, language="cs", said=other) for text, other in czech)
    return project.evolve(document=project.document.with_translations(said))


# --- The article ------------------------------------------------------------------------------------------------------


def article() -> Project:
    """The three variants of the article with its products; the 2+1 is recommended."""
    return _project(
        "article",
        designs=(
            _article_design(
                Blueprint(1, 1, WitnessPlace.PRIMARY),
                "One server at each site. The fewest servers and licences, but every server failure or restart moves "
                "its VMs to the other site.",
            ),
            _article_design(
                Blueprint(2, 2, WitnessPlace.PRIMARY),
                "Two servers at each site. The VMs of a failed server restart on the other local server, without a "
                "cross-site failover. This takes a fourth server.",
            ),
            _article_design(
                Blueprint(2, 1),
                "Two servers at the primary site and one at the secondary: the compromise that was chosen. Dynamic "
                "Memory lets the single server run all VMs temporarily, each with less memory.",
            ),
        ),
        recommended="two-plus-one",
        scenarios=_article_scenarios(),
        registers=_article_registers(),
        document=DocumentDetails(
            title="Hyper-V cluster over two sites",
            customer="Example customer",
            author="Infrastructure architecture",
            document_id="GEO-HLD-001",
            version="1.0",
            date="2010-12-15",
            status=DocumentStatus.FOR_REVIEW,
            classification="Internal",
            revisions=(
                Revision(version="0.1", date="2010-11-22", author="Infrastructure architecture", change="First draft"),
                Revision(version="1.0", date="2010-12-15", author="Infrastructure architecture", change="For review"),
            ),
        ),
    )


_ARTICLE_VMS: tuple[tuple[str, int, int, int, int, float, int], ...] = (
    # name, startup GiB, maximum GiB, demand MiB, weight, dirty MiB/s, LUN GiB
    ("sql-01", 8, 32, 24_000, 8000, 20.0, 500),
    ("web-01", 2, 8, 5000, 5000, 5.0, 80),
    ("dc-01", 1, 2, 900, 9000, 1.0, 60),
    ("app-01", 4, 16, 14_000, 6000, 15.0, 200),
    ("file-01", 2, 8, 6000, 3000, 8.0, 900),
    ("web-02", 2, 8, 5000, 5000, 5.0, 80),
)


def _article_design(blueprint: Blueprint, description: str) -> Design:
    design = built(replace(blueprint, distance_km=60, rtt_us=600))
    vms = tuple(
        vm.evolve(
            name=name,
            memory=VmMemory(
                kind=MemoryKind.DYNAMIC,
                startup_mib=startup * GIB,
                maximum_mib=maximum * GIB,
                demand_mib=demand,
                weight=weight,
            ),
            dirty_mib_s=dirty,
        )
        for vm, (name, startup, maximum, demand, weight, dirty, _) in zip(design.vms, _ARTICLE_VMS, strict=True)
    )
    luns = tuple(
        as_set(lun, ValueKind.VOLUME_SIZE).evolve(
            name=f"LUN {name}", r1=lun.r1.evolve(size_gib=row[-1]), r2=lun.r2 and lun.r2.evolve(size_gib=row[-1])
        )
        for lun, (name, *row) in zip(design.luns, _ARTICLE_VMS, strict=True)
    )
    settings = design.cluster
    design = design.evolve(
        description=description,
        sites=tuple(site.evolve(place=_PLACES[site.id]) for site in design.sites),
        nodes=tuple(node.evolve(memory_mib=(64 if _small(blueprint, node.id) else 96) * GIB) for node in design.nodes),
        arrays=tuple(
            array.evolve(
                name=f"CLARiiON {array.name[-1]}", licences=(ReplicationLicence.MIRRORVIEW_S,), usable_gib=8 * 1024
            )
            for array in design.arrays
        ),
        vms=vms,
        luns=luns,
        groups=tuple(group.evolve(name=vm.name) for group, vm in zip(design.groups, vms, strict=True)),
        waivers=_ACCEPTED_IN_ALL + (_COMPROMISE if blueprint.secondary < blueprint.primary else ()),
        cluster=settings.evolve(
            name="HVCLUSTER",
            name_services_outside=True,
            enabler=settings.enabler.evolve(product=EnablerProduct.SRDF_CE, version="3.1"),
            targets=Targets(headroom_percent=None, automatic_recovery=False),
            quorum=settings.quorum.evolve(automatic_failover_wanted=False),
        ),
    )
    # The single node of 2+1 runs the VMs only under memory pressure, so there is no room to grow.
    return _with_existing_storage_and_links(with_stated_growth(design, 0).evolve(layout=arrange(design)))


def _with_existing_storage_and_links(design: Design) -> Design:
    """The project buys only the servers and their licences, so the variants' costs compare those."""
    return design.evolve(
        sites=tuple(site.evolve(fabrics_owned=True) for site in design.sites),
        arrays=tuple(array.evolve(owned=True) for array in design.arrays),
        replication_links=tuple(link.evolve(owned=True) for link in design.replication_links),
        network_links=tuple(link.evolve(owned=True) for link in design.network_links),
    )


_PLACES = {PRIMARY: "Praha", SECONDARY: "Kolín"}
_ACCEPTED_IN_ALL = (
    Waiver(
        rule="ST01",
        reason="Cluster Enabler for these arrays is sold as MirrorView/CE.",
        owner="Infrastructure architecture",
    ),
    Waiver(
        rule="SF02",
        subjects=(PRIMARY,),
        reason="The client accepts a manual failover to Kolín. A failed server needs no intervention.",
        owner="Infrastructure architecture",
    ),
    Waiver(
        rule="QU14",
        subjects=(LAN,),
        reason="One LAN link joins the sites. If it fails, the primary site keeps quorum and the VMs keep running.",
        owner="Infrastructure architecture",
    ),
)
_COMPROMISE = (
    Waiver(
        rule="CL05",
        subjects=("s1", SECONDARY),
        reason="The secondary site only stands in for the primary one, so one server is enough there.",
        owner="Infrastructure architecture",
    ),
    Waiver(
        rule="ME02",
        reason="Dynamic Memory lets all VMs run with less memory until the primary site is back.",
        owner="Infrastructure architecture",
    ),
)


def _small(blueprint: Blueprint, node_id: str) -> bool:
    """The compromise: the single node of the secondary site is the smaller one."""
    return node_id == "s1" and blueprint.secondary < blueprint.primary


def _article_scenarios() -> tuple[Scenario, ...]:
    return (
        Scenario(
            id="lateral-migration",
            name="Live migration inside the primary site",
            design="two-plus-one",
            movement=Movement(kind=MovementKind.LIVE, vm="vm-01", to="p2"),
            note="The VM moves to the other local server. It stays on its array, so there is no R1/R2 swap.",
        ),
        _failure(
            "rolling-disaster",
            "Replication first, then the primary site",
            "two-plus-one",
            ((f"link:{REPLICATION}", 0), ("site:site-p", 600_000)),
            "The replica is ten minutes old when it is needed.",
        ),
        _site_loss_and_failback(),
    )


def _site_loss_and_failback() -> Scenario:
    """The runbook from the loss of the primary site to the failback, with the design's decision times."""
    luns = [f"lun-{number:02}" for number in range(1, len(_ARTICLE_VMS) + 1)]
    minutes = (
        ("quorum:s1", 30),
        *((f"promote:{lun}/array-s", 60) for lun in luns),
        ("site:site-p", 9 * 60),
        *((f"pair:{lun}", 9 * 60 + 5) for lun in luns),
    )
    return Scenario(
        id="site-loss-and-failback",
        name="Loss of the primary site, recovery and failback",
        design="two-plus-one",
        movement=Movement(kind=MovementKind.FAILBACK),
        actions=(
            Action(kind=ActionKind.FAIL, target="site:site-p"),
            *(Action(kind=ActionKind.REPAIR, target=target, at_ms=minute * 60_000) for target, minute in minutes),
        ),
        note="An administrator forces quorum and promotes the replicas, and S1 runs all VMs on Dynamic Memory. After "
        "the repair and the resync, the VMs migrate back.",
    )


def _article_registers() -> tuple[RegisterEntry, ...]:
    return (
        _entry(
            "req-01",
            RegisterKind.REQUIREMENT,
            "Virtual machines stay available when one server fails.",
            reason="They restart automatically on the other server at the primary site.",
            verified_by="T-02",
            owner="IT operations",
            priority="must",
        ),
        _entry(
            "req-02",
            RegisterKind.REQUIREMENT,
            "Virtual machines can be run at the secondary site when the primary site is lost.",
            reason="The single server there runs all of them once an administrator has forced quorum.",
            verified_by="T-11",
            owner="IT operations",
            priority="must",
        ),
        _entry(
            "req-03",
            RegisterKind.REQUIREMENT,
            "Planned maintenance of a server interrupts no service for longer than clients tolerate.",
            reason="Live Migration interrupts a VM for seconds; to be measured in the acceptance test.",
            verified_by="T-01",
            owner="IT operations",
            priority="should",
        ),
        _entry(
            "con-01",
            RegisterKind.CONSTRAINT,
            "The arrays are EMC CLARiiON CX4 and mirror each other synchronously.",
            reason="They are in place at both sites.",
        ),
        _entry(
            "con-02",
            RegisterKind.CONSTRAINT,
            "Cluster Shared Volumes are not supported by EMC Cluster Enabler 3.1: every virtual machine owns a LUN.",
            reason="The LUN fails over together with its VM.",
        ),
        _entry(
            "asm-01",
            RegisterKind.ASSUMPTION,
            "The inter-site link has a latency (RTT) of 0.6 ms.",
            reason="60 km of fibre; to be measured before the cluster goes into service.",
            status="open",
        ),
        _entry(
            "asm-02",
            RegisterKind.ASSUMPTION,
            "Reversing the replication (an R1/R2 swap) takes 5 s.",
            reason="Not a vendor's figure; to be measured in the acceptance test.",
            status="open",
        ),
        _entry(
            "risk-01",
            RegisterKind.RISK,
            "The cluster does not fail over automatically when the primary site is lost: one vote of three is not a "
            "majority.",
            owner="Infrastructure architecture",
            priority="high",
            status="accepted",
            mitigation="Forced quorum in the runbook, or a share at a third site together with the vote of P2 removed.",
        ),
        _entry(
            "dec-01",
            RegisterKind.DECISION,
            "Arrays with a Cluster Enabler.",
            reason="It reverses the replication, so that a running VM can move to the other site.",
            status="accepted",
        ),
        _entry(
            "dec-02",
            RegisterKind.DECISION,
            "Dynamic Memory on all virtual machines.",
            reason="The single server of the secondary site runs all of them temporarily, each with less memory.",
            status="accepted",
        ),
    )


# --- Votes ------------------------------------------------------------------------------------------------------------


def quorum() -> Project:
    """Four clusters with a file share at a third site; one of them with the vote of P2 removed."""
    variants = (
        ("one-plus-one-share", "1+1 with share", Blueprint(1, 1, WitnessPlace.THIRD, vms=4)),
        ("two-plus-one-share", "2+1 with share", Blueprint(2, 1, WitnessPlace.THIRD, vms=4)),
        ("two-plus-one-adjusted", "2+1, share, no vote for P2", Blueprint(2, 1, WitnessPlace.THIRD, ("p2",), vms=4)),
        ("two-plus-two-share", "2+2 with share", Blueprint(2, 2, WitnessPlace.THIRD, vms=4)),
    )
    return _project(
        "quorum",
        designs=tuple(_variant(blueprint, design_id, label) for design_id, label, blueprint in variants),
        recommended="two-plus-one-adjusted",
        recommendation_reason="Three servers fail over as well as four do, once P2 has no vote.",
        scenarios=(
            _failure("witness-then-node", "Witness first, then P1", None, (("witness", 0), ("node:p1", 600_000))),
        ),
    )


# --- Single teaching points -------------------------------------------------------------------------------------------


def rolling_disaster() -> Project:
    """2+2 with a share, so that nothing but the state of the pairs stops the takeover."""
    design = with_second_lan_link(
        _variant(Blueprint(2, 2, WitnessPlace.THIRD, vms=4), "two-plus-two", "2+2 with share")
    )
    return _project(
        "rolling-disaster",
        designs=(design,),
        recommended=design.id,
        scenarios=(
            _failure(
                "rolling-disaster",
                "Replication first, then the primary site",
                design.id,
                ((f"link:{REPLICATION}", 0), ("site:site-p", 600_000)),
                "The pairs were suspended ten minutes before: an administrator has to accept the loss of what was "
                "written since.",
            ),
            _failure(
                "all-at-once",
                "The primary site at once",
                design.id,
                (("site:site-p", 0),),
                "The pairs were synchronized until that instant, so the VMs fail over to the secondary site "
                "automatically.",
            ),
        ),
    )


def lan_cut() -> Project:
    """A race for the share with equal votes, beside a majority that needs none."""
    race = _variant(Blueprint(1, 1, WitnessPlace.THIRD, vms=3), "one-plus-one", "1+1 with share")
    majority = _variant(Blueprint(2, 1, vms=3), "two-plus-one", "2+1, node majority")
    return _project(
        "lan-cut",
        designs=(race, majority),
        recommended=race.id,
        recommendation_reason="Only 1+1 fails over automatically when a site is lost; the race is the price of that.",
        scenarios=(
            _failure(
                "lan-and-share",
                "LAN and share lost together",
                race.id,
                ((f"link:{LAN}+witness", 0),),
                "Nobody can win the share: both sites stop.",
            ),
        ),
    )


def small_survivor() -> Project:
    """The same machines with static and with Dynamic Memory, and a single small node at the secondary site."""
    return _project(
        "small-survivor",
        designs=(
            _survivor_design("static-memory", "2+1, static memory", dynamic=False),
            _survivor_design("dynamic-memory", "2+1, Dynamic Memory", dynamic=True),
        ),
        recommended="dynamic-memory",
        scenarios=(
            _failure(
                "nodes-loss",
                "Both primary servers lost",
                None,
                (("nodes:site-p", 0),),
                "S1 keeps quorum with the witness, and its memory decides which VMs start.",
            ),
        ),
    )


_SURVIVOR_VMS: tuple[tuple[str, int, int, int, int, int], ...] = (
    # name, startup, maximum, demand, weight; static size, all MiB but the weight (docs/model/memory.md)
    ("sql-01", 4096, 16_384, 9000, 8000, 10_240),
    ("web-01", 1024, 4096, 2500, 5000, 3072),
    ("dc-01", 1024, 2048, 900, 9000, 1024),
    ("app-01", 2048, 8192, 6000, 5000, 7168),
    ("file-01", 1024, 4096, 1500, 2000, 2048),
)


def _survivor_design(design_id: str, label: str, *, dynamic: bool) -> Design:
    """The votes and the links allow an automatic failover, so that nothing but memory is in its way."""
    blueprint = Blueprint(
        2,
        1,
        WitnessPlace.THIRD,
        ("p2",),
        vms=len(_SURVIVOR_VMS),
        node_memory_mib=48 * GIB,
        secondary_memory_mib=16 * GIB,
    )
    design = with_second_lan_link(_variant(blueprint, design_id, label))
    # With two sockets, half of S1's memory would be too little for sql-01.
    design = design.evolve(nodes=tuple(node.evolve(sockets=1) if node.id == "s1" else node for node in design.nodes))
    vms = tuple(
        vm.evolve(
            name=name,
            memory=VmMemory(
                kind=MemoryKind.DYNAMIC, startup_mib=startup, maximum_mib=maximum, demand_mib=demand, weight=weight
            )
            if dynamic
            else VmMemory(startup_mib=static),
        )
        for vm, (name, startup, maximum, demand, weight, static) in zip(design.vms, _SURVIVOR_VMS, strict=True)
    )
    groups = tuple(group.evolve(name=vm.name) for group, vm in zip(design.groups, vms, strict=True))
    design = design.evolve(cluster=design.cluster.evolve(name_services_outside=True))
    return with_stated_growth(design, 0).evolve(vms=vms, groups=groups)


def _variant(blueprint: Blueprint, design_id: str, label: str) -> Design:
    """A lesson about 1+1 or 2+1 accepts that a site has a single server."""
    waivers = ()
    if blueprint.secondary == 1:
        rule = "CL06" if blueprint.primary == 1 else "CL05"
        waivers = (Waiver(rule=rule, reason=SINGLE_SERVER[0]),)
    return with_stated_growth(built(blueprint)).evolve(id=design_id, label=label, waivers=waivers)


def with_second_lan_link(design: Design) -> Design:
    (link,) = design.network_links
    return design.evolve(network_links=(link, link.evolve(id=f"{LAN}-b", name="LAN B")))


def _project(name: str, **fields: object) -> Project:
    about = sample(name)
    return Project(title=str(about.title), shows=str(about.shows), **fields)


def _failure(
    scenario_id: str, name: str, design: str | None, targets: tuple[tuple[str, int], ...], note: str = ""
) -> Scenario:
    actions = tuple(Action(kind=ActionKind.FAIL, target=target, at_ms=at_ms) for target, at_ms in targets)
    return Scenario(id=scenario_id, name=name, design=design, actions=actions, note=note)


def _entry(entry_id: str, kind: RegisterKind, text: str, **fields: str) -> RegisterEntry:
    return RegisterEntry(id=entry_id, kind=kind, text=text, **fields)


def file_of(project: Project) -> bytes:
    """Return a sample's file. With a large workload, the VMs and groups omit the values that are defaults."""
    content = encode(project)
    if all(len(design.vms) < 100 for design in project.designs):
        return content
    document = json.loads(content)
    for plain, design in zip(document["designs"], project.designs, strict=True):
        plain.update(design.model_dump(mode="json", include={"vms", "groups"}, exclude_defaults=True))
    return (json.dumps(document, ensure_ascii=False, indent=1, sort_keys=True) + "\n").encode()


if __name__ == "__main__":
    FOLDER.mkdir(exist_ok=True)
    for name, project in all_projects().items():
        (FOLDER / f"{name}.geocluster").write_bytes(file_of(project))
