//! Tickets in Apple Wallet and Google Wallet: an organization's credentials for each, and the passes that people added.
//!
//! A pass remembers a *stamp*, the hash of what it showed when its wallet was last told. It is out of date whenever that
//! differs from the stamp of today's state, so no rule has to know about passes, and a new leader finds what is left to
//! do. Deliberately not here: what a pass looks like (`api`), and telling Apple and Google (`node`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::ShowtimeState;
use crate::change::Change;
use crate::command::{ChangePass, ChangeWallet, PassChange, WalletChange};
use crate::ids::{OrganizationId, ShowtimeId, TicketId};
use crate::merchants::Sealed;
use crate::orders::Ticket;
use crate::rejection::{Rejection, Thing};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::digest;
use crate::store::table::{Index, Table, owner};
use crate::{limits, text};

/// Whose wallet. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Platform {
    Apple,
    Google,
}

impl Platform {
    /// All of them.
    pub const ALL: [Self; 2] = [Self::Apple, Self::Google];

    /// What people call it.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Apple => "Apple Wallet",
            Self::Google => "Google Wallet",
        }
    }
}

/// Names an organization's settings for one platform.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct WalletId {
    pub organization: OrganizationId,
    pub platform: Platform,
}

/// What an organization signs its passes with.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Wallet {
    pub credentials: Sealed,
    /// When the certificate expires, in ms.
    pub expires_at_ms: Option<u64>,
    pub saved_at_ms: u64,
    /// The log index at which the credentials were last saved or sealed again.
    pub version: u64,
    /// Why the last update failed; none once one succeeds.
    pub trouble: Option<Box<str>>,
}

/// A ticket as one holder has it. Whoever gets it next has another serial, so an old pass never shows the new code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Serial {
    pub ticket: TicketId,
    pub generation: u16,
}

impl Serial {
    /// Whether it lets somebody in with this ticket.
    pub fn admits(self, ticket: &Ticket) -> bool {
        ticket.is_valid() && ticket.generation == self.generation
    }
}

/// Names a pass in one place.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct PassId {
    pub serial: Serial,
    pub platform: Platform,
    /// A hash of the Apple device's identifier. Google keeps one pass for all devices, under 0.
    pub device: u128,
}

impl PassId {
    const fn first_of(ticket: TicketId) -> Self {
        Self { serial: Serial { ticket, generation: 0 }, platform: Platform::Apple, device: 0 }
    }
}

/// A pass that is kept up to date.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Pass {
    pub organization: OrganizationId,
    pub showtime: ShowtimeId,
    /// Where Apple notifies the device; empty for Google.
    pub push_token: Box<str>,
    /// The stamp that its wallet was last told about; none at first.
    pub told: Option<u64>,
    pub told_at_ms: u64,
    /// When it is forgotten, unless its showtime has moved.
    pub kept_until_ms: u64,
}

/// The owners of these records.
#[derive(Debug, Clone, Default)]
pub(crate) struct Wallets {
    all: Table<Wallet>,
    passes: Table<Pass, PassIndex>,
}

owner!(Wallets { all: Wallet, passes: Pass });

/// What passes are found by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct PassIndex {
    showtimes: ChunkMap<(OrganizationId, ShowtimeId, PassId), ()>,
    devices: ChunkMap<(u128, PassId), ()>,
    ends: ChunkMap<(u64, PassId), ()>,
}

impl Index<Pass> for PassIndex {
    type Entry = (PassId, OrganizationId, ShowtimeId, u64);

    fn entry(id: PassId, pass: &Arc<Pass>) -> Self::Entry {
        (id, pass.organization, pass.showtime, pass.kept_until_ms)
    }

    fn set(&mut self, &(id, organization, showtime, until_ms): &Self::Entry, is_there: bool) {
        self.showtimes.set((organization, showtime, id), (), is_there);
        self.ends.set((until_ms, id), (), is_there);
        if id.platform == Platform::Apple {
            self.devices.set((id.device, id), (), is_there);
        }
    }
}

