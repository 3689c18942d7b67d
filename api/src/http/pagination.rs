//! Pagination and filters for lists: `?limit=` and `?cursor=`, where the cursor is the ID of the last item on the page.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::str::FromStr;

use booking::ids::ParseIdError;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

use crate::http::problem::Problem;
use crate::http::read_request::Consistency;
use crate::json::time::Time;

/// The page size if the request has no `limit`.
const LIMIT_DEFAULT: usize = 20;
const LIMIT_MAX: usize = 100;

#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct Page<T> {
    pub(crate) items: Vec<T>,
    pub(crate) next_cursor: Option<String>,
}

/// The query parameters of all lists. Every list calls [`ListQuery::allow_only`], which rejects the filters it does not
/// support.
#[derive(Debug, Default, Deserialize)]
pub(crate) struct ListQuery {
    limit: Option<usize>,
    cursor: Option<String>,
    /// Overrides the list's default consistency.
    pub(crate) consistency: Option<Consistency>,
    /// Filters by organization (catalogue, messages).
    pub(crate) organization: Option<String>,
    /// Filters by showtime (orders).
    pub(crate) showtime: Option<String>,
    /// Filters by a place in the showtime (holds, orders).
    pub(crate) place: Option<String>,
    /// Filters by code (vouchers).
    pub(crate) code: Option<String>,
    /// Filters by state (messages, orders, showtimes, tasks).
    pub(crate) state: Option<String>,
    /// A substring of the buyer's name or e-mail address (orders).
    pub(crate) buyer: Option<String>,
    /// A booking reference or ticket number, as it was typed (orders).
    pub(crate) booking_reference: Option<String>,
    /// Filters by customer (orders, duplicates).
    pub(crate) customer: Option<String>,
    /// Filters by package (season tickets).
    pub(crate) package: Option<String>,
    /// Filters by scheme (memberships).
    pub(crate) scheme: Option<String>,
    /// Filters by order (season tickets).
    pub(crate) order: Option<String>,
    /// Filters by venue (showtimes).
    pub(crate) venue: Option<String>,
    /// Filters by event (orders, showtimes).
    pub(crate) event: Option<String>,
    /// The buyer's e-mail address (orders).
    pub(crate) email: Option<String>,
    /// A substring of the staff note (orders).
    pub(crate) note: Option<String>,
    /// Inclusive lower bound on the time of placement (orders).
    pub(crate) placed_from: Option<Time>,
    /// Exclusive upper bound on the time of placement (orders).
    pub(crate) placed_until: Option<Time>,
    /// Inclusive lower bound on the time of the last change (orders).
    pub(crate) changed_since: Option<Time>,
    /// Filters by who acted (audit entries).
    pub(crate) actor: Option<String>,
    /// Filters by the kind of action (audit entries).
    pub(crate) action: Option<String>,
    /// Filters by the affected object (audit entries).
    pub(crate) object: Option<String>,
    /// Inclusive lower bound on the time of an audit entry or the start of a showtime.
    pub(crate) from: Option<Time>,
    /// Exclusive upper bound on the time of an audit entry or the start of a showtime.
    pub(crate) until: Option<Time>,
    /// A substring of the recipient's address (messages).
    pub(crate) to: Option<String>,
    pub(crate) sort: Option<Sort>,
    /// The language of an exported table (orders).
    pub(crate) language: Option<String>,
    /// What each row of an exported table represents (orders).
    pub(crate) each: Option<String>,
    /// Parameters that no list supports.
    #[serde(flatten)]
    unknown: BTreeMap<String, String>,
}

/// Which items of a list come first.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Sort {
    #[default]
    Oldest,
    Newest,
}

/// The parameter `sort` in the OpenAPI document.
#[derive(IntoParams)]
#[into_params(parameter_in = Query)]
#[expect(dead_code, reason = "it only describes what `ListQuery` reads")]
pub(crate) struct SortParam {
    /// `oldest` (the default) or `newest` first
    sort: Option<String>,
}

impl ListQuery {
    /// The page size. Fails with 400 unless it is between 1 and [`LIMIT_MAX`].
    pub(crate) fn limit(&self) -> Result<usize, Problem> {
        match self.limit {
            None => Ok(LIMIT_DEFAULT),
            Some(limit) if (1..=LIMIT_MAX).contains(&limit) => Ok(limit),
            Some(_) => Err(Problem::malformed("query", "limit", "expected 1 to 100")),
        }
    }

    /// Rejects `limit` and `cursor`, for lists that are always returned in full.
    pub(crate) fn reject_pagination(&self) -> Result<(), Problem> {
        for (name, is_given) in [("limit", self.limit.is_some()), ("cursor", self.cursor.is_some())] {
            if is_given {
                return Err(Problem::malformed(
                    "query",
                    name,
                    "this list has no pages: everything is returned at once",
                ));
            }
        }
        Ok(())
    }

