"""Generators: new designs, other shapes and storage products of a design, their sizing and their layout."""
