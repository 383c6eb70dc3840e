"""Holds what the outputs print against the table of requirements. Each check yields what it finds wrong.

The checks read English words, as a client does. A figure is wrong until it is shown to be right: every duration, every
count of VMs that stay off and every bandwidth that is needed must be the table's figure for the subject that its
statement names. A figure of some other quantity, such as a backup's window, must be listed below, by its words.
"""

import re

from designer.analysis.figures.replication_link import estimated_rate_text
from designer.assessment.conclusion import has_unsupported_nodes
from designer.assessment.effects import FailureKind
from designer.assessment.main_failures import presented_failure
from designer.assessment.requirement_table.failure_rows import site_loss_row
from designer.assessment.requirement_table.row import RowId
from designer.assessment.witness_question import depends_on_answer
from designer.comparison.ranking.order import can_be_ranked
from designer.comparison.requirements import requirements_of
from designer.infrastructure.backup.restore import estimate_text
from designer.model.tiers import tier_title
from designer.report.sections.hld.route_traffic import route_traffic_table
from tests.support.printed_texts import COMPARE, DOCUMENT, JSON, SLIDES, is_overview, plain

_NUMBER = r"(?<![\w.,])\d[\d,]*(?:\.\d+)?"
_TIME = rf"{_NUMBER} (?:ms|s|min|h|days?|seconds?|minutes?|hours?)\b"
_RATE = rf"{_NUMBER} [MG]bit/s"
_STAY_OFF = r"\b(\d+) (?:VMs? )?stays? off(?! as planned)"
_STALL = "disk access stalls for about "
_FIGURE = rf"{_TIME}|{_RATE}|\b\d+ (?:VMs? )?stays? off(?! as planned)"
_MISSES = r"(does|do) not meet|[Mm]isses (?!the heartbeats)|(is|are) still missed"
_CLAIM = rf"(?P<misses>{_MISSES})|meets? (every|all) target(?!.* except )"
_OTHER_FAILURE = "a failure without a row"

_SITE = "(site|rack)"
_SUBJECTS = (
    (RowId.THEN_SERVER, rf"then a server fails|a {_SITE}, then a server"),
    (RowId.THEN_SERVER, rf"server fails while (a|the (?!third)\w+) {_SITE} is"),
    (_OTHER_FAILURE, r"(fails?|lost) while |^[^.]*, then an? |^both arrays|whole campus|deleted or corrupted"),
    (RowId.RANSOMWARE, r"ransomware"),
    (RowId.SITE, rf"{_SITE}( or its storage)? is lost|lost {_SITE}|lost storage|^a (site or its|rack\b)"),
    (RowId.SITE, r"^If .* fails, .* for a restore"),
    (RowId.SERVER, r"a server fails|failed server|^a server(:|$)"),
    (RowId.COMPONENT, r"a link, switch or witness fails"),
    (RowId.SITE_SWITCH, r"VM (moves|can move)|planned failover|\bthe (longest )?pause\b|blackout"),
    (RowId.EVACUATION, r"empt(y|ying|ies|ied)\b|evacuat"),
    (RowId.LATENCY, r"^latency between"),
    (RowId.WRITE_LATENCY, r"^time of a write|slows every write, to"),
    (RowId.AVAILABILITY, r"^availability"),
)
"""The words that name a subject. The first that a statement has is what it is about."""

_SUBJECT_BY_PLACE = {
    "how-it-works/server-fails/result": RowId.SERVER,
    "how-it-works/site-is-lost/result": RowId.SITE,
    "how-it-works/server-fails/picture (diagram)": RowId.SERVER,
    "how-it-works/site-is-lost/picture (diagram)": RowId.SITE,
    "outages/patching": RowId.PATCHING,
    **{f"outages/result-{row_id}": row_id for row_id in RowId},
}
"""The passages that are about one subject, which their heading or label names."""

