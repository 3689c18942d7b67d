//! `/q/{showtime}/plain`: the queue page for browsers without JavaScript. The ticket is kept in the page's URL and in a
//! cookie, and the page refreshes itself. Such a browser cannot do a proof of work, so it is offered a link by e-mail.

use std::fmt::Write as _;

use axum::extract::{FromRequest, Request};
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, header};
use axum::response::{IntoResponse, Response};
use booking::catalogue::Showtime;
use booking::ids::ShowtimeId;
use booking::messages::contacts::Channel;
use booking::selling::queues::{Proof, Queue};
use documents::escape::markup;
use documents::format::Formatter;
use serde::Deserialize;
use translations::Queue as QueueTexts;

use super::joining::{self, JoinBody};
use super::links::{self, LinkBody};
use super::{QueueJson, StateJson, TicketJson, TicketStateJson, close_if_busy, public_queue, queue_status};
use crate::app::{App, random_u128};
use crate::http::cookies::{cookie, is_secure};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::languages;
use crate::http::response::ApiResponse;
use crate::http::write_request::{WriteRequest, is_same_origin};

const CSP: &str = "default-src 'none'; style-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";
const COOKIE: &str = "usher_queue";
const COOKIE_MAX_AGE_S: u32 = 8 * 86_400;

/// The showtime id in a path, if the path is that of a plain queue page.
pub(crate) fn showtime_in_path(path: &str) -> Option<ShowtimeId> {
    path.strip_prefix("/q/")?.strip_suffix("/plain")?.parse().ok()
}

/// The parameters of the query string or of a submitted form.
#[derive(Default, Deserialize)]
struct FormFields {
    ticket: Option<String>,
    pass: Option<String>,
    code: Option<String>,
    email: Option<String>,
}

/// The outcome of a form submission, shown as a message on the page.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FormFeedback {
    Nothing,
    LinkSent,
    /// The per-IP limit has been reached. The person can still join by e-mail.
    AddressLimit,
    Failed(&'static str),
}

/// The texts for the first language in `Accept-Language` that the page is translated into, or else English.
fn texts_for_request(headers: &HeaderMap) -> &'static QueueTexts {
    let translated =
        |code: String| translations::find(&code).map(|found| found.queue).filter(|texts| texts.language == code);
    languages(headers).find_map(translated).unwrap_or(translations::ENGLISH.queue)
}

pub(crate) async fn respond(app: &App, id: ShowtimeId, request: Request) -> Result<Response, Problem> {
    let texts = texts_for_request(request.headers());
    let query: FormFields = serde_urlencoded::from_str(request.uri().query().unwrap_or_default()).unwrap_or_default();
    let (mut ticket, mut pass) =
        (query.ticket.or_else(|| cookie(request.headers(), COOKIE).map(str::to_owned)), query.pass);
    let (showtime, queue) = app.must_find(|state| public_queue(state, id)).await?;
    let (mut feedback, mut has_joined) = (FormFeedback::Nothing, false);
    if request.method() == Method::POST {
        // A cross-site form would arrive without the cookie, and the response would then overwrite the cookie.
        if !is_same_origin(request.headers()) {
            return Err(Kind::CrossOrigin.problem());
        }
        let write_request = WriteRequest::from_request(request, app).await?;
        let form: FormFields = serde_urlencoded::from_bytes(&write_request.body).unwrap_or_default();
        pass.clone_from(&form.pass);
        match submit(app, &write_request, &showtime, &queue, form, ticket.as_deref(), texts).await {
            Ok(new) => (ticket, has_joined) = (Some(new), true),
            Err(other) => feedback = other,
        }
    }
    let status = queue_status(app, id, ticket.as_deref()).await?;
    let needs_link = pass.is_none() && (queue.settings.proof != Proof::Off || feedback == FormFeedback::AddressLimit);
    let page = Page { texts, showtime: &showtime, queue: &status, pass: pass.as_deref(), needs_link, feedback };
    let title = app.cluster.state().event(showtime.event).map_or_default(|event| event.details.title.clone());
    let mut response = ApiResponse::bytes("text/html; charset=utf-8", page.render(&title).into()).into_response();
    let mut set = |name: HeaderName, value: String| {
        response.headers_mut().extend(HeaderValue::try_from(value).ok().map(|value| (name, value)));
    };
    set(header::CONTENT_SECURITY_POLICY, CSP.to_owned());
    if let Some(TicketJson { token, state, .. }) = &status.ticket {
        if matches!(state, TicketStateJson::Gathering | TicketStateJson::Waiting) {
            set(header::REFRESH, format!("{}; url=/q/{id}/plain?ticket={token}", status.refresh_seconds.max(5)));
        }
        if has_joined {
            let secure = if is_secure(app) { "; Secure" } else { "" };
            set(
                header::SET_COOKIE,
                format!("{COOKIE}={token}; Path=/q/{id}; HttpOnly; SameSite=Lax; Max-Age={COOKIE_MAX_AGE_S}{secure}"),
            );
        }
    } else if status.state == StateJson::Early {
        set(header::REFRESH, "60".to_owned());
    }
    Ok(close_if_busy(app, response))
}

