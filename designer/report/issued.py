"""The versions that belong to a project, and whether the project is still the latest of them.

A version is Final only in the release that issued it, because any other release may print other figures and advice.
"""

import hashlib
import re
from typing import Any

from designer import __version__
from designer.base.texts import Message, msg
from designer.model.project import Project
from designer.model.project_data.authoring import Paper
from designer.model.project_data.baseline import Baseline, IssuedDocument
from designer.model.project_data.register import DocumentStatus

_WHO_SET = {"__all__": {"set_values"}}
_NOT_PRINTED: dict[str, Any] = {
    "typed_label": True,
    "is_proposal": True,
    "had_local_paths": True,
    "listed_sizes": True,
    "has_chosen_fibre_channel": True,
    "nodes": _WHO_SET,
    "vms": _WHO_SET,
    "groups": _WHO_SET,
    "luns": _WHO_SET,
    "network_links": _WHO_SET,
    "replication_links": _WHO_SET,
    "cluster": {"entered_settings": True, "requirements": {"distance_km"}, "replica": {"set_values"}},
}
"""What the program notes about a design without changing it. The links hold the distance too."""


def history(project: Project) -> tuple[Baseline, ...]:
    """Return the versions and baselines that are of this design and customer, oldest first."""
    return tuple(it for it in project.kept_baselines if it.belongs_to(project.designs, project.document.customer))


def issued_versions(project: Project) -> tuple[Baseline, ...]:
    return tuple(baseline for baseline in history(project) if baseline.issued)


def next_version(project: Project) -> str:
    """Return the entered version unless it was issued; then count on from the latest. The first is 1.0."""
    names, version = [it.name for it in issued_versions(project)], project.document.version.strip()
    if not names:
        is_foreign = any(it.issued and it.name == version for it in project.kept_baselines)
        return "1.0" if is_foreign or not version or version.startswith("0.") else version
    version = names[-1] if version in {"", *names} else version
    while version in names:
        version, found = re.subn(r"[0-9]+$", lambda last: str(int(last[0]) + 1).zfill(len(last[0])), version)
        version += "" if found else ".1"
    return version


def content_fingerprint(project: Project) -> str:
    """Hash what the documents say. Only the release that made a hash can compare it."""
    template = project.document.template.evolve(paper=Paper.A4)
    details = project.document.evolve(
        version="", status=DocumentStatus.DRAFT, date="", template=template, text_bases=()
    )
    prices = project.prices
    if prices.product_list is not None:
        prices = prices.evolve(product_list=prices.product_list.without_checks())
    printed = project.evolve(document=details, kept_baselines=(), prices=prices)
    notes = {"designs": {"__all__": _NOT_PRINTED}}
    content = printed.model_dump_json(exclude_defaults=True, exclude=notes)
    return hashlib.sha256(content.encode()).hexdigest()


def is_of_this_release(issued: IssuedDocument) -> bool:
    return issued.release == __version__


def is_as_issued(project: Project, issued: IssuedDocument) -> bool:
    """Whether this release issued the version, and the project has not been edited since."""
    return is_of_this_release(issued) and issued.fingerprint == content_fingerprint(project)


def unedited_version(project: Project) -> Baseline | None:
    """Return the latest version if the project is as it was issued."""
    for latest in issued_versions(project)[-1:]:
        is_named = latest.name == project.document.version
        if is_named and latest.issued and is_as_issued(project, latest.issued):
            return latest
    return None


def unedited_version_about(project: Project, design_id: str | None) -> Baseline | None:
    """Return the unedited version if it describes this variant alone, or for None all variants."""
    version = unedited_version(project)
    if version is None or version.issued is None:
        return None
    is_alone = design_id is not None and len(project.designs) > 1
    is_same_variant = design_id in {None, version.issued.design}
    return version if is_same_variant and is_alone == version.issued.is_alone else None


def other_release_notice(project: Project) -> Message | None:
    """Explain why the document is a draft, if another release issued the latest version."""
    for latest in issued_versions(project)[-1:]:
        if latest.issued and not is_of_this_release(latest.issued):
            return msg(
                "This is a draft of version {next}, because another release of the program issued version {version}. "
                "Keep the files that were exported then, or issue the next version.",
                next=next_version(project),
                version=latest.name,
            )
    return None
