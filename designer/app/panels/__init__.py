"""The panels that are docked to the left of the canvas, to its right and below it.

``side_panels`` arranges them, and ``lazy_panels`` builds each on first use. The inspector (``properties``) and the
``tables`` make their editors from the same descriptions of ``fields``.
"""
