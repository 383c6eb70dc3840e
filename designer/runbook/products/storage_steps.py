"""What a kind of storage adds to each procedure. ``by_kind`` finds the entries of a design."""

from collections.abc import Iterable, Sequence
from typing import ClassVar

from designer.base.texts import Message
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.node import Node
from designer.model.site import Site
from designer.runbook.dialect import Dialect
from designer.runbook.steps import RunbookCommand, RunbookStep
from designer.runbook.timing.rehearsal import RehearsedFailure


class StorageSteps:
    """The places at which the procedures ask for steps, in the order of the runbook. The defaults add nothing."""

    services_nodes_in_turn: ClassVar[bool] = False
    """Whether the steps of :meth:`maintenance` resume each node before they pause the next."""
    pause_notes: ClassVar[tuple[Message, ...]] = ()
    """Warnings for the time in which all nodes of a site are paused."""
    outage_notes: ClassVar[tuple[Message, ...]] = ()
    """What the vendor says about switching a whole site off."""
    quorum_notes: ClassVar[tuple[Message, ...]] = ()
    restart_points: ClassVar[tuple[Message, ...]] = ()
    """Within one site: what forced quorum cannot do, and what must hold before stopped volumes are started."""
    only_node_notes: ClassVar[tuple[Message, ...]] = ()
    """Warnings for the maintenance of a node that is alone at its site."""
    power_off_points: ClassVar[tuple[Message, ...]] = ()
    """What to do when the arrays of both sites are powered off."""

    def prerequisites(self, design: Design) -> Iterable[Message]:
        return ()

    def prepare_arrays(self, design: Design, dialect: Dialect) -> Iterable[RunbookStep]:
        """Build, before the nodes get their features."""
        return ()

    def prepare_volumes(self, design: Design) -> Iterable[RunbookStep]:
        """Build, after the LUNs are formatted and before the cluster exists."""
        return ()

    def validation(self, design: Design) -> RunbookCommand | None:
        """Return the command that validates the nodes, if this kind needs particular tests."""
        return None

    def create_storage(self, design: Design) -> Iterable[RunbookStep]:
        """Build, as soon as the cluster exists."""
        return ()

    def start_replication(self, design: Design, dialect: Dialect) -> Iterable[RunbookStep]:
        """Build, once the disks belong to their roles."""
        return ()

    def before_move(self, design: Design, home: Site, to: Site) -> Iterable[RunbookStep]:
        """Planned move, before the VMs leave ``home``."""
        return ()

    def change_preference(self, design: Design, dialect: Dialect, home: Site, to: Site) -> Iterable[RunbookStep]:
        """Planned move and failback: the volumes that belong at ``home`` are now used at ``to``."""
        return ()

    def maintenance(self, design: Design, dialect: Dialect, site: Site) -> Iterable[RunbookStep]:
        """Planned move: the steps that replace pausing all nodes of the emptied site at once."""
        return ()

    def before_drain(self, design: Design, alone: Sequence[Node], name: str) -> Iterable[RunbookStep]:
        """Maintenance: the node in the PowerShell variable ``name`` may be one that is ``alone`` at its site."""
        return ()

    def repair(self, design: Design) -> Iterable[RunbookStep]:
        """Before a node or the cluster is stopped, and after it has returned."""
        return ()

    def check_takeover(self, design: Design, loss: RehearsedFailure) -> Iterable[RunbookStep]:
        """After a failure: the checks of storage that continues without a failover command."""
        return ()

    def recover(self, design: Design, failed_over: Iterable[LunPair]) -> Iterable[RunbookStep]:
        """After the repair: what volumes that have failed over need before they replicate again."""
        return ()

    def before_return(self, design: Design, luns: Iterable[LunPair], home: Site) -> Iterable[RunbookStep]:
        """Failback, before the VMs of ``luns`` return to ``home``."""
        return ()

    def before_cluster_stop(self) -> Iterable[RunbookStep]:
        """Full shutdown, once the VMs are off."""
        return ()

    def after_cluster_start(self) -> Iterable[RunbookStep]:
        """Cold start, before the volumes are brought online."""
        return ()
