"""A queue of replication logs, stepped second by second. It shares nothing with the program's formulas."""

from collections import deque
from itertools import count


def log_queue(written, sent, interval_s=1, first_mbit=0):
    """Yield each second as (time, age of the replica, Mbit unsent), given both rates as functions of the time.

    A log is closed at every interval, waits for those before it, and is applied once all of it has arrived.
    """
    logs, open_mbit, unsent, applied_s = deque([[0, first_mbit]]), 0, first_mbit, 0
    for now in count(1):
        room, age = sent(now - 1), now - applied_s
        while logs and room > 0:
            part = min(room, logs[0][1])
            logs[0][1] -= part
            room, unsent = room - part, unsent - part
            if not logs[0][1]:
                applied_s = logs.popleft()[0]
        open_mbit += written(now - 1)
        unsent += written(now - 1)
        if now % interval_s == 0:
            logs.append([now, open_mbit])
            open_mbit = 0
        yield now, age, unsent
