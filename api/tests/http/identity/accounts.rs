//! Tests user accounts through the real router: e-mail links, signing in and out, members and their roles.

use serde_json::{Value, json};

use crate::support::{Fixture, Node, TestResponse, id, without_ids};

pub(crate) const PASSWORD: &str = "correct horse battery";

/// A signed-in user's browser, which holds the session cookie.
pub(crate) struct Browser {
    pub(crate) cookie: String,
}

/// The link token in the newest e-mail to an address, and the whole e-mail.
pub(crate) async fn latest_link(node: &Node, to: &str) -> (String, Value) {
    let messages = node.staff("GET", "/api/v1/mails?limit=100", &Value::Null).await.expect(200);
    let message = messages["items"].as_array().unwrap().iter().rfind(|message| message["to"] == to).unwrap().clone();
    let text = message["text"].as_str().unwrap();
    let token = text.split('#').nth(1).and_then(|rest| rest.split_whitespace().next()).unwrap_or_default();
    (token.to_owned(), message)
}

pub(crate) fn cookie(response: &TestResponse) -> String {
    let set = response.header("set-cookie");
    assert!(set.contains("; HttpOnly; SameSite=Lax; "), "{set}");
    set.split(';').next().unwrap().to_owned()
}

/// Registers a user, which also signs them in.
pub(crate) async fn register(node: &Node, email: &str) -> Browser {
    node.buyer("POST", "/api/v1/account/links", &json!({"email": email})).await.expect(202);
    follow_link(node, email).await
}

async fn follow_link(node: &Node, email: &str) -> Browser {
    let (token, _) = latest_link(node, email).await;
    let body = json!({"token": token, "name": "Ada", "password": PASSWORD});
    let response = node.buyer("POST", "/api/v1/account/links/follow", &body).await;
    assert_eq!(response.expect(200)["email"], email);
    Browser { cookie: cookie(&response) }
}

/// Invites a user with the organization's API key, and accepts the invitation.
pub(crate) async fn invite_member(node: &Node, key: &str, organization: &str, email: &str, role: &str) -> Browser {
    let path = format!("/api/v1/organizations/{organization}/invitations");
    node.with_token(key, "POST", &path, &json!({"email": email, "role": role})).await.expect(201);
    follow_link(node, email).await
}

/// Sells a place at the box office to a buyer with this e-mail address. Returns the order's id.
async fn sell_to(node: &Node, fixture: &Fixture, place: &str, email: &str) -> String {
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": [place]})).await.expect(201);
    let body = json!({"holds": [id(&hold)], "buyer": {"name": "Ada", "email": email, "phone": "+43 1"},
        "payment": {"method": "box_office", "kind": "cash"}});
    id(&node.staff("POST", "/api/v1/orders", &body).await.expect(201))
}

async fn sign_in(node: &Node, email: &str, password: &str) -> TestResponse {
    node.buyer("POST", "/api/v1/sessions", &json!({"email": email, "password": password})).await
}

impl Browser {
    pub(crate) fn cookie(&self) -> &str {
        &self.cookie
    }

    /// Enters the password again, and returns the token for `X-Confirmation`.
    pub(crate) async fn confirm(&self, node: &Node) -> String {
        let confirmed =
            self.request(node, "POST", "/api/v1/account/confirmation", &json!({"password": PASSWORD})).await;
        confirmed.expect(200)["token"].as_str().unwrap().to_owned()
    }

    pub(crate) async fn put_with(&self, node: &Node, confirmation: &str, path: &str, body: &Value) -> TestResponse {
        let headers = [("cookie", &*self.cookie), ("sec-fetch-site", "same-origin"), ("x-confirmation", confirmation)];
        node.request("PUT", path, &headers, body).await
    }

    pub(crate) async fn request(&self, node: &Node, method: &str, path: &str, body: &Value) -> TestResponse {
        let headers = [("cookie", self.cookie.as_str()), ("sec-fetch-site", "same-origin")];
        node.request(method, path, &headers, body).await
    }
}

