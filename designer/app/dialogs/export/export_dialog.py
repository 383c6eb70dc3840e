"""The dialog of every export: one ticked file under a name, or several into a folder, as a version or a draft."""

from collections.abc import Callable
from copy import replace
from functools import partial
from glob import glob
from os.path import expanduser
from pathlib import Path

from PySide6.QtCore import QDate, QSignalBlocker, Qt, QTimer, Signal
from PySide6.QtWidgets import (
    QCheckBox,
    QFileDialog,
    QLabel,
    QLineEdit,
    QProgressBar,
    QWidget,
)

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.dialogs.export.changes_field import ChangesField
from designer.app.dialogs.export.export_jobs import (
    ExportReview,
    holds_issued_version,
    review_export,
    write_export,
    write_file,
)
from designer.app.dialogs.export.file_list import File, FileList, stored_files, stored_names, suffixes_of
from designer.app.dialogs.export.outdated_dialog import OutdatedTextsDialog
from designer.app.dialogs.export.review_list import ReviewList
from designer.app.dialogs.export.variant_cards import VariantCards
from designer.app.dialogs.export.window_files import WindowFiles
from designer.app.document.document_controller import DocumentController
from designer.app.document.file_names import plain_stem, stem_of_variant
from designer.app.layouts import STRETCH, column, container, gap, grows, row
from designer.app.modes.document.document_job import DocumentOrder
from designer.app.modes.document.passage_places import with_passage_places
from designer.app.runtime.background import JobOutcome
from designer.app.runtime.screens import available_geometry
from designer.app.services.context import AppContext
from designer.app.services.file_dialogs import ask_save_path
from designer.app.services.notices import export_notice
from designer.app.widgets import parts
from designer.app.widgets.dialog import ButtonBox, Dialog, assign_mnemonics
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.message_box import Answer, QuestionBox
from designer.assets.translations import translator
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_in, msg_n, sentences
from designer.drawing.graphics.ink import Face, Role
from designer.editing.commands.properties import SetDocumentDetail
from designer.editing.commands.variants import RecommendDesign
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.project import Project
from designer.report.described_variant import DescribedVariant
from designer.report.handover.checklist import ChecklistItem, CheckPlace
from designer.report.handover.issued_files import REVIEW_PREFIX
from designer.report.handover.order import Deliverable, Handover, HandoverOrder
from designer.report.issued import next_version, unedited_version_about
from designer.report.profile import Profile
from designer.report.subject import first_ranked_id

_CHANNEL = "handover"
_RANKING_CHANNEL = "first of the exported variants"
_FRAME_HEIGHT = 36
_LIST_HEIGHTS = (44, 160)
"""The least and the most that the checklist and the lines of Changes get."""
_DOCUMENTS = frozenset(Profile)
_COMPARING = _DOCUMENTS | {Deliverable.SLIDES}
"""The files that can be about all variants."""


