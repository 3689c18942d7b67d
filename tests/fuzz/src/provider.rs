//! What the payment provider, or somebody who says to be it, tells: calls with their signatures, and answers. Only what is
//! signed is listened to; whatever it says, money and seats agree, and to say it again changes nothing.

use std::os::unix::fs::PermissionsExt;
use std::sync::OnceLock;

use api::payments::{Call, Heard, Payments, Unheard};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use booking::Added;
use booking::command::{Pay, PlaceOrder, RefundOrder, ReportPayment, ReportRefund};
use booking::ids::{HoldId, OrderId, PaymentId, PlanId, RefundId, ShowtimeId, VenueId};
use booking::orders::Buyer;
use booking::{Command, invariants};
use effects::RefundStatus;
use hmac::{Hmac, KeyInit, Mac};
use serde_json::{Value, json};
use sha2::Sha256;

use crate::house::{House, MIDNIGHT_MS, RowOf, SHOP, place_hold, plan};
use crate::{Input, config, payments, put_counted, scratch};

const SECRET: &[u8; 24] = b"0123456789abcdef01234567";
const ID: &str = "msg_1";

/// Orders 1 and 2 wait for their payment, and of order 3, which is paid, a refund is on its way.
fn house() -> &'static House {
    static HOUSE: OnceLock<House> = OnceLock::new();
    HOUSE.get_or_init(|| {
        let rows = [RowOf { section: "s", label: "A", seats: 8, category: "c", gap: None, special: &[] }];
        let mut house = House::new();
        house.open(1, &plan(PlanId(1), (SHOP, VenueId(1)), &rows, &[]));
        for (id, seat) in [(1, 0), (2, 2), (3, 4)] {
            house.must(place_hold(id, ShowtimeId(1), PlanId(1), &[seat]));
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
            };
            house.must(Command::PlaceOrder(Box::new(order)));
        }
        let total = house.state.order(OrderId(3)).unwrap().total.amount;
        for status in ["requires_capture", "succeeded"] {
            let answer = intent(3, status, total).to_string();
            for said in reports(answer.as_bytes()) {
                house.must(said);
            }
        }
        let (id, order, organization, reason) = (RefundId(1), OrderId(3), Some(SHOP), "ill".into());
        let tickets = Vec::new();
        let refund = RefundOrder { id, order, organization, tickets, keeps_fees: false, reason, gift: Added(None) };
        house.must(Command::RefundOrder(Box::new(refund)));
        house
    })
}

/// What the rules are told of an answer.
fn reports(answer: &[u8]) -> Vec<Command> {
    let (intents, refunds) = payments::fuzz::answer(answer);
    let intents = intents.into_iter().filter_map(|intent| {
        let (organization, order) = intent.of?;
        let report = ReportPayment { organization, order, intent: Some(intent.id.clone()), fact: intent.fact() };
        Some(Command::ReportPayment(Box::new(report)))
    });
    let refunds = refunds.into_iter().map(|(refund, said)| {
        let fact = match said.status {
            RefundStatus::Sent => booking::command::RefundFact::Sent,
            RefundStatus::Done => booking::command::RefundFact::Done,
            RefundStatus::Failed(why) => booking::command::RefundFact::Failed { why },
        };
        let (organization, order, reference) = (SHOP, OrderId(3), Some(said.id));
        Command::ReportRefund(Box::new(ReportRefund { organization, order, refund, attempt: 0, reference, fact }))
    });
    intents.chain(refunds).collect()
}

/// Has the rules take it in, and what is no news once more.
fn take(house: &mut House, said: &Command) {
    house.apply(said.clone(), None);
    let broken = invariants::check(&house.state);
    assert!(broken.is_empty(), "{broken:?} after {said:?}");
    if house.state.is_old_news(said) {
        let before = house.state.digest();
        house.apply(said.clone(), None);
        assert_eq!(house.state.digest(), before, "to say it again changes nothing: {said:?}");
    }
}

/// Answers of the provider's, one a line.
pub(crate) fn answers(bytes: &[u8]) {
    let mut house = house().clone();
    for answer in bytes.split(|byte| *byte == b'\n').take(16) {
        for said in reports(answer).iter().take(16) {
            take(&mut house, said);
        }
    }
}

fn listening() -> &'static Payments {
    static LISTENING: OnceLock<Payments> = OnceLock::new();
    LISTENING.get_or_init(|| {
        let file = |name: &str, text: &str| {
            let file = scratch().join(name);
            std::fs::write(&file, text).unwrap();
            std::fs::set_permissions(&file, std::fs::Permissions::from_mode(0o600)).unwrap();
            file
        };
        let told = config::Payments {
            provider_url: "http://127.0.0.1:1".to_owned(),
            provider_key_file: file("provider-key", "sk_test_that_nobody_asks_for"),
            webhook_secret_file: file("webhook-secret", &format!("whsec_{}", STANDARD.encode(SECRET))),
            ..config::Payments::default()
        };
        payments::set_up(&told, "http://127.0.0.1:1").unwrap().unwrap().1
    })
}

/// A call of the provider's: whether it is signed, its id, time and signatures, each with its length before it, and its body.
pub(crate) fn call(bytes: &[u8]) {
    let mut input = Input(bytes);
    let is_signed = input.u8() & 1 == 1;
    let mut text = || String::from_utf8_lossy(input.counted()).into_owned();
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
    let heard = (listening().listen)(&Call { header: &header, body, now_ms: MIDNIGHT_MS });
    assert_eq!(
        matches!(heard, Err(Unheard::Signature(_))),
        !is_signed,
        "only what is signed is listened to: {heard:?}"
    );
    if let Ok(Heard::Command(_, said)) = heard {
        take(&mut house().clone(), &said);
    }
}

/// An intent as the provider writes it.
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

pub(crate) fn answer_seeds() -> Vec<Vec<u8>> {
    let total = house().state.order(OrderId(1)).unwrap().total.amount;
    let mut seeds: Vec<String> = STATUSES.iter().map(|status| intent(1, status, total).to_string()).collect();
    seeds.push(seeds.join("\n"));
    seeds.push(json!({ "data": [intent(1, "succeeded", total), intent(2, "requires_capture", -5)] }).to_string());
    seeds.push(json!({ "error": { "message": "No", "payment_intent": intent(2, "canceled", total) } }).to_string());
    seeds.extend(["pending", "succeeded", "failed"].map(|status| json!({ "data": [refund(status)] }).to_string()));
    seeds.push(json!({ "error": { "type": "idempotency_error", "code": "x" } }).to_string());
    seeds.into_iter().map(String::into_bytes).collect()
}

pub(crate) fn call_seeds() -> Vec<Vec<u8>> {
    let call = |flags: u8, body: &Value| {
        let mut seed = vec![flags];
        let parts = [ID, "1800000000", "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE= v1a,x"];
        for part in parts {
            put_counted(&mut seed, part.as_bytes());
        }
        seed.extend(body.to_string().into_bytes());
        seed
    };
    let total = house().state.order(OrderId(1)).unwrap().total.amount;
    let of = |kind: &str, data: Value| json!({ "type": kind, "data": data });
    let mut seeds: Vec<Vec<u8>> =
        STATUSES.iter().map(|status| call(1, &of("payment_intent.changed", intent(1, status, total)))).collect();
    seeds.extend(["pending", "succeeded", "failed"].map(|status| call(1, &of("refund.updated", refund(status)))));
    seeds.push(call(0, &of("payment_intent.succeeded", intent(1, "succeeded", total))));
    seeds.push(call(1, &of("account.updated", json!({}))));
    seeds
}
