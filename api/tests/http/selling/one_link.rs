//! The one link that opens everything of an address, and the links that end with an address.

use std::sync::Arc;

use booking::limits::{DAY_MS, LINK_MS};
use raft::{Clock as _, ManualClock, SystemClock};
use serde_json::{Value, json};

use super::memberships::{create_friends, grant, mailed_token};
use super::packages::{Season, call, get};
use super::waitlist::{join_body, newest_email, sell_out, waitlist_path};
use crate::identity::accounts::{Browser, PASSWORD, cookie, invite_member, latest_link, register};
use crate::messages::mailings::sell;
use crate::support::{Fixture, Node, TestResponse, id};

const ADA: &str = "ada@example.org";
const NEW: &str = "new@example.org";
const NONE: &Value = &Value::Null;

async fn ask(node: &Node, email: &str) -> String {
    node.buyer("POST", "/api/v1/sign-in-links", &json!({"email": email})).await.expect(202);
    latest_link(node, email).await.0
}

async fn follow(node: &Node, token: &str) -> TestResponse {
    node.buyer("POST", "/api/v1/sign-in-links/follow", &json!({"token": token})).await
}

pub(super) async fn sign_in_by_link(node: &Node, email: &str) -> Browser {
    let response = follow(node, &ask(node, email).await).await;
    assert_eq!(response.expect(200)["email"], email);
    Browser { cookie: cookie(&response) }
}

async fn own(node: &Node, device: &Browser, path: &str) -> Value {
    device.request(node, "GET", &format!("/api/v1/{path}"), NONE).await.expect(200)
}

async fn opens(node: &Node, token: &str, path: &str) -> bool {
    node.with_token(token, "GET", &format!("/api/v1/{path}"), NONE).await.status == 200
}

async fn pass_on(node: &Node, order: &Value, email: &str) -> String {
    let ticket = id(&order["tickets"][0]);
    call(node, "POST", &format!("tickets/{ticket}/transfer"), &json!({"name": "Bea", "email": email}))
        .await
        .expect(200);
    ticket
}

#[tokio::test]
async fn one_link_opens_orders_cards_credit_and_member_prices_on_a_new_device() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let customer = grant(&node, &create_friends(&node).await, ADA).await;
    let order = sell(&node, &fixture, &["2-1", "2-2"], "ada").await;
    let forwarded = newest_email(&node, ADA).1;
    let refund = json!({"tickets": [id(&order["tickets"][1])], "to_gift_voucher": true});
    call(&node, "POST", &format!("orders/{}/refunds", id(&order)), &refund).await.expect(201);
    let season = Season::create(&node, &fixture).await;
    let (subscription, card) = season.sell(&node, &["1-1"]).await;
    let others = sell(&node, &fixture, &["2-3"], "ben").await;
    let ticket = pass_on(&node, &others, ADA).await;

    let phone = sign_in_by_link(&node, ADA).await;
    assert_eq!(own(&node, &phone, "sessions/status").await, json!({"signed_in": false, "email": ADA}));
    assert_eq!(own(&node, &phone, "account/orders").await["items"].as_array().unwrap().len(), 2);
    assert_eq!(own(&node, &phone, &format!("season-tickets/{}", id(&card))).await["code"], card["code"]);
    let received = own(&node, &phone, "account/received-tickets").await["items"][0].take();
    assert!(opens(&node, received["token"].as_str().unwrap(), &format!("tickets/{ticket}")).await);
    let record = own(&node, &phone, "account/customer-records").await["records"][0].take();
    assert_eq!(json!([record["id"], record["credit"][0]["balance"]["amount"]]), json!([customer, 4_650]));
    let member = own(&node, &phone, &format!("member?organization={}", order["organization"].as_str().unwrap())).await;
    assert_eq!(member["memberships"][0]["state"], "active");
    let held = phone.request(&node, "POST", &fixture.holds_path(), &json!({"places": ["2-5"]})).await.expect(201);
    assert_eq!(held["total"]["amount"], 3_750);
    phone.request(&node, "GET", &format!("/api/v1/orders/{}", id(&others)), NONE).await.expect(404);

    assert!(opens(&node, &forwarded, &format!("orders/{}", id(&order))).await);
    for path in [format!("orders/{}", id(&subscription)), "account/orders".into(), "account/customer-records".into()] {
        assert!(!opens(&node, &forwarded, &path).await, "{path}");
    }

    let wait = json!({"customer": customer, "quantity": 2});
    call(&node, "POST", &format!("packages/{}/waitlist", season.package), &wait).await.expect(201);
    call(&node, "PATCH", &format!("customers/{customer}"), &json!({"notes": "Pays late"})).await.expect(200);
    let (data, for_staff) =
        (own(&node, &phone, "account/data").await, get(&node, &format!("customers/{customer}/data")).await);
    for section in ["memberships", "season_tickets", "seat_rights", "received_tickets", "messages"] {
        assert!(data["organizations"][0][section][0].is_object() && for_staff[section][0].is_object(), "{section}");
    }
    assert!(for_staff["customer"]["notes"] == "Pays late" && !data.to_string().contains("Pays late"));
    assert!(!data.to_string().contains("ben@") && !data.to_string().contains("utt_"), "{data}");
}

