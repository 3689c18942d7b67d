//! An organization's own Stripe accounts: which account an order is paid to, and disputes.

use booking::command::rejection::Conflict;
use booking::command::{ChangeMerchant, MerchantChange, PaymentEvent, RefundEvent, ReportDispute, ReportRefund};
use booking::finance::merchants::disputes::{Dispute, DisputeState};
use booking::finance::merchants::{Account, AccountId, Mode, Sealed};
use booking::finance::money::Money;
use booking::identity::audit::Action;
use booking::ids::{OrderId, OrganizationId};
use booking::state::invariants;
use booking::{Command, Rejection, Resource, limits};

use super::refunds::Shop;
use crate::fixture::SHOP;

fn sealed(byte: u8) -> Sealed {
    Sealed([byte].into())
}

fn keys(mode: Mode, reference: &str, key: Option<u8>, webhook_secret: Option<u8>) -> MerchantChange {
    let (key, webhook_secret) = (key.map(sealed), webhook_secret.map(sealed));
    MerchantChange::SaveKeys { mode, reference: reference.into(), key, webhook_secret }
}

fn apply_checked(shop: &mut Shop, command: Command) -> Result<(), Rejection> {
    let reply = shop.fixture.apply(command, None).reply;
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
    reply.map(drop)
}

fn change(shop: &mut Shop, change: MerchantChange) -> Result<(), Rejection> {
    apply_checked(shop, Command::ChangeMerchant(Box::new(ChangeMerchant { organization: SHOP, change })))
}

fn account(shop: &Shop, number: u8) -> Account {
    shop.fixture.state.merchant_account(AccountId { organization: SHOP, number }).unwrap().clone()
}

#[test]
fn order_keeps_the_account_that_was_active_when_it_was_placed() {
    let mut shop = Shop::new();
    let changes = [
        keys(Mode::Test, "acct_1", Some(1), Some(2)),
        MerchantChange::SetMode(Some(Mode::Test)),
        keys(Mode::Live, "acct_1", Some(3), Some(4)),
        MerchantChange::SetMode(Some(Mode::Live)),
        keys(Mode::Live, "acct_1", Some(5), None),
        keys(Mode::Live, "acct_2", Some(6), Some(7)),
        MerchantChange::SetMode(None),
    ];
    let mut orders = Vec::new();
    for (seat, step) in (0..).zip(changes) {
        change(&mut shop, step).unwrap();
        orders.push(shop.pending_order(&[(1, &[seat])]));
    }
    let payees: Vec<_> = orders.iter().map(|order| shop.fixture.state.payee(*order).map(|id| id.number)).collect();
    assert_eq!(payees, [None, Some(0), Some(0), Some(1), Some(1), Some(2), None]);
    let former = account(&shop, 1);
    assert_eq!((former.key, former.webhook_secret, former.is_current), (sealed(5), sealed(4), false));

    let audit_entries = || shop.fixture.state.audit_entries(SHOP);
    let named =
        |action| audit_entries().filter(|entry| entry.action == action).map(|entry| &*entry.name).collect::<Vec<_>>();
    assert_eq!(named(Action::PaymentModeChanged), ["test", "live", "off"]);
    assert_eq!(named(Action::PaymentKeysSaved), ["acct_1 (test)", "acct_1 (live)", "acct_1 (live)", "acct_2 (live)"]);
}

#[test]
fn missing_keys_and_too_many_accounts_are_rejected() {
    let mut shop = Shop::new();
    change(&mut shop, keys(Mode::Test, "acct_0", Some(1), Some(2))).unwrap();
    assert_eq!(change(&mut shop, MerchantChange::SetMode(Some(Mode::Live))), Err(Conflict::PaymentKeysMissing.into()));
    let incomplete = keys(Mode::Test, "acct_1", Some(3), None);
    assert_eq!(change(&mut shop, incomplete), Err(Conflict::NewAccountNeedsBothKeys.into()));
    assert!(account(&shop, 0).is_current);
    for n in 1..=limits::MERCHANT_ACCOUNTS_MAX {
        let saved = change(&mut shop, keys(Mode::Test, &format!("acct_{n}"), Some(1), Some(2)));
        assert_eq!(saved.is_ok(), n < limits::MERCHANT_ACCOUNTS_MAX);
    }
    change(&mut shop, keys(Mode::Test, "acct_0", Some(9), None)).unwrap();
    assert!(account(&shop, 0).is_current, "a known account can always come back");
}

#[test]
fn late_updates_for_a_replaced_secret_are_ignored() {
    let mut shop = Shop::new();
    change(&mut shop, keys(Mode::Test, "acct_1", Some(1), Some(2))).unwrap();
    change(&mut shop, MerchantChange::WebhookReceived { webhook_secret: sealed(2) }).unwrap();
    assert!(account(&shop, 0).first_webhook_at_ms.is_some());
    change(&mut shop, keys(Mode::Test, "acct_1", None, Some(3))).unwrap();
    change(&mut shop, MerchantChange::WebhookReceived { webhook_secret: sealed(2) }).unwrap();
    change(&mut shop, MerchantChange::Reseal { old: sealed(2), new: sealed(8) }).unwrap();
    change(&mut shop, MerchantChange::Reseal { old: sealed(1), new: sealed(9) }).unwrap();
    let now = account(&shop, 0);
    assert_eq!((now.key, now.webhook_secret, now.first_webhook_at_ms), (sealed(9), sealed(3), None));
}

