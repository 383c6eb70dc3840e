"""The samples on Windows Server 2025, with the Czech of their own texts."""

from copy import replace

from designer.assets.samples import sample
from designer.costs.materials import holds_only_survivors
from designer.costs.parts import parts_of
from designer.editing.commands.elements import RenameElement
from designer.editing.commands.placement import ResizeSite
from designer.editing.commands.properties import MoveVms, SetClusterSetting, SetProperty
from designer.editing.commands.second_copy import SetSecondCopy
from designer.editing.commands.today import MarkToday
from designer.editing.commands.variants import DuplicateDesign
from designer.editing.requirements.table import ACCEPTED_STORAGE, BACKUP, GROWTH
from designer.model.backup import BackupPolicy
from designer.model.defaults.names import ENGLISH_NAMES
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import SanProtocol
from designer.model.note import Waiver
from designer.model.policy import Targets
from designer.model.prices import NamedCost, Price, PriceList
from designer.model.project import Project
from designer.model.project_data.register import (
    DocumentDetails,
    DocumentStatus,
    RegisterEntry,
    RegisterKind,
    Translation,
)
from designer.model.requirements import USUAL_GROWTH_PERCENT, AcceptedStorage, Tier, TierTargets
from designer.model.scenario import Action, ActionKind, Scenario
from designer.model.storage.catalogue import (
    ACTIVECLUSTER,
    HYPER_V_REPLICA,
    NO_REPLICATION,
    S2D_CAMPUS,
    STORAGE_REPLICA,
)
from designer.model.switch import NetworkLayout
from designer.model.workload import VmMemory
from designer.planning.advice import advised
from designer.planning.arithmetic.hardware import node_sizes
from designer.planning.arithmetic.vm_mix import GENERAL
from designer.planning.auto_layout import arrange
from designer.planning.blueprint import LAN, PRIMARY, REPLICATION, SECONDARY, THIRD, Blueprint, WitnessPlace
from designer.planning.generate import generate
from designer.planning.labels import distinguished
from designer.planning.network.layouts import layout_for, suitable_layout, with_network
from designer.planning.storage_choice import MediatorPlace, StorageChoice, usual_choice
from tests.support.blueprints import built
from tests.support.sample_translations import SINGLE_SERVER
from tests.support.tiers import STANDARD, TEST, tiered
from tests.support.today import edited

_Text = tuple[str, str]
"""A text in English and in Czech."""

_AUTHOR = ("Infrastructure architecture", "Architektura infrastruktury")
_LINKS_CUT = ("All links between the sites cut", "Přerušení všech linek mezi lokalitami")
_BOTH_ROUTES = f"link:{LAN}+link:{LAN}-b"
_MIRRORED = ("Every write is mirrored synchronously.", "Každý zápis se synchronně zrcadlí.")
_NO_DATA_LOST = Targets(data_loss_s=0, recovery_s=900, availability_percent=99.99)


def with_stated_growth(design: Design, percent: int = USUAL_GROWTH_PERCENT) -> Design:
    requirements = design.cluster.requirements.evolve(workload_growth_percent=percent, confirmed=(GROWTH.id,))
    return design.evolve(cluster=design.cluster.evolve(requirements=requirements))


