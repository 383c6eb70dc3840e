"""Projects whose documents together have nearly every passage, each assembled once with all its chapters."""

from collections.abc import Callable
from copy import replace
from functools import cache, partial

from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import SetProperty
from designer.editing.requirements.commands import SetFact
from designer.importing.collector_file import CollectedCluster, read_collected
from designer.importing.parsing.contents import Contents
from designer.model.array import ReplicationTechnology
from designer.model.link import SanProtocol
from designer.model.project import Project
from designer.model.project_data.estate import ClusterSummary, Count, EstateSummary, LeftOut, LeftOutReason
from designer.model.project_data.register import DocumentDetails, DocumentStatus, RegisterEntry, RegisterKind
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.generate import generate
from designer.planning.reshape import Shape, with_quorum
from designer.report.assemble import AssembledDocument, assemble_chapters
from designer.report.chapter import Chapter, chapters_of
from designer.report.document import DocumentWriter
from designer.report.evidence import Evidence, evidence_for
from designer.report.profile import Profile
from designer.report.subject import DocumentSubject, find_subject
from designer.report.versions.issuing import issue_command
from designer.report.wording.states import PassageState
from tests.support.added_roles import project_with_roles
from tests.support.blueprints import built
from tests.support.client_facts import edited
from tests.support.designs import changed_all, with_settings
from tests.support.estates import PRODUCTS, estate, three_architectures
from tests.support.open_questions import variant_on
from tests.support.pool_designs import on_site_pools
from tests.support.product_designs import with_two_kinds
from tests.support.restores import with_policy
from tests.support.shipped import sample_project
from tests.support.tiers import ERP, TEST, tiered
from tests.support.unstretched import replicated

ARCHITECTURES = ("stretched", "replica", "single")
_IMPORTED = EstateSummary(
    source="RVTools",
    clusters=(ClusterSummary(name="Production", hosts=3, running=6, powered_off=1),),
    systems=(Count(name="Windows Server 2019", count=6),),
    left_out=(LeftOut(reason=LeftOutReason.POWERED_OFF, vms=1),),
)
_COLLECTED = b'{"Format": "geocluster/inventory/2", "Cluster": [{"Name": "HVCLUSTER", "CrossSiteThreshold": 7}]}'


def on_product(product: str, nodes: tuple[int, int] | None = None, **options) -> Project:
    """One variant of four VMs, without tiers, backup, an import or an issued version."""
    usual_nodes = (2, 0) if product.startswith("none") else (2, 2)
    return Project(designs=(estate(product, nodes or usual_nodes, 4, **options),))


def second_offer(recommended: str) -> Project:
    """All architectures with tiers, backup, an import and registers; changed since a version was issued."""
    project = three_architectures(vms=6)
    designs = (with_policy(tiered(design, (ERP, slice(2)), (TEST, slice(5, 6)))) for design in project.designs)
    registers = [RegisterEntry(id=f"{kind}-01", kind=kind, text=f"A {kind} of the client.") for kind in RegisterKind]
    project = project.evolve(
        designs=tuple(map(generate, designs)), recommended=recommended, estate=_IMPORTED, registers=tuple(registers)
    )
    project = issue_command(find_subject(project, with_comparison=False), "0.9", "2026-01-24", ()).apply(project)
    project = edited(project, RemoveElements(recommended, ("vm-04",)))
    project = issue_command(find_subject(project, with_comparison=False), "1.0", "2026-01-31", ()).apply(project)
    return edited(project, SetFact(recommended, "growth", 30), SetFact(recommended, "domain", "corp.example"))


def _ranked() -> Project:
    """No variant is chosen, so the ranking gives the steps to the others."""
    return sample_project("three-variants").evolve(recommended=None)


def _faulty() -> Project:
    """A final document about a design without links between its sites, the second of which is too small."""
    design = estate("storage-replica", (2, 2), 4).evolve(network_links=(), replication_links=())
    project = Project(designs=(design,), document=DocumentDetails(status=DocumentStatus.FINAL))
    for node_id in ("s1", "s2"):
        project = SetProperty(design.id, node_id, "memory_mib", 16 * 1024).apply(project)
    return project


def _pool_or_arrays() -> Project:
    """Two kinds of storage with an indicative budget, and more VMs than the high-level design lists."""
    designs = (variant_on("s2d-campus"), variant_on("storage-replica"))
    return Project(designs=designs, recommended="s2d-campus", document=DocumentDetails(indicative_budget=True))


def _unconfirmed_support() -> Project:
    """The chosen variant awaits its vendor, and there are more variants than a slide compares."""
    products = ("s2d-stretch", "storage-replica", "activecluster", "powerstore-metro", "active-active")
    return Project(designs=tuple(variant_on(product, vms=4) for product in products), recommended=products[0])