_OTHER_QUANTITIES = (
    # Replication and links
    r"(every|Interval:) T|^T (·|Hyper-V)|sync · T|Latency \(RTT\): .*|mirrored write over .* takes .*",
    r"moving all VMs of a site within T",
    # How a failure's time adds up
    r"waits T( instead of T)? for|hears? nothing from .* for T|includes T of waiting|I/O .*pauses for T",
    r"disk access stalls for T|[Aa]ccess to .* stalls for T",
    r"includes? T (for that|for replacement hardware|to replace the hardware)",
    r"new hardware within T|^T later|elapsed T( downtime T)?",
    r"(runs? again|without a restart) after T( to T)?|T, plus T for each wave",
    # A service that protects itself
    r"takes? over (\w+ )?(after|in about) T(, and up to T of data is lost)?",
    # The way back after a lost site, which moves the volumes too
    r"The failback pauses a VM for up to T",
    # How a move's time adds up
    r"^(T ?)+$|The whole move T|running for T|whole switch takes T|consecutive live migrations, about T",
    # Backup
    r"immutable for T|backups? go(es)? back T|window (is|of) T( \(T\))?|(It|daily backup( copy)?|full copy) takes T",
    # Moving the VMs in
    r"(with|including) T for copying|\w+ \(T\)",
    # Settings that differ from Windows' defaults
    r"= (\d+ × )?T \(default: (\d+ × )?T\)",
    # Targets, which the slides' notes list
    r"(RTO|RPO) T",
)
"""``T`` stands for a duration that is no result of a row."""
_OTHER_TABLES = ("assumptions/values", "implementation/waves", "registers/services")
_NEEDING = r"needs?|needed|carry|carries|requires?|(?:traffic|bandwidth) (?:is|of)"
_NEEDED_RATE = rf"(?:{_NEEDING})(?::| about| at least| up to)* ({_RATE})"
_OTHER_RATES = r"day's changes need|management network at"


class Facts:
    """What is true of a project: the chosen variant, and each variant's table by its label."""

    def __init__(self, printed):
        subject = printed.subject
        self.project, self.statements, self.json = subject.project, printed.statements, printed.json
        self.reasons = printed.reasons
        self.variants = {variant.design.label: variant for variant in subject.variants}
        self.tables = {label: requirements_of(variant) for label, variant in self.variants.items()}
        ranking = self.json["recommendation"]
        self.chosen = self.project.design(self.project.recommended or ranking["design"]).label
        self.table = self.tables[self.chosen]

    def variant_in(self, statement):
        """Return the label of the variant whose column the statement is in; None outside such a column."""
        label = statement.column.removesuffix(" (recommended)")
        return label if label in self.tables else None

    def at(self, output, place):
        return [found for found in self.statements if found.output == output and found.place == place]

    def for_client(self):
        """Return the statements of the document and the slides that are about the chosen variant alone."""
        found = (statement for statement in self.statements if statement.output in {DOCUMENT, SLIDES})
        return [statement for statement in found if not self.variant_in(statement)]

    @property
    def main_failure(self):
        """The subject of the summary's cards."""
        cards = " ".join(statement.text for statement in self.at(DOCUMENT, "summary/downtime"))
        return RowId.SERVER if "server" in cards else RowId.SITE


def disagreements(printed):
    facts = Facts(printed)
    checks = (
        _figures_are_the_tables,
        _actions_quote_their_rows,
        _verdicts_on_single_failures_hold,
        _bandwidth_is_the_tables,
        _columns_quote_their_tables,
        _no_cell_of_the_overview_is_empty,
        _each_variant_has_one_verdict,
        _requirements_are_printed_whole,
        _json_quotes_the_tables,
        _open_points_are_told,
        _open_points_have_their_status,
        _decision_matches,
        _one_variant_is_recommended,
        _costs_are_relative_to_the_chosen,
        _default_reason_is_true,
    )
    return [f"{check.__name__[1:]}: {wrong}" for check in checks for wrong in check(facts)]


def _figures_are_the_tables(facts):
    for statement in facts.for_client():
        if statement.place in _OTHER_TABLES:
            continue
        subject = _subject_of(facts, statement)
        if subject == _OTHER_FAILURE:
            yield from _rests_on_no_missed_row(facts, statement)
            continue
        rows = _rows_for(facts.table, subject, statement)
        for quantity, figure in _figures_in(facts, statement, rows):
            if quantity == "target" and rows and plain(rows[0].result) == "not assessed":
                continue  # such a row does not repeat the targets
            allowed = {value for row in rows for value in _figures_of(row)[quantity]}
            if "(film)" in statement.place and statement.place.startswith("failure"):
                allowed.update(_figures_of_other_site(facts, quantity))
            if statement.place.startswith("how-it-works/site-is-lost/"):
                allowed.update(_figures_of_each_site(facts, quantity))
            if figure not in allowed:
                yield f"{quantity} {figure!r} is not that of {subject}, {sorted(allowed)}: {statement}"


