//! `/api/v1/showtimes/{showtime}/sale-alerts`: signing up for an e-mail when tickets go on sale, and the text of that
//! e-mail. Deliberately not here: when it is sent (`booking::alerts`).

use axum::extract::State as Shared;
use booking::State;
use booking::alerts::Sale;
use booking::command::AskAlert;
use booking::ids::ShowtimeId;
use serde::Deserialize;
use utoipa::ToSchema;

use super::accepted;
use super::sheet::{Card, Sheet};
use super::words::Words as Common;
use crate::action::Action;
use crate::app::App;
use crate::people;
use crate::places::House;
use crate::problem::Problem;
use crate::programme::base;
use crate::reading::Id;
use crate::reply::Reply;
use crate::tickets::words::Words as TicketWords;

/// What the button says.
pub(super) fn label(language: &str) -> &'static str {
    match language {
        "de" => "Plätze wählen",
        "tr" => "Yerinizi seçin",
        _ => "Choose your seats",
    }
}

/// The e-mail as it is now; none once there is nothing to buy.
pub(super) fn sheet(app: &App, state: &State, id: ShowtimeId, language: Option<&str>) -> Option<Sheet> {
    let house = House::of(state, id)?;
    let (language, dates) = (Common::of(language).language, TicketWords::of(language));
    let details = &house.showtime.details;
    let sale = state.sale(&house.showtime, app.now_ms())?;
    let title = state.event(house.showtime.event).map(|event| event.details.title.to_string()).unwrap_or_default();
    let opens = match sale {
        Sale::Opens(from_ms) => dates.moment_of(from_ms, &details.zone),
        Sale::Open => String::new(),
    };
    let moment = dates.moment_of(details.starts_at_ms, &details.zone);
    let (day, time) = moment.rsplit_once(", ").unwrap_or((&moment, ""));
    let venue = state.venue(house.plan.venue).map(|venue| venue.details.name.to_string()).unwrap_or_default();
    Some(Sheet {
        language,
        from: state.organization(house.showtime.organization).map(|of| of.name.to_string()).unwrap_or_default(),
        facts: vec![
            ("event", title.as_str().into()),
            ("day", day.into()),
            ("time", time.into()),
            ("venue", venue.as_str().into()),
            ("opens", opens.into()),
        ],
        cards: vec![Card { title, lines: vec![moment, venue], link: None }],
        link: Some((label(language), format!("{}/s/{id}", base(app)))),
        ..Sheet::default()
    })
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = AskSaleAlert)]
pub(crate) struct AlertBody {
    /// Optional when signed in: by default the account's address.
    #[serde(default)]
    #[schema(value_type = Option<String>, format = "email", max_length = 200)]
    email: Option<Box<str>>,
    /// Language of the e-mail (BCP 47): English, German or Turkish.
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
    Shared(app): Shared<App>,
    Id(showtime): Id<ShowtimeId>,
    action: Action,
) -> Result<Reply, Problem> {
    let body: AlertBody = action.json()?;
    let own = action.caller.signed_in().map(|who| who.user.email.clone());
    let email = match (&body.email, own.clone()) {
        (Some(email), _) => people::address("/email", email)?,
        (None, Some(own)) => own,
        (None, None) => return Err(Problem::malformed("body", "/email", "an e-mail address is required")),
    };
    if own.is_none_or(|own| !own.eq_ignore_ascii_case(&email)) {
        app.lookups.admit(&email, action.peer())?;
        action.sends_letter(&app)?;
    }
    let organization = app.must_find(|state| state.showtime(showtime).map(|showtime| showtime.organization)).await?;
    let command = AskAlert { showtime, email, language: body.language };
    accepted(&app.propose(&action, organization, command).await?)
}
