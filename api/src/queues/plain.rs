//! `/q/{showtime}/plain`: the queue for browsers without JavaScript. The ticket is in the page's address and in a cookie,
//! and the page refreshes itself. Such a browser cannot do a proof of work, so it is offered a link by e-mail.

use std::fmt::Write as _;

use axum::extract::{FromRequest, Request};
use axum::http::{HeaderName, HeaderValue, Method, header};
use axum::response::{IntoResponse, Response};
use booking::catalogue::Showtime;
use booking::ids::ShowtimeId;
use booking::queues::{Proof, Queue};
use serde::Deserialize;

use super::joining::{self, JoinBody};
use super::links::{self, LinkBody};
use super::words::Words;
use super::{QueueJson, StateJson, TicketJson, TicketStateJson, look, public, spare_connections};
use crate::accounts::sessions::{cookie, is_secure};
use crate::action::{Action, is_same_origin};
use crate::app::{App, draw};
use crate::problem::{Kind, Problem};
use crate::programme::escape::markup;
use crate::reply::Reply;
use crate::tickets::words::Words as Dates;

const POLICY: &str =
    "default-src 'none'; style-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";
const COOKIE: &str = "usher_queue";
const COOKIE_S: u32 = 8 * 86_400;

/// The showtime whose plain page is at an address.
pub(crate) fn showtime_at(path: &str) -> Option<ShowtimeId> {
    path.strip_prefix("/q/")?.strip_suffix("/plain")?.parse().ok()
}

/// What the query or a form says.
#[derive(Default, Deserialize)]
struct Fields {
    ticket: Option<String>,
    pass: Option<String>,
    code: Option<String>,
    email: Option<String>,
}

/// What has come of a form.
#[derive(Clone, Copy, PartialEq, Eq)]
enum News {
    Nothing,
    Sent,
    /// They can still join by e-mail.
    Crowded,
    Wrong(&'static str),
}

pub(crate) async fn answer(app: &App, id: ShowtimeId, request: Request) -> Result<Response, Problem> {
    let words = Words::of(request.headers());
    let query: Fields = serde_urlencoded::from_str(request.uri().query().unwrap_or_default()).unwrap_or_default();
    let (mut ticket, mut pass) =
        (query.ticket.or_else(|| cookie(request.headers(), COOKIE).map(str::to_owned)), query.pass);
    let (showtime, queue) = app.must_find(|state| public(state, id)).await?;
    let (mut news, mut has_joined) = (News::Nothing, false);
    if request.method() == Method::POST {
        // Another site's form would come without the cookie, and replace it.
        if !is_same_origin(request.headers()) {
            return Err(Kind::CrossOrigin.problem());
        }
        let action = Action::from_request(request, app).await?;
        let form: Fields = serde_urlencoded::from_bytes(&action.body).unwrap_or_default();
        pass.clone_from(&form.pass);
        match submit(app, &action, (&showtime, &queue), (form, ticket.as_deref()), words).await {
            Ok(new) => (ticket, has_joined) = (Some(new), true),
            Err(other) => news = other,
        }
    }
    let now = look(app, id, ticket.as_deref()).await?;
    let needs_link = pass.is_none() && (queue.settings.proof != Proof::Off || news == News::Crowded);
    let page = Page { words, showtime: &showtime, queue: &now, pass: pass.as_deref(), needs_link, news };
    let title = app.cluster.state().event(showtime.event).map(|event| event.details.title.clone()).unwrap_or_default();
    let mut response = Reply::bytes("text/html; charset=utf-8", page.write(&title).into()).into_response();
    let mut set = |name: HeaderName, value: String| {
        response.headers_mut().extend(HeaderValue::try_from(value).ok().map(|value| (name, value)));
    };
    set(header::CONTENT_SECURITY_POLICY, POLICY.to_owned());
    if let Some(TicketJson { token, state, .. }) = &now.ticket {
        if matches!(state, TicketStateJson::Gathering | TicketStateJson::Waiting) {
            set(header::REFRESH, format!("{}; url=/q/{id}/plain?ticket={token}", now.refresh_seconds.max(5)));
        }
        if has_joined {
            let secure = if is_secure(app) { "; Secure" } else { "" };
            set(
                header::SET_COOKIE,
                format!("{COOKIE}={token}; Path=/q/{id}; HttpOnly; SameSite=Lax; Max-Age={COOKIE_S}{secure}"),
            );
        }
    } else if now.state == StateJson::Early {
        set(header::REFRESH, "60".to_owned());
    }
    Ok(spare_connections(app, response))
}

/// Carries out a form: returns a ticket, or what to say instead.
async fn submit(
    app: &App,
    action: &Action,
    (showtime, queue): (&Showtime, &Queue),
    (form, shown): (Fields, Option<&str>),
    words: &'static Words,
) -> Result<String, News> {
    if let Some(email) = form.email {
        let sent = links::send(app, action, showtime.id, LinkBody { email, language: Some(words.language.to_owned()) });
        return Err(match sent.await {
            Ok(_) => News::Sent,
            Err(problem) if matches!(problem.status().as_u16(), 400 | 422) => News::Wrong(words.wrong_email),
            Err(_) => News::Wrong(words.failed),
        });
    }
    let body = JoinBody { visitor: Some(format!("{:032x}", draw())), pass: form.pass, code: form.code };
    joining::enter(app, action, (showtime, queue), (&body, shown)).await.map_err(|problem| {
        if problem.kind() == Kind::AddressLimit {
            News::Crowded
        } else {
            News::Wrong(if problem.kind() == Kind::RuleViolated { words.wrong_code } else { words.failed })
        }
    })
}

struct Page<'a> {
    words: &'static Words,
    showtime: &'a Showtime,
    queue: &'a QueueJson,
    pass: Option<&'a str>,
    needs_link: bool,
    news: News,
}

