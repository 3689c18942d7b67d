//! Random evenings: whatever is sold, refunded, moved, paid and closed, the books balance against the orders themselves,
//! and no report or closing ever changes.

use std::collections::BTreeMap;
use std::sync::Arc;

use booking::books::invoices::TaxRounding;
use booking::books::report::{By, Section};
use booking::books::tenders::Method::{Card, Cash, Gift, Invoice, Transfer};
use booking::books::tills::Till;
use booking::command::{
    CancelOrder, Decision, MoveCash, Pay, PayInvoice, PayRest, RefundFact, ReportRefund, Reseat, Tendering,
};
use booking::ids::{CreditId, GiftId, KeyId, OrderId, PaymentId, RefundId, ShowtimeId};
use booking::limits::DAY_MS;
use booking::orders::{Order, OrderState, TicketPlace};
use booking::prices::{Fee, FeeAmount, Per, Tax};
use booking::refunds::RefundState;
use booking::reservations::Until;
use booking::{Actor, Command, Loader, Rejection, invariants};

use super::transfers::booked;
use super::{ALWAYS, Office, PLAN, paying};
use crate::house::SHOP;
use crate::random::{Dice, setting};

const STEPS: u32 = 320;
const ALL: [By; 11] = [
    By::Event,
    By::Showtime,
    By::Day,
    By::Tier,
    By::TicketType,
    By::Tax,
    By::Method,
    By::Channel,
    By::Person,
    By::Voucher,
    By::Reason,
];

struct Evening {
    office: Office,
    dice: Dice,
    closed: Vec<Arc<Till>>,
}

impl Evening {
    fn amount(&mut self, below: u64) -> i64 {
        self.dice.below(below).cast_signed()
    }

    fn showtime(&mut self) -> ShowtimeId {
        ShowtimeId(1 + u128::from(self.dice.below(2)))
    }

    fn some_order(&mut self, wanted: impl Fn(&Order) -> bool) -> Option<Arc<Order>> {
        let orders: Vec<_> =
            self.office.house.state.orders_of(SHOP, OrderId::ALL).filter(|order| wanted(order)).collect();
        orders.get(self.dice.below(orders.len() as u64) as usize).map(|order| Arc::clone(order))
    }

    fn tendering(&mut self) -> Tendering {
        let code = self.dice.of(&["GIFT0", "GIFT1", ""]);
        let [part, rest] = [(); 2].map(|()| self.dice.of(&[Cash, Cash, Cash, Card, Card, Transfer, Invoice, Gift]));
        let tenders = [(part, Some(self.amount(3_000)), code), (rest, None, code)];
        Tendering { cash_step: self.dice.of(&[1, 5, 100]), ..paying(&tenders[self.dice.below(2) as usize..]) }
    }

    fn reprice(&mut self) {
        let (showtime, price, fee) = (self.showtime(), 1 + self.amount(9_000), self.amount(300));
        let (included, on_fees, per) =
            (self.dice.one_in(2), self.dice.one_in(2), self.dice.of(&[Per::Order, Per::Ticket]));
        self.office.reprice(showtime, |prices| {
            prices.tiers[0].types[0].price = price;
            let share = Fee { name: "Service".into(), amount: FeeAmount::Share(333), per };
            prices.fees = vec![share, Fee { name: "Post".into(), amount: FeeAmount::Absolute(fee), per: Per::Order }];
            let city = Tax { name: "City".into(), rate: 250, included, on_tickets: true, on_fees: false };
            prices.taxes = vec![Tax { name: "VAT".into(), rate: 1_300, included, on_tickets: true, on_fees }, city];
        });
    }

