#!/usr/bin/env python3
"""The commands that the demo prints work as printed, also if its folder has a space and `usher` is not on the path.
Usage: demo_commands.py USHER"""

import os
import re
import signal
import subprocess
import tempfile
from collections.abc import Iterator

from demo import DEMO_PORTS, Demo, ended, expect, free_port, is_free, raw, started, until

SHELL_ENV = {"PATH": "/nowhere:/bin"}


def read_until(lines: Iterator[bytes], words: str) -> str:
    text = ""
    for line in lines:
        text += line.decode()
        if words in text:
            return text
    raise SystemExit(f"the demo ended before it said {words!r}: {text}")


def find(pattern: str, text: str) -> str:
    return re.findall(pattern, text, re.MULTILINE)[0]


def restart_as_told(lines: Iterator[bytes], summary: str, name: str) -> subprocess.Popen[bytes]:
    port = int(find(rf"^{name} +http://127.0.0.1:(\d+)", summary))
    os.kill(int(find(rf"^{name} .* pid (\d+)", summary)), signal.SIGKILL)
    command = find("restart it with: (.*)", read_until(lines, "restart it with"))
    child = subprocess.Popen(command, shell=True, cwd="/", env=SHELL_ENV, start_new_session=True, stderr=subprocess.DEVNULL)
    until(f"{name} after `{command}`", lambda: not is_free(port))
    expect(200, raw("GET", f"http://127.0.0.1:{port}/healthz")[0], f"the health of {name}")
    return child


with tempfile.TemporaryDirectory(prefix="usher's demo ") as folder:
    demo = started(["demo", "--empty", "--nodes", "1", "--port", str(free_port(Demo.OFFSETS, DEMO_PORTS)), "--data", folder])
    restarted = []
    try:
        summary = read_until(demo.stdout, "Ready.")
        status = subprocess.run(find("^Try: +(.*)", summary), shell=True, cwd="/", env=SHELL_ENV, capture_output=True, check=True)
        expect(True, b"leader" in status.stdout, f"the leader in {status.stdout!r}")
        for name in ("payments", "node 1"):
            restarted.append(restart_as_told(demo.stdout, summary, name))
    finally:
        for child in restarted:
            os.killpg(child.pid, signal.SIGKILL)
            child.wait()
        ended(demo)
print("the demo's commands work as printed")
