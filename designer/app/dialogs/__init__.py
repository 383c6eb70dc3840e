"""The dialogs that belong to no single page or panel. A wizard or a family of dialogs has a sub-package."""
