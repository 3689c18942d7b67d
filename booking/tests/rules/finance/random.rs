//! Randomized accounting test: after any mix of sales, exchanges, refunds, reseating, payments, corrections and till
//! closings, the ledger agrees with the orders, and no past report or closing changes.

use std::collections::BTreeMap;
use std::sync::Arc;

use booking::Added;
use booking::catalogue::prices::{Fee, FeeAmount, Per, Tax, TaxKind};
use booking::command::{
    Answer, CancelOrder, CreditCorrection, Decision, DeskPaymentInput, GiftChange, LostSaleDecision, MoveCash, NewGift,
    Pay, PayInvoice, PayRest, RefundEvent, ReportDispute, ReportRefund, Reseat, SetResale, StaffTerms,
};
use booking::finance::books::invoices::TaxRounding;
use booking::finance::books::ledger::{PostingId, PostingKind};
use booking::finance::books::report::GroupBy;
use booking::finance::books::tenders::Method::{Card, Cash, Gift, Invoice, Transfer};
use booking::finance::books::tills::Till;
use booking::finance::gift_vouchers::gift_changes::GiftState;
use booking::finance::merchants::disputes::{Dispute, DisputeState};
use booking::finance::refunds::RefundState;
use booking::ids::{CreditId, GiftId, KeyId, OrderId, PaymentId, RefundId, ShowtimeId};
use booking::limits::DAY_MS;
use booking::selling::exchanges::LowerPrice;
use booking::selling::orders::{Order, OrderState, TicketPlace};
use booking::selling::reservations::ReservationEnd;
use booking::state::invariants;
use booking::{Actor, Command, Loader, Payload, Rejection};
use seeded::Rng;

use super::bank_transfers::bank_credit;
use crate::box_office::{ALL_TIME, BoxOffice, PLAN, all_by, euros, paying};
use crate::fixture::{SHOP, staff_terms};
use crate::random::env_number;
use crate::selling::exchanges::valid;

const STEPS: u32 = 520;

struct Evening {
    office: BoxOffice,
    rng: Rng,
    closed: Vec<Arc<Till>>,
}

impl Evening {
    fn amount(&mut self, below: u64) -> i64 {
        self.rng.below(below).cast_signed()
    }

    fn showtime(&mut self) -> ShowtimeId {
        ShowtimeId(1 + u128::from(self.rng.below(2)))
    }

    fn random_order(&mut self, wanted: impl Fn(&Order) -> bool) -> Option<Arc<Order>> {
        let orders: Vec<_> =
            self.office.fixture.state.orders_of(SHOP, OrderId::ALL).filter(|order| wanted(order)).collect();
        orders.get(self.rng.below(orders.len() as u64) as usize).map(|order| Arc::clone(order))
    }

    fn tendering(&mut self) -> DeskPaymentInput {
        let code = self.rng.choose(&["GIFT0", "GIFT1", ""]);
        let [part, rest] = [(); 2].map(|()| self.rng.choose(&[Cash, Cash, Cash, Card, Card, Transfer, Invoice, Gift]));
        let tenders = [(part, Some(self.amount(3_000)), code), (rest, None, code)];
        DeskPaymentInput { cash_step: self.rng.choose(&[1, 5, 100]), ..paying(&tenders[self.rng.below(2) as usize..]) }
    }

    fn reprice(&mut self) {
        let (showtime, price, fee) = (self.showtime(), 1 + self.amount(9_000), self.amount(300));
        let (included, on_fees, per) =
            (self.rng.one_in(2), self.rng.one_in(2), self.rng.choose(&[Per::Order, Per::Ticket]));
        self.office.reprice(showtime, |prices| {
            prices.tiers[0].types[0].price = price;
            let share = Fee { name: "Service".into(), amount: FeeAmount::Share(333), per };
            prices.fees = vec![share, Fee { name: "Post".into(), amount: FeeAmount::Absolute(fee), per: Per::Order }];
            let city =
                Tax { name: "City".into(), rate: 250, included, on_tickets: true, on_fees: false, kind: Added(None) };
            prices.taxes = vec![
                Tax { name: "VAT".into(), rate: 1_300, included, on_tickets: true, on_fees, kind: Added(None) },
                city,
            ];
            if price % 2 == 0 {
                (*prices.taxes[0].kind, *prices.taxes[1].kind) = (Some(TaxKind::Levy), Some(TaxKind::Vat));
            }
        });
    }

