"""The context menus of the picture: planned work first, then repairs, and the failures in a submenu."""

from collections.abc import Callable, Sequence
from functools import partial
from itertools import groupby

from PySide6.QtWidgets import QMenu

from designer.app.modes.simulate.operating.choices import Choice, StateChoices
from designer.app.modes.simulate.operating.wording import FAIL, entry_text, verb_of
from designer.app.services.context import AppContext
from designer.base.texts import Message, msg
from designer.editing.support.lookups import caption
from designer.engine.kernel.state import CLUSTER
from designer.model.design import Element
from designer.model.link import NetworkLink
from designer.model.node import Node
from designer.model.scenario import KINDS_WITH_DESTINATION, ActionKind
from designer.model.site import Site

_LONGEST_LIST = 24
"""A longer list of elements is cut into submenus, so that it fits a small screen."""
_BETWEEN_CLUSTERS = frozenset(
    {
        ActionKind.TEST_FAILOVER,
        ActionKind.END_TEST,
        ActionKind.PLANNED_FAILOVER,
        ActionKind.FAILOVER,
        ActionKind.REVERSE,
    }
)


class ActionMenus:
    """Fills menus for one state. A submenu of elements is filled when it opens, as there may be a thousand."""

    def __init__(self, context: AppContext, choices: StateChoices, choose: Callable[[Choice], None]) -> None:
        self._context, self._choices, self._choose = context, choices, choose
        self._design = choices.design

    def fill_for_cluster(self, menu: QMenu) -> None:
        for choice in self._choices.planned():
            self._add(menu, choice, choice.title)
        self._add_faults(menu, (CLUSTER,))

    def list_equipment(self, menu: QMenu) -> None:
        """Add submenus that lead to every element, for the keyboard and for what the picture does not show."""
        design = self._design
        arbiters = [part for part in (design.witness, design.mediator) if part is not None]
        self._list(menu, msg("Sites"), design.sites)
        self._list(menu, msg("Servers"), design.nodes)
        self._list(menu, msg("Storage"), (*design.stores, *design.luns))
        self._list(menu, msg("Links"), (*design.network_links, *design.replication_links, *design.switches))
        self._list(menu, msg("Quorum and witness"), arbiters)

    def fill(self, menu: QMenu, element_ids: Sequence[str], *, lists_vms: bool = True) -> None:
        """Add what can be done to the first of the elements. Any others are links that are drawn as the same line."""
        element = self._design.by_id[element_ids[0]]
        self._add_planned(menu, self._choices.planned(element.id))
        if isinstance(element, Site | NetworkLink):
            for choice in self._choices.planned():
                if choice.action.kind in _BETWEEN_CLUSTERS and self._choices.refusal(choice.action) is None:
                    self._add(menu, choice, choice.title)
        if isinstance(element, Node) and lists_vms:
            self._list(menu, msg("Virtual machines"), [self._design.vm(vm) for vm in self._choices.vms_on(element.id)])
        if element in self._design.stores:
            self._list(menu, msg("Volumes"), [lun for lun in self._design.luns if element.id in lun.arrays])
        self._add_faults(menu, element_ids)

    def list_moves(self, menu: QMenu, vm_ids: Sequence[str], node_id: str) -> None:
        """Add an entry for each VM, which moves that VM to the node."""

        def add_move(target: QMenu, vm_id: str) -> None:
            self._add(target, self._choices.plain(self._choices.move(vm_id, node_id)), self._design.name_of(vm_id))

        self._fill_list(menu, vm_ids, add_move)

    def _add_planned(self, menu: QMenu, planned: Sequence[Choice]) -> None:
        for kind, same_kind in groupby(planned, key=lambda choice: choice.action.kind):
            choices = list(same_kind)
            if kind not in KINDS_WITH_DESTINATION:
                self._add(menu, choices[0], verb_of(choices[0]))
                continue
            destinations = self._submenu(menu, verb_of(choices[0]))
            for choice in choices:
                self._add(destinations, choice, self._design.name_of(choice.action.to or ""))

    def _add_faults(self, menu: QMenu, element_ids: Sequence[str]) -> None:
        faults = self._choices.faults(element_ids)
        failures = [(choice, choice.what) for choice in faults if choice.what is not None and not choice.degrades]
        for choice in faults:
            if choice.what is None:
                self._add(menu, choice, choice.title)
        if len(failures) == 1:
            self._add(menu, failures[0][0], failures[0][0].title)
        elif failures:
            submenu = self._submenu(menu, FAIL)
            for choice, what in failures:
                self._add(submenu, choice, what)
        for choice in faults:
            if choice.degrades:
                self._add(menu, choice, choice.title)

    def _add(self, menu: QMenu, choice: Choice, name: Message | str) -> None:
        refusal = self._choices.refusal(choice.action)
        text = entry_text(self._context, name, refusal) + ("…" if choice.degrades else "")
        entry = menu.addAction(text.replace("&", "&&"))
        entry.setEnabled(refusal is None)
        entry.triggered.connect(partial(self._choose, choice))

    def _submenu(self, menu: QMenu, name: Message | str) -> QMenu:
        text = self._context.text(name)
        submenu = QMenu(text.replace("&", "&&"), menu)
        submenu.setAccessibleName(text)
        menu.addMenu(submenu)
        return submenu

    def _list(self, menu: QMenu, name: Message | str, elements: Sequence[Element]) -> None:
        if elements:
            submenu = self._submenu(menu, name)
            submenu.aboutToShow.connect(
                partial(self._fill_list, submenu, [element.id for element in elements], self._add_element)
            )

    def _add_element(self, menu: QMenu, element_id: str) -> None:
        submenu = self._submenu(menu, caption(self._design, element_id))
        submenu.aboutToShow.connect(partial(self._fill_once, submenu, element_id))

    def _fill_list(self, menu: QMenu, element_ids: Sequence[str], add: Callable[[QMenu, str], None]) -> None:
        if not menu.isEmpty():
            return
        name_of = self._design.name_of
        if len(element_ids) <= _LONGEST_LIST:
            for element_id in element_ids:
                add(menu, element_id)
            return
        by_name = sorted(element_ids, key=lambda element_id: name_of(element_id).casefold())
        size = max(_LONGEST_LIST, -(-len(by_name) // _LONGEST_LIST))
        for start in range(0, len(by_name), size):
            part = by_name[start : start + size]
            submenu = self._submenu(menu, f"{name_of(part[0])} – {name_of(part[-1])}")
            submenu.aboutToShow.connect(partial(self._fill_list, submenu, part, add))

    def _fill_once(self, menu: QMenu, element_id: str) -> None:
        if menu.isEmpty():
            self.fill(menu, (element_id,))
            self.explain_if_empty(menu)

    def explain_if_empty(self, menu: QMenu) -> None:
        if menu.isEmpty():
            menu.addAction(self._context.text(msg("Nothing can be done to it now"))).setEnabled(False)
