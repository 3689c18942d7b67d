//! Reports: sums of the lines in `double_entry`. They read only data that never changes once posted, so the same query
//! at the same log index gives the same result on every node, at any later time. The one exception is a filter on the
//! showtimes' start times. Names, time zones and file formats are left to the callers.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::command::Actor;
use crate::finance::books::double_entry::{Account, EntryLine};
use crate::finance::books::items::ItemKind;
use crate::finance::books::ledger::{Posting, PostingId, PostingKind};
use crate::finance::books::tenders::{DeskPayment, Method};
use crate::finance::books::tills::Flow;
use crate::finance::gift_vouchers::gift_tax::pro_rata;
use crate::finance::money::Currency;
use crate::finance::payments::remote::Remainder;
use crate::ids::{EventId, OrderId, OrganizationId, ShowtimeId, VoucherId};
use crate::selling::orders::{Order, Payment};
use crate::state::State;

/// The dimension by which a report groups its rows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum GroupBy {
    Event,
    Showtime,
    Day,
    Tier,
    TicketType,
    Tax,
    /// An order that was paid in several ways counts with each of them, in proportion.
    Method,
    Channel,
    Person,
    Voucher,
    /// The reason given for a refund.
    Reason,
    Campaign,
}

/// Where an order was sold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Channel {
    Online,
    Desk,
    /// In another ticket system.
    Elsewhere,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum RowKey {
    /// The dimension does not apply: for example per-order fees when grouping by tier, or sales without a voucher.
    None,
    Event(EventId),
    Showtime(ShowtimeId),
    /// The start of the day, in ms.
    Day(u64),
    /// The name that a tier, a ticket type, an extra or a fund had at the time, a refund reason, or a campaign.
    Name(Box<str>),
    /// A tax rate, in basis points.
    Rate(u32),
    Method(Method),
    /// Orders that were paid with several payment methods.
    Mixed,
    Channel(Channel),
    Person(Actor),
    Voucher(VoucherId),
}

pub struct ReportSpec<'a> {
    pub organization: OrganizationId,
    /// Postings after this log index do not count.
    pub index: u64,
    /// The period in which the postings happened.
    pub time_ms: Range<u64>,
    pub group_by: GroupBy,
    /// Selects the showtimes to include. With `None` all are included, and the report also has a `payments` section.
    pub showtimes: Option<&'a dyn Fn(ShowtimeId) -> bool>,
    /// Maps a time to the start of its day, both in ms.
    pub start_of_day: &'a dyn Fn(u64) -> u64,
}

/// The figures of one report row. Amounts are in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Figures {
    pub tickets: i64,
    /// How many of the tickets cost nothing.
    pub free: i64,
    pub returned: i64,
    pub sold: i64,
    /// The total refunded, as a positive amount.
    pub refunded: i64,
    /// The new tickets of exchanges.
    pub exchanged_in: i64,
    pub exchanged_out: i64,
    /// The new tickets and the fees of exchanges, less their old tickets.
    pub exchanged: i64,
    /// The rests of invoices that were given up, as a positive amount.
    pub written_off: i64,
    /// The part of the takings that was sold online.
    pub online: i64,
    /// The part of the takings that another ticket system has reported, with its VAT.
    pub imported: i64,
    /// The fees included in the takings, net of refunds.
    pub fees: i64,
    pub discounts: i64,
    /// VAT, including that of `gifts`.
    pub tax: i64,
    /// Taxes other than VAT.
    pub levies: i64,
    /// The part of `tax` and `levies` that is on tickets.
    pub ticket_taxes: i64,
    /// Taxed gift vouchers sold, less those spent. They belong to no showtime.
    pub gifts: i64,
    /// The extras included in the takings, net of refunds.
    pub extras: i64,
    /// Like `extras`.
    pub memberships: i64,
    /// Net of refunds and chargebacks. They are not part of the takings.
    pub donations: i64,
}

impl Figures {
    /// Sales and exchanges less refunds and write-offs, with tax.
    pub fn takings(&self) -> i64 {
        self.sold + self.exchanged - self.refunded - self.written_off
    }

    /// What VAT is charged on.
    pub fn net(&self) -> i64 {
        self.takings() - self.imported + self.gifts - self.tax - self.levies
    }

