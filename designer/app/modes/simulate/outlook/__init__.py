"""The panel beside the film and the lanes below it: Status, If this fails now, and their background work."""
