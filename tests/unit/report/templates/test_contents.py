"""A template carries the company's material to the next project, and nothing of the client."""

import base64
import io
import json
import zipfile
from itertools import count
from typing import Annotated, get_args, get_origin

import docx
import pypdfium2
import pytest
from docx.opc.packuri import PackURI
from docx.opc.part import Part

from designer.assets.translations import translator
from designer.base.errors import DesignerError
from designer.base.frozen import Frozen
from designer.base.ids import IdText
from designer.costs.price_rows import price_rows
from designer.editing.commands.templates import LoadTemplate
from designer.model.design import Design
from designer.model.prices import Price, PriceList, Rate, TypedPrice
from designer.model.project import Project
from designer.model.project_data.authoring import ChapterText, Outline, StoredImage, Template
from designer.model.project_data.company_template import CompanyTemplate
from designer.model.project_data.register import DocumentDetails, Translation
from designer.model.requirements import Tier
from designer.persistence.files import load
from designer.persistence.template_file import load_company_template, save_template
from designer.report.office.word.markup import elements
from designer.report.outline import printed_chapters
from designer.report.profile import Profile
from designer.report.templates.client_names import ClientNames
from designer.report.templates.contents import template_conflicts, template_entries, template_of
from tests.support.builders import full_project, two_plus_one
from tests.support.commands import in_process
from tests.support.price_lists import list_of, server, with_list
from tests.support.today import grown_cluster
from tests.support.written_files import image_file

_MARK = "zqxjw"
_NUMBERS = count()
_PRICE = Price(once=700.0)
_WITHOUT_TEXT = {int: 1, float: 1.0, bool: False, Rate: Rate.SERVER}
_ID_RULES = set(map(repr, Design.model_fields["id"].metadata))


def _word():
    return _MARK + "".join("bcdfglmnpr"[int(digit)] for digit in f"{next(_NUMBERS):05}")


def _planted(kind, value, seen):
    """Put a word into every text but the ids, and a member into whatever is empty. Nothing is validated."""
    if kind == IdText:
        return value
    if kind is str:
        return _word()
    if isinstance(kind, type) and issubclass(kind, Frozen):
        seen.add(kind)
        fields = {}
        for name, field in kind.model_fields.items():
            old = getattr(value, name, _WITHOUT_TEXT.get(field.annotation) if field.is_required() else field.default)
            is_id = field.annotation is str and set(map(repr, field.metadata)) >= _ID_RULES
            fields[name] = (old or "planted") if is_id else _planted(field.annotation, old, seen)
        return kind.model_construct(**fields)
    if get_origin(kind) is tuple:
        members = (_planted(get_args(kind)[0], member, seen) for member in value or (None,))
        return tuple(member for member in members if member is not None)
    if get_origin(kind) is Annotated or type(None) in get_args(kind):
        return _planted(get_args(kind)[0], value, seen)
    return value


def _image(name, colour="red"):
    return StoredImage.of(name, image_file(size=(8, 8), colour=colour))


def _word_file(header):
    file = docx.Document()
    file.styles.add_style("House style", 1)
    file.add_paragraph(_word())
    file.sections[0].header.paragraphs[0].text = _word()
    last = file.add_section().header
    last.is_linked_to_previous = False
    for letter in header:
        last.paragraphs[0].add_run(letter)
    file.core_properties.category = file.core_properties.title = _word()
    file.settings.element.extend(elements(f'<w:docVars><w:docVar w:name="a" w:val="{_word()}"/></w:docVars>'))
    for owner, kind in ((file.part, "customXml"), (file.part.package, "custom-properties")):
        part = Part(PackURI(f"/{kind}.xml"), "application/xml", f"<a>{_word()}</a>".encode(), file.part.package)
        owner.relate_to(part, f"http://schemas.openxmlformats.org/officeDocument/2006/relationships/{kind}")
    file.save(target := io.BytesIO())
    return base64.b64encode(target.getvalue()).decode()


def _text(data):
    if data.startswith(b"%PDF"):
        with pypdfium2.PdfDocument(data) as pdf:
            return str(pdf.get_metadata_dict()) + "".join(page.get_textpage().get_text_bounded() for page in pdf)
    if not data.startswith(b"PK"):
        return data.decode(errors="ignore")
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        raw = "".join(_text(archive.read(name)) for name in archive.namelist())
    return raw + raw.replace("</w:t></w:r><w:r><w:t>", "")


