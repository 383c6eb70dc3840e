"""The symbol of each kind of element, and the small signs that symbols share.

A typical symbol is a function from a *look* to marks. The look is a record of everything that the symbol shows, such as
a node's name, memory and health. ``node_card(look, lettering)`` draws it with its corner at the origin, and the diagram
moves the marks into place. A *card* is the box of a node, an array or a witness, and a *chip* is a VM on its node.

Read ``node`` as an example. ``pictograms`` has the pictures of servers and storage, and ``display_state`` the states
that a diagram can show.
"""
