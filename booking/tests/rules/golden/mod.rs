//! Golden tests that pin the bytes of everything stored in the log, in snapshots and in sled. Each sample is pinned as
//! one line of a text file in this folder. A changed line means that nodes of two versions cannot understand each
//! other, so lines may be added, but released ones never change.

use std::sync::Arc;

use booking::catalogue::blocks::Block;
use booking::catalogue::images::{EventImage, Image, ImageFile};
use booking::catalogue::plans::{Plan, attribute};
use booking::catalogue::prices::calculation::Discount;
use booking::catalogue::prices::places::{Line, PerOrder, PricedArea, PricedPlaces, PricedSeat};
use booking::catalogue::prices::{EarlyPrice, Fee, FeeAmount, Per, PriceTier, Prices, PricesId, Tax, TicketType};
use booking::catalogue::{Event, EventDetails, Moved, Showtime, Venue};
use booking::command::idempotency::IdempotencyRecord;
use booking::command::{
    AddImage, AreaQuantity, AreaTickets, BestAvailable, BlockPlaces, CreateApiKey, CreateEvent, CreateOrganization,
    CreateShowtime, CreateShowtimes, CreateVenue, CreateVouchers, DeleteEvent, DeleteVenue, DeleteVoucher, ExtendHold,
    PlaceHold, ReleaseHold, RevokeApiKey, SeatType, ShowtimeTimes, TypeQuantity, UnblockPlaces, UpdateEvent,
    UpdateShowtime, UpdateVenue, UpdateVoucher,
};
use booking::identity::api_keys::{ApiKey, Scope};
use booking::identity::audit::{Action, Origin};
use booking::ids::{
    BlockId, EventId, HoldId, ImageId, KeyId, OrderId, OrganizationId, PlanId, ShowtimeId, VenueId, VoucherId,
};
use booking::selling::holds::{FromBlock, Hold, HoldState};
use booking::selling::inventory::AreaCounts;
use booking::selling::orders::Buyer;
use booking::selling::promo_codes::{Voucher, VoucherDetails, VoucherScope};
use booking::state::Meta;
use booking::{Actor, Added, Command, Idempotency, Record, RecordKey, Rejection, Reply, Request, Resource};

use super::fixture::{AreaSpec, RowSpec, event_details, plan, showtime_details, venue_details};

mod accounts;
mod added_fields;
mod archive;
mod audit;
mod backups;
mod bank;
mod books;
mod certificates;
mod change_feed;
mod contacts;
mod corrections;
mod credits;
mod customers;
mod desk;
mod example;
mod exchanges;
mod extra_dates;
mod front_of_house;
mod frozen;
mod hold_changes;
mod images;
mod imports;
mod issuer;
mod ledger;
mod lines;
mod lost_changes;
mod lost_sales;
mod mail_server;
mod mailings;
mod memberships;
mod merchants;
mod messages;
mod months;
mod orders;
mod organizations;
mod packages;
mod pauses;
mod pinned;
mod privacy;
mod queues;
mod reconciliation;
mod rejections;
mod renamed;
mod renewal;
mod repayments;
mod roles;
mod runs;
mod schedule_notices;
mod shop;
mod showtime_changes;
mod terms;
mod time;
mod waitlist;
mod wallets;
mod withdrawal;

use accounts::{LINK, SESSION, USER, account_commands, account_records};
use audit::{audit_commands, audit_records};
use bank::{bank_commands, bank_records, bank_replies};
use books::{book_commands, book_records, book_replies};
use change_feed::{change_feed_commands, change_feed_records, webhook_reply};
use contacts::{contact_commands, contact_records};
use example::{example_commands, example_record};
use extra_dates::{extra_date_commands, extra_date_records};
use images::{image_commands, image_records};
use imports::{import_commands, import_records};
use issuer::{CLIENT, GRANT, SIGNING_KEY, issuer_commands, issuer_records};
use mailings::{MAILING, mailing_commands, mailing_records};
use merchants::{merchant_commands, merchant_records};
use messages::{message_commands, message_records, notification_progress};
use orders::{TASK, order, order_commands, task};
use organizations::{organization, update_organization};
use pinned::Pinned;
pub(crate) use pinned::from_hex;
use privacy::{privacy_commands, privacy_records};
use queues::{queue_commands, queue_records, queue_reply};
use rejections::{rejections, resources};
use waitlist::{entry, waitlist, waitlist_commands, waitlist_records};
use wallets::{wallet_commands, wallet_records};

