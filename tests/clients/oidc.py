#!/usr/bin/env python3
"""OpenID Connect against libraries of another language: Authlib signs a user in (discovery, code with PKCE, refresh,
rotation, reuse, logout), PyJWT checks tokens by the published keys alone, on another node than the one that signed,
before, during and after the key changes; and all of it goes on when the leader is killed.
Usage: oidc.py USHER, the program. Needs: authlib, jwt, requests; faketime. Run by `cargo xtask test clients`."""

import html.parser
import os
import re
import secrets
import signal
import sys
import tempfile
import time
import urllib.parse

import jwt
import requests
from authlib.common.errors import AuthlibBaseError
from authlib.integrations.requests_client import OAuth2Session
from demo import Demo, expect
from needs import lacks

# The demo serves plain HTTP, on this machine only.
os.environ["AUTHLIB_INSECURE_TRANSPORT"] = "1"
REDIRECT = "http://127.0.0.1:1/callback"
# As a program on the user's computer registers it, which gets another port each time it runs.
REGISTERED = "http://127.0.0.1/callback"
PASSWORD = "correct horse battery"
SETTLED_S = 20


def until(what, look):
    """What `look` gives, once it gives anything: other nodes apply a change a moment later, a new leader is found."""
    end = time.monotonic() + SETTLED_S
    while True:
        found = look()
        if found:
            return found
        if time.monotonic() > end:
            sys.exit(f"{what}: not within {SETTLED_S} s")
        time.sleep(0.05)


class Form(html.parser.HTMLParser):
    """The hidden members of a page's form."""

    def __init__(self, text):
        super().__init__()
        self.members = {}
        self.feed(text)

    def handle_starttag(self, tag, attributes):
        attributes = dict(attributes)
        if tag == "input":
            self.members[attributes["name"]] = attributes["value"]


class Run:
    def __init__(self, demo):
        self.demo = demo
        self.urls = [node["url"].rstrip("/") for node in demo.told["nodes"]]
        self.pids = [node["pid"] for node in demo.told["nodes"]]
        self.metadata = requests.get(f"{self.urls[1]}/.well-known/openid-configuration", timeout=20).json()
        self.issuer = self.metadata["issuer"]

    def at(self, endpoint, node=0):
        """An endpoint as another node serves it."""
        return self.metadata[endpoint].replace(self.issuer, self.urls[node])

    def published(self, node):
        """The keys that a node publishes. A follower learns of a new one a moment after the leader."""
        return requests.get(self.at("jwks_uri", node), timeout=20).json()["keys"]

    def checked(self, token, audience, node=1):
        """What a token says, by the keys that a node publishes and by nothing else."""
        until("the token's key", lambda: any(key["kid"] == kid(token) for key in self.published(node)))
        keys = jwt.PyJWKClient(self.at("jwks_uri", node), cache_keys=False)
        key = keys.get_signing_key_from_jwt(token)
        # Its clock is not turned with the nodes': times are looked at by the nodes.
        options = {"require": ["exp", "iat", "iss", "aud", "sub"], "verify_exp": False, "verify_iat": False}
        return jwt.decode(token, key.key, algorithms=["RS256"], audience=audience, issuer=self.issuer, options=options)

    def account(self, email, role):
        """A browser in which somebody who was invited is signed in."""
        organization = self.demo.told["organization"]
        self.demo.staff("POST", f"/api/v1/organizations/{organization}/invitations", {"email": email, "role": role})
        mails = self.demo.staff("GET", f"/api/v1/mails?to={email}")["items"]
        link = [re.search(r"usl_[\w-]+", mail["text"]) for mail in mails if mail["to"] == email][-1]
        browser = requests.Session()
        body = {"token": link.group(), "name": "Ada", "password": PASSWORD}
        answer = browser.post(f"{self.urls[0]}/api/v1/account/links/follow", json=body, timeout=20)
        expect(True, answer.ok, f"following the link: {answer.text}")
        return browser

    def client(self, **body):
        return self.demo.staff("POST", "/api/v1/clients", {"name": "Till", "redirect_uris": [REGISTERED], **body})

    def session(self, client, method="client_secret_basic"):
        return OAuth2Session(
            client["id"],
            client.get("secret"),
            scope="openid profile email read",
            redirect_uri=REDIRECT,
            token_endpoint_auth_method=method,
            code_challenge_method="S256",
        )

    def sign_in(self, browser, session, node=0):
        """Sends the browser through the page; tokens and the nonce."""
        verifier, nonce = secrets.token_urlsafe(48), secrets.token_urlsafe(12)
        url, state = session.create_authorization_url(
            self.at("authorization_endpoint", node), code_verifier=verifier, nonce=nonce
        )
        # Cookies know no ports: the browser is signed in on all nodes of the demo.
        page = browser.get(url, timeout=20, allow_redirects=False)
        if page.status_code == 200:
            form = {**Form(page.text).members, "decision": "allow"}
            page = browser.post(url.split("?")[0], data=form, timeout=20, allow_redirects=False)
        expect(303, page.status_code, f"asking the user: {page.text}")
        back = page.headers["location"]
        says = urllib.parse.parse_qs(urllib.parse.urlsplit(back).query)
        expect([self.issuer], says["iss"], "who answers")

        def fetch():
            try:
                return session.fetch_token(
                    self.at("token_endpoint", node), authorization_response=back, state=state, code_verifier=verifier
                )
            except requests.HTTPError as error:
                # The first client's first token may come before the first key.
                expect(503, error.response.status_code, "fetching tokens")

        return until("tokens", fetch), nonce

    def reads(self, token, node):
        headers = {"authorization": f"Bearer {token}"}
        return requests.get(f"{self.urls[node]}/api/v1/orders?limit=1", headers=headers, timeout=20).status_code

    def info(self, token, node):
        headers = {"authorization": f"Bearer {token}"}
        answers = [requests.request(method, self.at("userinfo_endpoint", node), headers=headers, timeout=20) for method in ("GET", "POST")]
        expect(answers[0].json(), answers[1].json(), "userinfo by POST")
        return answers[0].json()


