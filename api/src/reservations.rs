//! `/api/v1/reservations`: holds that are kept under a name. They are collected by ordering the hold, and cancelled by
//! releasing it.

use std::sync::Arc;

use axum::extract::State as Shared;
use booking::State;
use booking::command::Reserve;
use booking::holds::Hold;
use booking::ids::{HoldId, ShowtimeId};
use booking::reply::Reserved;
use booking::reservations::{Reservation, Until};
use search::names::{Part, tidy};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::books::lister;
use crate::holds::{self, HoldJson};
use crate::lists::{ListQuery, Page};
use crate::looking::{Found, look};
use crate::orders::view::BuyerJson;
use crate::outcome::Outcome;
use crate::people;
use crate::places::House;
use crate::problem::Problem;
use crate::reading::Reading;
use crate::reply::Reply;
use crate::time::Time;

/// Minutes before the show at which a reservation ends, unless staff say otherwise.
const MINUTES_BEFORE: u32 = 60;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ReservationBody {
    #[schema(value_type = String)]
    hold: HoldId,
    name: String,
    /// For a confirmation and a reminder.
    #[serde(default)]
    email: String,
    phone: Option<String>,
    language: Option<String>,
    #[serde(default)]
    note: String,
    until: Option<Time>,
    /// Instead of `until`: minutes before the show; 60 by default.
    minutes_before: Option<u32>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Reservation)]
pub(crate) struct ReservationJson<'a> {
    hold: HoldJson<'a>,
    name: &'a str,
    email: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    phone: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    language: Option<&'a str>,
    note: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    minutes_before: Option<u32>,
    title: &'a str,
    starts_at: Time,
    zone: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    by: Option<&'a str>,
    made_at: Time,
}

/// A reservation with all that is shown of it.
struct Shown {
    reservation: Arc<Reservation>,
    hold: Arc<Hold>,
    house: House,
    by: Option<String>,
}

impl Shown {
    fn of(state: &State, reservation: &Arc<Reservation>, hold: &Arc<Hold>) -> Option<Self> {
        let house = House::of_places(state, hold.showtime, &hold.places)?;
        let by = state.name_of(reservation.by).map(str::to_owned);
        Some(Self { reservation: reservation.clone(), hold: hold.clone(), house, by })
    }

    fn view(&self) -> ReservationJson<'_> {
        let Reservation { buyer, note, until, made_at_ms, .. } = &*self.reservation;
        let details = &self.house.showtime.details;
        ReservationJson {
            hold: holds::view(&self.house, &self.hold, None, None),
            name: &buyer.name,
            email: &buyer.email,
            phone: buyer.phone.as_deref(),
            language: buyer.language.as_deref(),
            note,
            minutes_before: if let Until::BeforeStart(minutes) = until { Some(*minutes) } else { None },
            title: self.house.title(),
            starts_at: Time(details.starts_at_ms),
            zone: &details.zone,
            by: self.by.as_deref(),
            made_at: Time(*made_at_ms),
        }
    }
}

#[utoipa::path(post, path = "/api/v1/reservations", tag = "Desk and books", summary = "Keep a hold under a name",
    description = "Repeat it for the same hold to change the reservation. Order the hold to collect it; release it to cancel.",
    request_body = ReservationBody, responses((status = 201, description = "The reservation", body = ReservationJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let ReservationBody { hold, name, email, phone, language, note, until, minutes_before } = action.json()?;
    let until = match (until, minutes_before) {
        (Some(_), Some(_)) => {
            return Err(Problem::malformed("body", "/until", "give until or minutes_before, not both"));
        }
        (Some(until), None) => Until::Time(until.0),
        (None, minutes) => Until::BeforeStart(minutes.unwrap_or(MINUTES_BEFORE)),
    };
    let (phone, language) = (phone.map(Into::into), language.map(Into::into));
    let buyer = people::buyer(&BuyerJson { name: name.into(), email: email.into(), phone, language })?;
    let reserve = Reserve { organization, hold, buyer, note: tidy(&note).into(), until };
    let answer = app.propose(&action, organization, reserve).await?;
    let Reserved { reservation, hold } = answer.reply()?;
    let shown = app.after(answer.index, |state| Shown::of(state, reservation, hold)).await?;
    Ok(Reply::created(&shown.view())?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/reservations", tag = "Desk and books", summary = "List reservations",
    params(("showtime" = Option<String>, Query, description = "Only for this showtime"),
        ("buyer" = Option<String>, Query, description = "Part of the name, e-mail address or phone number")),
    responses((status = 200, description = "A page of reservations", body = Page<ReservationJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let (organization, query) = lister(&app, &reading, &["showtime", "buyer"]).await?;
    let showtime: Option<ShowtimeId> = ListQuery::filter("showtime", query.showtime.as_ref())?;
    let wanted = query.buyer.as_deref().map(Part::of);
    let take = |state: &State, after: Option<HoldId>, most: usize| {
        let from = after.map_or(HoldId(0), |after| HoldId(after.0.saturating_add(1)));
        let keyed = |of: &Arc<Reservation>| (of.hold, of.clone());
        match showtime {
            Some(showtime) => state.reservations_at(showtime, from).take(most).map(keyed).collect(),
            None => state.reservations_of(organization, from).take(most).map(keyed).collect(),
        }
    };
    let wants = |of: &Arc<Reservation>| {
        let texts = [&*of.buyer.name, &of.buyer.email, of.buyer.phone.as_deref().unwrap_or_default()];
        of.organization == organization && wanted.as_ref().is_none_or(|part| texts.iter().any(|text| part.is_in(text)))
    };
    let bounds = (query.after()?, query.limit()?, booking::limits::RESERVATIONS_MAX + 1);
    let Found { things, next, index } = look(&app, bounds, take, wants).await;
    let shown: Vec<Shown> = {
        let state = app.cluster.state();
        things.iter().filter_map(|of| Shown::of(&state, of, state.hold(of.hold)?)).collect()
    };
    let page = Page { items: shown.iter().map(Shown::view).collect(), next_cursor: next.map(|id| id.to_string()) };
    Ok(Reply::ok(&page)?.at(index))
}
