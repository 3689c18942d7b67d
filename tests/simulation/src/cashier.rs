//! A cashier who opens and closes a till, sells and refunds tickets, sells and accepts gift vouchers, corrects
//! mistakes, and repeatedly imports the same bank credits. The invariants in `booking` check that the money adds up.
//! This module checks that a till's closing, and the report as of that closing's log index, never change on any node.

use std::sync::Arc;
use std::time::Duration;

use booking::command::{
    ChangeGift, ChangeMethod, CloseTill, CorrectCredit, CreateShowtime, CreditCorrection, DecideCredit, Decision,
    DeskPaymentInput, GiftChange, ImportCredits, MoveCash, NewGift, OpenTill, Pay, PayInvoice, PayOut, PayRest,
    PlaceHold, PlaceOrder, RefundOrder, ReversePosting, SellGift, SetBankAccount, StatementCredit, TenderInput,
};
use booking::finance::bank_transfers::credits::Payer;
use booking::finance::bank_transfers::{BankAccount, transfers};
use booking::finance::books::ledger::PostingId;
use booking::finance::books::report::{GroupBy, ReportSpec, Section};
use booking::finance::books::tenders::Method;
use booking::finance::books::tills::Till;
use booking::finance::gift_vouchers::gift_changes::GiftAction;
use booking::finance::money::{Currency, Money};
use booking::ids::{CreditId, EventId, GiftId, HoldId, KeyId, OrderId, RefundId, ShowtimeId, TillId};
use booking::selling::orders::Buyer;
use booking::{Actor, Added, Command, Reply, State};
use raft::CommandResult;
use seeded::Rng;

use crate::buyers::Workload;
use crate::fixture::{PLAN, SEATS, SHOP, SHOWTIMES, keyed_request, plain_order};

/// A prefix that keeps this client's idempotency keys and ids distinct from those of other clients.
const KEY_PREFIX: u128 = 80 << 64;
const SHOWTIME: ShowtimeId = ShowtimeId(KEY_PREFIX);
const INTERVAL_MS: u64 = 150;
/// The amount of each bank transfer, in cents. It is more than any order of one seat costs.
const TRANSFER_AMOUNT: i64 = 5_000;

pub(crate) struct Cashier {
    workload: Arc<Workload>,
    rng: Rng,
    request_count: u128,
    till: Option<TillId>,
    sold: Vec<OrderId>,
    gifts: Vec<Box<str>>,
    /// Orders that may be waiting for a transfer.
    awaiting_transfer: Vec<OrderId>,
    /// The postings whose reversal was acknowledged, each with the log index of the result and whether that was a
    /// replay.
    reversed: Vec<(PostingId, u64, bool)>,
    /// The gift vouchers whose change was acknowledged, each with the log index of the change.
    changed_gifts: Vec<(GiftId, u64)>,
    /// Each closed till, with the log index of its closing and the report as of that index.
    closings: Vec<(Arc<Till>, u64, Option<Section>)>,
}

fn euros(amount: i64) -> Money {
    Money { amount, currency: Currency::EUR }
}

fn tendering_with(tenders: &[(Method, Option<i64>, &str)]) -> DeskPaymentInput {
    let offered = tenders.iter().map(|&(method, amount, code)| TenderInput { method, amount, reference: code.into() });
    DeskPaymentInput { tenders: offered.collect(), cash_step: 1 }
}

fn report(state: &State, index: u64) -> Section {
    let day_of = |at_ms| at_ms;
    let query = ReportSpec {
        organization: SHOP,
        index,
        time_ms: 0..u64::MAX,
        group_by: GroupBy::Method,
        showtimes: None,
        start_of_day: &day_of,
    };
    state.report(&query).remove(&Currency::EUR).unwrap_or_default()
}

impl Cashier {
    pub(crate) fn new(workload: &Arc<Workload>, rng: Rng) -> Self {
        let (sold, gifts, awaiting_transfer, closings) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
        Self {
            workload: Arc::clone(workload),
            rng,
            request_count: 0,
            till: None,
            sold,
            gifts,
            awaiting_transfer,
            reversed: Vec::new(),
            changed_gifts: Vec::new(),
            closings,
        }
    }

