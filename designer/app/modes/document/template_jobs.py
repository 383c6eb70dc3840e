"""The template dialog's jobs for a worker process. Imports no GUI code."""

from designer.model.project import Project
from designer.model.project_data.company_template import CompanyTemplate
from designer.report.templates.contents import TemplateEntry, template_conflicts, template_entries


def entries_to_save(project: Project) -> list[TemplateEntry]:
    """Return what a template could take from the project."""
    return list(template_entries(project))


def entries_to_replace(project: Project, template: CompanyTemplate) -> list[TemplateEntry]:
    """Return what the template has differently from the project."""
    return list(template_conflicts(project, template))
