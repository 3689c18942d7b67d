//! Recognises the tickets of a file that were imported before, although the file or the plan has changed since.
//!
//! A ticket with a known code, or on an unchanged line, is recognised by its hash. Each of the others is compared with
//! the imported tickets of its event that the file does not list. It is one of them if the place is the same and
//! nothing about the buyer has been contradicted. If the two merely have something in common, staff are asked. Two
//! codes are two tickets, unless staff say otherwise of one buyer's standing places.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use booking::State;
use booking::catalogue::plans::Plan;
use booking::command::{ImportCompletion, ImportOrder, ImportTicket};
use booking::ids::{EventId, OrderId, ShowtimeId};
use booking::selling::orders::{Buyer, Order, Payment, Ticket, TicketPlace};
use documents::showtime_view::ShowtimeView;
use documents::time;
use itertools::Itertools as _;
use search::names::key;

use super::builder::{Import, LineIssue};
use super::{LineBody, codes};

/// How many tickets with one name or address are compared with a line. Beyond that, staff are asked.
const COMPARED_MAX: usize = 200;

/// What a ticket is compared by.
struct Identity {
    event: EventId,
    showtime: ShowtimeId,
    /// The id of the seat or area.
    place: Box<str>,
    is_seat: bool,
    /// The order number, the e-mail address and the name. Any may be empty.
    buyer: [String; 3],
    price: i64,
    hash: u128,
}

impl Identity {
    fn new(view: &ShowtimeView, plan: &Plan, number: &str, buyer: &Buyer, ticket: ImportTicket) -> Self {
        let place = match ticket.place {
            TicketPlace::Seat(seat) => plan.seats.get(seat as usize).map(|seat| &seat.id),
            TicketPlace::Area(area) => plan.areas.get(usize::from(area)).map(|area| &area.id),
        };
        Self {
            event: view.showtime.event,
            showtime: view.showtime.id,
            place: place.cloned().unwrap_or_default(),
            is_seat: matches!(ticket.place, TicketPlace::Seat(_)),
            buyer: [number, &buyer.email, &buyer.name].map(key),
            price: ticket.price,
            hash: ticket.code,
        }
    }

    fn has_code(&self) -> bool {
        codes::is_code(self.hash)
    }

    fn has_number(&self) -> bool {
        let [number, ..] = &self.buyer;
        !number.is_empty()
    }

    /// Whether the two have different e-mail addresses or names.
    fn contradicts(&self, other: &Self) -> bool {
        let mut details = self.buyer.iter().zip(&other.buyer).skip(1);
        details.any(|(own, other)| !own.is_empty() && !other.is_empty() && own != other)
    }

    /// Whether a ticket in the same place is this one beyond doubt.
    fn is(&self, other: &Self) -> bool {
        let given = self.buyer.iter().zip(&other.buyer).filter(|(own, other)| !own.is_empty() && !other.is_empty());
        let has_same_number = self.has_number() && self.buyer.first() == other.buyer.first();
        let has_evidence = self.is_seat || self.buyer == other.buyer || given.clone().next().is_some();
        let is_consistent = has_evidence && given.clone().all(|(own, other)| own == other);
        !(self.has_code() && other.has_code()) && (has_same_number || is_consistent)
    }

