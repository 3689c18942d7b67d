//! Makes a customer's moves. The first address buys and joins. The second only buys what the first has returned.

use std::sync::Arc;

use booking::catalogue::ShowtimeState;
use booking::command::{
    CancelOrder, CancelSubscription, ExchangeTickets, HoldPackage, NewGift, NewLines, NewMembership, OfferChoice, Pay,
    PayRest, PaymentEvent, PlaceHold, PlaceOrder, RefundOrder, ReleaseHold, Replaced, ReportPayment, SeatType,
    SetResale, TransferTicket, UndoTransfer, UpdateShowtime, WithdrawOrder,
};
use booking::finance::books::tenders::Method;
use booking::finance::gift_vouchers::withdrawal::WithdrawalStatus;
use booking::finance::payments::remote::GiftPurchase;
use booking::finance::refunds::choice::{BuyerChoice, ChoiceDefault};
use booking::ids::{GiftId, HoldId, MembershipId, OrderId, PaymentId, RefundId, TicketId};
use booking::limits::DAY_MS;
use booking::selling::door::Holder;
use booking::selling::memberships::benefits::Beneficiary;
use booking::selling::orders::{Buyer, Order, OrderPart, OrderState, Ticket, TicketPlace};
use booking::selling::packages::SeasonTicketState;
use booking::{Added, Payload};
use itertools::Itertools as _;

use crate::fixture::{self, Fixture, SHOP};
use crate::holdings::{HeldOrder, HeldTicket, Holdings, Place, Status};
use crate::houses::{
    Feature, House, Kind, PACKAGE, PAIR_CODE, PLAN, PRESALE_CODE, PRESENT, SCHEME, VOUCHER_VALUE, showtime,
};
use crate::moves::{Change, Move};

#[derive(Clone)]
pub(crate) struct Customer {
    house: &'static House,
    fixture: Fixture,
    /// Each with its address.
    orders: Vec<(OrderId, usize)>,
    /// The second address's hold, with the returned ticket whose seat it has.
    hold: Option<(HoldId, TicketId)>,
    /// The codes of the gift vouchers that the customer has, or has asked for.
    codes: Vec<Box<str>>,
    /// The names of the commands that the last move has sent.
    pub(crate) sent: Vec<&'static str>,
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
        is_evening: terms.is_some_and(|terms| terms.share.is_some()),
    }
}

fn buyer(address: usize) -> Buyer {
    Buyer { name: "Ada".into(), email: format!("{address}@example.org").into(), ..Buyer::default() }
}

