//! A request that only reads: its caller, its query, and how fresh the response must be. Deliberately not here:
//! `X-Min-Log-Index`, which applies to every request (see `edge`).

use std::error::Error as _;
use std::str::FromStr;

use axum::extract::{FromRequestParts, Query};
use axum::http::request::Parts;
use axum::http::{HeaderMap, Uri, header};
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::app::App;
use crate::caller::Caller;
use crate::problem::{Kind, Problem};
use crate::routes;

/// How fresh a read must be.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Consistency {
    /// What this node knows.
    Local,
    /// Nothing that was acknowledged anywhere before is missing.
    Linearizable,
}

/// The query of a read of one thing.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct OneQuery {
    /// How fresh; the route's default if not said.
    pub(crate) consistency: Option<Consistency>,
}

/// A request that only reads.
#[derive(Default)]
pub(crate) struct Reading {
    /// Who calls.
    pub(crate) caller: Caller,
    /// Its headers.
    pub(crate) headers: HeaderMap,
    uri: Uri,
}

impl FromRequestParts<App> for Reading {
    type Rejection = Problem;
    async fn from_request_parts(parts: &mut Parts, app: &App) -> Result<Self, Problem> {
        let caller = Caller::of(app, parts).await?;
        Ok(Self { caller, headers: std::mem::take(&mut parts.headers), uri: parts.uri.clone() })
    }
}

impl Reading {
    /// One that nobody in particular makes: what a page is given with it everybody may see.
    pub(crate) fn of_nobody(uri: Uri) -> Self {
        Self { uri, ..Self::default() }
    }

    /// Its query.
    pub(crate) fn query<T: DeserializeOwned>(&self) -> Result<T, Problem> {
        query(&self.uri)
    }

    /// Makes sure that the state is fresh enough for a read of one thing.
    pub(crate) async fn fresh(&self, app: &App, default: Consistency) -> Result<(), Problem> {
        let query: OneQuery = self.query()?;
        fresh(app, query.consistency.unwrap_or(default)).await
    }

    /// Whether `Accept` names the media type: not only takes it, as `*/*` does.
    pub(crate) fn prefers(&self, media_type: &str) -> bool {
        let given = self.headers.get_all(header::ACCEPT).iter().filter_map(|v| v.to_str().ok());
        let first = given.flat_map(|v| v.split(',')).next().and_then(|range| range.split(';').next());
        first.is_some_and(|wanted| wanted.trim().eq_ignore_ascii_case(media_type))
    }

    /// Whether `Accept` takes the media type.
    pub(crate) fn accepts(&self, media_type: &str) -> bool {
        accepts(&self.headers, media_type)
    }
}

/// The two-letter languages that `Accept-Language` names, in its order and in lower case.
pub(crate) fn languages(headers: &HeaderMap) -> impl Iterator<Item = String> {
    let wanted = headers.get(header::ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok()).unwrap_or_default();
    wanted.split(',').filter_map(|range| range.trim().get(..2)).map(str::to_ascii_lowercase)
}

/// The query of an address.
pub(crate) fn query<T: DeserializeOwned>(uri: &Uri) -> Result<T, Problem> {
    Query::try_from_uri(uri).map(|Query(query)| query).map_err(|error| {
        let mut causes = std::iter::successors(error.source(), |cause| (*cause).source());
        match causes.find_map(|cause| cause.downcast_ref::<serde_path_to_error::Error<serde_urlencoded::de::Error>>()) {
            Some(wrong) => {
                let name = wrong.path().iter().next().map(ToString::to_string).unwrap_or_default();
                let why = wrong.inner().to_string();
                // Numbers are read by the standard library, whose errors do not say what it wants.
                let is_number = why.starts_with("invalid digit") || why.starts_with("cannot parse integer");
                Problem::malformed("query", &name, if is_number { "expected a whole number" } else { &why })
            }
            None => Problem::malformed("query", "", &error.body_text()),
        }
    })
}

/// Makes sure that the state is as fresh as asked.
pub(crate) async fn fresh(app: &App, consistency: Consistency) -> Result<(), Problem> {
    if consistency == Consistency::Linearizable {
        app.cluster.linearizable().await?;
    }
    Ok(())
}

/// Whether `Accept` takes the media type; without the header everything is taken.
pub(crate) fn accepts(headers: &HeaderMap, media_type: &str) -> bool {
    let mut given = headers.get_all(header::ACCEPT).iter().peekable();
    if given.peek().is_none() {
        return true;
    }
    let family = media_type.split('/').next().unwrap_or_default();
    given.filter_map(|v| v.to_str().ok()).flat_map(|v| v.split(',')).any(|range| {
        let mut parts = range.split(';').map(str::trim);
        let wanted = parts.next().unwrap_or_default();
        let refused = parts.any(|p| matches!(p, "q=0" | "q=0.0" | "q=0.00" | "q=0.000"));
        let matches = wanted == "*/*"
            || wanted.eq_ignore_ascii_case(media_type)
            || wanted.strip_suffix("/*").is_some_and(|f| f.eq_ignore_ascii_case(family));
        matches && !refused
    })
}

/// The ids in the path, in order. Text that cannot be an id names nothing: 404.
pub(crate) struct Id<T>(pub(crate) T);

/// What a path's parameters are read as.
pub(crate) trait FromPath: Sized {
    /// Reads the parameters.
    fn read<'a>(values: impl Iterator<Item = &'a str>) -> Option<Self>;
}

macro_rules! from_path {
    ($($id:ty),*) => {$(
        impl FromPath for $id {
            fn read<'a>(mut values: impl Iterator<Item = &'a str>) -> Option<Self> {
                values.next()?.parse().ok()
            }
        }
    )*};
}
from_path!(
    booking::ids::EntryId,
    booking::ids::MailId,
    booking::ids::RoundId,
    booking::ids::OrganizationId,
    booking::ids::VenueId,
    booking::ids::PlanId,
    booking::ids::EventId,
    booking::ids::ShowtimeId,
    booking::ids::HoldId,
    booking::ids::OrderId,
    booking::ids::TicketId,
    booking::ids::KeyId,
    booking::ids::ImageId,
    crate::images::download::FileName,
    booking::ids::VoucherId,
    booking::ids::TaskId,
    booking::ids::SessionId,
    booking::ids::PasskeyId,
    booking::ids::UserId,
    booking::ids::ClientId,
    booking::ids::GrantId,
    booking::ids::TillId,
    booking::ids::GiftId,
    booking::ids::CreditId,
    booking::ids::WebhookId,
    u32,
    u64,
    String
);

impl<A: FromStr, B: FromStr> FromPath for (A, B) {
    fn read<'a>(mut values: impl Iterator<Item = &'a str>) -> Option<Self> {
        Some((values.next()?.parse().ok()?, values.next()?.parse().ok()?))
    }
}

impl<A: FromStr, B: FromStr, C: FromStr> FromPath for (A, B, C) {
    fn read<'a>(mut values: impl Iterator<Item = &'a str>) -> Option<Self> {
        Some((values.next()?.parse().ok()?, values.next()?.parse().ok()?, values.next()?.parse().ok()?))
    }
}

impl<T: FromPath> FromRequestParts<App> for Id<T> {
    type Rejection = Problem;
    async fn from_request_parts(parts: &mut Parts, _: &App) -> Result<Self, Problem> {
        let values = routes::parameters(parts.uri.path()).unwrap_or_default();
        T::read(values.iter().map(|value| &**value)).map(Self).ok_or_else(|| Kind::NotFound.problem())
    }
}
