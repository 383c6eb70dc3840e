"""The words that users read for the model's fields, values and terms.

They are kept below the window, so that the inspector, the command line and an error in a file name a field alike. A
field has a *label* (``field_labels``), and a ``Meaning`` (``field_help``): its help text, its sources, and whether its
default is published or assumed. The meanings are tables with keys such as ``"Node.site"``, in ``element_help``,
``network_help`` and ``cluster_help``. ``choice_labels`` names the values of enumerations.

The manual is not here: :mod:`designer.assets.manual` reads it from ``docs``.
"""
