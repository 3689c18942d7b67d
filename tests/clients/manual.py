#!/usr/bin/env python3
"""The manual's lists of limits, settings, metrics and commands agree with their sources. USHER_BLESS=1 writes them.
Usage: manual.py USHER"""

import math
import os
import re
import subprocess
import sys
import tempfile
import textwrap
from collections.abc import Iterator
from pathlib import Path

from demo import USHER, Demo, raw

ROOT = Path(__file__).parents[2]
BLESS = "USHER_BLESS=1 cargo xtask test clients manual"
# These constants only divide work into steps, so nobody can run into them.
INTERNAL = re.compile(r"_PER_(TICK|PROPOSAL)_|SCANNED|SEARCHE[DS]|EVICTED|SEGMENT_|RECALLED|SEALED|\bDAY_MS|\bTIME_MAX|`Tick`| one tick ")
# The sections of the limits, each with words in the names of its constants. The first that fits takes a constant.
TOPICS = {
    "Signing in and API clients": "SESSION|USERS|ROLES|STAFF|^LINK_MS|LINKS_PER|INVITATION|TOTP|RECOVERY|PASS(KEY|WORD)|SIGNING"
    "|(?<!PUSH_)TOKEN|CLIENT|GRANTS|AUTHORIZATION|NONCE|REFRESH|KEY_USAGE|AUDIT",
    "Webhooks and the change feed": "WEBHOOK|CHANGE_EVENT|DELIVER|^ATTEMPTS|RESENT|IDEMPOTENCY|SITES|ORIGIN",
    "Backups, certificates and time": "BACKUP|CERTIFICATE|RESTORED|LEAP|DATE_MISMATCH|DEADLINES|SET_ASIDE_SENT",
    "Imports": "IMPORT|COLUMN",
    "Messages": "MESSAGE|MAIL_|ALERT|TEMPLATE|UNSUBSCRIBED|QUIET|LOOKUP|^REMINDER|NOTIFIED|THANKS|ANNOUNCE|TEXTS|PHONE|BROWSERS"
    "|ENDPOINT",
    "Customers": "CUSTOMER|MERGED|DUPLICATES|CONSENT|FILTERS|RETENTION|REWRITTEN|CAMPAIGN",
    "Subscriptions and memberships": "PACKAGE|SEASON|RENEWAL|RIGHT|WISHES|SEAT_MOVES|OFFER_DAYS|EVENING|SCHEME|MEMBER|VISITS|LAPSED|PRESALE",
    "Waitlists and queues": "WAITING|^ENTR|OFFER|SET_ASIDE|UNCONFIRMED|RESEND|BEFORE_SALE|QUEUE|JOINERS|ADMISSION|GATHER",
    "Extras, donations and gift vouchers": "EXTRA|^FUNDS|GIFT|ADDITIONS|WITHDRAWAL",
    "Prices and promo codes": "VOUCHER|PRICE|TIERS|^AMOUNT|TICKET_TYPE|FEES|TAXES",
    "Tills, invoices and the bank": "TENDER|CASH|INSTALMENT|TILLS|MOVEMENTS|CORRECTIONS|DENOMINATIONS|COUNTED|INVOICE|^ADDRESS"
    "|EXEMPTION|DUE_|MERCHANT|DISPUTES|BALANCE|REPORT|DATEV|MONTH_|TRANSFER_|TRANSFERS_PER_BUYER|UNTRANSFERRED|GRACE|CREDIT"
    "|_DELAY|PAYER",
    "Holds, orders and tickets": "HOLD|EXTEN|ORDER|BUYER|PAYMENT|TICKET|UNPAID|REFUND|RETURN|RESERVATION|RESEATS|CHOICE_|SALE_MAX"
    "|GROUP|GUEST|PASS|PUSH|PROVIDER|ORPHAN",
    "Seating plans": "^PLAN|BLOCK",
    "Events, venues and texts": "",
}
UNITS_MS = {"day": 86_400_000, "hour": 3_600_000, "minute": 60_000, "second": 1_000}


def prose(text: str, indent: str = "") -> str:
    """Wraps a text, and keeps Markdown from reading examples as links, or `<` and a single `*` as markup."""
    parts = re.sub(r'"(https?://[^"]*)"', r"`\1`", text).split("`")
    parts[::2] = [re.sub(r"(<|(?<!\*)\*(?!\*))", r"\\\1", part) for part in parts[::2]]
    return textwrap.fill("`".join(parts), 120, subsequent_indent=indent, break_long_words=False, break_on_hyphens=False)


def item(text: str) -> str:
    return prose(f"- {text}".strip(), "  ")


def evaluate(expression: str, known: dict[str, int]) -> int:
    """The value of a product of numbers and earlier constants, which may be divided or shifted."""
    for operator, combine in (("/", int.__floordiv__), ("<<", int.__lshift__)):
        if operator in expression:
            left, right = expression.rsplit(operator, 1)
            return combine(evaluate(left, known), evaluate(right, known))
    return math.prod(known.get(factor.strip()) or int(factor) for factor in expression.split("*"))


def limit_text(name: str, value: int) -> str:
    words = name.lower().split("_")
    bound = "at most " if "max" in words else "at least " if "min" in words else ""
    amount = f"{value:,}"
    if "ms" in words:
        unit, size = next((unit, size) for unit, size in UNITS_MS.items() if value % size == 0)
        amount = f"{value // size:,} {unit}{'' if value == size else 's'}"
    spelt_out = {"chars": "characters", "s": "seconds", "ttl": "lifetime"}
    subject = " ".join(spelt_out.get(word, word) for word in words if word not in ("max", "min", "ms"))
    return f"{subject.capitalize()}: {bound}{amount}"