def _cheaper_with_support() -> Project:
    """S2D stretch would win with its vendor's support, and the winner has a runner-up."""
    products = ("s2d-stretch", "storage-replica", "powerstore-metro")
    return Project(designs=tuple(variant_on(product, vms=4) for product in products))


def _cheap_step_up() -> Project:
    """The client accepts a manual failover, but a witness would make it automatic."""
    plain = with_settings(built(Blueprint(2, 1, vms=4)), "quorum", automatic_failover_wanted=False)
    witnessed = with_quorum(plain, Shape(2, 1, WitnessPlace.THIRD, silent_primary=1))
    return Project(designs=(plain, witnessed.evolve(id="witnessed", label="2+1 with a witness")))


def _slow_routes() -> Project:
    """The routes carry the steady traffic, but are slower than live migration needs."""
    return Project(designs=(changed_all(estate("storage-replica", (2, 2), 4), "network_links", rate_mbit=500),))


def _two_products() -> Project:
    design = estate("activecluster", (2, 2), 4, spread=True)
    return Project(designs=(with_two_kinds(design, ReplicationTechnology.POWERSTORE_METRO),))


def _many_variants() -> Project:
    """More variants than one table compares."""
    products = ("activecluster", "storage-replica", "s2d-stretch", "hyper-v-replica")
    shapes = [(product, nodes) for product in products for nodes in (2, 3)]
    designs = (estate(product, (nodes, nodes), 4).evolve(id=f"{product}-{nodes}") for product, nodes in shapes)
    return Project(designs=tuple(design.evolve(label=design.id) for design in designs))


GUARDED: dict[str, Callable[[], Project]] = {
    **{f"second-offer-{name}": partial(second_offer, name) for name in ARCHITECTURES},
    "ranked": _ranked,
    "cheap-step-up": _cheap_step_up,
    "faulty": _faulty,
    "slow-routes": _slow_routes,
    "article": partial(sample_project, "article"),
    "differing-requirements": partial(sample_project, "small-survivor"),
    "roles": project_with_roles,
    "iscsi": partial(on_product, "powerstore-metro", san=SanProtocol.ISCSI),
    "pool-or-arrays": _pool_or_arrays,
    "unconfirmed-support": _unconfirmed_support,
    "cheaper-with-support": _cheaper_with_support,
    "pool-at-one-site": lambda: Project(designs=(on_site_pools(3),)),
    "single-hosts": lambda: Project(designs=(replicated(1, 1, vms=2),)),
}
"""The projects of the golden list of names. They are small, since every run of CI assembles them."""

PROJECTS: dict[str, Callable[[], Project]] = {
    **{product: partial(on_product, product) for product in PRODUCTS},
    **GUARDED,
    "two-products": _two_products,
    "many-variants": _many_variants,
    "pools-of-two-clusters": lambda: Project(designs=(on_site_pools(3, 2),)),
    **{name: partial(sample_project, name) for name in ("active-active", "stretch-or-replicate", "quorum")},
}


@cache
def project_named(case: str) -> Project:
    return PROJECTS[case]()


def subject_of(project: Project) -> DocumentSubject:
    return find_subject(project, with_comparison=len(project.designs) > 1)


def writer_for(project: Project, profile: Profile) -> DocumentWriter:
    """A writer that also prints the profile's optional chapters."""
    return DocumentWriter(subject_of(project), ENGLISH, reproducible=True, also=chapters_of(profile))


@cache
def assembled(case: str, profile: Profile, chapters: tuple[Chapter, ...] = ()) -> AssembledDocument:
    """Without ``chapters``, it has all of the profile's, the optional ones too."""
    evidence = evidence_of(case)
    printed = [chapter.value for chapter in chapters or chapters_of(profile)]
    return assemble_chapters(evidence, profile, "", printed, generated={})


@cache
def evidence_of(case: str) -> Evidence:
    """The second offers come with a collector's output, for the as-built document."""
    evidence = evidence_for(_subject(case), ENGLISH, BundledRuler(), today="")
    return replace(evidence, collected=_collected()) if case.startswith("second-offer") else evidence


@cache
def slide_passages(case: str) -> tuple[PassageState, ...]:
    return DocumentWriter(_subject(case), ENGLISH, reproducible=True).slide_passages()


@cache
def _subject(case: str) -> DocumentSubject:
    return subject_of(project_named(case))


def _collected() -> CollectedCluster:
    return read_collected(Contents("hyper-v.json", _COLLECTED))
