"""The network and storage views of a design, which lay themselves out."""
