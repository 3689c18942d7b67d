//! Who a request is for. A customer proves that by signing in, on a known device or with a member's token, and staff
//! name them. An address that somebody types proves nothing.

use axum::http::HeaderMap;
use booking::ids::{CustomerId, OrganizationId};
use booking::selling::memberships::benefits::Beneficiary;
use booking::selling::presales::{self, Presale};
use booking::{State, identity::api_keys::Scope};

use crate::app::App;
use crate::http::caller::Caller;
use crate::http::problem::{Kind, Problem};
use crate::http::tokens::derived::claimed_id;

/// The header with a member's token, in the OpenAPI document.
#[derive(utoipa::IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "it only documents the header that `from_token` reads")]
pub(crate) struct MemberHeader {
    /// The token from the link in a member's or subscriber's e-mail, which lasts as long as they have that address.
    /// Signing in proves the same, but an address in `buyer` proves nothing
    #[param(rename = "X-Member-Token", nullable = false)]
    member_token: Option<String>,
}

/// An address that the caller has proved.
#[derive(Debug, Clone)]
pub(crate) struct Proved {
    /// Those who have it, oldest first. A member's token proves only its own.
    pub(crate) customers: Vec<CustomerId>,
    pub(crate) organization: OrganizationId,
    pub(crate) email: Box<str>,
}

impl Proved {
    /// The person who gains most: first by an open presale, and then by a membership.
    pub(crate) fn favoured(&self, state: &State, presales: &[Presale], now_ms: u64) -> Option<CustomerId> {
        self.customers.iter().copied().min_by_key(|id| {
            let who = Beneficiary { customer: Some(*id), joining: None };
            let from_ms = presales::for_beneficiary(state, presales, who, now_ms).unwrap_or(u64::MAX);
            let is_member = state.running_memberships(*id, now_ms).next().is_some();
            (from_ms.max(now_ms), !is_member, state.season_tickets_of_customer(*id).next().is_none())
        })
    }
}

/// A token lasts for as long as its customer has the address that it was sent to, or until staff replace it.
fn from_token(app: &App, state: &State, token: &str) -> Option<Proved> {
    let id: CustomerId = claimed_id(token, CustomerId::PREFIX)?;
    let (record, customer) = (state.customer_record(id)?, state.customer(id)?);
    let email =
        customer.details.emails.iter().find(|email| app.tokens.is_genuine(token, |keys| keys.member(record, email)))?;
    Some(Proved { customers: vec![customer.id], organization: customer.organization, email: email.clone() })
}

/// Without `organization`, only a token can say whose customer the caller is.
pub(crate) fn proved(
    app: &App,
    state: &State,
    (caller, headers): (&Caller, &HeaderMap),
    organization: Option<OrganizationId>,
) -> Result<Option<Proved>, Problem> {
    if let Some(token) = headers.get("x-member-token") {
        let invalid = || Kind::TokenInvalid.detail("this member's link is incomplete or no longer valid");
        let proved = token.to_str().ok().and_then(|token| from_token(app, state, token)).ok_or_else(invalid)?;
        if organization.is_none_or(|own| own == proved.organization) {
            return Ok(Some(proved));
        }
    }
    // A clerk's own membership must not reach the customer at the desk.
    let address = caller.proved().zip(organization.filter(|own| !caller.can_sell(*own)));
    Ok(address.and_then(|(proved, organization)| {
        let email = &proved.user.email;
        let customers: Vec<_> = state.customers_by_email(organization, email).map(|customer| customer.id).collect();
        (!customers.is_empty()).then(|| Proved { customers, organization, email: email.clone() })
    }))
}

/// What a request says about its beneficiary. An empty text takes the earlier one away.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Named<'a> {
    pub(crate) customer: Option<&'a str>,
    pub(crate) joining: Option<&'a str>,
}

fn parse<T: std::str::FromStr>(name: &str, text: &str) -> Result<Option<T>, Problem> {
    let wrong = |_| Problem::malformed("body", &format!("/{name}"), "expected an ID, or an empty string");
    (!text.is_empty()).then(|| text.parse().map_err(wrong)).transpose()
}

impl Named<'_> {
    /// Who has the benefits and the `presales` from now on, instead of `before`.
    pub(crate) fn beneficiary(
        self,
        app: &App,
        request: (&Caller, &HeaderMap),
        (organization, presales): (OrganizationId, &[Presale]),
        before: Beneficiary,
    ) -> Result<Beneficiary, Problem> {
        let joining = self.joining.map_or(Ok(before.joining), |text| parse("joining", text))?;
        if self.customer.is_none() && request.0.proved().is_none() && !request.1.contains_key("x-member-token") {
            return Ok(Beneficiary { joining, ..before });
        }
        let state = app.cluster.state();
        let own = if self.customer.is_some() && request.0.can_sell(organization) {
            None
        } else {
            proved(app, &state, request, Some(organization))?
        };
        let is_own = |id: &CustomerId| own.as_ref().is_some_and(|own| own.customers.contains(id));
        let customer = if let Some(text) = self.customer {
            if !text.parse().is_ok_and(|id| is_own(&id)) {
                request.0.staff(Scope::Sell)?.must_work_for(organization)?;
            }
            parse("customer", text)?
        } else {
            let favoured = || own.as_ref()?.favoured(&state, presales, app.now_ms());
            before.customer.filter(is_own).or_else(favoured).or(before.customer)
        };
        // The holds of a house without members stay small.
        let can_matter = !presales.is_empty() || state.schemes_of(organization).next().is_some();
        Ok(Beneficiary { customer: customer.filter(|_| can_matter), joining })
    }
}
