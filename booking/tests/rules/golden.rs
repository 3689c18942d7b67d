//! The bytes of everything that reaches the log, snapshots or the copy in sled, pinned: a changed line means that nodes
//! of two versions do not understand one another. What was pinned before is in `golden/`: lines are added, and never change.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::sync::Arc;

use booking::audit::{Action, Origin};
use booking::blocks::Block;
use booking::catalogue::{Event, EventDetails, Moved, Showtime, Venue};
use booking::command::{
    AddImage, AreaQuantity, AreaTickets, BestAvailable, BlockPlaces, CreateApiKey, CreateEvent, CreateOrganization,
    CreateShowtime, CreateShowtimes, CreateVenue, CreateVouchers, DeleteEvent, DeleteVenue, DeleteVoucher, ExtendHold,
    PlaceHold, ReleaseHold, RevokeApiKey, SeatType, ShowtimeTimes, TypeQuantity, UnblockPlaces, UpdateEvent,
    UpdateShowtime, UpdateVenue, UpdateVoucher,
};
use booking::holds::{FromBlock, Hold, HoldState};
use booking::idempotency::Answer;
use booking::ids::{
    BlockId, EventId, HoldId, ImageId, KeyId, OrderId, OrganizationId, PlanId, ShowtimeId, VenueId, VoucherId,
};
use booking::images::{EventImage, Image, ImageFile};
use booking::inventory::AreaCounts;
use booking::keys::{ApiKey, Scope};
use booking::legacy::commands::Twin;
use booking::orders::Buyer;
use booking::plan::{Plan, attribute};
use booking::prices::places::{Besides, Line, PricedArea, PricedPlaces, PricedSeat};
use booking::prices::reckoning::Discount;
use booking::prices::{EarlyPrice, Fee, FeeAmount, Per, PriceTier, Prices, PricesId, Tax, TicketType};
use booking::state::Meta;
use booking::store::added;
use booking::vouchers::{Voucher, VoucherDetails, VoucherScope};
use booking::{Actor, Added, Command, Idempotency, Record, RecordKey, Rejection, Reply, Request, Thing};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::house::{AreaOf, RowOf, event_details, plan, showtime_details, venue_details};

mod accounts;
mod added_fields;
mod audit;
mod bank;
mod books;
mod contacts;
mod example;
mod extra;
mod frozen;
mod images;
mod issuer;
mod letters;
mod merchants;
mod moving;
mod notices;
mod orders;
mod organizations;
mod privacy;
mod queues;
mod refusals;
mod rounds;
mod waitlist;
mod wallets;

use accounts::{LINK, SESSION, USER, account_commands, account_records};
use audit::{audit_commands, audit_records};
use bank::{bank_commands, bank_records, bank_replies};
use books::{book_commands, book_records, book_replies};
use contacts::{contact_commands, contact_records};
use example::{example_commands, example_record};
use extra::{extra_commands, extra_records};
use images::{image_commands, image_records};
use issuer::{CLIENT, GRANT, SIGNING_KEY, issuer_commands, issuer_records};
use letters::{letter_commands, letter_records, telling};
use merchants::{merchant_commands, merchant_records};
use moving::{moving_commands, moving_records};
use notices::{notice_commands, notice_records, notice_reply};
use orders::{TASK, order, order_commands, task};
use organizations::{organization, update_organization};
use privacy::{privacy_commands, privacy_records};
use queues::{queue_commands, queue_records, queue_reply};
use refusals::{rejections, things};
use rounds::{ROUND, round_commands, round_records};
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
    let row = RowOf { section: "s", label: "A", seats: 2, category: "c", gap: Some(1), special: &wheelchair };
    plan(PLAN, (ORG, VENUE), &[row], &[AreaOf { id: "f", category: "c", capacity: 9 }])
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
            besides: Some(Box::new(Besides {
                fees: 100,
                tax: 7,
                waived: true,
                voucher: Some(VOUCHER),
                by_order: false,
            })),
            plan: PLAN,
        }
        .into(),
        placed_at_ms: 1,
        expires_at_ms: 2,
        extensions_left: 3,
        extended_until_ms: 4,
        ended_at_ms: Some(5),
        answer: Some(6),
        from_block: Some(Box::new(FromBlock { block: BLOCK, serial: 9, seats: [1].into(), areas: [FLOOR].into() })),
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
    let tax = Tax { name: "x".into(), rate: 1_900, included: true, on_tickets: true, on_fees: false };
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
        id: EVENT,
        organization: ORG,
        details: shown(),
        version: 7,
        created_at_ms: 1,
        changed_at_ms: 2,
        intervals: Added(None),
    }
}

