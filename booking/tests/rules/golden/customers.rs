//! Golden samples for customers.

use booking::command::{
    ChangeCustomer, CreateCustomer, CustomerChange, EditCustomerAndBookings, EraseCustomer, ImportCustomers,
    ReportExport, Reserve, SetCustomerSettings,
};
use booking::customers::consent::{Channel, Consent, ConsentAnswer, ConsentRequest, ConsentState, Source};
use booking::customers::former_emails::FormerEmail;
use booking::customers::importing::{ImportedCustomer, RowOutcome};
use booking::customers::refusals::KeptRefusals;
use booking::customers::settings::CustomerSettings;
use booking::customers::{Customer, CustomerDetails, CustomerProfile, Maintenance, Merge};
use booking::ids::CustomerId;
use booking::integrations::change_feed::Object;
use booking::messages::MessageKind;
use booking::messages::contacts::ContactId;
use booking::selling::orders::Order;
use booking::selling::reservations::Reservation;
use booking::{Added, Command, Record, RecordKey, Rejection, Reply};

use super::books::reservation;
use super::{ORG, Pinned, order};
use crate::fixture;

const ID: CustomerId = CustomerId(0x61);

fn details() -> CustomerDetails {
    CustomerDetails {
        name: "n".into(),
        is_institution: true,
        emails: ["e".into()].into(),
        phone: "p".into(),
        profile: CustomerProfile {
            postal_address: "o".into(),
            access_needs: "a".into(),
            tags: ["t".into()].into(),
            notes: "s".into(),
        }
        .into(),
    }
}

fn settings() -> CustomerSettings {
    CustomerSettings {
        hides_consent_box: true,
        double_opt_in: false,
        saved_filters: [("n".into(), "q".into())].into(),
        version: 1,
    }
}

fn customer() -> Customer {
    let sources = [Source::Checkout, Source::Link, Source::Account, Source::Staff, Source::Api, Source::Import];
    let states = [ConsentState::Unconfirmed, ConsentState::Granted, ConsentState::Refused];
    let consent = |n: usize| Consent {
        channel: Channel::ALL[n % 4],
        state: states[n % 3],
        wording: "w".into(),
        source: sources[n],
        at_ms: 1,
        index: 2,
    };
    Customer {
        id: ID,
        organization: ORG,
        details: details(),
        consents: (0..sources.len()).map(consent).collect(),
        maintenance: Maintenance {
            merged: Some(
                Merge { into: CustomerId(3), at_ms: 4, index: 5, added: details(), has_updated_bookings: Added(None) }
                    .into(),
            ),
            not_duplicates: [CustomerId(6)].into(),
            undone_merges: Added(None),
            former_emails: Added(None),
            maintained_at_ms: Some(7),
        }
        .into(),
        version: 8,
        archived_visits: [booking::customers::activity::ArchivedVisit(9)].into(),
    }
}

fn commands() -> impl Iterator<Item = Command> {
    let answer = ConsentAnswer { channel: Channel::Post, is_granted: true, wording: "w".into(), source: Source::Api };
    let rows = vec![ImportedCustomer { details: details(), consents: vec![answer.clone()], is_partial: Added(None) }];
    let changes = [
        CustomerChange::Edit { expected: 1, details: details() },
        CustomerChange::Merge(CustomerId(2)),
        CustomerChange::Unmerge(CustomerId(3)),
        CustomerChange::NotDuplicate(CustomerId(4)),
        CustomerChange::TakeOrder(order().id),
        CustomerChange::Consent(answer),
        CustomerChange::ConfirmConsent(5),
    ];
    let Command::PlaceOrder(mut sale) = fixture::sell(1, 2) else { unreachable!() };
    (*sale.customer, *sale.consent) = (Some(ID), Some("w".into()));
    let Reservation { organization, hold, buyer, note, until, .. } = Reservation::clone(&reservation());
    let others = [
        Command::CreateCustomer(CreateCustomer { organization, details: details() }.into()),
        Command::EraseCustomer(EraseCustomer { organization, id: ID }),
        Command::ImportCustomers(ImportCustomers { organization, rows }),
        Command::SetCustomerSettings(SetCustomerSettings { organization, settings: settings() }),
        Command::Reserve(
            Reserve {
                organization,
                hold,
                buyer,
                note,
                until,
                customer: Added(Some(ID)),
                more_holds: Added(None),
                waiver: Added(None),
                moves: Added(None),
            }
            .into(),
        ),
        Command::PlaceOrder(sale),
    ];
    others
        .into_iter()
        .chain(changes.map(|change| Command::ChangeCustomer(ChangeCustomer { organization, id: ID, change }.into())))
}

fn later_commands() -> [Command; 3] {
    let (organization, sms_phones) = (ORG, vec![(ContactId::Order(order().id), "p".into())]);
    let rows = vec![ImportedCustomer { details: details(), consents: Vec::new(), is_partial: Added(Some(true)) }];
    [
        Command::ImportCustomers(ImportCustomers { organization, rows }),
        Command::EditCustomerAndBookings(
            EditCustomerAndBookings { organization, id: ID, expected: 1, details: details(), sms_phones }.into(),
        ),
        Command::ReportExport(ReportExport { organization, is_whole: true, customers: 2 }),
    ]
}

pub(super) fn pin(pinned: &mut Pinned) {
    commands().chain(later_commands()).for_each(|command| pinned.pin_command(&command));
    let mut edited = customer();
    *edited.maintenance.former_emails = Some(vec![FormerEmail { email: "f".into(), index: 1 }]);
    *edited.maintenance.merged.as_mut().unwrap().has_updated_bookings = Some(());
    pinned.pin("Record", &Record::Customer(edited.into()));
    pinned.pin("RecordKey", &RecordKey::KeptRefusals(ORG, 1));
    pinned.pin("Record", &Record::KeptRefusals(KeptRefusals(customer().consents).into()));
    let outcomes = [
        RowOutcome::Created(ID),
        RowOutcome::Completed(CustomerId(1)),
        RowOutcome::Unchanged(CustomerId(2)),
        RowOutcome::Refused(Rejection::PlanChanged),
    ];
    pinned.pin("Reply", &Reply::Customer(ID));
    pinned.pin("Reply", &Reply::ImportedCustomers(outcomes.into()));
    pinned.pin("RecordKey", &RecordKey::Customer(ID));
    pinned.pin("RecordKey", &RecordKey::CustomerSettings(ORG));
    for record in [
        Record::Customer(customer().into()),
        Record::CustomerSettings(settings().into()),
        Record::Order(Order { customer: Added(Some(ID)), ..order() }.into()),
        Record::Reservation(Reservation { customer: Added(Some(ID)), ..Reservation::clone(&reservation()) }.into()),
    ] {
        pinned.pin("Record", &record);
    }
    let request = ConsentRequest { organization: ORG, customer: ID, index: 1, language: Some("de".into()) };
    pinned.pin("MessageKind", &MessageKind::ConfirmConsent(request.into()));
    pinned.pin("Object", &Object::Customer(ID));
}
