"""Keep the variants of one product comparable in their equipment (docs/requirements.md).

An edit of equipment stays in its variant. If the architect types 50 TiB on an array of 2+1, and 2+2 keeps 5 TiB, three
servers cost more than four, for a reason that has nothing to do with the servers. That is allowed, but must be shown.

- ``choices`` lists the equipment for which all variants have the same need, and ``server_sizes`` that for which they
  have not.
- ``unequal`` finds where the variants differ in either, for Compare, Requirements and the documents.
- ``edited`` finds what one edit has made unequal, for its notice. ``commands`` ends a difference.
"""
