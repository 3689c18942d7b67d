//! `/api/v1/showtimes/{showtime}/sale-alerts`: signing up for an e-mail when tickets go on sale.
//! `booking::messages::sale_alerts` decides when it is sent.

use axum::extract::State as AxumState;
use booking::command::AskAlert;
use booking::ids::ShowtimeId;
use serde::Deserialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::people;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = AskSaleAlert)]
pub(crate) struct AlertBody {
    /// Optional when signed in: by default the account's address.
    #[serde(default)]
    #[schema(value_type = Option<String>, format = "email", max_length = 200)]
    email: Option<Box<str>>,
    /// Language of the e-mail (BCP 47).
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 100)]
    language: Option<Box<str>>,
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/sale-alerts", tag = "Catalogue",
    summary = "Request an e-mail before tickets go on sale",
    description = "For showtimes whose sale has not started. The e-mail is sent half an hour before the sale starts, \
        even if that time changes, and not at all if the showtime is cancelled. The response does not reveal whether \
        the address was already on the list.", request_body = AlertBody,
    responses((status = 202, description = "An e-mail will be sent")))]
pub(crate) async fn ask(
    AxumState(app): AxumState<App>,
    Id(showtime): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let body: AlertBody = request.json()?;
    let account_email = request.caller.proved().map(|session| session.user.email.clone());
    let email = match (&body.email, account_email.clone()) {
        (Some(email), _) => people::parse_email("/email", email)?,
        (None, Some(account_email)) => account_email,
        (None, None) => return Err(Problem::malformed("body", "/email", "an e-mail address is required")),
    };
    if account_email.is_none_or(|account_email| !account_email.eq_ignore_ascii_case(&email)) {
        app.http.email_attempts.admit(&email, request.client_ip())?;
        request.limit_message_rate(&app)?;
    }
    let organization = app.must_find(|state| state.showtime(showtime).map(|showtime| showtime.organization)).await?;
    let command = AskAlert { showtime, email, language: body.language };
    Ok(app.commit(&request, organization, command).await?.accepted())
}