#[tokio::test]
async fn user_registers_signs_in_and_out() {
    let node = Node::start().await;
    let ada = register(&node, "ada@example.org").await;
    let account = ada.request(&node, "GET", "/api/v1/account", &Value::Null).await.expect(200);
    assert_eq!(
        (&account["name"], &account["operator"], &account["organizations"]),
        (&json!("Ada"), &json!(false), &json!([]))
    );
    let phone = sign_in(&node, "ADA@example.org", PASSWORD).await;
    assert_eq!(phone.expect(201), account);
    let phone = Browser { cookie: cookie(&phone) };
    let sessions = ada.request(&node, "GET", "/api/v1/sessions", &Value::Null).await.expect(200);
    let current: Vec<_> = sessions["items"].as_array().unwrap().iter().map(|s| s["current"].clone()).collect();
    assert_eq!(current, [json!(true), json!(false)]);

    let out = phone.request(&node, "POST", "/api/v1/sessions/sign-out", &Value::Null).await;
    out.expect(204);
    assert!(out.header("set-cookie").contains("Max-Age=0"));
    phone.request(&node, "GET", "/api/v1/account", &Value::Null).await.problem(401, "token-missing");
    ada.request(&node, "GET", "/api/v1/account", &Value::Null).await.expect(200);
    for (browser, signed_in) in [(&phone, false), (&ada, true)] {
        let status = browser.request(&node, "GET", "/api/v1/sessions/status", &Value::Null).await;
        assert_eq!(
            (status.expect(200)["signed_in"].take(), status.header("cache-control")),
            (json!(signed_in), "no-store")
        );
    }
    // A forged cookie grants no access, and does not break public routes.
    for forged in ["usher_session=nonsense", &ada.cookie.replace("uss_", "usl_"), &format!("{}x", ada.cookie)] {
        let forged = Browser { cookie: forged.to_owned() };
        forged.request(&node, "GET", "/api/v1/account", &Value::Null).await.problem(401, "token-missing");
        forged.request(&node, "GET", "/api/v1/events", &Value::Null).await.expect(200);
    }
}

#[tokio::test]
async fn responses_do_not_reveal_who_has_an_account() {
    let node = Node::start().await;
    register(&node, "ada@example.org").await;
    let status_and_body = |response: &TestResponse| {
        let mut body: Value = if response.body.is_empty() { Value::Null } else { response.json() };
        body.as_object_mut().and_then(|body| body.remove("request_id"));
        (response.status, body)
    };
    let wrong = sign_in(&node, "ada@example.org", "another password").await;
    wrong.problem(401, "sign-in-failed");
    assert_eq!(
        status_and_body(&wrong),
        status_and_body(&sign_in(&node, "nobody@example.org", "another password").await)
    );
    let request_link = async |email: &str| node.buyer("POST", "/api/v1/account/links", &json!({"email": email})).await;
    assert_eq!(
        status_and_body(&request_link("ada@example.org").await),
        status_and_body(&request_link("nobody@example.org").await)
    );
    request_link("no address").await.problem(422, "rule-violated");
}

#[tokio::test]
async fn link_works_once_and_a_retry_gets_the_same_response() {
    let node = Node::start().await;
    node.buyer("POST", "/api/v1/account/links", &json!({"email": "ada@example.org"})).await.expect(202);
    let (token, _) = latest_link(&node, "ada@example.org").await;
    let body = |password: &str| json!({"token": token, "name": "Ada", "password": password});
    let path = "/api/v1/account/links/follow";
    for bad in ["too short", "password1234", &"x".repeat(300)] {
        node.buyer("POST", path, &body(bad)).await.problem(422, "rule-violated");
    }
    let idempotency_header = [("idempotency-key", "a key that nobody guesses".replace(' ', "-"))];
    let idempotency_header: Vec<(&str, &str)> =
        idempotency_header.iter().map(|(name, key)| (*name, key.as_str())).collect();
    let first = node.request("POST", path, &idempotency_header, &body(PASSWORD)).await;
    let again = node.request("POST", path, &idempotency_header, &body(PASSWORD)).await;
    assert_eq!(first.expect(200), again.expect(200));
    assert!(
        !cookie(&first).is_empty() && !cookie(&again).is_empty(),
        "whoever lost the answer is signed in by the next"
    );
    node.buyer("POST", path, &body(PASSWORD)).await.problem(404, "not-found");
    assert!(
        !latest_link(&node, "ada@example.org").await.0.contains(&token),
        "who reads letters cannot follow it either"
    );
    node.buyer("POST", path, &json!({"token": "usl_x", "password": PASSWORD})).await.problem(404, "not-found");
}

