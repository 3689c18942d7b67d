//! A companion's price needs a wheelchair space, also after a refund, a return or an exchange.

use std::sync::Arc;

use booking::catalogue::ShowtimeState;
use booking::catalogue::plans::attribute::{COMPANION, WHEELCHAIR};
use booking::catalogue::prices::TicketType;
use booking::command::rejection::Violation;
use booking::command::{
    BestAvailable, ExchangeTickets, OfferChoice, Pay, PlaceHold, RefundOrder, Replaced, SeatType, SetResale,
    TypeQuantity, UpdateShowtime,
};
use booking::finance::refunds::RefundRule;
use booking::finance::refunds::choice::{BuyerChoice, ChoiceDefault};
use booking::ids::{HoldId, OrderId, PlanId, RefundId, ShowtimeId, TicketId, VenueId};
use booking::limits::DAY_MS;
use booking::selling::exchanges::{ExchangeSearch, ProposedPlaces};
use booking::selling::orders::{Order, TicketPlace};
use booking::{Actor, Added, Payload, Rejection};

use super::exchanges::valid;
use crate::box_office::{BoxOffice, CLERK};
use crate::fixture;
use crate::fixture::{EXCHANGE_RULE, RowSpec, SHOP, empty_hold, plan};

const HALL: PlanId = PlanId(2);
const MONDAY: ShowtimeId = ShowtimeId(3);
const TUESDAY: ShowtimeId = ShowtimeId(4);
/// With the fee of 2.50.
const ADULT_TOTAL: i64 = 4_750;

fn refused<T>() -> Result<T, Rejection> {
    Err(Violation::CompanionWithoutSpace.into())
}

impl BoxOffice {
    /// One row of eight seats. Seats 1 and 7 are wheelchair spaces, and seats 0 and 6 are for their companions.
    fn with_wheelchair_spaces() -> Self {
        let special = [(WHEELCHAIR, vec![2, 8]), (COMPANION, vec![1, 7])];
        let row = RowSpec { section: "s", label: "A", seats: 8, category: "c", gap: None, special: &special };
        let mut office = Self::new();
        for showtime in [MONDAY, TUESDAY] {
            office.fixture.open(showtime.0, &plan(HALL, SHOP, VenueId(1), std::slice::from_ref(&row), &[]));
            office.reprice(showtime, |prices| {
                let named =
                    |id: &str, price| TicketType { id: id.into(), name: id.into(), ..TicketType::unnamed(price) };
                let companion = TicketType { companion: Added(Some(())), ..named("companion", 0) };
                prices.tiers[0].types = vec![companion, named("adult", 4_500)];
            });
        }
        office.change_event(|event| {
            (*event.exchanges, *event.resale) = (Some(EXCHANGE_RULE), Some(()));
            event.refunds = Some(RefundRule { until_before_start_ms: 0, keeps_fees: false });
        });
        office.clerk = Actor::Buyer;
        office
    }

    fn party(&mut self, showtime: ShowtimeId, adults: &[u32], companions: &[u32]) -> PlaceHold {
        let types = companions.iter().map(|seat| SeatType { seat: *seat, ticket_type: "companion".into() }).collect();
        PlaceHold { seats: [adults, companions].concat(), types, ..empty_hold(self.next_id(), showtime, HALL) }
    }

    fn hold_party(&mut self, showtime: ShowtimeId, adults: &[u32], companions: &[u32]) -> Result<HoldId, Rejection> {
        let hold = self.party(showtime, adults, companions);
        self.apply(hold.clone().into_command()).map(|_| hold.id)
    }

    /// Returns the order, and the tickets for the space and for the companion.
    fn sell_pair(&mut self) -> (OrderId, TicketId, TicketId) {
        let (hold, pay) = (self.hold_party(MONDAY, &[1], &[0]).unwrap(), self.pay_online());
        let order = self.place_order(vec![hold], pay).unwrap();
        let order = self.capture(order.id, ADULT_TOTAL).unwrap();
        assert_eq!(order.total.amount, ADULT_TOTAL);
        (order.id, order.tickets[0].id, order.tickets[1].id)
    }

    fn refund_own(&mut self, order: OrderId, tickets: &[TicketId]) -> Result<Arc<Order>, Rejection> {
        let (id, (reason, gift), tickets) = (RefundId(self.next_id()), Default::default(), tickets.to_vec());
        self.apply_for_order(
            RefundOrder {
                id,
                order,
                organization: None,
                tickets,
                keeps_fees: false,
                reason,
                gift,
                lines: Added(None),
                donate_to: Added(None),
            }
            .into_command(),
        )
    }

