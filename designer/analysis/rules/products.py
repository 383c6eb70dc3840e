"""Rules for the compatibility of arrays, replication products and the Cluster Enabler (docs/rules.md)."""

from collections import Counter
from collections.abc import Iterator

from designer.analysis.finding import Severity
from designer.analysis.lookups import copy_arrays, ids, pairs, pairs_by_arrays
from designer.analysis.rule import Observation, Rule, eras_before
from designer.analysis.tier_findings import wants_automatic_failover
from designer.base.texts import Message, msg, msg_in, sentences
from designer.infrastructure.storage.lookup import kind_for
from designer.infrastructure.storage.selection import array_pairs, array_volumes, configured_kind, mirrored_volumes
from designer.model.array import (
    MIRRORVIEW_FAMILIES,
    SRDF_FAMILIES,
    Array,
    ArrayFamily,
    LunPair,
    ReplicationLicence,
    ReplicationMode,
)
from designer.model.design import Design
from designer.model.era import facts
from designer.model.labels.choice_labels import name_of_choice
from designer.model.policy import EnablerProduct
from designer.model.products import (
    is_vendor_neutral,
    matching_product,
    mediator_of,
    native_product,
    needed_licences,
    product_for,
    product_of,
)
from designer.model.reference import limits
from designer.model.reference.limits import Standing
from designer.model.storage.product import StorageProduct, Switching
from designer.planning.platforms import configured_platform
from designer.resilience.evaluation.name_lists import named

FAMILY_LABELS: dict[ArrayFamily, str | Message] = {
    **{family: name_of_choice(family) for family in ArrayFamily},
    ArrayFamily.OTHER: msg("another family"),
}

_NAMED_FAMILIES = frozenset(ArrayFamily) - {ArrayFamily.OTHER}


def fitting_product(design: Design) -> Message | str | None:
    """Return the Cluster Enabler that the results assume if the selected one does not support the arrays, else None.

    The model has one storage failover procedure, and always assumes a product that can perform it.
    """
    product = design.cluster.enabler.product
    if product is EnablerProduct.SRDF_CE and _replicating(design, MIRRORVIEW_FAMILIES):
        return name_of_choice(EnablerProduct.MIRRORVIEW_CE)
    if product is EnablerProduct.MIRRORVIEW_CE and _replicating(design, SRDF_FAMILIES):
        return name_of_choice(EnablerProduct.SRDF_CE)
    return None


def is_wrong_enabler_accepted(design: Design) -> bool:
    """Whether the architect has accepted the finding that the Cluster Enabler does not support the arrays."""
    rule = "ST01" if design.cluster.enabler.product is EnablerProduct.SRDF_CE else "ST02"
    return any(waiver.rule == rule for waiver in design.waivers)


def figures_note(design: Design) -> Message | None:
    """Say which Cluster Enabler the times assume while ST01 or ST02 applies, else return None."""
    fitting, selected = fitting_product(design), name_of_choice(design.cluster.enabler.product)
    if fitting is None:
        return None
    if is_wrong_enabler_accepted(design):
        return msg(
            "These arrays need the {fitting} edition of Cluster Enabler, not {product}. All results assume {fitting}.",
            product=selected,
            fitting=fitting,
        )
    return msg(
        "{product} does not support these arrays; migration and failover times assume {fitting}, which does.",
        product=selected,
        fitting=fitting,
    )


def figures_warning(design: Design) -> Message | None:
    """Return :func:`figures_note` to repeat beside a single result, which ends once the finding is accepted."""
    return None if is_wrong_enabler_accepted(design) else figures_note(design)


def srdf_on_mirrorview_arrays(design: Design) -> Iterator[Observation]:
    """ST01: SRDF is a Symmetrix feature; CLARiiON and VNX replicate with MirrorView.

    SRDF/CE finds no SRDF pairs on these arrays, so cross-site failover is impossible.
    """
    wrong = _replicating(design, MIRRORVIEW_FAMILIES)
    if design.cluster.enabler.product is not EnablerProduct.SRDF_CE or not wrong:
        return
    yield Observation(
        ids(wrong),
        msg(
            "SRDF/CE {version} cannot manage {arrays} ({models}), so the cluster could not fail over the storage to "
            "the other site. These arrays replicate with MirrorView, and SRDF is a Symmetrix feature. All times shown "
            "assume that you use MirrorView/CE instead.",
            arrays=named(design, ids(wrong)),
            models=_models(wrong),
            version=design.cluster.enabler.version,
        ),
        msg("Use MirrorView/S with MirrorView/CE on these arrays, or arrays of the Symmetrix family with SRDF/S."),
    )