fn paragraph(text: &str) -> String {
    format!("<p>{}</p>", markup(text))
}

impl Page<'_> {
    fn write(&self, title: &str) -> String {
        let Self { words, showtime, news, .. } = *self;
        let news = match news {
            News::Nothing => String::new(),
            News::Sent => paragraph(words.sent),
            News::Crowded => paragraph(words.crowded),
            News::Wrong(why) => paragraph(why),
        };
        // Without a referrer, a browser would not say which site a form comes from.
        format!(
            "<!doctype html><html lang=\"{}\"><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">\
             <meta name=\"robots\" content=\"noindex\"><meta name=\"referrer\" content=\"same-origin\">\
             <title>{title}</title><link rel=\"stylesheet\" href=\"/style.css\">\
             <main><h1>{title}</h1>{}<div role=\"status\">{news}</div>{}</main></html>",
            words.language,
            paragraph(&self.dated("{when}", Some(showtime.details.starts_at_ms))),
            self.body(),
            title = markup(title),
        )
    }

    fn dated(&self, text: &str, at_ms: Option<u64>) -> String {
        let dates = Dates::of(Some(self.words.language));
        text.replace("{when}", &dates.moment_of(at_ms.unwrap_or_default(), &self.showtime.details.zone))
    }

    fn body(&self) -> String {
        let Self { words, queue, .. } = *self;
        let id = self.showtime.id;
        let link = |path: String, label: &str| format!("<p><a href=\"{path}\">{label}</a></p>");
        let ticket = queue.ticket.as_ref();
        match (queue.state, ticket.map(|ticket| (ticket.state, ticket))) {
            (StateJson::Off, _) => link(format!("/s/{id}"), words.choose),
            (StateJson::Closed, _) => paragraph(words.closed),
            (StateJson::Early, _) => paragraph(&self.dated(words.early, queue.gathers_at.map(|at| at.0))),
            (StateJson::SoldOut, _) => paragraph(words.sold_out) + &link(format!("/w/{id}"), words.waitlist),
            (_, None) => paragraph(words.invite) + &self.form(),
            (_, Some((TicketStateJson::Lapsed, _))) => paragraph(words.lapsed) + &self.form(),
            (_, Some((TicketStateJson::Admitted, ticket))) => {
                let text = self.dated(words.admitted, ticket.until.map(|until| until.0));
                paragraph(&text) + &link(format!("/q/{id}#{}", ticket.token), words.choose)
            }
            (_, Some((TicketStateJson::Gathering, _))) => {
                paragraph(&self.dated(words.gathering, queue.opens_at.map(|at| at.0))) + &paragraph(words.keep)
            }
            (_, Some((TicketStateJson::Waiting, ticket))) => self.waiting(ticket),
        }
    }

    fn waiting(&self, ticket: &TicketJson) -> String {
        let Self { words, queue, .. } = *self;
        let counted = |text: &str, count: Option<u32>| text.replace("{count}", &count.unwrap_or(0).to_string());
        let ahead = counted(words.ahead, ticket.ahead).replace("{place}", &ticket.place.unwrap_or(0).to_string());
        let lines = [
            Some(ahead),
            ticket.minutes.map(|minutes| counted(words.minutes, Some(minutes))),
            (queue.state == StateJson::Paused).then(|| words.paused.to_owned()),
            (queue.state == StateJson::AllHeld).then(|| words.all_held.to_owned()),
            ticket.unlikely.then(|| words.unlikely.to_owned()),
            Some(words.keep.to_owned()),
        ];
        let mut out: String = lines.into_iter().flatten().map(|line| paragraph(&line)).collect();
        // Writing to a text cannot fail.
        let _ = write!(out, "<h2>{}</h2><table>", words.left);
        for tier in &queue.tiers {
            let _ = write!(out, "<tr><th scope=\"row\">{}</th><td>{}</td></tr>", markup(&tier.name), tier.free);
        }
        out + "</table>"
    }

    fn form(&self) -> String {
        let words = self.words;
        let field = |label: &str, input: &str| format!("<p><label>{label}<br><input {input}></label></p>");
        let (fields, button) = if self.news == News::Sent {
            return String::new();
        } else if self.needs_link {
            let email = field(words.email, "name=\"email\" type=\"email\" autocomplete=\"email\" required");
            (paragraph(words.by_mail) + &email, words.send)
        } else {
            let pass =
                self.pass.map(|pass| format!("<input type=\"hidden\" name=\"pass\" value=\"{}\">", markup(pass)));
            let code = self.queue.takes_code.then(|| field(words.code, "name=\"code\" autocomplete=\"off\""));
            (pass.into_iter().chain(code).collect(), words.join)
        };
        format!(
            "<form method=\"post\" action=\"/q/{}/plain\">{fields}<button>{button}</button></form>",
            self.showtime.id
        )
    }
}
