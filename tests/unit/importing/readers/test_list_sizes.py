"""Sizes in lists as people type and export them: read rightly, or with a warning."""

import pytest

from designer.assessment.assess import Assessment
from designer.comparison.metrics import headroom
from designer.importing.column_mapping import NO_CHOICES, ColumnChoices
from designer.importing.draft import Draft, ImportOptions
from designer.importing.missing_sizes import AnswersNeeded
from designer.importing.parsing.errors import InventoryUnreadable
from designer.importing.target_options import Target
from tests.support.lists import reading_of
from tests.support.workbooks import workbook

GIB = 1 << 30


def sizes(data: str | bytes) -> list[tuple[object, ...]]:
    """Return each VM's name, vCPUs, and memory and disks in GiB."""
    return [
        (vm.name, vm.processors, vm.memory_mib and vm.memory_mib / 1024, vm.disk_mib and vm.disk_mib / 1024)
        for vm in reading_of(data).estate.machines
    ]


def warnings(text: str, choices: ColumnChoices = NO_CHOICES) -> tuple[str, ...]:
    return tuple(str(question.warning()) for question in reading_of(text, choices).estate.open_questions)


def sized(text: str) -> Draft:
    return reading_of(text).drafted(ImportOptions(target=Target(nodes=((2, 2),))))


