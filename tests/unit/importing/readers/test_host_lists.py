"""Hosts are not taken for VMs, and the names of guests are not taken for hosts."""

import pytest

from tests.support.lists import estate_of, warnings

POWERCLI = {
    "report": "Name;Total CPU(GHz);Total CPU(/Core);Free CPU(GHz);Total Memory(GB)\na;83,2;32;7;512\nb;83,2;32;9;512",
    "Get-VMHost": "Name,PowerState,NumCpu,CpuUsageMhz,CpuTotalMhz,MemoryUsageGB,MemoryTotalGB\n"
    "a,PoweredOn,32,900,83200,100,512\nb,PoweredOn,32,800,83200,90,512",
}


@pytest.mark.parametrize("case", POWERCLI)
def test_a_powercli_list_of_hosts_gives_hosts(case):
    estate = estate_of(POWERCLI[case])

    sizes = [(host.name, host.sockets * host.cores_per_socket, host.memory_mib) for host in estate.hosts]
    assert (sizes, estate.machines) == ([("a", 32, 512 * 1024), ("b", 32, 512 * 1024)], ())


def test_entries_with_the_names_and_the_memory_of_hosts_are_asked_about():
    text = "Name,Cores,RAM (GB),Disk (GB)\nesx01,32,512,960\nesx02,32,512,960"
    (question,) = estate_of(text).questions

    as_hosts, as_vms = (estate_of(text, answer.choices) for answer in question.answers)

    assert (len(as_hosts.hosts), len(as_hosts.machines), warnings(as_hosts)) == (2, 0, [])
    assert (len(as_vms.hosts), len(as_vms.machines), warnings(as_vms)) == (0, 2, [])


@pytest.mark.parametrize("heading", ["Computer Name", "Hostname", "Server"])
@pytest.mark.parametrize(
    ("values", "are_hosts"),
    [("SQL01 APP01 WEB01", False), ("HV01 HV02 HV03", True), ("mars mars venus", True)],
)
def test_a_name_that_no_two_vms_share_is_the_guests_unless_it_is_a_hosts(heading, values, are_hosts):
    rows = [f"Service {letter},{value},4,16" for letter, value in zip("ABC", values.split(), strict=True)]

    estate = estate_of("\n".join([f"VM Name,{heading},vCPU,RAM (GB)", *rows]))

    assert [vm.host for vm in estate.machines] == (values.split() if are_hosts else [""] * 3)


def test_the_computer_name_of_get_vm_is_always_the_host():
    estate = estate_of("Name,ComputerName,ProcessorCount,MemoryStartup\ndc,mars,2,4GB\nsql,venus,8,64GB")

    assert [vm.host for vm in estate.machines] == ["mars", "venus"]
