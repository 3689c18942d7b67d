//! Builds an import command from the lines of another ticket system's export. Each line is matched to a showtime,
//! place, price and buyer. A line that cannot be matched gets a finding with the reason.

use std::collections::{BTreeMap, HashMap};

use booking::command::{ImportOrder, ImportOrders, ImportShowtime, ImportTicket};
use booking::finance::money::Currency;
use booking::ids::{OrderId, OrganizationId, PlanId, ShowtimeId};
use booking::limits::{IMPORTED_PER_ORDER_MAX, IMPORTED_SHOWTIMES_MAX, LABEL_CHARS_MAX};
use booking::selling::orders::{Buyer, TicketPlace};
use booking::{Added, State};
use documents::money;
use documents::showtime_view::ShowtimeView;
use search::names::{key, tidy};

use super::seats::{SeatIndex, normalize_label};
use super::{ImportBody, LineBody, amounts, codes};
use crate::json::people;

/// A finding about a line. Unless it is a warning, it excludes the line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LineIssue {
    Showtime,
    Place,
    MaybeKnown,
    Taken,
    DuplicateCode,
    RoundedCode,
    Price,
    NoPrice,
    Cancelled,
    Buyer,
    Quantity,
    OneSeat,
    Currency,
    Owes,
    Address,
    OneCode,
    OwesMore,
    OwesChanged,
    BuyerChanged,
    PlaceChanged,
}

impl LineIssue {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Showtime => "showtime",
            Self::Place => "place",
            Self::MaybeKnown => "maybe_known",
            Self::Taken => "taken",
            Self::DuplicateCode => "code_twice",
            Self::RoundedCode => "code_cut",
            Self::Price => "price",
            Self::NoPrice => "no_price",
            Self::Cancelled => "cancelled",
            Self::Buyer => "buyer",
            Self::Quantity => "quantity",
            Self::OneSeat => "one_seat",
            Self::Currency => "currency",
            Self::Address => "address",
            Self::OneCode => "one_code",
            Self::Owes => "owes",
            Self::OwesMore => "owes_more",
            Self::OwesChanged => "owes_changed",
            Self::BuyerChanged => "buyer_changed",
            Self::PlaceChanged => "place_changed",
        }
    }

    /// Whether the ticket is imported despite this issue. Without an e-mail address or a code of its own, it has
    /// still been sold.
    pub(super) fn is_warning(self) -> bool {
        matches!(
            self,
            Self::Address
                | Self::OneCode
                | Self::OwesMore
                | Self::OwesChanged
                | Self::BuyerChanged
                | Self::PlaceChanged
        )
    }

    /// The value in the line that the finding is about.
    pub(super) fn offending_value(self, line: &LineBody) -> String {
        match self {
            Self::Showtime | Self::Cancelled => String::new(),
            Self::Place | Self::MaybeKnown | Self::PlaceChanged | Self::Taken | Self::NoPrice | Self::OneSeat => {
                line.place_text()
            }
            Self::Owes | Self::OwesMore | Self::OwesChanged => line.owes.trim().to_owned(),
            Self::DuplicateCode | Self::RoundedCode | Self::OneCode => line.code.trim().to_owned(),
            Self::Quantity => line.quantity().to_string(),
            Self::Currency => line.currency.clone().unwrap_or_default(),
            Self::Price => line.price.trim().to_owned(),
            Self::Buyer | Self::BuyerChanged => line.name.trim().to_owned(),
            Self::Address => line.email.trim().to_owned(),
        }
    }
}

/// Where a ticket of the command comes from, and what it has turned out to be.
#[derive(Debug, Clone, Copy)]
pub(super) struct Source {
    /// The index of its line.
    pub(super) line: usize,
    /// The amount in the line's `owes`.
    pub(super) owes: Option<i64>,
    /// The order that it was imported into before.
    pub(super) earlier: Option<OrderId>,
    /// Whether this import adds it.
    pub(super) is_new: bool,
}

/// An import being prepared.
pub(super) struct Import {
    pub(super) command: ImportOrders,
    /// For each order of the command, and each of its tickets.
    pub(super) sources: Vec<Vec<Source>>,
    /// Each of the command's showtimes.
    pub(super) views: Vec<ShowtimeView>,
    /// Line indexes with their findings.
    pub(super) findings: Vec<(usize, LineIssue)>,
    /// A description of the earlier ticket that a finding is about.
    pub(super) earlier_tickets: BTreeMap<(usize, LineIssue), String>,
}

/// Caches the showtimes and seat indexes that lines are matched against.
#[derive(Default)]
struct ShowtimeCache {
    index_by_id: HashMap<ShowtimeId, Option<u16>>,
    views: Vec<ShowtimeView>,
    seats: HashMap<PlanId, SeatIndex>,
}

impl ShowtimeCache {
    /// The showtime's index in the command, loading it on first use. `None` if it is not found or there are too many
    /// showtimes.
    fn index(&mut self, load: impl FnOnce() -> Option<ShowtimeView>, id: ShowtimeId) -> Option<u16> {
        let showtimes = &mut self.views;
        *self.index_by_id.entry(id).or_insert_with(|| {
            let view = Some(showtimes.len()).filter(|count| *count < IMPORTED_SHOWTIMES_MAX).and_then(|_| load())?;
            showtimes.push(view);
            Some((showtimes.len() - 1) as u16)
        })
    }

