"""The steps of the Build procedure, which turn the settings of a design into commands and checklist items.

Each module has one subject, such as ``disks`` or ``iscsi``. ``build``, in :mod:`designer.runbook.procedures.building`,
puts their steps in order, and is the place to start.
"""
