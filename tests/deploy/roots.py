"""What the tests of packages and pods share: a network of their own, programs in a bare root, and a sale. Not run by itself."""

import os
import subprocess
import sys
import uuid
from collections.abc import Sequence
from pathlib import Path
from typing import Any

REPOSITORY = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(REPOSITORY / "tests/clients"))
from demo import call, expect, raw, until  # noqa: E402
from needs import lacks, skip  # noqa: E402

__all__ = ["REPOSITORY", "Shop", "can_isolate", "expect", "isolate", "raw", "run", "status", "until", "within"]

COMMAND_S = 300
UNSHARE = ["unshare", "--net", "--pid", "--mount-proc", "--fork", "--kill-child"]


def run(*command: str | Path) -> str:
    """What a command prints. Ends the test if it fails."""
    done = subprocess.run(command, capture_output=True, text=True, timeout=COMMAND_S, check=False)
    if done.returncode != 0:
        sys.exit(f"{' '.join(map(str, command))}: exit code {done.returncode}\n{done.stdout}{done.stderr}")
    return done.stdout


def can_isolate(check: str, *programs: str) -> bool:
    """Whether this machine allows `isolate` and has the check's other programs. If not, the check is reported as skipped."""
    # Usher runs as another user in these checks, which a user namespace would not allow.
    if os.geteuid() != 0:
        skip(check, "it needs root")
        return False
    if lacks(check, "unshare", "ip", *programs):
        return False
    if subprocess.run([*UNSHARE, "true"], capture_output=True, check=False).returncode != 0:
        skip(check, "it needs namespaces, which even root may not create here")
        return False
    return True


def isolate() -> None:
    """Starts this script again in namespaces of its own: it has no network but loopback, and no process or mount outlives it."""
    if os.getpid() != 1:
        os.execvp("unshare", [*UNSHARE, sys.executable, *sys.argv])
    os.environ["no_proxy"] = "*"
    run("ip", "link", "set", "lo", "up")


def within(root: Path, command: Sequence[str], user: tuple[int, int] = (0, 0), env: Sequence[str] = ()) -> list[str]:
    """The command line that runs a command in a root, with /proc, the random devices and nothing else of this machine."""
    (root / "proc").mkdir(exist_ok=True)
    (root / "dev").mkdir(exist_ok=True)
    if not (root / "dev/urandom").exists():
        run("cp", "--archive", "/dev/random", "/dev/urandom", root / "dev")
    enter = ["unshare", "--mount-proc", f"--root={root}", f"--setuid={user[0]}", f"--setgid={user[1]}"]
    return ["env", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", *env, *enter, *command]


def status(url: str) -> int | None:
    """The status of a GET; none if nothing answers."""
    try:
        return int(raw("GET", url)[0])
    except OSError:
        return None


class Shop:
    """A showtime on sale in a new cluster. No request is repeated: each must succeed at once."""

    def __init__(self, url: str, key: str) -> None:
        self.key = key
        self.orders: list[str] = []
        venue = {"name": "The hall", "address": "1 Test Street", "city": "Berlin", "country": "DE", "zone": "Europe/Berlin"}
        venue_id = self.ask(url, "POST", "/venues", venue)["id"]
        hall = (REPOSITORY / "deploy/plans/playhouse.json").read_bytes()
        plan = self.ask(url, "POST", f"/venues/{venue_id}/plans", hall)["id"]
        categories = [category["name"] for category in self.ask(url, "GET", f"/plans/{plan}/geometry")["categories"]]
        event = self.ask(url, "POST", "/events", {"title": "An evening"})["id"]
        self.ask(url, "PATCH", f"/events/{event}", {"state": "published"})
        tier = {"id": "all", "name": "All seats", "price": {"amount": 2500, "currency": "EUR"}, "categories": categories}
        showtime = {"plan": plan, "starts_at": "2041-05-01T18:00:00Z", "zone": "Europe/Berlin", "price_tiers": [tier]}
        self.showtime = self.ask(url, "POST", f"/events/{event}/showtimes", showtime)["id"]
        self.ask(url, "PATCH", f"/showtimes/{self.showtime}", {"state": "on_sale"})

    def ask(self, url: str, method: str, path: str, body: object = None) -> Any:
        """Asks as staff."""
        headers = {"authorization": f"Bearer {self.key}", "idempotency-key": str(uuid.uuid4())}
        code, answer = call(method, f"{url}/api/v1{path}", body, headers)
        if code >= 300:
            sys.exit(f"{method} {url}/api/v1{path}: {code} {answer}")
        return answer

    def sell(self, url: str) -> None:
        """Sells one ticket for cash."""
        hold = self.ask(url, "POST", f"/showtimes/{self.showtime}/holds", {"best_available": {"quantity": 1}})
        buyer = {"name": "Ada", "email": "ada@example.org"}
        order = {"holds": [hold["id"]], "buyer": buyer, "payment": {"method": "box_office", "kind": "cash"}}
        placed = self.ask(url, "POST", "/orders", order)
        expect(("paid", 1), (placed["state"], len(placed["tickets"])), "an order at the box office")
        self.orders.append(placed["id"])

    def nothing_is_lost(self, url: str) -> None:
        """A node knows every order that was placed."""
        for order in self.orders:
            expect("paid", self.ask(url, "GET", f"/orders/{order}?consistency=linearizable")["state"], f"{order} at {url}")
