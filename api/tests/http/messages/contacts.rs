//! Text messages and push notifications: who can opt in, what they contain, and which push endpoints are rejected.

use std::sync::Arc;

use api::PushConfig;
use booking::command::Subscribe;
use booking::ids::MessageId;
use booking::messages::Message;
use booking::messages::consent::SubscriptionId;
use booking::{Payload as _, Request};
use composer::Links;
use raft::SystemClock;
use serde_json::{Value, json};

use crate::messages::mailings::tick;
use crate::support::{Fixture, Node, id};

/// A point on P-256: the user agent's public key from RFC 8291, section 5.
const BROWSER_KEY: &str = "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";

async fn start(change: impl FnOnce(&mut api::Config)) -> (Node, Fixture) {
    let node = Node::start_with_config(Arc::new(SystemClock), |config| {
        config.push.services = vec!["push.example".to_owned()];
        change(config);
    })
    .await;
    let fixture = Fixture::build(&node).await;
    let venue = format!("/api/v1/venues/{}", fixture.venue);
    node.staff("PATCH", &venue, &json!({"country": "DE"})).await.expect(200);
    (node, fixture)
}

/// Sells a ticket to Ada, who opts in to text messages at this number. Returns the response and the hold's token.
async fn sell(node: &Node, fixture: &Fixture, phone: &str) -> (crate::support::TestResponse, String) {
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"best_available": {"quantity": 1}})).await.expect(201);
    let buyer = json!({"name": "Ada", "email": "ada@example.org", "language": "tr", "phone": phone});
    let payment = json!({"method": "box_office", "kind": "cash"});
    let body = json!({"holds": [id(&hold)], "buyer": buyer, "payment": payment, "text_messages": true});
    (node.staff("POST", "/api/v1/orders", &body).await, hold["token"].as_str().unwrap().to_owned())
}

fn queued_messages(node: &Node) -> Vec<Arc<Message>> {
    node.cluster.state().messages_from(MessageId(0)).cloned().collect()
}

#[tokio::test]
async fn opting_in_at_checkout_sends_the_ticket_link_by_sms() {
    let (node, fixture) = start(|_| ()).await;
    let (refused, _) = sell(&node, &fixture, "call me").await;
    assert_eq!(refused.problem(422, "rule-violated")["pointer"], "/buyer/phone");
    assert_eq!(queued_messages(&node).len(), 0, "nothing was sold");
    let (order, token) = sell(&node, &fixture, "0151 234 567 89").await;
    let order = id(&order.expect(201));
    let text = queued_messages(&node).into_iter().find(|message| message.to.starts_with("tel:")).unwrap();
    assert_eq!(&*text.to, "tel:+4915123456789");
    let short = node.api.composer().short_message(&node.cluster.state(), &text, Links::Shown, node.cluster.now_ms());
    let sms_text = short.unwrap().sms_text();
    let link = format!("http://localhost/o/{order}#uht_");
    assert!(
        sms_text.starts_with("Play biletleriniz, ") && sms_text.is_ascii() && sms_text.contains(&link),
        "{sms_text}"
    );
    // Without a gateway, the message can be read in the outbox, labelled as an SMS.
    let list = node.staff("GET", "/api/v1/mails", &Value::Null).await.expect(200);
    let seen: Vec<_> =
        list["items"].as_array().unwrap().iter().map(|message| (&message["way"], &message["to"])).collect();
    let [email, sms] = ["email", "sms"].map(|channel| json!(channel));
    assert_eq!(seen, [(&email, &json!("ada@example.org")), (&sms, &json!("tel:+4915123456789"))]);
    assert_eq!(list["items"][1]["text"], sms_text);
    // An empty phone number opts out.
    let path = format!("/api/v1/orders/{order}/contact");
    let left = node.with_token(&token, "PATCH", &path, &json!({"phone": ""})).await.expect(200);
    assert_eq!(left, json!({"browsers": 0}));
    node.buyer("PATCH", &path, &json!({"phone": "+49151"})).await.problem(401, "token-missing");
    for body in [json!({}), json!({"phone": "", "unsubscribe": "x"})] {
        node.with_token(&token, "PATCH", &path, &body).await.problem(400, "malformed-request");
    }
}

