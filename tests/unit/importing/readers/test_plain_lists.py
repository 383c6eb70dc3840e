"""Lists that people type: every row, column and sheet is either read rightly or named as not read."""

import pytest

from designer.importing.column_mapping import NO_CHOICES, ColumnChoices, Field
from designer.importing.draft import ImportOptions
from designer.importing.formats import preview, read
from designer.importing.import_summary import describe
from designer.importing.kinds import InventoryKind
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.errors import InventoryUnreadable
from designer.infrastructure.storage.capacity.usage import volume_usage
from tests.support.lists import reading_of
from tests.support.workbooks import rvtools, workbook

HEADS = ["Name", "RAM (GB)", "vCPU"]


def memory_gib(data: str | bytes, choices: ColumnChoices = NO_CHOICES) -> list[tuple[str, float]]:
    return [(vm.name, (vm.memory_mib or 0) / 1024) for vm in reading_of(data, choices).estate.machines]


def skipped(data: str | bytes) -> list[tuple[str, str]]:
    return [(entry.name, str(entry.reason)) for entry in reading_of(data).estate.skipped]


def refusal(data: str | bytes, choices: ColumnChoices = NO_CHOICES) -> str:
    with pytest.raises(InventoryUnreadable) as caught:
        reading_of(data, choices)
    return str(caught.value)


def test_title_group_and_total_rows_are_reported_and_not_imported():
    text = (
        "Servers in 2027\n\nName,RAM (GB),vCPU\nPlzeň,,\ncrm,12,2\nmail,20,4\nPlzeň total,32,6\n,,\n"
        "Name,RAM (GB),vCPU\ntotal-backup,6,1\nSubtotal,6,1\nCelkem (3 VM),38,7\n"
    )

    assert memory_gib(text) == [("crm", 12), ("mail", 20), ("total-backup", 6)]
    assert skipped(text) == [
        ("Servers in 2027", "title row"),
        ("Plzeň", "group heading or note"),
        ("Plzeň total", "total row"),
        ("Name", "repeated headings"),
        ("Subtotal", "total row"),
        ("Celkem (3 VM)", "total row"),
    ]


@pytest.mark.parametrize(
    ("head", "cells", "gib"),
    [
        ("RAM", ("12", "384"), (12, 384)),
        ("RAM", ("256", "4096"), (0.25, 4)),
        ("RAM", ("8.192", "16.384"), (8, 16)),
        ("RAM", ("12G", "48 GB RAM"), (12, 48)),
        ("RAM", ("512 MB", "6"), (0.5, 6)),
        ("GB RAM", ("512", "1024"), (512, 1024)),
        ("MEMORYGB", ("512", "1024"), (512, 1024)),
        ("Paměť [MB]", ("512", "128"), (0.5, 0.125)),
    ],
)
def test_a_column_has_one_unit(head, cells, gib):
    assert memory_gib(f"Name,{head}\na,{cells[0]}\nb,{cells[1]}") == [("a", gib[0]), ("b", gib[1])]


def test_a_row_of_units_gives_the_unit():
    assert memory_gib("Name,RAM\n,(GB)\na,1024") == [("a", 1024)]


def test_mixed_units_are_refused_until_one_is_chosen():
    text = "Name,RAM\na,8\nb,4096"

    assert "“RAM”" in refusal(text)
    assert "--unit memory=GiB" in refusal(text)
    assert memory_gib(text, ColumnChoices(units=((Field.MEMORY, "GiB"),))) == [("a", 8), ("b", 4096)]


@pytest.mark.parametrize("head", ["Disk", "DiskGB", "HDD", "Virtual Disk Size", "Velikost disku", "Úložiště (GB)"])
def test_disk_sizes_are_read_under_their_usual_headings(head):
    machines = reading_of(f"Name,RAM,{head}\na,4,300\nb,4,2.5 TB\nc,4,60 + 2 x 100\nd,4,30000").estate.machines

    assert [vm.disk_mib / 1024 for vm in machines] == [300, 2560, 260, 30_000]


def test_numbered_disks_add_up_and_a_datastore_is_no_size():
    found = reading_of("Name,RAM,Storage,Disk 1,Disk 2\na,4,gold,60,200")

    assert found.estate.machines[0].disk_mib == 260 * 1024
    assert found.mapping.unused_columns == ("Storage",)


@pytest.mark.parametrize(
    "data",
    [
        "Server name,Cores,Memory\ncrm,2,12\nmail,4,20",
        '"Name","PowerState","NumCpu","MemoryGB"\n"crm","PoweredOn","2","12"\n"mail","PoweredOn","4","20"',
        "VM,Power state,CPUs,Memory\ncrm,on,2,12\nmail,on,4,20",
        workbook({"Servers": [HEADS, ["crm", 12, 2], ["mail", 20, 4]]}),
        workbook({"Details": [["Made by", "Jana"]], "VMs": [HEADS, ["crm", 12, 2], ["mail", 20, 4]]}),
    ],
    ids=range(5),
)
def test_common_words_do_not_make_a_list_a_tools_export(data):
    assert reading_of(data).estate.origin.product == ("CSV" if isinstance(data, str) else "XLSX")
    assert memory_gib(data) == [("crm", 12), ("mail", 20)]


