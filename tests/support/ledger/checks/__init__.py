"""A check for each template, by where it is said. Importing a module registers its checks."""
