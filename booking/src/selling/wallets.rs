//! Tickets in Apple Wallet and Google Wallet: an organization's credentials for each, and the passes that people have
//! added.
//!
//! A pass stores a hash of its content at the time of its last update. The pass is out of date whenever that hash
//! differs from the one calculated from the current state. So no other rule has to know about passes, and a new leader
//! can find the remaining work. Passes are rendered in `documents`, and `node` calls Apple and Google.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::ShowtimeState;
use crate::command::change::Change;
use crate::command::rejection::{Rejection, Resource};
use crate::command::{ChangePass, ChangeWallet, PassChange, WalletChange, text};
use crate::finance::merchants::Sealed;
use crate::ids::{OrganizationId, SeasonTicketId, ShowtimeId, TicketId};
use crate::selling::orders::{Order, Ticket};
use crate::selling::packages::SeasonTicket;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::digest;
use crate::store::table::{Index, Table, owner};
use crate::{Added, limits, rules_version};

/// A wallet provider. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Platform {
    Apple,
    Google,
}

impl Platform {
    pub const ALL: [Self; 2] = [Self::Apple, Self::Google];

    pub const fn name(self) -> &'static str {
        match self {
            Self::Apple => "Apple Wallet",
            Self::Google => "Google Wallet",
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct WalletId {
    pub organization: OrganizationId,
    pub platform: Platform,
}

/// The credentials that an organization signs its passes with.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Wallet {
    pub credentials: Sealed,
    /// When the signing certificate expires, if the credentials have one.
    pub expires_at_ms: Option<u64>,
    pub saved_at_ms: u64,
    /// The log index at which the credentials were last saved or sealed again.
    pub version: u64,
    /// Why the last update of a pass failed; `None` once an update succeeds.
    pub last_error: Option<Box<str>>,
}

/// Identifies one generation of a ticket. The next holder gets another serial, so an old pass never shows the new code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Serial {
    /// For a card, the number of its season ticket.
    pub ticket: TicketId,
    pub generation: u16,
}

impl Serial {
    pub fn of_card(card: &SeasonTicket) -> Self {
        Self { ticket: TicketId(card.seat.id.0), generation: card.card_generation }
    }
}

/// What a pass shows.
#[derive(Debug)]
pub struct PassSubject<'a> {
    pub order: &'a Arc<Order>,
    /// For a card, the ticket of the next evening.
    pub ticket: &'a Ticket,
    pub card: Option<&'a Arc<SeasonTicket>>,
    /// False if the pass is void.
    pub admits: bool,
}

/// Identifies a pass on one device or platform.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct PassId {
    pub serial: Serial,
    pub platform: Platform,
    /// A hash of the Apple device's identifier. Always 0 for Google, which keeps one pass for all devices.
    pub device: u128,
}

impl PassId {
    const fn first_of(ticket: TicketId) -> Self {
        Self { serial: Serial { ticket, generation: 0 }, platform: Platform::Apple, device: 0 }
    }
}

/// A pass that somebody has added to a wallet, with what is needed to push updates to it.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Pass {
    pub organization: OrganizationId,
    pub showtime: ShowtimeId,
    /// The token with which Apple's push service notifies the device; empty for Google.
    pub push_token: Box<str>,
    /// The content hash that was last pushed to the wallet; `None` before the first update.
    pub pushed_hash: Option<u64>,
    pub pushed_at_ms: u64,
    /// When the pass is purged, unless its showtime has been moved to a later date.
    pub kept_until_ms: u64,
    /// For a card with evenings to come: when to look for the next one.
    pub shown_until_ms: Added<u64, 11>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Wallets {
    all: Table<Wallet>,
    passes: Table<Pass, PassIndex>,
}

owner!(Wallets { all: Wallet, passes: Pass });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct PassIndex {
    showtimes: ChunkMap<(OrganizationId, ShowtimeId, PassId), ()>,
    devices: ChunkMap<(u128, PassId), ()>,
    ends: ChunkMap<(u64, PassId), ()>,
    cards: ChunkMap<(u64, PassId), ()>,
}

impl Index<Pass> for PassIndex {
    type Entry = (PassId, OrganizationId, ShowtimeId, u64, Option<u64>);

    fn entry(id: PassId, pass: &Arc<Pass>) -> Self::Entry {
        (id, pass.organization, pass.showtime, pass.kept_until_ms, *pass.shown_until_ms)
    }

