"""A scenario as one list of actions: when each begins, whether it is allowed, and what came of it.

``entries`` turns an action into the engine's events, and ``schedule`` feeds them into the event queue, each once the
cluster has ``settled`` or at its stated time. ``rules`` says what a state allows, to the engine and to the menus alike.
``results`` gives each action its own result. ``timed_form`` translates a scenario with a movement and absolute times.
"""
