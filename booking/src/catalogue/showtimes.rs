//! Creating and updating showtimes, and keeping the history of their prices.

use std::sync::Arc;

use crate::catalogue::plan_migration::{self, CategoryTiers, PlanMigration};
use crate::catalogue::plans::Plan;
use crate::catalogue::prices::check::{check as check_prices, check_tiers_kept};
use crate::catalogue::prices::{Prices, PricesId};
use crate::catalogue::venues::{check_plan, store_plan, zone};
use crate::catalogue::{Moved, Showtime, ShowtimeDetails, ShowtimeState, blocks};
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{CreateShowtime, ShowtimeTimes, UpdateShowtime, text};
use crate::finance::bank_transfers::transfers;
use crate::finance::refunds::choice::{BuyerChoice, ChoiceDefault};
use crate::finance::refunds::resale;
use crate::finance::refunds::showtime::RefundProgress;
use crate::ids::{EventId, OrganizationId, ShowtimeId};
use crate::messages::mailings::timetable;
use crate::messages::showtime::NotificationProgress;
use crate::messages::{self, sale_alerts};
use crate::operations::archive::ArchiveKey;
use crate::selling::holders;
use crate::selling::inventory::PlaceState;
use crate::selling::packages::renewal::recovering;
use crate::selling::waitlist::joining;
use crate::selling::{calls, presales, reservations};
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

pub(super) fn find(state: &State, id: ShowtimeId, organization: OrganizationId) -> Result<&Arc<Showtime>, Rejection> {
    state
        .catalogue
        .showtimes
        .get(&id)
        .filter(|s| s.organization == organization)
        .ok_or(Rejection::NotFound(Resource::Showtime))
}

pub(crate) fn plan_of(
    state: &State,
    d: &ShowtimeDetails,
    organization: OrganizationId,
) -> Result<Arc<Plan>, Rejection> {
    let plan = state.catalogue.plans.get(&d.plan).filter(|p| p.organization == organization);
    plan.cloned().ok_or(Rejection::NotFound(Resource::Plan))
}

fn check(state: &State, d: &ShowtimeDetails) -> Result<(), Rejection> {
    zone(&d.zone)?;
    check_show_period(d.starts_at_ms, d.ends_at_ms)?;
    check_sale_period(d.on_sale_from_ms, d.on_sale_until_ms)?;
    text::at_most("reason", &d.reason, limits::NAME_CHARS_MAX * 2)?;
    let (min, max) = (limits::HOLD_TTL_MIN_MS / 1_000, limits::HOLD_TTL_MAX_MS / 1_000);
    text::between("hold_ttl_seconds", d.hold_ttl_ms / 1_000, min, max)?;
    let (min, max) = (limits::PAYMENT_TIME_MIN_MS / 1_000, limits::PAYMENT_TIME_MAX_MS / 1_000);
    text::between("payment_time_seconds", d.payment_time_ms / 1_000, min, max)?;
    let max = if state.follows(rules_version::MORE_TIME) { limits::EXTENSIONS } else { limits::GRANTED_EXTENSIONS_MAX };
    text::between("max_extensions", d.max_extensions, 0, max)?;
    text::between("orphan_rule_until_percent", u32::from(d.orphan_rule_until_percent), 0, 100)?;
    text::between("max_places_per_buyer", d.max_places_per_buyer.unwrap_or(1), 1, limits::PLACES_PER_BUYER_MAX)?;
    text::between("max_places_per_order", d.max_places_per_order, 1, limits::PLACES_PER_ORDER_MAX)
}

/// Prepares a price change. If places may have been held at the current prices, archives those prices under their
/// version number.
fn reprice(state: &mut State, cx: &mut Context, id: ShowtimeId, new: &Arc<Prices>) {
    let Some(showtime) = state.catalogue.showtimes.get(&id) else { return };
    let (old, number, was_offered) = (showtime.details.prices.clone(), showtime.prices_version, showtime.was_offered);
    if old == *new || !was_offered {
        return;
    }
    state.catalogue.old_prices.insert(&mut cx.journal, PricesId { showtime: id, number }, old);
    state.catalogue.showtimes.update(&mut cx.journal, id, |showtime| showtime.prices_version = number + 1);
}