def mirrorview_on_srdf_arrays(design: Design) -> Iterator[Observation]:
    """ST02: the reverse of ST01; MirrorView/CE cannot manage SRDF devices."""
    wrong = _replicating(design, SRDF_FAMILIES)
    if design.cluster.enabler.product is not EnablerProduct.MIRRORVIEW_CE or not wrong:
        return
    yield Observation(
        ids(wrong),
        msg(
            "MirrorView/CE {version} cannot manage {arrays} ({models}), so the cluster could not fail over the "
            "storage to the other site. The Symmetrix family replicates with SRDF. All times shown assume that you "
            "use SRDF/CE instead.",
            arrays=named(design, ids(wrong)),
            models=_models(wrong),
            version=design.cluster.enabler.version,
        ),
        msg("Use SRDF/S with SRDF/CE on these arrays."),
    )


def unlike_arrays(design: Design) -> Iterator[Observation]:
    """ST03: replication is like-to-like. Families that share a replication technology are assumed compatible."""
    mismatched = _mismatched_ids(design)
    for arrays, held in pairs_by_arrays(design).items():
        luns = [lun for lun in held if configured_kind(lun).needs_enabler]
        if not luns or mismatched.intersection(arrays):
            continue
        first, second = (design.array(array) for array in arrays)
        if _technology(first.family) != _technology(second.family):
            yield Observation(
                (*arrays, *ids(luns)),
                msg(
                    "{first} ({first_family}) and {second} ({second_family}) have no replication technology in "
                    "common, so {luns} cannot be mirrored between them.",
                    first=first.name,
                    first_family=FAMILY_LABELS[first.family],
                    second=second.name,
                    second_family=FAMILY_LABELS[second.family],
                    luns=named(design, ids(luns)),
                ),
                msg("Use arrays of the same family at both sites."),
            )


def product_not_offered(design: Design) -> Iterator[Observation]:
    """ST38: an array's replication product, and a Cluster Enabler, work only with the families that offer them."""
    enabler = design.cluster.enabler.product
    wrong: dict[Message | str, dict[str, None]] = {}
    for lun in pairs(design):
        for array in (array for array in copy_arrays(design, lun) if array.family is not ArrayFamily.OTHER):
            product = product_for(lun.technology, array.family)
            if product.families and array.family not in product.families:
                wrong.setdefault(product.label, {})[array.id] = None
            elif enabler is not EnablerProduct.NONE and not product.families and kind_for(product).needs_enabler:
                wrong.setdefault(name_of_choice(enabler), {})[array.id] = None
    # A design that is drawn on a Cluster Enabler has no LUNs before its first VM.
    if design.platform is not None and enabler is not EnablerProduct.NONE and not design.luns:
        for array in _replicating(design, _NAMED_FAMILIES - MIRRORVIEW_FAMILIES - SRDF_FAMILIES):
            wrong.setdefault(name_of_choice(enabler), {})[array.id] = None
    for label, arrays in wrong.items():
        yield Observation(
            tuple(arrays),
            msg(
                "{product} is not available for {arrays} ({families}).",
                product=label,
                arrays=named(design, arrays),
                families=tuple(
                    FAMILY_LABELS[family] for family in dict.fromkeys(design.array(a).family for a in arrays)
                ),
            ),
            msg("Choose a storage product that these arrays offer, or other arrays."),
        )


