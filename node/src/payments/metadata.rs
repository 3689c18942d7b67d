//! The metadata from which a payment or refund can be booked again after a restore. Both providers store it alike.

use std::collections::BTreeSet;
use std::io::{Read as _, Write as _};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use booking::Added;
use booking::finance::lost_sales::contents::RefundContents;
use booking::finance::lost_sales::sources::CapturedPayment;
use booking::finance::lost_sales::{LostRefund, RefundPaid};
use booking::finance::payments::PaymentReference;
use booking::ids::{OrderId, RefundId};
use booking::limits::PAYMENT_REFERENCE_CHARS_MAX as VALUE_CHARS_MAX;
use effects::provider::MadeRefund;
use effects::{Intent, IntentStatus, NewRefund, RefundStatus};
use flate2::Compression;
use flate2::read::DeflateDecoder;
use flate2::write::DeflateEncoder;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use sha2::{Digest as _, Sha256};

use super::error::ParseError;
use super::wire_format;

/// The maximum number of metadata values that the contents may use.
#[derive(Debug, Clone, Copy)]
pub(super) struct Room(usize);

impl Room {
    /// What the protocol for other providers promises.
    pub(super) const PROTOCOL: Self = Self(12);
    /// Stripe stores 50 keys.
    pub(super) const STRIPE: Self = Self(40);
}

/// The prefix of compressed contents. It is not in the Base64 alphabet.
const COMPRESSED: char = '~';
const CONTENTS_BYTES_MAX: u64 = 1 << 20;

fn compress(bytes: &[u8]) -> Option<String> {
    let mut encoder = DeflateEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes).ok()?;
    Some(format!("{COMPRESSED}{}", BASE64.encode(encoder.finish().ok()?)))
}

/// `None` if the contents do not fit.
fn encode(contents: &impl Serialize, Room(values): Room) -> Option<String> {
    let (bytes, fits) = (raft::encode(contents), |text: &String| text.len() <= values * VALUE_CHARS_MAX);
    Some(BASE64.encode(&bytes)).filter(fits).or_else(|| compress(&bytes).filter(fits))
}

fn decode<T: DeserializeOwned>(object: &Value) -> Option<T> {
    let text: String = (1..=Room::STRIPE.0).map_while(|nth| value(object, &format!("contents_{nth}"))).collect();
    let Some(compressed) = text.strip_prefix(COMPRESSED) else { return raft::decode(&BASE64.decode(text).ok()?).ok() };
    let (compressed, mut bytes) = (BASE64.decode(compressed).ok()?, Vec::new());
    DeflateDecoder::new(compressed.as_slice()).take(CONTENTS_BYTES_MAX).read_to_end(&mut bytes).ok()?;
    raft::decode(&bytes).ok()
}

/// Contents that do not fit are reported, because a restore could then not block their seats.
fn contents_entries(order: OrderId, encoded: Option<String>) -> Vec<(String, String)> {
    let Some(text) = encoded else {
        tracing::warn!(%order, "too many places for the provider to store: a restore would list them only in words");
        return vec![("contents_omitted".to_owned(), true.to_string())];
    };
    let values = text.as_bytes().chunks(VALUE_CHARS_MAX).map(|part| String::from_utf8_lossy(part).into_owned());
    (1..).zip(values).map(|(nth, value)| (format!("contents_{nth}"), value)).collect()
}

pub(super) fn of_payment(order: OrderId, reference: &PaymentReference, room: Room) -> Vec<(String, String)> {
    let texts = [("buyer", &reference.buyer), ("places", &reference.places)].into_iter();
    let texts = texts.filter(|(_, text)| !text.is_empty()).map(|(key, text)| (key.to_owned(), text.to_string()));
    let encoded =
        reference.contents.iter().map(|all| encode(all, room).or_else(|| encode(&all.clone().without_terms(), room)));
    texts.chain(encoded.flat_map(|encoded| contents_entries(order, encoded))).collect()
}

