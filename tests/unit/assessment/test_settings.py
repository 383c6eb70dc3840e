"""Settings that differ from Windows' defaults are listed with the default and its effect."""

import pytest

from designer.assessment.effects import FailureKind, single_effects
from designer.assessment.settings import changed_settings
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import Isolation, MigrationTransport
from tests.support.designs import with_settings
from tests.support.scripts import with_share


def as_installed(era: Era = Era.W2019) -> Design:
    design = with_settings(with_share(era=era), "resiliency", period_s=240)
    return with_settings(design, "quorum", preferred_site=None)


def listed(design: Design) -> list[tuple[str, ...]]:
    return [
        tuple(str(text).replace("\u00a0", " ") for text in (setting.name, setting.value, setting.default))
        for setting in changed_settings(design)
    ]


@pytest.mark.parametrize("era", list(Era))
def test_a_cluster_as_installed_has_none(era):
    assert listed(as_installed(era)) == []


@pytest.mark.parametrize(
    ("part", "change", "expected"),
    [
        ("resiliency", {"period_s": 10}, ("ResiliencyDefaultPeriod", "10 s", "240 s")),
        ("resiliency", {"isolation": Isolation.KNOWN_REASON}, ("ResiliencyLevel", "1", "2")),
        ("resiliency", {"quarantine_threshold": 1}, ("QuarantineThreshold", "1", "3")),
        (
            "heartbeat",
            {"cross_site_threshold": 40},
            ("CrossSiteThreshold × CrossSiteDelay", "40 × 1,000 ms", "20 × 1,000 ms"),
        ),
        ("quorum", {"preferred_site": "site-p"}, ("PreferredSite", "Primary site", "not set")),
        ("quorum", {"dynamic": False}, ("DynamicQuorum", "0", "1")),
        ("migration", {"parallel": 4}, ("MaximumVirtualMachineMigrations", "4", "2")),
    ],
)
def test_a_change_is_listed_under_its_windows_name(part, change, expected):
    assert listed(with_settings(as_installed(), part, **change)) == [expected]


def test_settings_that_the_version_lacks_are_not_listed():
    design = with_settings(as_installed(Era.W2008R2), "resiliency", period_s=10)
    design = with_settings(design, "migration", parallel=4, transport=MigrationTransport.SMB)

    assert listed(with_settings(design, "heartbeat", cross_site_threshold=40)) == []


def test_the_stated_effect_of_the_resiliency_period_is_the_difference_in_rto():
    """240 s − 10 s = 3.8 min."""
    short = with_settings(as_installed(), "resiliency", period_s=10)

    default_s, short_s = (single_effects(design).worst(FailureKind.NODE).rto_s for design in (as_installed(), short))

    assert default_s - short_s == pytest.approx(230)
    assert "restart 3.8\u00a0min later" in str(changed_settings(short)[0].consequence)
