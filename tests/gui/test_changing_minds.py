"""Random edits of facts and solutions on three architectures, through the window's controller.

Plain dictionaries of answers, one for each variant, say what each should then hold.
"""

from copy import deepcopy
from functools import cache

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, precondition, rule, run_state_machine_as_test

from designer.app.document.document_controller import DocumentController
from designer.base.texts import msg
from designer.costs.parts import parts_of
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.elements import AddElement, RemoveElements, RenameElement
from designer.editing.commands.network import SetSan
from designer.editing.commands.properties import MoveVms, SetClusterSetting, SetProperty
from designer.editing.commands.reshape import AddVariant
from designer.editing.requirements.commands import SetFact, UseEverywhere
from designer.editing.requirements.differences import differences
from designer.editing.requirements.out_of_date import has_stale_values
from designer.editing.revision.regenerate import Regenerate
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.macro import MacroCommand
from designer.importing.composition import compose
from designer.importing.draft import ImportOptions
from designer.importing.inventory import Inventory, Machine, Origin
from designer.importing.target_options import Target
from designer.model.design_platform import Platform
from designer.model.link import SanProtocol
from designer.model.prices import Price, PriceList
from designer.model.project import Project
from designer.model.switch import NetworkLayout
from designer.persistence.files import load, save
from designer.planning.extent import inter_site_links
from designer.planning.generate import generate
from designer.planning.storage_choice import Variant
from tests.support.estates import PRODUCTS

VMS = [f"app-{number}" for number in range(8)]
FACTS = {
    "growth": 20, "vcpu-ratio": 4, "headroom": 10, "rto": None, "site": "Primary site", "host": "P1", "vlan": 100,
    **{(name, "memory"): 32_768 for name in VMS}, **{(name, "disk"): 900 for name in VMS},
}  # fmt: skip
CHOICES = {
    "stretched": {"site-p": 3, "site-s": 3, "product": "activecluster", "san": "fc"},
    "replica": {"site-p": 3, "site-s": 2, "product": "hyper-v-replica", "san": "fc"},
    "single": {"site-p": 3, "site-s": 0, "product": "none", "san": "fc"},
}
EDITS = {
    "growth": ((0, 30, 150), lambda key, value: SetFact(key, "growth", value)),
    "vcpu-ratio": ((0.5, 2, 6), lambda key, value: SetFact(key, "vcpu-ratio", value)),
    "headroom": ((0, 40), lambda key, value: SetClusterSetting(key, "targets.headroom_percent", value)),
    "rto": ((600, 900), lambda key, value: SetFact(key, "rto", value)),
    "distance": ((30, 31, 1500), lambda key, value: SetFact(key, "distance", value)),
    "site": (("Praha", "Brno"), lambda key, value: RenameElement(key, "site-p", value)),
    "host": (("alpha", "beta"), lambda key, value: RenameElement(key, "p1", value)),
    "vlan": ((300, 301), lambda key, value: SetProperty(key, "net-vms", "vlan", value)),
}
variants, rarely = st.integers(0, 11), st.sampled_from((False, False, False, True))


def fresh(key, facts, choices):
    machines = tuple(
        Machine(name, processors=2, memory_mib=facts[name, "memory"], disk_mib=1024 * facts[name, "disk"])
        for name in vm_names(facts)
    )
    target = Target(
        nodes=(Variant(choices["site-p"], choices["site-s"], PRODUCTS[choices["product"]]),),
        growth_percent=facts["growth"],
        vcpus_per_core=facts["vcpu-ratio"],
        headroom_percent=facts["headroom"],
        network=NetworkLayout.CONVERGED,
        san=SanProtocol(choices["san"]),
    )
    design = compose(Inventory(Origin("list"), machines=machines), ImportOptions(target=target), "list").design
    project = Project(designs=(design.evolve(id=key, label=key),))
    return SetFact(key, "distance", facts.get("distance") or None).apply(project).designs[0]


def with_homes_of(edited, design):
    """A VM that was added at a site keeps that site, which an inventory does not state."""
    homes = {vm.name: vm.home_site for vm in edited.vms}
    if not any(homes.values()):
        return design
    return generate(design.evolve(vms=tuple(vm.evolve(home_site=homes[vm.name]) for vm in design.vms)))


def vm_names(facts):
    return [key[0] for key in facts if key[1] == "memory"]


def facts_of(design):
    cluster = design.cluster
    return {
        "growth": cluster.requirements.workload_growth_percent,
        "vcpu-ratio": cluster.requirements.vcpus_per_core,
        "headroom": cluster.targets.headroom_percent,
        "rto": cluster.targets.recovery_s,
        "site": design.site("site-p").name,
        "host": design.node("p1").name,
        "vlan": design.network("net-vms").vlan,
        **({"distance": min(link.distance_km for link in links)} if (links := inter_site_links(design)) else {}),
        **{(vm.name, "memory"): vm.memory.startup_mib for vm in design.vms},
        **{(vm.name, "disk"): vm.disk_gib for vm in design.vms},
    }


