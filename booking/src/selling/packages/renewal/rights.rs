//! A party's right to its seats in a package, until it has become an order or was given up.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{Basis, FIRST, Rank, RenewalTerms, ToldState, Wish, answers, keeping, recovering, seating, waitlist};
use crate::catalogue::blocks;
use crate::command::change::Change;
use crate::command::rejection::{Rejection, Resource};
use crate::finance::terminations::{Contract, Declaration, TerminationState};
use crate::ids::{
    BlockId, CustomerId, HoldId, MessageId, OrderId, OrganizationId, PackageId, RightId, SeasonTicketId, ShowtimeId,
    VenueId,
};
use crate::messages::{self, MessageKind};
use crate::selling::holds::{self, Hold, HoldState};
use crate::selling::orders::Order;
use crate::selling::packages::season_tickets::seat_key;
use crate::selling::packages::{SeasonSeat, SeasonTicket, SeasonTicketState};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::digest;
use crate::store::table::Index;
use crate::{Added, limits, rules_version};

/// Why a party cannot have its seats. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Obstacle {
    /// A seat is not in the plan, or is blocked on most dates.
    OutOfUse,
    /// A seat is another subscriber's, or sold on most dates.
    Taken,
    NoPrice,
    NoSubstitute(ShowtimeId),
}

/// What somebody on a package's waitlist asks for.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Wanted {
    pub quantity: u32,
    /// How many of them must be wheelchair spaces.
    pub spaces: u32,
    pub tier: Option<Box<str>>,
}

/// Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum RightState {
    /// It still needs substitutes, or other seats.
    Placing,
    /// The subscriber has not been asked yet.
    Draft,
    Open,
    /// It takes part in the swap round, with these wishes in their order.
    Moving(Box<[Wish]>),
    /// The order is not paid yet.
    Ordered(OrderId),
    Kept(OrderId),
    /// The seats are sold singly for this season, and are the subscriber's again in the next.
    Paused,
    Ended,
    Lapsed,
    /// It was kept, but its season tickets have ended.
    Cancelled(OrderId),
    Impossible(Obstacle),
    /// On the package's waitlist, without seats.
    Waiting(Wanted),
}

impl RightState {
    /// Whether its places are kept from other sales.
    pub const fn is_undecided(&self) -> bool {
        matches!(self, Self::Placing | Self::Draft | Self::Open | Self::Moving(_) | Self::Ordered(_))
    }

    pub(crate) const fn is_given_up(&self) -> bool {
        matches!(self, Self::Paused | Self::Ended | Self::Lapsed | Self::Cancelled(_))
    }

    const fn claims_seats(&self) -> bool {
        self.is_undecided() || matches!(self, Self::Paused)
    }

