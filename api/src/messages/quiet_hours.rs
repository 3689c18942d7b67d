//! `/api/v1/organizations/{organization}/quiet-hours`: the hours in which an organization sends only urgent messages.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::SetQuietHours;
use booking::ids::OrganizationId;
use booking::messages::quiet::QuietHours;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;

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

pub fn format_time(minute: u16) -> String {
    format!("{:02}:{:02}", minute / 60, minute % 60)
}

/// Parses `hh:mm` into minutes since midnight.
pub fn parse_time(text: &str) -> Option<u16> {
    let number = |digits: &str| digits.parse::<u16>().ok().filter(|_| digits.len() == 2 && !digits.starts_with('+'));
    let (hour, minute) = text.split_once(':')?;
    let (hour, minute) = (number(hour)?, number(minute)?);
    (hour < 24 && minute < 60).then_some(hour * 60 + minute)
}

impl HoursJson {
    pub(crate) fn from_state(state: &State, organization: OrganizationId) -> Self {
        let QuietHours { from, until } = state.quiet_hours(organization);
        Self { from: format_time(from), until: format_time(until) }
    }

    fn hours(&self) -> Result<QuietHours, Problem> {
        let time = |pointer: &str, text: &str| {
            parse_time(text).ok_or_else(|| Problem::malformed("body", pointer, "expected a time such as 21:00"))
        };
        Ok(QuietHours { from: time("/from", &self.from)?, until: time("/until", &self.until)? })
    }
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/quiet-hours", tag = "Organization",
    summary = "Get the quiet hours",
    description = "E-mails that can wait are not sent during these hours. 21:00 to 8:00 unless changed.",
    responses((status = 200, description = "The quiet hours", body = HoursJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrganizationId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(id)?;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    Ok(state.ok(&HoursJson::from_state(&state, id))?.with_body_etag())
}

#[utoipa::path(put, path = "/api/v1/organizations/{organization}/quiet-hours", tag = "Organization",
    summary = "Change the quiet hours",
    description = "Tickets, payments, links, and anything about a showtime that starts before the quiet hours end are \
        still sent at any time.", request_body = HoursJson,
    responses((status = 200, description = "The quiet hours", body = HoursJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrganizationId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(id)?;
    let body: HoursJson = request.json()?;
    let command = SetQuietHours { organization: id, hours: body.hours()? };
    app.write(&request, id, command).await?.ok(&HoursJson::from_state(&app.cluster.state(), id))
}
