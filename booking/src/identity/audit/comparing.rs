//! Compares a command with the record that it is about to replace, for the audit log.

use std::collections::{BTreeMap, BTreeSet};

use super::changes::FieldValue::{self, DurationMs, TimeMs};
use super::changes::{Comparison, FieldChange, changed, keyword, number, on_or_off, text};
use super::drafts::role_name;
use crate::catalogue::prices::vat;
use crate::catalogue::{Event, EventState, ShowtimeDetails, ShowtimeState, VenueDetails, Visibility};
use crate::command::{Command, UpdateEvent, UpdateOrder, UpdateOrganization};
use crate::finance::bank_transfers::BankAccount;
use crate::finance::money::Money;
use crate::identity::organizations::Organization;
use crate::selling::orders::Order;
use crate::selling::promo_codes::VoucherDetails;
use crate::selling::queues;
use crate::state::State;

#[expect(clippy::wildcard_enum_match_arm, reason = "the action of any other command says what it does")]
pub(super) fn changes(state: &State, command: &Command) -> Option<Vec<FieldChange>> {
    Some(match command {
        Command::UpdateShowtime(c) => showtime(&state.showtime(c.id)?.details, &c.details),
        Command::SetBriefing(_) => vec![changed("briefing")],
        Command::UpdateEvent(c) => event(state.event(c.id)?, c),
        Command::UpdateVenue(c) => venue(&state.venue(c.id)?.details, &c.details),
        Command::SetVenueNotes(_) => vec![changed("texts")],
        Command::SetVenueViews(_) => vec![changed("images")],
        Command::UpdateVoucher(c) => voucher(&state.voucher(c.id)?.details, &c.details),
        Command::UpdateOrganization(c) => organization(state.organization(c.id)?, c),
        Command::UpdateOrder(c) => order(state.order(c.order)?, c),
        Command::SetBankAccount(c) => bank_account(state.bank_account(c.organization)?, &c.account),
        Command::SetQueue(c) => {
            queue(&state.queue(c.showtime).map_or_default(|queue| queue.settings.clone()), &c.settings)
        }
        Command::SetRole(c) => Comparison::new(&state.user(c.user)?.role(c.organization), &c.role)
            .value("role", |role| role.map(|role| keyword(role_name(Some(role)))))
            .finish(),
        Command::SetPriceDefaults(c) => {
            let old = state.organization(c.organization)?.price_defaults.as_deref().cloned().unwrap_or_default();
            Comparison::new(&old, &c.defaults)
                .fact("fees", |d| &d.fees)
                .fact("taxes", |d| vat::with_kinds(&d.taxes))
                .finish()
        }
        Command::SetRetention(c) => Comparison::new(&state.retention_months(c.organization), &c.months)
            .value("months", |months| months.map(number))
            .finish(),
        _ => return None,
    })
}

pub fn showtime(old: &ShowtimeDetails, new: &ShowtimeDetails) -> Vec<FieldChange> {
    let state_name = |state| match state {
        ShowtimeState::Draft => "draft",
        ShowtimeState::OnSale => "on_sale",
        ShowtimeState::Closed => "closed",
        ShowtimeState::Postponed => "postponed",
        ShowtimeState::Cancelled => "cancelled",
    };
    let mut comparison = Comparison::new(old, new)
        .value("state", |s| keyword(state_name(s.state)))
        .value("starts_at", |s| TimeMs(s.starts_at_ms))
        .value("ends_at", |s| s.ends_at_ms.map(TimeMs))
        .value("zone", |s| text(&s.zone))
        .value("reason", |s| text(&s.reason))
        .value("on_sale_from", |s| s.on_sale_from_ms.map(TimeMs))
        .value("on_sale_until", |s| s.on_sale_until_ms.map(TimeMs))
        .value("hold_time", |s| DurationMs(s.hold_ttl_ms))
        .value("payment_time", |s| DurationMs(s.payment_time_ms))
        .value("extensions", |s| number(s.max_extensions))
        .value("places_per_order", |s| number(s.max_places_per_order))
        .value("places_per_buyer", |s| s.max_places_per_buyer.map(number))
        .fact("presales", ShowtimeDetails::presales)
        .fact("only_for", ShowtimeDetails::only_for)
        .fact("plan", |s| s.plan)
        .fact("single_seat_rule", |s| (s.orphan_rule, s.orphan_rule_until_percent))
        .fact("currency", |s| s.currency)
        .fact("fees", |s| {
            (&s.prices.fees, s.prices.tiers.iter().map(|tier| tier.fees).filter(|fees| *fees != 0).collect::<Vec<_>>())
        })
        .fact("taxes", |s| vat::with_kinds(&s.prices.taxes))
        .fact("ticket_types", |s| {
            let types = s.prices.tiers.iter().flat_map(|tier| tier.types.iter().map(move |t| (&tier.categories, t)));
            types
                .map(|(seats, t)| {
                    (
                        seats,
                        &t.description,
                        &t.early,
                        t.min_per_order,
                        t.max_per_order,
                        (t.hidden, t.desk_only),
                        t.quota,
                        t.companion,
                    )
                })
                .collect::<Vec<_>>()
        });
    let (before, after) = (prices(old), prices(new));
    for name in before.keys().chain(after.keys()).collect::<BTreeSet<_>>() {
        comparison = comparison.pair("price", Some(name), before.get(name).cloned(), after.get(name).cloned());
    }
    comparison.finish()
}