const ORG: OrganizationId = OrganizationId(0x11);
const VENUE: VenueId = VenueId(0x12);
const PLAN: PlanId = PlanId(0x13);
const EVENT: EventId = EventId(0x14);
const SHOW: ShowtimeId = ShowtimeId(0x15);
const HOLD: HoldId = HoldId(0x16);
const ORDER: OrderId = OrderId(0x17);
const BLOCK: BlockId = BlockId(0x18);
const KEY: KeyId = KeyId(0x19);
const IMAGE: ImageId = ImageId(0x1b);
const VOUCHER: VoucherId = VoucherId(0x1c);
const FLOOR: AreaQuantity = AreaQuantity { area: 1, quantity: 2 };

fn small_plan() -> Plan {
    let wheelchair = [(attribute::WHEELCHAIR, vec![2])];
    let row = RowSpec { section: "s", label: "A", seats: 2, category: "c", gap: Some(1), special: &wheelchair };
    plan(PLAN, ORG, VENUE, &[row], &[AreaSpec { id: "f", category: "c", capacity: 9 }])
}

fn hold() -> Hold {
    Hold {
        id: HOLD,
        showtime: SHOW,
        organization: ORG,
        serial: 5,
        state: HoldState::Confirmed(ORDER),
        places: PricedPlaces {
            first: Line { tier: 2, ticket_type: 1, quantity: 1, price: 4_500, discount: 500, fees: 250, tax: 19 },
            more: [Line { tier: 3, ticket_type: 0, quantity: 2, price: 2_000, discount: 0, fees: 0, tax: 0 }].into(),
            seats: [PricedSeat { seat: 1, line: 0 }].into(),
            areas: [PricedArea { area: 1, line: 1, quantity: 2 }].into(),
            prices: 4,
            currency: "EUR".parse().unwrap(),
            complimentary: false,
            per_order: Some(Box::new(PerOrder {
                fees: 100,
                tax: 7,
                waived: true,
                voucher: Some(VOUCHER),
                by_order: false,
                without_fees: Added(None),
                of_exchange: Added(None),
            })),
            plan: PLAN,
            terms: Added(None),
        }
        .into(),
        placed_at_ms: 1,
        expires_at_ms: 2,
        extensions_left: 3,
        latest_deadline_ms: 4,
        ended_at_ms: Some(5),
        idempotency_key: Some(6),
        from_block: Some(Box::new(FromBlock { block: BLOCK, serial: 9, seats: [1].into(), areas: [FLOOR].into() })),
        counts_for_quota: Added(None),
        replaces: Added(None),
        package: Added(None),
        extras: Added(None),
        beneficiary: Added(None),
    }
}

fn prices() -> Prices {
    let early = EarlyPrice { until_ms: 6, price: 3_000 };
    let child = TicketType {
        id: "c".into(),
        name: "C".into(),
        description: "d".into(),
        early: vec![early],
        hidden: true,
        ..TicketType::unnamed(4_500)
    };
    let tier =
        PriceTier { id: "t".into(), name: "T".into(), fees: 250, categories: vec!["c".into()], types: vec![child] };
    let fee = |name: &str, amount, per| Fee { name: name.into(), amount, per };
    let fees = vec![fee("f", FeeAmount::Absolute(100), Per::Order), fee("g", FeeAmount::Share(250), Per::Ticket)];
    let tax =
        Tax { name: "x".into(), rate: 1_900, included: true, on_tickets: true, on_fees: false, kind: Added(None) };
    Prices { tiers: vec![tier], fees, taxes: vec![tax] }
}

