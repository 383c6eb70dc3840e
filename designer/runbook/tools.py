"""The command sets of replication products, by product id."""

from enum import StrEnum


class Tool(StrEnum):
    """The command set of a replication product; ``OTHER`` has only what ``vendor_commands`` lists."""

    MIRRORVIEW = "MirrorView"
    SRDF = "SRDF"
    STORAGE_REPLICA = "Storage Replica"
    OTHER = "other"


TOOLS = {"mirrorview-ce": Tool.MIRRORVIEW, "srdf-ce": Tool.SRDF, "storage-replica": Tool.STORAGE_REPLICA}