class _Sample:
    """Collects the parts of a project and the translations of their texts."""

    def __init__(self, name: str, title_cs: str) -> None:
        self._about = sample(name)
        self._czech = {str(self._about.title): title_cs, "must": "nutné", "open": "otevřené", "accepted": "přijato"}
        self._designs: list[Design] = []
        self._scenarios: list[Scenario] = []
        self._entries: list[RegisterEntry] = []

    def text(self, text: _Text) -> str:
        self._czech[text[0]] = text[1]
        return text[0]

    def design(
        self,
        blueprint: Blueprint,
        description: _Text,
        targets: Targets = _NO_DATA_LOST,
        waivers: tuple[Waiver, ...] = (),
    ) -> None:
        design = built(advised(replace(blueprint, era=Era.W2025, spread=True, mix=GENERAL)))
        is_replicated_by_nodes = blueprint.storage.product is STORAGE_REPLICA
        layout = NetworkLayout.SEPARATE_STORAGE if is_replicated_by_nodes else suitable_layout(design)
        design = generate(with_stated_growth(with_network(design, layout)))
        cluster = design.cluster.evolve(targets=targets, name_services_outside=True)
        self.add(design.evolve(cluster=cluster, waivers=waivers), description)

    def add(self, design: Design, description: _Text) -> None:
        self._designs.append(design.evolve(description=self.text(description)))

    def waiver(self, rule: str, reason: _Text) -> Waiver:
        return Waiver(rule=rule, reason=self.text(reason), owner=self.text(_AUTHOR))

    def failure(self, scenario_id: str, name: _Text, *targets: str) -> None:
        """Add a scenario in which the targets fail ten minutes apart."""
        actions = tuple(
            Action(kind=ActionKind.FAIL, target=target, at_ms=turn * 600_000) for turn, target in enumerate(targets)
        )
        self._scenarios.append(Scenario(id=scenario_id, name=self.text(name), actions=actions))

    def scenario(self, scenario_id: str, name: _Text, **fields: object) -> None:
        self._scenarios.append(Scenario(id=scenario_id, name=self.text(name), **fields))

    def entry(self, entry_id: str, kind: RegisterKind, text: _Text, reason: _Text, **fields: str) -> None:
        self._entries.append(
            RegisterEntry(id=entry_id, kind=kind, text=self.text(text), reason=self.text(reason), **fields)
        )

    def risk(self, entry_id: str, text: _Text, mitigation: _Text) -> None:
        fields = {"text": self.text(text), "mitigation": self.text(mitigation), "status": "open"}
        self._entries.append(RegisterEntry(id=entry_id, kind=RegisterKind.RISK, **fields))

    def requirements(self, site_loss: _Text, tests: str = "") -> None:
        if tests:
            self.text((tests, tests))
        self.entry(
            "req-01",
            RegisterKind.REQUIREMENT,
            site_loss,
            (
                "The servers on either side have the memory for all VMs, and the witness keeps quorum.",
                "Servery na každé straně mají paměť pro všechny VM a witness udrží quorum.",
            ),
            priority="must",
            verified_by=tests,
        )
        self.entry(
            "req-02",
            RegisterKind.REQUIREMENT,
            (
                "No single failure loses an acknowledged write (RPO 0).",
                "Žádná jednotlivá porucha nezpůsobí ztrátu potvrzeného zápisu (RPO 0).",
            ),
            _MIRRORED,
            priority="must",
            verified_by=tests,
        )
        self.entry(
            "asm-01",
            RegisterKind.ASSUMPTION,
            (
                "60 % of the VMs are small, 30 % medium and 10 % large.",
                "60 % VM je malých, 30 % středních a 10 % velkých.",
            ),
            ("To be replaced by an inventory.", "Bude nahrazeno inventářem."),
            status="open",
        )

    def project(self, recommended: str, decision: _Text, reason: _Text, summary: _Text | None = None) -> Project:
        self.entry("dec-01", RegisterKind.DECISION, decision, reason, status="accepted")
        document = DocumentDetails(
            customer=self.text(("Example customer", "Vzorový zákazník")),
            author=self.text(_AUTHOR),
            version="1.0",
            status=DocumentStatus.FOR_REVIEW,
            summary=self.text(summary) if summary else "",
        )
        said = (Translation(text=text, language="cs", said=czech) for text, czech in self._czech.items())
        return Project(
            title=str(self._about.title),
            shows=str(self._about.shows),
            designs=tuple(sorted(self._designs, key=lambda design: design.id != recommended)),
            recommended=recommended,
            scenarios=tuple(self._scenarios),
            registers=tuple(self._entries),
            document=document.with_translations(said),
        )


_SITE_REQUIREMENT = (
    "All VMs restart automatically within 15 minutes of the loss of either site.",
    "Po ztrátě kterékoli lokality se všechny VM automaticky restartují do 15 minut.",
)


