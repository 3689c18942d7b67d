//! `/api/v1/packages/{package}/letters`: invitations to print, for subscribers without an e-mail address.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::ids::{PackageId, RightId};
use documents::renewal::letter::{self, Letter};
use serde::Deserialize;

use super::view::needs_letter;
use super::{on_copy, own_package};
use crate::app::App;
use crate::catalogue::programme::base_url;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::selling::tickets::PDF;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct LettersQuery {
    right: Option<RightId>,
    #[serde(default)]
    all: bool,
}

#[utoipa::path(get, path = "/api/v1/packages/{package}/letters", tag = "Packages", summary = "Print renewal letters",
    description = "One page for each open right without an e-mail address, in the subscriber's language, with their \
        address and their code. The most senior first.",
    params(("right" = Option<String>, Query, description = "Only for this right, even if it has an e-mail address"),
        ("all" = Option<bool>, Query, description = "For those with an e-mail address too")),
    responses((status = 200, description = "The letters", content((String = "application/pdf")))))]
pub(crate) async fn print(
    AxumState(app): AxumState<App>,
    Id(id): Id<PackageId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let LettersQuery { right: only, all } = request.query()?;
    own_package(&app, request.caller.authorized()?.organization, id).await?;
    let (fonts, tokens, url) =
        (Arc::clone(&app.selling.fonts), Arc::clone(&app.tokens), format!("{}/renew", base_url(&app)));
    let file = on_copy(&app, move |state, (_, now_ms)| {
        let wanted =
            state.rights_in(id).filter(|right| only.map_or(all || needs_letter(state, right), |id| right.id == id));
        let letters =
            wanted.filter_map(|right| Letter::new(state, right, &url, tokens.right(right).to_string(), now_ms));
        let letters: Vec<_> = letters.collect();
        if letters.is_empty() {
            return Err(Kind::Conflict.detail(
                "there is no letter to print: only subscribers who have been invited, and have not answered, get one",
            ).with_reason("no-letters"));
        }
        letter::render(&fonts, letters).map_err(|error| {
            tracing::error!(?error, "cannot write renewal letters as a PDF");
            Kind::Internal.problem()
        })
    });
    Ok(ApiResponse::bytes(PDF, file.await?.into()))
}