    fn set(&mut self, &(id, organization, showtime, until_ms, shown_until_ms): &Self::Entry, present: bool) {
        if let Some(at_ms) = shown_until_ms {
            self.cards.set((at_ms, id), (), present);
        }
        self.showtimes.set((organization, showtime, id), (), present);
        self.ends.set((until_ms, id), (), present);
        if id.platform == Platform::Apple {
            self.devices.set((id.device, id), (), present);
        }
    }
}

/// Saves or removes credentials.
pub(crate) fn change(state: &mut State, cx: &mut Context, c: &ChangeWallet) -> Result<(), Rejection> {
    state.organization(c.id.organization).ok_or(Rejection::NotFound(Resource::Organization))?;
    let version = cx.at.index;
    let after = match &c.change {
        WalletChange::Save { credentials, expires_at_ms } => Some(Wallet {
            credentials: credentials.clone(),
            expires_at_ms: *expires_at_ms,
            saved_at_ms: cx.now_ms,
            version,
            last_error: None,
        }),
        WalletChange::Reseal { old, new } => {
            let Some(wallet) = state.wallet(c.id).filter(|wallet| wallet.credentials == *old) else {
                return Ok(());
            };
            Some(Wallet { credentials: new.clone(), version, ..Wallet::clone(wallet) })
        }
        WalletChange::Remove => None,
    };
    match after {
        Some(wallet) => state.wallets.all.insert(&mut cx.journal, c.id, Arc::new(wallet)),
        None => drop(state.wallets.all.remove(&mut cx.journal, c.id)),
    }
    cx.changes.push(Change::PassesChanged(c.id.organization));
    Ok(())
}

/// Adds or removes a pass, or records the result of an update.
pub(crate) fn change_pass(state: &mut State, cx: &mut Context, c: &ChangePass) -> Result<(), Rejection> {
    let existing = state.pass(c.id).cloned();
    match (&c.change, existing) {
        (PassChange::Add { push_token }, _) => add(state, cx, c.id, push_token)?,
        (PassChange::Remove, _) => drop(state.wallets.passes.remove(&mut cx.journal, c.id)),
        (PassChange::Notified(hash), Some(pass)) => {
            set_last_error(state, cx, WalletId { organization: pass.organization, platform: c.id.platform }, None);
            let updated = Pass { pushed_hash: Some(*hash), pushed_at_ms: cx.now_ms, ..Pass::clone(&pass) };
            state.wallets.passes.insert(&mut cx.journal, c.id, Arc::new(updated));
            // A former leader's report may arrive late, with a hash that is already out of date.
            cx.changes.extend(state.outdated_pass(c.id).map(|_| Change::PassDue(c.id)));
        }
        (PassChange::Failed(why), Some(pass)) => {
            let why = why.chars().take(limits::PASS_ERROR_CHARS_MAX).collect();
            set_last_error(state, cx, WalletId { organization: pass.organization, platform: c.id.platform }, Some(why));
        }
        (PassChange::Notified(_) | PassChange::Failed(_), None) => {}
    }
    Ok(())
}

fn add(state: &mut State, cx: &mut Context, id: PassId, push_token: &str) -> Result<(), Rejection> {
    text::at_most("pushToken", push_token, limits::PUSH_TOKEN_CHARS_MAX)?;
    let found = state
        .pass_subject(id.serial)
        .and_then(|PassSubject { order, ticket, .. }| Some((order.organization, order.part_of(ticket)?.showtime)));
    let (organization, showtime) = found.ok_or(Rejection::NotFound(Resource::Ticket))?;
    let is_other_device = |other: &PassId| (other.serial, other.platform) == (id.serial, id.platform) && *other != id;
    let others = state.passes_of_ticket(id.serial.ticket).filter(is_other_device).count();
    text::count("devices", others + 1, 1, limits::DEVICES_PER_PASS_MAX)?;
    let kept_until_ms = kept_until_ms(state, showtime, cx.now_ms).max(cx.now_ms + limits::PASS_KEPT_MS);
    let pass = Pass {
        organization,
        showtime,
        push_token: push_token.into(),
        pushed_hash: None,
        pushed_at_ms: 0,
        kept_until_ms,
        shown_until_ms: Added(None),
    };
    state.wallets.passes.insert(&mut cx.journal, id, Arc::new(pass));
    show_next_evening(state, cx, id);
    Ok(())
}

