//! `/api/v1/mails`: the outbox. Operators can read all messages here, which is the only way to read them without a mail
//! server. Staff can read those of their organization, without the links.

use std::sync::Arc;

use axum::extract::State as Shared;
use booking::State;
use booking::command::RetryLetter;
use booking::contacts::Way;
use booking::ids::{MailId, OrganizationId};
use booking::keys::Scope;
use booking::letters::{Delivery, Mail};
use booking::limits::MAILS_MAX;
use serde::Serialize;
use utoipa::ToSchema;

use super::dress::Dress;
use super::sheet::{Links, Sheet};
use super::{DeliveryJson, WayJson, accepted, looks, sent, short, state_name};
use crate::action::Action;
use crate::app::App;
use crate::caller::Caller;
use crate::lists::{ListQuery, Page, Sort};
use crate::looking::{Found, look};
use crate::problem::Problem;
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;

/// An e-mail or message.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Mail)]
pub(crate) struct MailJson {
    #[schema(value_type = String)]
    id: MailId,
    #[schema(value_type = String)]
    to: Box<str>,
    way: WayJson,
    /// Empty if it is no longer relevant.
    subject: String,
    text: String,
    at: Time,
    #[serde(flatten)]
    delivery: DeliveryJson,
}

fn view(app: &App, state: &State, mail: &Mail, runs_cluster: bool) -> MailJson {
    // Whoever may read letters must not get in by those that somebody else has, or will have.
    let elsewhere = !runs_cluster || app.config.sends(mail.way()) || matches!(mail.delivery, Delivery::Sent { .. });
    let links = if elsewhere { Links::Hidden } else { Links::Shown };
    let short = || short::of(app, state, mail, links);
    let said = match mail.way() {
        Way::Email => Sheet::of(app, state, mail, links).map(|sheet| {
            let (said, _) = sent(state, mail, &sheet, &Dress::of(state, mail.organization));
            (said.subject, looks::text(&sheet, &said.text))
        }),
        Way::Sms => short().map(|short| (short.title.clone(), short.message())),
        Way::Push => short().map(|short| (short.title, format!("{}\n{}", short.text, short.link))),
    };
    let (subject, text) = said.unwrap_or_default();
    let (to, way, delivery) = (mail.to.clone(), WayJson::of(mail), DeliveryJson::of(mail));
    MailJson { id: mail.id, to, way, subject, text, at: Time(mail.at_ms), delivery }
}

/// Which letters are wanted.
struct Wanted {
    /// Of this organization; none: of all, and the cluster's own.
    organization: Option<OrganizationId>,
    state: Option<&'static str>,
    /// With this in the address, in lower case.
    to: Option<String>,
}

impl Wanted {
    fn of(caller: &Caller, query: &ListQuery) -> Result<Self, Problem> {
        query.only(&["state", "organization", "to", "sort"])?;
        let asked: Option<OrganizationId> = ListQuery::filter("organization", query.organization.as_ref())?;
        let organization = if runs_cluster(caller) {
            asked
        } else {
            let staff = caller.authorized()?;
            asked.map_or(Ok(()), |asked| staff.must_work_for(asked))?;
            Some(staff.organization)
        };
        let state = match query.state.as_deref() {
            None => None,
            Some("waiting") => Some("waiting"),
            Some("sent") => Some("sent"),
            Some("failed") => Some("failed"),
            Some(_) => return Err(Problem::malformed("query", "state", "expected waiting, sent or failed")),
        };
        Ok(Self { organization, state, to: query.to.as_ref().map(|to| to.trim().to_lowercase()) })
    }

    fn wants(&self, mail: &Mail) -> bool {
        self.organization.is_none_or(|wanted| mail.organization == Some(wanted))
            && self.state.is_none_or(|state| state == state_name(&mail.delivery))
            && self.to.as_ref().is_none_or(|part| mail.to.to_lowercase().contains(part))
    }
}

fn runs_cluster(caller: &Caller) -> bool {
    caller.must_have(&[Scope::Cluster]).is_ok()
}

#[utoipa::path(get, path = "/api/v1/mails", tag = "Messages", summary = "List sent e-mails and messages",
    description = "Those of your organization, or all with the scope `cluster`. Kept for 30 days, up to 100,000. \
        Links are removed for an organization's staff, and whenever a mail server is configured.",
    params(("organization" = Option<String>, Query, description = "Only of this organization"),
        ("state" = Option<String>, Query, description = "Only `waiting`, `sent` or `failed`"),
        ("to" = Option<String>, Query, description = "Only to addresses that contain this"),
        ("sort" = Option<String>, Query, description = "`oldest` (the default) or `newest` first")),
    responses((status = 200, description = "A page of e-mails and messages", body = Page<MailJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let query: ListQuery = reading.query()?;
    let wanted = Wanted::of(&reading.caller, &query)?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let (limit, after) = (query.limit()?, query.after::<MailId>()?);
    let sort = query.sort.unwrap_or_default();
    let next = |state: &State, after: Option<MailId>, most: usize| -> Vec<(MailId, Arc<Mail>)> {
        let with_id = |mail: &Arc<Mail>| (mail.id, mail.clone());
        match sort {
            Sort::Oldest => {
                let from = after.map_or(MailId(0), |after| MailId(after.0.saturating_add(1)));
                state.mails(from).take(most).map(with_id).collect()
            }
            Sort::Newest => state.mails_before(after).take(most).map(with_id).collect(),
        }
    };
    let Found { things, next, index } =
        look(&app, (after, limit, MAILS_MAX), next, |mail: &Arc<Mail>| wanted.wants(mail)).await;
    let runs_cluster = runs_cluster(&reading.caller);
    let state = app.cluster.state();
    let items = things.iter().map(|mail| view(&app, &state, mail, runs_cluster)).collect();
    Ok(Reply::ok(&Page { items, next_cursor: next.map(|id: MailId| id.to_string()) })?.at(index))
}

#[utoipa::path(post, path = "/api/v1/mails/{mail}/retry", tag = "Messages",
    summary = "Retry a failed e-mail or message", description = "Sends it now, and keeps trying for two days.",
    responses((status = 202, description = "It will be sent shortly")))]
pub(crate) async fn retry(Shared(app): Shared<App>, Id(id): Id<MailId>, action: Action) -> Result<Reply, Problem> {
    if !runs_cluster(&action.caller) {
        let organization = action.caller.authorized()?.organization;
        app.must_find(|state| state.mail(id).filter(|mail| mail.organization == Some(organization)).map(|_| ()))
            .await?;
    }
    accepted(&app.propose(&action, None, RetryLetter { id }).await?)
}
