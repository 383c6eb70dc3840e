"""A design in which everything that can be renamed without changing a result has another name."""

from string import ascii_letters, digits

from designer.model.design import Design
from designer.model.workload import VirtualMachine

MIRRORED = str.maketrans(ascii_letters + digits, ascii_letters[::-1] + digits[::-1])


def with_other_names(design: Design) -> Design:
    """Reverse the alphabetical order too, in case it breaks a tie."""

    def other(element):
        name = element.name.translate(MIRRORED)
        if not isinstance(element, VirtualMachine):
            return element.evolve(name=name)
        renamed = element.renamed(name)
        return renamed if renamed.is_domain_controller == element.is_domain_controller else element

    kinds = ("sites", "nodes", "arrays", "pools", "luns", "vms", "groups", "networks", "switches")
    return design.evolve(**{kind: tuple(map(other, getattr(design, kind))) for kind in kinds})