    fn sell(&mut self) -> Result<(), Rejection> {
        let mut holds = Vec::new();
        for _ in 0..=self.rng.below(2) {
            let (showtime, count) = (self.showtime(), 1 + self.rng.below(3) as usize);
            holds.push(self.office.hold(showtime, count));
        }
        if self.rng.one_in(5) {
            self.office.reserve(holds[0], ReservationEnd::BeforeStart(60))?;
        }
        let pay = match self.rng.below(14) {
            0 => Pay::Cash,
            1 => Pay::Comp,
            2..=4 => Pay::Online { id: PaymentId(self.office.next_id()), return_url: None, token: None },
            5..=9 => Pay::Desk(self.tendering().into()),
            _ => {
                let gifts =
                    ["GIFT0", "GIFT1", "GIFT2"].into_iter().filter(|_| self.rng.one_in(4)).map(Box::from).collect();
                Pay::Remote { gifts, rest: self.remainder_payment() }
            }
        };
        let order = self.office.place_order(holds, pay)?;
        self.pay(&order)
    }

    fn exchange(&mut self) -> Option<(&'static str, Result<(), Rejection>)> {
        let again = self.rng.one_in(3);
        let order =
            self.random_order(|order| (1..=6).contains(&valid(order).len()) && order.exchanges().is_empty() != again)?;
        let showtime = self.showtime();
        let mut request = self.office.request(order.id, showtime);
        request.tickets.truncate(1 + self.rng.below(6) as usize);
        let lower_price =
            self.rng.choose(&[LowerPrice::Refund, LowerPrice::Refund, LowerPrice::Credit, LowerPrice::Keep]);
        let (fee, waives_difference) = (self.rng.choose(&[0, 199]), self.rng.one_in(6));
        request.staff = Some(StaffTerms { fee, lower_price, waives_difference, ..staff_terms() });
        match self.rng.below(6) {
            0..=2 => request.pay = Pay::Desk(self.tendering().into()),
            3 => request.pay = Pay::Remote { gifts: vec!["GIFT0".into()], rest: self.office.by_card() },
            _ => {}
        }
        let result = self.office.exchange(request).map(drop);
        let exchange_order = self.office.fixture.state.pending_exchange_order(order.id).cloned();
        Some(
            exchange_order
                .map_or(("exchange", result), |exchange_order| ("exchange paid online", self.pay(&exchange_order))),
        )
    }

    fn remainder_payment(&mut self) -> PayRest {
        if self.rng.one_in(2) { PayRest::Transfer } else { self.office.by_card() }
    }

    /// Imports a bank transfer for an order, or makes a staff decision about an open credit.
    fn bank(&mut self) -> Option<Result<(), Rejection>> {
        let order =
            self.random_order(|order| order.transfer_code().is_some() && order.state != OrderState::Refunded)?;
        let state = &self.office.fixture.state;
        let order =
            state.awaiting_transfers(SHOP, OrderId(0)).next().and_then(|id| state.order(id).cloned()).unwrap_or(order);
        let open = state.credits_before(SHOP, CreditId(u128::MAX), true).next().map(|credit| credit.id);
        if let Some(credit) = open.filter(|_| self.rng.one_in(3)) {
            let decision = self.rng.choose(&[Decision::Assign(order.id), Decision::Ignore, Decision::Returned]);
            return Some(self.office.decide(credit, decision).map(drop));
        }
        let amount = (order.due().amount + self.rng.choose(&[0, 0, -100, 100])).max(1);
        let referenced = if self.rng.one_in(5) { Vec::new() } else { vec![order.id] };
        let id = self.office.next_id();
        self.office.import(vec![bank_credit(id, amount, &referenced)]);
        Some(Ok(()))
    }

