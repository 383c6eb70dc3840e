"""Which sites, nodes, stores, volumes and witness a design has, given its shape, product and Windows version."""
