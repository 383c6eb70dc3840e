"""What the tables of a run say of its objects."""

from designer.app.modes.simulate.views.run_facts import vm_role, vm_text
from designer.drawing.graphics.ink import Role
from designer.planning.blueprint import Blueprint, build
from tests.support.designs import changed_all
from tests.support.scripts import fails, ran


def test_a_vm_with_redirected_access_runs_and_is_marked():
    design = changed_all(build(Blueprint(2, 1, vms=1)), "luns", csv=True)
    end = ran(design, None, fails("link:san-p1")).end
    vm = end.vm("vm-01")

    assert (str(vm_text(end, vm)), vm_role(end, vm)) == ("running with redirected access", Role.PENDING)
