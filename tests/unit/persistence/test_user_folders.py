"""The user's folders are where the manual says, so that an upgrade finds the log and the records of exports."""

import pytest

from designer.persistence.user_folders import export_records_folder, log_folder, save_lock_file


@pytest.mark.parametrize("is_redirected", [False, True])
@pytest.mark.parametrize(
    ("platform", "variable", "usual", "places"),
    [
        ("win32", "LOCALAPPDATA", "AppData/Local", ("Geocluster Designer", "Logs", "Exports")),
        ("linux", "XDG_STATE_HOME", ".local/state", ("geocluster-designer", ".", "exports")),
    ],
)
def test_the_folders_are_in_the_home_folder_unless_redirected(
    tmp_path, platform, variable, usual, places, is_redirected
):
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("HOME", str(tmp_path))
        patch.setenv("USERPROFILE", str(tmp_path))
        patch.setenv(variable, str(tmp_path / "elsewhere") if is_redirected else "")
        patch.setattr("sys.platform", platform)
        found = log_folder(), export_records_folder(), save_lock_file()

    program, logs, exports = places
    folder = tmp_path / ("elsewhere" if is_redirected else usual) / program
    assert found == (folder / logs, folder / exports, folder / "saving.lock")
