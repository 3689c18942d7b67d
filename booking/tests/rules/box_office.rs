//! `BoxOffice`, the fixture of the tests that sell at the desk and read the books.

use std::ops::Range;
use std::sync::Arc;

use booking::catalogue::ShowtimeDetails;
use booking::catalogue::prices::{Prices, Tax};
use booking::command::{
    CloseTill, DeskPaymentInput, NewGift, OpenTill, Pay, PayOut, PlaceOrder, RefundOrder, SellGift, TenderInput,
    UpdateShowtime,
};
use booking::finance::books::report::{GroupBy, ReportSpec, Section};
use booking::finance::books::tenders::Method;
use booking::finance::books::tills::{DenominationCount, Till};
use booking::finance::money::Money;
use booking::ids::{GiftId, HoldId, OrderId, PlanId, RefundId, ShowtimeId, TillId, VenueId};
use booking::selling::orders::{Buyer, Order};
use booking::state::invariants;
use booking::{Actor, Added, Command, RULES_VERSION, RecordKey, Rejection, Reply};

use crate::fixture::{Fixture, KEY, RowSpec, SHOP, place_hold, plain_order, plan};

pub(crate) const SHOW: ShowtimeId = ShowtimeId(1);
pub(crate) const PLAN: PlanId = PlanId(1);
pub(crate) const CLERK: Actor = Actor::Key(KEY);
/// A ticket's price in cents: 45.00 plus a fee of 2.53, both including 7% tax.
pub(crate) const TICKET_PRICE: i64 = 4_753;
pub(crate) const ALL_TIME: Range<u64> = 0..u64::MAX;

pub(crate) fn euros(amount: i64) -> Money {
    Money { amount, currency: "EUR".parse().unwrap() }
}

/// Builds a payment from tenders, each given as method, amount (`None` for the remainder) and reference.
pub(crate) fn paying(tenders: &[(Method, Option<i64>, &str)]) -> DeskPaymentInput {
    let offered =
        tenders.iter().map(|&(method, amount, reference)| TenderInput { method, amount, reference: reference.into() });
    DeskPaymentInput { tenders: offered.collect(), cash_step: 1 }
}

pub(crate) fn all_by(method: Method) -> DeskPaymentInput {
    paying(&[(method, None, "")])
}

/// A box office with two showtimes in a hall of 30 rows of 20 seats.
#[derive(Clone)]
pub(crate) struct BoxOffice {
    pub(crate) fixture: Fixture,
    pub(crate) clerk: Actor,
    pub(crate) last_id: u128,
    /// Whether all invariants are checked after each command.
    pub(crate) is_strict: bool,
}

impl BoxOffice {
    pub(crate) fn new() -> Self {
        Self::with_rules(RULES_VERSION)
    }

    pub(crate) fn with_rules(rules: u32) -> Self {
        let labels: Vec<String> = (1..=30).map(|row| format!("R{row}")).collect();
        let rows = labels.iter().map(|label| RowSpec {
            section: "s",
            label,
            seats: 20,
            category: "c",
            gap: None,
            special: &[],
        });
        let plan = plan(PLAN, SHOP, VenueId(1), &rows.collect::<Vec<_>>(), &[]);
        let mut office = Self { fixture: Fixture::with_rules(rules), clerk: CLERK, last_id: 100, is_strict: true };
        for showtime in [1, 2] {
            let showtime = office.fixture.open(showtime, &plan);
            office.add_vat(showtime);
        }
        office
    }

    /// Also adds the fee of the first tier.
    pub(crate) fn add_vat(&mut self, showtime: ShowtimeId) {
        self.reprice(showtime, |prices| {
            prices.tiers[0].fees = 253;
            prices.taxes.push(Tax {
                name: "VAT".into(),
                rate: 700,
                included: true,
                on_tickets: true,
                on_fees: true,
                kind: Added(None),
            });
        });
    }

    pub(crate) fn next_id(&mut self) -> u128 {
        self.last_id += 1;
        self.last_id
    }

    /// Applies a command as the clerk. In strict mode, asserts that a rejected command changes no accounting record.
    pub(crate) fn apply(&mut self, command: Command) -> Result<Reply, Rejection> {
        let applied = self.fixture.apply_as(self.clerk, command, None);
        if self.is_strict {
            assert_eq!(invariants::check(&self.fixture.state), Vec::<String>::new());
            let is_accounting_record = |key: &RecordKey| {
                matches!(key, RecordKey::Posting(_) | RecordKey::Till(_) | RecordKey::Gift(_) | RecordKey::Invoice(_))
            };
            assert!(applied.reply.is_ok() || !applied.touched.iter().any(is_accounting_record), "{applied:?}");
        }
        applied.reply
    }

    pub(crate) fn apply_for_order(&mut self, command: Command) -> Result<Arc<Order>, Rejection> {
        self.apply(command).map(|reply| if let Reply::Order(order) = reply { order } else { panic!("{reply:?}") })
    }

    pub(crate) fn apply_for_till(&mut self, command: Command) -> Result<Arc<Till>, Rejection> {
        self.apply(command).map(|reply| if let Reply::Till(till) = reply { till } else { panic!("{reply:?}") })
    }

