"""A VM has a guest OS only if somebody named it."""

import pytest

from designer.base.texts import ENGLISH
from designer.editing.commands.elements import AddElement, AddVms
from designer.editing.support.new_elements import ElementKind
from designer.model.era import Era
from designer.model.project import Project
from designer.model.storage.catalogue import ACTIVECLUSTER
from designer.planning.blueprint import Blueprint, build
from designer.planning.storage_choice import StorageChoice
from designer.runbook.assemble import assemble
from designer.runbook.writers.markdown import markdown
from tests.support.designs import changed_all
from tests.support.edits import applied

MODERN = Blueprint(2, 2, vms=2, era=Era.W2019, storage=StorageChoice(ACTIVECLUSTER))
BLUEPRINTS = pytest.mark.parametrize("blueprint", [MODERN, Blueprint(2, 1, vms=2)], ids=["modern", "classic"])


@BLUEPRINTS
def test_generated_vms_have_no_guest(blueprint):
    assert {vm.guest_os for vm in build(blueprint).vms} == {""}


@BLUEPRINTS
def test_pasted_and_drawn_vms_do_not_take_the_guest_of_others(blueprint):
    design = changed_all(build(blueprint), "vms", guest_os="Ubuntu 24.04")
    design = applied(design, AddVms(design.id, (("APP01", ""),)), AddElement(design.id, ElementKind.VM))

    assert [vm.guest_os for vm in design.vms] == ["Ubuntu 24.04", "Ubuntu 24.04", "", ""]


@pytest.mark.slow
def test_the_runbook_installs_no_invented_guest():
    design = build(MODERN)
    design = AddVms(design.id, (("APP01", ""),)).apply(Project(designs=(design,))).designs[0]

    text = markdown(assemble(design), ENGLISH)

    assert "install the operating system" in text
    assert "2008" not in text