def limits() -> Iterator[str]:
    yield "# Limits"
    yield prose(
        "These limits and defaults are built into Usher. A showtime is a performance, a voucher is a promo code, a gift is "
        "a gift voucher, and a package is a subscription. What an operator can change is under [Settings](settings.md)."
    )
    source = "".join(file.read_text() for file in sorted((ROOT / "booking/src/limits").glob("*.rs"), reverse=True))
    constants = re.findall(r"((?:^///.*\n)*)^pub const (\w+): \w+ = (.*);", source, re.MULTILINE)
    known = {name: int(value) for _, name, value in constants if re.fullmatch(r"[\d_]+", value)}
    by_topic: dict[str, list[str]] = {topic: [] for topic in reversed(TOPICS)}
    for comment, name, expression in constants:
        known[name] = evaluate(expression, known)
        comment = " ".join(comment.replace("///", "").split())
        comment = re.sub(r"\[`(\w+)`\]", lambda link: f"“{limit_text(link[1], 0).split(':')[0]}”", comment)
        # The line already has the duration that many comments spell out.
        comment = re.sub(r": (\w+ ){1,2}(minutes|hour|day|week|year)s?\.", ".", comment)
        if not INTERNAL.search(f"{name} {comment}"):
            topic = next(topic for topic, words in TOPICS.items() if re.search(words, name))
            by_topic[topic].append(item(f"**{limit_text(name, known[name])}.** {comment}"))
    for topic, lines in by_topic.items():
        yield from (f"## {topic}", "\n".join(lines))


def uncommented(comment: str) -> str:
    return " ".join(re.sub(r"(?m)^#", "", comment).split())


def settings() -> Iterator[str]:
    yield "# Settings"
    head, *sections = re.split(r"^\[(\w+)\]\n", (ROOT / "deploy/config.toml").read_text(), flags=re.MULTILINE)
    yield "A node reads its settings from `/etc/usher/config.toml`."
    # The file's first paragraph is about the file itself.
    yield from (prose(uncommented(paragraph)) for paragraph in head.split("\n#\n")[1:])
    for section, text in zip(sections[::2], sections[1::2], strict=True):
        yield f"## [{section}]"
        lines = []
        for comment, keys in re.findall(r"((?:^#.*\n)*)((?:^\w.*\n)+)", text, re.MULTILINE):
            defaults = ", ".join(f"`{key}`" for key in keys.splitlines())
            lines.append(item(f"{defaults}. {uncommented(comment)}"))
        yield "\n".join(lines)


def metrics(page: str) -> Iterator[str]:
    yield "# Metrics"
    yield "Every node serves these at `/metrics`. [Monitoring](../operating/monitoring.md) says how to collect them."
    described = re.findall(r"^# HELP (\w+) (.*)\n# TYPE \w+ (\w+)", page, re.MULTILINE)
    yield "\n".join(item(f"`{name}` ({kind}). {text}") for name, text, kind in sorted(described))


def help_of(words: list[str]) -> str:
    env = {name: value for name, value in os.environ.items() if not name.startswith("USHER_")}
    return subprocess.run([USHER, *words, "-h"], env=env, capture_output=True, text=True, check=True).stdout


def entries(text: str, *headings: str) -> list[tuple[str, str]]:
    """The names and descriptions under these headings of a help text."""
    blocks = [block for block in re.split(r"\n\n(?=\S)", text) if block.startswith(headings)]
    found = re.findall(r"^ {2,6}(\S.*?)(?:$|  +)(.*(?:\n {8,}.*)*)", "\n".join(blocks), re.MULTILINE)
    return [(name, " ".join(description.split())) for name, description in found]


def commands(words: list[str], inherited: set[str]) -> Iterator[str]:
    text = help_of(words)
    options = [option for option in entries(text, "Arguments:", "Options:") if option[0] not in inherited]
    subcommands = [name for name, _ in entries(text, "Commands:") if name != "help"]
    yield f"{'#' * min(len(words) + 1, 3)} {' '.join(['usher', *words]) if words else 'Commands'}"
    yield prose(text.split("\n")[0].removesuffix(".") + ".")
    if options:
        yield "\n".join(item(f"`{name}` {description}") for name, description in options)
    if not words:
        yield prose("These options work with every command. " + text.rsplit("\n\n", 1)[1].strip())
        inherited = {name for name, _ in options}
    for name in subcommands:
        yield from commands([*words, name], inherited)


with tempfile.TemporaryDirectory(prefix="usher-manual-") as folder:
    demo = Demo(folder)
    demo.empty = True
    with demo:
        scraped = raw("GET", f"{demo.url}/metrics")[2].decode()

pages = {"limits": limits(), "settings": settings(), "metrics": metrics(scraped), "commands": commands([], set())}
for title, blocks in pages.items():
    path = ROOT / f"docs/reference/{title}.md"
    generated = "\n\n".join([*blocks, f"<!-- Generated from the sources by `{BLESS}`. -->\n"])
    if os.environ.get("USHER_BLESS"):
        path.write_text(generated)
    if not path.exists() or path.read_text() != generated:
        sys.exit(f"{path.relative_to(ROOT)} is out of date: {BLESS}")
print("the manual's lists agree with their sources")
