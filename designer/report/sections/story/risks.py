"""The few risks that the summary shows to a director. A note says whether there are others.

Three risks lead: ransomware if the design has a backup, and the gravest failures that the key figures do not cover.
The architect may choose others instead, also from the register. A risk that is the failure of a row quotes that row.
"""

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.assessment.missing_vote import nodes_with_removed_votes
from designer.assessment.recovery import LostData, Recovery
from designer.assessment.recovery_texts import loss_cell, means_cell
from designer.assessment.requirement_table.failure_rows import CANNOT_WORK, LONGER_AT_PEAK
from designer.assessment.requirement_table.row import RequirementRow, RowId
from designer.assessment.requirement_table.table import judged_table, requirement_table
from designer.assessment.risks import Risk, main_risks
from designer.base.texts import (
    Message,
    as_message,
    capitalised,
    msg,
    msg_n,
    sentence_of,
    sentences,
    with_full_stop,
    with_label,
)
from designer.infrastructure.backup.restore import estimate_text
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.policy import FailureCase
from designer.model.project import Project
from designer.model.project_data.register import RegisterEntry, RegisterKind
from designer.model.site import SiteRole
from designer.model.tiers import tier_groups
from designer.report.content import Cell, Column, Text
from designer.report.sections.recovery_cells import worse_outage_text
from designer.report.sections.story.main_failure import main_row_id
from designer.report.sections.story.open_points import warning_texts

ATTACK = msg("ransomware encrypts the data")
ATTACK_KEY = "ransomware"
VOTES_KEY = "removed-votes"
MAIN_FAILURES = (FailureKind.NODE, FailureKind.SITE)
RISK_COLUMNS = (
    Column(msg("Event"), share=4),
    Column(msg("Recovery"), share=2),
    Column(msg("Downtime"), share=1.5),
    Column(msg("Data lost"), share=1.5),
)
_MOST_RISKS = 3
_ROW_BY_KEY = {"server": RowId.SERVER, "site": RowId.SITE, "site-then-server": RowId.THEN_SERVER}
_SITE_THEN_SERVER = SiteText(
    msg("a site is lost, and then a server fails"), msg("a rack is lost, and then a server fails")
)
_NO_FIGURE = as_message("–")
_OTHER_FAILURES = msg("The list is not complete: other failures can keep VMs down or lose data.")


class RiskFigures(Struct, frozen=True):
    recovery: Message
    downtime: Message
    data_loss: Message

    @property
    def text(self) -> Message:
        figures = {"recovery": self.recovery, "time": self.downtime, "loss": self.data_loss}
        return msg("Recovery: {recovery}. Downtime: {time}. Data lost: {loss}.", **figures)


_UNWORKABLE = RiskFigures(CANNOT_WORK, _NO_FIGURE, _NO_FIGURE)


class OfferedRisk(Struct, frozen=True):
    """A risk that can lead. Its row has the ``title`` and the ``figures``.

    The architect rewords ``label`` and ``text``, and a risk without figures is described in those words. One that
    ``is_own`` comes from the architect's register.
    """

    key: str
    title: Text
    label: Text
    text: Text
    loses_data: bool = False
    is_own: bool = False
    figures: RiskFigures | None = None

    @property
    def cells(self) -> tuple[Cell, ...]:
        """A cell for each of the ``RISK_COLUMNS``; none for a risk that is described in words."""
        if self.figures is None:
            return ()
        figures = self.figures
        return Cell(self.title, strong=True), Cell(figures.recovery), Cell(figures.downtime), Cell(figures.data_loss)


def gravest_risks(assessment: Assessment) -> tuple[Risk, ...]:
    """Return the risks that lead unless the architect chooses others. Ransomware takes one of the places."""
    return main_risks(_noteworthy_risks(assessment), _MOST_RISKS - (assessment.attack is not None))


def leading_risks(project: Project, assessment: Assessment) -> list[OfferedRisk]:
    """Return the architect's risks in their order, and then those of the program that the architect has not declined.

    A chosen risk that the design no longer has is skipped.
    """
    details = project.document
    gravest = (*(risk.key for risk in gravest_risks(assessment)), ATTACK_KEY)
    keys = (*(details.leading_risks or ()), *(key for key in gravest if key not in details.declined_risks))
    offered = {risk.key: risk for risk in offered_risks(project, assessment)}
    return [offered[key] for key in dict.fromkeys(keys) if key in offered]


