"""Small projects for tests, and Hypothesis strategies for projects and for every command on a given project."""

from collections.abc import Iterable

from hypothesis import assume
from hypothesis import strategies as st
from hypothesis.strategies import SearchStrategy

from designer.base.errors import EditRefused
from designer.base.texts import ENGLISH, msg
from designer.costs.price_changes import PriceChange
from designer.editing.cluster_enabler.configure import ConfigureEnabler
from designer.editing.cluster_enabler.remedies import SplitLuns
from designer.editing.commands.authoring import (
    ArrangeChapters,
    ExplainRecommendation,
    SetChapterText,
    SetLeadingRisks,
    SetPassage,
)
from designer.editing.commands.automatic import MakeAutomatic
from designer.editing.commands.bulk import SetProperties
from designer.editing.commands.clustering import MakeClustered, PutOnVolumes
from designer.editing.commands.comparison import (
    KeepBaseline,
    RemoveBaseline,
    RestoreDesign,
)
from designer.editing.commands.connections import AddArrow, Connect, MoveEnd
from designer.editing.commands.dependencies import AddDependency, RemoveDependency
from designer.editing.commands.distance import SetDistance
from designer.editing.commands.drawing import AddMediator, LinkSites, SetPlatform, WireStorage
from designer.editing.commands.drawn_shapes import DrawShape, draw_box
from designer.editing.commands.elements import AddElement, AddVms, RemoveElements, RenameElement
from designer.editing.commands.icon_boxes import AddIconBox
from designer.editing.commands.importing import ImportDesign
from designer.editing.commands.network import SetNetworkLayout, SetReplicationCarrier, SetSan
from designer.editing.commands.placement import (
    AlignElements,
    ArrangeDesign,
    DistributeElements,
    Edge,
    LayoutAxis,
    MoveElements,
    MoveIntoSite,
    ResizeNote,
    ResizeSite,
    SetLocked,
    SetWaypoints,
)
from designer.editing.commands.prices import (
    MarkExamplePrices,
    SetCostPeriod,
    SetCurrency,
    SetExchangeRate,
    SetNamedCost,
    SetPriceList,
    SetPrices,
    SetRate,
)
from designer.editing.commands.properties import (
    BringVolumesToVms,
    MoveVms,
    SetClusterSetting,
    SetDocumentDetail,
    SetProperty,
    SetVote,
    TranslateText,
)
from designer.editing.commands.reliability import ResetAssumption, ResetPartFigures, SetAssumption, SetPartFigures
from designer.editing.commands.reshape import AddDerivedDesign, AddVariant
from designer.editing.commands.resources import AddResource, RemoveResource, ReplaceResource, SetDependencies
from designer.editing.commands.second_copy import RemoveUnusedVolumes, SetSecondCopy
from designer.editing.commands.server_model import ServerScope, UseServerModel, UseUsualServers
from designer.editing.commands.storage_product import ChangeStorage
from designer.editing.commands.surroundings import MoveFreeEnd, MoveOutOfSite, ResizeBox, SetBoxIcon, SetFrame
from designer.editing.commands.switches import AddSwitch, ConnectSwitches, MoveSwitch, RemovePort, SetPeer
from designer.editing.commands.templates import LoadTemplate
from designer.editing.commands.today import LinkToToday, MarkToday
from designer.editing.commands.variants import (
    AddDesign,
    AddEmptyDesign,
    AddRegisterEntry,
    AddScenario,
    AddWaiver,
    DescribeDesign,
    DuplicateDesign,
    RecommendDesign,
    RemoveDesign,
    RemoveRegisterEntry,
    RemoveScenario,
    RemoveWaiver,
    RenameDesign,
    ReorderDesigns,
    ReplaceRegisterEntry,
    ReplaceScenario,
)
from designer.editing.commands.view_annotations import ANNOTATION_KINDS, AddToView
from designer.editing.copying.clipboard import Paste, copy
from designer.editing.copying.duplicate import CopyBeside, CopyElements, PasteProperties
from designer.editing.layout.bounds import Box, has_place
from designer.editing.requirements.add_backup import AddBackup
from designer.editing.requirements.commands import (
    AddOnOtherVersion,
    ConfirmAssumptions,
    SetFact,
    SetHostNames,
    SetOwnedEquipment,
    SetWrites,
    SwapSites,
    UseEverywhere,
)
from designer.editing.requirements.inventory_update.added_variants import SIZING, AddSizedVariants
from designer.editing.requirements.inventory_update.plan import UpdateFromInventory, plan_update, why_not_updatable
from designer.editing.requirements.like_for_like.choices import CHOICES as EQUIPMENT_CHOICES
from designer.editing.requirements.like_for_like.commands import EquipmentCopy, MakeEqual
from designer.editing.requirements.service_marks import MarkService
from designer.editing.requirements.third_site import SetThirdSite
from designer.editing.requirements.tier_commands import AssignTier, OrderTiers, RenameTier, SetTier
from designer.editing.revision.proposals import ReplaceProposals
from designer.editing.revision.regenerate import KeepValues, Regenerate
from designer.editing.support.allowed_connections import can_start_link, refusal
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from designer.importing.target_options import Target
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.equipment import Equipment, EquipmentKind
from designer.model.era import Era
from designer.model.layout import Route, Waypoint
from designer.model.link import SanProtocol
from designer.model.note import Note, Waiver
from designer.model.policy import FailoverPolicy, MigrationTransport
from designer.model.prices import NamedCost, Price, PriceList, Rate
from designer.model.project import Project
from designer.model.project_data.authoring import ChapterText, Outline, OwnPassage, Paper, Template
from designer.model.project_data.baseline import Baseline
from designer.model.project_data.company_template import CompanyTemplate
from designer.model.project_data.considered import ConsideredOption, Rejection
from designer.model.project_data.estate import ClusterSummary, Count, EstateSummary, HostSummary, LeftOut, LeftOutReason
from designer.model.project_data.last_import import ImportAnswers
from designer.model.project_data.register import (
    DocumentDetails,
    DocumentStatus,
    RegisterEntry,
    RegisterKind,
    Revision,
    Translation,
)
from designer.model.project_data.reliability import (
    AssumptionKind,
    Grade,
    PartKind,
    TypedAssumption,
    TypedFigures,
    TypedReliability,
)
from designer.model.project_data.text_basis import TextBasis
from designer.model.scenario import Action, ActionKind, Addition, Movement, MovementKind, Scenario, ScenarioName
from designer.model.site import SiteRole
from designer.model.storage.catalogue import ACTIVECLUSTER, CHOICES, S2D_CAMPUS, STORAGE_REPLICA
from designer.model.surroundings import BoxIcon
from designer.model.switch import NetworkLayout
from designer.model.value_kind import ValueKind
from designer.model.view import View
from designer.model.witness import WitnessKind
from designer.model.workload import FurtherKind, FurtherResource, ServiceKind
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import StorageChoice
from tests.support.blueprints import built
from tests.support.price_lists import SMALL_LIST
from tests.support.tiers import ERP, TEST

