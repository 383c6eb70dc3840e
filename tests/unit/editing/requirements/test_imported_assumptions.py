"""What an import has assumed goes when it is corrected, and what it has collected stays when Today is marked."""

import json

import pytest

from designer.editing.commands.properties import SetProperty
from designer.editing.commands.today import MarkToday
from designer.editing.commands.variants import DuplicateDesign, ReplaceRegisterEntry
from designer.editing.requirements.imported_assumptions import entries_for, entries_in_use
from designer.model.era import Era
from designer.persistence.files import load
from designer.planning.blueprint import LAN, Blueprint, WitnessPlace, build
from tests.support.commands import in_process
from tests.support.edits import edited
from tests.support.old_files import with_sentences

pytestmark = pytest.mark.every_case

WITNESS = "The file share witness is at a third site.", "File share witness je ve třetí lokalitě."
LUNS = "Each VM has one dedicated LUN, sized to the total of its disks and replicated to the other site.", "LUNy"
CPUS = "Intel(R) Xeon(R) Gold 6130 CPU @ 2.10GHz", "Xeon Gold 6300"
VM_LIST = "Name,vCPU,Memory GiB\nweb,2,4\nsql,4,8\n"


def imported(folder, name, content, *options):
    (folder / name).write_text(content, encoding="utf-8")
    done = in_process("import", folder / name, "-o", folder / "a.geocluster", *options)
    assert done.returncode == 0, done.stderr
    return load(folder / "a.geocluster")


def collected(preferred_site):
    places = {"HV1": "Plzen", "HV2": "Brno"}
    host = {"MemoryCapacity": 1 << 37, "LogicalProcessorCount": 32}
    return json.dumps(
        {
            "Format": "geocluster/inventory/2",
            "Cluster": [{"Name": "CL", "SharedVolumesRoot": "C:\\ClusterStorage", "PreferredSite": preferred_site}],
            "FaultDomains": [
                *({"Name": site, "ParentName": "", "Type": "Site"} for site in places.values()),
                *({"Name": name, "ParentName": site, "Type": "Node"} for name, site in places.items()),
            ],
            "Hosts": [{"Name": name, "Processor": cpu, **host} for name, cpu in zip(places, CPUS, strict=True)],
            "VMs": [{"Name": "web", "ComputerName": "HV1", "ProcessorCount": 2, "MemoryStartup": 1 << 32}],
        }
    )


def texts(project, design):
    return [entry.text for entry in entries_for(project, design)]


def test_a_sentence_that_an_earlier_release_stored_with_the_word_node_still_goes(tmp_path):
    imported(tmp_path, "vms.csv", VM_LIST)
    path = tmp_path / "a.geocluster"
    path.write_text(path.read_text("utf-8").replace("Servers run", "Nodes run"), encoding="utf-8")
    project = load(path)
    design = project.designs[0]
    upgraded = design.evolve(nodes=tuple(node.evolve(os=Era.W2025) for node in design.nodes))

    assert any(text.startswith("Nodes run") for text in texts(project, design))
    assert not any(text.startswith("Nodes run") for text in texts(project.with_design(upgraded), upgraded))


@pytest.mark.parametrize("preferred", ["Plzen", "Brno", ""])
def test_today_keeps_the_collected_cpus_and_preferred_site(tmp_path, preferred):
    project = imported(tmp_path, "cluster.json", collected(preferred))

    today = edited(project, MarkToday(project.designs[0].id)).today

    site_id = today.cluster.quorum.preferred_site
    assert (today.name_of(site_id) if site_id else "") == preferred
    assert {node.cpu_family for node in today.nodes} == set(CPUS)


@pytest.mark.parametrize("language", ["en", "cs"])
@pytest.mark.parametrize(
    ("element_id", "path", "value", "count"),
    [
        ("vm-01", "guest_os", "Windows Server 2022", 1),
        ("vm-01", "dirty_mib_s", 50.0, 1),
        ("p1", "os", "2025", 1),
        (LAN, "rate_mbit", 25_000, 1),
        ("lun-01", "r2", None, 1),
        ("s1", "site", "site-p", 1),
        ("vm-01", "disk_gib", 500, 2),  # the assumed size, and the LUN that had the disk's size
        ("vm-01", "vcpus", 4, 0),
    ],
)
def test_an_assumption_goes_when_its_value_is_entered(tmp_path, language, element_id, path, value, count):
    project = imported(tmp_path, "vms.csv", VM_LIST, "--language", language)
    (design,) = project.designs
    assert entries_for(project, design) == project.registers

    corrected = edited(project, SetProperty(design.id, element_id, path, value))

    assert len(entries_in_use(corrected)) == len(project.registers) - count


@pytest.mark.parametrize("is_czech", [False, True])
@pytest.mark.parametrize(("path", "value"), [("kind", "cloud"), ("site", "site-p"), ("hosted_by", "vm-01")])
def test_a_copy_of_today_loses_only_the_assumption_that_it_changes(is_czech, path, value):
    design = build(Blueprint(2, 2, WitnessPlace.THIRD, vms=2))
    project = edited(with_sentences(design, WITNESS, LUNS, is_czech=is_czech), MarkToday(design.id))
    project = edited(project, DuplicateDesign(design.id))

    project = edited(project, SetProperty(project.designs[1].id, "witness", path, value))

    today, copy = project.designs
    assert texts(project, today) == [WITNESS[is_czech], LUNS[is_czech]]
    assert texts(project, copy) == [LUNS[is_czech]]


def test_a_sentence_that_the_architect_has_reworded_stays():
    project = with_sentences(build(Blueprint(2, 2, WitnessPlace.NONE, vms=2)), WITNESS)
    reworded = project.registers[0].evolve(text="The file share witness is at a third site from next year.")

    assert entries_in_use(project) == ()
    assert entries_in_use(edited(project, ReplaceRegisterEntry(reworded))) == (reworded,)
