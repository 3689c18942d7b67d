//! A cashier who opens and closes a till, sells and refunds, sells gift vouchers and takes them, and imports the same bank
//! credits again and again. That the money adds up is among the rules' invariants. Here it is checked that a closing, and the
//! report as of that moment, stay as they were on every node.

use std::sync::Arc;
use std::time::Duration;

use booking::Added;
use booking::bank::credits::Payer;
use booking::bank::{BankAccount, transfers};
use booking::books::report::{By, Question, Section};
use booking::books::tenders::Method;
use booking::books::tills::Till;
use booking::command::{
    Booked, CloseTill, CreateShowtime, ImportCredits, NewGift, Offered, OpenTill, Pay, PayOut, PayRest, PlaceHold,
    PlaceOrder, RefundOrder, SellGift, SetBankAccount, Tendering,
};
use booking::ids::{CreditId, EventId, GiftId, HoldId, KeyId, OrderId, RefundId, ShowtimeId, TillId};
use booking::money::{Currency, Money};
use booking::orders::Buyer;
use booking::{Actor, Command, Reply, State};
use raft::Answer;

use crate::buyers::Market;
use crate::draw::Draw;
use crate::house::{PLAN, SEATS, SHOP, SHOWTIMES, once};

/// Keys of theirs are like nobody else's.
const KEYS: u128 = 80 << 64;
const SHOWTIME: ShowtimeId = ShowtimeId(KEYS);
const EVERY_MS: u64 = 150;
/// More than any order of one seat costs.
const TRANSFERRED: i64 = 5_000;

/// See the module.
pub(crate) struct Cashier {
    market: Arc<Market>,
    draw: Draw,
    asked: u128,
    till: Option<TillId>,
    sold: Vec<OrderId>,
    gifts: Vec<Box<str>>,
    /// Orders that may be waiting for a transfer.
    awaited: Vec<OrderId>,
    /// Each closing with its log index, and the report as of then.
    closings: Vec<(Arc<Till>, u64, Option<Section>)>,
}

fn euros(amount: i64) -> Money {
    Money { amount, currency: Currency::EUR }
}

fn paying(tenders: &[(Method, Option<i64>, &str)]) -> Tendering {
    let offered = tenders.iter().map(|&(method, amount, code)| Offered { method, amount, reference: code.into() });
    Tendering { offered: offered.collect(), cash_step: 1 }
}

fn report(state: &State, index: u64) -> Section {
    let day_of = |at_ms| at_ms;
    let question =
        Question { organization: SHOP, index, time_ms: 0..u64::MAX, by: By::Method, showtimes: None, day_of: &day_of };
    state.report(&question).remove(&Currency::EUR).unwrap_or_default()
}

impl Cashier {
    pub(crate) fn new(market: &Arc<Market>, draw: Draw) -> Self {
        let (sold, gifts, awaited, closings) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
        Self { market: Arc::clone(market), draw, asked: 0, till: None, sold, gifts, awaited, closings }
    }

    /// An id that is new with each request.
    const fn id(&self) -> u128 {
        KEYS | 1 << 32 | self.asked
    }

    async fn ask(&mut self, command: Command) -> Option<Answer> {
        self.asked += 1;
        let request = once(Actor::Key(KeyId(KEYS)), KEYS | self.asked, command);
        self.market.ask(&mut self.draw, &request).await.filter(|answer| answer.outcome.is_ok())
    }

    async fn set_up(&mut self) -> Option<Answer> {
        let details = self.market.machines.know(|state| state.showtime(SHOWTIMES[0]).map(|of| of.details.clone()))?;
        let create = CreateShowtime { id: SHOWTIME, organization: SHOP, event: EventId(1), details, plan: None };
        self.ask(Command::CreateShowtime(Box::new(create))).await?;
        let (holder, iban, bic) = ("Shop".into(), "DE02100100100006820101".into(), "".into());
        let currency = Currency::EUR;
        let account = BankAccount { is_offered: true, holder, iban, bic, currency, days: 7, grace_days: 3, share: 100 };
        self.ask(Command::SetBankAccount(SetBankAccount { organization: SHOP, account }.into())).await
    }

    async fn open_or_close(&mut self) -> Option<()> {
        let Some(till) = self.till.take() else {
            let id = *self.till.insert(TillId(self.id()));
            let open = OpenTill { id, organization: SHOP, desk: "Foyer".into(), float: euros(50_000), cash_step: 5 };
            return self.ask(Command::OpenTill(open.into())).await.map(drop);
        };
        let (counted, reason) = (Vec::new(), "not counted".into());
        let close = CloseTill { organization: SHOP, till, counted, expected: None, terminal: None, reason, stays: 0 };
        let Answer { index, outcome: Ok(Reply::Till(till)), .. } = self.ask(Command::CloseTill(close.into())).await?
        else {
            return None;
        };
        self.closings.push((till, index, self.market.machines.know_since(index, |state| report(state, index))));
        self.market.machines.trace.count("tills closed");
        Some(())
    }

