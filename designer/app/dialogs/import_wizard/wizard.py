"""The import wizard: reads a file in the background, leads through its pages, and drafts the designs."""

from collections.abc import Sequence
from copy import replace
from functools import partial
from pathlib import Path

from PySide6.QtCore import QSignalBlocker
from PySide6.QtWidgets import QButtonGroup, QCheckBox, QRadioButton, QWidget

from designer.app.dialogs.import_wizard.changes_page import ChangesPage
from designer.app.dialogs.import_wizard.columns_page import ColumnsPage
from designer.app.dialogs.import_wizard.defaults import ImportDefaults, import_defaults
from designer.app.dialogs.import_wizard.hosts_page import HostsPage
from designer.app.dialogs.import_wizard.jobs import ImportSource, Proposal, propose_hosts, propose_variants, read_source
from designer.app.dialogs.import_wizard.selection_page import SelectionPage
from designer.app.dialogs.import_wizard.target_page import TargetPage
from designer.app.dialogs.variants.name_fields import NameFields
from designer.app.layouts import STRETCH, container, extend, grows, row
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import assign_mnemonics
from designer.app.widgets.parts import PADDING, EmptyState, busy_bar, compact_label, show_or_hide
from designer.app.widgets.wizard import Wizard
from designer.assets.translations import others_than
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.drawing.graphics.ink import Role
from designer.editing.commands.importing import ImportDesign
from designer.editing.commands.templates import LoadTemplate
from designer.editing.commands.today import TODAY
from designer.editing.requirements.inventory_update.added_variants import AddSizedVariants
from designer.editing.requirements.inventory_update.identity import with_known_vms
from designer.editing.requirements.inventory_update.plan import (
    UpdateFromInventory,
    plan_update,
    why_not_updatable,
)
from designer.importing.draft import Draft, ImportOptions
from designer.importing.import_summary import name_source, stored_description
from designer.importing.missing_sizes import AnswersNeeded, unanswered
from designer.importing.questions import Question
from designer.importing.reimport import known_in
from designer.importing.target_options import Target
from designer.model.prices import NO_PRICES, PriceList
from designer.model.project import Project
from designer.model.project_data.register import translations_of
from designer.persistence.template_file import load_company_template

READING, PROPOSING = "reading an inventory", "proposing a design"
COLUMNS, SELECTION, TARGET = range(3)
_TITLES = (msg("Check the columns"), msg("Choose the VMs"), msg("Size the cluster"))