fn voucher_details() -> VoucherDetails {
    VoucherDetails {
        note: "n".into(),
        discount: Some((Discount::Share(1_000), Per::Order)),
        scope: VoucherScope {
            events: vec![EVENT],
            showtimes: vec![SHOW],
            tiers: vec!["t".into()],
            ticket_types: vec!["c".into()],
        },
        unlocks: true,
        block: Some(BLOCK),
        max_uses: Some(5),
        max_uses_per_buyer: Some(1),
        max_tickets: Some(2),
        from_ms: Some(1),
        until_ms: Some(2),
    }
}

fn voucher() -> Voucher {
    Voucher {
        id: VOUCHER,
        organization: ORG,
        code: "CODE-1".into(),
        details: Arc::new(voucher_details()),
        held: 1,
        ordered: 2,
        ended: true,
        version: 7,
        created_at_ms: 1,
    }
}

fn buyer() -> Buyer {
    Buyer { name: "N".into(), email: "e@f".into(), phone: Some("1".into()), language: None }
}

fn venue() -> Venue {
    Venue {
        id: VENUE,
        organization: ORG,
        details: venue_details(),
        version: 7,
        created_at_ms: 1,
        notes: Added(None),
        views: Added(None),
    }
}

fn event() -> Event {
    Event {
        promoter_link: Added(None),
        id: EVENT,
        organization: ORG,
        details: full_event_details(),
        version: 7,
        created_at_ms: 1,
        changed_at_ms: 2,
        intervals: Added(None),
    }
}

fn full_event_details() -> EventDetails {
    let images = vec![EventImage { image: IMAGE, alt: "a".into() }];
    EventDetails { images, questions: orders::questions().to_vec(), ..event_details() }
}

fn image_file() -> ImageFile {
    ImageFile { hash: [7; 32], width: 320, height: 200, bytes: 9_000 }
}

fn add_image() -> AddImage {
    AddImage { id: IMAGE, organization: ORG, files: vec![image_file()], color: [1, 2, 3], transparent: Added(None) }
}

fn image() -> Image {
    Image {
        id: IMAGE,
        organization: ORG,
        files: vec![image_file()],
        color: [1, 2, 3],
        uses: 0,
        unused_since_ms: Some(4),
        created_at_ms: 1,
        style: Added(None),
        transparent: Added(None),
    }
}

fn showtime() -> Showtime {
    Showtime {
        id: SHOW,
        organization: ORG,
        event: EVENT,
        details: showtime_details(&small_plan()),
        tier_of_category: vec![Some(0), None],
        prices_version: 2,
        was_offered: true,
        moved: Some(Moved { from_ms: 3, at_ms: 4 }),
        refunding: Some(Box::new(orders::refunding())),
        notifying: Some(Box::new(notification_progress())),
        version: 7,
        created_at_ms: 1,
        changed_at_ms: 2,
        briefing: Added(None),
        pending: Added(None),
        choice: Added(None),
        choice_withdrawn: Added(None),
        rescheduled_at_ms: Added(None),
    }
}

fn block() -> Block {
    Block {
        id: BLOCK,
        organization: ORG,
        showtime: SHOW,
        serial: 6,
        plan: PLAN,
        seats: [1].into(),
        areas: [FLOOR].into(),
        reason: "r".into(),
        created_at_ms: 1,
        right: Added(None),
        release: Added(None),
    }
}

