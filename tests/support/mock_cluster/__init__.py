"""Run a design's runbook script and the collector in PowerShell, against mock cmdlets that keep state.

The mocks refuse, for example, an unknown parameter or a VM on a disk that its node cannot write to. Build, with every
step run twice, must end in a cluster that the collector reads back as the design (except on 2008 R2). The other
procedures must leave every VM running where they put it, and a refusal must change nothing. The tests cover all
dialects, witnesses and network layouts, iSCSI, and the roles other than VMs. Without ``pwsh`` on ``PATH`` or in
``GEOCLUSTER_PWSH``, they are skipped.
"""

import json
import os
import shutil
import subprocess
from copy import replace
from dataclasses import dataclass
from ipaddress import ip_network
from pathlib import Path

from designer.base.texts import ENGLISH
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster
from designer.model.addresses import subnets_in
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.products import product_of
from designer.model.replica import ReplicaAuthentication
from designer.model.witness import WitnessKind
from designer.planning.network.addresses import address_plan
from designer.runbook.assemble import assemble
from designer.runbook.products.replica import replica_volumes
from designer.runbook.steps import RunbookProcedure
from designer.runbook.writers.script import script

POWERSHELL = os.environ.get("GEOCLUSTER_PWSH") or shutil.which("pwsh")
_HERE = Path(__file__).parent
_COLLECTOR = _HERE.parents[2] / "resources" / "collectors" / "hyper-v.ps1"
_MOCKS = ("state", "failover_clusters", "hyper_v", "network", "iscsi", "placement", "arrays", "replica")
_KINDS = {
    "srdf-ce": "srdf",
    "mirrorview-ce": "mirrorview",
    "storage-replica": "replica",
    "s2d-stretch": "replica",
    "srdf-metro": "metro",
    "peer-persistence": "peer",
    "snapmirror-active-sync": "ontap",
}
REPLICATION_SUBNET = "198.19.0.0"
_VALUES = {
    "ClusterAddress": "192.0.2.10",
    "WitnessShare": r"\\files\witness",
    "WitnessDisk": "Quorum",
    "BrokerAddress": "192.0.2.20",
    "PrimaryThumbprint": "AA",
    "StandbyThumbprint": "BB",
    "VMFolder": "V:",
    "ReplicationSubnet": REPLICATION_SUBNET,
}
ENGLISH_NAMES = {
    "Core": "Cluster Group",
    "Available": "Available Storage",
    "Tests": ["Storage", "Storage Spaces Direct", "Inventory", "Network", "System Configuration"],
}
"""The names that depend on the language of Windows."""


@dataclass(frozen=True)
class Result:
    """What an act left behind: each VM's state and node, the pairs' states, and the questions and changes in order."""

    error: str | None
    vms: dict[str, list[str]]
    pairs: list[str]
    events: list[str]

    @property
    def changes(self) -> list[str]:
        """The destructive actions."""
        return [event for event in self.events if event.startswith("changed: ")]


def perform(
    design: Design,
    acts: dict[str, dict[str, object]],
    folder: Path,
    names: dict = ENGLISH_NAMES,
    *,
    site: Design | None = None,
    further: tuple[RunbookProcedure, ...] = (),
) -> dict[str, Result]:
    """Perform the acts in order on one mock cluster; ``administrator.ps1`` lists their kinds.

    Of two clusters, the mocks are the bare hardware of one ``site``, or else both sites, already built. The ``further``
    procedures are added to the design's own.
    """
    runbook, module = assemble(design), folder / "FailoverClusters"
    runbook = replace(runbook, procedures=(*runbook.procedures, *further))
    module.mkdir()
    are_both = design.replica is not None and site is None
    files = (*_MOCKS, *(("two_sites",) if are_both else ()), "storage")
    mocks = "\n".join((_HERE / f"{name}.ps1").read_text("utf-8") for name in files)
    values = {blank.name: _VALUES.get(blank.name, "example") for blank in runbook.blanks if not blank.default}
    if "NodeName" in values:
        values["NodeName"] = design.nodes[-1].name
    for number, name in enumerate(("PrimaryAddresses", "StandbyAddresses"), start=1):
        if name in values:
            values[name] = str(folder / name)
            line = f"VM-01,192.0.2.{number},255.255.255.0,192.0.2.254,192.0.2.53"
            (folder / name).write_text(f"Name,Address,Mask,Gateway,Dns\n{line}\n", "utf-8")
    lab = _lab(site or design) | {"Names": names} | (_two_sites(design) if are_both else {})
    plan = {"Acts": [act | {"Name": name} for name, act in acts.items()], "Parameters": values}
    (module / "FailoverClusters.psm1").write_text(mocks, "utf-8")
    for name in ("ServerManager", "Hyper-V"):
        (folder / name).mkdir()
        (folder / name / f"{name}.psm1").touch()
    (folder / "runbook.ps1").write_text(script(runbook, ENGLISH), "utf-8", newline="")
    (folder / "lab.json").write_text(json.dumps(lab), "utf-8")
    (folder / "acts.json").write_text(json.dumps(plan | {"Collector": str(_COLLECTOR)}), "utf-8")
    environment = {
        "MOCK_LAB": str(folder / "lab.json"),
        "USERDNSDOMAIN": "example.com",
        "PSModulePath": str(folder),
        "POWERSHELL_TELEMETRY_OPTOUT": "1",
        "POWERSHELL_UPDATECHECK": "Off",
        "DOTNET_SYSTEM_GLOBALIZATION_INVARIANT": "1",
    }
    command = [POWERSHELL, "-NoProfile", "-NonInteractive", "-File", _HERE / "administrator.ps1", folder]
    done = subprocess.run(command, env=os.environ | environment, capture_output=True, timeout=300, check=False)
    assert done.returncode == 0, done.stderr.decode()
    results = json.loads((folder / "results.json").read_text("utf-8"))
    return {name: Result(**result) for name, result in zip(acts, results, strict=True)}


