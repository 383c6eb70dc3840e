"""The growth and the vCPU ratio for which an early release sized an import.

Opening such a project makes these figures requirements, unless the VMs have outgrown them and a result would change.
It then leaves a remark among the assumptions: "The first sizing allowed for 20 % growth. The results do not include
it." Sizing the variants anew must allow for the figure again, so that step turns the remark into the requirement.
"""

import re
from collections.abc import Collection, Iterator

from designer.editing.requirements.imported_texts import english_wordings
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.register import RegisterEntry

_REMARKS = {
    "workload_growth_percent": r"The first sizing allowed for ([\d,]+) % growth\. The results do not include it\.",
    "vcpus_per_core": r"The first sizing allowed ([\d.]+) vCPUs per core\. The results do not check that\.",
}
"""The remark for each field of the requirements."""


def with_first_sizing(project: Project, design_ids: Collection[str]) -> Project:
    """Require the remarked figures of these variants, wherever no other figure has been entered since."""
    for entry, field, figure in _remarks(project):
        for design in project.designs:
            requirements = design.cluster.requirements
            if design.id in design_ids and not design.is_today and getattr(requirements, field) is None:
                cluster = design.cluster.evolve(requirements=requirements.evolve(**{field: figure}))
                project = project.with_design(design.evolve(cluster=cluster))
        is_superseded = all(entry in superseded_remarks(project, design) for design in project.planned_designs)
        if is_superseded and not (entry.owner or entry.status):
            project = project.evolve(registers=tuple(other for other in project.registers if other is not entry))
    return project


def superseded_remarks(project: Project, design: Design) -> list[RegisterEntry]:
    """Return the remarks on figures that the variant has among its requirements by now."""
    requirements = design.cluster.requirements
    return [entry for entry, field, _ in _remarks(project) if getattr(requirements, field) is not None]


def _remarks(project: Project) -> Iterator[tuple[RegisterEntry, str, float]]:
    """Yield each remark with its field and its figure."""
    english = english_wordings(project)
    for entry in project.registers:
        for field, pattern in _REMARKS.items():
            if found := re.fullmatch(pattern, english.get(entry.text, "")):
                figure = float(found[1].replace(",", ""))
                yield entry, field, int(figure) if figure.is_integer() else figure