    const fn keeps_customer(&self) -> bool {
        !matches!(self, Self::Kept(_) | Self::Ended | Self::Lapsed | Self::Cancelled(_))
    }
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Origin {
    /// The party's first season ticket of the season before.
    Season(SeasonTicketId),
    /// The subscriber paused in the season before.
    Pause,
    Import,
    Waitlist,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SeatRight {
    pub id: RightId,
    pub organization: OrganizationId,
    pub package: PackageId,
    /// `None` after an anonymous sale. It may be a record that has been merged into another.
    pub customer: Option<CustomerId>,
    /// A BCP 47 language tag.
    pub language: Option<Box<str>>,
    pub origin: Origin,
    /// Since when they have been subscribers, or on the waitlist.
    pub since_ms: u64,
    /// Their ids are 0 until they are held.
    pub seats: Box<[SeasonSeat]>,
    /// The labels of the seats that the party had before, if those were others.
    pub former: Box<[Box<str>]>,
    pub state: RightState,
    /// It counts if it is later than the renewal's deadline.
    pub offered_until_ms: u64,
    pub is_reminded: bool,
    /// Whether the subscriber has a contract that is renewed without an answer.
    pub is_continuing: bool,
    /// What the last offer asked, or once it is kept what the order cost, in minor units. Nobody is invoiced more than
    /// they were told.
    pub quoted: i64,
    /// When an open right is next looked at, or another one is removed. `None` if only staff can settle it.
    pub due_ms: Option<u64>,
    /// The last hold for it.
    pub hold: Option<HoldId>,
    /// Log index of the last change.
    pub version: u64,
    /// How often its code has been replaced.
    pub code_generation: Added<u16, 12>,
    /// Empty if it has had no offer since the rules have kept track of that.
    pub told: Added<ToldState, 12>,
    /// What the party last agreed to pay for a season, in minor units. It is known from the first offer on.
    pub agreed: Added<i64, 12>,
    /// What a whole season cost at the last offer, in minor units.
    pub season_price: Added<i64, 12>,
    /// The dates that it was kept without, until seats have been blocked for it there.
    pub missing_dates: Added<Vec<ShowtimeId>, 12>,
    /// It was imported as paid, and becomes an order instead of an offer once it has its seats.
    pub is_paid_elsewhere: Added<(), 12>,
    /// Only for one that comes from season tickets.
    pub basis: Added<Basis, 13>,
}

/// What a message about a right says. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum News {
    Invited,
    Reminder,
    /// Seats from the waitlist, or from staff.
    Offered,
    Moved,
    /// The swap round had none of their wishes.
    Stayed,
    Paused,
    Ended,
    Lapsed,
    /// They have asked for other seats.
    Wished,
    /// Their order has run out unpaid, and the offer stands.
    NotPaid,
}

impl News {
    /// Whether its message has the seats, the price and the deadline.
    pub const fn has_offer(self) -> bool {
        matches!(self, Self::Invited | Self::Reminder | Self::Offered | Self::Moved | Self::Stayed | Self::NotPaid)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RightMessage {
    pub organization: OrganizationId,
    pub right: RightId,
    pub news: News,
}

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct RightIndex {
    by_package: ChunkMap<(PackageId, Rank), ()>,
    by_customer: ChunkMap<(CustomerId, RightId), ()>,
    by_origin: ChunkMap<(SeasonTicketId, RightId), ()>,
    waiting: ChunkMap<(PackageId, Rank), ()>,
    moving: ChunkMap<(PackageId, Rank), ()>,
    claims: ChunkMap<(PackageId, u128, RightId), ()>,
    pub(super) due: ChunkMap<(u64, RightId), ()>,
}

impl Index<SeatRight> for RightIndex {
    type Entry = Arc<SeatRight>;

    fn entry(_: RightId, right: &Arc<SeatRight>) -> Self::Entry {
        right.clone()
    }

    fn set(&mut self, right: &Self::Entry, present: bool) {
        self.by_package.set((right.package, right.rank()), (), present);
        if let Some(customer) = right.customer {
            self.by_customer.set((customer, right.id), (), present);
        }
        if let RightState::Waiting(_) = right.state {
            self.waiting.set((right.package, right.rank()), (), present);
        } else if let RightState::Moving(_) = right.state {
            self.moving.set((right.package, right.rank()), (), present);
        }
        if let Origin::Season(first) = right.origin {
            self.by_origin.set((first, right.id), (), present);
        }
        for seat in right.seats.iter().filter(|seat| right.state.claims_seats() && !seat.is_area) {
            self.claims.set((right.package, seat_key(seat.venue, &seat.place), right.id), (), present);
        }
        if let Some(due_ms) = right.due_ms {
            self.due.set((due_ms, right.id), (), present);
        }
    }
}

impl SeatRight {
    pub(super) fn new(
        id: RightId,
        (organization, package): (OrganizationId, PackageId),
        origin: Origin,
        since_ms: u64,
    ) -> Self {
        Self {
            id,
            organization,
            package,
            customer: None,
            language: None,
            origin,
            since_ms,
            seats: Box::default(),
            former: Box::default(),
            state: RightState::Placing,
            offered_until_ms: 0,
            is_reminded: false,
            is_continuing: false,
            quoted: 0,
            due_ms: None,
            hold: None,
            version: 0,
            code_generation: Added(None),
            told: Added(None),
            agreed: Added(None),
            season_price: Added(None),
            missing_dates: Added(None),
            is_paid_elsewhere: Added(None),
            basis: Added(None),
        }
    }

    pub const fn rank(&self) -> Rank {
        (self.since_ms, self.id)
    }

    pub fn deadline_ms(&self, terms: RenewalTerms) -> u64 {
        terms.answer_by_ms.max(self.offered_until_ms)
    }

    /// Whether it is renewed on invoice if the subscriber does not answer. Otherwise it lapses.
    pub fn continues(&self, state: &State) -> bool {
        self.has_contract(state) && self.former_price(state).is_none()
    }

    fn has_contract(&self, state: &State) -> bool {
        self.is_continuing && state.package(self.package).is_some_and(|package| package.details.is_continuing)
    }

    /// What a continuing subscriber has paid so far, if they are asked for more and so have to say yes.
    pub fn former_price(&self, state: &State) -> Option<i64> {
        self.agreed.filter(|agreed| Some(*agreed) < *self.season_price && self.has_contract(state))
    }

    /// Notes what the party has paid for the season before. Somebody who is new to it agrees to the first offer.
    pub(super) fn note_agreed_price(&mut self, state: &State) {
        let Origin::Season(first) = self.origin else {
            *self.agreed = *self.season_price;
            return;
        };
        let party = state.season_ticket(first).map_or_default(|first| state.party_of(first));
        let price = |one: &Arc<SeasonTicket>| {
            one.price.or_else(|| Some(state.order_in_memory(one.order)?.price_of(one.seat.id)))
        };
        *self.agreed = party.into_iter().filter(|one| one.state == SeasonTicketState::Active).map(price).sum();
        // If that is not known any more, the new price may be higher.
        self.is_continuing &= self.agreed.is_some();
    }

    /// Whether its holder has sent a cancellation that staff have not dealt with yet. Until then, it is neither
    /// reminded nor invoiced.
    pub fn has_open_cancellation(&self, state: &State) -> bool {
        if self.state != RightState::Open || !(self.continues(state) || state.follows(rules_version::FOLLOWING_RIGHTS))
        {
            return false;
        }
        let matched = self.former_order(state).into_iter().flat_map(|order| state.terminations_of_order(order));
        let emails = self.customer.and_then(|id| state.customer(id)).into_iter().flat_map(|one| &one.details.emails);
        let unmatched = emails.flat_map(|email| state.terminations_from(self.organization, email));
        matched.chain(unmatched.filter(|notice| notice.order.is_none())).any(|notice| {
            let Declaration { contract, cancels_at, .. } = notice.declaration;
            notice.state == TerminationState::Open && contract == Contract::Subscription && cancels_at.is_some()
        })
    }

    /// Whether it should have been renewed on invoice, but could not be ordered.
    pub fn is_overdue(&self) -> bool {
        self.state == RightState::Open && self.due_ms.is_none() && !self.is_untold()
    }

    pub(super) fn has_seat(&self, seat: &SeasonSeat) -> bool {
        self.seats.iter().any(|own| (own.venue, &own.place) == (seat.venue, &seat.place))
    }

    /// Takes the seats of the season tickets that renew it. They differ if a restore has lost a move.
    pub(super) fn take_seats<'a>(&mut self, sold: impl Iterator<Item = &'a SeasonSeat>) {
        let seats: Box<[_]> =
            sold.map(|seat| SeasonSeat { id: SeasonTicketId(0), right: None, ..seat.clone() }).collect();
        let labels = |seats: &[SeasonSeat]| seats.iter().map(|seat| seat.label.clone()).collect::<BTreeSet<_>>();
        if seats.len() != self.seats.len() || labels(&seats) != labels(&self.seats) {
            self.former = self.seats.iter().map(|seat| seat.label.clone()).collect();
        }
        self.seats = seats;
    }

    pub(super) fn block_id(&self, showtime: ShowtimeId) -> BlockId {
        BlockId(digest::hash((self.id, showtime)))
    }

    /// Sets when it is due: first for its reminder, which comes no earlier than half way, and then for its deadline.
    pub(super) fn schedule(&mut self, terms: RenewalTerms, now_ms: u64) {
        let deadline_ms = self.deadline_ms(terms);
        let remind_at_ms = deadline_ms.saturating_sub(limits::RENEWAL_REMINDER_MS).max(deadline_ms.midpoint(now_ms));
        self.due_ms = Some(if self.is_reminded { deadline_ms } else { remind_at_ms });
    }

    /// Asks the subscriber anew, or leaves that for when the renewal opens.
    pub(super) fn offer(mut self, state: &mut State, cx: &mut Context, news: News) {
        if self.is_paid_elsewhere.is_some() {
            return keeping::order_as_paid(state, cx, self);
        }
        let Some(terms) = state.renewal(self.package).and_then(|renewal| renewal.terms) else {
            return self.enter(state, cx, RightState::Draft);
        };
        // An invitation that goes out in good time has the deadline of all the others.
        if news != News::Invited || terms.answer_by_ms < cx.now_ms + limits::DAY_MS {
            self.offered_until_ms = cx.now_ms + terms.offer_ms;
        }
        let (price, season_price) = seating::prices_of(state, &self, cx.now_ms).unzip();
        (self.is_reminded, self.quoted) = (false, price.unwrap_or(0));
        if state.follows(rules_version::TOLD_SUBSCRIBERS) {
            *self.season_price = season_price;
            if self.agreed.is_none() {
                self.note_agreed_price(state);
            }
        }
        self.await_telling(state, cx.now_ms);
        self.schedule(terms, cx.now_ms);
        self.notify(state, cx, news);
        self.enter(state, cx, RightState::Open);
    }

    /// Stores it in a state. One that is decided gives up what is left in its blocks.
    pub(super) fn enter(mut self, state: &mut State, cx: &mut Context, new: RightState) {
        if !new.is_undecided() {
            self.release(state, cx);
        }
        cx.customers_left.extend(self.customer.filter(|_| !new.keeps_customer()));
        if new != RightState::Open {
            let dates = state.package(self.package).into_iter().flat_map(|package| &package.details.showtimes);
            let starts = dates.filter_map(|id| Some(state.showtime(*id)?.details.starts_at_ms));
            self.due_ms = Some(starts.fold(cx.now_ms, u64::max) + limits::RIGHT_KEPT_MS);
        }
        (self.state, self.version) = (new, cx.at.index);
        self.store_quietly(state, cx);
    }

    /// Stores it without a new version, so that a move which is based on it stays valid.
    pub(super) fn store_quietly(self, state: &mut State, cx: &mut Context) {
        state.renewals.rights.insert(&mut cx.journal, self.id, Arc::new(self));
    }

    pub fn active_hold<'s>(&self, state: &'s State) -> Option<&'s Arc<Hold>> {
        state.hold(self.hold?).filter(|hold| hold.state == HoldState::Active)
    }

