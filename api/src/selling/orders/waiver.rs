//! Free places, waived fees and the reason for them as JSON.

use booking::selling::orders::Waiver;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// What staff give away with a sale at the box office. With the payment method `comp`, give only the reason.
#[derive(Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(as = Waiver)]
pub(crate) struct WaiverJson {
    /// Shown to staff and on the guest list.
    #[schema(value_type = String, max_length = 200, examples("Press"))]
    reason: Box<str>,
    /// This many of the dearest places cost nothing, and have no fees.
    free_places: u32,
    /// Whether all fees are waived.
    fees: bool,
}

impl WaiverJson {
    pub(crate) fn new(waiver: &Waiver) -> Self {
        Self { reason: waiver.reason.clone(), free_places: waiver.free_places, fees: waiver.waives_fees }
    }

    pub(crate) fn into_waiver(self) -> Waiver {
        Waiver { reason: self.reason.trim().into(), free_places: self.free_places, waives_fees: self.fees }
    }
}