_NAMED_VMS: tuple[tuple[str, int, int, int, float], ...] = (
    # name, vCPUs, memory GiB, disk GiB, dirty MiB/s
    ("erp-db", 8, 64, 800, 600.0),
    ("erp-app", 4, 32, 200, 80.0),
    ("mail", 4, 32, 1000, 60.0),
    ("vdi", 8, 48, 300, 100.0),
    ("files", 4, 16, 2000, 20.0),
    ("reports", 4, 24, 400, 40.0),
    ("shop", 4, 16, 100, 30.0),
    ("wiki", 2, 8, 100, 10.0),
    ("print", 2, 4, 80, 5.0),
    ("logs", 2, 8, 200, 10.0),
)
_SITE_NAMES = {PRIMARY: "Praha", SECONDARY: "Kolín", THIRD: "Brno"}


def three_variants() -> Project:
    """Ten named VMs on 1+1, 2+1 and 2+2, on what Propose variants chooses for a client who wants arrays."""
    made = _Sample("three-variants", "Tři varianty: 1+1, 2+1, nebo 2+2")
    one_node_each = made.waiver(
        "CL06",
        (
            "This is what 1+1 means; it is compared as the least costly option.",
            "To je podstata varianty 1+1; porovnává se jako nejlevnější možnost.",
        ),
    )
    one_standby = made.waiver(
        "CL05",
        (
            (
                "Kolín only stands in for Praha. Replication pauses while S1 is patched, so that is done outside "
                "working hours, right after a backup."
            ),
            (
                "Kolín za Prahu jen zaskakuje. Při aktualizaci S1 replikace stojí, proto se provádí mimo pracovní dobu "
                "hned po záloze."
            ),
        ),
    )
    made.add(
        _with_named_vms(1, 1).evolve(waivers=(one_node_each,)),
        (
            "One server at each site. Every server failure moves the VMs to Kolín.",
            "Jeden server v každé lokalitě. Každá porucha serveru přesune VM do Kolína.",
        ),
    )
    made.add(
        _with_named_vms(2, 1).evolve(waivers=(one_standby,)),
        (
            "Two servers in Praha stand in for each other, and one in Kolín can run all VMs.",
            "Dva servery v Praze se navzájem zastoupí a jeden v Kolíně unese všechny VM.",
        ),
    )
    made.add(
        _with_named_vms(2, 2),
        (
            "Two servers at each site. The VMs survive a server failure even after the loss of Praha.",
            "Dva servery v každé lokalitě. VM přežijí poruchu serveru i po ztrátě Prahy.",
        ),
    )
    made.entry(
        "req-01",
        RegisterKind.REQUIREMENT,
        (
            "The VMs of a failed server restart at their own site.",
            "VM porouchaného serveru se restartují ve své lokalitě.",
        ),
        ("Either server in Praha can run all VMs.", "Každý ze serverů v Praze unese všechny VM."),
        priority="must",
    )
    made.entry(
        "req-02",
        RegisterKind.REQUIREMENT,
        (
            "After the loss of Praha, all VMs restart automatically within 15 minutes and lose no data.",
            "Po ztrátě Prahy se všechny VM automaticky restartují do 15 minut a neztratí žádná data.",
        ),
        (
            "Every write is mirrored to Kolín, which keeps quorum with the witness.",
            "Každý zápis se zrcadlí do Kolína, který s witness udrží quorum.",
        ),
        priority="must",
    )
    made.entry(
        "req-03",
        RegisterKind.REQUIREMENT,
        ("Any VM can move to Kolín while it runs.", "Každou VM lze za běhu přesunout do Kolína."),
        (
            "The links are sized for the live migration of erp-db, which needs far more than replication.",
            "Linky jsou dimenzovány na Live Migration VM erp-db, která potřebuje mnohem více než replikace.",
        ),
        priority="must",
    )
    made.scenario(
        "praha-lost",
        ("Praha is lost for a working day", "Praha vypadne na celý pracovní den"),
        sequence=(
            Action(kind=ActionKind.FAIL, target="site:site-p"),
            Action(kind=ActionKind.WAIT, wait_ms=8 * 3_600_000),
            Action(kind=ActionKind.REPAIR, target="site:site-p"),
            Action(kind=ActionKind.FAILBACK),
        ),
        is_in_document=True,
        note=made.text(
            (
                (
                    "The data centre in Praha loses power without warning. The VMs restart in Kolín by themselves, "
                    "and return once Praha is back and its copy of the data has caught up."
                ),
                (
                    "Datové centrum v Praze bez varování přijde o napájení. VM se samy restartují v Kolíně a vrátí "
                    "se, jakmile je Praha opět v provozu a její kopie dat je aktuální."
                ),
            )
        ),
    )
    reason = made.text(
        (
            (
                "2+1 meets every agreed target with the fewest servers. A fourth can be added later: for about a tenth "
                "more, every server would have a vote, and Kolín would have a spare."
            ),
            (
                "2+1 splňuje všechny dohodnuté cíle s nejmenším počtem serverů. Čtvrtý lze přidat později: asi za "
                "desetinu navíc by měl hlas každý server a Kolín by měl rezervu."
            ),
        )
    )
    project = made.project(
        "two-plus-one",
        (
            "One server in Praha has no vote.",
            "Jeden server v Praze nemá hlas.",
        ),
        (
            "With three votes, the failover to Kolín would be manual.",
            "Se třemi hlasy by byl failover do Kolína ruční.",
        ),
    )
    designs = tuple(sorted(project.designs, key=lambda design: design.label))
    return project.evolve(designs=designs, recommendation_reason=reason)


