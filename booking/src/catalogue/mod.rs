//! Venues, events and showtimes. Holds and sold seats are in `selling`.
//!
//! - `plans`, `layout`: seating plans, and which places are beside or behind each other
//! - `prices/`: ticket types, fees, taxes and rounding
//! - `blocks/`, `images/`: places that are off sale; images of events, venues and organizations
//! - `example/`: example data for trying the product, and its removal
//!
//! May call: `messages`. Exceptions:
//!
//! - `blocks` → `selling`: a block owns places in the inventory, and overdue holds must give them up first.
//! - `showtimes`, `events`, `deletion`, `plan_migration` → `selling`: seats, holds and waitlists follow their showtime
//!   before the reply is made.
//! - `showtimes`, `changes` → `finance`: a cancellation begins its refunds, and a new date moves payment deadlines.
//! - `example` → `selling`, `finance`: example orders are placed and removed by the real rules.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::images::EventImage;
use crate::catalogue::plans::Plan;
use crate::catalogue::prices::{PriceTier, Prices};
use crate::catalogue::questions::Question;
use crate::finance::money::Currency;
use crate::finance::refunds::RefundRule;
use crate::finance::refunds::choice::BuyerChoice;
use crate::finance::refunds::showtime::RefundProgress;
use crate::identity::given_access::Maker;
use crate::ids::{EventId, OrganizationId, PlanId, ShowtimeId};
use crate::messages::showtime::NotificationProgress;
use crate::selling::exchanges::ExchangeRule;
use crate::selling::presales::{Presale, PresaleGroup};
use crate::store::quota::QuotaCounter;
use crate::store::table::{Table, owner};
use crate::{Added, limits};

pub mod blocks;
pub mod briefings;
pub mod changes;
pub mod completeness;
pub(crate) mod deletion;
pub(crate) mod events;
pub mod example;
pub mod images;
mod index;
pub(crate) mod layout;
pub mod plans;
pub mod prices;

pub mod notes;
pub mod plan_migration;
pub mod questions;
pub(crate) mod series;
pub(crate) mod showtimes;
pub(crate) mod venues;
pub mod views;

pub use venues::{Venue, VenueDetails};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum EventState {
    /// Visible only to staff.
    Draft,
    /// Visible to everybody.
    Published,
    /// Over, and visible only to staff.
    Archived,
}

/// How a published event can be found. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, Default)]
pub enum Visibility {
    /// Shown in lists and feeds.
    #[default]
    Public,
    /// Reachable only by its URL.
    Unlisted,
}

/// The fields of an event that staff edit.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct EventDetails {
    pub title: Box<str>,
    /// A one-sentence summary for lists.
    pub summary: Box<str>,
    /// In Markdown.
    pub description: Box<str>,
    /// A free-form label, such as `theatre`.
    pub category: Box<str>,
    pub tags: Vec<Box<str>>,
    /// BCP 47 language tags of the performance.
    pub languages: Vec<Box<str>>,
    /// The minimum age for admission, in years.
    pub age_limit: Option<u8>,
    /// The event's images, the main one first.
    pub images: Vec<EventImage>,
    /// Information on step-free access, hearing loops, surtitles and so on.
    pub accessibility: Box<str>,
    pub visibility: Visibility,
    /// Whether and until when buyers may refund their own tickets.
    pub refunds: Option<RefundRule>,
    /// The questions that buyers are asked, in this order.
    pub questions: Vec<Arc<Question>>,
    pub state: EventState,
    /// Translations of the description, by BCP 47 language tag.
    pub descriptions: Added<BTreeMap<Box<str>, Box<str>>, 10>,
    /// Translations of the summary, by BCP 47 language tag.
    pub summaries: Added<BTreeMap<Box<str>, Box<str>>, 11>,
    /// Present if the showtimes are entry slots. They overlap on purpose, and share the venue with other events.
    pub timed_entry: Added<(), 10>,
    /// Whether and how buyers may exchange their own tickets.
    pub exchanges: Added<ExchangeRule, 10>,
    /// Present if buyers may return their tickets for resale.
    pub resale: Added<(), 10>,
    /// Present if a returned place is not sold for less than its seller gets back.
    pub resale_same_price: Added<(), 11>,
}

impl EventDetails {
    pub fn summary_in(&self, language: &str) -> &str {
        self.summaries.as_ref().and_then(|all| all.get(language)).unwrap_or(&self.summary)
    }