def _figures_of_other_site(facts, quantity):
    """A slide that plays the site which leaves most VMs off has that loss's figures, even if no row has them."""
    variant = facts.variants[facts.chosen]
    played = presented_failure(variant)
    if not played.backup_off_count:
        return
    for _, effect in played.by_tier:
        yield plain(estimate_text(effect.restart_s if quantity == "time" else effect.rpo_s))


def _figures_of_each_site(facts, quantity):
    """How it works gives the loss of each site, and the tiers that rely on backup. The row has only the worst."""
    variant = facts.variants[facts.chosen]
    rows = [site_loss_row(variant.design, loss) for loss in variant.singles.of(FailureKind.SITE)]
    for row in (*rows, *facts.table.of(RowId.SITE)):
        yield from _figures_of(row)[quantity]


def _subject_of(facts, statement):
    if statement.place in _SUBJECT_BY_PLACE:
        return _SUBJECT_BY_PLACE[statement.place]
    is_cell = bool(statement.column)
    for words in (statement.row, statement.text) if is_cell else (statement.text, statement.row):
        for subject, pattern in _SUBJECTS:
            if re.search(pattern, words.partition(", but ")[0], re.IGNORECASE):
                return subject
        if statement.column in {"Recovery", "Downtime", "Data lost"} or statement.place == "outages/failures":
            return _OTHER_FAILURE
    if statement.place == "risks (notes)":
        return _OTHER_FAILURE
    if statement.place.startswith("migration"):
        return RowId.SITE_SWITCH
    if statement.place.startswith("failure"):
        return _subject_of(facts, facts.at(SLIDES, "failure")[0]._replace(place=""))
    if statement.place.startswith(("summary/tiers", "summary/need", "summary/data-loss", "need")):
        return facts.main_failure
    return None


def _rows_for(table, subject, statement):
    """Return the rows of the tiers that the statement names. If it names none, the worst of all tiers holds."""
    rows = table.of(subject)
    if "(film)" in statement.place:  # its clock runs until the last VM is back, of whichever tier
        return rows
    continues_row = bool(statement.column) or statement.text.startswith("Target: ")
    words = f"{statement.row} {statement.text}" if continues_row else statement.text
    named = [row for row in rows if row.tier is not None and plain(tier_title(row.tier)).lower() in words.lower()]
    return named or list(filter(None, [table.overall(subject)]))


def _figures_of(row):
    """Return the figures that a row gives, by quantity."""
    result = plain(row.whole_result)
    downtime = plain(row.figures.downtime) if row.figures else result
    if row.figures and row.figures.recovery and row.figures.recovery.others_manual_s:  # beside VMs that stay off
        downtime += f" {plain(estimate_text(row.figures.recovery.others_manual_s))}"
    loss = f"{plain(row.figures.data_loss)} {plain(row.detail)}" if row.figures else ""
    is_lossless = row.figures is None or plain(row.figures.data_loss) == "none"
    return {
        "time": re.findall(_TIME, downtime) + ["none"] * (result == "no downtime" or downtime == "none"),
        "data loss": re.findall(_TIME, loss) + ["none"] * (is_lossless and result != "cannot work"),
        "target": [*re.findall(_TIME, plain(row.required)), *["none"] * ("no data lost" in plain(row.required))],
        "VMs off": re.findall(_STAY_OFF, result),
        "stall": re.findall(rf"{_STALL}({_TIME})", result),
    }


