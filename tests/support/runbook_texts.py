"""The steps of a runbook, and what they tell the administrator to type."""

from designer.runbook.assemble import assemble


def all_steps(design):
    return [step for procedure in assemble(design).procedures for step in procedure.steps]


def commands(*steps):
    return "\n".join(command.text for step in steps for command in step.commands)
