"""The export dialog, which writes everything that the client gets and issues versions."""
