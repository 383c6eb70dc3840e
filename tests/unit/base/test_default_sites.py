"""Default site names inside sentences."""

import pytest

from designer.assets.translations import others_than
from designer.base.texts import ENGLISH, msg, site_text
from designer.model.defaults.names import at_site_text, default_names_in
from designer.model.site import SiteRole

(CZECH,) = others_than("en")


@pytest.mark.parametrize(
    ("message", "english", "czech"),
    [
        (at_site_text("Primary site"), "at the primary site", "v primární lokalitě"),
        (at_site_text("Třetí lokalita"), "at the third site", "ve třetí lokalitě"),
        (at_site_text("Praha"), "at Praha", "v lokalitě Praha"),
        (msg("{site} fails", site="Primary site"), "The primary site fails", "Výpadek: primární lokalita"),
        (msg("Core network ({site})", site="Third site"), "Core network (Third site)", "Páteřní síť (Third site)"),
        (site_text("Secondary site"), "the secondary site", "sekundární lokalita"),
        (
            msg("Draw a LAN link between {sites}.", sites=("Primary site", "Secondary site")),
            "Draw a LAN link between the primary site and the secondary site.",
            "Nakreslete linku LAN mezi primární a sekundární lokalitou.",
        ),
    ],
)
def test_a_default_name_is_ordinary_words_in_a_sentence_and_a_name_in_a_label(message, english, czech):
    assert ENGLISH.render(message) == english
    assert CZECH.render(message).replace("\u00a0", " ") == czech


def test_a_typed_name_beside_a_default_one_stays_as_it_is():
    both = msg("Draw a LAN link between {sites}.", sites=("{Praha}", "Third site"))
    assert ENGLISH.render(both) == "Draw a LAN link between {Praha} and the third site."


@pytest.mark.parametrize("translator", [ENGLISH, CZECH])
def test_the_default_names_of_every_language_are_known(translator):
    names = map(default_names_in(translator).site, SiteRole)
    assert [str(site_text(name)) for name in names] == ["the primary site", "the secondary site", "the third site"]