def test_a_named_format_needs_only_its_mandatory_columns():
    found = reading_of("Server name,Cores,Memory\ncrm,2,2048", kind=InventoryKind.AZURE_MIGRATE)

    assert (found.estate.origin.product, found.estate.machines[0].memory_mib) == ("Azure Migrate", 2048)


BOOK = workbook(
    {
        "Cover": [["Migration"]],
        "Plzeň": [[*HEADS, "Owner"], ["crm", 12, 2, "Jana"]],
        "Ostrava": [["Ostrava"], [], HEADS, ["mail", 20, 4]],
        "Hosts": [["Name", "RAM", "Cores"], ["hv1", 384, 32]],
        "Disks": [["VM", "Size GB"], ["crm", 60], ["crm", 200]],
        "Volumes": [["Name", "Size GB"], ["csv1", 4000]],
    }
)


def test_every_sheet_is_read_or_named():
    found = reading_of(BOOK)

    assert [(vm.name, vm.disk_mib) for vm in found.estate.machines] == [("crm", 260 * 1024), ("mail", None)]
    assert [(host.name, host.memory_mib) for host in found.estate.hosts] == [("hv1", 384 * 1024)]
    assert (found.mapping.unused_sheets, found.mapping.unused_columns) == (("Cover", "Volumes"), ("Owner",))


def test_sheets_can_be_chosen():
    assert memory_gib(BOOK, ColumnChoices(sheets=("ostrava",))) == [("mail", 20)]
    assert "Its sheets: Cover, Plzeň" in refusal(BOOK, ColumnChoices(sheets=("Brno",)))


def test_namesakes_are_two_vms_and_a_repeated_row_is_reported():
    text = "Name,Host,RAM\ndns,h1,2\ndns,h2,2\ndns,h1,2"

    assert [vm.host for vm in reading_of(text).estate.machines] == ["h1", "h2"]
    assert skipped(text) == [("dns", "listed more than once")]


def test_nodes_sites_and_states_are_read_in_any_letter_case():
    text = "Název;Nod;Lokalita;Paměť;Stav\na;h1;Plzeň;4;Běží\nb;H1;PLZEŇ;4;Vypnuto\n"
    text += "c;h2;Cheb;4;Active\nd;h2;Cheb;4;OFFLINE"
    design = reading_of(text).drafted(ImportOptions()).design

    assert [(node.name, design.name_of(node.site)) for node in design.nodes] == [("h1", "Plzeň"), ("h2", "Cheb")]
    assert [vm.name for vm in design.vms] == ["a", "c"]


def test_a_vms_own_host_name_is_no_host():
    found = reading_of("vm_name,memory_mb,num_cpus,hostname\ncrm,2048,6,crm.corp.example")

    assert [(vm.host, vm.processors) for vm in found.estate.machines] == [("", 6)]
    assert found.mapping.unused_columns == ("hostname",)


@pytest.mark.parametrize("separator", [";", "\t", "|"])
@pytest.mark.parametrize("encoding", ["cp1250", "utf-8-sig", "utf-16", "utf-16-be"])
def test_separator_and_encoding_change_nothing(separator, encoding):
    text = "Seznam, stav k 1. 3.\r\n\r\nNÁZEV;PAMĚŤ (GB)\r\nmzdy;2,5\r\n;\r\núčty;1 024\r\n".replace(";", separator)

    assert memory_gib(text.encode(encoding)) == [("mzdy", 2.5), ("účty", 1024)]


def test_numbers_that_a_workbook_holds_as_text_show_their_decimal_mark():
    assert memory_gib(workbook({"A": [HEADS, ["a", "1.024,5", 2], ["b", "1.500", 2]]})) == [("a", 1024.5), ("b", 1500)]


@pytest.mark.parametrize(
    "text",
    [
        "Name,Status,Site,Role,Manufacturer,Type\nh1,Active,Plzeň,Server,HPE,DL380\nh2,Active,Cheb,Server,HPE,DL380",
        "Host,Site,RAM (GB)\nh1,Plzeň,64\nh2,Cheb,64",
        "Name,Site,RAM,Sockets\nh1,Plzeň,64,2\nh2,Cheb,64,2",
        "Název,Lokalita,Paměť,Jádra\nh1,Plzeň,512,32\nh2,Cheb,512,32",
    ],
)
def test_a_list_of_hosts_gives_hosts(text):
    estate = reading_of(text).estate

    assert ([(host.name, host.site) for host in estate.hosts], estate.machines) == (
        [("h1", "Plzeň"), ("h2", "Cheb")],
        (),
    )


def test_two_tables_on_one_sheet_are_both_read():
    estate = reading_of("Host,RAM,Sockets\nh1,512,2\n\nVM,vCPU,RAM,Host\ncrm,2,12,h1").estate

    assert [entry.memory_mib for entry in (*estate.hosts, *estate.machines)] == [512 * 1024, 12 * 1024]


