//! Golden samples for house seats, waivers, quotas, timed entry and messages to a run.

use std::sync::Arc;

use booking::catalogue::blocks::bulk::BlockTemplate;
use booking::catalogue::prices::PriceDefaults;
use booking::catalogue::prices::places::WithoutFees;
use booking::command::{Access, ChangeBlocks, Overrides, SetPriceDefaults};
use booking::ids::{MailingId, OrderId, PlanId};
use booking::messages::mailings::{Audience, Mailing, MailingKind, MailingStatus};
use booking::selling::orders::Waiver;
use booking::{Added, Command, Record};

use super::mailings::announcement;
use super::organizations::organization;
use super::{ORG, SHOW, event, hold, order, prices, showtime};
use crate::fixture;

fn waiver() -> Waiver {
    Waiver { reason: "r".into(), free_places: 2, waives_fees: true }
}

fn defaults() -> PriceDefaults {
    PriceDefaults { fees: prices().fees, taxes: prices().taxes, currency: "EUR".parse().ok() }
}

pub(super) fn commands() -> [Command; 4] {
    let templates = vec![BlockTemplate {
        reason: "r".into(),
        seats: ["s".into()].into(),
        areas: [("a".into(), 2)].into(),
        release_minutes_before: Added(None),
    }];
    let overrides = Overrides { blocked: Added(Some(())), ..Overrides::default() };
    let Command::PlaceOrder(mut sale) = fixture::sell(1, 2) else { unreachable!() };
    *sale.waiver = Some(waiver().into());
    [
        Command::ChangeBlocks(
            ChangeBlocks { organization: ORG, showtimes: vec![SHOW], templates, is_release: true }.into(),
        ),
        Command::SetPriceDefaults(SetPriceDefaults { organization: ORG, defaults: defaults() }.into()),
        Command::PlaceHold(
            fixture::empty_hold(1, SHOW, PlanId(2)).with_access(Access::Staff { organization: ORG, overrides }),
        ),
        Command::PlaceOrder(sale),
    ]
}

pub(super) fn records() -> [Record; 6] {
    let (mut event, mut showtime, mut hold, mut order) = (event(), showtime(), hold(), order());
    let (mut organization, mut announcement) = (organization(), announcement(Audience::Everybody));
    *event.details.descriptions = Some([("de".into(), "d".into())].into());
    *event.details.timed_entry = Some(());
    *Arc::make_mut(&mut showtime.details.prices).tiers[0].types[0].quota = Some(3);
    *hold.counts_for_quota = Some(());
    *hold.places.per_order.get_or_insert_default().without_fees = Some(WithoutFees::FreePlaces);
    *order.parts[0].places.per_order.get_or_insert_default().without_fees = Some(WithoutFees::AllPlaces);
    *order.waiver = Some(waiver().into());
    *organization.price_defaults = Some(defaults().into());
    *announcement.further_showtimes = Some([SHOW].into());
    let mailing = Mailing {
        id: MailingId(1),
        organization: ORG,
        showtime: SHOW,
        starts_at_ms: 2,
        kind: MailingKind::Message(announcement.into()),
        status: MailingStatus::Writing(OrderId(3)),
        written: 4,
        at_ms: 5,
        showtimes_done: Added(Some(1)),
    };
    [
        Record::Event(event.into()),
        Record::Showtime(showtime.into()),
        Record::Hold(hold.into()),
        Record::Order(order.into()),
        Record::Organization(organization.into()),
        Record::Mailing(mailing.into()),
    ]
}
