//! Everything that an organization keeps about one person (GDPR, articles 15 and 20), for them or for staff. A test
//! checks that every kind of record is in one of the two tables.

use std::collections::BTreeSet;
use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::State;
use booking::customers::Customer;
use booking::ids::{CreditId, CustomerId, EntryId, HoldId, MessageId, OrderId, OrganizationId};
use booking::messages::{Message, MessageKind};
use booking::operations::backups::lost_changes::{self as lost, LostChange};
use booking::selling::calls::Party;
use booking::selling::orders::{Buyer, Order};
use booking::selling::waitlist::Entry;
use documents::showtime_view::order_showtimes;
use serde::Serialize;
use serde_json::{Map, Value, json};

use super::account::rights_of_address;
use super::consents::ConsentJson;
use super::credit::CreditJson;
use super::view::{DetailsJson, ProfileJson};
use crate::app::App;
use crate::finance::bank_transfers::credits;
use crate::finance::books::invoices::invoice_json;
use crate::finance::lost_sales;
use crate::finance::terminations::TerminationJson;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::time::Time;
use crate::messages::outbox;
use crate::operations::continuous_backup::lost_changes;
use crate::selling::memberships::view::MembershipJson;
use crate::selling::orders::view::{OrderViewer, view_in};
use crate::selling::packages::season_tickets::Loaded;
use crate::selling::renewal::view::RightViews;
use crate::selling::reservations::ReservationView;
use crate::selling::waitlist;

struct Person<'a> {
    app: &'a App,
    state: &'a State,
    organization: OrganizationId,
    /// The address that the reader has proved; `None` for staff.
    proved: Option<&'a str>,
    emails: Vec<&'a str>,
    customers: Vec<&'a Arc<Customer>>,
    orders: Vec<&'a Arc<Order>>,
    entries: &'a [&'a Arc<Entry>],
    messages: &'a [&'a Arc<Message>],
}

/// A member of the file, the kinds of record that it has, and what writes it.
type Section = (&'static str, &'static [&'static str], fn(&Person<'_>) -> Vec<Value>);

