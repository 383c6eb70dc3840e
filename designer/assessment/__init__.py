"""The one assessment of a design, which Compare, the terminal, the window and the documents all show."""
