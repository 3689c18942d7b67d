//! Samples of renewals and seat rights.

use booking::catalogue::blocks::Block;
use booking::command::{
    AnswerRight, CancelSubscription, ChangeRenewal, HoldRight, ImportSubscribers, MoveRights, RenewalChange,
    WaitForPackage,
};
use booking::customers::CustomerDetails;
use booking::ids::{CustomerId, PackageId, RefundId, RightId, SeasonTicketId};
use booking::messages::MessageKind;
use booking::selling::orders::TicketPlace;
use booking::selling::packages::renewal::{
    Answer, ImportedSubscriber, News, Obstacle, Origin, Renewal, RenewalTerms, RightMessage, RightState, SeatMove,
    SeatRight, Wanted, Wish, Work,
};
use booking::{Added, Payload, Record, RecordKey};

use super::{HOLD, ORDER, ORG, PLAN, Pinned, SHOW};

const PACKAGE: PackageId = PackageId(0x61);
const RIGHT: RightId = RightId(0x63);
const TERMS: RenewalTerms = RenewalTerms { answer_by_ms: 1, swaps_until_ms: 2, offer_ms: 3 };

fn wishes() -> Vec<Wish> {
    vec![Wish::Seats(["a".into()].into()), Wish::Within { tier: Some("t".into()), section: Some("s".into()) }]
}

fn wanted() -> Wanted {
    Wanted { quantity: 2, spaces: 1, tier: Some("t".into()) }
}

fn pin_commands(pinned: &mut Pinned) {
    let (organization, package, place, language) = (ORG, PACKAGE, TicketPlace::Seat(4), Some(Box::from("de")));
    for change in [
        RenewalChange::RollOver(PackageId(1)),
        RenewalChange::Terms(TERMS),
        RenewalChange::CloseSwaps,
        RenewalChange::Discard,
    ] {
        pinned.pin_command(&ChangeRenewal { organization, package, change }.into_command());
    }
    for answer in [Answer::Continue, Answer::Move(wishes()), Answer::Pause, Answer::End, Answer::Undo] {
        pinned.pin_command(&AnswerRight { right: RIGHT, organization: Some(ORG), answer }.into_command());
    }
    let (details, ticket_type) = (CustomerDetails::default(), "t".into());
    let row =
        ImportedSubscriber { details, place, repeat: 1, ticket_type, since_ms: Some(2), language: language.clone() };
    let moves =
        vec![SeatMove { right: RIGHT, version: 1, places: vec![place], ticket_types: vec![(place, "t".into())] }];
    for command in [
        ImportSubscribers { organization, package, plan: PLAN, rows: vec![row], is_last: true }.into_command(),
        HoldRight { id: HOLD, right: RIGHT, organization: Some(ORG) }.into_command(),
        MoveRights { organization, package, plan: PLAN, moves }.into_command(),
        WaitForPackage { organization, package, customer: CustomerId(1), wanted: wanted(), language }.into_command(),
        CancelSubscription { season_ticket: SeasonTicketId(1), organization: Some(ORG), refund: Some(RefundId(2)) }
            .into_command(),
    ] {
        pinned.pin_command(&command);
    }
}

fn pin_rights(pinned: &mut Pinned) {
    use RightState::{
        Cancelled, Draft, Ended, Impossible, Kept, Lapsed, Moving, Open, Ordered, Paused, Placing, Waiting,
    };
    let right = SeatRight {
        id: RIGHT,
        organization: ORG,
        package: PACKAGE,
        customer: Some(CustomerId(1)),
        language: Some("de".into()),
        origin: Origin::Season(SeasonTicketId(2)),
        since_ms: 3,
        seats: [super::packages::seat()].into(),
        former: ["f".into()].into(),
        state: Placing,
        offered_until_ms: 4,
        is_reminded: true,
        is_continuing: false,
        quoted: 5,
        due_ms: Some(6),
        hold: Some(HOLD),
        version: 7,
    };
    pinned.pin("RecordKey", &RecordKey::SeatRight(RIGHT));
    pinned.pin("Record", &Record::SeatRight(right.into()));
    let undecided = [Draft, Open, Moving(wishes().into()), Ordered(ORDER), Waiting(wanted())];
    let obstacles =
        [Obstacle::OutOfUse, Obstacle::Taken, Obstacle::NoPrice, Obstacle::NoSubstitute(SHOW)].map(Impossible);
    for state in undecided.into_iter().chain([Kept(ORDER), Paused, Ended, Lapsed, Cancelled(ORDER)]).chain(obstacles) {
        pinned.pin("RightState", &state);
    }
    for origin in [Origin::Pause, Origin::Import, Origin::Waitlist] {
        pinned.pin("RightOrigin", &origin);
    }
    pinned.pin("Record", &Record::Block(Block { right: Added(Some(RIGHT)), ..super::block() }.into()));
}

pub(super) fn pin(pinned: &mut Pinned) {
    use News::{Ended, Invited, Lapsed, Moved, Offered, Paused, Reminder, Stayed};
    pin_commands(pinned);
    pin_rights(pinned);
    pinned.pin("RecordKey", &RecordKey::Renewal(PACKAGE));
    let rank = (1, RIGHT);
    for work in [
        Work::RollOver(SeasonTicketId(1)),
        Work::RollOverRights(rank),
        Work::Review(rank),
        Work::Offer(rank),
        Work::Discard,
    ] {
        let (follows, terms, work) = (Some(PackageId(1)), Some(TERMS), Some(work));
        let renewal = Renewal { package: PACKAGE, organization: ORG, follows, terms, work, has_closed_swaps: true };
        pinned.pin("Record", &Record::Renewal(renewal.into()));
    }
    for news in [Invited, Reminder, Offered, Moved, Stayed, Paused, Ended, Lapsed] {
        pinned
            .pin("MessageKind", &MessageKind::SeatRight(RightMessage { organization: ORG, right: RIGHT, news }.into()));
    }
    pinned.pin("MessageKind", &MessageKind::SubscriptionCancelled(ORDER, SeasonTicketId(1)));
}
