"""The conclusions that the document and the slides share."""
