//! What members do by themselves: see their card and their benefits, and activate a gift.

use std::collections::BTreeSet;

use axum::extract::State as AxumState;
use booking::catalogue::prices::{Per, PriceTier, TicketType};
use booking::command::ActivateMembership;
use booking::ids::{CustomerId, MembershipId, OrganizationId, PackageId, SchemeId, ShowtimeId};
use booking::selling::memberships::MembershipState;
use booking::selling::memberships::benefits::{Beneficiary, Entitlement};
use booking::selling::presales;
use documents::qr::QrMatrix;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::proof::{self, MemberHeader, Named};
use super::schemes::SchemeJson;
use super::view::MembershipJson;
use crate::app::App;
use crate::catalogue::programme::base_url;
use crate::catalogue::programme::sale::{Privileges, Sale};
use crate::catalogue::visibility;
use crate::customers::household::{self, NamedJson};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::tokens::derived::claimed_id;
use crate::http::write_request::WriteRequest;
use crate::json::people::{self, BuyerJson};
use crate::json::prices::{self, TierJson, TierPricesJson};
use crate::json::time::Time;
use crate::selling::promo_codes::DiscountJson;

#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct MemberQuery {
    /// Needed without `X-Member-Token`
    #[param(value_type = Option<String>)]
    organization: Option<OrganizationId>,
    /// Which of the people with the address. By default a member, if there is one
    #[param(value_type = Option<String>)]
    customer: Option<CustomerId>,
    #[param(ignore)]
    consistency: Option<Consistency>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OwnMemberships)]
struct MemberJson {
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[schema(value_type = String)]
    customer: CustomerId,
    name: String,
    /// The others with this address.
    household: Vec<NamedJson>,
    /// The address that the caller has proved.
    email: String,
    /// Those that have been started, oldest first.
    memberships: Vec<MembershipJson>,
    /// The schemes of those memberships, whether or not they are on sale.
    schemes: Vec<SchemeJson>,
    /// The packages in which the customer has a season ticket.
    #[schema(value_type = Vec<String>)]
    packages: BTreeSet<PackageId>,
}

#[utoipa::path(get, path = "/api/v1/member", tag = "Memberships", summary = "Get your own memberships",
    description = "For somebody who is signed in, is on a known device or has a member's token. 404 if the \
        organization does not know them.",
    params(MemberQuery, MemberHeader), responses((status = 200, description = "The member", body = MemberJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let query: MemberQuery = request.query()?;
    let state = app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let proved = proof::proved(&app, &state, (&request.caller, &request.headers), query.organization)?;
    let proved = proved.ok_or_else(|| Kind::NotFound.problem())?;
    let customer = query.customer.or_else(|| proved.favoured(&state, &[], app.now_ms()));
    let customer = customer.filter(|id| proved.customers.contains(id)).ok_or_else(|| Kind::NotFound.problem())?;
    let proof::Proved { customers, organization, email } = proved;
    let others = customers.into_iter().filter(|id| *id != customer);
    let mut own: Vec<_> = state.memberships_of_customer(customer).filter(|one| one.ends_at_ms > 0).collect();
    own.sort_by_key(|one| one.starts_at_ms);
    let schemes = state.schemes_of(organization).filter(|scheme| own.iter().any(|one| one.scheme == scheme.id));
    let seats = state.season_tickets_of_customer(customer).filter(|one| state.counts_as_subscriber(one, app.now_ms()));
    let json = MemberJson {
        organization,
        customer,
        household: others.filter_map(|id| NamedJson::for_address(&state, id, &email)).collect(),
        name: state.own_details(customer, &email).map_or_default(|details| details.name.into()),
        email: email.into(),
        memberships: own.iter().map(|one| MembershipJson::new(&state, one, app.now_ms()).with_qr_svg()).collect(),
        schemes: schemes.map(|scheme| SchemeJson::new(scheme)).collect(),
        packages: seats.map(|one| one.seat.package).collect(),
    };
    state.ok(&json)
}

#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct BenefitsQuery {
    /// As if the caller joined this scheme
    joining: Option<String>,
    /// For this customer. Only staff can name somebody whose address the caller has not proved
    customer: Option<String>,
    #[param(ignore)]
    consistency: Option<Consistency>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = MemberEntitlement)]
struct EntitlementJson {
    #[schema(value_type = String)]
    scheme: SchemeId,
    name: String,
    /// Absent if there is none at this showtime.
    #[serde(skip_serializing_if = "Option::is_none")]
    discount: Option<DiscountJson>,
    /// The IDs of the hidden ticket types that it unlocks.
    ticket_types: Vec<String>,
    /// How many tickets can have the discount or a hidden type: in all, and beside those that are held or sold.
    tickets: u32,
    tickets_left: u32,
    /// Only for a visit card: what is left of it over all showtimes.
    #[serde(skip_serializing_if = "Option::is_none")]
    visits_left: Option<u32>,
    waives_fees: bool,
    /// Whether the companion's free ticket is still to be had.
    free_companion: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = MemberBenefits)]
