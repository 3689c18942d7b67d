//! Wallet passes: when they are outdated, and the limits on their number and retention.

use booking::command::{ChangePass, ChangeWallet, PassChange, WalletChange};
use booking::finance::merchants::Sealed;
use booking::ids::{HoldId, PlanId, ShowtimeId};
use booking::limits::{DEVICES_PER_PASS_MAX, PASS_KEPT_MS};
use booking::selling::wallets::{PassId, Platform, Serial, WalletId};
use booking::state::invariants;
use booking::{Command, Payload, Rejection};

use crate::finance::refunds::Shop;
use crate::fixture::{SHOP, SHOW_START_MS, exchange, place_hold, staff_terms};

const WALLET: WalletId = WalletId { organization: SHOP, platform: Platform::Apple };

fn change_wallet(shop: &mut Shop, change: WalletChange) {
    shop.fixture.must(Command::ChangeWallet(ChangeWallet { id: WALLET, change }.into()));
}

fn change(shop: &mut Shop, id: PassId, change: PassChange) -> Result<(), Rejection> {
    shop.fixture.apply(Command::ChangePass(ChangePass { id, change }.into()), None).reply.map(drop)
}

fn add(shop: &mut Shop, id: PassId) -> Result<(), Rejection> {
    change(shop, id, PassChange::Add { push_token: "ab".into() })
}

fn shop_with_pass() -> (Shop, PassId) {
    let mut shop = Shop::new();
    change_wallet(&mut shop, WalletChange::Save { credentials: Sealed([1].into()), expires_at_ms: None });
    let order = shop.paid_order(&[(1, &[0])]);
    let serial = Serial { ticket: shop.get(order).tickets[0].id, generation: 0 };
    let id = PassId { serial, platform: Platform::Apple, device: 0 };
    add(&mut shop, id).unwrap();
    (shop, id)
}

fn outdated_stamp(shop: &Shop, id: PassId) -> Option<u64> {
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
    shop.fixture.state.outdated_pass(id).map(|(_, stamp)| stamp)
}

#[test]
fn pass_is_outdated_until_its_wallet_has_the_current_content() {
    let (mut shop, id) = shop_with_pass();
    let first = outdated_stamp(&shop, id).unwrap();
    change(&mut shop, id, PassChange::Notified(first)).unwrap();
    shop.update_showtime(1, |details| details.hold_ttl_ms += 1_000);
    assert_eq!(outdated_stamp(&shop, id), None, "a pass does not show that");
    shop.update_showtime(1, |details| details.starts_at_ms += 60_000);
    let second = outdated_stamp(&shop, id).unwrap();
    change(&mut shop, id, PassChange::Notified(first)).unwrap();
    assert_eq!(outdated_stamp(&shop, id), Some(second), "a late report settles nothing");
    change(&mut shop, id, PassChange::Notified(second)).unwrap();
    let reseal = || WalletChange::Reseal { old: Sealed([1].into()), new: Sealed([2].into()) };
    change_wallet(&mut shop, reseal());
    let third = outdated_stamp(&shop, id).expect("a new cluster secret makes new codes");
    change_wallet(&mut shop, reseal());
    assert_eq!(outdated_stamp(&shop, id), Some(third));
    change_wallet(&mut shop, WalletChange::Remove);
    assert_eq!(outdated_stamp(&shop, id), None);
}

#[test]
fn pass_has_a_device_limit_and_expires_a_week_after_its_show() {
    let (mut shop, id) = shop_with_pass();
    for device in 1..DEVICES_PER_PASS_MAX as u128 {
        add(&mut shop, PassId { device, ..id }).unwrap();
    }
    assert!(add(&mut shop, PassId { device: 99, ..id }).is_err());
    add(&mut shop, id).expect("a known device may change its token");
    shop.update_showtime(1, |details| details.starts_at_ms = SHOW_START_MS + 2 * PASS_KEPT_MS);
    for (weeks, kept) in [(2, DEVICES_PER_PASS_MAX), (4, 0)] {
        shop.fixture.now_ms = SHOW_START_MS + weeks * PASS_KEPT_MS;
        shop.fixture.must(Command::Tick);
        assert_eq!(shop.fixture.state.passes_of(SHOP, None).count(), kept);
    }
}

#[test]
fn pass_follows_an_exchange() {
    let (mut shop, id) = shop_with_pass();
    let before = outdated_stamp(&shop, id).unwrap();
    change(&mut shop, id, PassChange::Notified(before)).unwrap();
    let order = shop.fixture.state.order_of_ticket(id.serial.ticket).unwrap().id;
    shop.fixture.must(place_hold(900, ShowtimeId(2), PlanId(1), &[0]));
    let mut request = exchange(901, order, vec![id.serial.ticket], vec![HoldId(900)]);
    request.staff = Some(staff_terms());
    shop.fixture.must(request.into_command());
    assert!(outdated_stamp(&shop, id).is_some_and(|stamp| stamp != 0), "it is updated, and not void");
    assert_eq!(shop.fixture.state.passes_of(SHOP, Some(ShowtimeId(2))).collect::<Vec<_>>(), [id]);
}