    /// The takings for tickets alone, with their taxes.
    pub fn ticket_takings(&self) -> i64 {
        self.takings() - self.fees - self.extras - self.memberships
    }

    const fn counts(&mut self) -> [&mut i64; 5] {
        [&mut self.tickets, &mut self.free, &mut self.returned, &mut self.exchanged_in, &mut self.exchanged_out]
    }

    const fn amounts(&mut self) -> [&mut i64; 15] {
        [
            &mut self.sold,
            &mut self.refunded,
            &mut self.exchanged,
            &mut self.written_off,
            &mut self.online,
            &mut self.imported,
            &mut self.fees,
            &mut self.discounts,
            &mut self.tax,
            &mut self.levies,
            &mut self.ticket_taxes,
            &mut self.gifts,
            &mut self.extras,
            &mut self.memberships,
            &mut self.donations,
        ]
    }

    /// Adds the part of an order's figures that lies between two running totals of its payments. Tickets cannot be
    /// divided, so they count with the first payment.
    fn add_share(&mut self, mut whole: Self, paid: Range<i64>, total: i64) {
        for (own, count) in self.counts().into_iter().zip(whole.counts()).filter(|_| paid.start == 0) {
            *own += *count;
        }
        for (own, amount) in self.amounts().into_iter().zip(whole.amounts()) {
            *own += pro_rata(*amount, paid.end, total) - pro_rata(*amount, paid.start, total);
        }
    }

    /// Adds a line that has an item, or that is a taxed gift voucher.
    fn add(&mut self, line: &EntryLine<'_>, is_online: bool, kind: PostingKind) {
        self.tax += line.taxed.map_or(0, |sum| sum.tax);
        let Some(item) = line.item else {
            self.gifts -= line.amount;
            return;
        };
        let gross = item.gross + line.levy;
        match item.kind {
            ItemKind::Ticket => self.ticket_taxes += line.taxed.map_or(0, |sum| sum.tax) + line.levy,
            ItemKind::GiftVoucher => {}
            ItemKind::Fee => self.fees += gross,
            ItemKind::Extra => self.extras += gross,
            ItemKind::Membership => self.memberships += gross,
            ItemKind::Donation => self.donations += gross,
        }
        if !item.kind.booking().is_takings {
            return;
        } else if let PostingKind::WrittenOff(_) = kind {
            self.written_off -= gross;
        } else if let PostingKind::Exchange(..) = kind {
            self.exchanged_in += item.tickets().max(0);
            self.exchanged_out -= item.tickets().min(0);
            self.exchanged += gross;
        } else if item.quantity > 0 && !matches!(kind, PostingKind::Refund(..)) {
            self.tickets += item.tickets();
            self.free += if gross == 0 { item.tickets() } else { 0 };
            self.sold += gross;
        } else {
            self.returned -= item.tickets();
            self.refunded -= gross;
        }
        self.online += if is_online { gross } else { 0 };
        self.imported += if line.account == Account::Imported { gross } else { 0 };
        self.discounts += item.discount;
        self.levies += line.levy;
    }
}

/// The organization's debts and receivables, in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Balances {
    pub refunds: i64,
    pub gifts: i64,
    /// Unpaid invoices, which are owed to the organization.
    pub invoices: i64,
}

impl Balances {
    pub(super) fn add(&mut self, posting: &Posting) {
        self.refunds += posting.owed;
        self.gifts -= posting.by_method(Method::Gift);
        self.invoices += posting.by_method(Method::Invoice);
    }
}

/// The money movements of a period, in minor units.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Payments {
    /// Money received from buyers and paid out to them, by payment method.
    pub flows: Vec<Flow>,
    pub rounding: i64,
    /// Cash put into tills, less cash taken out.
    pub movements: i64,
    /// Cash differences found when tills were closed.
    pub differences: i64,
    /// Cash taken from the safe as floats, less cash returned to it.
    pub floats: i64,
    /// What card terminals took more than their tills recorded.
    pub card_differences: i64,
    /// Payments that banks took back in disputes. Negative.
    pub chargebacks: i64,
    /// The part of the chargebacks that was no donation, less what was set off against them or repaid.
    pub losses: i64,
    /// Negative.
    pub provider_fees: i64,
    /// Money that the provider sent to the bank account. Negative.
    pub provider_payouts: i64,
    /// The change in the balances during the period.
    pub change: Balances,
    pub owed: Balances,
}

