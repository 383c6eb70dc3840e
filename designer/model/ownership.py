"""Equipment that the client owns: it is listed, but neither ordered nor sized (docs/prices.md)."""

from designer.model.design import Design, Element

_EQUIPMENT = ("nodes", "arrays", "switches", "replication_links", "network_links")


def owned_ids(design: Design) -> frozenset[str]:
    return frozenset(it.id for name in _EQUIPMENT for it in getattr(design, name) if it.owned)


def as_bought(element: Element) -> Element:
    ticked = [name for name in ("owned", "fabrics_owned") if getattr(element, name, False)]
    return element.evolve(**dict.fromkeys(ticked, False)) if ticked else element


def with_all_bought(design: Design) -> Design:
    return design.evolve(**{name: tuple(map(as_bought, getattr(design, name))) for name in _EQUIPMENT})
