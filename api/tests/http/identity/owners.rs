//! Where buyers' money goes, and how long their data is kept, is for owners to decide.

use std::sync::Arc;

use raft::{Clock as _, ManualClock, SystemClock};
use serde_json::{Value, json};

use crate::identity::accounts::{Browser, invite_member};
use crate::support::{Node, id};

const ACCOUNT: &str = "/api/v1/bank-account";
const FIRST: &str = "DE89 3704 0044 0532 0130 00";
const SECOND: &str = "AT61 1904 3002 3457 3201";

fn account(holder: &str, iban: &str, days: u8) -> Value {
    json!({"offered": true, "holder": holder, "iban": iban, "bic": "", "currency": "EUR", "days": days,
        "grace_days": 3, "share": 25})
}

/// The organization's id, an owner and a member of staff.
async fn members(node: &Node) -> (String, Browser, Browser) {
    let organization = id(&node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200)["items"][0]);
    let owner = invite_member(node, &node.key, &organization, "ada@example.org", "owner").await;
    let staff = invite_member(node, &node.key, &organization, "cy@example.org", "staff").await;
    (organization, owner, staff)
}

/// The recipient and text of each e-mail with these words in its subject.
pub(crate) async fn notices(node: &Node, subject: &str) -> Vec<(String, String)> {
    let mails = node.staff("GET", "/api/v1/mails?limit=100", &Value::Null).await.expect(200);
    let text = |mail: &Value, name: &str| mail[name].as_str().unwrap().to_owned();
    let mails = mails["items"].as_array().unwrap().iter().filter(|mail| text(mail, "subject").contains(subject));
    mails.map(|mail| (text(mail, "to"), text(mail, "text").replace('\n', " "))).collect()
}

#[tokio::test]
async fn staff_change_the_terms_but_not_the_account() {
    let node = Node::start().await;
    let (organization, owner, staff) = members(&node).await;
    staff.request(&node, "PUT", ACCOUNT, &account("House", FIRST, 7)).await.problem(403, "role-required");
    owner.put_with(&node, &owner.confirm(&node).await, ACCOUNT, &account("House", FIRST, 7)).await.expect(200);
    for changed in [account("House", SECOND, 7), account("Cy", FIRST, 7)] {
        assert_eq!(staff.request(&node, "PUT", ACCOUNT, &changed).await.problem(403, "role-required")["scope"], "keys");
    }
    staff.request(&node, "PUT", ACCOUNT, &account("House", FIRST, 14)).await.expect(200);
    assert_eq!(notices(&node, "bank account").await.len(), 1);

    let (retention, months) = (format!("/api/v1/organizations/{organization}/retention"), json!({"months": 1}));
    staff.request(&node, "PUT", &retention, &months).await.problem(403, "role-required");
    owner.put_with(&node, &owner.confirm(&node).await, &retention, &months).await.expect(200);
}

#[tokio::test]
async fn a_key_needs_a_scope_that_only_owners_have_and_every_owner_is_told() {
    let node = Node::start().await;
    node.staff("PUT", ACCOUNT, &account("House", FIRST, 7)).await.expect(200);
    let (organization, ..) = members(&node).await;
    invite_member(&node, &node.key, &organization, "bob@example.org", "owner").await;
    let create_key = async |scopes: Value| {
        let key = node.staff("POST", "/api/v1/keys", &json!({"name": "Accounting", "scopes": scopes})).await;
        key.expect(201)["secret"].as_str().unwrap().to_owned()
    };
    let retention = format!("/api/v1/organizations/{organization}/retention");
    let key = create_key(json!(["catalogue"])).await;
    node.with_token(&key, "PUT", &retention, &json!({"months": 12})).await.problem(403, "role-required");
    node.with_token(&key, "PUT", ACCOUNT, &account("House", SECOND, 7)).await.problem(403, "role-required");
    node.with_token(&key, "PUT", ACCOUNT, &account("House", FIRST, 14)).await.expect(200);
    let key = create_key(json!(["catalogue", "keys"])).await;
    node.with_token(&key, "PUT", &retention, &json!({"months": 12})).await.expect(200);
    node.with_token(&key, "PUT", ACCOUNT, &account("House", SECOND, 7)).await.expect(200);

    node.with_token(&key, "PUT", &retention, &json!({"months": 12})).await.expect(200);
    let told = notices(&node, "personal data").await;
    assert!(told.len() == 2 && told[0].1.contains("12 months after"), "{told:?}");
    let mut notices = notices(&node, "bank account").await;
    notices.sort();
    assert_eq!(notices.iter().map(|(to, _)| to).collect::<Vec<_>>(), ["ada@example.org", "bob@example.org"]);
    for part in [SECOND, FIRST, "Changed by: Accounting", "/admin/bank/settings"] {
        assert!(notices[0].1.contains(part), "{}", notices[0].1);
    }
}