def _own_words(facts, statement, rows):
    """Return the text without what it quotes of targets and actions, and without the other quantities."""
    text = statement.text
    for row in rows:
        text = re.sub(rf"(required|Target): {re.escape(plain(row.required))}", "", text)
    for row in facts.table.rows:
        text = text.replace(plain(row.action), "")
    if "Recovery is from backup." in text:  # these VMs are off only until then, and their row has that time
        text = re.sub(_STAY_OFF, "", text)
    if statement.column and statement.row in {"Interval", "Latency (RTT)"}:
        text = f"{statement.row}: {text}"
    if statement.place == "migration/timing" and not statement.row.startswith("Downtime"):
        return ""
    for pattern in _OTHER_QUANTITIES:
        text = re.sub(re.sub(r"\bT\b", lambda _: _TIME, pattern), "", text)
    return text


def _figures_in(facts, statement, rows):
    """Yield each figure with the quantity that the words around it give it."""
    text = _own_words(facts, statement, rows)
    is_in_target_column = statement.column in {"Required", "Running again within", "Data that may be lost"}
    is_target = is_in_target_column or re.search(r" may (take|lose)|(no|of) data may ", text)
    is_in_loss_column = statement.column.startswith("Data lost")
    for found in re.finditer(_TIME, text):
        before, after = text[: found.start()], text[found.end() :]
        if before.endswith(_STALL):
            yield "stall", found[0]
            continue
        is_loss = re.match(r" (of (data|(directory )?changes)|lost)", after) or re.search(
            r"(?i)data los[ts]: \D*$|^data lost \D*$", before
        )
        yield "target" if is_target else "data loss" if is_loss or is_in_loss_column else "time", found[0]
    yield from (("VMs off", count) for count in re.findall(_STAY_OFF, text))

    if rows and not is_target:
        says_none = text == "none"
        if re.search(r"(?i)no data (is )?lost|loses? no data|data lost: none", text) or (
            says_none and is_in_loss_column
        ):
            yield "data loss", "none"
        if re.search(r"(?i)no downtime", text) or (says_none and statement.column.startswith(("Outage", "Downtime"))):
            yield "time", "none"


def _rests_on_no_missed_row(facts, statement):
    """A failure that includes a lost site has no time either, where the failover cannot work."""
    site = facts.table.overall(RowId.SITE)
    loses_site = re.search(r"(site|rack) is lost|then a (site|rack)", statement.row)
    is_restored = any(
        "backup" in other.text for other in facts.at(statement.output, statement.place) if other.row == statement.row
    )
    if loses_site and plain(site.result) == "cannot work" and not is_restored and re.search(_TIME, statement.text):
        yield f"a time for a failover that cannot work: {statement}"


def _actions_quote_their_rows(facts):
    """The remedy for ransomware gives the time that it would achieve. Any other action repeats the result."""
    for row in facts.table.rows:
        figures = _figures_of(row)
        others = set(re.findall(_TIME, plain(row.action))) - {*figures["time"], *figures["data loss"]}
        if others and row.id != RowId.RANSOMWARE:
            yield f"{plain(row.action)!r} is the action for {plain(row.whole_result)!r}"


def _verdicts_on_single_failures_hold(facts):
    """Such a sentence is about the protected VMs, or about the tier that it names."""
    for statement in facts.for_client():
        if not re.search(r"(?i)(no|any) single failure", statement.text):
            continue
        for row_id in (RowId.SERVER, RowId.COMPONENT, RowId.SITE):
            for row in _rows_for(facts.table, row_id, statement):
                result = plain(row.whole_result)
                is_false = {
                    "No single failure loses": "none" not in _figures_of(row)["data loss"],
                    "recover automatically": re.search(r"manual|backup|stays? off|cannot work", plain(row.result)),
                    "survive any": re.search(r"backup|stays? off|cannot work", plain(row.result)),
                }
                if any(words in statement.text and false for words, false in is_false.items()):
                    yield f"{plain(row.title)} reads {result!r}: {statement}"


def _bandwidth_is_the_tables(facts):
    row = facts.table.overall(RowId.BANDWIDTH)
    needed = re.findall(_RATE, plain(row.result)) if row else []
    if row and plain(row.result).startswith("steady traffic"):
        # The need of a route adds live migration to that, and is the sum of the table of its traffic.
        total = route_traffic_table(facts.variants[facts.chosen]).rows[-1][-1]
        needed = re.findall(_RATE, plain(total.text))
    for statement in facts.for_client():
        text = f"{statement.row} {statement.text}" if statement.column == "Bandwidth" else statement.text
        expected = needed
        if text.startswith("The storage has circuits of its own"):  # the low-level design has a table for each link
            storage_mbit = sum(load.total_mbit for load in facts.variants[facts.chosen].demand.links)
            expected = [plain(estimated_rate_text(storage_mbit))]
        for rate in re.findall(_NEEDED_RATE, re.sub(_OTHER_RATES, "", text), re.IGNORECASE):
            if rate not in expected:
                yield f"{rate} is not {expected}: {statement}"