    pub(super) fn end_hold(&self, state: &mut State, cx: &mut Context) {
        if let Some(id) = self.active_hold(state).map(|hold| hold.id) {
            holds::end(state, cx, id, HoldState::Released);
            cx.changes.push(Change::HoldReleased(id));
        }
    }

    pub(super) fn release(&self, state: &mut State, cx: &mut Context) {
        self.end_hold(state, cx);
        for showtime in state.package(self.package).map_or_default(|one| one.details.showtimes.clone()) {
            blocks::remove(state, cx, self.block_id(showtime));
        }
    }

    pub(super) fn remove(&self, state: &mut State, cx: &mut Context) {
        self.release(state, cx);
        state.renewals.rights.remove(&mut cx.journal, self.id);
        cx.customers_left.extend(self.customer);
    }

    pub(super) fn notify(&self, state: &mut State, cx: &mut Context, news: News) {
        let to = self.customer.and_then(|id| state.customer(id)?.details.emails.first().cloned());
        let message = RightMessage { organization: self.organization, right: self.id, news };
        messages::enqueue(state, cx, &to.unwrap_or_default(), MessageKind::SeatRight(message.into()));
    }
}

/// `organization` is `None` for a caller with the right's link, who sees nothing before the invitation.
pub(crate) fn find(state: &State, id: RightId, organization: Option<OrganizationId>) -> Result<SeatRight, Rejection> {
    let is_visible = |right: &&Arc<SeatRight>| match organization {
        Some(own) => own == right.organization,
        None => state.is_invited(right),
    };
    let right = state.seat_right(id).filter(is_visible).ok_or(Rejection::NotFound(Resource::SeatRight))?;
    Ok(SeatRight::clone(right))
}

