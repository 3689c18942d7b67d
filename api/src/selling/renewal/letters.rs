//! `/api/v1/packages/{package}/letters`: invitations to print, for subscribers without an e-mail address.

use axum::extract::State as AxumState;
use booking::customers::CustomerDetails;
use booking::ids::{PackageId, RightId};
use booking::messages::MessageKind;
use booking::selling::packages::renewal::{RightMessage, SeatRight};
use composer::Addressee;
use documents::renewal::subscriber_name;
use serde::Deserialize;

use super::own_package;
use super::view::email;
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::{Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::messages::letters::print_envelopes;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct LettersQuery {
    right: Option<RightId>,
    #[serde(default)]
    all: bool,
}

#[utoipa::path(get, path = "/api/v1/packages/{package}/letters", tag = "Packages", summary = "Print renewal letters",
    description = "A letter for each open right without an e-mail address, in the subscriber's language, with their \
        address and their code. The most senior first. To tick letters off, use `/letters`.",
    params(("right" = Option<String>, Query, description = "Only for this right, even if it has an e-mail address"),
        ("all" = Option<bool>, Query, description = "For those with an e-mail address too")),
    responses((status = 200, description = "The letters as a PDF. The second type is for generated clients.",
        content((String = "application/pdf"), (String = "application/octet-stream")))))]
pub(crate) async fn print(
    AxumState(app): AxumState<App>,
    Id(id): Id<PackageId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let LettersQuery { right: only, all } = request.query()?;
    let organization = request.caller.authorized()?.organization;
    own_package(&app, organization, id).await?;
    print_envelopes(&app, organization, move |app, state| {
        let is_wanted = |right: &SeatRight| only.map_or(all || email(state, right).is_none(), |id| right.id == id);
        let addressee = |right: &SeatRight| {
            let kind =
                MessageKind::SeatRight(RightMessage { organization, right: right.id, news: right.offer_news() }.into());
            let letters = vec![app.messages.composer.letter(state, organization, &kind, app.now_ms())?];
            let by_name =
                || CustomerDetails { name: subscriber_name(state, right).into(), ..CustomerDetails::default() };
            let customer = right.customer.and_then(|id| state.customer(id));
            Some(vec![Addressee { details: customer.map_or_else(by_name, |one| one.details.clone()), letters }])
        };
        (1..).zip(state.rights_in(id).filter(|right| is_wanted(right)).filter_map(|right| addressee(right))).collect()
    })
    .await
}