#[tokio::test]
async fn every_session_is_asked_for_the_password_again() {
    let clock = Arc::new(ManualClock::new(SystemClock.wall_ms()));
    let node = Node::start_at(clock.clone()).await;
    let (organization, owner, staff) = members(&node).await;
    let (retention, months) = (format!("/api/v1/organizations/{organization}/retention"), json!({"months": 1}));
    for (method, path, body) in [
        ("PUT", ACCOUNT, account("House", FIRST, 7)),
        ("PUT", &retention, months.clone()),
        ("PUT", "/api/v1/stripe/mode", json!({"mode": "test"})),
        ("POST", "/api/v1/stripe/keys", json!({"mode": "test", "secret_key": "sk_test_1"})),
    ] {
        assert_eq!(owner.request(&node, method, path, &body).await.expect(403)["reason"], "password-required");
        let by_script = node.request(method, path, &[("cookie", owner.cookie())], &body).await;
        assert_eq!(by_script.expect(403)["reason"], "password-required");
    }
    owner.request(&node, "POST", "/api/v1/account/confirmation", &json!({"password": "mistyped"})).await.expect(422);
    owner.put_with(&node, &staff.confirm(&node).await, &retention, &months).await.expect(403);
    let token = owner.confirm(&node).await;
    for holder in ["House", "House Ltd"] {
        owner.put_with(&node, &token, ACCOUNT, &account(holder, FIRST, 7)).await.expect(200);
    }
    assert!(notices(&node, "bank account").await[1].1.contains("asked to pay House Ltd"));
    owner.request(&node, "PUT", ACCOUNT, &account("House Ltd", FIRST, 14)).await.expect(200);

    clock.advance(6 * 60_000);
    node.staff("PUT", &retention, &months).await.expect(200);
    owner.put_with(&node, &token, &retention, &months).await.expect(403);
}

#[tokio::test]
async fn an_invitation_offers_its_link_only_without_a_mail_server_and_where_it_opens_nobody_elses_orders() {
    let node = Node::start().await;
    let (organization, owner, _) = members(&node).await;
    let path = format!("/api/v1/organizations/{organization}/invitations");
    let invited = owner.request(&node, "POST", &path, &json!({"email": "eve@example.org", "role": "box_office"})).await;
    let (token, _) = crate::identity::accounts::latest_link(&node, "eve@example.org").await;
    assert_eq!(invited.expect(201)["link"], format!("http://localhost/account?for=invitation#{token}"));
    let has_link = |list: crate::support::TestResponse| list.expect(200)["items"][0].get("link").is_some();
    let with_mail = node.reconfigured(|config| config.sends_email = true);
    assert!(!has_link(with_mail.staff("GET", &path, &Value::Null).await));
    node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    assert!(!has_link(owner.request(&node, "GET", &path, &Value::Null).await));
    assert!(has_link(node.staff("GET", &path, &Value::Null).await), "an operator can read it in the outbox anyway");
}
