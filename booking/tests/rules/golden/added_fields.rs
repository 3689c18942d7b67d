//! Samples of records and commands with `Added` fields. Each such field needs a sample in which it is filled.

use std::sync::Arc;

use booking::catalogue::images::Image;
use booking::catalogue::prices::TaxKind;
use booking::catalogue::{Event, Showtime, Venue, VenueDetails};
use booking::command::{CorrectCredit, CreateVenue, CreditCorrection, Invite};
use booking::finance::gift_vouchers::Gift;
use booking::identity::accounts::{Link, LinkPurpose, Role};
use booking::ids::{CreditId, LinkId};
use booking::selling::orders::Order;
use booking::{Added, Command, Record};

use super::extra_dates::{notes, views};
use super::images::STYLE;
use super::{ORG, VENUE, event, image, order, showtime, venue};

pub(super) fn records() -> Vec<Record> {
    let records = [
        Record::Venue(Arc::new(Venue { details: with_postcode(), ..venue() })),
        Record::Venue(Arc::new(Venue { notes: Added(Some(notes())), views: Added(Some(views())), ..venue() })),
        super::books::electronic_invoice(None),
        super::books::electronic_invoice(Some(order().booking_reference())),
        Record::Gift(Arc::new(Gift { tax_rate: Added(Some(700)), ..Gift::clone(&super::books::gift()) })),
        Record::Event(Arc::new(Event { intervals: Added(Some(1)), ..event() })),
        Record::Showtime(Arc::new(Showtime { briefing: Added(Some("b".into())), ..showtime() })),
        Record::Image(Arc::new(Image { style: Added(Some(STYLE)), ..image() })),
        Record::Order(Arc::new(Order { payee: Added(Some(1)), updated_at_ms: Added(Some(2)), ..order() })),
        Record::Order(Arc::new(Order { reference_attempt: Added(Some(1)), ..order() })),
        Record::Link(Arc::new(Link {
            id: LinkId(1),
            email: "a@b.cd".into(),
            purpose: LinkPurpose::Invitation(ORG, Role::Owner),
            sent_at_ms: 1,
            ends_at_ms: 2,
            as_operator: Added(Some(())),
        })),
        super::time::change_event(),
        super::backups::order_with_payment_reference(),
        super::lost_sales::order_with_contents(),
        super::lost_sales::till_with_series(),
        taken_back_credit(),
        super::showtime_changes::pending(),
        Record::Event(Arc::new(Event { promoter_link: Added(Some(1)), ..event() })),
        super::audit::entry_with_changes(),
        showtime_with_tax(TaxKind::Vat),
        showtime_with_tax(TaxKind::Levy),
    ];
    records
        .into_iter()
        .chain(super::runs::records())
        .chain(super::exchanges::records())
        .chain(super::terms::records())
        .chain(super::repayments::records())
        .chain(super::shop::records())
        .collect()
}

/// Commands with a filled `Added` field. Those that have a legacy form are listed with the other samples of their
/// feature instead.
pub(super) fn commands() -> Vec<Command> {
    let commands = [
        super::books::issue_electronic_invoice(),
        Command::CorrectCredit(Box::new(CorrectCredit {
            organization: ORG,
            credit: CreditId(1),
            correction: CreditCorrection::Unassign,
            reason: "r".into(),
            reversal: Added(Some(CreditId(2))),
        })),
        Command::CreateVenue(CreateVenue { id: VENUE, organization: ORG, details: with_postcode() }),
        Command::Invite(Invite {
            id: LinkId(1),
            organization: ORG,
            email: "a@b.cd".into(),
            role: Role::Owner,
            as_operator: Added(Some(())),
        }),
    ];
    commands
        .into_iter()
        .chain(super::terms::commands())
        .chain(super::repayments::commands_with_added_fields())
        .chain(super::shop::commands_with_added_fields())
        .collect()
}

fn taken_back_credit() -> Record {
    let mut records = super::credits::records().into_iter();
    let mut credit =
        records.find_map(|(_, record)| if let Record::Credit(credit) = record { Some(credit) } else { None }).unwrap();
    *Arc::make_mut(&mut credit).details.get_or_insert_default().taken_back = Some(3);
    Record::Credit(credit)
}

fn showtime_with_tax(kind: TaxKind) -> Record {
    let (mut showtime, mut prices) = (showtime(), super::prices());
    *prices.taxes[0].kind = Some(kind);
    showtime.details.prices = prices.into();
    Record::Showtime(showtime.into())
}

fn with_postcode() -> VenueDetails {
    VenueDetails { postcode: Added(Some("p".into())), ..venue().details }
}

/// Fails if the sources declare an added field that none of the samples fills. `samples` is their `Debug` output.
pub(super) fn assert_every_field_is_filled(samples: &str) {
    let mut declared = 0;
    for (file, source) in crate::sources::all() {
        let mut owner = "";
        for line in source.lines().filter(|line| !line.trim().starts_with("//")) {
            if let Some(head) = line.strip_suffix(" {") {
                owner = last_word(head);
            } else if let Some((head, _)) = line.split_once(": Added<") {
                let field = last_word(head);
                assert!(is_filled(samples, owner, field), "`{owner}.{field}` in {file} needs a sample that fills it");
                declared += 1;
            }
        }
    }
    assert!(declared > 0, "no added field was found in the sources");
}

fn last_word(text: &str) -> &str {
    text.rsplit(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap_or_default()
}

/// Whether the `Debug` output in `samples` shows the field filled in the struct `owner`. A field of the same name in
/// another struct does not count.
fn is_filled(samples: &str, owner: &str, field: &str) -> bool {
    samples.match_indices(&format!(" {field}: Added(Some(")).any(|(at, _)| {
        let mut depth = 0;
        let opening = samples[..at].rfind(|c| {
            depth += i32::from(c == '}') - i32::from(c == '{');
            depth < 0
        });
        opening.is_some_and(|opening| last_word(samples[..opening].trim_end()) == owner)
    })
}

#[test]
fn same_field_name_in_another_struct_does_not_count() {
    let samples = "Order { tickets: [Ticket { notes: Added(None) }], notes: Added(Some(1)) }";
    assert!(is_filled(samples, "Order", "notes"));
    assert!(!is_filled(samples, "Ticket", "notes"));
}
