"""Active-active arrays, which both present the volume (docs/storage/active-active.md)."""

from designer.storage.kind import StorageKind


class ActiveActive(StorageKind):
    is_protected = True
    has_replica = True
    has_one_source = False
    has_mediator = True