/// Each price by the names of its tier and its ticket type.
fn prices(details: &ShowtimeDetails) -> BTreeMap<String, FieldValue> {
    let mut prices = BTreeMap::new();
    for tier in &details.prices.tiers {
        for kind in &tier.types {
            let is_unnamed = kind.name.is_empty() || kind.name == tier.name;
            let name = if is_unnamed { tier.name.to_string() } else { format!("{}, {}", tier.name, kind.name) };
            prices.insert(name, FieldValue::Money(Money { amount: kind.price, currency: details.currency }));
        }
    }
    prices
}

fn event(old: &Event, c: &UpdateEvent) -> Vec<FieldChange> {
    let state_name = |state| match state {
        EventState::Draft => "draft",
        EventState::Published => "published",
        EventState::Archived => "archived",
    };
    Comparison::new(&old.details, &c.details)
        .value("title", |e| text(&e.title))
        .value("state", |e| keyword(state_name(e.state)))
        .value("visibility", |e| keyword(if e.visibility == Visibility::Public { "public" } else { "unlisted" }))
        .value("category", |e| text(&e.category))
        .value("age_limit", |e| e.age_limit.map(number))
        .pair("intervals", None, old.intervals.map(number), c.intervals.unwrap_or(*old.intervals).map(number))
        .fact("summary", |e| (&e.summary, &e.summaries))
        .fact("description", |e| (&e.description, &e.descriptions))
        .value("timed_entry", |e| on_or_off(e.timed_entry.is_some()))
        .fact("tags", |e| &e.tags)
        .fact("languages", |e| &e.languages)
        .fact("images", |e| &e.images)
        .fact("accessibility", |e| &e.accessibility)
        .fact("refunds", |e| &e.refunds)
        .fact("exchanges", |e| &e.exchanges)
        .fact("resale", |e| &e.resale)
        .fact("resale_same_price", |e| &e.resale_same_price)
        .fact("questions", |e| &e.questions)
        .finish()
}

fn venue(old: &VenueDetails, new: &VenueDetails) -> Vec<FieldChange> {
    Comparison::new(old, new)
        .value("name", |v| text(&v.name))
        .value("address", |v| text(&v.address))
        .value("city", |v| text(&v.city))
        .value("country", |v| text(&v.country))
        .value("zone", |v| text(&v.zone))
        .value("postcode", |v| v.postcode.as_deref().and_then(text))
        .fact("location", |v| v.geo)
        .finish()
}

fn voucher(old: &VoucherDetails, new: &VoucherDetails) -> Vec<FieldChange> {
    Comparison::new(old, new)
        .value("note", |v| text(&v.note))
        .fact("discount", |v| &v.discount)
        .value("max_uses", |v| v.max_uses.map(number))
        .value("valid_from", |v| v.from_ms.map(TimeMs))
        .value("valid_until", |v| v.until_ms.map(TimeMs))
        .fact("other", |v| (&v.scope, v.unlocks, v.block, v.max_uses_per_buyer, v.max_tickets))
        .finish()
}

fn organization(old: &Organization, c: &UpdateOrganization) -> Vec<FieldChange> {
    Comparison::new(&old.brand, &c.brand)
        .pair("name", None, text(&old.name), text(&c.name))
        .fact("colour", |b| b.accent)
        .fact("email", |b| &b.email)
        .fact("phone", |b| &b.phone)
        .fact("logo", |b| (&b.logo, &b.icon))
        .fact("poster", |b| &b.poster)
        .fact("texts", |b| (&b.texts, &b.links, &b.translations))
        .fact("seller", |b| &b.seller)
        .finish()
}

/// The values are personal data, which could not be erased from the log.
fn order(old: &Order, c: &UpdateOrder) -> Vec<FieldChange> {
    let differs = |new: &Option<Box<str>>, old: &str| new.as_deref().is_some_and(|new| new != old);
    let fields = [
        ("name", differs(&c.name, &old.buyer.name)),
        ("email", differs(&c.email, &old.buyer.email)),
        ("phone", differs(&c.phone, old.buyer.phone.as_deref().unwrap_or_default())),
        ("language", differs(&c.language, old.buyer.language.as_deref().unwrap_or_default())),
        ("note", differs(&c.note, &old.note)),
        ("answers", !c.answers.is_empty()),
    ];
    fields.into_iter().filter(|(_, differs)| *differs).map(|(field, _)| changed(field)).collect()
}

fn bank_account(old: &BankAccount, new: &BankAccount) -> Vec<FieldChange> {
    Comparison::new(old, new)
        .value("holder", |a| text(&a.holder))
        .value("iban", |a| text(&a.iban))
        .value("bic", |a| text(&a.bic))
        .value("offered", |a| on_or_off(a.is_offered))
        .value("days", |a| number(a.days))
        .value("grace_days", |a| number(a.grace_days))
        .value("share", |a| number(a.share))
        .fact("currency", |a| a.currency)
        .finish()
}

fn queue(old: &queues::Settings, new: &queues::Settings) -> Vec<FieldChange> {
    Comparison::new(old, new)
        .value("queue", |q| on_or_off(q.is_on))
        .value("paused", |q| on_or_off(q.is_paused))
        .value("rate", |q| number(q.rate_per_minute))
        .fact("other", |q| queues::Settings { is_on: false, is_paused: false, rate_per_minute: 0, ..q.clone() })
        .finish()
}
