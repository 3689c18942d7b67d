//! Moving in from another ticket system: all or nothing, once, and the old codes are good at the door until a ticket is transferred.

use booking::admission::{Holder, Verdict, Way};
use booking::command::{
    ImportOrders, OldOrder, OldShowtime, OldTicket, RefundOrder, ScanTicket, SendImported, TransferTicket,
    UpdateShowtime,
};
use booking::ids::{OrderId, PlanId, RefundId, ShowtimeId, VenueId};
use booking::inventory::PlaceState;
use booking::letters::Letter;
use booking::limits::IMPORTED_TICKETS_MAX;
use booking::moving::Finding::{CodeTwice, New, NoPrice, Taken, Wrong};
use booking::orders::{Buyer, OrderState, Payment, TicketPlace};
use booking::prices::{Fee, FeeAmount, Per, Tax};
use booking::refunds::RefundState;
use booking::{Added, Command, Loader, Rejection, Reply, State, invariants};

use super::house::{AreaOf, CURTAIN_MS, House, RowOf, SHOP, arena, place_hold, plan, showtime_details};

const SHOW: ShowtimeId = ShowtimeId(1);

fn open() -> House {
    let mut house = House::new();
    let row = |label, section| RowOf { section, label, seats: 10, category: "seat", gap: None, special: &[] };
    let floor = AreaOf { id: "floor", category: "standing", capacity: 3 };
    house.open(1, &plan(PlanId(1), (SHOP, VenueId(1)), &[row("A", "stalls"), row("B", "stalls")], &[floor]));
    house
}

fn seat(code: u128, seat: u32) -> OldTicket {
    OldTicket { code, showtime: 0, place: TicketPlace::Seat(seat), ticket_type: 0, price: 4_000 }
}

fn standing(code: u128, price: i64) -> OldTicket {
    OldTicket { place: TicketPlace::Area(0), price, ..seat(code, 0) }
}

fn sold(number: &str, tickets: &[OldTicket]) -> OldOrder {
    let buyer = Buyer { name: "Ada".into(), email: "ada@x.org".into(), phone: None, language: None };
    OldOrder { number: number.into(), buyer, tickets: tickets.to_vec() }
}

fn import(state: &State, first: u128, orders: Vec<OldOrder>) -> ImportOrders {
    let of = state.showtime(SHOW).unwrap();
    let at = OldShowtime { showtime: SHOW, plan: of.details.plan, prices: of.prices };
    ImportOrders { organization: SHOP, first: OrderId(first), source: "old.csv".into(), showtimes: vec![at], orders }
}

fn take(house: &mut House, first: u128, orders: Vec<OldOrder>) -> (u32, u32) {
    let command = Command::ImportOrders(Box::new(import(&house.state, first, orders)));
    let Ok(Reply::Imported { orders, tickets }) = house.must(command).reply else { panic!("nothing was taken in") };
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
    (orders, tickets)
}

fn scan(house: &mut House, code: u128) -> Verdict {
    let ticket = house.state.ticket_of_old_code(SHOP, code).unwrap();
    let (way, gate, at_ms) = (Way::In, "".into(), None);
    let scan = ScanTicket { organization: SHOP, showtime: SHOW, ticket, generation: 0, way, gate, at_ms };
    let Ok(Reply::Scanned(found)) = house.must(Command::ScanTicket(scan)).reply else { panic!("nothing was found") };
    found.verdict
}

#[test]
fn what_was_sold_elsewhere_is_sold_here_at_what_was_paid_and_nobody_is_written_to() {
    let mut house = open();
    // Fees and taxes of this house are no part of what was paid elsewhere.
    let mut details = house.state.showtime(SHOW).unwrap().details.clone();
    let mut prices = (*details.prices).clone();
    prices.fees = vec![Fee { name: "service".into(), amount: FeeAmount::Absolute(100), per: Per::Order }];
    prices.taxes = vec![Tax { name: "VAT".into(), rate: 1_000, included: false, on_tickets: true, on_fees: true }];
    details.prices = prices.into();
    let expected = house.state.showtime(SHOW).unwrap().version;
    house.must(Command::UpdateShowtime(Box::new(UpdateShowtime { id: SHOW, organization: SHOP, expected, details })));
    let group = sold("AB12", &[standing(1, 1_500), seat(2, 3), standing(3, 1_200), seat(4, 4), standing(5, 1_500)]);
    assert_eq!(take(&mut house, 100, vec![group.clone(), sold("AB13", &[seat(6, 5)])]), (2, 6));
    let order = house.state.order(OrderId(100)).unwrap().clone();
    assert_eq!((order.state, order.total.amount, order.received()), (OrderState::Paid, 12_200, 12_200));
    assert_eq!(order.payment, Payment::Imported("AB12".into()));
    // Each old code is that of its own ticket, in whatever order they came.
    for (code, place, price) in
        [(1, TicketPlace::Area(0), 1_500), (2, TicketPlace::Seat(3), 4_000), (3, TicketPlace::Area(0), 1_200)]
    {
        let ticket = order.ticket(house.state.ticket_of_old_code(SHOP, code).unwrap()).unwrap();
        assert_eq!((ticket.place, ticket.line(&order).unwrap().each()), (place, price));
    }
    let inventory = house.state.inventory(SHOW).unwrap();
    assert_eq!((inventory.seat(3).unwrap().state(), inventory.area(0).unwrap().sold), (PlaceState::Sold, 3));
    assert_eq!(house.state.mails(booking::ids::MailId(0)).count(), 0);
    // Once more with one that is new: only that one is taken in.
    let more = sold("AB12", &[standing(1, 1_500), seat(7, 8)]);
    assert_eq!(take(&mut house, 200, vec![group.clone(), more]), (1, 1));
    assert_eq!(take(&mut house, 300, vec![group]), (0, 0));
    // A state that is loaded knows the codes.
    let mut loader = Loader::new();
    house.state.records(&mut |key, record| loader.put(key, record).unwrap());
    let again = loader.finish().unwrap();
    assert_eq!(again.digest(), house.state.digest());
    assert_eq!(again.ticket_of_old_code(SHOP, 7), house.state.ticket_of_old_code(SHOP, 7));
}

