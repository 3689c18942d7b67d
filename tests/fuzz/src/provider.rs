//! Fuzz targets for the payment provider's webhooks and responses. Only correctly signed webhooks are accepted.
//! Whatever the provider reports, money and seats agree, and a repeated report changes nothing.

use std::os::unix::fs::PermissionsExt;
use std::sync::OnceLock;

use api::payments::{Payments, ProviderEvent, RawWebhook, WebhookError};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use booking::command::{Pay, PlaceOrder, RefundOrder, ReportPayment, ReportRefund};
use booking::ids::{HoldId, OrderId, PaymentId, PlanId, RefundId, ShowtimeId, VenueId};
use booking::selling::orders::Buyer;
use booking::state::invariants;
use booking::{Added, Command};
use effects::RefundStatus;
use hmac::{Hmac, KeyInit, Mac};
use serde_json::{Value, json};
use sha2::Sha256;

use crate::fixture::{Fixture, MIDNIGHT_MS, RowSpec, SHOP, place_hold, plan};
use crate::{Input, config, payments, put_length_prefixed, scratch};

const SECRET: &[u8; 24] = b"0123456789abcdef01234567";
const ID: &str = "msg_1";

/// A state in which orders 1 and 2 await payment, and order 3 is paid and has a pending refund.
fn base_fixture() -> &'static Fixture {
    static FIXTURE: OnceLock<Fixture> = OnceLock::new();
    FIXTURE.get_or_init(|| {
        let rows = [RowSpec { section: "s", label: "A", seats: 8, category: "c", gap: None, special: &[] }];
        let mut fixture = Fixture::new();
        fixture.open(1, &plan(PlanId(1), SHOP, VenueId(1), &rows, &[]));
        for (id, seat) in [(1, 0), (2, 2), (3, 4)] {
            fixture.must(place_hold(id, ShowtimeId(1), PlanId(1), &[seat]));
            let buyer = Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() };
            let pay = Pay::Online { id: PaymentId(id), return_url: None, token: None };
            let (id, holds) = (OrderId(id), vec![HoldId(id)]);
            let order = PlaceOrder {
                id,
                organization: None,
                holds,
                buyer,
                pay,
                voucher: None,
                answers: Vec::new(),
                beyond_limit: false,
                waiver: Added(None),
                customer: Added(None),
                consent: Added(None),
                lines: Added(None),
                campaign: Added(None),
                replaces_offer: Added(None),
                let_in: Added(None),
            };
            fixture.must(Command::PlaceOrder(Box::new(order)));
        }
        let total = fixture.state.order(OrderId(3)).unwrap().total.amount;
        for status in ["requires_capture", "succeeded"] {
            let response = intent(3, status, total).to_string();
            for command in reports(response.as_bytes()) {
                fixture.must(command);
            }
        }
        let (id, order, organization, reason) = (RefundId(1), OrderId(3), Some(SHOP), "ill".into());
        let tickets = Vec::new();
        let refund = RefundOrder {
            id,
            order,
            organization,
            tickets,
            keeps_fees: false,
            reason,
            gift: Added(None),
            lines: Added(None),
            donate_to: Added(None),
        };
        fixture.must(Command::RefundOrder(Box::new(refund)));
        fixture
    })
}

/// The commands that result from a provider response.
fn reports(response: &[u8]) -> Vec<Command> {
    let (intents, refunds) = payments::fuzz::parse_response(response);
    let intents = intents.into_iter().filter_map(|intent| {
        let (organization, order) = intent.order?;
        let report = ReportPayment { organization, order, intent: Some(intent.id.clone()), event: intent.to_event() };
        Some(Command::ReportPayment(Box::new(report)))
    });
    let refunds = refunds.into_iter().map(|(refund, reported)| {
        let fact = match reported.status {
            RefundStatus::Sent | RefundStatus::AwaitsBalance => booking::command::RefundEvent::Sent,
            RefundStatus::Done => booking::command::RefundEvent::Done,
            RefundStatus::Failed(why) => booking::command::RefundEvent::Failed { reason: why },
        };
        let (organization, order, reference) = (SHOP, OrderId(3), Some(reported.id));
        Command::ReportRefund(Box::new(ReportRefund {
            organization,
            order,
            refund,
            attempt: 0,
            reference,
            event: fact,
        }))
    });
    intents.chain(refunds).collect()
}

/// Applies the command and checks the invariants. If the state calls a repeat of the command redundant, checks that the
/// repeat really changes nothing.
fn apply_and_check(fixture: &mut Fixture, command: &Command) {
    fixture.apply(command.clone(), None);
    let violations = invariants::check(&fixture.state);
    assert!(violations.is_empty(), "{violations:?} after {command:?}");
    if fixture.state.is_redundant_report(command) {
        let before = fixture.state.digest();
        fixture.apply(command.clone(), None);
        assert_eq!(fixture.state.digest(), before, "to say it again changes nothing: {command:?}");
    }
}

/// Applies the reports from up to 16 provider responses, one per line.
pub(crate) fn responses(bytes: &[u8]) {
    let mut fixture = base_fixture().clone();
    for response in bytes.split(|byte| *byte == b'\n').take(16) {
        for command in reports(response).iter().take(16) {
            apply_and_check(&mut fixture, command);
        }
    }
}

