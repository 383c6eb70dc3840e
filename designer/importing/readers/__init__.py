"""The readers, which turn the tables of a file into an ``Inventory``.

A tool's reader, such as ``rvtools`` or ``netbox``, is a module with two functions: ``recognises`` takes a quick look at
names and headings, and ``read`` parses everything. :mod:`designer.importing.formats` lists the readers.
``azuremigrate`` is a short one to read first.

``plain_lists`` reads the lists that people make themselves. It has to guess what each column holds and in which unit
(``list_columns``), so ``checks`` tests the result and asks the user about what is doubtful.
"""