/// Handles a submitted form. Returns a ticket, or else the message to show.
async fn submit(
    app: &App,
    write_request: &WriteRequest,
    showtime: &Showtime,
    queue: &Queue,
    form: FormFields,
    ticket_token: Option<&str>,
    texts: &'static QueueTexts,
) -> Result<String, FormFeedback> {
    if let Some(email) = form.email {
        let sent =
            links::send(app, write_request, showtime.id, LinkBody { email, language: Some(texts.language.to_owned()) });
        return Err(match sent.await {
            Ok(_) if app.config.sends(&app.cluster.state(), Channel::Email) => FormFeedback::LinkSent,
            Ok(_) => FormFeedback::Failed(texts.link_not_sent),
            Err(problem) if matches!(problem.status().as_u16(), 400 | 422) => FormFeedback::Failed(texts.invalid_email),
            Err(_) => FormFeedback::Failed(texts.failed),
        });
    }
    let body = JoinBody { visitor: Some(format!("{:032x}", random_u128())), pass: form.pass, code: form.code };
    joining::enter(app, write_request, showtime, queue, &body, ticket_token).await.map_err(|problem| {
        if problem.kind() == Kind::AddressLimit {
            FormFeedback::AddressLimit
        } else {
            FormFeedback::Failed(if problem.kind() == Kind::RuleViolated { texts.wrong_code } else { texts.failed })
        }
    })
}

struct Page<'a> {
    texts: &'static QueueTexts,
    showtime: &'a Showtime,
    queue: &'a QueueJson,
    pass: Option<&'a str>,
    needs_link: bool,
    feedback: FormFeedback,
}

fn paragraph(text: &str) -> String {
    format!("<p>{}</p>", markup(text))
}

