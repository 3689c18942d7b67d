//! The desk and the books, and a box office to try them in.

mod delays;
mod evening;
mod invoices;
mod random;
mod reservations;
mod shop;
mod transfers;
mod upgrade;

use std::ops::Range;
use std::sync::Arc;

use booking::books::report::{By, Question, Section};
use booking::books::tenders::Method;
use booking::books::tills::{Counted, Till};
use booking::catalogue::ShowtimeDetails;
use booking::command::{
    CloseTill, NewGift, Offered, OpenTill, Pay, PayOut, PlaceOrder, RefundOrder, SellGift, Tendering, UpdateShowtime,
};
use booking::ids::{GiftId, HoldId, OrderId, PlanId, RefundId, ShowtimeId, TillId, VenueId};
use booking::money::Money;
use booking::orders::{Buyer, Order};
use booking::prices::{Prices, Tax};
use booking::{Actor, Added, Command, RULES_VERSION, RecordKey, Rejection, Reply, invariants};

use crate::house::{House, KEY, RowOf, SHOP, place_hold, plan};

const SHOW: ShowtimeId = ShowtimeId(1);
const PLAN: PlanId = PlanId(1);
const CLERK: Actor = Actor::Key(KEY);
/// What a ticket costs: 45.00 and a fee of 2.53, both with 7% tax in them.
const TICKET: i64 = 4_753;
const ALWAYS: Range<u64> = 0..u64::MAX;

fn euros(amount: i64) -> Money {
    Money { amount, currency: "EUR".parse().unwrap() }
}

/// Tenders of a method, an amount unless it is the rest, and a reference.
fn paying(tenders: &[(Method, Option<i64>, &str)]) -> Tendering {
    let offered =
        tenders.iter().map(|&(method, amount, reference)| Offered { method, amount, reference: reference.into() });
    Tendering { offered: offered.collect(), cash_step: 1 }
}

fn all_by(method: Method) -> Tendering {
    paying(&[(method, None, "")])
}

/// Two showtimes in a hall of 30 rows of 20.
struct Office {
    house: House,
    clerk: Actor,
    made: u128,
    /// Whether all invariants are checked after each command.
    is_strict: bool,
}

impl Office {
    fn new() -> Self {
        Self::new_under(RULES_VERSION)
    }

    fn new_under(rules: u32) -> Self {
        let labels: Vec<String> = (1..=30).map(|row| format!("R{row}")).collect();
        let rows =
            labels.iter().map(|label| RowOf { section: "s", label, seats: 20, category: "c", gap: None, special: &[] });
        let plan = plan(PLAN, (SHOP, VenueId(1)), &rows.collect::<Vec<_>>(), &[]);
        let mut office = Self { house: House::new_under(rules), clerk: CLERK, made: 100, is_strict: true };
        for showtime in [1, 2] {
            let showtime = office.house.open(showtime, &plan);
            office.reprice(showtime, |prices| {
                prices.tiers[0].fees = 253;
                prices.taxes.push(Tax {
                    name: "VAT".into(),
                    rate: 700,
                    included: true,
                    on_tickets: true,
                    on_fees: true,
                });
            });
        }
        office
    }

    fn id(&mut self) -> u128 {
        self.made += 1;
        self.made
    }

    /// A command of the clerk's. One that is refused must leave no trace in the books.
    fn ask(&mut self, command: Command) -> Result<Reply, Rejection> {
        let applied = self.house.apply_of(self.clerk, command, None);
        if self.is_strict {
            assert_eq!(invariants::check(&self.house.state), Vec::<String>::new());
            let is_of_books = |key: &RecordKey| {
                matches!(key, RecordKey::Posting(_) | RecordKey::Till(_) | RecordKey::Gift(_) | RecordKey::Invoice(_))
            };
            assert!(applied.reply.is_ok() || !applied.touched.iter().any(is_of_books), "{applied:?}");
        }
        applied.reply
    }

    fn order(&mut self, command: Command) -> Result<Arc<Order>, Rejection> {
        self.ask(command).map(|reply| if let Reply::Order(order) = reply { order } else { panic!("{reply:?}") })
    }

    fn till(&mut self, command: Command) -> Result<Arc<Till>, Rejection> {
        self.ask(command).map(|reply| if let Reply::Till(till) = reply { till } else { panic!("{reply:?}") })
    }

