//! What the provider, the drawer and the customers' vouchers really hold, and laws 7 and 8.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use booking::finance::books::invoices::TaxRounding;
use booking::finance::books::items::ItemKind;
use booking::finance::books::ledger::PostingKind;
use booking::finance::books::month_report::MonthFigures;
use booking::finance::books::months::Month;
use booking::finance::books::receipts::Receipt;
use booking::finance::books::report::GroupBy;
use booking::finance::books::tenders::Method;
use booking::finance::books::tenders::Tender;
use booking::finance::books::tills::Till;
use booking::finance::merchants::disputes::DisputeState;
use booking::finance::payments::OnlinePayment;
use booking::finance::refunds::{RefundCause, RefundState};
use booking::ids::{CustomerId, GiftId, OrderId, TillId};
use booking::selling::inventory::PlaceState;
use booking::selling::orders::Order;
use booking::selling::orders::Payment;

use super::baskets::worth;
use super::provider::{Card, Provider};
use super::story::{CUSTOMERS, Story};
use super::{DATES, House, showtime};
use crate::box_office::all_by;

/// The value of a voucher that was bought as a present. Amounts are in cents.
const PRESENT: i64 = 6_000;
const FLOAT: i64 = 1_000_000;

/// What has passed between one order and one voucher.
#[derive(Default, Clone, Copy)]
struct Flow {
    paid: i64,
    /// What it has paid and not got back.
    owed: i64,
    /// What it has got beyond that.
    credit: i64,
    taken_back: i64,
}

#[derive(Default)]
pub(super) struct World {
    pub(super) provider: Provider,
    pub(super) paid_out: BTreeMap<OrderId, i64>,
    /// The imported orders of other people, with what they owed then.
    pub(super) debts: BTreeMap<OrderId, i64>,
    /// In cash, for chargebacks and those debts.
    pub(super) repaid: BTreeMap<OrderId, i64>,
    /// The orders of those who have bought returned seats.
    pub(super) resold: Vec<OrderId>,
    pub(super) merged: Option<(CustomerId, CustomerId)>,
    flows: BTreeMap<(OrderId, GiftId), Flow>,
    owners: BTreeMap<GiftId, usize>,
    /// The orders that have spent the other customer's credit during the merge, with what they had been given before.
    borrowed: BTreeMap<(OrderId, GiftId), i64>,
    /// The sum of each order's refunds that go back as money.
    in_money: BTreeMap<OrderId, i64>,
    till: TillId,
    closed_tills: Vec<Arc<Till>>,
    seen_index: u64,
    /// Then a till's VAT also covers the vouchers that it has sold and taken.
    pub(super) taxes_vouchers: bool,
}

impl World {
    pub(super) fn new(house: &mut House, taxes_vouchers: bool) -> Self {
        if taxes_vouchers {
            house.office.tax_gifts_at(Some(700));
        }
        house.office.set_invoicing(TaxRounding::PerTicket);
        house.office.sell_gift("PRESENT", PRESENT, all_by(Method::Cash)).unwrap();
        Self { till: house.office.open_till("Desk", FLOAT, 1).unwrap().id, taxes_vouchers, ..Self::default() }
    }

    pub(super) fn cash_up(&mut self, house: &mut House) {
        let cash = house.state().till(self.till).unwrap().expected_cash();
        self.closed_tills.push(house.office.close_till(self.till, cash, None, "").unwrap());
        self.till = house.office.open_till("Desk", FLOAT, 1).unwrap().id;
    }

    pub(super) fn till_takings(&self, house: &House) -> i64 {
        house.state().till(self.till).unwrap().totals.taxes.iter().map(|sum| sum.gross).sum()
    }

    fn cards_of(&self, order: OrderId) -> impl Iterator<Item = (&OrderId, &Card)> {
        self.provider.cards.iter().filter(move |(_, card)| card.order == order)
    }

    pub(super) fn in_disputes(&self, order: OrderId, wanted: DisputeState) -> i64 {
        let disputes = self.cards_of(order).filter_map(|(_, card)| card.dispute);
        disputes.filter(|(state, _)| *state == wanted).map(|(_, amount)| amount).sum()
    }

    fn flows_of(&self, order: OrderId) -> impl Iterator<Item = (GiftId, Flow)> {
        self.flows.range((order, GiftId(0))..=(order, GiftId(u128::MAX))).map(|((_, gift), flow)| (*gift, *flow))
    }