_PASSAGE = OwnPassage(name="summary/need", language="en", text="Keep **running**.", generated="Run.", design="a")


def _as_proposal(blueprint: Blueprint) -> Design:
    return build(blueprint).evolve(id="proposed", label="Proposed", is_proposal=True)


def two_plus_one(**numbers: object) -> Design:
    """The design ``two-plus-one`` with two VMs and a share at a third site, unless told otherwise."""
    return built(Blueprint(2, 1, **({"witness": WitnessPlace.THIRD, "vms": 2} | numbers)))


def project_of(*designs: Design) -> Project:
    """A project with these designs, or with :func:`two_plus_one`."""
    return Project(title="Branch office", designs=designs or (two_plus_one(),))


def _current_designs() -> tuple[Design, ...]:
    """Small designs with a mediator and a mirrored witness disk, with Storage Replica, and with a pool."""
    metro, replica, campus = (
        built(Blueprint(1, 1, witness, vms=1, era=Era.W2025, storage=StorageChoice(product, volumes=1))).evolve(
            id=name.lower(), label=name
        )
        for name, product, witness in (
            ("Metro", ACTIVECLUSTER, WitnessPlace.DISK),
            ("Replica", STORAGE_REPLICA, WitnessPlace.CLOUD),
            ("Campus", S2D_CAMPUS, WitnessPlace.CLOUD),
        )
    )
    cluster = metro.cluster
    metro = metro.evolve(
        nodes=tuple(node.evolve(cpu_year=2024) for node in metro.nodes),
        vms=tuple(vm.evolve(disk_gib=80) for vm in metro.vms),
        cluster=cluster.evolve(
            timings=cluster.timings.evolve(io_pause_ms=8000),
            migration=cluster.migration.evolve(transport=MigrationTransport.SMB),
        ),
    )
    return metro, replica, campus