    fn change(&mut self, id: ShowtimeId, with: impl FnOnce(&mut ShowtimeDetails)) {
        let showtime = self.house.state.showtime(id).unwrap().clone();
        let mut details = showtime.details.clone();
        with(&mut details);
        self.ask(Command::UpdateShowtime(
            UpdateShowtime { organization: SHOP, id, expected: showtime.version, details }.into(),
        ))
        .unwrap();
    }

    fn reprice(&mut self, id: ShowtimeId, with: impl FnOnce(&mut Prices)) {
        self.change(id, |details| with(Arc::make_mut(&mut details.prices)));
    }

    fn pass(&mut self, ms: u64) {
        self.house.now_ms += ms;
        self.house.must(Command::Tick);
    }

    /// Holds the first seats that are free.
    fn hold(&mut self, showtime: ShowtimeId, count: usize) -> HoldId {
        let inventory = self.house.state.inventory(showtime).unwrap();
        let seats: Vec<u32> = (0..600).filter(|seat| inventory.is_free(*seat)).take(count).collect();
        let id = self.id();
        self.ask(place_hold(id, showtime, PLAN, &seats)).unwrap();
        HoldId(id)
    }

    fn place(&mut self, holds: Vec<HoldId>, pay: Pay) -> Result<Arc<Order>, Rejection> {
        let buyer = Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() };
        let (id, organization) = (OrderId(self.id()), pay.is_at_desk().then_some(SHOP));
        let order =
            PlaceOrder { id, organization, holds, buyer, pay, voucher: None, answers: Vec::new(), beyond_limit: false };
        self.order(Command::PlaceOrder(order.into()))
    }

    fn sell(&mut self, count: usize, tendering: Tendering) -> Result<Arc<Order>, Rejection> {
        let hold = self.hold(SHOW, count);
        self.place(vec![hold], Pay::Desk(tendering.into()))
    }

    /// Refunds tickets by their position in the order; all if none is named.
    fn refund(&mut self, order: &Order, tickets: &[usize], keeps_fees: bool) -> Result<RefundId, Rejection> {
        let (id, tickets) = (RefundId(self.id()), tickets.iter().map(|nth| order.tickets[*nth].id).collect());
        let refund = RefundOrder {
            id,
            order: order.id,
            organization: Some(SHOP),
            tickets,
            keeps_fees,
            reason: "ill".into(),
            gift: Added(None),
        };
        self.ask(Command::RefundOrder(refund.into())).map(|_| id)
    }

    fn pay_out(&mut self, order: OrderId, refund: RefundId, tendering: Tendering) -> Result<Arc<Order>, Rejection> {
        let gift = NewGift { id: GiftId(self.id()), code: format!("NEW{}", self.made).into() };
        self.order(Command::PayOut(PayOut { organization: SHOP, order, refund, tendering, gift }.into()))
    }

    fn sell_gift(&mut self, code: &str, amount: i64, tendering: Tendering) -> Result<Reply, Rejection> {
        let gift = NewGift { id: GiftId(self.id()), code: code.into() };
        self.ask(Command::SellGift(
            SellGift { organization: SHOP, gift, value: euros(amount), note: "".into(), tendering }.into(),
        ))
    }

    fn open(&mut self, desk: &str, float: i64, cash_step: i64) -> Result<Arc<Till>, Rejection> {
        let open =
            OpenTill { id: TillId(self.id()), organization: SHOP, desk: desk.into(), float: euros(float), cash_step };
        self.till(Command::OpenTill(open.into()))
    }

    fn close(
        &mut self,
        till: TillId,
        (cash, expected): (i64, Option<i64>),
        reason: &str,
    ) -> Result<Arc<Till>, Rejection> {
        let counted = vec![
            Counted { value: 1_000, count: u32::try_from(cash / 1_000).unwrap() },
            Counted { value: 1, count: u32::try_from(cash % 1_000).unwrap() },
        ];
        let close =
            CloseTill { organization: SHOP, till, counted, expected, terminal: None, reason: reason.into(), stays: 0 };
        self.till(Command::CloseTill(close.into()))
    }

    fn report_at(&self, index: u64, time_ms: Range<u64>, by: By) -> Section {
        let day_of = |at_ms| at_ms - at_ms % 86_400_000;
        let question = Question { organization: SHOP, index, time_ms, by, showtimes: None, day_of: &day_of };
        self.house.state.report(&question).remove(&euros(0).currency).unwrap_or_default()
    }

    fn report(&self, by: By) -> Section {
        self.report_at(self.house.index, ALWAYS, by)
    }
}
