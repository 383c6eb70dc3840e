"""Compare a design with what the bundled collector has read from the cluster that was built."""
