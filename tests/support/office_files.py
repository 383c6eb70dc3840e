"""Check what Word and PowerPoint files share: the content types and the relationships of their parts."""

import io
import posixpath
import zipfile

from docx.oxml.ns import nsmap


def parts_of(data: bytes) -> dict[str, bytes]:
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def with_part(data: bytes, name: str, content: bytes) -> bytes:
    target = io.BytesIO()
    with zipfile.ZipFile(target, "w") as archive:
        for part_name, part in (parts_of(data) | {name: content}).items():
            archive.writestr(part_name, part)
    return target.getvalue()


def type_faults(parts, types) -> list[str]:
    known = {entry.get("Extension") or entry.get("PartName") for entry in types}
    # Only the XML of custom data and the list itself may have the general type of its extension.
    by_extension = {name for name in parts if name.rpartition(".")[2] in known and not name.endswith(".xml")}
    general = {name for name in parts if name.startswith(("customXml/", "["))}
    return [f"no content type: {name}" for name in parts.keys() - by_extension - general if f"/{name}" not in known]


def relationship_faults(name, trees, parts) -> list[str]:
    folder, file_name = posixpath.split(name)
    relationships = trees.get(f"{folder}/_rels/{file_name}.rels", ())
    faults = []
    for relationship in relationships:
        target = posixpath.normpath(posixpath.join(folder, relationship.get("Target")))
        if relationship.get("TargetMode") != "External" and target not in parts:
            faults.append(f"no part: {target}")
    keys = {relationship.get("Id") for relationship in relationships}
    for element in trees[name].iter():
        for attribute, key in element.items():
            if attribute.startswith(f"{{{nsmap['r']}}}") and key not in keys:
                faults.append(f"no relationship: {key} in {name}")
    return faults
