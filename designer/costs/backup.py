"""How the backup is worded in a bill, and which of the architect's own items it replaces (docs/prices.md#backup).

Without a policy, backup can be priced only as a box with the backup icon, or as a further cost named "Backup". Once a
policy buys repositories, such an item would count them twice. It keeps its price, but no total counts it.
"""

from designer.assets.translations import translator
from designer.base.texts import LANGUAGES, Message, msg, msg_in
from designer.costs.specifications import RepositorySpec
from designer.infrastructure.backup.plan import BackupPlan, Repository, backup_plan
from designer.model.design import Design
from designer.model.surroundings import BoxIcon

BACKUP = msg_in("left out of the bill", "backup")
BACKUP_SOFTWARE = msg_in("left out of the bill", "backup software")
REPOSITORY_TITLE = msg("Backup repository: server with disks")
LINE_TITLE = msg("Line to the off-site backup copy")


def repository_spec(plan: BackupPlan, repository: Repository) -> RepositorySpec:
    return RepositorySpec(plan.ordered_tib(repository), plan.is_immutable(repository), plan.is_offline(repository))


def repository_details(repository: RepositorySpec) -> list[Message]:
    details = [msg("at least {n}\u00a0TiB usable", n=repository.usable_tib)]
    if repository.is_immutable:
        details.append(msg("with immutable storage"))
    if repository.is_offline:
        details.append(msg("with rotated offline media"))
    return details


def is_replaced_by_repositories(design: Design, name: str, icon: BoxIcon | None = None) -> bool:
    """Whether a box or a further cost stands for the backup that the policy buys."""
    plan = backup_plan(design)
    if plan is None or plan.policy.owned:
        return False
    typed = name.strip().casefold()
    if typed in typed_names_of(BACKUP_SOFTWARE):
        return False
    return icon is BoxIcon.BACKUP or typed in typed_names_of(BACKUP)


def replaced_text(title: Message) -> Message:
    return msg("The price of “{title}” is not counted: the backup repositories count instead.", title=title)


def typed_names_of(item: Message) -> set[str]:
    """Return the item's words in each language, since the architect may have typed in any."""
    return {translator(language).render(item).casefold() for language in LANGUAGES}