fn commands() -> Vec<Command> {
    let (organization, expected) = (ORG, 7);
    let best = BestAvailable {
        quantity: 2,
        tier: Some("t".into()),
        section: Some(1),
        accessible: 1,
        spread: 4,
        pick: vec![3],
        types: vec![TypeQuantity { ticket_type: "c".into(), quantity: 2 }],
    };
    let scopes = Scope::NAMES.map(|(scope, _)| scope).to_vec();
    let key = CreateApiKey { id: KEY, organization, name: "K".into(), scopes, hash: [9; 32], expires_at_ms: Some(8) };
    vec![
        Command::Tick,
        Command::RaiseRulesVersion(2),
        Command::CreateOrganization(CreateOrganization { id: ORG, name: "O".into() }),
        Command::CreateApiKey(key),
        Command::RevokeApiKey(RevokeApiKey { organization, id: KEY }),
        Command::CreateVenue(CreateVenue { id: VENUE, organization, details: venue_details() }),
        Command::UpdateVenue(UpdateVenue { organization, id: VENUE, expected, details: venue_details() }),
        Command::DeleteVenue(DeleteVenue { organization, id: VENUE }),
        Command::ImportPlan(Arc::new(small_plan())),
        Command::CreateEvent(CreateEvent {
            id: EVENT,
            organization,
            details: full_event_details(),
            intervals: Added(None),
        }),
        Command::UpdateEvent(UpdateEvent {
            organization,
            id: EVENT,
            expected,
            details: event_details(),
            intervals: Added(None),
        }),
        Command::DeleteEvent(DeleteEvent { organization, id: EVENT }),
        Command::CreateShowtime(Box::new(CreateShowtime {
            id: SHOW,
            organization,
            event: EVENT,
            details: showtime().details,
            plan: None,
        })),
        Command::UpdateShowtime(Box::new(UpdateShowtime {
            organization,
            id: SHOW,
            expected,
            details: showtime().details,
        })),
        Command::BlockPlaces(BlockPlaces {
            id: BLOCK,
            organization,
            showtime: SHOW,
            plan: PLAN,
            seats: vec![1],
            areas: vec![FLOOR],
            reason: "r".into(),
            release_minutes_before: Added(None),
        }),
        Command::UnblockPlaces(UnblockPlaces { organization, showtime: SHOW, id: BLOCK }),
        Command::PlaceHold(PlaceHold {
            id: HOLD,
            showtime: SHOW,
            plan: PLAN,
            seats: vec![1, 2],
            best: Some(best),
            areas: vec![AreaTickets { area: 1, quantity: 2, ticket_type: Some("c".into()) }],
            types: vec![SeatType { seat: 2, ticket_type: "c".into() }],
            voucher: Some("V".into()),
            access: Added(None),
            replaces: Added(None),
            extras: Added(None),
            beneficiary: Added(None),
        }),
        Command::ExtendHold(ExtendHold { id: HOLD, organization: None }),
        Command::ReleaseHold(ReleaseHold { id: HOLD, organization: Some(ORG) }),
        Command::AddImage(add_image()),
        series(),
    ]
}

fn voucher_commands() -> Vec<Command> {
    let (organization, expected) = (ORG, 7);
    vec![
        Command::CreateVouchers(Box::new(CreateVouchers {
            first: VOUCHER,
            organization,
            codes: vec!["CODE-1".into()],
            details: Box::new(voucher_details()),
        })),
        Command::UpdateVoucher(Box::new(UpdateVoucher {
            organization,
            id: VOUCHER,
            expected,
            details: Box::new(voucher_details()),
        })),
        Command::DeleteVoucher(DeleteVoucher { organization, id: VOUCHER }),
    ]
}

fn series() -> Command {
    Command::CreateShowtimes(Box::new(CreateShowtimes {
        organization: ORG,
        event: EVENT,
        details: showtime().details,
        plan: Some(Arc::new(small_plan())),
        times: vec![ShowtimeTimes {
            id: SHOW,
            starts_at_ms: 1,
            ends_at_ms: Some(2),
            on_sale_from_ms: Some(3),
            on_sale_until_ms: None,
        }],
    }))
}