def full_project() -> Project:
    """A project in which every collection of the file has a member."""
    design = two_plus_one().evolve(
        notes=(Note(id="note-1", text="Zaměřit trasu kabelu\nP → S", about="p1"),),
        waivers=(Waiver(rule="QU03", subjects=("p1",), reason="Decided", owner="Alena"),),
    )
    layout = design.layout.with_route(Route(link="link-lan", waypoints=(Waypoint(x=600, y=320),)))
    return Project(
        title="Návrh",
        shows="Everything",
        designs=(
            design.evolve(layout=layout),
            two_plus_one(witness=WitnessPlace.DISK).evolve(id="other", label="B"),
            *_current_designs(),
        ),
        recommended="other",
        scenarios=(
            Scenario(
                id="scenario-1",
                name="Patch day",
                design="other",
                movement=Movement(kind=MovementKind.LIVE, vm="vm-01", to="s1"),
                actions=(Action(kind=ActionKind.FAIL, target="link:link-lan", at_ms=1500),),
            ),
            Scenario(
                id="scenario-2",
                name="Volume move",
                design="replica",
                movement=Movement(kind=MovementKind.MOVE_VOLUME, lun="lun-01", to="s1"),
                actions=(Action(kind=ActionKind.FAIL, target="node:p1", at_ms=500, injected=True),),
            ),
            Scenario(
                id="scenario-3",
                name="There and back",
                design="other",
                sequence=(
                    Action(kind=ActionKind.VOTE, target="s1", vote=0),
                    Action(kind=ActionKind.MIGRATE, target="vm-01", to="s1"),
                    Action(kind=ActionKind.FAIL, target="link:link-lan", after_ms=1500),
                    Action(kind=ActionKind.WAIT, wait_ms=60_000),
                ),
            ),
            Scenario(
                id="scenario-4",
                name="Power work",
                from_runbook=ScenarioName.SITE_OUTAGE,
                site="site-s",
                is_in_document=True,
                additions=(
                    Addition(
                        action=Action(kind=ActionKind.FAIL, target="witness"),
                        step=Action(kind=ActionKind.SHUTDOWN, target="site-s"),
                        in_wait_ms=60_000,
                    ),
                ),
            ),
        ),
        registers=(
            RegisterEntry(id="risk-1", kind=RegisterKind.RISK, text="One line carrier"),
            RegisterEntry(
                id="dec-1",
                kind=RegisterKind.DECISION,
                text="B is built",
                date="2012-03-02",
            ),
        ),
        kept_baselines=(
            Baseline(
                id="base-1",
                name="Offer",
                date="2012-02-01",
                designs=(
                    two_plus_one(witness=WitnessPlace.DISK, vms=1).evolve(id="other", label="B"),
                    built(Blueprint(1, 1, vms=1)).evolve(id="gone", label="Gone"),
                ),
            ),
        ),
        also_considered=(
            ConsideredOption(
                product="storage-replica",
                node_counts=(2, 1),
                rejection=Rejection.COST,
                rival="two-plus-two",
                extra_percent=12,
                is_estimated=True,
                fingerprint="0" * 64,
            ),
        ),
        estate=EstateSummary(
            file="export.xlsx",
            source="RVTools",
            made="2012-01-15",
            clusters=(
                ClusterSummary(name="Prod", hosts=1, running=2, powered_off=1, vcpus=6, memory_mib=8192, disk_gib=300),
            ),
            hosts=(HostSummary(name="esx1", cluster="Prod", cores=12, memory_mib=98_304),),
            systems=(Count(name="Linux", count=3),),
            left_out=(LeftOut(reason=LeftOutReason.POWERED_OFF, vms=1, memory_mib=2048),),
        ),
        document=DocumentDetails(
            customer="Obec",
            status=DocumentStatus.FOR_REVIEW,
            revisions=(Revision(version="1.0", date="2012-03-04"),),
            translations=(Translation(text="One disk less", language="cs", said="O disk méně"),),
            decision_asked="Approve the budget.",
            chapters=(ChapterText(chapter="own-1", title="Support", markdown="Call **us**."),),
            outlines=(Outline(profile="hld", order=("own-1", "summary"), omitted=("runbook",)),),
            passages=(_PASSAGE,),
            text_bases=(TextBasis(key="0" * 16, basis="1" * 16),),
            leading_risks=("site", "ransomware"),
            declined_risks=("failed-failover",),
            template=Template(company="Acme", footer="acme.example", accent_colour="#aa3300", paper=Paper.LETTER),
        ),
        prices=PriceList(currency="EUR", years=3).with_price("mediator", Price(once=500.0, yearly=20.0)),
        reliability=TypedReliability(
            parts=(
                TypedFigures(
                    kind=PartKind.ARRAY,
                    element="array-p",
                    mttf_h=(50_000.0, 400_000.0, 4_000_000.0),
                    mttr_h=(2.0, 4.0, 24.0),
                    grade=Grade.VENDOR,
                    source="Contract 17",
                ),
            ),
            assumptions=(TypedAssumption(kind=AssumptionKind.COVERAGE, value=(0.8, 0.9, 0.99)),),
        ),
    )


blueprints: SearchStrategy[Blueprint] = st.builds(
    Blueprint,
    primary=st.integers(1, 3),
    secondary=st.integers(1, 2),
    witness=st.sampled_from(WitnessPlace),
    vms=st.integers(0, 3),
    era=st.sampled_from(Era),
    policy=st.sampled_from(FailoverPolicy),
    network=st.none() | st.sampled_from(NetworkLayout),
)

words: SearchStrategy[str] = st.text(st.characters(codec="utf-8"), min_size=1, max_size=30)
"""Any text that UTF-8 can hold, line ends and control characters included."""


@st.composite
def projects(draw: st.DrawFn) -> Project:
    """Projects with up to three designs, reached by up to eight commands that were not refused."""
    project = Project(
        title=draw(st.text(st.characters(codec="utf-8"), max_size=40)),
        designs=tuple(
            build(blueprint).evolve(id=f"design-{number}", label=draw(words))
            for number, blueprint in enumerate(draw(st.lists(blueprints, max_size=2)))
        ),
    )
    for _ in range(draw(st.integers(0, 8))):
        project = applied_or_same(draw(commands(project)), project)
    return project


def applied_or_same(command: Command, project: Project) -> Project:
    """The project after the command, or the project itself when the command is refused."""
    try:
        return command.apply(project)
    except EditRefused:
        return project


@st.composite
def commands(draw: st.DrawFn, project: Project) -> Command:
    """Any command with arguments that are mostly of this project, now and then of none."""
    of_project = not project.designs or draw(st.sampled_from([False, False, False, True]))
    name = draw(st.sampled_from(PROJECT_COMMANDS if of_project else DESIGN_COMMANDS))
    if name in PROJECT_COMMANDS:
        return draw(_project_commands(project)[name])
    return draw(_design_commands(draw(st.sampled_from(project.designs)))[name])


