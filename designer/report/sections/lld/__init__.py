"""Chapters that an engineer builds from: host networking, cabling, the SAN and the volumes."""
