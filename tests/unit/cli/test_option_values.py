"""Options take their values as people write them, and refuse what could mean two things."""

import pytest

from designer.base.texts import ENGLISH, msg
from designer.cli.backup_option import read_backup_setting
from designer.cli.commands import importing, new, update
from designer.cli.usage import Options, UsageError
from designer.model.requirements import Tier, TierTargets


def parsed(command, option, text):
    options = Options("test", msg("Name"), ENGLISH)
    command.add_options(options)
    required = ["--nodes", "1+1"] if command is new else ["-o", "out"]
    return vars(options.understood(["file", *required, option, text]))[option[2:].replace("-", "_")]


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("backup-window-s=28800", 28_800),
        ("backup-window-s=28,800", 28_800),
        ("backup-window-s=28 800", 28_800),
        ("backup-window-s=8h", 28_800),
        ("copy-window-s=1.1 Hours", 3960),
        ("replacement-wait-s=2 days", 172_800),
        ("Days=30d", 30),
        ("days=Default", 14),
        ("immutable-days=2w", 14),
        ("months=12 months", 12),
        ("years=7y", 7),
        ("change=5%", 5),
        ("change=2,5", 2.5),
        ("change=0,050", 0.05),
        ("reduction=2:1", 2),
        ("reduction=2.5x", 2.5),
        ("copy-mbit=2.5 Gbit/s", 2500),
        ("restore-mb-s=1GB/s", 1000),
        ("owned=Yes", True),
        ("block-cloning=False", False),
        ("copy=None", "none"),
    ],
)
def test_a_backup_setting_is_read_in_its_usual_spellings(text, value):
    assert read_backup_setting(text)[1] == value


@pytest.mark.parametrize(
    ("command", "option", "text", "value"),
    [
        (update, "--accept-storage", "S2D", "s2d"),
        (update, "--era", "2012R2", "2012r2"),
        (update, "--growth", "20 %", 20),
        (update, "--vcpu-ratio", "4 : 1", 4),
        (update, "--distance-km", "40km", 40),
        (update, "--tier", "Gold=1 h, 15min", [Tier(name="Gold", site=TierTargets(rto_s=3600, rpo_s=900))]),
        (new, "--node-memory-mib", "65536", 65_536),
        (new, "--node-memory-mib", "64GB", 65_536),
        (new, "--link-mbit", "10G", 10_000),
        (new, "--rtt-ms", "0,6 ms", 0.6),
        (importing, "--storage", "Any", "any"),
        (importing, "--nodes", "Auto", ()),
    ],
)
def test_other_options_take_case_and_units_too(command, option, text, value):
    assert parsed(command, option, text) == value


@pytest.mark.parametrize(
    ("option", "text"),
    [
        ("--backup", "days=8h"),
        ("--backup", "days=1,5"),
        ("--backup", "reduction=3:2"),
        ("--backup", "copy-mbit=100MB/s"),
        ("--backup", "restore-mb-s=1Gbit/s"),
        ("--max-link-mbit", "10.000"),
        ("--max-link-mbit", "9" * 400),
        ("--tier", "Gold=3,600,0"),
    ],
    ids=lambda text: text[:24],
)
def test_a_wrong_unit_or_an_ambiguous_number_is_refused(option, text):
    with pytest.raises(UsageError):
        parsed(update, option, text)
