//! Builds an import command from the lines of another ticket system's export. Each line is matched to a showtime,
//! place, price and buyer. A line that cannot be matched gets a finding with the reason.

use std::collections::{BTreeMap, HashMap};

use booking::State;
use booking::command::{ImportOrder, ImportOrders, ImportShowtime, ImportTicket};
use booking::finance::money::Currency;
use booking::ids::{OrderId, OrganizationId, PlanId, ShowtimeId};
use booking::limits::{IMPORTED_PER_ORDER_MAX, IMPORTED_SHOWTIMES_MAX, LABEL_CHARS_MAX};
use booking::selling::orders::{Buyer, TicketPlace};
use documents::money;
use documents::showtime_view::ShowtimeView;
use search::names::{key, tidy};

use super::seats::SeatIndex;
use super::{ImportBody, LineBody, amounts, codes};
use crate::app::App;
use crate::json::people;

/// A finding about a line. All but `Address` and `OneCode` are errors that exclude the line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LineIssue {
    Showtime,
    Place,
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
    Address,
    OneCode,
}

impl LineIssue {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Showtime => "showtime",
            Self::Place => "place",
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
        }
    }

    /// Whether the ticket is imported despite this issue. Without an e-mail address or a code of its own, it has
    /// still been sold.
    pub(super) fn is_warning(self) -> bool {
        matches!(self, Self::Address | Self::OneCode)
    }

    /// The value in the line that the finding is about.
    pub(super) fn offending_value(self, line: &LineBody) -> String {
        let place = || {
            let fields = [&line.place, &line.section, &line.row, &line.seat].map(|text| text.trim());
            fields.into_iter().filter(|text| !text.is_empty()).collect::<Vec<_>>().join(" ")
        };
        match self {
            Self::Showtime | Self::Cancelled => String::new(),
            Self::Place | Self::Taken | Self::NoPrice | Self::OneSeat => place(),
            Self::DuplicateCode | Self::RoundedCode | Self::OneCode => line.code.trim().to_owned(),
            Self::Quantity => line.quantity().to_string(),
            Self::Currency => line.currency.clone().unwrap_or_default(),
            Self::Price => line.price.trim().to_owned(),
            Self::Buyer => line.name.trim().to_owned(),
            Self::Address => line.email.trim().to_owned(),
        }
    }
}

