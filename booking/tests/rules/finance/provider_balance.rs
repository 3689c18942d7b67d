//! What leaves the provider's balance: chargebacks, fees, and payouts with their bank credits.

use booking::command::{
    BalanceEntry, BalanceEntryKind, ChangeMerchant, DecideCredit, Decision, ImportBalance, ImportCredits,
    MerchantChange, RefundEvent, ReportDispute, ReportRefund, RetryTask, StatementCredit,
};
use booking::finance::bank_transfers::credits::{CreditStatus, Payer};
use booking::finance::books::month_report::MonthReport;
use booking::finance::books::months::{Month, MonthPeriod};
use booking::finance::books::report::{GroupBy, Payments, ReportSpec, Section};
use booking::finance::merchants::disputes::{Dispute, DisputeState};
use booking::finance::merchants::{AccountId, Mode, Sealed};
use booking::finance::money::Money;
use booking::finance::refunds::RefundState;
use booking::ids::{self, CreditId, OrderId, TaskId};
use booking::state::invariants;
use booking::{Added, Command, RULES_VERSION};
use seeded::Rng;

use super::refunds::Shop;
use crate::fixture::SHOP;

const ACCOUNT: AccountId = AccountId { organization: SHOP, number: 0 };
const DAY_MS: u64 = 86_400_000;

fn euros(amount: i64) -> Money {
    Money { amount, currency: "EUR".parse().unwrap() }
}

fn apply(shop: &mut Shop, command: Command) {
    shop.fixture.must(command);
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
}

fn section(shop: &Shop) -> Section {
    let spec = ReportSpec {
        organization: SHOP,
        index: u64::MAX,
        time_ms: 0..u64::MAX,
        group_by: GroupBy::Event,
        showtimes: None,
        start_of_day: &|ms| ms,
    };
    shop.fixture.state.report(&spec).into_values().next().unwrap()
}

fn payments(shop: &Shop) -> Payments {
    section(shop).payments.unwrap()
}

fn dispute(shop: &mut Shop, order: OrderId, amount: i64, as_of_ms: u64, state: DisputeState) {
    let dispute = Dispute {
        reference: "du_1".into(),
        state,
        amount: euros(amount),
        reason: "fraudulent".into(),
        opened_at_ms: 1,
        respond_by_ms: None,
        as_of_ms,
    };
    apply(shop, Command::ReportDispute(Box::new(ReportDispute { organization: SHOP, order, dispute })));
}

fn report_refund(shop: &mut Shop, order: OrderId, event: RefundEvent) {
    let refund = shop.get(order).refunds[0].id;
    let report = ReportRefund { organization: SHOP, order, refund, attempt: 0, reference: Some("re_1".into()), event };
    apply(shop, Command::ReportRefund(report.into()));
}

fn with_order(rules: u32) -> (Shop, OrderId, i64) {
    let mut shop = Shop::with_rules(rules);
    let order = shop.paid_order(&[(1, &[0, 1])]);
    let total = shop.get(order).total.amount;
    (shop, order, total)
}

#[test]
fn lost_dispute_is_posted_once_and_taken_back_if_won_on_appeal() {
    let (mut shop, order, total) = with_order(RULES_VERSION);
    dispute(&mut shop, order, total, 1, DisputeState::NeedsResponse);
    assert_eq!(payments(&shop).chargebacks, 0);
    for as_of_ms in [2, 2, 3] {
        dispute(&mut shop, order, total, as_of_ms, DisputeState::Lost);
        assert_eq!(payments(&shop).chargebacks, -total);
    }
    assert!(shop.get(order).tickets.iter().all(booking::selling::orders::Ticket::is_valid));
    dispute(&mut shop, order, total, 4, DisputeState::Won);
    assert_eq!(payments(&shop).chargebacks, 0);
}

#[test]
fn voiding_charged_back_tickets_pays_nothing_and_cancels_the_sale() {
    let (mut shop, order, total) = with_order(RULES_VERSION);
    dispute(&mut shop, order, total, 1, DisputeState::Lost);
    let voided = shop.refund(order, Some(SHOP), &[], false).unwrap();
    assert_eq!((voided.refunds[0].state, shop.fixture.state.tasks(TaskId(0)).count()), (RefundState::Done, 0));
    assert_eq!((section(&shop).total.takings(), payments(&shop).losses, payments(&shop).owed.refunds), (0, 0, 0));
    assert_eq!(payments(&shop).chargebacks, -total);
}

#[test]
fn refund_after_a_partial_chargeback_pays_only_the_rest() {
    let (mut shop, order, total) = with_order(RULES_VERSION);
    dispute(&mut shop, order, 1_000, 1, DisputeState::Lost);
    let refunded = shop.refund(order, Some(SHOP), &[], false).unwrap();
    assert_eq!(shop.fixture.state.refund_money_amount(order, &refunded.refunds[0]), total - 1_000);
    report_refund(&mut shop, order, RefundEvent::Done);
    assert_eq!((payments(&shop).flows[0].paid_out, payments(&shop).owed.refunds), (total - 1_000, 0));
}