    /// Records a transfer by hand, answers a question about a credit, or corrects a credit.
    fn correct_credit(&mut self) -> Option<(&'static str, Result<(), Rejection>)> {
        if self.rng.one_in(3) {
            let order = self.random_order(|order| order.transfer_code().is_some())?;
            let amount = (order.due().amount * self.rng.choose(&[1, 2, 2, 20]) / 2).max(1);
            let (id, listed) = (self.office.next_id(), self.office.next_id());
            let result = self.office.record_credit(id, order.id, amount);
            if self.rng.one_in(2) {
                self.office.import(vec![bank_credit(listed, order.due().amount.max(1), &[order.id])]);
            }
            return Some(("credit recorded", result));
        }
        let state = &self.office.fixture.state;
        let mut by_action: BTreeMap<&str, Vec<(u128, Option<CreditCorrection>)>> = BTreeMap::new();
        for credit in state.credits_before(SHOP, CreditId(u128::MAX), false) {
            let correction = state.credit_correction(credit).filter(|_| credit.open_question().is_none());
            let action = match correction {
                Some(CreditCorrection::Reverse) => "credit reversed",
                Some(CreditCorrection::Unassign) => "credit unassigned",
                Some(_) => "decision undone",
                None if credit.open_question().is_some() => "question answered",
                None => continue,
            };
            by_action.entry(action).or_default().push((credit.id.0, correction));
        }
        let (action, credits) = by_action.iter().nth(self.rng.below(by_action.len() as u64) as usize)?;
        let result = match self.rng.choose(credits) {
            (id, Some(correction)) => self.office.correct_credit(id, correction),
            (id, None) => self.office.answer(id, self.rng.choose(&[Answer::Same, Answer::Another, Answer::Part])),
        };
        Some((action, result))
    }

    /// Captures the amount due, if the order is paid online.
    fn pay(&mut self, order: &Order) -> Result<(), Rejection> {
        if order.online().is_none() {
            return Ok(());
        }
        // Sometimes the order is cancelled first and the money still arrives.
        if self.rng.one_in(4) {
            let cancel = CancelOrder {
                order: order.id,
                organization: None,
                refund: RefundId(self.office.next_id()),
                reason: "".into(),
            };
            self.office.apply(Command::CancelOrder(cancel))?;
        }
        self.office.capture(order.id, order.due().amount).map(drop)
    }

    /// Settles a random refund through the provider or at the box office. If the provider had already reported the
    /// refund as done, reports it as failed instead.
    fn settle(&mut self) -> Option<Result<(), Rejection>> {
        let order = self.random_order(|order| {
            order.refunds.iter().any(|refund| refund.state != RefundState::Done || order.online().is_some())
        })?;
        let refund = &order.refunds[self.rng.below(order.refunds.len() as u64) as usize];
        let Some(paid) = order.refunded_payment(refund) else {
            let tendering = self.tendering();
            return Some(self.office.pay_out(order.id, refund.id, tendering).map(drop));
        };
        // Refunds that went entirely to a gift voucher never reach the provider.
        (self.office.fixture.state.refund_money_amount(order.id, refund) > 0).then_some(())?;
        let fact = if refund.state == RefundState::Done {
            RefundEvent::Failed { reason: "closed".into() }
        } else {
            RefundEvent::Done
        };
        let reference = refund.reference.clone().or_else(|| Some(format!("re{}", self.office.next_id()).into()));
        let report = ReportRefund {
            organization: SHOP,
            order: paid,
            refund: refund.id,
            attempt: refund.attempt,
            reference,
            event: fact,
        };
        Some(self.office.apply(Command::ReportRefund(report.into())).map(drop))
    }

    fn till(&mut self) -> Result<(), Rejection> {
        let Some(till) = self.office.fixture.state.till_of(SHOP, self.office.clerk).cloned() else {
            return self.office.open_till(&self.office.clerk.to_string(), 50_000, self.rng.choose(&[1, 5])).map(drop);
        };
        if self.rng.one_in(2) {
            let movement = MoveCash {
                organization: SHOP,
                till: till.id,
                amount: self.amount(20_000) - 10_000,
                reason: "Safe".into(),
            };
            return self.office.apply(Command::MoveCash(movement)).map(drop);
        }
        let cash = till.expected_cash() + self.amount(3);
        self.closed.push(self.office.close_till(till.id, cash, None, "Miscounted")?);
        Ok(())
    }