def _with_named_vms(primary: int, secondary: int) -> Design:
    """Return a variant of ``three-variants``, with every size and vote generated for its VMs."""
    blueprint = Blueprint(
        primary,
        secondary,
        WitnessPlace.THIRD,
        vms=len(_NAMED_VMS),
        era=Era.W2025,
        storage=StorageChoice(STORAGE_REPLICA),
        distance_km=60,
        network=layout_for(STORAGE_REPLICA, Era.W2025),
        san=SanProtocol.ISCSI,
        automatic_csvs=True,
        automatic_array_csvs=True,
        automatic_votes=True,
    )
    design = with_stated_growth(built(advised(blueprint)))
    vms, groups = [], []
    for vm, group, row in zip(design.vms, design.groups, _NAMED_VMS, strict=True):
        name, vcpus, memory_gib, disk_gib, dirty_mib_s = row
        memory = VmMemory(startup_mib=memory_gib * 1024)
        vms.append(vm.evolve(name=name, vcpus=vcpus, memory=memory, disk_gib=disk_gib, dirty_mib_s=dirty_mib_s))
        groups.append(group.evolve(name=name))
    requirements = design.cluster.requirements.evolve(
        confirmed=(GROWTH.id,),
        accepted_storage=AcceptedStorage.ARRAYS,
        backup=BackupPolicy(immutable_days=14),
    )
    targets = Targets(data_loss_s=0, recovery_s=900)
    design = design.evolve(
        sites=tuple(site.evolve(name=_SITE_NAMES[site.id]) for site in design.sites),
        vms=tuple(vms),
        groups=tuple(groups),
        cluster=design.cluster.evolve(requirements=requirements, targets=targets, name_services_outside=True),
    )
    design = generate(design)
    return design.evolve(layout=arrange(design))


