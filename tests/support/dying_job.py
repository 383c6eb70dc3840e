"""A job whose process ends abruptly, as if it were killed. A worker can import this module quickly."""

import os
from multiprocessing.connection import Connection
from pathlib import Path


def die_once(mark: Path, result: int) -> int:
    """End the first process that runs this, and return ``result`` in any later one."""
    try:
        mark.touch(exist_ok=False)
    except FileExistsError:
        return result
    os._exit(1)


def die_once_while_sending(mark: Path, result: int) -> int:
    """Return ``result``. The first process that runs this ends when it has sent half of its reply."""
    try:
        mark.touch(exist_ok=False)
    except FileExistsError:
        return result

    def send_half(connection: Connection, reply: bytes) -> None:
        os.write(connection.fileno(), len(reply).to_bytes(4) + bytes(reply[: len(reply) // 2]))
        os._exit(1)

    Connection.send_bytes = send_half
    return result
