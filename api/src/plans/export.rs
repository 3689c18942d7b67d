//! `/api/v1/plans/{plan}/export`: a plan in the open format that can be imported again. Nothing is lost: importing an
//! export gives the same plan with the same hash. Positions are the plan's own: zones and rows are at the origin.

use axum::extract::State as Shared;
use booking::ids::PlanId;
use booking::plan::{Area, Plan, Point, Row, Seat};
use serde_json::Value;

use super::form::{AreaForm, CategoryForm, Extra, PlanForm, Position, RADIUS, RowForm, SeatForm, Size, ZoneForm};
use crate::app::App;
use crate::hex::hex;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::visibility;

fn milli(value: i32) -> f64 {
    f64::from(value) / 1_000.0
}

fn position(at: Point) -> Position {
    Position { x: milli(at.x_milli), y: milli(at.y_milli) }
}

/// Members that were kept as text; nothing if there were none.
fn extra(text: &str) -> Extra {
    match serde_json::from_str(text) {
        Ok(Value::Object(members)) => members,
        Ok(_) | Err(_) => Extra::new(),
    }
}

fn category(plan: &Plan, index: Option<u16>) -> &str {
    index.and_then(|i| plan.categories.get(usize::from(i))).map_or("", |c| &c.name)
}

fn seat(plan: &Plan, seat: &Seat) -> SeatForm {
    let mut extra = extra(&seat.extra);
    let radius = extra.remove("radius").and_then(|r| r.as_f64()).unwrap_or(RADIUS);
    SeatForm {
        seat_guid: (&*seat.id).into(),
        seat_number: (&*seat.number).into(),
        position: position(seat.at),
        category: category(plan, Some(seat.category)).into(),
        radius: Some(radius),
        attributes: seat.attribute_names().map(str::to_owned).collect(),
        extra,
        ..SeatForm::default()
    }
}

fn row(plan: &Plan, row: &Row) -> RowForm {
    let seats = plan.seats.get(row.first as usize..(row.first + row.len) as usize).unwrap_or_default();
    RowForm {
        row_number: (&*row.label).into(),
        seats: seats.iter().map(|s| seat(plan, s)).collect(),
        extra: extra(&row.extra),
        ..RowForm::default()
    }
}

fn area(plan: &Plan, area: &Area) -> AreaForm {
    let mut extra = extra(&area.shape);
    let at = extra.remove("position");
    let number = |name: &str| at.as_ref().and_then(|p| p.get(name)).and_then(Value::as_f64).unwrap_or_default();
    AreaForm {
        area_id: (&*area.id).into(),
        name: (&*area.name).into(),
        capacity: area.capacity,
        category: category(plan, area.category).into(),
        position: Position { x: number("x"), y: number("y") },
        extra,
        ..AreaForm::default()
    }
}

/// The plan in the open form.
pub fn form(plan: &Plan) -> PlanForm {
    let zones = (0_u16..).zip(&plan.sections).map(|(index, section)| ZoneForm {
        name: (&*section.name).into(),
        zone_id: (&*section.id).into(),
        rows: plan.rows.iter().filter(|r| r.section == index).map(|r| row(plan, r)).collect(),
        areas: plan.areas.iter().filter(|a| a.section == index).map(|a| area(plan, a)).collect(),
        extra: extra(&section.extra),
        ..ZoneForm::default()
    });
    let categories = plan.categories.iter().map(|c| CategoryForm {
        name: (&*c.name).into(),
        color: (&*c.color).into(),
        extra: extra(&c.extra),
    });
    PlanForm {
        name: (&*plan.name).into(),
        size: Size { width: milli(plan.size.x_milli), height: milli(plan.size.y_milli) },
        categories: categories.collect(),
        zones: zones.collect(),
        focal_point: Some(position(plan.focal_point)),
        extra: extra(&plan.extra),
    }
}

#[utoipa::path(get, path = "/api/v1/plans/{plan}/export", tag = "Seating", summary = "Export a seating plan",
    description = "Returns the plan in the open format it can be imported from, including members that Usher does not \
        know. Importing it again gives the same plan with the same hash.",
    responses((status = 200, description = "The plan in the open format", body = Object)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<PlanId>, reading: Reading) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    let organization = reading.caller.authorized()?.organization;
    let (plan, index) = {
        let state = app.cluster.state();
        let plan = visibility::plan(&state, &reading.caller, id).filter(|p| p.organization == organization);
        (plan.ok_or_else(|| Kind::NotFound.problem())?.clone(), state.index())
    };
    // A large plan takes a while to write: not on a thread that serves.
    let etag = format!("\"{}-x\"", hex(&plan.hash));
    let bytes = app.readers.read(move || serde_json::to_vec(&form(&plan))).await?;
    let bytes = bytes.map_err(|_| Kind::Internal.problem())?;
    Ok(Reply::bytes("application/json", bytes.into()).at(index).tagged(etag, "private, no-cache"))
}