def _offered(project):
    return template_of(project, {entry.key for entry in template_entries(project) if entry.doubt is None})


@pytest.fixture(scope="module")
def saved(tmp_path_factory):
    """The template of a project with a word in every field. The texts that it can hold name the client, except one."""
    project = _planted(Project, full_project(), seen := set())
    models = {name for name, schema in Project.model_json_schema()["$defs"].items() if "properties" in schema}
    assert models <= {kind.__name__ for kind in seen}
    # Deriving two clusters would validate the planted addresses; the snapshots keep their planted replica settings.
    design, details = project.designs[0], project.document
    design = design.model_copy(update={"cluster": design.cluster.model_copy(update={"replica": None})})
    project = project.model_copy(update={"designs": (design,), "recommended": None})
    names = (details.customer, design.sites[0].name, design.nodes[0].name, design.vms[0].name)
    names += (project.kept_baselines[0].designs[0].vms[0].name, project.estate.hosts[0].name)
    standard = ChapterText(chapter="own-9", title="Support", markdown="We answer in an hour. ![Desk](our-desk.png)")
    own = {
        "template": Template(company="Acme", footer=f"For {names[0]}", word_styles=_word_file(names[0])),
        "chapters": (
            standard,
            ChapterText(chapter="own-8", title="Terms"),
            *(ChapterText(chapter=f"own-{at}", markdown=f"{name} ![](desk.png)") for at, name in enumerate(names)),
        ),
        "outlines": (Outline(profile="hld", order=("own-0", "own-9", "summary")),),
        "images": (*details.images, _image("our-desk.png"), _image("desk.png")),
        "translations": (
            *details.translations,
            Translation(text="Support", language="cs", said="Podpora"),
            Translation(text="Terms", language="cs", said=f"Podmínky pro {names[0]}"),
        ),
    }
    kinds = ("mediator", f"switch/48//{names[0]}", f"box/b/{_word()}", f"unknown/{_word()}")
    items = (
        *project.prices.items,
        *(TypedPrice(kind=kind, price=_PRICE) for kind in kinds),
    )
    product_list = list_of(server(32, 512, 9000, name=f"{_word()} for {names[0]}"))
    prices = project.prices.model_copy(update={"items": items, "currency": "EUR", "product_list": product_list})
    project = project.model_copy(update={"document": details.model_copy(update=own), "prices": prices})
    save_template(_offered(project), path := tmp_path_factory.mktemp("template") / "acme.json")
    return path


@pytest.mark.every_case
def test_a_template_holds_the_companys_material_and_no_word_of_the_client(saved):
    template = load_company_template(saved)

    assert _MARK not in (saved.read_text("utf-8").replace(template.word_styles, "") + _text(template.word_file)).lower()
    assert [text.title for text in template.chapters] == ["Support"]
    assert [image.name for image in template.images] == ["our-desk.png"]
    assert [entry.said for entry in template.translations] == ["Podpora"]
    assert template.outlines[0].order == ("own-9", "summary")
    assert template.prices == (TypedPrice(kind="mediator", price=_PRICE),)


@pytest.mark.slow
def test_no_output_of_the_next_project_has_a_word_of_the_client(saved, tmp_path):
    for command in (
        ("new", "next", "--nodes", "1+1", "--template", saved),
        *(
            ("report", "next", "-o", f"{it}.{kind}", "--profile", it.value)
            for it in Profile
            for kind in ("pdf", "docx")
        ),
        ("report", "next", "-o", "tables.xlsx"),
        *(("runbook", "next", "-o", f"runbook.{kind}") for kind in ("md", "ps1")),
        *(("draw", "next", "-o", f"diagram.{kind}") for kind in ("svg", "drawio")),
        ("animate", "next", "--fail", "node:p1", "-o", "film.html"),
    ):
        done = in_process(*command, cwd=tmp_path)
        assert done.returncode == 0, done.stderr

    texts = {file.name: _text(file.read_bytes()) for file in tmp_path.iterdir() if file.is_file()}

    assert not [name for name, text in texts.items() if _MARK in text.lower()]
    assert "We answer in an hour" in texts["hld.pdf"]
    assert all("House style" in texts[name] for name in ("hld.docx", "lld.docx", "as-built.docx"))


