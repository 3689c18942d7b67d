"""Clients generated from a node's OpenAPI document, by the commands and with the programs in docs/api/quick-start.md: each is
type-checked and sells a ticket that the door admits. Usage: generated.py USHER"""

import importlib
import inspect
import io
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

from demo import Demo, call, expect

ROOT = Path(__file__).resolve().parents[2]
PAGE = (ROOT / "docs/api/quick-start.md").read_text()
COMMAND_S = 240
# Those that the page announces.
WARNINGS = ["WARNING parsing POST /api/v1/venues/{venue}/plans within seating."]
# The generator's own HTTP client, which does not depend on our document, has loosely typed `__exit__` methods.
MYPY = "[mypy]\nstrict = True\n[mypy-usher_client.client]\ndisable_error_code = arg-type\n"


def blocks(heading: str) -> dict[str, str]:
    """The code under a heading of the page, by its language."""
    section = PAGE.split(f"\n## {heading}\n")[1].split("\n## ")[0]
    return dict(re.findall(r"^```(\w+)\n(.*?)^```$", section, re.DOTALL | re.MULTILINE))


def run(script: str, folder: Path, env: dict[str, str]) -> tuple[str, str]:
    """What shell commands print on their two outputs. All of them must succeed."""
    done = subprocess.run(
        ["sh", "-ec", script], cwd=folder, env=env, capture_output=True, text=True, timeout=COMMAND_S, check=False
    )
    if done.returncode != 0:
        sys.exit(f"{script}\nfailed:\n{done.stdout}{done.stderr}")
    return done.stdout, done.stderr


def admits(demo: Demo, showtime: str, printed: str, language: str) -> None:
    scan = demo.staff("POST", f"/api/v1/showtimes/{showtime}/scans", {"code": printed.splitlines()[-1]})
    expect("admitted", scan["verdict"], f"the ticket sold from {language}")


def python(folder: Path, env: dict[str, str]) -> str:
    code = blocks("Python")
    (folder / "generator.yml").write_text(code["yaml"])
    (folder / "sell.py").write_text(code["python"])
    (folder / "mypy.ini").write_text(MYPY)
    printed, complaints = run(code["sh"], folder, env)
    expect(WARNINGS, re.findall(r"^(?:WARNING|ERROR|Unable).*", printed + complaints, re.MULTILINE), "warnings")
    run("mypy sell.py usher_client", folder, env)
    return printed


def typescript(folder: Path, env: dict[str, str]) -> str:
    code = blocks("TypeScript")
    (folder / "node_modules").symlink_to(ROOT / "ui/node_modules")
    (folder / "sell.mts").write_text(code["ts"])
    printed, complaints = run(code["sh"], folder, env)
    expect("", complaints, "warnings")
    return printed


def rest_of_python_client(demo: Demo, folder: Path, showtime: str) -> None:
    """Reads whatever the demo has ids for, and sends a file: the client must understand each answer."""
    sys.path.insert(0, str(folder))
    package, models, types = (importlib.import_module(f"usher_client{name}") for name in ("", ".models", ".types"))
    usher = package.AuthenticatedClient(demo.url, demo.told["key"])

    def operation(name: str) -> Any:
        return importlib.import_module(f"usher_client.api.{name}").sync_detailed

    program = models.NewClientBody.from_dict(
        {"name": "Till", "redirect_uris": ["https://till.example/cb"], "scopes": ["read"], "confidential": True}
    )
    registered = operation("organization.post_clients")(client=usher, body=program)
    expect(201, registered.status_code, f"registering a client ({registered.parsed})")
    poster = demo.staff("GET", "/api/v1/images")["items"][0]["files"][0]["url"].rsplit("/", 1)[1]
    picture = operation("catalogue.get_images_file")(poster, client=usher).parsed.payload.read()
    upload = operation("catalogue.post_images")(client=usher, body=types.File(io.BytesIO(picture)))
    expect(201, upload.status_code, f"uploading a picture ({upload.parsed})")

    order = demo.staff("GET", "/api/v1/orders?sort=newest&limit=1")["items"][0]
    shown = demo.staff("GET", f"/api/v1/showtimes/{showtime}")
    ids = {
        "client_path": registered.parsed.id,
        "event": shown["event"],
        "hold": order["items"][0]["hold"],
        "image": upload.parsed.id,
        "order": order["id"],
        "organization": order["organization"],
        "plan": shown["plan"],
        "showtime": showtime,
        "ticket": order["tickets"][0]["id"],
        "venue": demo.staff("GET", "/api/v1/venues")["items"][0]["id"],
    }
    read = 0
    for file in sorted(folder.glob("usher_client/api/*/get_*.py")):
        get = operation(f"{file.parent.name}.{file.stem}")
        parameters = inspect.signature(get).parameters.values()
        needed = {one.name for one in parameters if one.default is one.empty} - {"client"}
        # This list takes one of two filters, which OpenAPI cannot say.
        needed |= {"showtime"} if file.stem == "get_attendees" else set()
        if needed <= ids.keys():
            answer = get(client=usher, **{name: ids[name] for name in needed})
            # Some need a session, or something that the demo has not set up. Only a WebSocket cannot be asked for at all.
            if answer.status_code not in (200, 401, 404) and file.stem != "get_live":
                sys.exit(f"{file.stem}: {answer.status_code} {answer.content!r}")
            read += answer.status_code == 200
    if read < 80:
        sys.exit(f"the Python client read only {read} routes")
    print(f"the Python client read {read} routes")


def on_sale(demo: Demo) -> str:
    """A showtime at which a seat can be held now."""
    listed = demo.staff("GET", f"/api/v1/showtimes?state=on_sale&limit=100&organization={demo.told['organization']}")
    for showtime in reversed(listed["items"]):
        holds = f"{demo.url}/api/v1/showtimes/{showtime['id']}/holds"
        if call("POST", holds, {"best_available": {"quantity": 1}})[0] == 201:
            return str(showtime["id"])
    sys.exit("nothing is on sale")


def main() -> None:
    with tempfile.TemporaryDirectory() as temporary, Demo(os.path.join(temporary, "demo")) as demo:
        folder = Path(temporary)
        showtime = on_sale(demo)
        path = os.pathsep.join([os.path.dirname(sys.executable), os.environ["PATH"]])
        env = {**os.environ, "PATH": path, "USHER_SERVER": demo.url, "USHER_KEY": demo.told["key"], "SHOWTIME": showtime}
        env["NPM_CONFIG_UPDATE_NOTIFIER"] = "false"
        admits(demo, showtime, python(folder, env), "Python")
        printed = typescript(folder, env)
        # This reads the newest order, and a ticket that has been used gets no proposals for an exchange.
        rest_of_python_client(demo, folder, showtime)
        admits(demo, showtime, printed, "TypeScript")
    print("generated clients: all good")


if __name__ == "__main__":
    main()
