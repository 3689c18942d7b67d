//! What staff should know about a row of a subscriber import, judged by the state before the request.

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use booking::State;
use booking::catalogue::plans::Plan;
use booking::customers::importing::RowOutcome;
use booking::customers::is_same_name;
use booking::ids::{CustomerId, TicketId};
use booking::selling::orders::{Buyer, Order, Ticket, TicketPlace};
use booking::selling::packages::renewal::ImportedSubscriber;
use booking::selling::packages::{Package, PackageDates, SeasonSeat, SeasonTicketState};
use serde::Serialize;
use utoipa::ToSchema;

use crate::json::time::Time;

/// A date on which the seat has a single ticket.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TakenEvening)]
struct TakenJson {
    starts_at: Time,
    buyer: String,
    /// Whether the ticket is the subscriber's own, was imported, and is replaced by the season ticket.
    replaced: bool,
}

struct Single<'a> {
    starts_at_ms: u64,
    order: &'a Arc<Order>,
    ticket: &'a Ticket,
}

#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = SubscriberImportNotes)]
pub(super) struct NotesJson {
    /// `true` if somebody who had a seat in the package before this request gets another; otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    added: Option<bool>,
    /// The ticket type that an unchanged seat keeps, if the row names another.
    #[serde(skip_serializing_if = "Option::is_none")]
    kept_type: Option<String>,
    /// For a paid row. The subscriber gets a substitute where the ticket is somebody else's. One of their own that
    /// cannot be replaced refuses the row with `own-ticket`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    taken: Vec<TakenJson>,
}

pub(super) struct Notes<'a> {
    state: &'a State,
    package: &'a Package,
    plan: &'a Plan,
    /// The single tickets for the dates to come, by their seat's label. Only paid rows need them.
    singles: OnceCell<BTreeMap<String, Vec<Single<'a>>>>,
    replaces_unnamed: bool,
    now_ms: u64,
}

impl<'a> Notes<'a> {
    pub(super) fn new(
        state: &'a State,
        package: &'a Package,
        plan: &'a Plan,
        replaces_unnamed: bool,
        now_ms: u64,
    ) -> Self {
        Self { state, package, plan, singles: OnceCell::new(), replaces_unnamed, now_ms }
    }

    fn find_singles(&self) -> BTreeMap<String, Vec<Single<'a>>> {
        let Self { state, package, plan, now_ms, .. } = *self;
        let mut singles: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (_, date) in PackageDates::for_renewal(state, package, now_ms).included() {
            let Some(own_plan) = state.plan(date.details.plan).filter(|own| own.venue == plan.venue) else { continue };
            for order in state.orders_of_showtime(date.id) {
                for ticket in order.valid_tickets_at(date.id).filter(|one| order.season_ticket_of(one).is_none()) {
                    if let TicketPlace::Seat(seat) = ticket.place {
                        let single = Single { starts_at_ms: date.details.starts_at_ms, order, ticket };
                        singles.entry(own_plan.label(seat)).or_default().push(single);
                    }
                }
            }
        }
        singles
    }

    fn singles_of(&self, row: &ImportedSubscriber) -> &[Single<'a>] {
        match row.place {
            TicketPlace::Seat(seat) if row.is_paid.is_some() => {
                self.singles.get_or_init(|| self.find_singles()).get(&self.plan.label(seat)).map_or(&[], Vec::as_slice)
            }
            TicketPlace::Seat(_) | TicketPlace::Area(_) => &[],
        }
    }

    /// Other systems export a subscription's evenings among the sold tickets, and they must not be booked twice.
    fn is_own(&self, row: &ImportedSubscriber, Single { order, ticket, .. }: &Single<'_>) -> bool {
        let Buyer { name, email, .. } = &order.buyer;
        let without_titles =
            |name: &str| name.split(' ').filter(|word| !word.ends_with('.')).collect::<Vec<_>>().join(" ");
        let plain = without_titles(name);
        if name.is_empty() && email.is_empty() {
            return self.replaces_unnamed && order.is_replaceable(ticket);
        }
        row.details.emails.iter().any(|own| own.eq_ignore_ascii_case(email))
            || (!name.is_empty() && row.details.has_name(name))
            || (plain.contains(' ') && is_same_name(&plain, &without_titles(&row.details.name)))
    }

    /// The row's own single tickets. `None` if one of them cannot be replaced.
    pub(super) fn to_replace(&self, row: &ImportedSubscriber) -> Option<Box<[TicketId]>> {
        let own = self.singles_of(row).iter().filter(|one| self.is_own(row, one));
        own.map(|one| one.order.is_replaceable(one.ticket).then_some(one.ticket.id)).collect()
    }

    fn seats_of(&self, customer: CustomerId) -> impl Iterator<Item = &SeasonSeat> {
        let rights = self.state.rights_of_customer(customer).filter(|right| right.state.is_undecided());
        let tickets =
            self.state.season_tickets_of_customer(customer).filter(|one| one.state == SeasonTicketState::Active);
        let seats = rights.flat_map(|right| &right.seats).chain(tickets.map(|one| &one.seat));
        seats.filter(|seat| seat.package == self.package.id)
    }

    fn kept_type(&self, row: &ImportedSubscriber, customer: CustomerId) -> Option<String> {
        let seats = self.seats_of(customer).filter(|seat| seat.is_at(self.plan, row.place));
        let mut types = seats.map(|seat| &seat.ticket_type).peekable();
        let kept = types.peek()?.1.to_string();
        types.all(|(id, name)| !row.allows_type(id, name)).then_some(kept)
    }

    /// `outcome` is `None` for a row that was refused before it was proposed.
    pub(super) fn of(&self, row: &ImportedSubscriber, outcome: Option<&RowOutcome>) -> NotesJson {
        let json = |one: &Single<'_>| TakenJson {
            starts_at: Time(one.starts_at_ms),
            buyer: one.order.buyer.name.to_string(),
            replaced: row.replaces.as_deref().is_some_and(|ids| ids.contains(&one.ticket.id)),
        };
        let taken = self.singles_of(row).iter().map(json).collect();
        match outcome {
            Some(RowOutcome::Unchanged(id)) => {
                NotesJson { kept_type: self.kept_type(row, *id), ..NotesJson::default() }
            }
            Some(RowOutcome::Created(id)) => {
                NotesJson { added: self.seats_of(*id).next().map(|_| true), kept_type: None, taken }
            }
            Some(RowOutcome::Completed(_) | RowOutcome::Housemate(_) | RowOutcome::Refused(_)) | None => {
                NotesJson { taken, ..NotesJson::default() }
            }
        }
    }
}
