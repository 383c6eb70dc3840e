"""Replace the sentences in which an import described its sizing up to format 9.

"Memory, vCPUs and disks are sized for 20 % growth." becomes the variants' growth, unless they have one, and likewise
the vCPUs per core. Such sentences are then removed, since the document states today's facts itself. So are the import's
questions about its file. What the architect has worked on stays. A later format has the sentences too, if the project
was begun that early.

Opening must change no finding and no bill. If the VMs have outgrown the sizing since, a figure would change them, so
an assumption mentions it instead, and the architect decides whether to require it.
"""

import re
from collections.abc import Sequence
from contextlib import suppress

from designer.analysis.run import analyse
from designer.assets.translations import others_than
from designer.base.texts import ENGLISH, Decimal, Message, msg
from designer.costs.parts import listed_parts
from designer.editing.requirements.imported_texts import is_source
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.register import RegisterEntry, RegisterKind, translations_of

_SENTENCES = (
    "The new nodes run {system}, with {product}.",
    "The new nodes run {system}.",
    "Memory, vCPUs and disks are sized for {growth} % growth.",
    (
        "A cluster at one site is to run all VMs with a node down, {headroom} % of its memory free and at most {ratio} "
        "vCPUs per core."
    ),
    "After the loss of a site, the other is to run all VMs with {headroom} % of its memory free.",
    "After the loss of a site, a physical core is to carry at most {ratio} vCPUs; CPU use is not considered.",
    "After the loss of a site, a physical core is to carry at most {ratio} vCPUs.",
    "With {product}, the standby is sized for all VMs.",
    (
        "With Hyper-V Replica, the standby is sized for all VMs, and the WAN for a daily change of {change} % of their "
        "disks."
    ),
    "VMs are packed onto CSVs by disk size; after growth, a CSV is at most 80 % full.",
    "Each VM has its own LUN, which after growth is at most 80 % full.",
    "All VMs run at the primary site, because only one site can write to their single CSV.",
    "The link between the racks is sized for two storage ports per node, not for a measured write load.",
    "The inventory has no write load for {unmeasured} VM{rest}",
    "The write load in the inventory is taken as the peak.",
    "Server models{parts} are typical values, to be confirmed.",
    "Server models, adapters and the latency between the sites are the defaults of a new design.",
    "{label} misses the sizing targets: after growth and {rest}",
)
_PATTERNS = tuple(re.sub(r"\\{(\w+)\\}", r"(?P<\1>.+)", re.escape(sentence)) for sentence in _SENTENCES)
_REQUIREMENTS = {"growth": "workload_growth_percent", "ratio": "vcpus_per_core"}
_QUESTION = r"Warning: (Rows? \d|Column “|Sheet “|Workbook:)"
_SIZED_FOR = r"(?:Sized for|Dimenzováno pro) (\d[\d,\s]*)VMs?(?: from|; zdroj:) .+?\.(?:\s+|$)"
"""The first sentence of a variant's description."""
_SKIPPED = r"(?:\d[\d,]* entr(?:y was|ies were) skipped: .+\.)?"


def without_sizing_sentences(project: Project) -> Project:
    """Return the project with the figures of its sizing sentences as facts, and without the sentences."""
    # An import stored each sentence in both languages, and an edited one has no translation.
    english = {entry.text: entry.text for entry in project.document.translations} | project.document.own_words("en")
    entries = []
    figures: dict[str, tuple[str, RegisterEntry]] = {}
    for entry in project.registers:
        is_imported = entry.kind is RegisterKind.ASSUMPTION and is_source(entry.reason)
        wording = english.get(entry.text, "").replace("\u00a0", " ") if is_imported else ""
        sizing = next(filter(None, (re.fullmatch(pattern, wording) for pattern in _PATTERNS)), None)
        if sizing and not (entry.owner or entry.status):
            # The latest import has the last word.
            figures |= {name: (figure, entry) for name, figure in sizing.groupdict().items()}
        if not sizing and not re.match(_QUESTION, wording):
            entries.append(entry)
        elif _is_worked_on(entry):
            entries.append(entry.evolve(reason=""))  # it is the architect's now, so no update replaces it

    for name, field in _REQUIREMENTS.items():
        if name not in figures or _states(project.designs, field):
            continue
        figure, entry = figures[name]
        with suppress(ValueError):  # a figure that today's field does not take
            stated = _with_requirement(project, field, figure)
            if _results(stated) == _results(project):
                project = stated
            elif all(kept.id != entry.id for kept in entries):
                remark = _unchecked_text(name, figure)
                entries.append(entry.evolve(text=ENGLISH.render(remark), reason=""))
                translated = translations_of([remark], ENGLISH, others_than("en"))
                project = project.evolve(document=project.document.with_new_translations(translated))

    designs = tuple(_described(design, english) for design in project.designs)
    before = {entry.text for entry in project.registers} | {design.description for design in project.designs}
    gone = before - {entry.text for entry in entries} - {design.description for design in designs}
    translations = tuple(entry for entry in project.document.translations if entry.text not in gone)
    return project.evolve(
        designs=designs, registers=tuple(entries), document=project.document.evolve(translations=translations)
    )


def _unchecked_text(name: str, figure: str) -> Message:
    number = Decimal(float(figure.replace(",", "")), keep_zeros=False)
    if name == "growth":
        return msg("The first sizing allowed for {growth}\u00a0% growth. The results do not include it.", growth=number)
    return msg("The first sizing allowed {ratio} vCPUs per core. The results do not check that.", ratio=number)


def _results(project: Project) -> list[object]:
    """Return each variant's findings and the parts of its bill."""
    results: list[object] = []
    for design in project.designs:
        results.append([(finding.rule, finding.subjects) for finding in analyse(design)])
        results.append([(part.kind, part.count) for part in listed_parts(design)])
    return results


def _is_worked_on(entry: RegisterEntry) -> bool:
    return entry != RegisterEntry(id=entry.id, kind=entry.kind, text=entry.text, reason=entry.reason)


def _described(design: Design, english: dict[str, str]) -> Design:
    """Remove the import's description. One that the architect has extended loses only a count of VMs that is wrong."""
    generated = re.match(_SIZED_FOR, design.description)
    if generated is None:
        return design
    if re.fullmatch(_SIZED_FOR + _SKIPPED, english.get(design.description, "")):
        return design.evolve(description="")
    count = re.sub(r"\D", "", generated[1])
    is_true = count in {str(len(design.vms)), str(sum(vm.is_vm for vm in design.vms))}
    is_imported = any(text.startswith(generated[0].strip()) for text in english)
    return design.evolve(description=design.description[generated.end() :]) if is_imported and not is_true else design


def _states(designs: Sequence[Design], field: str) -> bool:
    return any(getattr(design.cluster.requirements, field) is not None for design in designs)


def _with_requirement(project: Project, field: str, figure: str) -> Project:
    """State it in the baselines too, so that it is not listed as a change since an issued version."""
    number = float(figure.replace(",", ""))
    value = int(number) if number.is_integer() else number

    def stating(designs: Sequence[Design]) -> tuple[Design, ...]:
        stated = []
        for design in designs:
            requirements = design.cluster.requirements.evolve(**{field: value})
            stated.append(design.evolve(cluster=design.cluster.evolve(requirements=requirements)))
        return tuple(stated)

    baselines = tuple(
        baseline if _states(baseline.designs, field) else baseline.evolve(designs=stating(baseline.designs))
        for baseline in project.kept_baselines
    )
    return project.evolve(designs=stating(project.designs), kept_baselines=baselines)