    /// What it could have in common with the same ticket after a correction, most telling first.
    fn clues(&self) -> impl Iterator<Item = Clue<'_>> {
        let details = self.buyer.iter().enumerate().filter(|(_, text)| !text.is_empty());
        let seat = self.is_seat.then_some(Clue::Seat(self.showtime, &self.place));
        let area = (!self.is_seat).then_some(Clue::Area(self.showtime, &self.place));
        let has_buyer = details.clone().next().is_some();
        let buyer_in_area =
            area.filter(|_| has_buyer).map(|_| Clue::BuyerInArea(self.showtime, &self.place, &self.buyer));
        let details = details.map(|(nth, text)| Clue::Buyer(self.event, nth, text));
        seat.into_iter().chain(buyer_in_area).chain(details).chain(area)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Clue<'a> {
    Seat(ShowtimeId, &'a str),
    BuyerInArea(ShowtimeId, &'a str, &'a [String; 3]),
    Buyer(EventId, usize, &'a str),
    Area(ShowtimeId, &'a str),
}

/// What two tickets in one place must share to be compared. The closest matches are made first.
#[derive(Clone, Copy)]
enum Likeness {
    BuyerAndPrice,
    Buyer,
    /// One of the buyer's details.
    Detail(usize),
    Seat,
}

impl Likeness {
    const ALL: [Self; 6] =
        [Self::BuyerAndPrice, Self::Buyer, Self::Detail(0), Self::Detail(1), Self::Detail(2), Self::Seat];

    fn key(self, ticket: &Identity) -> Option<(ShowtimeId, &str, &[String], i64)> {
        let (details, price): (&[String], i64) = match self {
            Self::BuyerAndPrice => (&ticket.buyer, ticket.price),
            Self::Buyer => (&ticket.buyer, 0),
            Self::Detail(nth) => (std::slice::from_ref(ticket.buyer.get(nth).filter(|text| !text.is_empty())?), 0),
            Self::Seat => (ticket.is_seat.then_some(&[])?, 0),
        };
        Some((ticket.showtime, &ticket.place, details, price))
    }
}

/// A ticket that was imported before.
struct Earlier<'a> {
    identity: Identity,
    order: &'a Order,
    ticket: &'a Ticket,
    /// Its position in the order.
    nth: u16,
}

impl Earlier<'_> {
    fn description(&self, state: &State) -> Option<String> {
        let part = self.order.part_of(self.ticket)?;
        let view = ShowtimeView::with_plan(state, part.showtime, part.places.plan)?;
        let zone = &view.showtime.details.zone;
        let day = time::format_wall_time(view.showtime.details.starts_at_ms, zone);
        let Buyer { name, email, .. } = &self.order.buyer;
        let parts = [number_of(self.order), name, email, &view.label(self.ticket.place), &day];
        Some(parts.into_iter().filter(|text| !text.is_empty()).join(", "))
    }
}

fn number_of(order: &Order) -> &str {
    if let Payment::Imported(number) = &order.payment { number } else { "" }
}

/// The single tickets that were imported into the file's showtimes, and into those of their events that are to come.
fn earlier_tickets<'a>(state: &'a State, views: &[ShowtimeView]) -> Vec<Earlier<'a>> {
    let events: BTreeSet<EventId> = views.iter().map(|view| view.showtime.event).collect();
    let upcoming = events.into_iter().flat_map(|event| state.showtimes_of(event));
    let upcoming = upcoming.filter(|showtime| showtime.details.starts_at_ms > state.now_ms());
    let ids: BTreeSet<ShowtimeId> = upcoming.chain(views.iter().map(|view| &view.showtime)).map(|one| one.id).collect();
    let mut all = Vec::new();
    for view in ids.into_iter().filter_map(|id| ShowtimeView::current(state, id)) {
        for order in state.orders_of_showtime(view.showtime.id).filter(|order| order.season_seats().is_empty()) {
            let tickets = (0..).zip(order.tickets.iter()).zip(state.old_codes(order.id));
            all.extend(tickets.filter_map(|((nth, ticket), code)| {
                let part = order.part_of(ticket).filter(|part| part.showtime == view.showtime.id)?;
                let price = ticket.line(order)?.price;
                let old = ImportTicket { code: *code, showtime: 0, place: ticket.place, ticket_type: 0, price };
                let identity = Identity::new(&view, state.plan(part.places.plan)?, number_of(order), &order.buyer, old);
                Some(Earlier { identity, order, ticket, nth })
            }));
        }
    }
    all
}

/// A ticket of the file.
struct Listed {
    identity: Identity,
    /// The index of its order in the command.
    order: usize,
    line: usize,
    /// The answer of staff.
    is_new: Option<bool>,
    verdict: Verdict,
}

/// Each number is the index of an earlier ticket.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Verdict {
    New,
    /// Its code belongs to a ticket of another event.
    Elsewhere,
    Same(usize),
    /// Staff have said that it is an earlier ticket: the one that they named, or else the most likely.
    Answered(usize),
    Maybe(usize),
}

struct Matching<'a> {
    earlier: &'a [Earlier<'a>],
    /// The indexes of the earlier tickets that the file has turned out to list.
    found: BTreeSet<usize>,
}

impl<'a> Matching<'a> {
    fn unlisted(&self) -> impl DoubleEndedIterator<Item = (usize, &'a Earlier<'a>)> {
        self.earlier.iter().enumerate().filter(|(at, _)| !self.found.contains(at))
    }

