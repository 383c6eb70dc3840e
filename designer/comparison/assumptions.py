"""The inputs that nobody has confirmed: "Assumed so far" in the window, and what a document asks the client to confirm.

Whether a variant meets a target is one question, and whether the client has agreed to that target is another. The
first has a mark in each variant's column. The second is the same for all variants, so it is listed once, here.
"""

from collections.abc import Iterator, Sequence
from copy import replace

from msgspec import Struct

from designer.assessment.assumed_inputs import are_writes_mostly_assumed
from designer.assessment.assumed_targets import has_own_targets
from designer.assessment.witness_question import has_outside_witness, is_witness_undecided
from designer.base.texts import Decimal, Message, msg, msg_in, sentence_of, sentences, with_label
from designer.base.units import percent_text
from designer.comparison.questions.question import OpenQuestion
from designer.editing.requirements import table as facts
from designer.editing.requirements.differences import WRITES
from designer.editing.requirements.fact import ClientFact
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.requirements import FactOrigin
from designer.model.tiers import tier_groups
from designer.model.unknowns import has_unknown_witness
from designer.model.write_load import throughput_text, write_load
from designer.planning.reshape import has_third_site
from designer.planning.sizing.distance import assumes_one_location, known_distance_km, stated_distance_km
from designer.resilience.cluster.second_site import copies_any_data

ASSUMED_TITLE = msg("Assumed so far")
WITNESS_QUESTION = msg("Add a witness at a third site, or accept manual recovery?")
_REQUIRED, _NOT_REQUIRED = msg_in("requirement", "required"), msg_in("requirement", "not required")
_AUTOMATIC_FAILOVER = SiteText(msg("Automatic failover if a site is lost"), msg("Automatic failover if a rack is lost"))
_SURVIVAL = SiteText(msg("VMs survive the loss of a site"), msg("VMs survive the loss of a rack"))
_RESTART_ON_SITE = SiteText(
    msg("A failed server's VMs stay at their site"), msg("A failed server's VMs stay in their rack")
)
_NO_THIRD_SITE = msg("No, so the loss of a site can need an administrator.")
_DEMANDS: dict[tuple[str, bool], Message | SiteText] = {
    (facts.COVERS_SITE_LOSS.id, True): SiteText(
        msg("The VMs must survive the loss of a site."), msg("The VMs must survive the loss of a rack.")
    ),
    (facts.COVERS_SITE_LOSS.id, False): SiteText(
        msg("The VMs need not survive the loss of a site."), msg("The VMs need not survive the loss of a rack.")
    ),
    (facts.AUTOMATIC_SITE_RECOVERY.id, True): SiteText(
        msg("A lost site must fail over automatically."), msg("A lost rack must fail over automatically.")
    ),
    (facts.AUTOMATIC_SITE_RECOVERY.id, False): SiteText(
        msg("The loss of a site may need an administrator."), msg("The loss of a rack may need an administrator.")
    ),
    (facts.AUTOMATIC_RECOVERY.id, True): msg("A failed server or link must not need an administrator."),
    (facts.AUTOMATIC_RECOVERY.id, False): msg("A failed server or link may need an administrator."),
    (facts.RESTART_ON_SITE.id, True): SiteText(
        msg("A failed server's VMs must restart at their own site."),
        msg("A failed server's VMs must restart in their own rack."),
    ),
    (facts.RESTART_ON_SITE.id, False): SiteText(
        msg("A failed server's VMs may restart at the other site."),
        msg("A failed server's VMs may restart in the other rack."),
    ),
}
"""The statement of each default target, by whether it is required."""
_USUAL_ORDER = (
    facts.THIRD_SITE,
    facts.NO_BACKUP,
    facts.DISTANCE.id,
    facts.COVERS_SITE_LOSS.id,
    facts.AUTOMATIC_SITE_RECOVERY.id,
    facts.RESTART_ON_SITE.id,
    facts.AUTOMATIC_RECOVERY.id,
    facts.WRITE_RATE,
    facts.HEADROOM.id,
    facts.VCPU_RATIO.id,
)
"""The inputs by how much another answer usually changes a design."""