/// An import being prepared: the command, and the source line of each of its tickets.
pub(super) struct Import {
    pub(super) command: ImportOrders,
    /// The line index of each ticket, in the order of the command's tickets.
    pub(super) lines: Vec<usize>,
    /// The currency of each of the command's showtimes.
    pub(super) currencies: Vec<Currency>,
    /// Line indexes with their findings.
    pub(super) findings: Vec<(usize, LineIssue)>,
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

/// The key that groups lines into orders: the order number, else the e-mail address, else the name. A line with none of
/// these becomes an order of its own.
fn order_key(nth: usize, line: &LineBody) -> (u8, String) {
    let fields = [&line.order, &line.email, &line.name].map(|text| key(text));
    let found = (0_u8..).zip(fields).find(|(_, text)| !text.is_empty());
    found.unwrap_or_else(|| (3, nth.to_string()))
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

/// An order being assembled, and the indexes of its lines.
struct OrderDraft {
    order: ImportOrder,
    lines: Vec<usize>,
}

impl Import {
    pub(super) fn from_body(app: &App, organization: OrganizationId, first: OrderId, body: &ImportBody) -> Self {
        let (mut showtimes, mut findings) = (ShowtimeCache::default(), Vec::new());
        let (mut drafts, mut by_key): (Vec<OrderDraft>, BTreeMap<(u8, String), usize>) = (Vec::new(), BTreeMap::new());
        // Tickets without a code that are otherwise identical are distinguished by a running count.
        let mut occurrences: HashMap<String, u32> = HashMap::new();
        let now_ms = app.now_ms();
        let mut shares = Shares::default();
        let tickets = body.tickets.iter().enumerate();
        let tickets = tickets.flat_map(|(nth, line)| (0..line.quantity().max(1)).map(move |copy| (nth, line, copy)));
        for (nth, line, copy) in tickets {
            let at = order_key(nth, line);
            let number: Box<str> = tidy(&line.order).chars().take(LABEL_CHARS_MAX).collect();
            let is_full = |at: &usize| drafts.get(*at).is_none_or(|item| item.lines.len() >= IMPORTED_PER_ORDER_MAX);
            let draft = by_key.get(&at).copied().filter(|at| !is_full(at)).unwrap_or_else(|| {
                let order = ImportOrder { number, buyer: Buyer::default(), tickets: Vec::new() };
                drafts.push(OrderDraft { order, lines: Vec::new() });
                by_key.insert(at.clone(), drafts.len() - 1);
                drafts.len() - 1
            });
            let Some(draft) = drafts.get_mut(draft) else { continue };
            let ticket = fill_buyer(&mut draft.order.buyer, line).and_then(|()| {
                let find = |id| showtimes.index(|| find_own_showtime(&app.cluster.state(), organization, id), id);
                let showtime = line.showtime.and_then(find).ok_or(LineIssue::Showtime)?;
                let place = showtimes.place(showtime, line).ok_or(LineIssue::Place)?;
                let item = showtimes.views.get(usize::from(showtime)).ok_or(LineIssue::Showtime)?;
                check_quantity(line, place)?;
                let (ticket_type, price) = price(item, place, line, now_ms)?;
                let price = shares.next(line, price);
                if codes::is_rounded(&line.code) {
                    return Err(LineIssue::RoundedCode);
                }
                let code = codes::hash_code(organization, &line.code).map(|code| {
                    if copy == 0 {
                        return code;
                    }
                    findings.push((nth, LineIssue::OneCode));
                    codes::substitute_hash(organization, item.showtime.id, &format!("code\n{code}\n{copy}"))
                });
                let code = code.unwrap_or_else(|| {
                    let identity = format!("{}\n{}\n{}", at.0, at.1, hashed_place_text(place));
                    let times = occurrences.entry(format!("{identity}\n{showtime}")).or_default();
                    *times += 1;
                    codes::substitute_hash(organization, item.showtime.id, &format!("{identity}\n{times}"))
                });
                Ok(ImportTicket { code, showtime, place, ticket_type, price })
            });
            match ticket {
                Ok(ticket) => {
                    draft.order.tickets.push(ticket);
                    draft.lines.push(nth);
                }
                Err(issue) => findings.push((nth, issue)),
            }
        }
        for OrderDraft { order, lines } in &drafts {
            if let Some(first) = lines.first().filter(|_| order.buyer.email.is_empty()) {
                findings.push((*first, LineIssue::Address));
            }
        }
        drafts.retain(|draft| !draft.lines.is_empty());
        let at = |view: &ShowtimeView| ImportShowtime {
            showtime: view.showtime.id,
            plan: view.plan.id,
            prices_version: view.showtime.prices_version,
        };
        let lines = drafts.iter().flat_map(|draft| draft.lines.clone()).collect();
        let command = ImportOrders {
            organization,
            first,
            source: body.source.clone(),
            showtimes: showtimes.views.iter().map(at).collect(),
            orders: drafts.into_iter().map(|draft| draft.order).collect(),
        };
        let currencies = showtimes.views.iter().map(|view| view.showtime.details.currency).collect();
        Self { command, lines, currencies, findings }
    }
}

/// How a place is written in the input to `codes::substitute_hash`, which identifies imported tickets that have no
/// code. The hashes are stored, so this text must never change.
fn hashed_place_text(place: TicketPlace) -> String {
    match place {
        TicketPlace::Seat(seat) => format!("Seat({seat})"),
        TicketPlace::Area(area) => format!("Area({area})"),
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
