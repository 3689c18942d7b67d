//! `PUT /api/v1/showtimes/{showtime}/choice`: lets the buyers of a cancelled or postponed showtime choose.

use axum::extract::State as AxumState;
use booking::command::OfferChoice;
use booking::finance::refunds::choice::{BuyerChoice, ChoiceDefault};
use booking::ids::ShowtimeId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{ShowtimeJson, view};
use crate::app::{App, random_u128};
use crate::http::problem::Problem;
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;

/// What buyers get who have not chosen. `keep` is for a postponed showtime, whose tickets then stay valid.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ChoiceDefault)]
enum DefaultJson {
    Refund,
    Credit,
    Keep,
}

/// Until the deadline, buyers can exchange their tickets without a fee, or have them refunded in full or as credit.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = BuyerChoice)]
pub(crate) struct ChoiceJson {
    /// Between an hour and 365 days ahead.
    until: Time,
    default: DefaultJson,
}

impl ChoiceJson {
    pub(crate) fn new(choice: &BuyerChoice) -> Self {
        let default = match choice.default {
            ChoiceDefault::Refund => DefaultJson::Refund,
            ChoiceDefault::Credit => DefaultJson::Credit,
            ChoiceDefault::Keep => DefaultJson::Keep,
        };
        Self { until: Time(choice.until_ms), default }
    }

    pub(super) fn into_choice(self) -> BuyerChoice {
        let default = match self.default {
            DefaultJson::Refund => ChoiceDefault::Refund,
            DefaultJson::Credit => ChoiceDefault::Credit,
            DefaultJson::Keep => ChoiceDefault::Keep,
        };
        BuyerChoice { until_ms: self.until.0, default, secret: random_u128() }
    }
}

#[utoipa::path(put, path = "/api/v1/showtimes/{showtime}/choice", tag = "Catalogue", summary = "Offer buyers a choice",
    description = "For a showtime that is cancelled or postponed, and whose refunds have not begun. Its buyers get an \
        e-mail, and another if the choice is changed. Refunding the showtime ends the choice.",
    request_body = ChoiceJson, responses((status = 200, description = "The showtime", body = ShowtimeJson)))]
pub(crate) async fn write(
    AxumState(app): AxumState<App>,
    Id(showtime): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let choice = request.json::<ChoiceJson>()?.into_choice();
    let written = app.write(&request, organization, OfferChoice { organization, showtime, choice }).await?;
    let (showtime, now_ms) = (&written.reply, app.now_ms());
    let json = view(&app, &app.cluster.state(), showtime, true, now_ms);
    written.ok(&json)
}