def refused(session, run, token, node=0):
    try:
        session.refresh_token(run.at("token_endpoint", node), refresh_token=token)
    except AuthlibBaseError as error:
        return error.error
    return None


def flow(run, browser, client):
    """Code with PKCE, userinfo, refresh, rotation, reuse."""
    session = run.session(client)
    tokens, nonce = run.sign_in(browser, session)
    who = run.checked(tokens["id_token"], client["id"])
    expect((nonce, "ada@example.org", True), (who["nonce"], who["email"], who["email_verified"]), "the ID token")
    says = run.checked(tokens["access_token"], run.issuer, node=2)
    expect(
        (who["sub"], client["id"], run.demo.told["organization"], ["staff"], "openid profile email read"),
        (says["sub"], says["client_id"], says["organization"], says["roles"], says["scope"]),
        "the access token",
    )
    for node in range(3):
        expect(200, run.reads(tokens["access_token"], node), f"a token of one node on node {node + 1}")
    expect((who["sub"], "Ada"), (lambda info: (info["sub"], info["name"]))(run.info(tokens["access_token"], 2)), "userinfo")

    first = tokens["refresh_token"]
    second = dict(session.refresh_token(run.at("token_endpoint", 1), refresh_token=first))
    again = dict(session.refresh_token(run.at("token_endpoint", 2), refresh_token=first))
    expect(second["refresh_token"], again["refresh_token"], "a refresh whose answer was lost")
    third = dict(session.refresh_token(run.at("token_endpoint"), refresh_token=second["refresh_token"]))
    expect("invalid_grant", refused(session, run, first), "an old refresh token")
    expect("invalid_grant", refused(session, run, third["refresh_token"], 1), "the family of an old refresh token")
    for node in range(3):
        until("the end of a grant", lambda node=node: run.reads(third["access_token"], node) == 401)


def public(run, browser):
    """A program without a secret, and one that acts for itself."""
    client = run.client(scopes=["read"], confidential=False)
    tokens, _ = run.sign_in(browser, run.session(client, "none"), 1)
    expect(200, run.reads(tokens["access_token"], 2), "a token of a client without a secret")
    own = run.client(scopes=["read"], confidential=True)
    session = OAuth2Session(own["id"], own["secret"], token_endpoint_auth_method="client_secret_post")
    token = session.fetch_token(run.at("token_endpoint"), grant_type="client_credentials", scope="read")
    expect(own["id"], run.checked(token["access_token"], run.issuer)["sub"], "a client's own token")
    active = session.introspect_token(run.at("introspection_endpoint", 1), token=tokens["refresh_token"]).json()
    expect((True, client["id"]), (active["active"], active["client_id"]), "introspection")
    session = run.session(client, "none")
    answer = session.revoke_token(run.at("revocation_endpoint"), token=tokens["refresh_token"])
    expect(200, answer.status_code, f"revocation: {answer.text}")
    until("the end of what was revoked", lambda: run.reads(tokens["access_token"], 2) == 401)