    /// An id that changes with each request.
    const fn id(&self) -> u128 {
        KEY_PREFIX | 1 << 32 | self.request_count
    }

    async fn submit(&mut self, command: Command) -> Option<CommandResult> {
        self.request_count += 1;
        let request = keyed_request(Actor::Key(KeyId(KEY_PREFIX)), KEY_PREFIX | self.request_count, command);
        self.workload.submit(&mut self.rng, &request).await.filter(|result| result.outcome.is_ok())
    }

    async fn set_up(&mut self) -> Option<CommandResult> {
        let details = self
            .workload
            .machines
            .find_in_state(|state| state.showtime(SHOWTIMES[0]).map(|showtime| showtime.details.clone()))?;
        let create = CreateShowtime { id: SHOWTIME, organization: SHOP, event: EventId(1), details, plan: None };
        self.submit(Command::CreateShowtime(Box::new(create))).await?;
        let (holder, iban, bic) = ("Shop".into(), "DE02100100100006820101".into(), "".into());
        let currency = Currency::EUR;
        let account = BankAccount { is_offered: true, holder, iban, bic, currency, days: 7, grace_days: 3, share: 100 };
        self.submit(Command::SetBankAccount(SetBankAccount { organization: SHOP, account }.into())).await
    }

    async fn open_or_close(&mut self) -> Option<()> {
        let Some(till) = self.till.take() else {
            let id = *self.till.insert(TillId(self.id()));
            let open = OpenTill {
                id,
                organization: SHOP,
                desk: "Foyer".into(),
                float: euros(50_000),
                cash_step: 5,
                found: Added(None),
            };
            return self.submit(Command::OpenTill(open.into())).await.map(drop);
        };
        let (counted, reason) = (Vec::new(), "not counted".into());
        let (terminal, card_reason) = (Some(1_000), Added(Some("not compared".into())));
        let close = CloseTill {
            organization: SHOP,
            till,
            counted,
            expected: None,
            expected_cards: Added(None),
            terminal,
            reason,
            card_reason,
            next_float: 0,
        };
        let CommandResult { index, outcome: Ok(Reply::Till(till)), .. } =
            self.submit(Command::CloseTill(close.into())).await?
        else {
            return None;
        };
        self.closings.push((
            till,
            index,
            self.workload.machines.with_state_at_least(index, |state| report(state, index)),
        ));
        self.workload.machines.trace.count("tills closed");
        Some(())
    }

    async fn order(&mut self, pay: Pay) -> Option<OrderId> {
        let (id, seats) = (HoldId(self.id()), vec![self.rng.below(SEATS.into()) as u32]);
        let (areas, types) = (Vec::new(), Vec::new());
        let hold = PlaceHold {
            id,
            showtime: SHOWTIME,
            plan: PLAN,
            seats,
            best: None,
            areas,
            types,
            voucher: None,
            access: Added(None),
            replaces: Added(None),
            extras: Added(None),
            beneficiary: Added(None),
        };
        self.submit(Command::PlaceHold(hold)).await?;
        let (holds, id, organization) = (vec![id], OrderId(self.id()), pay.is_at_desk().then_some(SHOP));
        if organization.is_none() {
            self.awaiting_transfer.push(id);
        }
        let buyer = Buyer { name: "Ada".into(), email: format!("{id}@example.org").into(), ..Buyer::default() };
        let order = PlaceOrder { organization, ..plain_order(id, holds, buyer, pay) };
        self.submit(Command::PlaceOrder(order.into())).await.map(|_| id)
    }

    async fn sell(&mut self) -> Option<()> {
        let code = self.gifts.pop();
        let rest = (if self.rng.one_in(2) { Method::Cash } else { Method::Card }, None, "");
        let gift = code.as_deref().map(|code| (Method::Gift, Some(1_000), code));
        let tendering = tendering_with(&gift.into_iter().chain([rest]).collect::<Vec<_>>());
        let order = self.order(Pay::Desk(tendering.into())).await?;
        self.sold.push(order);
        self.workload.machines.trace.add("gift vouchers spent", code.is_some().into());
        Some(())
    }

