//! Sale alerts: requests to be notified when a showtime's tickets go on sale.
//!
//! Each alert is sent once, [`limits::ALERT_AHEAD_MS`] before the sale opens, a bounded number per tick. The command
//! that queues the e-mail also removes the alert, so nobody is notified twice and a new leader continues where the last
//! one stopped. `table` stores the alerts and their due times.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::{EventState, Showtime, ShowtimeState};
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{AskAlert, text};
use crate::identity::accounts::check_email;
use crate::ids::{OrganizationId, ShowtimeId};
use crate::limits;
use crate::messages::{self, MessageKind};
use crate::selling::holds::check_on_sale;
use crate::state::{Context, State};

mod table;

pub(crate) use table::Alerts;

/// The key of an alert. There is at most one alert per showtime and e-mail address.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct AlertId {
    pub showtime: ShowtimeId,
    /// A case-insensitive hash of the e-mail address.
    pub address: u128,
}

/// A request to be notified when tickets go on sale.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Alert {
    pub to: Box<str>,
    /// The recipient's language (BCP 47).
    pub language: Option<Box<str>>,
    pub requested_at_ms: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SaleStatus {
    /// The sale opens at this time, in ms.
    Opens(u64),
    Open,
}

/// Registers an alert. The reply does not reveal whether the address already had one.
pub(crate) fn register(state: &mut State, cx: &mut Context, c: &AskAlert) -> Result<(), Rejection> {
    check_email("email", &c.email)?;
    text::at_most("language", c.language.as_deref().unwrap_or_default(), limits::LABEL_CHARS_MAX)?;
    let showtime = state.showtime(c.showtime).ok_or(Rejection::NotFound(Resource::Showtime))?;
    match check_on_sale(state, showtime, cx.now_ms) {
        Err(Rejection::NotOnSale { from_ms: Some(_) }) => {}
        Ok(()) => return Err(Conflict::AlreadyOnSale.into()),
        Err(rejection) => return Err(rejection),
    }
    let full = state.alerts.count(c.showtime) >= limits::ALERTS_PER_SHOWTIME_MAX;
    if full || state.alerts.len() >= limits::ALERTS_MAX {
        return Err(Conflict::TooManyAlerts.into());
    }
    let address = text::address_key(&c.email).ok_or(Rejection::NotFound(Resource::User))?;
    let id = AlertId { showtime: c.showtime, address };
    if state.alerts.get(id).is_none() {
        let alert = Alert { to: c.email.clone(), language: c.language.clone(), requested_at_ms: cx.now_ms };
        state.alerts.insert(&mut cx.journal, id, Arc::new(alert));
        reschedule(state, c.showtime);
    }
    Ok(())
}

/// When a showtime's alerts are to be sent, or dropped because there will be no sale. `None` while the showtime is
/// postponed.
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
        // Staff may still open the sale, so the alerts are kept until sales would end.
        ShowtimeState::Draft | ShowtimeState::OnSale | ShowtimeState::Closed => Some(showtime.sales_end_ms()),
    }
}

/// Recalculates when a showtime's alerts are due. Call it after the showtime or its event is changed or loaded.
pub(crate) fn reschedule(state: &mut State, id: ShowtimeId) {
    if state.alerts.count(id) > 0 {
        let due_ms = due_ms(state, id);
        state.alerts.schedule(id, due_ms);
    }
}

/// Removes the alerts of an e-mail address: all of them, or only those of one organization.
pub(crate) fn remove_for_address(
    state: &mut State,
    cx: &mut Context,
    email: &str,
    organization: Option<OrganizationId>,
) {
    let Some(address) = text::address_key(email) else { return };
    let is_selected = |id: &ShowtimeId| {
        organization.is_none() || state.showtime(*id).map(|showtime| showtime.organization) == organization
    };
    let showtimes: Vec<ShowtimeId> = state.alerts.showtimes().filter(is_selected).collect();
    for showtime in showtimes {
        state.alerts.remove(&mut cx.journal, AlertId { showtime, address });
    }
}

/// Gives the alerts of an e-mail address another one: all of them, or only those of one organization.
pub(crate) fn move_address(
    state: &mut State,
    cx: &mut Context,
    organization: Option<OrganizationId>,
    [old, new]: [&str; 2],
) {
    let (Some(from), Some(to)) = (text::address_key(old), text::address_key(new)) else { return };
    for showtime in state.alerts.showtimes().collect::<Vec<_>>() {
        let is_selected =
            organization.is_none() || state.showtime(showtime).map(|one| one.organization) == organization;
        let id = AlertId { showtime, address: from };
        let Some(alert) = state.alerts.get(id).filter(|_| is_selected) else { continue };
        let moved = Alert { to: new.into(), ..Alert::clone(alert) };
        state.alerts.remove(&mut cx.journal, id);
        state.alerts.insert(&mut cx.journal, AlertId { showtime, address: to }, Arc::new(moved));
        reschedule(state, showtime);
    }
}

/// When the next alerts are due. `None` while the outbox is backed up, so that no alert e-mail expires unsent.
pub(crate) fn next_ms(state: &State) -> Option<u64> {
    let waiting = state.waiting_message_count();
    state.alerts.next_due().map(|(due_ms, _)| due_ms).filter(|_| waiting < limits::MESSAGES_WAITING_MAX)
}

/// Removes one batch of a showtime's due alerts and queues their e-mails. If there will be no sale, no e-mails are
/// queued.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    if next_ms(state).is_none_or(|due_ms| due_ms > cx.now_ms) {
        return;
    }
    let Some((_, id)) = state.alerts.next_due() else { return };
    let opens = state.showtime(id).is_some_and(|showtime| state.sale_status(showtime, cx.now_ms).is_some());
    let batch: Vec<(AlertId, Arc<Alert>)> = state.alerts.for_showtime(id).take(limits::MESSAGES_PER_TICK_MAX).collect();
    for (alert_id, alert) in batch {
        state.alerts.remove(&mut cx.journal, alert_id);
        if opens {
            messages::enqueue(state, cx, &alert.to, MessageKind::SaleOpens(id, alert.language.clone()));
        }
    }
}

impl State {
    /// The alerts of all organizations.
    pub fn alerts(&self) -> impl Iterator<Item = (ShowtimeId, &Arc<Alert>)> {
        <Alert as crate::store::table::Stored>::scan(self).map(|(id, alert)| (id.showtime, alert))
    }

    pub fn alert_count(&self, showtime: ShowtimeId) -> usize {
        self.alerts.count(showtime)
    }

    /// Whether a showtime's sale is open, or when it opens. `None` if the sale has ended or none is planned.
    pub fn sale_status(&self, showtime: &Showtime, now_ms: u64) -> Option<SaleStatus> {
        match check_on_sale(self, showtime, now_ms) {
            Ok(()) => Some(SaleStatus::Open),
            Err(Rejection::NotOnSale { from_ms: Some(from_ms) }) => Some(SaleStatus::Opens(from_ms)),
            Err(_) => None,
        }
    }
}
