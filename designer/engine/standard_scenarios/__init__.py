"""The scenarios that no project needs to store, such as ``live-migration`` and ``site-loss``.

Simulate's menu offers them, and ``--scenario`` plays them by name. ``catalogue`` lists them all. Each entry is a
function from ``moves`` or ``failures`` that makes an ``Offer`` for one design, or says what that design lacks. So
``node-loss`` fails the node with the most VMs, whatever it is called.
"""