def _columns_quote_their_tables(facts):
    """The options, their slide, Compare's overview and its JSON give each variant's result and status."""
    ids_by_subject = {plain(row.subject): row.id for table in facts.tables.values() for row in table.rows}
    quoted = set()
    for statement in facts.statements:
        label, row_id = facts.variant_in(statement), ids_by_subject.get(statement.row)
        if label is None:
            continue
        if row_id is None:
            # A verdict or an error's title may give a limit. JSON also has the circuits and the downtime per year.
            may_have_figures = statement.row in {"Targets", "Design errors"} or statement.output == JSON
            if is_overview(statement.place) and not may_have_figures and re.search(_FIGURE, statement.text):
                yield f"no row has these figures: {statement}"
            continue
        quoted.add((statement.output, label, row_id))
        row = facts.tables[label].overall(row_id)
        if statement.output != JSON and statement.status != (row and row.status):
            yield f"the status is {row and row.status}: {statement}"
        if "; slightly faster in " in statement.text:
            yield from _gives_the_slowest_time(facts, statement, row_id)
        elif not _quotes(statement.text, row):
            yield f"the result is {row and plain(row.whole_result)!r}: {statement}"

    outputs = (COMPARE, JSON, DOCUMENT, SLIDES) if len(facts.tables) > 1 else (COMPARE, JSON)
    for output in outputs:
        if not {(output, facts.chosen, RowId.SERVER), (output, facts.chosen, RowId.SITE)} <= quoted:
            yield f"{output} lacks the failures of {facts.chosen}"


def _quotes(text, row):
    """Whether the cell has the row's words and its detail, and no other figure. Without a row it has none at all."""
    if row is None:
        return not re.search(_FIGURE, text)
    if row.status == "missed":
        text = text.replace(f"; required: {plain(row.required)}", "")
    expected = _cell_of(row)
    if row.id == RowId.MEMORY and text.startswith("One site only; "):
        expected = f"One site only; if a server fails, {plain(row.detail)}"
    text = text.replace("; a rack, not the campus", "")
    return text.startswith(expected) and not re.search(_FIGURE, text.removeprefix(expected))


def _cell_of(row):
    words = plain(row.result)
    return "; ".join(filter(None, (words[0].upper() + words[1:], plain(row.detail))))


def _gives_the_slowest_time(facts, statement, row_id):
    """A shared cell quotes the slowest variant. The others differ only in that time, and the cell names them."""
    labels = [column.removesuffix(" (recommended)") for column in statement.shared_by]
    if not labels:
        yield f"the cell is not shared: {statement}"
        return
    rows = {label: facts.tables[label].overall(row_id) for label in labels}
    slowest = max(rows.values(), key=lambda row: row.figures.recovery.time_s)
    text, _, named = statement.text.partition("; slightly faster in ")
    if not _quotes(text, slowest):
        yield f"the slowest result is {plain(slowest.whole_result)!r}: {statement}"

    own = rows[facts.variant_in(statement)]
    if _cell_of(own).replace(plain(own.figures.downtime), plain(slowest.figures.downtime), 1) != _cell_of(slowest):
        yield f"more than the time differs in {plain(own.whole_result)!r}: {statement}"
    faster = [label for label, row in rows.items() if _cell_of(row) != _cell_of(slowest)]
    if re.split(r",? and |, ", named) != faster:
        yield f"the faster variants are {faster}: {statement}"


def _no_cell_of_the_overview_is_empty(facts):
    for statement in facts.statements:
        has_words = re.match(r"[^;]*\w", statement.text)
        if is_overview(statement.place) and facts.variant_in(statement) and not has_words:
            yield f"it says nothing: {statement}"


