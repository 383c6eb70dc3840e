"""A Storage Spaces Direct pool over two racks (docs/storage/s2d-campus.md)."""

from designer.storage.kind import StorageKind


class CampusPool(StorageKind):
    has_arrays = False
    is_protected = True
    has_one_source = False
    spans_racks = True
