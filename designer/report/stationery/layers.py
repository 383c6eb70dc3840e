"""Which layers a viewer hides when it opens a file. ISO 32000-1 calls them optional content, in chapter 8.11."""

from contextlib import suppress

from designer.report.stationery.objects import Dictionary, Malformed

_MOST_TERMS = 100


def has_layers_turned_off(catalogue: Dictionary) -> bool:
    """Whether the file's default configuration turns off any layer."""
    with suppress(Malformed):  # a viewer ignores a broken configuration
        configuration = catalogue.dictionary("/OCProperties").dictionary("/D")
        return bool(configuration.one_or_many("/OFF")) or configuration.get("/BaseState") == "/OFF"
    return False


def is_layer(value: object) -> bool:
    """Whether the value is a layer, or a condition on layers."""
    return isinstance(value, Dictionary) and value.get("/Type") in ("/OCG", "/OCMD")


def is_hidden(layer: object) -> bool:
    """Whether a layer or a condition hides its content, in a file whose configuration turns no layer off."""
    if not isinstance(layer, Dictionary):
        return False
    if layer.get("/Type") != "/OCMD":
        return _is_off(layer)
    if isinstance(expression := layer.get("/VE"), list):
        return not _Expression(layer).is_true(expression)
    are_off = [_is_off(member) for member in layer.one_or_many("/OCGs")]
    if not are_off:
        return False
    hidden_by_policy = {"/AllOn": any(are_off), "/AnyOff": not any(are_off), "/AllOff": not all(are_off)}
    return hidden_by_policy.get(str(layer.get("/P")), all(are_off))


def _is_off(layer: object) -> bool:
    if not isinstance(layer, Dictionary):
        return False
    return layer.dictionary("/Usage").dictionary("/View").get("/ViewState") == "/OFF"


class _Expression:
    """Evaluates a condition such as ``[/And layer [/Not layer]]``, which a broken file may make endless."""

    def __init__(self, condition: Dictionary) -> None:
        self._file = condition.file
        self._term_count = 0

    def is_true(self, term: object) -> bool:
        self._term_count += 1
        if self._term_count > _MOST_TERMS:
            raise Malformed("a condition on layers is too long")
        if not isinstance(term, list) or not term:
            return not _is_off(term)
        operator, *operands = map(self._file.resolved, term)
        values = [self.is_true(operand) for operand in operands]
        if operator == "/Not":
            return not any(values)
        return all(values) if operator == "/And" else any(values)