def anew(run, browser, client):
    """A program wants the user to sign in now: once, and not again and again."""
    url, _ = run.session(client).create_authorization_url(
        run.at("authorization_endpoint"), code_verifier=secrets.token_urlsafe(48), max_age=0
    )
    sent = browser.get(url, timeout=20, allow_redirects=False).headers["location"]
    back = urllib.parse.parse_qs(urllib.parse.urlsplit(sent).query)["next"][0]
    answer = browser.post(f"{run.urls[0]}/api/v1/sessions", json={"email": "ada@example.org", "password": PASSWORD}, timeout=20)
    expect(201, answer.status_code, f"signing in anew: {answer.text}")
    expect(200, browser.get(run.urls[0] + back, timeout=20, allow_redirects=False).status_code, "coming back from signing in")


def leader_lost(run, browser, client):
    """What was acknowledged holds on the next leader."""
    session = run.session(client)
    tokens, _ = run.sign_in(browser, session)
    rest = run.account("grace@example.org", "staff")
    cluster = run.demo.cluster()
    url = next(node["public_url"] for node in cluster["nodes"] if node["id"] == cluster["leader"])
    leader = run.urls.index(url.rstrip("/"))
    others = [i for i in range(3) if i != leader]
    os.kill(run.pids[leader], signal.SIGKILL)
    node = others[0]

    def refresh():
        try:
            return dict(session.refresh_token(run.at("token_endpoint", node), refresh_token=tokens["refresh_token"]))
        except requests.HTTPError as error:
            # The outcome is unknown: the very same request again.
            expect(503, error.response.status_code, "refreshing while there is no leader")

    after = until("a refresh on the next leader", refresh)
    repeat = dict(session.refresh_token(run.at("token_endpoint", others[1]), refresh_token=tokens["refresh_token"]))
    expect(after["refresh_token"], repeat["refresh_token"], "a refresh that is repeated")
    expect(200, run.reads(after["access_token"], others[1]), "a token after the leader was lost")
    for who in (browser, rest):
        expect(True, who.get(f"{run.urls[node]}/api/v1/account", timeout=20).ok, "a session after the leader was lost")
    again, _ = run.sign_in(rest, run.session(client), node)
    expect(200, run.reads(again["access_token"], others[1]), "a code through the next leader")


def out(run, browser, client):
    """A program signs the user out."""
    client = {**client, **run.demo.staff("PATCH", f"/api/v1/clients/{client['id']}", {"logout_uris": [REDIRECT]})}
    tokens, _ = run.sign_in(browser, run.session(client))
    query = {"id_token_hint": tokens["id_token"], "post_logout_redirect_uri": REDIRECT, "state": "s"}
    answer = browser.get(run.at("end_session_endpoint"), params=query, timeout=20, allow_redirects=False)
    expect((303, f"{REDIRECT}?state=s"), (answer.status_code, answer.headers.get("location")), "signing out")
    expect(401, browser.get(f"{run.urls[0]}/api/v1/account", timeout=20).status_code, "who is signed out")


def kid(token):
    return jwt.get_unverified_header(token)["kid"]


def own_token(run, client):
    session = OAuth2Session(client["id"], client["secret"])
    return session.fetch_token(run.at("token_endpoint"), grant_type="client_credentials", scope="read")["access_token"]


def main():
    with tempfile.TemporaryDirectory() as folder:
        demo = Demo(folder, nodes=3)
        with demo:
            run = Run(demo)
            client = run.client(scopes=["read", "sell"], confidential=True)
            browser = run.account("ada@example.org", "staff")
            flow(run, browser, client)
            public(run, browser)
            anew(run, browser, client)
            out(run, browser, client)
            before = own_token(run, client)
            demo.staff("POST", "/api/v1/cluster/signing-keys")
            for node in range(3):
                until("the next key", lambda node=node: len(run.published(node)) > 1)
            published = run.published(2)
            expect(2, len(published), "keys that are published")
            during = own_token(run, client)
            expect(kid(before), kid(during), "the key that signs while the next is published")
            for token in (before, during):
                run.checked(token, run.issuer, node=2)
                expect(200, run.reads(token, 2), "a token while the next key is published")
            browser = run.account("alan@example.org", "staff")
            leader_lost(run, browser, client)
        if lacks("the change to the next signing key of OpenID Connect", "faketime"):
            return
        # A quarter of an hour later.
        demo.later = "+16m"
        with demo:
            run = Run(demo)
            # Nodes that have just started agree on the time first.
            until("the next key to sign", lambda: kid(own_token(run, client)) != kid(before))
            after = own_token(run, client)
            expect([key["kid"] for key in published if key["kid"] != kid(before)], [kid(after)], "the next key")
            run.checked(after, run.issuer, node=2)
            expect(200, run.reads(after, 2), "a token of the next key")
            run.checked(before, run.issuer, node=1)
            expect(401, run.reads(before, 1), "a token that is too old")
    print("Authlib and PyJWT agree with the provider")


if __name__ == "__main__":
    main()