def displaced_risks(project: Project, assessment: Assessment) -> list[OfferedRisk]:
    """Return the grave risks that do not lead. They are shown only if they are reworded."""
    grave = (*main_risks(assessment.risks, _MOST_RISKS), *main_risks(_noteworthy_risks(assessment), _MOST_RISKS))
    keys = {
        VOTES_KEY,
        *(risk.key for risk in grave),
        *(risk.key for risk in assessment.risks if risk.kind in MAIN_FAILURES),
    }
    keys -= {*(risk.key for risk in leading_risks(project, assessment)), *project.document.declined_risks}
    return [risk for risk in offered_risks(project, assessment) if risk.key in keys]


def other_risks_text(project: Project, assessment: Assessment) -> Message | None:
    """Say what the table of the risks leaves out, so that it is not taken for complete."""
    keys = {risk.key for risk in leading_risks(project, assessment)}
    has_others = any(risk.key not in keys and not _is_key_figure(assessment, risk) for risk in assessment.risks)
    notes = (other_tiers_text(project, assessment), _OTHER_FAILURES if has_others else None)
    return sentences(*notes) if any(notes) else None


def warnings_text(project: Project, assessment: Assessment) -> Message | None:
    """Mention the rows that warn. Removed votes are left out if the architect has chosen or declined them as a risk."""
    details = project.document
    texts = list(warning_texts(assessment, judged_table(assessment)))
    if VOTES_KEY not in (*(details.leading_risks or ()), *details.declined_risks) and (votes := votes_risk(assessment)):
        texts.append(msg("{reason} {hint}", reason=votes.label, hint=votes.text))
    return sentences(*texts) if any(texts) else None


def other_tiers_text(project: Project, assessment: Assessment) -> Message | None:
    """Name the tiers that the risks' figures leave out, which would otherwise seem to be spared."""
    keys = {risk.key for risk in leading_risks(project, assessment)}
    tiers = tuple(group.title for group in tier_groups(assessment.design) if group.is_from_backup)
    if not tiers or not any(risk.other_tiers for risk in assessment.risks if risk.key in keys):
        return None
    return msg("The {tiers} VMs have only a backup and can fare worse.", tiers=tiers)


def offered_risks(project: Project, assessment: Assessment) -> list[OfferedRisk]:
    """Return the design's risks, the gravest first, and then those of the register."""
    assessed = () if assessment.idle_count else assessment.risks
    offered = [_of_design(assessment, risk) for risk in assessed if not risk.is_repetition]
    if votes := votes_risk(assessment):
        offered.append(votes)
    if row := judged_table(assessment).overall(RowId.RANSOMWARE):
        offered.append(_offered(ATTACK_KEY, ATTACK, _row_figures(row), row.whole_result, loses_data=True))
    return offered + own_risks(project)


def votes_risk(assessment: Assessment) -> OfferedRisk | None:
    """Return the risk that servers have no vote; None if all have one.

    A server without a vote is no failure, but the client must not learn of Microsoft's advice from someone else.
    """
    count = len(nodes_with_removed_votes(assessment.design))
    if not count:
        return None
    design = assessment.design
    title = msg_n("One server has no vote in the cluster", "{n} servers have no vote in the cluster", count)
    is_automatic = all(effect.is_automatic for effect in assessment.singles.of(FailureKind.SITE))
    has_equal_sites = design.node_count(SiteRole.PRIMARY) == design.node_count(SiteRole.SECONDARY)
    consequence = msg("Microsoft advises against that.")
    if is_automatic and not has_equal_sites and not judged_table(assessment).cannot_fail_over:
        consequence = msg("Removing votes makes failover automatic, but Microsoft advises sites of equal size.")
    warning = None
    if any(risk.key == "arbiter-then-server" for risk in assessment.risks):
        warning = msg("While the witness is down, one failed server can stop the cluster.")
    return OfferedRisk(VOTES_KEY, title, sentence_of(title), sentences(consequence, warning))


def own_risks(project: Project) -> list[OfferedRisk]:
    return [_of_register(entry) for entry in project.registers if entry.kind is RegisterKind.RISK]