    pub(crate) fn update_showtime(&mut self, id: ShowtimeId, change: impl FnOnce(&mut ShowtimeDetails)) {
        let showtime = self.fixture.state.showtime(id).unwrap().clone();
        let mut details = showtime.details.clone();
        change(&mut details);
        self.apply(Command::UpdateShowtime(
            UpdateShowtime { organization: SHOP, id, expected: showtime.version, details }.into(),
        ))
        .unwrap();
    }

    pub(crate) fn reprice(&mut self, id: ShowtimeId, change: impl FnOnce(&mut Prices)) {
        self.update_showtime(id, |details| change(Arc::make_mut(&mut details.prices)));
    }

    pub(crate) fn advance(&mut self, ms: u64) {
        self.fixture.now_ms += ms;
        self.fixture.must(Command::Tick);
    }

    /// Holds the first `count` free seats.
    pub(crate) fn hold(&mut self, showtime: ShowtimeId, count: usize) -> HoldId {
        let inventory = self.fixture.state.inventory(showtime).unwrap();
        let seats: Vec<u32> = (0..600).filter(|seat| inventory.is_free(*seat)).take(count).collect();
        let id = self.next_id();
        self.apply(place_hold(id, showtime, PLAN, &seats)).unwrap();
        HoldId(id)
    }

    pub(crate) fn place_order(&mut self, holds: Vec<HoldId>, pay: Pay) -> Result<Arc<Order>, Rejection> {
        let buyer = Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() };
        let (id, organization) = (OrderId(self.next_id()), pay.is_at_desk().then_some(SHOP));
        let order = PlaceOrder { organization, ..plain_order(id, holds, buyer, pay) };
        self.apply_for_order(Command::PlaceOrder(order.into()))
    }

    pub(crate) fn sell(&mut self, count: usize, tendering: DeskPaymentInput) -> Result<Arc<Order>, Rejection> {
        let hold = self.hold(SHOW, count);
        self.place_order(vec![hold], Pay::Desk(tendering.into()))
    }

    /// Refunds tickets by their position in the order, or all tickets if `tickets` is empty.
    pub(crate) fn refund(&mut self, order: &Order, tickets: &[usize], keeps_fees: bool) -> Result<RefundId, Rejection> {
        let (id, tickets) = (RefundId(self.next_id()), tickets.iter().map(|nth| order.tickets[*nth].id).collect());
        let refund = RefundOrder {
            id,
            order: order.id,
            organization: Some(SHOP),
            tickets,
            keeps_fees,
            reason: "ill".into(),
            gift: Added(None),
            lines: Added(None),
            donate_to: Added(None),
        };
        self.apply(Command::RefundOrder(refund.into())).map(|_| id)
    }

    pub(crate) fn pay_out(
        &mut self,
        order: OrderId,
        refund: RefundId,
        tendering: DeskPaymentInput,
    ) -> Result<Arc<Order>, Rejection> {
        let gift = NewGift { id: GiftId(self.next_id()), code: format!("NEW{}", self.last_id).into() };
        self.apply_for_order(Command::PayOut(
            PayOut { organization: SHOP, order, refund, payment: tendering, gift, reason: Added(None) }.into(),
        ))
    }

    pub(crate) fn sell_gift(
        &mut self,
        code: &str,
        amount: i64,
        tendering: DeskPaymentInput,
    ) -> Result<Reply, Rejection> {
        let gift = NewGift { id: GiftId(self.next_id()), code: code.into() };
        self.apply(Command::SellGift(
            SellGift { organization: SHOP, gift, value: euros(amount), note: "".into(), payment: tendering }.into(),
        ))
    }

    pub(crate) fn open_till(&mut self, desk: &str, float: i64, cash_step: i64) -> Result<Arc<Till>, Rejection> {
        let open = OpenTill {
            id: TillId(self.next_id()),
            organization: SHOP,
            desk: desk.into(),
            float: euros(float),
            cash_step,
            found: Added(None),
        };
        self.apply_for_till(Command::OpenTill(open.into()))
    }

    pub(crate) fn close_till(
        &mut self,
        till: TillId,
        cash: i64,
        expected: Option<i64>,
        reason: &str,
    ) -> Result<Arc<Till>, Rejection> {
        let counted = vec![
            DenominationCount { value: 1_000, count: u32::try_from(cash / 1_000).unwrap() },
            DenominationCount { value: 1, count: u32::try_from(cash % 1_000).unwrap() },
        ];
        let close = CloseTill {
            organization: SHOP,
            till,
            counted,
            expected,
            expected_cards: Added(None),
            terminal: None,
            reason: reason.into(),
            card_reason: Added(None),
            next_float: 0,
        };
        self.apply_for_till(Command::CloseTill(close.into()))
    }

    pub(crate) fn report_at(&self, index: u64, time_ms: Range<u64>, by: GroupBy) -> Section {
        let day_of = |at_ms| at_ms - at_ms % 86_400_000;
        let query =
            ReportSpec { organization: SHOP, index, time_ms, group_by: by, showtimes: None, start_of_day: &day_of };
        self.fixture.state.report(&query).remove(&euros(0).currency).unwrap_or_default()
    }

    pub(crate) fn report(&self, by: GroupBy) -> Section {
        self.report_at(self.fixture.index, ALL_TIME, by)
    }
}