    fn sell(&mut self) -> Result<(), Rejection> {
        let mut holds = Vec::new();
        for _ in 0..=self.dice.below(2) {
            let (showtime, count) = (self.showtime(), 1 + self.dice.below(3) as usize);
            holds.push(self.office.hold(showtime, count));
        }
        if self.dice.one_in(5) {
            self.office.reserve(holds[0], Until::BeforeStart(60))?;
        }
        let pay = match self.dice.below(14) {
            0 => Pay::Cash,
            1 => Pay::Comp,
            2..=4 => Pay::Online { id: PaymentId(self.office.id()), return_url: None, token: None },
            5..=9 => Pay::Desk(self.tendering().into()),
            _ => {
                let gifts =
                    ["GIFT0", "GIFT1", "GIFT2"].into_iter().filter(|_| self.dice.one_in(4)).map(Box::from).collect();
                Pay::Remote { gifts, rest: self.rest() }
            }
        };
        let order = self.office.place(holds, pay)?;
        self.pay(&order)
    }

    fn rest(&mut self) -> PayRest {
        if self.dice.one_in(2) { PayRest::Transfer } else { self.office.by_card() }
    }

    /// Money arrives for an order, or staff decide about some that has.
    fn bank(&mut self) -> Option<Result<(), Rejection>> {
        let order = self.some_order(|order| order.transfer_code().is_some() && order.state != OrderState::Refunded)?;
        let state = &self.office.house.state;
        let order =
            state.awaiting_transfers(SHOP, OrderId(0)).next().and_then(|id| state.order(id).cloned()).unwrap_or(order);
        let open = state.credits_before(SHOP, CreditId(u128::MAX), true).next().map(|credit| credit.id);
        if let Some(credit) = open.filter(|_| self.dice.one_in(3)) {
            let decision = self.dice.of(&[Decision::Assign(order.id), Decision::Ignore, Decision::Returned]);
            return Some(self.office.decide(credit, decision).map(drop));
        }
        let amount = (order.due().amount + self.dice.of(&[0, 0, -100, 100])).max(1);
        let named = if self.dice.one_in(5) { Vec::new() } else { vec![order.id] };
        let id = self.office.id();
        self.office.import(vec![booked(id, amount, &named)]);
        Some(Ok(()))
    }

    /// The provider captures what it was asked for, if anything.
    fn pay(&mut self, order: &Order) -> Result<(), Rejection> {
        if order.online().is_none() {
            return Ok(());
        }
        // The money comes all the same.
        if self.dice.one_in(4) {
            let cancel = CancelOrder {
                order: order.id,
                organization: None,
                refund: RefundId(self.office.id()),
                reason: "".into(),
            };
            self.office.ask(Command::CancelOrder(cancel))?;
        }
        self.office.capture(order.id, order.due().amount).map(drop)
    }

    /// The provider or the desk settles a refund; the provider may take that back later.
    fn settle(&mut self) -> Option<Result<(), Rejection>> {
        let order = self.some_order(|order| {
            order.refunds.iter().any(|refund| refund.state != RefundState::Done || order.online().is_some())
        })?;
        let refund = &order.refunds[self.dice.below(order.refunds.len() as u64) as usize];
        if order.online().is_none() {
            let tendering = self.tendering();
            return Some(self.office.pay_out(order.id, refund.id, tendering).map(drop));
        }
        // The provider knows nothing of what went to a voucher.
        (self.office.house.state.in_money(order.id, refund) > 0).then_some(())?;
        let fact = if refund.state == RefundState::Done {
            RefundFact::Failed { why: "closed".into() }
        } else {
            RefundFact::Done
        };
        let reference = refund.reference.clone().or_else(|| Some(format!("re{}", self.office.id()).into()));
        let report = ReportRefund {
            organization: SHOP,
            order: order.id,
            refund: refund.id,
            attempt: refund.attempt,
            reference,
            fact,
        };
        Some(self.office.ask(Command::ReportRefund(report.into())).map(drop))
    }

