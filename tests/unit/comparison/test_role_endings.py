"""The summary of a run in a design that has roles other than VMs."""

from designer.comparison.joint_run import run_jointly
from designer.model.scenario import Scenario
from tests.support.builders import two_plus_one
from tests.support.roles import with_role


def test_a_file_server_is_not_called_a_vm():
    runs = run_jointly((two_plus_one(), with_role()), Scenario(id="scenario-1", name="Nothing fails"))

    assert [str(run.ending) for run in runs] == [
        "All VMs are running on their original nodes. No VM was interrupted.",
        "All roles are running on their original nodes. No role was interrupted.",
    ]
