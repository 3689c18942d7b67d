//! Values that many features read and write as JSON: times, amounts, prices, places, names and people. This folder
//! imports no feature folder.

pub(crate) mod gaps;
pub(crate) mod money;
pub(crate) mod names;
pub(crate) mod people;
pub(crate) mod places;
pub(crate) mod presales;
pub(crate) mod prices;
pub(crate) mod public_price;
pub(crate) mod time;

/// Serde needs a function for a field whose default is true.
pub(crate) const fn yes() -> bool {
    true
}