_coordinates = st.integers(-2000, 2000)
_rects = st.builds(Box, _coordinates, _coordinates, st.integers(0, 900), st.integers(0, 600))
_offsets = st.integers(-64, 64) | st.integers(-64, 64) | st.sampled_from([0, 3_000_000])
_labels = st.sampled_from(["2+1", "1+1", " ", "A", "B"])
_PATHS: list[tuple[str, object]] = [
    ("memory_mib", 4096),
    ("memory_mib", 1),
    ("memory.startup_mib", 2048),
    ("memory.kind", "dynamic"),
    ("nics.0.rate_mbit", 10_000),
    ("nics.9.rate_mbit", 10_000),
    ("site", "site-p"),
    ("site", "site-s"),
    ("site", "site-w"),
    ("site", "nowhere"),
    ("node", "s1"),
    ("r2", None),
    ("r2.size_gib", 50),
    ("writable", "array-s"),
    ("role", "third"),
    ("role", "secondary"),
    ("os", "2016"),
    ("os", "2003"),
    ("luns", []),
    ("name", "P1"),
    ("id", "p9"),
    ("text", "Note"),
    ("rtt_us", 7000),
    ("kind", "cloud"),
    ("votes", 0),
    ("votes", "0"),
    ("", 1),
    ("memory", None),
]
_settings = st.sampled_from(
    [
        ("quorum.mode", "node-majority"),
        ("quorum.core_group_site", "site-s"),
        ("quorum.core_group_site", "site-x"),
        ("timings.vm_boot_ms", 90_000),
        ("timings.vm_boot_ms", -1),
        ("enabler.policy", "restrict"),
        ("name", ""),
        ("nothing", 1),
    ]
)
_details = st.sampled_from(
    [("customer", "Obec"), ("date", "2012-03-04"), ("date", "soon"), ("status", "final"), ("revisions", []), ("x", 1)]
)

PROJECT_COMMANDS = (
    "AddDesign",
    "AddEmptyDesign",
    "SetThirdSite",
    "AddBackup",
    "AddDerivedDesign",
    "AddVariant",
    "UseEverywhere",
    "ConfirmAssumptions",
    "SetFact",
    "SetHostNames",
    "SetWrites",
    "SetTier",
    "AssignTier",
    "OrderTiers",
    "RenameTier",
    "Regenerate",
    "ReplaceProposals",
    "UseServerModel",
    "KeepValues",
    "ImportDesign",
    "UpdateFromInventory",
    "AddSizedVariants",
    "MakeEqual",
    "RecommendDesign",
    "MarkToday",
    "LinkToToday",
    "ReorderDesigns",
    "AddScenario",
    "ReplaceScenario",
    "RemoveScenario",
    "AddRegisterEntry",
    "ReplaceRegisterEntry",
    "RemoveRegisterEntry",
    "SetDocumentDetail",
    "TranslateText",
    "SetChapterText",
    "SetPassage",
    "SetLeadingRisks",
    "ArrangeChapters",
    "LoadTemplate",
    "ExplainRecommendation",
    "SetPartFigures",
    "ResetPartFigures",
    "SetAssumption",
    "ResetAssumption",
    "SetPrices",
    "SetNamedCost",
    "MarkExamplePrices",
    "SetRate",
    "SetPriceList",
    "SetCurrency",
    "SetExchangeRate",
    "SetCostPeriod",
    "KeepBaseline",
    "RemoveBaseline",
    "RestoreDesign",
)
DESIGN_COMMANDS = (
    "AddElement",
    "AddVms",
    "MakeAutomatic",
    "SetDistance",
    "UseUsualServers",
    "RemoveElements",
    "RenameElement",
    "Connect",
    "MoveEnd",
    "AddArrow",
    "SetBoxIcon",
    "SetFrame",
    "MoveFreeEnd",
    "AddToView",
    "DrawShape",
    "MoveOutOfSite",
    "ResizeBox",
    "MoveElements",
    "MoveIntoSite",
    "ResizeSite",
    "ResizeNote",
    "AlignElements",
    "DistributeElements",
    "SetWaypoints",
    "SetLocked",
    "ArrangeDesign",
    "SetProperty",
    "SetProperties",
    "SetClusterSetting",
    "SetVote",
    "MoveVms",
    "BringVolumesToVms",
    "PutOnVolumes",
    "MakeClustered",
    "SwapSites",
    "SetOwnedEquipment",
    "AddOnOtherVersion",
    "AddResource",
    "ReplaceResource",
    "RemoveResource",
    "SetDependencies",
    "AddDependency",
    "RemoveDependency",
    "ChangeStorage",
    "SetNetworkLayout",
    "SetSan",
    "SetReplicationCarrier",
    "SetPeer",
    "AddSwitch",
    "MoveSwitch",
    "ConnectSwitches",
    "AddMediator",
    "AddIconBox",
    "RemovePort",
    "SetSecondCopy",
    "RemoveUnusedVolumes",
    "SetPlatform",
    "LinkSites",
    "WireStorage",
    "DuplicateDesign",
    "RenameDesign",
    "DescribeDesign",
    "RemoveDesign",
    "AddWaiver",
    "RemoveWaiver",
    "Paste",
    "PasteProperties",
    "CopyBeside",
    "CopyElements",
    "ConfigureEnabler",
    "SplitLuns",
    "MarkService",
    "MacroCommand",
)
LAYOUT_COMMANDS = frozenset(
    {
        "MoveElements",
        "ResizeSite",
        "ResizeNote",
        "AlignElements",
        "DistributeElements",
        "SetWaypoints",
        "SetLocked",
        "ArrangeDesign",
    }
)
"""Commands that may change where things stand, and nothing of what they mean."""


