//! Scanning tickets at the door, and transferring them to other people. Entries and exits of a ticket must alternate,
//! across all doors and nodes. Offline scans are judged by the time they were made, and wrong admissions are reported
//! as conflicts. `attendance` counts the visitors, and `guests` adds a guest list. Ticket codes are parsed and
//! verified in `api`.

mod attendance;
pub(crate) mod guests;

use serde::{Deserialize, Serialize};
use std::sync::Arc;

use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{Actor, ScanTicket, TransferHeldTicket, TransferTicket, UndoAdmission, UndoTransfer, text};
use crate::finance::refunds::find;
use crate::ids::{OrderId, OrganizationId, ShowtimeId, TicketId};
use crate::operations::archive::ArchiveKey;
use crate::selling::orders::{Order, OrderStep, Ticket, add_step, change};
use crate::state::{Context, State};
use crate::{limits, messages, rules_version};

pub(crate) use attendance::Attendances;
pub use attendance::{Attendance, Gate, Presence};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Direction {
    In,
    /// After leaving, the ticket can be used to enter again.
    Out,
}

/// The last successful entry or exit with a ticket.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Admission {
    pub direction: Direction,
    /// When the ticket was scanned. For an offline scan, this is before it was recorded.
    pub at_ms: u64,
    /// The venue's name for the door.
    pub gate: Box<str>,
    /// How many times the ticket has been used to enter.
    pub entries: u16,
}

/// The person to whom a ticket was transferred.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Holder {
    pub name: Box<str>,
    pub email: Box<str>,
}

impl Holder {
    /// Whether this is the holder's e-mail address, ignoring case.
    pub fn has_email(&self, address: &str) -> bool {
        text::is_same_address(&self.email, address)
    }
}

/// The result of a scan. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Verdict {
    /// The visitor may enter.
    Admitted,
    /// The visitor has left.
    Left,
    /// Somebody is already inside with this ticket. The fields describe that entry.
    AlreadyInside { at_ms: u64, gate: Box<str> },
    /// An exit scan, but nobody is inside with this ticket.
    NotInside,
    /// The ticket is for this other showtime.
    WrongShowtime(ShowtimeId),
    /// The ticket was refunded, exchanged or returned for resale.
    Void,
    /// The code is out of date: the ticket has since been transferred or reissued.
    Replaced,
    /// The organization has no such ticket.
    Unknown,
    /// An offline scan that was valid when it was made, but another door has admitted the same ticket since. The fields
    /// describe that later entry.
    LetInSince { at_ms: u64, gate: Box<str> },
    /// It had passed, and staff have said that it was a mistake.
    Undone,
}

impl Verdict {
    /// Whether the visitor went through the door.
    pub fn passes(&self) -> bool {
        matches!(self, Self::Admitted | Self::Left | Self::LetInSince { .. })
    }
}

/// A scan, as stored with its ticket.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Scan {
    /// When the ticket was scanned. For an offline scan, this is before `recorded_at_ms`.
    pub at_ms: u64,
    pub recorded_at_ms: u64,
    /// The showtime that the door was admitting to.
    pub showtime: ShowtimeId,
    /// The venue's name for the door.
    pub gate: Box<str>,
    pub direction: Direction,
    pub verdict: Verdict,
    pub by: Actor,
}

impl Scan {
    /// Whether the visitor went through the door.
    pub fn passed(&self) -> bool {
        self.verdict.passes()
    }
}

/// The reply to a scan. Stored in idempotency records, so append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Scanned {
    pub verdict: Verdict,
    pub ticket: TicketId,
    /// `None` if the ticket is unknown.
    pub order: Option<OrderId>,
}

