//! The extras, donations, memberships and gift voucher that a request for an order or for its price asks for.

use booking::command::{ExtraQuantity, NewDonation, NewLines, NewMembership};
use booking::finance::payments::remote::GiftPurchase;
use booking::identity::api_keys::Scope;
use booking::ids::{ExtraId, FundId, HoldId, MembershipId, OrderId, SchemeId, ShowtimeId};
use serde::Deserialize;
use utoipa::ToSchema;

use super::paying::Seller;
use crate::app::App;
use crate::catalogue::price_defaults::house_currency;
use crate::finance::gift_vouchers;
use crate::http::problem::{Kind, Problem};
use crate::http::write_request::WriteRequest;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = WantedExtra)]
pub(crate) struct WantedExtraBody {
    #[schema(value_type = String)]
    id: ExtraId,
    /// The name of a variant, if the extra has any.
    #[schema(value_type = Option<String>, max_length = 64)]
    variant: Option<Box<str>>,
    #[schema(minimum = 1, maximum = 500)]
    quantity: u32,
    /// Needed if the tickets are for several showtimes.
    #[schema(value_type = Option<String>)]
    showtime: Option<ShowtimeId>,
}

impl WantedExtraBody {
    /// `only` is the showtime of the tickets, if they have just one.
    fn parse(&self, nth: usize, only: Option<ShowtimeId>) -> Result<(ShowtimeId, ExtraQuantity), Problem> {
        let missing = || Problem::malformed("body", &format!("/extras/{nth}"), "missing field `showtime`");
        let wanted = ExtraQuantity { id: self.id, variant: self.variant.clone(), quantity: self.quantity };
        Ok((self.showtime.or(only).ok_or_else(missing)?, wanted))
    }

    pub(crate) fn for_hold(all: &[Self], showtime: ShowtimeId) -> Result<Box<[ExtraQuantity]>, Problem> {
        let own = |(nth, body): (usize, &Self)| match body.parse(nth, Some(showtime))? {
            (named, wanted) if named == showtime => Ok(wanted),
            _ => Err(Problem::malformed("body", &format!("/extras/{nth}/showtime"), "expected that of the hold")),
        };
        all.iter().enumerate().map(own).collect()
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewDonation)]
pub(super) struct DonationBody {
    #[schema(value_type = String)]
    fund: FundId,
    /// In minor units.
    #[schema(minimum = 1)]
    amount: i64,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = WantedGift)]
pub(super) struct GiftBody {
    /// In minor units.
    amount: i64,
    #[serde(default)]
    #[schema(max_length = 500)]
    message: String,
    /// Only for staff: the code, if it is already printed on a card. Random by default.
    code: Option<String>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = WantedMembership)]
pub(super) struct MembershipBody {
    #[schema(value_type = String)]
    scheme: SchemeId,
    /// A gift is not for the buyer, who gets a link to pass on.
    #[serde(default)]
    gift: bool,
    /// A greeting to the recipient of a gift.
    #[serde(default)]
    #[schema(max_length = 500)]
    message: String,
    /// The buyer has asked for the benefits to start at once, and has been told that what they save is set off if they
    /// withdraw. Without this, the benefits start as well, but such a withdrawal waits for staff.
    #[serde(default)]
    start_requested: bool,
}

pub(super) struct LinesBody {
    pub(super) memberships: Vec<MembershipBody>,
    pub(super) extras: Vec<WantedExtraBody>,
    pub(super) donations: Vec<DonationBody>,
    pub(super) gift: Option<GiftBody>,
    pub(super) adds_to: Option<OrderId>,
}