@pytest.mark.every_case
def test_an_import_starts_from_a_template(saved, tmp_path):
    (tmp_path / "vms.csv").write_text("Name,vCPU,Memory GB,Disk GB\nerp,2,8,100\n", "utf-8")

    in_process("import", "vms.csv", "-o", "p.geocluster", "--nodes", "1+1", "--template", saved, cwd=tmp_path)

    assert load(tmp_path / "p.geocluster").prices.price_of("mediator") == _PRICE


@pytest.mark.every_case
def test_a_header_without_the_client_is_kept_and_the_rest_of_the_word_file_is_not():
    project = Project(document=DocumentDetails(template=Template(word_styles=_word_file("Acme"))))

    text = _text(_offered(project).word_file)

    assert "Acme" in text
    assert _MARK not in text


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("At **KOVARNA**'s request", "Names the customer Kovárna Plzeň Group"),
        ("Školení bude v Plzni.", "Names the customer Kovárna Plzeň Group"),
        ("Sál v Praze", "Names the site DC Praha"),
        (r"Restart erp\_db first.", "Names the VM ERP_DB"),
        ("The MILKERP databases stay on the fastest volumes.", "Names the VM HD-MILKERP01"),
        ("Zálohu Milkerpu testujeme.", "Names the VM HD-MILKERP01"),
        ("Each file has a backup.", None),
        ("For the Brewhouse tier, that means batch records.", "Names the tier Brewhouse"),
        ("Replication carries Standard data.", "Names the tier Standard"),
        ("Standard practice applies. Standard parts are used.", None),
        ("Our group tests the secondary site and each DC in practice, to a high standard.", None),
    ],
)
def test_names_are_found_as_people_write_them(text, reason):
    design = two_plus_one()
    names = ("ERP_DB", "HD-MILKERP01", "FILE-BACKUP01")
    requirements = design.cluster.requirements.evolve(tiers=(Tier(name="Brewhouse"), Tier(name="Standard")))
    design = design.evolve(
        cluster=design.cluster.evolve(requirements=requirements),
        sites=(design.sites[0].evolve(name="DC Praha"), *design.sites[1:]),
        vms=tuple(vm.evolve(name=name) for vm, name in zip(design.vms, names, strict=False)) + design.vms[3:],
    )
    project = Project(designs=(design,), document=DocumentDetails(customer="Kovárna Plzeň Group"))

    found = ClientNames(project).found_in(text)

    assert (found and translator("en").render(found)) == reason


@pytest.mark.parametrize(
    ("text", "starts_unticked"),
    [
        ("The platform is sized for 60 % growth.", True),
        ("Installation is offered for kr. 85.000.", True),
        ("We follow ISO 27001.", True),
        ("Prices are in EUR.", False),
    ],
)
def test_a_text_with_a_digit_starts_unticked(text, starts_unticked):
    scope = ChapterText(chapter="scope", markdown=text)

    (entry,) = template_entries(Project(document=DocumentDetails(chapters=(scope,))))

    assert (entry.doubt is not None) == starts_unticked


def test_what_one_client_gets_for_free_starts_unticked():
    (entry,) = template_entries(Project(prices=PriceList().with_price("mediator", Price(once=0, yearly=0))))
    assert str(entry.doubt) == "Free for this client"


def test_a_price_that_is_typed_over_the_price_lists_starts_unticked():
    project = with_list(Project(designs=(grown_cluster(),)), server(32, 512, 41_000))
    (listed,) = {row.kind for row in price_rows(project) if row.listing.rows}
    prices = project.prices.with_price(listed, Price(once=39_000.0)).with_price("mediator", _PRICE)

    assert [item.kind for item in _offered(project.evolve(prices=prices)).prices] == ["mediator"]


def test_example_prices_are_left_out_or_stay_examples():
    project = Project(prices=PriceList(is_example=True).with_price("mediator", _PRICE))

    assert not _offered(project).prices
    assert LoadTemplate(template_of(project, {"price:mediator"})).apply(Project()).prices.is_example


@pytest.mark.parametrize(("kind", "is_offered"), [("array/SAN/2/", False), ("array/SAN/2/4096", True)])
def test_the_price_of_an_array_goes_into_a_template_only_with_its_capacity(kind, is_offered):
    template = _offered(Project(prices=PriceList().with_price(kind, _PRICE)))

    assert template.prices == ((TypedPrice(kind=kind, price=_PRICE),) if is_offered else ())