#[tokio::test]
async fn text_messages_follow_a_corrected_phone_number() {
    let (node, fixture) = start(|_| ()).await;
    let (mistyped, right) = ("+491712345680", "+491712345681");
    let mut orders = Vec::new();
    for (change, expected) in [
        (json!({"phone": "0171 2345681"}), Some(right)),
        (json!({"phone": null}), None),
        (json!({"phone": "ask at reception"}), None),
        (json!({"phone": "+49 171 2345680"}), Some(mistyped)),
        (json!({"name": "Ada Lovelace"}), Some(mistyped)),
    ] {
        let order = id(&sell(&node, &fixture, "0171 2345680").await.0.expect(201));
        let changed = node.staff("PATCH", &format!("/api/v1/orders/{order}"), &json!({"buyer": change})).await;
        assert_eq!(changed.expect(200)["text_messages_to"], json!(expected), "{change}");
        orders.push((order, expected));
    }
    // A new number is no consent to text messages.
    let (path, body) = (format!("/api/v1/orders/{}", orders[1].0), json!({"buyer": {"phone": right}}));
    assert_eq!(node.staff("PATCH", &path, &body).await.expect(200).get("text_messages_to"), None);

    let path = format!("/api/v1/showtimes/{}", fixture.showtime);
    let postponed = node.staff("PATCH", &path, &json!({"state": "postponed"})).await;
    postponed.expect(200);
    tick(&node).await;
    for (order, expected) in orders {
        let state = node.cluster.state();
        let compose =
            |message: &Message| node.api.composer().short_message(&state, message, Links::Shown, state.now_ms());
        let messages = state.messages_of_order(order.parse().unwrap()).filter(|message| compose(message).is_some());
        let numbers: Vec<_> = messages.filter_map(|message| message.to.strip_prefix("tel:")).collect();
        assert_eq!(numbers, expected.as_slice().repeat(2), "the unsent tickets, and the postponement");
    }
}

#[tokio::test]
async fn text_messages_to_listed_countries_have_no_link() {
    let (node, fixture) = start(|config| config.sms_without_links_to = vec!["+90".to_owned()]).await;
    for phone in ["+90 (0532) 123 45 67", "+49 0171 3920012"] {
        sell(&node, &fixture, phone).await.0.expect(201);
    }
    let text_to = async |number: &str| {
        let list = node.staff("GET", &format!("/api/v1/mails?to={number}"), &Value::Null).await.expect(200);
        list["items"][0]["text"].as_str().unwrap().to_owned()
    };
    let turkish = text_to("905321234567").await;
    assert!(turkish.ends_with("biletleriniz onaylandi.") && !turkish.contains("http"), "{turkish}");
    assert!(text_to("491713920012").await.contains(" http://localhost/o/ord_"));
}

#[tokio::test]
async fn the_web_app_manifest_lets_iphones_offer_notifications() {
    let (node, _) = start(|_| ()).await;
    let response = node.buyer("GET", "/manifest.webmanifest", &Value::Null).await;
    let manifest: Value = serde_json::from_slice(&response.body).unwrap();
    let name = node.cluster.state().organizations().next().unwrap().name.clone();
    assert_eq!((&manifest["display"], &manifest["name"]), (&json!("standalone"), &json!(name)));
    assert_eq!(manifest.get("start_url"), None, "the icon must open the order that it was added from");
}

#[tokio::test]
async fn a_cluster_that_sends_email_offers_sms_only_with_a_gateway() {
    let (node, fixture) = start(|config| config.sends_email = true).await;
    let (refused, _) = sell(&node, &fixture, "0151 23456789").await;
    assert_eq!(refused.problem(422, "rule-violated")["pointer"], "/text_messages");
    let (node, fixture) = start(|config| (config.sends_email, config.sends_sms) = (true, true)).await;
    let (order, _) = sell(&node, &fixture, "0151 23456789").await;
    order.expect(201);
    // Staff who can read the outbox must not see the access token in a message that goes out through a gateway.
    let list = node.staff("GET", "/api/v1/mails", &Value::Null).await.expect(200);
    let sms_text = list["items"][1]["text"].as_str().unwrap();
    assert!(sms_text.contains("/o/ord_") && !sms_text.contains("uht_"), "{sms_text}");
}

