"""Checks deploy/kubernetes.yml against the schemas of Kubernetes, then runs its pods as real processes.

This script stands in for Kubernetes. Each pod gets a network namespace, a bare root with the manifest's volumes, and a name in a
DNS; its command, environment, user and probes come from the manifest. Needs root. Usage: pods.py USHER
"""

import itertools
import os
import re
import shlex
import shutil
import socket
import struct
import subprocess
import sys
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import kubernetes_validate
import yaml
from roots import REPOSITORY, Shop, can_isolate, expect, isolate, run, status, until, within

MANIFEST = (REPOSITORY / "deploy/kubernetes.yml").read_text()
OBJECTS = {(item["kind"], item["metadata"]["name"]): item for item in yaml.safe_load_all(MANIFEST)}
SET = OBJECTS["StatefulSet", "usher"]["spec"]
POD = SET["template"]["spec"]
[CONTAINER] = POD["containers"]
PORTS = {port["name"]: port["containerPort"] for port in CONTAINER["ports"]}
# The oldest that the manual names, and the newest that the validator knows.
VERSIONS = ["1.30", "1.37"]
DOMAIN = "theatre.svc.cluster.local"
GATEWAY = "10.244.0.1"
ADDRESSES = (f"10.244.0.{host}" for host in range(2, 255))
SECRET = "the-secret-of-this-cluster"
# Pods' full names with their addresses.
NAMES: dict[str, str] = {}


def validate() -> None:
    for version, item in itertools.product(VERSIONS, OBJECTS.values()):
        kubernetes_validate.validate(item, version, strict=True)
    # What a schema cannot know.
    labels = SET["template"]["metadata"]["labels"]
    for name in ["usher", SET["serviceName"]]:
        service = OBJECTS["Service", name]["spec"]
        expect(labels, service["selector"], f"the pods of the service {name}")
        expect([], [port for port in service["ports"] if port["targetPort"] not in PORTS], "ports that pods lack")
    expect(labels, SET["selector"]["matchLabels"], "the pods of the set")
    expect(labels, OBJECTS["PodDisruptionBudget", "usher"]["spec"]["selector"]["matchLabels"], "the pods of the budget")
    expect(labels, OBJECTS["NetworkPolicy", "usher"]["spec"]["podSelector"]["matchLabels"], "the pods of the policy")
    # `Pod.start` and `main` act as if these were set.
    expect(True, OBJECTS["Service", SET["serviceName"]]["spec"]["publishNotReadyAddresses"], "names before pods are ready")
    expect("Parallel", SET["podManagementPolicy"], "how pods are started")


def answer_names(server: socket.socket) -> None:
    """A DNS server (RFC 1035) for `NAMES`."""
    while True:
        query, client = server.recvfrom(512)
        labels, at = [], 12
        while query[at]:
            labels.append(query[at + 1 : at + 1 + query[at]].decode())
            at += 1 + query[at]
        address = NAMES.get(".".join(labels))
        record = b""
        if address and query[at + 1 : at + 3] == b"\0\1":
            record = struct.pack("!HHHIH", 0xC00C, 1, 1, 0, 4) + socket.inet_aton(address)
        head = struct.pack("!HHHHH", 0x8580 if address else 0x8583, 1, bool(record), 0, 0)
        server.sendto(query[:2] + head + query[12 : at + 5] + record, client)


def make_network() -> None:
    # `ip netns` keeps its names there.
    run("mount", "-t", "tmpfs", "tmpfs", "/run")
    run("ip", "link", "add", "pods", "address", "02:00:00:00:00:01", "up", "type", "bridge")
    run("ip", "address", "add", f"{GATEWAY}/24", "dev", "pods")
    server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    server.bind((GATEWAY, 53))
    threading.Thread(target=answer_names, args=[server], daemon=True).start()


def make_image(folder: Path) -> Path:
    """A root with the program and the libraries that it needs, if any."""
    (folder / "usr/bin").mkdir(parents=True)
    shutil.copy(sys.argv[1], folder / "usr/bin/usher")
    linked = subprocess.run(["ldd", sys.argv[1]], capture_output=True, text=True, check=False).stdout
    for library in re.findall(r"(/\S+) \(0x", linked):
        run("install", "-D", library, f"{folder}{library}")
    # Otherwise the copy is written out while the pods run, and delays their syncs by more than an election timeout.
    os.sync()
    return folder