ONE_VM = [
    # Headings of scripts and typed lists
    "VM,# VCPUs,StartupRAMinMB,HD size allocated (GB)\ndb,4,16384,580",
    "Virtual Machine Name,numvcpus,memsize,Harddisk\ndb,4,16384,580",
    "Instance name,VMCPUCount,Static memory,HDDinGB\ndb,4,16,580",
    "Virtual server,vCPU quantity,Main memory,Allocated space\ndb,4,16,580",
    # Usage and counts beside the allocation
    "Name,CPU (%),Memory (%),Memory Size (GB),vCPUs assigned,Disk (GB)\ndb,35,60,16,4,580",
    "Name,CPU,Memory,vCPUs,RAM,Disk\n,MHz,%,,GB,GB\ndb,240,60,4,16,580",
    "Name,CPU,Memory,Cores,Defined RAM (GB),RAM size,Disk\ndb,35%,60%,4,,16,580",
    "Name,CPU,Memory,Cores,RAM,Disk\ndb,0.35,0.6,4,16,580",
    "Name,vCPU,RAM (used),RAM (allocated),Disk (free),Disk (total)\ndb,4,9,16,100,580",
    "VM,CPUs,Memory (GB),Disks,Total size (GB)\ndb,4,16,2,580",
    "VM,CPUs,Memory (GB),Number of disks,Used Space,Provisioned Space\ndb,4,16,2,212 GB,580 GB",
    f"vmid,name,node,maxcpu,maxmem,mem,maxdisk,disk,cpu\n100,db,pve1,4,{16 * GIB},{5 * GIB},{580 * GIB},0,0.03",
    "Name,VMHost,CPUCount,CPUUtilization,Memory,MemoryAvailablePercentage,TotalSize\ndb,hv1,4,12,16384,20,580 GB",
    "Název;Využití CPU;Počet vCPU;Využitá paměť;Přidělená RAM (GB);Počet disků;Disky celkem (GB)\ndb;7;4;9;16;2;580",
    "Servername;Anzahl CPUs;CPU-Auslastung;Arbeitsspeicher (GB);Platte belegt;Festplatte (GB)\ndb;4;7;16;90;580",
    (
        "Computer Name,Number of Processors,Number of Cores,Logical Processor Count,System Memory (MB),"
        "Disk Drive Size (GB),Machine Type\ndb,1,2,4,16384,580,Virtual"
    ),
    # Sockets and cores
    "VM Name,Sockets,Cores,Memory (GB),Disk (GB)\ndb,2,2,16,580",
    "name;sockets;cores;memory;disk\ndb;2;2;16384;580",
    "vm_name,num_of_sockets,cpu_per_socket,threads_per_core,mem_size_mb,disk_size_gb\ndb,2,1,2,16384,580",
    "VM Name,vCPUs,Cores per vCPU,Memory Capacity,Storage\ndb,2,2,16 GiB,580 GiB",
    "VM,CPUs,Sockets,Cores per socket,RAM (GB),Disk (GB)\ndb,4,2,2,16,580",
    "VM,Sockets,Total cores,RAM (GB),Disk (GB)\ndb,2,4,16,580",
    "Name;Sockel;Kerne;RAM (GB);Systemplatte (GB);Datenplatte (GB)\ndb;2;2;16;80;500",
    # Several disks
    "Name,vCPU,RAM (GB),Disk (GB),Disk 2 (GB),Disk 3 (GB)\ndb,4,16,80,500,",
    "Name,vCPU,RAM (GB),Disk (GB),Data disk (GB)\ndb,4,16,80,500",
    "Name,vCPU,RAM (GB),C: (GB),D: (GB),E: (GB)\ndb,4,16,80,400,100",
    "Name,vCPU,RAM (GB),OS (GB),Data (GB),Log (GB)\ndb,4,16,80,400,100",
    "Name,vCPU,RAM (GB),Disk,Disk,Disk\ndb,4,16,80,400,100",
    "name,cpus,memory_mb,os_disk_gb,data_disk_gb\ndb,4,16384,80,500",
    "Název;CPU;RAM;Systémový disk;Datový disk 1;Datový disk 2\ndb;4;16;80;400;100",
    "Name,vCPU,RAM (GB),Disk 1,Disk 2,Total disk\ndb,4,16,80,500,580",
    "Name,vCPU,RAM (GB),C:,D:,Storage (GB)\ndb,4,16,80,500,580",
    "Name,vCPU,RAM (GB),Disks (GB),\n,,,C:,D:\ndb,4,16,80,500",
    'Name,vCPU,RAM (GB),Disks (GB)\ndb,4,16,"80\n500"',
    'Name,vCPU,RAM (GB),Disks\ndb,4,16,"C: 80 GB, D: 500 GB"',
    "Name,vCPU,RAM (GB),Disks (GB)\ndb,4,16,80; 500",
    "Name,vCPU,RAM (GB),Disk\ndb,4,16,80 GB\n,,,250 GB\n,,,250 GB",
    "Name,vCPU,RAM (GB),Disk (GB)\ndb,4,16,290\ndb,,,290",
    "Name,vCPU,RAM (GB),Disk,Capacity (GB)\ndb,4,16,Hard disk 1,290\ndb,4,16,Hard disk 2,290",
    "Name,vCPU,RAM (GB),Disk,Disk 2,Disk 3\ndb,4,16,290,145,145",
    "Name,vCPU,RAM (GB),HDD,SSD\ndb,4,16,500,80",
    "Name,vCPU,RAM (GB),Actual Size,Virtual Size\ndb,4,16,100 GiB,580 GiB",
    # Consoles
    " VMID NAME  STATUS   CPUS MEM(MB)  BOOTDISK(GB) PID\n  100 db    running  4    16384    580.00 1234",
    "┌──┐\n│ name │ maxcpu │ maxmem │ maxdisk │\n╞══╡\n│ db │ 4 │ 16.00 GiB │ 580.00 GiB │\n└──┘",
]


@pytest.mark.parametrize("text", ONE_VM)
def test_the_allocation_is_read_however_it_is_laid_out(text):
    assert sizes(text) == [("db", 4, 16, 580)]
    assert warnings(text) == ()


@pytest.mark.parametrize(("heading", "cell"), [("CPU (MHz)", "240"), ("CPU", "240 MHz"), ("CPU %", "4")])
def test_cpu_load_leaves_the_vcpus_unknown(heading, cell):
    assert sizes(f"Name,{heading},RAM (GB),Disks\ndb,{cell},16,2") == [("db", None, 16, None)]


def test_the_console_table_of_get_vm_is_read():
    text = (
        "PS C:\\> Get-VM\n\n"
        "Name     State   CPUUsage(%) MemoryAssigned(M) Status             Version\n"
        "----     -----   ----------- ----------------- ------             -------\n"
        "app 01   Running 2                       16384 Operating normally 10.0\n"
        "database Running 14                       1024 Operating normally 10.0\n"
    )

    assert sizes(text) == [("app 01", None, 16, None), ("database", None, 1, None)]


