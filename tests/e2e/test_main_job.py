"""The quick run's one pass from a new project to the exported documents."""

from tests.support.commands import in_process


def test_a_new_project_is_checked_compared_simulated_and_exported(tmp_path):
    for command in (
        "new job.geocluster --nodes 1+1 --vms 2 --era 2025 --witness third --storage activecluster",
        "check job.geocluster",
        "compare job.geocluster",
        "simulate job.geocluster --fail site:site-p",
        "export job.geocluster -o documents",
    ):
        done = in_process(*command.split(), cwd=tmp_path)
        assert done.returncode == 0, (command, done.stderr)

    assert {path.suffix for path in (tmp_path / "documents").rglob("*")} >= {".pdf", ".docx", ".xlsx", ".ps1"}