impl Page<'_> {
    fn render(&self, title: &str) -> String {
        let Self { texts, showtime, feedback, .. } = *self;
        let feedback = match feedback {
            FormFeedback::Nothing => String::new(),
            FormFeedback::LinkSent => paragraph(texts.link_sent),
            FormFeedback::AddressLimit => paragraph(texts.too_many_from_network),
            FormFeedback::Failed(why) => paragraph(why),
        };
        // The referrer policy is `same-origin` because, with `no-referrer`, a browser would not send the form's origin.
        format!(
            "<!doctype html><html lang=\"{}\"><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">\
             <meta name=\"robots\" content=\"noindex\"><meta name=\"referrer\" content=\"same-origin\">\
             <title>{title}</title><link rel=\"stylesheet\" href=\"/style.css\">\
             <main><h1>{title}</h1>{}<div role=\"status\">{feedback}</div>{}</main></html>",
            texts.language,
            paragraph(&self.with_date("{when}", Some(showtime.details.starts_at_ms))),
            self.body(),
            title = markup(title),
        )
    }

    fn with_date(&self, text: &str, at_ms: Option<u64>) -> String {
        let formatter = Formatter::for_language(Some(self.texts.language));
        text.replace("{when}", &formatter.format_time_in_zone(at_ms.unwrap_or_default(), &self.showtime.details.zone))
    }

    fn body(&self) -> String {
        let Self { texts, queue, .. } = *self;
        let id = self.showtime.id;
        let link = |path: String, label: &str| format!("<p><a href=\"{path}\">{label}</a></p>");
        let ticket = queue.ticket.as_ref();
        match (queue.state, ticket.map(|ticket| (ticket.state, ticket))) {
            (StateJson::Off, _) => link(format!("/s/{id}"), texts.choose_seats_link),
            (StateJson::Closed, _) => paragraph(texts.not_on_sale),
            (StateJson::Early, _) => paragraph(&self.with_date(texts.not_open_yet, queue.gathers_at.map(|at| at.0))),
            (StateJson::SoldOut, _) => paragraph(texts.sold_out) + &link(format!("/w/{id}"), texts.waitlist_link),
            (_, None) => paragraph(texts.introduction) + &self.form(),
            (_, Some((TicketStateJson::Lapsed, _))) => paragraph(texts.turn_expired) + &self.form(),
            (_, Some((TicketStateJson::Admitted, ticket))) => {
                let text = self.with_date(texts.admitted, ticket.until.map(|until| until.0));
                paragraph(&text) + &link(format!("/q/{id}#{}", ticket.token), texts.choose_seats_link)
            }
            (_, Some((TicketStateJson::Gathering, _))) => {
                paragraph(&self.with_date(texts.before_lottery, queue.opens_at.map(|at| at.0)))
                    + &paragraph(texts.refresh_note)
            }
            (_, Some((TicketStateJson::Waiting, ticket))) => self.waiting(ticket),
        }
    }

    fn waiting(&self, ticket: &TicketJson) -> String {
        let Self { texts, queue, .. } = *self;
        let with_count = |text: &str, count: Option<u32>| text.replace("{count}", &count.unwrap_or(0).to_string());
        let ahead = with_count(texts.position, ticket.ahead).replace("{place}", &ticket.place.unwrap_or(0).to_string());
        let lines = [
            Some(ahead),
            ticket.minutes.map(|minutes| with_count(texts.estimated_wait, Some(minutes))),
            (queue.state == StateJson::Paused).then(|| texts.paused.to_owned()),
            (queue.state == StateJson::AllHeld).then(|| texts.all_held.to_owned()),
            ticket.unlikely.then(|| texts.seats_unlikely.to_owned()),
            Some(texts.refresh_note.to_owned()),
        ];
        let mut out: String = lines.into_iter().flatten().map(|line| paragraph(&line)).collect();
        // Writing to a `String` cannot fail.
        let _ = write!(out, "<h2>{}</h2><table>", texts.seats_left);
        for tier in &queue.tiers {
            let _ = write!(out, "<tr><th scope=\"row\">{}</th><td>{}</td></tr>", markup(&tier.name), tier.free);
        }
        out + "</table>"
    }

    fn form(&self) -> String {
        let texts = self.texts;
        let field = |label: &str, input: &str| format!("<p><label>{label}<br><input {input}></label></p>");
        let (fields, button) = if self.feedback == FormFeedback::LinkSent {
            return String::new();
        } else if self.needs_link {
            let email = field(texts.email_label, "name=\"email\" type=\"email\" autocomplete=\"email\" required");
            (paragraph(texts.join_by_email) + &email, texts.send_link_button)
        } else {
            let pass =
                self.pass.map(|pass| format!("<input type=\"hidden\" name=\"pass\" value=\"{}\">", markup(pass)));
            let code = self.queue.takes_code.then(|| field(texts.code_label, "name=\"code\" autocomplete=\"off\""));
            (pass.into_iter().chain(code).collect(), texts.join_button)
        };
        format!(
            "<form method=\"post\" action=\"/q/{}/plain\">{fields}<button>{button}</button></form>",
            self.showtime.id
        )
    }
}
