//! Parses and validates the payment method of an order request. Whether the amount allows that method is checked in
//! `costs`.

use booking::command::{Pay, PayRest};
use booking::finance::bank_transfers::transfers::Transfer;
use booking::finance::money::Currency;
use booking::identity::api_keys::Scope;
use booking::ids::{HoldId, OrderId, OrganizationId, PaymentId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::payment_status::fill_return_url;
use super::view::BoxOfficeKind;
use crate::app::App;
use crate::finance::books::tenders::{TenderBody, tendering};
use crate::finance::merchants::method;
use crate::http::problem::{Kind, Problem};
use crate::http::write_request::WriteRequest;
use crate::json::names;
use crate::json::time::Time;

/// The payment method of an order that costs nothing.
pub(super) const FREE: &str = "free";
pub(super) const TRANSFER: &str = "transfer";

/// `box_office` (staff only), `free` (for orders that cost nothing, or that gift vouchers cover), `transfer` (to the
/// organization's bank account), or the name of the payment provider, such as `mock`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PaymentBody {
    #[schema(value_type = String, examples("mock", "box_office"))]
    pub(super) method: Box<str>,
    /// At the box office. `cash` is taken to the cent, without rounding.
    kind: Option<BoxOfficeKind>,
    /// At the box office, instead of `kind`.
    tenders: Option<Vec<TenderBody>>,
    /// For the provider: where to send the buyer afterwards; a page of this cluster. `{PAYMENT_STATUS_TOKEN}` in it is
    /// replaced with a token for `GET /api/v1/payment-status`. By default it is the cluster's first public URL.
    #[schema(value_type = Option<String>, max_length = 2000)]
    return_url: Option<Box<str>>,
    /// For the provider: the payment token that the buyer's browser received, if any; otherwise the buyer pays on the
    /// provider's page. With Stripe, it is the ID of a payment method (`pm_…`). If the bank asks the buyer to confirm,
    /// `payments[0].page` leads there. After a decline, cancel the order and place a new one.
    #[schema(value_type = Option<String>, max_length = 200)]
    token: Option<Box<str>>,
    /// The codes of up to five gift vouchers, which pay as much of the total as their balances cover.
    #[serde(default)]
    gift_vouchers: Vec<String>,
}

impl App {
    /// The name of the cluster's payment provider. Empty if there is none.
    pub(crate) fn payment_method(&self) -> &str {
        self.config.payments.as_ref().map_or("", |payments| &payments.method)
    }

    /// Whether a URL belongs to the cluster's own pages. Buyers are never redirected anywhere else.
    fn is_own_url(&self, url: &str) -> bool {
        self.config.public_urls.iter().any(|allowed| {
            url.strip_prefix(allowed.as_str()).is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', '?', '#']))
        })
    }
}

/// Where the selling organization and its currency are found.
#[derive(Clone, Copy)]
pub(crate) enum Seller {
    OfHold(Option<HoldId>),
    OfOrder(OrderId),
    Known(OrganizationId, Currency),
}

/// Converts the request's payment to the domain type. Also returns the organization if the seller is staff.
pub(crate) async fn parse_payment(
    app: &App,
    request: &WriteRequest,
    body: PaymentBody,
    seller: Seller,
    order: OrderId,
) -> Result<(Pay, Option<OrganizationId>), Problem> {
    if &*body.method == "box_office" {
        let organization = request.caller.staff(Scope::Sell)?.organization;
        if body.return_url.is_some() || body.token.is_some() || !body.gift_vouchers.is_empty() {
            return Err(invalid_field(
                "/payment",
                "an order paid at the box office cannot have a return_url, token or gift_vouchers".to_owned(),
            ));
        }
        let tenders = match (body.kind, body.tenders) {
            (Some(BoxOfficeKind::Comp), None) => return Ok((Pay::Comp, Some(organization))),
            (Some(BoxOfficeKind::Cash), None) => vec![TenderBody::cash()],
            (None, Some(tenders)) => tenders,
            (None | Some(_), _) => {
                return Err(Problem::malformed("body", "/payment/kind", "expected cash or comp, or tenders instead"));
            }
        };
        // If the hold is gone, the currency does not matter: the rules reject the order or, for a retry, return the
        // recorded reply.
        let currency = app
            .find(|state| match seller {
                Seller::OfHold(hold) => Some(state.hold(hold?)?.places.currency),
                Seller::OfOrder(id) => Some(state.order(id)?.total.currency),
                Seller::Known(_, currency) => Some(currency),
            })
            .await?;
        return Ok((Pay::Desk(Box::new(tendering(tenders, currency))), Some(organization)));
    }
    let organization = match seller {
        Seller::OfHold(hold) => method::seller(app, hold).await?,
        Seller::OfOrder(id) => app.cluster.state().order(id).map(|order| order.organization),
        Seller::Known(organization, _) => Some(organization),
    };
    let (gifts, rest) = parse_remote_payment(app, body, organization, order)?;
    let pay = match rest {
        PayRest::Online { id, return_url, token } if gifts.is_empty() => Pay::Online { id, return_url, token },
        PayRest::Nothing if gifts.is_empty() => Pay::Free,
        PayRest::Nothing | PayRest::Online { .. } | PayRest::Transfer => Pay::Remote { gifts, rest },
    };
    Ok((pay, request.caller.organization_with(&[Scope::Sell])))
}

fn invalid_field(pointer: &str, detail: String) -> Problem {
    Kind::RuleViolated.detail(detail).with("pointer", pointer)
}

/// Parses a payment made away from the box office: the gift voucher codes, and the method for the remainder.
pub(crate) fn parse_remote_payment(
    app: &App,
    body: PaymentBody,
    seller: Option<OrganizationId>,
    order: OrderId,
) -> Result<(Vec<Box<str>>, PayRest), Problem> {
    let allowed = method::expected(app, seller, &body.method);
    if ![FREE, TRANSFER].contains(&&*body.method) && (allowed.is_empty() || *body.method != *allowed) {
        let only = "only box_office, transfer, or free for orders that cost nothing".to_owned();
        let accepted = if allowed.is_empty() { only } else { format!("{allowed}, transfer and box_office") };
        return Err(invalid_field("/payment/method", format!("this cluster accepts the payment methods {accepted}")));
    }
    if body.kind.is_some() || body.tenders.is_some() {
        return Err(invalid_field(
            "/payment/kind",
            "only an order paid at the box office can have a kind or tenders".to_owned(),
        ));
    }
    if let Some(url) = body.return_url.as_deref().filter(|url| !app.is_own_url(url)) {
        let allowed = app.config.public_urls.join(", ");
        return Err(invalid_field("/payment/return_url", format!("{url} is not a URL of this cluster: {allowed}")));
    }
    let return_url = body.return_url.as_deref().map(|url| fill_return_url(app, url, order));
    let rest = match &*body.method {
        FREE => PayRest::Nothing,
        TRANSFER => PayRest::Transfer,
        _ => PayRest::Online { id: app.mint(PaymentId::mint), return_url, token: body.token },
    };
    Ok((body.gift_vouchers.iter().map(|typed| names::normalize_code(typed)).collect(), rest))
}

/// Present if the order can be paid by bank transfer, with the deadline for paying.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct OfferedTransfer {
    pay_by: Time,
}

impl From<Transfer> for OfferedTransfer {
    fn from(transfer: Transfer) -> Self {
        Self { pay_by: Time(transfer.pay_by_ms) }
    }
}