impl Payments {
    pub(super) fn add(&mut self, posting: &Posting, lines: &[EntryLine<'_>]) {
        self.change.add(posting);
        self.rounding += posting.rounding;
        let of_account = |account| lines.iter().filter(move |line| line.account == account);
        self.losses += of_account(Account::Chargebacks).map(|line| line.amount).sum::<i64>();
        let moves_no_money = matches!(posting.kind, PostingKind::ChargebackSetOff(..) | PostingKind::GiftImported(_))
            || posting.billed_chargeback() != 0
            || of_account(Account::Imported).next().is_some();
        if moves_no_money {
            return;
        }
        if let Some(account) = self.own_account(posting.kind) {
            *account += posting.own_account_amount();
            return;
        }
        for (tender, sign) in posting.flows().filter(|(tender, _)| tender.method.is_money()) {
            Flow::add(&mut self.flows, &tender, sign);
        }
    }

    fn own_account(&mut self, kind: PostingKind) -> Option<&mut i64> {
        match kind {
            PostingKind::Movement => Some(&mut self.movements),
            PostingKind::Difference => Some(&mut self.differences),
            PostingKind::Float => Some(&mut self.floats),
            PostingKind::CardDifference => Some(&mut self.card_differences),
            PostingKind::Chargeback(_) => Some(&mut self.chargebacks),
            PostingKind::ProviderFee => Some(&mut self.provider_fees),
            PostingKind::ProviderPayout => Some(&mut self.provider_payouts),
            PostingKind::Sale(_)
            | PostingKind::Exchange(..)
            | PostingKind::Surplus(_)
            | PostingKind::Refund(..)
            | PostingKind::Payout(..)
            | PostingKind::PayoutFailed(..)
            | PostingKind::InvoicePaid(_)
            | PostingKind::GiftSold(_)
            | PostingKind::Credited(..)
            | PostingKind::GiftOrdered(_)
            | PostingKind::CreditReceived(_)
            | PostingKind::CreditReturned(_)
            | PostingKind::SetOff(..)
            | PostingKind::ChargebackSetOff(..)
            | PostingKind::MethodChanged(_)
            | PostingKind::GiftVoided(_)
            | PostingKind::CreditRestored(_)
            | PostingKind::EarlyTransfer(..)
            | PostingKind::WrittenOff(_)
            | PostingKind::GiftImported(_)
            | PostingKind::GiftReplaced(_) => None,
        }
    }
}

/// The part of a report in one currency.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Section {
    pub rows: BTreeMap<RowKey, Figures>,
    pub total: Figures,
    pub payments: Option<Payments>,
}

impl Section {
    /// Divides the figures of a sale or a refund among the payment methods of its order.
    fn add_by_method(&mut self, figures: Figures, shares: &[(RowKey, i64)]) {
        let (total, mut before) = (shares.iter().map(|(_, amount)| amount).sum(), 0);
        for (key, amount) in shares {
            self.rows.entry(key.clone()).or_default().add_share(figures, before..before + amount, total);
            before += amount;
        }
    }
}

impl Order {
    pub fn channel(&self) -> Channel {
        match self.payment {
            Payment::Online(_) | Payment::Free | Payment::Remote(_) => Channel::Online,
            Payment::Cash | Payment::Comp | Payment::Desk(_) => Channel::Desk,
            Payment::Imported(_) => Channel::Elsewhere,
        }
    }

    /// The row key for the order's payment method; `Mixed` if it had several.
    pub fn paid_by(&self) -> RowKey {
        match &self.payment {
            Payment::Cash => RowKey::Method(Method::Cash),
            Payment::Comp | Payment::Free => RowKey::None,
            Payment::Online(_) => RowKey::Method(Method::Online),
            Payment::Imported(_) => RowKey::Method(Method::Elsewhere),
            Payment::Remote(remote) => match (&remote.remainder, remote.gifts.is_empty()) {
                (Remainder::Nothing, _) => RowKey::Method(Method::Gift),
                (Remainder::Online(_), true) => RowKey::Method(Method::Online),
                (Remainder::Transfer(_), true) => RowKey::Method(Method::Transfer),
                (Remainder::Online(_) | Remainder::Transfer(_), false) => RowKey::Mixed,
            },
            Payment::Desk(paid) => paid.row_key(),
        }
    }
}

