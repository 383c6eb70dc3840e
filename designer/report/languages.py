"""The translators of a document, which also know the project's own texts."""

from designer.assets.translations import others_than
from designer.base.texts import Translator
from designer.model.project_data.register import DocumentDetails
from designer.report.user_texts import default_name_translations


def document_translators(details: DocumentDetails, first: Translator) -> tuple[Translator, ...]:
    """Return a translator for each language, which also knows the default names and the user's translations."""
    plain = (first, *others_than(first.language))
    return tuple(it.knowing(default_name_translations(it) | details.own_words(it.language)) for it in plain)
