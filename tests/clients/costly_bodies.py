"""Builds the request bodies that cost a node the most memory, for `largest_bodies.py`. Not run by itself.

`from_schema` derives bodies from the OpenAPI document. `HAND_MADE` has those that no schema describes: files, and small bodies
that ask for a large result. Where a body stops just below one of Usher's limits, the limit's name is given.
"""

import io
import itertools
import json
import struct
import zipfile
import zlib
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from typing import Any

Schema = dict[str, Any]
# The id of a record in the demo, by the name of its kind, such as "showtime".
Ids = dict[str, str]

JSON = "application/json"
# Stands in a document where `Filling.fill` puts as much as fits.
GAP = "<gap>"
PLAN_PLACES_MAX = 100_000
IMPORTED_ROWS_MAX = 20_000


@dataclass(frozen=True)
class Body:
    shape: str
    content: bytes
    media_type: str = JSON
    query: str = ""
    # If the node accepts the body, this is added to the path and fetched, as a part of the same measurement.
    then_fetch: str = ""


def compact(value: Any) -> str:
    return json.dumps(value, separators=(",", ":"))


def repeated(start: str, part: str, end: str, size: int) -> bytes:
    """A text of at most `size` bytes, with `part` as often as it fits between `start` and `end`."""
    count = (size - len(start.encode()) - len(end.encode())) // len(part.encode())
    return (start + part * count + end).encode()


@dataclass(frozen=True)
class Filling:
    """A JSON value that can be made as large as is wanted."""

    shape: str
    build: Callable[[int], bytes]

    def fill(self, document: Any, size: int) -> bytes:
        """The document as JSON of at most `size` bytes, with this value in the place of `GAP`."""
        before, after = compact(document).encode().split(compact(GAP).encode())
        return before + self.build(size - len(before) - len(after)) + after


def list_of(element: Any) -> Filling:
    text = compact(element)
    return Filling(f"a list of {text[:40]}", lambda size: repeated("[", text + ",", text + "]", size))


def members(value: Any, size: int) -> bytes:
    """An object of at most `size` bytes whose members all have this value."""
    text = compact(value)
    count = (size - 2) // len(f'"000000":{text},')
    return ("{" + ",".join(f'"{number:06x}":{text}' for number in range(count)) + "}").encode()


def members_of(value: Any) -> Filling:
    return Filling(f"many members of {compact(value)[:40]}", lambda size: members(value, size))


def in_unknown_member(filling: Filling) -> Filling:
    return Filling(f"an unknown member with {filling.shape}", lambda size: filling.fill({"a": GAP}, size))


