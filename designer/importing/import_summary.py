"""The description of an imported design. It is kept short because it appears on the document's first page."""

from collections import Counter

from designer.base.texts import Message, msg, msg_n, sentences, with_aside
from designer.importing.draft import Draft
from designer.importing.inventory import Origin, Subject
from designer.model.labels.role_texts import has_only_vms, role_counts


def describe(draft: Draft) -> Message:
    """Summarise the source, the number of hosts and VMs, and the skipped entries by reason."""
    counts = Counter(line.subject for line in draft.taken)
    what = msg(
        "Imported from {source}: {hosts} and {vms}.",
        source=name_source(draft.origin),
        hosts=msg_n("{n} host", "{n} hosts", counts[Subject.HOST]),
        vms=msg_n("{n} VM", "{n} VMs", counts[Subject.VM])
        if has_only_vms(draft.design)
        else role_counts(draft.design.vms),
    )
    skipped = draft.skipped
    if draft.sizes:
        what = msg(
            "Sized for {vms} from {source}.", vms=role_counts(draft.design.vms), source=name_source(draft.origin)
        )
        skipped = tuple(line for line in skipped if line.subject is not Subject.HOST)
    reasons = Counter(line.reason for line in skipped if line.reason is not None)
    if not reasons:
        return what
    listed = tuple(with_aside(reason, count) for reason, count in reasons.most_common())
    count = reasons.total()
    left_out = msg_n("{n} entry was skipped: {reasons}.", "{n} entries were skipped: {reasons}.", count, reasons=listed)
    return sentences(what, left_out)


def stored_description(draft: Draft) -> Message | str:
    """Return the description for the variants. Sized ones get none, since they follow the VMs from now on."""
    return "" if draft.sizes else describe(draft)


def name_source(origin: Origin) -> Message | str:
    """Name the exporting tool, with its version, source server and date where known."""
    product = f"{origin.product} {origin.version}".strip()
    details = tuple(part for part in (origin.server, origin.made) if part)
    return msg("{product} ({details})", product=product, details=", ".join(details)) if details else product
