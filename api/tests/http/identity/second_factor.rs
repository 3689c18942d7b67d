//! The second factor (setting it up, signing in, single-use codes, turning it off) and the personal data export.

use std::fmt::Write as _;
use std::sync::Arc;

use aws_lc_rs::hmac::{HMAC_SHA1_FOR_LEGACY_USE_ONLY, Key, sign};
use raft::SystemClock;
use serde_json::{Value, json};

use crate::identity::accounts::{Browser, PASSWORD, cookie, invite_member, latest_link, register};
use crate::identity::audit::wait_for_audited_names;
use crate::support::{Fixture, Node, TestResponse, id};

/// The TOTP code that an authenticator app shows for `secret`, `steps_ahead` 30-second steps from now.
pub(crate) fn totp_code(node: &Node, secret: &str, steps_ahead: u64) -> String {
    let alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    let bits = secret.chars().fold(String::new(), |mut bits, c| {
        write!(bits, "{:05b}", alphabet.find(c).unwrap()).unwrap();
        bits
    });
    let key: Vec<u8> =
        bits.as_bytes().as_chunks::<8>().0.iter().map(|byte| byte.iter().fold(0, |n, b| n << 1 | (b - b'0'))).collect();
    let step = node.clock.wall_ms() / 30_000 + steps_ahead;
    let tag = sign(&Key::new(HMAC_SHA1_FOR_LEGACY_USE_ONLY, &key), &step.to_be_bytes());
    let at = usize::from(tag.as_ref()[19] & 15);
    let number = u32::from_be_bytes(tag.as_ref()[at..at + 4].try_into().unwrap()) & 0x7fff_ffff;
    format!("{:06}", number % 1_000_000)
}

pub(crate) async fn sign_in(node: &Node, email: &str, code: Option<&str>) -> TestResponse {
    let body = json!({"email": email, "password": PASSWORD, "code": code});
    node.buyer("POST", "/api/v1/sessions", &body).await
}

const PATH: &str = "/api/v1/account/second-factor";

/// Sets up a second factor. Returns the secret and the recovery codes.
pub(crate) async fn enrol_second_factor(node: &Node, browser: &Browser) -> (String, Vec<String>) {
    let offer = browser.request(node, "POST", PATH, &Value::Null).await.expect(200);
    let secret = offer["secret"].as_str().unwrap().to_owned();
    assert!(offer["uri"].as_str().unwrap().contains(&secret) && offer["qr"].as_str().unwrap().starts_with("<svg "));
    let confirmation = |code: &str, password: &str| json!({"seed": offer["seed"], "code": code, "password": password});
    let shown = totp_code(node, &secret, 0);
    browser.request(node, "PUT", PATH, &confirmation("000000", PASSWORD)).await.problem(422, "rule-violated");
    browser.request(node, "PUT", PATH, &confirmation(&shown, "another password")).await.problem(422, "rule-violated");
    let confirmed = browser.request(node, "PUT", PATH, &confirmation(&shown, PASSWORD)).await.expect(200);
    let codes = confirmed["recovery_codes"].as_array().unwrap().iter().map(|code| code.as_str().unwrap().to_owned());
    (secret, codes.collect())
}

#[tokio::test]
async fn a_password_alone_does_not_sign_in_with_a_second_factor() {
    let node = Node::start().await;
    let email = "ada@example.org";
    let ada = register(&node, email).await;
    let elsewhere = Browser { cookie: cookie(&sign_in(&node, email, None).await) };
    let (secret, recovery) = enrol_second_factor(&node, &ada).await;
    assert_eq!(recovery.len(), 10);
    elsewhere.request(&node, "GET", "/api/v1/account", &Value::Null).await.problem(401, "token-missing");
    let account = ada.request(&node, "GET", "/api/v1/account", &Value::Null).await.expect(200);
    assert_eq!(account["second_factor"]["recovery_codes_left"], 10);

    sign_in(&node, email, None).await.problem(401, "code-missing");
    sign_in(&node, email, Some("000000")).await.problem(401, "sign-in-failed");
    let next = totp_code(&node, &secret, 1);
    sign_in(&node, email, Some(&next)).await.expect(201);
    sign_in(&node, email, Some(&next)).await.problem(401, "sign-in-failed");
    sign_in(&node, email, Some(&recovery[3].to_lowercase())).await.expect(201);
    sign_in(&node, email, Some(&recovery[3])).await.problem(401, "sign-in-failed");

    // An e-mailed link sets a new password but does not sign in, so it cannot bypass the second factor.
    node.buyer("POST", "/api/v1/account/links", &json!({"email": email})).await.expect(202);
    let body = json!({"token": latest_link(&node, email).await.0, "password": PASSWORD});
    let followed = node.buyer("POST", "/api/v1/account/links/follow", &body).await;
    followed.expect(200);
    assert_eq!(followed.header("set-cookie"), "");

    // Turning the second factor off needs an unused code.
    let again = Browser { cookie: cookie(&sign_in(&node, email, Some(&recovery[0])).await) };
    let off = format!("{PATH}/remove");
    again.request(&node, "POST", &off, &json!({"code": recovery[0]})).await.problem(409, "conflict");
    let account = again.request(&node, "POST", &off, &json!({"code": recovery[1]})).await.expect(200);
    assert_eq!(account["second_factor"], Value::Null);
    sign_in(&node, email, None).await.expect(201);
}

