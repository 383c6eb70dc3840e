"""Fit texts to their room in all languages at once, so that each language says the same."""

from collections.abc import Callable, Sequence

from designer.assets.translations import others_than
from designer.base.texts import Translator
from designer.model.project_data.register import DocumentDetails
from designer.report.user_texts import default_name_translations


def document_translators(details: DocumentDetails, first: Translator) -> tuple[Translator, ...]:
    """Return a translator for each language, which also knows the default names and the user's translations."""
    plain = (first, *others_than(first.language))
    return tuple(it.knowing(default_name_translations(it) | details.own_words(it.language)) for it in plain)


def cut_alike(versions: Sequence[str], start_of: Callable[[str], str]) -> tuple[str, ...]:
    """Keep as many sentences of a text as fit in all its languages; if none does, the start that fits in each."""
    texts = [" ".join(text.split()) for text in versions]
    starts = list(map(start_of, texts))
    counts = [f"{start} ".count(". ") for start, text in zip(starts, texts, strict=True) if start != text]
    if not counts:
        return tuple(versions)
    if count := min(counts):
        return tuple(". ".join(start.split(". ")[:count]).removesuffix(".") + "." for start in starts)
    return tuple(text if start == text else f"{start}…" for start, text in zip(starts, texts, strict=True))