fn replies() -> Vec<Reply> {
    vec![
        Reply::Done,
        Reply::Ticked { more: true },
        Reply::Organization(ORG),
        Reply::ApiKey(KEY),
        Reply::Venue(Arc::new(venue())),
        Reply::Plan(PLAN),
        Reply::Event(Arc::new(event())),
        Reply::Showtime(Arc::new(showtime())),
        Reply::Block(Arc::new(block())),
        Reply::Hold(Arc::new(hold())),
        Reply::Order(Arc::new(order())),
        Reply::Image(Arc::new(image())),
        Reply::Voucher(Arc::new(voucher())),
        Reply::Vouchers { first: VOUCHER, count: 3 },
        Reply::Showtimes([SHOW].into()),
        Reply::Task(Arc::new(task())),
        Reply::Scanned(Box::new(orders::scanned())),
        Reply::User(USER),
        Reply::Session(SESSION),
        Reply::Link(LINK),
        Reply::SigningKey(SIGNING_KEY),
        Reply::Client(Arc::new(issuer::client())),
        Reply::Grant { id: GRANT, generation: 3 },
        Reply::GrantEnded,
        Reply::Entry(Arc::new(entry())),
        Reply::Waitlist(Arc::new(waitlist())),
        Reply::Mailing(MAILING),
        Reply::Erased { upto: Some(ORDER) },
        Reply::Imported { orders: 2, tickets: 3 },
        Reply::ImportedSent { sent: 2, left: 3 },
    ]
}

fn records() -> Vec<(RecordKey, Record)> {
    let key = ApiKey {
        id: KEY,
        organization: ORG,
        name: "K".into(),
        scopes: vec![Scope::Sell],
        hash: [9; 32],
        expires_at_ms: None,
        created_at_ms: 1,
        used_at_ms: Some(2),
    };
    let idempotency_record =
        IdempotencyRecord { fingerprint: 3, until_ms: 4, long_lived: true, index: 5, reply: Ok(Reply::Done) };
    let counts = AreaCounts { free: 1, held: 2, sold: 3, blocked: 4 };
    vec![
        (RecordKey::Meta, Record::Meta(Meta { now_ms: 1, rules_version: 1, epoch: 2, serial: 3 })),
        (RecordKey::Organization(ORG), Record::Organization(Arc::new(organization()))),
        (RecordKey::ApiKey(KEY), Record::ApiKey(Arc::new(key))),
        (RecordKey::Venue(VENUE), Record::Venue(Arc::new(venue()))),
        (RecordKey::Plan(PLAN), Record::Plan(Arc::new(small_plan()))),
        (RecordKey::Event(EVENT), Record::Event(Arc::new(event()))),
        (RecordKey::Showtime(SHOW), Record::Showtime(Arc::new(showtime()))),
        (RecordKey::Cells(SHOW, 2), Record::Cells(Arc::new(vec![0, 6]))),
        (RecordKey::Areas(SHOW), Record::Areas(Arc::new(vec![counts]))),
        (RecordKey::Block(BLOCK), Record::Block(Arc::new(block()))),
        (RecordKey::Hold(HOLD), Record::Hold(Arc::new(hold()))),
        (RecordKey::Order(ORDER), Record::Order(Arc::new(order()))),
        (RecordKey::IdempotencyRecord(8), Record::IdempotencyRecord(Arc::new(idempotency_record))),
        (RecordKey::Image(IMAGE), Record::Image(Arc::new(image()))),
        (RecordKey::Prices(PricesId { showtime: SHOW, number: 3 }), Record::Prices(Arc::new(prices()))),
        (RecordKey::Voucher(VOUCHER), Record::Voucher(Arc::new(voucher()))),
        (RecordKey::Task(TASK), Record::Task(Arc::new(task()))),
    ]
}