pub(super) fn of_refund(new: &NewRefund, room: Room) -> Vec<(String, String)> {
    let mut entries = vec![
        ("organization", new.organization.to_string()),
        ("order", new.order.to_string()),
        ("refund", new.refund.to_string()),
        ("attempt", new.attempt.to_string()),
    ];
    // The contents have the tickets too, however many they are.
    let tickets = new.tickets.iter().map(u16::to_string).collect::<Vec<_>>().join(",");
    entries.extend((1..=VALUE_CHARS_MAX).contains(&tickets.len()).then_some(("tickets", tickets)));
    entries.extend(new.keeps_fees.then(|| ("keeps_fees", true.to_string())));
    let contents = new.contents.iter().flat_map(|contents| contents_entries(new.order, encode(contents, room)));
    entries.into_iter().map(|(key, text)| (key.to_owned(), text)).chain(contents).collect()
}

fn value<'a>(object: &'a Value, key: &str) -> Option<&'a str> {
    object.get("metadata")?.get(key)?.as_str()
}

/// `None` unless the intent, which was read from `object`, was captured for an order.
pub(super) fn captured_payment(intent: Intent, object: &Value) -> Option<CapturedPayment> {
    let (organization, order) = intent.order.filter(|_| intent.status == IntentStatus::Captured)?;
    let text = |key| value(object, key).unwrap_or_default().chars().take(VALUE_CHARS_MAX).collect();
    let contents = Added(decode(object));
    Some(CapturedPayment {
        organization,
        order,
        id: value(object, "payment")?.parse().ok()?,
        intent: intent.id,
        amount: intent.amount,
        created_at_ms: intent.created_at_ms,
        reference: PaymentReference { buyer: text("buyer"), places: text("places"), contents },
    })
}

/// `None` if it is of no interest after a restore to `since_ms`. `amount` is in Usher's minor units.
pub(super) fn made_refund(object: &Value, amount: i64, since_ms: u64) -> Result<Option<MadeRefund>, ParseError> {
    let made = wire_format::refund(object.to_string().as_bytes())?;
    let order = (|| Some((value(object, "organization")?.parse().ok()?, value(object, "order")?.parse().ok()?)))();
    let (attempt, has_failed) =
        (value(object, "attempt").and_then(|text| text.parse().ok()), matches!(made.status, RefundStatus::Failed(_)));
    let is_older = object.get("created").and_then(Value::as_u64).is_some_and(|created_s| created_s < since_ms / 1_000);
    let is_wanted =
        if order.is_some() { !is_older || has_failed || attempt > Some(0) } else { !is_older && !has_failed };
    let intent = object.pointer("/payment_intent/id").or_else(|| object.get("payment_intent"));
    let Some(intent) = intent.and_then(Value::as_str).filter(|_| is_wanted) else {
        return Ok(None);
    };
    // A refund from the provider's dashboard needs an id that is the same in every listing.
    let derived =
        || RefundId(Sha256::digest(&*made.id).iter().take(10).fold(0, |id, byte| id << 8 | u128::from(*byte)));
    // An account's owner can write any metadata, and must not be able to make up credit with it.
    let contents = decode(object).map(|contents| RefundContents { credit: Vec::new(), ..contents });
    let listed: Option<BTreeSet<u16>> =
        value(object, "tickets").and_then(|list| list.split(',').map(|nth| nth.parse().ok()).collect());
    let id = value(object, "refund").and_then(|id| id.parse().ok()).unwrap_or_else(derived);
    let own = || contents.as_ref().filter(|whole| whole.id == id).map(|whole| whole.tickets.iter().copied().collect());
    let (is_done, reference) = (made.status == RefundStatus::Done, Some(made.id));
    let refund = LostRefund {
        id,
        amount,
        tickets: listed.or_else(own).unwrap_or_default(),
        keeps_fees: value(object, "keeps_fees").is_some(),
        paid: if has_failed { RefundPaid::Failed { reference } } else { RefundPaid::Provider { is_done, reference } },
        payment: Added(None),
        attempt: Added(attempt),
        contents: Added(contents.map(Box::new)),
    };
    Ok(Some(MadeRefund { order, intent: intent.into(), refund, is_older }))
}

// The fuzzers include this file, and have the fixture already.
#[cfg(all(test, not(feature = "fuzz")))]
#[path = "../../../booking/tests/rules/fixture.rs"]
#[expect(dead_code, clippy::unwrap_used, reason = "only its builders are used, and tests may panic")]
mod fixture;

