//! `/api/v1/wallets`: lets an owner set up Apple Wallet and Google Wallet. Keys are write-only and are never returned.

use axum::extract::State as AxumState;
use booking::command::{ChangeWallet, WalletChange};
use booking::ids::OrganizationId;
use booking::selling::wallets::{Platform, WalletId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::apple::Signer;
use super::credentials;
use super::google::GoogleAccount;
use crate::app::App;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Wallet)]
struct WalletJson {
    /// Apple's pass type identifier, or Google's issuer ID. Absent if the cluster's secret has changed and the
    /// credentials must be saved again.
    #[serde(skip_serializing_if = "Option::is_none")]
    issuer: Option<String>,
    /// Apple's team identifier, or the e-mail address of Google's service account.
    #[serde(skip_serializing_if = "Option::is_none")]
    account: Option<String>,
    /// When Apple's certificate expires. After that, no pass is created or updated.
    #[serde(skip_serializing_if = "Option::is_none")]
    expires_at: Option<Time>,
    saved_at: Time,
    /// Why the last update of a pass failed. The update is retried.
    #[serde(skip_serializing_if = "Option::is_none")]
    trouble: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Wallets)]
pub(crate) struct WalletsJson {
    #[serde(skip_serializing_if = "Option::is_none")]
    apple: Option<WalletJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    google: Option<WalletJson>,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = AppleWalletCredentials)]
pub(crate) struct AppleBody {
    /// The Pass Type ID certificate, in PEM.
    certificate: String,
    /// Apple's WWDR certificate that issued the Pass Type ID certificate, in PEM.
    intermediate: String,
    /// The private key of the Pass Type ID certificate, in PEM and without a password.
    private_key: String,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = GoogleWalletCredentials)]
pub(crate) struct GoogleBody {
    /// From the Google Pay & Wallet Console.
    issuer_id: String,
    /// The text of the service account's JSON key file.
    service_account_key: String,
}

fn view(app: &App, organization: OrganizationId) -> Result<ApiResponse, Problem> {
    let wallet_json = |platform| {
        let id = WalletId { organization, platform };
        let wallet = app.cluster.state().wallet(id).cloned()?;
        let names = match platform {
            Platform::Apple => credentials::open(app, id).map(|signer: Signer| (signer.pass_type, signer.team)),
            Platform::Google => {
                credentials::open(app, id).map(|account: GoogleAccount| (account.issuer, account.email))
            }
        };
        let (issuer, account) = names.unzip();
        Some(WalletJson {
            issuer,
            account,
            expires_at: wallet.expires_at_ms.map(Time),
            saved_at: Time(wallet.saved_at_ms),
            trouble: wallet.last_error.as_deref().map(str::to_owned),
        })
    };
    let index = app.cluster.state().index();
    Ok(ApiResponse::ok(&WalletsJson { apple: wallet_json(Platform::Apple), google: wallet_json(Platform::Google) })?
        .at_index(index))
}

fn wallet_of(request: &WriteRequest, platform: Platform) -> Result<WalletId, Problem> {
    Ok(WalletId { organization: request.caller.authorized()?.organization, platform })
}

async fn change(app: &App, request: &WriteRequest, id: WalletId, change: WalletChange) -> Result<ApiResponse, Problem> {
    let command = ChangeWallet { id, change };
    let result = app.propose_secret(request, id.organization, command).await?;
    result.accepted()?;
    app.catch_up(result.index).await?;
    Ok(view(app, id.organization)?.with_result(&result))
}

#[utoipa::path(get, path = "/api/v1/wallets", tag = "Organization", summary = "Get your wallet settings",
    responses((status = 200, description = "The settings, without any key", body = WalletsJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    view(&app, organization)
}

#[utoipa::path(put, path = "/api/v1/wallets/apple", tag = "Organization", summary = "Set up Apple Wallet",
    description = "Also renews the certificate. Existing passes keep updating if its pass type identifier is the same.",
    request_body = AppleBody, responses((status = 200, description = "The settings", body = WalletsJson)))]
pub(crate) async fn save_apple(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let id = wallet_of(&request, Platform::Apple)?;
    let body: AppleBody = request.json()?;
    let mut signer = Signer::validate(&body.certificate, &body.intermediate, body.private_key, app.wall_ms())?;
    app.cluster.linearizable().await?;
    if let Some(former) = credentials::open::<Signer>(&app, id) {
        signer.seed = former.seed;
    }
    let credentials = credentials::seal(&app, id, &signer)?;
    change(&app, &request, id, WalletChange::Save { credentials, expires_at_ms: Some(signer.expires_at_ms) }).await
}

#[utoipa::path(delete, path = "/api/v1/wallets/apple", tag = "Organization", summary = "Turn off Apple Wallet",
    description = "Existing passes keep their codes, but are never updated again.",
    responses((status = 200, description = "The settings", body = WalletsJson)))]
pub(crate) async fn remove_apple(
    AxumState(app): AxumState<App>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    change(&app, &request, wallet_of(&request, Platform::Apple)?, WalletChange::Remove).await
}

#[utoipa::path(put, path = "/api/v1/wallets/google", tag = "Organization", summary = "Set up Google Wallet",
    description = "Google is asked whether the service account may act for the issuer.",
    request_body = GoogleBody, responses((status = 200, description = "The settings", body = WalletsJson)))]
pub(crate) async fn save_google(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let id = wallet_of(&request, Platform::Google)?;
    let body: GoogleBody = request.json()?;
    let account = GoogleAccount::validate(&app, body.issuer_id.trim(), &body.service_account_key).await?;
    let credentials = credentials::seal(&app, id, &account)?;
    change(&app, &request, id, WalletChange::Save { credentials, expires_at_ms: None }).await
}

#[utoipa::path(delete, path = "/api/v1/wallets/google", tag = "Organization", summary = "Turn off Google Wallet",
    description = "Existing passes keep their codes, but are no longer updated.",
    responses((status = 200, description = "The settings", body = WalletsJson)))]
pub(crate) async fn remove_google(
    AxumState(app): AxumState<App>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    change(&app, &request, wallet_of(&request, Platform::Google)?, WalletChange::Remove).await
}
