"""The desktop window (PySide6). It offers no stable Python interface.

Data flows one way. A widget never changes the project: it sends a *command* to the ``DocumentController``, which
replaces the project with an edited one and emits a signal. Every view then reads what it needs from the new project.
When the user types a node's memory, for example, the inspector sends a command, and the canvas and the tables follow
``document_changed`` without knowing of the inspector. Slow work runs as a background *job*, a function of immutable
values whose result comes back on the GUI thread (``runtime.background``).

Read ``document.document_controller`` first. Then follow ``main``, which starts the program, into ``window``.

- What the user sees: ``canvas`` and ``panels`` for Design, ``modes`` for the other four modes, ``bars`` and
  ``dialogs``.
- What the user can do: ``commands`` lists the *actions* of menus and shortcuts, and ``action_handlers`` performs them.
- What widgets share: the ``AppContext`` of ``services``, the ``widgets``, ``formatting`` and ``layouts``.

Nothing below ``app`` sends notifications, and a hidden panel refreshes when it is next shown. A new theme or language
replaces the window, once every job that was not submitted as ``automatic`` has ended. The pages' settings survive that
in ``services.page_settings``.
"""
