"""How a volume is kept at two sites, and what a failure does to its copies.

- A *store* holds copies of volumes. It is an array or a Storage Spaces Direct pool.
- A *pair* is a volume with its two copies. Its ``PairStatus`` (``pair``) says which store is writable, and how old the
  other copy is.
- A *kind* is a way of keeping those copies, such as active-active arrays or Storage Replica. Products that fail over
  alike are of one kind.

Other packages let the kind answer instead of testing for a product. ``kind_of(design, lun).writable_stores(...)``, for
example, gives one array for an SRDF/S pair, and both for a synchronized active-active pair. Start with ``kind``, which
lists the questions, and then read one class in ``kinds``. ``lookup`` finds the kind of a volume. A kind
takes plain facts, never the evaluator's ``Case``, so that the engine can ask it too.

The kinds and their callers share the larger rules: ``access`` says which stores a node reaches, ``failover_table``
whether a group may come online at a side, ``arbitration`` which active-active array continues alone, and
``pool_quorum`` which nodes can bring a pool online.
"""