fn shown() -> EventDetails {
    let images = vec![EventImage { image: IMAGE, alt: "a".into() }];
    EventDetails { images, questions: orders::questions().to_vec(), ..event_details() }
}

fn image_file() -> ImageFile {
    ImageFile { hash: [7; 32], width: 320, height: 200, bytes: 9_000 }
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
        look: Added(None),
    }
}

fn showtime() -> Showtime {
    Showtime {
        id: SHOW,
        organization: ORG,
        event: EVENT,
        details: showtime_details(&small_plan()),
        tier_of_category: vec![Some(0), None],
        prices: 2,
        offered: true,
        moved: Some(Moved { from_ms: 3, at_ms: 4 }),
        refunding: Some(Box::new(orders::refunding())),
        telling: Some(Box::new(telling())),
        version: 7,
        created_at_ms: 1,
        changed_at_ms: 2,
        briefing: Added(None),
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
    vec![
        Command::Tick,
        Command::RaiseRulesVersion(2),
        Command::CreateOrganization(CreateOrganization { id: ORG, name: "O".into() }),
        Command::CreateApiKey(CreateApiKey {
            id: KEY,
            organization,
            name: "K".into(),
            scopes,
            hash: [9; 32],
            expires_at_ms: Some(8),
        }),
        Command::RevokeApiKey(RevokeApiKey { organization, id: KEY }),
        Command::CreateVenue(CreateVenue { id: VENUE, organization, details: venue_details() }),
        Command::UpdateVenue(UpdateVenue { organization, id: VENUE, expected, details: venue_details() }),
        Command::DeleteVenue(DeleteVenue { organization, id: VENUE }),
        Command::ImportPlan(Arc::new(small_plan())),
        Command::CreateEvent(CreateEvent { id: EVENT, organization, details: shown(), intervals: Added(None) }),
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
        }),
        Command::ExtendHold(ExtendHold { id: HOLD, organization: None }),
        Command::ReleaseHold(ReleaseHold { id: HOLD, organization: Some(ORG) }),
        Command::AddImage(AddImage { id: IMAGE, organization, files: vec![image_file()], color: [1, 2, 3] }),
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
        Reply::Message(ROUND),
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
    let answer = Answer { fingerprint: 3, until_ms: 4, lasting: true, index: 5, reply: Ok(Reply::Done) };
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
        (RecordKey::Answer(8), Record::Answer(Arc::new(answer))),
        (RecordKey::Image(IMAGE), Record::Image(Arc::new(image()))),
        (RecordKey::Prices(PricesId { showtime: SHOW, number: 3 }), Record::Prices(Arc::new(prices()))),
        (RecordKey::Voucher(VOUCHER), Record::Voucher(Arc::new(voucher()))),
        (RecordKey::Task(TASK), Record::Task(Arc::new(task()))),
    ]
}

/// Names of a sample's variant: what comes before its members.
fn variant(sample: &impl std::fmt::Debug) -> String {
    let text = format!("{sample:?}");
    text.split(|c: char| !c.is_alphanumeric()).next().unwrap_or_default().to_owned()
}

/// Golden bytes have integers of fixed width, so that a changed integer type shows.
fn encode(value: &impl Serialize) -> Vec<u8> {
    let mut bytes = Vec::new();
    added::encode(&mut bytes, |bytes| bincode::serialize_into(bytes, value).unwrap());
    bytes
}

fn decode<T: DeserializeOwned>(bytes: &[u8]) -> bincode::Result<T> {
    added::decode(bytes, |body| bincode::deserialize(body)).unwrap()
}

pub(crate) fn from_hex(hex: &str) -> Vec<u8> {
    let digits = hex.as_bytes().chunks(2).map(|pair| str::from_utf8(pair).unwrap());
    digits.map(|pair| u8::from_str_radix(pair, 16).unwrap()).collect()
}

#[derive(Default)]
struct Pinned {
    text: String,
    /// The `Debug` output of all samples.
    samples: String,
    seen: BTreeSet<String>,
}

impl Pinned {
    /// Fails if a variant has no sample. Serde tells how many there are when it refuses an index.
    fn has_every<T: DeserializeOwned + std::fmt::Debug>(&self, kind: &str) {
        let refusal = bincode::deserialize::<T>(&u32::MAX.to_le_bytes()).unwrap_err().to_string();
        let variants: usize = refusal.rsplit_once("i < ").unwrap().1.parse().unwrap();

        let pinned = self.seen.iter().filter(|name| name.split("::").next() == Some(kind)).count();
        assert_eq!(pinned, variants, "every {kind} needs a sample");
    }

