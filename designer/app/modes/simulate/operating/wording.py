"""The texts of the entries in the action menus: a short verb such as "Drain", and the reason if it is refused."""

from designer.app.modes.simulate.operating.choices import Choice
from designer.app.services.context import AppContext
from designer.base.texts import Message, msg, msg_in
from designer.model.scenario import EVERY_MOVEMENT, ActionKind

FAIL = msg_in("menu of an element", "Fail")
_VERBS = {
    ActionKind.MIGRATE: msg_in("menu of an element", "Migrate to"),
    ActionKind.QUICK: msg_in("menu of an element", "Quick-migrate to"),
    ActionKind.MOVE: msg_in("menu of an element", "Move to"),
    ActionKind.MOVE_VOLUME: msg_in("menu of an element", "Move to"),
    ActionKind.CANCEL: msg_in("menu of an element", "Cancel its migration"),
    ActionKind.PREFER: msg_in("menu of an element", "Prefer this array"),
    ActionKind.DRAIN: msg_in("menu of an element", "Drain"),
    ActionKind.EVACUATE: msg_in("menu of an element", "Evacuate"),
    ActionKind.RESUME: msg_in("menu of an element", "Resume"),
    ActionKind.CLEAR_QUARANTINE: msg_in("menu of an element", "Clear its quarantine"),
    ActionKind.SHUTDOWN: msg_in("menu of an element", "Shut down"),
    ActionKind.START: msg_in("menu of an element", "Start"),
    ActionKind.RESTORE: msg_in("menu of an element", "Restore from backup"),
}


def verb_of(choice: Choice) -> Message:
    """Return a choice's text for its element's own menu, where the element need not be named."""
    action = choice.action
    if action.kind is ActionKind.VOTE:
        return msg("Give it a vote") if action.vote else msg("Remove its vote")
    if action.target == EVERY_MOVEMENT:
        return choice.title
    return _VERBS.get(action.kind, choice.title)


def entry_text(context: AppContext, name: Message | str, refusal: Message | None = None) -> str:
    """Write an entry of a menu or a list, with the reason if it is refused."""
    text = context.text(name if refusal is None else msg("{action} – {reason}", action=name, reason=refusal))
    keeps_case = isinstance(name, str) or text[1:2].isupper()  # a user's name, or a term such as iSCSI
    return text if keeps_case else text[:1].upper() + text[1:]
