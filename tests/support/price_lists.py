"""Rows of a firm's price list, and projects that have one."""

from designer.editing.commands.prices import SetPriceList
from designer.editing.revision.revise import revise
from designer.model.prices import ListedProduct, OtherProduct, Price, ProductList
from designer.model.product_size import ProductKind, ProductSize


def product(kind, once=None, yearly=None, *, name="", number="", currency="", **sizes):
    price = Price(once=None if once is None else float(once), yearly=None if yearly is None else float(yearly))
    size = ProductSize(kind=kind, **sizes)
    return ListedProduct(size=size, name=name, part_number=number, price=price, currency=currency)


def server(cores, memory_gib, once=None, yearly=None, *, sockets=2, **texts):
    texts = {"name": f"Model {cores}/{memory_gib}", "number": f"SRV-{cores}-{memory_gib}"} | texts
    return product(
        ProductKind.SERVER, once, yearly, sockets=sockets, cores=cores, memory_mib=memory_gib * 1024, **texts
    )


def drive(capacity_gib, once=None, yearly=None, **texts):
    texts = {"name": f"NVMe {capacity_gib}", "number": f"NV-{capacity_gib}"} | texts
    return product(ProductKind.DRIVE, once, yearly, capacity_gib=capacity_gib, **texts)


def array(capacity_gib, once=None, yearly=None, *, kind=ProductKind.ARRAY, **texts):
    texts = {"name": f"Array {capacity_gib}", "number": f"AR-{capacity_gib}"} | texts
    return product(kind, once, yearly, capacity_gib=capacity_gib, **texts)


def service(once=None, yearly=None, *, name="Consultant day", number="SVC-DAY", currency=""):
    price = Price(once=None if once is None else float(once), yearly=None if yearly is None else float(yearly))
    return OtherProduct(name=name, part_number=number, price=price, currency=currency)


def list_of(*products, **fields):
    return ProductList(name="list.csv", products=products, **fields)


def with_list(project, *products, follows=True, **fields):
    """Load the list as the window does."""
    return revise(project, SetPriceList(list_of(*products, **fields)), follows=follows).project


SMALL_LIST = list_of(
    server(24, 384, 14_000, 1400),
    server(32, 768, 18_000, 1800),
    server(64, 1536, 41_000, 4100),
    drive(3576, 1500),
    drive(7153, 2600),
    array(20_480, 38_000, 3800),
    array(40_960, 55_000, 5500),
)
