//! The owners of records, grouped by subject. Each keeps its own indexes (see `table`).

use crate::accounts::links::Links;
use crate::accounts::sessions::Sessions;
use crate::accounts::users::Users;
use crate::alerts::Alerts;
use crate::blocks::Blocks;
use crate::catalogue::briefings::Briefing;
use crate::catalogue::intervals::Intervals;
use crate::catalogue::notes::VenueNotes;
use crate::catalogue::views::VenueViews;
use crate::catalogue::{Event, Showtimes, Venue};
use crate::census::Census;
use crate::contacts::Contact;
use crate::example::Example;
use crate::holds::Holds;
use crate::images::{ImageLook, Images};
use crate::inventory::Inventories;
use crate::issuer::SigningKey;
use crate::issuer::clients::Clients;
use crate::issuer::grants::Grants;
use crate::keys::ApiKeys;
use crate::letters::Mails;
use crate::letters::consent::Unsubscribed;
use crate::letters::quiet::QuietHours;
use crate::letters::templates::Template;
use crate::moving::Imports;
use crate::orders::Orders;
use crate::organizations::Organization;
use crate::plan::Plan;
use crate::prices::Prices;
use crate::privacy::Retention;
use crate::reservations::Reservations;
use crate::rounds::Rounds;
use crate::sites::{SiteIndex, Sites};
use crate::table::Table;
use crate::vouchers::Vouchers;

/// Organizations, and what each has set up for itself.
#[derive(Debug, Clone, Default)]
pub(crate) struct Tenants {
    pub(crate) organizations: Table<Organization>,
    pub(crate) api_keys: ApiKeys,
    pub(crate) retentions: Table<Retention>,
    pub(crate) examples: Table<Example>,
    pub(crate) sites: Table<Sites, SiteIndex>,
}

/// What is on, where, and at what prices.
#[derive(Debug, Clone, Default)]
pub(crate) struct Catalogue {
    pub(crate) venues: Table<Venue, Census>,
    pub(crate) venue_notes: Table<VenueNotes>,
    pub(crate) venue_views: Table<VenueViews>,
    pub(crate) plans: Table<Plan, Census>,
    pub(crate) events: Table<Event, Census>,
    pub(crate) intervals: Table<Intervals>,
    pub(crate) showtimes: Showtimes,
    pub(crate) briefings: Table<Briefing>,
    pub(crate) old_prices: Table<Prices>,
    pub(crate) images: Images,
    pub(crate) image_looks: Table<ImageLook>,
}

/// Which places are free, held or blocked.
#[derive(Debug, Clone, Default)]
pub(crate) struct Seating {
    pub(crate) inventories: Inventories,
    pub(crate) blocks: Blocks,
    pub(crate) holds: Holds,
    pub(crate) reservations: Reservations,
}

/// What was bought, here or in another ticket system.
#[derive(Debug, Clone, Default)]
pub(crate) struct Sales {
    pub(crate) orders: Orders,
    pub(crate) vouchers: Vouchers,
    pub(crate) imports: Imports,
}

/// People who can sign in.
#[derive(Debug, Clone, Default)]
pub(crate) struct Accounts {
    pub(crate) users: Users,
    pub(crate) sessions: Sessions,
    pub(crate) links: Links,
}

/// What tokens for programs rest on.
#[derive(Debug, Clone, Default)]
pub(crate) struct Issuer {
    pub(crate) signing_keys: Table<SigningKey>,
    pub(crate) clients: Clients,
    pub(crate) grants: Grants,
}

/// What people are told, how and when.
#[derive(Debug, Clone, Default)]
pub(crate) struct Messages {
    pub(crate) mails: Mails,
    pub(crate) templates: Table<Template>,
    pub(crate) unsubscribed: Table<Unsubscribed>,
    pub(crate) quiet_hours: Table<QuietHours>,
    pub(crate) contacts: Table<Contact>,
    pub(crate) alerts: Alerts,
    pub(crate) rounds: Rounds,
}
