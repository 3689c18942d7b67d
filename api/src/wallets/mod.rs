//! Tickets as passes in Apple Wallet and Google Wallet. Deliberately not here: which passes are out of date
//! (`booking::wallets`), and the calls to Apple and Google (`node`).
//!
//! | file | what |
//! |---|---|
//! | `mod` | adding a ticket to a wallet; what the leader needs for an update |
//! | `settings` `credentials` | what an owner sets up, and how it is stored |
//! | `face` | what a pass shows |
//! | `apple/` `google` | each platform's formats |

pub(crate) mod apple;
pub(crate) mod credentials;
mod face;
pub(crate) mod google;
pub(crate) mod settings;

use axum::extract::State as Shared;
use booking::State;
use booking::command::{ChangePass, PassChange};
use booking::ids::{OrganizationId, TicketId};
use booking::wallets::{PassId, Platform, Serial, WalletId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::{App, own_request};
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::Id;
use crate::reply::Reply;
use crate::tickets;

#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = WalletName)]
pub(crate) enum PlatformJson {
    Apple,
    Google,
}

impl From<PlatformJson> for Platform {
    fn from(json: PlatformJson) -> Self {
        match json {
            PlatformJson::Apple => Self::Apple,
            PlatformJson::Google => Self::Google,
        }
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewPass)]
pub(crate) struct PassBody {
    wallet: PlatformJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PassLink)]
pub(crate) struct LinkJson {
    /// Open it in the holder's browser. Whoever has it can add the ticket to a wallet.
    url: String,
}

/// The wallets that an organization's tickets can be added to.
pub(crate) fn offered(app: &App, state: &State, organization: OrganizationId) -> Vec<PlatformJson> {
    let is_usable = |json: &PlatformJson| {
        let wallet = state.wallet(WalletId { organization, platform: (*json).into() });
        wallet.is_some_and(|wallet| wallet.expires_at_ms.is_none_or(|at_ms| at_ms > app.wall_ms()))
    };
    [PlatformJson::Apple, PlatformJson::Google].into_iter().filter(is_usable).collect()
}

/// A serial as both platforms know it.
fn serial_text(serial: Serial) -> String {
    format!("{}-{}", serial.ticket, serial.generation)
}

fn read_serial(text: &str) -> Option<Serial> {
    let (ticket, generation) = text.split_once('-')?;
    Some(Serial { ticket: ticket.parse().ok()?, generation: generation.parse().ok()? })
}

async fn change_pass(app: &App, organization: OrganizationId, id: PassId, change: PassChange) -> Result<(), Problem> {
    let command = ChangePass { id, change };
    let answer = app.cluster.propose(organization, own_request(command)).await?;
    answer.accepted()?;
    Ok(())
}

#[utoipa::path(post, path = "/api/v1/tickets/{ticket}/passes", tag = "Holds and orders",
    summary = "Add a ticket to Apple Wallet or Google Wallet",
    description = "For whoever may see the ticket's code. An organization's `wallets` says which wallets it offers; any \
        other gets 409 `conflict`. Apple's link works for ten minutes. 502 if Google does not take the pass in time.",
    request_body = PassBody, responses((status = 200, description = "Where to get the pass", body = LinkJson)))]
pub(crate) async fn add(Shared(app): Shared<App>, Id(id): Id<TicketId>, action: Action) -> Result<Reply, Problem> {
    let platform = Platform::from(action.json::<PassBody>()?.wallet);
    app.cluster.linearizable().await?;
    let (organization, generation) = tickets::held_by(&app, &action.caller, id)?;
    let serial = Serial { ticket: id, generation };
    let offered = offered(&app, &app.cluster.state(), organization);
    let not_offered = || Kind::Conflict.detail(format!("this organizer does not offer {}", platform.name()));
    if !offered.into_iter().any(|json| Platform::from(json) == platform) {
        return Err(not_offered());
    }
    let url = match platform {
        Platform::Apple => {
            let signer = credentials::open(&app, WalletId { organization, platform }).ok_or_else(not_offered)?;
            apple::service::link(&app, &signer, serial)
        }
        Platform::Google => {
            let account = credentials::open(&app, WalletId { organization, platform }).ok_or_else(not_offered)?;
            google::link(&app, organization, &account, serial).await?
        }
    };
    Reply::ok(&LinkJson { url })
}

/// What brings a pass up to date. It has no `Debug`, so that it cannot end up in a log.
pub enum PassUpdate {
    /// The device is notified, and then fetches the pass.
    Apple(apple::ApplePush),
    /// Google is given the pass.
    Google(google::GooglePass),
}

/// The update of a pass as things are now, or why there can be none.
pub(crate) fn update(app: &App, id: PassId) -> Result<PassUpdate, &'static str> {
    const UNREADABLE: &str = "the credentials cannot be decrypted: save them again";
    const GONE: &str = "the pass no longer exists";
    let pass = app.cluster.state().pass(id).cloned().ok_or(GONE)?;
    let wallet = WalletId { organization: pass.organization, platform: id.platform };
    match id.platform {
        Platform::Apple => {
            let signer: apple::Signer = credentials::open(app, wallet).ok_or(UNREADABLE)?;
            signer.push(&pass.push_token).map(PassUpdate::Apple).ok_or(UNREADABLE)
        }
        Platform::Google => {
            let account = credentials::open(app, wallet).ok_or(UNREADABLE)?;
            let face = face::Face::of(app, id.serial).ok_or(GONE)?;
            Ok(PassUpdate::Google(google::GooglePass::of(account, &face)))
        }
    }
}

/// Both platforms want an absent member left out.
fn without_nulls(mut object: serde_json::Value) -> serde_json::Value {
    if let Some(members) = object.as_object_mut() {
        members.retain(|_, value| !value.is_null());
    }
    object
}
