"""Importing a list or a drawing of the client's hosts and VMs as a design.

An import has three stages. Start with ``formats``, whose ``read`` runs the first two.

1. ``parsing`` decodes the file's ``Contents`` into tables.
2. One of the ``readers`` turns them into an ``Inventory`` (``inventory``): hosts and VMs as the file states them, with
   gaps where it is silent. The code also calls this the *estate*. ``scope`` keeps the rows that count.
3. ``composition`` makes a ``Draft`` (``draft``): the proposed design, a line for each entry that was taken or skipped,
   and the *assumptions* that filled the gaps. The existing hosts become its nodes, unless the options have a
   ``Target``; then ``target`` sizes new nodes for the VMs.

For example, ``_, reading = read(contents)`` parses an RVTools export once. ``reading.drafted(options)`` then gives a
draft for each choice of clusters or sites, without parsing again. Drawings reach a draft through ``diagrams``.

Where a hand-made list can be read in two ways, the reader adds a ``Question`` (``questions``). Each answer is a set of
``ColumnChoices`` (``column_mapping``), with which the file is read again. Most are warnings; ``missing_sizes`` finds
those without whose answer no draft is made. ``remembered`` applies the answers to a newer file,
and ``reimport`` keeps the ids of its hosts and VMs.

The collector's file is read by ``collector_file``, and ``collected`` puts its settings, volumes and networks into the
design.

``price_list`` reads the firm's price list, and the answer to a request for quotation, with the same ``parsing``.
"""