def _each_variant_has_one_verdict(facts):
    """No variant is said both to meet and to miss its targets: each cell and sentence is held against its rows."""
    judged = set()
    for statement in facts.statements:
        label = facts.variant_in(statement)
        if label and statement.row == "Targets":
            judged.add((statement.output, label))
            yield from _verdict_is_the_tables(facts, label, statement)

    for output in (COMPARE, JSON, DOCUMENT) if len(facts.tables) > 1 else (COMPARE, JSON):
        if unjudged := [label for label in facts.tables if (output, label) not in judged]:
            yield f"{output} has no verdict on {unjudged}"

    # A sentence is about the last variant that it names before its verb, or else about the chosen one.
    labels = "|".join(map(re.escape, sorted(facts.tables, key=len, reverse=True)))
    for statement in (*facts.for_client(), *facts.at(JSON, "advice")):
        claim = re.search(_CLAIM, statement.text)
        if claim is None:
            continue
        named = re.findall(labels, statement.text[: claim.start()])
        is_of_none = statement.text.startswith("No variant ")
        for label in facts.tables if is_of_none else named[-1:] or [facts.chosen]:
            if bool(_missed_subjects(facts.tables[label])) != (is_of_none != bool(claim["misses"])):
                yield f"{label} misses {_missed_subjects(facts.tables[label])}: {statement}"


def _missed_subjects(table):
    return {row.id for row in table.rows if row.is_target and row.status == "missed"}


def _verdict_is_the_tables(facts, label, statement):
    table, is_unsupported = facts.tables[label], has_unsupported_nodes(facts.variants[label])
    targets = [row for row in table.rows if row.is_target]
    count, missed = len({row.id for row in targets}), _missed_subjects(table)
    undecided = {row.id for row in targets if row.status == "open"}
    if is_unsupported:
        allowed = "Cannot work"
    elif missed:
        allowed = rf"Misses {len(missed)} of {count} targets?|Cannot work"
    elif undecided:
        allowed = rf"{len(undecided)} targets? (is still open|are still open|awaits a decision)"
    else:
        allowed = "Meets all targets"
    words, _, note = statement.text.partition("; ")
    if not re.fullmatch(allowed, words):
        yield f"the verdict is {allowed!r}: {statement}"
    if statement.output != JSON and (statement.status == "missed") != (bool(missed) or is_unsupported):
        yield f"{missed} are missed: {statement}"
    limits = re.findall(_FIGURE, " ".join(plain(row.required) for row in targets if row.id in missed))
    if not set(re.findall(_FIGURE, note)) <= set(limits):
        yield f"the missed limits are {limits}: {statement}"


def _requirements_are_printed_whole(facts):
    cells = {(cell.row, cell.column): cell for cell in facts.at(DOCUMENT, "registers/targets")}
    for row in facts.table.rows:
        title = plain(row.title)
        if row.is_plain_result:
            yield from _result_without_target_is_told(facts, row, is_requirement=(title, "Result") in cells)
            continue
        status = row.status or ""
        if status == "missed" and (row.is_finding or row.is_total_loss):  # neither is a target
            status = "error" if row.is_finding else "total data loss"
        elif status == "missed" and row.is_target:
            status = "target missed"
        expected = {"Required": plain(row.required), "Result": plain(row.whole_result), "Status": status}
        for column, text in expected.items():
            cell = cells.get((title, column))
            is_right = cell and cell.text == text
            if cell and column == "Status":  # it also has the action, if the summary lacks room for all
                is_right = cell.status == row.status and cell.text in {text, f"{text} {plain(row.action)}"}
            if not is_right:
                yield f"{title}, {column} is {text!r}: {cell}"


def _result_without_target_is_told(facts, row, *, is_requirement):
    """It stands in the chapter on failures or on live migration, and not among the requirements."""
    if is_requirement:
        yield f"{plain(row.title)} has no target, but is among the requirements"
    place = {RowId.PATCHING: "outages/patching", RowId.SITE_SWITCH: "migration/conclusion"}.get(row.id)
    place = "outages/failures" if row.figures else place or f"outages/result-{row.id}"
    text = " ".join(statement.text for statement in facts.at(DOCUMENT, place)).lower()
    parts = [plain(part).lower() for part in (row.result, row.detail) if part is not None]
    is_quoted = bool(text) if row.figures or row.id == RowId.SITE_SWITCH else all(part in text for part in parts)
    has_result = plain(row.result) not in {"not assessed", "does not apply", "not possible", "cannot work"}
    if has_result and not is_quoted:
        yield f"{place} does not tell of {plain(row.title)}: {plain(row.whole_result)}"


