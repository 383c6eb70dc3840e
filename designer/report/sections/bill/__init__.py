"""The bill: its lines, and the table and the notes that both design documents print."""
