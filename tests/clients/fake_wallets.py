"""Stand-ins on this machine for Apple and Google: a certificate authority, a push service over HTTP/2 (the library h2)
that wants a client certificate, and Google's REST API, which holds what it gets against Google's discovery document.
Not run by itself."""

import http.server
import json
import socket
import ssl
import sys
import threading
from contextlib import suppress
from datetime import datetime, timedelta, timezone
from importlib.resources import files
from typing import Any
from urllib.parse import parse_qs, urlsplit

import h2.config
import h2.connection
import h2.events
import jwt
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.x509.oid import NameOID

Json = dict[str, Any]
PASS_TYPE, TEAM = "pass.org.example.tickets", "A1B2C3D4E5"
ISSUER, ACCOUNT = "3388000000012345678", "passes@example.iam.gserviceaccount.com"
DISCOVERY = json.loads((files("googleapiclient") / "discovery_cache/documents/walletobjects.v1.json").read_bytes())


class Identity:
    """An RSA key with its certificate."""

    def __init__(self, name: str, by: "Identity | None" = None, days: int = 365):
        self.key = rsa.generate_private_key(65537, 2048)
        signs_passes = name.startswith("pass.")
        parts = [(NameOID.USER_ID, name)] * signs_passes + [(NameOID.COMMON_NAME, name), (NameOID.ORGANIZATIONAL_UNIT_NAME, TEAM)]
        self.name = x509.Name([x509.NameAttribute(*part) for part in parts])
        now = datetime.now(timezone.utc).replace(microsecond=0)
        self.until = now + timedelta(days=days)
        made = (
            x509.CertificateBuilder().subject_name(self.name).issuer_name((by or self).name).public_key(self.key.public_key())
            .serial_number(x509.random_serial_number()).not_valid_before(now - timedelta(days=9)).not_valid_after(self.until)
            .add_extension(x509.BasicConstraints(not signs_passes, None), True).sign((by or self).key, hashes.SHA256())
        )
        self.certificate = made.public_bytes(serialization.Encoding.PEM).decode()

    def pem(self, form: serialization.PrivateFormat = serialization.PrivateFormat.PKCS8, password: bytes = b"") -> str:
        lock = serialization.BestAvailableEncryption(password) if password else serialization.NoEncryption()
        return self.key.private_bytes(serialization.Encoding.PEM, form, lock).decode()


class PushService:
    """`pushed` has the token of each notification that was taken; `refusals` says what a token gets instead."""

    def __init__(self, tls: tuple[str, str], root: Identity):
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.context.load_cert_chain(*tls)
        self.context.load_verify_locations(cadata=root.certificate)
        self.context.verify_mode = ssl.CERT_REQUIRED
        self.context.set_alpn_protocols(["h2"])
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.url = f"https://localhost:{self.listener.getsockname()[1]}"
        self.pushed: list[str] = []
        self.refusals: dict[str, tuple[int, str]] = {}
        self.connections = 0
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self) -> None:
        while True:
            threading.Thread(target=self.serve, args=[self.listener.accept()[0]], daemon=True).start()

    def serve(self, plain: socket.socket) -> None:
        self.connections += 1
        with suppress(ConnectionError), self.context.wrap_socket(plain, server_side=True) as stream:
            assert stream.selected_alpn_protocol() == "h2"
            subject = dict(part[0] for part in (stream.getpeercert() or {})["subject"])  # type: ignore[misc]
            connection = h2.connection.H2Connection(h2.config.H2Configuration(client_side=False, header_encoding="ascii"))
            connection.initiate_connection()
            connection.ping(b"anybody?")
            head: dict[Any, Any] = {}
            while received := stream.recv(65_536):
                for event in connection.receive_data(received):
                    if isinstance(event, h2.events.RequestReceived):
                        head = dict(event.headers)
                    elif isinstance(event, h2.events.DataReceived):
                        assert (head[":method"], head["apns-topic"], event.data) == ("POST", subject["userId"], b"{}")
                        self.answer(connection, event.stream_id, head[":path"].removeprefix("/3/device/"))
                stream.sendall(connection.data_to_send())

    def answer(self, connection: h2.connection.H2Connection, stream: int, token: str) -> None:
        status, reason = self.refusals.get(token, (200, ""))
        connection.send_headers(stream, [(":status", str(status)), ("apns-id", "1")], end_stream=not reason)
        if reason:
            connection.send_data(stream, json.dumps({"reason": reason}).encode(), end_stream=True, pad_length=3)
        else:
            self.pushed.append(token)