    fn till(&mut self) -> Result<(), Rejection> {
        let Some(till) = self.office.house.state.till_of(SHOP, self.office.clerk).cloned() else {
            return self.office.open(&self.office.clerk.to_string(), 50_000, self.dice.of(&[1, 5])).map(drop);
        };
        if self.dice.one_in(2) {
            let movement = MoveCash {
                organization: SHOP,
                till: till.id,
                amount: self.amount(20_000) - 10_000,
                reason: "Safe".into(),
            };
            return self.office.ask(Command::MoveCash(movement)).map(drop);
        }
        let cash = till.expected_cash() + self.amount(3);
        self.closed.push(self.office.close(till.id, (cash, None), "Miscounted")?);
        Ok(())
    }

    /// Does something; returns its name, and whether it was done.
    fn step(&mut self) -> Option<(&'static str, Result<(), Rejection>)> {
        self.office.clerk = Actor::Key(KeyId(self.dice.of(&[1, 2])));
        Some(match self.dice.below(28) {
            0..=4 | 19 => ("sale", self.sell()),
            5..=7 => {
                let order = self.some_order(|order| order.tickets.iter().any(booking::orders::Ticket::is_valid))?;
                let tickets: Vec<usize> = (0..order.tickets.len())
                    .filter(|nth| order.tickets[*nth].is_valid() && self.dice.one_in(2))
                    .collect();
                ("refund", self.office.refund(&order, &tickets, self.dice.one_in(3)).map(drop))
            }
            8..=11 => ("payout", self.settle()?),
            12 => {
                let order =
                    self.some_order(|order| order.tickets.first().is_some_and(booking::orders::Ticket::is_valid))?;
                let moves = vec![(order.tickets[0].id, TicketPlace::Seat(self.dice.below(600) as u32))];
                let reseat = Reseat {
                    organization: SHOP,
                    showtime: order.parts[0].showtime,
                    plan: PLAN,
                    moves,
                    opens_blocks: false,
                };
                ("reseat", self.office.ask(Command::Reseat(reseat.into())).map(drop))
            }
            13 => {
                let order = self.office.house.state.unpaid_orders(SHOP, OrderId(0)).next()?;
                let pay = PayInvoice { organization: SHOP, order, tendering: self.tendering() };
                ("invoice paid", self.office.ask(Command::PayInvoice(pay.into())).map(drop))
            }
            14 => {
                let (code, amount, tendering) =
                    (format!("GIFT{}", self.dice.below(6)), 1 + self.amount(60_000), self.tendering());
                ("gift", self.office.sell_gift(&code, amount, tendering).map(drop))
            }
            15 | 16 => {
                let order = self.some_order(|_| true)?;
                ("invoice", self.office.invoice(order.id, "Firm").map(drop))
            }
            17 | 18 => ("till", self.till()),
            20..=22 => ("bank", self.bank()?),
            23 => {
                let (code, amount, rest) = (format!("WEB{}", self.office.id()), 500 + self.amount(9_000), self.rest());
                ("gift order", self.office.order_gift(&code, amount, rest).and_then(|order| self.pay(&order)))
            }
            24 => {
                let (order, code) =
                    (self.some_order(|order| order.state == OrderState::Paid)?, format!("BACK{}", self.office.id()));
                ("refund to gift", self.office.refund_to_gift(&order, &code).map(drop))
            }
            25 => {
                let order = self.some_order(|order| order.buys().is_some() || order.awaits_transfer())?;
                ("cancel", self.office.cancel(order.id).map(drop))
            }
            _ => {
                self.reprice();
                let most_ms = self.dice.of(&[200_000, 200_000, 5 * DAY_MS]);
                self.office.pass(self.dice.below(most_ms));
                return None;
            }
        })
    }

