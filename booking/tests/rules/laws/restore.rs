//! Law 9: the house goes back to a backup, reads what it can, and its staff do what the list of lost sales asks.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;
use std::sync::Arc;

use booking::command::{LostSaleDecision, MarkRestored, OpenSales};
use booking::finance::books::balance::Balance;
use booking::finance::books::ledger::PostingKind;
use booking::finance::lost_sales::{LostOrder, LostSale, RefundPaid};
use booking::ids::{GiftId, OrderId};
use booking::selling::orders::{Order, Payment, TicketPlace};
use booking::state::invariants;
use booking::{Added, Payload, State};

use super::provider::Provider;
use super::story::Story;
use super::{Kind, date_and_kind, showtime};
use crate::box_office::BoxOffice;
use crate::fixture::{Entry, SHOP};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Sources {
    Provider,
    LogThenProvider,
    /// The log takes so long to read that the provider is not kept waiting.
    ProviderThenLog,
    /// Staff have finished when the old cluster comes back with its log, so they may have refunded what it restores.
    LateLog,
}

impl Sources {
    pub(super) const ALL: [Self; 4] = [Self::Provider, Self::LogThenProvider, Self::ProviderThenLog, Self::LateLog];
}

/// How often each thing was done.
#[derive(Debug, Default)]
pub(super) struct Tally(BTreeMap<(Sources, &'static str), u32>);

impl Tally {
    pub(super) fn assert_enough(&self) {
        let count = |sources, what| self.0.get(&(sources, what)).copied().unwrap_or(0);
        let alone = ["order restored", "exchange restored", "refunded", "refund read", "dispute read"];
        assert!(alone.into_iter().all(|what| count(Sources::Provider, what) > 100), "too little was tried: {self:?}");
        let [tried, compared] = ["tried", "compared"].map(|what| count(Sources::LogThenProvider, what));
        assert!(10 * compared > 8 * tried, "too many were excepted: {self:?}");
    }
}

struct Restored<'a> {
    story: &'a Story,
    office: BoxOffice,
    provider: Provider,
    /// The orders of which staff have refunded a payment, because it could not be restored.
    refunded: BTreeSet<OrderId>,
    done: Vec<&'static str>,
}

#[expect(clippy::needless_pass_by_value, reason = "as `assert_eq` is called")]
fn same<T: PartialEq + std::fmt::Debug>(what: &str, id: OrderId, restored: T, fair: T) -> Result<(), String> {
    if restored == fair { Ok(()) } else { Err(format!("{what}: {restored:?} and not {fair:?} for order {}", { id.0 })) }
}

/// The date, kind and price of each ticket.
fn tickets(order: &Order) -> Vec<((usize, Kind), i64)> {
    let all = order.tickets.iter().filter(|ticket| ticket.is_paid_for());
    all.map(|ticket| (date_and_kind(order, ticket), ticket.line(order).unwrap().unit_total())).collect()
}

/// The price, the showtime and the quantity of each line that is left.
fn lines(order: &Order) -> Vec<(i64, Option<booking::ids::ShowtimeId>, u32)> {
    let all = (0..).zip(order.stored_lines()).map(|(nth, line)| (line.price, line.showtime(), order.left_of_line(nth)));
    all.filter(|(.., left)| *left > 0).collect()
}

/// Money that is still owed may go back by card in one house, and wait for staff in the other. A chargeback takes what
/// it finds when it is booked, so after one only the sum of money and credit is the same.
fn balance(state: &State, order: &Order, has_dispute: bool) -> Balance {
    let mut balance = state.balance(order);
    balance.owed_to_buyer += take(&mut balance.refunded);
    if has_dispute {
        balance.owed_to_buyer +=
            take(&mut balance.credited) - take(&mut balance.open_chargeback) - take(&mut balance.lost_donations);
    }
    balance
}

fn has_imports(backup: &State, old: &State) -> bool {
    let mut imported = old.orders_of(SHOP, OrderId::ALL).filter(|order| matches!(order.payment, Payment::Imported(_)));
    imported.all(|order| backup.order(order.id).is_some())
}

/// Whether the report asks staff to enter something again on which seats or money depend: a ticket has moved without an
/// exchange, extras were handed out, a payment was reversed, or the undoing of a merge has given credit back.
/// Imports are entered again too.
fn has_counted_change(lost: &[Arc<Entry>], old: &State) -> bool {
    let has_moved = |earlier: &Arc<Order>| {
        let later = old.order(earlier.id).unwrap();
        earlier.tickets.iter().zip(&later.tickets).any(|(one, other)| one.place != other.place)
            || earlier.extras().zip(later.extras()).any(|((.., one), (.., other))| one.collected != other.collected)
    };
    let mut postings = old.postings(SHOP, 0..u64::MAX, u64::MAX).filter(|(id, _)| id.index >= lost[0].index);
    !has_imports(&lost[0].before, old)
        || postings.any(|(_, one)| one.correction.is_some() || matches!(one.kind, PostingKind::CreditRestored(_)))
        || lost.iter().any(|entry| entry.before.orders_of(SHOP, OrderId::ALL).any(has_moved))
}

fn settle(office: &mut BoxOffice, provider: &mut Provider) {
    office.advance(1_000);
    for id in office.fixture.state.orders_of(SHOP, OrderId::ALL).map(|order| order.id).collect::<Vec<_>>() {
        provider.answer_refunds(office, id);
    }
}

impl Story {
    /// `moment` is the position in the log of the first command that the backup lacks.
    pub(super) fn check_restore(&self, moment: usize, sources: Sources, tally: &mut Tally) -> Result<(), String> {
        let mut old = self.house.office.clone();
        // Refunds of cancelled dates may still be under way.
        (0..2).for_each(|_| old.advance(1_000));
        let log = old.fixture.log.take().unwrap();
        // The two houses can be compared exactly only if no import is lost, so the other sources try that.
        let is_usable =
            |nth: &usize| sources != Sources::LogThenProvider || has_imports(&log[*nth].before, &old.fixture.state);
        let moment = (moment..log.len()).find(is_usable).unwrap_or(moment);
        let mut backup = old.clone();
        (backup.fixture.state, backup.fixture.now_ms) = (log[moment].before.clone(), log[moment].before.now_ms());
        let (provider, (refunded, done)) = (self.world.provider.clone(), Default::default());
        let mut new = Restored { story: self, office: backup.successor(), provider, refunded, done };
        new.office
            .apply(MarkRestored { restored_at_ms: old.fixture.now_ms, close_sales: true }.into_command())
            .unwrap();
        new.office.advance(old.fixture.now_ms - backup.fixture.now_ms + 3_600_000);
        if sources == Sources::LogThenProvider {
            new.office.read_log(&log[moment..], &old);
        }
        new.read_provider();
        if sources == Sources::LateLog {
            new.work_through_list();
        }
        if matches!(sources, Sources::ProviderThenLog | Sources::LateLog) {
            new.office.read_log(&log[moment..], &old);
        }
        let is_counted = has_counted_change(&log[moment..], &old.fixture.state);
        if sources != Sources::LateLog && !is_counted {
            new.check_seats(&backup.fixture.state, &old.fixture.state, sources != Sources::Provider)?;
        }
        new.work_through_list();
        new.office.apply(OpenSales.into_command()).unwrap();
        // What was under way at the end of the story comes to its end in both houses.
        settle(&mut new.office, &mut new.provider);
        settle(&mut old, &mut self.world.provider.clone());
        new.read_provider();

        let is_exact = sources == Sources::LogThenProvider && !is_counted;
        for what in new.done.iter().copied().chain(["tried"]).chain(is_exact.then_some("compared")) {
            *tally.0.entry((sources, what)).or_default() += 1;
        }
        same("invariants", OrderId(0), invariants::check(new.state()), Vec::new())?;
        new.check_cards(&old.fixture.state, is_counted)?;
        if is_exact { new.check_orders(&old.fixture.state) } else { Ok(()) }
    }
}

impl Restored<'_> {
    fn state(&self) -> &State {
        &self.office.fixture.state
    }

    fn read_provider(&mut self) {
        let old = self.story.house.state();
        let sales = self.story.house.payments.iter().map(|paid| LostSale {
            order: Some(LostOrder::from_payment((**paid).clone(), None).into()),
            refunds: self.provider.refunds.iter().filter(|one| *one.payment == Some(paid.order)).cloned().collect(),
            disputes: Added(Some(old.disputes_of(SHOP, paid.order).to_vec())),
            ..LostSale::empty(SHOP, paid.order)
        });
        for found in self.state().lost_sales_to_add(sales) {
            self.done.extend(found.0.refunds.iter().map(|_| "refund read"));
            self.done.extend(found.0.disputes().iter().map(|_| "dispute read"));
            self.office.apply(found.into_command()).unwrap();
        }
    }

    fn work_through_list(&mut self) {
        while self.restore_all() || self.raise_stock() || self.refund_one() {
            self.read_provider();
        }
    }

    /// What the button "Restore all" does. Returns whether there was anything to restore.
    fn restore_all(&mut self) -> bool {
        let before = self.done.len();
        loop {
            let next = self.state().open_lost_sales().find(|sale| self.state().obstacle(sale).is_none()).cloned();
            let Some(sale) = next else { return self.done.len() > before };
            self.office.decide_lost(sale.id, LostSaleDecision::Restore).unwrap();
            self.done.push(if sale.exchange().is_some() { "exchange restored" } else { "order restored" });
            assert!(self.done.len() < 1_000, "{sale:?} stays on the list");
        }
    }

    /// What the page advises if an extra seems to be sold out. Returns whether any did.
    fn raise_stock(&mut self) -> bool {
        let is_taken = self.office.obstacles().contains(&Some(booking::finance::lost_sales::Obstacle::ExtrasTaken));
        if is_taken {
            self.office.change_extra(crate::selling::order_lines::PARKING, |parking| {
                parking.stock = parking.stock.map(|stock| stock + 1);
            });
        }
        is_taken
    }

    fn refund_one(&mut self) -> bool {
        let next = self.state().open_lost_sales().find(|sale| self.state().can_refund_lost(sale)).cloned();
        let Some(sale) = next else { return false };
        self.done.push("refunded");
        self.refunded.insert(sale.exchange().map_or(sale.id, |exchange| exchange.order));
        self.office.decide_lost(sale.id, LostSaleDecision::Refund).unwrap();
        true
    }

    /// Before staff have done anything, no seat is on sale that a source can know to be somebody's.
    fn check_seats(&self, backup: &State, old: &State, has_log: bool) -> Result<(), String> {
        for order in old.orders_of(SHOP, OrderId::ALL).filter(|order| order.was_paid()) {
            let is_known = |id: OrderId| has_log || self.provider.cards.contains_key(&id);
            for (nth, ticket) in (0..).zip(&order.tickets) {
                let exchange = order.exchanges().iter().rfind(|exchange| exchange.first_ticket <= nth);
                let paid = exchange.map_or(order.id, |exchange| OrderId(exchange.id.0));
                let date = showtime(date_and_kind(order, ticket).0);
                // A change of seats is only counted, and a change of type keeps its seat.
                let has_seat = |seat| order.part_of(ticket).unwrap().places.seats.iter().any(|one| one.seat == seat);
                let was_returned = backup
                    .order(order.id)
                    .and_then(|one| one.ticket(ticket.id))
                    .is_some_and(|one| one.resale.is_some());
                let is_new = order.tickets.iter().filter(|one| one.place == ticket.place).count() == 1;
                if let TicketPlace::Seat(seat) = ticket.place
                    && ticket.is_valid()
                    && is_new
                    && has_seat(seat)
                    && is_known(paid)
                    && !(was_returned && (!has_log || old.showtime(date).unwrap().is_called_off()))
                {
                    same("seat on sale", order.id, self.state().inventory(date).unwrap().is_free(seat), false)?;
                }
            }
        }
        Ok(())
    }

    /// The books agree with the provider, and it has repaid nobody twice.
    fn check_cards(&self, old: &State, is_counted: bool) -> Result<(), String> {
        let mut sums: BTreeMap<OrderId, i64> = BTreeMap::new();
        for (id, card) in &self.provider.cards {
            let order = self.state().paid_order(*id).ok_or_else(|| format!("payment missing: {}", { id.0 }))?;
            let listed = self.state().open_lost_sales().flat_map(|sale| &sale.refunds);
            let listed =
                listed.filter(|one| *one.payment == Some(*id) && matches!(one.paid, RefundPaid::Provider { .. }));
            let listed: i64 = listed.map(|one| one.amount).sum();
            same("refunded", *id, self.state().refunded_by_provider(order, *id) + listed, card.refunded)?;
            same("more than was paid", *id, card.refunded.min(card.captured), card.refunded)?;
            let dispute = self.state().disputes_of(SHOP, *id).first().map(|one| (one.state, one.amount.amount));
            same("dispute", *id, dispute, card.dispute)?;
            *sums.entry(card.order).or_default() += card.refunded;
        }
        for (id, refunded) in sums.into_iter().filter(|(id, _)| !self.refunded.contains(id) && !is_counted) {
            let fair = old.order(id).unwrap().refunded_amount();
            same("repaid twice", id, refunded.max(fair), fair)?;
        }
        Ok(())
    }

    /// With the log, everybody has what they had.
    fn check_orders(&self, old: &State) -> Result<(), String> {
        if let Some(sale) = self.state().open_lost_sales().next() {
            let (obstacle, booked) =
                (self.state().obstacle(sale), self.state().order(sale.id).map(|order| &order.refunds));
            return Err(format!(
                "still listed: {obstacle:?} for order {}: {:?} after {booked:?}",
                { sale.id.0 },
                sale.refunds
            ));
        }
        let has_dispute =
            self.provider.cards.values().any(|card| card.dispute.is_some_and(|(state, _)| !state.is_open()));
        for fair in old.orders_of(SHOP, OrderId::ALL).filter(|one| one.was_paid() && one.exchange_order.is_none()) {
            let order = self.state().order(fair.id).ok_or_else(|| format!("order missing: {}", { fair.id.0 }))?;
            same("tickets", fair.id, tickets(order), tickets(fair))?;
            same("lines", fair.id, lines(order), lines(fair))?;
            for (_, sold) in fair.memberships() {
                let is_over = |state: &State| state.membership(sold.id).map(|one| one.is_withdrawn());
                same("membership", fair.id, is_over(self.state()), is_over(old))?;
            }
            same("balance", fair.id, balance(self.state(), order, has_dispute), balance(old, fair, has_dispute))?;
        }
        for fair in old.gifts_before(SHOP, GiftId(u128::MAX)).filter(|_| !has_dispute) {
            let balance = self.state().gift(fair.id).map(|gift| gift.balance);
            same("credit", OrderId(fair.id.0), balance.unwrap_or(0), fair.balance)?;
        }
        Ok(())
    }
}
