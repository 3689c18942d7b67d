//! `/api/v1/showtimes/{showtime}/queue/settings`: lets staff set up, monitor and control a queue.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::SetQueue;
use booking::ids::ShowtimeId;
use booking::selling::queues::{Line, Proof, Settings};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::rates::ProviderLimit;
use super::{QueueJson, QueueSnapshot, queue_view};
use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::names;
use crate::messages::mail_server::delays;

/// The proof of work that is required to join the queue, or for each hold while the queue is off.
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
    /// The most people to admit per minute.
    pace: u32,
    turn_seconds: u32,
    /// How many minutes before sales open people can join.
    gather_minutes: u32,
    per_address: u32,
    proof: ProofJson,
    members_code: String,
    /// The percentage of admissions that goes to the members' line.
    members_share: u8,
    /// The percentage of the showtime's places that API keys and OAuth clients together may take without queueing.
    partners_share: u8,
}

impl Default for SettingsJson {
    fn default() -> Self {
        Self::from_settings(&Settings::default())
    }
}

impl SettingsJson {
    pub(crate) fn from_settings(settings: &Settings) -> Self {
        Self {
            enabled: settings.is_on,
            paused: settings.is_paused,
            pace: settings.rate_per_minute,
            turn_seconds: (settings.window_ms / 1_000) as u32,
            gather_minutes: (settings.gather_ms / 60_000) as u32,
            per_address: settings.per_address,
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

    fn into_settings(self) -> Settings {
        Settings {
            is_on: self.enabled,
            is_paused: self.paused,
            rate_per_minute: self.pace,
            window_ms: u64::from(self.turn_seconds) * 1_000,
            gather_ms: u64::from(self.gather_minutes) * 60_000,
            per_address: self.per_address,
            proof: match self.proof {
                ProofJson::Off => Proof::Off,
                ProofJson::Normal => Proof::Normal,
                ProofJson::Hard => Proof::Hard,
            },
            members_code: names::normalize_code(&self.members_code),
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
    /// The number of people who are currently admitted.
    inside: u32,
    per_minute: u32,
    /// The percentage of `pace` that the nodes and the payment provider currently allow.
    health: u8,
    /// The orders a minute that the payment provider takes, if that is less than `pace`.
    #[serde(skip_serializing_if = "Option::is_none")]
    provider_pace: Option<u32>,
    /// How long the last buyers will wait for their e-mail because of the mail server's limits, if all seats are sold.
    #[serde(skip_serializing_if = "Option::is_none")]
    email_delay_minutes: Option<u32>,
    /// How many more people are likely to get seats.
    enough_for: u32,
    partners_places: u32,
    under_attack: bool,
}

fn control_view(app: &App, state: &State, id: ShowtimeId) -> ControlJson {
    let Some((showtime, queue)) = state.showtime(id).zip(state.queue(id)) else {
        return ControlJson { health: 100, ..ControlJson::default() };
    };
    let snapshot = QueueSnapshot::new(app, state, id, queue);
    let QueueSnapshot { now_ms, enough_for, provider, .. } = snapshot;
    let pace = queue.settings.rate_per_minute;
    let provider_pace = provider.map(ProviderLimit::usable_per_minute).filter(|max| *max < pace);
    ControlJson {
        settings: SettingsJson::from_settings(&queue.settings),
        queue: Some(queue_view(state, showtime, queue, snapshot, None)),
        members_waiting: queue.members.waiting(),
        admitted: queue.public.admitted + queue.members.admitted,
        inside: state.people_inside(queue, now_ms),
        per_minute: Line::ALL
            .into_iter()
            .map(|line| queue.speed(line, now_ms))
            .sum::<u32>()
            .min(queue.admission_rate()),
        health: (100 * queue.admission_rate()).div_ceil(pace.max(1)) as u8,
        provider_pace,
        email_delay_minutes: delays::expected_minutes(app, state, enough_for, provider_pace.unwrap_or(pace)),
        enough_for,
        partners_places: state.taken_by_partners(queue),
        under_attack: app.selling.waiting_room.proofs.is_under_attack(now_ms),
    }
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/queue/settings", tag = "Queue",
    summary = "Get a queue's settings and figures",
    responses((status = 200, description = "Both", body = ControlJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let staff = request.caller.authorized()?;
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    staff.must_work_for(state.showtime(id).ok_or_else(|| Kind::NotFound.problem())?.organization)?;
    state.ok(&control_view(&app, &state, id))
}

#[utoipa::path(put, path = "/api/v1/showtimes/{showtime}/queue/settings", tag = "Queue",
    summary = "Set up or steer a queue", request_body = SettingsJson,
    responses((status = 200, description = "Its settings and figures", body = ControlJson)))]
pub(crate) async fn write(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let settings = request.json::<SettingsJson>()?.into_settings();
    let command = SetQueue { organization, showtime: id, settings, seed: rand::random() };
    app.write(&request, organization, command).await?.ok(&control_view(&app, &app.cluster.state(), id))
}