const SECTIONS: &[Section] = &[
    ("customers", &["Customer"], customers),
    ("unsubscribed", &["Unsubscribed"], |p| {
        values(p.emails.iter().filter(|email| !p.state.may_send_optional(p.organization, email)))
    }),
    ("memberships", &["Membership"], |p| {
        let own = p.customers.iter().flat_map(|one| p.state.memberships_of_customer(one.id));
        values(own.map(|one| MembershipJson::new(p.state, one, p.app.now_ms())))
    }),
    ("season_tickets", &["SeasonTicket"], |p| {
        let own = p.customers.iter().flat_map(|one| p.state.season_tickets_of_customer(one.id));
        let loaded = own.filter(|one| p.has_order(one.order)).filter_map(|one| Loaded::new(p.state, one));
        loaded.map(|one| json!(one.json(p.state, p.proved.is_none(), None, p.app.now_ms()))).collect()
    }),
    ("seat_rights", &["SeatRight"], seat_rights),
    ("received_tickets", &[], |p| {
        let all = p.emails.iter().flat_map(|email| p.state.tickets_transferred_to(email));
        let own = all.filter(|(order, _)| order.organization == p.organization);
        values(own.filter_map(|(order, ticket)| {
            let (holder, showtime) = (ticket.holder.as_ref()?, order.part_of(ticket)?.showtime);
            let json = json!({ "ticket": ticket.id, "showtime": showtime, "name": holder.name, "email": holder.email });
            p.is_at(&holder.email, &holder.name).then_some(json)
        }))
    }),
    ("reservations", &["Reservation"], |p| {
        let all = p.state.reservations_of(p.organization, HoldId(0));
        let own = all.filter(|one| p.has_booked(&one.buyer, *one.customer));
        let views = own.filter_map(|one| ReservationView::load(p.state, one, p.state.hold(one.hold)?));
        views.map(|view| json!(view.to_json())).collect()
    }),
    ("calls", &["Call"], calls),
    ("letters", &["Letter"], |p| {
        let is_theirs = |id| p.customers.iter().any(|customer| customer.id == id);
        let letters = values(crate::messages::letters::of_customers(p.app, p.state, p.organization, is_theirs));
        p.without_if_shared(&["address"], letters)
    }),
    ("terminations", &["Termination"], |p| {
        let own = p.state.terminations_of(p.organization).filter(|one| p.has_booked(&one.declaration.sender, None));
        values(own.map(|one| TerminationJson::new(p.state, one)))
    }),
    ("waitlists", &["Entry", "Invited"], |p| {
        let own = p.entries.iter().filter(|one| one.organization == p.organization && p.has_booked(&one.buyer, None));
        values(own.map(|entry| waitlist::view(p.app, p.state, entry, true)))
    }),
    ("sale_alerts", &["Alert"], |p| {
        let is_own = |id| p.state.showtime(id).is_some_and(|showtime| showtime.organization == p.organization);
        let own = p.state.alerts().filter(|(showtime, alert)| is_among(&p.emails, &alert.to) && is_own(*showtime));
        values(own.map(|(showtime, alert)| json!({ "showtime": showtime, "at": Time(alert.requested_at_ms) })))
    }),
    ("credit", &["Gift"], |p| match p.proved {
        Some(email) => values(CreditJson::spendable(p.state, p.state.credit_of_address(p.organization, email))),
        None => Vec::new(),
    }),
    ("invoices", &["Invoice"], |p| {
        let invoices = p.orders.iter().flat_map(|order| p.state.invoices_of(order.id));
        values(invoices.map(|one| invoice_json(p.state, one, p.state.now_ms())))
    }),
    ("bank_transfers", &["Credit"], |p| {
        let all = (!p.orders.is_empty()).then(|| p.state.credits_before(p.organization, CreditId(u128::MAX), false));
        let own = all.into_iter().flatten().filter(|credit| credit.orders.last().is_some_and(|id| p.has_order(*id)));
        values(own.map(|credit| credits::view(p.state, credit)))
    }),
    ("lost_changes", &["LostChange"], |p| {
        let is_theirs = |person: &lost::Person| {
            person.contact.as_ref().is_some_and(|contact| p.has_booked(contact, person.customer))
        };
        let own = p.state.lost_changes().filter(|change| change.organization == Some(p.organization));
        values(own.filter_map(|change| {
            let people: Vec<_> = change.people.iter().filter(|person| is_theirs(person)).cloned().collect();
            // The values are those of the first person.
            let has_values = change.people.first().is_some_and(is_theirs) && !p.is_shared();
            let changes = if has_values { change.changes.clone() } else { Vec::new() };
            (!people.is_empty())
                .then(|| lost_changes::view(p.state, &LostChange { people, changes, ..LostChange::clone(change) }))
        }))
    }),
    ("lost_sales", &["LostSale"], |p| {
        let all = p.state.lost_sales().filter(|sale| sale.organization == p.organization);
        let own = all.filter(|sale| {
            sale.order.as_ref().is_some_and(|lost| p.has_booked(&lost.order.buyer, *lost.order.customer))
        });
        values(own.filter_map(|sale| lost_sales::view(p.state, sale)))
    }),
    ("messages", &["Message"], |p| {
        let all = p.messages.iter().filter(|message| message.organization == Some(p.organization));
        values(all.filter(|message| p.has_message(message)).map(|message| outbox::view(p.app, p.state, message, false)))
    }),
];

/// The kinds of record that are in the file as the account, or as the orders.
const BESIDE_SECTIONS: &[&str] = &["User", "Session", "Grant", "Order", "Contact", "Disputes", "Posting"];

/// Each reason for leaving records out of a person's file, with the kinds that it covers.
pub const NOT_PERSONAL: &[(&str, &[&str])] = &[
    (
        "What is on sale, because it is the same for everybody.",
        &[
            "Venue",
            "VenueNotes",
            "VenueViews",
            "Plan",
            "Event",
            "Intervals",
            "Showtime",
            "Block",
            "Briefing",
            "Waitlist",
            "ExtraDate",
            "Queue",
            "Image",
            "ImageLook",
            "Voucher",
            "Package",
            "Renewal",
            "Extra",
            "Fund",
            "Scheme",
            "Prices",
            "Mailing",
            "Cells",
            "Areas",
            "Example",
        ],
    ),
    (
        "Settings, keys and the audit log, because they are about the organisation, its staff and its machines.",
        &[
            "Organization",
            "CustomerSettings",
            "Retention",
            "Schedule",
            "QuietHours",
            "Template",
            "Sites",
            "Invoicing",
            "Accounting",
            "ReportSchedule",
            "BankAccount",
            "GiftShop",
            "ApiKey",
            "SigningKey",
            "Client",
            "Webhook",
            "Merchant",
            "Wallet",
            "AuditEntry",
            "Meta",
            "Pauses",
            "TimeChanges",
            "Backup",
            "Restore",
            "Certificates",
            "MailSettings",
            "Succession",
            "LostSalesSearch",
        ],
    ),
    (
        "Totals, summaries and copies, because what they have of a person is in the other records.",
        &[
            "Till",
            "ProviderPayout",
            "ClosedMonth",
            "Opening",
            "StatementEnd",
            "ColumnMapping",
            "BalanceCursor",
            "BalanceChange",
            "Payee",
            "Updated",
            "ChangeEvent",
            "Horizon",
            "ArchiveSegment",
            "OrderArchive",
            "ArchiveGap",
            "ArchivedShowtime",
            "ArchivedDay",
            "ArchivedUses",
            "ArchivedReferences",
            "ArchivedGift",
        ],
    ),
    (
        "Baskets, places in a queue, unused links and work that is under way, because they are gone before long.",
        &[
            "Hold",
            "Arrivals",
            "AdmissionBatch",
            "Claim",
            "Retired",
            "Link",
            "Task",
            "PaymentReminder",
            "Delivery",
            "Pass",
            "IdempotencyRecord",
        ],
    ),
    ("Refusals of erased people and old ticket codes, because only hashes are kept.", &["KeptRefusals", "Imported"]),
];

