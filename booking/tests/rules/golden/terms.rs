//! Samples of terms, of holds for an exchange, and of refunds that return charges.

use booking::catalogue::prices::terms::{CapReason, CodeShare, CodeTerms, PriceCap, Terms};
use booking::command::{PlaceHold, Replaced, Reserve};
use booking::finance::refunds::charges::{OrderCharge, Returned};
use booking::ids::{HoldId, OrderId, PlanId, ShowtimeId, TicketId, VoucherId};
use booking::selling::orders::Waiver;
use booking::selling::reservations::Reservation;
use booking::{Added, Command, Payload, Record};

use super::books::reservation;
use crate::fixture::empty_hold;

fn replaces() -> Added<Box<Replaced>, 11> {
    Added(Some(Replaced { order: OrderId(1), tickets: vec![TicketId(2)] }.into()))
}

pub(super) fn commands() -> [Command; 2] {
    let Reservation { organization, hold, buyer, note, until, customer, .. } = Reservation::clone(&reservation());
    let (more_holds, moves) = (Added(Some(vec![HoldId(2)])), Added(Some(HoldId(3))));
    let waiver = Added(Some(Waiver { reason: "r".into(), free_places: 1, waives_fees: true }));
    [
        PlaceHold { replaces: replaces(), ..empty_hold(1, ShowtimeId(2), PlanId(3)) }.into_command(),
        Reserve { organization, hold, buyer, note, until, customer, more_holds, waiver, moves }.into_command(),
    ]
}

pub(super) fn records() -> [Record; 3] {
    let (discount, share) = (super::voucher_details().discount, Some(CodeShare { price: 4, amount: 5 }));
    let code =
        Some(CodeTerms { voucher: VoucherId(1), hold: HoldId(2), discount, max_tickets: Some(3), share, kept: 7 });
    let terms = [CapReason::WaivedDifference, CapReason::PricePromise].map(|reason| Terms {
        code,
        is_free: false,
        waives_fees: true,
        cap: Some(PriceCap { reason, total: 6, drops_fees: true }),
        share: None,
        member: None,
    });
    let (mut hold, mut order) = (super::hold(), super::exchanges::exchanged_order());
    (*hold.places.terms, hold.replaces) = (Some(terms.into()), replaces());
    let charges =
        [(OrderCharge::OrderFees(1), 2), (OrderCharge::ExchangeFee(3), 4), (OrderCharge::KeptDifference(5), 6)];
    *order.refunds[0].returned = Some(Returned { charges: charges.into(), ticket_fees: [TicketId(7)].into() }.into());
    let (waiver_reason, sale) = (Added(Some("r".into())), Added(Some(HoldId(1))));
    let reservation = Reservation { waiver_reason, sale, ..Reservation::clone(&reservation()) };
    [Record::Hold(hold.into()), Record::Order(order.into()), Record::Reservation(reservation.into())]
}