    /// The summary, and then its translations.
    pub fn all_summaries(&self) -> impl Iterator<Item = &str> {
        std::iter::once(&self.summary).chain(self.summaries.iter().flat_map(BTreeMap::values)).map(|text| &**text)
    }

    pub fn description_in(&self, language: &str) -> &str {
        self.descriptions.as_ref().and_then(|all| all.get(language)).unwrap_or(&self.description)
    }

    /// The description, and then its translations.
    pub fn all_descriptions(&self) -> impl Iterator<Item = &str> {
        std::iter::once(&self.description)
            .chain(self.descriptions.iter().flat_map(BTreeMap::values))
            .map(|text| &**text)
    }
}

/// A production, which is performed at one or more showtimes.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Event {
    pub id: EventId,
    pub organization: OrganizationId,
    pub details: EventDetails,
    /// Log index of the last change.
    pub version: u64,
    pub created_at_ms: u64,
    pub changed_at_ms: u64,
    /// The number of intervals (breaks in the performance). With 0, buyers see that there is no interval; with `None`,
    /// nothing is shown.
    pub intervals: Added<u8, 9>,
    /// The log index at which the link to its figures was created. The link's token is derived from it.
    pub promoter_link: Added<u64, 10>,
    pub promoter_link_maker: Maker,
}

/// Whether a buyer's choice may leave an orphan seat: a single free seat between taken ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, Default)]
pub enum OrphanRule {
    /// Orphan seats are allowed.
    #[default]
    Off,
    /// Orphan seats are allowed only at the end of a run of seats.
    AisleOk,
    /// Orphan seats are not allowed.
    Strict,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum ShowtimeState {
    /// Visible only to staff.
    Draft,
    /// For sale within its on-sale window.
    OnSale,
    /// No longer for sale.
    Closed,
    Cancelled,
    /// Awaiting a new date. Sold tickets stay valid, but no more are sold.
    Postponed,
}

/// The fields of a showtime that staff edit.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ShowtimeDetails {
    pub plan: PlanId,
    pub starts_at_ms: u64,
    pub ends_at_ms: Option<u64>,
    /// IANA time zone.
    pub zone: Box<str>,
    /// When sales open; immediately if `None`.
    pub on_sale_from_ms: Option<u64>,
    /// When sales end; at the start of the showtime if `None`.
    pub on_sale_until_ms: Option<u64>,
    /// How long a hold lasts.
    pub hold_ttl_ms: u64,
    /// How many times a hold may be extended.
    pub max_extensions: u8,
    /// How long a buyer has to pay an order. Its places stay held during this time.
    pub payment_time_ms: u64,
    /// The most places in one order or hold.
    pub max_places_per_order: u32,
    /// The most places that one buyer may have across all orders; unlimited if `None`.
    pub max_places_per_buyer: Option<u32>,
    pub orphan_rule: OrphanRule,
    /// The orphan rule applies until this percentage of the places is held or sold. With 100 it always applies.
    pub orphan_rule_until_percent: u8,
    pub currency: Currency,
    pub prices: Arc<Prices>,
    pub state: ShowtimeState,
    /// Why the showtime was cancelled, postponed or rescheduled. Shown to buyers.
    pub reason: Box<str>,
    /// Never an empty list.
    pub presales: Added<Arc<[Presale]>, 11>,
    /// The only people who can book it, apart from staff. Never an empty list.
    pub only_for: Added<Arc<[PresaleGroup]>, 13>,
}

impl ShowtimeDetails {
    pub fn presales(&self) -> &[Presale] {
        self.presales.as_deref().unwrap_or_default()
    }

    pub fn only_for(&self) -> &[PresaleGroup] {
        self.only_for.as_deref().unwrap_or_default()
    }

    pub fn first_presale_ms(&self) -> Option<u64> {
        self.presales().iter().map(|presale| presale.from_ms).min()
    }

    /// Whether it has not ended yet. A postponed one is, whatever its old date.
    pub fn is_upcoming(&self, now_ms: u64) -> bool {
        self.state == ShowtimeState::Postponed || now_ms < self.ends_at_ms.unwrap_or(self.starts_at_ms)
    }
}

