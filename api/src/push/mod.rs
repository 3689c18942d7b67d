//! Notifications for browsers (Web Push, RFC 8030): which push services they may go to, and what is sent there.
//!
//! An endpoint comes from a browser, so it could be any address. Only hosts that the configuration names are ever asked, by
//! https, both when a browser subscribes and each time before something is sent. `encrypt`: for the browser alone; `signer`: by
//! whom. Deliberately not here: what a notification says (`letters::short`), and sending it (`node`).

pub(crate) mod encrypt;
pub(crate) mod signer;

use axum::http::Uri;
use booking::command::{ChangeContact, ContactChange};
use booking::contacts::browser;
use booking::letters::Mail;
use serde_json::json;

use crate::app::{App, own_request};
use crate::letters::short;
use crate::programme::base;
pub(crate) use signer::Signer;

/// Seconds for which a push service keeps a notification for a browser that is not there. Offers last some hours at most.
const KEPT_FOR_S: u32 = 6 * 3_600;

/// How notifications are sent.
#[derive(Debug, Clone, Default)]
pub struct Push {
    /// Hosts of push services, such as `fcm.googleapis.com`; `*.` stands for any name before the rest. With a port if it is not 443.
    pub services: Vec<String>,
    /// Whom a push service writes to if something is wrong: `mailto:` or `https:`. Empty: nothing is sent.
    pub contact: String,
}

/// Where a push service takes notifications for a browser.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Endpoint {
    /// Host name.
    pub host: String,
    /// Port.
    pub port: u16,
    /// Path and query.
    pub path: String,
}

impl Push {
    /// An endpoint in parts; none if it is not one of a push service that we know.
    #[doc(hidden)]
    pub fn endpoint(&self, url: &str) -> Option<Endpoint> {
        let uri: Uri = url.parse().ok()?;
        let authority = uri.authority().filter(|authority| !authority.as_str().contains('@'))?;
        let (host, port) = (authority.host().to_ascii_lowercase(), authority.port_u16().unwrap_or(443));
        let is_known = |service: &String| {
            let (name, its_port) = service.split_once(':').unwrap_or((service.as_str(), "443"));
            let is_host = match name.strip_prefix('*') {
                Some(rest) => host.len() > rest.len() && host.ends_with(rest) && rest.starts_with('.'),
                None => host == name,
            };
            is_host && its_port.parse() == Ok(port)
        };
        let is_ours = uri.scheme_str() == Some("https") && self.services.iter().any(is_known);
        let path = uri.path_and_query().map_or("/", |path| path.as_str()).to_owned();
        is_ours.then_some(Endpoint { host, port, path })
    }
}

/// A notification on its way.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Notification {
    /// To where.
    pub endpoint: Endpoint,
    /// Whole lines of the request's head.
    pub headers: String,
    /// What only the browser can read.
    pub body: Vec<u8>,
}

/// A message as a notification to be sent now; none if what it is about is over, or the browser takes none any more.
pub(crate) fn write(app: &App, mail: &Mail) -> Option<Notification> {
    let (browser, said) = {
        let state = app.cluster.state();
        (state.subscription(mail.id)?.1.clone(), short::to_send(app, &state, mail)?)
    };
    let push = &app.config.push;
    let endpoint = push.endpoint(&browser.endpoint)?;
    let signer = app.tokens.good().find(|derived| derived.key_id() == &*browser.signer)?.push()?;
    let Endpoint { host, port, .. } = &endpoint;
    let service = if *port == 443 { format!("https://{host}") } else { format!("https://{host}:{port}") };
    let authorization = signer.authorization(&service, &push.contact, app.wall_ms())?;
    // The page is opened at the node that the browser knows already.
    let page = said.link.strip_prefix(base(app)).unwrap_or(&said.link);
    let text = json!({ "title": said.title, "body": said.text, "page": page, "tag": mail.id, "lang": said.language });
    let body = encrypt::encrypt(text.to_string().as_bytes(), (&browser.key, &browser.auth))?;
    // A push service that still has one under the same topic keeps the later one only: a repeat is no second one.
    let headers = format!(
        "authorization: {authorization}\r\ncontent-encoding: aes128gcm\r\ncontent-type: application/octet-stream\r\n\
         ttl: {KEPT_FOR_S}\r\nurgency: high\r\ntopic: {}\r\n",
        mail.id
    );
    Some(Notification { endpoint, headers, body })
}

/// The push service says that the browser takes no notifications any more: it is forgotten.
pub(crate) async fn gone(app: &App, mail: &Mail) {
    let Some(browser) = browser(&mail.to) else { return };
    let Some(id) = app.cluster.state().subscription(mail.id).map(|(id, _)| id) else { return };
    let change = ChangeContact { id, organization: None, change: ContactChange::WithoutBrowser(browser) };
    let request = own_request(change);
    if let Err(error) = app.cluster.propose(None, request).await {
        // The next notification to it tells the same.
        tracing::debug!(%error, "cannot remove an expired notification subscription yet");
    }
}
