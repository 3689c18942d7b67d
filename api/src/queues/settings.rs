//! `/api/v1/showtimes/{showtime}/queue/settings`: staff set up a queue, watch it and steer it.

use axum::extract::State as Shared;
use booking::State;
use booking::command::SetQueue;
use booking::ids::ShowtimeId;
use booking::queues::{Line, Proof, Settings};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{Outlook, QueueJson, view};
use crate::action::Action;
use crate::app::{App, BEHIND};
use crate::names;
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;

/// Asked for on joining, or with each hold while the queue is off.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ProofOfWork)]
enum ProofJson {
    Off,
    Normal,
    Hard,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields)]
#[schema(as = QueueSettings)]
pub(crate) struct SettingsJson {
    enabled: bool,
    paused: bool,
    /// People admitted per minute, at most.
    pace: u32,
    turn_seconds: u32,
    /// How long before the opening people can join.
    gather_minutes: u32,
    per_address: u32,
    proof: ProofJson,
    members_code: String,
    /// Per cent of admissions.
    members_share: u8,
    /// Per cent of all places, for API keys.
    partners_share: u8,
}

impl Default for SettingsJson {
    fn default() -> Self {
        Self::of(&Settings::default())
    }
}

impl SettingsJson {
    fn of(settings: &Settings) -> Self {
        Self {
            enabled: settings.is_on,
            paused: settings.is_paused,
            pace: settings.pace,
            turn_seconds: (settings.turn_ms / 1_000) as u32,
            gather_minutes: (settings.gather_ms / 60_000) as u32,
            per_address: settings.per_site,
            proof: match settings.proof {
                Proof::Off => ProofJson::Off,
                Proof::Normal => ProofJson::Normal,
                Proof::Hard => ProofJson::Hard,
            },
            members_code: settings.members_code.to_string(),
            members_share: settings.members_share,
            partners_share: settings.partners_share,
        }
    }

    fn read(self) -> Settings {
        Settings {
            is_on: self.enabled,
            is_paused: self.paused,
            pace: self.pace,
            turn_ms: u64::from(self.turn_seconds) * 1_000,
            gather_ms: u64::from(self.gather_minutes) * 60_000,
            per_site: self.per_address,
            proof: match self.proof {
                ProofJson::Off => Proof::Off,
                ProofJson::Normal => Proof::Normal,
                ProofJson::Hard => Proof::Hard,
            },
            members_code: names::code(&self.members_code),
            members_share: self.members_share,
            partners_share: self.partners_share,
        }
    }
}

#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = QueueControl)]
pub(crate) struct ControlJson {
    settings: SettingsJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    queue: Option<QueueJson>,
    members_waiting: u32,
    admitted: u32,
    /// People whose turn it is.
    inside: u32,
    per_minute: u32,
    /// Per cent of the pace that the cluster allows.
    health: u8,
    /// People whom the remaining seats would satisfy.
    enough_for: u32,
    partners_places: u32,
    under_attack: bool,
}

fn control(app: &App, state: &State, id: ShowtimeId) -> ControlJson {
    let Some((showtime, queue)) = state.showtime(id).zip(state.queue(id)) else {
        return ControlJson { health: 100, ..ControlJson::default() };
    };
    let outlook = Outlook::of(app, state, id, queue);
    let Outlook { now_ms, enough_for, .. } = outlook;
    ControlJson {
        settings: SettingsJson::of(&queue.settings),
        queue: Some(view(state, (showtime, queue), outlook, None)),
        members_waiting: queue.members.waiting(),
        admitted: queue.public.admitted + queue.members.admitted,
        inside: state.people_inside(queue, now_ms),
        per_minute: Line::ALL.into_iter().map(|line| queue.speed(line, now_ms)).sum::<u32>().min(queue.pace()),
        health: queue.health,
        enough_for,
        partners_places: state.taken_by_partners(queue),
        under_attack: app.lobby.proofs.is_under_attack(now_ms),
    }
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/queue/settings", tag = "Queue",
    summary = "Get a queue's settings and figures",
    responses((status = 200, description = "Both", body = ControlJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, reading: Reading) -> Result<Reply, Problem> {
    let staff = reading.caller.authorized()?;
    reading.fresh(&app, Consistency::Local).await?;
    let state = app.cluster.state();
    staff.must_work_for(state.showtime(id).ok_or_else(|| Kind::NotFound.problem())?.organization)?;
    Ok(Reply::ok(&control(&app, &state, id))?.at(state.index()))
}

#[utoipa::path(put, path = "/api/v1/showtimes/{showtime}/queue/settings", tag = "Queue",
    summary = "Set up or steer a queue", request_body = SettingsJson,
    responses((status = 200, description = "Its settings and figures", body = ControlJson)))]
pub(crate) async fn write(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let settings = action.json::<SettingsJson>()?.read();
    let set = SetQueue { organization, showtime: id, settings, seed: rand::random() };
    let answer = app.propose(&action, organization, set).await?;
    answer.accepted()?;
    app.cluster.wait_applied(answer.index, BEHIND).await?;
    Ok(Reply::ok(&control(&app, &app.cluster.state(), id))?.answered(&answer))
}
