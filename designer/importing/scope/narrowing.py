"""Apply the chosen scope and the column of tiers to what a reader has found.

An inventory often lists more than the design is for. The *scope* is the user's conditions on its columns, such as
“Environment is Production”. The VMs that fail one are skipped, and so are the hosts of a cluster that has no VM left.
A column without a condition raises a question if its values suggest one, as “Test” does.
"""

from collections.abc import Iterator, Sequence
from copy import replace

from designer.importing.column_mapping import ColumnChoices, Field, ScopeColumn, TableMapping
from designer.importing.inventory import Inventory, Machine, Skipped, Subject
from designer.importing.parsing import errors
from designer.importing.questions import Question
from designer.importing.scope.conditions import CellRows, heading_in, headings_of, in_scope, scope_columns
from designer.importing.scope.doubts import remark_questions, scope_questions
from designer.importing.scope.tier_column import tier_heading, unread_tier_questions, with_column_tiers
from designer.importing.scope.tier_order import order_question, tier_order
from designer.importing.selection import OUT_OF_SCOPE, cluster_of, matching
from designer.model.requirements import MOST_TIERS


def scoped(estate: Inventory, mapping: TableMapping, choices: ColumnChoices) -> tuple[Inventory, TableMapping]:
    """Raises ``InventoryUnreadable``. The ``mapping`` of a long list already has its scope columns."""
    all_rows = [vm.cells for vm in estate.machines]

    # 1. Leave out what is not in scope.
    conditions = choices.where
    if mapping.scope:
        # A long list was narrowed while it was read, so its rows may no longer have a value that a condition names.
        conditions = tuple(replace(condition, is_strict=False) for condition in conditions)
    estate = _narrowed(estate, in_scope(all_rows, conditions))
    columns = mapping.scope or _columns_to_offer(all_rows, mapping, choices)

    # 2. Read the tiers.
    tier_column = tier_heading(all_rows, choices)
    machines = estate.machines
    if tier_column is not None:
        machines = with_column_tiers(machines, tier_column)
    order = tier_order(machines, choices)

    # 3. Ask about the scope and the tiers.
    undecided = _undecided(columns, all_rows, choices)
    running_rows = [vm.cells for vm in machines if not vm.is_powered_off]
    questions = list(scope_questions(running_rows, undecided))
    questions += _questions_about_remarks(machines, mapping, columns, choices)
    if tier_column is None:
        questions += unread_tier_questions(all_rows, choices)
    elif order.is_guessed and len(order.names) <= MOST_TIERS:
        questions.append(order_question(order, tier_column))

    # 4. Keep the reader's questions, except those about a column whose meaning is now known or asked about.
    explained = _headings_with_condition(all_rows, choices) | {tier_column}
    explained |= {question.column for question in questions}
    questions += _still_open(estate.questions, explained)

    estate = replace(estate, machines=machines, tiers=order, questions=tuple(questions))
    return estate, replace(mapping.with_field(tier_column, Field.TIER), scope=columns)


def _narrowed(estate: Inventory, vms_in_scope: Sequence[bool]) -> Inventory:
    """Skip the VMs that are out of scope, and the hosts of the clusters that lose all their VMs by that."""
    skipped = list(estate.skipped)
    machines: list[Machine] = []
    for vm, is_in_scope in zip(estate.machines, vms_in_scope, strict=True):
        if is_in_scope:
            machines.append(vm)
        else:
            skipped.append(Skipped(Subject.VM, vm.name, OUT_OF_SCOPE))
    if estate.machines and not machines:
        raise errors.nothing_in_scope()

    cluster_name = cluster_of(estate)
    emptied_clusters = set(map(cluster_name, estate.machines)) - set(map(cluster_name, machines))
    emptied_clusters.discard("")  # hosts without a cluster stay
    hosts = []
    for host in estate.hosts:
        if host.cluster in emptied_clusters:
            skipped.append(Skipped(Subject.HOST, host.name, OUT_OF_SCOPE))
        else:
            hosts.append(host)
    return replace(estate, hosts=tuple(hosts), machines=tuple(machines), skipped=tuple(skipped))


def _columns_to_offer(rows: CellRows, mapping: TableMapping, choices: ColumnChoices) -> tuple[ScopeColumn, ...]:
    """Return the columns by which the user can narrow the scope."""
    if not mapping.sheets:
        return ()
    return tuple(scope_columns(rows, _headings_not_for_scope(mapping), choices.where))


def _headings_not_for_scope(mapping: TableMapping) -> Iterator[str]:
    """Yield the columns that are read, except those that group VMs. The cluster has its own option."""
    read_sheets = (sheet for sheet in mapping.sheets if not sheet.reason)
    for sheet in read_sheets:
        for column in sheet.columns:
            is_grouping = column.field is not None and column.field.is_grouping
            if column.is_used and (column.field is Field.CLUSTER or not is_grouping):
                yield column.heading


def _undecided(columns: Sequence[ScopeColumn], rows: CellRows, choices: ColumnChoices) -> list[ScopeColumn]:
    """Return the columns that the user has neither given a condition nor chosen to ignore."""
    decided = _headings_with_condition(rows, choices) | _ignored_headings(rows, choices)
    return [column for column in columns if column.heading not in decided]


def _questions_about_remarks(
    machines: Sequence[Machine], mapping: TableMapping, offered: Sequence[ScopeColumn], choices: ColumnChoices
) -> list[Question]:
    """Ask about the unread columns that are not ``offered`` for narrowing, because they have too many values."""
    if not mapping.sheets:
        return []
    rows = [vm.cells for vm in machines]
    settled = _ignored_headings(rows, choices) | {*_headings_not_for_scope(mapping)}
    settled |= {column.heading for column in offered}
    excluded, _ = matching((vm.name for vm in machines), choices.excluded)
    running = [vm for vm in machines if not vm.is_powered_off and vm.name not in excluded]
    return list(remark_questions(running, (heading for heading in headings_of(rows) if heading not in settled)))


def _ignored_headings(rows: CellRows, choices: ColumnChoices) -> set[str | None]:
    return {heading_in(rows, heading) for heading, field in choices.columns if field is None}


def _headings_with_condition(rows: CellRows, choices: ColumnChoices) -> set[str | None]:
    return {heading_in(rows, condition.heading) for condition in choices.where}


def _still_open(questions: Sequence[Question], explained_columns: set[str | None]) -> list[Question]:
    """A question about single rows stays open, whatever their column means."""
    return [question for question in questions if question.rows or question.column not in explained_columns]
