"""How variants are ranked. Start with ``order``, which states the rule.

The least costly variant that meets the targets ranks first. ``common_targets`` first gives all variants the same
targets, and the ``measures`` decide between those that are tied on cost. ``wording`` says why the first is first,
``conditions`` what that depends on, and ``steps`` what the next cheaper variant would lose and the next dearer one buy.
"""
