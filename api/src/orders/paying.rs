//! How a caller wants to pay for an order. Deliberately not here: whether the amount allows it (`costs`).

use booking::bank::transfers::Transfer;
use booking::books::tenders::Method;
use booking::command::{Offered, Pay, PayRest};
use booking::ids::{HoldId, OrganizationId, PaymentId};
use booking::keys::Scope;
use booking::rules_version;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::view::BoxOfficeKind;
use crate::action::Action;
use crate::app::App;
use crate::books::tenders::{TenderBody, tendering};
use crate::merchants::method;
use crate::names;
use crate::problem::{Kind, Problem};
use crate::time::Time;

/// The payment methods of an order that costs nothing, and of one that is paid by bank transfer.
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
    /// For the provider: where to send the buyer afterwards; a page of this cluster.
    #[schema(value_type = Option<String>, max_length = 2000)]
    return_url: Option<Box<str>>,
    /// For the provider: the payment token that the buyer's browser received, if any; otherwise the buyer pays on the
    /// provider's page.
    #[schema(value_type = Option<String>, max_length = 200)]
    token: Option<Box<str>>,
    /// The codes of up to five gift vouchers, which pay what they can.
    #[serde(default)]
    gift_vouchers: Vec<String>,
}

impl App {
    /// What the payment provider is called; empty if there is none.
    pub(crate) fn payment_method(&self) -> &str {
        self.config.payments.as_ref().map_or("", |payments| &payments.method)
    }

    /// Whether an address is of the cluster's own pages: buyers are sent nowhere else.
    fn is_ours(&self, url: &str) -> bool {
        self.config.public_urls.iter().any(|ours| {
            url.strip_prefix(ours.as_str()).is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', '?', '#']))
        })
    }
}

/// How it is paid, and the organization if it is staff who sell.
pub(super) async fn pay(
    app: &App,
    action: &Action,
    body: PaymentBody,
    hold: Option<HoldId>,
) -> Result<(Pay, Option<OrganizationId>), Problem> {
    if &*body.method == "box_office" {
        let organization = action.caller.staff(Scope::Sell)?.organization;
        if body.return_url.is_some() || body.token.is_some() || !body.gift_vouchers.is_empty() {
            return Err(wrong(
                "/payment",
                "an order paid at the box office cannot have a return_url, token or gift_vouchers".to_owned(),
            ));
        }
        let pay = match (body.kind, body.tenders) {
            (Some(BoxOfficeKind::Cash), None) => Pay::Cash,
            (Some(BoxOfficeKind::Comp), None) => Pay::Comp,
            (None, Some(tenders)) => {
                // Without the hold, the rules refuse or repeat their answer, and the currency does not matter.
                let currency = app.find(|state| Some(state.hold(hold?)?.places.currency)).await?;
                let tendering = tendering(tenders, currency);
                // While a cluster is being upgraded, the desk can still take cash, as it always could.
                let is_cash = matches!(&*tendering.offered, [Offered { method: Method::Cash, amount: None, .. }]);
                let is_upgraded = app.cluster.state().meta().rules_version >= rules_version::BOOKS;
                if is_cash && !is_upgraded { Pay::Cash } else { Pay::Desk(Box::new(tendering)) }
            }
            (None | Some(_), _) => {
                return Err(Problem::malformed("body", "/payment/kind", "expected cash or comp, or tenders instead"));
            }
        };
        return Ok((pay, Some(organization)));
    }
    let (gifts, rest) = remote(app, body, method::seller(app, hold).await?)?;
    let pay = match rest {
        PayRest::Online { id, return_url, token } if gifts.is_empty() => Pay::Online { id, return_url, token },
        PayRest::Nothing
            if gifts.is_empty() && app.cluster.state().meta().rules_version >= rules_version::FREE_ORDERS =>
        {
            Pay::Free
        }
        PayRest::Nothing if gifts.is_empty() => {
            Pay::Online { id: app.mint(PaymentId::mint), return_url: None, token: None }
        }
        PayRest::Nothing | PayRest::Online { .. } | PayRest::Transfer => Pay::Remote { gifts, rest },
    };
    Ok((pay, action.caller.organization_with(&[Scope::Sell])))
}

fn wrong(pointer: &str, detail: String) -> Problem {
    Kind::RuleViolated.detail(detail).with("pointer", pointer)
}

/// How somebody pays from home: the codes of gift vouchers, and the way for the rest.
pub(crate) fn remote(
    app: &App,
    body: PaymentBody,
    seller: Option<OrganizationId>,
) -> Result<(Vec<Box<str>>, PayRest), Problem> {
    let ours = method::expected(app, seller, &body.method);
    if ![FREE, TRANSFER].contains(&&*body.method) && (ours.is_empty() || *body.method != *ours) {
        let only = "only box_office, transfer, or free for orders that cost nothing".to_owned();
        let takes = if ours.is_empty() { only } else { format!("{ours}, transfer and box_office") };
        return Err(wrong("/payment/method", format!("this cluster accepts the payment methods {takes}")));
    }
    if body.kind.is_some() || body.tenders.is_some() {
        return Err(wrong(
            "/payment/kind",
            "only an order paid at the box office can have a kind or tenders".to_owned(),
        ));
    }
    if let Some(url) = body.return_url.as_deref().filter(|url| !app.is_ours(url)) {
        let ours = app.config.public_urls.join(", ");
        return Err(wrong("/payment/return_url", format!("{url} is not a URL of this cluster: {ours}")));
    }
    let rest = match &*body.method {
        FREE => PayRest::Nothing,
        TRANSFER => PayRest::Transfer,
        _ => PayRest::Online { id: app.mint(PaymentId::mint), return_url: body.return_url, token: body.token },
    };
    Ok((body.gift_vouchers.iter().map(|typed| names::code(typed)).collect(), rest))
}

/// An order can be paid by bank transfer.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct OfferedTransfer {
    pay_by: Time,
}

impl From<Transfer> for OfferedTransfer {
    fn from(transfer: Transfer) -> Self {
        Self { pay_by: Time(transfer.pay_by_ms) }
    }
}