impl DeskPayment {
    fn row_key(&self) -> RowKey {
        match self.tenders.split_first() {
            None => RowKey::None,
            Some((first, rest)) if rest.iter().all(|other| other.method == first.method) => {
                RowKey::Method(first.method)
            }
            Some(_) => RowKey::Mixed,
        }
    }
}

impl State {
    /// Visits the postings that a report has to read, in any order: those of its period, or of its showtimes if they
    /// are fewer. Each comes with a state that has its order at hand.
    fn visit_reported_postings(&self, query: &ReportSpec<'_>, mut visit: impl FnMut(&Self, PostingId, &Posting)) {
        let ReportSpec { organization, index, time_ms, showtimes, .. } = query;
        let mut offer = |state: &Self, (id, posting): (PostingId, &Posting)| {
            if id.organization == *organization && id.index <= *index && time_ms.contains(&id.at_ms) {
                visit(state, id, posting);
            }
        };
        if let Some(is_included) = showtimes {
            let all = self.showtimes_by_start(Some(*organization), (0, ShowtimeId(0)), u64::MAX);
            let included: BTreeSet<ShowtimeId> = all.map(|one| one.id).filter(|id| is_included(*id)).collect();
            let budget = self.count_postings(*organization, time_ms.clone()) as usize / 2;
            if included.iter().try_fold(budget, |left, id| left.checked_sub(self.count_orders(*id))).is_some() {
                return self.visit_orders_of_showtimes(&included, &OrderId::ALL, |state, order| {
                    state.postings_of(order.id).for_each(|posting| offer(state, posting));
                });
            }
        }
        self.visit_postings(*organization, time_ms.clone(), offer);
    }

    /// Calculates a report, with one section per currency. Takes time linear in the number of its postings, so call
    /// this on a clone of the state rather than under the lock.
    pub fn report(&self, query: &ReportSpec<'_>) -> BTreeMap<Currency, Section> {
        let ReportSpec { organization, index, time_ms, showtimes, .. } = query;
        let mut sections: BTreeMap<Currency, Section> = BTreeMap::new();
        if showtimes.is_none() {
            for (currency, totals) in self.totals_before(*organization, time_ms.end, *index) {
                sections.entry(currency).or_default().payments.get_or_insert_default().owed = totals.balances;
            }
        }
        self.visit_reported_postings(query, |state, id, posting| {
            let order = posting.kind.order().and_then(|id| state.order(id)).map(|order| &**order);
            if showtimes.is_some_and(|is_included| !order.is_some_and(|one| one.each_showtime().any(is_included))) {
                return;
            }
            let lines = state.entry_lines(id, posting);
            if showtimes.is_none() {
                sections.entry(posting.currency).or_default().payments.get_or_insert_default().add(posting, &lines);
            }
            let is_online = order.is_some_and(|order| order.channel() == Channel::Online);
            let mut undivided = Figures::default();
            for line in lines.iter().filter(|line| line.item.is_some() || line.taxed.is_some()) {
                let showtime = || line.item?.showtime(order?);
                if showtimes.is_some_and(|is_included| !showtime().is_some_and(is_included)) {
                    continue;
                }
                let section = sections.entry(posting.currency).or_default();
                section.total.add(line, is_online, posting.kind);
                if query.group_by == GroupBy::Method && line.item.is_some() {
                    undivided.add(line, is_online, posting.kind);
                } else {
                    let key = state.row_key(query, (id, posting), order, line).unwrap_or(RowKey::None);
                    section.rows.entry(key).or_default().add(line, is_online, posting.kind);
                }
            }
            if let Some(order) = order.filter(|_| undivided != Figures::default()) {
                let shares = state.payment_shares(order, (id, posting), query);
                sections.entry(posting.currency).or_default().add_by_method(undivided, &shares);
            }
        });
        sections
    }