pub fn personal_kinds() -> impl Iterator<Item = &'static str> {
    SECTIONS.iter().flat_map(|(_, kinds, _)| *kinds).chain(BESIDE_SECTIONS).copied()
}

fn values(items: impl IntoIterator<Item = impl Serialize>) -> Vec<Value> {
    items.into_iter().map(|item| json!(item)).collect()
}

fn remove_fields(value: &mut Value, fields: &[&str]) {
    if let Some(object) = value.as_object_mut() {
        object.retain(|name, _| !fields.contains(&name.as_str()));
        object.values_mut().for_each(|inner| remove_fields(inner, fields));
    }
    value.as_array_mut().into_iter().flatten().for_each(|inner| remove_fields(inner, fields));
}

fn is_among(emails: &[&str], email: &str) -> bool {
    emails.iter().any(|own| own.eq_ignore_ascii_case(email))
}

impl Person<'_> {
    fn has_order(&self, id: OrderId) -> bool {
        self.orders.binary_search_by_key(&id, |order| order.id).is_ok()
    }

    /// Whether the reader has proved an address that several people have, and so may be any of them.
    fn is_shared(&self) -> bool {
        self.proved.is_some() && self.customers.len() > 1
    }

    fn without_if_shared(&self, fields: &[&str], mut items: Vec<Value>) -> Vec<Value> {
        for item in items.iter_mut().filter(|_| self.is_shared()) {
            remove_fields(item, fields);
        }
        items
    }

    /// The owner of an address gets all that has it. Staff get only one person of a household.
    fn is_at(&self, email: &str, name: &str) -> bool {
        let is_meant =
            |one: &&Arc<Customer>| one.details.has_name(name) || !self.state.is_or_was_housemates(one, email);
        is_among(&self.emails, email) && (self.proved.is_some() || self.customers.iter().any(is_meant))
    }

    fn has_booked(&self, buyer: &Buyer, customer: Option<CustomerId>) -> bool {
        match customer.and_then(|id| self.state.customer(id)).filter(|_| self.proved.is_none()) {
            Some(customer) => self.customers.iter().any(|own| own.id == customer.id),
            None => self.is_at(&buyer.email, &buyer.name),
        }
    }

    /// At an address that a household shares, staff get only what is known to be about this person.
    fn has_message(&self, message: &Message) -> bool {
        let is_own = |id| self.state.customer(id).is_some_and(|found| self.customers.contains(&found));
        if self.proved.is_some() {
            true
        } else if let Some(order) = message.kind.order() {
            self.has_order(order)
        } else if let MessageKind::Member(about) = &message.kind {
            is_own(about.customer)
        } else if let MessageKind::SeatRight(about) = &message.kind {
            self.customers.iter().flat_map(|one| self.state.rights_of_customer(one.id)).any(|one| one.id == about.right)
        } else {
            !self.customers.iter().any(|one| self.state.is_or_was_housemates(one, &message.to))
        }
    }

    /// Without the empty ones.
    fn sections(mut self) -> Map<String, Value> {
        self.orders.sort_by_key(|order| order.id);
        let all = SECTIONS.iter().map(|(name, _, write)| {
            ((*name).to_owned(), self.without_if_shared(&["phone", "text_messages_to"], write(&self)))
        });
        all.filter(|(_, items)| !items.is_empty()).map(|(name, items)| (name, items.into())).collect()
    }
}

