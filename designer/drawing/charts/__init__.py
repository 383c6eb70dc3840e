"""Bar and scatter charts."""