class ImportWizard(Wizard):
    """The caller applies :meth:`command`. A drawing has only the last step, with its hosts as they are."""

    def __init__(
        self,
        context: AppContext,
        path: Path,
        project: Project | None,
        parent: QWidget | None = None,
        *,
        shown: str = "",
    ) -> None:
        """``project`` is the open one; its elements keep their ids, and the design ``shown`` supplies the facts."""
        super().__init__(context, _TITLES, parent)
        self._path = path
        self._project, self._shown, self._target = project, shown, Target()
        self._can_update = project is not None and why_not_updatable(project) is None
        designs = () if project is None else project.designs
        self._has_vms = self._can_update and any(vm.is_vm for design in designs for vm in design.vms)
        self._defaults = ImportDefaults()
        self._must_update = False
        self._source: ImportSource | None = None
        self._proposal: Proposal | None = None
        self._obstacle: Message | None = None
        self._late_questions: tuple[Question, ...] = ()
        """The questions that only the choices of the last step have raised."""
        self._busy: Message | None = None
        self._is_reading = self._is_finishing = False
        self.setObjectName("importDialog")
        self.setWindowTitle(context.text(msg("Import inventory")))
        self._build_pages()
        self._build_choices()
        self._start_from(project)
        self.steps.setCurrentRow(COLUMNS)
        self.steps.currentRowChanged.connect(self._update)
        self._read(recalls=True)

    def only_update(self) -> None:
        self._must_update = True
        self.updating.setChecked(True)
        self.setWindowTitle(self._context.text(msg("Update from inventory")))

    def start_separate_project(self) -> None:
        self.as_project.setChecked(True)
        self.sized.setChecked(True)

    @property
    def is_separate(self) -> bool:
        """Whether the import starts a project of its own."""
        return self.as_project.isChecked() and not self.updating.isChecked()

    def command(self) -> ImportDesign | UpdateFromInventory | AddSizedVariants | None:
        """Return the command that updates the VMs, adds the drafted variants, or does both; None until it is ready."""
        if (proposal := self._proposal) is None or self._source is None:
            return None
        own, names = self._context.translator, self.names
        variants = self._import_command(proposal.draft, self._source) if proposal.draft else None
        update = UpdateFromInventory(proposal.update, (own, *others_than(own.language))) if proposal.update else None
        model = self._defaults.model
        if variants is None or update is None or model is None:
            return variants or update
        sites = (("primary", names.primary.text().strip()), ("secondary", names.secondary.text().strip()))
        return AddSizedVariants(model.id, update, variants, self._target, sites)

    def _import_command(self, draft: Draft, source: ImportSource) -> ImportDesign:
        text, own = self._context.text, self._context.translator
        summary = stored_description(draft)
        named = map(self.names.applied_to, draft.designs)
        first, *others = (design.evolve(description=design.description or text(summary)) for design in named)
        return ImportDesign(
            first,
            source.product,
            tuple(map(text, draft.stored_assumptions)),
            translations_of((summary, *draft.stored_assumptions), own, others_than(own.language)),
            instead_of="" if self.as_project.isChecked() else self._shown,
            others=tuple(others),
            estate=draft.estate,
            also_considered=draft.also_considered,
            customer=self.names.customer_name,
            today_label=text(TODAY) if self.existing.is_today.isChecked() and not self.sized.isChecked() else "",
        )

    @property
    def project_title(self) -> str:
        """The title for a new project created from this inventory."""
        product = "" if self._source is None else self._source.product
        return product if self.without_names.isChecked() else self._path.stem

    def done(self, result: int) -> None:
        """Abandon any background jobs on closing."""
        self._context.tasks.forget(READING)
        self._context.tasks.forget(PROPOSING)
        super().done(result)

    # Layout

    def _build_pages(self) -> None:
        context = self._context
        self.waiting = EmptyState(context, "file-import", msg("Reading…"), msg("Large inventories take a few seconds."))
        self.columns, self.selection = ColumnsPage(context), SelectionPage(context)
        self.target, self.existing = TargetPage(context), HostsPage(context)
        self.changes = ChangesPage(context)
        for page in (self.waiting, self.changes, self.columns, self.selection, self.target, self.existing):
            self.stack.addWidget(page)
        self.columns.changed.connect(self._read)
        self.columns.left_out.connect(self.selection.leave_out)
        for changed in (self.selection.changed, self.target.changed, self.existing.changed):
            changed.connect(self._update)
        self.warnings = compact_label(context, Role.PENDING)
        self.refusal = compact_label(context, Role.FAILED)
        extend(self.column, self.warnings, self.refusal)
        self.progress = busy_bar()
        self.progress.setFixedHeight(8)
        self.foot.insertWidget(0, self.progress)

    def _build_choices(self) -> None:
        text = self._context.text
        self.updating = QRadioButton(text(msg("Update the VMs of all variants")))
        self.sized = QRadioButton(text(msg("Size a new cluster")))
        self.as_they_are = QRadioButton(text(msg("Keep the existing hosts")))
        self.as_variant = QRadioButton(text(msg("Add to this project")))
        self.as_project = QRadioButton(text(msg("Separate project")))
        self.without_names = QCheckBox(text(msg("Anonymize: replace imported names with numbers")))
        for buttons in ((self.updating, self.sized, self.as_they_are), (self.as_variant, self.as_project)):
            group = QButtonGroup(self)
            for button in buttons:
                group.addButton(button)
        (self.updating if self._has_vms else self.sized).setChecked(True)
        (self.as_variant if self._project else self.as_project).setChecked(True)
        self._modes, self._options = _row(self.updating, self.sized, self.as_they_are), _row(self.without_names)
        self._destinations = _row(self.as_variant, self.as_project)
        self.column.insertWidget(1, self._modes)
        self.names = NameFields(self._context)
        extend(self.column, self.names, row(grows(self._options), self._destinations))
        self.updating.setVisible(self._can_update)
        for choice in (self.updating, self.sized, self.without_names, self.as_project):
            choice.toggled.connect(self._change_mode)

    # Reading

    def _start_from(self, project: Project | None) -> None:
        """Take the defaults of the project that the import goes into. What the user has changed stays."""
        before, defaults = self._defaults, import_defaults(project, self._shown)
        self._defaults = defaults
        with QSignalBlocker(self.selection), QSignalBlocker(self.target), QSignalBlocker(self.without_names):
            self.selection.start_from(defaults.last.answers)
            self.target.start_from(defaults.model)
            self.existing.designs = defaults.designs
            if self.without_names.isChecked() == before.without_names:
                self.without_names.setChecked(defaults.without_names)

    def _read(self, *, recalls: bool = False) -> None:
        """Read the file as the first page says. With ``recalls``, begin again with the last import's answers."""
        self._context.tasks.forget(PROPOSING)
        self._proposal, self._busy = None, msg("Reading {name}", name=self._path.name)
        self._is_reading = True
        self._show()
        if recalls:
            self.columns.forget_recalled()
        choices, encoding = self.columns.choices(), self.columns.encoding.currentData()
        language = self._context.translator.language
        job = partial(
            read_source, self._path, choices, encoding, self._defaults.last, language=language, recalls=recalls
        )
        self._context.tasks.submit(READING, job, self._on_source, name=self._busy, heavy=True)

    def _on_source(self, outcome: JobOutcome[ImportSource]) -> None:
        is_first, source, self._busy = self._source is None, outcome.value, None
        self._is_reading = False
        if source is None:
            refusal = outcome.refusal or DesignerError("inventory-unreadable", msg("The file could not be read."))
            if self._source is None:
                self.waiting.set_text(self._context, msg("Nothing to import"), refusal.message)
                self._show()
                return
            source = ImportSource(self._source.mapping, refusal=refusal, choices=self.columns.choices())
        self._source = source
        self._late_questions = tuple(own for own in self._late_questions if own.chosen(source.choices) < 0)
        self.columns.show_source(source)
        self.existing.shapes.show_shapes(source.shapes)
        self._show_selection()
        if is_first and source.reading is not None:
            self._choose_start(source)
        if self._is_drawing:
            self.steps.hide()
            self.steps.setCurrentRow(TARGET)
        self._update()
        if is_first:
            self._focus_page()

    def _choose_start(self, source: ImportSource) -> None:
        """Choose the kind of import and the first page that suit the file."""
        if not (self._must_update or (source.estate and source.estate.machines)):
            self.as_they_are.setChecked(True)
        elif not self._must_update and self._is_of_another_client(source):
            self.start_separate_project()
        elif self.updating.isChecked() and not self._needs_checking(source):
            self.steps.setCurrentRow(SELECTION if self.selection.is_empty else TARGET)
        if source.is_collected_cluster and not self.updating.isChecked():
            self._offer_today()
        if self.steps.currentRow() == COLUMNS and self._has_nothing_to_check(source):
            self.steps.setCurrentRow(SELECTION)

    def _offer_today(self) -> None:
        """A collected cluster is most often imported to be reviewed. A project's present Today is not replaced."""
        self.as_they_are.setChecked(True)
        self.existing.is_today.setChecked(self._project is None or self.is_separate or self._project.today is None)

    def _needs_checking(self, source: ImportSource) -> bool:
        """Whether the first page has a question or a guessed encoding, so that an update must not skip it."""
        has_questions = source.estate is not None and bool(source.estate.open_questions or self._unanswered())
        return has_questions or source.encoding_note is not None

    def _has_nothing_to_check(self, source: ImportSource) -> bool:
        """Whether the file is the collector's, which has no columns, and the first page would list nothing else."""
        estate = source.estate
        if estate is None or estate.collected is None or not estate.machines:
            return False
        return not self._needs_checking(source) and not self.columns.unused.facts.rows

    def _is_of_another_client(self, source: ImportSource) -> bool:
        """Whether the project was imported too, and has none of this inventory's VMs."""
        project = self._defaults.project
        if project is None or project.estate is None or source.estate is None or not self._has_vms:
            return False
        estate = with_known_vms(source.estate, ImportOptions(switched_off=True), project)
        return all(vm.listed_at is None for vm in estate.machines)

    def _show_selection(self) -> None:
        """Where the project's VMs are updated, those that are now powered off are offered too."""
        if self._source is None or (estate := self._source.estate) is None:
            return
        if self._project is not None and self._updates_vms:
            estate = with_known_vms(estate, ImportOptions(), self._project)
        self.selection.show_estate(estate)

    def _change_mode(self) -> None:
        destination = None if self.is_separate else self._project
        if destination is not self._defaults.project:
            self._start_from(destination)
            self._read(recalls=True)
            return
        if self._has_vms:
            self._show_selection()
        self._update()

    @property
    def _updates_vms(self) -> bool:
        """Sized variants that join a project with VMs bring its other variants up to date."""
        joins = self.sized.isChecked() and self.as_variant.isChecked() and not self.without_names.isChecked()
        return self.updating.isChecked() or (joins and self._has_vms)

    @property
    def _is_drawing(self) -> bool:
        return self._source is not None and self._source.reading is not None and self._source.estate is None

    # Drafting

    def _update(self) -> None:
        """Find what stops this step; on the last one, draft the designs in the background."""
        source = self._source
        if source is None or self._is_reading:
            return
        self._context.tasks.forget(PROPOSING)
        self._proposal = self._obstacle = self._busy = None
        self._is_finishing = False
        questions = self._unanswered()
        if self.steps.currentRow() == TARGET:
            self._late_questions = ()
        self.columns.show_required(tuple(dict.fromkeys((*questions, *self._late_questions))))
        # A question may be about a cluster that the user will untick.
        may_lapse = self.steps.currentRow() == COLUMNS and self.selection.has_several_clusters
        if source.refusal is not None:
            self._obstacle = source.refusal.message
        elif questions and not may_lapse:
            self._obstacle = self._waiting_text(questions)
        elif self.steps.currentRow() > COLUMNS and self.selection.is_empty:
            self._obstacle = msg("Tick at least one VM.")
        elif self.steps.currentRow() == TARGET:
            try:
                self._propose(source)
            except DesignerError as refusal:
                self._refuse(refusal.message)
        self._show()

    def _unanswered(self) -> tuple[Question, ...]:
        if self._source is None or self._source.estate is None:
            return ()
        return unanswered(self._source.estate, self.selection.taken)

    def _waiting_text(self, questions: Sequence[Question]) -> Message:
        count, place = len(questions), questions[0].place()
        if self.steps.currentRow() == COLUMNS:
            return msg_n("{n} question needs an answer.", "{n} questions need an answer.", count)
        return msg_n(
            "{n} question needs an answer in step 1, unless you leave its VM out: {place}.",
            "{n} questions need an answer in step 1, unless you leave their VMs out. The first: {place}.",
            count,
            place=place,
        )

    def _propose(self, source: ImportSource) -> None:
        assert source.reading is not None
        context, project = self._context, self._defaults.project
        known = known_in(self._defaults.designs)
        options = ImportOptions(known=known, pseudonyms=self.without_names.isChecked(), wording=context.wording)
        options = self.selection.applied_to(options)
        plan = partial(plan_update, project, source.reading, self.selection.answers()) if project else None
        if self.updating.isChecked():
            job = partial(propose_variants, source.reading, options, plan)
        elif self.sized.isChecked() and source.estate is not None:
            self._target = self.target.propose(source.estate, options)
            options = replace(options, target=self._target)
            prices = project.prices if project else _starting_prices(context)
            job = partial(propose_variants, source.reading, options, plan if self._updates_vms else None, prices)
        else:
            job = partial(propose_hosts, source.reading, self.existing.applied_to(options), context.lettering)
        self._busy = msg("Preparing the design")
        context.tasks.submit(PROPOSING, job, self._on_proposal, name=self._busy, heavy=not self.as_they_are.isChecked())

    def _on_proposal(self, outcome: JobOutcome[Proposal]) -> None:
        proposal, self._busy = outcome.value, None
        self._proposal = proposal
        if isinstance(outcome.refusal, AnswersNeeded):  # such as about servers that this step marks as VMs
            self._late_questions = outcome.refusal.questions
            self.columns.show_required(self._late_questions)
            self._refuse(self._waiting_text(self._late_questions))
        elif proposal is None:
            self._refuse(msg("The file could not be read.") if outcome.refusal is None else outcome.refusal.message)
        elif proposal.draft is None or proposal.scene is None:
            self.changes.show_changes(proposal.update.changes if proposal.update else None)
            self.target.show_draft(proposal.draft)
        else:
            self.existing.show_proposal(proposal.draft, proposal.scene)
        self._show()
        if self._is_finishing and proposal is not None:
            self.accept()

    def _refuse(self, reason: Message) -> None:
        self._obstacle = reason
        self.target.show_draft(None)
        self.changes.show_changes(None)
        if self._source is not None and self._source.shapes:
            self.existing.show_no_proposal()

    def _finish(self) -> None:
        """Accept now, or as soon as the draft arrives."""
        self._is_finishing = True
        if self._proposal is not None:
            self.accept()

    # Display

    def _show(self) -> None:
        place, source, text = self.steps.currentRow(), self._source, self._context.text
        is_last, is_read = place == TARGET, source is not None and not self._is_reading
        updates = self.updating.isChecked()
        last = self.changes if updates else self.target if self.sized.isChecked() else self.existing
        self.steps.item(TARGET).setText(text(msg("Check the changes") if updates else _TITLES[TARGET]))
        self.stack.setCurrentWidget(self.waiting if source is None else (self.columns, self.selection, last)[place])
        self.title.setText(text(msg("Check the drawing") if self._is_drawing else self.steps.item(place).text()))
        self.intro.setText(text(self._intro(place)))
        self._modes.setVisible(is_last and not self._is_drawing and not self._must_update)
        self._options.setVisible(is_last and not updates)
        self.names.setVisible(is_last and not updates)
        self._destinations.setVisible(is_last and not updates and self._project is not None)
        show_or_hide(self.warnings, "\n".join(map(text, self._warnings())))
        show_or_hide(self.refusal, text(self._obstacle or ""))
        self.progress.setVisible(self._busy is not None)
        can_go_on = is_read and self._obstacle is None
        self._mark_steps(place, TARGET if can_go_on else place, is_stopped=self._obstacle is not None)
        self.back.setVisible(not self._is_drawing)
        self.back.setEnabled(place > COLUMNS)
        self.next.setEnabled(can_go_on)
        finish = msg_in("action", "Update") if updates else msg_in("action", "Create")
        self.next.setText(text(finish if is_last else msg_in("wizard", "Next")))
        step = "" if self._is_drawing else msg("Step {step} of {steps}", step=place + 1, steps=len(_TITLES))
        self.status.setText(text(step if self._busy is None else msg("{task}…", task=self._busy)))
        assign_mnemonics(self)

    def _warnings(self) -> tuple[Message, ...]:
        if self._source is None or (estate := self._source.estate) is None:
            return ()
        warnings = self.selection.warnings() if self._proposal is None else self._proposal.warnings
        count = len(estate.open_questions)
        if not count or self.steps.currentRow() == COLUMNS:  # which lists the questions itself
            return warnings[count:]
        reminder = msg_n(
            "{n} warning about the list is still open in step 1.",
            "{n} warnings about the list are still open in step 1.",
            count,
        )
        return reminder, *warnings[count:]

    def _intro(self, place: int) -> Message | str:
        source = self._source
        if source is None or (estate := source.estate) is None:
            return self._path.name
        if place > COLUMNS:
            return (
                self.selection.totals.text()
                if place == TARGET
                else msg("Untick the VMs that will not move to the new cluster.")
            )
        return msg(
            "{file} · {source} · {vms} and {hosts} found",
            file=self._path.name,
            source=msg("generic VM list") if source.mapping.is_adjustable else name_source(estate.origin),
            vms=msg_n("{n} VM", "{n} VMs", len(estate.machines)),
            hosts=msg_n("{n} host", "{n} hosts", len(estate.hosts)),
        )

    def _focus_page(self) -> None:
        has_shapes = self._source is not None and bool(self._source.shapes)
        existing = self.existing.shapes.rows if has_shapes else self.existing.hosts
        last = self.next if self.updating.isChecked() else self.target.era if self.sized.isChecked() else existing
        (self.columns.grid, self.selection.filter, last)[self.steps.currentRow()].setFocus()


def _row(*parts: QWidget) -> QWidget:
    return container(row(*parts, STRETCH, spacing=2 * PADDING))


def _starting_prices(context: AppContext) -> PriceList:
    """A new project will get the remembered template, so its variants are proposed from that template's price list."""
    path = context.preferences.start_template
    try:
        template = load_company_template(path) if path else None
    except DesignerError:  # the new project says so
        return NO_PRICES
    if template is None or template.product_list is None:
        return NO_PRICES
    return LoadTemplate(template).apply(Project()).prices
