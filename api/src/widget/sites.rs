//! `/api/v1/organizations/{organization}/sites`: the websites that may embed an organization's widget.

use std::net::{Ipv4Addr, Ipv6Addr};

use axum::extract::State as Shared;
use booking::command::SetSites;
use booking::ids::OrganizationId;
use booking::limits;
use idna::uts46::{AsciiDenyList, DnsLength, Hyphens, Uts46};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;

/// The websites that may embed the widget.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Sites)]
pub(crate) struct SitesJson {
    /// Each is `http` or `https`, a host and an optional port, without a path or wildcards.
    #[schema(value_type = Vec<String>, max_items = 50, examples(json!(["https://www.theatre.example"])))]
    origins: Vec<Box<str>>,
}

/// A host as browsers write it.
fn host(text: &str) -> Option<String> {
    if let Some(inner) = text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
        return Some(format!("[{}]", inner.parse::<Ipv6Addr>().ok()?));
    }
    let ascii = Uts46::new().to_ascii(text.as_bytes(), AsciiDenyList::STD3, Hyphens::Allow, DnsLength::Verify).ok()?;
    // Browsers take a name that ends in a number for an address, and rewrite it.
    let is_address = ascii.rsplit('.').next()?.bytes().all(|b| b.is_ascii_digit());
    (!is_address || ascii.parse::<Ipv4Addr>().is_ok()).then(|| ascii.into_owned())
}

/// A site as browsers name it in `Origin`: lower-case ASCII, without the scheme's default port or a final slash.
fn origin(text: &str) -> Option<Box<str>> {
    let (scheme, rest) = text.trim().split_once("://")?;
    let (scheme, usual) =
        [("http", 80), ("https", 443)].into_iter().find(|(name, _)| scheme.eq_ignore_ascii_case(name))?;
    let rest = rest.strip_suffix('/').unwrap_or(rest);
    let (name, port) = match rest.rsplit_once(':').filter(|_| !rest.ends_with(']')) {
        Some((name, port)) => (name, port.parse::<u16>().ok().filter(|n| *n != 0 && !port.starts_with('+'))?),
        None => (rest, usual),
    };
    let port = if port == usual { String::new() } else { format!(":{port}") };
    Some(format!("{scheme}://{}{port}", host(name)?).into())
}

impl SitesJson {
    /// As they are stored: normalised, sorted, each once.
    fn normalised(&self) -> Result<Vec<Box<str>>, Problem> {
        let wrong = |detail: String, pointer: String| Kind::RuleViolated.detail(detail).with("pointer", pointer);
        if self.origins.len() > limits::SITES_MAX {
            return Err(wrong(format!("at most {} sites can be listed", limits::SITES_MAX), "/origins".into()));
        }
        let one = |(nth, text): (usize, &str)| {
            let detail = "a site is an address such as https://www.theatre.example, without a path or wildcards";
            origin(text).ok_or_else(|| wrong(detail.into(), format!("/origins/{nth}")))
        };
        let mut origins = self.origins.iter().map(AsRef::as_ref).enumerate().map(one).collect::<Result<Vec<_>, _>>()?;
        origins.sort();
        origins.dedup();
        Ok(origins)
    }
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/sites", tag = "Organization",
    summary = "Get the sites that may embed the widget",
    responses((status = 200, description = "The sites", body = SitesJson)))]
pub(crate) async fn read(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    reading.caller.authorized()?.must_work_for(id)?;
    reading.fresh(&app, Consistency::Linearizable).await?;
    let state = app.cluster.state();
    Ok(Reply::ok(&SitesJson { origins: state.sites(id).to_vec() })?.at(state.index()).hashed())
}

#[utoipa::path(put, path = "/api/v1/organizations/{organization}/sites", tag = "Organization",
    summary = "Replace the sites that may embed the widget",
    description = "Pages of these origins can read this organization's published dates and seats, follow them live, and \
        place holds. They get no other access, and none with cookies. The response has the origins as browsers write \
        them, sorted.", request_body = SitesJson,
    responses((status = 200, description = "The sites", body = SitesJson)))]
pub(crate) async fn replace(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    action: Action,
) -> Result<Reply, Problem> {
    action.caller.authorized()?.must_work_for(id)?;
    let origins = action.json::<SitesJson>()?.normalised()?;
    let command = SetSites { organization: id, origins: origins.clone().into() };
    let answer = app.propose(&action, id, command).await?;
    if let Err(rejection) = &answer.outcome {
        return Err(Problem::rejected(rejection, None).answered(&answer));
    }
    Ok(Reply::ok(&SitesJson { origins })?.answered(&answer))
}
