//! What is known of a request besides itself: where it comes from, where it leads, and who makes it, once that was read. `edge`
//! begins it, `caller` adds to it, and the one line that the log keeps of the request is written from it.
//! Nothing in that line is free text of a caller: no address with its query, no name, no token.

use std::net::IpAddr;
use std::sync::{Arc, OnceLock};

use axum::http::request::Parts;
use axum::http::{HeaderMap, Method};
use booking::command::Actor;
use booking::ids::OrganizationId;

use crate::app::App;
use crate::caller::Caller;
use crate::edge::REQUEST_ID;
use crate::hex::hex;
use crate::peer::Peer;
use crate::problem::Problem;
use crate::rates::Standing;
use crate::routes::Target;

/// Target of the lines: a filter of its own (`requests=off`), and perhaps a file.
pub const REQUESTS: &str = "requests";

/// See the module.
pub(crate) struct Visit {
    /// None without a connection: a test's.
    pub(crate) peer: Option<Peer>,
    /// Where it leads.
    pub(crate) target: Target,
    /// Its id in the response, the log and the audit log.
    pub(crate) id: String,
    who: OnceLock<Who>,
}

/// Who makes a request.
struct Who {
    actor: Actor,
    organization: Option<OrganizationId>,
    standing: Option<Standing>,
}

impl Visit {
    /// Of a request that came from the other end of a connection.
    pub(crate) fn from(app: &App, connected: Option<IpAddr>, headers: &HeaderMap, target: Target) -> Arc<Self> {
        let connected = connected.map(|address| Peer::connected(&app.config, address));
        if let Some(peer) = connected {
            app.hint_at_proxy(peer, headers);
        }
        let peer = connected.map(|peer| peer.behind(&app.config, headers));
        Arc::new(Self { peer, target, id: request_id(app, headers), who: OnceLock::new() })
    }

    /// That of a request on its way.
    pub(crate) fn of(parts: &Parts) -> Option<&Arc<Self>> {
        parts.extensions.get()
    }

    /// Counts the request for its address, and refuses one too many.
    pub(crate) fn arrives(&self, app: &App) -> Result<(), Problem> {
        self.peer.map_or(Ok(()), |peer| app.rates.of_address(peer, self.target.class()))
    }

    /// Notes who makes the request, and refuses one too many.
    pub(crate) fn made_by(&self, app: &App, caller: &Caller) -> Result<(), Problem> {
        let (actor, organization) = (caller.actor(), caller.works_for());
        let standing = app.rates.of_caller(actor, organization);
        let told = standing.as_ref().copied().unwrap_or_default();
        // Whoever is asked for twice is the same.
        drop(self.who.set(Who { actor, organization, standing: told }));
        standing?;
        match self.peer {
            Some(peer) if !caller.is_staff() => app.rates.of_buyer(peer, self.target.class()),
            Some(_) | None => Ok(()),
        }
    }

    /// How the caller stands with its limit, if that is worth telling.
    pub(crate) fn standing(&self) -> Option<&Standing> {
        self.who.get()?.standing.as_ref()
    }

    /// Writes the line.
    pub(crate) fn log(&self, method: &Method, (status, bytes): (u16, u64), us: u128) {
        let who = self.who.get();
        let caller = match who.map(|who| who.actor) {
            Some(Actor::Key(id)) => id.to_string(),
            Some(Actor::User(id)) => id.to_string(),
            Some(Actor::Client(id)) => id.to_string(),
            Some(Actor::Buyer | Actor::Node) | None => "-".to_owned(),
        };
        let organization = who.and_then(|who| who.organization).map_or_else(|| "-".to_owned(), |id| id.to_string());
        tracing::info!(target: REQUESTS, %method, route = self.target.path, status, bytes, us, request_id = self.id, caller, organization);
    }
}

/// The caller's request id if it is a decent one, else one of ours.
fn request_id(app: &App, headers: &HeaderMap) -> String {
    let given = headers.get(REQUEST_ID).and_then(|v| v.to_str().ok());
    let decent = |id: &&str| {
        (8..=64).contains(&id.len()) && id.bytes().all(|b| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'_'))
    };
    given.filter(decent).map_or_else(|| hex(&app.request_id().to_be_bytes()), str::to_owned)
}