    /// Parses the cursor: the ID after which the page starts.
    pub(crate) fn after<I: FromStr>(&self) -> Result<Option<I>, Problem> {
        let parse = |text: &String| {
            text.parse().map_err(|_| Problem::malformed("query", "cursor", "this is not a cursor of this list"))
        };
        self.cursor.as_ref().map(parse).transpose()
    }

    /// Parses a filter whose value is an ID.
    pub(crate) fn filter<I: FromStr<Err = ParseIdError>>(
        name: &str,
        value: Option<&String>,
    ) -> Result<Option<I>, Problem> {
        let parse =
            |text: &String| I::from_str(text).map_err(|error| Problem::malformed("query", name, &error.to_string()));
        value.map(parse).transpose()
    }

    /// For a list that anybody can ask for by `organization`: whose it is, and whether staff are asking for their own.
    pub(crate) fn public_or_own(
        &self,
        caller: &super::caller::Caller,
    ) -> Result<(booking::ids::OrganizationId, bool), Problem> {
        self.allow_only(&["organization"])?;
        let named = Self::filter("organization", self.organization.as_ref())?;
        let organization = named.or_else(|| caller.organization());
        Ok((organization.ok_or_else(|| Problem::malformed("query", "organization", "it is missing"))?, named.is_none()))
    }

    /// Rejects any filter that is not in `filters`.
    pub(crate) fn allow_only(&self, filters: &[&str]) -> Result<(), Problem> {
        let given = [
            ("organization", self.organization.is_some()),
            ("showtime", self.showtime.is_some()),
            ("place", self.place.is_some()),
            ("code", self.code.is_some()),
            ("state", self.state.is_some()),
            ("buyer", self.buyer.is_some()),
            ("booking_reference", self.booking_reference.is_some()),
            ("event", self.event.is_some()),
            ("customer", self.customer.is_some()),
            ("package", self.package.is_some()),
            ("scheme", self.scheme.is_some()),
            ("order", self.order.is_some()),
            ("venue", self.venue.is_some()),
            ("email", self.email.is_some()),
            ("note", self.note.is_some()),
            ("placed_from", self.placed_from.is_some()),
            ("placed_until", self.placed_until.is_some()),
            ("changed_since", self.changed_since.is_some()),
            ("actor", self.actor.is_some()),
            ("action", self.action.is_some()),
            ("object", self.object.is_some()),
            ("from", self.from.is_some()),
            ("until", self.until.is_some()),
            ("to", self.to.is_some()),
            ("sort", self.sort.is_some()),
            ("language", self.language.is_some()),
            ("each", self.each.is_some()),
        ];
        let given = given.into_iter().filter_map(|(name, is_given)| is_given.then_some(name));
        let Some(name) = given.chain(self.unknown.keys().map(String::as_str)).find(|name| !filters.contains(name))
        else {
            return Ok(());
        };
        let supported = if filters.is_empty() { "none".to_owned() } else { filters.join(", ") };
        Err(Problem::malformed("query", name, &format!("this list does not have this filter; it has {supported}")))
    }

    /// Applies `sort` and the cursor to `items`, which must be in ascending order of ID.
    pub(crate) fn sorted<S, I: FromStr + Ord>(
        &self,
        mut items: impl DoubleEndedIterator<Item = S>,
        id: impl Fn(&S) -> I,
    ) -> Result<impl Iterator<Item = S>, Problem> {
        let (sort, after) = (self.sort.unwrap_or_default(), self.after::<I>()?);
        let in_order = std::iter::from_fn(move || match sort {
            Sort::Oldest => items.next(),
            Sort::Newest => items.next_back(),
        });
        Ok(in_order.skip_while(move |item| match (&after, sort) {
            (None, _) => false,
            (Some(after), Sort::Oldest) => id(item) <= *after,
            (Some(after), Sort::Newest) => id(item) >= *after,
        }))
    }

    /// A page of a short list without filters. Returns the whole list unless `limit` is given. The cursor is the number
    /// of items to skip.
    pub(crate) fn short_page<T>(&self, all: impl Iterator<Item = T>) -> Result<Page<T>, Problem> {
        self.allow_only(&[])?;
        let limit = if self.limit.is_some() { self.limit()? } else { usize::MAX };
        let rest = all.zip(1_usize..).skip(self.after()?.unwrap_or(0));
        Ok(page(rest, limit, |(_, position)| *position, |(item, _)| item))
    }
}

/// Builds a page from ordered items. `view` is called only for the items on the page.
pub(crate) fn page<S, T, I: Display>(
    items: impl Iterator<Item = S>,
    limit: usize,
    id: impl Fn(&S) -> I,
    view: impl Fn(S) -> T,
) -> Page<T> {
    let mut items = items;
    let mut taken: Vec<S> = items.by_ref().take(limit).collect();
    let more = items.next().is_some();
    let next_cursor = taken.last().filter(|_| more).map(|last| id(last).to_string());
    Page { items: taken.drain(..).map(view).collect(), next_cursor }
}
