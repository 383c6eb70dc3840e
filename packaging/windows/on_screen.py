"""Runs under Wine: starts a command in a console with code page 852, and passes on what the screen then shows."""

import ctypes
import msvcrt
import subprocess
import sys
from ctypes import wintypes

_MOST_CHARACTERS = 100_000

if __name__ == "__main__":
    kernel = ctypes.windll.kernel32
    kernel.FreeConsole()  # without a terminal, Wine gives one that has no code page
    kernel.AllocConsole()
    assert kernel.SetConsoleOutputCP(852)
    with open("CONOUT$", "r+b", buffering=0) as screen:  # noqa: PTH123 - a device, not a path
        done = subprocess.run(sys.argv[1:], stdout=screen, stderr=screen, check=False)
        handle = wintypes.HANDLE(msvcrt.get_osfhandle(screen.fileno()))
        text, count = ctypes.create_unicode_buffer(_MOST_CHARACTERS), wintypes.DWORD()
        assert kernel.ReadConsoleOutputCharacterW(handle, text, _MOST_CHARACTERS - 1, 0, ctypes.byref(count))
    sys.stdout.buffer.write(text.value.rstrip().encode())
    sys.exit(done.returncode)
