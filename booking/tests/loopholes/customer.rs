//! A customer's moves, and what they hold. The first address buys and joins. The second only buys what the first has
//! returned.

use std::sync::Arc;

use booking::catalogue::ShowtimeState;
use booking::catalogue::prices::terms::Benefit;
use booking::command::{
    CancelSubscription, ExchangeTickets, HoldPackage, NewLines, NewMembership, OfferChoice, Pay, PaymentEvent,
    PlaceHold, PlaceOrder, RefundOrder, ReleaseHold, Replaced, ReportPayment, SeatType, SetResale, TransferTicket,
    UndoTransfer, UpdateShowtime,
};
use booking::finance::refunds::choice::{BuyerChoice, ChoiceDefault};
use booking::ids::{HoldId, MembershipId, OrderId, PaymentId, RefundId, TicketId};
use booking::limits::DAY_MS;
use booking::selling::door::Holder;
use booking::selling::memberships::benefits::Beneficiary;
use booking::selling::orders::{Buyer, Order, OrderPart, OrderState, Ticket, TicketPlace};
use booking::{Added, Payload};
use itertools::Itertools as _;

use crate::fixture::{self, Fixture, SHOP};
use crate::houses::{Feature, House, Kind, PACKAGE, PLAN, PRESALE_CODE, SCHEME, showtime};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Place {
    pub(crate) date: usize,
    pub(crate) kind: Kind,
}

/// Orders and tickets are named by their positions.
#[derive(Debug, Clone)]
pub(crate) enum Move {
    /// As a member, if the house has a scheme. The first order joins it.
    Buy(Vec<Place>),
    Subscribe,
    /// The house cancels the first date, and offers a choice.
    CallOff,
    Change {
        order: usize,
        tickets: Vec<usize>,
        how: Change,
    },
}

#[derive(Debug, Clone)]
pub(crate) enum Change {
    Exchange(Vec<Place>),
    /// Leaves the payment of the difference unfinished.
    ExchangeUnpaid(Vec<Place>),
    Pay,
    Retype(Kind),
    Refund,
    Return,
    TakeBack,
    /// The second address buys the seat.
    BuyReturned,
    /// The second address holds the seat, so that it cannot be taken back at once.
    HoldReturned,
    /// The second address gives up its hold.
    Release,
    PassOn,
    UndoPassingOn,
    /// Cancels the subscription at once.
    Cancel,
}

