"""The command sets of replication products, by product id."""

from enum import StrEnum


class ReplicationTool(StrEnum):
    """The command set of a replication product; ``OTHER`` has only what ``vendor_commands`` lists."""

    MIRRORVIEW = "MirrorView"
    SRDF = "SRDF"
    STORAGE_REPLICA = "Storage Replica"
    OTHER = "other"


TOOLS = {
    "mirrorview-ce": ReplicationTool.MIRRORVIEW,
    "srdf-ce": ReplicationTool.SRDF,
    "storage-replica": ReplicationTool.STORAGE_REPLICA,
}
