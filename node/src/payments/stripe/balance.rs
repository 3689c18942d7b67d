//! Imports the fees and payouts of organizations' own accounts from Stripe's balance transactions.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use booking::command::{BalanceEntry, BalanceEntryKind, ImportBalance};
use booking::finance::merchants::{AccountId, Mode};
use booking::finance::money::{Currency, Money};
use booking::ids::OrderId;
use booking::selling::orders::{Order, order_ids_minted};
use booking::{Added, Command, Request, State};
use effects::{CallError, OpenAccountError};
use raft::Cluster;
use serde::Deserialize;
use serde_json::Value;

use super::calls::unreadable;
use super::{Stripe, amounts, path_segment};

/// Fees are summed for each quarter of an hour, so that no sum spans midnight in any time zone.
const SLOT_MS: u64 = 15 * 60 * 1_000;
/// Two days have 192 slots, so the fees of five currencies fit into one command.
const PERIOD_MAX_MS: u64 = 192 * SLOT_MS;
/// Stripe limits the reads of a month by the number of payments, so an account is asked only once an hour.
const PERIOD_MIN_MS: u64 = 4 * SLOT_MS;
const CHECK_INTERVAL: Duration = Duration::from_mins(5);

#[derive(Deserialize)]
struct Transaction {
    id: String,
    #[serde(rename = "type")]
    kind: String,
    amount: i64,
    fee: i64,
    currency: String,
    created: u64,
    available_on: u64,
    source: Option<String>,
}

#[derive(Deserialize)]
struct Page {
    data: Vec<Transaction>,
    has_more: bool,
}

/// Imports whenever this node is the leader, until the future is dropped.
pub(super) async fn run(cluster: &Cluster, open: impl Fn(AccountId) -> Result<Arc<Stripe>, OpenAccountError>) {
    let mut first_orders = BTreeMap::new();
    loop {
        cluster.wait_for_leadership(true).await;
        // A copy, because finding an account's first order takes too long to hold the lock.
        let state = State::clone(&cluster.state());
        let mut starts = Vec::new();
        // A test account's fees and payouts are no money.
        let live = state.merchant_accounts().filter(|(_, account)| account.mode == Mode::Live);
        for id in live.map(|(id, _)| id).collect::<Vec<_>>() {
            starts.extend(start_ms(&state, id, &mut first_orders).await.map(|from_ms| (id, from_ms)));
        }
        drop(state);
        for (account, from_ms) in starts {
            let Ok(stripe) = open(account) else { continue };
            if let Err(error) = catch_up(cluster, &stripe, account, from_ms).await {
                tracing::warn!(organization = %account.organization, %error, "cannot import fees and payouts from Stripe");
            }
        }
        tokio::time::sleep(CHECK_INTERVAL).await;
    }
}

/// Where the next import starts: after the previous one, or at the account's first order. `None` if it has no order.
/// `first_orders` remembers when these were placed, so that the archive is searched only once for each account.
async fn start_ms(
    state: &State,
    account: AccountId,
    first_orders: &mut BTreeMap<AccountId, Option<u64>>,
) -> Option<u64> {
    if let Some(until_ms) = state.balance_imported_until(account) {
        return Some(until_ms);
    }
    let placed_ms = move |order: &Arc<Order>| (*order.payee == Some(account.number)).then_some(order.placed_at_ms);
    let first = if let Some(known) = first_orders.get(&account) {
        known.or_else(|| state.orders_in_memory_of(account.organization, OrderId::ALL).find_map(placed_ms))
    } else {
        let (mut copy, mut first) = (Box::new(state.clone()), None);
        let mut steps = state.scan_steps(account.organization, 0..u64::MAX).collect::<Vec<_>>().into_iter();
        while let Some(step) = steps.next().filter(|_| first.is_none()) {
            let search = || copy.orders_of(account.organization, order_ids_minted(&step)).find_map(placed_ms);
            first = raft::check_archive_reads_sync(search).ok()?;
            copy.trim_archive_cache();
            tokio::task::yield_now().await;
        }
        first
    };
    first_orders.insert(account, first);
    Some(first? / SLOT_MS * SLOT_MS)
}

/// The next period to import, if one is due. It ends at least one slot ago, because a new transaction may not be listed
/// at once.
fn next_period(from_ms: u64, now_ms: u64) -> Option<Range<u64>> {
    let until_ms = (now_ms / SLOT_MS * SLOT_MS).saturating_sub(SLOT_MS).min(from_ms + PERIOD_MAX_MS);
    (until_ms >= from_ms + PERIOD_MIN_MS).then_some(from_ms..until_ms)
}

async fn catch_up(
    cluster: &Cluster,
    stripe: &Stripe,
    account: AccountId,
    mut from_ms: u64,
) -> Result<(), OpenAccountError> {
    // A period that is not over at Stripe would be imported as empty, so cluster time alone must not decide.
    while let Some(period) = next_period(from_ms, cluster.now_ms().min(raft::Clock::wall_ms(&raft::SystemClock))) {
        let until_ms = period.end;
        let Period { entries, changes } = fetch(|path| async move { stripe.calls.get(&path).await }, period)
            .await
            .map_err(|error| error.to_string())?;
        let changes = Added(Some(changes));
        let import = Command::ImportBalance(Box::new(ImportBalance { account, from_ms, until_ms, entries, changes }));
        let result = cluster.propose(account.organization, Request::from_node(import)).await?;
        result.outcome.map_err(|rejection| format!("{rejection:?}"))?;
        from_ms = until_ms;
    }
    Ok(())
}