def sizes_of(design):
    return (
        sorted((node.site, node.sockets, node.cores_per_socket, node.memory_mib) for node in design.nodes),
        sorted(lun.r1.size_gib for lun in design.luns),
        sorted(link.rate_mbit for link in inter_site_links(design)),
    )


def bill_of(design):
    return sorted((part.kind, part.count) for part in parts_of(design))


@cache
def first_project():
    designs, prices = [fresh(key, FACTS, choices) for key, choices in CHOICES.items()], PriceList()
    for part in (part for design in designs for part in parts_of(design)):
        prices = prices.with_price(part.kind, Price(once=1000.0))
    project = Project(designs=tuple(designs), prices=prices)
    for difference in differences(designs):  # each has the default targets of its own architecture
        project = UseEverywhere("stretched", difference.fact, difference.key).apply(project)
    return Regenerate(tuple(CHOICES)).apply(project)


def is_slightly_smaller_array(item, quoted):
    """A kind reads as ``array/FlashArray/2/13312/mirroring``, with the capacity in the fourth place."""
    words, quoted_words = item.kind.split("/"), quoted.kind.split("/")
    if words[0] != "array" or quoted_words[0] != "array":
        return False
    share = int(words.pop(3)) / int(quoted_words.pop(3))
    return words == quoted_words and item.price == quoted.price and 0.9 <= share < 1


