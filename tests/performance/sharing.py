"""An edit that reaches three variants of 1,000 VMs, beside the same edit in a project with one of them.

Run with ``python -m tests.performance.sharing``. Both go through the window's controller, without views. Exits with 1
if a shared edit takes more than three single ones.
"""

import gc
import sys
import time
from statistics import median

from designer.app.document.document_controller import DocumentController
from designer.costs.parts import parts_of
from designer.editing.commands.elements import AddElement, RemoveElements, RenameElement
from designer.editing.commands.properties import SetMemory, SetProperty
from designer.editing.requirements.commands import SetFact, SetWrites
from designer.editing.support.new_elements import ElementKind
from designer.model.prices import Price, PriceList
from tests.support.estates import three_architectures

AIM, ROUNDS = 3, 15
EDITS = {
    "growth": lambda n: SetFact("stretched", "growth", 21 + n),
    "distance": lambda n: SetFact("stretched", "distance", 31 + n),
    "site name": lambda n: RenameElement("stretched", "site-p", f"Site {n}"),
    "VLAN": lambda n: SetProperty("stretched", "net-vms", "vlan", 300 + n),
    "a VM's memory": lambda n: SetMemory("stretched", "vm-500", 1024 + n),
    "add a VM": lambda n: AddElement("stretched", ElementKind.VM, inside="p1", name=f"new {n}", wired=True),
    "remove a VM": lambda n: RemoveElements("stretched", (f"vm-{500 + n}",)),
    "all VMs' writes": lambda n: SetWrites("stretched", 100.0 + n),
}


def main() -> int:
    project, prices = three_architectures(1000, nodes=12), PriceList()
    for part in (part for design in project.designs for part in parts_of(design)):
        prices = prices.with_price(part.kind, Price(once=1000.0))
    ratios = []
    for title, three in (("no prices", project), ("prices", project.evolve(prices=prices))):
        for name, edit in EDITS.items():
            controllers = [DocumentController(three.evolve(designs=three.designs[:count])) for count in (1, 3)]
            rounds = [[_spent_ms(controller, edit(n)) for controller in controllers] for n in range(ROUNDS)]
            single, shared = map(median, zip(*rounds, strict=True))
            ratios.append(shared / single)
            sys.stdout.write(f"{title:10} {name:16} {single:6.1f} ms {shared:6.1f} ms {ratios[-1]:5.1f} times\n")
    return int(max(ratios) > AIM)


def _spent_ms(controller, command) -> float:
    controller.break_merging()
    gc.collect()
    start = time.process_time()
    controller.attempt(command)
    return 1000 * (time.process_time() - start)


if __name__ == "__main__":
    sys.exit(main())
