//! Samples of what is stored of orders that were sold in another ticket system.

use std::sync::Arc;

use booking::command::{ImportOrders, OldOrder, OldShowtime, OldTicket, SendImported};
use booking::moving::Imported;
use booking::orders::{Buyer, Order, Payment, TicketPlace};
use booking::{Command, Record, RecordKey};

use super::{ORDER, ORG, PLAN, SHOW, orders};

pub(super) fn moving_commands() -> Vec<Command> {
    let ticket = OldTicket { code: 5, showtime: 0, place: TicketPlace::Seat(1), ticket_type: 1, price: 4_500 };
    let standing = OldTicket { place: TicketPlace::Area(1), ..ticket };
    let buyer = Buyer { name: "A".into(), email: "a@b.cd".into(), phone: None, language: None };
    let import = ImportOrders {
        organization: ORG,
        first: ORDER,
        source: "s".into(),
        showtimes: vec![OldShowtime { showtime: SHOW, plan: PLAN, prices: 2 }],
        orders: vec![OldOrder { number: "n".into(), buyer, tickets: vec![ticket, standing] }],
    };
    vec![
        Command::ImportOrders(Box::new(import)),
        Command::SendImported(SendImported { organization: ORG, goes_on: true }),
    ]
}

pub(super) fn moving_records() -> Vec<(RecordKey, Record)> {
    let imported = Imported { organization: ORG, codes: [5, 6].into(), told: true };
    let order = Order {
        payment: Payment::Imported("n".into()),
        parts: Box::default(),
        tickets: [].into(),
        refunds: Vec::new(),
        history: [].into(),
        asked: Box::default(),
        ..orders::order()
    };
    vec![
        (RecordKey::Imported(ORDER), Record::Imported(Arc::new(imported))),
        (RecordKey::Order(ORDER), Record::Order(Arc::new(order))),
    ]
}
