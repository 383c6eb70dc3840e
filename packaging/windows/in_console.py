"""Runs under Wine: starts a command as a Czech console does with its output piped, and passes that on as UTF-8."""

import ctypes
import locale
import subprocess
import sys

if __name__ == "__main__":
    # Code page 1252 lacks ř and č, so a file that is written without an encoding fails.
    assert (sys.flags.utf8_mode, locale.getencoding()) == (0, "cp1252")
    ctypes.windll.kernel32.FreeConsole()  # without a terminal, Wine gives one that has no code page
    ctypes.windll.kernel32.AllocConsole()
    assert ctypes.windll.kernel32.SetConsoleOutputCP(852)
    done = subprocess.run(sys.argv[1:], capture_output=True, encoding="cp852", check=False)
    sys.stdout.buffer.write((done.stdout + done.stderr).encode())
    sys.exit(done.returncode)
