"""Detect the CPU vendor, virtual hardware and Windows version from inventory strings."""

import re

from designer.model.era import Era
from designer.model.node import CpuVendor

_VIRTUAL = re.compile(
    r"virtual|vmware|qemu|kvm|bochs|xen|hvm domu|openstack|amazon ec2|google compute|nutanix ahv", re.IGNORECASE
)


def cpu_vendor_of(processor: str) -> CpuVendor | None:
    """Return the vendor in a CPU model name, or None."""
    name = processor.casefold()
    if "amd" in name or "epyc" in name or "opteron" in name:
        return CpuVendor.AMD
    return CpuVendor.INTEL if "intel" in name or "xeon" in name else None


def is_virtual(hardware: str) -> bool:
    """Return whether the manufacturer and model indicate a VM."""
    return _VIRTUAL.search(hardware) is not None


def era_of(system: str) -> Era | None:
    """Parse the Windows Server version from an OS name; None for any other system."""
    match = re.search(r"windows.*?server.*?\b(20\d\d)\b(\s*r2)?", system, re.IGNORECASE)
    match = match or re.search(r"hyper-v server.*?\b(20\d\d)\b(\s*r2)?", system, re.IGNORECASE)
    if match is None:
        return None
    word = f"{match[1]}{'r2' if match[2] else ''}"
    if word == "2008r2" and re.search(r"\bsp1\b|service pack 1|\b7601\b", system, re.IGNORECASE):
        word = "2008r2sp1"
    return next((era for era in Era if era.value == word), None)
