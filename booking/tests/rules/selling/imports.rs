//! Importing orders from another ticket system. An import is atomic and can be repeated, and the other system's ticket
//! code is valid at the door until the ticket is transferred or refunded.

use booking::catalogue::prices::{Fee, FeeAmount, Per, Tax};
use booking::command::{
    ImportOrder, ImportOrders, ImportShowtime, ImportTicket, RefundOrder, ScanTicket, SendImported, TransferTicket,
    UpdateShowtime,
};
use booking::finance::books::months::{Month, MonthPeriod};
use booking::finance::refunds::RefundState;
use booking::ids::{OrderId, PlanId, RefundId, ShowtimeId, VenueId};
use booking::limits::IMPORTED_TICKETS_MAX;
use booking::messages::MessageKind;
use booking::selling::door::{Direction, Holder, Verdict};
use booking::selling::imports::Finding::{DuplicateCode, Invalid, New, NoPrice, PlaceTaken};
use booking::selling::inventory::PlaceState;
use booking::selling::orders::{Buyer, OrderState, Payment, TicketPlace};
use booking::state::invariants;
use booking::{Added, Command, Loader, Rejection, Reply, State};

use crate::fixture::{AreaSpec, Fixture, RowSpec, SHOP, SHOW_START_MS, arena, place_hold, plan, showtime_details};

const SHOW: ShowtimeId = ShowtimeId(1);

fn setup() -> Fixture {
    let mut fixture = Fixture::new();
    let row = |label, section| RowSpec { section, label, seats: 10, category: "seat", gap: None, special: &[] };
    let floor = AreaSpec { id: "floor", category: "standing", capacity: 3 };
    fixture.open(1, &plan(PlanId(1), SHOP, VenueId(1), &[row("A", "stalls"), row("B", "stalls")], &[floor]));
    fixture
}

pub(crate) fn seat(code: u128, seat: u32) -> ImportTicket {
    ImportTicket { code, showtime: 0, place: TicketPlace::Seat(seat), ticket_type: 0, price: 4_000 }
}

fn standing(code: u128, price: i64) -> ImportTicket {
    ImportTicket { place: TicketPlace::Area(0), price, ..seat(code, 0) }
}

pub(crate) fn old_order(number: &str, tickets: &[ImportTicket]) -> ImportOrder {
    let buyer = Buyer { name: "Ada".into(), email: "ada@x.org".into(), ..Buyer::default() };
    ImportOrder { number: number.into(), buyer, tickets: tickets.to_vec(), unpaid: Added(None) }
}

fn import_command(state: &State, first: u128, orders: Vec<ImportOrder>) -> ImportOrders {
    let showtime = state.showtime(SHOW).unwrap();
    let old_showtime =
        ImportShowtime { showtime: SHOW, plan: showtime.details.plan, prices_version: showtime.prices_version };
    ImportOrders {
        organization: SHOP,
        first: OrderId(first),
        source: "old.csv".into(),
        showtimes: vec![old_showtime],
        orders,
        completions: Added(None),
    }
}

pub(crate) fn run_import(fixture: &mut Fixture, first: u128, orders: Vec<ImportOrder>) -> (u32, u32) {
    let command = Command::ImportOrders(Box::new(import_command(&fixture.state, first, orders)));
    let Ok(Reply::Imported { orders, tickets }) = fixture.must(command).reply else { panic!("nothing was taken in") };
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
    (orders, tickets)
}

fn scan(fixture: &mut Fixture, code: u128) -> Verdict {
    let ticket = fixture.state.ticket_of_old_code(SHOP, code).unwrap();
    let (direction, gate, at_ms) = (Direction::In, "".into(), None);
    let scan = ScanTicket { organization: SHOP, showtime: SHOW, ticket, generation: 0, direction, gate, at_ms };
    let Ok(Reply::Scanned(scanned)) = fixture.must(Command::ScanTicket(scan)).reply else {
        panic!("nothing was found")
    };
    scanned.verdict
}

