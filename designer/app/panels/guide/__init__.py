"""The guide in the right panel: what failures do, what the design lacks, and its main choices."""