class Pod:
    """A pod of the set. Its volume outlasts its processes and addresses."""

    def __init__(self, image: Path, ordinal: int, secret: str = SECRET) -> None:
        self.name = f"usher-{ordinal}"
        self.full_name = f"{self.name}.{SET['serviceName']}.{DOMAIN}"
        self.root = Path(tempfile.mkdtemp(prefix=f"{self.name}-", dir=image.parent)) / "root"
        self.log = self.root.with_name("log")
        run("cp", "--recursive", "--link", image, self.root)
        (self.root / "etc").mkdir()
        (self.root / "etc/resolv.conf").write_text(f"search {DOMAIN}\nnameserver {GATEWAY}\noptions ndots:5\n")
        for mount in CONTAINER["volumeMounts"]:
            self.mount(mount["name"], Path(f"{self.root}{mount['mountPath']}"), secret)

    @staticmethod
    def mount(name: str, folder: Path, secret: str) -> None:
        """Fills a volume, and opens it to `fsGroup` as the kubelet does."""
        folder.mkdir(parents=True)
        group = POD["securityContext"]["fsGroup"]
        if name in [claim["metadata"]["name"] for claim in SET["volumeClaimTemplates"]]:
            os.chown(folder, 0, group)
            folder.chmod(0o2775)
            return
        [volume] = [volume for volume in POD["volumes"] if volume["name"] == name]
        source = volume.get("secret") or volume["configMap"]
        files = {"cluster.secret": secret} if "secret" in volume else OBJECTS["ConfigMap", source["name"]]["data"]
        for file, text in files.items():
            (folder / file).write_text(text)
            os.chown(folder / file, 0, group)
            (folder / file).chmod(source.get("defaultMode", 0o644) | 0o440)

    def inside(self, command: list[str]) -> list[str]:
        env: dict[str, str] = {}
        for variable in CONTAINER["env"]:
            if "valueFrom" in variable:
                env[variable["name"]] = {"metadata.name": self.name}[variable["valueFrom"]["fieldRef"]["fieldPath"]]
            else:
                env[variable["name"]] = re.sub(r"\$\((\w+)\)", lambda found: env[found[1]], variable["value"])
        user = POD["securityContext"]["runAsUser"], POD["securityContext"]["runAsGroup"]
        return ["ip", "netns", "exec", self.name, *within(self.root, command, user, [f"{k}={v}" for k, v in env.items()])]

    def start(self, address: str | None = None) -> "Pod":
        self.address = address or next(ADDRESSES)
        self.url = f"http://{self.address}:{PORTS['http']}"
        # The same hardware address for the same IP address, so that no neighbour remembers a wrong one.
        hardware = "02:00:" + socket.inet_aton(self.address).hex(":")
        run("ip", "netns", "add", self.name)
        run("ip", "link", "add", self.name, "type", "veth", "peer", "eth0", "address", hardware, "netns", self.name)
        run("ip", "link", "set", self.name, "master", "pods", "up")
        run("ip", "-n", self.name, "address", "add", f"{self.address}/24", "dev", "eth0")
        for link in ["lo", "eth0"]:
            run("ip", "-n", self.name, "link", "set", link, "up")
        NAMES[self.full_name] = self.address
        with self.log.open("a") as log:
            self.process = subprocess.Popen(self.inside(CONTAINER["command"]), stderr=log)
        until(f"{self.name} starts", lambda: self.process.poll() is not None or self.passes("startupProbe"))
        expect(None, self.process.poll(), f"the exit code of {self.name}")
        return self

    def stop(self) -> None:
        self.process.terminate()
        grace = POD["terminationGracePeriodSeconds"] - CONTAINER["lifecycle"]["preStop"]["sleep"]["seconds"]
        expect(0, self.process.wait(grace), f"the exit code of {self.name}")
        self.vanish()

    def vanish(self) -> None:
        """As with its machine: the network goes first, so nobody is told."""
        del NAMES[self.full_name]
        run("ip", "link", "delete", self.name)
        self.process.kill()
        self.process.wait()
        run("ip", "netns", "delete", self.name)

    def passes(self, probe: str) -> bool:
        get = CONTAINER[probe]["httpGet"]
        return status(f"http://{self.address}:{PORTS[get['port']]}{get['path']}") == 200

    def ready(self) -> None:
        until(f"{self.name} is ready", lambda: self.passes("readinessProbe"))


def found(pods: list[Pod]) -> Shop:
    """Runs the command at the top of the manifest."""
    for pod in pods:
        expect((True, False), (pod.passes("livenessProbe"), pod.passes("readinessProbe")), f"{pod.name} without a cluster")
    [(name, command)] = re.findall(r"kubectl exec (\S+) -- (.+)", MANIFEST)
    [first] = [pod for pod in pods if pod.name == name]
    [key] = re.findall(r"usk_\S+", run(*first.inside(shlex.split(command))))
    return Shop(first.url, key)