/// Runs when a season ticket was ended or brought back. Later rules leave the next season to `following`.
pub(crate) fn follow_party(state: &mut State, cx: &mut Context, id: SeasonTicketId) {
    let Some(record) = state.season_ticket(id).cloned() else { return };
    let has_ended = state.party_of(&record).iter().all(|one| one.state == SeasonTicketState::Ended);
    let (kept, cancelled) = (RightState::Kept(record.order), RightState::Cancelled(record.order));
    let (from, to) = if has_ended { (kept, cancelled) } else { (cancelled, kept) };
    if let Some(right) = record.seat.right.and_then(|id| state.seat_right(id)).filter(|right| right.state == from) {
        let mut right = SeatRight::clone(right);
        let (id, is_back) = (right.id, !has_ended && state.follows(rules_version::FOLLOWING_RIGHTS));
        // Ending it has released the seats for the dates that it was renewed without.
        if let Some(order) = state.order_in_memory(record.order).filter(|_| is_back) {
            *right.missing_dates = recovering::dates_without(state, &right, order);
        }
        right.enter(state, cx, to);
        recovering::block_missing_dates(state, cx, is_back.then_some(id).as_slice());
    }
    if state.follows(rules_version::FOLLOWING_RIGHTS) {
        waitlist::wake(state, cx, record.seat.package);
    } else if has_ended {
        let next = state.rights_after(&record).filter(|right| state.choices(right, true, cx.now_ms).end);
        for right in next.map(|right| SeatRight::clone(right)).collect::<Vec<_>>() {
            answers::give_up(state, cx, &SeatRight { is_continuing: false, ..right });
        }
        waitlist::wake(state, cx, record.seat.package);
    }
}

