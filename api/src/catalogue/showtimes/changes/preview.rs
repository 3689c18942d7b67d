//! What a change to showtimes would do, as JSON.

use axum::extract::State as AxumState;
use booking::State;
use booking::catalogue::changes::customers::Customers;
use booking::catalogue::changes::warnings::{Warning, place_count};
use booking::catalogue::changes::{Preview, Row};
use booking::identity::audit::compare_showtimes;
use booking::ids::ShowtimeId;
use booking::messages::contacts::Channel;
use booking::selling::inventory::PlaceState;
use serde::Serialize;
use utoipa::ToSchema;

use super::{ChangeBody, read_change};
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::response::ApiResponse;
use crate::http::write_request::LargeWriteRequest;
use crate::identity::audit_changes::ChangeJson;
use crate::json::money::MoneyJson;
use crate::json::time::Time;
use crate::messages::editor::inline_pictures;

const TO_PHONE_MAX: usize = 2_000;

#[derive(Serialize, ToSchema)]
#[schema(as = ChangePreview)]
struct PreviewJson {
    fingerprint: String,
    /// In the order of the request.
    showtimes: Vec<RowJson>,
    /// Those of the included showtimes. Null if you may not read orders.
    customers: Option<CustomersJson>,
    /// What one of them will get. Its links do not work.
    email: Option<EmailJson>,
    has_mail_server: bool,
}

#[derive(Serialize, ToSchema)]
#[schema(as = ChangePreviewRow)]
struct RowJson {
    #[schema(value_type = String)]
    id: ShowtimeId,
    title: String,
    starts_at: Time,
    zone: String,
    included: bool,
    /// Whether it can be undone for ten minutes.
    delayed: bool,
    /// Empty if it would stay as it is.
    changes: Vec<ChangeJson>,
    sold: u32,
    places_before: u32,
    places_after: u32,
    warnings: Vec<WarningJson>,
    /// Why the change is not possible.
    refusal: Option<RefusalJson>,
}

#[derive(Serialize, ToSchema)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[schema(as = ChangeWarning)]
enum WarningJson {
    /// The change would overwrite prices that differ from those of `prices_of`, or from those of most of the showtimes.
    OwnPrices,
    /// The showtime would overlap with another in its venue, or be on sale twice. Without an end, it lasts two hours.
    Clash {
        title: String,
        starts_at: Time,
    },
    FewerPlaces {
        count: u32,
    },
    /// Sold or held seats get another label, position, kind or view. Whoever's ticket reads differently is told.
    MovedSeats {
        count: u32,
    },
    /// More places would be left without a price.
    UnpricedPlaces {
        count: u32,
    },
    OtherVenue,
    InThePast,
}

#[derive(Serialize, ToSchema)]
#[schema(as = ChangeRefusal)]
struct RefusalJson {
    /// As in a problem, or `places-in-use` if the plan would remove held, sold or blocked places or change their price.
    reason: Option<String>,
    detail: String,
}

#[derive(Serialize, ToSchema)]
#[schema(as = ChangeCustomers)]
struct CustomersJson {
    by_email: usize,
    /// Orders and reservations without an e-mail address.
    without_email: usize,
    /// Up to 2,000 of those that have a name or a phone number. Without a mail server, the other buyers follow.
    to_phone: Vec<PhoneJson>,
    reservations: usize,
    pending_orders: usize,
    /// One for each currency.
    refunds: Vec<RefundSumsJson>,
}

#[derive(Serialize, ToSchema)]
#[schema(as = CustomerToPhone)]
struct PhoneJson {
    name: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    email: Option<String>,
    phone: Option<String>,
}

#[derive(Serialize, ToSchema)]
#[schema(as = ChangeRefunds)]
struct RefundSumsJson {
    total: MoneyJson,
    /// The part for orders that were paid online, which goes back by itself.
    online: MoneyJson,
    /// The part that is unpaid, written off or charged back. The rest is paid out by staff, or goes back to gift
    /// vouchers.
    unpaid: MoneyJson,
}

#[derive(Serialize, ToSchema)]
#[schema(as = ChangeEmail)]
struct EmailJson {
    to: String,
    subject: String,
    text: String,
    html: String,
}

fn title(state: &State, id: ShowtimeId) -> String {
    let event = state.showtime(id).and_then(|showtime| state.event(showtime.event));
    event.map_or_default(|event| event.details.title.to_string())
}