_IMPORTED = (built(Blueprint(2, 1)), built(Blueprint(1, 2, vms=2)))


def _sized_import() -> ImportDesign:
    """An import whose variant states the default target's figures, as a sized one does."""
    design, target = _IMPORTED[0], Target()
    for fact, value in zip(
        SIZING, (target.growth_percent, target.vcpus_per_core, target.headroom_percent), strict=True
    ):
        design = fact.write(design, {"": value})
    return ImportDesign(design, "CSV", ())


@st.composite
def _inventory_updates(draw: st.DrawFn, project: Project) -> UpdateFromInventory:
    """An update from a list of up to three VMs, which the project may have already."""
    assume(why_not_updatable(project) is None)
    names = draw(st.lists(st.sampled_from(["VM-01", "VM-02", "erp"]), min_size=1, unique=True))
    rows = "".join(f"{name},2,4,80\n" for name in names)
    _, reading = read(Contents("vms.csv", f"Name,vCPU,Memory GB,Disk GB\n{rows}".encode()))
    return UpdateFromInventory(plan_update(project, reading, ImportAnswers()), (ENGLISH,))


@st.composite
def _equipment_copies(draw: st.DrawFn, project: Project) -> EquipmentCopy:
    assume(project.designs)
    source, target = draw(st.sampled_from(project.designs)), draw(st.sampled_from(project.designs))
    slots = [(choice, slot) for choice in EQUIPMENT_CHOICES for slot in choice.read(source)]
    assume(slots)
    return EquipmentCopy(*draw(st.sampled_from(slots)), source.id, target.id)


