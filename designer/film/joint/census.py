"""Where a variant's VMs run at one moment of an event."""

from msgspec import Struct

from designer.film.status_rows import StatusRow
from designer.infrastructure.topology.down import Down

_NOTHING = Down()


class Census(Struct, frozen=True):
    """From ``time_us`` on: the VMs that run on each node, in design order, and whether any is starting.

    ``copies`` holds the sites whose storage is a copy that nothing there writes to. ``down`` has what has failed,
    and ``off`` what is switched off. ``paused`` names nodes, and ``shut_down_count`` counts VMs that are shut down.
    """

    time_us: int
    by_node: tuple[int, ...]
    down: Down
    is_starting: bool = False
    copies: frozenset[str] = frozenset()
    off: Down = _NOTHING
    paused: frozenset[str] = frozenset()
    shut_down_count: int = 0
    status: tuple[StatusRow, ...] = ()
    """In a scenario, the rows of Status other than that of the VMs."""

    @property
    def running(self) -> int:
        return sum(self.by_node)

    def is_as_planned(self, usual_count: int) -> bool:
        """Whether all that are missing from the usual number of running VMs were shut down on purpose."""
        return self.running + self.shut_down_count >= usual_count
