"""The slides as a PowerPoint file.

PowerPoint offers to repair a file that departs from the schema of ECMA-376, so the order of all elements matters.
"""