#[tokio::test]
async fn password_can_be_changed_and_reset() {
    let node = Node::start().await;
    let ada = register(&node, "ada@example.org").await;
    let elsewhere = Browser { cookie: cookie(&sign_in(&node, "ada@example.org", PASSWORD).await) };
    let change = |current: &str, new: &str| json!({"current": current, "new": new});
    let path = "/api/v1/account/password";
    ada.request(&node, "PUT", path, &change("not this one", "a new password")).await.problem(422, "rule-violated");
    ada.request(&node, "PUT", path, &change(PASSWORD, "short")).await.problem(422, "rule-violated");
    ada.request(&node, "PUT", path, &change(PASSWORD, "a new password")).await.expect(200);
    ada.request(&node, "GET", "/api/v1/account", &Value::Null).await.expect(200);
    elsewhere.request(&node, "GET", "/api/v1/account", &Value::Null).await.problem(401, "token-missing");
    sign_in(&node, "ada@example.org", PASSWORD).await.problem(401, "sign-in-failed");
    sign_in(&node, "ada@example.org", "a new password").await.expect(201);

    let back = register(&node, "ada@example.org").await;
    ada.request(&node, "GET", "/api/v1/account", &Value::Null).await.problem(401, "token-missing");
    back.request(&node, "GET", "/api/v1/account", &Value::Null).await.expect(200);
    sign_in(&node, "ada@example.org", PASSWORD).await.expect(201);
}

#[tokio::test]
async fn email_address_is_changed_through_a_link() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let ada = register(&node, "ada@example.org").await;
    let guest = sell_to(&node, &fixture, "1-1", "ada@example.org").await;
    let request_link = async |body: &Value| ada.request(&node, "POST", "/api/v1/account/links", body).await;
    // The password is required, so that an unattended browser is not enough to take over the account.
    request_link(&json!({"email": "new@example.org"})).await.problem(422, "rule-violated");
    request_link(&json!({"email": "new@example.org", "password": "not hers at all"}))
        .await
        .problem(422, "rule-violated");
    request_link(&json!({"email": "new@example.org", "password": PASSWORD})).await.expect(202);
    let (token, _) = latest_link(&node, "new@example.org").await;
    // Only the account's own session can follow the link. If it was sent to a stranger's address, the stranger cannot
    // be tricked into entering a password.
    let (path, body) = ("/api/v1/account/links/follow", json!({"token": token, "password": "typed in good faith"}));
    let eve = register(&node, "eve@example.org").await;
    node.buyer("POST", path, &body).await.problem(401, "token-missing");
    eve.request(&node, "POST", path, &body).await.problem(401, "token-missing");
    let followed = ada.request(&node, "POST", path, &json!({"token": token})).await;
    assert_eq!(followed.expect(200)["email"], "new@example.org");
    let orders = ada.request(&node, "GET", "/api/v1/account/orders", &Value::Null).await.expect(200);
    assert_eq!(id(&orders["items"][0]), guest, "what was bought with the old address stays hers");
    assert_eq!(orders["items"][0]["buyer"]["email"], "new@example.org");
    assert_eq!(followed.header("set-cookie"), "", "a link to an address signs nobody in");
    assert_eq!(latest_link(&node, "ada@example.org").await.1["subject"], "Your address was changed");
    sign_in(&node, "ada@example.org", PASSWORD).await.problem(401, "sign-in-failed");
    sign_in(&node, "new@example.org", PASSWORD).await.expect(201);
    let renamed = ada.request(&node, "PATCH", "/api/v1/account", &json!({"name": "Lovelace"})).await;
    assert_eq!(renamed.expect(200)["name"], "Lovelace");
    let stale = [("cookie", ada.cookie.as_str()), ("if-match", "\"1\"")];
    node.request("PATCH", "/api/v1/account", &stale, &json!({"name": "Other"}))
        .await
        .problem(412, "precondition-failed");
}