#[cfg(test)]
#[cfg(not(feature = "fuzz"))]
mod tests {
    use booking::Payload as _;
    use booking::command::{CreatePackage, CreateShowtime, HoldPackage, Pay, PlaceHold};
    use booking::finance::lost_sales::contents::OrderContents;
    use booking::ids::{EventId, HoldId, PackageId, PaymentId, PlanId, ShowtimeId};
    use booking::limits::{HOLDS_PER_ORDER_MAX, PLACES_PER_ORDER_MAX};
    use booking::selling::orders::Buyer;

    use super::fixture::{self, Fixture, SHOP};
    use super::*;

    /// The largest order that a buyer can place, with its seats all over the arena.
    fn largest_order() -> PaymentReference {
        let (mut shop, plan) = (Fixture::new(), fixture::arena(PlanId(1)));
        shop.open(100, &plan);
        let holds = (1..=HOLDS_PER_ORDER_MAX as u32).map(|nth| {
            let (id, mut details) = (ShowtimeId(nth.into()), fixture::showtime_details(&plan));
            details.max_places_per_order = PLACES_PER_ORDER_MAX;
            shop.must(CreateShowtime { id, organization: SHOP, event: EventId(1), details, plan: None }.into_command());
            let seats: Vec<u32> =
                (0..PLACES_PER_ORDER_MAX).map(|seat| seat * 199 + (seat * seat + 31) * nth % 197).collect();
            shop.must(fixture::place_hold(nth.into(), id, plan.id, &seats));
            HoldId(nth.into())
        });
        let (holds, pay) = (holds.collect(), Pay::Online { id: PaymentId(1), return_url: None, token: None });
        let buyer = Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() };
        shop.must(fixture::plain_order(OrderId(1), holds, buyer, pay).into_command());
        shop.state.order(OrderId(1)).unwrap().online().unwrap().reference.as_deref().unwrap().clone()
    }

    #[test]
    fn any_provider_has_room_for_four_season_tickets_of_sixty_dates() {
        let (mut shop, plan) = (Fixture::new(), fixture::arena(PlanId(1)));
        let id =
            |nth: u64| OrderId::mint(nth, u128::from(nth).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835)).0;
        let dates: Vec<_> = (1..=60).map(|nth| shop.open(id(nth), &plan)).collect();
        let (package, mut details) = (PackageId(id(61)), fixture::package_details(dates.clone()));
        details.prices[0].tier = shop.state.showtime(dates[0]).unwrap().details.prices.tiers[0].id.clone();
        details.weights = dates.iter().copied().zip(100..).collect();
        shop.must(CreatePackage { id: package, organization: SHOP, details }.into_command());
        let wanted = PlaceHold { seats: vec![0, 1, 2, 3], ..fixture::empty_hold(id(62), dates[0], plan.id) };
        shop.must(HoldPackage { package, wanted }.into_command());
        let pay = Pay::Online { id: PaymentId(1), return_url: None, token: None };
        let buyer = Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() };
        shop.must(fixture::plain_order(OrderId(1), vec![HoldId(id(62))], buyer, pay).into_command());
        let reference = shop.state.order(OrderId(1)).unwrap().online().unwrap().reference.as_deref().unwrap();
        let metadata: Value = of_payment(OrderId(1), reference, Room::PROTOCOL).into_iter().collect();
        assert_eq!(decode(&serde_json::json!({ "metadata": metadata })), reference.contents.0);
    }

    #[test]
    fn stripe_has_room_for_the_largest_order_and_what_does_not_fit_is_marked() {
        let reference = largest_order();
        let stored = |room| {
            let metadata: Value = of_payment(OrderId(1), &reference, room).into_iter().collect();
            serde_json::json!({ "metadata": metadata })
        };
        let read: OrderContents = decode(&stored(Room::STRIPE)).unwrap();
        assert_eq!(read.without_terms(), reference.contents.0.clone().unwrap().without_terms());
        assert_eq!(value(&stored(Room(1)), "contents_omitted"), Some("true"));
    }
}