def _lab(design: Design) -> dict[str, object]:
    """Describe the hardware as it is delivered."""
    era = design.nodes[0].os.value
    servers = [
        {
            "Name": node.name,
            "Site": node.site,
            "Sockets": node.sockets,
            "Cores": node.cores_per_socket,
            "Caption": f"Microsoft Windows Server {era.replace('r2', ' R2')} Datacenter",
            "Adapters": [{"Name": port.name, "Mbit": port.rate_mbit} for port in node.ports]
            or [{"Name": design.name_of(nic.network), "Mbit": nic.rate_mbit} for nic in node.nics],
            "Switches": [],
            "VMHost": {
                "MemoryCapacity": (node.memory_mib - 100) * 2**20,
                "LogicalProcessorCount": node.logical_processors,
                "MaximumVirtualMachineMigrations": 2,
                "VirtualMachineMigrationPerformanceOption": "Compression",
            },
        }
        for node in design.nodes
    ]
    subnets = [
        {"Name": network.name, "Address": str(subnet.network_address), "Mask": str(subnet.netmask)}
        for number, network in enumerate(design.networks)
        for subnet in subnets_in(network.subnet) or [ip_network(f"198.18.{number}.0/24")]
    ]
    if replica_volumes(design):
        subnets.append({"Name": "Replication", "Address": REPLICATION_SUBNET, "Mask": "255.255.255.0"})
    luns = [_lun(design, lun) for lun in design.luns if len(design.pools) != 1]
    if design.witness is not None and design.witness.kind is WitnessKind.DISK:
        luns.append({"Name": _VALUES["WitnessDisk"], "Kind": "single", "Writable": "*"})
    return {
        "Year": int(era[:4]),
        "Servers": servers,
        "Subnets": subnets,
        "Arrays": {array.name: array.site for array in design.arrays},
        "Luns": [lun | {"Number": number} for number, lun in enumerate(luns, start=1)],
        "Portals": {
            str(it.planned.address): design.name_of(it.owner) for it in address_plan(design).devices if it.port
        },
        "Features": [],
        "Files": {},
    }


def _two_sites(design: Design) -> dict[str, object]:
    has_certificates = design.replica.authentication is ReplicaAuthentication.CERTIFICATE
    sites = [
        {
            "Id": cluster.nodes[0].site,
            "Cluster": cluster.cluster.name,
            "Broker": clusters_of(design).broker_name(cluster),
            "Nodes": [node.name for node in cluster.nodes],
            "Volumes": [f"Cluster Virtual Disk ({lun.name})" if cluster.pools else lun.name for lun in cluster.luns],
            "Thumbprint": thumbprint if has_certificates else "",
        }
        for cluster, thumbprint in zip(each_cluster(design), ("AA", "BB"), strict=True)
    ]
    return {"Sites": sites, "Vms": [{"Name": vm.name, "Node": design.name_of(vm.node)} for vm in design.vms]}


def _lun(design: Design, lun: LunPair) -> dict[str, object]:
    kind = _KINDS.get(product_of(design, lun).id, "active") if lun.r2 else "single"
    home = design.store(lun.r1.array).site
    return {
        "Name": lun.name,
        "Unit": design.name_of(lun.consistency_group or lun.id),
        "Kind": kind,
        "Size": lun.r1.size_gib * 2**30,
        "Home": home,
        "Away": design.store(lun.r2.array).site if lun.r2 else None,
        "Writable": "*" if kind in {"active", "metro", "peer", "ontap"} or design.is_single_site else home,
        "State": "Synchronized" if kind in {"srdf", "mirrorview", "metro"} else "Unpaired",
    }
