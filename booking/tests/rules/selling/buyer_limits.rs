//! The limit of places per buyer and showtime, counted by e-mail address and by account over all active orders. The
//! simple cases are in `scenarios/shares.txt`.

use booking::command::{AskLink, FollowLink, PlaceOrder, UpdateOrder};
use booking::ids::{HoldId, LinkId, OrderId, OrganizationId, PlanId, ShowtimeId, UserId};
use booking::selling::orders::Buyer;
use booking::state::invariants;
use booking::{Actor, Command, Rejection};

use super::order_editing::{empty_update, update};
use crate::finance::refunds::{Shop, online_order};
use crate::fixture::{SHOP, place_hold};

const SHOW: ShowtimeId = ShowtimeId(1);
const ADA: UserId = UserId(1);

/// A shop whose first showtime allows three places per buyer, and an account for Ada.
fn setup() -> Shop {
    let mut shop = Shop::new();
    shop.update_showtime(1, |details| details.max_places_per_buyer = Some(3));
    shop.fixture.must(Command::AskLink(AskLink { id: LinkId(1), email: "ada@x.org".into(), user: None }));
    let (name, password) = (Some("Ada".into()), Some("hash".into()));
    let follow = FollowLink { link: LinkId(1), user: ADA, name, password };
    shop.fixture.must(Command::FollowLink(follow.into()));
    shop
}

/// Holds the seats and orders them as `actor`, with the given e-mail address.
fn order(
    shop: &mut Shop,
    id: u128,
    actor: Actor,
    organization: Option<OrganizationId>,
    email: &str,
    seats: &[u32],
) -> Result<(), Rejection> {
    shop.fixture.must(place_hold(id, SHOW, PlanId(1), seats));
    let buyer = Buyer { name: "A".into(), email: email.into(), ..Buyer::default() };
    let place = PlaceOrder { buyer, organization, ..online_order(OrderId(id), vec![HoldId(id)]) };
    let applied = shop.fixture.apply_as(actor, Command::PlaceOrder(place.into()), None);
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
    applied.reply.map(drop)
}

fn over_limit(has: u32) -> Result<(), Rejection> {
    Err(Rejection::TooManyForBuyer { showtime: SHOW, max: 3, has })
}

#[test]
fn account_and_its_address_count_as_one_buyer() {
    let mut shop = setup();
    let ada = Actor::User(ADA);
    // Ada is signed in, but gives other addresses.
    assert_eq!(order(&mut shop, 11, ada, None, "other@x.org", &[0, 1]), Ok(()));
    assert_eq!(order(&mut shop, 12, ada, None, "third@x.org", &[2, 3]), over_limit(2));
    // Ada is not signed in, but gives her account's address or one she used before.
    let guest = Actor::Buyer;
    assert_eq!(order(&mut shop, 13, guest, None, "ADA@x.org", &[4, 5]), over_limit(2));
    assert_eq!(order(&mut shop, 14, guest, None, "other@x.org", &[6, 7]), over_limit(2));
    shop.fixture.now_ms += 300_000;
    assert_eq!(order(&mut shop, 15, guest, None, "ben@x.org", &[2, 3]), Ok(()));
    // Sales that Ada makes as staff do not count towards her own limit.
    assert_eq!(order(&mut shop, 16, ada, Some(SHOP), "cid@x.org", &[4, 5]), Ok(()));
    assert_eq!(order(&mut shop, 17, ada, None, "ada@x.org", &[6]), Ok(()));
}

#[test]
fn buyer_limit_follows_refunds_expiry_and_address_changes() {
    let mut shop = setup();
    let paid = shop.paid_order(&[(1, &[0, 1, 2])]);
    let guest = Actor::Buyer;
    assert_eq!(order(&mut shop, 11, guest, None, "ada@example.org", &[3]), over_limit(3));
    shop.refund(paid, Some(SHOP), &[0], false).unwrap();
    assert_eq!(order(&mut shop, 12, guest, None, "ada@example.org", &[4]), Ok(()));
    assert_eq!(order(&mut shop, 13, guest, None, "ada@example.org", &[5]), over_limit(3));
    // The pending order expires.
    shop.fixture.now_ms += crate::fixture::UNANSWERED_ORDER_MS;
    assert_eq!(order(&mut shop, 14, guest, None, "ada@example.org", &[5]), Ok(()));
    let new_address = UpdateOrder { email: Some("ben@example.org".into()), ..empty_update(paid, Some(SHOP)) };
    update(&mut shop, new_address).unwrap();
    assert_eq!(order(&mut shop, 15, guest, None, "ada@example.org", &[6, 7]), Ok(()));
    assert_eq!(order(&mut shop, 16, guest, None, "ben@example.org", &[3, 4]), over_limit(2));
}