/// Runs when a season ticket was stored. If its order was given to another customer, its rights go with it.
pub(crate) fn follow_customer(state: &mut State, cx: &mut Context, id: SeasonTicketId) {
    let Some(record) = state.season_ticket(id).filter(|record| record.customer.is_some()).cloned() else { return };
    let own =
        record.seat.right.and_then(|id| state.seat_right(id)).filter(|own| own.state == RightState::Kept(record.order));
    let rights = state.rights_after(&record).filter(|next| !matches!(next.state, RightState::Kept(_))).chain(own);
    for right in rights.filter(|right| right.customer != record.customer).cloned().collect::<Vec<_>>() {
        state.renewals.rights.update(&mut cx.journal, right.id, |right| right.customer = record.customer);
        cx.customers_left.extend(right.customer);
        let address = |id: Option<CustomerId>| state.customer(id?)?.details.emails.first();
        let has_moved = address(right.customer).is_some_and(|old| Some(old) != address(record.customer));
        if has_moved && state.follows(rules_version::ONE_LINK) {
            replace_code(state, cx, right.id);
        }
    }
}

/// Ends a right's code, and sends the new one to a subscriber who can still answer.
pub(crate) fn replace_code(state: &mut State, cx: &mut Context, id: RightId) {
    state.renewals.rights.update(&mut cx.journal, id, |right| {
        *right.code_generation = Some(right.code_generation.unwrap_or(0).saturating_add(1));
    });
    let Some(right) = state.seat_right(id).cloned() else { return };
    if right.state == RightState::Open {
        right.notify(state, cx, right.offer_news());
    } else if right.state == RightState::Paused && state.choices(&right, false, cx.now_ms).undo {
        right.notify(state, cx, News::Paused);
    }
}

/// Removes the rights of a customer who is erased, with the messages about them.
pub(crate) fn forget_customer(state: &mut State, cx: &mut Context, id: CustomerId) {
    let rights: Vec<_> = state.rights_of_customer(id).cloned().collect();
    if rights.is_empty() {
        return;
    }
    let is_about = |kind: &MessageKind| matches!(kind, MessageKind::SeatRight(message) if rights.iter().any(|right| right.id == message.right));
    let about = state.messages_from(MessageId(0)).filter(|message| is_about(&message.kind));
    for message in about.map(|message| message.id).collect::<Vec<_>>() {
        messages::remove(state, cx, message);
    }
    for right in rights {
        right.remove(state, cx);
    }
}

impl State {
    pub fn seat_right(&self, id: RightId) -> Option<&Arc<SeatRight>> {
        self.renewals.rights.get(&id)
    }

