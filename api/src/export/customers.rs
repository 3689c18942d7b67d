//! The files about customers, and about the messages that they asked for or were sent.

use booking::State;
use booking::customers::consent::{Channel, ConsentState};
use booking::customers::{Customer, CustomerDetails, CustomerProfile};
use booking::ids::MessageId;
use documents::spreadsheet::Cell;
use serde_json::json;

use super::output::{Output, with};
use super::{Source, Written};
use crate::customers::consents::ConsentJson;
use crate::customers::credit::CreditJson;
use crate::customers::view::RecordJson;
use crate::json::time::Time;
use crate::messages::{announcements, outbox};
use crate::selling::waitlist;

/// The import of customers recognises these.
const COLUMNS: [&str; 21] = [
    "Customer ID",
    "Name",
    "Institution",
    "E-mail",
    "Other e-mails",
    "Phone",
    "Postal address",
    "Tags",
    "Access needs",
    "Notes",
    "Marketing by e-mail",
    "Marketing by e-mail: wording",
    "Marketing by post",
    "Marketing by post: wording",
    "Marketing by phone",
    "Marketing by phone: wording",
    "Marketing by text message",
    "Marketing by text message: wording",
    "Customer number",
    "Salutation",
    "Title",
];

fn unsubscribed<'a>(state: &'a State, customer: &'a Customer) -> impl Iterator<Item = &'a str> {
    let emails = customer.details.emails.iter().map(|email| &**email);
    emails.filter(|email| !state.may_send_optional(customer.organization, email))
}

/// The answer, and the wording of a consent. An address that has unsubscribed counts as a refusal without an answer.
fn answer<'a>(state: &'a State, customer: &'a Customer, channel: Channel) -> [&'a str; 2] {
    match state.consent(customer.id, channel).map(|consent| (consent.state, &*consent.wording)) {
        Some((ConsentState::Granted, wording)) => ["yes", wording],
        Some((ConsentState::Refused, _)) => ["no", ""],
        _ if channel == Channel::Email && unsubscribed(state, customer).next().is_some() => ["no", ""],
        Some((ConsentState::Unconfirmed, _)) | None => ["", ""],
    }
}

pub(super) fn table(source: &Source, output: &mut Output, name: &str) -> Written {
    output.table(name, &COLUMNS)?;
    source.state.customers_before(source.organization, None).try_for_each(|customer| {
        let CustomerDetails { name, is_institution, emails, phone, profile } = &customer.details;
        // The records in JSON have the household.
        let CustomerProfile { postal_address, access_needs, tags, notes, number, salutation, title, household: _ } =
            &**profile;
        let (email, others) = emails.split_at(emails.len().min(1));
        let institution = if *is_institution { "yes" } else { "no" };
        let texts: [&str; 10] = [
            &customer.id.to_string(),
            name,
            institution,
            &email.concat(),
            &others.join(", "),
            phone,
            postal_address,
            &tags.join(", "),
            access_needs,
            notes,
        ];
        let answers = Channel::ALL.into_iter().flat_map(|channel| answer(&source.state, customer, channel));
        let more = [number, salutation, title].map(|text| text.as_deref().unwrap_or_default());
        let texts = texts.into_iter().chain(answers).chain(more);
        output.advance(1);
        output.row(&texts.map(|text| Cell::Text(text.to_owned())).collect::<Vec<_>>())
    })
}

pub(super) fn records(source: &Source, output: &mut Output, name: &str) -> Written {
    output.list(name, |output| {
        source.each(source.state.customers_before(source.organization, None), |state, customer| {
            let records = state.records_of_customer(customer.id);
            let mut consents: Vec<_> = records.iter().flat_map(|record| &record.consents).collect();
            consents.sort_by_key(|consent| consent.index);
            let more = json!({
                "consent_history": consents.into_iter().map(ConsentJson::new).collect::<Vec<_>>(),
                "unsubscribed": unsubscribed(state, customer).collect::<Vec<_>>(),
                "credit": CreditJson::of_customer(state, customer.id),
                "merged": records.iter().skip(1).map(|record| RecordJson::new(state, record)).collect::<Vec<_>>(),
            });
            output.item(&with(RecordJson::new(state, customer), more))
        })
    })
}

pub(super) fn waitlists(source: &Source, output: &mut Output, name: &str) -> Written {
    let entries = source.showtimes().flat_map(|showtime| source.state.entries_of(showtime.id, None));
    output.items(name, entries.map(|entry| waitlist::view(&source.app, &source.state, entry, true)))
}

pub(super) fn sale_alerts(source: &Source, output: &mut Output, name: &str) -> Written {
    let is_own = |id| source.state.showtime(id).is_some_and(|showtime| showtime.organization == source.organization);
    let own = source.state.alerts().filter(|(showtime, _)| is_own(*showtime)).map(|(showtime, alert)| {
        json!({ "showtime": showtime, "email": alert.to, "language": alert.language, "at": Time(alert.requested_at_ms) })
    });
    output.items(name, own)
}

pub(super) fn mailings(source: &Source, output: &mut Output, name: &str) -> Written {
    let mut seen = std::collections::BTreeSet::new();
    let all = source.showtimes().flat_map(|showtime| source.state.mailings_of(showtime.id));
    let own = all.filter(|mailing| seen.insert(mailing.id)).filter_map(|mailing| {
        let more = json!({ "showtimes": mailing.showtimes().collect::<Vec<_>>() });
        Some(with(announcements::mailing_json(&source.app, &source.state, mailing)?, more))
    });
    output.items(name, own)
}

pub(super) fn own_messages(source: &Source) -> impl Iterator<Item = &booking::messages::Message> {
    let all = source.state.messages_from(MessageId(0)).map(|message| &**message);
    all.filter(|message| message.organization == Some(source.organization))
}

pub(super) fn messages(source: &Source, output: &mut Output, name: &str) -> Written {
    output.list(name, |output| {
        source
            .each(own_messages(source), |state, message| output.item(&outbox::view(&source.app, state, message, false)))
    })
}
