"""The architect's own wording of generated passages (docs/own-wording.md).

A *passage* is a heading, paragraph, list or caption that has a lasting name, such as ``summary/recommendation``.
Chapters only give each block its ``name``; ``names`` completes it, and ``passages`` reads the generated texts.

The project stores the architect's text together with the generated text that it replaced. ``states`` compares that
with today's: if it differs, the passage is *to check*, like a fuzzy translation. ``applying`` then puts the architect's
texts into the content tree, before any format is written. ``edits`` makes the commands for a passage, and ``notices``
words what the architect must check.

Figures of the architect's own are not in the generated text, and a chapter's text or a risk replaces none.
``outdated`` has the one rule for all these ``typed_texts``: it compares the ``basis`` that each was written for.

The slides' sentences are passages too, listed in ``report.slides.wording``. If a release rewrites a passage, its stored
wording is to check once. If it cuts one, a row in ``persistence.migrations.cut_passages`` moves that wording into the
chapter's text when an older file is read. The preview reuses its chapters after an edit of wording, so a chapter that
reads the architect's texts must be listed in ``READ_OWN_TEXTS``.
"""
