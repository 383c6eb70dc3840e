"""What floats over the diagram: selection, guides, minimap and hints."""
