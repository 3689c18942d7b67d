"""A mail server for tests, and nodes of a demo that send letters by it. Not run by itself."""

import email
import email.policy
import os
import signal
import ssl
import subprocess
import sys
import threading
from datetime import datetime, timedelta, timezone

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import NameOID
from demo import free_port, raw, until

PASSWORD = "not sixteen"


def certificate(folder):
    """A certificate for this machine, signed by itself, and its key."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "localhost")])
    now = datetime.now(timezone.utc)
    made = (
        x509.CertificateBuilder().subject_name(name).issuer_name(name).public_key(key.public_key())
        .serial_number(1).not_valid_before(now - timedelta(days=1)).not_valid_after(now + timedelta(days=2))
        .add_extension(x509.SubjectAlternativeName([x509.DNSName("localhost")]), False)
        .sign(key, hashes.SHA256())
    )
    files = os.path.join(folder, "cert.pem"), os.path.join(folder, "key.pem")
    open(files[0], "wb").write(made.public_bytes(serialization.Encoding.PEM))
    form = serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    open(files[1], "wb").write(key.private_bytes(serialization.Encoding.PEM, *form))
    return files


class PostOffice:
    """Takes letters, or does not."""

    def __init__(self, folder):
        self.letters = []
        self.lock = threading.Lock()
        self.mood = "well"
        self.tried = threading.Event()
        self.port = free_port()
        self.certificate = certificate(folder)
        password = os.path.join(folder, "password")
        open(password, "w").write(PASSWORD)
        os.chmod(password, 0o600)
        mail = {
            "SERVER": "localhost", "PORT": str(self.port), "SECURITY": "starttls", "TLS_CA": self.certificate[0],
            "USER": "usher", "PASSWORD_FILE": password, "SENDER": "Tickets <tickets@usher.example>", "LETTERS_PER_SECOND": "100",
        }
        # What a node needs to know of it.
        self.settings = {f"USHER_MAIL__{key}": value for key, value in mail.items()}
        self.open()

    def open(self):
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(*self.certificate)

        def let_in(_server, _session, _envelope, _mechanism, given):
            good = (given.login, given.password) == (b"usher", PASSWORD.encode())
            return AuthResult(success=good, handled=good)

        self.controller = Controller(
            self, hostname="127.0.0.1", port=self.port, tls_context=tls, require_starttls=True, auth_required=True, authenticator=let_in
        )
        self.controller.start()

    def close(self):
        self.controller.stop()

    async def handle_RCPT(self, _server, _session, envelope, address, _options):
        if address.startswith("gone"):
            return f"550 5.1.1 <{address}> is no mailbox here"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, _server, _session, envelope):
        self.tried.set()
        if self.mood == "busy":
            return "451 come again later"
        with self.lock:
            self.letters.append((envelope.rcpt_tos, email.message_from_bytes(envelope.content, policy=email.policy.default)))
        return "250 OK"

    def to(self, address):
        with self.lock:
            return [letter for to, letter in self.letters if to == [address]]


def is_over(pid):
    """A process shows as a zombie once its first thread has ended, but keeps its ports and locks until the last one has."""
    try:
        state = open(f"/proc/{pid}/stat").read().rsplit(")", 1)[1].split()[0]
        return state == "Z" and len(os.listdir(f"/proc/{pid}/task")) <= 1
    except (FileNotFoundError, ProcessLookupError):
        return True


def restarted(node, settings, how=signal.SIGTERM):
    """A node of the demo, stopped and started with a mail server: the demo gives it none."""
    os.kill(node["pid"], how)
    until("the end of a node", lambda: is_over(node["pid"]))
    return started(node, settings)


def started(node, settings):
    with open(node["log"], "a") as log:
        child = subprocess.Popen([sys.argv[1], "node", "--config", node["config"]], env={**os.environ, **settings}, stderr=log)
    node["pid"] = child.pid
    until("a node that is ready", lambda: is_ready(node["url"]))
    return child


def is_ready(url):
    try:
        return raw("GET", f"{url.rstrip('/')}/readyz")[0] == 200
    except OSError:
        return False