#[test]
fn imported_orders_keep_their_prices_and_send_no_messages() {
    let mut fixture = setup();
    // This showtime's fees and taxes must not be added to the price that was paid in the old system.
    let mut details = fixture.state.showtime(SHOW).unwrap().details.clone();
    let mut prices = (*details.prices).clone();
    prices.fees = vec![Fee { name: "service".into(), amount: FeeAmount::Absolute(100), per: Per::Order }];
    prices.taxes = vec![Tax {
        name: "VAT".into(),
        rate: 1_000,
        included: false,
        on_tickets: true,
        on_fees: true,
        kind: Added(None),
    }];
    details.prices = prices.into();
    let expected = fixture.state.showtime(SHOW).unwrap().version;
    fixture.must(Command::UpdateShowtime(Box::new(UpdateShowtime { id: SHOW, organization: SHOP, expected, details })));
    let group =
        old_order("AB12", &[standing(1, 1_500), seat(2, 3), standing(3, 1_200), seat(4, 4), standing(5, 1_500)]);
    assert_eq!(run_import(&mut fixture, 100, vec![group.clone(), old_order("AB13", &[seat(6, 5)])]), (2, 6));
    let order = fixture.state.order(OrderId(100)).unwrap().clone();
    assert_eq!((order.state, order.total.amount, order.received()), (OrderState::Paid, 12_200, 12_200));
    assert_eq!(order.payment, Payment::Imported("AB12".into()));
    // Each old code maps to its own ticket, whatever the order of the tickets in the import.
    for (code, place, price) in
        [(1, TicketPlace::Area(0), 1_500), (2, TicketPlace::Seat(3), 4_000), (3, TicketPlace::Area(0), 1_200)]
    {
        let ticket = order.ticket(fixture.state.ticket_of_old_code(SHOP, code).unwrap()).unwrap();
        assert_eq!((ticket.place, ticket.line(&order).unwrap().unit_total()), (place, price));
    }
    let inventory = fixture.state.inventory(SHOW).unwrap();
    assert_eq!((inventory.seat(3).unwrap().state(), inventory.area(0).unwrap().sold), (PlaceState::Sold, 3));
    assert_eq!(fixture.state.messages_from(booking::ids::MessageId(0)).count(), 0);
    // Repeating the import with one new ticket adds only that ticket.
    let more = old_order("AB12", &[standing(1, 1_500), seat(7, 8)]);
    assert_eq!(run_import(&mut fixture, 200, vec![group.clone(), more]), (1, 1));
    assert_eq!(run_import(&mut fixture, 300, vec![group]), (0, 0));
    // A reloaded state still finds tickets by their old codes.
    let mut loader = Loader::new();
    fixture.state.records(&mut |key, record| loader.put(key, record).unwrap());
    let reloaded = loader.finish().unwrap();
    assert_eq!(reloaded.digest(), fixture.state.digest());
    assert_eq!(reloaded.ticket_of_old_code(SHOP, 7), fixture.state.ticket_of_old_code(SHOP, 7));
}

#[test]
fn import_is_atomic_and_reports_a_result_for_each_ticket() {
    let mut fixture = setup();
    fixture.must(place_hold(1, SHOW, PlanId(1), &[0]));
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
        ImportTicket { price: -1, ..seat(9, 7) },
        ImportTicket { ticket_type: 9, ..seat(10, 8) },
    ];
    let request = import_command(&fixture.state, 100, vec![old_order("1", &tickets)]);
    let expected = [New, DuplicateCode, PlaceTaken, PlaceTaken, NoPrice, New, New, New, PlaceTaken, Invalid, Invalid];
    assert_eq!(fixture.state.validate_import(&request).unwrap(), expected);
    let rejected = fixture.apply(Command::ImportOrders(Box::new(request.clone())), None).reply;
    assert!(matches!(rejected, Err(Rejection::Conflicting(_))), "{rejected:?}");
    assert_eq!(
        (fixture.state.orders_len(), fixture.state.inventory(SHOW).unwrap().total().get(PlaceState::Sold)),
        (0, 0)
    );
    // An import that was prepared against outdated prices is rejected.
    let mut outdated = request.clone();
    outdated.showtimes[0].prices_version += 1;
    assert_eq!(fixture.state.validate_import(&outdated), Err(Rejection::PlanChanged));
    let other = ImportOrders { organization: booking::ids::OrganizationId(9), ..request };
    assert!(matches!(fixture.state.validate_import(&other), Err(Rejection::NotFound(_))));
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