def generic_product_on_named_arrays(design: Design) -> Iterator[Observation]:
    """ST60: the generic product rests on assumptions, while the array's own product has its vendor's figures."""
    arrays = _replicating(design, _NAMED_FAMILIES)
    if arrays and is_vendor_neutral(design):
        product = matching_product(arrays[0].family, Switching.BOTH_ACTIVE)
        yield Observation(
            ids(arrays),
            msg(
                "{family} arrays replicate with {product}, but the results assume generic active-active arrays.",
                family=FAMILY_LABELS[arrays[0].family],
                product=product.title,
            ),
            msg("Choose {product} as the storage product.", product=product.title),
        )


def enabler_support_unconfirmed(design: Design) -> Iterator[Observation]:
    """ST58: no product guide that was found is recent enough to confirm the Cluster Enabler on this Windows version."""
    product = design.cluster.enabler.product
    first_unconfirmed = limits.ENABLER_UNCONFIRMED_FROM.get(product)
    if first_unconfirmed is None or not array_pairs(design):
        return
    nodes = [node for node in design.nodes if node.os not in eras_before(first_unconfirmed)]
    if not nodes:
        return
    label = name_of_choice(product)
    versions = tuple(dict.fromkeys(facts(node.os).label for node in nodes))
    yield Observation(
        ids(nodes),
        msg(
            "The newest {product} guide found predates {versions}, so support is unconfirmed.",
            product=label,
            versions=versions,
        ),
        msg("Before ordering, have the vendor confirm {product} on {versions}.", product=label, versions=versions),
    )


def shared_volumes_unsupported(design: Design) -> Iterator[Observation]:
    """ST07: Cluster Shared Volumes are not supported by the Cluster Enabler release on this Windows version."""
    yield from _shared_volumes(
        design,
        limits.Support.NO,
        msg("Give each VM its own LUN, or use a Cluster Enabler release that supports Cluster Shared Volumes."),
    )


def shared_volumes_restricted(design: Design) -> Iterator[Observation]:
    """ST08: Cluster Shared Volumes are supported in part; moves between the sites are restricted."""
    yield from _shared_volumes(
        design,
        limits.Support.PARTIAL,
        msg("Verify the restrictions of this release with the vendor, especially for cross-site live migration."),
    )


def replication_prerequisites(design: Design) -> Iterator[Observation]:
    """ST20: both arrays need the replication licence; MirrorView/S also needs the write intent log."""
    mismatched = _mismatched_ids(design)
    for array in design.arrays:
        if array.id in mismatched:
            continue
        needed = needed_licences(design, array.id)
        missing = sorted(licence for licence in needed if licence not in array.licences)
        if missing:
            yield Observation(
                (array.id,),
                msg(
                    "{array} has no licence for {licences}, so its mirrors cannot be created.",
                    array=array.name,
                    licences=tuple(name_of_choice(licence) for licence in missing),
                ),
                msg("Add the licence to {array}.", array=array.name),
            )
        if ReplicationLicence.MIRRORVIEW_S in needed and not array.write_intent_log:
            yield Observation(
                (array.id,),
                msg("{array} has no write intent log, which MirrorView/S needs on both arrays.", array=array.name),
                msg("Allocate the write intent log on {array}.", array=array.name),
            )


def array_limits_exceeded(design: Design) -> Iterator[Observation]:
    """ST26: counts above what the array model holds; the catalogue's figures are to be verified."""
    for array in design.arrays:
        model = limits.LARGEST_MODELS.get(array.model, array.model)
        most = limits.ARRAY_LIMITS.get(model)
        if most is None:
            continue
        luns = design.luns_on(array.id)
        mirrors = [lun for lun in luns if lun.r2 is not None]
        groups = Counter(lun.consistency_group for lun in mirrors if lun.consistency_group is not None)
        largest = max(groups.values(), default=0)
        hosts = len({san.node for san in design.san_links if san.array == array.id})
        counts: tuple[tuple[int, int, Message], ...] = (
            (len(luns), most.luns, msg_in("after a number", "LUNs")),
            (hosts, most.hosts, msg_in("after a number", "hosts")),
            (len(mirrors), most.mirrors, msg_in("after a number", "mirrors")),
            (len(groups), most.consistency_groups, msg_in("after a number", "consistency groups")),
            (largest, most.mirrors_per_group, msg_in("after a number", "mirrors in one consistency group")),
        )
        for count, limit, what in counts:
            if count > limit:
                yield Observation(
                    (array.id,),
                    msg(
                        "{array} ({model}) would have {count} {what}; the catalogue limit is {limit}.",
                        array=array.name,
                        model=array.model,
                        count=count,
                        what=what,
                        limit=limit,
                    ),
                    msg("Verify the limit with the vendor, or choose a larger model."),
                )


