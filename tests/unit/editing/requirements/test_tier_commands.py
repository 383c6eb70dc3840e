"""Tiers are facts: stated once, shared, inherited, and their differences reported."""

import pytest

from designer.editing.commands.properties import SetProperty
from designer.editing.requirements.commands import UseEverywhere
from designer.editing.requirements.differences import differences
from designer.editing.requirements.inheritance import as_new_variant
from designer.editing.requirements.tier_commands import AssignTier, OrderTiers, RenameTier, SetTier
from designer.editing.revision.revise import revise
from designer.editing.undo.command import EditRefused
from designer.model.project import Project
from designer.model.requirements import Tier
from designer.planning.blueprint import Blueprint, build
from tests.support.edits import edited
from tests.support.tiers import ERP, STANDARD, TEST

PLAIN = build(Blueprint(2, 2))
VM, EASED = PLAIN.vms[0], STANDARD.evolve(name="ERP")


def after(*commands, project=None):
    project = project or Project(designs=tuple(PLAIN.evolve(id=key, label=key) for key in "abc"))
    return edited(project, *commands)


def stated(project):
    return [(design.cluster.requirements.tiers, design.vms[0].tier) for design in project.designs]


def test_a_tier_is_added_renamed_and_deleted_in_every_variant():
    project = after(SetTier("a", ERP), AssignTier("b", VM.name.swapcase(), "erp"))
    assert stated(project) == [((ERP,), "ERP")] * 3
    assert stated(after(RenameTier("ERP", "erp"), project=project)) == [((ERP.evolve(name="erp"),), "erp")] * 3
    assert after(OrderTiers("c", ("",)), project=project).designs == after().designs


@pytest.mark.every_case
def test_a_variant_that_differs_in_one_tier_follows_in_the_others():
    project = after(SetTier("a", TEST), project=SetTier("b", EASED).apply(after(SetTier("a", ERP))))
    (found,) = differences(project.designs)
    assert str(found.values["b"]) == "manual recovery allowed, RTO 4\u00a0h, RPO 15\u00a0min"
    assert project.design("b").cluster.requirements.tiers == (EASED, TEST.evolve(after_others=True))
    assert not differences(after(UseEverywhere("a", found.fact, found.key), project=project).designs)


@pytest.mark.parametrize(("source", "expected"), [("a", ((ERP,), "ERP")), ("b", ((), ""))])
def test_a_tier_of_one_variant_is_given_to_all_or_taken_away(source, expected):
    project = AssignTier("a", "*", "ERP").apply(SetTier("a", ERP).apply(after()))
    ending = UseEverywhere(source, "vms" if source == "a" else "tiers")
    assert stated(after(ending, project=project)) == [expected] * 3


def test_a_typed_tier_is_declared():
    assert stated(after(SetProperty("a", VM.id, "tier", " Gold "))) == [((Tier(name="Gold"),), "Gold")] * 3


@pytest.mark.every_case
def test_a_new_variant_inherits_the_tiers_in_their_order():
    project = after(SetTier("a", ERP), SetTier("a", TEST), OrderTiers("a", ("Test", "", "ERP")))
    new = as_new_variant(PLAIN, project.designs[1:])
    assert new.cluster.requirements.tiers == (TEST, ERP.evolve(after_others=True))


def test_a_taken_name_and_a_thirteenth_tier_are_refused():
    project = after(OrderTiers("a", (*"ABCDEFGHIJKL", "")))
    for command, reason in ((RenameTier("A", "b"), "already"), (AssignTier("a", "*", "M"), "at most 12")):
        with pytest.raises(EditRefused, match=reason):
            revise(project, command)
