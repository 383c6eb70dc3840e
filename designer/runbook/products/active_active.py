"""Steps for active-active arrays: mirrors, mediator, host paths and the preferred side."""

from collections.abc import Iterable, Iterator
from copy import replace

from designer.base.grouping import group_by
from designer.base.texts import Message, msg, sentences
from designer.infrastructure.storage.arbitration import arbitration_of, lacks_preference
from designer.infrastructure.storage.selection import mirrored_volumes
from designer.model.array import LunPair
from designer.model.defaults.names import mediator_title
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.link import PLAIN_IP_PROTOCOLS
from designer.model.mediator import Mediator
from designer.model.products import mediator_of, product_of
from designer.model.scenario import Action, ActionKind
from designer.model.site import Site
from designer.runbook.dialect import Dialect, is_site_aware
from designer.runbook.products import storage
from designer.runbook.products.storage import Mirrors
from designer.runbook.products.storage_steps import StorageSteps
from designer.runbook.products.vendor_commands import ArrayCommands, ArraySide, Instruction, commands_of
from designer.runbook.provisioning.addressing import address_points
from designer.runbook.quoting import quoted
from designer.runbook.step_actions import resynchronize
from designer.runbook.steps import EVERY_ARRAY, FORCE_STORAGE, RunbookCommand, RunbookStep, StaffRole
from designer.runbook.timing.rehearsal import RehearsedFailure, copies_at
from designer.runbook.timing.waits import resync_wait

_MIRROR = msg("mirror these volumes synchronously to the other array, as the vendor's guide describes.")
_PREFER = msg("make this array the preferred side, as the vendor's guide describes.")
_RESYNC_FORCED = msg("If volumes were forced online, resynchronise the other array from the copies that the VMs use.")
MAP_AGAIN = msg(
    "If volumes were unmapped or host ports disabled, undo that once the copies are in sync. Check in MPIO that every "
    "server has all its paths again."
)
_CONNECT = Instruction((msg("Connect the arrays for synchronous replication."),))
_HOST_TYPE = Instruction((msg("Use the host settings that the vendor's guide gives for a Windows failover cluster."),))
_KEEPS_ONLINE = msg("The VMs do not need this step. It keeps their volumes online if the link fails in the meantime.")
_ENDS_DETOUR = msg("Only one array serves a volume, so until this step the I/O of the moved VMs crosses the link.")