def _short_name(product: StorageProduct) -> Message | str:
    """Name the product where the sentence already says that it is active-active."""
    return msg("any vendor") if product.plain_words else product.label


def metro_without_witness(design: Design) -> Iterator[Observation]:
    """ST29: without a mediator, the non-preferred array stops when the preferred one fails, even if it is healthy."""
    metro = mirrored_volumes(design)
    if metro and mediator_of(design) is None:
        stopping = [lun for lun in metro if (rules := product_of(design, lun).arbitration) and rules.needs_mediator]
        text = msg(
            "Active-active replication ({products}) has no mediator: {luns}. If the preferred side fails, "
            "the other side also stops, and hosts at both sites lose their disks.",
            products=tuple(dict.fromkeys(_short_name(product_of(design, lun)) for lun in metro)),
            luns=named(design, ids(metro)),
        )
        worse = msg(
            "In this design, the loss of the link or of the other array also stops {luns}.",
            luns=named(design, ids(stopping)),
        )
        yield Observation(
            ids(metro), sentences(text, worse) if stopping else text, msg("Add a mediator at a third site.")
        )


def metro_asynchronous(design: Design) -> Iterator[Observation]:
    """ST33: active-active replication must commit each write on both arrays before acknowledging it (S28, S41)."""
    wrong = [lun for lun in mirrored_volumes(design) if lun.mode is ReplicationMode.ASYNC]
    if wrong:
        yield Observation(
            ids(wrong),
            msg(
                "Set to asynchronous: {luns}. Active-active replication ({products}) is synchronous only. Such a pair "
                "cannot be created; the times assume an active-passive one.",
                products=tuple(dict.fromkeys(_short_name(product_of(design, lun)) for lun in wrong)),
                luns=named(design, ids(wrong)),
            ),
            msg("Set the pairs to synchronous, or choose a technology that replicates asynchronously."),
        )


def manual_storage_failover(design: Design) -> Iterator[Observation]:
    """ST34: standalone RecoverPoint needs an administrator to enable access to the copy.

    Its Cluster Enabler plug-in would automate this (S70), but designs cannot select that product yet.
    """
    luns = [lun for lun in array_pairs(design) if not configured_kind(lun).needs_enabler]
    is_alone = design.cluster.enabler.product is EnablerProduct.NONE
    if luns and is_alone and wants_automatic_failover(design):
        text = msg(
            "Automatic failover is required, but standalone RecoverPoint needs an administrator to enable access "
            "to the remote copy: {luns}. The design does not include its cluster plug-in.",
            luns=named(design, ids(luns)),
        )
        remedy = msg(
            "Plan for manual intervention in every cross-site failover or move, or use the Cluster Enabler's "
            "RecoverPoint plug-in and verify its behaviour with the vendor."
        )
        yield Observation(ids(luns), text, remedy)


def conflicting_lun_control(design: Design) -> Iterator[Observation]:
    """ST30: a LUN managed by the Cluster Enabler must not also be failed over by a second product."""
    if design.cluster.enabler.product is EnablerProduct.NONE:
        return
    product = name_of_choice(design.cluster.enabler.product)
    by_product: dict[str, list[LunPair]] = {}
    for lun in pairs(design):
        kind = configured_kind(lun)
        if kind.has_one_source and not kind.needs_enabler:
            by_product.setdefault(product_of(design, lun).label, []).append(lun)
    for second, luns in by_product.items():
        text = msg(
            "Replicated by {second} and also managed by {product}: {luns}. Both would swap the roles of the "
            "copies, which could end up writable at both sites or at neither.",
            luns=named(design, ids(luns)),
            second=second,
            product=product,
        )
        remedy = msg(
            "Let one product control these LUNs: the arrays with {product}, or {second} without it.",
            product=product,
            second=second,
        )
        yield Observation(ids(luns), text, remedy)