class Assumption(Struct, frozen=True):
    """An input with the value that the program took for it.

    ``id`` is what confirming it records, and ``field`` the field of the Requirements page that changes it.
    """

    id: str
    title: Message
    value: Message
    statement: Message
    """The assumption as the client reads it, in answer to a question about it."""
    field: str
    can_be_confirmed: bool = True
    """False where no value is known, or where confirming the fact would change it."""
    question: OpenQuestion | None = None
    """What another answer would change in the ranking, if anything."""

    @property
    def text(self) -> Message:
        return with_label(self.title, self.value)

    @property
    def consequence(self) -> Message | None:
        """What another answer would change; None if the ranking does not depend on it."""
        return self.question.text if self.question else None


def assumptions_of(designs: Sequence[Design], questions: Sequence[OpenQuestion] = ()) -> tuple[Assumption, ...]:
    """List what these variants assume, the most consequential first.

    Those inputs lead that one of the recommendation's ``questions`` is about, since they can change the first place.
    """
    with_vms = [design for design in designs if design.vms]
    planned = [design for design in with_vms if not design.is_today] or with_vms
    found: dict[str, Assumption] = {}
    for design in planned:
        for assumption in (*_of_sites(design), *_of_targets(design, planned), *_of_workload(design)):
            found.setdefault(assumption.id, assumption)
    if third_site := _third_site(planned):
        found[third_site.id] = third_site

    is_undecided = is_witness_undecided(designs)
    if is_undecided:  # one answer settles both
        found.pop(facts.AUTOMATIC_SITE_RECOVERY.id, None)

    def rank(assumption: Assumption) -> tuple[bool, float, int]:
        is_asked_first = is_undecided and assumption.id == facts.THIRD_SITE
        at_stake = assumption.question.amount if assumption.question else -1
        return not is_asked_first, -at_stake, _USUAL_ORDER.index(assumption.id)

    return tuple(sorted((_with_question(assumption, questions) for assumption in found.values()), key=rank))


def other_questions(assumptions: Sequence[Assumption], questions: Sequence[OpenQuestion]) -> list[OpenQuestion]:
    """Return the questions that are about none of the assumptions, such as a price."""
    listed = [assumption.question for assumption in assumptions]
    return [question for question in questions if question not in listed]


def uses_third_site(designs: Sequence[Design]) -> bool:
    """Whether a planned stretched variant relies on a third site."""
    return any(map(has_third_site, _stretched(designs)))


def _stretched(designs: Sequence[Design]) -> list[Design]:
    return [design for design in designs if design.is_stretched and not design.is_in_service]


def _third_site(designs: Sequence[Design]) -> Assumption | None:
    """A cluster with a cloud witness needs no third site, so nothing is assumed about one."""
    stretched = _stretched(designs)
    title = msg("A third site for the witness")
    if is_witness_undecided(designs):
        return Assumption(
            facts.THIRD_SITE,
            msg("A witness at a third site"),
            msg("none, so an administrator must recover a lost site"),
            _NO_THIRD_SITE,
            "",
        )
    if not stretched or all(_is_confirmed(design, facts.THIRD_SITE) for design in stretched):
        return None
    if uses_third_site(stretched):
        available = msg("Yes. Otherwise, failover after a site loss may be manual.")
        return Assumption(facts.THIRD_SITE, title, msg_in("third site", "available"), available, "")
    if any(has_outside_witness(design) or has_unknown_witness(design) for design in stretched):
        return None
    return Assumption(facts.THIRD_SITE, title, msg_in("third site", "none"), _NO_THIRD_SITE, "")


def _of_sites(design: Design) -> Iterator[Assumption]:
    if design.is_single_site or stated_distance_km(design) is not None:
        return
    title, distance_km = msg("Distance between the sites"), known_distance_km(design)
    if distance_km and not assumes_one_location(design):
        value = msg("{value}\u00a0km", value=distance_km)
        yield Assumption(facts.DISTANCE.id, title, value, _distance_statement(value), facts.DISTANCE.id)
    else:
        value = msg("one location") if assumes_one_location(design) else msg("close together")
        yield Assumption(
            facts.DISTANCE.id, title, value, _distance_statement(value), facts.DISTANCE.id, can_be_confirmed=False
        )