class ActiveActiveSteps(StorageSteps):
    power_off_points = (msg("Record which array stops last: it may be the only one that can resume the volumes."),)

    def prepare_arrays(self, design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
        """Yield the steps that connect the arrays, register the mediator, and mirror the volumes."""
        batches = _batches(design, mirrored_volumes(design))
        for lun in {product_of(design, luns[0]).id: luns[0] for luns in reversed(batches)}.values():
            yield _connection_step(design, lun)
            yield from _mediator_step(design, lun)
        for luns in batches:
            mirrors = storage.mirrors_of(design, (lun.id for lun in luns))
            step = _step(
                msg("Mirror the volumes and set their preferred side"),
                mirrors,
                _known(mirrors).mirror or _MIRROR,
            )
            step = replace(step, points=(*step.points, *_preferences(design, luns), *_witness_disk(design)))
            yield replace(_until_in_sync(step, design, luns, mirrors), is_condition=True)
        yield _mapping_step(design)

    def change_preference(self, design: Design, dialect: Dialect, home: Site, to: Site) -> Iterator[RunbookStep]:
        """Yield the steps that make the volumes, and with them the cluster, prefer ``to`` instead of ``home``."""
        at_home = (lun for lun in mirrored_volumes(design) if design.array(lun.writable_array).site == home.id)
        preferring = (lun for lun in at_home if not lacks_preference(lun))
        has_changed = False
        for luns in _batches(design, preferring):
            arrays = copies_at(design, (lun.id for lun in luns), to)
            mirrors = storage.mirrors_of(design, arrays, arrays)
            if not mirrors:
                continue
            product = product_of(design, luns[0])
            if arbitration_of(design, luns[0]).prefer_needs_mediator and mediator_of(design) is None:
                if to.id != home.id:
                    yield _fixed_preference_step(product.name, home, mirrors)
                continue
            if to.id == home.id:
                why = msg("Skip this step if the arrays already report this side.")
            elif arbitration_of(design, luns[0]).serves_both:
                why = _KEEPS_ONLINE
            else:
                why = _ENDS_DETOUR
            title = msg("Make {site} the preferred side of the volumes", site=to.name)
            step = _until_in_sync(_step(title, mirrors, _known(mirrors).prefer or _PREFER), design, luns, mirrors)
            preferred = msg("{array} is the preferred side of these volumes.", array=mirrors[0].here)
            actions = tuple(Action(kind=ActionKind.PREFER, target=key) for key in dict.fromkeys(arrays.values()))
            yield replace(step, notes=(why, *step.notes), seen=sentences(preferred, step.seen), actions=actions)
            has_changed = True
        if has_changed and design.cluster.quorum.preferred_site == home.id and is_site_aware(design, dialect):
            command = RunbookCommand(f"(Get-Cluster).PreferredSite = {quoted(to.name)}", ("S60", "S46"))
            yield RunbookStep(msg("Make {site} the preferred site of the cluster", site=to.name), (command,))

    def check_takeover(self, design: Design, loss: RehearsedFailure) -> Iterator[RunbookStep]:
        """Yield the check that the arrays have kept the volumes online, if they do so without an administrator."""
        luns = mirrored_volumes(design)
        arrays = copies_at(design, (lun.id for lun in luns), loss.site)
        if not arrays or loss.promoted or loss.down != loss.planned_off:
            return
        mirrors = storage.mirrors_of(design, arrays, arrays)
        showing = storage.from_table(mirrors, lambda known: known.survive or known.show or storage.CHECK_STATE)
        yield RunbookStep(
            msg("Check that the arrays have kept the volumes online"),
            checks=showing.commands,
            seen=msg("Every mirrored volume is online on an array that the running servers reach.")
            if loss.down
            else msg("Every volume is online on an array that the running servers reach."),
            points=showing.points,
            notes=(
                msg("{product} needs no failover command.", product=product_of(design, luns[0]).opening_name),
                msg("If a volume is offline nevertheless, continue with “{procedure}”.", procedure=FORCE_STORAGE),
            ),
            owner=StaffRole.STORAGE,
            runs_on=ArraySide.HERE.named(mirrors[0].here, mirrors[0].there),
        )

    def recover(self, design: Design, failed_over: Iterable[LunPair]) -> Iterator[RunbookStep]:
        """Yield the steps that a product needs before volumes that have failed over replicate again."""
        for luns in _batches(design, (lun for lun in failed_over if lun in mirrored_volumes(design))):
            mirrors = storage.mirrors_of(design, (lun.id for lun in luns))
            known = _known(mirrors)
            for title, instruction in (
                (msg("Recover replication after the failover"), known.recover),
                (msg("Restore the arrays' original roles"), known.restore),
            ):
                if instruction is not None:
                    step = _until_in_sync(_step(title, mirrors, instruction), design, luns, mirrors)
                    yield replace(step, is_condition=True, actions=resynchronize(design, (lun.id for lun in luns)))

    def before_return(self, design: Design, luns: Iterable[LunPair], home: Site) -> Iterator[RunbookStep]:
        """Yield the wait for active-active volumes, whose returning array serves no I/O until it has caught up."""
        if mirrored := mirrored_volumes(design):
            mirrors = storage.mirrors_of(design, (lun.id for lun in mirrored))
            step = RunbookStep(
                msg("Wait until the arrays are in sync"),
                points=(_RESYNC_FORCED, MAP_AGAIN),
                owner=StaffRole.STORAGE,
                is_condition=True,
                runs_on=ArraySide.BOTH.named(mirrors[0].here, mirrors[0].there),
            )
            step = replace(step, actions=resynchronize(design, (lun.id for lun in mirrored)))
            yield _until_in_sync(step, design, mirrored, mirrors)


def _mapping_step(design: Design) -> RunbookStep:
    uniform = any(design.array(link.array).site != design.node(link.node).site for link in design.san_links)
    seen = msg("Each volume appears once in Disk Management, with all of its paths.")
    mapping = (
        msg("Map every volume to each server on both arrays, and tell the arrays which site the server is at.")
        if uniform
        else msg("Map every volume to each server on the array of its own site only.")
    )
    title = msg("Map the volumes to the servers")
    if local := tuple(lun.name for lun in design.luns if lun.r2 is None):
        mapping = sentences(mapping, msg("Without a mirror, and so on one array only: {names}.", names=local))
    products = (product_of(design, lun) for lun in mirrored_volumes(design))
    points: list[Message] = []
    references: list[str] = []
    if not design.uses_iscsi:
        points.append(msg("Create a host for each server, with the WWPNs that Get-InitiatorPort shows on it."))
    for host_type in dict.fromkeys(commands_of(product.id).host_type or _HOST_TYPE for product in products):
        points += host_type.points
        references += host_type.references
    return RunbookStep(
        title,
        seen=seen,
        points=(*points, mapping),
        references=tuple(references),
        owner=StaffRole.STORAGE,
        runs_on=EVERY_ARRAY,
    )


def _batches(design: Design, luns: Iterable[LunPair]) -> list[tuple[LunPair, ...]]:
    """Group the volumes by product and preferred array, so that each step has one procedure and one direction."""
    batches = group_by(luns, lambda lun: (product_of(design, lun).id, lun.writable_array))
    return list(map(tuple, batches.values()))


def _known(mirrors: tuple[Mirrors, ...]) -> ArrayCommands:
    return commands_of(mirrors[0].product_id)


def _step(title: Message, mirrors: tuple[Mirrors, ...], *instructions: Instruction | Message) -> RunbookStep:
    """Build a step from a vendor's instructions. A message stands for one that is not known."""
    parts = [storage.instructed((mirror, chosen) for mirror in mirrors) for chosen in instructions]
    known = [instruction for instruction in instructions if isinstance(instruction, Instruction)]
    sides = {instruction.on for instruction in known}
    return RunbookStep(
        title,
        tuple(command for part in parts for command in part.commands),
        points=tuple(point for part in parts for point in part.points),
        notes=tuple(dict.fromkeys(note for part in parts for note in part.notes)),
        references=tuple(dict.fromkeys(number for instruction in known for number in instruction.references)),
        owner=StaffRole.STORAGE,
        runs_on=(sides.pop() if len(sides) == 1 else ArraySide.BOTH).named(mirrors[0].here, mirrors[0].there),
    )


def _until_in_sync(
    step: RunbookStep, design: Design, luns: tuple[LunPair, ...], mirrors: tuple[Mirrors, ...]
) -> RunbookStep:
    """Make a step wait for the mirrors."""
    show, checks = _known(mirrors).show, storage.from_table(mirrors, lambda known: known.show).commands
    if show is not None and show.on is ArraySide.HERE:  # either array reports the state, so stay in the step's console
        checks = tuple(replace(check, runs_on=None) for check in checks)
    return replace(
        step,
        checks=checks,
        seen=storage.in_sync(design, luns),
        wait=resync_wait(design, [lun.id for lun in luns]),
    )


def _connection_step(design: Design, lun: LunPair) -> RunbookStep:
    mirrors, ends = storage.mirrors_of(design, (lun.id,)), {copy.array for copy in lun.copies}
    protocols = dict.fromkeys(link.protocol for link in design.replication_links if {link.a, link.b} == ends)
    known = _known(mirrors)
    wanted = (known.connect or _CONNECT, None if protocols.keys() <= PLAIN_IP_PROTOCOLS else known.over_fibre_channel)
    title = msg("Connect the arrays for {product}", product=product_of(design, lun).name)
    step = _step(title, mirrors, *filter(None, wanted))
    points = [*_port_points(design, lun), *step.points]
    if protocols:
        points.append(msg("The connection uses {protocols}.", protocols=tuple(map(name_of_choice, protocols))))
    if (arbitration := product_of(design, lun).arbitration) and arbitration.needs_mediator:
        points.append(msg("As entered for this design, both arrays stop if they lose contact without a mediator."))
    if mediator_of(design) is None:
        points.append(msg("The design has no mediator: if the preferred array fails, its volumes go offline."))
    return replace(
        step,
        seen=msg("Each array reports its partner as connected."),
        points=tuple(points),
        runs_on=ArraySide.BOTH.named(mirrors[0].here, mirrors[0].there),
    )


def _mediator_step(design: Design, lun: LunPair) -> Iterator[RunbookStep]:
    mediator = mediator_of(design)
    if mediator is None:
        return
    mirrors = storage.mirrors_of(design, (lun.id,))
    known = _known(mirrors)
    instructions = (known.cloud_mediator if mediator.site is None else ()) or known.mediator
    registering = Instruction((msg("Register the mediator with both arrays, as the vendor's guide describes."),))
    step = _step(msg("Set up the mediator"), mirrors, *(instructions or (registering,)))
    yield replace(
        step,
        seen=msg("Both arrays reach the mediator."),
        points=(*_mediator_points(design, mediator), *address_points(design, mediator.id), *step.points),
        runs_on=ArraySide.BOTH.named(mirrors[0].here, mirrors[0].there),
    )


def _fixed_preference_step(product: Message | str, home: Site, mirrors: tuple[Mirrors, ...]) -> RunbookStep:
    warning = msg(
        "Without a mediator, {product} cannot change the preferred side. If that array stops or the link "
        "fails, the moved VMs lose their volumes.",
        product=product,
    )
    title = msg("Keep the array of {site} running", site=home.name)
    array = ArraySide.THERE.named(mirrors[0].here, mirrors[0].there)
    return RunbookStep(title, notes=(warning,), owner=StaffRole.STORAGE, runs_on=array)


def _port_points(design: Design, lun: LunPair) -> Iterator[Message]:
    ports, port = product_of(design, lun).tcp_ports, arbitration_of(design, lun).mediator_port
    if ports:
        yield msg("TCP ports {ports} are open between the arrays, in both directions.", ports=tuple(map(str, ports)))
    if port is not None and design.mediator is not None and design.mediator.site is not None:
        yield msg("Both arrays reach the mediator on TCP port {port}.", port=str(port))


def _mediator_points(design: Design, mediator: Mediator) -> Iterator[Message]:
    title = mediator_title(mediator.name)
    if mediator.site is None:
        yield msg("{mediator} runs outside both sites.", mediator=title)
    else:
        yield msg("{mediator}: install it at {site}.", mediator=title, site=design.name_of(mediator.site))
    if mediator.hosted_by is not None:
        yield msg("{mediator} runs on {host}.", mediator=title, host=design.name_of(mediator.hosted_by))
    yield msg("The mediator does not run on the volumes that it arbitrates.")


def _preferences(design: Design, luns: tuple[LunPair, ...]) -> Iterator[Message]:
    if racing := tuple(lun.name for lun in luns if lacks_preference(lun)):
        yield msg("No preferred side is set for {luns}.", luns=racing)
    luns = tuple(lun for lun in luns if not lacks_preference(lun))
    for array in dict.fromkeys(lun.writable_array for lun in luns):
        yield msg(
            "{array} is set as the preferred side of {luns} in case the arrays are partitioned.",
            array=design.name_of(array),
            luns=tuple(lun.name for lun in luns if lun.writable_array == array),
        )


def _witness_disk(design: Design) -> Iterator[Message]:
    if design.witness is not None and design.witness.mirrored:
        yield msg("The witness disk {witness} is mirrored in the same way.", witness=design.witness.name)