/// Saves or removes credentials.
pub(crate) fn change(state: &mut State, cx: &mut Context, c: &ChangeWallet) -> Result<(), Rejection> {
    state.organization(c.id.organization).ok_or(Rejection::NotFound(Thing::Organization))?;
    let version = cx.at.index;
    let after = match &c.change {
        WalletChange::Save { credentials, expires_at_ms } => Some(Wallet {
            credentials: credentials.clone(),
            expires_at_ms: *expires_at_ms,
            saved_at_ms: cx.now_ms,
            version,
            trouble: None,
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

/// Adds or removes a pass, or records what came of an update.
pub(crate) fn change_pass(state: &mut State, cx: &mut Context, c: &ChangePass) -> Result<(), Rejection> {
    let known = state.pass(c.id).cloned();
    match (&c.change, known) {
        (PassChange::Add { push_token }, _) => add(state, cx, c.id, push_token)?,
        (PassChange::Remove, _) => drop(state.wallets.passes.remove(&mut cx.journal, c.id)),
        (PassChange::Told(stamp), Some(pass)) => {
            note_trouble(state, cx, WalletId { organization: pass.organization, platform: c.id.platform }, None);
            let told = Pass { told: Some(*stamp), told_at_ms: cx.now_ms, ..Pass::clone(&pass) };
            state.wallets.passes.insert(&mut cx.journal, c.id, Arc::new(told));
            // A former leader's report may arrive late.
            cx.changes.extend(state.outdated_pass(c.id).map(|_| Change::PassDue(c.id)));
        }
        (PassChange::Failed(why), Some(pass)) => {
            let why = why.chars().take(limits::PASS_TROUBLE_CHARS_MAX).collect();
            note_trouble(state, cx, WalletId { organization: pass.organization, platform: c.id.platform }, Some(why));
        }
        (PassChange::Told(_) | PassChange::Failed(_), None) => {}
    }
    Ok(())
}

fn add(state: &mut State, cx: &mut Context, id: PassId, push_token: &str) -> Result<(), Rejection> {
    text::at_most("pushToken", push_token, limits::PUSH_TOKEN_CHARS_MAX)?;
    let found = state.order_of_ticket(id.serial.ticket).and_then(|order| {
        let part = order.parts.get(usize::from(order.ticket(id.serial.ticket)?.part))?;
        Some((order.organization, part.showtime))
    });
    let (organization, showtime) = found.ok_or(Rejection::NotFound(Thing::Ticket))?;
    let is_beside = |other: &PassId| (other.serial, other.platform) == (id.serial, id.platform) && *other != id;
    let others = state.passes_of_ticket(id.serial.ticket).filter(is_beside).count();
    text::count("devices", others + 1, 1, limits::DEVICES_PER_PASS_MAX)?;
    let kept_until_ms = kept_until_ms(state, showtime, cx.now_ms).max(cx.now_ms + limits::PASS_KEPT_MS);
    let pass = Pass { organization, showtime, push_token: push_token.into(), told: None, told_at_ms: 0, kept_until_ms };
    state.wallets.passes.insert(&mut cx.journal, id, Arc::new(pass));
    cx.changes.push(Change::PassDue(id));
    Ok(())
}

fn note_trouble(state: &mut State, cx: &mut Context, id: WalletId, trouble: Option<Box<str>>) {
    if let Some(wallet) = state.wallet(id).filter(|wallet| wallet.trouble != trouble) {
        let wallet = Wallet { trouble, ..Wallet::clone(wallet) };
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

/// Forgets passes whose show is long over: a bounded number.
pub(crate) fn forget_old(state: &mut State, cx: &mut Context) {
    for _ in 0..limits::CLEARED_PER_PROPOSAL_MAX {
        let first = state.wallets.passes.index().ends.first().map(|(key, ())| *key);
        let Some((_, id)) = first.filter(|(until_ms, _)| *until_ms <= cx.now_ms) else { return };
        let Some(pass) = state.wallets.passes.remove(&mut cx.journal, id) else { return };
        let kept_until_ms = kept_until_ms(state, pass.showtime, cx.now_ms);
        if kept_until_ms > cx.now_ms {
            state.wallets.passes.insert(&mut cx.journal, id, Arc::new(Pass { kept_until_ms, ..Pass::clone(&pass) }));
        }
    }
}

/// Reading.
impl State {
    /// An organization's credentials for a platform.
    pub fn wallet(&self, id: WalletId) -> Option<&Arc<Wallet>> {
        self.wallets.all.get(&id)
    }

    /// Those of all organizations.
    pub fn wallets(&self) -> impl Iterator<Item = (WalletId, &Arc<Wallet>)> {
        self.wallets.all.iter().map(|(id, wallet)| (*id, wallet))
    }

    /// A pass.
    pub fn pass(&self, id: PassId) -> Option<&Arc<Pass>> {
        self.wallets.passes.get(&id)
    }

    /// All passes after one.
    pub fn passes_after(&self, last: Option<PassId>) -> impl Iterator<Item = PassId> {
        let from = last.unwrap_or(PassId::first_of(TicketId(0)));
        self.wallets.passes.range(from..).map(|(id, _)| *id).filter(move |id| Some(*id) != last)
    }

    /// The passes of a ticket, also those of its former holders.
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
        from.take_while(move |(of, at, _)| *of == organization && showtime.is_none_or(|showtime| showtime == *at))
            .map(|(.., id)| id)
    }

    /// The passes on an Apple device.
    pub fn passes_on(&self, device: u128) -> impl Iterator<Item = PassId> {
        let from = self.wallets.passes.index().devices.range((device, PassId::first_of(TicketId(0)))..);
        from.map(|((_, id), ())| *id).take_while(move |id| id.device == device)
    }

    /// A pass whose wallet has to be told, with the stamp of what it shows now.
    pub fn outdated_pass(&self, id: PassId) -> Option<(&Arc<Pass>, u64)> {
        let pass = self.pass(id)?;
        self.stamp(id, pass).filter(|stamp| pass.told != Some(*stamp)).map(|stamp| (pass, stamp))
    }

    /// A hash of all that a pass shows. None without credentials, or if its order is gone.
    fn stamp(&self, id: PassId, pass: &Pass) -> Option<u64> {
        let wallet = self.wallet(WalletId { organization: pass.organization, platform: id.platform })?;
        let order = self.order_of_ticket(id.serial.ticket)?;
        let ticket = order.ticket(id.serial.ticket)?;
        if !id.serial.admits(ticket) {
            // It is void for good, and nothing that happens to the ticket concerns it any more.
            return Some(0);
        }
        let (organization, showtime) = (self.organization(pass.organization)?, self.showtime(pass.showtime)?);
        let details = &showtime.details;
        let off =
            Some(details.state).filter(|state| matches!(state, ShowtimeState::Cancelled | ShowtimeState::Postponed));
        let venue = &self.venue(self.plan(details.plan)?.venue)?.details;
        let stamp = digest::hash((
            (wallet.version, &organization.name, organization.brand.accent, organization.ticket_key),
            (&self.event(showtime.event)?.details.title, venue),
            (details.starts_at_ms, details.ends_at_ms, &details.zone, details.plan, off),
            (ticket.place, &order.buyer.language),
        ));
        Some(stamp as u64)
    }
}
