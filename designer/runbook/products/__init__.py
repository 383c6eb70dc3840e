"""What each kind of storage and each product adds to the procedures. Start with ``storage_steps``.

The procedures ask for storage steps at fixed places, such as ``create_storage`` once the cluster exists, or
``before_move``. A subclass of ``StorageSteps`` fills the places that its kind needs, and ``by_kind`` finds the classes
for a design. Array pairs with R1 and R2 have no such class: the procedures take their commands from ``storage``.
"""