@pytest.mark.parametrize(("listed", "notes"), [("ESX1", 0), ("10.0.0.1", 1)])
def test_short_and_full_host_names_are_matched_or_the_mismatch_is_stated(listed, notes):
    sheets = {"vInfo": [["VM", "Host"], ["a", "esx1.corp.example"]], "vHost": [["Host", "# Memory"], [listed, 65_536]]}
    estate = reading_of(workbook(sheets)).estate

    assert estate.machines[0].host == listed
    assert sum("is not in the list of hosts" in str(note) for note in estate.assumptions) == notes


def test_unknown_headings_are_previewed_and_can_be_assigned():
    text = "Inventar\nGerät,Speicher\ncrm,12"
    choices = ColumnChoices(columns=(("gerät", Field.NAME), ("Speicher", Field.MEMORY)))

    assert "--column “Gerät=name”" in refusal(text)
    assert preview(Contents("list", text.encode())).sheets[0].preview == (("crm", "12"),)
    assert memory_gib(text, choices) == [("crm", 12)]
    assert "no column “Size”" in refusal(text, ColumnChoices(columns=(("Size", None),)))


def test_an_export_accounts_for_its_columns_and_sheets():
    data = rvtools(vUSB=[["VM"], ["a"]])
    mapping = reading_of(data).mapping

    assert "vUSB" in mapping.unused_sheets
    assert {"Annotation", "Memory"} & set(mapping.unused_columns) == {"Annotation"}
    assert "--kind hyperv" in refusal(data, ColumnChoices(sheets=("vInfo",)))


@pytest.mark.every_case
def test_too_many_rows_are_refused_with_the_limit(monkeypatch):
    assert "100,000 rows" in refusal("Name,RAM\n" + "a,4\n" * 500_000)
    monkeypatch.setattr("designer.importing.parsing.errors.MOST_ROWS", 2)
    assert "2 rows" in refusal(workbook({"A": [HEADS, ["a", 4, 2], ["b", 4, 2]]}))


def test_a_plain_list_is_not_credited_to_hyper_v():
    found, parsed = read(Contents("list", b"Name,RAM\ncrm,12"))

    assert (found.kind, found.product) == (InventoryKind.HYPER_V, "CSV")
    assert str(describe(parsed.drafted(ImportOptions()))).startswith("Imported from CSV:")


@pytest.mark.parametrize("rows", ["hana1,Plzeň,512\nhana2,Cheb,512", "mars,Plzeň,512\nvenus,Cheb,192"])
def test_large_vms_with_sites_stay_vms(rows):
    estate = reading_of(f"Name,Site,RAM (GB)\n{rows}").estate

    assert (len(estate.machines), estate.hosts) == (2, ())


def test_hosts_recognised_only_by_size_and_name_are_an_assumption():
    text = "Name,Site,RAM (GB)\nhv1,Plzeň,512\nhv2,Cheb,384"
    estate = reading_of(text).estate

    assert [host.name for host in estate.hosts] == ["hv1", "hv2"]
    assert "read as hosts" in str(estate.assumptions[0])
    assert memory_gib(text, ColumnChoices(columns=(("Name", Field.NAME),))) == [("hv1", 512), ("hv2", 384)]


def test_vms_without_hosts_run_at_the_sites_they_name():
    parsed = reading_of("Název;Lokalita;RAM\na;Cheb;4\nb;Plzeň;4\nc;Plzeň;4\nd;Aš;4")
    draft = parsed.drafted(ImportOptions())
    design = draft.design

    assert [design.name_of(design.node(vm.node).site) for vm in design.vms] == ["Cheb", "Plzeň", "Plzeň", "Plzeň"]
    assert "The VMs of 1 further site run at the primary site." in map(str, draft.assumptions)
    assert "Plzeň" not in repr(parsed.drafted(ImportOptions(pseudonyms=True)).design)


def test_counts_and_power_are_read_under_spoken_headings():
    machines = reading_of("VM Name,# of CPUs,RAM,Power\na,6,8,On\nb,4,8,Off").estate.machines

    assert [(vm.processors, vm.is_running) for vm in machines] == [(6, True), (4, False)]


def test_a_lun_as_large_as_its_vms_disks_is_not_overfull():
    design = reading_of("Name,RAM,Disk\na,4,200.5 GB").drafted(ImportOptions()).design

    assert [(use.size_gib, use.is_overfull) for use in volume_usage(design).values()] == [(201, False)]


@pytest.mark.parametrize(
    "heads", ["Jádra CPU,Velikost RAM,Disková kapacita", "Allocated vCPU,Allocated memory (GB),Disks (GB)"]
)
def test_sizes_are_read_under_longer_headings(heads):
    (vm,) = reading_of(f"Name,{heads}\na,6,12,300").estate.machines

    assert (vm.processors, vm.memory_mib, vm.disk_mib) == (6, 12 * 1024, 300 * 1024)
