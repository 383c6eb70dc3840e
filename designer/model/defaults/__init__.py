"""What an element has unless the architect enters something else: names, heartbeat settings, a role's resources."""