#[test]
fn all_is_taken_in_or_nothing_and_each_ticket_says_why_not() {
    let mut house = open();
    house.must(place_hold(1, SHOW, PlanId(1), &[0]));
    let tickets = [
        seat(1, 1),
        seat(1, 2),
        seat(2, 0),
        seat(3, 1),
        seat(4, 99),
        standing(5, 1),
        standing(6, 1),
        standing(7, 1),
        standing(8, 1),
        OldTicket { price: -1, ..seat(9, 7) },
        OldTicket { ticket_type: 9, ..seat(10, 8) },
    ];
    let asked = import(&house.state, 100, vec![sold("1", &tickets)]);
    let found = [New, CodeTwice, Taken, Taken, NoPrice, New, New, New, Taken, Wrong, Wrong];
    assert_eq!(house.state.look_through(&asked).unwrap(), found);
    let refused = house.apply(Command::ImportOrders(Box::new(asked.clone())), None).reply;
    assert!(matches!(refused, Err(Rejection::Conflicting(_))), "{refused:?}");
    assert_eq!((house.state.orders_len(), house.state.inventory(SHOW).unwrap().total().of(PlaceState::Sold)), (0, 0));
    // Whoever asks may know the showtime as it was before.
    let mut late = asked.clone();
    late.showtimes[0].prices += 1;
    assert_eq!(house.state.look_through(&late), Err(Rejection::PlanChanged));
    let other = ImportOrders { organization: booking::ids::OrganizationId(9), ..asked };
    assert!(matches!(house.state.look_through(&other), Err(Rejection::NotFound(_))));
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
}

#[test]
fn an_old_code_lets_one_person_in_until_its_ticket_is_transferred_or_refunded() {
    let mut house = open();
    take(&mut house, 100, vec![sold("1", &[seat(1, 1), seat(2, 2), seat(3, 3)])]);
    assert_eq!(scan(&mut house, 1), Verdict::Admitted);
    assert!(matches!(scan(&mut house, 1), Verdict::AlreadyInside { .. }));
    let ticket = house.state.ticket_of_old_code(SHOP, 2).unwrap();
    let holder = Holder { name: "Ben".into(), email: "ben@x.org".into() };
    house.must(Command::TransferTicket(Box::new(TransferTicket { organization: Some(SHOP), ticket, holder })));
    assert_eq!(scan(&mut house, 2), Verdict::Replaced);
    // The money goes back where it came from: not through this house's payment provider.
    let tickets = vec![house.state.ticket_of_old_code(SHOP, 3).unwrap()];
    let (id, order, organization, reason) = (RefundId(1), OrderId(100), Some(SHOP), "".into());
    house.must(Command::RefundOrder(Box::new(RefundOrder {
        id,
        order,
        organization,
        tickets,
        keeps_fees: false,
        reason,
        gift: Added(None),
    })));
    assert_eq!(scan(&mut house, 3), Verdict::Void);
    let refund = house.state.order(order).unwrap().refunds[0].clone();
    assert_eq!((refund.amount, refund.state, refund.task), (4_000, RefundState::Due, None));
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
}

#[test]
fn new_tickets_are_sent_when_staff_say_so_and_nobody_is_reminded_before() {
    let mut house = open();
    let nobody = OldOrder { buyer: Buyer::default(), ..sold("2", &[seat(2, 2)]) };
    take(&mut house, 100, vec![sold("1", &[seat(1, 1)]), nobody]);
    house.now_ms = CURTAIN_MS - 23 * 3_600_000;
    for _ in 0..3 {
        house.must(Command::Tick);
    }
    assert_eq!((house.state.mails_of(OrderId(100)).count(), house.state.untold_buyers(SHOP)), (0, 1));
    let send = Command::SendImported(SendImported { organization: SHOP, goes_on: false });
    for sent in [1, 0] {
        assert_eq!(house.must(send.clone()).reply, Ok(Reply::ImportedSent { sent, left: 0 }));
    }
    let letters: Vec<Letter> = house.state.mails_of(OrderId(100)).map(|mail| mail.letter.clone()).collect();
    assert_eq!(letters, [Letter::Tickets(OrderId(100))]);
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
}

/// Prints how long others wait for it: `--nocapture`.
#[test]
fn the_season_of_a_house_is_taken_in_by_one_command() {
    let mut house = House::new();
    let plan = arena(PlanId(1));
    house.open(1, &plan);
    let _ = showtime_details(&plan);
    let orders: Vec<OldOrder> = (0..IMPORTED_TICKETS_MAX as u32 / 2)
        .map(|n| {
            let buyer =
                Buyer { name: format!("Buyer {n}").into(), email: format!("{n}@x.org").into(), ..Buyer::default() };
            let tickets = vec![seat(u128::from(2 * n), 2 * n), seat(u128::from(2 * n + 1), 2 * n + 1)];
            OldOrder { number: n.to_string().into(), buyer, tickets }
        })
        .collect();
    let asked = import(&house.state, 100, orders);
    let bytes = bincode::serialized_size(&asked).unwrap();
    let command = Command::ImportOrders(Box::new(asked));
    let reply = house.must(command).reply;
    assert_eq!(reply, Ok(Reply::Imported { orders: 10_000, tickets: 20_000 }));
    assert!(bytes < 4 << 20, "{bytes} bytes");
}
