"""The estimate of the live migrations of a design, and the limits that they must keep."""
