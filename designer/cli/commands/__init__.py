"""One module for each subcommand, named like it; that of ``import`` is ``importing``.

A module has two functions: ``add_options`` declares the arguments, and ``run`` does the work and returns the exit code.
``COMMANDS`` in :mod:`designer.cli.main` lists them.
"""
