//! The files about venues, seating plans, events, performances, pictures and promo codes.

use booking::catalogue::images::Image;
use booking::catalogue::plans::Plan;
use booking::ids::VoucherId;
use documents::showtime_view::ShowtimeView;
use plan_import::export::open_format;
use serde_json::json;

use super::output::{Output, with};
use super::{Source, Written, file_name};
use crate::catalogue::{blocks, events, images, plans, showtimes, venues};
use crate::selling::{packages, promo_codes, queues, waitlist};

pub(super) const PICTURE_STEPS: u64 = 20;

pub(super) fn venues(source: &Source, output: &mut Output, name: &str) -> Written {
    let state = &source.state;
    let own = state.venues().filter(|venue| venue.organization == source.organization);
    let views = |id| json!(venues::views::ViewsJson::new(state, state.venue_views(id)));
    output.items(name, own.map(|venue| with(venues::view(state, venue), views(venue.id))))
}

pub(super) fn plans(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.plans().filter(|plan| plan.organization == source.organization);
    let file = |plan: &Plan| {
        let venue = source.state.venue(plan.venue).map_or("", |venue| &venue.details.name);
        format!("plans/{}--{}--{}.json", file_name(venue), file_name(&plan.name), plan.id)
    };
    let own: Vec<_> = own.map(|plan| (plan, file(plan))).collect();
    output.items(
        name,
        own.iter().map(|(plan, file)| with(plans::view(plan, Some(plan.id), None), json!({ "file": file }))),
    )?;
    own.iter().try_for_each(|(plan, file)| output.file(file, &serde_json::to_string(&open_format(plan))?))
}

pub(super) fn events(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.events().filter(|event| event.organization == source.organization);
    output.items(name, own.map(|event| events::event_json(event, *event.intervals, &source.state)))
}

pub(super) fn performances(source: &Source, output: &mut Output, name: &str) -> Written {
    let state = &source.state;
    let all = source.showtimes().map(|showtime| {
        let (id, view) = (showtime.id, ShowtimeView::current(state, showtime.id));
        let blocks = state.blocks_of(id).filter_map(|block| Some(blocks::block_json(block, view.as_ref()?)));
        let more = json!({
            "briefing": state.briefing(id),
            "blocks": blocks.collect::<Vec<_>>(),
            "waitlist_settings": state.waitlist(id).map(|list| waitlist::staff::SettingsJson::from_settings(&list.settings)),
            "queue_settings": state.queue(id).map(|queue| queues::settings::SettingsJson::from_settings(&queue.settings)),
        });
        with(showtimes::view(&source.app, state, showtime, true, source.now_ms), more)
    });
    output.items(name, all)
}

pub(super) fn own_pictures(source: &Source) -> impl Iterator<Item = &Image> {
    source.state.images().map(|image| &**image).filter(|image| image.organization == source.organization)
}

/// A picture that no node has any more is listed without its file, instead of making every export fail.
pub(super) fn pictures(source: &Source, output: &mut Output, name: &str) -> Written {
    let mut listed = Vec::new();
    for image in own_pictures(source) {
        let extension = if image.transparent.is_some() { "png" } else { "jpg" };
        let largest = image.transparent.as_ref().or(image.files.last());
        let largest = largest.map(|file| source.runtime.block_on(source.app.cluster.file(file.hash)));
        let file = largest.transpose()?.flatten().map(|bytes| (format!("pictures/{}.{extension}", image.id), bytes));
        if let Some((file, bytes)) = &file {
            output.binary(file, bytes)?;
        }
        output.advance(PICTURE_STEPS);
        let more = json!({ "file": file.map(|(file, _)| file) });
        listed.push(with(images::view(image, source.state.image_style(image.id)), more));
    }
    output.items(name, listed.iter())
}

pub(super) fn promo_codes(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.vouchers(VoucherId(0)).filter(|voucher| voucher.organization == source.organization);
    output.items(name, own.map(|voucher| promo_codes::view(voucher)))
}

pub(super) fn packages(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.packages_of(source.organization);
    output.items(name, own.map(|package| packages::view::view(&source.state, package, true, source.now_ms)))
}