LONG_TEXT = Filling("a long text", lambda size: repeated('"', "x", '"', size))
LONG_KEY = Filling("a long key with many nulls", lambda size: members_of(None).fill({"k" * (size // 2): GAP}, size))
SMALL_OBJECTS = in_unknown_member(list_of({"": 0}))
LESSER_LISTS = [in_unknown_member(list_of(element)) for element in ({}, 0, "")]
UNTYPED_FILLINGS = [SMALL_OBJECTS, LONG_KEY, *LESSER_LISTS]
# A debug build takes seconds for each body above this size. Such bodies are not sent in the shapes that cost least: long texts,
# which are only copied, and `LESSER_LISTS`, which cost less than `SMALL_OBJECTS` in the same place.
SLOW_BODY_BYTES = 1 << 20


@dataclass(frozen=True)
class Gap:
    """A place in a body that can grow."""

    pointer: str
    # The smallest valid body, with `GAP` at the pointer.
    document: Any
    filling: Filling


class Schemas:
    """Makes values for the schemas of an OpenAPI document."""

    FORMATS = {"date": "2040-06-01", "date-time": "2040-06-01T18:30:00Z", "email": "a@example.invalid"}

    def __init__(self, openapi: Schema, ids: Ids) -> None:
        self.named: dict[str, Schema] = openapi["components"]["schemas"]
        self.ids = ids

    def resolve(self, schema: Schema) -> Schema:
        """Follows references, joins the parts of `allOf`, and chooses the first alternative that is not null."""
        if "$ref" in schema:
            return self.resolve(self.named[schema["$ref"].rsplit("/", 1)[1]])
        if "allOf" in schema:
            parts = [self.resolve(part) for part in schema["allOf"]]
            properties = {name: member for part in parts for name, member in part.get("properties", {}).items()}
            required = [name for part in parts for name in part.get("required", [])]
            return {"type": "object", "properties": properties, "required": required}
        alternatives = schema.get("oneOf") or schema.get("anyOf")
        if alternatives and "properties" not in schema:
            return self.resolve(next(one for one in alternatives if one.get("type") != "null"))
        if isinstance(schema.get("type"), list):
            return {**schema, "type": next(name for name in schema["type"] if name != "null")}
        return schema

    def id_for(self, name: str) -> str | None:
        # Only a change to showtimes needs a real id in a member that is called `id`.
        return self.ids.get("showtime" if name == "id" else name.removesuffix("s"))

    def smallest(self, schema: Schema, name: str) -> Any:
        """The shortest value that can be parsed, for a member of this name."""
        schema = self.resolve(schema)
        if "enum" in schema:
            return schema["enum"][0]
        match schema.get("type"):
            case "object":
                properties = schema.get("properties", {})
                return {name: self.smallest(properties.get(name, {}), name) for name in schema.get("required", [])}
            case "array":
                return []
            case "string" if name == "currency":
                return self.ids["currency"]
            case "string":
                return self.FORMATS.get(schema.get("format", "")) or self.id_for(name) or ""
            case "boolean":
                return False
            case _:
                return schema.get("minimum", 0)

    def gaps(self, schema: Schema, name: str = "", pointer: str = "") -> Iterator[Gap]:
        """Every list, free-form object and text in a schema."""
        schema = self.resolve(schema)
        if schema.get("type") == "array":
            items = schema.get("items", {})
            yield Gap(pointer, GAP, list_of(self.smallest(items, name)))
            for gap in self.gaps(items, name, f"{pointer}/0"):
                yield replace(gap, document=[gap.document])
        elif "properties" in schema:
            smallest = self.smallest(schema, name)
            for member, member_schema in schema["properties"].items():
                for gap in self.gaps(member_schema, member, f"{pointer}/{member}"):
                    yield replace(gap, document={**smallest, member: gap.document})
        elif schema.get("type") in ("object", None):
            values = schema.get("additionalProperties")
            is_typed = isinstance(values, dict) and "type" in self.resolve(values)
            for filling in [members_of(self.smallest(values, ""))] if is_typed else UNTYPED_FILLINGS:
                yield Gap(pointer, GAP, filling)
        elif schema["type"] == "string" and not {"enum", "format", "pattern"} & schema.keys() and not self.id_for(name):
            yield Gap(pointer, GAP, LONG_TEXT)


def from_schema(schemas: Schemas, schema: Schema, is_patch: bool, size: int) -> Iterator[Body]:
    # A merge patch is parsed without a type first. In other bodies, one shape shows whether unknown members are kept.
    unknown = [Gap("", GAP, filling) for filling in (UNTYPED_FILLINGS if is_patch else [SMALL_OBJECTS])]
    for gap in [*unknown, *schemas.gaps(schema)]:
        if size > SLOW_BODY_BYTES and gap.filling in (LONG_TEXT, *LESSER_LISTS):
            continue
        yield Body(f"{gap.pointer or '/'}: {gap.filling.shape}", gap.filling.fill(gap.document, size))


def forms(size: int) -> Iterator[Body]:
    media_type = "application/x-www-form-urlencoded"
    yield Body("many fields", repeated("", "a=&", "", size), media_type)
    yield Body("many scopes", repeated("scope=", "a+", "", size), media_type)


def json_body(shape: str, document: Any, query: str = "") -> Body:
    return Body(shape, compact(document).encode(), query=query)


def plans(_ids: Ids, size: int) -> Iterator[Body]:
    def plan(seats: list[Any]) -> Any:
        return {"categories": [{"name": "A"}], "zones": [{"name": "A", "rows": [{"row_number": "1", "seats": seats}]}]}

    def csv(shape: str, content: bytes) -> Body:
        return Body(f"CSV with {shape}", content, "text/csv", preview)

    preview = "?preview=true"
    # Just below OBJECTS_MAX and VALUES_MAX of the plan's parser.
    objects = [{"": 0}] * 499_000
    texts = ["a"] * 1_990_000
    yield json_body("an unknown member with many objects", {"zones": [], "a": objects, "b": texts[:1_490_000]}, preview)
    yield json_body("the same, inside another object", {"plan": {"zones": [], "a": objects}}, preview)
    yield json_body("many zones", {"zones": objects}, preview)
    yield json_body("a seat with many attributes", plan([{"seat_number": 1, "category": "A", "attributes": texts}]), preview)
    seats = [{"seat_number": number, "category": "A", "a": [{"": 0}] * 3} for number in range(PLAN_PLACES_MAX)]
    yield json_body("the most seats in one row, with unknown members", plan(seats), preview)

    header = "section,row,seat,category,attributes\n"
    lines = [f"A,{number // 500},{number % 500},a b,\n" for number in range(1, PLAN_PLACES_MAX)]
    yield csv("the most seats", (header + "".join(lines)).encode())
    yield csv("a seat with many attributes", repeated(header + "A,1,1,A,", "a ", "\n", size))
    yield csv("many columns", repeated("", ",", "\n", size))
    yield csv("empty lines", repeated(header, "\n", "", size))
    # Names that differ only in spaces are one name, and every seat gets the first spelling.
    yield csv("a category whose first spelling is long", f"{header}A,0,0,a{' ' * 100_000}b,\n{''.join(lines)}".encode())


def generated_plans(_ids: Ids, size: int) -> Iterator[Body]:
    def hall(**changes: Any) -> Any:
        return {"name": "A", "sections": [{"name": "A", "rows": 200, "seats": 500, "categories": [{"category": "A"}], **changes}]}

    preview = "?preview=true"
    yield json_body("the most seats", hall(), preview)
    long_category = LONG_TEXT.fill(hall(categories=[{"category": GAP}]), size)
    yield Body("the most seats, in a category with a long name", long_category, query=preview)
    special = [{"row": "A", "seats": ["1"] * (size // 8), "attributes": GAP}]
    yield Body("many attributes for many seats", list_of("aisle").fill(hall(rows=1, special=special), size), query=preview)


def compressed_zeros(count: int) -> bytes:
    compressor = zlib.compressobj(strategy=zlib.Z_RLE)
    block = bytes(1 << 20)
    parts = [compressor.compress(block[: count - done]) for done in range(0, count, len(block))]
    return b"".join(parts) + compressor.flush()


def png(width: int, height: int, bits: int, profile_bytes: int = 0) -> bytes:
    """A transparent picture with this many bits for each of its four channels."""

    def chunk(kind: bytes, content: bytes) -> bytes:
        return struct.pack(">I", len(content)) + kind + content + struct.pack(">I", zlib.crc32(kind + content))

    header = chunk(b"IHDR", struct.pack(">IIBBBBB", width, height, bits, 6, 0, 0, 0))
    profile = chunk(b"iCCP", b"a\0\0" + compressed_zeros(profile_bytes)) if profile_bytes else b""
    pixels = chunk(b"IDAT", compressed_zeros(height * (1 + width * bits // 2)))
    return b"\x89PNG\r\n\x1a\n" + header + profile + pixels + chunk(b"IEND", b"")


def progressive_jpeg(width: int, height: int) -> bytes:
    """A grey picture whose pixels are cut off. A decoder keeps all coefficients of a progressive JPEG in memory."""

    def segment(marker: int, content: bytes) -> bytes:
        return struct.pack(">BBH", 0xFF, marker, len(content) + 2) + content

    quantization = segment(0xDB, b"\0" + b"\1" * 64)
    frame = segment(0xC2, struct.pack(">BHHB", 8, height, width, 3) + b"\1\x11\0\2\x11\0\3\x11\0")
    huffman_table = segment(0xC4, b"\0\1" + bytes(16))
    scan = segment(0xDA, b"\3\1\0\2\0\3\0\0\0\0")
    return b"\xff\xd8" + quantization + frame + huffman_table + scan + bytes(1 << 18) + b"\xff\xd9"


def lossless_webp(width: int, height: int) -> bytes:
    """A picture of one colour. Each of its five prefix codes has one symbol, so the pixels take no bits."""
    prefix_codes = 0x11111 << 3
    content = b"\x2f" + struct.pack("<II", (width - 1) | (height - 1) << 14 | 1 << 28, prefix_codes) + b"\0"
    return b"RIFF" + struct.pack("<I", len(content) + 12) + b"WEBPVP8L" + struct.pack("<I", len(content)) + content


def pictures(_ids: Ids, _size: int) -> Iterator[Body]:
    # The most pixels (PIXELS_MAX), in the tallest shapes that a poster and a logo may have.
    yield Body("a PNG of 3,162 × 12,648 with 16 bits", png(3_162, 12_648, 16), "image/png")
    yield Body("a WebP logo of 2,441 × 16,384", lossless_webp(2_441, 16_384), "image/webp", "?transparent=true")
    yield Body("a progressive JPEG of 12,648 × 3,162", progressive_jpeg(12_648, 3_162), "image/jpeg")
    yield Body("a PNG of 40,000,000 × 1", png(40_000_000, 1, 8), "image/png")
    yield Body("a PNG with a colour profile of 250 MB", png(64, 64, 8, profile_bytes=250_000_000), "image/png")
    yield Body("a JPEG of 65,535 × 65,535", progressive_jpeg(65_535, 65_535), "image/jpeg")
    yield Body("a WebP of 16,383 × 16,383", lossless_webp(16_383, 16_383), "image/webp")


def zipped(files: list[bytes]) -> bytes:
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        for number, content in enumerate(files):
            archive.writestr(f"{number:x}", content)
    return buffer.getvalue()


def statements(ids: Ids, size: int) -> Iterator[Body]:
    def file(shape: str, content: bytes, query: str = "") -> Body:
        return Body(shape, content, "application/octet-stream", query)

    amount = f'<Amt Ccy="{ids["currency"]}">{{}}</Amt>'.format
    camt_start = "<Document><BkToCstmrDbtCdtNtfctn><Ntfctn><Ntry>"
    camt_end = "</Ntry></Ntfctn></BkToCstmrDbtCdtNtfctn></Document>"

    def batch(shared_element: str) -> bytes:
        count = 49_000
        entry = f"{amount(count)}<CdtDbtInd>CRDT</CdtDbtInd><BookgDt><Dt>2026-11-16</Dt></BookgDt>"
        shared = f"<{shared_element}>{'x' * 60_000}</{shared_element}>"
        return f"{camt_start}{entry}{shared}{f'<TxDtls>{amount(1)}</TxDtls>' * count}{camt_end}".encode()

    csv_header = "Date;Name;Reference;Amount\n"
    mt940_start = f":20:1\n:25:2\n:60F:C261116{ids['currency']}0,\n:61:2611161116C1,NTRFNONREF\n:86:"
    # UNPACKED_BYTES_MAX of a ZIP file.
    unpacked_size = 4 * size
    yield file("CSV with short lines", repeated(csv_header, "2026-11-16;a;b;1\n", "", size))
    yield file("CSV with many columns", repeated(csv_header, ";" * 60_000 + "\n", "", size))
    yield file("MT940 with a text of many lines", repeated(mt940_start, "a\n", "", size))
    yield file("CAMT with many elements", f"{camt_start}{'<a>b</a>' * 499_000}{camt_end}".encode())
    for element in ("AcctSvcrRef", "AddtlNtryInf"):
        yield file(f"CAMT with a batch that shares a long {element}", batch(element))
    yield file("a ZIP file with such a batch", zipped([batch("AcctSvcrRef")]))
    yield file("a ZIP file with MT940 of many lines", zipped([repeated(mt940_start, "a\n", "", unpacked_size)]))
    euro_signs = csv_header.encode().ljust(unpacked_size, b"\x80")
    yield file("a ZIP file whose text triples in UTF-8", zipped([euro_signs]), "?charset=windows-1252")
    yield file("a ZIP file with many files", zipped([b""] * (size // 90)))


def imported_statements(ids: Ids, size: int) -> Iterator[Body]:
    """An import reads a file as the preview does, so the slow ZIP files are not sent again."""
    return itertools.takewhile(lambda body: "ZIP" not in body.shape, statements(ids, size))


def templates(_ids: Ids, size: int) -> Iterator[Body]:
    expressions = {
        "a value many times": ("", "{{link}}", ""),
        "a block many times": ("", "{{shows}}", ""),
        "a block joined to itself": ("{{shows", "~shows", "}}"),
        "many negations": ("{{", "not ", "name}}"),
        "many comparisons": ("{{1", "<1", "}}"),
        "many calls": ("{{name", "()", "}}"),
        "many open brackets": ("{{", "(", "}}"),
        "many alternatives": ("{%if name%}", "{%elif name%}", "{%endif%}"),
    }
    # The longest text and the longest HTML that can be saved, and the longest that can be sent.
    for part, length in (("text", 20_000), ("html", 100_000), ("html", size - 100)):
        for shape, (start, middle, end) in expressions.items():
            template = {"subject": "a", "text": "a", part: repeated(start, middle, end, length).decode()}
            yield Body(f"{length:,} bytes of {part} with {shape}", compact(template).encode(), then_fetch="/page")


def descriptions(_ids: Ids, _size: int) -> Iterator[Body]:
    for markup in ("[", "> ", "*a ", "- ", "[a]("):
        yield json_body(f"{markup!r} many times", {"text": repeated("", markup, "", 20_000).decode()})


def price_tier(ids: Ids, categories: Any) -> Any:
    return {"id": "a", "name": "A", "price": {"amount": 100, "currency": ids["currency"]}, "categories": categories}


def series(ids: Ids, size: int) -> Iterator[Body]:
    def document(last_day: str, categories: Any) -> Any:
        rule = {"from": "2040-01-01", "until": last_day, "times": [f"{hour:02}:00" for hour in range(4, 24)]}
        showtime = {"plan": ids["plan"], "price_tiers": [price_tier(ids, categories)]}
        return {"showtime": showtime, "rule": rule, "allow_duplicates": True}

    yield json_body("500 showtimes", document("2040-01-25", [ids["category"]]))
    yield Body("500 showtimes with many categories", list_of("a").fill(document("2040-01-25", GAP), size))
    yield json_body("20 showtimes a day for three years", document("2042-12-30", [ids["category"]]))


def showtime_changes(ids: Ids, size: int) -> Iterator[Body]:
    # CHANGED_SHOWTIMES_MAX.
    count = 1_000
    patches = {'a list of {"":0}': ({"a": GAP}, {"": 0}), "many categories": ({"price_tiers": [price_tier(ids, GAP)]}, "a")}
    for shape, (patch, element) in patches.items():
        edit = list_of(element).fill({"id": ids["showtime"], "patch": patch}, size // count - 2)
        yield Body(f"{count:,} patches with {shape}", b'{"showtimes":[' + b",".join([edit] * count) + b"]}")


def bulk_codes(ids: Ids, _size: int) -> Iterator[Body]:
    tiers = [f"{number:032}" for number in range(100)]
    voucher = {"discount": {"basis_points": 100}, "showtimes": [ids["showtime"]] * 100, "tiers": tiers}
    yield json_body("the most codes, with the longest lists", {"count": 1_000, "voucher": voucher})


def guest_lists(_ids: Ids, size: int) -> Iterator[Body]:
    yield json_body("many lines", {"reason": "a", "preview": True, "text": "a\n" * (size // 3 - 20)})


def customer_imports(_ids: Ids, _size: int) -> Iterator[Body]:
    rows = [{"details": {"name": "A B", "emails": [f"{number}@example.invalid"]}} for number in range(IMPORTED_ROWS_MAX)]
    yield json_body("the most customers, all of one name", {"customers": rows, "preview": True, "households": True})


# By path. Each function takes the demo's ids and the route's size limit.
HAND_MADE: dict[str, Callable[[Ids, int], Iterator[Body]]] = {
    "/api/v1/bank-statement-previews": statements,
    "/api/v1/bank-statements": imported_statements,
    "/api/v1/customer-imports": customer_imports,
    "/api/v1/description-previews": descriptions,
    "/api/v1/events/{event}/showtimes/series": series,
    "/api/v1/images": pictures,
    "/api/v1/organizations/{organization}/templates/{occasion}/{language}": templates,
    "/api/v1/showtime-changes/preview": showtime_changes,
    "/api/v1/showtimes/{showtime}/guest-list": guest_lists,
    "/api/v1/venues/{venue}/plans": plans,
    "/api/v1/venues/{venue}/plans/generate": generated_plans,
    "/api/v1/vouchers/bulk": bulk_codes,
}
