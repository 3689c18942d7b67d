//! Why a rule rejected a command. Rejections are stored in idempotency records, so the enums are append-only. The `api`
//! crate maps them to HTTP statuses.
//!
//! - `conflict`, `violation`: the reasons, each with its values and its sentence
//! - `table`: the macro that declares them

use serde::{Deserialize, Serialize};

use crate::catalogue::completeness::Gap;
use crate::ids::{EventId, HoldId, ShowtimeId};

mod conflict;
mod table;
mod violation;

pub use conflict::Conflict;
pub use violation::{AnswerFault, PlanDefect, Violation};

/// The kind of resource that was not found.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Resource {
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
    /// A one-time link that was e-mailed for an account, or an invitation.
    Link,
    Client,
    /// An OAuth authorization code, or the tokens that were issued for it.
    Grant,
    Message,
    Passkey,
    /// An entry on a waitlist.
    Entry,
    Till,
    /// A gift voucher.
    Gift,
    /// Money that arrived in a bank account.
    Credit,
    Webhook,
    /// The delivery of a change event to a webhook.
    Delivery,
    /// An entry in the ledger.
    Posting,
    Customer,
    Package,
    SeasonTicket,
    SeatRight,
    Extra,
    Fund,
    OrderLine,
    Scheme,
    Membership,
    Termination,
    LostChange,
}

/// Why a rule rejected a command. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Rejection {
    /// The resource does not exist, or belongs to another organization.
    NotFound(Resource),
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
    /// The form of [`Self::Conflicting`] before rules version 4, with a sentence as the reason.
    Conflict(Box<str>),
    /// There have been changes since the version that the caller named.
    VersionConflict {
        /// The current version.
        version: u64,
    },
    TooManyPlaces {
        max: u32,
    },
    /// The form of [`Self::BadPlan`] before rules version 4, with a sentence as the reason.
    InvalidPlan(Box<str>),
    /// The form of [`Self::Violating`] before rules version 4, with a sentence as the reason.
    RuleViolated(Box<str>),
    /// The idempotency key was used for a different request. Never stored in an idempotency record.
    IdempotencyKeyReused,
    /// The showtime moved to another version of its plan while the request was in flight, so the caller must resolve
    /// the place ids again. Never stored in an idempotency record.
    PlanChanged,
    /// The voucher is unknown, belongs to another organization, is not valid now, or does not apply. The cases are not
    /// distinguished, so that guessing codes reveals nothing.
    VoucherInvalid,
    VoucherUsedUp {
        /// Whether only this buyer has used it too often.
        by_buyer: bool,
    },
    /// The new seating plan would remove places that are held, sold or blocked, or change their price. Lists the first
    /// few such places, by their numbers in the current plan.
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
    /// The form of [`Self::BadAnswer`] before rules version 4, with a sentence as the reason.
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
        /// How many places the buyer already has in other orders.
        has: u32,
    },
    /// Too many second-factor codes were tried.
    TooManyTries {
        /// When the next code can be tried.
        until_ms: u64,
    },
    /// The buyer cannot join the waitlist, because suitable seats are on sale.
    SeatsFree,
    /// The command does not fit the current state.
    Conflicting(Conflict),
    /// A value is not allowed.
    Violating(Violation),
    BadPlan(PlanDefect),
    /// An answer is missing or not valid.
    BadAnswer {
        event: EventId,
        question: Box<str>,
        /// The number of the ticket, if the question is asked for each ticket.
        ticket: Option<u16>,
        why: AnswerFault,
    },
    /// The command needs orders that may be archived. It is proposed again once they have been recalled, so this is not
    /// recorded under the idempotency key.
    Archived(Vec<crate::operations::archive::ArchiveKey>),
    /// One date of a package does not have the places.
    PackageDate(Box<crate::selling::packages::DateRefusal>),
}

impl Rejection {
    /// Converts a structured reason to a plain sentence, which is the only form that nodes with older rules can read.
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
