"""Installs each package on a bare root without a network, starts a node as the package says, and sells a ticket.

The Debian package and the archive go onto Debian 11, whose C library is from 2020; buildah builds the image. Needs root.
Usage: packages.py FOLDER, which `cargo xtask package` has filled. The bare Debian is kept next to that folder.
"""

import gzip
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from roots import REPOSITORY, Shop, can_isolate, expect, isolate, raw, run, status, until, within

PACKAGES = Path(sys.argv[1]).resolve()
ARCHITECTURE = next(PACKAGES.glob("*.deb")).stem.rpartition("_")[2]
BARE = PACKAGES.with_name(f"bare-debian-{ARCHITECTURE}")
# A name, so that the program has to look one up.
URL = "http://localhost:8080"
HOSTS = "127.0.0.1 localhost\n"
CONFIG = "/etc/usher/config.toml"


def make_bare() -> None:
    """With a module for host names that a static program of another glibc must not load."""
    if not BARE.exists():
        with tempfile.TemporaryDirectory(dir=BARE.parent) as folder:
            options = ["--variant=minbase", f"--arch={ARCHITECTURE}", "--include=ca-certificates,libnss-myhostname"]
            subprocess.run(["debootstrap", *options, "bullseye", f"{folder}/root"], check=True)
            os.rename(f"{folder}/root", BARE)


def bare(root: Path, package: Path) -> None:
    run("cp", "--archive", BARE, root)
    run("cp", package, root)
    (root / "etc/hosts").write_text(HOSTS)
    (root / "etc/nsswitch.conf").write_text("passwd: files\ngroup: files\nhosts: myhostname files dns\n")


def follow_manual(root: Path, beginning: str) -> None:
    """Runs the block of commands in the manual that begins so."""
    blocks = (REPOSITORY / "docs/operating/install.md").read_text().split("```\n")[1::2]
    [block] = [block for block in blocks if block.startswith(beginning)]
    run(*within(root, ["sh", "-ec", block]))


def is_complete(root: Path) -> None:
    share = root / "usr/share"
    [zsh] = share.glob("zsh/*/_usher")
    for file, words in [
        (root / "usr/lib/systemd/system/usher.service", ["ExecStart=/usr/bin/usher node"]),
        (share / "bash-completion/completions/usher", ["transfer-leader"]),
        (share / "fish/vendor_completions.d/usher.fish", ["transfer-leader"]),
        (zsh, ["transfer-leader"]),
        (share / "man/man1/usher.1.gz", [".TH usher 1", "usher\\-cluster(1)"]),
        (share / "man/man1/usher-cluster-init.1.gz", ["organization"]),
        (share / "doc/usher/docs/README.md", ["Usher manual"]),
        (share / "doc/usher/docs/operating/install.md", ["Form a cluster"]),
        (share / "doc/usher/licences.txt", ["\nsled v", "\nsvelte v", "GNU C Library", "SIL OPEN FONT LICENSE"]),
        (root / "etc/ssl/certs/ca-certificates.crt", ["BEGIN CERTIFICATE"]),
    ]:
        text = (gzip.decompress(file.read_bytes()) if file.suffix == ".gz" else file.read_bytes()).decode()
        expect([], [word for word in words if word not in text], f"missing from {file}")


def service(root: Path) -> tuple[list[str], tuple[int, int]]:
    """The command and the user of the installed unit."""
    unit = dict(re.findall(r"^(\w+)=(.*)$", (root / "usr/lib/systemd/system/usher.service").read_text(), re.MULTILINE))
    _, _, user, group, *_ = run(*within(root, ["getent", "passwd", unit["User"]])).split(":")
    return shlex.split(unit["ExecStart"]), (int(user), int(group))


@contextmanager
def node(root: Path, command: list[str], user: tuple[int, int]) -> Iterator[None]:
    process = subprocess.Popen(within(root, command, user, ["USHER_LOG__LEVEL=warn"]))
    until("the node starts", lambda: process.poll() is not None or status(f"{URL}/healthz") == 200)
    expect(None, process.poll(), "the node's exit code")
    yield
    process.terminate()
    expect(0, process.wait(45), "the node's exit code")


def sells(root: Path, user: tuple[int, int]) -> Shop:
    """Founds a cluster on the running node, and sells a ticket."""
    founded = json.loads(run(*within(root, ["usher", "cluster", "init", "--config", CONFIG, "--json"], user)))
    shop = Shop(URL, founded["key"])
    shop.sell(URL)
    run(*within(root, ["usher", "ping", "--server", URL], user))
    page = raw("GET", f"{URL}/", headers={"accept": "text/html"})[2].decode()
    scripts = re.findall(r'src="(/assets/[^"]+\.js)"', page)
    expect({200}, {status(URL + script) for script in scripts}, "the scripts of the web UI")
    return shop


