//! Reports: sums of postings. They read nothing that changes once it is posted, so the same question about the same log
//! index has the same answer on every node, whatever has happened since. The one exception is a choice of showtimes by
//! when they start. Deliberately not here: names, time zones and files (`api`).

use std::collections::BTreeMap;
use std::ops::Range;

use crate::books::items::Item;
use crate::books::ledger::{Matter, Posting};
use crate::books::tenders::Method;
use crate::books::tills::Flow;
use crate::command::Actor;
use crate::ids::{EventId, OrganizationId, ShowtimeId, VoucherId};
use crate::money::Currency;
use crate::orders::{Order, OrderPart, Payment};
use crate::payments::remote::Rest;
use crate::state::State;

/// What a report has a row for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum By {
    Event,
    Showtime,
    Day,
    Tier,
    TicketType,
    Tax,
    Method,
    Channel,
    Person,
    Voucher,
    /// The reason given for a refund.
    Reason,
}

/// Where an order was sold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Channel {
    Online,
    Desk,
    /// In another ticket system.
    Elsewhere,
}

/// Names a row.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Key {
    /// What has no such thing: fees per order by tier, or sales without a voucher by voucher.
    None,
    Event(EventId),
    Showtime(ShowtimeId),
    /// When the day begins, in ms.
    Day(u64),
    /// A tier or ticket type as it was called at the time, or a reason.
    Name(Box<str>),
    /// In basis points.
    Rate(u32),
    Method(Method),
    /// Orders that were paid in several ways.
    Mixed,
    Channel(Channel),
    Person(Actor),
    Voucher(VoucherId),
}

/// What a report is to cover.
pub struct Question<'a> {
    pub organization: OrganizationId,
    /// Postings after this log index do not count.
    pub index: u64,
    /// When the money moved, in ms.
    pub time_ms: Range<u64>,
    pub by: By,
    /// Which showtimes count; none for all, and then the report has the money too.
    pub showtimes: Option<&'a dyn Fn(ShowtimeId) -> bool>,
    /// When the day of a moment begins, both in ms.
    pub day_of: &'a dyn Fn(u64) -> u64,
}

/// A row. Amounts are in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Figures {
    pub tickets: i64,
    /// Those of them that cost nothing.
    pub free: i64,
    pub returned: i64,
    pub sold: i64,
    /// Not negative.
    pub refunded: i64,
    /// The part of the takings that was sold online.
    pub online: i64,
    /// Fees, discounts and tax are net of refunds.
    pub fees: i64,
    pub discounts: i64,
    pub tax: i64,
}

impl Figures {
    /// Sales less refunds, with tax.
    pub fn takings(&self) -> i64 {
        self.sold - self.refunded
    }

    fn add(&mut self, item: &Item, channel: Channel) {
        if item.quantity > 0 {
            self.tickets += item.tickets();
            self.free += if item.gross == 0 { item.tickets() } else { 0 };
            self.sold += item.gross;
        } else {
            self.returned -= item.tickets();
            self.refunded -= item.gross;
        }
        self.online += if channel == Channel::Online { item.gross } else { 0 };
        self.fees += if item.is_fee { item.gross } else { 0 };
        self.discounts += item.discount;
        self.tax += item.tax;
    }
}

/// What the house owes and is owed, in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Owed {
    pub refunds: i64,
    pub gifts: i64,
    /// Owed to the house.
    pub invoices: i64,
}

impl Owed {
    fn add(&mut self, posting: &Posting) {
        self.refunds += posting.owed;
        self.gifts -= posting.by_method(Method::Gift);
        self.invoices += posting.by_method(Method::Invoice);
    }
}

/// The money of a period, in minor units.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Payments {
    /// Money from and to buyers.
    pub flows: Vec<Flow>,
    pub rounding: i64,
    /// Cash put into tills, less cash taken out.
    pub movements: i64,
    /// Found when tills were closed.
    pub differences: i64,
    /// How debts changed in the period, and how they stood at its end.
    pub change: Owed,
    pub owed: Owed,
}

impl Payments {
    fn add(&mut self, posting: &Posting) {
        self.change.add(posting);
        self.rounding += posting.rounding;
        if posting.matter == Matter::Movement {
            self.movements += posting.by_method(Method::Cash);
        } else if posting.matter == Matter::Difference {
            self.differences += posting.by_method(Method::Cash);
        } else {
            for tender in posting.tenders.iter().filter(|tender| tender.method.is_money()) {
                Flow::add(&mut self.flows, tender, 1);
            }
        }
    }
}

/// The part of a report in one currency.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Section {
    pub rows: BTreeMap<Key, Figures>,
    pub total: Figures,
    pub payments: Option<Payments>,
}