/// Files a card under its next evening, and has any pass checked for an update.
fn show_next_evening(state: &mut State, cx: &mut Context, id: PassId) {
    let subject = state.pass_subject(id.serial).filter(|subject| subject.card.is_some() && subject.admits);
    let next = subject.and_then(|subject| state.showtime_of(subject.order, subject.ticket).ok());
    // An evening may be moved or cancelled meanwhile, so a card is looked at every day.
    let until_ms = next.map(|next| next.shown_until_ms()).filter(|until_ms| *until_ms > cx.now_ms);
    let (next, until_ms) =
        (next.map(|next| next.id), until_ms.map(|until_ms| until_ms.min(cx.now_ms + limits::DAY_MS)));
    if next.is_some() || state.pass(id).is_some_and(|pass| pass.shown_until_ms.is_some()) {
        state.wallets.passes.update(&mut cx.journal, id, |pass| {
            (pass.showtime, *pass.shown_until_ms) = (next.unwrap_or(pass.showtime), until_ms);
        });
    }
    cx.changes.push(Change::PassDue(id));
}

/// Updates the passes of a season ticket whose card or evenings have changed.
pub(crate) fn follow_card(state: &mut State, cx: &mut Context, id: SeasonTicketId) {
    for pass in state.passes_of_ticket(TicketId(id.0)).collect::<Vec<_>>() {
        show_next_evening(state, cx, pass);
    }
}

pub(crate) fn next_due_ms(state: &State) -> Option<u64> {
    state.wallets.passes.index().cards.first().map(|((at_ms, _), ())| *at_ms)
}

/// Moves cards on to their next evening.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let due = state.wallets.passes.index().cards.iter().take_while(|((at_ms, _), ())| *at_ms <= cx.now_ms);
    for id in due.take(limits::CARDS_PER_TICK_MAX).map(|((_, id), ())| *id).collect::<Vec<_>>() {
        show_next_evening(state, cx, id);
    }
}

/// Files the passes of exchanged tickets under their new showtimes.
pub(crate) fn follow_exchange(state: &mut State, cx: &mut Context, order: &Order) {
    let void = order.tickets.iter().filter(|ticket| !ticket.is_valid());
    for id in void.flat_map(|ticket| state.passes_of_ticket(ticket.id)).collect::<Vec<_>>() {
        if let Some(part) = order.current_ticket(id.serial.ticket).and_then(|ticket| order.part_of(ticket)) {
            state.wallets.passes.update(&mut cx.journal, id, |pass| pass.showtime = part.showtime);
            cx.changes.push(Change::PassDue(id));
        }
    }
}

fn set_last_error(state: &mut State, cx: &mut Context, id: WalletId, last_error: Option<Box<str>>) {
    if let Some(wallet) = state.wallet(id).filter(|wallet| wallet.last_error != last_error) {
        let wallet = Wallet { last_error, ..Wallet::clone(wallet) };
        state.wallets.all.insert(&mut cx.journal, id, Arc::new(wallet));
    }
}

fn kept_until_ms(state: &State, showtime: ShowtimeId, now_ms: u64) -> u64 {
    state.showtime(showtime).map_or(0, |showtime| {
        let is_postponed = showtime.details.state == ShowtimeState::Postponed;
        let from_ms = if is_postponed { now_ms } else { showtime.details.starts_at_ms };
        from_ms.saturating_add(limits::PASS_KEPT_MS)
    })
}

/// Purges passes whose showtime started more than `PASS_KEPT_MS` ago, at most `PURGED_PER_PROPOSAL_MAX` per call.
pub(crate) fn purge_expired(state: &mut State, cx: &mut Context) {
    for _ in 0..limits::PURGED_PER_PROPOSAL_MAX {
        let first = state.wallets.passes.index().ends.first().map(|(key, ())| *key);
        let Some((_, id)) = first.filter(|(until_ms, _)| *until_ms <= cx.now_ms) else { return };
        let Some(pass) = state.wallets.passes.remove(&mut cx.journal, id) else { return };
        let kept_until_ms = kept_until_ms(state, pass.showtime, cx.now_ms);
        if kept_until_ms > cx.now_ms {
            state.wallets.passes.insert(&mut cx.journal, id, Arc::new(Pass { kept_until_ms, ..Pass::clone(&pass) }));
        }
    }
}

impl State {
    pub fn wallet(&self, id: WalletId) -> Option<&Arc<Wallet>> {
        self.wallets.all.get(&id)
    }

    /// The credentials of all organizations.
    pub fn wallets(&self) -> impl Iterator<Item = (WalletId, &Arc<Wallet>)> {
        self.wallets.all.iter().map(|(id, wallet)| (*id, wallet))
    }

    pub fn pass(&self, id: PassId) -> Option<&Arc<Pass>> {
        self.wallets.passes.get(&id)
    }

    /// All passes after the given one.
    pub fn passes_after(&self, last: Option<PassId>) -> impl Iterator<Item = PassId> {
        let from = last.unwrap_or(PassId::first_of(TicketId(0)));
        self.wallets.passes.range(from..).map(|(id, _)| *id).filter(move |id| Some(*id) != last)
    }