def voters(shop: Shop, pods: list[Pod]) -> dict[str, Any]:
    """Waits until exactly these pods are the members, vote and answer. Returns what the cluster says about each."""

    def look() -> dict[str, Any] | None:
        nodes = shop.ask(pods[0].url, "GET", "/cluster")["nodes"]
        named = {node["address"].split(".")[0]: node for node in nodes if node["voter"] and node["says"]}
        return named if len(nodes) == len(pods) and set(named) == {pod.name for pod in pods} else None

    for pod in pods:
        pod.ready()
    return dict(until(f"{len(pods)} voters", look))


def roll(shop: Shop, pods: list[Pod]) -> None:
    """Replaces one pod after the other while tickets are sold. Each is the leader when it stops, and returns at a new address."""
    service, turn, done = list(pods), threading.Lock(), threading.Event()

    def sell() -> None:
        for n in itertools.count():
            with turn:
                shop.sell(service[n % len(service)].url)
            if done.wait(0.05):
                return

    with ThreadPoolExecutor() as pool:
        selling = pool.submit(sell)
        try:
            for pod in reversed(pods):
                shop.ask(pod.url, "POST", "/cluster/leader", {"node": voters(shop, pods)[pod.name]["id"]})
                # This is what the pause before the stop waits for.
                with turn:
                    service.remove(pod)
                pod.stop()
                pod.start().ready()
                service.append(pod)
                enough = len(shop.orders) + 2 * len(pods)
                until("sales at every node", lambda: selling.done() or len(shop.orders) >= enough)  # noqa: B023
        finally:
            done.set()
        selling.result()


def refused(pods: list[Pod], pod: Pod, why: str) -> None:
    """Waits until the leader has logged why a pod has not joined."""

    def look() -> bool:
        lines = [line for other in pods for line in other.log.read_text().splitlines() if "has not joined" in line]
        return any(f"{pod.name}." in line and why in line for line in lines)

    until(f"{pod.name} is refused ({why})", look)


def main(folder: Path) -> None:
    make_network()
    image = make_image(folder / "image")
    pods = [Pod(image, ordinal).start() for ordinal in range(SET["replicas"])]
    shop = found(pods)
    ids = {name: node["id"] for name, node in voters(shop, pods).items()}
    print("the pods have joined by themselves")

    roll(shop, pods)
    print(f"each pod has moved to a new address; {len(shop.orders)} sales, no failed request")

    for pod in pods:
        pod.vanish()
    addresses = [pod.address for pod in pods]
    for pod, address in zip(pods, addresses[1:] + addresses[:1], strict=True):
        pod.start(address)
    expect(ids, {name: node["id"] for name, node in voters(shop, pods).items()}, "the nodes after all have crashed")
    print("all pods have crashed, and returned at each other's addresses")

    usher = ["usher", "--key", shop.key, "--json"]
    pods[2].vanish()
    pods[2] = Pod(image, 2).start()
    run(*pods[0].inside([*usher, "cluster", "remove", ids["usher-2"]]))
    grown, stranger = Pod(image, 3).start(), Pod(image, 4, "the-secret-of-another-cluster").start()
    members = voters(shop, [*pods, grown])
    expect(False, members["usher-2"]["id"] in ids.values(), "an empty volume has an old id")
    print("a lost volume was replaced, and a fourth pod has joined")

    run(*pods[0].inside([*usher, "cluster", "remove", members["usher-3"]["id"]]))
    refused(pods, grown, "was removed")
    refused(pods, stranger, "secret")
    voters(shop, pods)
    print("a removed pod and one with another secret stay out")

    audit = shop.ask(pods[0].url, "GET", "/cluster/audit?limit=100")["items"]
    for action in ["node_added", "node_promoted"]:
        expect(4, [entry["action"] for entry in audit].count(action), f"{action} in the audit log")
    for pod in pods:
        shop.sell(pod.url)
    shop.nothing_is_lost(pods[2].url)
    for pod in [*pods, grown, stranger]:
        pod.vanish()


if __name__ == "__main__":
    runs_pods = can_isolate("running the pods of the Kubernetes manifest", "mount", "ldd")
    if runs_pods:
        isolate()
    validate()
    print(f"the manifest is valid for Kubernetes {' and '.join(VERSIONS)}")
    if not runs_pods:
        sys.exit()
    # After a failure, pods may still be writing.
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as temporary:
        try:
            main(Path(temporary))
        except BaseException:
            for log in sorted(Path(temporary).glob("*/log")):
                lines = [line for line in log.read_text().splitlines() if '"requests"' not in line]
                print(f"--- {log.parent.name}", *lines[-15:], sep="\n")
            raise