#[test]
fn refund_that_the_provider_refuses_is_settled_by_the_chargeback() {
    for is_lost_first in [true, false] {
        let (mut shop, order, total) = with_order(RULES_VERSION);
        shop.refund(order, Some(SHOP), &[], false).unwrap();
        if is_lost_first {
            dispute(&mut shop, order, total, 1, DisputeState::Lost);
        }
        report_refund(&mut shop, order, RefundEvent::Failed { reason: "charge_disputed".into() });
        dispute(&mut shop, order, total, 1, DisputeState::Lost);
        assert_eq!(
            (shop.get(order).refunds[0].state, shop.fixture.state.tasks(TaskId(0)).count()),
            (RefundState::Done, 0)
        );
        let payments = payments(&shop);
        assert_eq!((payments.chargebacks, payments.owed.refunds, payments.flows[0].paid_out), (-total, 0, 0));
        assert_eq!(payments.losses, 0);
    }
}

#[test]
fn upgrade_posts_earlier_lost_disputes_unless_they_were_recorded_as_refunds() {
    for is_refunded in [false, true] {
        let (mut shop, order, total) = with_order(8);
        dispute(&mut shop, order, total, 1, DisputeState::Lost);
        assert_eq!(payments(&shop).chargebacks, 0);
        if is_refunded {
            shop.refund(order, Some(SHOP), &[], false).unwrap();
            report_refund(&mut shop, order, RefundEvent::Done);
        }
        apply(&mut shop, Command::RaiseRulesVersion(RULES_VERSION));
        assert_eq!(payments(&shop).chargebacks, if is_refunded { 0 } else { -total });
    }
}

fn with_account() -> Shop {
    let mut shop = Shop::new();
    let secret = Some(Sealed([1].into()));
    let change = MerchantChange::SaveKeys {
        mode: Mode::Live,
        reference: "acct_1".into(),
        key: secret.clone(),
        webhook_secret: secret,
    };
    apply(&mut shop, Command::ChangeMerchant(Box::new(ChangeMerchant { organization: SHOP, change })));
    shop
}

/// Imports one entry in the period `number`.
fn import(shop: &mut Shop, number: u64, kind: BalanceEntryKind, amount: i64) {
    let entries =
        vec![BalanceEntry { kind, reference: "po_1".into(), amount: euros(amount), at_ms: shop.fixture.now_ms }];
    apply(
        shop,
        Command::ImportBalance(Box::new(ImportBalance {
            account: ACCOUNT,
            from_ms: number,
            until_ms: number + 1,
            entries,
            changes: Added(None),
        })),
    );
}

fn bank_credit(shop: &mut Shop, days_later: u64, name: &str, amount: i64) -> CreditId {
    let id = CreditId(ids::compose(shop.fixture.now_ms + days_later * DAY_MS, name.len() as u128));
    let payer = Payer { name: name.into(), ..Payer::default() };
    let credits = vec![StatementCredit { id, amount: euros(amount), payer, codes: Vec::new() }];
    apply(shop, Command::ImportCredits(ImportCredits { organization: SHOP, credits }));
    id
}

fn payout_credits(shop: &Shop) -> Vec<Option<CreditId>> {
    shop.fixture.state.provider_payouts(SHOP, 0..u64::MAX).map(|payout| payout.credit).collect()
}

const PAYOUT: BalanceEntryKind = BalanceEntryKind::Payout { arrives_at_ms: 1 };

#[test]
fn period_is_imported_once_and_a_failed_payout_returns_to_the_balance() {
    let mut shop = with_account();
    for number in [1, 1, 3] {
        import(&mut shop, number, BalanceEntryKind::Fee, -175);
    }
    import(&mut shop, 2, PAYOUT, -9_825);
    assert_eq!((payments(&shop).provider_fees, payments(&shop).provider_payouts), (-175, -9_825));
    import(&mut shop, 3, BalanceEntryKind::PayoutFailed, 9_825);
    assert_eq!((payments(&shop).provider_payouts, payout_credits(&shop)), (0, Vec::new()));
}

#[test]
fn payout_and_its_bank_credit_are_matched_whichever_comes_first() {
    for is_payout_first in [true, false] {
        let mut shop = with_account();
        if is_payout_first {
            import(&mut shop, 1, PAYOUT, -5_000);
        }
        let others = [
            bank_credit(&mut shop, 1, "Ada", 5_000),
            bank_credit(&mut shop, 1, "Stripe", 5_001),
            bank_credit(&mut shop, 30, "Stripe", 5_000),
        ];
        let credit = bank_credit(&mut shop, 2, "STRIPE PAYMENTS EUROPE", 5_000);
        import(&mut shop, 1, PAYOUT, -5_000);
        assert_eq!(payout_credits(&shop), [Some(credit)]);
        let status = |id| shop.fixture.state.credit_status(shop.fixture.state.credit(id).unwrap());
        assert_eq!((status(credit), others.map(status)), (CreditStatus::Ignored, [CreditStatus::Unmatched; 3]));
    }
}