def test_disks_under_a_merged_name_add_up_but_their_total_does_not():
    rows = [["Name", "RAM (GB)", "Disk (GB)"], ["db", 64, 100], [None, None, 500], ["app", 8, 50], [None, None, 650]]

    assert sizes(workbook({"Servers": rows})) == [("db", None, 64, 600), ("app", None, 8, 50)]


@pytest.mark.parametrize("heads", ["Server,Qty", "Název,Počet", "Rolle,Anzahl"])
def test_a_quantity_multiplies_its_row(heads):
    text = f"{heads},RAM (GB),Disk (GB)\nDC,2,8,80\n,,,20\nSQL,1,64,500\nSpare,0,4,40"

    assert sizes(text) == [("DC-01", None, 8, 100), ("DC-02", None, 8, 100), ("SQL", None, 64, 500)]
    assert [entry.name for entry in reading_of(text).estate.skipped] == ["Spare"]


@pytest.mark.parametrize("heads", ["vCPU,RAM (GB),Disk (GB)", "vCPU per VM,RAM/VM (GB),Data disk (GB)"])
def test_the_totals_of_a_row_are_not_multiplied_again(heads):
    text = f"Role,Qty,Total vCPU,Total RAM (GB),Total disk (GB),{heads}\n"
    text += "RDS,2,8,32,200,4,16,100\nRDS,1,4,16,100,4,16,100"

    assert sizes(text) == [(f"RDS-0{number}", 4, 16, 100) for number in (1, 2, 3)]
    assert warnings(text) == ()


def test_totals_alone_beside_a_quantity_are_a_warning():
    (warning,) = warnings("Server,Qty,Total RAM (GB)\nRDS,3,48")

    assert "“Total RAM (GB)”: Its numbers are read as sizes of one VM" in str(warning)


def test_entries_with_sockets_are_hosts_only_if_all_are_large_and_that_is_an_assumption():
    hosts = reading_of("Name,Sockets,Cores,RAM (GB)\na,2,16,256\nb,2,16,512").estate

    assert len(hosts.hosts) == 2
    assert "read as hosts" in str(hosts.assumptions[0])
    assert sizes("Name,Sockets,Cores,RAM (GB)\na,2,8,128\nb,1,4,16") == [("a", 16, 128, None), ("b", 4, 16, None)]


def test_quantities_have_a_limit():
    with pytest.raises(InventoryUnreadable, match="more than 10,000 VMs"):
        reading_of("Server,Qty,RAM (GB)\nVDI,6000,8\nRDS,4001,8")


@pytest.mark.parametrize("name", ["sum-01", "suma-01", "SUM", "total.1"])
def test_a_vm_named_like_a_total_is_kept(name):
    text = f"Name,vCPU,RAM (GB)\na,4,16\nb,4,16\n{name},6,24\nSumme,14,56"

    assert [vm[0] for vm in sizes(text)] == ["a", "b", name]


@pytest.mark.parametrize(("heading", "cell"), [("Archive (GB)", "900"), ("Extra", "2 TB"), ("", "900"), ("Cores", "8")])
def test_an_unread_column_that_could_be_a_size_is_a_warning_until_it_is_ignored(heading, cell):
    text, label = f"Name,vCPU,RAM (GB),Disk (GB),{heading},VLAN\ndb,4,16,80,{cell},120", heading or "#5"
    draft = sized(text)

    (warning,) = draft.warnings
    assert f"Column “{label}”: It holds numbers" in str(warning)
    assert warning not in draft.assumptions
    assert warnings(text, ColumnChoices(((label, None),))) == ()


def test_a_disk_size_whose_point_may_group_thousands_is_a_warning():
    (warning,) = warnings("Name,vCPU,RAM (GB),Disk (GB)\na,4,16,2.000")

    assert "“2.000” is read as a decimal number" in str(warning)
    assert warnings("Name;vCPU;RAM (GB);Disk (GB)\na;4;16;2.000") == ()


