"""The file of the bundled collector, ``resources/collectors/hyper-v.ps1``, and the design that it describes.

``file`` is the one reader, for the import and for the as-built comparison. ``hosts_and_vms`` lists what it has read as
an ``Inventory``, like any other source, and ``gaps`` words what is missing from it.

A list of hosts ends there, and the rest of its design is assumed. A collected cluster says much more, so its design
then takes the collected ``volumes``, ``networks``, ``roles`` and ``settings``.
"""