    /// Reverses a random posting that staff recorded, replaces it with another payment, or changes its payment method.
    fn correct(&mut self) -> Option<(&'static str, Result<(), Rejection>)> {
        let state = &self.office.fixture.state;
        let all = state.postings(SHOP, ALL_TIME, u64::MAX).filter_map(|(id, _)| state.manual_posting(id));
        let again = self.rng.one_in(10);
        let mut by_kind: BTreeMap<&str, Vec<PostingId>> = BTreeMap::new();
        for manual in all.filter(|manual| again || !manual.is_reversed) {
            let kind = manual.original.kind;
            let is_reversal = !self.rng.one_in(3);
            let action = if is_reversal && matches!(kind, PostingKind::InvoicePaid(_)) {
                self.rng.choose(&["payment reversed", "payment replaced"])
            } else if is_reversal && matches!(kind, PostingKind::Payout(..)) {
                "payout reversed"
            } else if is_reversal && kind == PostingKind::Movement {
                "movement reversed"
            } else {
                "method changed"
            };
            by_kind.entry(action).or_default().push(manual.id);
        }
        let (action, postings) = by_kind.iter().nth(self.rng.below(by_kind.len() as u64) as usize)?;
        let (posting, tendering) = (self.rng.choose(postings), self.tendering());
        Some(match *action {
            "method changed" => (action, self.office.change_method(posting, tendering)),
            _ => (action, self.office.reverse_posting(posting, (*action == "payment replaced").then_some(tendering))),
        })
    }

    /// Blocks, unblocks, replaces or voids a random gift voucher that still works.
    fn change_gift(&mut self) -> Option<(&'static str, Result<(), Rejection>)> {
        let gifts = self.office.fixture.state.gifts_before(SHOP, GiftId(u128::MAX));
        let gifts: Vec<_> =
            gifts.filter(|gift| matches!(gift.state(), GiftState::Active | GiftState::Blocked)).collect();
        let gift = Arc::clone(gifts.get(self.rng.below(gifts.len().max(1) as u64) as usize)?);
        let id = self.office.next_id();
        let (action, change) = match self.rng.below(5) {
            0 if gift.state() == GiftState::Blocked => ("gift blocked or unblocked", GiftChange::Unblock),
            0 => ("gift blocked or unblocked", GiftChange::Block),
            1 => ("gift replaced", GiftChange::Replace(NewGift { id: GiftId(id), code: format!("NEXT{id}").into() })),
            2 => ("gift voided", GiftChange::VoidAndPayOut(all_by(self.rng.choose(&[Cash, Card])))),
            _ => ("gift voided", GiftChange::VoidSale),
        };
        Some((action, self.office.change_gift(&gift.code, change)))
    }

    /// Loses a dispute about all or half of a random online payment.
    fn lose_dispute(&mut self) -> Option<Result<(), Rejection>> {
        let order = self.random_order(|order| order.online().is_some() && order.was_paid())?;
        let exchange_order = order.exchanges().iter().find_map(|exchange| exchange.exchange_order);
        let order = exchange_order.map_or(order, |id| self.office.latest(id));
        let dispute = Dispute {
            reference: "dp_1".into(),
            state: DisputeState::Lost,
            amount: euros(order.due().amount / self.rng.choose(&[1, 2])),
            reason: "fraudulent".into(),
            opened_at_ms: 1,
            respond_by_ms: None,
            as_of_ms: 1,
        };
        let report = ReportDispute { organization: SHOP, order: order.id, dispute };
        Some(self.office.apply(Command::ReportDispute(report.into())).map(drop))
    }

    fn resell(&mut self) -> Option<Result<(), Rejection>> {
        let ticket = self.random_order(|order| !order.tickets.is_empty())?.tickets.last()?.clone();
        let set = SetResale {
            organization: Some(SHOP),
            ticket: ticket.id,
            is_returned: ticket.is_valid(),
            more_tickets: Added(None),
        };
        Some(self.office.apply(set.into_command()).map(drop))
    }

