//! Samples of packages, season tickets and their shares.

use booking::catalogue::prices::terms::{PackageShare, Terms};
use booking::command::{
    CreatePackage, DeletePackage, HoldPackage, ReplaceCard, SetSeasonTicket, UndoTransfer, UpdatePackage,
};
use booking::finance::lost_sales::contents::OrderContents;
use booking::ids::{CustomerId, PackageId, RightId, SeasonTicketId, TicketId};
use booking::selling::orders::{Order, TicketPlace};
use booking::selling::packages::{
    DateFault, DateRefusal, Package, PackageDetails, PackageHold, PackageState, SeasonSeat, SeasonTicket,
    SeasonTicketState,
};
use booking::selling::wallets::Pass;
use booking::{Added, Payload, Record, RecordKey, Rejection, Reply};

use super::{HOLD, ORDER, ORG, PLAN, Pinned, SHOW, VENUE};
use crate::fixture::{EXCHANGE_RULE, empty_hold, package_details};

const PACKAGE: PackageId = PackageId(0x61);
const SEASON_TICKET: SeasonTicketId = SeasonTicketId(0x62);

fn details(state: PackageState) -> PackageDetails {
    let mut details = package_details(vec![SHOW]);
    (details.prices[0].ticket_type, details.prices[0].name) = (Some("t".into()), "n".into());
    (details.on_sale_from_ms, details.on_sale_until_ms) = (Some(1), Some(2));
    PackageDetails { state, weights: [(SHOW, 3)].into(), exchanges: Some(EXCHANGE_RULE), ..details }
}

pub(super) fn seat() -> SeasonSeat {
    SeasonSeat {
        id: SEASON_TICKET,
        package: PACKAGE,
        venue: VENUE,
        place: "p".into(),
        is_area: true,
        label: "l".into(),
        attributes: 1,
        tier: ("a".into(), "b".into()),
        ticket_type: ("c".into(), "d".into()),
        right: Some(RightId(0x63)),
        is_continuing: true,
    }
}

fn pin_commands(pinned: &mut Pinned) {
    let (id, organization) = (PACKAGE, ORG);
    for command in [
        CreatePackage { id, organization, details: details(PackageState::Draft) }.into_command(),
        UpdatePackage { id, organization, expected: 1, details: details(PackageState::Closed) }.into_command(),
        DeletePackage { id, organization }.into_command(),
        HoldPackage { package: id, wanted: empty_hold(1, SHOW, PLAN) }.into_command(),
        ReplaceCard { id: SEASON_TICKET, organization: Some(ORG) }.into_command(),
        SetSeasonTicket { id: SEASON_TICKET, organization, is_ended: true }.into_command(),
        UndoTransfer { organization: Some(ORG), ticket: TicketId(1) }.into_command(),
    ] {
        pinned.pin_command(&command);
    }
}

fn pin_added_fields(pinned: &mut Pinned) {
    let mut hold = super::hold();
    let share = Some(PackageShare { season_ticket: SEASON_TICKET, amount: 1, single: 2 });
    *hold.places.terms = Some([Terms { share, ..Terms::default() }].into());
    *hold.package = Some(PackageHold { package: PACKAGE, first: HOLD, dates: 2, seats: [seat()].into() }.into());
    pinned.pin("Record", &Record::Hold(hold.into()));
    let season_seats = Added(Some([seat()].into()));
    pinned.pin("OrderContents", &OrderContents { season_seats: season_seats.clone(), ..OrderContents::default() });
    pinned.pin("Record", &Record::Order(Order { season_seats, ..super::order() }.into()));
    pinned.pin("Record", &Record::Pass(Pass { shown_until_ms: Added(Some(4)), ..super::wallets::pass() }.into()));
}

pub(super) fn pin(pinned: &mut Pinned) {
    pin_commands(pinned);
    pin_added_fields(pinned);
    let package = Package { id: PACKAGE, organization: ORG, details: details(PackageState::OnSale), version: 1 };
    pinned.pin("Reply", &Reply::Package(package.clone().into()));
    pinned.pin("RecordKey", &RecordKey::Package(PACKAGE));
    pinned.pin("Record", &Record::Package(package.into()));
    pinned.pin("RecordKey", &RecordKey::SeasonTicket(SEASON_TICKET));
    for state in [SeasonTicketState::Pending, SeasonTicketState::Active, SeasonTicketState::Ended] {
        let (organization, order, customer) = (ORG, ORDER, Some(CustomerId(1)));
        let (card_generation, since_ms, language) = (2, 3, Some("de".into()));
        let record =
            SeasonTicket { seat: seat(), organization, order, customer, state, card_generation, since_ms, language };
        pinned.pin("Record", &Record::SeasonTicket(record.into()));
    }
    for fault in [DateFault::Taken, DateFault::TooFew(1), DateFault::NoSubstitute] {
        let refusal = DateRefusal { showtime: SHOW, places: vec![TicketPlace::Seat(2)], fault };
        pinned.pin("Rejection", &Rejection::PackageDate(refusal.into()));
    }
}