/// Stores prices that the showtime never had, such as those of imported tickets, unless they are there already. Their
/// version numbers count down from `u32::MAX`. Returns the number and the prices.
pub(crate) fn store_other_prices(
    state: &mut State,
    cx: &mut Context,
    showtime: ShowtimeId,
    prices: Prices,
) -> (u32, Arc<Prices>) {
    let mut id = PricesId { showtime, number: u32::MAX };
    while let Some(existing) = state.catalogue.old_prices.get(&id) {
        if **existing == prices {
            return (id.number, existing.clone());
        }
        id.number -= 1;
    }
    let prices = Arc::new(prices);
    state.catalogue.old_prices.insert(&mut cx.journal, id, prices.clone());
    (id.number, prices)
}

/// Records the progress of notifying a showtime's ticket holders. This is not an edit by staff, so the version is not
/// raised.
pub(crate) fn set_notifying(
    state: &mut State,
    cx: &mut Context,
    id: ShowtimeId,
    progress: Option<NotificationProgress>,
) {
    state.catalogue.showtimes.update(&mut cx.journal, id, |showtime| showtime.notifying = progress.map(Box::new));
}

/// Records the progress of refunding a cancelled showtime. This is not an edit by staff, so the version is not raised.
pub(crate) fn change_refunding(
    state: &mut State,
    cx: &mut Context,
    id: ShowtimeId,
    update: impl FnOnce(&mut Option<Box<RefundProgress>>),
) {
    state.catalogue.showtimes.update(&mut cx.journal, id, |showtime| update(&mut showtime.refunding));
}

/// The validated details and the plan of a showtime that is about to be created.
pub(crate) struct ValidatedShowtime {
    details: ShowtimeDetails,
    plan: Arc<Plan>,
    /// Whether the plan still has to be stored.
    new_plan: bool,
    tier_of_category: Vec<Option<u16>>,
}

impl ValidatedShowtime {
    /// Validates the details. `inline_plan` is a plan that comes with the command; if a stored plan has the same
    /// content, the stored plan is used instead.
    pub(crate) fn new(
        state: &State,
        details: &ShowtimeDetails,
        owner: OrganizationId,
        inline_plan: Option<&Arc<Plan>>,
    ) -> Result<Self, Rejection> {
        let (plan, new_plan) = match inline_plan {
            None => (plan_of(state, details, owner)?, false),
            Some(inline_plan) => {
                let same = |p: &&Arc<Plan>| {
                    p.organization == owner && p.venue == inline_plan.venue && p.hash == inline_plan.hash
                };
                match state.catalogue.plans.iter().map(|(_, p)| p).find(same) {
                    Some(plan) => (plan.clone(), false),
                    None if inline_plan.organization != owner => return Err(Rejection::NotFound(Resource::Venue)),
                    None => check_plan(state, inline_plan).map(|()| (inline_plan.clone(), true))?,
                }
            }
        };
        check(state, details)?;
        presales::check(state, owner, details.presales(), &[], details.on_sale_from_ms)?;
        holders::check_groups(state, owner, details.only_for(), &[])?;
        let tier_of_category = check_prices(&details.prices, &plan)?;
        let details = ShowtimeDetails { plan: plan.id, ..details.clone() };
        Ok(Self { details, plan, new_plan, tier_of_category })
    }

    /// Stores the plan if it is new. Call this once, before inserting showtimes.
    pub(crate) fn store_plan(&self, state: &mut State, cx: &mut Context) {
        if self.new_plan {
            store_plan(state, cx, &self.plan);
        }
    }

    pub(crate) fn with_times(&self, times: &ShowtimeTimes) -> Self {
        let mut details = self.details.clone();
        details.starts_at_ms = times.starts_at_ms;
        details.ends_at_ms = times.ends_at_ms;
        details.on_sale_from_ms = times.on_sale_from_ms;
        details.on_sale_until_ms = times.on_sale_until_ms;
        Self { details, plan: self.plan.clone(), new_plan: false, tier_of_category: self.tier_of_category.clone() }
    }
}