    /// Money in = money out + tickets and fees + gift vouchers + refunds to be paid − unpaid invoices + rounding, where all
    /// but the money and the rounding is counted from orders and vouchers, not from the ledger.
    fn assert_balanced(&self) {
        let state = &self.office.house.state;
        let orders = || state.orders_of(SHOP, OrderId::ALL);
        let valid = || {
            orders().flat_map(|order| {
                order.tickets.iter().filter(|ticket| ticket.is_valid()).map(|ticket| ticket.line(order).unwrap().each())
            })
        };
        let for_tickets = orders().filter(|order| order.buys().is_none());
        let kept: i64 = for_tickets.map(|order| order.received() - order.given_back()).sum();
        let all = orders().flat_map(|order| order.refunds.iter().map(|refund| (order.id, refund)));
        let open = all.filter(|(_, refund)| refund.state != RefundState::Done);
        let rests = state.credits_before(SHOP, CreditId(u128::MAX), true).map(|credit| credit.rest);
        let refunds: i64 = open.map(|(order, refund)| state.in_money(order, refund)).chain(rests).sum();
        let gifts: i64 = state.gifts_before(SHOP, GiftId(u128::MAX)).map(|gift| gift.balance).sum();
        let unpaid: i64 = orders().map(|order| state.unpaid(SHOP, order.id)).sum();
        assert!(state.gifts_before(SHOP, GiftId(u128::MAX)).all(|gift| gift.balance >= 0) && kept >= valid().sum());

        let money = self.office.report(By::Event).payments.unwrap_or_default();
        let net: i64 = money.flows.iter().map(|flow| flow.received - flow.paid_out).sum();
        assert_eq!(net, kept + gifts + refunds - unpaid + money.rounding);
        assert_eq!((money.owed.refunds, money.owed.gifts, money.owed.invoices), (refunds, gifts, unpaid));
        for by in ALL {
            let Section { rows, total, .. } = self.office.report(by);
            let sums = rows.values().fold((0, 0, 0), |sum, row| {
                (sum.0 + row.takings(), sum.1 + row.tickets - row.returned, sum.2 + row.tax)
            });
            assert_eq!(sums, (kept, i64::try_from(valid().count()).unwrap(), total.tax), "{by:?}");
        }
    }

    /// Goes on as a node that has only the stored records, as one that takes over after a restart does.
    fn restart(&mut self) {
        let mut loader = Loader::new();
        self.office.house.state.records(&mut |key, record| loader.put(key, record).unwrap());
        let state = loader.finish().unwrap();
        assert_eq!(state.digest(), self.office.house.state.digest());
        self.office.house.state = state;
    }
}

#[test]
fn the_books_balance_and_no_report_ever_changes() {
    let mut done: BTreeMap<&str, u32> = BTreeMap::new();
    for seed in 1..=setting("BOOKING_SEEDS").unwrap_or(8) {
        let mut evening = Evening { office: Office::new(), dice: Dice(seed), closed: Vec::new() };
        evening.office.is_strict = false;
        evening.office.set_invoicing(evening.dice.of(&[TaxRounding::PerTicket, TaxRounding::PerRate]));
        evening.office.take_transfers(25);
        evening.office.open_shop();
        let mut reports = Vec::new();
        for step in 1..=STEPS {
            if let Some((what, Ok(()))) = evening.step() {
                *done.entry(what).or_default() += 1;
            }
            if step % 20 == 0 {
                evening.restart();
                assert_eq!(
                    invariants::check(&evening.office.house.state),
                    Vec::<String>::new(),
                    "seed {seed}, step {step}"
                );
                evening.assert_balanced();
                let by = evening.dice.of(&ALL);
                reports.push((evening.office.house.index, by, evening.office.report(by)));
            }
        }
        for (index, by, report) in reports {
            assert_eq!(evening.office.report_at(index, ALWAYS, by), report, "seed {seed}: {by:?} at {index}");
        }
        for till in &evening.closed {
            assert_eq!(evening.office.house.state.till(till.id), Some(till), "seed {seed}");
        }
    }
    assert!(done.len() == 12 && done.values().all(|times| *times >= 10), "too little was tried: {done:?}");
}