def active_active() -> Project:
    """120 VMs on four CSVs of active-active arrays, on three node counts."""
    made = _Sample("active-active", "Pole active-active: 2+2, 3+3, nebo 4+2")
    usual = Blueprint(3, 3, WitnessPlace.THIRD, vms=120, storage=StorageChoice(ACTIVECLUSTER), distance_km=30)
    made.design(
        usual,
        (
            "Three servers at each site. Either site runs all VMs and keeps quorum with the witness.",
            "Tři servery v každé lokalitě. Každá lokalita unese všechny VM a s witness udrží quorum.",
        ),
    )
    made.design(
        replace(usual, primary=4, secondary=2),
        (
            "Four servers at the primary site and two at the secondary, which has no majority on its own.",
            "Čtyři servery v primární lokalitě a dva v sekundární, která sama nemá většinu.",
        ),
    )
    made.design(
        replace(usual, primary=2, secondary=2),
        (
            "Two larger servers at each site. Fewer servers, but a server failure restarts a quarter of the VMs.",
            "Dva větší servery v každé lokalitě. Méně serverů, ale porucha serveru restartuje čtvrtinu VM.",
        ),
    )
    made.failure("links-cut", _LINKS_CUT, f"link:{REPLICATION}+{_BOTH_ROUTES}")
    made.failure(
        "mediator-then-link",
        ("Mediator first, then the replication link", "Nejprve mediátor, potom replikační linka"),
        "mediator",
        f"link:{REPLICATION}",
    )
    made.requirements(_SITE_REQUIREMENT, "T-11, T-12")
    made.risk(
        "risk-01",
        (
            "The two routes may share a duct. If both are cut, VMs restart, and may need an administrator.",
            (
                "Obě trasy mohou vést společným kabelovodem. Při přerušení obou se VM restartují a mohou "
                "vyžadovat zásah správce."
            ),
        ),
        ("Have the carrier confirm that the routes are diverse.", "Nechat si od operátora potvrdit oddělení tras."),
    )
    made.risk(
        "risk-02",
        (
            "The preferred sites of the cluster and of the arrays are set separately, and can come to differ.",
            "Preferovaná lokalita clusteru a polí se nastavuje zvlášť, a může se tak časem rozejít.",
        ),
        ("Keep the same preferred site for both.", "Udržovat pro cluster i pole stejnou preferovanou lokalitu."),
    )
    made.risk(
        "risk-03",
        (
            "The sizing rests on an assumed mix of VMs; larger ones would use up the memory headroom.",
            "Dimenzování vychází z předpokládané skladby VM; větší VM by vyčerpaly rezervu paměti.",
        ),
        (
            "Check the VMs' real sizes before the servers are ordered.",
            "Před objednáním serverů ověřit skutečné velikosti VM.",
        ),
    )
    project = made.project(
        "three-plus-three",
        ("Active-active arrays.", "Pole v režimu active-active."),
        (
            "A VM changes site without a switch of its storage, and the loss of one array restarts no VM.",
            "VM mění lokalitu bez přepnutí úložiště a ztráta jednoho pole žádný VM nerestartuje.",
        ),
    )
    designs = tuple(sorted(project.designs, key=lambda design: design.label))
    return project.evolve(designs=designs, prices=_example_prices(project))


_PRICES = {
    "server/Xeon Gold 6500/2x16/524288/": Price(once=21_000, yearly=2000),
    "server/Xeon Gold 6500/2x24/": Price(once=32_000, yearly=3000),
    "server/Xeon Gold 6500/2x32/": Price(once=52_000, yearly=4800),
    "array/": Price(once=120_000, yearly=12_000),
    "switch/12/": Price(once=5000),
    "switch/24/": Price(once=7500),
    "replication-link/2/16000/": Price(yearly=20_000),
    "network-link/5000/": Price(yearly=9000),
    "network-link/2000/": Price(yearly=7500),
    "network-link/500/": Price(yearly=6000),
    "licence/": Price(once=800),
    "fabric/8": Price(once=8000),
    "fabric/16": Price(once=9500),
    "mediator": Price(once=1000),
    "witness/": Price(once=1000),
    "repository/": Price(once=12_000, yearly=1200),
    "backup-line/": Price(yearly=3600),
    "witness-link": Price(yearly=1200),
}
"""In euros, by how the kind of a part starts."""
_SERVERS_NEAR_THEIR_ESTIMATES = {
    "server/Xeon Gold 6500/2x16/524288/": Price(once=22_000, yearly=3200),
    "server/Xeon Gold 6500/2x24/": Price(once=30_000, yearly=3600),
    "server/Xeon Gold 6500/2x32/": Price(once=36_000, yearly=4000),
}


