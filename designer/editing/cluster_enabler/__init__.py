"""The steps of Cluster Enabler Manager, performed on a design (docs/storage/srdf-and-mirrorview.md).

Cluster Enabler is the software on every node that swaps R1 and R2 when a group moves to the other site. Its manager
discovers the storage, installs the service, detects the *services* to protect, such as VMs, and configures their
groups. This package does the same for the wizard in the window and for ``geocluster configure``.

An *obstacle* is a problem that the manager would meet at one of those *stages*, such as SRDF/CE on CLARiiON arrays.
Many obstacles are findings of the design rules, and their fixes are edit commands (``obstacles``, ``remedies``).

Start with ``draft``, which collects the user's fixes and choices on a copy of the project, and turns them into one undo
step. ``configure`` is the edit itself.
"""