    fn new_gift(&self) -> NewGift {
        NewGift { id: GiftId(self.id()), code: format!("GIFT{}", self.request_count).into() }
    }

    async fn sell_gift(&mut self) -> Option<()> {
        let (gift, tendering) = (self.new_gift(), tendering_with(&[(Method::Cash, None, "")]));
        self.gifts.push(gift.code.clone());
        let sale = SellGift { organization: SHOP, gift, value: euros(2_000), note: "".into(), payment: tendering };
        self.submit(Command::SellGift(sale.into())).await.map(drop)
    }

    async fn refund(&mut self) -> Option<()> {
        let (order, id, tickets) = (self.sold.pop()?, RefundId(self.id()), Vec::new());
        let refund = RefundOrder {
            id,
            order,
            organization: Some(SHOP),
            tickets,
            keeps_fees: false,
            reason: "ill".into(),
            gift: Added(None),
            lines: Added(None),
            donate_to: Added(None),
        };
        self.submit(Command::RefundOrder(refund.into())).await?;
        let (gift, tendering) = (self.new_gift(), tendering_with(&[(Method::Cash, None, "")]));
        self.submit(Command::PayOut(
            PayOut { organization: SHOP, order, refund: id, payment: tendering, gift, reason: Added(None) }.into(),
        ))
        .await
        .map(drop)
    }

    /// Sells on invoice, and takes part of the price in cash.
    async fn sell_on_invoice(&mut self) -> Option<()> {
        let order = self.order(Pay::Desk(tendering_with(&[(Method::Invoice, None, "")]).into())).await?;
        self.sold.push(order);
        let payment = tendering_with(&[(Method::Cash, Some(300), "")]);
        self.submit(Command::PayInvoice(PayInvoice { organization: SHOP, order, payment }.into())).await.map(drop)
    }

    async fn move_cash(&mut self) -> Option<()> {
        let movement = MoveCash { organization: SHOP, till: self.till?, amount: 500, reason: "change".into() };
        self.submit(Command::MoveCash(movement)).await.map(drop)
    }

    /// Reverses one of the latest postings, or changes its payment method.
    async fn correct(&mut self) -> Option<()> {
        let skipped = self.rng.below(3) as usize;
        let (posting, is_reversible) = self.workload.machines.find_in_state(|state| {
            let postings = state.postings(SHOP, 0..u64::MAX, u64::MAX);
            let manual: Vec<_> = postings.filter_map(|(id, _)| state.manual_posting(id)).collect();
            manual.iter().rev().nth(skipped).map(|manual| (manual.id, manual.check_reversible(state).is_ok()))
        })?;
        let reason = "mistake".into();
        if is_reversible {
            let reverse = ReversePosting { posting, reason, replacement: None };
            let result = self.submit(Command::ReversePosting(reverse.into())).await?;
            self.reversed.push((posting, result.index, result.replayed));
        } else {
            let payment = tendering_with(&[(Method::Transfer, None, "")]);
            self.submit(Command::ChangeMethod(ChangeMethod { posting, reason, payment }.into())).await?;
        }
        self.workload.machines.trace.count("postings corrected");
        Some(())
    }

    /// Blocks, replaces or voids the newest gift voucher.
    async fn change_gift(&mut self) -> Option<()> {
        let code = self.gifts.pop()?;
        let gift = self.workload.machines.find_in_state(|state| state.gift_by_code(SHOP, &code).map(|gift| gift.id))?;
        let new = self.new_gift();
        let change = match self.rng.below(4) {
            0 => GiftChange::Block,
            1 => GiftChange::VoidSale,
            2 => GiftChange::VoidAndPayOut(tendering_with(&[(Method::Card, None, "")])),
            _ => {
                self.gifts.push(new.code.clone());
                GiftChange::Replace(new)
            }
        };
        let command = ChangeGift { organization: SHOP, gift, change, reason: "lost".into() };
        let result = self.submit(Command::ChangeGift(command.into())).await?;
        self.changed_gifts.push((gift, result.index));
        self.workload.machines.trace.count("gift vouchers changed");
        Some(())
    }

