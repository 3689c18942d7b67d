//! Why a rule refused a command. Rejections are part of recorded answers, so they are append-only. Deliberately not here:
//! HTTP statuses (see `api/problem`).
//!
//! | file | what |
//! |---|---|
//! | `conflict` `violation` | reasons, each with its values and its sentence |
//! | `table` | how they are declared |

use serde::{Deserialize, Serialize};

use crate::catalogue::completeness::Gap;
use crate::ids::{EventId, HoldId, ShowtimeId};

mod conflict;
mod table;
mod violation;

pub use conflict::Conflict;
pub use violation::{AnswerFault, PlanDefect, Violation};

/// A kind of thing that was not found.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Thing {
    Organization,
    ApiKey,
    Venue,
    Plan,
    Event,
    Showtime,
    Block,
    Hold,
    Order,
    Ticket,
    /// A seat or area of a plan.
    Place,
    Tier,
    Section,
    Image,
    TicketType,
    Voucher,
    /// A payment, or the provider's intent for it.
    Payment,
    Refund,
    Task,
    /// A user or member.
    User,
    Session,
    /// A link to an account, or an invitation.
    Link,
    Client,
    /// An authorization code, or the tokens it led to.
    Grant,
    Letter,
    Passkey,
    /// An entry on a waitlist.
    Entry,
    Till,
    /// A gift voucher.
    Gift,
    /// Money that arrived in a bank account.
    Credit,
    Webhook,
    /// A change on its way to a webhook.
    Delivery,
}

/// Why a rule refused a command. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Rejection {
    /// It does not exist, or belongs to another organization.
    NotFound(Thing),
    /// Seats that are not free, by number.
    SeatsTaken(Vec<u32>),
    NotEnoughPlaces {
        wanted: u32,
        /// Free places in the area, or among the seats that were searched.
        free: u32,
    },
    /// The choice would leave a single empty seat.
    OrphanSeat {
        /// Other seats to take instead, by number; empty if there are none nearby.
        suggestion: Vec<u32>,
    },
    NotOnSale {
        /// When sales open, in ms, if they have not opened yet.
        from_ms: Option<u64>,
    },
    HoldExpired(HoldId),
    /// [`Self::Conflicting`] as older rules record it.
    Conflict(Box<str>),
    /// There have been changes since the version that the caller named.
    VersionConflict {
        /// The current version.
        version: u64,
    },
    TooManyPlaces {
        max: u32,
    },
    /// [`Self::BadPlan`] as older rules record it.
    InvalidPlan(Box<str>),
    /// [`Self::Violating`] as older rules record it.
    RuleViolated(Box<str>),
    /// The idempotency key was used for a different request. Never recorded.
    IdempotencyKeyReused,
    /// The showtime moved to another version of its plan while the request was on its way: resolve its places again. Never
    /// recorded.
    PlanChanged,
    /// The voucher is unknown, belongs to another organization, is not valid now, or does not apply. People who guess codes
    /// are not told which.
    VoucherInvalid,
    VoucherUsedUp {
        /// Whether only this buyer has used it too often.
        by_buyer: bool,
    },
    /// The new seating plan would remove places that are held, sold or blocked, or change their price. The first of them, by
    /// number in the current plan.
    PlacesInUse {
        /// Seats that do not exist in the new plan.
        lost: Box<[u32]>,
        /// Seats that would change price tier.
        repriced: Box<[u32]>,
        /// Areas, by index, that do not exist in the new plan, have too few places there, or would change price tier.
        areas: Box<[u16]>,
    },
    /// The event lacks something that it needs for publication.
    EventIncomplete(Vec<Gap>),
    /// [`Self::BadAnswer`] as older rules record it.
    AnswerWrong {
        event: EventId,
        question: Box<str>,
        ticket: Option<u16>,
        why: Box<str>,
    },
    /// The buyer would have more places of a showtime than allowed.
    TooManyForBuyer {
        showtime: ShowtimeId,
        max: u32,
        /// How many the buyer already has in other orders.
        has: u32,
    },
    /// Too many codes of a second factor were tried.
    TooManyTries {
        /// When the next one can be tried, in ms.
        until_ms: u64,
    },
    /// There is no need to wait: such seats are on sale.
    SeatsFree,
    /// The command does not fit the current state.
    Conflicting(Conflict),
    /// A value is not allowed.
    Violating(Violation),
    BadPlan(PlanDefect),
    /// An answer is missing or not valid.
    BadAnswer {
        event: EventId,
        /// The question's id.
        question: Box<str>,
        /// The number of the ticket, if the question is asked for each ticket.
        ticket: Option<u16>,
        why: AnswerFault,
    },
}

impl Rejection {
    /// The same with a sentence for its reason, which is all that nodes with older rules can read.
    #[expect(
        clippy::wildcard_enum_match_arm,
        reason = "older rules do not change, so these four are all there will be"
    )]
    pub(crate) fn for_older_rules(self) -> Self {
        match self {
            Self::Conflicting(why) => Self::Conflict(why.first_wording()),
            Self::Violating(why) => Self::RuleViolated(why.first_wording()),
            Self::BadPlan(why) => Self::InvalidPlan(why.first_wording()),
            Self::BadAnswer { event, question, ticket, why } => {
                Self::AnswerWrong { event, question, ticket, why: why.first_wording() }
            }
            other => other,
        }
    }
}

impl From<Conflict> for Rejection {
    fn from(why: Conflict) -> Self {
        Self::Conflicting(why)
    }
}

impl From<Violation> for Rejection {
    fn from(why: Violation) -> Self {
        Self::Violating(why)
    }
}
