//! Extractors for read-only requests: the caller, the query, the path ids and the required consistency.
//! `X-Min-Log-Index` applies to every request, so the middleware handles it.

use std::error::Error as _;
use std::str::FromStr;

use axum::extract::{FromRequestParts, Query};
use axum::http::request::Parts;
use axum::http::{HeaderMap, Uri, header};
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::app::App;
use crate::http::caller::Caller;
use crate::http::problem::{Kind, Problem};
use crate::http::router;

/// How up to date a read must be.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Consistency {
    /// Reads this node's state, which may lag behind the leader's.
    Local,
    /// Includes every write that any node acknowledged before the read began.
    Linearizable,
}

/// The query string for reading a single resource.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ConsistencyQuery {
    /// If absent, the route's default applies.
    pub(crate) consistency: Option<Consistency>,
}

#[derive(Default)]
pub(crate) struct ReadRequest {
    pub(crate) caller: Caller,
    pub(crate) headers: HeaderMap,
    pub(crate) uri: Uri,
}

impl FromRequestParts<App> for ReadRequest {
    type Rejection = Problem;
    async fn from_request_parts(parts: &mut Parts, app: &App) -> Result<Self, Problem> {
        let caller = Caller::identify(app, parts).await?;
        Ok(Self { caller, headers: std::mem::take(&mut parts.headers), uri: parts.uri.clone() })
    }
}

impl ReadRequest {
    /// An anonymous request, for fetching the public data that is embedded in a page.
    pub(crate) fn anonymous(uri: Uri) -> Self {
        Self { uri, ..Self::default() }
    }

    pub(crate) fn query<T: DeserializeOwned>(&self) -> Result<T, Problem> {
        query(&self.uri)
    }

    /// The query's `consistency`, or `default` if it has none. Any other parameter is refused.
    pub(crate) fn consistency(&self, default: Consistency) -> Result<Consistency, Problem> {
        Ok(self.query::<ConsistencyQuery>()?.consistency.unwrap_or(default))
    }

    /// Whether `Accept` lists exactly this media type first. A wildcard such as `*/*` does not count.
    pub(crate) fn prefers(&self, media_type: &str) -> bool {
        let header_values = self.headers.get_all(header::ACCEPT).iter().filter_map(|v| v.to_str().ok());
        let first = header_values.flat_map(|v| v.split(',')).next().and_then(|range| range.split(';').next());
        first.is_some_and(|wanted| wanted.trim().eq_ignore_ascii_case(media_type))
    }

    pub(crate) fn accepts(&self, media_type: &str) -> bool {
        accepts(&self.headers, media_type)
    }
}

/// The two-letter language codes in `Accept-Language`, in header order and in lower case.
pub(crate) fn languages(headers: &HeaderMap) -> impl Iterator<Item = String> {
    let wanted = headers.get(header::ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok()).unwrap_or_default();
    wanted.split(',').filter_map(|range| range.trim().get(..2)).map(str::to_ascii_lowercase)
}

/// Parses a URI's query string. An error names the offending parameter.
pub(crate) fn query<T: DeserializeOwned>(uri: &Uri) -> Result<T, Problem> {
    Query::try_from_uri(uri).map(|Query(query)| query).map_err(|error| {
        let mut causes = std::iter::successors(error.source(), |cause| (*cause).source());
        match causes.find_map(|cause| cause.downcast_ref::<serde_path_to_error::Error<serde_urlencoded::de::Error>>()) {
            Some(path_error) => {
                let name = path_error.path().iter().next().map_or_default(ToString::to_string);
                let detail = path_error.inner().to_string();
                // The standard library's parsing errors do not say what was expected.
                let detail = if detail.starts_with("invalid digit") || detail.starts_with("cannot parse integer") {
                    "expected a whole number"
                } else if detail.starts_with("provided string was not `true`") {
                    "expected true or false"
                } else {
                    &detail
                };
                Problem::malformed("query", &name, detail)
            }
            None => Problem::malformed("query", "", &error.body_text()),
        }
    })
}

/// Whether `Accept` allows the media type. Without the header, every type is allowed.
pub(crate) fn accepts(headers: &HeaderMap, media_type: &str) -> bool {
    let mut header_values = headers.get_all(header::ACCEPT).iter().peekable();
    if header_values.peek().is_none() {
        return true;
    }
    let family = media_type.split('/').next().unwrap_or_default();
    header_values.filter_map(|v| v.to_str().ok()).flat_map(|v| v.split(',')).any(|range| {
        let mut parts = range.split(';').map(str::trim);
        let wanted = parts.next().unwrap_or_default();
        let is_excluded = parts.any(|p| matches!(p, "q=0" | "q=0.0" | "q=0.00" | "q=0.000"));
        let matches = wanted == "*/*"
            || wanted.eq_ignore_ascii_case(media_type)
            || wanted.strip_suffix("/*").is_some_and(|f| f.eq_ignore_ascii_case(family));
        matches && !is_excluded
    })
}

/// Extracts the ids in the path, in order. A malformed id gives 404.
pub(crate) struct Id<T>(pub(crate) T);

pub(crate) trait FromPath: Sized {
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
    booking::finance::books::months::Month,
    booking::ids::EntryId,
    booking::ids::MessageId,
    booking::ids::MailingId,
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
    booking::ids::CustomerId,
    booking::ids::WebhookId,
    booking::ids::PackageId,
    booking::ids::SeasonTicketId,
    booking::ids::RightId,
    booking::ids::ExtraId,
    booking::ids::FundId,
    booking::ids::MembershipId,
    booking::ids::TerminationId,
    booking::ids::LostChangeId,
    booking::ids::SchemeId,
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
        let values = router::parameters(parts.uri.path()).unwrap_or_default();
        T::read(values.iter().map(|value| &**value)).map(Self).ok_or_else(|| Kind::NotFound.problem())
    }
}