struct BenefitsJson {
    /// When the caller's earliest presale opens, as a member or a subscriber.
    #[serde(skip_serializing_if = "Option::is_none")]
    presale_from: Option<Time>,
    /// For this member or subscriber.
    sale: Sale,
    /// If the caller is among the showtime's `only_for`: how many more tickets they can have, beside those that are
    /// held.
    #[serde(skip_serializing_if = "Option::is_none")]
    holder_tickets_left: Option<u32>,
    memberships: Vec<EntitlementJson>,
    /// The showtime's price tiers, including the hidden ticket types that the memberships unlock.
    price_tiers: Vec<TierJson>,
    prices: Vec<TierPricesJson>,
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/benefits", tag = "Memberships",
    summary = "See what a member gets at a showtime", params(BenefitsQuery, MemberHeader),
    responses((status = 200, description = "The benefits", body = BenefitsJson)))]
pub(crate) async fn benefits(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let BenefitsQuery { joining, customer, consistency } = request.query()?;
    app.read(consistency.unwrap_or(Consistency::Linearizable)).await?;
    let showtime = app.must_find(|state| visibility::showtime(state, &request.caller, id).cloned()).await?;
    let (details, organization, now_ms) = (&showtime.details, showtime.organization, app.now_ms());
    let named = Named { customer: customer.as_deref(), joining: joining.as_deref() };
    let sale = (organization, &*details.privileged());
    let who = named.beneficiary(&app, (&request.caller, &request.headers), sale, Beneficiary::default())?;
    let state = app.cluster.state();
    let checked = who.check(&state, (organization, details.currency), request.caller.can_sell(organization));
    checked.map_err(|rejection| Problem::rejected(&rejection, None))?;
    let entitlements = state.entitlements(&showtime, who, &[], now_ms);
    let is_visible = |_: &PriceTier, found: &TicketType| {
        !found.hidden || (found.desk_only.is_none() && entitlements.iter().any(|one| one.scheme.unlocks(&found.id)))
    };
    let json = |one: &Entitlement| {
        let (benefits, discount) = (&one.scheme.details.benefits, one.terms.discount);
        EntitlementJson {
            scheme: one.scheme.id,
            name: one.scheme.details.name.to_string(),
            discount: discount
                .filter(|_| one.has_discount_at(&showtime))
                .map(|rule| DiscountJson::new(rule, Per::Ticket)),
            ticket_types: benefits.ticket_types.iter().map(ToString::to_string).collect(),
            tickets: benefits.tickets_per_showtime,
            tickets_left: one.tickets_left,
            visits_left: one.visits_left,
            waives_fees: one.terms.waives_fees,
            free_companion: one.has_companion_left,
        }
    };
    let presale_from_ms = presales::for_beneficiary(&state, details.presales(), who, now_ms);
    let holder_tickets_left = state.holder_tickets_left(&showtime, who, &[]);
    let is_holder = holder_tickets_left.is_some();
    let privileges = Privileges { presale_from_ms, sees_type: &is_visible, has_blocked_places: false, is_holder };
    let json = BenefitsJson {
        holder_tickets_left,
        presale_from: presale_from_ms.map(Time),
        sale: Sale::of_visitor(&app, &state, &showtime, privileges),
        memberships: entitlements.iter().map(json).collect(),
        price_tiers: prices::tiers(details, &is_visible),
        prices: prices::current_prices(&state, &showtime, &is_visible, now_ms),
    };
    Ok(ApiResponse::ok(&json)?.at_index(state.index()))
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = GiftMembershipActivation)]
pub(crate) struct ActivationBody {
    /// What follows the `#` in the gift's link.
    token: String,
    /// Who is to be the member. Without it, nothing changes.
    member: Option<BuyerJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GiftMembership)]
struct GiftJson {
    scheme: SchemeJson,
    months: u16,
    /// False once it has been activated or refunded.
    open: bool,
    /// The buyer's greeting.
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<String>,
    /// The gift's link as a QR code, in SVG, for printing.
    qr_svg: String,
}

#[utoipa::path(post, path = "/api/v1/gift-membership-activations", tag = "Memberships", summary = "Activate a gift membership",
    description = "Its period begins now, or when the member's present one ends. The card and the member's link are \
        e-mailed.", request_body = ActivationBody, responses((status = 200, description = "The gift", body = GiftJson)))]
pub(crate) async fn activate(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let ActivationBody { token, member } = request.json()?;
    let id = claimed_id(&token, MembershipId::PREFIX);
    let id = id.filter(|id| app.tokens.is_genuine(&token, |keys| keys.gift_membership(*id)));
    let id = id.ok_or_else(|| Kind::TokenInvalid.detail("this link is incomplete"))?;
    app.cluster.linearizable().await?;
    let organization = app.must_find(|state| Some(state.membership(id)?.organization)).await?;
    let link = QrMatrix::encode(&format!("{}/member#{token}", base_url(&app)));
    let qr_svg = link.map_or_default(|matrix| matrix.svg());
    let json = || {
        app.find_written(|state| {
            let membership = state.membership(id)?;
            let scheme = SchemeJson::new(state.scheme(membership.scheme)?);
            let (open, message) = (membership.state == MembershipState::Gift, state.gift_message(membership));
            Some(GiftJson {
                scheme,
                months: membership.months,
                open,
                message: message.map(str::to_owned),
                qr_svg: qr_svg.clone(),
            })
        })
    };
    let Some(member) = member else { return ApiResponse::ok(&json()?) };
    request.limit_message_rate(&app)?;
    let answer = member.if_name_differs;
    let mut member = people::parse_buyer(&member)?;
    if json()?.open {
        household::settle_who_is_meant(&app.cluster.state(), &request.caller, organization, &mut member, answer)?;
    }
    let written = app.write(&request, organization, ActivateMembership { id, member }).await?;
    written.ok(&json()?)
}
