"""Choosing the next action: on the picture, or by keyboard."""