    fn place(&mut self, index: u16, line: &LineBody) -> Option<TicketPlace> {
        let view = self.views.get(usize::from(index))?;
        let seats = self.seats.entry(view.plan.id).or_insert_with(|| SeatIndex::new(&view.plan));
        seats.find(&view.plan, [&line.place, &line.section, &line.row, &line.seat])
    }
}

fn find_own_showtime(state: &State, organization: OrganizationId, id: ShowtimeId) -> Option<ShowtimeView> {
    ShowtimeView::current(state, id).filter(|view| view.showtime.organization == organization)
}

/// What says which order a line belongs to: the order number, else the e-mail address, else the name. A line with none
/// of these becomes an order of its own.
pub(super) fn order_key(line: &LineBody) -> Option<(u8, String)> {
    (0_u8..).zip([&line.order, &line.email, &line.name].map(|text| key(text))).find(|(_, text)| !text.is_empty())
}

/// Fills in the buyer's missing details from a line.
fn fill_buyer(buyer: &mut Buyer, line: &LineBody) -> Result<(), LineIssue> {
    if buyer.name.is_empty() {
        buyer.name = people::parse_name("", &line.name).map_err(|_| LineIssue::Buyer)?;
    }
    if buyer.email.is_empty() {
        buyer.email = people::parse_optional_email("", &line.email).unwrap_or_default();
    }
    let as_label =
        |text: &str| Some(tidy(text)).filter(|text| !text.is_empty() && text.chars().count() <= LABEL_CHARS_MAX);
    buyer.phone = buyer.phone.take().or_else(|| as_label(&line.phone).map(Into::into));
    buyer.language = buyer.language.take().or_else(|| as_label(&line.language).map(Into::into));
    Ok(())
}

fn check_quantity(line: &LineBody, place: TicketPlace) -> Result<(), LineIssue> {
    match (line.quantity(), place) {
        (0, _) => Err(LineIssue::Quantity),
        (2.., TicketPlace::Seat(_)) => Err(LineIssue::OneSeat),
        _ => Ok(()),
    }
}

/// Divides amounts that were paid for several tickets. It counts the shares given out by order, amount and number of
/// tickets, so that the odd cents are given out exactly once.
#[derive(Default)]
struct Shares(HashMap<(String, i64, i64), i64>);

impl Shares {
    /// The next ticket's part of `amount`.
    fn next(&mut self, line: &LineBody, amount: i64) -> i64 {
        let Some(covers) = line.price_covers.filter(|_| line.has_price()) else { return amount };
        let covers = i64::from(covers.get());
        let given = self.0.entry((key(&line.order), amount, covers)).or_default();
        let odd_cent = i64::from(*given % covers < amount % covers);
        *given += 1;
        amount / covers + odd_cent
    }
}

/// Makes the tickets of lines.
struct TicketReader<'a> {
    state: &'a State,
    organization: OrganizationId,
    now_ms: u64,
    showtimes: ShowtimeCache,
    shares: Shares,
    /// Tickets without a code that are otherwise identical are distinguished by a running count.
    occurrences: HashMap<(u16, String), u32>,
}

impl TicketReader<'_> {
    /// One of a line's tickets, and the amount in the line's `owes`. Only the first has the line's code.
    fn read(&mut self, line: &LineBody, is_first: bool) -> Result<(ImportTicket, Option<i64>), LineIssue> {
        let (state, organization) = (self.state, self.organization);
        let find = |id| self.showtimes.index(|| find_own_showtime(state, organization, id), id);
        let showtime = line.showtime.and_then(find).ok_or(LineIssue::Showtime)?;
        let place = self.showtimes.place(showtime, line).ok_or(LineIssue::Place)?;
        let view = self.showtimes.views.get(usize::from(showtime)).ok_or(LineIssue::Showtime)?;
        check_quantity(line, place)?;
        let (ticket_type, price) = price(view, place, line, self.now_ms)?;
        let price = self.shares.next(line, price);
        if codes::is_rounded(&line.code) {
            return Err(LineIssue::RoundedCode);
        }
        let digits = money::decimal_places(view.showtime.details.currency);
        let owes = Some(line.owes.trim()).filter(|text| !text.is_empty());
        let owes = owes.map(|text| amounts::parse(text, digits).ok_or(LineIssue::Owes)).transpose()?;
        let code = codes::hash_code(organization, &line.code).filter(|_| is_first).unwrap_or_else(|| {
            // Stored hashes come from this text, so it says nothing that a new plan would change.
            let (by, buyer) = order_key(line).unwrap_or_default();
            let (place, code) = (normalize_label(&line.place_text()), key(&line.code));
            let identity = format!("{by}\n{buyer}\n{place}\n{code}\n{}", key(&line.price));
            let times = self.occurrences.entry((showtime, identity.clone())).or_default();
            *times += 1;
            codes::substitute_hash(organization, view.showtime.id, &format!("{identity}\n{times}"))
        });
        Ok((ImportTicket { code, showtime, place, ticket_type, price }, owes))
    }
}

