//! Sale alerts: who asked to be told when a showtime's tickets go on sale.
//!
//! They are told once, [`limits::ALERT_AHEAD_MS`] before the sale opens, a bounded number with each tick. The command that writes
//! somebody's e-mail also forgets that they asked, so nobody is told twice, and whoever leads next goes on where the last one
//! stopped. `asked`: all of them, and when it is their turn.
//! Deliberately not here: the words (`api`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::accounts::check_email;
use crate::catalogue::{EventState, Showtime, ShowtimeState};
use crate::command::AskAlert;
use crate::holds::on_sale;
use crate::ids::{OrganizationId, ShowtimeId};
use crate::letters::{self, Letter};
use crate::rejection::{Conflict, Rejection, Thing};
use crate::state::{Context, State};
use crate::{limits, text};

mod asked;

pub(crate) use asked::Alerts;

/// Names an alert: there is one for each showtime and address.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct AlertId {
    /// Whose sale it is about.
    pub showtime: ShowtimeId,
    /// A hash of the address, whatever the case of its letters.
    pub address: u128,
}

/// Somebody wants to know when tickets go on sale.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Alert {
    /// Their address.
    pub to: Box<str>,
    /// The language they read, BCP 47.
    pub language: Option<Box<str>>,
    /// Asked at, in ms.
    pub asked_at_ms: u64,
}

/// How a sale stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Sale {
    /// It opens then, in ms.
    Opens(u64),
    /// Tickets can be bought.
    Open,
}

/// Takes note that somebody wants to be told. The answer does not say whether they had asked before.
pub(crate) fn ask(state: &mut State, cx: &mut Context, c: &AskAlert) -> Result<(), Rejection> {
    check_email("email", &c.email)?;
    text::at_most("language", c.language.as_deref().unwrap_or_default(), limits::LABEL_CHARS_MAX)?;
    let showtime = state.showtime(c.showtime).ok_or(Rejection::NotFound(Thing::Showtime))?;
    match on_sale(state, showtime, cx.now_ms) {
        Err(Rejection::NotOnSale { from_ms: Some(_) }) => {}
        Ok(()) => return Err(Conflict::AlreadyOnSale.into()),
        Err(rejection) => return Err(rejection),
    }
    let full = state.alerts.count(c.showtime) >= limits::ALERTS_PER_SHOWTIME_MAX;
    if full || state.alerts.len() >= limits::ALERTS_MAX {
        return Err(Conflict::TooManyAlerts.into());
    }
    let address = text::address_key(&c.email).ok_or(Rejection::NotFound(Thing::User))?;
    let id = AlertId { showtime: c.showtime, address };
    if state.alerts.get(id).is_none() {
        let alert = Alert { to: c.email.clone(), language: c.language.clone(), asked_at_ms: cx.now_ms };
        state.alerts.put(&mut cx.journal, id, Arc::new(alert));
        follow(state, c.showtime);
    }
    Ok(())
}

/// When those who asked are told, or forgotten because there will be no sale, in ms. None while nobody knows.
pub(crate) fn due_ms(state: &State, id: ShowtimeId) -> Option<u64> {
    let Some(showtime) = state.showtime(id) else { return Some(0) };
    let event = state.event(showtime.event).map(|event| event.details.state);
    match showtime.details.state {
        ShowtimeState::Cancelled => Some(0),
        ShowtimeState::Postponed => None,
        ShowtimeState::OnSale if event == Some(EventState::Published) => {
            let from_ms = showtime.details.on_sale_from_ms.unwrap_or_default();
            Some(from_ms.saturating_sub(limits::ALERT_AHEAD_MS))
        }
        // Staff may still open the sale.
        ShowtimeState::Draft | ShowtimeState::OnSale | ShowtimeState::Closed => Some(showtime.sales_end_ms()),
    }
}

/// A showtime or its event has changed, or is loaded.
pub(crate) fn follow(state: &mut State, id: ShowtimeId) {
    if state.alerts.count(id) > 0 {
        let due_ms = due_ms(state, id);
        state.alerts.plan(id, due_ms);
    }
}

/// Forgets that somebody has asked about any sale, or any of an organization.
pub(crate) fn forget(state: &mut State, cx: &mut Context, email: &str, of: Option<OrganizationId>) {
    let Some(address) = text::address_key(email) else { return };
    let is_meant = |id: &ShowtimeId| of.is_none() || state.showtime(*id).map(|showtime| showtime.organization) == of;
    let showtimes: Vec<ShowtimeId> = state.alerts.showtimes().filter(is_meant).collect();
    for showtime in showtimes {
        state.alerts.remove(&mut cx.journal, AlertId { showtime, address });
    }
}

/// When the next are to be told, in ms. While many e-mails wait to be sent, nobody is: so that none of them has to be given up.
pub(crate) fn next_ms(state: &State) -> Option<u64> {
    let waiting = state.mails_waiting();
    state.alerts.next().map(|(due_ms, _)| due_ms).filter(|_| waiting < limits::MAILS_WAITING_MAX)
}

/// Tells the next of those whose time has come.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    if next_ms(state).is_none_or(|due_ms| due_ms > cx.now_ms) {
        return;
    }
    let Some((_, id)) = state.alerts.next() else { return };
    let opens = state.showtime(id).is_some_and(|showtime| state.sale(showtime, cx.now_ms).is_some());
    let turn: Vec<(AlertId, Arc<Alert>)> = state.alerts.of_showtime(id).take(limits::TOLD_PER_TICK_MAX).collect();
    for (alert_id, alert) in turn {
        state.alerts.remove(&mut cx.journal, alert_id);
        if opens {
            letters::write(state, cx, &alert.to, Letter::SaleOpens(id, alert.language.clone()));
        }
    }
}

/// Reading.
impl State {
    /// How many want to be told when the sale of a showtime opens.
    pub fn alerts(&self, showtime: ShowtimeId) -> usize {
        self.alerts.count(showtime)
    }

    /// When the sale of a showtime opens, in ms, or that it is open; nothing if there is none, or not any more.
    pub fn sale(&self, showtime: &Showtime, now_ms: u64) -> Option<Sale> {
        match on_sale(self, showtime, now_ms) {
            Ok(()) => Some(Sale::Open),
            Err(Rejection::NotOnSale { from_ms: Some(from_ms) }) => Some(Sale::Opens(from_ms)),
            Err(_) => None,
        }
    }
}
