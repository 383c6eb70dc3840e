"""Runs under Wine: starts a command in a console with code page 852, and passes on what the screen then shows."""

import _winapi
import ctypes
import msvcrt
import subprocess
import sys
from ctypes import wintypes

_MOST_CHARACTERS = 100_000
_READ_AND_WRITE = _winapi.GENERIC_READ | _winapi.GENERIC_WRITE
_SHARED = 3  # FILE_SHARE_READ and FILE_SHARE_WRITE

if __name__ == "__main__":
    kernel = ctypes.windll.kernel32
    kernel.FreeConsole()  # without a terminal, Wine gives one that has no code page
    kernel.AllocConsole()
    assert kernel.SetConsoleOutputCP(852)
    # Python opens a console's screen for writing only, which does not suffice to read it back.
    handle = _winapi.CreateFile("CONOUT$", _READ_AND_WRITE, _SHARED, 0, _winapi.OPEN_EXISTING, 0, 0)
    screen = msvcrt.open_osfhandle(handle, 0)
    done = subprocess.run(sys.argv[1:], stdout=screen, stderr=screen, check=False)
    text, count = ctypes.create_unicode_buffer(_MOST_CHARACTERS + 1), wintypes.DWORD()
    assert kernel.ReadConsoleOutputCharacterW(wintypes.HANDLE(handle), text, _MOST_CHARACTERS, 0, ctypes.byref(count))
    sys.stdout.buffer.write(text.value.rstrip().encode())
    sys.exit(done.returncode)