def _distance_statement(distance: Message) -> Message:
    return sentences(sentence_of(distance), msg("Distance affects the links' price and delay."))


def _of_targets(design: Design, designs: Sequence[Design]) -> Iterator[Assumption]:
    """Yield the default targets, unless every tier has stated its own."""
    targets, requirements = design.cluster.targets, design.cluster.requirements
    if _follows_defaults(design, FailureCase.SITE):
        if any(other.is_single_site for other in designs):  # otherwise the two sites have answered that
            yield from _demand(design, facts.COVERS_SITE_LOSS, worded_for(_SURVIVAL, design))
        if targets.covers_site_loss:
            yield from _demand(design, facts.AUTOMATIC_SITE_RECOVERY, worded_for(_AUTOMATIC_FAILOVER, design))
    if _follows_defaults(design, FailureCase.COMPONENT):
        yield from _demand(design, facts.AUTOMATIC_RECOVERY, msg("Automatic recovery if a server or link fails"))
    for assumption in _demand(design, facts.RESTART_ON_SITE, worded_for(_RESTART_ON_SITE, design)):
        # Confirming this target requires it, so one that is dropped for a small client can only be changed.
        yield replace(assumption, can_be_confirmed=not design.is_restart_on_site_dropped)

    if targets.headroom_percent is not None and _is_default(design, facts.HEADROOM):
        share = msg("at least {share}", share=percent_text(targets.headroom_percent))
        statement = msg("After a failure, {share} of the memory stays free.", share=share)
        yield Assumption(facts.HEADROOM.id, msg("Free memory after a failure"), share, statement, facts.HEADROOM.id)
    if requirements.vcpus_per_core is not None and _is_default(design, facts.VCPU_RATIO):
        most = msg("at most {limit}", limit=Decimal(requirements.vcpus_per_core, 2, keep_zeros=False))
        statement = msg("Virtual processors per core: {limit}.", limit=most)
        yield Assumption(facts.VCPU_RATIO.id, msg("vCPUs per core"), most, statement, facts.VCPU_RATIO.id)


def _of_workload(design: Design) -> Iterator[Assumption]:
    is_replicated = not design.is_single_site and copies_any_data(design)
    if is_replicated and are_writes_mostly_assumed(design):
        rate = msg("{rate} on average", rate=throughput_text(write_load(design).whole.average_mib_s))
        statement = sentences(sentence_of(rate), msg("Replication must carry this."))
        yield Assumption(facts.WRITE_RATE, msg("How much the VMs write"), rate, statement, WRITES)
    if design.cluster.requirements.backup is None and not _is_confirmed(design, facts.NO_BACKUP):
        statement = msg("Yes, so backup is out of scope. Only a backup helps against ransomware.")
        yield Assumption(facts.NO_BACKUP, msg("Backup"), msg("not part of this design"), statement, facts.BACKUP.id)


def _demand(design: Design, fact: ClientFact, title: Message) -> Iterator[Assumption]:
    """Yield the assumption of a target that is either required or not, if nobody has stated which."""
    if _is_default(design, fact):
        is_required = bool(fact.in_force(design)[""])
        statement = worded_for(_DEMANDS[fact.id, is_required], design)
        yield Assumption(fact.id, title, _REQUIRED if is_required else _NOT_REQUIRED, statement, fact.id)


def _follows_defaults(design: Design, case: FailureCase) -> bool:
    """Whether some VMs have the design's targets for this case, rather than those of their tier."""
    tiers = [group.tier for group in tier_groups(design)] or [None]
    return not all(has_own_targets(tier, case) for tier in tiers)


def _is_default(design: Design, fact: ClientFact) -> bool:
    return fact.origin(design) is FactOrigin.DEFAULT


def _is_confirmed(design: Design, input_id: str) -> bool:
    return input_id in design.cluster.requirements.confirmed


def _with_question(assumption: Assumption, questions: Sequence[OpenQuestion]) -> Assumption:
    about_it = (question for question in questions if question.field == assumption.field)
    return replace(assumption, question=next(about_it, None))
