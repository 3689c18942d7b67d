//! The campaign of a new order, from the `utm_source` and `utm_campaign` of the link that its buyer followed.

use booking::Added;
use booking::selling::orders::Campaign;
use search::names::tidy;

/// Case is ignored, because links are typed by hand.
pub(super) fn parse(source: Option<&str>, name: Option<&str>) -> Added<Box<Campaign>, 11> {
    let [source, name]: [Box<str>; 2] = [source, name].map(|text| tidy(text.unwrap_or_default()).to_lowercase().into());
    let is_given = !(source.is_empty() && name.is_empty());
    Added(is_given.then(|| Box::new(Campaign { source, name })))
}
