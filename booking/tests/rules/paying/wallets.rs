//! Passes: when they are out of date, and how long and how many are kept.

use booking::command::{ChangePass, ChangeWallet, PassChange, WalletChange};
use booking::limits::{DEVICES_PER_PASS_MAX, PASS_KEPT_MS};
use booking::merchants::Sealed;
use booking::wallets::{PassId, Platform, Serial, WalletId};
use booking::{Command, Rejection, invariants};

use super::super::house::{CURTAIN_MS, SHOP};
use super::refunds::Till;

const WALLET: WalletId = WalletId { organization: SHOP, platform: Platform::Apple };

fn change_wallet(till: &mut Till, change: WalletChange) {
    till.house.must(Command::ChangeWallet(ChangeWallet { id: WALLET, change }.into()));
}

fn change(till: &mut Till, id: PassId, change: PassChange) -> Result<(), Rejection> {
    till.house.apply(Command::ChangePass(ChangePass { id, change }.into()), None).reply.map(drop)
}

fn add(till: &mut Till, id: PassId) -> Result<(), Rejection> {
    change(till, id, PassChange::Add { push_token: "ab".into() })
}

fn with_pass() -> (Till, PassId) {
    let mut till = Till::new();
    change_wallet(&mut till, WalletChange::Save { credentials: Sealed([1].into()), expires_at_ms: None });
    let order = till.paid(&[(1, &[0])]);
    let serial = Serial { ticket: till.get(order).tickets[0].id, generation: 0 };
    let id = PassId { serial, platform: Platform::Apple, device: 0 };
    add(&mut till, id).unwrap();
    (till, id)
}

fn due(till: &Till, id: PassId) -> Option<u64> {
    assert_eq!(invariants::check(&till.house.state), Vec::<String>::new());
    till.house.state.outdated_pass(id).map(|(_, stamp)| stamp)
}

#[test]
fn a_pass_is_out_of_date_until_its_wallet_is_told_what_it_shows_now() {
    let (mut till, id) = with_pass();
    let first = due(&till, id).unwrap();
    change(&mut till, id, PassChange::Told(first)).unwrap();
    till.change(1, |details| details.hold_ttl_ms += 1_000);
    assert_eq!(due(&till, id), None, "a pass does not show that");
    till.change(1, |details| details.starts_at_ms += 60_000);
    let second = due(&till, id).unwrap();
    change(&mut till, id, PassChange::Told(first)).unwrap();
    assert_eq!(due(&till, id), Some(second), "a late report settles nothing");
    change(&mut till, id, PassChange::Told(second)).unwrap();
    let reseal = || WalletChange::Reseal { old: Sealed([1].into()), new: Sealed([2].into()) };
    change_wallet(&mut till, reseal());
    let third = due(&till, id).expect("a new cluster secret makes new codes");
    change_wallet(&mut till, reseal());
    assert_eq!(due(&till, id), Some(third));
    change_wallet(&mut till, WalletChange::Remove);
    assert_eq!(due(&till, id), None);
}

#[test]
fn a_pass_is_kept_on_a_few_devices_until_a_week_after_its_show() {
    let (mut till, id) = with_pass();
    for device in 1..DEVICES_PER_PASS_MAX as u128 {
        add(&mut till, PassId { device, ..id }).unwrap();
    }
    assert!(add(&mut till, PassId { device: 99, ..id }).is_err());
    add(&mut till, id).expect("a known device may change its token");
    till.change(1, |details| details.starts_at_ms = CURTAIN_MS + 2 * PASS_KEPT_MS);
    for (weeks, kept) in [(2, DEVICES_PER_PASS_MAX), (4, 0)] {
        till.house.now_ms = CURTAIN_MS + weeks * PASS_KEPT_MS;
        till.house.must(Command::Tick);
        assert_eq!(till.house.state.passes_of(SHOP, None).count(), kept);
    }
}
