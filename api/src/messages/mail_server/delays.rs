//! Whether e-mails are late, or will be in a busy sale. The queue does not wait for the mail server, because the
//! tickets are on the order's page as well.

use std::sync::Arc;

use booking::State;
use booking::ids::{MessageId, OrderId};
use booking::limits::MESSAGE_RETRY_MS;
use booking::messages::Message;
use booking::messages::contacts::Channel;
use booking::messages::mail_server::RESERVED_ONE_IN;

use crate::app::App;

const LATE_AFTER_MS: u64 = 60_000;
/// This many late e-mails in a row are a backlog. One may be a full mailbox.
const BACKLOG_MIN: usize = 3;
/// The most messages that are looked through for them, because a mailing may lie in between.
const SEARCHED_MAX: usize = 200;

fn is_urgent_email(message: &Message) -> bool {
    message.channel() == Channel::Email && !message.kind.is_bulk()
}

/// Whether an order's e-mail has waited for a minute, or stands behind others that have.
pub(crate) fn is_delayed(state: &State, order: OrderId, now_ms: u64) -> bool {
    let own = state.messages_of_order(order).find(|message| message.is_waiting() && is_urgent_email(message));
    let Some(own) = own else { return false };
    let late_before_ms = now_ms.saturating_sub(LATE_AFTER_MS);
    let earlier = state.messages_before(Some(MessageId::mint(late_before_ms, 0))).take(SEARCHED_MAX);
    let is_ahead = |message: &&Arc<Message>| message.organization == own.organization && is_urgent_email(message);
    let late = earlier.filter(is_ahead).take(BACKLOG_MIN).filter(|message| message.is_waiting());
    own.queued_at_ms <= late_before_ms || late.count() == BACKLOG_MIN
}

/// The longest that one of `orders` e-mails waits, in seconds, if they come at `per_minute`. Each limit is a number of
/// e-mails, 0 for any, and its period in seconds.
pub fn longest_wait_s(orders: u32, per_minute: u32, limits: &[(u32, u64)]) -> u64 {
    let wait_s = |&(limit, period_s): &(u32, u64)| {
        let full_periods = u64::from(orders.saturating_sub(1).checked_div(limit)?);
        let arrives_s = full_periods * u64::from(limit) * 60 / u64::from(per_minute.max(1));
        Some((full_periods * period_s).saturating_sub(arrives_s))
    };
    limits.iter().filter_map(wait_s).max().unwrap_or(0)
}

/// The limits of the mail server in use, as [`longest_wait_s`] takes them.
fn limits_in_use(app: &App, state: &State) -> Option<[(u32, u64); 4]> {
    let service = app.config.mail.as_ref()?;
    let server = service.configured().or_else(|| Some(state.mail_settings()?.server.clone()))?;
    Some([(service.per_second(), 1), (server.per_minute, 60), (server.per_hour, 3_600), (server.per_day, 86_400)])
}

/// Like [`longest_wait_s`] in whole minutes, for the mail server in use. `None` if there is no server or no such wait.
pub(crate) fn expected_minutes(app: &App, state: &State, orders: u32, per_minute: u32) -> Option<u32> {
    let wait_s = longest_wait_s(orders, per_minute, &limits_in_use(app, state)?);
    u32::try_from(wait_s / 60).ok().filter(|minutes| *minutes > 0)
}

/// How many e-mails of a mailing the server in use takes before they are given up. `None` if nothing limits them.
pub(crate) fn mailing_capacity(app: &App, state: &State) -> Option<u64> {
    let capacity = |(limit, period_s): (u32, u64)| {
        let per_period = u64::from(limit) - u64::from(limit) / RESERVED_ONE_IN as u64;
        (limit > 0).then(|| per_period * (MESSAGE_RETRY_MS / 1_000 / period_s))
    };
    limits_in_use(app, state)?.into_iter().filter_map(capacity).min()
}