fn webhook_receiver() -> &'static Payments {
    static RECEIVER: OnceLock<Payments> = OnceLock::new();
    RECEIVER.get_or_init(|| {
        let file = |name: &str, text: &str| {
            let file = scratch().join(name);
            std::fs::write(&file, text).unwrap();
            std::fs::set_permissions(&file, std::fs::Permissions::from_mode(0o600)).unwrap();
            file
        };
        let settings = config::Payments {
            provider_url: "http://127.0.0.1:1".to_owned(),
            provider_key_file: file("provider-key", "sk_test_that_nobody_asks_for"),
            webhook_secret_file: file("webhook-secret", &format!("whsec_{}", STANDARD.encode(SECRET))),
            ..config::Payments::default()
        };
        payments::set_up(&settings, "http://127.0.0.1:1").unwrap().unwrap().1
    })
}

/// Fuzzes a webhook. The input is a flag for whether to sign it, then its id, timestamp and signatures (each
/// length-prefixed), then its body.
pub(crate) fn webhook(bytes: &[u8]) {
    let mut input = Input(bytes);
    let is_signed = input.u8() & 1 == 1;
    let mut text = || String::from_utf8_lossy(input.length_prefixed()).into_owned();
    let (mut id, mut timestamp, mut signatures) = (text(), text(), text());
    let body = input.0;
    if is_signed {
        (id, timestamp) = (ID.to_owned(), (MIDNIGHT_MS / 1_000).to_string());
        let mut hash = <Hmac<Sha256> as KeyInit>::new_from_slice(SECRET).unwrap();
        hash.update(format!("{id}.{timestamp}.").as_bytes());
        hash.update(body);
        signatures = format!("v1,{} {signatures}", STANDARD.encode(hash.finalize().into_bytes()));
    }
    let header = |name: &str| match name {
        "webhook-id" => Some(id.clone()),
        "webhook-timestamp" => Some(timestamp.clone()),
        "webhook-signature" => Some(signatures.clone()),
        _ => None,
    };
    let result = (webhook_receiver().parse_webhook)(&RawWebhook { header: &header, body, now_ms: MIDNIGHT_MS });
    assert_eq!(
        matches!(result, Err(WebhookError::Signature(_))),
        !is_signed,
        "only what is signed is listened to: {result:?}"
    );
    if let Ok(ProviderEvent::Command(_, command)) = result {
        apply_and_check(&mut base_fixture().clone(), &command);
    }
}

/// A payment intent in the provider's JSON format.
fn intent(order: u128, status: &str, amount: i64) -> Value {
    json!({ "id": format!("pi_{order}"), "status": status, "amount": amount, "amount_capturable": amount,
        "amount_captured": amount, "currency": "eur", "payment_url": "https://pay.example/1", "created": 1_800_000_000,
        "last_error": { "code": "card_declined", "message": "No" },
        "metadata": { "organization": SHOP.to_string(), "order": OrderId(order).to_string() } })
}

fn refund(status: &str) -> Value {
    json!({ "id": "re_1", "status": status, "failure_reason": "closed",
        "metadata": { "organization": SHOP.to_string(), "order": OrderId(3).to_string(),
            "refund": RefundId(1).to_string(), "attempt": "0" } })
}

const STATUSES: [&str; 5] = ["requires_payment_method", "requires_action", "requires_capture", "succeeded", "canceled"];

pub(crate) fn response_seeds() -> Vec<Vec<u8>> {
    let total = base_fixture().state.order(OrderId(1)).unwrap().total.amount;
    let mut seeds: Vec<String> = STATUSES.iter().map(|status| intent(1, status, total).to_string()).collect();
    seeds.push(seeds.join("\n"));
    seeds.push(json!({ "data": [intent(1, "succeeded", total), intent(2, "requires_capture", -5)] }).to_string());
    seeds.push(json!({ "error": { "message": "No", "payment_intent": intent(2, "canceled", total) } }).to_string());
    seeds.extend(["pending", "succeeded", "failed"].map(|status| json!({ "data": [refund(status)] }).to_string()));
    seeds.push(json!({ "error": { "type": "idempotency_error", "code": "x" } }).to_string());
    seeds.into_iter().map(String::into_bytes).collect()
}

pub(crate) fn webhook_seeds() -> Vec<Vec<u8>> {
    let call = |flags: u8, body: &Value| {
        let mut seed = vec![flags];
        let parts = [ID, "1800000000", "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE= v1a,x"];
        for part in parts {
            put_length_prefixed(&mut seed, part.as_bytes());
        }
        seed.extend(body.to_string().into_bytes());
        seed
    };
    let total = base_fixture().state.order(OrderId(1)).unwrap().total.amount;
    let event = |kind: &str, data: Value| json!({ "type": kind, "data": data });
    let mut seeds: Vec<Vec<u8>> =
        STATUSES.iter().map(|status| call(1, &event("payment_intent.changed", intent(1, status, total)))).collect();
    seeds.extend(["pending", "succeeded", "failed"].map(|status| call(1, &event("refund.updated", refund(status)))));
    seeds.push(call(0, &event("payment_intent.succeeded", intent(1, "succeeded", total))));
    seeds.push(call(1, &event("account.updated", json!({}))));
    seeds
}
