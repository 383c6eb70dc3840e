"""The command line, ``geocluster COMMAND``. It needs neither Qt nor a display (docs/command-line.md).

Start with ``main``. It imports only the module of the named command from ``commands``, parses the arguments with that
module's options, and runs it. A command calls the same packages as the window, and gives its results to a ``Console``
(``console``), which translates messages and lays out tables or JSON.

The exit code is 0 for success, and 1 for an unfavourable result, as when ``check`` finds errors. A command that cannot
be done raises a ``DesignerError``, which ``main`` turns into one line on standard error and the code 2.

``projects``, ``scenario``, ``targets`` and ``pictures`` read the options that several commands share.
"""
