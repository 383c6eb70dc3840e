"""What the client's backup policy needs and achieves (docs/backup.md).

This is arithmetic beside the evaluator, which knows nothing of it. ``sizing`` gives a repository's size, and ``plan``
applies the policy to one design: where the repositories are, and how long the daily job and the copy take.
``restore`` times the restore of some VMs, which ``mirrors`` can slow, and ``encryption`` says what ransomware leaves.
"""