    /// Imports the newest order's bank credit, takes it away from the order, and assigns it again.
    async fn reassign_credit(&mut self) -> Option<()> {
        let order = *self.awaiting_transfer.last()?;
        self.import().await?;
        let (credit, correction, reason) = (CreditId(order.0), CreditCorrection::Unassign, "wrong order".into());
        self.submit(Command::CorrectCredit(
            CorrectCredit { organization: SHOP, credit, correction, reason, reversal: Added(None) }.into(),
        ))
        .await?;
        self.workload.machines.trace.count("credits corrected");
        let decision = Decision::Assign(order);
        self.submit(Command::DecideCredit(DecideCredit { organization: SHOP, credit, decision }.into())).await.map(drop)
    }

    /// Imports a statement with every transfer so far, so most of its credits are duplicates.
    async fn import(&mut self) -> Option<()> {
        let credit = |order: &OrderId| StatementCredit {
            id: CreditId(order.0),
            amount: euros(TRANSFER_AMOUNT),
            payer: Payer::default(),
            codes: vec![transfers::code(*order)],
        };
        let credits = self.awaiting_transfer.iter().map(credit).collect();
        let result = self.submit(Command::ImportCredits(ImportCredits { organization: SHOP, credits })).await?;
        let Ok(Reply::Credits(tally)) = result.outcome else { return None };
        self.workload.machines.trace.add("transfers paid", tally.to_return.into());
        Some(())
    }

    fn verify(&self) {
        let machines = &self.workload.machines;
        for running in machines.up().into_iter().filter_map(|i| machines.running(i)) {
            let state = running.node.state();
            for (till, index, first) in self.closings.iter().filter(|(_, index, _)| *index <= state.index()) {
                if state.till(till.id) != Some(till)
                    || first.as_ref().is_some_and(|first| report(&state, *index) != *first)
                {
                    machines.trace.violation(format!("the closing of {} or its report has changed", till.id));
                }
            }
            for (posting, index, replayed) in self.reversed.iter().filter(|(_, index, _)| *index <= state.index()) {
                let reversal = state.manual_posting(*posting).filter(|manual| manual.is_reversed);
                // A replayed result has the index of the retry, not that of the reversal.
                let is_expected = |id: &PostingId| id.index == *index || (*replayed && id.index < *index);
                if !reversal.is_some_and(|manual| manual.corrections.last().is_some_and(is_expected)) {
                    machines.trace.violation(format!("the reversal of {posting} was lost or made twice"));
                }
            }
            for (id, _) in self.changed_gifts.iter().filter(|(_, index)| *index <= state.index()) {
                let steps = state.gift(*id).map_or(&[][..], |gift| gift.steps());
                let changes = steps.iter().filter(|step| !matches!(step.action, GiftAction::Replaces(_)));
                if changes.filter(|step| step.by != Actor::Node).count() != 1 {
                    machines.trace.violation(format!("the change to {id} was lost or made twice"));
                }
            }
            for order in self.awaiting_transfer.iter().filter(|order| state.credits_of(**order).count() > 1) {
                machines.trace.violation(format!("the transfer for {order} was counted twice"));
            }
        }
    }

    /// Runs until the workload is stopped.
    pub(crate) async fn run(mut self) {
        let workload = Arc::clone(&self.workload);
        workload.client_started();
        self.set_up().await;
        while !workload.is_stopped() {
            // An action may be impossible, be rejected or get no result. Carry on regardless.
            let _ = match self.rng.below(15) {
                0 | 1 => self.open_or_close().await,
                2 => self.sell_gift().await,
                3 => self.refund().await,
                4 => self.order(Pay::Remote { gifts: Vec::new(), rest: PayRest::Transfer }).await.map(drop),
                5 => self.import().await,
                6 => self.sell_on_invoice().await,
                7 => self.move_cash().await,
                8 | 9 => self.correct().await,
                10 => self.change_gift().await,
                11 => self.reassign_credit().await,
                _ => self.sell().await,
            };
            tokio::time::sleep(Duration::from_millis(INTERVAL_MS + self.rng.below(INTERVAL_MS))).await;
        }
        self.import().await;
        self.verify();
        workload.client_finished();
    }
}