fn row_json(state: &State, row: &Row) -> RowJson {
    let (id, before) = (row.before.id, &row.before.details);
    let warning = |warning: &Warning| match *warning {
        Warning::OwnPrices => WarningJson::OwnPrices,
        Warning::Clash(other, at_ms) => WarningJson::Clash { title: title(state, other), starts_at: Time(at_ms) },
        Warning::FewerPlaces(count) => WarningJson::FewerPlaces { count },
        Warning::MovedSeats(count) => WarningJson::MovedSeats { count },
        Warning::UnpricedPlaces(count) => WarningJson::UnpricedPlaces { count },
        Warning::OtherVenue => WarningJson::OtherVenue,
        Warning::InThePast => WarningJson::InThePast,
    };
    let refusal = row.refusal().map(|rejection| {
        let problem = Problem::rejected(rejection, None);
        let reason = problem.field("reason").and_then(serde_json::Value::as_str);
        RefusalJson { reason: reason.map(str::to_owned), detail: problem.message().to_owned() }
    });
    let [places_before, places_after] =
        [before.plan, row.after.plan].map(|id| state.plan(id).map_or(0, |plan| place_count(plan)));
    RowJson {
        id,
        title: title(state, id),
        starts_at: Time(before.starts_at_ms),
        zone: before.zone.to_string(),
        included: row.is_included,
        delayed: row.is_delayed,
        changes: compare_showtimes(before, &row.after).iter().map(ChangeJson::new).collect(),
        sold: state.inventory(id).map_or(0, |inventory| inventory.total().get(PlaceState::Sold)),
        places_before,
        places_after,
        warnings: row.warnings.iter().map(warning).collect(),
        refusal,
    }
}

fn customers_json(customers: Customers, has_mail_server: bool) -> CustomersJson {
    let Customers { by_email, without_email, with_email, reservations, pending_orders, refunds } = customers;
    let known = without_email.iter().filter(|buyer| !buyer.name.is_empty() || buyer.phone.is_some());
    let known = known.chain(with_email.iter().filter(|_| !has_mail_server)).take(TO_PHONE_MAX);
    let to_phone = known.map(|b| PhoneJson {
        name: b.name.to_string(),
        email: (!b.email.is_empty()).then(|| b.email.to_string()),
        phone: b.phone.as_deref().map(str::to_owned),
    });
    let refunds = refunds.into_iter().map(|(currency, sums)| {
        let [total, online, unpaid] = [sums.total, sums.online, sums.unpaid].map(|sum| MoneyJson::new(sum, currency));
        RefundSumsJson { total, online, unpaid }
    });
    let (to_phone, refunds) = (to_phone.collect(), refunds.collect());
    CustomersJson { by_email, without_email: without_email.len(), to_phone, reservations, pending_orders, refunds }
}

#[utoipa::path(post, path = "/api/v1/showtime-changes/preview", tag = "Catalogue",
    summary = "Preview a change to showtimes", description = "Changes nothing. Ask again after changing an `include`.",
    request_body = ChangeBody, responses((status = 200, description = "What would change", body = PreviewJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    LargeWriteRequest(request): LargeWriteRequest,
) -> Result<ApiResponse, Problem> {
    let (change, state, index) = Box::pin(read_change(&app, &request, request.json()?)).await?;
    let (shows_customers, now_ms) = (request.caller.can_read_orders(change.organization), app.now_ms());
    let (composer, has_mail_server) = (app.messages.composer.clone(), app.config.sends(&state, Channel::Email));
    let compute = move || {
        let preview = Preview::new(&state, change, now_ms).map_err(|rejection| Problem::rejected(&rejection, None))?;
        let first = shows_customers.then(|| preview.first_email(&state, index, now_ms)).flatten();
        let json = PreviewJson {
            fingerprint: format!("{:032x}", preview.fingerprint()),
            showtimes: preview.rows.iter().map(|row| row_json(&state, row)).collect(),
            customers: shows_customers
                .then(|| customers_json(Customers::of(&state, preview.included(), preview.refunds), has_mail_server)),
            email: None,
            has_mail_server,
        };
        Ok::<_, Problem>((
            json,
            first.and_then(|(after, sent)| Some((sent.to.to_string(), composer.preview(&after, &sent)?))),
        ))
    };
    let (mut json, email) = app.finance.report_pool.run(compute).await??;
    if let Some((to, email)) = email {
        let html = inline_pictures(&app, &email).await;
        json.email = Some(EmailJson { to, subject: email.subject, text: email.text, html });
    }
    Ok(ApiResponse::ok(&json)?.at_index(index))
}
