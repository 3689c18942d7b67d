//! The mail server in use, and the e-mails that wait for it.

use axum::extract::State as AxumState;
use booking::State;
use booking::ids::MessageId;
use booking::messages::DeliveryStatus;
use booking::messages::contacts::Channel;
use serde::Serialize;
use utoipa::ToSchema;

use super::secrets::saved_mail_account;
use super::settings::ServerJson;
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::response::ApiResponse;
use crate::http::scan::CHUNK_LEN;
use crate::json::time::Time;
use crate::messages::pauses::{self, PauseJson};

/// Where a node has its mail server from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum MailSource {
    /// There is none.
    None,
    /// An operator has saved it.
    Saved,
    /// `[mail]` of the node's configuration, which wins over a saved one.
    Configuration,
    /// The node has `mail.send` turned off.
    Disabled,
}

impl MailSource {
    pub(crate) const NAMES: [(Self, &'static str); 4] = [
        (Self::None, "none"),
        (Self::Saved, "saved"),
        (Self::Configuration, "configuration"),
        (Self::Disabled, "disabled"),
    ];

    pub(crate) fn of(app: &App, state: &State) -> Self {
        if app.config.sends_email {
            Self::Configuration
        } else if app.config.mail.is_none() {
            Self::Disabled
        } else if state.mail_settings().is_some() {
            Self::Saved
        } else {
            Self::None
        }
    }
}

#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = MailBacklog)]
struct BacklogJson {
    /// E-mails that go out once a server takes them, unless they have become obsolete.
    waiting: u64,
    /// E-mails that will not go out, because they have waited for two days and are not about a showtime to come.
    too_old: u64,
    /// When a server last accepted one.
    last_sent_at: Option<Time>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = MailStatus)]
pub(crate) struct StatusJson {
    source: MailSource,
    /// The server in use.
    server: Option<ServerJson>,
    /// Whether a server is saved, even if it is not in use.
    has_saved: bool,
    /// Whether the saved password or client secret must be entered again, because the cluster secret has changed.
    secret_lost: bool,
    /// Why the server accepts no e-mails now.
    pause: Option<PauseJson>,
    outbox: BacklogJson,
}

/// Counts in chunks, so that writes do not wait.
async fn count_backlog(app: &App) -> BacklogJson {
    let (mut backlog, mut last_sent_ms, now_ms) = (BacklogJson::default(), None, app.now_ms());
    let mut from = Some(MessageId(0));
    while let Some(first) = from {
        from = {
            let state = app.cluster.state();
            let mut messages = state.messages_from(first);
            for message in messages.by_ref().take(CHUNK_LEN).filter(|message| message.channel() == Channel::Email) {
                let is_late = state.is_message_late(message, now_ms) && !message.kind.is_current(&state, now_ms);
                match message.delivery {
                    DeliveryStatus::Waiting if is_late => backlog.too_old += 1,
                    DeliveryStatus::Waiting => backlog.waiting += 1,
                    DeliveryStatus::Sent { at_ms } => last_sent_ms = last_sent_ms.max(Some(at_ms)),
                    DeliveryStatus::Failed { .. } => {}
                }
            }
            messages.next().map(|next| next.id)
        };
        tokio::task::yield_now().await;
    }
    BacklogJson { last_sent_at: last_sent_ms.map(Time), ..backlog }
}

#[utoipa::path(get, path = "/api/v1/cluster/mail/status", tag = "Cluster", summary = "Get the mail server in use",
    description = "As this node sees it. Passwords and client secrets are never returned.",
    responses((status = 200, description = "The status", body = StatusJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>) -> Result<ApiResponse, Problem> {
    // Best effort: the health page shows this without a majority too.
    app.cluster.linearizable().await.ok();
    let outbox = count_backlog(&app).await;
    let state = app.cluster.state();
    let (source, saved) = (MailSource::of(&app, &state), saved_mail_account(&app.tokens, &state));
    let server = match source {
        MailSource::Configuration => app.config.mail.as_ref().and_then(|service| service.configured()),
        MailSource::Saved => saved.as_ref().map(|saved| saved.server.clone()),
        MailSource::None | MailSource::Disabled => None,
    };
    let status = StatusJson {
        source,
        server: server.map(ServerJson::from),
        has_saved: saved.is_some(),
        secret_lost: saved.is_some_and(|saved| saved.secret.is_none() && !saved.server.connection.user.is_empty()),
        pause: pauses::current(&app, &state).into_iter().find(|pause| pause.way == Channel::Email.name()),
        outbox,
    };
    Ok(ApiResponse::ok(&status)?.at_index(state.index()))
}
