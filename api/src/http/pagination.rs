//! Pagination and filters for lists: `?limit=` and `?cursor=`, where the cursor is the ID of the last item on the page.

use std::fmt::Display;
use std::str::FromStr;

use booking::ids::OrganizationId;
use serde::de::{self, DeserializeOwned, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use utoipa::{IntoParams, ToSchema};

use crate::http::caller::Caller;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};

/// The page size if the request has no `limit`.
const LIMIT_DEFAULT: usize = 20;
const LIMIT_MAX: usize = 100;

#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct Page<T> {
    pub(crate) items: Vec<T>,
    pub(crate) next_cursor: Option<String>,
}

/// The query parameters of all lists. [`ReadRequest::list`] reads them together with the list's own filters.
#[derive(Debug, Default, Deserialize)]
pub(crate) struct ListQuery {
    limit: Option<usize>,
    cursor: Option<String>,
    /// Overrides the list's default consistency.
    pub(crate) consistency: Option<Consistency>,
}

#[derive(Debug, Deserialize)]
pub(crate) struct NoFilter {}

/// The filter of a list that anybody can ask for.
#[derive(Debug, Deserialize)]
pub(crate) struct OrganizationFilter {
    pub(crate) organization: Option<OrganizationId>,
}

impl OrganizationFilter {
    /// Whose list it is, and whether staff are asking for their own.
    pub(crate) fn public_or_own(&self, caller: &Caller) -> Result<(OrganizationId, bool), Problem> {
        let organization = self.organization.or_else(|| caller.organization());
        let organization = organization.ok_or_else(|| Problem::malformed("query", "organization", "it is missing"))?;
        Ok((organization, self.organization.is_none()))
    }
}

/// Which items of a list come first.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Sort {
    #[default]
    Oldest,
    Newest,
}

#[derive(Debug, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub(crate) struct SortParam {
    /// `oldest` (the default) or `newest` first
    #[param(value_type = Option<String>)]
    pub(crate) sort: Option<Sort>,
}

impl ReadRequest {
    /// The query of a list whose filters are the fields of `F`. Any other parameter is refused.
    pub(crate) fn list<F: DeserializeOwned>(&self) -> Result<(ListQuery, F), Problem> {
        self.list_with().map(|(query, filter, NoFilter {})| (query, filter))
    }

    /// Like [`ReadRequest::list`], for a list that adds `G` to the filters of another.
    pub(crate) fn list_with<F: DeserializeOwned, G: DeserializeOwned>(&self) -> Result<(ListQuery, F, G), Problem> {
        self.allow_only(&[field_names::<F>(), field_names::<G>()].concat())?;
        Ok((self.query()?, self.query()?, self.query()?))
    }

    fn allow_only(&self, filters: &[&str]) -> Result<(), Problem> {
        let given: Vec<(String, String)> = self.query()?;
        let is_known = |name: &str| filters.contains(&name) || field_names::<ListQuery>().contains(&name);
        let Some((name, _)) = given.iter().find(|(name, _)| !is_known(name)) else { return Ok(()) };
        let supported = if filters.is_empty() { "none".to_owned() } else { filters.join(", ") };
        Err(Problem::malformed("query", name, &format!("this list does not have this filter; it has {supported}")))
    }
}

/// The fields of a struct, which its derived `Deserialize` names to the deserializer.
fn field_names<T: DeserializeOwned>() -> &'static [&'static str] {
    let mut names: &[&str] = &[];
    drop(T::deserialize(FieldNames(&mut names)));
    names
}

struct FieldNames<'a>(&'a mut &'static [&'static str]);

impl<'de> Deserializer<'de> for FieldNames<'_> {
    type Error = de::value::Error;

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, Self::Error> {
        Err(de::Error::custom("there are no values"))
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Self::Error> {
        *self.0 = fields;
        self.deserialize_any(visitor)
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit unit_struct
        newtype_struct seq tuple tuple_struct map enum identifier ignored_any
    }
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

    /// Applies `sort` and the cursor to `items`, which must be in ascending order of ID.
    pub(crate) fn sorted<S, I: FromStr + Ord>(
        &self,
        sort: Option<Sort>,
        mut items: impl DoubleEndedIterator<Item = S>,
        id: impl Fn(&S) -> I,
    ) -> Result<impl Iterator<Item = S>, Problem> {
        let (sort, after) = (sort.unwrap_or_default(), self.after::<I>()?);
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

    /// A page of a short list. Returns the whole list unless `limit` is given. The cursor is the number
    /// of items to skip.
    pub(crate) fn short_page<T>(&self, all: impl Iterator<Item = T>) -> Result<Page<T>, Problem> {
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
