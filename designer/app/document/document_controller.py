"""The document controller: the only object that changes the project. Views send commands and observe signals.

An edit, ``controller.run(command)``, takes these steps:

1. A gesture in progress on the canvas is cancelled, because it refers to the old project.
2. ``revise`` applies the command, repeats a changed fact of the client in the other variants, and lets the automatic
   values follow. If the command is refused, the project stays as it is and the reason becomes a notice.
3. The ``Session`` records the new project as an undo step.
4. Removed elements leave the selection, and ``document_changed`` carries both projects and their difference.
5. One notice says which variants the edit reached, and what it did beyond what was asked.

The controller also holds the *view state* that several views share: the mode, the shown variant, the selection, the
findings and the current run. That state is neither saved nor undone. The controller computes neither findings nor runs;
others publish them through ``set_judgement`` and ``set_timeline``.
"""

from collections.abc import Callable, Iterable
from copy import replace
from enum import StrEnum
from functools import partial
from pathlib import Path
from weakref import WeakMethod

from msgspec import Struct
from PySide6.QtCore import QObject, Signal

from designer.analysis.finding import Finding
from designer.app.document.clipboard import LastCut
from designer.app.document.hardware_notices import hardware_notice
from designer.app.document.open_sample import OpenSample
from designer.app.document.pending_edit import PendingEdit
from designer.app.services.notices import Notice, notice_of
from designer.base.errors import DesignerError
from designer.base.texts import Message, sentences, with_label
from designer.editing.changes import ChangeSet, diff
from designer.editing.support.lookups import hidden_ids
from designer.editing.undo.command import Command
from designer.editing.undo.macro import PrecomputedCommand
from designer.editing.undo.session import Session
from designer.editing.undo.undo_selection import selection_after_undo
from designer.model.design import Design
from designer.model.project import Project
lazy from designer.app.document import edit_notice
lazy from designer.editing.requirements.like_for_like.commands import MakeEqual
lazy from designer.editing.revision.regenerate import Regenerate
lazy from designer.editing.revision.revise import RevisedProject, revise
lazy from designer.engine.kernel.timeline import Timeline
lazy from designer.report.wording import outdated


class Mode(StrEnum):
    REQUIREMENTS = "requirements"
    DESIGN = "design"
    COMPARE = "compare"
    SIMULATE = "simulate"
    DOCUMENT = "document"


class DocumentChange(Struct, frozen=True):
    """A change of the document: the values before and after, their difference and the initiator.

    ``initiator`` lets a view ignore the echo of its own edit; it is compared by identity.
    """

    before: Project
    after: Project
    change_set: ChangeSet
    initiator: object | None = None

    def alters(self, design_id: str) -> bool:
        """Whether the design was added, removed or changed in anything but its layout."""
        here = self.change_set.of(design_id)
        if here is None:
            return design_id in {*self.change_set.designs_added, *self.change_set.designs_removed}
        return bool(here.added or here.removed or here.altered or here.settings)


class HistoryState(Struct, frozen=True):
    """The undo and redo labels (None if unavailable), and whether the document is unmodified."""

    undo: Message | None
    redo: Message | None
    is_clean: bool


class CheckResult(Struct, frozen=True):
    """The findings of one design. ``is_stale`` while a newer value of the design is being checked."""

    design_id: str
    findings: tuple[Finding, ...] = ()
    is_stale: bool = False
    steps_left: int = 0
    """How many parts a design that is being drawn still lacks."""