def test_rates_go_into_a_template_and_replace_the_projects_own_only_if_ticked(tmp_path):
    company = Project(prices=PriceList(currency="EUR").with_rate(Rate.SERVER, 7000).with_rate(Rate.ARRAY, 30_000))
    save_template(_offered(company), tmp_path / "company.json")
    template = load_company_template(tmp_path / "company.json")
    project = Project(prices=PriceList(currency="CZK").with_rate(Rate.SERVER, 5000))

    def rates(*replaced):
        loaded = LoadTemplate(template, frozenset(replaced)).apply(project)
        return {edited.rate: edited.amount for edited in loaded.prices.rates}

    assert [entry.key for entry in template_conflicts(project, template)] == ["rate:server"]
    assert rates() == {Rate.SERVER: 5000, Rate.ARRAY: 30_000}
    assert rates("rate:server") == {Rate.SERVER: 7000, Rate.ARRAY: 30_000}


def test_a_template_of_an_earlier_release_keeps_a_marked_price(tmp_path):
    marked = {"kind": "switch/48/", "price": {"once": 9}, "carried_from": "switch/24/"}
    (tmp_path / "old.json").write_text(json.dumps({"format": "geocluster/template", "prices": [marked]}), "utf-8")

    prices = LoadTemplate(load_company_template(tmp_path / "old.json")).apply(Project()).prices

    assert prices.price_of("switch/48/").once == 9


_HOUSE = CompanyTemplate(
    footer="Ours",
    chapters=(
        ChapterText(chapter="own-1", title="Support", markdown="![](a.png)"),
        ChapterText(chapter="summary", markdown="Standard"),
    ),
    outlines=(Outline(profile="lld", omitted=("own-1",)),),
    images=(_image("a.png"),),
    prices=(TypedPrice(kind="fabric", price=_PRICE), TypedPrice(kind="mediator", price=_PRICE)),
    currency="EUR",
)
_WRITTEN = Project(
    document=DocumentDetails(
        template=Template(footer="Mine"),
        chapters=(
            ChapterText(chapter="own-1", title="Plan", markdown="![](a.png)"),
            ChapterText(chapter="summary", markdown="Written"),
        ),
        images=(_image("a.png", "blue"),),
    ),
    prices=PriceList().with_price("mediator", Price(once=1.0)),
)


def test_loading_adds_what_is_missing_once():
    project = LoadTemplate(_HOUSE).apply(_WRITTEN)

    details = project.document
    assert [text.markdown for text in details.chapters] == ["![](a.png)", "Written", "![](2-a.png)"]
    assert details.images == (_image("a.png", "blue"), _image("2-a.png"))
    assert {"own-1", "own-2"} & set(printed_chapters(details, Profile.LLD)) == {"own-1"}
    assert (details.template.footer, [item.price.once for item in project.prices.items]) == ("Mine", [700, 1])
    assert LoadTemplate(_HOUSE).apply(project) == project


def test_loading_replaces_what_is_ticked():
    keys = frozenset(entry.key for entry in template_conflicts(_WRITTEN, _HOUSE))

    project = LoadTemplate(_HOUSE, keys).apply(_WRITTEN)

    assert keys == {"footer", "text:summary", "price:mediator"}
    assert (project.document.text_of("summary").markdown, project.prices.price_of("mediator")) == ("Standard", _PRICE)


def test_prices_in_another_currency_are_left_out():
    project = Project(prices=PriceList(currency="CZK"))

    assert LoadTemplate(_HOUSE).apply(project).prices == project.prices


def test_a_template_of_an_earlier_release_loads(tmp_path):
    (tmp_path / "old.json").write_text(
        '{"format": "geocluster/template", "company": "Acme", "paper": "letter"}', "utf-8"
    )

    assert (
        LoadTemplate(load_company_template(tmp_path / "old.json")).apply(Project()).document.template.company == "Acme"
    )


@pytest.mark.parametrize(
    "bad", [{"word_styles": "UEsDx"}, {"currency": "x" * 99}, {"chapters": [{"chapter": "a"}] * 2}]
)
def test_a_damaged_template_is_refused_by_name(bad, tmp_path):
    (tmp_path / "bad.json").write_text(json.dumps({"format": "geocluster/template"} | bad), "utf-8")

    with pytest.raises(DesignerError, match=r"bad\.json"):
        load_company_template(tmp_path / "bad.json")