fn customers(p: &Person<'_>) -> Vec<Value> {
    let Some(email) = p.proved else { return Vec::new() };
    values(p.customers.iter().filter_map(|customer| {
        let record = p.state.record_of_address(customer.id, email)?;
        Some(json!({
            "id": customer.id,
            "details": DetailsJson::new(&p.state.own_details(customer.id, email)?),
            "former_emails": if p.is_shared() { Vec::new() } else { p.state.former_emails(record.id) },
            "consents": ConsentJson::own(p.state, customer.id),
            "consent_history": record.consents.iter().map(ConsentJson::new).collect::<Vec<_>>(),
        }))
    }))
}

/// Also a place on a package's waitlist.
fn seat_rights(p: &Person<'_>) -> Vec<Value> {
    let own = p.customers.iter().flat_map(|customer| match p.proved {
        Some(email) => rights_of_address(p.state, customer, email),
        None => p.state.rights_of_customer(customer.id).collect(),
    });
    let views = own.filter_map(|right| Some(RightViews::new(p.state, right.package, p.app.now_ms())?.for_staff(right)));
    values(views)
}

fn calls(p: &Person<'_>) -> Vec<Value> {
    let all = p.state.cancelled_reservations(p.organization);
    let cancelled = all.filter(|(.., one)| p.has_booked(&one.buyer, one.customer)).map(|(id, party, _)| (id, party));
    let ordered = p.orders.iter().flat_map(|order| order.each_showtime().map(|id| (id, Party::Order(order.id))));
    let own: BTreeSet<_> = cancelled.chain(ordered).collect();
    values(own.into_iter().filter_map(|(showtime, party)| {
        let (_, call) = p.state.calls_at(showtime).find(|(other, _)| *other == party)?;
        let reservation = call.reservation.as_ref().map(|one| {
            let Buyer { name, email, phone, .. } = &one.buyer;
            json!({ "name": name, "email": email, "phone": phone, "places": one.places, "note": one.note })
        });
        let rung_at = call.rung.map(|rung| Time(rung.at_ms));
        Some(json!({ "showtime": showtime, "rung_at": rung_at, "cancelled_reservation": reservation }))
    }))
}

/// Scans the waitlists and the outbox, once for all organizations.
fn entries_and_messages<'s>(state: &'s State, emails: &[&str]) -> (Vec<&'s Arc<Entry>>, Vec<&'s Arc<Message>>) {
    let entries = state.entries(EntryId(0)).filter(|entry| is_among(emails, &entry.buyer.email));
    (entries.collect(), state.messages_from(MessageId(0)).filter(|message| is_among(emails, &message.to)).collect())
}

/// One object for each organization that has anything of an address besides its orders.
pub(crate) fn of_address(app: &App, state: &State, email: &str, orders: &[&Arc<Order>]) -> Vec<Value> {
    let (entries, messages) = &entries_and_messages(state, &[email]);
    let all = state.organizations().filter_map(|one| {
        let (organization, proved, emails) = (one.id, Some(email), vec![email]);
        let customers = state.customers_by_email(organization, email).collect();
        let orders = orders.iter().copied().filter(|order| order.organization == organization).collect();
        let mut json =
            Person { app, state, organization, proved, emails, customers, orders, entries, messages }.sections();
        (!json.is_empty()).then(|| {
            json.extend([("id".to_owned(), json!(one.id)), ("name".to_owned(), json!(one.name))]);
            json.into()
        })
    });
    all.collect()
}

#[utoipa::path(get, path = "/api/v1/customers/{customer}/data", tag = "Customers",
    summary = "Download everything about a customer",
    description = "The `customer` with the staff's notes, their `orders`, and whatever else they have, such as \
        `memberships`, `seat_rights` and `waitlists`.",
    responses((status = 200, description = "Their data", body = Object)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<CustomerId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Local)?).await?;
    let customer = super::find(&app, &request.caller, id).await?;
    let (app, copy, organization) = (&app, app.cluster.detach(), customer.organization);
    let state = copy.state();
    let emails: Vec<_> =
        customer.details.emails.iter().map(|email| &**email).chain(state.former_emails(customer.id)).collect();
    let (entries, messages) = &entries_and_messages(state, &emails);
    let orders: Vec<_> = state.orders_of_customer(customer.id).collect();
    let views = orders.iter().map(|order| {
        json!(view_in(app, || state, order, &order_showtimes(state, order).unwrap_or_default(), OrderViewer::Staff))
    });
    let profile = ProfileJson::new(state, &customer, request.caller.can_sell(organization), app.now_ms());
    let first = [("customer".to_owned(), json!(profile)), ("orders".to_owned(), views.collect())];
    let customers = vec![&customer];
    let mut json =
        Person { app, state, organization, proved: None, emails, customers, orders, entries, messages }.sections();
    json.extend(first);
    Ok(ApiResponse::ok(&json)?.at_index(copy.index()))
}
