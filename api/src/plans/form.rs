//! The open plan format used in the industry, as Rust values: `json` reads it, and `csv`, `generate` and `export` write
//! it. `null` counts as absent, and a whole number can be written as 1.0. Deliberately not here: what any of it means.

use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Map, Value};

/// Members that the form does not name; kept as they are.
pub(super) type Extra = Map<String, Value>;

/// The radius that seats have unless they say otherwise.
pub(super) const RADIUS: f64 = 10.0;

/// Floats beyond this are not written out: they are no label that anybody typed.
const WRITTEN_OUT_MAX: f64 = 1e15;

/// A member that some programs write as `null` where others leave it out.
fn or_absent<'de, D: Deserializer<'de>, T: Default + Deserialize<'de>>(d: D) -> Result<T, D::Error> {
    Ok(Option::deserialize(d)?.unwrap_or_default())
}

/// A number of places, which some programs write as `30.0`.
fn places<'de, D: Deserializer<'de>>(d: D) -> Result<u32, D::Error> {
    let Some(number) = Option::<f64>::deserialize(d)? else { return Ok(0) };
    if number.fract() == 0.0 && (0.0..=f64::from(u32::MAX)).contains(&number) {
        #[expect(clippy::cast_sign_loss, reason = "it was looked at")]
        return Ok(number as u32);
    }
    Err(serde::de::Error::custom(format_args!("expected the number of places, not {number}")))
}

#[derive(Debug, Clone, Copy, Default, Deserialize, Serialize)]
pub(super) struct Position {
    #[serde(default, deserialize_with = "or_absent")]
    pub(super) x: f64,
    #[serde(default, deserialize_with = "or_absent")]
    pub(super) y: f64,
}

#[derive(Debug, Clone, Copy, Default, Deserialize, Serialize)]
pub(super) struct Size {
    #[serde(default, deserialize_with = "or_absent")]
    pub(super) width: f64,
    #[serde(default, deserialize_with = "or_absent")]
    pub(super) height: f64,
}

/// A label: a text, or a number as some exports write it.
#[derive(Debug, Clone, Default, Serialize)]
pub(super) struct Label(pub(super) String);

impl<'de> Deserialize<'de> for Label {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        match Value::deserialize(d)? {
            Value::String(text) => Ok(Self(text)),
            Value::Number(number) => Ok(Self(match number.as_f64() {
                Some(float) if number.is_f64() && float.fract() == 0.0 && float.abs() < WRITTEN_OUT_MAX => {
                    float.to_string()
                }
                _ => number.to_string(),
            })),
            Value::Null => Ok(Self::default()),
            Value::Bool(_) | Value::Array(_) | Value::Object(_) => {
                Err(serde::de::Error::custom("expected a string or a number"))
            }
        }
    }
}

impl From<&str> for Label {
    fn from(text: &str) -> Self {
        Self(text.to_owned())
    }
}

impl Label {
    /// What it says, if anything.
    pub(super) fn given(&self) -> Option<&str> {
        Some(self.0.trim()).filter(|t| !t.is_empty())
    }

    fn is_missing(&self) -> bool {
        self.0.is_empty()
    }
}

#[derive(Debug, Default, Deserialize, Serialize)]
pub struct PlanForm {
    #[serde(default)]
    pub(super) name: Label,
    #[serde(default, deserialize_with = "or_absent")]
    pub(super) size: Size,
    #[serde(default, deserialize_with = "or_absent")]
    pub(super) categories: Vec<CategoryForm>,
    pub(super) zones: Vec<ZoneForm>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) focal_point: Option<Position>,
    #[serde(flatten)]
    pub(super) extra: Extra,
}

#[derive(Debug, Default, Deserialize, Serialize)]
pub(super) struct CategoryForm {
    pub(super) name: Label,
    #[serde(default)]
    pub(super) color: Label,
    #[serde(flatten)]
    pub(super) extra: Extra,
}

#[derive(Debug, Default, Deserialize, Serialize)]
pub(super) struct ZoneForm {
    #[serde(default)]
    pub(super) name: Label,
    #[serde(default)]
    pub(super) zone_id: Label,
    #[serde(default, deserialize_with = "or_absent")]
    pub(super) position: Position,
    #[serde(default, deserialize_with = "or_absent")]
    pub(super) rows: Vec<RowForm>,
    #[serde(default, deserialize_with = "or_absent")]
    pub(super) areas: Vec<AreaForm>,
    #[serde(flatten)]
    pub(super) extra: Extra,
}

#[derive(Debug, Default, Deserialize, Serialize)]
pub(super) struct RowForm {
    #[serde(default)]
    pub(super) row_number: Label,
    #[serde(default, deserialize_with = "or_absent")]
    pub(super) position: Position,
    #[serde(default, deserialize_with = "or_absent")]
    pub(super) seats: Vec<SeatForm>,
    #[serde(flatten)]
    pub(super) extra: Extra,
}

#[derive(Debug, Default, Deserialize, Serialize)]
pub(super) struct SeatForm {
    #[serde(default)]
    pub(super) seat_guid: Label,
    #[serde(default, skip_serializing_if = "Label::is_missing")]
    pub(super) uuid: Label,
    #[serde(default)]
    pub(super) seat_number: Label,
    #[serde(default, deserialize_with = "or_absent")]
    pub(super) position: Position,
    #[serde(default)]
    pub(super) category: Label,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) radius: Option<f64>,
    #[serde(default, deserialize_with = "or_absent", skip_serializing_if = "Vec::is_empty")]
    pub(super) attributes: Vec<String>,
    #[serde(flatten)]
    pub(super) extra: Extra,
}

#[derive(Debug, Default, Deserialize, Serialize)]
pub(super) struct AreaForm {
    #[serde(default)]
    pub(super) area_id: Label,
    #[serde(default)]
    pub(super) name: Label,
    #[serde(default, skip_serializing_if = "Label::is_missing")]
    pub(super) uuid: Label,
    #[serde(default, deserialize_with = "places")]
    pub(super) capacity: u32,
    #[serde(default)]
    pub(super) category: Label,
    #[serde(default, deserialize_with = "or_absent")]
    pub(super) position: Position,
    #[serde(flatten)]
    pub(super) extra: Extra,
}