impl Order {
    /// Where it was sold.
    pub fn channel(&self) -> Channel {
        match self.payment {
            Payment::Online(_) | Payment::Free | Payment::Remote(_) => Channel::Online,
            Payment::Cash | Payment::Comp | Payment::Desk(_) => Channel::Desk,
            Payment::Imported(_) => Channel::Elsewhere,
        }
    }

    /// The way it was paid, if it was paid in just one.
    pub fn paid_by(&self) -> Key {
        match &self.payment {
            Payment::Cash => Key::Method(Method::Cash),
            Payment::Comp | Payment::Free => Key::None,
            Payment::Online(_) => Key::Method(Method::Online),
            Payment::Imported(_) => Key::Method(Method::Elsewhere),
            Payment::Remote(remote) => match (&remote.rest, remote.gifts.is_empty()) {
                (Rest::Nothing, _) => Key::Method(Method::Gift),
                (Rest::Online(_), true) => Key::Method(Method::Online),
                (Rest::Transfer(_), true) => Key::Method(Method::Transfer),
                (Rest::Online(_) | Rest::Transfer(_), false) => Key::Mixed,
            },
            Payment::Desk(paid) => match paid.tenders.split_first() {
                None => Key::None,
                Some((first, rest)) if rest.iter().all(|other| other.method == first.method) => {
                    Key::Method(first.method)
                }
                Some(_) => Key::Mixed,
            },
        }
    }
}

impl State {
    /// A report, in a section for each currency. It takes as long as there are postings, so call it on a clone.
    pub fn report(&self, question: &Question<'_>) -> BTreeMap<Currency, Section> {
        let Question { organization, index, time_ms, showtimes, .. } = question;
        let mut sections: BTreeMap<Currency, Section> = BTreeMap::new();
        // What is owed at the end depends on everything before.
        let start_ms = if showtimes.is_none() { 0 } else { time_ms.start };
        for (id, posting) in self.postings(*organization, start_ms..time_ms.end, *index) {
            let is_within = time_ms.contains(&id.at_ms);
            if showtimes.is_none() {
                let payments = sections.entry(posting.currency).or_default().payments.get_or_insert_default();
                payments.owed.add(posting);
                if is_within {
                    payments.add(posting);
                }
            }
            let Some(order) = posting.matter.order().filter(|_| is_within).and_then(|id| self.order(id)) else {
                continue;
            };
            let counts = |part: &OrderPart| showtimes.is_none_or(|counts| counts(part.showtime));
            if !order.parts.iter().any(counts) {
                continue;
            }
            for item in self.items(posting.matter) {
                let Some(part) = order.parts.get(usize::from(item.part)).filter(|part| counts(part)) else { continue };
                let key = self.key(question, (id.at_ms, posting), (order, part), &item).unwrap_or(Key::None);
                let section = sections.entry(posting.currency).or_default();
                section.rows.entry(key).or_default().add(&item, order.channel());
                section.total.add(&item, order.channel());
            }
        }
        sections
    }

    /// Whether a posting is by the buyer of its order, signed in. Reports name staff only.
    pub fn is_own_purchase(&self, posting: &Posting) -> bool {
        let order = posting.matter.order().and_then(|id| self.order(id));
        let placed_by =
            order.filter(|order| order.channel() == Channel::Online).and_then(|order| order.history.first());
        placed_by.is_some_and(|(_, by, _)| *by == posting.by)
    }

    fn key(
        &self,
        question: &Question<'_>,
        (at_ms, posting): (u64, &Posting),
        (order, part): (&Order, &OrderPart),
        item: &Item,
    ) -> Option<Key> {
        let prices = || self.prices_of(part.showtime, part.places.prices);
        let named = |name: &str| (!name.is_empty()).then(|| Key::Name(name.into()));
        match question.by {
            By::Event => Some(Key::Event(self.showtime(part.showtime)?.event)),
            By::Showtime => Some(Key::Showtime(part.showtime)),
            By::Day => Some(Key::Day((question.day_of)(at_ms))),
            By::Tier => named(&prices()?.tier(item.line?.0)?.name),
            By::TicketType => named(&prices()?.ticket_type(item.line?.0, item.line?.1)?.name),
            By::Tax => Some(Key::Rate(item.rate)),
            By::Method => Some(order.paid_by()),
            By::Channel => Some(Key::Channel(order.channel())),
            By::Person => {
                let is_staff = !matches!(posting.by, Actor::Buyer | Actor::Node) && !self.is_own_purchase(posting);
                is_staff.then_some(Key::Person(posting.by))
            }
            By::Voucher => part.places.voucher().map(Key::Voucher),
            By::Reason => {
                let refund = order.refunds.iter().find(|refund| posting.matter == Matter::Refund(order.id, refund.id));
                named(&refund?.reason)
            }
        }
    }
}
