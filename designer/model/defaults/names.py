"""Default names of new elements, in the user's language, and names that are derived from others."""

from collections.abc import Iterable

from msgspec import Struct

from designer.base.texts import Message, Translator, as_message, msg, msg_in
from designer.model.site import SiteRole
from designer.model.storage.catalogue import PRODUCTS
from designer.model.surroundings import BoxIcon, ExternalBox

_MEDIATOR = "Mediator"
_MEDIATOR_PRODUCTS = frozenset(product.arbitration.mediator for product in PRODUCTS if product.arbitration)
BOX_NAMES = {
    BoxIcon.SERVER: msg_in("name", "Server"),
    BoxIcon.BACKUP: msg_in("name", "Backup server"),
    BoxIcon.FIREWALL: msg_in("name", "Firewall"),
    BoxIcon.ROUTER: msg_in("name", "Router"),
    BoxIcon.SWITCH: msg_in("name", "Switch"),
    BoxIcon.DIRECTORY: msg_in("name", "Domain controller"),
    BoxIcon.DATABASE: msg_in("name", "Database"),
    BoxIcon.USERS: msg_in("name", "Users"),
    BoxIcon.CLOUD: msg_in("name", "Cloud"),
    BoxIcon.PLAIN: msg_in("name", "Box"),
}
REPOSITORY_NAMES = {
    "Backups": msg_in("name", "Backups"),
    "Backup copy": msg_in("name", "Backup copy"),
    "Off-site copy": msg_in("name", "Off-site copy"),
}
"""The boxes of the backup repository and of its copy, by their stored names."""


class DefaultNames(Struct, frozen=True):
    """Name templates; ``{letter}`` identifies an array's site."""

    primary_site: str = "Primary site"
    secondary_site: str = "Secondary site"
    third_site: str = "Third site"
    array: str = "Array {letter}"
    network: str = "Network {number}"
    note: str = "Note"
    first_rack: str = "Rack 1"
    second_rack: str = "Rack 2"
    document_title: str = "Hyper-V failover cluster"
    one_site: str = "{nodes}+0 single-site"
    stretched: str = "{nodes} stretched"
    boxes: tuple[str, ...] = tuple(name.text for name in BOX_NAMES.values())
    frame: str = "Frame"

    def box(self, icon: BoxIcon) -> str:
        return self.boxes[list(BOX_NAMES).index(icon)]

    def rack(self, role: SiteRole) -> str:
        """Return the name of the primary or secondary site in a campus cluster."""
        return self.first_rack if role is SiteRole.PRIMARY else self.second_rack

    def site(self, role: SiteRole) -> str:
        names = {SiteRole.PRIMARY: self.primary_site, SiteRole.SECONDARY: self.secondary_site}
        return names.get(role, self.third_site)

    def array_at(self, letter: str) -> str:
        return self.array.replace("{letter}", letter)

    def network_number(self, number: str) -> str:
        return self.network.replace("{number}", number)


ENGLISH_NAMES = DefaultNames()


def default_names_in(translator: Translator) -> DefaultNames:
    return DefaultNames(
        primary_site=translator.render(msg_in("name", "Primary site")),
        secondary_site=translator.render(msg_in("name", "Secondary site")),
        third_site=translator.render(msg_in("name", "Third site")),
        array=translator.render(msg_in("name", "Array {letter}", letter="{letter}")),
        network=translator.render(msg_in("name", "Network {number}", number="{number}")),
        note=translator.render(msg_in("name", "Note")),
        first_rack=translator.render(msg_in("name", "Rack 1")),
        second_rack=translator.render(msg_in("name", "Rack 2")),
        document_title=translator.render(msg("Hyper-V failover cluster")),
        one_site=translator.render(msg_in("name", "{nodes}+0 single-site", nodes="{nodes}")),
        stretched=translator.render(msg_in("name", "{nodes} stretched", nodes="{nodes}")),
        boxes=tuple(map(translator.render, BOX_NAMES.values())),
        frame=translator.render(msg_in("box", "Frame")),
    )


def unique_names(
    stems: Iterable[str], taken: Iterable[str] = (), *, suffix: str = "", longest: int = 255, joint: str = " "
) -> list[str]:
    """Append ``suffix`` to each stem, shortened to fit, and number the names that Windows would take for another.

    Case is ignored. Stems that fit unshortened choose first, and a number never takes another stem's name.
    """
    wanted, room = list(stems), longest - len(suffix)
    names = [stem[:room] + suffix for stem in wanted]
    used, reserved = {name[:longest].casefold() for name in taken}, {name.casefold() for name in names}
    for at in sorted(range(len(names)), key=lambda at: len(wanted[at]) > room):
        number = 1
        while (key := names[at].casefold()) in used or (number > 1 and key in reserved):
            number += 1
            ending = f"{joint}{number}{suffix}"
            names[at] = wanted[at][: longest - len(ending)] + ending
        used.add(key)
    return names


def at_site_text(name: str) -> Message:
    """Place something at a site inside a sentence: "at Brno", but "at the third site" for a default name."""
    return msg_in("place", "at {site}", site=name)


def box_name(box: ExternalBox) -> Message | str:
    return REPOSITORY_NAMES.get(box.name, box.name) if box.is_repository else box.name


def mediator_title(name: str) -> Message | str:
    """Name a mediator by its kind, with the vendor's product as the explanation. A typed name stands alone."""
    if name == _MEDIATOR:
        return msg("Mediator")
    hides_kind = name in _MEDIATOR_PRODUCTS and _MEDIATOR not in name
    return msg("Mediator ({product})", product=name) if hides_kind else name


def mediator_text(name: str) -> Message:
    """Name a mediator inside a sentence: a typed name such as "Pure1", or else "the mediator"."""
    return as_message(name) if is_typed_mediator(name) else msg_in("in a sentence", "the mediator")


def is_typed_mediator(name: str) -> bool:
    """Whether the architect named the mediator. The program gives it the name of the vendor's product."""
    return name != _MEDIATOR and name not in _MEDIATOR_PRODUCTS


def link_text(name: str) -> Message:
    """Name a link inside a sentence: "LAN link", but not "Backup link link"."""
    return as_message(name) if "link" in name.lower() else msg("{name} link", name=name)
