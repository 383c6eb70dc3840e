"""A design in which everything that can be renamed without changing a result has another name."""

from string import ascii_letters, digits

from designer.model.design import Design
from designer.model.workload import VirtualMachine

MIRRORED = str.maketrans(ascii_letters + digits, ascii_letters[::-1] + digits[::-1])


def with_other_names(design: Design) -> Design:
    """Reverse the alphabetical order too, in case it breaks a tie."""
    kept = {vm.name for vm in design.vms if vm.is_domain_controller}  # such a name can give the role

    def other(element):
        name = element.name if element.name in kept else element.name.translate(MIRRORED)
        return element.renamed(name) if isinstance(element, VirtualMachine) else element.evolve(name=name)

    kinds = ("sites", "nodes", "arrays", "pools", "luns", "vms", "groups", "networks", "switches")
    return design.evolve(**{kind: tuple(map(other, getattr(design, kind))) for kind in kinds})
