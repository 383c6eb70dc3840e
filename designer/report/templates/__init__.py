"""What a company's template takes from a project, and what it leaves with the client."""