    fn by_hash(&mut self, state: &State, import: &Import, listed: &mut [Listed]) {
        let by_hash: HashMap<u128, usize> = self.unlisted().map(|(at, one)| (one.identity.hash, at)).collect();
        for one in listed {
            if let Some(at) = by_hash.get(&one.identity.hash) {
                self.found.insert(*at);
                one.verdict = Verdict::Same(*at);
            } else if state.ticket_of_old_code(import.command.organization, one.identity.hash).is_some() {
                one.verdict = Verdict::Elsewhere;
            }
        }
    }

    fn by_likeness(&mut self, likeness: Likeness, listed: &mut [Listed]) {
        let keyed = self.unlisted().rev().filter_map(|(at, one)| Some((likeness.key(&one.identity)?, (at, one))));
        let mut alike = keyed.into_group_map();
        for Listed { identity, verdict, .. } in listed.iter_mut().filter(|one| one.verdict == Verdict::New) {
            let Some(all) = likeness.key(identity).and_then(|key| alike.get_mut(&key)) else { continue };
            if let Some(from_end) = all.iter().rev().take(COMPARED_MAX).position(|(_, old)| identity.is(&old.identity))
            {
                let (at, _) = all.remove(all.len() - 1 - from_end);
                self.found.insert(at);
                *verdict = Verdict::Same(at);
            }
        }
    }

    /// Tickets with one description differ in nothing that staff could see, so any of them will do.
    fn by_answer(&mut self, state: &State, lines: &[LineBody], listed: &mut [Listed]) {
        let described = self.unlisted().rev().filter_map(|(at, one)| Some((one.description(state)?, at)));
        let mut described = described.into_group_map();
        for one in listed.iter_mut().filter(|one| one.verdict == Verdict::New && one.is_new == Some(false)) {
            let mut named = lines.get(one.line).into_iter().flat_map(|line| &line.same_as);
            if let Some(at) = named.find_map(|text| described.get_mut(text)?.pop()) {
                self.found.insert(at);
                one.verdict = Verdict::Answered(at);
            }
        }
    }

