//! An organization's own Stripe accounts: which order is paid to which, and disputes.

use booking::audit::Action;
use booking::command::{ChangeMerchant, Fact, MerchantChange, ReportDispute};
use booking::ids::{OrderId, OrganizationId};
use booking::merchants::disputes::{Dispute, DisputeState};
use booking::merchants::{Account, AccountId, Mode, Sealed};
use booking::money::Money;
use booking::rejection::Conflict;
use booking::{Command, Rejection, Thing, invariants, limits};

use super::super::house::SHOP;
use super::refunds::Till;

fn sealed(byte: u8) -> Sealed {
    Sealed([byte].into())
}

fn keys(mode: Mode, reference: &str, key: Option<u8>, webhook_secret: Option<u8>) -> MerchantChange {
    let (key, webhook_secret) = (key.map(sealed), webhook_secret.map(sealed));
    MerchantChange::SaveKeys { mode, reference: reference.into(), key, webhook_secret }
}

fn ask(till: &mut Till, command: Command) -> Result<(), Rejection> {
    let reply = till.house.apply(command, None).reply;
    assert_eq!(invariants::check(&till.house.state), Vec::<String>::new());
    reply.map(drop)
}

fn change(till: &mut Till, change: MerchantChange) -> Result<(), Rejection> {
    ask(till, Command::ChangeMerchant(Box::new(ChangeMerchant { organization: SHOP, change })))
}

fn account(till: &Till, number: u8) -> Account {
    till.house.state.merchant_account(AccountId { organization: SHOP, number }).unwrap().clone()
}

#[test]
fn an_order_stays_with_the_account_that_was_selling_when_it_was_placed() {
    let mut till = Till::new();
    let changes = [
        keys(Mode::Test, "acct_1", Some(1), Some(2)),
        MerchantChange::Sell(Some(Mode::Test)),
        keys(Mode::Live, "acct_1", Some(3), Some(4)),
        MerchantChange::Sell(Some(Mode::Live)),
        keys(Mode::Live, "acct_1", Some(5), None),
        keys(Mode::Live, "acct_2", Some(6), Some(7)),
        MerchantChange::Sell(None),
    ];
    let mut orders = Vec::new();
    for (seat, step) in (0..).zip(changes) {
        change(&mut till, step).unwrap();
        orders.push(till.order(&[(1, &[seat])]));
    }
    let payees: Vec<_> = orders.iter().map(|order| till.house.state.payee(*order).map(|id| id.number)).collect();
    assert_eq!(payees, [None, Some(0), Some(0), Some(1), Some(1), Some(2), None]);
    let former = account(&till, 1);
    assert_eq!((former.key, former.webhook_secret, former.is_current), (sealed(5), sealed(4), false));

    let deeds = || till.house.state.deeds(SHOP);
    let named = |action| deeds().filter(|deed| deed.action == action).map(|deed| &*deed.name).collect::<Vec<_>>();
    assert_eq!(named(Action::PaymentModeChanged), ["test", "live", "off"]);
    assert_eq!(named(Action::PaymentKeysSaved), ["acct_1 (test)", "acct_1 (live)", "acct_1 (live)", "acct_2 (live)"]);
}

#[test]
fn what_is_incomplete_or_too_much_changes_nothing() {
    let mut till = Till::new();
    change(&mut till, keys(Mode::Test, "acct_0", Some(1), Some(2))).unwrap();
    assert_eq!(change(&mut till, MerchantChange::Sell(Some(Mode::Live))), Err(Conflict::PaymentKeysMissing.into()));
    let half = keys(Mode::Test, "acct_1", Some(3), None);
    assert_eq!(change(&mut till, half), Err(Conflict::NewAccountNeedsBothKeys.into()));
    assert!(account(&till, 0).is_current);
    for n in 1..=limits::MERCHANT_ACCOUNTS_MAX {
        let saved = change(&mut till, keys(Mode::Test, &format!("acct_{n}"), Some(1), Some(2)));
        assert_eq!(saved.is_ok(), n < limits::MERCHANT_ACCOUNTS_MAX);
    }
    change(&mut till, keys(Mode::Test, "acct_0", Some(9), None)).unwrap();
    assert!(account(&till, 0).is_current, "a known account can always come back");
}

#[test]
fn late_news_about_a_replaced_secret_is_ignored() {
    let mut till = Till::new();
    change(&mut till, keys(Mode::Test, "acct_1", Some(1), Some(2))).unwrap();
    change(&mut till, MerchantChange::Heard { webhook_secret: sealed(2) }).unwrap();
    assert!(account(&till, 0).heard_at_ms.is_some());
    change(&mut till, keys(Mode::Test, "acct_1", None, Some(3))).unwrap();
    change(&mut till, MerchantChange::Heard { webhook_secret: sealed(2) }).unwrap();
    change(&mut till, MerchantChange::Reseal { old: sealed(2), new: sealed(8) }).unwrap();
    change(&mut till, MerchantChange::Reseal { old: sealed(1), new: sealed(9) }).unwrap();
    let now = account(&till, 0);
    assert_eq!((now.key, now.webhook_secret, now.heard_at_ms), (sealed(9), sealed(3), None));
}

#[test]
fn the_tie_is_forgotten_with_an_order_that_nobody_paid() {
    let mut till = Till::new();
    change(&mut till, keys(Mode::Test, "acct_1", Some(1), Some(2))).unwrap();
    change(&mut till, MerchantChange::Sell(Some(Mode::Test))).unwrap();
    let order = till.order(&[(1, &[0])]);
    till.say(order, Fact::Cancelled { why: "expired".into() });
    till.house.now_ms += 2 * limits::UNPAID_KEPT_MS;
    ask(&mut till, Command::Tick).unwrap();
    assert_eq!((till.house.state.order(order), till.house.state.payee(order)), (None, None));
}

fn report(organization: OrganizationId, order: OrderId, (as_of_ms, state): (u64, DisputeState)) -> Command {
    let dispute = Dispute {
        reference: "du_1".into(),
        state,
        amount: Money { amount: 100, currency: "EUR".parse().unwrap() },
        reason: "fraudulent".into(),
        opened_at_ms: 1,
        respond_by_ms: None,
        as_of_ms,
    };
    Command::ReportDispute(Box::new(ReportDispute { organization, order, dispute }))
}

#[test]
fn reports_of_a_dispute_lead_to_the_same_in_any_order_and_however_often() {
    let reports = [(1, DisputeState::NeedsResponse), (2, DisputeState::UnderReview), (2, DisputeState::Lost)];
    for turns in [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
        let mut till = Till::new();
        let order = till.paid(&[(1, &[0])]);
        let paid = till.get(order);
        for turn in turns {
            ask(&mut till, report(SHOP, order, reports[turn])).unwrap();
        }
        let disputed = till.get(order);
        for again in reports {
            ask(&mut till, report(SHOP, order, again)).unwrap();
        }
        let states: Vec<_> = till.house.state.disputes_of(SHOP, order).iter().map(|dispute| dispute.state).collect();
        assert_eq!(states, [DisputeState::Lost], "{turns:?}");
        assert_eq!((till.get(order).version, &disputed.tickets), (disputed.version, &paid.tickets));
        assert!(disputed.version > paid.version);
        let foreign = report(OrganizationId(2), order, (3, DisputeState::Won));
        assert_eq!(ask(&mut till, foreign), Err(Rejection::NotFound(Thing::Order)));
    }
}
