"""Where a variant's VMs run at one moment of an event."""

from designer.base.record import record
from designer.topology.down import Down


@record
class Census:
    """From ``time_us`` on: the VMs that run on each node, in design order, and whether any is starting.

    ``copies`` holds the sites whose storage is a copy that nothing there writes to.
    """

    time_us: int
    by_node: tuple[int, ...]
    down: Down
    is_starting: bool = False
    copies: frozenset[str] = frozenset()

    @property
    def running(self) -> int:
        return sum(self.by_node)