def has_example_config(root: Path) -> None:
    modes = run(*within(root, ["stat", "--format=%a %U:%G", "/etc/usher", CONFIG])).splitlines()
    expect(["750 root:usher", "640 root:usher"], modes, "the modes and owners of the configuration")
    run(*within(root, ["cmp", "/usr/share/usher/config.toml", CONFIG]))


def upgrade_from_conffile(root: Path) -> None:
    """Up to 0.3.0 the configuration was a conffile, so dpkg asked about it when both the operator and we had changed it."""
    [package] = PACKAGES.glob("*.deb")
    bare(root, package)
    control = f"Package: usher\nVersion: 0.0.1\nArchitecture: {ARCHITECTURE}\nMaintainer: nobody\nDescription: stand-in\n"
    for name, text in [("/DEBIAN/control", control), ("/DEBIAN/conffiles", f"{CONFIG}\n"), (CONFIG, "# An older example.\n")]:
        file = Path(f"{root}/older{name}")
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
    run(*within(root, ["sh", "-ec", "dpkg-deb --build older; dpkg --install older.deb"]))
    config = Path(f"{root}{CONFIG}")
    config.write_text("# Ours.\n")
    # Without input, a question makes dpkg fail.
    upgrade = within(root, ["sh", "-ec", f"dpkg --install {package.name} </dev/null"])
    for which in ["first", "second"]:
        run(*upgrade)
        files = {file.name: file.read_text() for file in config.parent.iterdir()}
        expect({config.name: "# Ours.\n"}, files, f"the configuration after the {which} upgrade")
    config.unlink()
    config.parent.rmdir()
    run(*upgrade)
    has_example_config(root)


def debian(root: Path) -> None:
    [package] = PACKAGES.glob("*.deb")
    bare(root, package)
    follow_manual(root, "apt install")
    has_example_config(root)
    follow_manual(root, "head -c 32")
    is_complete(root)
    with node(root, *service(root)):
        shop = sells(root, service(root)[1])
    config = Path(f"{root}{CONFIG}")
    config.write_text(config.read_text() + "# Ours.\n")
    run(*within(root, ["dpkg", "--install", package.name]))
    expect(True, config.read_text().endswith("# Ours.\n"), "an upgrade keeps the configuration")
    run(*within(root, ["dpkg", "--purge", "usher"]))
    expect(False, (root / "usr/bin/usher").exists(), "the program after a purge")
    follow_manual(root, "apt install")
    with node(root, *service(root)):
        until("the node is ready", lambda: status(f"{URL}/readyz") == 200)
        shop.nothing_is_lost(URL)


def archive(root: Path) -> None:
    [package] = PACKAGES.glob("*.tar.gz")
    bare(root, package)
    follow_manual(root, "tar ")
    follow_manual(root, "head -c 32")
    is_complete(root)
    with node(root, *service(root)):
        sells(root, service(root)[1])


def image(folder: Path) -> None:
    buildah = ["buildah", f"--root={folder}/images", f"--runroot={folder}/run", "--storage-driver=vfs"]
    run(*buildah, "bud", "--isolation=chroot", "--format=docker", f"--arch={ARCHITECTURE}", "--tag=usher", PACKAGES / "image")
    config = json.loads(run(*buildah, "inspect", "--type=image", "usher"))["Docker"]["config"]
    root = Path(run(*buildah, "mount", run(*buildah, "from", "--pull-never", f"--arch={ARCHITECTURE}", "usher").strip()).strip())
    is_complete(root)
    uid, gid = map(int, config["User"].split(":"))
    # What a container engine and the operator add.
    (root / "etc/hosts").write_text(HOSTS)
    (root / "secret").write_text("the-secret-of-this-cluster")
    run("install", "-m", "400", "-o", str(uid), root / "secret", root / "etc/usher/cluster.secret")
    with node(root, config["Entrypoint"] + config["Cmd"], (uid, gid)):
        sells(root, (uid, gid))
        run(*within(root, config["Healthcheck"]["Test"][1:], (uid, gid)))


if __name__ == "__main__":
    if not can_isolate("installing the packages", "debootstrap", "buildah"):
        sys.exit()
    make_bare()
    isolate()
    run("env", f"--chdir={PACKAGES}", "sha256sum", "--check", "SHA256SUMS")
    with tempfile.TemporaryDirectory(dir=PACKAGES.parent) as temporary:
        upgrade_from_conffile(Path(temporary) / "root")
    print("debian: an upgrade kept the configuration and asked nothing")
    for install in [debian, archive, image]:
        with tempfile.TemporaryDirectory(dir=PACKAGES.parent) as temporary:
            install(Path(temporary) / "root")
        print(f"{install.__name__}: installed, started, and sold a ticket")