    fn pin<T: Serialize + DeserializeOwned + PartialEq + std::fmt::Debug>(&mut self, kind: &str, sample: &T) {
        self.pin_with(kind, sample, "");
        self.seen.insert(format!("{kind}::{}", variant(sample)));
    }

    /// Pins a sample together with a text that must not change either.
    fn pin_with<T: Serialize + DeserializeOwned + PartialEq + std::fmt::Debug>(
        &mut self,
        kind: &str,
        sample: &T,
        text: &str,
    ) {
        assert_eq!(&decode::<T>(&encode(sample)).unwrap(), sample, "it does not come back as it went in");
        self.write_line(kind, sample, text);
    }

    /// Pins a command, and its old form if it has one.
    fn pin_command(&mut self, command: &Command) {
        self.pin("Command", command);
        if let Some(twin) = Twin::from_command(command.clone()) {
            assert_eq!(&decode::<Command>(&encode(&twin)).unwrap(), command, "its old form is read as another command");
            self.write_line("Command", &twin, "");
        }
    }

    fn write_line(&mut self, kind: &str, sample: &(impl Serialize + std::fmt::Debug), text: &str) {
        let _ = write!(self.samples, "{sample:?}");
        let name = format!("{kind}::{}", variant(sample));
        let hex = encode(sample).iter().fold(String::new(), |mut hex, byte| {
            let _ = write!(hex, "{byte:02x}");
            hex
        });
        let _ = writeln!(self.text, "{}", format!("{name} {hex} {text}").trim_end());
    }
}

#[test]
fn bytes_that_reach_the_disk_never_change() {
    let mut pinned = Pinned::default();
    let more =
        voucher_commands().into_iter().chain(order_commands()).chain(account_commands()).chain(issuer_commands());
    let more = more.chain(letter_commands()).chain([update_organization()]).chain(audit_commands());
    let more = more.chain(waitlist_commands()).chain(contact_commands()).chain(image_commands());
    let more = more.chain(extra_commands()).chain(round_commands()).chain(privacy_commands()).chain(example_commands());
    let more = more.chain(moving_commands()).chain(book_commands()).chain(bank_commands()).chain(notice_commands());
    let more = more.chain(wallet_commands()).chain(added_fields::commands());
    for command in commands().into_iter().chain(more).chain(merchant_commands()).chain(queue_commands()) {
        pinned.pin_command(&command);
    }
    for rejection in rejections() {
        pinned.pin("Rejection", &rejection);
    }
    refusals::pin_reasons(&mut pinned);
    for thing in things() {
        pinned.pin("Thing", &thing);
    }
    for reply in
        replies().into_iter().chain(book_replies()).chain(bank_replies()).chain([queue_reply(), notice_reply()])
    {
        pinned.pin("Reply", &reply);
    }
    let more = account_records().into_iter().chain(issuer_records()).chain(letter_records()).chain(audit_records());
    let more = more.chain(waitlist_records()).chain(contact_records()).chain(image_records());
    let more = more.chain(extra_records()).chain(round_records()).chain(privacy_records()).chain([example_record()]);
    let more = more.chain(moving_records()).chain(book_records()).chain(bank_records()).chain(notice_records());
    let more = more.chain(wallet_records());
    for (key, record) in records().into_iter().chain(more).chain(merchant_records()).chain(queue_records()) {
        pinned.pin("RecordKey", &key);
        pinned.pin("Record", &record);
    }
    for record in added_fields::records() {
        pinned.pin("Record", &record);
    }
    for actor in [Actor::Node, Actor::Buyer, Actor::Key(KEY), Actor::User(USER), Actor::Client(CLIENT)] {
        let mark = Idempotency { key: 1, fingerprint: 2, minted: true };
        let origin = Origin { address: Some([127, 0, 0, 1].into()), request: "r".into() };
        let origin = (actor == Actor::User(USER)).then(|| Box::new(origin));
        let request = Request { actor, idempotency: Some(mark), command: Command::Tick, origin };
        pinned.pin("Request", &request);
    }
    for action in Action::ALL {
        pinned.pin("Action", action);
    }
    frozen::compare(&pinned.text);
    added_fields::assert_every_field_is_filled(&pinned.samples);
    for name in Command::NAMES {
        assert!(pinned.seen.contains(&format!("Command::{name}")), "the command {name} needs a sample");
    }
    pinned.has_every::<Rejection>("Rejection");
    pinned.has_every::<Thing>("Thing");
    pinned.has_every::<Reply>("Reply");
    pinned.has_every::<RecordKey>("RecordKey");
    pinned.has_every::<Record>("Record");
    pinned.has_every::<Action>("Action");
}