def _json_quotes_the_tables(facts):
    criteria = {criterion["id"]: criterion["values"] for criterion in facts.json["criteria"]}
    for label, table in facts.tables.items():
        design_id = facts.variants[label].design.id
        rows = [
            (row["id"], row["tier"], plain(row["result"]), row["status"])
            for row in facts.json["requirements"][design_id]
        ]
        if rows != [(row.id, row.tier, plain(row.whole_result), row.status) for row in table.rows]:
            yield f"the requirements of {label} are {rows}"

        for criterion, row_id in (
            ("rto-node-s", RowId.SERVER),
            ("rto-site-s", RowId.SITE),
            ("blackout-s", RowId.SITE_SWITCH),
        ):
            seconds, row = criteria.get(criterion, {}).get(design_id), table.overall(row_id)
            # Where VMs stay off, a criterion gives the time of those that start.
            times = _figures_of(row)["time"] if row else []
            if seconds and row and (times or row.cannot_work) and not any(_is_rounded(seconds, time) for time in times):
                yield f"{criterion} of {label} is {seconds}, but its row reads {plain(row.result)!r}"
        off = criteria.get("not-started-after-site-and-node", {}).get(design_id)
        row = table.overall(RowId.THEN_SERVER)
        if off is not None and row.figures and [str(off)] != (_figures_of(row)["VMs off"] or ["0"]):
            yield f"{off} VMs of {label} stay off after a site and a server"


def _is_rounded(seconds, time):
    number, unit = time.replace(",", "").split()
    unit_s = {"ms": 0.001, "s": 1, "min": 60, "h": 3600, "days": 86_400}[unit]
    return abs(float(number) * unit_s - seconds) <= 0.05 * seconds


def _open_points_are_told(facts):
    """Each action of an open or missed row is shown or counted, the missed ones first, and nothing else is."""
    statuses = {}
    for row in facts.table.rows:
        if row.status in {"open", "missed"}:
            statuses.setdefault(plain(row.action), set()).add(row.status)
    missed = {action for action, status in statuses.items() if "missed" in status}

    for output, place in ((DOCUMENT, "summary/open-points"), (SLIDES, "decision")):
        statements = facts.at(output, place)
        texts = [statement.text.removesuffix(".") for statement in statements]
        hidden = set(statuses) - set(texts)
        counts = re.search(r"(\d+) more points? (?:is|are) open|open points: (\d+), of which (\d+)", " ".join(texts))
        counted = (int(counts[1] or counts[2]), int(counts[3] or 0)) if counts else (0, 0)
        if counted != (len(hidden), len(hidden & missed)):
            yield f"{place} counts {counted}, but leaves out {hidden}"
        if hidden & missed and set(statuses) - hidden - missed:
            yield f"{place} shows an open point before a missed one"

    for cell in facts.at(DOCUMENT, "summary/open-points"):
        if cell.column == "Action" and cell.text not in {*statuses, "As above"}:
            yield f"no row has this action: {cell}"


def _open_points_have_their_status(facts):
    summary = facts.at(DOCUMENT, "summary/open-points")
    marks = [(cell.text, cell.status) for cell in summary if cell.column == "Subject"]
    for statement in facts.at(SLIDES, "decision"):
        for title, label in re.findall(r"(?:^|; )(.+?) \((open|missed|total data loss|error)\)", statement.text):
            marks.append((title, "open" if label == "open" else "missed"))
            rows = [row for row in facts.table.rows if title.startswith(plain(row.subject)) and row.status == "missed"]
            if label == "missed" and all(row.is_finding or row.is_total_loss for row in rows):
                yield f"{title} is no missed target"
    for title, status in marks:
        rows = [row for row in facts.table.rows if title.startswith(plain(row.subject))]
        rows = [row for row in rows if plain(row.title) == title] or rows
        if status not in ({row.status for row in rows} or {"missed"}):  # the errors share a line
            yield f"{title} is not {status}"