#[test]
fn credit_that_does_not_name_the_provider_is_matched_once_staff_ignore_it() {
    let mut shop = with_account();
    import(&mut shop, 1, PAYOUT, -5_000);
    let credit = bank_credit(&mut shop, 2, "Tallow Lane tickets", 5_000);
    assert_eq!(payout_credits(&shop), [None]);
    apply(
        &mut shop,
        Command::DecideCredit(DecideCredit { organization: SHOP, credit, decision: Decision::Ignore }.into()),
    );
    assert_eq!(payout_credits(&shop), [Some(credit)]);
}

fn month_until(shop: &Shop, ends_at_ms: u64) -> MonthReport {
    shop.fixture
        .state
        .month_report(SHOP, MonthPeriod { month: Month(1), zone: "UTC".into(), starts_at_ms: 0, ends_at_ms })
}

#[test]
fn lost_dispute_leaves_the_months_takings_and_is_no_refund() {
    let (mut shop, order, total) = with_order(RULES_VERSION);
    dispute(&mut shop, order, total, 1, DisputeState::Lost);
    for is_voided in [false, true] {
        if is_voided {
            shop.refund(order, Some(SHOP), &[], false).unwrap();
        }
        let (_, figures) = month_until(&shop, shop.fixture.now_ms + 1).sections.pop_first().unwrap();
        assert_eq!((figures.net_receipts(), figures.chargebacks), (0, -total));
        assert_eq!((figures.flows[0].paid_out, figures.provider_closing()), (0, 0));
    }
}

#[test]
fn refund_that_failed_for_want_of_balance_is_retried_daily_for_a_fortnight() {
    for (reason, expected) in [("insufficient_funds", 14), ("expired_or_canceled_card", 0)] {
        let (mut shop, order, _) = with_order(RULES_VERSION);
        let refund = shop.refund(order, Some(SHOP), &[], false).unwrap().refunds[0].id;
        for attempt in 0..=expected {
            let event = RefundEvent::Failed { reason: reason.into() };
            let report = ReportRefund { organization: SHOP, order, refund, attempt, reference: None, event };
            apply(&mut shop, Command::ReportRefund(report.into()));
            shop.fixture.now_ms += DAY_MS;
            let (state, now_ms) = (&shop.fixture.state, shop.fixture.now_ms);
            let task = state.tasks(TaskId(0)).next().unwrap().clone();
            assert_eq!(task.lacks_balance_since_ms().is_some(), expected > 0);
            assert_eq!(
                [now_ms - 1, now_ms].map(|ms| state.is_due_for_balance_retry(&task, ms)),
                [false, attempt < expected]
            );
            apply(&mut shop, Command::RetryTask(RetryTask { organization: SHOP, id: task.id }));
        }
    }
}

#[test]
fn the_balance_equals_the_providers_or_the_month_names_the_difference() {
    for seed in 1..=20 {
        let (mut shop, mut rng) = (with_account(), Rng(seed));
        let change = MerchantChange::SetMode(Some(Mode::Live));
        apply(&mut shop, Command::ChangeMerchant(ChangeMerchant { organization: SHOP, change }.into()));
        let (mut balance, mut outside, mut from_ms) = (0, 0, 0);
        for seat in 0..6 {
            let order = shop.paid_order(&[(1, &[seat])]);
            let (at_ms, mut kept) = (shop.fixture.now_ms, shop.get(order).total.amount);
            if rng.one_in(4) {
                dispute(&mut shop, order, std::mem::take(&mut kept), 1, DisputeState::Lost);
            } else if rng.one_in(3) {
                shop.refund(order, Some(SHOP), &[], false).unwrap();
                report_refund(&mut shop, order, RefundEvent::Done);
                kept = 0;
            }
            let (kind, amount) = rng.choose(&[(BalanceEntryKind::Fee, -90), (PAYOUT, -2_000), (PAYOUT, 5_000)]);
            let unknown = if rng.one_in(8) { 777 } else { 0 };
            (balance, outside) = (balance + kept + amount + unknown, outside + unknown);
            shop.fixture.now_ms += 60_000;
            let until_ms = shop.fixture.now_ms;
            let unread = month_until(&shop, until_ms);
            assert_eq!(unread.checks.reconciliation.0.unwrap().provider_until_ms, Some(from_ms));
            assert!(unread.sections.values().all(|figures| figures.details.unwrap().provider_difference.is_none()));

            let entries = vec![BalanceEntry { kind, reference: "po_1".into(), amount: euros(amount), at_ms }];
            let changes = Added(Some(vec![(at_ms, euros(kept + amount + unknown))]));
            let import =
                Command::ImportBalance(ImportBalance { account: ACCOUNT, from_ms, until_ms, entries, changes }.into());
            for _ in 0..=rng.below(2) {
                apply(&mut shop, import.clone());
            }
            from_ms = until_ms;
            let (_, figures) = month_until(&shop, until_ms).sections.pop_first().unwrap();
            let found = (figures.provider_closing(), figures.details.unwrap().provider_difference);
            assert_eq!(found, (balance - outside, Some(-outside)), "seed {seed}");
        }
    }
}