    /// How much each method paid of an exchange's difference, or else of the order until then, largest first.
    /// Never empty. A change of method after the report's end does not count.
    fn payment_shares(&self, order: &Order, of: (PostingId, &Posting), query: &ReportSpec<'_>) -> Vec<(RowKey, i64)> {
        let is_paid_exchange = |one: &Posting| matches!(one.kind, PostingKind::Exchange(..)) && !one.tenders.is_empty();
        let payments = self.postings_of(order.id).filter(|(id, one)| {
            if is_paid_exchange(of.1) {
                return *id == of.0;
            }
            one.kind == PostingKind::Sale(order.id) || (is_paid_exchange(one) && *id < of.0)
        });
        // A payment's only corrections are changes of its method.
        let corrected =
            payments.flat_map(|first| std::iter::successors(Some(first), |(id, _)| self.correction_of(*id)));
        let mut amounts: BTreeMap<Method, i64> = BTreeMap::new();
        for (_, posting) in corrected.filter(|(id, _)| id.index <= query.index && id.at_ms < query.time_ms.end) {
            let tenders = posting.payments().map(|tender| (tender.method, tender.amount));
            // A transfer was posted when it arrived, so the sale only uses up what was owed.
            for (method, amount) in
                tenders.chain([(Method::Cash, -posting.rounding), (Method::Transfer, -posting.owed)])
            {
                *amounts.entry(method).or_default() += amount;
            }
        }
        let paid = amounts.into_iter().filter(|(_, amount)| *amount > 0);
        let mut shares: Vec<(RowKey, i64)> = paid.map(|(method, amount)| (RowKey::Method(method), amount)).collect();
        shares.sort_by_key(|(_, amount)| -amount);
        if shares.is_empty() { vec![(order.paid_by(), 1)] } else { shares }
    }

    /// Whether a posting's actor is the user who placed its order online. Reports name only staff, so they leave such
    /// an actor out.
    pub fn is_own_purchase(&self, posting: &Posting) -> bool {
        let order = posting.kind.order().and_then(|id| self.order(id));
        let placed_by =
            order.filter(|order| order.channel() == Channel::Online).and_then(|order| order.history.first());
        placed_by.is_some_and(|(_, by, _)| *by == posting.by)
            || order.and_then(|order| order.exchange_behind(posting.kind)).is_some_and(|exchange| !exchange.is_at_desk)
    }

    fn row_key(
        &self,
        query: &ReportSpec<'_>,
        (id, posting): (PostingId, &Posting),
        order: Option<&Order>,
        line: &EntryLine<'_>,
    ) -> Option<RowKey> {
        let part = || line.item?.part(order?);
        let prices = || part().and_then(|part| self.prices_of(part.showtime, part.places.prices));
        let showtime = || line.item?.showtime(order?);
        let named = |name: &str| (!name.is_empty()).then(|| RowKey::Name(name.into()));
        match query.group_by {
            GroupBy::Event => Some(RowKey::Event(self.showtime(showtime()?)?.event)),
            GroupBy::Showtime => showtime().map(RowKey::Showtime),
            GroupBy::Day => Some(RowKey::Day((query.start_of_day)(id.at_ms))),
            GroupBy::Tier | GroupBy::TicketType if part().is_none() => named(&line.item?.order_line(order?)?.name),
            GroupBy::Tier => named(&prices()?.tier(line.item?.line?.0)?.name),
            GroupBy::TicketType => {
                let (tier, ticket_type) = line.item?.line?;
                named(&prices()?.ticket_type(tier, ticket_type)?.name)
            }
            GroupBy::Tax => line.taxed.map(|sum| RowKey::Rate(sum.rate)),
            // Items are divided among their order's payments, which leaves only taxed gift vouchers.
            GroupBy::Method => Some(RowKey::Method(Method::Gift)),
            GroupBy::Channel => Some(RowKey::Channel(order.map_or(Channel::Desk, Order::channel))),
            GroupBy::Person => {
                let is_staff = !matches!(posting.by, Actor::Buyer | Actor::Node) && !self.is_own_purchase(posting);
                is_staff.then_some(RowKey::Person(posting.by))
            }
            GroupBy::Voucher => line.item?.voucher.or_else(|| part()?.places.voucher()).map(RowKey::Voucher),
            GroupBy::Campaign => named(&order?.campaign.as_ref()?.label()),
            GroupBy::Reason => {
                let PostingKind::Refund(_, refund) = posting.kind else { return None };
                named(&order?.refund(refund)?.reason)
            }
        }
    }
}