def _example_prices(project: Project, listed: dict[str, Price] = _PRICES) -> PriceList:
    services = NamedCost(name="Installation services", price=Price(once=30_000))
    prices = PriceList(currency="EUR", years=5, is_example=True, named_costs=(services,))
    for design in project.designs:
        smaller_arrays = {array.id for array in design.arrays if holds_only_survivors(design, array)}
        for part in parts_of(design):
            (price,) = (price for start, price in listed.items() if part.kind.startswith(start))
            is_smaller_array = not smaller_arrays.isdisjoint(part.subjects)
            prices = prices.with_price(part.kind, Price(once=95_000, yearly=9500) if is_smaller_array else price)
    return prices


def stretch_or_replicate() -> Project:
    """The same 120 VMs stretched, with Hyper-V Replica and at one site."""
    made, replica = _Sample("stretch-or-replicate", "Roztáhnout, nebo replikovat"), "three-plus-two"
    targets = Targets(
        data_loss_s=0, recovery_s=900, site_targets_differ=True, site_data_loss_s=900, site_recovery_s=4 * 3600
    )
    usual = Blueprint(3, 3, WitnessPlace.THIRD, vms=120, storage=StorageChoice(ACTIVECLUSTER), distance_km=30)
    made.design(
        usual,
        (
            "One cluster over both sites, on active-active arrays. A lost site fails over automatically.",
            "Jeden cluster přes obě lokality, na polích active-active. Po ztrátě lokality je failover automatický.",
        ),
        targets,
    )
    made.design(
        replace(usual, secondary=2, witness=WitnessPlace.DISK, storage=StorageChoice(HYPER_V_REPLICA)),
        (
            "A production cluster and a smaller standby cluster. An administrator starts the replicas.",
            "Produkční cluster a menší záložní cluster. Repliky spouští správce.",
        ),
        targets,
    )
    made.design(
        replace(usual, secondary=0, witness=WitnessPlace.DISK, storage=StorageChoice(NO_REPLICATION)),
        (
            "Three servers and one array. If the site is lost, the VMs must be restored from backup.",
            "Tři servery a jedno pole. Po ztrátě lokality je nutné obnovit VM ze zálohy.",
        ),
        targets,
    )
    for label in (("3+3 stretched", "3+3 roztažený"), ("3+2 Replica",) * 2, ("3+0 single-site", "3+0 lokální")):
        made.text(label)
    made.scenario(
        "wan-cut",
        ("WAN cut for four hours", "Přerušení WAN na čtyři hodiny"),
        design=replica,
        actions=(
            Action(kind=ActionKind.FAIL, target=f"link:{LAN}"),
            Action(kind=ActionKind.REPAIR, target=f"link:{LAN}", at_ms=240 * 60_000),
        ),
    )
    made.entry(
        "req-01",
        RegisterKind.REQUIREMENT,
        (
            "After the loss of the primary site, ERP runs again within one hour and the other production VMs in four.",
            "Po ztrátě primární lokality běží ERP znovu do hodiny a ostatní produkční VM do čtyř.",
        ),
        (
            "The production VMs have a copy at the secondary site, and are started there.",
            "Produkční VM mají kopii v sekundární lokalitě a spustí se tam.",
        ),
        priority="must",
    )
    made.risk(
        "risk-01",
        (
            "The daily change of 5 % is assumed for all variants; a higher one needs faster links.",
            "Denní změna 5 % je předpoklad pro všechny varianty; vyšší by vyžadovala rychlejší linky.",
        ),
        ("Measure the change rate before the WAN is ordered.", "Před objednáním WAN změřit objem změn."),
    )
    project = made.project(
        replica,
        ("No replicas of the Test VMs.", "Testovací VM nemají repliky."),
        (
            "They can wait for a restore, which keeps the standby cluster small.",
            "Mohou počkat na obnovu ze zálohy, a záložní cluster tak zůstane malý.",
        ),
    )
    designs = distinguished(sorted(project.designs, key=lambda design: -len(design.nodes)), ENGLISH_NAMES)
    designs = tuple(ACCEPTED_STORAGE.write(design, {"": AcceptedStorage.ARRAYS}) for design in designs)
    backup = BackupPolicy(immutable_days=14, replacement_wait_s=3 * 86_400)  # no site has room to restore the test VMs
    designs = tuple(BACKUP.write(design, {"": backup}) for design in designs)
    project = project.evolve(designs=tuple(_with_tiers(_with_manual_site_failover(design)) for design in designs))
    return project.evolve(prices=_example_prices(project, _PRICES | _SERVERS_NEAR_THEIR_ESTIMATES))


