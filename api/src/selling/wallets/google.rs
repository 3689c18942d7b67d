//! Google Wallet: a pass is an *object* of a *class*, both stored at Google. The leader uploads them, and the holder
//! gets a signed link that only names the object. A link containing the whole pass would be too long for some browsers.

use std::fmt;
use std::time::Duration;

use booking::command::PassChange;
use booking::ids::OrganizationId;
use booking::selling::wallets::{PassId, Platform, Serial};
use documents::pass::{PassContent, serial_text, without_nulls};
use jsonwebtoken::{Algorithm, EncodingKey, Header};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::change_pass;
use super::credentials::{invalid_field, rsa_key};
use crate::app::App;
use crate::catalogue::programme::base_url;
use crate::finance::payments::{ProviderFuture, ServiceError};
use crate::http::problem::{Kind, Problem};

/// How long a request waits for the leader to upload a pass to Google.
const UPLOAD_TIMEOUT: Duration = Duration::from_secs(15);
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// The most digits in an issuer ID, which is a 64-bit number.
const ISSUER_DIGITS_MAX: usize = 19;
/// Has Google tell the holder when a field such as the date or the seat changes. It applies to one request only.
const NOTIFY: &str = "NOTIFY_ON_UPDATE";
const SCOPE: &str = "https://www.googleapis.com/auth/wallet_object.issuer";

/// A client for Google Wallet at the URLs that the operator has configured. The `node` crate implements it.
pub trait GoogleWallet: fmt::Debug + Send + Sync {
    /// Checks that the account may act for its issuer. The implementation applies its own timeout.
    fn check(&self, account: &GoogleAccount) -> ProviderFuture<Result<(), ServiceError>>;
    /// The URL of the page on which people save a pass.
    fn save_url(&self) -> &str;
}

/// A service account and the issuer that it acts for. It has no `Debug`, so that it cannot end up in a log.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct GoogleAccount {
    /// The issuer ID, which has only digits.
    pub issuer: String,
    pub(super) email: String,
    key: String,
}

/// The fields that are used from a service account's key file. Its URLs are ignored, because only the operator decides
/// where a node connects.
#[derive(Deserialize)]
struct KeyFile {
    client_email: String,
    private_key: String,
}

fn google(app: &App) -> Result<&dyn GoogleWallet, Problem> {
    app.config
        .google_wallet
        .as_deref()
        .ok_or_else(|| Kind::Conflict.detail("this node cannot reach Google Wallet").with_reason("wallet-unavailable"))
}

impl GoogleAccount {
    pub(super) async fn validate(app: &App, issuer: &str, key_file: &str) -> Result<Self, Problem> {
        const KEY: &str = "/service_account_key";
        if !(1..=ISSUER_DIGITS_MAX).contains(&issuer.len()) || !issuer.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(invalid_field(
                "/issuer_id",
                "the issuer ID is a number: copy it from the Google Pay & Wallet Console",
            ));
        }
        let file: KeyFile = serde_json::from_str(key_file)
            .map_err(|_| invalid_field(KEY, "expected the JSON key file of a service account"))?;
        rsa_key(&file.private_key).map_err(|error| invalid_field(KEY, error.to_string()))?;
        let account = Self { issuer: issuer.to_owned(), email: file.client_email, key: file.private_key };
        google(app)?.check(&account).await.map_err(|fault| match fault {
            ServiceError::Refused(detail) => invalid_field(KEY, detail),
            ServiceError::Unreachable(detail) => {
                Kind::WalletUnreachable.detail(format!("the key was not saved: {detail}"))
            }
        })?;
        Ok(account)
    }

    fn sign(&self, claims: &Value) -> Result<String, jsonwebtoken::errors::Error> {
        jsonwebtoken::encode(&Header::new(Algorithm::RS256), claims, &EncodingKey::from_rsa_pem(self.key.as_bytes())?)
    }

    /// The signed JWT that the token endpoint at `token_url` exchanges for an access token (RFC 7523). If signing
    /// fails, logs the cause and returns `None`.
    pub fn assertion(&self, token_url: &str, now_ms: u64) -> Option<String> {
        let now = now_ms / 1_000;
        let claims = json!({ "iss": self.email, "scope": SCOPE, "aud": token_url, "iat": now, "exp": now + 3_600 });
        self.sign(&claims).inspect_err(|error| tracing::error!(%error, "cannot sign a token request for Google")).ok()
    }

    fn object_id(&self, serial: Serial) -> String {
        format!("{}.{}", self.issuer, serial_text(serial))
    }
}

/// A pass in the format of Google's REST API.
pub struct GooglePass {
    pub account: GoogleAccount,
    /// An `EventTicketClass`: a showtime or a package, in one language.
    pub class: Value,
    /// An `EventTicketObject`.
    pub object: Value,
}