#[tokio::test]
async fn the_link_works_once_and_briefly_and_the_device_stays_known_until_it_signs_out() {
    let clock = Arc::new(ManualClock::new(SystemClock.wall_ms()));
    let node = Node::start_at(clock.clone()).await;
    let (first, second) = (ask(&node, ADA).await, ask(&node, ADA).await);
    let as_account = json!({"token": first, "name": "Ada", "password": "a long enough password"});
    node.buyer("POST", "/api/v1/account/links/follow", &as_account).await.expect(404);
    let phone = Browser { cookie: cookie(&follow(&node, &first).await) };
    follow(&node, &first).await.expect(404);
    clock.advance(LINK_MS);
    follow(&node, &second).await.expect(404);
    clock.advance(300 * DAY_MS);
    assert_eq!(own(&node, &phone, "sessions/status").await["email"], ADA);
    let from_elsewhere = [("cookie", phone.cookie()), ("sec-fetch-site", "cross-site")];
    node.request("POST", "/api/v1/sessions/sign-out", &from_elsewhere, NONE).await.expect(403);
    phone.request(&node, "POST", "/api/v1/sessions/sign-out", NONE).await.expect(204);
    phone.request(&node, "GET", "/api/v1/account/orders", NONE).await.expect(401);
}

#[tokio::test]
async fn the_link_gives_no_role_and_no_account() {
    let node = Node::start().await;
    let organization = id(&get(&node, "organizations").await["items"][0]);
    invite_member(&node, &node.key, &organization, ADA, "owner").await;
    let phone = sign_in_by_link(&node, ADA).await;
    for path in ["account", "sessions", "customers", "orders"] {
        phone.request(&node, "GET", &format!("/api/v1/{path}"), NONE).await.expect(401);
    }
    node.buyer("POST", "/api/v1/account/links", &json!({"email": ADA})).await.expect(202);
    follow(&node, &latest_link(&node, ADA).await.0).await.expect(404);
}

#[tokio::test]
async fn a_new_address_ends_the_mailed_link_of_an_order_and_staff_can_end_the_holds_token_too() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let body = json!({"holds": [id(&hold)], "buyer": {"name": "Ada", "email": ADA}, "payment": {"method": "box_office", "kind": "cash"}});
    let path = format!("orders/{}", id(&call(&node, "POST", "orders", &body).await.expect(201)));
    let (on_device, old) = (hold["token"].as_str().unwrap(), newest_email(&node, ADA).1);
    call(&node, "PATCH", &path, &json!({"buyer": {"email": NEW}})).await.expect(200);
    let new = newest_email(&node, NEW).1;
    let all = async || {
        [opens(&node, &old, &path).await, opens(&node, &new, &path).await, opens(&node, on_device, &path).await]
    };
    assert_eq!(all().await, [false, true, true]);
    assert_eq!(get(&node, "mails?to=ada@").await["items"], json!([]), "nothing is still on its way to the old address");
    call(&node, "POST", &format!("{path}/link"), NONE).await.expect(204);
    assert_eq!(all().await, [false; 3]);
    assert!(opens(&node, &newest_email(&node, NEW).1, &path).await);
}

