"""The option ``--service`` of ``update``, which marks a service that protects itself in every variant."""

from collections.abc import Iterator, Sequence

from designer.base.texts import Message, msg
from designer.cli.usage import Options, UsageError, one_of, shortened
from designer.editing.requirements.service_marks import MarkService, vms_of_service
from designer.editing.requirements.tiers import matching_vms
from designer.model.labels.choice_labels import name_of_choice
from designer.model.project import Project
from designer.model.services import services_of
from designer.model.workload import SERVICE_NAME_LENGTH, ServiceKind

_NONE = "none"
_Mark = tuple[str, ServiceKind | None]


def add_service_option(options: Options) -> None:
    about = msg(
        "mark a Service, or the VMs whose names match, as protecting itself; the kinds are {kinds}", kinds=_kinds()
    )
    options.repeatable("--service", metavar="NAME=KIND", read=_mark, about=about)


def service_commands(project: Project, marks: Sequence[_Mark]) -> Iterator[MarkService]:
    """Yield the commands that mark each named service in every variant.

    A name that no service has is taken as a pattern for VMs, because an inventory names no services. Raises
    ``UsageError`` if it matches no VM either.
    """
    for name, kind in marks:
        commands = [MarkService(design.id, name, kind) for design in project.designs if vms_of_service(design, name)]
        for design in () if commands else project.designs:
            if vms := matching_vms(design, name):
                service = vms[0].service or name.strip("*? ")[:SERVICE_NAME_LENGTH] or vms[0].name
                commands.append(MarkService(design.id, service, kind, tuple(vm.id for vm in vms)))
        if not commands:
            message = msg("No VM has the Service “{name}”, or a name that matches it.", name=shortened(name))
            raise UsageError("service-unknown", message)
        yield from commands


def service_lines(project: Project, marks: Sequence[_Mark]) -> list[Message]:
    """List the marked services, if the command has changed any."""
    if not marks:
        return []
    design = max(project.designs, key=lambda design: len(design.vms))
    lines = []
    for service in services_of(design):
        vms = tuple(vm.name for vm in service.members)
        lines.append(msg("{name} ({vms}): {kind}", name=service.name, vms=vms, kind=name_of_choice(service.kind)))
    return lines or [msg("No service is marked.")]


def _kinds() -> tuple[str, ...]:
    return *(kind.value for kind in ServiceKind), _NONE


def _mark(text: str) -> _Mark:
    name, _, word = text.rpartition("=")
    if not name.strip():
        raise UsageError("usage", msg("--service takes NAME=KIND, not “{text}”.", text=shortened(text)))
    kind = one_of("--service KIND", *_kinds())(word)
    return name.strip(), None if kind == _NONE else ServiceKind(kind)