/// Checks the times of one showtime in a series.
pub(crate) fn check_times(times: &ShowtimeTimes) -> Result<(), Rejection> {
    check_show_period(times.starts_at_ms, times.ends_at_ms)?;
    check_sale_period(times.on_sale_from_ms, times.on_sale_until_ms)
}

/// Checks that the show ends after it starts.
fn check_show_period(starts_at_ms: u64, ends_at_ms: Option<u64>) -> Result<(), Rejection> {
    if ends_at_ms.is_some_and(|end| end <= starts_at_ms) {
        return Err(Violation::EndsBeforeStart.into());
    }
    Ok(())
}

/// Checks that the sale period ends after it starts.
fn check_sale_period(from_ms: Option<u64>, until_ms: Option<u64>) -> Result<(), Rejection> {
    if from_ms.zip(until_ms).is_some_and(|(from, until)| until <= from) {
        return Err(Violation::SaleEndsBeforeStart.into());
    }
    Ok(())
}

/// Inserts a showtime with all its places free. The caller has validated everything.
pub(crate) fn insert(
    state: &mut State,
    cx: &mut Context,
    id: ShowtimeId,
    organization: OrganizationId,
    event: EventId,
    mut validated: ValidatedShowtime,
) -> Arc<Showtime> {
    state.share_prices(&mut validated.details.prices);
    state.inventories.create(id, &validated.plan, cx.at.index);
    let was_offered = validated.details.state != ShowtimeState::Draft;
    let showtime = Arc::new(Showtime {
        id,
        organization,
        event,
        details: validated.details,
        tier_of_category: validated.tier_of_category,
        prices_version: 0,
        was_offered,
        moved: None,
        refunding: None,
        notifying: None,
        briefing: Added(None),
        pending: Added(None),
        choice: Added(None),
        choice_withdrawn: Added(None),
        rescheduled_at_ms: Added(None),
        was_draft: Added(None),
        earlier_starts_ms: Added(None),
        version: cx.at.index,
        created_at_ms: cx.now_ms,
        changed_at_ms: cx.now_ms,
    });
    state.catalogue.showtimes.insert(&mut cx.journal, id, showtime.clone());
    timetable::refresh_due(state, organization);
    cx.changes.push(Change::ShowtimeChanged(id));
    showtime
}

pub(crate) fn create(state: &mut State, cx: &mut Context, c: &CreateShowtime) -> Result<Arc<Showtime>, Rejection> {
    let event = state.catalogue.events.get(&c.event).filter(|e| e.organization == c.organization);
    event.ok_or(Rejection::NotFound(Resource::Event))?;
    let validated = ValidatedShowtime::new(state, &c.details, c.organization, c.plan.as_ref())?;
    if state.catalogue.showtimes.contains(&c.id) {
        return Err(Conflict::ShowtimeIdTaken.into());
    }
    state.check_room_for_showtimes(c.organization, 1)?;
    validated.store_plan(state, cx);
    Ok(insert(state, cx, c.id, c.organization, c.event, validated))
}

pub(crate) fn update(state: &mut State, cx: &mut Context, c: &UpdateShowtime) -> Result<Arc<Showtime>, Rejection> {
    crate::selling::holds::expire_due(state, cx, c.id);
    let showtime = find(state, c.id, c.organization)?.clone();
    if showtime.version != c.expected {
        return Err(Rejection::VersionConflict { version: showtime.version });
    }
    let checked = check_update(state, &showtime, &c.details, false)?;
    apply_update(state, cx, &showtime, &c.details, checked);
    find(state, c.id, c.organization).cloned()
}

