//! How many things of a kind every organization has: kept, so that a bound costs a look, not a count of everybody's.
//! Deliberately no record: an index of the tables whose records are bounded.

use std::sync::Arc;

use crate::catalogue::{Event, Showtime, Venue};
use crate::ids::OrganizationId;
use crate::images::Image;
use crate::keys::ApiKey;
use crate::plan::Plan;
use crate::rejection::Rejection;
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Stored};
use crate::vouchers::Voucher;
use crate::{limits, text};

/// A kind of which an organization can have so many.
pub(crate) trait Bounded: Stored {
    /// What people call them.
    const NAME: &'static str;
    /// How many.
    const MAX: usize;
    /// Whose it is.
    fn organization(&self) -> OrganizationId;
}

macro_rules! bounded {
    ($($kind:ty: $name:literal, $max:ident;)*) => {$(
        impl Bounded for $kind {
            const NAME: &'static str = $name;
            const MAX: usize = limits::$max;
            fn organization(&self) -> OrganizationId {
                self.organization
            }
        }
    )*};
}
bounded! {
    ApiKey: "API keys", CATALOGUE_MAX;
    Venue: "venues", CATALOGUE_MAX;
    Plan: "plans", CATALOGUE_MAX;
    Event: "events", CATALOGUE_MAX;
    Showtime: "showtimes", SHOWTIMES_MAX;
    Image: "images", IMAGES_MAX;
    Voucher: "vouchers", VOUCHERS_MAX;
}

/// The counts of one kind.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Census(ChunkMap<OrganizationId, u32>);

impl Census {
    /// Refuses so many more than there may be.
    pub(crate) fn room_for<V: Bounded>(&self, organization: OrganizationId, more: usize) -> Result<(), Rejection> {
        let room = V::MAX.saturating_sub(self.0.get(&organization).map_or(0, |count| *count as usize));
        if more > room { Err(text::too_many(V::NAME, V::MAX)) } else { Ok(()) }
    }

    /// One more, or one fewer.
    pub(crate) fn count(&mut self, organization: OrganizationId, more: bool) {
        self.0.count(organization, more);
    }
}

impl<V: Bounded> Index<V> for Census {
    type Entry = OrganizationId;

    fn entry(_: V::Key, record: &Arc<V>) -> OrganizationId {
        record.organization()
    }

    fn set(&mut self, organization: &OrganizationId, is_there: bool) {
        self.count(*organization, is_there);
    }
}
