//! What is asked about venues, events and showtimes. Part of the log: append-only.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::catalogue::notes::VenueNotes;
use crate::catalogue::views::View;
use crate::catalogue::{EventDetails, ShowtimeDetails, VenueDetails};
use crate::ids::{EventId, OrganizationId, PlanId, ShowtimeId, VenueId};
use crate::plan::Plan;

/// See [`super::Command::CreateVenue`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateVenue {
    /// Id to give it.
    pub id: VenueId,
    /// Whose it is.
    pub organization: OrganizationId,
    /// What staff say of it.
    pub details: VenueDetails,
}

/// See [`super::Command::UpdateVenue`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateVenue {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// Which.
    pub id: VenueId,
    /// The version that the caller changed.
    pub expected: u64,
    /// All of what staff say of it.
    pub details: VenueDetails,
}

/// See [`super::Command::DeleteVenue`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeleteVenue {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// Which.
    pub id: VenueId,
}

/// See [`super::Command::SetVenueNotes`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetVenueNotes {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// Of which venue.
    pub venue: VenueId,
    /// All of them; all empty: there are none.
    pub notes: VenueNotes,
}

/// See [`super::Command::SetVenueViews`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetVenueViews {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// Of which venue.
    pub venue: VenueId,
    /// All of them, each from another section.
    pub views: Vec<View>,
}

/// See [`super::Command::CreateEvent`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateEvent {
    /// Id to give it.
    pub id: EventId,
    /// Whose it is.
    pub organization: OrganizationId,
    /// What staff say of it.
    pub details: EventDetails,
    /// See [`crate::catalogue::Event::intervals`].
    pub intervals: Added<u8, 9>,
}

/// See [`super::Command::UpdateEvent`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateEvent {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// Which.
    pub id: EventId,
    /// The version that the caller changed.
    pub expected: u64,
    /// All of what staff say of it.
    pub details: EventDetails,
    /// The new value of [`crate::catalogue::Event::intervals`], if that changes.
    pub intervals: Added<Option<u8>, 9>,
}

/// See [`super::Command::DeleteEvent`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeleteEvent {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// Which.
    pub id: EventId,
}

/// See [`super::Command::CreateShowtime`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateShowtime {
    /// Id to give it.
    pub id: ShowtimeId,
    /// The caller's organization.
    pub organization: OrganizationId,
    /// The event.
    pub event: EventId,
    /// What staff say of it.
    pub details: ShowtimeDetails,
    /// The plan to make for it, unless its venue has one of the same content; `details.plan` is not looked at then.
    pub plan: Option<Arc<Plan>>,
}

/// The times of one of several showtimes, in ms.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowtimeTimes {
    /// Id to give it.
    pub id: ShowtimeId,
    /// Begins.
    pub starts_at_ms: u64,
    /// Ends.
    pub ends_at_ms: Option<u64>,
    /// Sold from.
    pub on_sale_from_ms: Option<u64>,
    /// Sold until.
    pub on_sale_until_ms: Option<u64>,
}

/// See [`super::Command::CreateShowtimes`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateShowtimes {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// The event.
    pub event: EventId,
    /// What they have in common; its times are not looked at.
    pub details: ShowtimeDetails,
    /// See [`CreateShowtime::plan`].
    pub plan: Option<Arc<Plan>>,
    /// When each of them is; [`crate::limits::SERIES_MAX`] at most.
    pub times: Vec<ShowtimeTimes>,
}

/// See [`super::Command::UpdateShowtime`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateShowtime {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// Which.
    pub id: ShowtimeId,
    /// The version that the caller changed.
    pub expected: u64,
    /// All of what staff say of it.
    pub details: ShowtimeDetails,
}

/// See [`super::Command::DeleteShowtime`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeleteShowtime {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// Which.
    pub id: ShowtimeId,
}

/// See [`super::Command::DeletePlan`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeletePlan {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// Which.
    pub id: PlanId,
}