class DocumentController(QObject):
    """Holds the editing session and the view state: current variant, selection, findings, run and playback time.

    ``document_changed`` is emitted after the value has changed and before ``history_changed``.
    """

    document_changed = Signal(object)
    """A :class:`DocumentChange`."""
    history_changed = Signal(object)
    """A :class:`HistoryState`."""
    design_shown = Signal(str)
    """The id of the variant now shown; empty when there is none."""
    selection_changed = Signal(object)
    """A tuple of element ids of the shown variant, in the order of selecting."""
    findings_changed = Signal(object)
    """A :class:`CheckResult`."""
    timeline_changed = Signal(object)
    """The :class:`Timeline` of the current run, or None."""
    mode_changed = Signal(str)
    """The :class:`Mode` now in use."""
    path_changed = Signal(object)
    """The file of the document (:class:`Path`), or None."""
    document_opened = Signal()
    """Another document replaced the previous one; all state derived from that is invalid."""
    came_back = Signal(object, object)
    """After undo or redo: the ids to flash, and the subset to select."""
    noticed = Signal(object)
    """A :class:`Notice` for the message strip."""

    def __init__(self, project: Project | None = None, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._session = Session(project or Project())
        self._path: Path | None = None
        self.sample: OpenSample | None = None
        """Set while the document is a sample, or a copy of an example, and has not been saved under another name."""
        self._is_open = project is not None
        self._design_id = _first_design(self._session.project)
        self._selection: tuple[str, ...] = ()
        self._judgement = CheckResult(self._design_id, is_stale=bool(self._design_id))
        self._timeline: Timeline | None = None
        self._mode = Mode.DESIGN
        self._mode_before_vm_sheet: Mode | None = None
        self._revision: RevisedProject | None = None
        self._has_edited = False
        """Whether the last command changed anything, so that ``_revision`` is its own."""
        self._side_effects: Message | None = None
        """The list of the last edit's effects, if some were not asked for."""
        self._written_for_id = ""
        """The variant that was open when the architect last changed a text."""
        self._release: WeakMethod[Callable[[], bool]] | None = None
        self.open_field = PendingEdit(self)
        self.last_cut = LastCut()

    @property
    def project(self) -> Project:
        return self._session.project

    @property
    def session(self) -> Session:
        """The editing session; for reading its history. Changes go through this controller."""
        return self._session

    @property
    def is_open(self) -> bool:
        """Whether there is a document; without one the welcome page shows."""
        return self._is_open

    @property
    def path(self) -> Path | None:
        """The document's file, or None while it has none."""
        return self._path

    @property
    def is_clean(self) -> bool:
        """Whether the document is unmodified since it was saved or opened."""
        return not self._session.is_dirty

    @property
    def design_id(self) -> str:
        """The id of the variant shown; empty when the project has none."""
        return self._design_id

    @property
    def design(self) -> Design | None:
        """The variant shown."""
        return next((design for design in self.project.designs if design.id == self._design_id), None)

    @property
    def planned_id(self) -> str:
        """The id of the open variant, or of the first of the others while Today is open."""
        planned_ids = [design.id for design in self.project.planned_designs]
        return self._design_id if self._design_id in planned_ids or not planned_ids else planned_ids[0]

    @property
    def selection(self) -> tuple[str, ...]:
        """Ids of the selected elements, in the order of selecting."""
        return self._selection

    @property
    def judgement(self) -> CheckResult:
        """The findings of the shown variant."""
        return self._judgement

    @property
    def timeline(self) -> Timeline | None:
        """The run that Simulate shows."""
        return self._timeline

    @property
    def mode(self) -> Mode:
        return self._mode

    @property
    def up_to_date_ids(self) -> frozenset[str]:
        """The variants whose automatic values the last edit is known to have left up to date."""
        last = self._revision
        return last.up_to_date_ids if last is not None and last.project is self.project else frozenset()

    def history_state(self) -> HistoryState:
        return HistoryState(self._session.undo_label, self._session.redo_label, not self._session.is_dirty)

    # Canvas gestures

    def set_gesture_canceller(self, release: Callable[[], bool]) -> None:
        """Register the method that cancels a canvas gesture and returns whether there was one.

        It is held by weak reference, because the document outlives the window.
        """
        self._release = WeakMethod(release)

    def cancel_gesture(self) -> bool:
        """Cancel the gesture in progress, as Escape does, and return whether there was one.

        A gesture refers to the document and selection it started with, so any change to them cancels it first.
        """
        release = None if self._release is None else self._release()
        return release is not None and release()

    # Editing

    def run(self, command: Command, initiator: object | None = None, *, makes: str | None = None) -> bool:
        """Run an edit and return whether it succeeded. A refusal becomes a notice.

        ``makes`` is the id of a new element, which is selected with the edit.
        """
        try:
            self.attempt(command, initiator, makes=makes)
        except DesignerError as refusal:
            self.noticed.emit(notice_of(refusal))
            return False
        return True

    def attempt(self, command: Command, initiator: object | None = None, *, makes: str | None = None) -> None:
        """Run an edit, raising :class:`DesignerError` on refusal, for forms that display the error themselves."""
        self.cancel_gesture()
        before, revision = self.project, self._with_text_bases(self.revised(command))
        step = PrecomputedCommand(command, before, revision.project)
        about = self._selection if makes is None else (makes,)
        self._has_edited = self._session.run(step, about=about, edited=revision.before_following)
        if self._has_edited:
            self._revision = revision
        self._side_effects = self._side_effects_text(command, revision, makes) if self._has_edited else None
        if (before.document, before.registers) != (self.project.document, self.project.registers):
            self._written_for_id = self._design_id
        design = self.design
        if makes is None or design is None or makes not in design.by_id:
            self._emit_change(before, initiator)
        else:
            self._selection = (makes,)  # set first, so that the old one is not refreshed; emitted once it is drawn
            self._emit_change(before, initiator)
            self.selection_changed.emit(self._selection)
        if self.project is revision.project:
            self._announce(self._edit_notice(command, before, revision))

    def revised(self, command: Command) -> RevisedProject:
        """Return what the edit would do to all variants. Raises ``EditRefused``."""
        last = self._revision
        if last is None or last.project is not self.project:
            return revise(self.project, command, self._design_id)
        continued = last if self._session.merges(command) else None
        return revise(self.project, command, self._design_id, continued, up_to_date_before=last.up_to_date_ids)

    def result_of(self, command: Command) -> Project:
        """Return the project as it would be after the edit. Raises ``EditRefused``."""
        return self._with_text_bases(self.revised(command)).project

    def _with_text_bases(self, revision: RevisedProject) -> RevisedProject:
        """Store a basis for each of the architect's texts that lacks one, if the edit could outdate it.

        A basis records the facts for which a text was written.
        """
        if not outdated.can_outdate_texts(self.project, revision.project):
            return revision
        is_known = any(design.id == self._written_for_id for design in self.project.designs)
        written_for_id = self._written_for_id if is_known else self._design_id
        bases = outdated.missing_bases(self.project, self.project.recommended or written_for_id)
        return revision.with_each_stage(partial(outdated.with_bases, bases=bases)) if bases else revision

    def break_merging(self) -> None:
        """Make the next edit a separate undo step, even if it could merge with the last."""
        self._session.break_merge()

    def undo(self) -> None:
        """Undo the last step; during a canvas gesture, only cancel the gesture."""
        if self.cancel_gesture():
            return
        before = self.project
        self._session.undo()
        self._emit_change(before, None)
        self._reveal_changes(before, diff(self._session.edited_last or before, self.project))

    def withdraw(self, to: Project) -> None:
        """Roll back to an earlier value without a history entry, to cancel edits made while typing."""
        before = self.project
        self._session.withdraw(to)
        self._emit_change(before, None)

    def redo(self) -> None:
        self.cancel_gesture()
        before = self.project
        self._session.redo()
        self._emit_change(before, None)
        self._reveal_changes(before, diff(before, self._session.edited_last or self.project))

    # The document as a whole

    def adopt(
        self, project: Project, path: Path | None, *, is_clean: bool = True, sample: OpenSample | None = None
    ) -> None:
        """Replace the document. ``is_clean=False`` marks it as unsaved. A lesson opens on its own variant."""
        self._session = Session(project, saved=is_clean)
        self.open_field.draft = None
        self.last_cut.forget()
        self._is_open = True
        self._path, self.sample = path, sample
        lesson = None if sample is None else sample.about.lesson
        self._design_id = self._written_for_id = _first_design(project) if lesson is None else lesson.design
        self._selection = ()
        self._judgement = CheckResult(self._design_id, is_stale=bool(self._design_id))
        self._timeline = None
        self.document_opened.emit()
        self.path_changed.emit(path)
        self.design_shown.emit(self._design_id)
        self.selection_changed.emit(())
        self.timeline_changed.emit(None)
        self.history_changed.emit(self.history_state())

    def saved_as(self, path: Path) -> None:
        """Mark the document as saved to ``path``."""
        self._session.mark_saved()
        if path != self._path:
            self._path, self.sample = path, None
            self.path_changed.emit(path)
        self.history_changed.emit(self.history_state())

    def mark_file_lost(self) -> None:
        """Mark the document as unsaved because its file is missing or corrupt."""
        self._session.mark_unsaved()
        self.history_changed.emit(self.history_state())

    def close(self) -> None:
        """Close the document, which shows the welcome page. Whatever is chosen there opens in Design."""
        self.adopt(Project(), None)
        self._is_open = False
        self.document_opened.emit()
        self.set_mode(Mode.DESIGN)

    # View state, which is neither undone nor saved

    def show_design(self, design_id: str) -> None:
        """Show another variant; the selection is dropped. Raises ``UnknownElement`` for an id the project lacks."""
        if design_id == self._design_id:
            return
        self.project.design(design_id)
        self.cancel_gesture()
        self.open_field.take()
        self._switch_design(design_id)

    def select(self, element_ids: Iterable[str]) -> None:
        """Select these elements of the shown variant; ids it does not show are left out."""
        design = self.design
        known, hidden = ({}, ()) if design is None else (design.by_id, hidden_ids(design))
        chosen = tuple(dict.fromkeys(key for key in element_ids if key in known and key not in hidden))
        if chosen != self._selection:
            self.cancel_gesture()
            self._selection = chosen
            self.selection_changed.emit(chosen)

    def set_mode(self, mode: Mode) -> None:
        if mode is not self._mode or self.shows_vm_sheet:
            self.open_field.take()
            self._mode = mode
            self._mode_before_vm_sheet = None
            self.mode_changed.emit(mode.value)

    @property
    def shows_vm_sheet(self) -> bool:
        """Whether the table of VMs takes the place of the Requirements page."""
        return self._mode_before_vm_sheet is not None

    def show_vm_sheet(self) -> None:
        if not self.shows_vm_sheet:
            self.open_field.take()
            self._mode_before_vm_sheet = self._mode
            self._mode = Mode.REQUIREMENTS
            self.mode_changed.emit(self._mode.value)

    def leave_vm_sheet(self) -> None:
        self.set_mode(self._mode_before_vm_sheet or self._mode)

    def set_judgement(self, judgement: CheckResult) -> None:
        """Publish new findings, or mark the current ones as stale."""
        self._judgement = judgement
        self.findings_changed.emit(judgement)

    def set_timeline(self, timeline: Timeline | None) -> None:
        """Show another run, or none."""
        self._timeline = timeline
        self.timeline_changed.emit(timeline)

    def notify(self, notice: Notice) -> None:
        """Show a notice in the message strip."""
        self.noticed.emit(notice)

    def confirm_edit(self, notice: Notice) -> None:
        """Show the caller's notice of the edit that it has just run.

        The notice is extended by the variants that the edit reached, and by what else changed with it.
        """
        revision = self._revision
        if self._has_edited and revision is not None and revision.project is self.project:
            notice = edit_notice.with_reach(notice, revision)
            notice = self._with_consequences(notice, revision) or notice
            if self._side_effects is not None:
                notice = replace(notice, message=sentences(notice.message, self._side_effects), undo=self.undo)
        self.notify(notice)

    def _side_effects_text(self, command: Command, revision: RevisedProject, makes: str | None) -> Message | None:
        """List the edit's effects on the shown variant, and name that variant where several are on the screen."""
        text = edit_notice.side_effects_text(command, revision, self._design_id, makes)
        is_among_others = self._mode is not Mode.DESIGN and len(revision.project.designs) > 1
        if text is not None and is_among_others:
            return with_label(revision.project.design(self._design_id).label, text)
        return text

    def _announce(self, notice: Notice | None) -> None:
        """Show the side effects of the last edit and the rest of its notice as one, if there is either."""
        if self._side_effects is not None and notice is not None:
            self.notify(replace(notice, message=sentences(self._side_effects, notice.message), undo=self.undo))
        elif self._side_effects is not None:
            self.notify(Notice(self._side_effects, undo=self.undo))
        elif notice is not None:
            self.notify(notice)

    def _edit_notice(self, command: Command, before: Project, revision: RevisedProject) -> Notice | None:
        if isinstance(command, Regenerate):
            return edit_notice.updated_notice(revision.before, self.project, self._design_id)
        notice: Notice | None
        if isinstance(command, MakeEqual):
            notice = edit_notice.equalised_notice(command, self.project)
        elif revision.facts:
            is_for_all_variants = self._mode is Mode.REQUIREMENTS and not self.shows_vm_sheet
            shown = "" if is_for_all_variants else self._design_id
            notice = edit_notice.shared_notice(revision, shown, partial(self._amend, revision, revision.unshared))
        else:
            notice = hardware_notice(before, self.project, self._design_id, self.run)
            notice = notice or edit_notice.local_notice(revision, partial(self._amend_by, revision))
        return self._with_consequences(notice, revision)

    def _with_consequences(self, notice: Notice | None, revision: RevisedProject) -> Notice | None:
        def update_instead() -> None:
            self._amend(revision, revision.with_stale_values_updated)
            self.notify(edit_notice.updated_notice(revision.before_following, self.project, self._design_id))

        keep_sizes = partial(self._amend, revision, revision.with_sizes_kept)
        notice = edit_notice.with_followed_sizes(notice, revision, self._design_id, keep_sizes)
        return edit_notice.with_kept_values(notice, revision, update_instead)

    def _amend(self, revision: RevisedProject, result: Callable[[], Project]) -> None:
        """Replace the project that the last edit produced by ``result()``, within the same undo step."""
        if self.project is revision.project:
            self._session.amend(result())
            self._emit_change(revision.project, None)

    def _amend_by(self, revision: RevisedProject, command: Command) -> None:
        """Make one more command part of the last edit."""
        if self.project is not revision.project:
            return
        try:
            further = self._with_text_bases(self.revised(command))
        except DesignerError as refusal:
            self.notify(notice_of(refusal))
            return
        self._amend(revision, lambda: further.project)
        self._side_effects = self._side_effects_text(command, further, None)
        self._announce(self._edit_notice(command, revision.project, further))

    def _emit_change(self, before: Project, initiator: object | None) -> None:
        after = self.project
        if after is not before:
            self.open_field.draft = None
            change = DocumentChange(before, after, diff(before, after), initiator)
            is_outdated = change.alters(self._design_id)
            if is_outdated:  # set before selection listeners look up findings
                self._judgement = replace(self._judgement, is_stale=True)
            self._keep_view_valid()
            self.document_changed.emit(change)
            if is_outdated:
                self.findings_changed.emit(self._judgement)
        self.history_changed.emit(self.history_state())

    def _keep_view_valid(self) -> None:
        """Update the current variant and the selection, which the edit may have removed."""
        if self.design is None:
            self._switch_design(_first_design(self.project))
        self.select(self._selection)

    def _switch_design(self, design_id: str) -> None:
        """Switch to a variant, clearing the selection first so that no listener resolves stale ids."""
        self._design_id = design_id
        self._judgement = CheckResult(design_id, is_stale=True)
        self._selection = ()
        self.selection_changed.emit(())
        self.design_shown.emit(design_id)
        self.findings_changed.emit(self._judgement)

    def _reveal_changes(self, before: Project, edit: ChangeSet) -> None:
        """Show a variant that has changed, and in it what the ``edit`` itself touched, not all that followed."""
        changes = diff(before, self.project)
        if changes.designs_added:
            self.show_design(changes.designs_added[0])
        if changes.designs and changes.of(self._design_id) is None:
            self.show_design(changes.designs[0].design_id)
        here = edit.of(self._design_id)
        if here is None or changes.of(self._design_id) is None:
            return
        # Do not flash elements that only moved to make room for an added or removed one.
        touched = (*here.added, *here.altered) if here.added or here.removed else here.touched
        if touched:
            self.came_back.emit(
                touched, selection_after_undo(self.project.design(here.design_id), here, self._session.about_last)
            )


def _first_design(project: Project) -> str:
    design = project.main_design()
    return "" if design is None else design.id