    /// Performs a random action and returns its name and result. Returns `None` if there was nothing to act on, or if
    /// the step only changed prices and advanced the time.
    #[expect(clippy::too_many_lines, reason = "it is a table of all actions")]
    fn step(&mut self) -> Option<(&'static str, Result<(), Rejection>)> {
        self.office.clerk = Actor::Key(KeyId(self.rng.choose(&[1, 2])));
        Some(match self.rng.below(56) {
            54 => {
                let order = self.office.fixture.state.unpaid_orders(SHOP, OrderId(0)).last()?;
                ("write-off", self.office.write_off(order, true))
            }
            55 => {
                let state = self.office.fixture.state.clone();
                let order = self.random_order(|order| state.unpaid_written_off(order.id) > 0)?;
                ("write-off undone", self.office.write_off(order.id, false))
            }
            47..=52 => self.exchange()?,
            53 => ("resale", self.resell()?),
            43..=46 => self.change_gift()?,
            37..=42 => self.correct_credit()?,
            36 => ("chargeback", self.lose_dispute()?),
            28..=32 => self.correct()?,
            33 => ("sale", self.office.sell(2, all_by(Invoice)).map(drop)),
            0..=4 | 19 => ("sale", self.sell()),
            5..=7 => {
                let order =
                    self.random_order(|order| order.tickets.iter().any(booking::selling::orders::Ticket::is_valid))?;
                let tickets: Vec<usize> = (0..order.tickets.len())
                    .filter(|nth| order.tickets[*nth].is_valid() && self.rng.one_in(2))
                    .collect();
                ("refund", self.office.refund(&order, &tickets, self.rng.one_in(3)).map(drop))
            }
            8..=11 => ("payout", self.settle()?),
            12 => {
                let order = self.random_order(|order| {
                    order.tickets.first().is_some_and(booking::selling::orders::Ticket::is_valid)
                })?;
                let moves = vec![(order.tickets[0].id, TicketPlace::Seat(self.rng.below(600) as u32))];
                let reseat = Reseat {
                    organization: SHOP,
                    showtime: order.parts[0].showtime,
                    plan: PLAN,
                    moves,
                    allow_blocked: false,
                };
                ("reseat", self.office.apply(Command::Reseat(reseat.into())).map(drop))
            }
            13 | 34 => {
                let order = self.office.fixture.state.unpaid_orders(SHOP, OrderId(0)).next()?;
                let pay = PayInvoice { organization: SHOP, order, payment: self.tendering() };
                ("invoice paid", self.office.apply(Command::PayInvoice(pay.into())).map(drop))
            }
            14 => {
                let (code, amount, tendering) =
                    (format!("GIFT{}", self.rng.below(6)), 1 + self.amount(60_000), self.tendering());
                ("gift", self.office.sell_gift(&code, amount, tendering).map(drop))
            }
            15 | 16 => {
                let order = self.random_order(|_| true)?;
                ("invoice", self.office.invoice(order.id, "Firm").map(drop))
            }
            17 | 18 | 35 => ("till", self.till()),
            20..=22 => ("bank", self.bank()?),
            23 => {
                let (code, amount, rest) =
                    (format!("WEB{}", self.office.next_id()), 500 + self.amount(9_000), self.remainder_payment());
                ("gift order", self.office.order_gift(&code, amount, rest).and_then(|order| self.pay(&order)))
            }
            24 => {
                let (order, code) = (
                    self.random_order(|order| order.state == OrderState::Paid)?,
                    format!("BACK{}", self.office.next_id()),
                );
                ("refund to gift", self.office.refund_to_gift(&order, &code).map(drop))
            }
            25 => {
                let order = self.random_order(|order| order.gift_purchase().is_some() || order.awaits_transfer())?;
                ("cancel", self.office.cancel(order.id).map(drop))
            }
            _ => {
                self.reprice();
                let most_ms = self.rng.choose(&[200_000, 200_000, 5 * DAY_MS]);
                self.office.advance(self.rng.below(most_ms));
                return None;
            }
        })
    }