/// One dated performance of an event that seats are sold for.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Showtime {
    pub id: ShowtimeId,
    pub organization: OrganizationId,
    pub event: EventId,
    pub details: ShowtimeDetails,
    /// The tier index for each category of the plan, derived from `details.prices`.
    pub tier_of_category: Vec<Option<u16>>,
    /// The version number of the current prices, which is the number of earlier versions.
    pub prices_version: u32,
    /// Whether the showtime has ever left the draft state, so that places may have been held at its prices.
    pub was_offered: bool,
    /// The last change of the start time that was made while places were in use or the showtime was postponed.
    pub moved: Option<Moved>,
    /// The progress of refunding all tickets. Set only while it is called off.
    pub refunding: Option<Box<RefundProgress>>,
    /// The progress of notifying ticket holders of a change, while that is under way.
    pub notifying: Option<Box<NotificationProgress>>,
    /// Log index of the last change.
    pub version: u64,
    pub created_at_ms: u64,
    pub changed_at_ms: u64,
    /// Notes for the staff at the doors; never an empty string. Buyers do not see them.
    pub briefing: Added<Box<str>, 9>,
    /// A change that can still be undone. Nothing is sold meanwhile.
    pub pending: Added<Box<changes::pending::PendingChange>, 10>,
    /// Only while it is called off.
    pub choice: Added<Box<BuyerChoice>, 10>,
    /// Set if its last change of state ended a choice that promised a refund or credit, which buyers must be told.
    pub choice_withdrawn: Added<(), 10>,
    /// Use [`Showtime::schedule_changed_at_ms`] to read it.
    pub rescheduled_at_ms: Added<u64, 11>,
    /// Set while it is called off, if it was a draft until then. Use [`Showtime::is_private`] to read it.
    pub was_draft: Added<(), 13>,
    /// The start times that it has had before, newest first. Unlike `moved`, this includes changes that nobody saw.
    pub earlier_starts_ms: Added<Box<[u64]>, 13>,
}

/// A change of a showtime's start time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Moved {
    /// The previous start time.
    pub from_ms: u64,
    /// When the change was made.
    pub at_ms: u64,
}

impl Showtime {
    /// The start times that it has had before, newest first. Older rules kept only the last.
    pub fn earlier_starts_ms(&self) -> Vec<u64> {
        let last = || self.moved.iter().map(|moved| moved.from_ms).collect();
        self.earlier_starts_ms.as_deref().map_or_else(last, <[u64]>::to_vec)
    }

    /// Whether only staff may see it.
    pub fn is_private(&self) -> bool {
        self.details.state == ShowtimeState::Draft || self.was_draft.is_some()
    }

    pub fn is_called_off(&self) -> bool {
        matches!(self.details.state, ShowtimeState::Cancelled | ShowtimeState::Postponed)
    }

    /// Whether the showtime is postponed, or has moved to another date since `bought_at_ms` and not begun yet. If so, a
    /// ticket bought at that time can be refunded with all fees, regardless of the event's refund rule.
    pub fn date_changed_since(&self, bought_at_ms: u64, now_ms: u64) -> bool {
        let starts_at_ms = self.details.starts_at_ms;
        let is_far = |moved: &Moved| starts_at_ms.abs_diff(moved.from_ms) >= limits::NEW_DATE_THRESHOLD_MS;
        let moved = self.moved.as_ref().is_some_and(|moved| bought_at_ms < moved.at_ms && is_far(moved));
        self.details.state == ShowtimeState::Postponed || moved && now_ms < starts_at_ms
    }

    /// The index and the price tier of a plan category; `None` if the category has no price.
    pub fn tier_of(&self, category: u16) -> Option<(u16, &PriceTier)> {
        let index = self.tier_of_category.get(usize::from(category)).copied().flatten()?;
        Some((index, self.details.prices.tier(index)?))
    }

    /// The index of each category's price tier, unless the showtime is only for some people.
    pub fn public_tiers(&self) -> impl Iterator<Item = u16> {
        self.tier_of_category.iter().flatten().copied().filter(|_| self.details.only_for.is_none())
    }

    /// When sales end: `on_sale_until_ms`, or else the start of the showtime.
    pub fn sales_end_ms(&self) -> u64 {
        self.details.on_sale_until_ms.unwrap_or(self.details.starts_at_ms)
    }

    /// When both the showtime and its sale have ended.
    pub fn over_at_ms(&self) -> u64 {
        self.details.ends_at_ms.unwrap_or(self.details.starts_at_ms).max(self.sales_end_ms())
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Catalogue {
    venues: Table<Venue, QuotaCounter>,
    plans: Table<Plan, QuotaCounter>,
    events: Table<Event, QuotaCounter>,
    showtimes: index::Showtimes,
    old_prices: Table<Prices>,
}

owner!(Catalogue { venues: Venue, plans: Plan, events: Event, showtimes: Showtime, old_prices: Prices });
