"""The form rows for a storage product and its options. Only the options that the product has are shown."""

from dataclasses import replace
from typing import cast

from PySide6.QtCore import QSignalBlocker
from PySide6.QtGui import QStandardItemModel

from designer.app.dialogs.variants.form import Form
from designer.app.widgets.choice_box import choose
from designer.base.texts import Message, msg, msg_in
from designer.base.units import duration_text, microseconds
from designer.help.choice_labels import name_of_choice
from designer.help.field_labels import field_label
from designer.model.era import Era
from designer.model.products import product_named
from designer.model.replica import INTERVALS_S
from designer.model.storage.catalogue import CHOICES
from designer.model.storage.product import HostPaths, StorageProduct
from designer.planning.advice import products_for, usual_choice
from designer.planning.platforms import product_label
from designer.planning.storage_choice import (
    USUAL_INTERVAL_S,
    MediatorPlace,
    StorageChoice,
    host_paths,
    mediator_places,
    runs_on,
)
from designer.planning.storage_plans import plan_for

MEDIATOR_PLACES = {
    MediatorPlace.THIRD: msg_in("mediator", "At a third site"),
    MediatorPlace.CLOUD: msg_in("mediator", "Cloud service"),
    MediatorPlace.PRIMARY: msg_in("mediator", "At the primary site"),
    MediatorPlace.SECONDARY: msg_in("mediator", "At the secondary site"),
    MediatorPlace.NONE: msg_in("mediator", "None"),
}
_MAX_VOLUMES = 64
_UNSET = ""


class StorageFields:
    """``unset`` names an extra entry that stands for no particular product."""

    def __init__(self, form: Form, *, unset: Message | None = None) -> None:
        self._form = form
        self._unset = () if unset is None else ((_UNSET, unset),)
        self.product = form.choice(msg("Storage product"))
        self.volumes = form.number(msg("Number of CSVs"), 1, _MAX_VOLUMES)
        self.volumes.setValue(4)
        self.paths = form.choice(msg("Host paths"))
        self.mediator = form.choice(msg("Mediator"))
        self.copies = form.choice(msg("Data copies"))
        self.interval = form.choice(
            field_label("interval_s"), ((str(each), duration_text(microseconds(each))) for each in INTERVALS_S)
        )
        choose(self.interval, str(USUAL_INTERVAL_S))

    @property
    def chosen(self) -> StorageProduct | None:
        key = self.product.currentData()
        return product_named(key) if key else None

    def follow(self, era: Era) -> None:
        """Offer the options of the chosen product. Products that need a later Windows version say so and are grey."""
        form = self._form
        offered = ((product.id, product_label(product, era)) for product in CHOICES)
        form.fill(self.product, (*offered, *self._unset), fallback=_UNSET)
        entries = cast(QStandardItemModel, self.product.model())
        for row, listed in enumerate(CHOICES):
            entries.item(row).setEnabled(runs_on(listed, era))
        if self.chosen is not None and not runs_on(self.chosen, era):
            with QSignalBlocker(self.product):
                choose(self.product, _UNSET if self._unset else products_for(era)[0].id)
        product = self.chosen
        paths, places = ((), ()) if product is None else (host_paths(product), mediator_places(product))
        if paths:
            form.fill(self.paths, ((path.value, name_of_choice(path)) for path in paths))
        if places:
            form.fill(self.mediator, ((place.value, MEDIATOR_PLACES[place]) for place in places))
        counts = ((str(count), str(count)) for count in plan_for(product).copy_counts)
        form.fill(self.copies, ((_UNSET, msg("by cluster size")), *counts), fallback=_UNSET)
        form.offer(self.volumes, applies=product is not None and product.uses_csv)
        form.offer(self.interval, applies=product is not None and product.replicates_vms)
        form.offer(self.paths, applies=bool(paths))
        form.offer(self.mediator, applies=bool(places))
        form.offer(self.copies, applies=bool(plan_for(product).copy_counts))

    def show_choice(self, era: Era, choice: StorageChoice | None) -> None:
        self.follow(era)
        choose(self.product, _UNSET if choice is None else choice.product.id)
        self.follow(era)
        if choice is not None:
            if choice.product.uses_csv:
                self.volumes.setMaximum(max(_MAX_VOLUMES, choice.volumes))
                self.volumes.setValue(choice.volumes)
            choose(self.interval, str(choice.interval_s))
            choose(self.paths, choice.paths.value)
            choose(self.mediator, choice.mediator.value)
            choose(self.copies, str(choice.copies) if plan_for(choice.product).copy_counts else _UNSET)

    def choice(self, primary: int, secondary: int) -> StorageChoice | None:
        """Return the entered storage for a cluster of this size."""
        product = self.chosen
        if product is None:
            return None
        choice = replace(usual_choice(product, primary, secondary), volumes=self.volumes.value())
        if product.replicates_vms:
            choice = replace(choice, interval_s=INTERVALS_S[self.interval.currentIndex()])
        if host_paths(product):
            choice = choice.keeping(HostPaths(self.paths.currentData()), MediatorPlace(self.mediator.currentData()))
        entered = (copies for copies in plan_for(product).copy_counts if str(copies) == self.copies.currentData())
        return replace(choice, copies=next(entered, choice.copies))
