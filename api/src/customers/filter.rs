//! The filters of the list of customers. A segment is a saved set of them.

use std::collections::HashSet;

use booking::catalogue::Showtime;
use booking::customers::Customer;
use booking::customers::activity::Visit;
use booking::ids::{CustomerId, EventId, FundId, OrganizationId, SchemeId};
use booking::{State, limits};
use search::names::key;
use serde::Deserialize;
use utoipa::IntoParams;

use super::activity::{TotalsJson, attended};
use super::consents::ChannelJson;
use crate::finance::funds;
use crate::http::problem::Problem;
use crate::http::read_request;

const MONTH_MS: u64 = 30 * limits::DAY_MS;
const QUERY_CHARS_MAX: usize = 300;

#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Balance {
    Unpaid,
    Owed,
    Credit,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct Filter {
    /// Beginnings of words in the name or e-mail address, part of a phone number, or a whole booking reference,
    /// customer number or membership number
    pub(super) q: Option<String>,
    /// Only with this tag
    tag: Option<String>,
    /// Only with consent to marketing by `email`, `post`, `phone` or `sms`
    #[param(value_type = Option<String>)]
    pub(super) consent: Option<ChannelJson>,
    /// Only with tickets for this event
    #[param(value_type = Option<String>)]
    bought: Option<EventId>,
    /// Only those who came to this event
    #[param(value_type = Option<String>)]
    came: Option<EventId>,
    /// Only with at least this many visits
    visits: Option<usize>,
    /// Only those who came, but not in this many months, and have booked nothing
    lapsed_months: Option<u16>,
    /// Only with a visit in this many days
    coming_days: Option<u16>,
    /// Only members of this scheme
    #[param(value_type = Option<String>)]
    scheme: Option<SchemeId>,
    /// Only those whose membership ends within this many days, and has not been renewed
    lapsing_days: Option<u16>,
    /// Only donors to this fund. The export then has what each has given to it
    #[param(value_type = Option<String>)]
    pub(super) fund: Option<FundId>,
    /// Only with or without access needs
    access_needs: Option<bool>,
    /// Only institutions, or only people
    institution: Option<bool>,
    /// Only with an amount that is `unpaid` or `owed`, or with `credit`
    #[param(value_type = Option<String>)]
    balance: Option<Balance>,
}

impl Filter {
    /// Parses a query string, apart from the parameters that are named in `others`.
    pub(super) fn parse(query: &str, others: &[&str]) -> Result<Self, Problem> {
        let own: Vec<_> =
            query.split('&').filter(|pair| !others.contains(&pair.split('=').next().unwrap_or(pair))).collect();
        let uri = format!("/?{}", own.join("&"))
            .parse()
            .map_err(|_| Problem::malformed("query", "", "expected a query string"))?;
        let mut filter: Self = read_request::query(&uri)?;
        filter.q.take_if(|text| text.trim().is_empty());
        if filter.q.as_ref().is_some_and(|text| text.chars().count() > QUERY_CHARS_MAX) {
            return Err(Problem::malformed("query", "q", &format!("expected at most {QUERY_CHARS_MAX} characters")));
        }
        filter.tag = filter.tag.as_deref().map(key);
        Ok(filter)
    }

    /// Returns a function that checks everything but `q`.
    pub(super) fn test<'a>(
        &'a self,
        state: &'a State,
        organization: OrganizationId,
        now_ms: u64,
    ) -> impl Fn(&Customer) -> bool + 'a {
        let donors_to = |fund| funds::given(state, organization).remove(&fund).unwrap_or_default().donors;
        let donors: Option<HashSet<CustomerId>> = self.fund.map(donors_to);
        move |customer| {
            donors.as_ref().is_none_or(|donors| donors.contains(&customer.id)) && self.matches(state, customer, now_ms)
        }
    }

    fn matches(&self, state: &State, customer: &Customer, now_ms: u64) -> bool {
        let (details, visits) =
            (&customer.details, std::cell::LazyCell::new(|| state.visit_outlines(customer.id, now_ms)));
        let any = |is_wanted: &dyn Fn(&Visit<'_>) -> bool| visits.iter().any(is_wanted);
        let is_lapsed = |months: u16| {
            let is_old = |last: &Showtime| last.details.starts_at_ms + u64::from(months) * MONTH_MS < now_ms;
            attended(&visits).1.is_some_and(is_old) && !any(&|visit| visit.is_upcoming)
        };
        let is_coming = |days: u16| {
            any(&|visit| {
                visit.is_upcoming && visit.showtime.details.starts_at_ms < now_ms + u64::from(days) * limits::DAY_MS
            })
        };
        let has_balance = |balance| {
            let orders: Vec<_> = state.orders_in_memory_of_customer(customer.id).collect();
            let totals = TotalsJson::new(state, customer.id, &orders, &[], now_ms);
            let amounts = match balance {
                Balance::Unpaid => totals.unpaid,
                Balance::Owed => totals.owed,
                Balance::Credit => totals.credit,
            };
            !amounts.is_empty()
        };
        let is_member = || {
            let mut own = state
                .running_memberships(customer.id, now_ms)
                .filter(|one| self.scheme.is_none_or(|id| id == one.scheme));
            let house_ms = state.house_ms(customer.organization, now_ms);
            let end_ms = self.lapsing_days.map(|days| house_ms + u64::from(days) * limits::DAY_MS);
            own.any(|one| end_ms.is_none_or(|end_ms| one.ends_at_ms <= end_ms && !state.is_renewed(one)))
        };
        (self.scheme.is_none() && self.lapsing_days.is_none() || is_member())
            && self.tag.as_ref().is_none_or(|wanted| details.profile.tags.iter().any(|tag| key(tag) == *wanted))
            && self.institution.is_none_or(|wanted| wanted == details.is_institution)
            && self.access_needs.is_none_or(|wanted| wanted != details.profile.access_needs.is_empty())
            && self.consent.is_none_or(|channel| state.may_market(customer.id, channel.into()))
            && self.bought.is_none_or(|id| any(&|visit| visit.showtime.event == id && visit.is_paid))
            && self.came.is_none_or(|id| any(&|visit| visit.showtime.event == id && visit.came))
            && self.visits.is_none_or(|min| attended(&visits).0 >= min)
            && self.lapsed_months.is_none_or(is_lapsed)
            && self.coming_days.is_none_or(is_coming)
            && self.balance.is_none_or(has_balance)
    }
}