impl GooglePass {
    pub(super) fn new(account: GoogleAccount, content: &PassContent) -> Self {
        let (formatter, showtime_view, (red, green, blue)) = (content.formatter, &content.showtime_view, content.color);
        let text = |value: &str| json!({ "defaultValue": { "language": formatter.texts.language, "value": value } });
        let note = |body: &str| json!([{ "id": "notice", "header": formatter.texts.wallet.notice, "body": body }]);
        // Google hides a pass three days after the date of its class, so the class of a card has none.
        let season = content.package.as_ref();
        let (event_id, name) = season.map_or_else(
            || (showtime_view.showtime.id.to_string(), showtime_view.title()),
            |season| (season.id.to_string(), &*season.name),
        );
        let class_id = format!("{}.{event_id}-{}", account.issuer, formatter.texts.language);
        let address = if content.address.is_empty() { &content.venue } else { &content.address };
        let class = json!({
            "id": class_id,
            "eventId": event_id,
            "issuerName": content.organizer,
            // Google requires this status when a class is created and on every update, and approves the class
            // automatically.
            "reviewStatus": "UNDER_REVIEW",
            "eventName": text(name),
            "venue": season.is_none().then(|| json!({ "name": text(&content.venue), "address": text(address) })),
            "dateTime": content.starts_at().filter(|_| season.is_none()).map(|start| json!({ "start": start })),
            "textModulesData": content.notice.filter(|_| season.is_none()).map(note),
            "hexBackgroundColor": format!("#{red:02x}{green:02x}{blue:02x}"),
            "multipleDevicesAndHoldersAllowedStatus": "MULTIPLE_HOLDERS",
            "notifyPreference": NOTIFY,
        });
        let admission = content.admission.as_ref();
        let seat = admission.map(|admission| {
            let signs = showtime_view.seat_label_parts(admission.place);
            let label = showtime_view.label(admission.place);
            let [section, row, seat] = signs.unwrap_or([&label, "", ""]);
            let gate = showtime_view.entrance(admission.place).unwrap_or_default();
            let parts = [("section", section), ("row", row), ("seat", seat), ("gate", &gate)];
            let non_empty = parts.into_iter().filter(|(_, value)| !value.is_empty());
            non_empty.map(|(name, value)| (name, text(value))).collect::<Value>()
        });
        let next_evening = season.map(|_| {
            let details = &showtime_view.showtime.details;
            let date = formatter.format_showtime(details);
            let body = format!("{} · {}", content.notice.unwrap_or(&date), content.venue);
            json!([{ "id": "evening", "header": showtime_view.title(), "body": body }])
        });
        let object = json!({
            "id": account.object_id(content.serial),
            "classId": class_id,
            "state": if admission.is_some() { "ACTIVE" } else { "INACTIVE" },
            "ticketNumber": content.ticket_number.to_string(),
            "ticketHolderName": admission.and_then(|admission| admission.name.as_ref()),
            "reservationInfo": { "confirmationCode": content.booking_reference.to_string() },
            "ticketType": admission.filter(|admission| !admission.kind.is_empty()).map(|admission| text(&admission.kind)),
            "seatInfo": seat,
            "barcode": admission.map(|admission| json!({ "type": "QR_CODE", "value": admission.code })),
            "textModulesData": if admission.is_none() { Some(note(formatter.texts.wallet.void)) } else { next_evening },
            "validTimeInterval": season.and_then(|season| season.ends_at.as_ref()).map(|end| json!({ "end": { "date": end } })),
            "notifyPreference": NOTIFY,
        });
        Self { account, class: without_nulls(class), object: without_nulls(object) }
    }
}

/// The link that saves a pass to a wallet. Waits until the pass has been uploaded to Google.
pub(super) async fn link(
    app: &App,
    organization: OrganizationId,
    account: &GoogleAccount,
    serial: Serial,
) -> Result<String, Problem> {
    let save_url = google(app)?.save_url();
    let id = PassId { serial, platform: Platform::Google, device: 0 };
    if app.cluster.state().pass(id).is_none() {
        change_pass(app, organization, id, PassChange::Add { push_token: Box::default() }).await?;
    }
    let stored = async {
        while app.cluster.state().pass(id).is_none_or(|pass| pass.pushed_hash.is_none()) {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    };
    let timed_out = |_| Kind::WalletUnreachable.detail("Google Wallet has not accepted the pass yet: try again later");
    tokio::time::timeout(UPLOAD_TIMEOUT, stored).await.map_err(timed_out)?;
    let claims = json!({
        "iss": account.email,
        "aud": "google",
        "typ": "savetowallet",
        "iat": app.wall_ms() / 1_000,
        "origins": [base_url(app)],
        "payload": { "eventTicketObjects": [{ "id": account.object_id(serial) }] },
    });
    let jwt = account.sign(&claims).map_err(|error| {
        tracing::error!(%error, "cannot sign a link for Google Wallet");
        Kind::Internal.problem()
    })?;
    Ok(format!("{save_url}/{jwt}"))
}