    /// The money that the house has from an order: what came by card, in cash or in another system, less what went
    /// back as money.
    fn money_kept(&self, order: &Order) -> i64 {
        let by_card: i64 = self.cards_of(order.id).map(|(_, card)| card.captured - card.refunded).sum();
        let with_vouchers = |tenders: &[Tender]| -> i64 {
            tenders.iter().filter(|tender| tender.method == Method::Gift).map(|tender| tender.amount).sum()
        };
        let in_cash = if let Payment::Desk(paid) = &order.payment {
            order.first_total() - with_vouchers(&paid.tenders)
        } else {
            i64::from(order.payment.is_at_desk() || matches!(order.payment, Payment::Imported(_))) * order.first_total()
        };
        let differences = order.exchanges().iter().flat_map(|exchange| &exchange.paid.tenders);
        let added: i64 = differences.filter(|tender| tender.method == Method::Cash).map(|tender| tender.amount).sum();
        by_card + in_cash + added + self.repaid.get(&order.id).unwrap_or(&0)
            - self.debts.get(&order.id).unwrap_or(&0)
            - self.paid_out.get(&order.id).unwrap_or(&0)
            - self.in_disputes(order.id, DisputeState::Lost)
    }
}

impl Story {
    pub(super) fn sold(&self) -> [u32; DATES] {
        std::array::from_fn(|date| self.house.state().inventory(showtime(date)).unwrap().total().get(PlaceState::Sold))
    }

    pub(super) fn check_money(&mut self, before: &[Arc<Order>], sold_before: [u32; DATES]) {
        let orders: Vec<_> =
            self.bookings.keys().chain(self.world.debts.keys()).map(|id| self.house.office.latest(*id)).collect();
        for order in &orders {
            self.observe(order);
        }
        self.world.seen_index = self.house.office.fixture.index;
        for order in &orders {
            self.check_repaid_once(order);
            self.check_views(order);
        }
        self.check_owners();
        self.check_resale(before, sold_before);
    }

    /// Notes the order's new card payments, and what it has taken from vouchers and given to them.
    fn observe(&mut self, order: &Arc<Order>) {
        let (state, customer) =
            (self.house.state().clone(), self.bookings.get(&order.id).map_or(CUSTOMERS, |own| own.customer));
        for paid in state.exchange_orders_of(order.id).chain([order]) {
            if let Some(captured) = paid.online().map(OnlinePayment::captured).filter(|sum| *sum > 0) {
                self.world.provider.cards.entry(paid.id).or_insert(Card {
                    order: order.id,
                    captured,
                    refunded: 0,
                    dispute: None,
                });
            }
        }
        let seen_index = self.world.seen_index;
        for (_, posting) in state.postings_of(order.id).filter(|(id, _)| id.index > seen_index) {
            for (gift, amount) in posting.payments().filter_map(|tender| Some((tender.gift?, tender.amount))) {
                let is_credit = matches!(posting.kind, PostingKind::Credited(..));
                let flow = self.world.flows.entry((order.id, gift)).or_default();
                let (credit_before, owed_before) = (flow.credit, flow.owed);
                flow.paid += amount;
                if !is_credit {
                    flow.owed += amount;
                } else if amount > 0 {
                    (flow.credit, flow.taken_back) = (flow.credit - amount, flow.taken_back + amount);
                } else {
                    // Only the step of an appeal undoes a set-off.
                    let is_appeal = state.postings_of(order.id).any(|(id, other)| {
                        id.index > seen_index
                            && matches!(other.kind, PostingKind::ChargebackSetOff(..))
                            && other.owed > 0
                    });
                    let again = if is_appeal { flow.taken_back.min(-amount) } else { 0 };
                    let repaid = flow.owed.min(-amount - again);
                    (flow.taken_back, flow.owed) = (flow.taken_back - again, flow.owed - repaid);
                    flow.credit += -amount - repaid;
                }
                let has_grown = flow.credit > credit_before;
                if has_grown && gift != self.house.office.gift_id("PRESENT") {
                    self.world.owners.entry(gift).or_insert(customer);
                }
                let owner = self.world.owners.get(&gift).copied();
                self.require(7, !has_grown || owner == Some(customer), || {
                    format!("credit went to the voucher of {owner:?}")
                });
                if !is_credit && amount > 0 && self.world.merged.is_some() && owner.is_some_and(|one| one != customer) {
                    self.world.borrowed.entry((order.id, gift)).or_insert(owed_before);
                }
            }
        }
    }