class ChangingMinds(RuleBasedStateMachine):
    def __init__(self):
        super().__init__()
        self.controller, self.notices, self.past = DocumentController(first_project()), [], []
        self.controller.noticed.connect(self.notices.append)
        self.choices = deepcopy(CHOICES)
        self.facts = {key: FACTS | ({"distance": 0} if CHOICES[key]["site-s"] else {}) for key in CHOICES}
        self.added = 0

    def show(self, variant):
        self.controller.show_design(list(self.facts)[variant % len(self.facts)])
        return self.controller.design

    def run(self, command, *, alone=False):
        before = self.controller.project
        self.notices.clear()
        self.controller.break_merging()
        self.controller.attempt(command)
        for offer in [
            notice for notice in self.notices if alone and str(notice.action_text) == "Change only this variant"
        ]:
            offer.action()
        if self.controller.project is not before:
            self.past.append((before, deepcopy(self.facts), deepcopy(self.choices)))

    def state(self, command, fact, value, alone):
        own = self.facts[command.design_id]
        self.run(command, alone=alone)
        agreeing = [own] if alone else [facts for facts in self.facts.values() if (fact, own[fact]) in facts.items()]
        for facts in agreeing:
            facts[fact] = value

    @rule(variant=variants, fact=st.sampled_from(list(EDITS)), pick=variants, alone=rarely)
    def change_a_fact(self, variant, fact, pick, alone):
        key, (values, command) = self.show(variant).id, EDITS[fact]
        if fact in self.facts[key]:
            self.state(command(key, value := values[pick % len(values)]), fact, value, alone)

    @rule(variant=variants, pick=variants, gib=st.sampled_from((4, 96, 300)), is_disk=st.booleans(), alone=rarely)
    def change_a_vm(self, *, variant, pick, gib, is_disk, alone):
        design = self.show(variant)
        vm = design.vms[pick % len(design.vms)]
        if is_disk:
            self.state(SetProperty(design.id, vm.id, "disk_gib", 100 * gib), (vm.name, "disk"), 100 * gib, alone)
        else:
            self.state(
                SetProperty(design.id, vm.id, "memory.startup_mib", 1024 * gib), (vm.name, "memory"), 1024 * gib, alone
            )

    @rule(variant=variants, alone=rarely)
    def add_a_vm(self, variant, alone):
        self.added += 1
        key, name = self.show(variant).id, f"new-{self.added}"
        add = AddElement(key, ElementKind.VM, inside="p1", name=name, wired=True)
        vm_id = add.new_id(self.controller.project)
        sizes = SetProperty(key, vm_id, "memory.startup_mib", 4096), SetProperty(key, vm_id, "disk_gib", 80)
        self.run(MacroCommand((add, *sizes), msg("Add")), alone=alone)
        for facts in [self.facts[key]] if alone else self.facts.values():
            facts.update({(name, "memory"): 4096, (name, "disk"): 80})

    @rule(variant=variants, pick=variants, alone=rarely)
    def remove_a_vm(self, variant, pick, alone):
        design = self.show(variant)
        if (vm := design.vms[pick % len(design.vms)]).name != VMS[0]:
            self.run(RemoveElements(design.id, (vm.id,)), alone=alone)
            for facts in [self.facts[design.id]] if alone else self.facts.values():
                facts.pop((vm.name, "memory"), None)
                facts.pop((vm.name, "disk"), None)

    @rule(variant=variants, site=st.sampled_from(("site-p", "site-s")))
    def add_a_node(self, variant, site):
        if self.choices[key := self.show(variant).id][site]:
            self.run(AddElement(key, ElementKind.NODE, inside=site, wired=True))
            self.choices[key][site] += 1

    @rule(variant=variants, gib=st.sampled_from((64, 2048)))
    def change_a_server(self, variant, gib):
        self.run(SetProperty(self.show(variant).id, "p2", "memory_mib", 1024 * gib))

    @rule(variant=variants)
    def move_a_vm(self, variant):
        design = self.show(variant)
        self.run(MoveVms(design.id, (design.vms[0].id,), "p2"))

    @rule(product=st.sampled_from(("activecluster", "powerstore-metro", "srdf-metro", "srdf-ce", "storage-replica")))
    def change_the_product(self, product):
        self.run(SetPlatform(self.show(0).id, Platform(storage=product)))
        self.choices["stretched"]["product"] = product

    @rule(variant=variants, san=st.sampled_from(("fc", "iscsi")))
    def change_the_san(self, variant, san):
        self.run(SetSan(key := self.show(variant).id, SanProtocol(san)))
        self.choices[key]["san"] = san

    @precondition(lambda self: len(self.facts) < 4)
    @rule(variant=variants, nodes=st.sampled_from((2, 4)))
    def add_a_variant(self, variant, nodes):
        choices = self.choices[key := self.show(variant).id]
        self.run(AddVariant(key, nodes, second := choices["site-s"] and nodes))
        new = self.controller.project.designs[-1].id
        self.facts[new], self.choices[new] = dict(self.facts[key]), choices | {"site-p": nodes, "site-s": second}

    @rule(variant=variants)
    def release(self, variant):
        self.run(Regenerate((key := self.show(variant).id,), releases_sizes=True))
        afresh = with_homes_of(self.controller.design, fresh(key, self.facts[key], self.choices[key]))
        assert sizes_of(self.controller.design) == sizes_of(afresh)
        assert bill_of(self.controller.design) == bill_of(afresh)

    @precondition(lambda self: self.past)
    @rule()
    def undo(self):
        project, self.facts, self.choices = self.past.pop()
        self.controller.undo()
        assert self.controller.project is project

    @invariant()
    def variants_differ_only_where_asked(self):
        designs, answers = self.controller.project.designs, self.facts.values()
        assert {design.id: facts_of(design) for design in designs} == self.facts
        is_asked = len({frozenset(vm_names(facts)) for facts in answers}) > 1 or any(
            other.get(fact, value) != value for facts in answers for fact, value in facts.items() for other in answers
        )
        reported = [str(difference.text) for difference in differences(designs)]
        assert bool(reported) == is_asked, reported

    @invariant()
    def automatic_values_have_followed(self):
        assert not [key for key in self.facts if has_stale_values(self.controller.project, key)]

    @invariant()
    def no_price_is_lost(self):
        """A resized part's quotation stays in the list for the way back. Only a smaller array may take it over."""
        typed, first = set(self.controller.project.prices.items), set(first_project().prices.items)
        assert first <= typed
        for item in typed - first:
            assert any(is_slightly_smaller_array(item, quoted) for quoted in first), item

    def teardown(self):
        for variant in range(len(self.facts)):
            self.release(variant)
        while self.past:
            self.undo()
        assert not self.controller.session.can_undo


@pytest.mark.slow
def test_variants_stay_on_one_basis():
    run_state_machine_as_test(ChangingMinds, settings=settings(stateful_step_count=20))


@pytest.mark.every_case
def test_stored_variants_that_differ_open_unchanged_and_stay_so(tmp_path):
    stored = SetProperty("single", "vm-01", "memory.startup_mib", 1024).apply(
        SetFact("replica", "distance", 200).apply(first_project())
    )
    save(stored, tmp_path / "old.geocluster")
    controller = DocumentController(load(tmp_path / "old.geocluster"))
    assert (controller.project, controller.is_clean) == (stored, True)

    controller.attempt(SetFact("stretched", "growth", 30))

    assert [*map(facts_of, controller.project.designs)] == [facts_of(it) | {"growth": 30} for it in stored.designs]
    assert [difference.fact for difference in differences(controller.project.designs)] == ["vms", "distance"]


@pytest.mark.every_case
def test_srdf_over_ip_has_one_bill_whether_it_was_imported_so_or_changed():
    architect = ChangingMinds()
    architect.change_the_product(product="srdf-ce")
    architect.change_the_san(variant=0, san="iscsi")

    architect.release(variant=0)  # compares the bill with that of a fresh import

    assert architect.controller.design.replication_links[0].shares_routes