    /// The passes of a ticket, including those of its former holders.
    pub fn passes_of_ticket(&self, ticket: TicketId) -> impl Iterator<Item = PassId> {
        let from = self.wallets.passes.range(PassId::first_of(ticket)..);
        from.map(|(id, _)| *id).take_while(move |id| id.serial.ticket == ticket)
    }

    /// The passes of an organization, or of one of its showtimes.
    pub fn passes_of(
        &self,
        organization: OrganizationId,
        showtime: Option<ShowtimeId>,
    ) -> impl Iterator<Item = PassId> {
        let first = (organization, showtime.unwrap_or_default(), PassId::first_of(TicketId(0)));
        let from = self.wallets.passes.index().showtimes.range(first..).map(|(key, ())| *key);
        from.take_while(move |(owner, at, _)| *owner == organization && showtime.is_none_or(|showtime| showtime == *at))
            .map(|(.., id)| id)
    }

    /// The passes on an Apple device.
    pub fn passes_on(&self, device: u128) -> impl Iterator<Item = PassId> {
        let from = self.wallets.passes.index().devices.range((device, PassId::first_of(TicketId(0)))..);
        from.map(|((_, id), ())| *id).take_while(move |id| id.device == device)
    }

    /// `None` if the ticket or the season ticket no longer exists.
    pub fn pass_subject(&self, serial: Serial) -> Option<PassSubject<'_>> {
        let Some(card) = self.season_ticket(SeasonTicketId(serial.ticket.0)) else {
            let order = self.order_of_ticket(serial.ticket)?;
            let ticket = order.current_ticket(serial.ticket)?;
            let admits = ticket.is_valid() && ticket.generation == serial.generation;
            return Some(PassSubject { order, ticket, card: None, admits });
        };
        let order = self.order(card.order)?;
        let next = self.next_card_ticket(order, card.seat.id, self.now_ms());
        let next = next.filter(|_| card.card_generation == serial.generation);
        let ticket = next.or_else(|| order.tickets_of(card.seat.id).next())?;
        Some(PassSubject { order, ticket, card: Some(card), admits: next.is_some() })
    }

    /// The pass and its current content hash, if the pass is out of date.
    pub fn outdated_pass(&self, id: PassId) -> Option<(&Arc<Pass>, u64)> {
        let pass = self.pass(id)?;
        self.content_hash(id, pass).filter(|hash| pass.pushed_hash != Some(*hash)).map(|hash| (pass, hash))
    }

    /// A hash of everything that a pass shows. `None` if there are no credentials or the order no longer exists.
    fn content_hash(&self, id: PassId, pass: &Pass) -> Option<u64> {
        let wallet = self.wallet(WalletId { organization: pass.organization, platform: id.platform })?;
        let PassSubject { order, ticket, card, admits } = self.pass_subject(id.serial)?;
        if !admits {
            // A void pass must not show later changes to the ticket.
            return Some(0);
        }
        let showtime = if card.is_some() { order.part_of(ticket)?.showtime } else { pass.showtime };
        let (organization, showtime) = (self.organization(pass.organization)?, self.showtime(showtime)?);
        let details = &showtime.details;
        let called_off =
            Some(details.state).filter(|state| matches!(state, ShowtimeState::Cancelled | ShowtimeState::Postponed));
        let venue = &self.venue(self.plan(details.plan)?.venue)?.details;
        let hash = digest::hash((
            (wallet.version, &organization.name, organization.brand.accent, organization.ticket_key),
            (&self.event(showtime.event)?.details.title, venue),
            (details.starts_at_ms, details.ends_at_ms, &details.zone, details.plan, called_off),
            (ticket.place, &order.buyer.language),
        ));
        let language = order.buyer.language.as_deref().and_then(|tag| tag.split('-').next());
        let translations = organization.brand.translations.as_ref().and_then(|all| all.get(language.unwrap_or("en")));
        let package = card.map_or(0, |card| {
            let name = digest::hash(self.package_name(card.seat.package));
            let dates = self.card_dates(order, card.seat.id).into_iter();
            let times: Vec<_> = dates.map(|date| (date.details.starts_at_ms, date.is_called_off())).collect();
            if self.follows(rules_version::SEASON_PASSES) { name ^ digest::hash(times) } else { name }
        });
        let name = order.given_name(ticket).map_or(0, |_| digest::hash(order.name_on(ticket)));
        // An exchange may change nothing but the code.
        Some((hash ^ package ^ name ^ translations.map_or(0, digest::hash) ^ ticket.id.0 ^ id.serial.ticket.0) as u64)
    }
}