    /// Law 7.
    fn check_repaid_once(&mut self, order: &Order) {
        let (state, world) = (self.house.state(), &self.world);
        let sum = |counts: &dyn Fn(RefundState) -> bool| -> i64 {
            order
                .refunds
                .iter()
                .filter(|one| counts(one.state))
                .map(|one| state.refund_money_amount(order.id, one))
                .sum()
        };
        let (in_money, on_its_way) = (sum(&|_| true), sum(&|state| state != RefundState::Done));
        let waits_for_staff = sum(&|state| matches!(state, RefundState::Due | RefundState::Failed));
        let flows: Vec<_> = world.flows_of(order.id).collect();
        let has = world.money_kept(order) + flows.iter().map(|(_, flow)| flow.paid).sum::<i64>();
        let short = self.house.paid(order.id) + on_its_way - has - state.unpaid(order.organization, order.id);
        let given = if self.house.has_terms() { worth(order, ItemKind::Donation) } else { 0 };
        let spendable = flows.iter().map(|(gift, flow)| flow.credit.min(state.available_gift_balance(*gift)));
        let (spendable, credit) = (spendable.sum::<i64>(), flows.iter().map(|(_, flow)| flow.credit).sum::<i64>());
        let is_all_at_risk = world.in_disputes(order.id, DisputeState::NeedsResponse) >= credit;
        let only_own_credit = flows.iter().all(|(gift, flow)| state.gift(*gift).unwrap().balance <= flow.credit);
        let owed_to_vouchers: i64 = flows.iter().map(|(_, flow)| flow.owed).sum();
        let is_overrefunded = world.cards_of(order.id).any(|(_, card)| card.refunded > card.captured);
        // The price of a gift voucher goes back as money, because no voucher can have paid it.
        let for_gift: i64 = order.refunds.iter().filter_map(|refund| order.refunded_gift(refund)).sum();
        let more_money = in_money - for_gift > self.world.in_money.insert(order.id, in_money).unwrap_or(0);

        self.require(7, short >= 0, || format!("the house keeps {} that nobody is owed", -short));
        self.require(7, short <= given || spendable + waits_for_staff == 0, || {
            format!("the house is {short} short, and gives back {spendable} as credit and {waits_for_staff} by staff")
        });
        self.require(7, !(is_all_at_risk && only_own_credit) || spendable == 0, || {
            format!("{spendable} can be spent during a dispute")
        });
        self.require(7, !more_money || owed_to_vouchers == 0, || {
            format!("money goes back before {owed_to_vouchers} of vouchers")
        });
        self.require(7, !is_overrefunded, || "the provider has refunded more than it took".into());
    }

    /// Law 7: customers have their own credit, and get back what the other has spent of it during a merge.
    fn check_owners(&mut self) {
        if self.world.merged.is_some() {
            return;
        }
        for (nth, id) in (0..CUSTOMERS).filter_map(|nth| Some((nth, self.customer(nth)?))).collect::<Vec<_>>() {
            let own: BTreeSet<_> =
                self.world.owners.iter().filter(|(_, owner)| **owner == nth).map(|(gift, _)| *gift).collect();
            let listed = self.house.state().credit_of_customer(id);
            self.require(7, own == listed, || format!("customer {nth} has {listed:?} and not {own:?}"));
        }
        for (key, owed_before) in std::mem::take(&mut self.world.borrowed) {
            let owed = self.world.flows[&key].owed;
            self.require(7, owed <= owed_before, || format!("{owed} of credit stays spent"));
        }
    }

    /// Law 7: no more sellers are repaid than more places are sold.
    fn check_resale(&mut self, before: &[Arc<Order>], sold_before: [u32; DATES]) {
        let mut repaid = [0; DATES];
        for old in before {
            let order = self.house.office.latest(old.id);
            let resales =
                order.refunds[old.refunds.len()..].iter().filter(|one| *one.cause == Some(RefundCause::Resale));
            for ticket in resales.flat_map(|refund| &refund.tickets) {
                repaid[super::date_and_kind(&order, order.ticket(*ticket).unwrap()).0] += 1;
            }
        }
        // Several exchanges can be paid in one step, and some of them leave the date.
        let left = |date| -> usize {
            let new = before.iter().map(|old| (self.house.office.latest(old.id), old.exchanges().len()));
            new.map(|(order, known)| {
                let moves =
                    order.exchanges()[known..].iter().flat_map(|one| one.new_tickets(&order).zip(&one.replaces));
                let date_of = |ticket| super::date_and_kind(&order, ticket).0;
                moves
                    .filter(|(new, old)| {
                        date_of(new) != date && old.is_some_and(|old| date_of(order.ticket(old).unwrap()) == date)
                    })
                    .count()
            })
            .sum()
        };
        let gained: Vec<_> = (0..DATES)
            .map(|date| (self.sold()[date] as usize + left(date)).saturating_sub(sold_before[date] as usize))
            .collect();
        self.require(7, repaid.iter().zip(&gained).all(|(repaid, gained)| repaid <= gained), || {
            format!("{repaid:?} sellers were repaid for {gained:?} more places")
        });
    }

