"""What only a document about Hyper-V Replica says."""