#[tokio::test]
async fn roles_limit_members_and_change_immediately() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let organization = node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200);
    let organization = id(&organization["items"][0]);
    let (members, invitations) = (
        format!("/api/v1/organizations/{organization}/members"),
        format!("/api/v1/organizations/{organization}/invitations"),
    );
    let invite = async |email: &str, role: &str| invite_member(&node, &node.key, &organization, email, role).await;
    let owner = invite("owner@example.org", "owner").await;
    let scanner = invite("door@example.org", "scanner").await;
    let customer = register(&node, "ada@example.org").await;

    let venue = json!({"name": "Cellar", "zone": "UTC"});
    owner.request(&node, "POST", "/api/v1/venues", &venue).await.expect(201);
    let rejected = scanner.request(&node, "POST", "/api/v1/venues", &venue).await.problem(403, "role-required");
    assert_eq!(rejected["scope"], "catalogue");
    customer.request(&node, "POST", "/api/v1/venues", &venue).await.problem(403, "role-required");
    let door = format!("/api/v1/showtimes/{}/door-list", fixture.showtime);
    scanner.request(&node, "GET", &door, &Value::Null).await.expect(200);
    scanner.request(&node, "GET", &members, &Value::Null).await.problem(403, "role-required");

    let list = owner.request(&node, "GET", &members, &Value::Null).await.expect(200);
    let member_path = |email: &str| {
        let items = list["items"].as_array().unwrap();
        format!("{members}/{}", id(items.iter().find(|member| member["email"] == email).unwrap()))
    };
    let (own, theirs) = (member_path("owner@example.org"), member_path("door@example.org"));
    owner.request(&node, "PATCH", &theirs, &json!({"role": "staff"})).await.expect(200);
    scanner.request(&node, "POST", "/api/v1/venues", &venue).await.expect(201);
    owner.request(&node, "DELETE", &theirs, &Value::Null).await.expect(204);
    scanner.request(&node, "GET", &door, &Value::Null).await.problem(403, "role-required");
    owner.request(&node, "DELETE", &own, &Value::Null).await.problem(409, "conflict");
    owner.request(&node, "PATCH", &own, &json!({"role": "staff"})).await.problem(409, "conflict");

    // A revoked invitation's link no longer works.
    let sent = owner.request(&node, "POST", &invitations, &json!({"email": "eve@example.org", "role": "staff"})).await;
    let (token, _) = latest_link(&node, "eve@example.org").await;
    assert_eq!(
        owner.request(&node, "GET", &invitations, &Value::Null).await.expect(200)["items"].as_array().unwrap().len(),
        1
    );
    owner.request(&node, "DELETE", &format!("{invitations}/{}", id(&sent.expect(201))), &Value::Null).await.expect(204);
    let body = json!({"token": token, "name": "Eve", "password": PASSWORD});
    node.buyer("POST", "/api/v1/account/links/follow", &body).await.problem(404, "not-found");

    // Another organization's key gets 404 for these resources.
    let created = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let foreign = created["key"].as_str().unwrap();
    for (method, path, body) in [
        ("GET", &members, Value::Null),
        ("GET", &invitations, Value::Null),
        ("POST", &invitations, json!({"email": "spy@example.org", "role": "owner"})),
        ("PATCH", &own, json!({"role": "scanner"})),
        ("DELETE", &own, Value::Null),
    ] {
        node.with_token(foreign, method, path, &body).await.problem(404, "not-found");
        node.buyer(method, path, &body).await.problem(401, "token-missing");
        customer.request(&node, method, path, &body).await.problem(403, "role-required");
    }

    // A member of two organizations must choose one with a header.
    let other = format!("/api/v1/organizations/{}/invitations", id(&created));
    node.with_token(foreign, "POST", &other, &json!({"email": "owner@example.org", "role": "staff"})).await.expect(201);
    let (token, _) = latest_link(&node, "owner@example.org").await;
    let wrong = json!({"token": token, "password": "not the account's"});
    let followed = node.buyer("POST", "/api/v1/account/links/follow", &wrong).await;
    followed.expect(200);
    assert_eq!(followed.header("set-cookie"), "", "an invitation is no way around the password");
    owner.request(&node, "GET", &members, &Value::Null).await.problem(403, "role-required");
    let headers_for = |organization: &str| {
        vec![("cookie".to_owned(), owner.cookie.clone()), ("x-organization".to_owned(), organization.to_owned())]
    };
    for (organization, status) in [(organization.clone(), 200), (id(&created), 403), ("nonsense".to_owned(), 400)] {
        let headers = headers_for(&organization);
        let headers: Vec<(&str, &str)> = headers.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        node.request("GET", &members, &headers, &Value::Null).await.expect(status);
    }
}