#[tokio::test]
async fn a_customers_new_address_ends_their_other_links_and_staff_can_replace_them_all() {
    for is_replaced in [false, true] {
        let node = Node::start().await;
        let fixture = Fixture::build(&node).await;
        let customer = grant(&node, &create_friends(&node).await, ADA).await;
        let member = mailed_token(&node, "Your membership card").await;
        let ticket = format!("tickets/{}", pass_on(&node, &sell_out(&node, &fixture).await, ADA).await);
        let for_ticket = newest_email(&node, ADA).1;
        let entry = node.staff("POST", &waitlist_path(&fixture), &join_body("ada", 2)).await.expect(201);
        let (entry, for_entry) = (format!("waitlist/{}", id(&entry)), newest_email(&node, ADA).1);
        let phone = sign_in_by_link(&node, ADA).await;
        let is_member = async |token: &str| {
            node.request("GET", "/api/v1/member", &[("x-member-token", token)], NONE).await.status == 200
        };
        assert!(
            is_member(&member).await
                && opens(&node, &for_ticket, &ticket).await
                && opens(&node, &for_entry, &entry).await
        );

        let to = if is_replaced {
            call(&node, "POST", &format!("customers/{customer}/links"), NONE).await.expect(204);
            phone.request(&node, "GET", "/api/v1/account/orders", NONE).await.expect(401);
            ADA
        } else {
            call(&node, "PATCH", &format!("customers/{customer}?update_bookings=true"), &json!({"emails": [NEW]}))
                .await
                .expect(200);
            assert_eq!(own(&node, &phone, "account/customer-records").await["records"], json!([]));
            NEW
        };
        assert!(
            !is_member(&member).await
                && !opens(&node, &for_ticket, &ticket).await
                && !opens(&node, &for_entry, &entry).await
        );
        let mails = get(&node, &format!("mails?to={to}&sort=newest")).await.to_string();
        let token = |prefix: &str| {
            let rest = &mails[mails.find(prefix).unwrap_or_else(|| panic!("no {prefix} in {mails}"))..];
            rest.split(|c: char| !c.is_ascii_alphanumeric() && c != '_' && c != '-').next().unwrap()
        };
        assert!(
            is_member(token("umt_")).await
                && opens(&node, token("utt_"), &ticket).await
                && opens(&node, token("uwt_"), &entry).await
        );
    }
}

#[tokio::test]
async fn an_alert_follows_a_new_address() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("showtimes/{}", fixture.showtime);
    call(&node, "PATCH", &path, &json!({"on_sale_from": "2098-01-01T09:00:00Z"})).await.expect(200);
    let customer = id(&call(&node, "POST", "customers", &json!({"name": "Ada", "emails": [ADA]})).await.expect(201));
    node.buyer("POST", &format!("/api/v1/{path}/sale-alerts"), &json!({"email": ADA})).await.expect(202);
    call(&node, "PATCH", &format!("customers/{customer}"), &json!({"emails": [NEW]})).await.expect(200);
    assert_eq!(node.cluster.state().alerts().map(|(_, alert)| alert.to.to_string()).collect::<Vec<_>>(), [NEW]);
}

async fn is_known(node: &Node, device: &Browser) -> bool {
    own(node, device, "sessions/status").await["email"] == ADA
}

#[tokio::test]
async fn a_lost_device_is_listed_and_signed_out_from_the_account_or_from_another_device() {
    let node = &Node::start().await;
    let account = register(node, ADA).await;
    let password = json!({"current": PASSWORD, "new": "another password"});
    for way in 0..4 {
        let lost = sign_in_by_link(node, ADA).await;
        let listed = own(node, &account, "sessions").await["items"].as_array().unwrap().last().unwrap().clone();
        assert!(listed["by_link"] == true && is_known(node, &lost).await);
        match way {
            0 => account.request(node, "DELETE", &format!("/api/v1/sessions/{}", id(&listed)), NONE).await.expect(204),
            1 => account.request(node, "DELETE", "/api/v1/sessions", NONE).await.expect(204),
            2 => account.request(node, "PUT", "/api/v1/account/password", &password).await.expect(200),
            _ => sign_in_by_link(node, ADA).await.request(node, "DELETE", "/api/v1/sessions", NONE).await.expect(204),
        };
        assert!(!is_known(node, &lost).await && is_known(node, &account).await, "{way}");
    }
}

#[tokio::test]
async fn another_organization_cannot_sign_a_customer_out() {
    let node = &Node::start().await;
    sell(node, &Fixture::build(node).await, &["1-1"], "ada").await;
    let phone = sign_in_by_link(node, ADA).await;
    let other = call(node, "POST", "organizations", &json!({"name": "Other"})).await.expect(201);
    let post = async |path: &str, body: Value| {
        node.with_token(other["key"].as_str().unwrap(), "POST", &format!("/api/v1/{path}"), &body).await
    };
    let customer = id(&post("customers", json!({"name": "Ada", "emails": [ADA]})).await.expect(201));
    post(&format!("customers/{customer}/links"), Value::Null).await.expect(204);
    post(&format!("organizations/{}/erasures", id(&other)), json!({"email": ADA})).await.expect(200);
    assert!(is_known(node, &phone).await);
}