/// Scans a ticket. An invalid ticket gives a verdict rather than a rejection, because the door needs to show the
/// reason.
pub(crate) fn scan(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &ScanTicket,
) -> Result<Box<Scanned>, Rejection> {
    text::at_most("gate", &c.gate, limits::LABEL_CHARS_MAX)?;
    let is_own_showtime = state.showtime(c.showtime).is_some_and(|s| s.organization == c.organization);
    if !is_own_showtime {
        return Err(Rejection::NotFound(Resource::Showtime));
    }
    let order = state.order_of_ticket(c.ticket);
    state.require_in_memory(order.is_none().then_some(ArchiveKey::Ticket(c.ticket)))?;
    let order = order.filter(|o| o.organization == c.organization).cloned();
    let ticket = order.as_ref().and_then(|order| order.ticket(c.ticket));
    let reply = |verdict, order| Ok(Box::new(Scanned { verdict, ticket: c.ticket, order }));
    let (Some(order), Some(ticket)) = (&order, ticket) else { return reply(Verdict::Unknown, None) };
    let showtime = order.parts.get(usize::from(ticket.part)).map_or_default(|part| part.showtime);
    // An offline door supplies the time of the scan, which is capped at the current time.
    // Any other scan follows all earlier ones, even if cluster time has been set back since.
    let after_all_ms = ticket.scans.last().map_or(0, |last| last.at_ms).max(cx.now_ms);
    let at_ms = c.at_ms.map_or(after_all_ms, |at_ms| at_ms.min(cx.now_ms));
    let verdict = judge(ticket, showtime, c, at_ms);
    let scan = Scan {
        at_ms,
        recorded_at_ms: cx.now_ms,
        showtime: c.showtime,
        gate: c.gate.clone(),
        direction: c.direction,
        verdict: verdict.clone(),
        by: actor,
    };
    update_ticket(state, cx, order.id, c.ticket, |ticket| record(ticket, scan));
    if verdict.passes() {
        cx.changes.push(Change::AttendanceChanged(showtime));
    }
    reply(verdict, Some(order.id))
}

/// Lets in the valid tickets of an order that the desk has just sold for a showtime.
pub(crate) fn let_in(state: &mut State, cx: &mut Context, actor: Actor, order: &Order, showtime: ShowtimeId) {
    for ticket in order.valid_tickets_at(showtime) {
        let entry = ScanTicket {
            organization: order.organization,
            showtime,
            ticket: ticket.id,
            generation: ticket.generation,
            direction: Direction::In,
            gate: Box::default(),
            at_ms: None,
        };
        let scanned = scan(state, cx, actor, &entry);
        debug_assert!(scanned.is_ok(), "the showtime is that of the order, which is in memory");
    }
}

/// Takes a ticket's last entry back, with the exit that may have followed it.
pub(crate) fn undo_admission(state: &mut State, cx: &mut Context, c: &UndoAdmission) -> Result<(), Rejection> {
    let order = state.order_of_ticket(c.ticket);
    state.require_in_memory(order.is_none().then_some(ArchiveKey::Ticket(c.ticket)))?;
    let order = order.filter(|order| order.organization == c.organization);
    let found = order.and_then(|order| Some((order.id, order.part_of(order.ticket(c.ticket)?)?.showtime)));
    let (order, showtime) = found.ok_or(Rejection::NotFound(Resource::Ticket))?;
    let scans = state.order(order).and_then(|order| order.ticket(c.ticket)).map_or(&[][..], |ticket| &ticket.scans);
    let entry = scans.iter().rposition(|scan| scan.passed() && scan.direction == Direction::In);
    let entry = entry.ok_or(Conflict::NotAdmitted)?;
    update_ticket(state, cx, order, c.ticket, |ticket| {
        for scan in ticket.scans.iter_mut().skip(entry).filter(|scan| scan.passed()) {
            scan.verdict = Verdict::Undone;
        }
        let entries = ticket.admission.as_ref().map_or(0, |admission| admission.entries).saturating_sub(1);
        ticket.admission = last_admission(&ticket.scans, entries);
    });
    cx.changes.push(Change::AttendanceChanged(showtime));
    Ok(())
}