    fn exchange_party(
        &mut self,
        order: OrderId,
        tickets: &[TicketId],
        hold: PlaceHold,
    ) -> Result<Arc<Order>, Rejection> {
        let replaces = Added(Some(Box::new(Replaced { order, tickets: tickets.to_vec() })));
        let request = fixture::exchange(self.next_id(), order, tickets.into(), vec![hold.id]);
        self.apply(PlaceHold { replaces, ..hold }.into_command())?;
        self.exchange(request)
    }
}

#[test]
fn a_buyer_gets_one_companion_for_each_space_and_staff_can_sell_more() {
    let mut office = BoxOffice::with_wheelchair_spaces();
    for (adults, companions) in [(&[3][..], &[0][..]), (&[], &[1]), (&[1], &[0, 2]), (&[3], &[1])] {
        assert_eq!(office.hold_party(MONDAY, adults, companions), refused(), "{adults:?} {companions:?}");
    }
    office.hold_party(MONDAY, &[1, 7], &[0, 2]).unwrap();
    let plain = office.hold_party(MONDAY, &[3], &[]).unwrap();
    assert_eq!(office.fixture.state.hold(plain).unwrap().places.total(), ADULT_TOTAL, "it is not the default type");
    let state = &office.fixture.state;
    assert_eq!(state.cost_range(state.showtime(MONDAY).unwrap(), 0, 0), Some((ADULT_TOTAL, ADULT_TOTAL)));

    office.clerk = CLERK;
    let hold = office.hold_party(MONDAY, &[4], &[5]).unwrap();
    let order = office.place_order(vec![hold], Pay::Cash).unwrap();
    office.clerk = Actor::Buyer;
    office.refund_own(order.id, &[order.tickets[0].id]).expect("this refund takes no space away");

    let showtime = office.fixture.state.showtime(TUESDAY).unwrap();
    let (expected, mut details) = (showtime.version, showtime.details.clone());
    Arc::make_mut(&mut details.prices).tiers[0].types.pop();
    let only_companions =
        office.apply(UpdateShowtime { organization: SHOP, id: TUESDAY, expected, details }.into_command());
    assert_eq!(only_companions, Err(Violation::OnlyCompanionTypes { tier: "c".into() }.into()));
}

#[test]
fn best_available_gives_the_companion_the_seat_beside_the_space() {
    let mut office = BoxOffice::with_wheelchair_spaces();
    let types =
        [("companion", 1), ("adult", 2)].map(|(id, quantity)| TypeQuantity { ticket_type: id.into(), quantity });
    let (tier, section, pick, types) = (None, None, Vec::new(), types.into());
    let best = Some(BestAvailable { quantity: 3, tier, section, accessible: 1, spread: 0, pick, types });
    let hold = PlaceHold { best, ..office.party(MONDAY, &[], &[]) };
    office.apply(hold.clone().into_command()).unwrap();
    let places = &office.fixture.state.hold(hold.id).unwrap().places;
    let is_companion = |line| places.line(line).unwrap().ticket_type == 0;
    let seats: Vec<u32> = places.seats.iter().filter(|seat| is_companion(seat.line)).map(|seat| seat.seat).collect();
    assert!([[0], [2], [6]].iter().any(|beside| seats == beside), "{places:?}");
}

#[test]
fn a_buyer_cannot_refund_the_space_and_keep_the_companion() {
    let mut office = BoxOffice::with_wheelchair_spaces();
    let (order, space, companion) = office.sell_pair();
    assert_eq!(office.refund_own(order, &[space]), refused());
    office.clone().refund_own(order, &[space, companion]).unwrap();
    office.clone().refund(&office.latest(order), &[0], false).expect("staff decide for themselves");
    let mut cancelled = office.clone();
    cancelled.update_showtime(MONDAY, |details| details.state = ShowtimeState::Cancelled);
    cancelled.refund_own(order, &[space]).expect("nobody can use the ticket that is left");
    office.refund_own(order, &[companion]).unwrap();
    office.refund_own(order, &[space]).unwrap();
}

#[test]
fn the_pair_is_returned_for_resale_and_taken_back_together() {
    let mut office = BoxOffice::with_wheelchair_spaces();
    let (order, space, companion) = office.sell_pair();
    let others = office.hold_party(MONDAY, &[2, 3, 4, 5], &[]).unwrap();
    office.place_order(vec![others], Pay::Cash).unwrap();
    assert_eq!(office.set_resale(space, true), refused());
    let more_tickets = Added(Some(vec![companion]));
    office
        .apply(SetResale { organization: None, ticket: space, is_returned: true, more_tickets }.into_command())
        .unwrap();
    assert_eq!(office.set_resale(companion, false), refused());
    let mut postponed = office.clone();
    postponed.update_showtime(MONDAY, |details| details.state = ShowtimeState::Postponed);
    let choice = BuyerChoice { until_ms: postponed.fixture.now_ms + DAY_MS, default: ChoiceDefault::Keep, secret: 7 };
    postponed.apply(OfferChoice { organization: SHOP, showtime: MONDAY, choice }.into_command()).unwrap();
    assert_eq!(valid(&postponed.latest(order)).len(), 2, "a choice gives both back, one after the other");
    office.set_resale(space, false).unwrap();
    assert_eq!(valid(&office.set_resale(companion, false).unwrap()).len(), 2);
}

