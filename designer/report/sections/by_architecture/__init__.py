"""What a document says of one architecture and not of the others: a class for each, chosen in ``lookup``."""
