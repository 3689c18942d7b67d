//! Checks that a buyer may place a hold. While the queue is on, a hold requires an admitted queue ticket; otherwise it
//! requires a proof of work, if staff have turned that on. Requests that fail are rejected here, so they never reach
//! the log. The rules check admission again.

use booking::Rejection;
use booking::catalogue::Showtime;
use booking::command::rejection::Conflict;
use booking::ids::{HoldId, ShowtimeId};
use booking::selling::queues::{Phase, PositionStatus, Proof, QueuePosition};

use super::TicketHolder;
use super::proofs::ProofRequirement;
use super::tickets::{self, Ticket};
use crate::app::App;
use crate::catalogue::programme::base_url;
use crate::http::problem::{Kind, Problem};
use crate::http::write_request::WriteRequest;

/// The basis on which a hold may be proposed.
#[derive(Clone, Copy)]
pub(crate) enum HoldPermission {
    Open,
    Admitted(QueuePosition),
    /// The proof of work determines the hold's id, so it can be used for only one hold.
    Proved(HoldId),
}

fn queue_required(app: &App, id: ShowtimeId) -> Problem {
    let (queue, page) = (format!("/api/v1/showtimes/{id}/queue"), format!("{}/q/{id}", base_url(app)));
    Kind::QueueRequired.problem().with("queue", queue).with("page", page)
}

/// The `queue-required` problem, if the rules rejected a hold because the buyer was not admitted.
pub(crate) fn problem_for_rejection(app: &App, id: ShowtimeId, rejection: &Rejection) -> Option<Problem> {
    (*rejection == Conflict::QueueRequired.into()).then(|| queue_required(app, id))
}

/// The position and status of the caller's queue ticket. `None` without a valid ticket, or before the draw.
async fn admission(
    app: &App,
    request: &WriteRequest,
    id: ShowtimeId,
) -> Result<Option<(QueuePosition, PositionStatus)>, Problem> {
    let Some(queue) = app.cluster.state().queue(id).cloned() else { return Ok(None) };
    let ticket = tickets::ticket_header(request.headers()).and_then(|text| Ticket::decode(app, &queue, text));
    let Some(ticket) = ticket else { return Ok(None) };
    let holder = TicketHolder::resolve(app, &queue, ticket).await?;
    let queue_position = holder.position.map(|position| QueuePosition {
        serial: queue.serial,
        line: holder.ticket.number.line,
        position,
    });
    Ok(queue_position.zip(holder.status(&app.cluster.state(), &queue, app.now_ms())))
}

pub(crate) async fn admitted_position(
    app: &App,
    request: &WriteRequest,
    id: ShowtimeId,
) -> Result<Option<QueuePosition>, Problem> {
    let mut ticket_status = admission(app, request, id).await?;
    if let Some((_, PositionStatus::Waiting { .. })) = ticket_status {
        // This node may be lagging: another node may have just told the buyer that they are admitted.
        app.cluster.linearizable().await?;
        ticket_status = admission(app, request, id).await?;
    }
    Ok(ticket_status
        .filter(|(_, status)| matches!(status, PositionStatus::Admitted { .. }))
        .map(|(queue_position, _)| queue_position))
}

pub(crate) async fn check(app: &App, request: &WriteRequest, showtime: &Showtime) -> Result<HoldPermission, Problem> {
    let id = showtime.id;
    let Some(queue) = app.cluster.state().queue(id).cloned() else { return Ok(HoldPermission::Open) };
    // A retry gets its original response, even if the admission has expired or the proof has been used.
    let idempotency_key = request.idempotency()?;
    if app.cluster.state().has_idempotency_record(idempotency_key) {
        return Ok(HoldPermission::Open);
    }
    if queue.settings.is_on {
        let is_closed = || app.cluster.state().queue_phase(id, app.now_ms()) == Phase::Closed;
        return match admitted_position(app, request, id).await? {
            Some(queue_position) => Ok(HoldPermission::Admitted(queue_position)),
            None if request.caller.can_sell(showtime.organization) || is_closed() => Ok(HoldPermission::Open),
            None => Err(queue_required(app, id)),
        };
    }
    if queue.settings.proof == Proof::Off
        || request.caller.can_sell(showtime.organization)
        || request.caller.proved().is_some()
    {
        return Ok(HoldPermission::Open);
    }
    let requirement =
        ProofRequirement { level: queue.settings.proof, purpose: &format!("hold {id}"), joins_from_site: 0 };
    let hold = requirement.verify(app, request).map(|solved| HoldId::mint(solved.at_ms, solved.nonce));
    match hold.filter(|hold| app.cluster.state().hold(*hold).is_none()) {
        Some(hold) => Ok(HoldPermission::Proved(hold)),
        None => Err(requirement.challenge_problem(app, request).await),
    }
}

/// Stops the waitlist from being used to bypass the queue, since released seats are offered to the waitlist first.
/// While people are waiting in the queue and admitted buyers have holds that may still expire, only people who have
/// been admitted may join the waitlist.
pub(crate) async fn check_waitlist(app: &App, request: &WriteRequest, showtime: &Showtime) -> Result<(), Problem> {
    let is_contested = {
        let state = app.cluster.state();
        let queue = state.queue(showtime.id).filter(|queue| queue.settings.is_on);
        queue.is_some_and(|queue| queue.waiting() > 0 && state.held_from_queue(queue) > 0)
    };
    if !is_contested || request.caller.can_sell(showtime.organization) {
        return Ok(());
    }
    match admission(app, request, showtime.id).await? {
        Some((_, PositionStatus::Admitted { .. } | PositionStatus::Lapsed)) => Ok(()),
        Some((_, PositionStatus::Waiting { .. })) | None => Err(queue_required(app, showtime.id)),
    }
}
