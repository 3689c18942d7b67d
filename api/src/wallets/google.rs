//! Google Wallet: a pass is an *object* of a *class*, both kept by Google. The leader stores them there, and the holder gets
//! a signed link that only names the object: a link with the whole pass in it would be too long for some browsers.

use std::fmt;
use std::time::Duration;

use booking::command::PassChange;
use booking::ids::OrganizationId;
use booking::wallets::{PassId, Platform, Serial};
use jsonwebtoken::{Algorithm, EncodingKey, Header};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::credentials::{rsa_key, wrong};
use super::face::Face;
use super::{change_pass, serial_text};
use crate::app::App;
use crate::payments::{KeyFault, Later};
use crate::problem::{Kind, Problem};
use crate::programme::base;

/// How long a holder waits for the leader to store a pass at Google.
const STORED_WITHIN: Duration = Duration::from_secs(15);
/// How often that is checked.
const LOOK_EVERY: Duration = Duration::from_millis(100);
/// Digits of an issuer ID, which is a 64-bit number.
const ISSUER_DIGITS_MAX: usize = 19;
const SCOPE: &str = "https://www.googleapis.com/auth/wallet_object.issuer";

/// Google, at the addresses that the operator has configured. The node provides it.
pub trait GoogleWallet: fmt::Debug + Send + Sync {
    /// Whether the account may act for its issuer. Ends within a time of its own.
    fn check(&self, account: &GoogleAccount) -> Later<Result<(), KeyFault>>;
    /// The page on which people save a pass.
    fn save_url(&self) -> &str;
}

/// A service account and the issuer that it acts for. It has no `Debug`, so that it cannot end up in a log.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct GoogleAccount {
    /// Digits only.
    pub issuer: String,
    pub(super) email: String,
    key: String,
}

/// What is used of a key file. Its URLs are ignored: only the operator says where a node connects to.
#[derive(Deserialize)]
struct KeyFile {
    client_email: String,
    private_key: String,
}

fn google(app: &App) -> Result<&dyn GoogleWallet, Problem> {
    app.config.google_wallet.as_deref().ok_or_else(|| Kind::Conflict.detail("this node cannot reach Google Wallet"))
}

impl GoogleAccount {
    pub(super) async fn checked(app: &App, issuer: &str, key_file: &str) -> Result<Self, Problem> {
        const KEY: &str = "/service_account_key";
        if !(1..=ISSUER_DIGITS_MAX).contains(&issuer.len()) || !issuer.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(wrong("/issuer_id", "the issuer ID is a number: copy it from the Google Pay & Wallet Console"));
        }
        let file: KeyFile = serde_json::from_str(key_file)
            .map_err(|_| wrong(KEY, "expected the JSON key file of a service account"))?;
        rsa_key(&file.private_key).map_err(|why| wrong(KEY, why))?;
        let account = Self { issuer: issuer.to_owned(), email: file.client_email, key: file.private_key };
        google(app)?.check(&account).await.map_err(|fault| match fault {
            KeyFault::Refused(why) => wrong(KEY, why),
            KeyFault::Unreachable(why) => Kind::WalletUnreachable.detail(format!("the key was not saved: {why}")),
        })?;
        Ok(account)
    }

    fn sign(&self, claims: &Value) -> Option<String> {
        let key = EncodingKey::from_rsa_pem(self.key.as_bytes()).ok()?;
        jsonwebtoken::encode(&Header::new(Algorithm::RS256), claims, &key).ok()
    }

    /// What the token endpoint at this URL exchanges for an access token (RFC 7523).
    pub fn assertion(&self, token_url: &str, now_ms: u64) -> Option<String> {
        let now = now_ms / 1_000;
        self.sign(&json!({ "iss": self.email, "scope": SCOPE, "aud": token_url, "iat": now, "exp": now + 3_600 }))
    }

    fn object_id(&self, serial: Serial) -> String {
        format!("{}.{}", self.issuer, serial_text(serial))
    }
}

/// A pass as Google's REST API takes it.
pub struct GooglePass {
    pub account: GoogleAccount,
    /// An `EventTicketClass`: a showtime in one language.
    pub class: Value,
    /// An `EventTicketObject`.
    pub object: Value,
}

impl GooglePass {
    pub(super) fn of(account: GoogleAccount, face: &Face) -> Self {
        let (words, house, (red, green, blue)) = (face.words, &face.house, face.color);
        let text = |value: &str| json!({ "defaultValue": { "language": words.language, "value": value } });
        let note = |body: &str| json!([{ "id": "notice", "header": words.notice, "body": body }]);
        let class_id = format!("{}.{}-{}", account.issuer, house.showtime.id, words.language);
        let address = if face.address.is_empty() { &face.venue } else { &face.address };
        let class = json!({
            "id": class_id,
            "eventId": house.showtime.id.to_string(),
            "issuerName": face.organizer,
            // Google approves it at once, and wants this with every update too.
            "reviewStatus": "UNDER_REVIEW",
            "eventName": text(house.title()),
            "venue": { "name": text(&face.venue), "address": text(address) },
            "dateTime": face.starts_at().map(|start| json!({ "start": start })),
            "textModulesData": face.notice.map(note),
            "hexBackgroundColor": format!("#{red:02x}{green:02x}{blue:02x}"),
            "multipleDevicesAndHoldersAllowedStatus": "MULTIPLE_HOLDERS",
        });
        let admits = face.admits.as_ref();
        let seat = admits.map(|admits| {
            let signs = house.signs(admits.place);
            let label = house.label(admits.place);
            let [section, row, seat] = signs.unwrap_or([&label, "", ""]);
            let gate = house.entrance(admits.place).unwrap_or_default();
            let parts = [("section", section), ("row", row), ("seat", seat), ("gate", &gate)];
            let given = parts.into_iter().filter(|(_, value)| !value.is_empty());
            given.map(|(name, value)| (name, text(value))).collect::<Value>()
        });
        let object = json!({
            "id": account.object_id(face.serial),
            "classId": class_id,
            "state": if admits.is_some() { "ACTIVE" } else { "INACTIVE" },
            "ticketNumber": face.serial.ticket.to_string(),
            "ticketType": admits.filter(|admits| !admits.kind.is_empty()).map(|admits| text(&admits.kind)),
            "seatInfo": seat,
            "barcode": admits.map(|admits| json!({ "type": "QR_CODE", "value": admits.code })),
            "textModulesData": admits.is_none().then(|| note(words.void)),
        });
        Self { account, class: super::without_nulls(class), object: super::without_nulls(object) }
    }
}

/// The link that saves a pass, once Google has it.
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
        while app.cluster.state().pass(id).is_none_or(|pass| pass.told.is_none()) {
            tokio::time::sleep(LOOK_EVERY).await;
        }
    };
    let late = |_| Kind::WalletUnreachable.detail("Google Wallet has not accepted the pass yet: try again later");
    tokio::time::timeout(STORED_WITHIN, stored).await.map_err(late)?;
    let claims = json!({
        "iss": account.email,
        "aud": "google",
        "typ": "savetowallet",
        "iat": app.wall_ms() / 1_000,
        "origins": [base(app)],
        "payload": { "eventTicketObjects": [{ "id": account.object_id(serial) }] },
    });
    Ok(format!("{save_url}/{}", account.sign(&claims).ok_or_else(|| Kind::Internal.problem())?))
}