#[tokio::test]
async fn code_guessing_is_rate_limited_and_an_operator_can_reset_the_factor() {
    let node = Node::start().await;
    let email = "ada@example.org";
    let organization = node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200);
    let organization = id(&organization["items"][0]);
    let ada = invite_member(&node, &node.key, &organization, email, "staff").await;
    let (secret, _) = enrol_second_factor(&node, &ada).await;
    let mut refused = None;
    for _ in 0..11 {
        refused = Some(sign_in(&node, email, Some("000000")).await);
    }
    let refused = refused.unwrap();
    refused.problem(429, "rate-limited");
    assert!(refused.header("retry-after").parse::<u32>().unwrap() > 60);
    sign_in(&node, email, Some(&totp_code(&node, &secret, 1))).await.problem(429, "rate-limited");
    assert_eq!(wait_for_audited_names(&node, "code_guessed").await, ["Ada"]);

    let reset = "/api/v1/cluster/second-factors/reset";
    ada.request(&node, "POST", reset, &json!({"email": email})).await.problem(403, "role-required");
    node.staff("POST", reset, &json!({"email": "nobody@example.org"})).await.problem(404, "not-found");
    node.staff("POST", reset, &json!({"email": email})).await.expect(204);
    node.staff("POST", reset, &json!({"email": email})).await.problem(409, "conflict");
    assert_eq!(latest_link(&node, email).await.1["subject"], "Two-step verification was turned off");
    sign_in(&node, email, None).await.expect(201);
}

#[tokio::test]
async fn operators_must_enrol_first_if_a_second_factor_is_required() {
    let node =
        Node::start_with_config(Arc::new(SystemClock), |config| config.operators_need_second_factor = true).await;
    let ada = register(&node, "ada@example.org").await;
    let account = ada.request(&node, "GET", "/api/v1/account", &Value::Null).await.expect(200);
    assert_eq!(account["second_factor_needed"], false);
    node.staff("PUT", &format!("/api/v1/cluster/operators/{}", id(&account)), &Value::Null).await.expect(200);
    ada.request(&node, "GET", "/api/v1/cluster", &Value::Null).await.problem(403, "second-factor-required");
    let account = ada.request(&node, "GET", "/api/v1/account", &Value::Null).await.expect(200);
    assert_eq!(account["second_factor_needed"], true);
    enrol_second_factor(&node, &ada).await;
    ada.request(&node, "GET", "/api/v1/cluster", &Value::Null).await.expect(200);
}

#[tokio::test]
async fn users_can_export_their_personal_data() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let ada = register(&node, "ada@example.org").await;
    let hold = node.staff("POST", &fixture.holds_path(), &json!({"best_available": {"quantity": 1}})).await.expect(201);
    let order = json!({"holds": [id(&hold)], "buyer": {"name": "Ada", "email": "ada@example.org"},
        "payment": {"method": "box_office", "kind": "cash"}});
    let order = id(&node.staff("POST", "/api/v1/orders", &order).await.expect(201));
    let response = ada.request(&node, "GET", "/api/v1/account/data", &Value::Null).await;
    let data = response.expect(200);
    assert!(response.header("content-disposition").contains("my-data.json"));
    assert_eq!((&data["account"]["email"], id(&data["orders"][0])), (&json!("ada@example.org"), order));
    assert_eq!((data["sessions"].as_array().unwrap().len(), data["orders"].as_array().unwrap().len()), (1, 1));
    assert!(!String::from_utf8_lossy(&response.body).contains("argon2"));
}
