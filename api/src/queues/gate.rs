//! What a buyer has to show before a hold is placed: an admitted ticket while the queue is on, or else a proof of work if
//! staff ask for one. Those who have neither are refused here, at no cost to the log. The rules check admission again.

use booking::Rejection;
use booking::catalogue::Showtime;
use booking::ids::{HoldId, ShowtimeId};
use booking::queues::{Entrance, Phase, Proof, Standing};
use booking::rejection::Conflict;

use super::Holder;
use super::proofs::Demand;
use super::tickets::{self, Ticket};
use crate::action::Action;
use crate::app::App;
use crate::problem::{Kind, Problem};
use crate::programme::base;

/// On what terms a hold may be proposed.
#[derive(Clone, Copy)]
pub(crate) enum Terms {
    Open,
    Admitted(Entrance),
    /// A proof of work is good for the hold with this id, and so for one only.
    Proved(HoldId),
}

/// The refusal that sends somebody to the queue.
fn required(app: &App, id: ShowtimeId) -> Problem {
    let (queue, page) = (format!("/api/v1/showtimes/{id}/queue"), format!("{}/q/{id}", base(app)));
    Kind::QueueRequired.problem().with("queue", queue).with("page", page)
}

/// The same, if that is why the rules refused a hold.
pub(crate) fn refusal(app: &App, id: ShowtimeId, rejection: &Rejection) -> Option<Problem> {
    (*rejection == Conflict::QueueRequired.into()).then(|| required(app, id))
}

/// The place of the caller's ticket, and how it stands.
async fn admission(app: &App, action: &Action, id: ShowtimeId) -> Result<Option<(Entrance, Standing)>, Problem> {
    let Some(queue) = app.cluster.state().queue(id).cloned() else { return Ok(None) };
    let ticket = tickets::shown(action.headers()).and_then(|text| Ticket::read(app, &queue, text));
    let Some(ticket) = ticket else { return Ok(None) };
    let holder = Holder::of(app, &queue, ticket).await?;
    let entrance = holder.place.map(|place| Entrance { serial: queue.serial, line: holder.ticket.number.line, place });
    Ok(entrance.zip(holder.standing(&app.cluster.state(), &queue, app.now_ms())))
}

async fn entrance(app: &App, action: &Action, id: ShowtimeId) -> Result<Option<Entrance>, Problem> {
    let mut found = admission(app, action, id).await?;
    if let Some((_, Standing::Waiting { .. })) = found {
        // Another node may have told them a moment ago that it is their turn.
        app.cluster.linearizable().await?;
        found = admission(app, action, id).await?;
    }
    Ok(found.filter(|(_, standing)| matches!(standing, Standing::Admitted { .. })).map(|(entrance, _)| entrance))
}

pub(crate) async fn check(app: &App, action: &Action, showtime: &Showtime) -> Result<Terms, Problem> {
    let id = showtime.id;
    let Some(queue) = app.cluster.state().queue(id).cloned() else { return Ok(Terms::Open) };
    // A repeat gets its first answer, even if the turn is over or the proof is spent.
    let mark = action.mark()?;
    if app.cluster.state().has_answered(mark) {
        return Ok(Terms::Open);
    }
    if queue.settings.is_on {
        let is_closed = || app.cluster.state().queue_phase(id, app.now_ms()) == Phase::Closed;
        return match entrance(app, action, id).await? {
            Some(entrance) => Ok(Terms::Admitted(entrance)),
            None if action.caller.sells(showtime.organization) || is_closed() => Ok(Terms::Open),
            None => Err(required(app, id)),
        };
    }
    if queue.settings.proof == Proof::Off
        || action.caller.sells(showtime.organization)
        || action.caller.signed_in().is_some()
    {
        return Ok(Terms::Open);
    }
    let demand = Demand { level: queue.settings.proof, purpose: &format!("hold {id}"), seen: 0 };
    let hold = demand.solved(app, action).map(|solved| HoldId::mint(solved.at_ms, solved.nonce));
    match hold.filter(|hold| app.cluster.state().hold(*hold).is_none()) {
        Some(hold) => Ok(Terms::Proved(hold)),
        None => Err(demand.refusal(app, action).await),
    }
}

/// The waitlist is offered seats first, so it would be a way past the queue. While people wait for holds that may lapse,
/// it takes only those who have had their turn.
pub(crate) async fn check_waitlist(app: &App, action: &Action, showtime: &Showtime) -> Result<(), Problem> {
    let is_contested = {
        let state = app.cluster.state();
        let queue = state.queue(showtime.id).filter(|queue| queue.settings.is_on);
        queue.is_some_and(|queue| queue.waiting() > 0 && state.held_from_queue(queue) > 0)
    };
    if !is_contested || action.caller.sells(showtime.organization) {
        return Ok(());
    }
    match admission(app, action, showtime.id).await? {
        Some((_, Standing::Admitted { .. } | Standing::Lapsed)) => Ok(()),
        Some((_, Standing::Waiting { .. })) | None => Err(required(app, showtime.id)),
    }
}