@pytest.mark.parametrize(
    ("heads", "meets"),
    [("vCPU,RAM,Disk", True), ("Port,RAM,Disk", None), ("vCPU,Port,Disk", None), ("vCPU,RAM,Port", None)],
)
def test_targets_are_not_met_while_a_column_is_missing(heads, meets):
    draft = sized(f"Name,{heads}\na,4,16,80\nb,4,16,80")

    assert len(draft.warnings) == (meets is None)
    assert draft.sizes[0].meets_targets is meets
    assert headroom(Assessment(draft.design)).is_met is meets


def test_a_refusal_asks_for_what_is_missing():
    with pytest.raises(InventoryUnreadable, match=r"has names under “Name”.*“HEADING=memory”"):
        reading_of("Name,Owner team,Bulk\napp,blue,16")


def test_a_nutanix_collector_workbook_has_its_sizes_on_other_sheets():
    data = workbook(
        {
            "vInfo": [["VM Name", "Power State", "MOID"], ["db", "poweredOn", "vm-1"], ["db", "poweredOn", "vm-2"]],
            "vCPU": [["VM Name", "vCPUs", "Peak %", "MOID"], ["db", 2, 50, "vm-2"], ["db", 16, 50, "vm-1"]],
            "vMemory": [["VM Name", "Size (MiB)", "MOID"], ["db", 131072, "vm-1"], ["db", 8192, "vm-2"]],
            "vDisk": [["VM Name", "Capacity (MiB)", "MOID"], ["db", 81920, "vm-1"], ["db", 512000, "vm-1"]],
        }
    )

    assert reading_of(data).estate.origin.product == "Nutanix Collector"
    assert sizes(data) == [("db", 16, 128, 580), ("db", 2, 8, None)]


def test_of_used_and_total_in_one_cell_the_total_is_read():
    heads = "RAM (used / total),Disk (used/allocated)"
    text = f"Name,vCPU,{heads}\na,2,512 / 8192 MB,20 GiB / 580 GiB\nb,4,3/16 GB,900 GB / 2 TB"

    assert sizes(text) == [("a", 2, 8, 580), ("b", 4, 16, 2048)]
    assert warnings(text) == ()


def test_a_pair_whose_first_size_is_larger_is_not_used_and_total():
    assert sizes("Name,RAM (GB),Disk (GB)\na,8,500 / 80\nb,8,60") == [("a", None, 8, 580), ("b", None, 8, 60)]


def test_a_further_disk_that_may_be_a_subtotal_is_a_warning():
    text = "Name,RAM (GB),Disk (GB)\na,8,100\nb,8,200\n,,300\nc,8,50\n,,50\nd,8,70\n,,170\n,,470"

    assert [vm[3] for vm in sizes(text)] == [100, 500, 100, 240]
    assert [question.rows for question in reading_of(text).estate.open_questions] == [(4,), (8,)]
    assert "is read as a further disk" in warnings(text)[0]


def test_a_quantity_multiplies_hosts_but_their_count_of_vms_does_not():
    rows = "Sockets,Cores per socket,RAM (GB)\nR750,Brno,2,2,16,512\nR750,Praha,2,2,16,256"
    hosts = reading_of(f"Host,Site,Qty,{rows}").estate.hosts

    assert [(host.name, host.site) for host in hosts] == [
        ("R750-01", "Brno"),
        ("R750-02", "Brno"),
        ("R750-03", "Praha"),
        ("R750-04", "Praha"),
    ]
    assert [host.name for host in reading_of(f"Host,Site,VM count,{rows}").estate.hosts] == ["R750"]


def test_threads_beside_sockets_and_cores_are_a_warning():
    (warning,) = warnings("Name,Sockets,Cores,Threads,RAM (GB)\na,2,2,2,8")

    assert "Column “Threads”" in str(warning)


def test_suspended_vms_need_their_sizes_too():
    with pytest.raises(AnswersNeeded):
        sized("Name,State,vCPU,RAM (GB),Disk (GB)\na,Running,2,8,80\nb,Saved,2,,80")