/// An order being assembled.
struct OrderDraft {
    order: ImportOrder,
    sources: Vec<Source>,
}

impl OrderDraft {
    fn new(line: &LineBody) -> Self {
        let number = tidy(&line.order).chars().take(LABEL_CHARS_MAX).collect();
        let order = ImportOrder { number, buyer: Buyer::default(), tickets: Vec::new(), unpaid: Added(None) };
        Self { order, sources: Vec::new() }
    }
}

impl Import {
    pub(super) fn from_body(
        state: &State,
        organization: OrganizationId,
        first: OrderId,
        now_ms: u64,
        body: &ImportBody,
    ) -> Self {
        let (showtimes, shares, occurrences) = Default::default();
        let mut reader = TicketReader { state, organization, now_ms, showtimes, shares, occurrences };
        let mut findings = Vec::new();
        let mut drafts: Vec<OrderDraft> = Vec::new();
        let mut by_key: BTreeMap<(u8, String), usize> = BTreeMap::new();
        let tickets = body.tickets.iter().enumerate();
        let tickets = tickets.flat_map(|(nth, line)| (0..line.quantity().max(1)).map(move |copy| (nth, line, copy)));
        for (nth, line, copy) in tickets {
            let key = order_key(line).unwrap_or_else(|| (3, nth.to_string()));
            let has_room =
                |at: &usize| drafts.get(*at).is_some_and(|draft| draft.sources.len() < IMPORTED_PER_ORDER_MAX);
            let at = by_key.get(&key).copied().filter(has_room).unwrap_or_else(|| {
                drafts.push(OrderDraft::new(line));
                by_key.insert(key, drafts.len() - 1);
                drafts.len() - 1
            });
            let Some(draft) = drafts.get_mut(at) else { continue };
            match fill_buyer(&mut draft.order.buyer, line).and_then(|()| reader.read(line, copy == 0)) {
                Ok((ticket, owes)) => {
                    draft.order.tickets.push(ticket);
                    draft.sources.push(Source { line: nth, owes, earlier: None, is_new: false });
                    findings.extend((copy > 0 && !line.code.trim().is_empty()).then_some((nth, LineIssue::OneCode)));
                }
                Err(issue) => findings.push((nth, issue)),
            }
        }
        drafts.retain(|draft| !draft.sources.is_empty());
        let without_address = drafts.iter().filter(|draft| draft.order.buyer.email.is_empty());
        findings.extend(without_address.filter_map(|draft| Some((draft.sources.first()?.line, LineIssue::Address))));
        let views = reader.showtimes.views;
        let at = |view: &ShowtimeView| ImportShowtime {
            showtime: view.showtime.id,
            plan: view.plan.id,
            prices_version: view.showtime.prices_version,
        };
        let (orders, sources) = drafts.into_iter().map(|draft| (draft.order, draft.sources)).unzip();
        let showtimes = views.iter().map(at).collect();
        let source = body.source.clone();
        let command = ImportOrders { organization, first, source, showtimes, orders, completions: Added(None) };
        Self { command, sources, views, findings, earlier_tickets: BTreeMap::new() }
    }

    pub(super) fn tickets(&self) -> impl Iterator<Item = (&ImportOrder, &ImportTicket, &Source)> {
        let orders = self.command.orders.iter().zip(&self.sources);
        orders.flat_map(|(order, sources)| {
            order.tickets.iter().zip(sources).map(move |(ticket, source)| (order, ticket, source))
        })
    }

    pub(super) fn currency_of(&self, ticket: &ImportTicket) -> Option<Currency> {
        Some(self.views.get(usize::from(ticket.showtime))?.showtime.details.currency)
    }
}

/// The index of a line's ticket type, and the price paid.
fn price(view: &ShowtimeView, place: TicketPlace, line: &LineBody, now_ms: u64) -> Result<(u16, i64), LineIssue> {
    let details = &view.showtime.details;
    let (index, tier) = view.tier_at(place).ok_or(LineIssue::NoPrice)?;
    let wanted = key(&line.ticket_type);
    let matching = (0_u16..)
        .zip(&tier.types)
        .find(|(_, item)| !wanted.is_empty() && (key(&item.name) == wanted || key(&item.id) == wanted));
    let ticket_type = matching.or_else(|| tier.default_type()).map_or(0, |(at, _)| at);
    let currency = line.currency.as_deref().map(str::trim).filter(|code| !code.is_empty());
    if currency.is_some_and(|code| !code.eq_ignore_ascii_case(&details.currency.to_string())) {
        return Err(LineIssue::Currency);
    }
    if !line.has_price() {
        let price = details.prices.single_ticket_cost(index, ticket_type, now_ms).ok_or(LineIssue::NoPrice)?;
        return Ok((ticket_type, price));
    }
    let price = amounts::parse(&line.price, money::decimal_places(details.currency)).ok_or(LineIssue::Price)?;
    Ok((ticket_type, price))
}