pub(crate) fn set_choice(state: &mut State, cx: &mut Context, id: ShowtimeId, choice: Option<BuyerChoice>) {
    let version = cx.at.index;
    state.catalogue.showtimes.update(&mut cx.journal, id, |showtime| {
        (*showtime.choice, showtime.version) = (choice.map(Box::new), version);
    });
    if choice.is_some() {
        resale::end_all(state, cx, id);
    }
    cx.changes.push(Change::ShowtimeChanged(id));
}

/// What checking an update has found out, and applying it needs.
pub(super) struct CheckedUpdate {
    pub(super) plan: Arc<Plan>,
    pub(super) tier_of_category: Vec<Option<u16>>,
    pub(super) migration: Option<PlanMigration>,
    /// Whether any place is held, sold or blocked.
    used: bool,
}

pub(super) fn check_update(
    state: &State,
    showtime: &Showtime,
    details: &ShowtimeDetails,
    may_reinstate: bool,
) -> Result<CheckedUpdate, Rejection> {
    let (was, plan) = (showtime.details.state, plan_of(state, details, showtime.organization)?);
    check(state, details)?;
    presales::check(
        state,
        showtime.organization,
        details.presales(),
        showtime.details.presales(),
        details.on_sale_from_ms,
    )?;
    holders::check_groups(state, showtime.organization, details.only_for(), showtime.details.only_for())?;
    let tier_of_category = check_prices(&details.prices, &plan)?;
    if was == ShowtimeState::Cancelled && details.state != ShowtimeState::Cancelled {
        if !may_reinstate {
            return Err(Conflict::ShowtimeCancelled.into());
        } else if showtime.refunding.as_ref().is_some_and(|refunding| refunding.done_at_ms.is_none()) {
            return Err(Conflict::RefundsInProgress.into());
        }
    }
    let inventory = state.inventory(showtime.id).ok_or(Rejection::NotFound(Resource::Showtime))?;
    let used = inventory.total().get(PlaceState::Free) != inventory.total().total();
    if used && details.state == ShowtimeState::Draft && !showtime.is_private() {
        return Err(Conflict::ShowtimeInUse.into());
    }
    if used {
        check_tiers_kept(&showtime.details.prices, &details.prices)?;
        if showtime.details.currency != details.currency {
            return Err(Conflict::CurrencyInUse.into());
        }
    }
    let migration = (showtime.details.plan != details.plan).then(|| {
        PlanMigration::new(inventory, &plan, CategoryTiers { old: &showtime.tier_of_category, new: &tier_of_category })
    });
    if let Some(migration) = &migration
        && !migration.is_complete()
    {
        return Err(migration.rejection());
    }
    let max = limits::PRICES_KEPT_MAX;
    if showtime.was_offered && showtime.details.prices != details.prices && showtime.prices_version >= max {
        return Err(Conflict::TooManyPriceChanges { max }.into());
    }
    if migration.is_some() || messages::showtime::schedule_change(showtime, details, state.now_ms()).is_some() {
        state.require_in_memory([ArchiveKey::Showtime(showtime.id)])?;
    }
    if migration.is_some() && state.archived_showtime(showtime.id).is_some_and(|summary| summary.given_up.is_some()) {
        return Err(Conflict::OrdersGivenUp.into());
    }
    Ok(CheckedUpdate { plan, tier_of_category, migration, used })
}

