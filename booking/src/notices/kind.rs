//! The types of changes, with their names in the API.

use serde::{Deserialize, Serialize};

macro_rules! kinds {
    ($($(#[$doc:meta])* $kind:ident = $name:literal,)*) => {
        /// What happened. Append-only.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum Kind {
            $($(#[$doc])* $kind,)*
        }

        impl Kind {
            /// All of them.
            pub const ALL: &[Self] = &[$(Self::$kind,)*];

            /// What it is called in the API: the kind of object, a dot, and what happened to it.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$kind => $name,)*
                }
            }
        }
    };
}

kinds! {
    /// Only ever sent to the webhook that is being tested.
    Test = "webhook.test",
    OrderPlaced = "order.placed",
    OrderPaid = "order.paid",
    /// Some or all of its tickets were given back.
    OrderRefunded = "order.refunded",
    OrderCancelled = "order.cancelled",
    OrderFailed = "order.failed",
    /// In any other way.
    OrderChanged = "order.changed",
    OrderDeleted = "order.deleted",
    TicketIssued = "ticket.issued",
    /// It has another seat, holder or code.
    TicketChanged = "ticket.changed",
    TicketVoided = "ticket.voided",
    RefundCreated = "refund.created",
    RefundChanged = "refund.changed",
    RefundCompleted = "refund.completed",
    RefundFailed = "refund.failed",
    ScanRecorded = "scan.recorded",
    EventCreated = "event.created",
    EventChanged = "event.changed",
    EventDeleted = "event.deleted",
    ShowtimeCreated = "showtime.created",
    ShowtimeChanged = "showtime.changed",
    ShowtimeCancelled = "showtime.cancelled",
    ShowtimeDeleted = "showtime.deleted",
    EntryJoined = "waitlist.joined",
    EntryOffered = "waitlist.offered",
    EntryChanged = "waitlist.changed",
    EntryDeleted = "waitlist.deleted",
}

impl Kind {
    /// Those that the feed has.
    pub fn of_feed() -> impl Iterator<Item = Self> {
        Self::ALL.iter().copied().filter(|kind| *kind != Self::Test)
    }

    /// Whether a pattern names it: its name, or its kind of object such as `order.*`, or `*`.
    pub fn matches(self, pattern: &str) -> bool {
        match pattern.strip_suffix('*') {
            Some(start) => (start.is_empty() || start.ends_with('.')) && self.name().starts_with(start),
            None => self.name() == pattern,
        }
    }
}