impl LinesBody {
    /// Checks the caller's access to `adds_to`. The lines are `None` if the request has none.
    pub(super) async fn parse(
        self,
        app: &App,
        request: &WriteRequest,
        holds: &[HoldId],
    ) -> Result<(Option<NewLines>, Seller), Problem> {
        let Self { extras, donations, memberships, gift, adds_to } = self;
        if extras.is_empty() && donations.is_empty() && memberships.is_empty() && gift.is_none() && adds_to.is_none() {
            return Ok((None, Seller::OfHold(holds.first().copied())));
        }
        // The holds, the order or the fund may just have been created through another node.
        app.cluster.linearizable().await?;
        if let Some(id) = adds_to {
            super::authorize_change(app, request, id).await?;
        }
        let state = app.cluster.state();
        let mut showtimes: Vec<ShowtimeId> = match adds_to.and_then(|id| state.order(id)) {
            Some(order) => order.sold().map(|sold| sold.showtime).collect(),
            None => holds.iter().filter_map(|id| Some(state.hold(*id)?.showtime)).collect(),
        };
        showtimes.dedup();
        let has_package = holds.iter().any(|id| state.hold(*id).is_some_and(|hold| hold.package.is_some()));
        // Without any ticket, the rules say what is wrong.
        let only = (showtimes.len() <= 1 && !has_package).then(|| showtimes.first().copied().unwrap_or_default());
        let extras = extras.iter().enumerate().map(|(nth, body)| body.parse(nth, only)).collect::<Result<_, _>>()?;
        let (seller, currency) = match (holds.first(), adds_to) {
            (Some(hold), _) => (Seller::OfHold(Some(*hold)), None),
            (None, Some(id)) => (Seller::OfOrder(id), None),
            (None, None) => {
                let scheme = memberships.first().and_then(|wanted| state.scheme(wanted.scheme));
                let of_fund = || Some(state.fund(donations.first()?.fund)?.organization);
                let organization = request
                    .caller
                    .organization_with(&[Scope::Sell])
                    .or_else(of_fund)
                    .or(scheme.map(|one| one.organization));
                let unknown =
                    || Kind::NotFound.detail("an order without holds needs a fund or a membership scheme that exists");
                let organization = organization.ok_or_else(unknown)?;
                let no_currency =
                    || Kind::RuleViolated.detail("the organization has no showtime, and so no currency yet");
                let of_scheme = scheme.and_then(|one| Some(one.details.price?.currency));
                let currency = of_scheme.or_else(|| house_currency(&state, organization)).ok_or_else(no_currency)?;
                (Seller::Known(organization, currency), Some(currency))
            }
        };
        if gift.as_ref().is_some_and(|gift| gift.code.is_some()) {
            // A buyer who could choose a code could also find out which codes exist.
            let organization = match seller {
                Seller::OfHold(hold) => hold.and_then(|id| Some(state.hold(id)?.organization)),
                Seller::OfOrder(id) => state.order(id).map(|order| order.organization),
                Seller::Known(organization, _) => Some(organization),
            };
            let staff = request.caller.staff(Scope::Sell)?;
            organization.map_or(Ok(()), |organization| staff.must_work_for(organization))?;
        }
        drop(state);
        let purchase = |body: &GiftBody| GiftPurchase {
            gift: gift_vouchers::new_gift(app, body.code.as_deref()),
            message: body.message.trim().into(),
        };
        let gift = gift.map(|body| (purchase(&body), body.amount));
        let donations = donations.iter().map(|one| NewDonation { fund: one.fund, amount: one.amount }).collect();
        let new = |one: &MembershipBody| NewMembership {
            id: app.mint(MembershipId::mint),
            scheme: one.scheme,
            is_gift: one.gift,
            message: booking::Added(Some(one.message.trim()).filter(|text| !text.is_empty()).map(Box::from)),
            starts_on_request: booking::Added(one.start_requested.then_some(())),
        };
        if let Some(nth) = memberships.iter().position(|one| !one.gift && !one.message.trim().is_empty()) {
            return Err(Problem::malformed(
                "body",
                &format!("/memberships/{nth}/message"),
                "only a gift has a message",
            ));
        }
        let memberships = memberships.iter().map(new).collect();
        Ok((Some(NewLines { extras, donations, gift, adds_to, currency, memberships }), seller))
    }
}
