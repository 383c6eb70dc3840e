"""The slides for the client: what each says and where it stands. The window and PowerPoint both show this deck."""