    /// The tickets that staff have called the same come first, because each leaves one doubt fewer.
    fn by_clues(&mut self, listed: &mut [Listed]) {
        let mut suspects: HashMap<(Clue<'_>, bool, bool), Vec<usize>> = HashMap::new();
        for (at, Earlier { identity, ticket, .. }) in self.unlisted().rev() {
            // A ticket that was cancelled in both systems must not put every later one in its area in doubt.
            for clue in identity.clues().filter(|clue| ticket.is_valid() || !matches!(clue, Clue::Area(..))) {
                suspects.entry((clue, identity.has_code(), identity.has_number())).or_default().push(at);
            }
        }
        let open = listed.iter_mut().filter(|one| one.verdict == Verdict::New && one.is_new != Some(true));
        for Listed { identity: own, is_new, verdict, .. } in open.sorted_by_key(|one| one.is_new.is_none()) {
            let mut kinds = own.clues().cartesian_product([(false, false), (false, true), (true, false), (true, true)]);
            let suspect = kinds.find_map(|(clue, (has_code, has_number))| {
                // Another order number needs more than the area in common, or than the buyer of another seat.
                let is_weak = matches!(clue, Clue::Area(..)) || (own.is_seat && matches!(clue, Clue::Buyer(_, 1.., _)));
                let is_other_order = has_number && own.has_number() && is_weak;
                // A seat with another code is refused as taken, but nothing would stop a standing place.
                let is_other_code = has_code && own.has_code() && !matches!(clue, Clue::BuyerInArea(..));
                let is_excluded = is_other_order || is_other_code;
                let all = suspects.get_mut(&(clue, has_code, has_number)).filter(|_| !is_excluded)?;
                while all.pop_if(|at| self.found.contains(at)).is_some() {}
                all.last().copied()
            });
            let Some(at) = suspect else { continue };
            self.found.extend(is_new.map(|_| at));
            *verdict = if is_new.is_some() { Verdict::Answered(at) } else { Verdict::Maybe(at) };
        }
    }
}

/// The codes and contact details that the file has, and the earlier orders lack.
fn completions(
    state: &State,
    orders: &[ImportOrder],
    listed: &[Listed],
    earlier: &[Earlier<'_>],
) -> Vec<ImportCompletion> {
    let mut by_order: BTreeMap<OrderId, Vec<(&Listed, &Earlier<'_>)>> = BTreeMap::new();
    for one in listed {
        if let Verdict::Same(at) | Verdict::Answered(at) = one.verdict
            && let Some(old) = earlier.get(at)
        {
            by_order.entry(old.order.id).or_default().push((one, old));
        }
    }
    let completion = |(order, pairs): (OrderId, Vec<(&Listed, &Earlier<'_>)>)| {
        let with_new_code =
            pairs.iter().filter(|(one, old)| one.identity.has_code() && one.identity.hash != old.identity.hash);
        let codes: Vec<_> = with_new_code.map(|(one, old)| (old.nth, one.identity.hash)).collect();
        // A buyer who is named on only some of an order's lines must not get the tickets of the others.
        let whole = pairs.iter().map(|(one, _)| one.order).all_equal_value().ok();
        // An answer of staff may only find the most likely ticket, which can be somebody else's.
        let certain = pairs.iter().filter(|(one, _)| matches!(one.verdict, Verdict::Same(_))).count();
        let buyer = whole.filter(|_| certain == state.old_codes(order).len()).and_then(|at| orders.get(at));
        let lacks = |buyer: &&Buyer| state.order(order).is_some_and(|order| order.completion_by(buyer).is_some());
        let buyer = buyer.map(|order| &order.buyer).filter(lacks);
        (buyer.is_some() || !codes.is_empty()).then(|| ImportCompletion {
            order,
            codes,
            buyer: buyer.cloned().unwrap_or_default(),
        })
    };
    by_order.into_iter().filter_map(completion).collect()
}

/// Gives each ticket that was imported before its stored hash, so that the rules skip it, and records the doubts.
pub(super) fn recognise(state: &State, import: &mut Import, lines: &[LineBody]) {
    let earlier = earlier_tickets(state, &import.views);
    if earlier.is_empty() {
        return;
    }
    let mut listed = Vec::new();
    for (at, (order, sources)) in import.command.orders.iter().zip(&import.sources).enumerate() {
        listed.extend(order.tickets.iter().zip(sources).filter_map(|(ticket, source)| {
            let view = import.views.get(usize::from(ticket.showtime))?;
            let identity = Identity::new(view, &view.plan, &order.number, &order.buyer, *ticket);
            let is_new = lines.get(source.line)?.is_new;
            Some(Listed { identity, order: at, line: source.line, is_new, verdict: Verdict::New })
        }));
    }
    let mut matching = Matching { earlier: &earlier, found: BTreeSet::new() };
    matching.by_hash(state, import, &mut listed);
    for likeness in Likeness::ALL {
        matching.by_likeness(likeness, &mut listed);
    }
    if lines.iter().any(|line| !line.same_as.is_empty()) {
        matching.by_answer(state, lines, &mut listed);
    }
    matching.by_clues(&mut listed);
    let completions = completions(state, &import.command.orders, &listed, &earlier);
    *import.command.completions = (!completions.is_empty()).then_some(completions);
    let mut reported = BTreeSet::new();
    let tickets = import.command.orders.iter_mut().flat_map(|order| &mut order.tickets);
    for ((ticket, source), one) in tickets.zip(import.sources.iter_mut().flatten()).zip(&listed) {
        let (Verdict::Same(at) | Verdict::Answered(at) | Verdict::Maybe(at)) = one.verdict else { continue };
        let Some(old) = earlier.get(at) else { continue };
        let issue = if let Verdict::Maybe(_) = one.verdict {
            Some(LineIssue::MaybeKnown)
        } else {
            ticket.code = old.identity.hash;
            source.earlier = Some(old.order.id);
            let is_other_buyer = one.identity.contradicts(&old.identity) && reported.insert(old.order.id);
            import.findings.extend(is_other_buyer.then_some((one.line, LineIssue::BuyerChanged)));
            // Only staff know which of the two systems has the right seat.
            let is_moved = (one.identity.showtime, &one.identity.place) != (old.identity.showtime, &old.identity.place);
            (is_moved && old.ticket.is_valid()).then_some(LineIssue::PlaceChanged)
        };
        if let Some(issue) = issue {
            import.findings.push((one.line, issue));
            // A line's code belongs to its first ticket, so that is the one to ask about.
            import
                .earlier_tickets
                .entry((one.line, issue))
                .or_insert_with(|| old.description(state).unwrap_or_default());
        }
    }
}
