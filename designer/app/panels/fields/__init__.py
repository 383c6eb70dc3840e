"""Descriptions of the model's fields, from which the inspector and the tables build their editors.

A ``FieldSpec`` (``field_spec``) gives a field's dotted path, such as ``migration.parallel``, its kind of editor and its
unit. ``field_table`` lists the specs of each type of element, and its ``command_for`` turns an entered value into an
edit command. Labels and help texts come from :mod:`designer.model.labels`.
"""
