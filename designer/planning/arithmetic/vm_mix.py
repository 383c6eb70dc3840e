"""Named mixes of small, medium and large VMs, for a design that has no inventory yet. The sizes are assumptions."""

from collections.abc import Iterable

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.model.workload import VirtualMachine


class VmSize(Struct, frozen=True):
    vcpus: int
    memory_mib: int
    disk_gib: int


SMALL, MEDIUM, LARGE = VmSize(2, 4096, 80), VmSize(4, 16_384, 200), VmSize(8, 32_768, 500)


class VmMix(Struct, frozen=True):
    """The shares of small and medium VMs, in per cent; the rest are large."""

    id: str
    label: Message
    small_percent: int
    medium_percent: int

    @property
    def about(self) -> Message:
        return msg(
            "{small}\u00a0% small (2 vCPUs, 4\u00a0GiB), {medium}\u00a0% medium (4 vCPUs, 16\u00a0GiB), "
            "{large}\u00a0% large (8 vCPUs, 32\u00a0GiB)",
            small=self.small_percent,
            medium=self.medium_percent,
            large=100 - self.small_percent - self.medium_percent,
        )

    def sizes(self, count: int) -> tuple[VmSize, ...]:
        """Return ``count`` sizes, small ones first, so that dealing them in order balances the load."""
        small = (count * self.small_percent + 50) // 100
        medium = (count * (self.small_percent + self.medium_percent) + 50) // 100 - small
        return (SMALL,) * small + (MEDIUM,) * medium + (LARGE,) * (count - small - medium)


GENERAL = VmMix("general", msg("General purpose"), 60, 30)
VM_MIXES: tuple[VmMix, ...] = (
    GENERAL,
    VmMix("light", msg("Mostly small VMs"), 90, 10),
    VmMix("heavy", msg("Databases and applications"), 20, 40),
)


def is_mix(vms: Iterable[VirtualMachine]) -> bool:
    """Whether the VMs are all of one size, or only of the three sizes of a mix."""
    sizes = {(vm.memory.startup_mib, vm.memory.demand_mib, vm.disk_gib) for vm in vms}
    return len(sizes) == 1 or sizes <= {(size.memory_mib, None, size.disk_gib) for size in (SMALL, MEDIUM, LARGE)}
