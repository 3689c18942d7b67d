//! Samples of what an organization's shop shows: its links and translations, transparent logos and companions' prices.

use std::collections::BTreeMap;

use booking::catalogue::images::EventImage;
use booking::command::AddImage;
use booking::identity::brand::Link;
use booking::{Added, Command, Record};

use super::{IMAGE, add_image, event, image, image_file, organizations, prices, showtime};

pub(super) fn commands_with_added_fields() -> [Command; 1] {
    [Command::AddImage(AddImage { transparent: Added(Some(image_file())), ..add_image() })]
}

pub(super) fn records() -> [Record; 4] {
    let (mut organization, mut event, mut image) = (organizations::organization(), event(), image());
    let brand = &mut organization.brand;
    *brand.icon = Some(EventImage { image: IMAGE, alt: "i".into() });
    *brand.phone = Some("1".into());
    *brand.links = Some([Link { label: "l".into(), url: "https://u".into() }].into());
    *brand.translations = Some([("de".into(), BTreeMap::from([("a".into(), "b".into())]))].into());
    *event.details.summaries = Some([("de".into(), "s".into())].into());
    *image.transparent = Some(image_file());
    let (mut showtime, mut prices) = (showtime(), prices());
    *prices.tiers[0].types[0].companion = Some(());
    showtime.details.prices = prices.into();
    [
        Record::Organization(organization.into()),
        Record::Event(event.into()),
        Record::Image(image.into()),
        Record::Showtime(showtime.into()),
    ]
}