fn last_admission(scans: &[Scan], entries: u16) -> Option<Box<Admission>> {
    let last = scans.iter().rfind(|scan| scan.passed())?;
    Some(Box::new(Admission { direction: last.direction, at_ms: last.at_ms, gate: last.gate.clone(), entries }))
}

impl Ticket {
    /// When it was first used to enter.
    pub fn arrived_at_ms(&self) -> Option<u64> {
        self.scans.iter().find(|scan| scan.passed()).map(|scan| scan.at_ms)
    }
}

/// The index at which to insert a scan made at `at_ms`: after all scans made up to and including that time.
fn insertion_index(scans: &[Scan], at_ms: u64) -> usize {
    scans.partition_point(|scan| scan.at_ms <= at_ms)
}

/// The verdict for a scan. Scans are judged in the order in which they were made, not the order in which they were
/// recorded. So if the ticket was admitted after an offline scan was made, that scan still passes, with the verdict
/// `LetInSince`.
fn judge(ticket: &Ticket, showtime: ShowtimeId, c: &ScanTicket, at_ms: u64) -> Verdict {
    if showtime != c.showtime {
        return Verdict::WrongShowtime(showtime);
    }
    if !ticket.is_valid() {
        return Verdict::Void;
    }
    if ticket.generation != c.generation {
        return Verdict::Replaced;
    }
    let (before, since) = ticket.scans.split_at_checked(insertion_index(&ticket.scans, at_ms)).unwrap_or_default();
    let inside = before.iter().rfind(|scan| scan.passed()).filter(|scan| scan.direction == Direction::In);
    let entered = since.iter().find(|scan| scan.passed()).filter(|scan| scan.direction == Direction::In);
    match (c.direction, inside, entered) {
        (Direction::In, Some(entry), _) => Verdict::AlreadyInside { at_ms: entry.at_ms, gate: entry.gate.clone() },
        (Direction::In, None, Some(entry)) => Verdict::LetInSince { at_ms: entry.at_ms, gate: entry.gate.clone() },
        (Direction::In, None, None) => Verdict::Admitted,
        (Direction::Out, Some(_), _) => Verdict::Left,
        (Direction::Out, None, _) => Verdict::NotInside,
    }
}

/// Adds a scan to its ticket and updates the ticket's admission. Beyond [`limits::SCANS_PER_TICKET_MAX`], drops the
/// oldest unsuccessful scan, or the oldest scan if all were successful.
fn record(ticket: &mut Ticket, scan: Scan) {
    let entered = scan.passed() && scan.direction == Direction::In;
    let entries = ticket.admission.as_ref().map_or(0, |a| a.entries).saturating_add(u16::from(entered));
    let mut scans = std::mem::take(&mut ticket.scans).into_vec();
    scans.insert(insertion_index(&scans, scan.at_ms), scan);
    ticket.admission = last_admission(&scans, entries).or_else(|| ticket.admission.take());
    if scans.len() > limits::SCANS_PER_TICKET_MAX {
        let oldest = scans.iter().position(|scan| !scan.passed()).unwrap_or(0);
        scans.remove(oldest);
    }
    ticket.scans = scans.into();
}

/// Whether a ticket's scans are consistent with its admission. Used by the invariant checks.
pub(crate) fn scans_are_consistent(ticket: &Ticket) -> bool {
    let scans = &ticket.scans;
    let sorted = scans.is_sorted_by_key(|scan| scan.at_ms);
    let last = scans.iter().rfind(|scan| scan.passed()).map(|scan| (scan.direction, scan.at_ms, &scan.gate));
    let entries = scans.iter().filter(|scan| scan.passed() && scan.direction == Direction::In).count();
    let admission = ticket.admission.as_ref();
    let counted = admission.map_or(0, |admission| usize::from(admission.entries));
    let complete = scans.len() < limits::SCANS_PER_TICKET_MAX;
    sorted
        && scans.len() <= limits::SCANS_PER_TICKET_MAX
        && last == admission.map(|admission| (admission.direction, admission.at_ms, &admission.gate))
        && (entries == counted || (!complete && entries < counted))
}