def _project_commands(project: Project) -> dict[str, SearchStrategy[Command]]:
    updates = _inventory_updates(project)
    designs = _mostly([design.id for design in project.designs])
    scenarios = [scenario.id for scenario in project.scenarios]
    entries = [entry.id for entry in project.registers]
    movements = st.none() | st.just(Movement(kind=MovementKind.DRAIN, node="p1"))
    return {
        "AddDesign": st.builds(AddDesign, blueprints, _labels | st.just("")),
        "AddBackup": st.builds(AddBackup, designs, st.sampled_from([None, "site-p", "site-s"])),
        "SetThirdSite": st.builds(SetThirdSite, st.booleans()),
        "AddEmptyDesign": st.builds(AddEmptyDesign, _labels | st.just("")),
        "AddDerivedDesign": st.builds(AddDerivedDesign, blueprints.map(build), _labels),
        "AddVariant": st.builds(
            AddVariant,
            designs,
            st.integers(0, 3),
            st.integers(1, 2),
            st.none() | st.sampled_from(WitnessPlace),
            _labels | st.just(""),
            st.booleans().map(lambda replicates: "hyper-v-replica" if replicates else ""),
        ),
        "UseEverywhere": st.builds(UseEverywhere, designs, st.sampled_from(("vms", "distance", "host-name"))),
        "ConfirmAssumptions": st.builds(ConfirmAssumptions, designs, st.just(("site-loss", "busy-vm-migration"))),
        "SetFact": st.builds(SetFact, designs, st.sampled_from(("growth", "distance", "rto")), st.integers(-1, 2000)),
        "SetHostNames": st.builds(SetHostNames, designs, st.sampled_from(SiteRole), words),
        "SetWrites": st.builds(SetWrites, designs, st.none() | st.floats(0, 500), st.booleans()),
        "SetTier": st.builds(SetTier, designs, st.sampled_from((ERP, TEST))),
        "AssignTier": st.builds(
            AssignTier, designs, st.sampled_from(("*", "*1")), st.sampled_from(("ERP", "Test", ""))
        ),
        "OrderTiers": st.builds(OrderTiers, designs, st.sampled_from((("",), ("Test", "", "ERP")))),
        "RenameTier": st.builds(RenameTier, st.just("ERP"), words),
        "SetPriceList": st.builds(SetPriceList, st.sampled_from((None, SMALL_LIST))),
        "SetPassage": st.builds(SetPassage, st.just("summary/need"), st.just("en"), st.sampled_from((None, _PASSAGE))),
        "SetLeadingRisks": st.builds(SetLeadingRisks, st.sampled_from((None, (), ("site", "ransomware")))),
        "UseServerModel": st.builds(UseServerModel, designs, st.just("p1"), st.sampled_from(ServerScope)),
        "Regenerate": st.builds(Regenerate, st.tuples(designs)),
        "ReplaceProposals": st.builds(
            ReplaceProposals, st.just(()), st.tuples(st.tuples(designs, blueprints.map(_as_proposal)))
        ),
        "KeepValues": st.builds(KeepValues, st.tuples(designs)),
        "ImportDesign": st.builds(
            ImportDesign, st.sampled_from(_IMPORTED), words, st.lists(words, max_size=2).map(tuple)
        ),
        "UpdateFromInventory": updates,
        "AddSizedVariants": st.builds(AddSizedVariants, designs, updates, st.builds(_sized_import), st.just(Target())),
        "MakeEqual": st.builds(MakeEqual, st.tuples(_equipment_copies(project))),
        "MarkToday": st.builds(MarkToday, st.none() | designs),
        "LinkToToday": st.builds(LinkToToday, designs, st.booleans()),
        "RecommendDesign": st.builds(RecommendDesign, st.none() | designs),
        "ReorderDesigns": st.builds(
            ReorderDesigns, st.permutations([design.id for design in project.designs]).map(tuple) | st.just(("a",))
        ),
        "AddScenario": st.builds(AddScenario, words, st.none() | designs, movements),
        "ReplaceScenario": st.builds(
            ReplaceScenario,
            st.builds(Scenario, id=_mostly(scenarios), name=st.just("Night"), design=st.none()),
        ),
        "RemoveScenario": st.builds(RemoveScenario, _mostly(scenarios)),
        "AddRegisterEntry": st.builds(AddRegisterEntry, st.sampled_from(RegisterKind), words),
        "ReplaceRegisterEntry": st.builds(
            ReplaceRegisterEntry,
            st.builds(
                RegisterEntry,
                id=_mostly(entries),
                kind=st.sampled_from(RegisterKind),
                text=st.just("Otherwise"),
            ),
        ),
        "RemoveRegisterEntry": st.builds(RemoveRegisterEntry, _mostly(entries)),
        "SetDocumentDetail": _details.map(lambda pair: SetDocumentDetail(*pair)),
        "SetChapterText": st.builds(SetChapterText, st.sampled_from(["summary", "own-1", "No key"]), words),
        "LoadTemplate": st.just(LoadTemplate(CompanyTemplate(chapters=(ChapterText(chapter="own-1", title="Terms"),)))),
        "ArrangeChapters": st.builds(
            ArrangeChapters,
            st.lists(st.just(ChapterText(chapter="own-1")), max_size=2).map(tuple),
            st.lists(st.just(Outline(profile="hld", omitted=("summary",))), max_size=2).map(tuple),
        ),
        "ExplainRecommendation": st.builds(ExplainRecommendation, words),
        "TranslateText": st.builds(
            TranslateText, words, st.sampled_from(["cs", "en", ""]), st.sampled_from(["Jinak", " ", ""])
        ),
        "SetPartFigures": st.builds(
            SetPartFigures,
            st.builds(
                TypedFigures,
                kind=st.sampled_from(PartKind),
                element=st.sampled_from([None, "p1", "array-s", "nobody"]),
                mttf_h=st.just((1000.0, 2000.0, 4000.0)),
                mttr_h=st.just((1.0, 2.0, 4.0)),
            ),
        ),
        "ResetPartFigures": st.builds(
            ResetPartFigures, st.sampled_from(PartKind), st.sampled_from([None, "p1", "array-s"])
        ),
        "SetAssumption": st.builds(
            SetAssumption,
            st.builds(TypedAssumption, kind=st.sampled_from(AssumptionKind), value=st.just((0.1, 0.5, 0.9))),
        ),
        "ResetAssumption": st.builds(ResetAssumption, st.sampled_from(AssumptionKind)),
        "MarkExamplePrices": st.builds(MarkExamplePrices, st.booleans()),
        "SetNamedCost": st.builds(
            SetNamedCost, designs | st.just(""), st.integers(0, 1), st.sampled_from([NamedCost(name="Training"), None])
        ),
        "SetPrices": st.builds(
            SetPrices,
            st.tuples(
                st.builds(
                    PriceChange,
                    st.sampled_from(["mediator", ""]),
                    st.sampled_from([Price(), Price(once=10.0, yearly=2.0)]),
                )
            ),
        ),
        "SetRate": st.builds(SetRate, st.sampled_from(Rate), st.sampled_from([None, 0.0, 12.5, 900.0])),
        "SetExchangeRate": st.builds(SetExchangeRate, st.sampled_from([None, 1.1, 25.0])),
        "SetCurrency": st.builds(SetCurrency, words),
        "SetCostPeriod": st.builds(SetCostPeriod, st.integers(0, 51)),
        "KeepBaseline": st.builds(KeepBaseline, words, st.sampled_from(["", "2026-01-31", "soon"])),
        "RemoveBaseline": st.builds(RemoveBaseline, _mostly([baseline.id for baseline in project.kept_baselines])),
        "RestoreDesign": st.builds(
            RestoreDesign,
            _mostly([baseline.id for baseline in project.kept_baselines]),
            _mostly([design.id for baseline in project.kept_baselines for design in baseline.designs]),
        ),
    }


