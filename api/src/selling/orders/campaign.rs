//! The campaign of a new order, from the `utm_source` and `utm_campaign` of the link that its buyer followed.

use booking::selling::orders::Campaign;
use booking::{Added, rules_version};
use search::names::tidy;

use crate::app::App;

/// Case is ignored, because links are typed by hand. During an upgrade the sale matters more than its campaign.
pub(super) fn parse(app: &App, source: Option<&str>, name: Option<&str>) -> Added<Box<Campaign>, 11> {
    let [source, name]: [Box<str>; 2] = [source, name].map(|text| tidy(text.unwrap_or_default()).to_lowercase().into());
    let is_given = !(source.is_empty() && name.is_empty());
    let is_kept = is_given && app.cluster.state().meta().rules_version >= rules_version::CAMPAIGNS;
    Added(is_kept.then(|| Box::new(Campaign { source, name })))
}
