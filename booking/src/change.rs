//! What a command did: changes for whoever follows the state (live feed, search, caches).

use crate::ids::{
    ClientId, EntryId, EventId, GrantId, HoldId, ImageId, KeyId, MailId, OrderId, OrganizationId, PlanId, SessionId,
    ShowtimeId, TaskId, UserId, VenueId, VoucherId, WebhookId,
};
use crate::inventory::PlaceState;
use crate::rejection::Rejection;
use crate::reply::Reply;
use crate::store::record::RecordKey;
use crate::wallets::PassId;
use crate::webhooks::deliveries::DeliveryId;

/// What happened, past tense.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Change {
    /// Seats of a showtime have these states now.
    SeatsChanged {
        /// Where.
        showtime: ShowtimeId,
        /// Seat numbers and states.
        seats: Vec<(u32, PlaceState)>,
    },
    /// An area of a showtime has so many free places now.
    AreaChanged {
        /// Where.
        showtime: ShowtimeId,
        /// Index of the area in the plan.
        area: u16,
        /// Free places.
        free: u32,
    },
    /// A hold was placed.
    HoldPlaced(HoldId),
    /// A hold was prolonged.
    HoldExtended(HoldId),
    /// A hold was released.
    HoldReleased(HoldId),
    /// A hold ran out.
    HoldExpired(HoldId),
    /// An order was paid: its places are sold, its tickets issued.
    OrderPaid(OrderId),
    /// An order was placed or is different now.
    OrderChanged(OrderId),
    /// Somebody went in or out of a showtime, or a ticket of it was passed on.
    AttendanceChanged(ShowtimeId),
    /// Something is to be done in the outside world.
    TaskAdded(TaskId),
    /// What is known of a task is different, or it is to be tried again.
    TaskChanged(TaskId),
    /// A task is done, or no longer to be done.
    TaskEnded(TaskId),
    /// A venue was made, changed or removed.
    VenueChanged(VenueId),
    /// A plan was taken in.
    PlanImported(PlanId),
    /// An event was made, changed or removed.
    EventChanged(EventId),
    /// A showtime was made or changed.
    ShowtimeChanged(ShowtimeId),
    /// An API key was made or ended.
    ApiKeyChanged(KeyId),
    /// An organization was made, or is called or looks differently now.
    OrganizationChanged(OrganizationId),
    /// A picture was taken in.
    ImageAdded(ImageId),
    /// A picture that nothing shows is gone.
    ImageForgotten(ImageId),
    /// A voucher was made, changed or removed by staff.
    VoucherChanged(VoucherId),
    /// A showtime has another seating plan: seat numbers mean other seats now.
    PlanChanged(ShowtimeId),
    /// A showtime will not take place: its buyers must be told.
    ShowtimeCancelled(ShowtimeId),
    /// A showtime will take place at a time that is not known yet: its buyers must be told.
    ShowtimePostponed(ShowtimeId),
    /// A showtime with places held or sold, or one that was postponed, begins at another time: its buyers must be told.
    ShowtimeMoved {
        /// Which.
        showtime: ShowtimeId,
        /// When it was to begin, in ms.
        from_ms: u64,
    },
    /// A user was made, changed or removed.
    UserChanged(UserId),
    /// A session began or ended.
    SessionChanged(SessionId),
    /// A letter was written.
    MailWritten(MailId),
    /// A letter was sent or was not, or is to be sent again.
    MailChanged(MailId),
    /// A signing key was published or forgotten.
    SigningKeysChanged,
    /// A client was made, changed or removed.
    ClientChanged(ClientId),
    /// A grant was given, went on or ended.
    GrantChanged(GrantId),
    /// Somebody joined a waitlist, or stands elsewhere on it.
    EntryChanged(EntryId),
    /// A showtime is gone, with everything that was known of it.
    ShowtimeDeleted(ShowtimeId),
    /// A plan that nothing was on is gone.
    PlanDeleted(PlanId),
    /// A webhook was changed, switched on or off, or deleted.
    WebhookChanged(WebhookId),
    /// It is a delivery's turn to be sent.
    DeliveryDue(DeliveryId),
    /// What an organization's passes are signed with has changed.
    PassesChanged(OrganizationId),
    /// A pass has to be updated.
    PassDue(PassId),
}

/// What one proposal did.
#[derive(Debug, Clone, PartialEq)]
pub struct Applied {
    /// The answer to its caller.
    pub reply: Result<Reply, Rejection>,
    /// Whether the answer is a repeat of an earlier one: nothing was changed.
    pub replayed: bool,
    /// What happened, in order.
    pub changes: Vec<Change>,
    /// Records that are different now; may repeat a key.
    pub touched: Vec<RecordKey>,
    /// Whether records are stored in another form from now on, so that a copy of them has to be made anew.
    pub touched_all: bool,
}