def conforms(value: Any, schema: Json, at: str) -> None:
    """Raises unless a value is what a schema of the discovery document describes."""
    schema = DISCOVERY["schemas"].get(schema.get("$ref"), schema)
    assert isinstance(value, {"object": dict, "array": list, "string": str}[schema["type"]]), at
    assert value in schema.get("enum", [value]) and value != "", at
    if isinstance(value, list):
        for item in value:
            conforms(item, schema["items"], at)
    elif isinstance(value, dict):
        for name, member in schema["properties"].items():
            assert name in value or not member.get("description", "").startswith("Required."), f"{at}.{name} is missing"
        for name, member in value.items():
            assert not schema["properties"][name].get("deprecated"), f"{at}.{name} is deprecated"
            conforms(member, schema["properties"][name], f"{at}.{name}")


class GoogleHandler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: "Google"

    def handle_any(self) -> None:
        body = self.rfile.read(int(self.headers["content-length"]))
        if self.path == "/token":
            status, answer = self.server.sign_in(parse_qs(body.decode()))
        else:
            assert self.headers["authorization"] == "Bearer granted"
            status, answer = self.server.answer(self.command, self.path, body)
        sent = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("content-length", str(len(sent)))
        self.end_headers()
        self.wfile.write(sent)

    do_GET = do_POST = do_PUT = handle_any

    def log_message(self, *_: object) -> None:
        pass


class Google(http.server.ThreadingHTTPServer):
    """`stored` has classes and objects by their ids."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), GoogleHandler)
        self.url, self.account, self.is_down = f"http://127.0.0.1:{self.server_port}", Identity("account"), False
        self.stored: dict[str, Json] = {}
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, *_: object) -> None:
        """A node that is killed drops its connections."""
        if not isinstance(sys.exception(), ConnectionError):
            super().handle_error(None, ("", 0))

    def sign_in(self, form: dict[str, list[str]]) -> tuple[int, Json]:
        assert form["grant_type"] == ["urn:ietf:params:oauth:grant-type:jwt-bearer"]
        try:
            claims = jwt.decode(form["assertion"][0], self.account.key.public_key(), ["RS256"], audience=f"{self.url}/token", issuer=ACCOUNT)
        except jwt.InvalidSignatureError:
            return 400, {"error": "invalid_grant", "error_description": "Invalid JWT Signature."}
        assert claims["scope"] in DISCOVERY["auth"]["oauth2"]["scopes"] and claims["exp"] - claims["iat"] <= 3600
        return 200, {"access_token": "granted", "expires_in": 3599, "token_type": "Bearer"}

    def answer(self, verb: str, target: str, body: bytes) -> tuple[int, Json]:
        if self.is_down:
            return 503, {"error": {"message": "Try again later."}}
        url, resource = urlsplit(target), json.loads(body or b"{}")
        methods = (method for kind in ["eventticketclass", "eventticketobject"] for method in DISCOVERY["resources"][kind]["methods"].values())
        method = next(m for m in methods if (m["httpMethod"], "/" + m["path"].format(resourceId=resource.get("id"))) == (verb, url.path))
        query = parse_qs(url.query)
        assert query.keys() <= method.get("parameters", {}).keys()
        if verb == "GET":
            return (200, {}) if query["issuerId"] == [ISSUER] else (403, {"error": {"message": "Permission denied."}})
        conforms(resource, method["request"], method["request"]["$ref"])
        assert resource["id"].startswith(f"{ISSUER}.") and ("classId" not in resource or resource["classId"] in self.stored)
        if (resource["id"] in self.stored) != (verb == "PUT"):
            return (404 if verb == "PUT" else 409), {"error": {"message": "Not found, or there already."}}
        self.stored[resource["id"]] = resource
        return 200, resource