    /// Whether the subscriber may see it. Until then, the package itself may be a secret.
    pub fn is_invited(&self, right: &SeatRight) -> bool {
        self.renewal(right.package).is_some_and(|renewal| renewal.terms.is_some())
            && (right.told.is_some()
                || !matches!(right.state, RightState::Placing | RightState::Draft | RightState::Impossible(_)))
    }

    /// The rights whose id is in a range, in the order of their ids.
    pub fn rights_within(&self, ids: RangeInclusive<RightId>) -> impl Iterator<Item = &Arc<SeatRight>> {
        self.renewals.rights.range(ids).map(|(_, right)| right)
    }

    /// The rights that a season ticket's party has in later packages.
    pub fn rights_after(&self, record: &SeasonTicket) -> impl Iterator<Item = &Arc<SeatRight>> + use<'_> {
        let first = self.party_of(record).first().map_or(record.seat.id, |first| first.seat.id);
        let all = (first, RightId(0))..=(first, RightId(u128::MAX));
        self.renewals.rights.index().by_origin.range(all).filter_map(|((_, id), ())| self.seat_right(*id))
    }

    /// A renewal keeps the subscriber's seniority.
    pub(crate) fn subscriber_since_ms(&self, seat: &SeasonSeat, order: &Order) -> u64 {
        let right = seat.right.and_then(|id| self.seat_right(id)).filter(|right| right.origin != Origin::Waitlist);
        right.map_or(order.placed_at_ms, |right| right.since_ms)
    }

    /// The customer whose right a hold keeps.
    pub(crate) fn renewing_customer(&self, hold: HoldId) -> Option<CustomerId> {
        let right = self.seat_right(self.hold(hold)?.package.as_ref()?.seats.first()?.right?)?;
        Some(self.customer_record(right.customer?)?.id)
    }

    fn ranked<'s>(
        &'s self,
        index: &'s ChunkMap<(PackageId, Rank), ()>,
        package: PackageId,
        from: Rank,
    ) -> impl Iterator<Item = &'s Arc<SeatRight>> {
        let all = (package, from)..=(package, (u64::MAX, RightId(u128::MAX)));
        index.range(all).filter_map(|((_, (_, id)), ())| self.seat_right(*id))
    }

    /// The most senior first.
    pub fn rights_in(&self, package: PackageId) -> impl Iterator<Item = &Arc<SeatRight>> {
        self.rights_in_from(package, FIRST)
    }

    pub fn rights_in_from(&self, package: PackageId, from: Rank) -> impl Iterator<Item = &Arc<SeatRight>> {
        self.ranked(&self.renewals.rights.index().by_package, package, from)
    }

    pub(super) fn waiting_from(&self, package: PackageId, from: Rank) -> impl Iterator<Item = &Arc<SeatRight>> {
        self.ranked(&self.renewals.rights.index().waiting, package, from)
    }

    /// Those who want other seats, the most senior first.
    pub fn movers_in(&self, package: PackageId) -> impl Iterator<Item = &Arc<SeatRight>> {
        self.ranked(&self.renewals.rights.index().moving, package, FIRST)
    }

    /// With those of the records that were merged into the customer.
    pub fn rights_of_customer(&self, id: CustomerId) -> impl Iterator<Item = &Arc<SeatRight>> {
        let index = &self.renewals.rights.index().by_customer;
        let of = move |id| index.range((id, RightId(0))..=(id, RightId(u128::MAX)));
        let ids = self.records_of_customer(id).into_iter().flat_map(move |record| of(record.id));
        ids.filter_map(|((_, id), ())| self.seat_right(*id))
    }

    pub(crate) fn rights_keep_customer(&self, id: CustomerId) -> bool {
        self.rights_of_customer(id).any(|right| right.state.keeps_customer())
    }

    /// The rights in a package that claim a seat.
    pub(crate) fn rights_to(&self, package: PackageId, venue: VenueId, place: &str) -> impl Iterator<Item = RightId> {
        let key = seat_key(venue, place);
        let all = (package, key, RightId(0))..=(package, key, RightId(u128::MAX));
        self.renewals.rights.index().claims.range(all).map(|((.., id), ())| *id)
    }
}