impl Move {
    pub(crate) fn name(&self) -> &'static str {
        match self {
            Self::Buy(_) => "buy",
            Self::Subscribe => "subscribe",
            Self::CallOff => "call off",
            Self::Change { how, .. } => match how {
                Change::Exchange(_) => "exchange",
                Change::ExchangeUnpaid(_) => "exchange unpaid",
                Change::Pay => "pay",
                Change::Retype(_) => "change type",
                Change::Refund => "refund",
                Change::Return => "return",
                Change::TakeBack => "take back",
                Change::BuyReturned => "buy returned",
                Change::HoldReturned => "hold returned",
                Change::Release => "release",
                Change::PassOn => "pass on",
                Change::UndoPassingOn => "undo passing on",
                Change::Cancel => "cancel",
            },
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Status {
    Own,
    PassedOn,
    Returned {
        is_wanted_back: bool,
        is_held: bool,
    },
    /// An unpaid exchange is going to give it.
    Awaited,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct HeldTicket {
    pub(crate) place: Place,
    pub(crate) status: Status,
    is_being_exchanged: bool,
    pub(crate) total: i64,
    /// With whether it is used.
    benefit: Option<(Benefit, bool)>,
    has_code: bool,
}

impl HeldTicket {
    pub(crate) const fn admits(&self) -> bool {
        matches!(self.status, Status::Own | Status::PassedOn)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct HeldOrder {
    pub(crate) address: usize,
    pub(crate) paid: i64,
    pub(crate) tickets: Vec<HeldTicket>,
}

/// All that matters about a state. The search goes on from only one of the states that have the same.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Holdings {
    pub(crate) orders: Vec<HeldOrder>,
    pub(crate) is_member: bool,
    pub(crate) is_called_off: bool,
}

#[derive(Clone)]
pub(crate) struct Customer {
    house: &'static House,
    fixture: Fixture,
    /// Each with its address.
    orders: Vec<(OrderId, usize)>,
    /// The second address's hold, with the returned ticket whose seat it has.
    hold: Option<(HoldId, TicketId)>,
    last_id: u128,
}

fn seat_of(ticket: &Ticket) -> u32 {
    let TicketPlace::Seat(seat) = ticket.place else { panic!("{ticket:?}") };
    seat
}

fn held_ticket(part: &OrderPart, seat: u32, line: u16, status: Status) -> HeldTicket {
    let (priced, terms) = (part.places.line(line).unwrap(), part.places.stored_terms(line));
    HeldTicket {
        place: Place { date: part.showtime.0 as usize - 1, kind: Kind::of(seat, priced.ticket_type) },
        status,
        is_being_exchanged: false,
        total: priced.unit_total(),
        benefit: terms.and_then(|terms| terms.member).and_then(|member| Some((member.benefit?, member.is_used))),
        has_code: terms.is_some_and(|terms| terms.code.is_some()),
    }
}

fn buyer(address: usize) -> Buyer {
    Buyer { name: "Ada".into(), email: format!("{address}@example.org").into(), ..Buyer::default() }
}

/// What the customer has, and what they can try.
impl Customer {
    pub(crate) fn enters(house: &'static House, rules: u32) -> Self {
        Self { house, fixture: house.open(rules), orders: Vec::new(), hold: None, last_id: 100 }
    }

    fn order(&self, nth: usize) -> Arc<Order> {
        self.fixture.state.order(self.orders[nth].0).unwrap().clone()
    }

    fn is_called_off(&self) -> bool {
        self.fixture.state.showtime(showtime(0)).unwrap().is_called_off()
    }

    fn held(&self, order: &Order, ticket: &Ticket) -> HeldTicket {
        let is_held = self.hold.is_some_and(|(_, returned)| returned == ticket.id);
        let status = match ticket.resale.as_deref() {
            Some(resale) => Status::Returned { is_wanted_back: resale.is_wanted_back, is_held },
            None if ticket.holder.is_some() => Status::PassedOn,
            None => Status::Own,
        };
        let unpaid = self.fixture.state.pending_exchange_order(order.id).and_then(|one| one.exchange_order.as_ref());
        let is_being_exchanged = unpaid.is_some_and(|unpaid| unpaid.exchange.tickets.contains(&ticket.id));
        let held = held_ticket(order.part_of(ticket).unwrap(), seat_of(ticket), ticket.line, status);
        HeldTicket { is_being_exchanged, ..held }
    }

    pub(crate) fn holdings(&self) -> Holdings {
        let held_order = |nth| {
            let order = self.order(nth);
            let own = order.tickets.iter().filter(|one| one.is_paid_for()).map(|one| self.held(&order, one));
            let unpaid = self.fixture.state.pending_exchange_order(order.id).into_iter().flat_map(|one| &one.parts);
            let awaited = unpaid.flat_map(|part| {
                part.places.seats.iter().map(|one| held_ticket(part, one.seat, one.line, Status::Awaited))
            });
            let tickets = own.chain(awaited).sorted().collect();
            HeldOrder { address: self.orders[nth].1, paid: order.received() - order.refunded_amount(), tickets }
        };
        Holdings {
            orders: (0..self.orders.len()).map(held_order).sorted().collect(),
            is_member: self.house.perk().is_some() && !self.orders.is_empty(),
            is_called_off: self.is_called_off(),
        }
    }

    fn baskets(&self, size: usize) -> impl Iterator<Item = Vec<Place>> {
        let dates = usize::from(self.is_called_off())..self.house.dates;
        let places = dates.cartesian_product(self.house.kinds).map(|(date, kind)| Place { date, kind: *kind });
        places.combinations_with_replacement(size)
    }

    /// The rules refuse many of them.
    pub(crate) fn moves(&self) -> Vec<Move> {
        let mut moves = Vec::new();
        let orders = || (0..self.orders.len()).map(|nth| self.order(nth));
        let singles = |order: Arc<Order>| {
            order.tickets.iter().filter(|one| one.is_paid_for() && order.share_of(one).is_none()).count()
        };
        if self.orders.len() < self.house.orders_max {
            let room = self.house.tickets_max.saturating_sub(orders().map(singles).sum());
            moves.extend((1..=room).flat_map(|size| self.baskets(size)).map(Move::Buy));
        }
        moves.extend((self.house.has(Feature::Season) && self.orders.is_empty()).then_some(Move::Subscribe));
        moves.extend((self.house.has(Feature::Choice) && !self.is_called_off()).then_some(Move::CallOff));
        for (nth, order) in orders().enumerate() {
            let kept = order.tickets.iter().positions(Ticket::is_paid_for).collect_vec();
            // Of selections that look alike, one is enough.
            let looks = |tickets: &Vec<usize>| {
                let looks = tickets.iter().map(|one| self.held(&order, &order.tickets[*one])).sorted();
                format!("{:?}", looks.collect_vec())
            };
            for tickets in kept.into_iter().powerset().unique_by(looks) {
                let chosen = tickets.iter().map(|one| &order.tickets[*one]).collect_vec();
                let changes = self.changes(&order, &chosen).into_iter();
                moves.extend(changes.map(|how| Move::Change { order: nth, tickets: tickets.clone(), how }));
            }
        }
        moves
    }

    fn changes(&self, order: &Order, tickets: &[&Ticket]) -> Vec<Change> {
        let Some(first) = tickets.first() else {
            let is_unpaid = self.fixture.state.pending_exchange_order(order.id).is_some();
            let of_order = [is_unpaid.then_some(Change::Pay), order.season_seats().first().map(|_| Change::Cancel)];
            return of_order.into_iter().flatten().chain(self.hold.map(|_| Change::Release)).collect();
        };
        let mut changes = vec![Change::Refund];
        if tickets.iter().all(|ticket| ticket.resale.is_some()) {
            changes.push(Change::TakeBack);
        } else if tickets.iter().all(|ticket| ticket.is_with_subscriber()) {
            changes.push(Change::Return);
            let places = tickets.iter().map(|ticket| self.held(order, ticket).place);
            let next_date = places.map(|place| Place { date: (place.date + 1) % self.house.dates, ..place }).collect();
            let targets = if tickets.len() <= self.house.exchanged_max {
                self.baskets(tickets.len()).collect()
            } else {
                vec![next_date]
            };
            changes
                .extend(targets.into_iter().flat_map(|to| [Change::Exchange(to.clone()), Change::ExchangeUnpaid(to)]));
        }
        if tickets.len() == 1 && first.resale.is_some() {
            changes.extend([Change::BuyReturned, Change::HoldReturned]);
        } else if tickets.len() == 1 {
            changes.push(if first.holder.is_some() { Change::UndoPassingOn } else { Change::PassOn });
            changes.extend(self.house.kinds.iter().unique_by(|kind| kind.ticket_type()).copied().map(Change::Retype));
        }
        changes
    }
}

/// Making the moves. Each step returns `None` if it is refused.
impl Customer {
    pub(crate) fn after(&self, made: &Move) -> Option<Self> {
        let mut next = self.clone();
        match made {
            Move::Buy(places) => {
                let who = next.beneficiary();
                let holds = next.hold_places(places, |hold| *hold.beneficiary = who.map(Box::new))?;
                next.buy(0, holds, who.is_some_and(|who| who.joining.is_some()))?;
            }
            Move::Subscribe => {
                let wanted = next.wanted(0, &[Kind::Back])?;
                let holds = vec![wanted.id];
                next.apply(HoldPackage { package: PACKAGE, wanted })?;
                next.buy(0, holds, false)?;
            }
            Move::CallOff => next.call_off()?,
            Move::Change { order, tickets, how } => {
                let order = next.order(*order);
                next.change(&order, tickets.iter().map(|nth| order.tickets[*nth].id).collect(), how)?;
            }
        }
        Some(next)
    }

    fn apply(&mut self, command: impl Payload) -> Option<()> {
        self.fixture.apply(command.into_command(), None).reply.ok().map(drop)
    }

    /// The ids of a package's holds differ in their lowest bits.
    fn next_id(&mut self) -> u128 {
        self.last_id += 1;
        self.last_id << 32
    }

    fn beneficiary(&self) -> Option<Beneficiary> {
        let customer = self.fixture.state.customer_by_email(SHOP, &buyer(0).email).map(|customer| customer.id);
        self.house.perk().map(|_| Beneficiary { customer, joining: self.orders.is_empty().then_some(SCHEME) })
    }

    /// Asks for free seats that nobody has returned.
    fn wanted(&mut self, date: usize, kinds: &[Kind]) -> Option<PlaceHold> {
        let mut hold = fixture::empty_hold(self.next_id(), showtime(date), PLAN);
        let inventory = self.fixture.state.inventory(hold.showtime)?;
        let orders = (0..self.orders.len()).map(|nth| self.order(nth)).collect_vec();
        let tickets = orders.iter().flat_map(|order| order.tickets.iter().map(move |one| (order.part_of(one), one)));
        let here = tickets.filter(|(part, _)| part.is_some_and(|part| part.showtime == showtime(date)));
        let returned = here.filter(|(_, one)| one.resale.is_some()).map(|(_, one)| seat_of(one)).collect_vec();
        for kind in kinds {
            let is_free =
                |seat: &u32| inventory.is_free(*seat) && !returned.contains(seat) && !hold.seats.contains(seat);
            let seat = (kind.first_seat()..inventory.plan().seats.len() as u32).find(is_free)?;
            hold.seats.push(seat);
            hold.types.push(SeatType { seat, ticket_type: kind.ticket_type() });
        }
        hold.voucher = (date == 0 && self.house.has(Feature::Presale)).then(|| PRESALE_CODE.into());
        Some(hold)
    }

    fn hold_places(&mut self, places: &[Place], edit: impl Fn(&mut PlaceHold)) -> Option<Vec<HoldId>> {
        let mut holds = Vec::new();
        for date in places.iter().map(|place| place.date).unique() {
            let kinds = places.iter().filter(|place| place.date == date).map(|place| place.kind);
            let mut hold = self.wanted(date, &kinds.collect_vec())?;
            edit(&mut hold);
            holds.push(hold.id);
            self.apply(hold)?;
        }
        Some(holds)
    }

    fn by_card(&mut self) -> Pay {
        Pay::Online { id: PaymentId(self.next_id()), return_url: None, token: None }
    }

    fn capture(&mut self, order: OrderId) -> Option<()> {
        let Some(unpaid) = self.fixture.state.order(order).filter(|one| one.state == OrderState::Pending) else {
            return Some(());
        };
        let event = PaymentEvent::Captured { amount: unpaid.due() };
        self.apply(ReportPayment { organization: SHOP, order, intent: Some("pi".into()), event })
    }

    fn buy(&mut self, address: usize, holds: Vec<HoldId>, joins: bool) -> Option<()> {
        let (id, pay) = (OrderId(self.next_id()), self.by_card());
        let memberships = vec![NewMembership { id: MembershipId(id.0), scheme: SCHEME, is_gift: false }];
        let lines = Added(joins.then(|| NewLines { memberships, ..NewLines::default() }.into()));
        self.apply(PlaceOrder { lines, ..fixture::plain_order(id, holds, buyer(address), pay) })?;
        self.orders.push((id, address));
        self.capture(id)
    }

    fn call_off(&mut self) -> Option<()> {
        let found = self.fixture.state.showtime(showtime(0))?;
        let (id, expected, mut details) = (found.id, found.version, found.details.clone());
        details.state = ShowtimeState::Cancelled;
        self.apply(UpdateShowtime { organization: SHOP, id, expected, details }).unwrap();
        let choice = BuyerChoice { until_ms: self.fixture.now_ms + DAY_MS, default: ChoiceDefault::Refund, secret: 7 };
        self.apply(OfferChoice { organization: SHOP, showtime: id, choice })
    }

    /// Returns the exchange order, if there is a difference to pay.
    fn exchange(&mut self, order: OrderId, tickets: Vec<TicketId>, places: &[Place]) -> Option<Option<OrderId>> {
        let replaced = Replaced { order, tickets: tickets.clone().into() };
        let holds = self.hold_places(places, |hold| *hold.replaces = Some(replaced.clone().into()))?;
        let (id, pay) = (self.next_id(), self.by_card());
        self.apply(ExchangeTickets { pay, ..fixture::exchange(id, order, tickets, holds) })?;
        Some(self.fixture.state.order(OrderId(id)).map(|unpaid| unpaid.id))
    }

    fn hold_returned(&mut self, order: &Order, ticket: TicketId) -> Option<HoldId> {
        let (ticket, id) = (order.ticket(ticket)?, self.next_id());
        let wanted = fixture::empty_hold(id, order.part_of(ticket)?.showtime, PLAN);
        self.apply(PlaceHold { seats: vec![seat_of(ticket)], ..wanted }).map(|()| HoldId(id))
    }

    fn change(&mut self, order: &Order, tickets: Vec<TicketId>, how: &Change) -> Option<()> {
        let (id, ticket) = (self.next_id(), tickets.first().copied());
        match how {
            Change::Exchange(places) => {
                let unpaid = self.exchange(order.id, tickets, places)?;
                unpaid.map_or(Some(()), |unpaid| self.capture(unpaid))
            }
            Change::ExchangeUnpaid(places) => self.exchange(order.id, tickets, places)?.map(drop),
            Change::Pay => self.capture(self.fixture.state.pending_exchange_order(order.id)?.id),
            Change::Retype(kind) => {
                let (ticket_types, pay) = (vec![(ticket?, kind.ticket_type())], self.by_card());
                self.apply(ExchangeTickets { ticket_types, pay, ..fixture::exchange(id, order.id, vec![], vec![]) })?;
                self.capture(OrderId(id))
            }
            Change::Refund => self.apply(RefundOrder {
                id: RefundId(id),
                order: order.id,
                organization: None,
                tickets,
                keeps_fees: false,
                reason: "".into(),
                gift: Added(None),
                lines: Added(None),
                donate_to: Added(None),
            }),
            Change::Return | Change::TakeBack => self.apply(SetResale {
                organization: None,
                ticket: ticket?,
                is_returned: matches!(how, Change::Return),
                more_tickets: Added(Some(tickets[1..].into())),
            }),
            Change::BuyReturned => {
                let own = self.hold.take_if(|(_, returned)| Some(*returned) == ticket).map(|(hold, _)| hold);
                let hold = own.or_else(|| self.hold_returned(order, ticket?))?;
                self.buy(1, vec![hold], false)
            }
            Change::HoldReturned if self.hold.is_some() => None,
            Change::HoldReturned => {
                self.hold = Some((self.hold_returned(order, ticket?)?, ticket?));
                Some(())
            }
            Change::Release => {
                let (id, _) = self.hold.take()?;
                self.apply(ReleaseHold { id, organization: None })
            }
            Change::PassOn => {
                let holder = Holder { name: "Ada".into(), email: buyer(1).email };
                self.apply(TransferTicket {
                    organization: None,
                    ticket: ticket?,
                    holder,
                    unless_transferred: Added(None),
                })
            }
            Change::UndoPassingOn => self.apply(UndoTransfer { organization: None, ticket: ticket? }),
            Change::Cancel => {
                let season_ticket = order.season_seats().first()?.id;
                self.apply(CancelSubscription { season_ticket, organization: None, refund: Some(RefundId(id)) })
            }
        }
    }
}
