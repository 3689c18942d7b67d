//! Google Wallet's REST API: access tokens for service accounts, and classes and objects stored whole, so that storing one
//! twice does no harm.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use api::payments::{KeyFault, Later};
use api::{GoogleAccount, GooglePass, GoogleWallet};
use client::{Address, Connection};
use effects::Failure;
use serde_json::Value;
use tokio::time::Instant;

use crate::config;

/// Time for a response.
const ANSWERED_WITHIN: Duration = Duration::from_secs(10);
/// Bytes of a response.
const ANSWER_BYTES_MAX: usize = 1 << 20;
/// Access tokens last an hour.
const TOKEN_KEPT: Duration = Duration::from_mins(30);
const GRANT_TYPE: &str = "urn%3Aietf%3Aparams%3Aoauth%3Agrant-type%3Ajwt-bearer";

type Tokens = BTreeMap<GoogleAccount, (Instant, String)>;

#[derive(Clone)]
pub(super) struct Google {
    api: Address,
    token_url: String,
    save_url: String,
    tokens: Arc<Mutex<Tokens>>,
}

impl fmt::Debug for Google {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Google").field("api", &self.api).finish_non_exhaustive()
    }
}

/// A request that did not succeed.
struct Fault {
    /// None if there was no response.
    status: Option<u16>,
    why: String,
}

/// Method, path, header lines and body.
type Call<'a> = (&'a str, &'a str, &'a str, &'a str);

async fn call(
    connection: &mut Connection,
    to: &Address,
    (method, path, headers, body): Call<'_>,
) -> Result<Value, Fault> {
    let response = connection.call(method, path, headers, body.as_bytes(), ANSWERED_WITHIN).await;
    let response = response.map_err(|error| Fault { status: None, why: error.plainly(to) })?;
    let (status, json) = (response.status, serde_json::from_slice::<Value>(response.body).unwrap_or_default());
    if status == 200 {
        return Ok(json);
    }
    let said = ["/error/message", "/error_description"].into_iter().find_map(|at| json.pointer(at)?.as_str());
    let said: String = said.unwrap_or("no reason given").chars().take(300).collect();
    Err(Fault { status: Some(status), why: format!("Google responded with {status}: {said}") })
}

impl Google {
    pub(super) fn of(config: &config::Wallets) -> Result<Self, String> {
        Ok(Self {
            api: config.google_api_url.parse()?,
            token_url: config.google_token_url.clone(),
            save_url: config.google_save_url.trim_end_matches('/').to_owned(),
            tokens: Arc::default(),
        })
    }

    fn tokens(&self) -> MutexGuard<'_, Tokens> {
        let mut tokens = self.tokens.lock().unwrap_or_else(PoisonError::into_inner);
        tokens.retain(|_, (since, _)| since.elapsed() < TOKEN_KEPT);
        tokens
    }

    /// The header line with a new access token.
    async fn sign_in(&self, account: &GoogleAccount) -> Result<String, Fault> {
        let fault = |why: String| Fault { status: None, why };
        let (to, path) = Address::with_path(&self.token_url).map_err(fault)?;
        let assertion = account.assertion(&self.token_url, client::now_ms());
        let assertion = assertion.ok_or_else(|| fault("cannot sign with the key".to_owned()))?;
        let form = format!("grant_type={GRANT_TYPE}&assertion={assertion}");
        let request = ("POST", &*path, "content-type: application/x-www-form-urlencoded\r\n", &*form);
        let json = call(&mut Connection::bounded(to.clone(), ANSWER_BYTES_MAX), &to, request).await?;
        let token = json.get("access_token").and_then(Value::as_str);
        let token = token.filter(|token| token.bytes().all(|byte| byte.is_ascii_graphic()));
        let token = token.ok_or_else(|| fault("Google sent no access token".to_owned()))?;
        Ok(format!("authorization: Bearer {token}\r\n"))
    }

    async fn put_both(&self, pass: &GooglePass) -> Result<(), Fault> {
        let kept = self.tokens().get(&pass.account).map(|(_, line)| line.clone());
        let authorization = if let Some(line) = kept {
            line
        } else {
            let line = self.sign_in(&pass.account).await?;
            self.tokens().insert(pass.account.clone(), (Instant::now(), line.clone()));
            line
        };
        let mut connection = Connection::bounded(self.api.clone(), ANSWER_BYTES_MAX);
        for (kind, resource) in [("eventTicketClass", &pass.class), ("eventTicketObject", &pass.object)] {
            let (all, body) = (format!("/walletobjects/v1/{kind}"), resource.to_string());
            let one = format!("{all}/{}", resource.get("id").and_then(Value::as_str).unwrap_or_default());
            match call(&mut connection, &self.api, ("PUT", &one, &authorization, &body)).await {
                Err(Fault { status: Some(404), .. }) => {
                    call(&mut connection, &self.api, ("POST", &all, &authorization, &body)).await?
                }
                stored => stored?,
            };
        }
        Ok(())
    }

    /// Creates or replaces a pass's class, and then its object.
    pub(super) async fn store(&self, pass: &GooglePass) -> Result<(), Failure> {
        let Err(Fault { status, why }) = self.put_both(pass).await else { return Ok(()) };
        if status == Some(401) {
            self.tokens().remove(&pass.account);
        }
        // Another pass may have created the class at the same moment.
        Err(if status == Some(409) { Failure::Passing(why) } else { Failure::Busy(why) })
    }
}

impl GoogleWallet for Google {
    fn check(&self, account: &GoogleAccount) -> Later<Result<(), KeyFault>> {
        let (google, account) = (self.clone(), account.clone());
        let judged = |advice: &'static str| {
            move |Fault { status, why }| match status {
                Some(400..=404) => KeyFault::Refused(format!("{advice} ({why})")),
                _ => KeyFault::Unreachable(why),
            }
        };
        Box::pin(async move {
            let authorization = google.sign_in(&account).await;
            let authorization = authorization.map_err(judged("the key is not valid: it may have been deleted"))?;
            let path = format!("/walletobjects/v1/eventTicketClass?issuerId={}&maxResults=1", account.issuer);
            let mut connection = Connection::bounded(google.api.clone(), ANSWER_BYTES_MAX);
            let listed = call(&mut connection, &google.api, ("GET", &path, &authorization, "")).await;
            listed.map(drop).map_err(judged("check the issuer ID, and that the service account is one of its users"))
        })
    }

    fn save_url(&self) -> &str {
        &self.save_url
    }
}
