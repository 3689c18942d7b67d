//! Legacy commands. Each was a copy of an existing command with one more value, which is now a field of that command.

use serde::de::{Error as _, VariantAccess};

use crate::Added;
use crate::command::{Access, Command, CreateEvent, PlaceHold, RefundOrder, UpdateEvent};

const CREATE_EVENT_WITH_INTERVALS: u32 = 104;
const UPDATE_EVENT_WITH_INTERVALS: u32 = 105;
const PLACE_STAFF_HOLD: u32 = 106;
const REFUND_TO_GIFT: u32 = 124;
const PLACE_QUEUED_HOLD: u32 = 130;

pub(crate) const fn has_number(number: u32) -> bool {
    matches!(
        number,
        CREATE_EVENT_WITH_INTERVALS
            | UPDATE_EVENT_WITH_INTERVALS
            | PLACE_STAFF_HOLD
            | REFUND_TO_GIFT
            | PLACE_QUEUED_HOLD
    )
}

/// Decodes a command whose number is not in the command table.
pub(crate) fn read<'de, V: VariantAccess<'de>>(number: u32, variant: V) -> Result<Command, V::Error> {
    let hold_with = |hold: PlaceHold, access| Command::PlaceHold(hold.with_access(access));
    Ok(match number {
        CREATE_EVENT_WITH_INTERVALS => {
            let (create, intervals) = variant.newtype_variant()?;
            Command::CreateEvent(CreateEvent { intervals: Added(Some(intervals)), ..create })
        }
        UPDATE_EVENT_WITH_INTERVALS => {
            let (update, intervals) = variant.newtype_variant()?;
            Command::UpdateEvent(UpdateEvent { intervals: Added(Some(intervals)), ..update })
        }
        PLACE_STAFF_HOLD => {
            let (organization, hold, overrides) = variant.newtype_variant()?;
            hold_with(hold, Access::Staff { organization, overrides })
        }
        REFUND_TO_GIFT => {
            let (refund, gift) = variant.newtype_variant()?;
            Command::RefundOrder(Box::new(RefundOrder { gift: Added(Some(gift)), ..refund }))
        }
        PLACE_QUEUED_HOLD => {
            let (hold, entrance) = variant.newtype_variant()?;
            hold_with(hold, Access::Queue(entrance))
        }
        _ => return Err(V::Error::custom(format_args!("there is no command with the number {number}"))),
    })
}