#[tokio::test]
async fn push_notifications_go_only_to_allowed_push_services() {
    let (node, fixture) = start(|config| config.push.contact = "mailto:admin@example.org".to_owned()).await;
    let (order, token) = sell(&node, &fixture, "0151 23456789").await;
    let order = order.expect(201);
    let path = format!("/api/v1/orders/{}/contact", id(&order));
    let key = node.api.tokens().push().unwrap().public().to_owned();
    let subscribe = |endpoint: &str, key: &str| {
        let keys = json!({"p256dh": BROWSER_KEY, "auth": "BTBZMqHH6r4Tts7J_aSIgg"});
        json!({"subscribe": {"endpoint": endpoint, "keys": keys, "server_key": key}})
    };
    for endpoint in
        ["https://127.0.0.1/x", "http://push.example/x", "https://push.example:8443/x", "https://example.org/x"]
    {
        let refused = node.with_token(&token, "PATCH", &path, &subscribe(endpoint, &key)).await;
        assert_eq!(refused.problem(422, "rule-violated")["pointer"], "/subscribe/endpoint", "{endpoint}");
    }
    let old = node.with_token(&token, "PATCH", &path, &subscribe("https://push.example/x", BROWSER_KEY)).await;
    assert_eq!(old.problem(422, "rule-violated")["pointer"], "/subscribe/server_key");
    let subscribed =
        node.with_token(&token, "PATCH", &path, &subscribe("https://push.example/x?y", &key)).await.expect(200);
    assert_eq!(subscribed, json!({"phone": "+4915123456789", "browsers": 1}));
    let moves = json!({"moves": [{"ticket": id(&order["tickets"][0]), "place": "2-9"}]});
    node.staff("POST", &format!("/api/v1/showtimes/{}/reseat", fixture.showtime), &moves).await.expect(200);
    let message = queued_messages(&node).into_iter().find(|message| message.to.starts_with("push:psh_")).unwrap();
    let (composer, tokens) = (node.api.composer(), node.api.tokens());
    let build = |push: &PushConfig| {
        api::build_notification(&node.cluster, &composer, &tokens, push, &message, node.clock.wall_ms())
    };
    let push = PushConfig { services: vec!["push.example".to_owned()], contact: "mailto:admin@example.org".to_owned() };
    let notification = build(&push).unwrap();
    let endpoint = &notification.endpoint;
    assert_eq!((&*endpoint.host, endpoint.port, &*endpoint.path), ("push.example", 443, "/x?y"));
    let header = |name: &str| notification.headers.iter().find(|field| field.0 == name).unwrap().1.clone();
    assert_eq!((header("topic"), header("ttl")), (message.id.to_string(), "21600".to_owned()));
    assert!(header("authorization").starts_with("vapid t="));
    assert!(!String::from_utf8_lossy(&notification.body).contains("Play"), "only the browser reads it");
    // Nothing is sent to a push service that is no longer on the allow list.
    assert_eq!(build(&PushConfig { services: Vec::new(), ..push.clone() }), None);
    api::remove_push_subscription(&node.cluster, &message).await;
    assert_eq!(build(&push), None);
}

#[tokio::test]
async fn by_default_only_the_venues_country_gets_text_messages() {
    let (node, fixture) = start(|config| config.sms_countries.clear()).await;
    assert_eq!(sell(&node, &fixture, "+1 900 555 0100").await.0.expect(422)["reason"], "country-not-served");
    sell(&node, &fixture, "+49 171 2345680").await.0.expect(201);
}

#[tokio::test]
async fn only_the_listed_countries_get_text_messages() {
    let (node, fixture) = start(|config| config.sms_countries = vec!["+49".to_owned()]).await;
    let abroad = "+1 900 555 0100";
    assert_eq!(sell(&node, &fixture, abroad).await.0.problem(422, "rule-violated")["reason"], "country-not-served");
    let (order, token) = sell(&node, &fixture, "0171 2345680").await;
    let path = format!("/api/v1/orders/{}", id(&order.expect(201)));
    node.with_token(&token, "PATCH", &format!("{path}/contact"), &json!({"phone": abroad})).await.expect(422);
    assert_eq!(
        node.with_token(&token, "GET", &path, &Value::Null).await.expect(200)["text_messages_to"],
        "+491712345680"
    );
    let corrected = node.staff("PATCH", &path, &json!({"buyer": {"phone": abroad}})).await.expect(200);
    assert_eq!(corrected.get("text_messages_to"), None);
}

#[tokio::test]
async fn at_a_shared_address_texts_are_resumed_without_showing_the_number() {
    let (node, fixture) = start(|_| {}).await;
    let (order, token) = sell(&node, &fixture, "0171 2345680").await;
    let order = order.expect(201);
    let housemate = json!({"name": "Ben", "emails": ["ada@example.org"], "household": order["customer"]});
    node.staff("POST", "/api/v1/customers", &housemate).await.expect(201);
    let organization = order["organization"].as_str().unwrap().parse().unwrap();
    let stop = Subscribe { id: SubscriptionId::from_phone(organization, "+491712345680"), subscribed: false };
    node.cluster.propose(organization, Request::from_node(stop.into_command())).await.unwrap();
    let path = format!("/api/v1/orders/{}", id(&order));
    let shown = async || {
        let order = node.with_token(&token, "GET", &path, &Value::Null).await.expect(200);
        json!([order["text_messages_to"], order["text_messages_stopped"]])
    };
    assert_eq!(shown().await, json!(["…680", true]));
    let resumed = node.with_token(&token, "PATCH", &format!("{path}/contact"), &json!({"resume": true})).await;
    assert_eq!(resumed.expect(200)["phone"], "…680");
    assert_eq!(shown().await, json!(["…680", null]));
    assert_eq!(node.staff("GET", &path, &Value::Null).await.expect(200)["text_messages_to"], "+491712345680");
}