def _noteworthy_risks(assessment: Assessment) -> list[Risk]:
    """Leave out what the key figures say, what the design survives, and what rests on a failover that cannot work."""
    risks = []
    for risk in assessment.risks:
        row = _row_of(assessment, risk)
        is_survived = row is not None and row.id == RowId.THEN_SERVER and row.kind == "running"
        if not (_is_key_figure(assessment, risk) or is_survived or _figures(assessment, risk) == _UNWORKABLE):
            risks.append(risk)
    return sorted(risks, key=lambda risk: risk.kind not in MAIN_FAILURES)


def _is_key_figure(assessment: Assessment, risk: Risk) -> bool:
    if main_row_id(assessment.design) is RowId.SERVER:
        return risk.kind is FailureKind.NODE
    return risk.effect is not None and risk.kind is not None and risk.effect.case is FailureCase.SITE


def _row_of(assessment: Assessment, risk: Risk) -> RequirementRow | None:
    row_id = _ROW_BY_KEY.get(risk.key)
    return None if row_id is None else requirement_table(assessment).overall(row_id)


def _figures(assessment: Assessment, risk: Risk) -> RiskFigures | None:
    """Quote the risk's row if it has one. Otherwise give its own figures, as far as the replication bears them out."""
    row, recovery = _row_of(assessment, risk), risk.recovery
    if row is not None and row.figures is not None:
        return _row_figures(row)
    if recovery is None:
        return None

    stays_on_site = risk.kind is not None and risk.effect is not None and not risk.effect.changes_site
    needs_second_copy = not recovery.needs_backup and not stays_on_site
    if needs_second_copy and judged_table(assessment).cannot_fail_over:
        return _UNWORKABLE
    is_lagging = needs_second_copy and recovery.loss is LostData.TIMED and judged_table(assessment).has_lagging_replicas
    loss = LONGER_AT_PEAK if is_lagging else loss_cell(recovery)
    return _with_others(RiskFigures(means_cell(recovery), worse_outage_text(recovery), loss), recovery)


def _with_others(figures: RiskFigures, recovery: Recovery) -> RiskFigures:
    """Where some VMs stay off and all others wait for an administrator, say both."""
    if not recovery.others_manual_s:
        return figures
    time = estimate_text(recovery.others_manual_s)
    means = msg("manual, and {stay_off}", stay_off=figures.recovery)
    return RiskFigures(means, msg("{time}; for some, until repair", time=time), figures.data_loss)


def _row_figures(row: RequirementRow) -> RiskFigures:
    figures = row.figures
    if figures is None or figures.recovery is None:
        return _UNWORKABLE
    if row.id != RowId.THEN_SERVER:
        own = RiskFigures(means_cell(figures.recovery), figures.downtime, figures.data_loss)
        return _with_others(own, figures.recovery)
    if row.kind == "running":  # its figures may be those of the VMs that rely on backup
        return RiskFigures(row.result, _NO_FIGURE, _NO_FIGURE)
    return _with_others(RiskFigures(row.result, figures.downtime, figures.data_loss), figures.recovery)


def _of_design(assessment: Assessment, risk: Risk) -> OfferedRisk:
    cause = risk.cause
    if _ROW_BY_KEY.get(risk.key) is RowId.THEN_SERVER:  # its row holds for either site, and the risk may name one
        cause = worded_for(_SITE_THEN_SERVER, assessment.design)
    return _offered(risk.key, cause, _figures(assessment, risk), risk.consequence, loses_data=bool(risk.data_rank))


def _offered(key: str, cause: Message, figures: RiskFigures | None, words: Message, *, loses_data: bool) -> OfferedRisk:
    text = words if figures is None else figures.text
    return OfferedRisk(key, capitalised(cause), sentence_of(cause), text, loses_data=loses_data, figures=figures)


def _of_register(entry: RegisterEntry) -> OfferedRisk:
    mitigation = with_label(msg("Mitigation"), entry.mitigation) if entry.mitigation else ""
    is_sentence = entry.text.rstrip().endswith((".", "!", "?", ":"))
    label = entry.text if is_sentence else with_full_stop(entry.text)
    return OfferedRisk(f"own-{entry.id}", entry.text, label, mitigation, is_own=True)
