"""The panel beside the film, with "Status" and "If this fails now", the lanes below it, and their background work."""
