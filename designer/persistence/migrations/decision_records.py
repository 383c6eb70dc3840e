"""Turn the decision records of format 16 into ordinary rows of the decisions register.

A record had a table of options with pros and cons, and sometimes the weights of criteria. They become paragraphs at
the end of the row's reason, such as "Pros of 2+1 (chosen): One server less." If the reason cannot hold them all, each
becomes a row of its own after the decision, so that nothing is cut.

A project keeps a translation under the whole text that it translates, and the basis of a paragraph under the
paragraph's words. So the new texts get both from the texts that they were made of.
"""

from typing import Any

from msgspec import Struct

from designer.base.ids import next_id
from designer.base.texts import LANGUAGES, Language, Message, msg
from designer.persistence.migrations.malformed import objects_in
lazy from designer.assets.translations import translator
lazy from designer.editing.support.text_bases import paragraphs_of, text_key

_MAX_REASON = 4000
_MAX_TRANSLATION = 100_000


class _Remark(Struct, frozen=True):
    """A part of a record: a generated ``heading``, and the architect's ``words`` if there are any."""

    heading: Message
    words: str = ""


def convert_decision_records(document: dict[str, Any]) -> None:
    for entry in objects_in(document, "registers"):
        if entry.get("options") or entry.get("weights"):
            _DecisionRecord(document, entry).convert()
        entry.pop("options", None)
        entry.pop("weights", None)


class _DecisionRecord:
    """One ``entry`` of the registers, with the parts of the project that refer to its texts."""

    def __init__(self, document: dict[str, Any], entry: dict[str, Any]) -> None:
        self._registers = document["registers"]
        self._details = document.setdefault("document", {})
        self._entry = entry
        self._remarks = _remarks_of(entry)
        self._translations: dict[str, dict[str, str]] = {language: {} for language in LANGUAGES}
        for stored in objects_in(self._details, "translations"):
            self._translations.setdefault(stored["language"], {})[stored["text"]] = stored["said"]
        self._language = self._written_language()

    def convert(self) -> None:
        reason = self._whole_reason(self._language, {})
        translated = {language: self._whole_reason(language, self._translations[language]) for language in LANGUAGES}
        translations_fit = all(len(text) <= _MAX_TRANSLATION for text in translated.values())
        if len(reason) > _MAX_REASON or not translations_fit:
            self._add_rows()
            return

        self._entry["reason"] = reason
        self._add_translations(reason, translated)
        for remark in self._remarks:
            self._copy_bases(remark.words, self._entry["id"], _remark_text(remark, self._language, {}))

    def _written_language(self) -> Language:
        """Return the language of the record's texts. The program translated its draft into the other language."""
        texts = [self._entry["text"], *(remark.words for remark in self._remarks)]
        for language in LANGUAGES:
            if not any(text in self._translations[language] for text in texts):
                return language
        return "en"

    def _whole_reason(self, language: Language, translations: dict[str, str]) -> str:
        reason = self._entry.get("reason", "")
        paragraphs = [translations.get(reason, reason)] if reason else []
        paragraphs += [_remark_text(remark, language, translations) for remark in self._remarks]
        return "\n\n".join(paragraphs)

    def _add_rows(self) -> None:
        """Add a row for each remark. Its reason is the architect's words as they were, which keep their translation."""
        position = self._registers.index(self._entry)
        for remark in self._remarks:
            row_id = next_id("dec-", {entry["id"] for entry in self._registers})
            headings = {language: translator(language).render(remark.heading) for language in LANGUAGES}
            heading = headings[self._language]
            row = {"id": row_id, "kind": self._entry["kind"], "text": heading, "reason": remark.words}
            position += 1
            self._registers.insert(position, row)
            self._add_translations(heading, headings)
            self._copy_bases(remark.words, row_id, remark.words)

    def _add_translations(self, text: str, translated: dict[Language, str]) -> None:
        for language, said in translated.items():
            if said != text and text not in self._translations[language]:
                self._translations[language][text] = said
                self._details.setdefault("translations", []).append({"text": text, "language": language, "said": said})

    def _copy_bases(self, old_text: str, row_id: str, new_text: str) -> None:
        """Let each paragraph remain to check, or not, as it was."""
        bases = {stored["key"]: stored["basis"] for stored in objects_in(self._details, "text_bases")}
        for old, new in zip(paragraphs_of(old_text), paragraphs_of(new_text), strict=False):
            old_key, new_key = text_key(self._entry["id"], old), text_key(row_id, new)
            if old_key in bases and new_key not in bases:
                bases[new_key] = bases[old_key]
        self._details["text_bases"] = [{"key": key, "basis": bases[key]} for key in sorted(bases)]


def _remarks_of(entry: dict[str, Any]) -> list[_Remark]:
    remarks = []
    for option in entry.get("options", ()):
        name = msg("{option} (chosen)", option=option["label"]) if option.get("chosen") else option["label"]
        pros, cons = option.get("speaks_for", ""), option.get("speaks_against", "")
        if pros:
            remarks.append(_Remark(msg("Pros of {option}", option=name), pros))
        if cons:
            remarks.append(_Remark(msg("Cons of {option}", option=name), cons))
        if not pros and not cons:
            remarks.append(_Remark(msg("Option considered: {option}", option=name)))
    for weight in entry.get("weights", ()):
        text = msg("Weight of “{criterion}”: {points} of 10", criterion=weight["criterion"], points=weight["points"])
        remarks.append(_Remark(text))
    return remarks


def _remark_text(remark: _Remark, language: Language, translations: dict[str, str]) -> str:
    heading = translator(language).render(remark.heading)
    words = translations.get(remark.words, remark.words).strip()
    return f"{heading}: {words}" if words else heading