struct Period {
    /// The fees, payouts and top-ups, oldest first.
    entries: Vec<BalanceEntry>,
    /// What all transactions together added to the balance in each slot.
    changes: Vec<(u64, Money)>,
}

async fn fetch<F: Future<Output = Result<Value, CallError>>>(
    get: impl Fn(String) -> F,
    period: Range<u64>,
) -> Result<Period, CallError> {
    let [from, until] = [period.start, period.end].map(|ms| ms / 1_000);
    let first_page = format!("/v1/balance_transactions?limit=100&created%5Bgte%5D={from}&created%5Blt%5D={until}");
    let (mut entries, mut fees) = (Vec::new(), BTreeMap::<(u64, Currency), i64>::new());
    let mut changes = BTreeMap::<(u64, Currency), i64>::new();
    let mut path = first_page.clone();
    loop {
        let page: Page = serde_json::from_value(get(path).await?).map_err(unreadable)?;
        for transaction in &page.data {
            let money = |amount| amounts::from_stripe(amount, &transaction.currency).map_err(unreadable);
            let at_ms = transaction.created.saturating_mul(1_000);
            let is_fee = matches!(transaction.kind.as_str(), "stripe_fee" | "stripe_fx_fee" | "tax_fee");
            let fee = money((if is_fee { transaction.amount } else { 0 }).saturating_sub(transaction.fee))?;
            let sum = fees.entry((at_ms / SLOT_MS * SLOT_MS, fee.currency)).or_default();
            *sum = sum.saturating_add(fee.amount);
            let net = money(transaction.amount.saturating_sub(transaction.fee))?;
            let change = changes.entry((at_ms / SLOT_MS * SLOT_MS, net.currency)).or_default();
            *change = change.saturating_add(net.amount);
            let kind = match transaction.kind.as_str() {
                // A top-up is a payout in the other direction.
                "payout" | "topup" => {
                    BalanceEntryKind::Payout { arrives_at_ms: transaction.available_on.saturating_mul(1_000) }
                }
                "payout_failure" | "payout_cancel" | "topup_reversal" => BalanceEntryKind::PayoutFailed,
                _ => continue,
            };
            let reference = transaction.source.as_deref().unwrap_or(&transaction.id).into();
            entries.push(BalanceEntry { kind, reference, amount: money(transaction.amount)?, at_ms });
        }
        let Some(last) = page.data.last().filter(|_| page.has_more) else { break };
        path = format!("{first_page}&starting_after={}", path_segment(&last.id).map_err(unreadable)?);
    }
    // Stripe lists the newest first. Reversing keeps a payout before its failure in the same second.
    entries.reverse();
    entries.extend(fees.into_iter().filter(|(_, amount)| *amount != 0).map(|((at_ms, currency), amount)| {
        BalanceEntry {
            kind: BalanceEntryKind::Fee,
            reference: Box::default(),
            amount: Money { amount, currency },
            at_ms,
        }
    }));
    entries.sort_by_key(|entry| entry.at_ms);
    let changes = changes.into_iter().map(|((at_ms, currency), amount)| (at_ms, Money { amount, currency })).collect();
    Ok(Period { entries, changes })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn periods_are_hourly_and_a_backlog_is_split() {
        assert_eq!(next_period(0, 5 * SLOT_MS - 1), None);
        assert_eq!(next_period(0, 5 * SLOT_MS + 1), Some(0..4 * SLOT_MS));
        assert_eq!(next_period(SLOT_MS, 1_000 * SLOT_MS), Some(SLOT_MS..193 * SLOT_MS));
    }

    #[tokio::test]
    async fn fees_are_summed_per_slot_and_payouts_are_read_from_every_page() {
        let row = |id: &str, kind: &str, amount: i64, fee: i64, created: u64| {
            json!({"id": id, "type": kind, "amount": amount, "fee": fee, "currency": "eur", "created": created,
                "available_on": 9_000, "source": kind.starts_with("payout").then_some("po_1")})
        };
        let get = |path: String| {
            assert!(path.contains("created%5Bgte%5D=0&created%5Blt%5D=3600"), "{path}");
            std::future::ready(Ok(if path.ends_with("&starting_after=txn_3") {
                json!({"has_more": false, "data": [row("txn_2", "adjustment", -5_000, 2_000, 899), row("txn_1", "charge", 5_000, 100, 1)]})
            } else {
                json!({"has_more": true, "data": [row("txn_6", "payout_failure", 700, 0, 2_000), row("txn_5", "payout", -700, 0, 2_000),
                    row("txn_7", "topup", 300, 0, 1_950), row("txn_4", "refund", -10, 0, 1_900), row("txn_3", "stripe_fee", -30, 6, 900)]})
            }))
        };
        let Period { entries, changes } = fetch(get, 0..PERIOD_MIN_MS).await.unwrap();
        let changes: Vec<_> = changes.iter().map(|(at_ms, change)| (at_ms / SLOT_MS, change.amount)).collect();
        assert_eq!(changes, [(0, -2_100), (1, -36), (2, 290)]);
        let entries: Vec<_> =
            entries.iter().map(|entry| (entry.kind, &*entry.reference, entry.amount.amount, entry.at_ms)).collect();
        let expected = [
            (BalanceEntryKind::Fee, "", -2_100, 0),
            (BalanceEntryKind::Fee, "", -36, SLOT_MS),
            (BalanceEntryKind::Payout { arrives_at_ms: 9_000_000 }, "txn_7", 300, 1_950_000),
            (BalanceEntryKind::Payout { arrives_at_ms: 9_000_000 }, "po_1", -700, 2_000_000),
            (BalanceEntryKind::PayoutFailed, "po_1", 700, 2_000_000),
        ];
        assert_eq!(entries, expected);
    }
}