pub(super) fn apply_update(
    state: &mut State,
    cx: &mut Context,
    showtime: &Showtime,
    details: &ShowtimeDetails,
    checked: CheckedUpdate,
) {
    let CheckedUpdate { plan, tier_of_category, migration, used } = checked;
    let (id, was) = (showtime.id, showtime.details.state);
    reprice(state, cx, id, &details.prices);
    if details.prices.has_quotas() && !showtime.details.prices.has_quotas() {
        crate::selling::holds::count_for_quotas(state, cx, id);
    }
    if let Some(migration) = migration {
        let fresh = state.inventories.all_free(id, &plan, cx.at.index);
        cx.changes.push(Change::PlanChanged(id));
        plan_migration::apply(state, cx, id, &migration, fresh);
    }
    report_schedule_changes(cx, showtime, details, used);
    let moved = if showtime.details.starts_at_ms != details.starts_at_ms && (used || was == ShowtimeState::Postponed) {
        Some(Moved { from_ms: showtime.details.starts_at_ms, at_ms: cx.now_ms })
    } else {
        showtime.moved
    };
    let schedule_change = messages::showtime::schedule_change(showtime, details, cx.now_ms);
    let has_new_call_list = schedule_change.is_some() && state.follows(rules_version::FRONT_OF_HOUSE);
    let stays_private = showtime.is_private() && state.follows(rules_version::PRIVATE_DRAFTS);
    let keeps_starts = state.follows(rules_version::WHOLE_IMPORTS);
    state.catalogue.showtimes.update(&mut cx.journal, id, |showtime| {
        if keeps_starts && showtime.details.starts_at_ms != details.starts_at_ms {
            let starts_ms = [showtime.details.starts_at_ms].into_iter().chain(showtime.earlier_starts_ms());
            *showtime.earlier_starts_ms = Some(starts_ms.take(limits::EARLIER_STARTS_MAX).collect());
        }
        *showtime.rescheduled_at_ms = has_new_call_list.then_some(cx.now_ms).or(*showtime.rescheduled_at_ms);
        showtime.details = details.clone();
        *showtime.was_draft = (stays_private && showtime.is_called_off()).then_some(());
        showtime.tier_of_category = tier_of_category;
        showtime.was_offered |= details.state != ShowtimeState::Draft;
        showtime.moved = moved;
        // A new state overrules a change that was waiting.
        showtime.pending.take_if(|_| details.state != was);
        showtime.refunding.take_if(|_| details.state != was);
        if details.state != was {
            *showtime.choice_withdrawn =
                showtime.choice.take().filter(|ended| ended.default != ChoiceDefault::Keep).map(drop);
        }
        showtime.version = cx.at.index;
        showtime.changed_at_ms = cx.now_ms;
    });
    cx.changes.push(Change::ShowtimeChanged(id));
    timetable::refresh_due(state, showtime.organization);
    recovering::follow_showtime(state, cx, showtime);
    joining::showtime_changed(state, cx, id);
    sale_alerts::reschedule(state, id);
    blocks::release::follow_showtime(state, cx, id);
    if has_new_call_list {
        calls::begin_again(state, cx, id);
    }
    reservations::showtime_changed(state, cx, showtime);
    transfers::on_showtime_changed(state, cx, showtime);
    if let Some(schedule_change) = schedule_change {
        messages::showtime::begin(state, cx, id, schedule_change);
    }
}

/// Emits the changes that matter to ticket holders: cancellation, postponement or a new start time.
fn report_schedule_changes(cx: &mut Context, old: &Showtime, new: &ShowtimeDetails, used: bool) {
    let became = |state| old.details.state != state && new.state == state;
    if became(ShowtimeState::Cancelled) {
        cx.changes.push(Change::ShowtimeCancelled(old.id));
    }
    if became(ShowtimeState::Postponed) {
        cx.changes.push(Change::ShowtimePostponed(old.id));
    }
    let from_ms = old.details.starts_at_ms;
    if from_ms != new.starts_at_ms && (used || old.details.state == ShowtimeState::Postponed) {
        cx.changes.push(Change::ShowtimeMoved { showtime: old.id, from_ms });
    }
}

impl Showtime {
    /// Whether the showtime and its sale had ended by then.
    pub fn was_over_at(&self, at_ms: u64) -> bool {
        self.details.state != ShowtimeState::Postponed && self.over_at_ms() <= at_ms
    }
}

impl State {
    /// A version of a showtime's prices, current or former.
    pub fn prices_of(&self, showtime: ShowtimeId, number: u32) -> Option<Arc<Prices>> {
        let current = self.catalogue.showtimes.get(&showtime).filter(|s| s.prices_version == number);
        let current = current.map(|s| s.details.prices.clone());
        current.or_else(|| self.catalogue.old_prices.get(&PricesId { showtime, number }).cloned())
    }
}