    async fn order(&mut self, pay: Pay) -> Option<OrderId> {
        let (id, seats) = (HoldId(self.id()), vec![self.draw.below(SEATS.into()) as u32]);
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
        };
        self.ask(Command::PlaceHold(hold)).await?;
        let (holds, id, organization) = (vec![id], OrderId(self.id()), pay.is_at_desk().then_some(SHOP));
        if organization.is_none() {
            self.awaited.push(id);
        }
        let buyer = Buyer { name: "Ada".into(), email: format!("{id}@example.org").into(), ..Buyer::default() };
        let order =
            PlaceOrder { id, organization, holds, buyer, pay, voucher: None, answers: Vec::new(), beyond_limit: false };
        self.ask(Command::PlaceOrder(order.into())).await.map(|_| id)
    }

    async fn sell(&mut self) -> Option<()> {
        let code = self.gifts.pop();
        let rest = (if self.draw.one_in(2) { Method::Cash } else { Method::Card }, None, "");
        let gift = code.as_deref().map(|code| (Method::Gift, Some(1_000), code));
        let tendering = paying(&gift.into_iter().chain([rest]).collect::<Vec<_>>());
        let order = self.order(Pay::Desk(tendering.into())).await?;
        self.sold.push(order);
        self.market.machines.trace.add("gift vouchers spent", code.is_some().into());
        Some(())
    }

    fn new_gift(&self) -> NewGift {
        NewGift { id: GiftId(self.id()), code: format!("GIFT{}", self.asked).into() }
    }

    async fn sell_gift(&mut self) -> Option<()> {
        let (gift, tendering) = (self.new_gift(), paying(&[(Method::Cash, None, "")]));
        self.gifts.push(gift.code.clone());
        let sale = SellGift { organization: SHOP, gift, value: euros(2_000), note: "".into(), tendering };
        self.ask(Command::SellGift(sale.into())).await.map(drop)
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
        };
        self.ask(Command::RefundOrder(refund.into())).await?;
        let (gift, tendering) = (self.new_gift(), paying(&[(Method::Cash, None, "")]));
        self.ask(Command::PayOut(PayOut { organization: SHOP, order, refund: id, tendering, gift }.into()))
            .await
            .map(drop)
    }

    /// The statement has every transfer so far, so most of it is known.
    async fn import(&mut self) -> Option<()> {
        let credit = |order: &OrderId| Booked {
            id: CreditId(order.0),
            amount: euros(TRANSFERRED),
            payer: Payer::default(),
            codes: vec![transfers::code(*order)],
        };
        let credits = self.awaited.iter().map(credit).collect();
        let answer = self.ask(Command::ImportCredits(ImportCredits { organization: SHOP, credits })).await?;
        let Ok(Reply::Credits(tally)) = answer.outcome else { return None };
        self.market.machines.trace.add("transfers paid", tally.to_return.into());
        Some(())
    }

    fn reckon(&self) {
        let machines = &self.market.machines;
        for running in machines.up().into_iter().filter_map(|i| machines.running(i)) {
            let state = running.node.state();
            for (till, index, first) in self.closings.iter().filter(|(_, index, _)| *index <= state.index()) {
                if state.till(till.id) != Some(till)
                    || first.as_ref().is_some_and(|first| report(&state, *index) != *first)
                {
                    machines.trace.wrong(format!("the closing of {} or its report has changed", till.id));
                }
            }
            for order in self.awaited.iter().filter(|order| state.credits_of(**order).count() > 1) {
                machines.trace.wrong(format!("the transfer for {order} was counted twice"));
            }
        }
    }

    /// Goes on until the market closes.
    pub(crate) async fn run(mut self) {
        let market = Arc::clone(&self.market);
        market.enter();
        self.set_up().await;
        while !market.is_closed() {
            // Nothing to do, refused, or not answered: there is more.
            let _ = match self.draw.below(9) {
                0 | 1 => self.open_or_close().await,
                2 => self.sell_gift().await,
                3 => self.refund().await,
                4 => self.order(Pay::Remote { gifts: Vec::new(), rest: PayRest::Transfer }).await.map(drop),
                5 => self.import().await,
                _ => self.sell().await,
            };
            tokio::time::sleep(Duration::from_millis(EVERY_MS + self.draw.below(EVERY_MS))).await;
        }
        self.import().await;
        self.reckon();
        market.leave();
    }
}