def _shared_volumes(design: Design, support: limits.Support, remedy: Message) -> Iterator[Observation]:
    shared = [lun for lun in array_volumes(design) if lun.csv]
    enabler = design.cluster.enabler
    if not shared or enabler.product is EnablerProduct.NONE:
        return
    known = {limits.shared_volume_support(enabler.version, era) for era in design.eras}
    worst = next((level for level in (limits.Support.NO, limits.Support.PARTIAL) if level in known), None)
    if worst is not support:
        return
    product = name_of_choice(enabler.product)
    text = (
        msg(
            "Cluster Shared Volumes are not supported by {product} {version} on this Windows version: {luns} would "
            "not fail over to the other site.",
            luns=named(design, ids(shared)),
            product=product,
            version=enabler.version,
        )
        if support is limits.Support.NO
        else msg(
            "Cluster Shared Volumes are only partly supported by {product} {version}: cross-site live migration is "
            "restricted for VMs on {luns}.",
            luns=named(design, ids(shared)),
            product=product,
            version=enabler.version,
        )
    )
    yield Observation(ids(shared), text, remedy)


def _replicating(design: Design, families: frozenset[ArrayFamily]) -> tuple[Array, ...]:
    """Return the arrays of these families that have a replicated LUN or a replication link."""
    taking_part = {copy.array for lun in pairs(design) for copy in lun.copies}
    taking_part |= {end for link in design.replication_links for end in (link.a, link.b)}
    return tuple(array for array in design.arrays if array.id in taking_part and array.family in families)


def _mismatched_ids(design: Design) -> set[str]:
    """Return the arrays that the Cluster Enabler cannot manage. Their partners and licences depend on the remedy."""
    product = configured_platform(design).product
    if EnablerProduct.NONE in {product.enabler, design.cluster.enabler.product}:
        return set()
    return set(ids(_replicating(design, _NAMED_FAMILIES - product.families)))


def _models(arrays: tuple[Array, ...]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(array.model for array in arrays))


def _technology(family: ArrayFamily) -> frozenset[ArrayFamily]:
    return native_product(family).families or frozenset({family})


_E, _W = Severity.ERROR, Severity.WARNING
_ASSUMED, _VERIFY = Standing.JUDGEMENT, Standing.TO_VERIFY
RULES: tuple[Rule, ...] = (
    Rule("ST01", _E, msg("SRDF/CE cannot manage MirrorView arrays"), srdf_on_mirrorview_arrays, ("S33", "S37", "S38")),
    Rule("ST02", _E, msg("MirrorView/CE cannot manage SRDF arrays"), mirrorview_on_srdf_arrays, ("S37", "S38")),
    Rule("ST03", _E, msg("Arrays that cannot replicate with each other"), unlike_arrays, ("S33",), _ASSUMED),
    Rule("ST07", _E, msg("Cluster Shared Volumes not supported"), shared_volumes_unsupported, ("S1",)),
    Rule("ST08", _W, msg("Cluster Shared Volumes restricted"), shared_volumes_restricted, (), _VERIFY),
    Rule("ST20", _E, msg("Replication prerequisite missing"), replication_prerequisites, ("S33",)),
    Rule("ST26", _W, msg("Array limit exceeded"), array_limits_exceeded, (), _VERIFY),
    Rule("ST29", _W, msg("Active-active without a mediator"), metro_without_witness, ("S28", "S36", "S41")),
    Rule("ST30", _E, msg("Two products control one LUN"), conflicting_lun_control, (), _ASSUMED),
    Rule("ST33", _E, msg("Asynchronous active-active pair"), metro_asynchronous, ("S28", "S41")),
    Rule("ST34", _W, msg("Manual storage failover required"), manual_storage_failover, ("S70",), _VERIFY),
    Rule("ST38", _E, msg("Product not offered by the array family"), product_not_offered, (), _VERIFY),
    Rule("ST58", _W, msg("Unconfirmed vendor support"), enabler_support_unconfirmed, ("S24",), _VERIFY),
    Rule("ST60", _W, msg("Generic product on named arrays"), generic_product_on_named_arrays, (), _ASSUMED),
)
