"""What only a document about two clusters says."""