#[tokio::test]
async fn operators_have_access_only_to_cluster_routes() {
    let node = Node::start().await;
    let ada = register(&node, "ada@example.org").await;
    let user = id(&ada.request(&node, "GET", "/api/v1/account", &Value::Null).await.expect(200));
    let path = format!("/api/v1/cluster/operators/{user}");
    ada.request(&node, "PUT", &path, &Value::Null).await.problem(403, "role-required");
    node.staff("PUT", &path, &Value::Null).await.expect(200);
    ada.request(&node, "GET", "/api/v1/cluster", &Value::Null).await.expect(200);
    ada.request(&node, "GET", "/api/v1/mails", &Value::Null).await.expect(200);
    ada.request(&node, "GET", "/api/v1/orders", &Value::Null).await.problem(403, "role-required");
    let operators = ada.request(&node, "GET", "/api/v1/cluster/operators", &Value::Null).await.expect(200);
    assert_eq!(operators["items"][0]["email"], "ada@example.org");
    node.staff("DELETE", &path, &Value::Null).await.expect(204);
    ada.request(&node, "GET", "/api/v1/cluster", &Value::Null).await.problem(403, "role-required");
    let nobody = "/api/v1/cluster/operators/usr_00000000000000000000000001";
    node.staff("PUT", nobody, &Value::Null).await.problem(404, "not-found");
}

#[tokio::test]
async fn cross_origin_writes_with_a_session_are_rejected() {
    let node = Node::start().await;
    let ada = register(&node, "ada@example.org").await;
    let headers_with = |name: &'static str, value: &'static str| {
        vec![("cookie", ada.cookie.as_str()), (name, value), ("host", "tickets.example")]
    };
    let rename = json!({"name": "Eve"});
    for (name, value) in [
        ("sec-fetch-site", "cross-site"),
        ("sec-fetch-site", "same-site"),
        ("origin", "https://evil.example"),
        ("origin", "null"),
    ] {
        node.request("PATCH", "/api/v1/account", &headers_with(name, value), &rename)
            .await
            .problem(403, "cross-origin");
        node.request("GET", "/api/v1/account", &headers_with(name, value), &Value::Null).await.expect(200);
    }
    for (name, value) in [("sec-fetch-site", "same-origin"), ("origin", "https://tickets.example"), ("x-nothing", "")] {
        node.request("PATCH", "/api/v1/account", &headers_with(name, value), &rename).await.expect(200);
    }
}