def _design_commands(design: Design) -> dict[str, SearchStrategy[Command]]:
    this = st.just(design.id)
    known = _mostly(design.by_id)
    standing = _mostly([element.id for element in design.elements() if has_place(element)])
    several = st.lists(known, max_size=4).map(tuple)
    group = st.lists(standing, unique=True, min_size=1, max_size=9).map(tuple)
    sites, notes, vms, nodes = (_ids_of(design, name) for name in ("sites", "notes", "vms", "nodes"))
    links = _mostly([link.id for link in design.links()])
    mirrors = _mostly([link.id for link in design.replication_links])
    switches = _mostly([switch.id for switch in design.switches])
    movable = st.lists(nodes, min_size=1, max_size=2).map(tuple)
    points = st.lists(st.tuples(_coordinates, _coordinates), max_size=3).map(tuple)
    values = st.lists(st.tuples(known, st.sampled_from(ValueKind)), max_size=3).map(tuple)
    equipment = st.builds(Equipment, kind=st.sampled_from(EquipmentKind), site=st.none() | st.sampled_from(SiteRole))
    rules = st.sampled_from(["QU01", "ST01"])
    subjects = st.lists(known, max_size=2, unique=True).map(tuple)
    simple: dict[str, SearchStrategy[Command]] = {
        "AddElement": st.builds(
            AddElement,
            this,
            st.sampled_from(ElementKind),
            st.none() | _coordinates,
            st.none() | _coordinates,
            st.none() | known,
            st.just("") | words,
            st.none() | st.sampled_from(SiteRole),
            st.sampled_from(WitnessKind),
        ),
        "AddVms": st.builds(
            AddVms, this, st.lists(st.tuples(st.just("") | words, nodes), min_size=1, max_size=3).map(tuple)
        ),
        "RemoveElements": st.builds(RemoveElements, this, several),
        "RenameElement": st.builds(RenameElement, this, known, words),
        "Connect": _joinable(design).map(lambda ends: Connect(design.id, *ends))
        | st.builds(Connect, this, known, known),
        "AddArrow": st.builds(AddArrow, this, known, known | st.none()),
        "MoveFreeEnd": st.builds(
            MoveFreeEnd, this, _ids_of(design, "arrows"), st.builds(Waypoint, x=_coordinates, y=_coordinates)
        ),
        "SetBoxIcon": st.builds(SetBoxIcon, this, _ids_of(design, "boxes"), st.sampled_from(BoxIcon)),
        "SetFrame": st.builds(SetFrame, this, st.tuples(_ids_of(design, "boxes")), st.booleans()),
        "DrawShape": st.builds(draw_box, st.just(design), _rects)
        | st.builds(DrawShape, this, st.sampled_from(sorted(ANNOTATION_KINDS)), _rects, st.sampled_from(View)),
        "AddToView": st.builds(
            AddToView,
            this,
            st.sampled_from(sorted(ANNOTATION_KINDS)),
            st.sampled_from((View.NETWORK, View.STORAGE)),
            _coordinates,
            _coordinates,
        ),
        "ResizeBox": st.builds(
            ResizeBox, this, _ids_of(design, "boxes"), _coordinates, _coordinates, _coordinates, _coordinates
        ),
        "MoveOutOfSite": st.builds(
            MoveOutOfSite, this, st.tuples(_ids_of(design, "boxes")), st.integers(-900, 900), st.just(0)
        ),
        "MoveEnd": st.builds(MoveEnd, this, links, known, known),
        "MoveElements": st.builds(MoveElements, this, group, _offsets, _offsets),
        "MoveIntoSite": st.builds(MoveIntoSite, this, movable, sites, _offsets, _offsets),
        "ResizeSite": st.builds(ResizeSite, this, sites, _coordinates, _coordinates, _coordinates, _coordinates),
        "ResizeNote": st.builds(ResizeNote, this, notes, _coordinates, _coordinates, _coordinates, _coordinates),
        "AlignElements": st.builds(AlignElements, this, group, st.sampled_from(Edge)),
        "DistributeElements": st.builds(DistributeElements, this, group, st.sampled_from(LayoutAxis)),
        "SetWaypoints": st.builds(SetWaypoints, this, links, points),
        "SetLocked": st.builds(SetLocked, this, several, st.booleans()),
        "ArrangeDesign": st.builds(ArrangeDesign, this),
        "SetProperty": _settable(design),
        "SetProperties": st.builds(SetProperties, this, st.lists(_plain_changes(design), max_size=3).map(tuple)),
        "SetClusterSetting": _settings.map(lambda pair: SetClusterSetting(design.id, *pair)),
        "MakeAutomatic": st.builds(MakeAutomatic, this, values),
        "UseUsualServers": st.builds(UseUsualServers, this),
        "SetDistance": st.builds(SetDistance, this, st.integers(-1, 500)),
        "SetVote": st.builds(SetVote, this, nodes, st.integers(0, 2)),
        "MoveVms": st.builds(MoveVms, this, st.lists(vms, min_size=1, max_size=3, unique=True).map(tuple), nodes),
        "BringVolumesToVms": st.builds(BringVolumesToVms, this, st.tuples(vms)),
        "PutOnVolumes": st.builds(PutOnVolumes, this, st.tuples(vms)),
        "MakeClustered": st.builds(MakeClustered, this, st.tuples(vms)),
        "SwapSites": st.just(SwapSites(design.id)),
        "SetOwnedEquipment": st.builds(SetOwnedEquipment, this, st.lists(equipment, max_size=3).map(tuple)),
        "AddOnOtherVersion": st.builds(AddOnOtherVersion, this, st.sampled_from(Era), words),
        "SetNetworkLayout": st.builds(SetNetworkLayout, this, st.none() | st.sampled_from(NetworkLayout)),
        "SetSan": st.builds(SetSan, this, st.sampled_from(SanProtocol)),
        "SetReplicationCarrier": st.builds(SetReplicationCarrier, this, mirrors, st.booleans()),
        "AddSwitch": st.builds(AddSwitch, this, _ids_of(design, "sites")),
        "MoveSwitch": st.builds(MoveSwitch, this, switches, st.integers(0, 3)),
        "ConnectSwitches": st.builds(ConnectSwitches, this, switches, switches),
        "AddMediator": st.builds(AddMediator, this),
        "AddIconBox": st.builds(
            AddIconBox, this, st.just(AddElement(design.id, ElementKind.BOX)), st.sampled_from(BoxIcon)
        ),
        "SetPeer": st.builds(SetPeer, this, switches, st.none() | switches),
        "SetSecondCopy": st.builds(SetSecondCopy, this, st.tuples(_ids_of(design, "luns")), st.booleans()),
        "RemoveUnusedVolumes": st.builds(RemoveUnusedVolumes, this, st.tuples(_ids_of(design, "luns"))),
        "RemovePort": st.builds(RemovePort, this, nodes, st.sampled_from(["NIC1", "NIC2", "NIC3"])),
        "ChangeStorage": st.builds(
            ChangeStorage, this, st.builds(StorageChoice, st.sampled_from(CHOICES), st.integers(0, 2))
        ),
        "SetPlatform": st.builds(
            SetPlatform,
            this,
            st.builds(Platform, era=st.sampled_from(Era), storage=st.sampled_from([product.id for product in CHOICES])),
        ),
        "ConfigureEnabler": st.builds(ConfigureEnabler, this),
        "SplitLuns": st.builds(SplitLuns, this, st.tuples(_ids_of(design, "luns"))),
        "MarkService": st.builds(
            MarkService, this, words, st.none() | st.sampled_from(ServiceKind), st.lists(vms, max_size=3).map(tuple)
        ),
        "LinkSites": st.builds(LinkSites, this),
        "WireStorage": st.builds(WireStorage, this),
        "DuplicateDesign": st.builds(DuplicateDesign, this, _labels | st.just("")),
        "RenameDesign": st.builds(RenameDesign, this, _labels),
        "DescribeDesign": st.builds(DescribeDesign, this, words),
        "RemoveDesign": st.builds(RemoveDesign, this),
        "AddWaiver": st.builds(
            AddWaiver, this, st.builds(Waiver, rule=rules, subjects=subjects, reason=st.just("Agreed"))
        ),
        "RemoveWaiver": st.builds(RemoveWaiver, this, rules, subjects),
        "PasteProperties": st.builds(
            PasteProperties,
            this,
            several,
            several.map(lambda ids: copy(design, [element_id for element_id in ids if element_id in design.by_id])),
        ),
        "CopyBeside": st.builds(CopyBeside, this, known, _coordinates, _coordinates),
        "CopyElements": st.builds(CopyElements, this, group, _coordinates, _coordinates, st.none() | known),
        "Paste": st.builds(
            Paste,
            this,
            several.map(lambda ids: copy(design, [element_id for element_id in ids if element_id in design.by_id])),
            _offsets,
            st.just(32),
            st.none() | known,
        ),
    }
    pair = st.tuples(simple["MoveElements"], simple["SetProperty"])
    return simple | _resource_commands(design) | {"MacroCommand": st.builds(MacroCommand, pair, st.just(msg("Both")))}


