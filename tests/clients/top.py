"""`usher top` on a pseudo-terminal and in a pipe, against a demo of three nodes whose leader is killed.

    top.py USHER
"""

import fcntl
import json
import os
import re
import select
import signal
import struct
import subprocess
import tempfile
import termios
from typing import Any, Self

from demo import USHER, Demo, call, expect, raw, until

DOWN = "\x1b[B"
COLOUR = re.compile(r"\x1b\[\d+m")


class Top:
    """The program on a terminal of its own."""

    def __init__(self, url: str, key: str, **env: str) -> None:
        self.ours, self.its = os.openpty()
        self.modes = termios.tcgetattr(self.its)
        self.written = b""
        env = {"TERM": "xterm", "USHER_SERVER": url, "USHER_KEY": key, **env}
        self.child = subprocess.Popen([USHER, "top"], stdin=self.its, stdout=self.its, env=env)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.child.kill()
        self.child.wait()

    def read(self) -> str:
        while select.select([self.ours], [], [], 0)[0]:
            self.written += os.read(self.ours, 65_536)
        return self.written.decode(errors="replace")

    def screen(self) -> str:
        """The last whole frame, without colours."""
        frames = ["", *re.findall(r"\x1b\[H(.*?)\x1b\[J", self.read(), re.DOTALL)]
        return COLOUR.sub("", frames[-1]).replace("\x1b[K", "").replace("\r", "")

    def shows(self, pattern: str) -> None:
        try:
            until(f"the screen shows {pattern!r}", lambda: re.search(pattern, self.screen(), re.MULTILINE), 20)
        except SystemExit:
            print(self.screen())
            raise

    def press(self, keys: str) -> None:
        os.write(self.ours, keys.encode())

    def resize(self, columns: int, lines: int) -> None:
        fcntl.ioctl(self.ours, termios.TIOCSWINSZ, struct.pack("HHHH", lines, columns, 0, 0))
        self.child.send_signal(signal.SIGWINCH)

    def leaves_the_terminal_as_it_was(self) -> None:
        expect(0, self.child.wait(10), "the exit code")
        expect(self.modes, termios.tcgetattr(self.its), "the terminal's modes")
        expect(True, self.read().endswith("\x1b[?25h\x1b[?1049l"), "back on the normal screen")


def keys_act_after_a_question(top: Top, nodes: list[dict[str, Any]]) -> None:
    second = nodes[1]["url"]
    name = second.removeprefix("http://")
    top.shows("3 of 3 nodes in service")
    top.press(DOWN + "d")
    top.shows(rf"^Drain {name}\? \(y/n\)")
    top.press("n")
    top.shows("^q quit")
    expect(200, raw("GET", f"{second}/readyz")[0], "readiness after no")
    top.press("dy")
    top.shows(rf"^> {name} +follower +drained[\s\S]*^Drained")
    expect(503, raw("GET", f"{second}/readyz")[0], "readiness after yes")
    top.press("dy")
    top.shows(rf"^> {name} +follower +up[\s\S]*^Put")
    top.press("ty")
    top.shows(f"in service, {name} leads")


def it_follows_the_size_of_the_terminal(top: Top) -> None:
    top.resize(30, 6)
    until("it fits", lambda: len(lines := top.screen().split("\n")) == 6 and max(map(len, lines)) < 30)
    top.resize(100, 30)
    top.shows("^Messages")


def programs_get_a_line_each_second(url: str, key: str) -> None:
    command = [USHER, "top", "--server", url, "--key", key]
    with subprocess.Popen([*command, "--json"], stdout=subprocess.PIPE, text=True) as child:
        assert child.stdout
        expect(3, len(json.loads(child.stdout.readline())["nodes"]), "nodes")
        expect(404, call("GET", f"{url}/api/v1/nothing")[0], "a refusal")
        lines = child.stdout
        until("it is counted", lambda: (json.loads(lines.readline())["refusals_per_second"] or {}).get("not-found"), 20)
        child.stdout.close()
        expect(0, child.wait(10), "the exit code when nobody reads")
    refused = subprocess.run([*command[:-1], "usk_wrong"], capture_output=True, text=True, timeout=20, check=False)
    expect((1, True), (refused.returncode, "401" in refused.stderr), f"a wrong key ({refused.stderr})")


def main() -> None:
    with tempfile.TemporaryDirectory() as folder, Demo(folder, nodes=3) as demo:
        nodes, key = demo.told["nodes"], demo.told["key"]
        first, second, third = nodes
        with Top(second["url"], key) as top:
            programs_get_a_line_each_second(first["url"], key)
            keys_act_after_a_question(top, nodes)
            it_follows_the_size_of_the_terminal(top)
            # It leads, and it is the node that `top` talks to.
            os.kill(second["pid"], signal.SIGKILL)
            top.shows(r"^2 of 3 nodes in service, \S+ leads[\s\S]*^> \S+ +follower +down")
            page = raw("GET", f"{third['url']}/metrics")[2].decode()
            expect(["0", "1"], sorted(re.findall(r"^usher_peer_up\{.*\} (\d)", page, re.MULTILINE)), "peers up")
            expect(True, "\x1b[31m" in top.read(), "it uses colours")
            top.press("q")
            top.leaves_the_terminal_as_it_was()
        with Top(first["url"], key, NO_COLOR="1") as top:
            top.shows("2 of 3 nodes in service")
            os.kill(first["pid"], signal.SIGKILL)
            top.shows("^NO LEADER")
            expect(None, COLOUR.search(top.read()), "colours with NO_COLOR")
            top.child.send_signal(signal.SIGINT)
            top.leaves_the_terminal_as_it_was()
    print("top: all good")


main()