fn update_ticket(state: &mut State, cx: &mut Context, order: OrderId, id: TicketId, update: impl FnOnce(&mut Ticket)) {
    change(state, cx, order, |order, _| {
        if let Some(ticket) = order.tickets.iter_mut().find(|ticket| ticket.id == id) {
            update(ticket);
        }
    });
}

/// Transfers a ticket on behalf of its buyer or of staff.
pub(crate) fn transfer(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &TransferTicket,
) -> Result<Arc<Order>, Rejection> {
    if c.unless_transferred.is_some()
        && let Some(order) = state.order_of_ticket(c.ticket)
        && find(state, order.id, c.organization).is_ok()
        && order.ticket(c.ticket).is_some_and(|ticket| ticket.holder.is_some())
    {
        return Err(Conflict::TicketTransferred.into());
    }
    transfer_to(state, cx, actor, c.ticket, c.organization, None, Some(&c.holder))
}

/// Transfers a ticket on behalf of its current holder. Rejected if the ticket has been transferred again in the
/// meantime.
pub(crate) fn transfer_held(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &TransferHeldTicket,
) -> Result<Arc<Order>, Rejection> {
    transfer_to(state, cx, actor, c.ticket, None, Some(c.generation), Some(&c.holder))
}

pub(crate) fn undo_transfer(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &UndoTransfer,
) -> Result<Arc<Order>, Rejection> {
    transfer_to(state, cx, actor, c.ticket, c.organization, None, None)
}

/// Sets the new holder, or with `None` the buyer, and raises the ticket's generation, which invalidates the old code.
fn transfer_to(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    id: TicketId,
    organization: Option<OrganizationId>,
    expected_generation: Option<u16>,
    holder: Option<&Holder>,
) -> Result<Arc<Order>, Rejection> {
    if let Some(holder) = holder {
        text::name("name", &holder.name)?;
        text::at_most("email", &holder.email, limits::NAME_CHARS_MAX)?;
    }
    let order = state.order_of_ticket(id).map(|order| order.id).ok_or(Rejection::NotFound(Resource::Ticket))?;
    let order = find(state, order, organization).map_err(|_| Rejection::NotFound(Resource::Ticket))?;
    let ticket = order.ticket(id).ok_or(Rejection::NotFound(Resource::Ticket))?;
    if expected_generation.is_some_and(|generation| generation != ticket.generation || ticket.holder.is_none()) {
        return Err(Conflict::TicketTransferred.into());
    }
    if !ticket.is_valid() {
        return Err(order.void_reason(ticket).unwrap_or(Conflict::TicketRefunded).into());
    }
    if ticket.admission.is_some() {
        return Err(Conflict::TicketUsed.into());
    }
    if holder.is_none() && ticket.holder.is_none() {
        return Err(Conflict::NotTransferred.into());
    }
    if holder.is_some() && ticket.generation >= limits::TRANSFERS_PER_TICKET_MAX {
        return Err(Conflict::TooManyTransfers.into());
    }
    update_ticket(state, cx, order.id, id, |ticket| {
        ticket.generation += 1;
        ticket.holder = holder.cloned().map(Box::new);
    });
    let part = order.parts.get(usize::from(ticket.part));
    cx.changes.extend(part.map(|part| Change::AttendanceChanged(part.showtime)));
    let step = if holder.is_some() { OrderStep::Transferred(id) } else { OrderStep::Reissued(id) };
    // The former holder knows the number.
    let renumbers = holder.is_none() && state.follows(rules_version::ATTENDEES);
    change(state, cx, order.id, |order, now_ms| {
        if renumbers {
            order.renumber(id);
        }
        add_step(order, now_ms, actor, step);
    });
    // A holder who passes the ticket on knows that it is gone.
    if expected_generation.is_none() {
        messages::orders::notify_taken_back(state, cx, &order, ticket);
    }
    messages::orders::notify_transferred(state, cx, order.id, id);
    find(state, order.id, organization)
}