    /// Asserts that money in = money out + tickets and fees + gift vouchers + refunds owed − unpaid invoices +
    /// rounding. Everything except the money and the rounding is calculated from orders and vouchers, not from the
    /// ledger.
    fn assert_balanced(&self) {
        let state = &self.office.fixture.state;
        let orders =
            || state.orders_of(SHOP, OrderId::ALL).flat_map(|order| state.exchange_orders_of(order.id).chain([order]));
        let valid = || {
            orders().flat_map(|order| {
                order
                    .tickets
                    .iter()
                    .filter(|ticket| ticket.is_paid_for())
                    .map(|ticket| ticket.line(order).unwrap().unit_total())
            })
        };
        let for_tickets = orders().filter(|order| order.gift_purchase().is_none() && order.exchange_order.is_none());
        let kept: i64 = for_tickets.map(|order| order.received() - order.refunded_amount()).sum();
        assert!(kept >= valid().sum());
        let kept = kept - orders().map(|order| state.unpaid_written_off(order.id)).sum::<i64>();
        let all = orders().flat_map(|order| order.refunds.iter().map(|refund| (order.id, refund)));
        let open = all.filter(|(_, refund)| refund.state != RefundState::Done);
        let rests = state.credits_before(SHOP, CreditId(u128::MAX), true).map(|credit| credit.remainder);
        let refunds: i64 = open.map(|(order, refund)| state.refund_money_amount(order, refund)).chain(rests).sum();
        let gifts: i64 = state.gifts_before(SHOP, GiftId(u128::MAX)).map(|gift| gift.balance).sum();
        let unpaid: i64 = orders().map(|order| state.unpaid(SHOP, order.id)).sum();
        assert!(state.gifts_before(SHOP, GiftId(u128::MAX)).all(|gift| gift.balance >= 0));

        assert!(orders().all(|order| matches!(self.office.balance(order.id), (0, _) | (_, 0))), "two balances");

        let money = self.office.report(GroupBy::Event).payments.unwrap_or_default();
        let net: i64 = money.flows.iter().map(|flow| flow.received - flow.paid_out).sum();
        assert_eq!(net + money.chargebacks + money.losses, kept + gifts + refunds - unpaid + money.rounding);
        assert_eq!((money.owed.refunds, money.owed.gifts, money.owed.invoices), (refunds, gifts, unpaid));
        let lost = orders().flat_map(|order| state.disputes_of(SHOP, order.id)).map(|dispute| dispute.amount.amount);
        let voided = orders()
            .flat_map(|order| order.refunds.iter().map(|refund| state.refund_charged_back(order.id, refund.id)));
        assert_eq!(money.losses, lost.sum::<i64>() - voided.sum::<i64>());
        let total = self.office.report(GroupBy::Event).total;
        let tickets = total.tickets - total.returned + total.exchanged_in - total.exchanged_out;
        assert_eq!((total.takings(), tickets), (kept, i64::try_from(valid().count()).unwrap()));
        self.office.assert_one_calculation();
    }

    /// A closing report's VAT covers exactly its takings.
    fn assert_takings_are_taxed(till: &Till) {
        let takings: i64 = till.totals.flows.iter().map(|flow| flow.received - flow.paid_out).sum();
        let taxed: i64 = till.totals.taxes.iter().map(|sum| sum.gross).sum();
        assert_eq!(takings - till.totals.rounding, taxed, "{till:?}");
    }

    /// Rebuilds the state from its stored records, as a restarted node does.
    fn restart(&mut self) {
        let mut loader = Loader::new();
        self.office.fixture.state.records(&mut |key, record| loader.put(key, record).unwrap());
        let state = loader.finish().unwrap();
        assert_eq!(state.digest(), self.office.fixture.state.digest());
        self.office.fixture.state = state;
    }
}

