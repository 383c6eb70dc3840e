"""What an export leaves in a folder."""


def held(folder):
    """Return the contents of the folder's own files by their names."""
    return {path.name: path.read_bytes() for path in folder.iterdir() if path.is_file()}
