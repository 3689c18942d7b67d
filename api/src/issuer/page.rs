//! The page that asks a user for consent. It works without scripts and cannot be put into a frame.

use std::fmt::Write as _;

use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{Html, IntoResponse, Response};
use booking::issuer::Granted;
use booking::keys::Scope;

use super::form::{Parameters, unkept};
use crate::programme::escape::markup;

/// Who asks for what.
pub(super) struct Asking<'a> {
    pub(super) client: &'a str,
    pub(super) organization: &'a str,
    pub(super) user: &'a str,
    pub(super) granted: &'a [Granted],
    pub(super) parameters: &'a Parameters,
    pub(super) redirect: &'a str,
}

fn means(granted: Granted) -> &'static str {
    match granted {
        Granted::Identity => "confirm who you are",
        Granted::Profile => "see your name",
        Granted::Email => "see your e-mail address",
        Granted::Scope(Scope::Read) => "see what staff can see",
        Granted::Scope(Scope::Catalogue) => "change venues, plans, events and showtimes",
        Granted::Scope(Scope::Sell) => "sell tickets and manage orders",
        Granted::Scope(Scope::Keys) => "create and revoke API keys and clients",
        Granted::Scope(Scope::Cluster) => "manage the cluster",
        Granted::Scope(Scope::Scan) => "scan tickets",
        Granted::Scope(Scope::Members) => "invite, change and remove members",
        Granted::Scope(Scope::Audit) => "read the audit log",
    }
}

fn whole(title: &str, body: &str) -> String {
    format!(
        "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">\
         <title>{title}</title><link rel=\"stylesheet\" href=\"/style.css\"><main>{body}</main></html>\n"
    )
}

/// A page under a policy that says where its forms lead.
fn respond(status: StatusCode, html: String, forms: &str) -> Response {
    let policy = format!("default-src 'none'; style-src 'self'; base-uri 'none'; {forms}frame-ancestors 'none'");
    let mut response = (status, Html(html)).into_response();
    unkept(response.headers_mut());
    if let Ok(policy) = HeaderValue::try_from(policy) {
        response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, policy);
    }
    response.headers_mut().insert(header::REFERRER_POLICY, HeaderValue::from_static("no-referrer"));
    response
}

/// What the pages say that have no form.
const NO_FORMS: &str = "form-action 'none'; ";

/// Where the browser goes when the form is answered, for the user to read.
pub fn place(redirect: &str) -> String {
    match redirect.split_once("://") {
        Some((scheme @ ("https" | "http"), rest)) => {
            let host = rest.split(['/', '?']).next().unwrap_or_default();
            format!("{scheme}://{host}")
        }
        Some(_) | None => redirect.split_once(':').map_or_else(String::new, |(scheme, _)| format!("{scheme}:")),
    }
}

/// Asks whether the program may.
pub(super) fn ask(asking: &Asking<'_>) -> Response {
    let mut body = format!(
        "<h1>{client}</h1><p>{client}, an app from {organization}, would like access to your account, {user}. It will \
            be able to:</p><ul>",
        client = markup(asking.client),
        organization = markup(asking.organization),
        user = markup(asking.user),
    );
    for granted in asking.granted {
        let _ = write!(body, "<li>{}</li>", means(*granted));
    }
    body.push_str(
        "</ul><p>It can never do more than you can, and its access ends when you sign out. You can also \
        revoke it on your account page.</p><form method=\"post\" action=\"/oauth/authorize\">",
    );
    for (name, value) in asking.parameters.iter() {
        let _ = write!(body, "<input type=\"hidden\" name=\"{}\" value=\"{}\">", markup(name), markup(value));
    }
    body.push_str(
        "<p><button name=\"decision\" value=\"allow\">Allow</button> <button name=\"decision\" \
            value=\"deny\">Deny</button></p></form>",
    );
    let _ = write!(body, "<p>You will be returned to {}</p>", markup(&place(asking.redirect)));
    // No `form-action`: browsers hold it against each redirect that follows the answer, and where the program sends its users on
    // to is its own business.
    respond(StatusCode::OK, whole(&format!("Allow {}?", markup(asking.client)), &body), "")
}

/// Says to the user what is wrong where nobody can be sent back.
pub(super) fn wrong(why: &str) -> Response {
    let body = format!(
        "<h1>This link does not work</h1><p>{}.</p><p>Please tell the people who run the app that sent you here.</p>",
        markup(why)
    );
    respond(StatusCode::BAD_REQUEST, whole("This link does not work", &body), NO_FORMS)
}

/// Says that nobody is signed in any more.
pub(super) fn signed_out() -> Response {
    let body = "<h1>You are signed out</h1><p><a href=\"/\">See what’s on</a></p>";
    respond(StatusCode::OK, whole("You are signed out", body), NO_FORMS)
}