class ExportDialog(Dialog):
    """Exports the selected variant, which at first is the starred one, or else the open one.

    If none has the star, the selected variant is compared with the others and described, but not recommended.
    Beside a star, another variant is described alone, as with ``report --design``. Both are only drafts, until
    "Recommend this" gives the variant the star.

    The star, the budget and the ticks are stored by the export, and Cancel leaves them as they were.
    The dialog is hidden when closed, so that what was typed and chosen is still there after a Check.
    """

    check_asked = Signal(object, str)
    """The :class:`ChecklistItem`, and the id of the exported variant."""
    issued = Signal()
    """A version was issued, and is in the open project only."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget) -> None:
        super().__init__(parent, "exportDialog", context.text(msg_in("action", "Export")), (820, 0))
        self._controller, self._context = controller, context
        self._document = DocumentOrder()
        self._window_files: WindowFiles | None = None
        self._has_usual_ticks = True
        self._selected_id = ""
        self._moves_star = False
        self._gives_budget = False
        self._first_id: str | None = None
        self._choice_before_check: str | None = None
        self.ticks_before_check: list[File] = []
        self._review: ExportReview | None = None
        self._is_reviewing = False
        self._issue_awaits_review = False
        self._subfolder = ""
        self._draft_folder: Path | None = None
        """Where this dialog last wrote a draft, which may be replaced without a question."""
        self._poll = QTimer(self, interval=150)
        self._poll.timeout.connect(self._show_progress)
        self._build()
        for signal in (self.version.textChanged, self.folder.textEdited):
            signal.connect(self._refresh)
        for signal in (self.files.changed, self.issue.toggled):
            signal.connect(self._follow_ticks)
        self.variants.chosen.connect(self._choose_variant)
        self.review_list.check_asked.connect(self._check)
        self.review_list.budget_asked.connect(self._give_budget)
        self.review_list.listed.connect(self._refresh)

    def ask(self, document: DocumentOrder, window_files: WindowFiles, kind: str = "", suffix: str = "") -> None:
        """Open the dialog for the language and variants of Document mode.

        Only the file of this ``kind`` is ticked, by default in the format that it last had alone. Without a kind, the
        ticks are those of the last export that began so.
        """
        project = self._controller.project
        if any(design.id == self._choice_before_check for design in project.designs):
            document = replace(document, design_id=self._choice_before_check)
        self._choice_before_check = None
        self._review = None  # its variant may be gone
        self._document = document
        self._window_files = window_files
        self._first_id = None
        self._moves_star = self._gives_budget = False
        self._selected_id = document.design_id or project.recommended or self._controller.planned_id
        self._describe_selected()
        self._offer_variants()
        if not self.version.isModified():
            self.version.setText(next_version(project))
        ticked = self.ticks_before_check or stored_files(self._context.preferences.export_ticks)
        if kind:
            ticked = [File(kind, suffix or self._last_suffix(kind))]
        if kind or not self.ticks_before_check:
            self._has_usual_ticks = not kind
        has_as_built = document.profile is Profile.AS_BUILT
        self.files.offer(window_files, ticked, document.language, has_as_built=has_as_built)
        self.files.follow_design(project.design(self._selected_id))
        with QSignalBlocker(self.issue):
            self.issue.setChecked(self.issue.isChecked() and bool(self.ticks_before_check))
        self.ticks_before_check = []
        self._forget_review()
        if len(project.designs) > 1:
            ranking = partial(first_ranked_id, project, project.designs)
            self._context.tasks.submit(_RANKING_CHANNEL, ranking, self._on_ranked, heavy=True)
        self.files.buttons[ticked[0]].setFocus()
        self.open()

    def reject(self) -> None:
        """During an export, stop it and await the outcome: its files may be in place already."""
        if self._poll.isActive():
            self._context.tasks.interrupt(_CHANNEL)
        else:
            self._issue_awaits_review = False
            self._context.tasks.forget(_CHANNEL)
            self._context.tasks.forget(_RANKING_CHANNEL)
            super().reject()

    def _build(self) -> None:
        context = self._context
        self.heading = ElidedLabel()  # one line, so that the cards stay in place
        self.heading.setFont(interface_font(15.0, Face.SEMIBOLD))
        self.variants = VariantCards(context)
        self.recommend = parts.secondary_button(context, msg("Recommend this"), self._recommend, icon="star")
        self.status, self.error = parts.compact_label(context, Role.DIM), parts.compact_label(context, Role.FAILED)
        self.files = FileList(context)
        self.issue = QCheckBox(context.text(msg("Issue as final version")))
        self.issue.setObjectName("issue")
        self.version = parts.named(QLineEdit(), "version", context.text(msg("Version")))
        self.version.setFixedWidth(72)
        self.issue_refusal = parts.compact_label(context, Role.DIM)
        self.no_customer = parts.compact_label(context, Role.PENDING)
        self.no_customer.setText(context.text(msg("No customer is entered.")))
        self.changes = parts.named(ChangesField(), "changes", context.text(msg("Changes")))
        self.changes.setPlaceholderText(context.text(msg("What has changed, one line each")))
        self.review_list = ReviewList(context)
        self.folder = QLineEdit()
        browse = parts.icon_button(context, "folder-open", msg("Choose…"), self._browse)
        place = row(parts.label_for(self.folder, QLabel(context.text(msg("Folder")))), self.folder, browse)
        self._folder_field = container(place)
        self._lists = container(row(grows(column(self.review_list, STRETCH)), grows(self.changes), spacing=12))
        self._version_fields = container(row(self.issue, self.version, spacing=4))
        self.progress = QProgressBar(textVisible=False)
        self.buttons = ButtonBox(self, context, msg_in("action", "Export"), self._confirm)
        self._choice = container(column(self.variants, row(grows(self.status), self.recommend, spacing=12), spacing=4))
        remarks = (grows(self.no_customer), grows(self.issue_refusal), grows(self.progress))
        foot = row(self._version_fields, gap(4), *remarks, self.buttons, spacing=8)
        body = (self.heading, self._choice, self.files, self._lists, self._folder_field, self.error, foot)
        self.setLayout(column(*body, margins=(24, 12), spacing=8))

    def _last_suffix(self, kind: str) -> str:
        suffixes, used = suffixes_of(kind), self._context.preferences.single_formats
        return next((suffix for suffix in suffixes if f"{kind}.{suffix}" in used), suffixes[0])

    @property
    def _is_shown_file(self) -> bool:
        """Whether the export is a picture or an animation of what the window shows, to which no review applies."""
        return self.files.shown_file is not None

    @property
    def _is_other_variant(self) -> bool:
        project = self._controller.project
        return len(project.designs) > 1 and self._document.design_id not in {None, project.recommended}

    @property
    def _lacks_star(self) -> bool:
        """Whether the export compares several variants, of which none has the star yet."""
        return self._controller.project.awaits_choice and self._document.design_id is None and not self._moves_star

    def _describe_selected(self) -> None:
        """Make the selected variant the one that the files describe, if none has the star."""
        described = DescribedVariant(self._selected_id) if self._controller.project.awaits_choice else None
        self._document = replace(self._document, described=described)

    def _edits(self) -> list[Command]:
        """Return what was asked for in the dialog and is not yet in the project."""
        edits: list[Command] = []
        if self._moves_star:
            edits.append(RecommendDesign(self._selected_id))
        if self._gives_budget:
            edits.append(SetDocumentDetail("indicative_budget", value=True))
        return edits

    def _exported_project(self) -> Project:
        edits = self._edits()
        return self._controller.result_of(self._as_one_step(edits)) if edits else self._controller.project

    def _store_edits(self) -> None:
        if edits := self._edits():
            self._controller.run(self._as_one_step(edits))
        self._moves_star = self._gives_budget = False

    def _as_one_step(self, edits: list[Command]) -> Command:
        return MacroCommand(tuple(edits), edits[0].label(self._controller.project))

    def _offer_variants(self) -> None:
        project = self._controller.project
        if self._moves_star:
            project = project.evolve(recommended=self._selected_id)
        self.variants.offer(project, self._selected_id, self._first_id, after=self.heading)

    def _on_ranked(self, outcome: JobOutcome[str | None]) -> None:
        self._first_id = outcome.value
        self.variants.mark_first(outcome.value)

    def _choose_variant(self, design_id: str) -> None:
        if design_id == self._selected_id and self._moves_star:
            return
        project = self._controller.project
        self._selected_id = design_id
        if self._moves_star:
            self._moves_star = False
            QTimer.singleShot(0, self, self._redraw_cards)  # the clicked card must outlive its click
        is_beside_star = project.recommended not in {None, design_id} or project.design(design_id).is_today
        self._document = replace(self._document, design_id=design_id if is_beside_star else None)
        self._describe_selected()
        self.files.follow_design(project.design(design_id))
        self._forget_review()

    def _recommend(self) -> None:
        self._moves_star = True
        self._document = replace(self._document, design_id=None)
        self._redraw_cards()
        self._forget_review()

    def _redraw_cards(self) -> None:
        self._offer_variants()
        self.variants.cards[self._selected_id].setFocus()

    def _forget_review(self) -> None:
        self._context.tasks.forget(_CHANNEL)
        self._review = None
        self._is_reviewing = False
        self.error.hide()
        self._follow_ticks()

    def _follow_ticks(self) -> None:
        """Show what the ticked files need, and review the document when that is first wanted."""
        self._refuse_issuing()
        self.files.set_issuing(is_issuing=self.issue.isChecked())
        if not self._is_shown_file and self._review is None and not self._is_reviewing:
            self._is_reviewing = True
            today = QDate.currentDate().toString(Qt.DateFormat.ISODate)
            left_out_ids = self._context.settings.left_out_ids
            job = partial(review_export, self._exported_project(), self._document, today, left_out_ids)
            name = msg("Checking the document")
            self._context.tasks.submit(_CHANNEL, job, self._on_reviewed, name=name, heavy=True)
        self._show_subject()

    def _show_subject(self) -> None:
        """Name the variant that is exported, and say how it stands."""
        project, text = self._controller.project, self._context.text
        design_id = self._controller.design_id if self._is_shown_file else self._selected_id
        self.heading.setText(text(msg("Export {label}", label=project.design(design_id).label)))
        has_choice = len(project.designs) > 1
        self.variants.setVisible(has_choice)
        self.variants.setEnabled(not self._is_shown_file)
        self.variants.select(design_id)
        can_be_starred = (self._is_other_variant or self._lacks_star) and not project.design(design_id).is_today
        self.recommend.setVisible(can_be_starred and not self._is_shown_file)
        self.status.setText(text(self._status()))
        self._lists.setVisible(not self._is_shown_file)
        self.review_list.show_review(self._review, is_reviewing=self._is_reviewing)
        self._refresh()

    def _status(self) -> Message | str:
        project = self._controller.project
        if self._is_shown_file:
            return msg("This exports the diagram or simulation that is open in the main window.")
        texts = []
        if self._moves_star:
            texts.append(msg("Exporting makes this variant your recommendation."))
        elif self._lacks_star:
            texts.append(msg("No variant has the star, so the documents describe this one and recommend none."))
        elif len(project.designs) > 1 and self._document.design_id is None:
            texts.append(msg("You are exporting the recommended variant."))
        elif len(project.designs) > 1:
            texts.append(msg("This variant is exported alone, without the comparison."))
        if self._review is not None and self._review.issued_as:
            texts.append(msg("Unchanged since version {version}.", version=self._review.issued_as))
        return sentences(*texts) if texts else ""

    def _on_reviewed(self, outcome: JobOutcome[ExportReview]) -> None:
        review = outcome.value
        is_awaited, self._issue_awaits_review = self._issue_awaits_review, False
        self._review = review
        self._is_reviewing = False
        if review is None:
            self._show_error(outcome.refusal)
            self._show_subject()
            return
        self.changes.offer(review.changes, translator(self._document.language))
        self._follow_ticks()
        if is_awaited and self.issue.isChecked():
            self._confirm()

    def _refuse_issuing(self) -> None:
        """Disable issuing and say why, or enable it if nothing is known to speak against it."""
        refusal = None
        if self._is_other_variant and self._controller.project.design(self._selected_id).is_today:
            refusal = msg("Beside other variants, the review of Today is exported as a draft.")
        elif self._is_other_variant or self._lacks_star:
            refusal = msg("Until you recommend this variant, you can export only a draft.")
        elif self._review is not None and self._review.to_check:
            refusal = msg_n(
                "Check {n} of your texts to issue a final version.",
                "Check {n} of your texts to issue a final version.",
                self._review.to_check,
            )
        is_as_built = any(file.kind == Profile.AS_BUILT for file in self.files.ticked)
        self.issue_refusal.setText(self._context.text(refusal or ""))
        self.issue.setAccessibleDescription(self.issue_refusal.text())
        self.issue.setEnabled(refusal is None and not is_as_built)
        if refusal is not None or is_as_built:
            self.issue.setChecked(False)

    def _give_budget(self) -> None:
        """Export with the document's budget, and review again, because the changes then name it."""
        self._gives_budget = True
        self._forget_review()

    def _check(self, item: ChecklistItem, review: ExportReview) -> None:
        if item.place is CheckPlace.TEXTS:
            dialog = OutdatedTextsDialog(self._controller, self._context, review, self)
            dialog.accepted.connect(self._forget_review)
            dialog.open_once()
            return
        self._store_edits()  # the place that is checked must show the document as it will be exported
        self.reject()
        self.ticks_before_check = self.files.ticked
        self._choice_before_check = review.design_id if review.is_other_variant else None
        self.check_asked.emit(item, review.design_id)

    def _refresh(self) -> None:
        """Name the folder after the version, unless another name was typed, and enable what applies."""
        order, is_busy = self._order(), self._poll.isActive() or self._issue_awaits_review
        version = order.version or self._issued_as()
        name = ".".join(map(plain_stem, filter(None, version.split(".")))) or self._context.text(msg("Draft"))
        if self._is_other_variant:
            name += f" {plain_stem(self._controller.project.design(self._selected_id).label)}"
        if not self._subfolder:
            self.folder.setText(str(self._home() / stem_of_variant(self._controller, of_all=True) / name))
        elif order.folder.name == self._subfolder != name:
            self.folder.setText(str(order.folder.with_name(name)))
        self._subfolder = name
        self.version.setEnabled(self.issue.isChecked())
        self.changes.setVisible(self.issue.isChecked())
        self.no_customer.setVisible(self.issue.isChecked() and not self._controller.project.document.customer.strip())
        for field in (self._choice, self.files, self._lists, self._folder_field, self._version_fields):
            field.setEnabled(not is_busy)
        self.progress.setVisible(is_busy)
        self.issue_refusal.setVisible(not is_busy and not self.no_customer.isVisibleTo(self))
        file, has_ticks = self.files.only_file, bool(self.files.ticked)
        self._folder_field.setVisible(file is None and has_ticks)
        is_complete = file is not None or (has_ticks and order.version != "" and bool(self.folder.text().strip()))
        self.buttons.main.setEnabled(is_complete and not is_busy)
        action = msg("Export {format}…", format=file.format_name) if file else msg_in("action", "Export")
        self.buttons.main.setText(self._context.text(action))
        assign_mnemonics(self)
        QTimer.singleShot(0, self, self._fit_height)

    def _issued_as(self) -> str:
        """Return the name of the version that the files will be of, without issuing; empty for a draft."""
        if self._review is not None:
            return self._review.issued_as
        is_unchanged = not self._is_other_variant and not self._edits()
        version = unedited_version_about(self._controller.project, self._document.design_id) if is_unchanged else None
        return version.name if version else ""

    def _fit_height(self) -> None:
        """Follow the content, and stay within the window and the screen: the two lists scroll."""
        room = available_geometry(self)
        window = self.parentWidget()
        most = min(room.height() - _FRAME_HEIGHT, window.height() if window else room.height())
        least_list, most_list = _LIST_HEIGHTS
        excess = self._height_with_lists(most_list) - most
        if excess > 0:
            self._height_with_lists(max(least_list, self._lists.height() - excess))
        if (below := self.frameGeometry().bottom() - room.bottom()) > 0:
            self.move(self.x(), max(room.top(), self.y() - below))

    def _height_with_lists(self, most: int) -> int:
        """Give the two lists at most this height, take the height that the content then needs, and return it."""
        width = self.width() - 48
        self.review_list.fit(width if self.changes.isHidden() else width // 2, most)
        self._lists.setFixedHeight(self.review_list.sizeHint().height() if self.changes.isHidden() else most)
        height = self.heightForWidth(self.width())  # negative if no text is wrapped
        self.setFixedHeight(height if height > 0 else self.sizeHint().height())
        return self.height()

    def _home(self) -> Path:
        path = self._controller.path
        return path.absolute().parent if path else Path(self._context.preferences.last_folder or Path.home())

    def _browse(self) -> None:
        if chosen := QFileDialog.getExistingDirectory(self, self.folder.accessibleName(), str(self._home())):
            self.folder.setText(str(Path(chosen)))
            self._refresh()

    def _order(self) -> HandoverOrder:
        ticked = self.files.ticked
        return HandoverOrder(
            self._home() / expanduser(self.folder.text().strip()),  # noqa: PTH111 - Path raises for an unknown user
            {kind: [file.suffix for file in ticked if file.kind == kind] for kind in Deliverable},
            self._document.language,
            self._document.design_id,
            self.version.text().strip() if self.issue.isChecked() else None,
            self.changes.lines(),
            without=self._document.without,
            dialect=self.files.runbook_dialect,
            runbook_language=self.files.runbook_language,
            with_design=self.files.with_design.isChecked(),
            described=self._document.described,
        )

    def _suggested_stem(self, file: File) -> str:
        if shown := self.files.shown_file:
            return shown.stem
        stem = stem_of_variant(self._controller, of_all=True)
        if self._document.design_id is not None or file.kind not in _COMPARING:
            stem += f" {plain_stem(self._controller.project.design(self._selected_id).label)}"
        language = self.files.runbook_language if file.kind == Deliverable.RUNBOOK else self._document.language
        # As in a folder, a review's draft must not replace that of an improvement.
        is_review = self._controller.project.design(self._selected_id).is_today
        is_draft = not (self._order().version or self._issued_as())
        prefix = REVIEW_PREFIX if is_review and is_draft else ""
        return f"{prefix}{stem}-{file.kind}-{language}"

    def _ask_file_name(self, file: File) -> None:
        folder = Path(self._context.preferences.last_folder or self._home())
        suggested = folder / f"{self._suggested_stem(file)}.{file.suffix}"
        filters = [f"{file.format_name} (*.{file.suffix})"]
        ask_save_path(self, self.windowTitle(), suggested, filters, chosen=partial(self._write_file, file))

    def _write_file(self, file: File, path: str) -> None:
        """Write one file. For one that a page writes, the dialog closes at once, and a notice reports the outcome."""
        target, preferences = Path(path), self._context.preferences
        suffix, known = target.suffix.lower().removeprefix("."), suffixes_of(file.kind)
        if suffix not in known:
            endings = tuple(f".{ending}" for ending in known)
            self._show_refusal(msg("{name} must have one of the extensions {known}.", name=target.name, known=endings))
            return
        preferences.last_folder = str(target.parent)
        others = (name for name in preferences.single_formats if not name.startswith(f"{file.kind}."))
        preferences.single_formats = (*others, ".".join(file))
        shown = self.files.shown_file
        if shown is None and file.kind not in _DOCUMENTS:
            order = replace(self._order(), ticks={Deliverable(file.kind): [suffix]})
            if file.kind in {Deliverable.RUNBOOK, Deliverable.ANIMATIONS}:
                order = replace(order, design_id=self._selected_id)  # spares the comparison
            self._submit(partial(write_file, self._exported_project(), order, target))
            return
        self._accept_export()
        if shown is not None:
            write_with_design = shown.write_with_design if self.files.with_design.isChecked() else None
            (write_with_design or shown.write)(path)
        elif self._window_files is not None:
            self._window_files.write_document(path, replace(self._document, profile=Profile(file.kind)))

    def _accept_export(self) -> None:
        """Close, and store the ticks, the star and the budget."""
        for channel in (_CHANNEL, _RANKING_CHANNEL):
            self._context.tasks.forget(channel)
        self.accept()
        ticked = self.files.ticked
        if self._has_usual_ticks:
            self._context.preferences.export_ticks = stored_names(ticked)
        if not self._is_shown_file:
            self._store_edits()

    def _confirm(self) -> None:
        if file := self.files.only_file:
            self._ask_file_name(file)
            return
        if self.issue.isChecked() and self._review is None:
            # The review can refuse the issue, and it brings the lines of Changes.
            self._issue_awaits_review = True
            self.progress.setRange(0, 0)
            self._follow_ticks()
            return
        folder = self._order().folder
        is_empty = not glob("*.*", root_dir=folder)  # noqa: PTH207 - ignores a bad path
        if is_empty or folder == self._draft_folder or holds_issued_version(folder):
            self._write()
            return
        box = QuestionBox(self, self._context, "replaceExport", msg_in("action", "Export"))
        detail = msg("Files of the same name will be replaced. Edited ones are kept under another name.")
        box.set_texts(msg("The folder {name} is not empty.", name=folder.name), detail)
        box.ask({Answer.Yes: (msg("Replace"), self._write)}, self.folder.setFocus)

    def _write(self) -> None:
        word_template = self._context.preferences.word_template
        self._submit(partial(write_export, self._exported_project(), self._order(), word_template))

    def _submit(self, job: Callable[[], Handover]) -> None:
        """Start the export in place of a review that is still running."""
        self._context.tasks.forget(_RANKING_CHANNEL)
        self._is_reviewing = False
        self.error.hide()
        self.progress.setRange(0, 0)
        self._poll.start()
        self._show_subject()
        self._context.tasks.submit(_CHANNEL, job, self._on_written, heavy=True)

    def _show_progress(self) -> None:
        if share := self._context.tasks.job_progress(_CHANNEL):
            self.progress.setRange(0, 100)
            self.progress.setValue(round(100 * share))

    def _on_written(self, outcome: JobOutcome[Handover]) -> None:
        self._poll.stop()
        handover, order = outcome.value, self._order()
        if handover is None:
            self._follow_ticks()
            self._show_error(outcome.refusal)
            (self.buttons.main if self.files.only_file else self.folder).setFocus()
            return
        is_draft = handover.command is None and not self._issued_as()
        self._accept_export()
        if self.files.only_file is None:
            self._draft_folder = order.folder if is_draft else None
            done = msg("Exported to the folder “{name}”.", name=order.folder.name)
        else:
            done = msg("Exported to {name}.", name=handover.files[0].name)
        if handover.command is not None:
            if not self._controller.run(handover.command):
                return
            self.issued.emit()
            version, path = order.version or "", self._controller.path
            done = msg(
                "Version {version} was issued. Save the project to keep a record of this version.", version=version
            )
            if path is not None and self._controller.is_clean:
                done = msg("Version {version} is recorded in {file}.", version=version, file=path.name)
            self.version.setModified(False)
            self.changes.reset()
        to_open = handover.files[0] if len(handover.files) == 1 else order.folder
        notice = export_notice(sentences(handover.moved, done), handover.warnings, to_open)
        self._controller.notify(replace(notice, is_long=handover.moved is not None))

    def _show_error(self, refusal: DesignerError | None) -> None:
        text = sentences(refusal.message, refusal.hint) if refusal else msg("The computation ended unexpectedly.")
        self._show_refusal(text)

    def _show_refusal(self, text: Message) -> None:
        parts.show_or_hide(self.error, self._context.text(with_passage_places(text, self._controller.project)))
        self._refresh()
