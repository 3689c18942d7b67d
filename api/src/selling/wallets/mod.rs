//! Tickets as passes in Apple Wallet and Google Wallet.
//!
//! - this file: adding a ticket to a wallet, and preparing updates for the leader
//! - `settings`, `credentials`: an owner's setup, and how it is stored
//! - `apple`, `google`: each platform's formats
//!
//! `documents::pass` has the content of a pass and builds Apple's files. `booking::selling::wallets` tracks which
//! passes are out of date, and the `node` crate makes the calls to Apple and Google.

pub(crate) mod apple;
pub(crate) mod credentials;
pub(crate) mod google;
pub(crate) mod settings;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::{ChangePass, PassChange};
use booking::ids::{OrganizationId, TicketId};
use booking::selling::wallets::{PassId, Platform, Serial, WalletId};
use documents::pass::PassContent;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::{App, idempotent_node_request};
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::tokens::Tokens;
use crate::http::write_request::WriteRequest;
use crate::selling::tickets;
use credentials::CredentialsError;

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
    /// Open this URL in the holder's browser. Anyone who has it can add the ticket to a wallet.
    url: String,
}

/// The wallets that an organization has set up and whose credentials have not expired.
pub(crate) fn offered_platforms(app: &App, state: &State, organization: OrganizationId) -> Vec<PlatformJson> {
    let is_usable = |json: &PlatformJson| {
        let wallet = state.wallet(WalletId { organization, platform: (*json).into() });
        wallet.is_some_and(|wallet| wallet.expires_at_ms.is_none_or(|at_ms| at_ms > app.wall_ms()))
    };
    [PlatformJson::Apple, PlatformJson::Google].into_iter().filter(is_usable).collect()
}

/// The content of a pass, with its ticket's code. `None` if the ticket no longer exists.
fn pass_content(state: &State, tokens: &Tokens, serial: Serial) -> Option<PassContent> {
    PassContent::load(state, serial, |order, printable| {
        tickets::sign(tokens, tickets::signing_key(state, order)?, order, printable)
    })
}

async fn change_pass(app: &App, organization: OrganizationId, id: PassId, change: PassChange) -> Result<(), Problem> {
    let command = ChangePass { id, change };
    let result = app.cluster.propose(organization, idempotent_node_request(command)).await?;
    result.accepted()?;
    Ok(())
}

#[utoipa::path(post, path = "/api/v1/tickets/{ticket}/passes", tag = "Holds and orders",
    summary = "Add a ticket to Apple Wallet or Google Wallet",
    description = "For whoever may see the ticket's code. An organization's `wallets` says which wallets it offers; any \
        other gets 409 `conflict`. Apple's link works for ten minutes. 502 if Google does not take the pass in time.",
    request_body = PassBody, responses((status = 200, description = "Where to get the pass", body = LinkJson)))]
pub(crate) async fn add(
    AxumState(app): AxumState<App>,
    Id(id): Id<TicketId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let body: PassBody = request.json()?;
    app.cluster.linearizable().await?;
    let (organization, generation) = tickets::held_by(&app, &request.caller, id)?;
    link(&app, organization, Serial { ticket: id, generation }, &body).await
}

/// Responds with the link that adds a pass to a wallet.
pub(crate) async fn link(
    app: &App,
    organization: OrganizationId,
    serial: Serial,
    body: &PassBody,
) -> Result<ApiResponse, Problem> {
    let platform = Platform::from(body.wallet);
    let offered = offered_platforms(app, &app.cluster.state(), organization);
    let not_offered = || {
        Kind::Conflict
            .detail(format!("this organizer does not offer {}", platform.name()))
            .with_reason("wallet-unavailable")
    };
    if !offered.into_iter().any(|json| Platform::from(json) == platform) {
        return Err(not_offered());
    }
    let url = match platform {
        Platform::Apple => {
            let signer = credentials::open(app, WalletId { organization, platform }).ok_or_else(not_offered)?;
            apple::service::link(app, &signer, serial)
        }
        Platform::Google => {
            let account = credentials::open(app, WalletId { organization, platform }).ok_or_else(not_offered)?;
            google::link(app, organization, &account, serial).await?
        }
    };
    ApiResponse::ok(&LinkJson { url })
}

/// The data needed to update a pass. It contains credentials, so it has no `Debug` and cannot end up in a log.
pub enum PassUpdate {
    /// The device is notified, and then fetches the pass.
    Apple(apple::ApplePush),
    /// The pass is uploaded to Google.
    Google(google::GooglePass),
}

/// Why a pass cannot be updated. The message is stored with the wallet and shown to its owner.
#[derive(Debug, thiserror::Error)]
pub enum PassUpdateError {
    #[error("the pass no longer exists")]
    Gone,
    #[error("the credentials cannot be decrypted: save them again")]
    Credentials(#[from] CredentialsError),
}

/// Decrypts the wallet's credentials and collects what the leader must send to Apple or Google to update a pass.
pub fn prepare_pass_update(state: &State, tokens: &Tokens, id: PassId) -> Result<PassUpdate, PassUpdateError> {
    let pass = state.pass(id).ok_or(PassUpdateError::Gone)?;
    let wallet = WalletId { organization: pass.organization, platform: id.platform };
    match id.platform {
        Platform::Apple => {
            let signer: apple::Signer = credentials::decrypt(state, tokens, wallet)?;
            Ok(PassUpdate::Apple(signer.into_push(&pass.push_token).map_err(CredentialsError::Key)?))
        }
        Platform::Google => {
            let account = credentials::decrypt(state, tokens, wallet)?;
            let content = pass_content(state, tokens, id.serial).ok_or(PassUpdateError::Gone)?;
            Ok(PassUpdate::Google(google::GooglePass::new(account, &content)))
        }
    }
}
