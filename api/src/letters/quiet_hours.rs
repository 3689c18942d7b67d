//! `/api/v1/organizations/{organization}/quiet-hours`: when an organization sends nothing that can wait.

use axum::extract::State as Shared;
use booking::State;
use booking::command::SetQuietHours;
use booking::ids::OrganizationId;
use booking::letters::quiet::QuietHours;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::{App, BEHIND};
use crate::problem::Problem;
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;

/// Local times at the venue. If both are the same, there are no quiet hours.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = QuietHours)]
pub(crate) struct HoursJson {
    #[schema(pattern = "^[0-2][0-9]:[0-5][0-9]$", example = "21:00")]
    from: String,
    /// At most 16 hours after `from`.
    #[schema(pattern = "^[0-2][0-9]:[0-5][0-9]$", example = "08:00")]
    until: String,
}

pub fn written(minute: u16) -> String {
    format!("{:02}:{:02}", minute / 60, minute % 60)
}

/// Minutes of the day from `hh:mm`.
pub fn read_time(text: &str) -> Option<u16> {
    let number = |digits: &str| digits.parse::<u16>().ok().filter(|_| digits.len() == 2 && !digits.starts_with('+'));
    let (hour, minute) = text.split_once(':')?;
    let (hour, minute) = (number(hour)?, number(minute)?);
    (hour < 24 && minute < 60).then_some(hour * 60 + minute)
}

impl HoursJson {
    fn of(state: &State, organization: OrganizationId) -> Self {
        let QuietHours { from, until } = state.quiet_hours(organization);
        Self { from: written(from), until: written(until) }
    }

    fn hours(&self) -> Result<QuietHours, Problem> {
        let time = |pointer: &str, text: &str| {
            read_time(text).ok_or_else(|| Problem::malformed("body", pointer, "expected a time such as 21:00"))
        };
        Ok(QuietHours { from: time("/from", &self.from)?, until: time("/until", &self.until)? })
    }
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/quiet-hours", tag = "Organization",
    summary = "Get the quiet hours",
    description = "E-mails that can wait are not sent during these hours. 21:00 to 8:00 unless changed.",
    responses((status = 200, description = "The quiet hours", body = HoursJson)))]
pub(crate) async fn read(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    reading.caller.authorized()?.must_work_for(id)?;
    reading.fresh(&app, Consistency::Linearizable).await?;
    let state = app.cluster.state();
    Ok(Reply::ok(&HoursJson::of(&state, id))?.at(state.index()).hashed())
}

#[utoipa::path(put, path = "/api/v1/organizations/{organization}/quiet-hours", tag = "Organization",
    summary = "Change the quiet hours",
    description = "Tickets, payments, links, and anything about a showtime that starts before the quiet hours end are \
        still sent at any time.", request_body = HoursJson,
    responses((status = 200, description = "The quiet hours", body = HoursJson)))]
pub(crate) async fn update(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    action: Action,
) -> Result<Reply, Problem> {
    action.caller.authorized()?.must_work_for(id)?;
    let body: HoursJson = action.json()?;
    let command = SetQuietHours { organization: id, hours: body.hours()? };
    let answer = app.propose(&action, id, command).await?;
    if let Err(rejection) = &answer.outcome {
        return Err(Problem::rejected(rejection, None).answered(&answer));
    }
    app.cluster.wait_applied(answer.index, BEHIND).await?;
    Ok(Reply::ok(&HoursJson::of(&app.cluster.state(), id))?.answered(&answer))
}