#[test]
fn the_books_balance_and_no_report_ever_changes() {
    let mut done: BTreeMap<&str, u32> = BTreeMap::new();
    for seed in 1..=env_number("BOOKING_SEEDS").unwrap_or(8) {
        let mut evening = Evening { office: BoxOffice::new(), rng: Rng(seed), closed: Vec::new() };
        evening.office.is_strict = false;
        evening.office.set_invoicing(evening.rng.choose(&[TaxRounding::PerTicket, TaxRounding::PerRate]));
        evening.office.enable_transfers(25);
        evening.office.open_shop();
        let mut reports = Vec::new();
        for step in 1..=STEPS {
            if let Some((action, Ok(()))) = evening.step() {
                *done.entry(action).or_default() += 1;
            }
            if step % 20 == 0 {
                evening.restart();
                assert_eq!(
                    invariants::check(&evening.office.fixture.state),
                    Vec::<String>::new(),
                    "seed {seed}, step {step}"
                );
                evening.assert_balanced();
                let by = evening.rng.choose(&super::one_calculation::GROUPINGS);
                reports.push((evening.office.fixture.index, by, evening.office.report(by)));
                // The daily totals are divided by log index too.
                evening.office.fixture.index += 1_500;
            }
        }
        for (index, by, report) in reports {
            assert_eq!(evening.office.report_at(index, ALL_TIME, by), report, "seed {seed}: {by:?} at {index}");
            let until_ms = crate::fixture::MIDNIGHT_MS
                + (evening.office.fixture.now_ms - crate::fixture::MIDNIGHT_MS) * (index % 7) / 6;
            let payments = evening.office.report_at(index, 0..until_ms, by).payments.unwrap_or_default();
            assert_eq!(payments.owed, payments.change, "seed {seed}: until {until_ms} at {index}");
        }
        for till in &evening.closed {
            assert_eq!(evening.office.fixture.state.till(till.id), Some(till), "seed {seed}");
            Evening::assert_takings_are_taxed(till);
        }
    }
    assert!(done.len() == 31 && done.values().all(|times| *times >= 10), "too little was tried: {done:?}");
}

/// In odd seeds the restored office sells too, before it learns what the old one has sold.
#[test]
fn the_books_balance_when_an_evening_is_lost_and_booked_again() {
    let (mut restored, mut refunded) = (0, 0);
    // In seed 149, a lost order has one seat twice.
    for seed in (1..=env_number("BOOKING_SEEDS").unwrap_or(16)).chain([149]) {
        println!("seed {seed}");
        let mut old =
            Evening { office: BoxOffice { is_strict: false, ..BoxOffice::new() }, rng: Rng(seed), closed: Vec::new() };
        old.office.enable_transfers(25);
        old.office.open_shop();
        let live = |evening: &mut Evening, steps| (0..steps).for_each(|_| drop(evening.step()));
        live(&mut old, 100);
        let mut new = Evening { office: old.office.successor(), rng: Rng(seed + 1_000), closed: Vec::new() };
        live(&mut old, 150);
        live(&mut new, seed % 2 * 30);
        new.office.is_strict = true;
        new.office.read_log_of(&old.office);
        new.restart();
        for id in new.office.fixture.state.lost_sales().map(|sale| sale.id).collect::<Vec<_>>() {
            if !new.rng.one_in(5) && new.office.decide_lost(id, LostSaleDecision::Restore).is_ok() {
                restored += 1;
            } else {
                refunded += u32::from(new.office.decide_lost(id, LostSaleDecision::Refund).is_ok());
            }
        }
        let (state, later) = (&new.office.fixture.state, &old.office.fixture.state);
        for order in later.orders_of(SHOP, OrderId(0)..=OrderId(u128::MAX)).filter(|order| order.was_paid()) {
            let is_booked = |known: &Arc<Order>| known.received() > 0 || known.was_paid() || known.transfer().is_some();
            assert!(state.order(order.id).is_some_and(is_booked) || state.lost_sale(order.id).is_some(), "{order:?}");
        }
        // Only the changes to gift vouchers that have just come back can be new.
        assert_eq!(
            state.lost_sales_in(later).iter().find(|new| new.0.order.is_some() || !new.0.refunds.is_empty()),
            None
        );
        live(&mut new, 30);
    }
    assert!(restored > 50 && refunded > 20, "too little was tried: {restored} restored, {refunded} refunded");
}
