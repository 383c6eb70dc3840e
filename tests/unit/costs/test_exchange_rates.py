"""Quotations rank in any usual currency, and the commands set or ask for the rate of any other."""

import json

import pytest

from designer.costs.total import total_of
from designer.model.prices import NamedCost, Price, PriceList
from designer.model.project import Project
from designer.persistence.codec import encode
from designer.persistence.files import load
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.commands import in_process

BACKUP = NamedCost(name="Backup", price=Price(once=500_000))


def saved(folder, currency):
    prices = PriceList(currency=currency, named_costs=(BACKUP,))
    path = folder / "p.geocluster"
    path.write_bytes(encode(Project(designs=(built(Blueprint(1, 1)),), prices=prices)))
    return path


@pytest.mark.parametrize(
    ("currency", "typed", "per_euro"), [("CZK", None, 25), (" kč", None, 25), ("£", None, 0.85), ("CZK", 20, 20)]
)
def test_a_usual_currency_has_an_assumed_rate_until_one_is_typed(currency, typed, per_euro):
    design = built(Blueprint(1, 1))

    total = total_of(design, PriceList(currency=currency, exchange_rate=typed, named_costs=(BACKUP,)))

    assert total.typed_amount == 500_000
    assert total.estimated_amount == pytest.approx(per_euro * total_of(design).amount)


@pytest.mark.every_case
def test_update_warns_until_an_unusual_currency_has_its_rate(tmp_path):
    path = saved(tmp_path, "KES")

    assert b"KES has no exchange rate" in in_process("update", path, "-o", path).stderr
    assert not in_process("update", path, "-o", path, "--exchange-rate", "kes=140,5").stderr
    assert load(path).prices.exchange_rate == 140.5


@pytest.mark.slow
def test_export_warns_of_a_missing_rate(tmp_path):
    done = in_process("export", saved(tmp_path, "KES"), "-o", tmp_path / "out")

    assert b"KES has no exchange rate" in done.stdout + done.stderr


@pytest.mark.parametrize("command", [("new", "p.geocluster"), ("import", "vms.csv", "-o", "p.geocluster")])
def test_a_new_project_takes_the_currency_of_the_rate(tmp_path, command):
    (tmp_path / "vms.csv").write_text("Name,vCPUs,Memory GiB\nweb,2,8\n", encoding="utf-8")

    in_process(*command, "--nodes", "1+1", "--exchange-rate", "CZK=24", cwd=tmp_path)

    prices = load(tmp_path / "p.geocluster").prices
    assert (prices.currency, prices.exchange_rate) == ("CZK", 24)


@pytest.mark.parametrize("text", ["USD=1.1", "EUR=2", "=2", "25", "CZK=0", "CZK=nan", "CZK=many"])
def test_an_impossible_rate_or_one_for_another_currency_is_refused(tmp_path, text):
    path = saved(tmp_path, "Kč")

    done = in_process("update", path, "-o", path, "--exchange-rate", text)

    assert (done.returncode, load(path).prices.exchange_rate) == (2, None)


@pytest.mark.parametrize(("currency", "typed", "rate"), [("CZK", "24,315", 24.315), ("KRW", "1,600", 1600)])
def test_a_comma_is_read_by_what_the_currency_is_worth(tmp_path, currency, typed, rate):
    path = saved(tmp_path, currency)

    in_process("update", path, "-o", path, "--exchange-rate", f"{currency}={typed}")

    assert load(path).prices.exchange_rate == rate


@pytest.mark.every_case
def test_update_names_a_cost_when_it_stops_counting(tmp_path):
    path = saved(tmp_path, "CZK")

    def lost_by(setting):
        done = in_process("update", path, "-o", path, "--backup", setting, "--json")
        return json.loads(done.stdout)["variants"][0]["lost_prices"]

    assert lost_by("days=30") == ["The price of 500,000\u00a0CZK no longer applies. It was for: Backup."]
    assert lost_by("days=31") == []