#[test]
fn payee_is_purged_with_an_unpaid_order() {
    let mut shop = Shop::new();
    change(&mut shop, keys(Mode::Test, "acct_1", Some(1), Some(2))).unwrap();
    change(&mut shop, MerchantChange::SetMode(Some(Mode::Test))).unwrap();
    let order = shop.pending_order(&[(1, &[0])]);
    shop.report_payment(order, PaymentEvent::Cancelled { reason: "expired".into() });
    shop.fixture.now_ms += 2 * limits::UNPAID_KEPT_MS;
    apply_checked(&mut shop, Command::Tick).unwrap();
    assert_eq!((shop.fixture.state.order(order), shop.fixture.state.payee(order)), (None, None));
}

fn report(organization: OrganizationId, order: OrderId, as_of_ms: u64, state: DisputeState) -> Command {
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
fn dispute_reports_are_idempotent_and_order_independent() {
    let reports = [(1, DisputeState::NeedsResponse), (2, DisputeState::UnderReview), (2, DisputeState::Lost)];
    for permutation in [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
        let mut shop = Shop::new();
        let order = shop.paid_order(&[(1, &[0])]);
        let paid = shop.get(order);
        for index in permutation {
            let (as_of_ms, state) = reports[index];
            apply_checked(&mut shop, report(SHOP, order, as_of_ms, state)).unwrap();
        }
        let disputed = shop.get(order);
        for (as_of_ms, state) in reports {
            apply_checked(&mut shop, report(SHOP, order, as_of_ms, state)).unwrap();
        }
        let states: Vec<_> = shop.fixture.state.disputes_of(SHOP, order).iter().map(|dispute| dispute.state).collect();
        assert_eq!(states, [DisputeState::Lost], "{permutation:?}");
        assert_eq!((shop.get(order).version, &disputed.tickets), (disputed.version, &paid.tickets));
        assert!(disputed.version > paid.version);
        let foreign = report(OrganizationId(2), order, 3, DisputeState::Won);
        assert_eq!(apply_checked(&mut shop, foreign), Err(Rejection::NotFound(Resource::Order)));
    }
}

/// How many payments were refused in a row, and why the last one was.
fn refusals(shop: &Shop) -> Option<(u32, String)> {
    let refusals = shop.fixture.state.merchant(SHOP)?.refusals.as_ref()?;
    Some((refusals.count, refusals.reason.to_string()))
}

fn start_payment(shop: &mut Shop, seat: u32, event: PaymentEvent) -> OrderId {
    let order = shop.pending_order(&[(1, &[seat])]);
    shop.report_payment(order, event);
    order
}

fn refused(reason: &str) -> PaymentEvent {
    PaymentEvent::Refused { reason: reason.into() }
}

#[test]
fn refused_payments_are_counted_until_one_is_started() {
    let mut shop = Shop::new();
    let first = start_payment(&mut shop, 0, refused("no cards"));
    start_payment(&mut shop, 1, refused("not activated"));
    shop.report_payment(first, refused("reported twice"));
    assert_eq!(refusals(&shop), Some((2, "not activated".to_owned())));
    start_payment(&mut shop, 2, PaymentEvent::Created { page: None });
    assert_eq!(refusals(&shop), None);

    let mut released = Shop::with_rules(8);
    start_payment(&mut released, 0, refused("no cards"));
    assert!(released.fixture.state.merchant(SHOP).is_none(), "old logs replay as before");
}

#[test]
fn alerts_are_only_about_the_account_in_use() {
    let mut shop = Shop::new();
    let checked =
        |account, problem: Option<&str>| MerchantChange::AccountChecked { account, problem: problem.map(Box::from) };
    let has_alerts = |shop: &Shop| shop.fixture.state.merchants_with_alerts().count() == 1;
    let earlier = shop.pending_order(&[(1, &[0])]);
    change(&mut shop, checked(None, Some("not activated"))).unwrap();
    change(&mut shop, keys(Mode::Live, "acct_1", Some(1), Some(2))).unwrap();
    assert!(has_alerts(&shop), "orders still go to the cluster's provider");
    change(&mut shop, MerchantChange::SetMode(Some(Mode::Live))).unwrap();
    shop.report_payment(earlier, refused("late"));
    change(&mut shop, checked(None, Some("late"))).unwrap();
    assert!(!has_alerts(&shop));

    start_payment(&mut shop, 1, refused("no cards"));
    change(&mut shop, checked(Some(0), None)).unwrap();
    assert!(has_alerts(&shop), "an account that can charge may still refuse sessions");
    change(&mut shop, checked(Some(0), Some("restricted"))).unwrap();
    change(&mut shop, MerchantChange::SessionAccepted { account: 0 }).unwrap();
    assert!(!has_alerts(&shop));
}

#[test]
fn refund_awaits_the_balance_only_while_the_provider_holds_it() {
    let mut shop = Shop::new();
    let order = shop.paid_order(&[(1, &[0])]);
    shop.refund(order, Some(SHOP), &[], false).unwrap();
    let (refund, task) = (shop.get(order).refunds[0].id, shop.get(order).refunds[0].task.unwrap());
    let report = |shop: &mut Shop, event| {
        let report =
            ReportRefund { organization: SHOP, order, refund, attempt: 0, reference: Some("re_1".into()), event };
        apply_checked(shop, Command::ReportRefund(report.into())).unwrap();
    };
    let delay = |shop: &mut Shop, awaits_balance| {
        change(shop, MerchantChange::RefundDelayed { task, awaits_balance }).unwrap();
        shop.fixture.state.refund_awaits_balance(&shop.get(order).refunds[0])
    };
    report(&mut shop, RefundEvent::Sent);
    assert_eq!([true, false, true].map(|awaits| delay(&mut shop, awaits)), [true, false, true]);
    report(&mut shop, RefundEvent::Failed { reason: "insufficient_funds".into() });
    assert!(!delay(&mut shop, true));
}
