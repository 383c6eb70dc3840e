"""The conclusions that the design document and the slides share, so that both tell the client one story."""