#[test]
fn an_exchange_keeps_the_companion_with_a_space() {
    let mut office = BoxOffice::with_wheelchair_spaces();
    let (order, space, companion) = office.sell_pair();
    let attempts: [(&[TicketId], _, &[u32], &[u32]); 4] = [
        (&[space, companion], TUESDAY, &[3], &[4]),
        (&[space], TUESDAY, &[1], &[]),
        (&[space], MONDAY, &[3], &[]),
        (&[companion], TUESDAY, &[], &[0]),
    ];
    for (tickets, showtime, adults, companions) in attempts {
        let mut office = office.clone();
        let hold = office.party(showtime, adults, companions);
        assert_eq!(office.exchange_party(order, tickets, hold), refused(), "{showtime:?} {adults:?} {companions:?}");
    }
    let retype = fixture::exchange(office.next_id(), order, Vec::new(), Vec::new());
    let both_companions = ExchangeTickets { ticket_types: vec![(space, "companion".into())], ..retype };
    assert_eq!(office.exchange(both_companions), refused());

    let (beside, tuesday) = (office.party(MONDAY, &[], &[2]), office.party(TUESDAY, &[7], &[6]));
    office.clone().exchange_party(order, &[companion], beside).expect("the space stays in the order");
    let moved = office.exchange_party(order, &[space, companion], tuesday).unwrap();
    assert_eq!((valid(&moved).len(), moved.total.amount), (2, ADULT_TOTAL));
}

#[test]
fn the_space_cannot_be_refunded_while_an_exchange_for_its_companion_is_being_paid() {
    let mut office = BoxOffice::with_wheelchair_spaces();
    office.reprice(TUESDAY, |prices| prices.tiers[0].types[1].price = 12_000);
    let hold = office.hold_party(MONDAY, &[1, 3, 4], &[]).unwrap();
    let order = office.place_order(vec![hold], Pay::Cash).unwrap();
    let [space, friend, other] = [0, 1, 2].map(|nth| order.tickets[nth].id);
    let (dearer, pay) = (office.hold_party(TUESDAY, &[4], &[]).unwrap(), office.pay_online());
    let request = fixture::exchange(office.next_id(), order.id, vec![other], vec![dearer]);
    office.exchange(ExchangeTickets { ticket_types: vec![(friend, "companion".into())], pay, ..request }).unwrap();
    assert!(office.fixture.state.pending_exchange_order(order.id).is_some());
    assert_eq!(office.refund_own(order.id, &[space]), refused());
    office.refund_own(order.id, &[space, friend]).expect("this ends the exchange");
}

#[test]
fn a_proposal_has_a_space_for_the_wheelchair_or_no_seats_at_all() {
    let mut office = BoxOffice::with_wheelchair_spaces();
    let (order, space, companion) = office.sell_pair();
    let propose = |office: &BoxOffice, tickets: &[TicketId]| {
        let (state, order) = (&office.fixture.state, office.latest(order));
        let (search, tuesday) =
            (ExchangeSearch::new(state, &order, tickets, false, state.now_ms()), state.showtime(TUESDAY));
        let (search, tuesday) = (search.unwrap(), tuesday.unwrap());
        let ProposedPlaces::Found { places, difference, .. } = search.propose(tuesday) else {
            return Err(search.wheelchair_spaces(tuesday));
        };
        let priced =
            places.seats.iter().map(|seat| (TicketPlace::Seat(seat.seat), places.line(seat.line).unwrap().price));
        Ok((priced.collect::<Vec<_>>(), difference))
    };
    assert_eq!(propose(&office, &[companion]), Ok((vec![(TicketPlace::Seat(0), 4_500)], ADULT_TOTAL)));
    office.hold_party(TUESDAY, &[1], &[]).unwrap();
    let pair = vec![(TicketPlace::Seat(6), 0), (TicketPlace::Seat(7), 4_500)];
    assert_eq!(propose(&office, &[companion, space]), Ok((pair, 0)));
    office.hold_party(TUESDAY, &[7], &[]).unwrap();
    assert_eq!(propose(&office, &[companion, space]), Err(Some(0)));
}
