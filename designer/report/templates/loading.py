"""Load a company template for a project, without the hidden text that an earlier release left in its Office files."""

import os
from contextlib import suppress

from designer.base.errors import ReportFailed
from designer.model.project_data.company_template import CompanyTemplate
from designer.persistence.template_file import read_company_template
lazy from designer.report.office.powerpoint.firm_file import stored_master
lazy from designer.report.office.word.stored_styles import stored_styles


def load_clean_template(path: str | os.PathLike[str]) -> CompanyTemplate:
    """Return the template to store in a project. Raises a ``DesignerError`` if the file is no valid template."""
    template, is_current = read_company_template(path)
    if is_current:
        return template
    # An Office file that cannot be read is refused when a document needs it. The rest of the template still serves.
    if word_file := template.word_file:
        with suppress(ReportFailed):
            template = template.evolve(word_styles=stored_styles(word_file))
    if master_file := template.slide_master_file:
        with suppress(ReportFailed):
            template = template.evolve(slide_master=stored_master(master_file))
    return template
