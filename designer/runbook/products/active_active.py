"""Steps for active-active arrays: mirrors, mediator, host paths and the preferred side."""

from collections.abc import Iterator

from designer.base.texts import Message, msg
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.products import mediator_of, product_of, switching_of
from designer.model.site import Site
from designer.model.storage.product import Switching
from designer.runbook.dialect import Dialect
from designer.runbook.products import storage
from designer.runbook.steps import Command, Role, Step
from designer.runbook.timing.rehearsal import Loss, copies_at
from designer.topology.mediation import arbitration_of, lacks_preference


def mirrored_volumes(design: Design) -> tuple[LunPair, ...]:
    """Return the volumes that both arrays present."""
    return tuple(lun for lun in design.luns if lun.r2 is not None and switching_of(lun) is Switching.BOTH_ACTIVE)


def array_steps(design: Design, dialect: Dialect) -> Iterator[Step]:
    """Yield the steps that connect the arrays, register the mediator, and mirror the volumes."""
    luns = mirrored_volumes(design)
    if not luns:
        return
    product = product_of(design, luns[0]).label
    mirrors = storage.mirrors_of(design, (lun.id for lun in luns))
    connecting = storage.from_table(mirrors[:1], lambda known: known.connect)
    registering = storage.from_table(mirrors[:1] if mediator_of(design) else (), lambda known: known.mediator)
    yield Step(
        msg("Connect the arrays for {product}", product=product),
        (*connecting.commands, *registering.commands),
        seen=msg("Each array reports its partner as connected."),
        points=(*_port_points(design, luns[0]), *_mediator_points(design)),
        notes=tuple(dict.fromkeys((*connecting.notes, *registering.notes))),
        owner=Role.STORAGE,
    )
    creating, showing = storage.from_table(mirrors, lambda known: known.mirror), storage.show(mirrors, dialect)
    preferring = storage.from_table(
        storage.mirrors_of(design, (lun.id for lun in luns if _is_preference_set(design, lun))),
        lambda known: known.prefer,
    )
    yield Step(
        msg("Mirror the volumes and set their preferred side"),
        (*creating.commands, *preferring.commands),
        showing.commands,
        storage.in_sync(design, luns),
        points=(*creating.points, *_preferences(design, luns), *_witness_disk(design)),
        notes=creating.notes,
        owner=Role.STORAGE,
        is_condition=True,
    )


def multipath_step(design: Design, dialect: Dialect) -> Iterator[Step]:
    """Yield the step that installs MPIO, without which a node sees each path as a disk of its own."""
    if not mirrored_volumes(design):
        return
    verb = "Install" if dialect.knows_hyper_v_cmdlets else "Import-Module ServerManager\nAdd"
    uniform = any(design.array(link.array).site != design.node(link.node).site for link in design.san_links)
    yield Step(
        msg("Configure MPIO on every node"),
        (Command(f"{verb}-WindowsFeature Multipath-IO", by_hand=True),),
        seen=msg("Each volume appears once in Disk Management, with all of its paths."),
        points=(
            msg("Claim the arrays' devices for MPIO as the vendor's guide describes, and restart the node."),
            msg("Map every volume to each node on both arrays, and tell the arrays which site the node is at.")
            if uniform
            else msg("Map every volume to each node on the array of its own site only."),
        ),
    )


def preference_step(design: Design, dialect: Dialect, home: Site, to: Site) -> Iterator[Step]:
    """Yield the step that makes ``to`` the preferred side of the volumes that normally prefer ``home``."""
    luns = [lun for lun in mirrored_volumes(design) if design.array(lun.writable_array).site == home.id]
    luns = [lun for lun in luns if not lacks_preference(lun)]
    arrays = copies_at(design, (lun.id for lun in luns), to)
    if not arrays:
        return
    mirrors = storage.mirrors_of(design, arrays, arrays)
    switching, showing = storage.from_table(mirrors, lambda known: known.prefer), storage.show(mirrors, dialect)
    arbitration = product_of(design, luns[0]).arbitration
    if to.id == home.id:
        why = msg("Skip this step if the arrays already report this side.")
    elif arbitration is None or arbitration.serves_both:
        why = msg("The VMs do not need this step. It keeps their volumes online if the link fails in the meantime.")
    else:
        why = msg("Only one array serves a volume, so until this step the I/O of the moved VMs crosses the link.")
    yield Step(
        msg("Make {site} the preferred side of the volumes", site=to.name),
        switching.commands,
        showing.commands,
        storage.in_sync(design, luns),
        points=switching.points,
        notes=(why, *switching.notes),
        owner=Role.STORAGE,
    )


def arbitration_step(design: Design, dialect: Dialect, loss: Loss) -> Iterator[Step]:
    """Yield the check that the arrays have kept the volumes online, if they do so without an administrator."""
    luns = mirrored_volumes(design)
    arrays = copies_at(design, (lun.id for lun in luns), loss.site)
    if not arrays or loss.promoted or loss.down:
        return
    showing = storage.show(storage.mirrors_of(design, arrays, arrays), dialect)
    yield Step(
        msg("Check that the arrays have kept the volumes online"),
        looks=showing.commands,
        seen=msg("Every volume is online on one array."),
        notes=(msg("{product} needs no failover command.", product=product_of(design, luns[0]).label),),
        owner=Role.STORAGE,
    )


def _port_points(design: Design, lun: LunPair) -> Iterator[Message]:
    ports, port = product_of(design, lun).tcp_ports, arbitration_of(design, lun).mediator_port
    if ports:
        yield msg("TCP ports {ports} are open between the arrays, in both directions.", ports=tuple(map(str, ports)))
    if port is not None and design.mediator is not None and design.mediator.site is not None:
        yield msg("Both arrays reach the mediator on TCP port {port}.", port=str(port))


def _mediator_points(design: Design) -> Iterator[Message]:
    mediator = mediator_of(design)
    if mediator is None:
        yield msg("The design has no mediator: if the preferred array fails, its volumes go offline.")
        return
    if mediator.site is None:
        yield msg("Register {mediator}, which runs outside both sites, with both arrays.", mediator=mediator.name)
    else:
        site = design.name_of(mediator.site)
        yield msg("Install {mediator} at {site} and register it with both arrays.", mediator=mediator.name, site=site)
    if mediator.hosted_by is not None:
        yield msg("{mediator} runs on {host}.", mediator=mediator.name, host=design.name_of(mediator.hosted_by))
    yield msg("The mediator does not run on the volumes that it arbitrates.")


def _is_preference_set(design: Design, lun: LunPair) -> bool:
    """Whether the preference takes a command of its own, instead of being the side on which the mirror is created."""
    return arbitration_of(design, lun).keeps_preference and not lacks_preference(lun)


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