def _resource_commands(design: Design) -> dict[str, SearchStrategy[Command]]:
    this, groups = st.just(design.id), _ids_of(design, "groups")
    further = _mostly(["resource-1", "resource-2"])
    members = st.sampled_from(["vm", "disk", "enabler", "resource-1", "resource-2", "nobody-9"])
    clause = st.lists(members, max_size=2).map(tuple)
    clauses = st.lists(clause, max_size=2).map(tuple)
    named = st.builds(
        FurtherResource, id=further, name=st.sampled_from(["Share", "VM"]), kind=st.just(FurtherKind.IP_ADDRESS)
    )
    return {
        "AddResource": st.builds(AddResource, this, groups, st.sampled_from(FurtherKind), words | st.just(" ")),
        "ReplaceResource": st.builds(ReplaceResource, this, groups, named),
        "RemoveResource": st.builds(RemoveResource, this, groups, further),
        "SetDependencies": st.builds(SetDependencies, this, groups, members, clauses),
        "AddDependency": st.builds(AddDependency, this, groups, members, members, clause),
        "RemoveDependency": st.builds(RemoveDependency, this, groups, members, clause, clause),
    }


def _ids_of(design: Design, collection: str) -> SearchStrategy[str]:
    return _mostly([element.id for element in getattr(design, collection)])


def _mostly(ids: Iterable[str]) -> SearchStrategy[str]:
    """One of the ids, now and then one that nothing has."""
    return st.sampled_from([*(list(ids) * 9), "nobody-9"])


def _joinable(design: Design) -> SearchStrategy[tuple[str, str]]:
    """Two ends that may be joined, where there are such."""
    ends = [element.id for element in design.elements() if can_start_link(element)]
    pairs = [(a, b) for a in ends for b in ends if refusal(design, a, b) is None]
    return st.sampled_from(pairs or [("nobody-9", "nobody-9")])


def _plain_changes(design: Design) -> SearchStrategy[tuple[str, str, object]]:
    """Facts from which nothing else follows, with values that fit or do not."""
    plain = [("rtt_us", 7000), ("rate_mbit", 0), ("votes", 0), ("memory.startup_mib", 2048), ("text", "Note")]
    known = [
        (element.id, path, value)
        for element in design.elements()
        for path, value in plain
        if path.partition(".")[0] in type(element).model_fields
    ]
    return st.sampled_from([*known, ("nobody-9", "votes", 1)])


def _settable(design: Design) -> SearchStrategy[SetProperty]:
    """An element with a field that its kind has, and a value that fits or does not."""
    choices = [
        SetProperty(design.id, element.id, path, value)
        for element in design.elements()
        for path, value in _PATHS
        if path.partition(".")[0] in type(element).model_fields or path == "memory_mib"
    ]
    return st.sampled_from(choices or [SetProperty(design.id, "nobody-9", "name", "A")])