#[test]
fn bytes_that_reach_the_disk_never_change() {
    let mut pinned = Pinned::default();
    let more =
        voucher_commands().into_iter().chain(order_commands()).chain(account_commands()).chain(issuer_commands());
    let more = more.chain(message_commands()).chain([update_organization()]).chain(audit_commands());
    let more = more.chain(waitlist_commands()).chain(contact_commands()).chain(image_commands());
    let more =
        more.chain(extra_date_commands()).chain(mailing_commands()).chain(privacy_commands()).chain(example_commands());
    let more =
        more.chain(import_commands()).chain(book_commands()).chain(bank_commands()).chain(change_feed_commands());
    let more = more.chain(months::commands());
    let more = more.chain(wallet_commands()).chain(added_fields::commands());
    let more = more.chain(ledger::commands()).chain(withdrawal::commands());
    let more = more.chain(desk::commands()).chain(pauses::commands()).chain(roles::commands());
    let more = more.chain(showtime_changes::commands()).chain(runs::commands()).chain(exchanges::commands());
    let more = more.chain(repayments::commands());
    let more = more.chain(corrections::commands()).chain(credits::commands()).chain(time::commands());
    let more = more.chain(backups::commands()).chain(certificates::commands()).chain(mail_server::commands());
    let more = more.chain(hold_changes::commands()).chain(reconciliation::commands()).chain(lost_sales::commands());
    for command in commands().into_iter().chain(more).chain(merchant_commands()).chain(queue_commands()) {
        pinned.pin_command(&command);
    }
    for rejection in rejections() {
        pinned.pin("Rejection", &rejection);
    }
    rejections::pin_reasons(&mut pinned);
    for resource in resources() {
        pinned.pin("Resource", &resource);
    }
    let more = book_replies().into_iter().chain(bank_replies()).chain([queue_reply(), webhook_reply()]);
    for reply in replies().into_iter().chain(more) {
        pinned.pin("Reply", &reply);
    }
    let more = account_records().into_iter().chain(issuer_records()).chain(message_records()).chain(audit_records());
    let more = more.chain(waitlist_records()).chain(contact_records()).chain(image_records()).chain(pauses::records());
    let more =
        more.chain(extra_date_records()).chain(mailing_records()).chain(privacy_records()).chain([example_record()]);
    let more = more.chain(import_records()).chain(book_records()).chain(bank_records()).chain(change_feed_records());
    let more = more.chain(wallet_records()).chain(months::records()).chain(credits::records()).chain(time::records());
    let more = more.chain(backups::records()).chain(certificates::records()).chain(mail_server::records());
    let more = more.chain(reconciliation::records()).chain(lost_sales::records());
    for (key, record) in
        records().into_iter().chain(more).chain(merchant_records()).chain(queue_records()).chain(ledger::records())
    {
        pinned.pin("RecordKey", &key);
        pinned.pin("Record", &record);
    }
    for record in added_fields::records().into_iter().chain(roles::records()).chain(corrections::records()) {
        pinned.pin("Record", &record);
    }
    let earlier = [archive::pin, lost_changes::pin, customers::pin, packages::pin, renewal::pin];
    for pin in earlier.into_iter().chain([lines::pin, memberships::pin, front_of_house::pin]) {
        pin(&mut pinned);
    }
    for actor in [Actor::Node, Actor::Buyer, Actor::Key(KEY), Actor::User(USER), Actor::Client(CLIENT)] {
        let idempotency = Idempotency { key: 1, fingerprint: 2, minted: true };
        let origin = Origin { address: Some([127, 0, 0, 1].into()), request_id: "r".into() };
        let origin = (actor == Actor::User(USER)).then(|| Box::new(origin));
        let request = Request { actor, idempotency: Some(idempotency), command: Command::Tick, origin };
        pinned.pin("Request", &request);
    }
    for record in desk::records().into_iter().chain(withdrawal::records()) {
        pinned.pin("Record", &record);
    }
    for kind in schedule_notices::KINDS {
        pinned.pin("ReservationMessageKind", &kind);
    }
    for action in Action::ALL {
        pinned.pin("Action", action);
    }
    frozen::compare(&pinned.text);
    added_fields::assert_every_field_is_filled(&pinned.samples);
    for name in Command::NAMES {
        assert!(pinned.seen.contains(&format!("Command::{name}")), "the command {name} needs a sample");
    }
    pinned.assert_has_every_variant::<Rejection>("Rejection");
    pinned.assert_has_every_variant::<Resource>("Resource");
    pinned.assert_has_every_variant::<Reply>("Reply");
    pinned.assert_has_every_variant::<RecordKey>("RecordKey");
    pinned.assert_has_every_variant::<Record>("Record");
    pinned.assert_has_every_variant::<Action>("Action");
}
