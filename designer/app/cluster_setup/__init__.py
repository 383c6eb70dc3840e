"""The popup for architecture, product and storage, which the canvas and the dialogs share."""