#[tokio::test]
async fn password_guessing_is_rate_limited() {
    let node = Node::start().await;
    register(&node, "ada@example.org").await;
    for _ in 0..10 {
        sign_in(&node, "ada@example.org", "another password").await.problem(401, "sign-in-failed");
    }
    let rejected = sign_in(&node, "ada@example.org", PASSWORD).await;
    rejected.problem(429, "rate-limited");
    assert!(rejected.header("retry-after").parse::<u32>().unwrap() <= 31);
    sign_in(&node, "grace@example.org", PASSWORD).await.problem(401, "sign-in-failed");
    // Signing in by e-mail link still works.
    register(&node, "ada@example.org").await;
}

#[tokio::test]
async fn deleting_an_account_erases_personal_data() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let ada = register(&node, "ada@example.org").await;
    let order = format!("/api/v1/orders/{}", sell_to(&node, &fixture, "1-1", "ada@example.org").await);
    node.staff("PATCH", &order, &json!({"note": "Ada comes late"})).await.expect(200);
    let path = "/api/v1/account/delete";
    ada.request(&node, "POST", path, &json!({"password": "another password"})).await.problem(422, "rule-violated");
    ada.request(&node, "POST", path, &json!({"password": PASSWORD})).await.expect(204);
    ada.request(&node, "GET", "/api/v1/account", &Value::Null).await.problem(401, "token-missing");
    sign_in(&node, "ada@example.org", PASSWORD).await.problem(401, "sign-in-failed");
    let messages = node.staff("GET", "/api/v1/mails", &Value::Null).await.expect(200);
    assert_eq!(messages["items"], json!([]));
    let order = node.staff("GET", &order, &Value::Null).await.expect(200);
    let text = without_ids(&order);
    assert!(!text.to_lowercase().contains("ada") && !text.contains("+43"), "{order}");
    assert_eq!((&order["state"], &order["tickets"][0]["state"]), (&json!("paid"), &json!("valid")));
}

#[tokio::test]
async fn guest_orders_appear_in_the_account() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let mut orders = Vec::new();
    for (place, email) in [("1-1", "ada@example.org"), ("1-3", "Ada@Example.org"), ("1-5", "grace@example.org")] {
        orders.push(sell_to(&node, &fixture, place, email).await);
    }
    let ada = register(&node, "ada@example.org").await;
    let ids = |list: &Value| list["items"].as_array().unwrap().iter().map(id).collect::<Vec<_>>();
    let mine = ada.request(&node, "GET", "/api/v1/account/orders", &Value::Null).await.expect(200);
    assert_eq!(ids(&mine), [orders[1].clone(), orders[0].clone()]);
    let first = ada.request(&node, "GET", "/api/v1/account/orders?limit=1", &Value::Null).await.expect(200);
    let rest = format!("/api/v1/account/orders?limit=1&cursor={}", first["next_cursor"].as_str().unwrap());
    assert_eq!(ids(&ada.request(&node, "GET", &rest, &Value::Null).await.expect(200)), [orders[0].clone()]);
    let path = |nth: usize| format!("/api/v1/orders/{}", orders[nth]);
    let order = ada.request(&node, "GET", &path(0), &Value::Null).await.expect(200);
    let ticket = format!("/api/v1/tickets/{}", id(&order["tickets"][0]));
    assert!(ada.request(&node, "GET", &ticket, &Value::Null).await.expect(200)["code"].is_string());
    ada.request(&node, "GET", &path(2), &Value::Null).await.problem(404, "not-found");
    // When staff correct the buyer's e-mail address, the order moves to the other account.
    node.staff("PATCH", &path(0), &json!({"buyer": {"email": "grace@example.org"}})).await.expect(200);
    ada.request(&node, "GET", &path(0), &Value::Null).await.problem(404, "not-found");
    let grace = register(&node, "grace@example.org").await;
    let hers = grace.request(&node, "GET", "/api/v1/account/orders", &Value::Null).await.expect(200);
    assert_eq!(ids(&hers), [orders[2].clone(), orders[0].clone()]);
}
