"""Importing draw.io, GraphML and Visio drawings. Start with ``reading``.

``drawio``, ``graphml`` and ``visio`` each parse a page into the same ``Diagram`` of shapes and connectors. A page then
takes one of two ways:

- If this program exported it, its shapes carry the elements' fields as data (``facts``). ``restoring`` rebuilds the
  design from them, with the edits that were made in the other program. A draw.io page looks like the canvas, so
  ``pictured`` first takes out what is there only for the look.
- Any other page is *surveyed*: ``extraction`` finds its hosts, VMs and sites, and ``drafting`` builds a design from
  those. A shape counts only if ``recognition`` is certain of it. Others, such as "Utility Server", are *doubtful*, and
  are taken only if the user chooses them.
"""
