//! `/api/v1/organizations/{organization}/message-settings`: which automatic e-mails ticket holders get, and when.

use axum::extract::State as Shared;
use booking::command::SetMessages;
use booking::ids::OrganizationId;
use booking::rounds::Settings;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::outcome::Outcome;
use crate::problem::Problem;
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;

/// Automatic e-mails to ticket holders.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = MessageSettings)]
pub(crate) struct SettingsJson {
    /// How many hours before the start reminders are sent; 0 for no reminders.
    #[schema(minimum = 0, maximum = 336)]
    reminder_hours: u16,
    /// How many minutes before the start doors open, for reminders; 0 to leave it out.
    #[schema(minimum = 0, maximum = 360)]
    doors_minutes: u16,
    /// Whether a thank-you e-mail is sent the day after.
    thanks: bool,
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/message-settings", tag = "Messages",
    summary = "Get the settings for reminders and thank-you e-mails",
    responses((status = 200, description = "The settings", body = SettingsJson)))]
pub(crate) async fn read(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    reading.caller.authorized()?.must_work_for(id)?;
    reading.fresh(&app, Consistency::Linearizable).await?;
    let state = app.cluster.state();
    let Settings { reminder_hours, doors_minutes, thanks } = state.message_settings(id);
    Ok(Reply::ok(&SettingsJson { reminder_hours, doors_minutes, thanks })?.at(state.index()))
}

#[utoipa::path(put, path = "/api/v1/organizations/{organization}/message-settings", tag = "Messages",
    summary = "Change the settings for reminders and thank-you e-mails",
    description = "Applies to showtimes whose sending time has not passed.", request_body = SettingsJson,
    responses((status = 200, description = "The settings", body = SettingsJson)))]
pub(crate) async fn update(
    Shared(app): Shared<App>,
    Id(organization): Id<OrganizationId>,
    action: Action,
) -> Result<Reply, Problem> {
    action.caller.authorized()?.must_work_for(organization)?;
    let body: SettingsJson = action.json()?;
    let SettingsJson { reminder_hours, doors_minutes, thanks } = body;
    let settings = Settings { reminder_hours, doors_minutes, thanks };
    let command = SetMessages { organization, settings };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted()?;
    Ok(Reply::ok(&body)?.answered(&answer))
}
