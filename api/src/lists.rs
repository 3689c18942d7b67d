//! Lists in pages: `?limit=` and `?cursor=`, where the cursor is the id of the last item on the page.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::str::FromStr;

use booking::ids::ParseIdError;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

use crate::problem::Problem;
use crate::reading::Consistency;
use crate::time::Time;

/// Items of a page unless the caller says otherwise.
const LIMIT: usize = 20;
/// Most items of a page.
const LIMIT_MAX: usize = 100;

#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct Page<T> {
    pub(crate) items: Vec<T>,
    pub(crate) next_cursor: Option<String>,
}

/// The query of a list. Every list calls [`ListQuery::only`], which refuses what it does not know.
#[derive(Debug, Default, Deserialize)]
pub(crate) struct ListQuery {
    limit: Option<usize>,
    cursor: Option<String>,
    /// How fresh; the list's default if not said.
    pub(crate) consistency: Option<Consistency>,
    /// Only of this organization (catalogue, mails).
    pub(crate) organization: Option<String>,
    /// Only of this showtime (orders).
    pub(crate) showtime: Option<String>,
    /// Only of whoever has this place of the showtime (holds, orders).
    pub(crate) place: Option<String>,
    /// Only with this code (vouchers).
    pub(crate) code: Option<String>,
    /// Only in this state (mails, orders, showtimes, tasks).
    pub(crate) state: Option<String>,
    /// Only of buyers whose name or address has this in it (orders).
    pub(crate) buyer: Option<String>,
    /// Only at this venue (showtimes).
    pub(crate) venue: Option<String>,
    /// Only of this event (orders, showtimes).
    pub(crate) event: Option<String>,
    /// Only of buyers with this address (orders).
    pub(crate) email: Option<String>,
    /// Only with this in what staff noted (orders).
    pub(crate) note: Option<String>,
    /// Only placed then or later (orders).
    pub(crate) placed_from: Option<Time>,
    /// Only placed before (orders).
    pub(crate) placed_until: Option<Time>,
    /// Only changed then or later (orders).
    pub(crate) changed_since: Option<Time>,
    /// Only by this one (deeds).
    pub(crate) actor: Option<String>,
    /// Only of this kind (deeds).
    pub(crate) action: Option<String>,
    /// Only to this thing (deeds).
    pub(crate) object: Option<String>,
    /// Only done, or starting, then or later (deeds, showtimes).
    pub(crate) from: Option<Time>,
    /// Only done, or starting, before (deeds, showtimes).
    pub(crate) until: Option<Time>,
    /// Only to addresses that contain this (mails).
    pub(crate) to: Option<String>,
    /// Which come first.
    pub(crate) sort: Option<Sort>,
    /// For whom a table is written (orders).
    pub(crate) language: Option<String>,
    /// What has a line of its own in it (orders).
    pub(crate) each: Option<String>,
    /// What no list has.
    #[serde(flatten)]
    unknown: BTreeMap<String, String>,
}

/// Which things of a list come first.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Sort {
    /// The oldest.
    #[default]
    Oldest,
    /// The newest.
    Newest,
}

/// The parameter `sort` in the OpenAPI document.
#[derive(IntoParams)]
#[into_params(parameter_in = Query)]
#[expect(dead_code, reason = "it only describes what `ListQuery` reads")]
pub(crate) struct Sorted {
    /// `oldest` (the default) or `newest` first
    sort: Option<String>,
}

impl ListQuery {
    /// How many items at most.
    pub(crate) fn limit(&self) -> Result<usize, Problem> {
        match self.limit {
            None => Ok(LIMIT),
            Some(limit) if (1..=LIMIT_MAX).contains(&limit) => Ok(limit),
            Some(_) => Err(Problem::malformed("query", "limit", "expected 1 to 100")),
        }
    }

    /// Refuses what asks for a page, where all is answered.
    pub(crate) fn whole(&self) -> Result<(), Problem> {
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

    /// The id after which the page begins.
    pub(crate) fn after<I: FromStr>(&self) -> Result<Option<I>, Problem> {
        let read = |text: &String| {
            text.parse().map_err(|_| Problem::malformed("query", "cursor", "this is not a cursor of this list"))
        };
        self.cursor.as_ref().map(read).transpose()
    }

    /// A filter by id.
    pub(crate) fn filter<I: FromStr<Err = ParseIdError>>(
        name: &str,
        value: Option<&String>,
    ) -> Result<Option<I>, Problem> {
        let read =
            |text: &String| I::from_str(text).map_err(|error| Problem::malformed("query", name, &error.to_string()));
        value.map(read).transpose()
    }

    /// Refuses filters that the list does not have.
    pub(crate) fn only(&self, filters: &[&str]) -> Result<(), Problem> {
        let given = [
            ("organization", self.organization.is_some()),
            ("showtime", self.showtime.is_some()),
            ("place", self.place.is_some()),
            ("code", self.code.is_some()),
            ("state", self.state.is_some()),
            ("buyer", self.buyer.is_some()),
            ("event", self.event.is_some()),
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
        let has = if filters.is_empty() { "none".to_owned() } else { filters.join(", ") };
        Err(Problem::malformed("query", name, &format!("this list does not have this filter; it has {has}")))
    }

    /// Things that come in the order of their ids: as `sort` asks, and from where the page begins.
    pub(crate) fn sorted<S, I: FromStr + Ord>(
        &self,
        mut things: impl DoubleEndedIterator<Item = S>,
        id: impl Fn(&S) -> I,
    ) -> Result<impl Iterator<Item = S>, Problem> {
        let (sort, after) = (self.sort.unwrap_or_default(), self.after::<I>()?);
        let in_order = std::iter::from_fn(move || match sort {
            Sort::Oldest => things.next(),
            Sort::Newest => things.next_back(),
        });
        Ok(in_order.skip_while(move |thing| match (&after, sort) {
            (None, _) => false,
            (Some(after), Sort::Oldest) => id(thing) <= *after,
            (Some(after), Sort::Newest) => id(thing) >= *after,
        }))
    }

    /// A page of a short list without filters, which comes whole unless `limit` is given. Its cursor is a position.
    pub(crate) fn of_short<T>(&self, all: impl Iterator<Item = T>) -> Result<Page<T>, Problem> {
        self.only(&[])?;
        let limit = if self.limit.is_some() { self.limit()? } else { usize::MAX };
        let rest = all.zip(1_usize..).skip(self.after()?.unwrap_or(0));
        Ok(page(rest, limit, |(_, position)| *position, |(item, _)| item))
    }
}

/// A page from things in order; `view` is called for those of the page only.
pub(crate) fn page<S, T, I: Display>(
    things: impl Iterator<Item = S>,
    limit: usize,
    id: impl Fn(&S) -> I,
    view: impl Fn(S) -> T,
) -> Page<T> {
    let mut things = things;
    let mut taken: Vec<S> = things.by_ref().take(limit).collect();
    let more = things.next().is_some();
    let next_cursor = taken.last().filter(|_| more).map(|last| id(last).to_string());
    Page { items: taken.drain(..).map(view).collect(), next_cursor }
}
