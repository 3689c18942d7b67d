"""aiosmtpd with STARTTLS and a password, for `mail-server.mjs`. Prints each e-mail as a line of JSON until its input ends."""

import json
import ssl
import sys

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult

port, certificate, key, password = sys.argv[1:]


class Printer:
    async def handle_RCPT(self, _server, _session, envelope, address, _options):
        if address.startswith("nobody@"):
            return "550 5.1.1 No such user"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, _server, _session, envelope):
        print(json.dumps({"to": envelope.rcpt_tos[0], "text": envelope.content.decode()}), flush=True)
        return "250 OK"


def authenticate(_server, _session, _envelope, _mechanism, given):
    return AuthResult(success=(given.login, given.password) == (b"usher", password.encode()), handled=False)


tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
tls.load_cert_chain(certificate, key)
options = {"tls_context": tls, "require_starttls": True, "auth_required": True, "authenticator": authenticate}
Controller(Printer(), hostname="127.0.0.1", port=int(port), ready_timeout=60, **options).start()
print("{}", flush=True)
sys.stdin.read()