def _decision_matches(facts):
    has_open_points = any(row.status in {"open", "missed"} for row in facts.table.rows)
    has_assumptions = bool(facts.at(DOCUMENT, "summary/assumed"))
    for output, place in ((DOCUMENT, "summary/decision"), (SLIDES, "decision"), (SLIDES, "decision (notes)")):
        requests = [statement.text for statement in facts.at(output, place) if statement.text.startswith("Approve")]
        if {"open points" in request for request in requests} != {has_open_points}:
            yield f"{place} asks {requests}"
        if not has_open_points and {"questions" in request for request in requests} != {has_assumptions}:
            yield f"{place} asks {requests}"


def _one_variant_is_recommended(facts):
    """Labels contain each other, as "2+1" and "2+1 Replica" do, so the longest that fits is the one that is meant."""
    labels = "|".join(map(re.escape, sorted(facts.tables, key=len, reverse=True)))
    naming = set()
    for statement in facts.for_client():
        if re.search(r"(?i)recommend|approve|relative to|the cost of|^variant ", statement.text):
            for label in re.findall(labels, statement.text):
                naming.add(statement.output)
                if label != facts.chosen:
                    yield f"{facts.chosen} is chosen: {statement}"
    if naming != {DOCUMENT, SLIDES}:
        yield f"only {naming} name the recommended variant"
    choice = facts.json["architects_choice"]
    if choice and choice["design"] != facts.project.recommended:
        yield f"the architect's choice is {choice}"


def _costs_are_relative_to_the_chosen(facts):
    base = facts.variants[facts.chosen].total.amount
    percents = {label: 100 * variant.total.amount / base for label, variant in facts.variants.items()}
    for statement in facts.statements:
        label = facts.variant_in(statement)
        if label and statement.row.startswith("Cost"):
            found = re.search(r"(\d+) % (more|less)", statement.text)
            percent = 100 + int(found[1]) * (1 if found[2] == "more" else -1) if found else None
            is_wrong = abs(percent - percents[label]) > 1 if found else statement.text.startswith("100 %")
            if is_wrong and (found or label != facts.chosen):
                yield f"{label} costs {percents[label]:.1f} % of {facts.chosen}: {statement}"
        elif statement.place == "variants/cost-chart (diagram)":
            found = re.fullmatch(r"(.+) (\d+) %", statement.text)
            if found and found[1] in percents and abs(int(found[2]) - percents[found[1]]) > 0.501:
                yield f"{found[1]} costs {percents[found[1]]:.1f} % of {facts.chosen}: {statement}"


def _default_reason_is_true(facts):
    """Few stars lack a reason and fall on a costly variant, so every variant's reason is checked."""
    for label, reason in facts.reasons.items():
        if not reason:
            continue
        if len(facts.tables) < 2 or not _meets_every_target(facts, label):
            yield f"{label} has no rival, or misses a target: {reason}"
        rivals = [other for other, rival in facts.variants.items() if other != label and can_be_ranked(rival)]
        if any(_meets_every_target(facts, other) for other in rivals) != ("cheapest" in reason):
            yield f"{label} is wrong about how many designs meet every target: {reason}"
        cost = facts.variants[label].total.amount
        for other, rival in facts.variants.items():
            if rival.total.amount < cost - 0.01 and not rival.awaits_support and _meets_every_target(facts, other):
                yield f"{other} costs less than {label}, and meets every target: {reason}"

    has_default_reason = facts.reasons[facts.chosen] and not facts.project.recommendation_reason
    reason = re.compile("is the cheapest|is the only one that meets")
    claiming = {statement.output for statement in facts.for_client() if reason.search(statement.text)}
    if claiming != ({DOCUMENT, SLIDES} if has_default_reason else set()):
        yield f"{claiming} give the default reason"


def _meets_every_target(facts, label):
    """Errors and a loss of all data are no targets. The target that waits for the witness does not count either."""
    variant = facts.variants[label]
    failed = [check for check in variant.checks if check.is_met is False]
    if any(row.awaits_witness for row in facts.tables[label].rows):
        failed = [check for check in failed if not depends_on_answer(variant.design, check)]
    return not _missed_subjects(facts.tables[label]) and not failed