#[test]
fn old_code_admits_one_person_until_transfer_or_refund() {
    let mut fixture = setup();
    run_import(&mut fixture, 100, vec![old_order("1", &[seat(1, 1), seat(2, 2), seat(3, 3)])]);
    assert_eq!(scan(&mut fixture, 1), Verdict::Admitted);
    assert!(matches!(scan(&mut fixture, 1), Verdict::AlreadyInside { .. }));
    let ticket = fixture.state.ticket_of_old_code(SHOP, 2).unwrap();
    let holder = Holder { name: "Ben".into(), email: "ben@x.org".into() };
    fixture.must(Command::TransferTicket(Box::new(TransferTicket {
        organization: Some(SHOP),
        ticket,
        holder,
        unless_transferred: Added(None),
    })));
    assert_eq!(scan(&mut fixture, 2), Verdict::Replaced);
    // The refund is paid outside Usher, so it has no task for the payment provider.
    let tickets = vec![fixture.state.ticket_of_old_code(SHOP, 3).unwrap()];
    let (id, order, organization, reason) = (RefundId(1), OrderId(100), Some(SHOP), "".into());
    fixture.must(Command::RefundOrder(Box::new(RefundOrder {
        id,
        order,
        organization,
        tickets,
        keeps_fees: false,
        reason,
        gift: Added(None),
        lines: Added(None),
        donate_to: Added(None),
    })));
    assert_eq!(scan(&mut fixture, 3), Verdict::Void);
    let refund = fixture.state.order(order).unwrap().refunds[0].clone();
    assert_eq!((refund.amount, refund.state, refund.task), (4_000, RefundState::Due, None));
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

#[test]
fn imported_buyers_get_no_messages_until_staff_send_the_tickets() {
    let mut fixture = setup();
    let anonymous = ImportOrder { buyer: Buyer::default(), ..old_order("2", &[seat(2, 2)]) };
    run_import(&mut fixture, 100, vec![old_order("1", &[seat(1, 1)]), anonymous]);
    fixture.now_ms = SHOW_START_MS - 23 * 3_600_000;
    for _ in 0..3 {
        fixture.must(Command::Tick);
    }
    assert_eq!((fixture.state.messages_of_order(OrderId(100)).count(), fixture.state.unnotified_buyers(SHOP)), (0, 1));
    let send = Command::SendImported(SendImported { organization: SHOP, is_continuation: false });
    for sent in [1, 0] {
        assert_eq!(fixture.must(send.clone()).reply, Ok(Reply::ImportedSent { sent, left: 0 }));
    }
    let kinds: Vec<MessageKind> = fixture.state.messages_of_order(OrderId(100)).map(|mail| mail.kind.clone()).collect();
    assert_eq!(kinds, [MessageKind::Tickets(OrderId(100))]);
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

/// The largest allowed import is one command of less than 4 MiB.
#[test]
fn whole_season_is_imported_by_one_command() {
    let mut fixture = Fixture::new();
    let plan = arena(PlanId(1));
    fixture.open(1, &plan);
    let _ = showtime_details(&plan);
    let orders: Vec<ImportOrder> = (0..IMPORTED_TICKETS_MAX as u32 / 2)
        .map(|n| {
            let buyer =
                Buyer { name: format!("Buyer {n}").into(), email: format!("{n}@x.org").into(), ..Buyer::default() };
            let tickets = vec![seat(u128::from(2 * n), 2 * n), seat(u128::from(2 * n + 1), 2 * n + 1)];
            ImportOrder { number: n.to_string().into(), buyer, tickets, unpaid: Added(None) }
        })
        .collect();
    let request = import_command(&fixture.state, 100, orders);
    let bytes = bincode::serialized_size(&request).unwrap();
    let command = Command::ImportOrders(Box::new(request));
    let reply = fixture.must(command).reply;
    assert_eq!(reply, Ok(Reply::Imported { orders: 10_000, tickets: 20_000 }));
    assert!(bytes < 4 << 20, "{bytes} bytes");
}

#[test]
fn imported_tickets_are_an_opening_balance_without_vat_or_revenue() {
    let mut fixture = setup();
    let showtime = fixture.state.showtime(SHOW).unwrap();
    let (expected, mut details) = (showtime.version, showtime.details.clone());
    let vat = Tax { name: "VAT".into(), rate: 700, included: true, on_tickets: true, on_fees: true, kind: Added(None) };
    std::sync::Arc::make_mut(&mut details.prices).taxes.push(vat);
    fixture.must(Command::UpdateShowtime(UpdateShowtime { organization: SHOP, id: SHOW, expected, details }.into()));
    run_import(&mut fixture, 100, vec![old_order("1", &[seat(1, 0), seat(2, 1)])]);
    for ends_at_ms in [SHOW_START_MS, SHOW_START_MS + 1] {
        let report = fixture
            .state
            .month_report(SHOP, MonthPeriod { month: Month(1), zone: "UTC".into(), starts_at_ms: 0, ends_at_ms });
        let figures = report.sections.values().next().unwrap();
        assert_eq!([figures.tax(), figures.earned(), figures.net_receipts(), figures.deferred.closing()], [0; 4]);
        assert_eq!((figures.details.unwrap().imported, report.checks.unbalanced), (8_000, 0));
    }
}