/// What the customer has, and what they can try.
impl Customer {
    pub(crate) fn enters(house: &'static House, rules: u32) -> Self {
        let (fixture, codes) = (house.open(rules), vec![PRESENT.into()]);
        Self { house, fixture, orders: Vec::new(), hold: None, codes, sent: Vec::new(), last_id: 100 }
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
            let has_changed = !order.refunds.is_empty() || !order.exchanges().is_empty();
            HeldOrder {
                address: self.orders[nth].1,
                paid: order.kept_takings(),
                has_changed: has_changed && (self.house.has(Feature::PairCode) || self.house.has(Feature::Fees)),
                can_withdraw: self.can_withdraw(&order),
                tickets,
            }
        };
        let state = &self.fixture.state;
        let cash = |nth| {
            let balance = state.balance(&self.order(nth));
            balance.paid.get(&Method::Online).unwrap_or(&0) - balance.refunded - balance.owed_to_buyer
        };
        Holdings {
            orders: (0..self.orders.len()).map(held_order).sorted().collect(),
            is_member: self.is_member(),
            is_subscriber: state.season_tickets_in(PACKAGE).any(|one| one.state == SeasonTicketState::Active),
            is_called_off: self.is_called_off(),
            cash: if self.house.has(Feature::Credit) { (0..self.orders.len()).map(cash).sum() } else { 0 },
            credit: self.credit().map(|(_, balance)| balance).sorted().collect(),
        }
    }

    fn is_member(&self) -> bool {
        self.fixture.state.memberships_of(SHOP, MembershipId(0)).next().is_some()
    }

    fn can_withdraw(&self, order: &Order) -> bool {
        let status = self.fixture.state.withdrawal_status(order, self.fixture.now_ms);
        matches!(status, Some(WithdrawalStatus::Open { .. }))
    }

    /// The codes of the gift vouchers that can pay, with their balances.
    fn credit(&self) -> impl Iterator<Item = (Box<str>, i64)> {
        let state = &self.fixture.state;
        let balance =
            |code: &str| state.gift_by_code(SHOP, code).map_or(0, |gift| state.available_gift_balance(gift.id));
        self.codes.iter().map(move |code| (code.clone(), balance(code))).filter(|(_, balance)| *balance > 0)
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
            for places in (1..=room).flat_map(|size| self.baskets(size)) {
                if self.house.has(Feature::Credit) {
                    moves.extend([Move::BuyWithCredit(places.clone()), Move::BuyWithVoucher(places.clone())]);
                }
                moves.push(Move::Buy(places));
            }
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
            let of_order = [
                is_unpaid.then_some(Change::Pay),
                order.season_seats().first().map(|_| Change::Cancel),
                self.can_withdraw(order).then_some(Change::Withdraw),
                Some(Change::GiveUp),
            ];
            return of_order.into_iter().flatten().chain(self.hold.map(|_| Change::Release)).collect();
        };
        let has_credit = self.house.has(Feature::Credit);
        let mut changes = vec![Change::Refund];
        changes.extend(has_credit.then_some(Change::RefundAsCredit));
        if tickets.iter().all(|ticket| ticket.resale.is_some()) {
            changes.push(Change::TakeBack);
        } else if tickets.iter().all(|ticket| ticket.is_with_subscriber()) {
            changes.push(Change::Return);
            let places = tickets.iter().map(|ticket| self.held(order, ticket).place);
            let next_date = places.map(|place| Place { date: (place.date + 1) % self.house.dates, ..place }).collect();
            let targets: Vec<_> = if tickets.len() <= self.house.exchanged_max {
                self.baskets(tickets.len()).collect()
            } else {
                vec![next_date]
            };
            for to in targets {
                changes.extend(has_credit.then(|| Change::ExchangeWithCredit(to.clone())));
                changes.extend([Change::Exchange(to.clone()), Change::ExchangeUnpaid(to)]);
            }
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
        next.sent.clear();
        match made {
            Move::Buy(places) | Move::BuyWithCredit(places) | Move::BuyWithVoucher(places) => {
                let who = next.beneficiary();
                let holds = next.hold_places(places, |hold| {
                    *hold.beneficiary = who.map(Box::new);
                    hold.voucher = hold.voucher.take().or(self.house.has(Feature::PairCode).then(|| PAIR_CODE.into()));
                })?;
                let id = MembershipId(next.next_id());
                let memberships = Vec::from_iter(who.and_then(|who| who.joining).map(|scheme| NewMembership {
                    id,
                    scheme,
                    is_gift: false,
                    message: Added(None),
                    starts_on_request: Added(None),
                }));
                let gift = matches!(made, Move::BuyWithVoucher(_))
                    .then(|| (GiftPurchase { gift: next.new_gift(), message: "".into() }, VOUCHER_VALUE));
                let pay = next.pay(matches!(made, Move::BuyWithCredit(_)))?;
                next.buy(0, holds, NewLines { memberships, gift, ..NewLines::default() }, pay)?;
            }
            Move::Subscribe => {
                let wanted = next.wanted(0, &[Kind::Back])?;
                let (holds, pay) = (vec![wanted.id], next.pay(false)?);
                next.apply(HoldPackage { package: PACKAGE, wanted })?;
                next.buy(0, holds, NewLines::default(), pay)?;
            }
            Move::CallOff => next.call_off()?,
            Move::Change { order, tickets, how } => {
                let order = next.order(*order);
                next.change(&order, tickets.iter().map(|nth| order.tickets[*nth].id).collect(), how)?;
            }
        }
        Some(next)
    }

    fn apply<C: Payload>(&mut self, command: C) -> Option<()> {
        self.sent.extend(std::any::type_name::<C>().rsplit("::").next());
        self.fixture.apply(command.into_command(), None).reply.ok().map(drop)
    }

    /// The ids of a package's holds differ in their lowest bits.
    fn next_id(&mut self) -> u128 {
        self.last_id += 1;
        self.last_id << 32
    }

    fn beneficiary(&self) -> Option<Beneficiary> {
        let customer = self.fixture.state.customer_by_email(SHOP, &buyer(0).email).map(|customer| customer.id);
        let joining = self.house.perk().filter(|_| !self.is_member()).map(|_| SCHEME);
        (self.house.perk().is_some() || self.house.has(Feature::Season)).then_some(Beneficiary { customer, joining })
    }

    fn new_gift(&mut self) -> NewGift {
        let gift = NewGift { id: GiftId(self.next_id()), code: format!("GIFT{}", self.last_id).into() };
        self.codes.push(gift.code.clone());
        gift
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

    /// By card, as far as credit does not pay.
    fn pay(&mut self, uses_credit: bool) -> Option<Pay> {
        let id = PaymentId(self.next_id());
        if !uses_credit {
            return Some(Pay::Online { id, return_url: None, token: None });
        }
        let gifts = self.credit().map(|(code, _)| code).collect_vec();
        (!gifts.is_empty())
            .then_some(Pay::Remote { gifts, rest: PayRest::Online { id, return_url: None, token: None } })
    }

    fn capture(&mut self, order: OrderId) -> Option<()> {
        let Some(unpaid) = self.fixture.state.order(order).filter(|one| one.state == OrderState::Pending) else {
            return Some(());
        };
        let event = PaymentEvent::Captured { amount: unpaid.due() };
        self.apply(ReportPayment { organization: SHOP, order, intent: Some("pi".into()), event })
    }

    fn buy(&mut self, address: usize, holds: Vec<HoldId>, lines: NewLines, pay: Pay) -> Option<()> {
        let (id, lines) = (OrderId(self.next_id()), Added((lines != NewLines::default()).then(|| lines.into())));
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

    /// Returns the id of the exchange order, which exists if there is a difference to pay.
    fn exchange(&mut self, order: OrderId, tickets: Vec<TicketId>, places: &[Place], pay: Pay) -> Option<OrderId> {
        let replaced = Replaced { order, tickets: tickets.clone() };
        // It opens the subscribers' presale.
        let who = self.beneficiary().filter(|_| self.house.has(Feature::Season));
        let holds = self.hold_places(places, |hold| {
            *hold.replaces = Some(replaced.clone().into());
            *hold.beneficiary = who.map(|who| Beneficiary { joining: None, ..who }.into());
        })?;
        let id = self.next_id();
        self.apply(ExchangeTickets { pay, ..fixture::exchange(id, order, tickets, holds) })?;
        Some(OrderId(id))
    }

    fn hold_returned(&mut self, order: &Order, ticket: TicketId) -> Option<HoldId> {
        let (ticket, id) = (order.ticket(ticket)?, self.next_id());
        let wanted = fixture::empty_hold(id, order.part_of(ticket)?.showtime, PLAN);
        self.apply(PlaceHold { seats: vec![seat_of(ticket)], ..wanted }).map(|()| HoldId(id))
    }

    fn change(&mut self, order: &Order, tickets: Vec<TicketId>, how: &Change) -> Option<()> {
        let (id, ticket) = (self.next_id(), tickets.first().copied());
        let pay = self.pay(matches!(how, Change::ExchangeWithCredit(_)))?;
        let gift = matches!(how, Change::RefundAsCredit).then(|| self.new_gift());
        match how {
            Change::Exchange(places) | Change::ExchangeWithCredit(places) => {
                let unpaid = self.exchange(order.id, tickets, places, pay)?;
                self.capture(unpaid)
            }
            Change::ExchangeUnpaid(places) => {
                let unpaid = self.exchange(order.id, tickets, places, pay)?;
                self.fixture.state.order(unpaid).map(drop)
            }
            Change::Pay => self.capture(self.fixture.state.pending_exchange_order(order.id)?.id),
            Change::Retype(kind) => {
                let ticket_types = vec![(ticket?, kind.ticket_type())];
                self.apply(ExchangeTickets { ticket_types, pay, ..fixture::exchange(id, order.id, vec![], vec![]) })?;
                self.capture(OrderId(id))
            }
            Change::Refund | Change::RefundAsCredit => self.apply(RefundOrder {
                id: RefundId(id),
                order: order.id,
                organization: None,
                tickets,
                keeps_fees: false,
                reason: "".into(),
                gift: Added(gift),
                lines: Added(None),
                donate_to: Added(None),
            }),
            Change::GiveUp => {
                self.apply(CancelOrder { order: order.id, organization: None, refund: RefundId(id), reason: "".into() })
            }
            Change::Withdraw => self.apply(WithdrawOrder { order: order.id, organization: None, refund: RefundId(id) }),
            Change::Return | Change::TakeBack => self.apply(SetResale {
                organization: None,
                ticket: ticket?,
                is_returned: matches!(how, Change::Return),
                more_tickets: Added(Some(tickets[1..].into())),
            }),
            Change::BuyReturned => {
                let own = self.hold.take_if(|(_, returned)| Some(*returned) == ticket).map(|(hold, _)| hold);
                let hold = own.or_else(|| self.hold_returned(order, ticket?))?;
                self.buy(1, vec![hold], NewLines::default(), pay)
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
