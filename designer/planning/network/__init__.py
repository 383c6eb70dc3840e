"""Host networks: the three layouts, and the addresses, cables and SAN zones that follow from a design."""