def _with_tiers(design: Design) -> Design:
    erp = Tier(name="ERP", site=TierTargets(rto_s=3600, rpo_s=900))
    test = ((TEST, third) for third in (slice(48, 84), slice(108, 112)))  # of each size
    return generate(tiered(design, (erp, slice(114, None)), (STANDARD, slice(114)), *test))


def _with_manual_site_failover(design: Design) -> Design:
    quorum = design.cluster.quorum.evolve(automatic_failover_wanted=False)
    return design.evolve(cluster=design.cluster.evolve(quorum=quorum))


def storage_replica() -> Project:
    """Two CSVs that replicate in opposite directions."""
    made = _Sample("storage-replica", "Storage Replica: 2+2")
    made.design(
        Blueprint(2, 2, WitnessPlace.CLOUD, vms=20, storage=StorageChoice(STORAGE_REPLICA, 2), distance_km=40),
        (
            "Two servers and one array at each site. Each site is the source of the CSV that its VMs use.",
            "Dva servery a jedno pole v každé lokalitě. Každá lokalita je zdrojem CSV, který používají její VM.",
        ),
    )
    made.failure("nodes-loss", ("Both secondary servers lost", "Ztráta obou sekundárních serverů"), "nodes:site-s")
    made.requirements(_SITE_REQUIREMENT)
    return made.project(
        "two-plus-two",
        ("Storage Replica instead of array replication.", "Storage Replica místo replikace polí."),
        (
            "It works with any arrays and is part of Windows Server.",
            "Funguje s libovolnými poli a je součástí Windows Server.",
        ),
        (
            "20 virtual machines must stay in service when either of two data centres, 40 km apart, is lost.",
            "20 virtuálních počítačů musí běžet i po ztrátě jednoho ze dvou datových center vzdálených 40 km.",
        ),
    )