    /// Law 8, for the balance, the provider's ledger, invoices and receipts.
    fn check_views(&mut self, order: &Order) {
        let (state, world, costs) = (self.house.state(), &self.world, self.house.paid(order.id));
        let balance = state.balance(order);
        let cards = world.cards_of(order.id).map(|(_, card)| card.captured).sum::<i64>();
        let mut views = vec![
            ("paid by card", balance.paid.get(&Method::Online).copied().unwrap_or(0), cards),
            ("charged back", balance.charged_back, world.in_disputes(order.id, DisputeState::Lost)),
            ("disputed", balance.disputed, world.in_disputes(order.id, DisputeState::NeedsResponse)),
            ("paid out", balance.paid_out, world.paid_out.get(&order.id).copied().unwrap_or(0)),
            (
                "held",
                costs + balance.owed_to_buyer - balance.owed_by_buyer() - balance.not_owed(),
                world.money_kept(order) + world.flows_of(order.id).map(|(_, flow)| flow.paid).sum::<i64>(),
            ),
        ];
        let refunded =
            |(paid, card): (&OrderId, &Card)| ("refunded", state.refunded_by_provider(order, *paid), card.refunded);
        views.extend(world.cards_of(order.id).map(refunded));
        if state.invoices_of(order.id).next().is_some() {
            views.push((
                "invoiced",
                state.invoices_of(order.id).map(|invoice| invoice.total()).sum(),
                costs - worth(order, ItemKind::Donation) - worth(order, ItemKind::GiftVoucher),
            ));
        }
        // Another system has given the receipt for an imported debt.
        if order.refunds.iter().all(|refund| refund.state == RefundState::Done) && !world.debts.contains_key(&order.id)
        {
            let repaid = world.repaid.get(&order.id).unwrap_or(&0);
            views.push(("on receipts", state.order_receipts(order).iter().map(Receipt::total).sum(), costs + repaid));
        }
        self.require_equal(&views);
    }

    /// Law 8, for reports, months and tills.
    pub(super) fn check_books(&mut self) {
        let (office, world) = (&self.house.office, &self.world);
        let orders: Vec<_> =
            self.bookings.keys().chain(&world.resold).chain(world.debts.keys()).map(|id| office.latest(*id)).collect();
        let [donations, gifts] = [ItemKind::Donation, ItemKind::GiftVoucher]
            .map(|kind| orders.iter().map(|order| worth(order, kind)).sum::<i64>());
        let costs = orders.iter().map(|order| self.house.paid(order.id)).sum::<i64>() - donations - gifts;
        let state = self.house.state();
        let charged_back = |order: &Order| worth(order, ItemKind::Donation).min(state.open_chargeback(order.id));
        let given = donations - orders.iter().map(|order| charged_back(order)).sum::<i64>();
        let months = [Month(office.this_month().0 - 1), office.this_month()].map(|month| office.month_figures(month));
        let sales = months
            .iter()
            .flat_map(|month| month.tickets.iter().chain(&month.fees).chain(month.extras()).chain(month.memberships()));
        let money = PRESENT + orders.iter().map(|order| world.money_kept(order)).sum::<i64>();
        // What was paid in another system is an opening balance, and belongs to no month.
        let imported = orders.iter().filter(|order| matches!(order.payment, Payment::Imported(_)));
        let opening: i64 = imported.map(|order| order.first_total()).sum();
        let paid_elsewhere = opening - world.debts.values().sum::<i64>();
        let reported = office.report(GroupBy::Event).payments.unwrap();
        let received: i64 = reported.flows.iter().map(|flow| flow.received - flow.paid_out).sum();
        let mut views = vec![
            ("the report's money", received + reported.chargebacks, money - paid_elsewhere),
            ("reported", office.report(GroupBy::Event).total.takings(), costs),
            ("the month's sales", sales.map(|sum| sum.gross).sum(), costs - opening),
            ("the month's money", months.iter().map(MonthFigures::net_receipts).sum(), money - given - paid_elsewhere),
            ("the month's donations", months.iter().filter_map(|month| *month.donations).sum(), given),
            ("given", orders.iter().flat_map(|order| state.donated(order)).map(|(_, amount)| amount).sum(), given),
            ("reported donations", office.report(GroupBy::Event).total.donations, given),
        ];
        views.extend(office.views_of_the_books());
        for closed in &world.closed_tills {
            let (till, totals) = (self.house.state().till(closed.id).unwrap(), &closed.totals);
            let flows = totals.flows.iter().map(|flow| flow.received - flow.paid_out).sum::<i64>()
                - totals.donations.unwrap_or(0);
            let taxed = totals.taxes.iter().map(|sum| sum.gross).sum();
            views.extend((!world.taxes_vouchers).then_some(("a till's takings", taxed, flows)));
            views.push(("changes to a closed till", i64::from(till != closed), 0));
        }
        self.require_equal(&views);
    }

    fn require_equal(&mut self, views: &[(&str, i64, i64)]) {
        for (what, shown, real) in views {
            self.require(8, shown == real, || format!("{what}: {shown} and not {real}"));
        }
    }
}
