"""Designs with a clustered role that is not a VM."""

from designer.model.design import Design
from designer.model.workload import WorkloadKind
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.designs import changed

ROLE = "vm-01"
ROLE_KINDS = (WorkloadKind.FILE_SERVER, WorkloadKind.SQL_SERVER, WorkloadKind.GENERIC_SERVICE)


def with_role(design: Design | None = None, kind: WorkloadKind = WorkloadKind.FILE_SERVER, **changes: object) -> Design:
    """The design, by default a 2+2 with a witness, whose first VM is made a role called Files."""
    design = design or built(Blueprint(2, 2, witness=WitnessPlace.THIRD, vms=2))
    fields = {"kind": kind, "name": "Files", "network_name": "FS01", "address": "192.0.2.50"} | changes
    return changed(design, "vms", ROLE, **fields)