def existing_cluster() -> Project:
    """Today has too little memory at one site, its witness at the other, a volume with one copy, and both DCs on P1."""
    made = _Sample("existing-cluster", "Vylepšení stávajícího clusteru")
    blueprint = Blueprint(
        2,
        2,
        WitnessPlace.PRIMARY,
        vms=30,
        era=Era.W2022,
        storage=StorageChoice(ACTIVECLUSTER, 3, mediator=MediatorPlace.CLOUD),
        distance_km=8,
        mix=GENERAL,
        spread=True,
        network=layout_for(ACTIVECLUSTER, Era.W2022),
    )
    drawn = generate(with_stated_growth(built(advised(blueprint))))
    drawn = drawn.evolve(id="today", cluster=drawn.cluster.evolve(targets=Targets(data_loss_s=0, recovery_s=900)))
    sizes = {"p1": 384, "p2": 384, "s1": 96, "s2": 96}
    today = edited(
        Project(designs=(drawn,)),
        MarkToday("today", made.text(("Today", "Dnes"))),
        SetClusterSetting("today", "quorum.preferred_site", "site-p"),
        *(SetProperty("today", node, "memory_mib", gib * 1024) for node, gib in sizes.items()),
        *(SetProperty("today", array, "usable_gib", 12 * 1024) for array in ("array-p", "array-s")),
        *(RenameElement("today", vm, name) for vm, name in (("vm-01", "DC01"), ("vm-02", "DC02"))),
        MoveVms("today", ("vm-01", "vm-02"), "p1"),
        SetSecondCopy("today", ("lun-03",), is_wanted=False),
    ).today
    project = edited(Project(designs=(today,)), DuplicateDesign("today", made.text(("Improved", "Vylepšená"))))
    project = project.evolve(designs=(today, project.designs[1].evolve(id="improved")))
    improved = edited(
        project,
        *(SetProperty("improved", node, "memory_mib", 384 * 1024) for node in ("s1", "s2")),
        SetProperty("improved", "witness", "kind", "cloud"),
        SetSecondCopy("improved", ("lun-03",), is_wanted=True),
        MoveVms("improved", ("vm-02",), "s1"),
        SetClusterSetting("improved", "resiliency.period_s", 10),
        # The witness has left the primary site, which needs less room.
        ResizeSite("improved", "site-p", 40, 40, 512, 368),
        ResizeSite("improved", "site-s", 736, 40, 512, 368),
    ).design("improved")
    made.add(today, ("The cluster as it runs now.", "Cluster tak, jak dnes běží."))
    made.add(
        improved, ("The same servers and arrays, with the gaps closed.", "Stejné servery a pole, bez slabých míst.")
    )
    project = made.project(
        "improved",
        ("Improve the cluster instead of replacing it.", "Cluster vylepšit, nikoli vyměnit."),
        ("Its servers and arrays are large enough.", "Jeho servery a pole jsou dost velké."),
    )
    return project.evolve(designs=project.compared_designs, document=project.document.evolve(indicative_budget=True))


def s2d_campus() -> Project:
    """A pool over two racks, with two and with four copies, on the same server model."""
    made = _Sample("s2d-campus", "Storage Spaces Direct v areálu: 1+1, nebo 2+2")
    for nodes, description in (
        (
            1,
            (
                "One server in each rack, with two copies of the data. While a server is down, one copy is left.",
                "Jeden server v každém racku, se dvěma kopiemi dat. Během výpadku serveru zbývá jedna kopie.",
            ),
        ),
        (
            2,
            (
                "Two servers in each rack, with four copies. The data stays mirrored after the loss of a rack.",
                "Dva servery v každém racku, se čtyřmi kopiemi. Data zůstanou zrcadlená i po ztrátě racku.",
            ),
        ),
    ):
        storage = replace(usual_choice(S2D_CAMPUS, nodes, nodes), volumes=2 * nodes)
        racks = Blueprint(nodes, nodes, WitnessPlace.CLOUD, vms=22, storage=storage, distance_km=1)
        waivers = (made.waiver("CL06", SINGLE_SERVER),) if nodes == 1 else ()
        made.design(replace(racks, node_size=node_sizes(Era.W2025)[0]), description, waivers=waivers)
    made.failure("rack-loss", ("Loss of rack 1", "Ztráta racku 1"), "site:site-p")
    made.failure("link-cut", ("Link between the racks cut", "Přerušení linky mezi racky"), _BOTH_ROUTES)
    made.requirements(
        (
            "All VMs restart automatically within 15 minutes of the loss of either rack.",
            "Po ztrátě kteréhokoli racku se všechny VM automaticky restartují do 15 minut.",
        )
    )
    return made.project(
        "two-plus-two",
        ("Two servers in each rack, with four copies.", "Dva servery v každém racku, se čtyřmi kopiemi."),
        (
            "With the same servers, 1+1 misses the memory headroom target, and patching leaves one copy of the data.",
            "Se stejnými servery 1+1 nesplní cílovou rezervu paměti a při aktualizaci zbývá jediná kopie dat.",
        ),
        (
            "22 VMs run in two racks on one campus, on the drives of the servers, and must survive the loss of a rack.",
            "22 VM běží ve dvou raccích jednoho areálu na discích serverů a musí přežít ztrátu racku.",
        ),
    )
