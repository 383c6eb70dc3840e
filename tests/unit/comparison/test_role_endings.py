"""The summary of a run in a design that has roles other than VMs."""

from designer.engine.run import run
from designer.engine.status.ending import ending_of
from designer.model.scenario import Scenario
from tests.support.builders import two_plus_one
from tests.support.roles import with_role


def test_a_file_server_is_not_called_a_vm():
    scenario = Scenario(id="scenario-1", name="Nothing fails")
    endings = [ending_of(design, run(design, scenario)) for design in (two_plus_one(), with_role())]

    assert [str(ending.text) for ending in endings] == [
        "All VMs are running on their original servers. No VM was interrupted.",
        "All roles are running on their original servers. No role was interrupted.",
    ]
