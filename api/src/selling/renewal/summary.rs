//! A package's renewal as JSON: its phase, its figures, and a map of the answers.

use std::collections::BTreeMap;

use booking::State;
use booking::ids::{PackageId, PlanId, ShowtimeId};
use booking::limits::DAY_MS;
use booking::selling::orders::TicketPlace;
use booking::selling::packages::renewal::{Offers, Phase, RightState, SeatRight};
use booking::selling::packages::{Package, PackageDates, SeasonTicketState};
use serde::Serialize;
use utoipa::ToSchema;

use super::view::{StateJson, lacks_invoice, needs_letter, unsold};
use crate::json::money::MoneyJson;
use crate::json::time::Time;

#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = RenewalPhase)]
pub(crate) enum PhaseJson {
    Preparing,
    Renewal,
    SwapRound,
    Waiting,
    NewSubscribers,
    SingleTickets,
}

impl From<Phase> for PhaseJson {
    fn from(phase: Phase) -> Self {
        match phase {
            Phase::Preparing => Self::Preparing,
            Phase::Renewal => Self::Renewal,
            Phase::SwapRound => Self::SwapRound,
            Phase::Waiting => Self::Waiting,
            Phase::NewSubscribers => Self::NewSubscribers,
            Phase::SingleTickets => Self::SingleTickets,
        }
    }
}

#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = RightCount)]
struct CountJson {
    rights: usize,
    seats: usize,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RenewalProgress)]
struct ProgressJson {
    done: usize,
    total: usize,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = FollowedPackage)]
struct FollowsJson {
    #[schema(value_type = String)]
    id: PackageId,
    name: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RenewalHome)]
struct HomeJson {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    #[schema(value_type = String)]
    plan: PlanId,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Renewal)]
pub(crate) struct RenewalJson {
    #[schema(value_type = String)]
    package: PackageId,
    name: String,
    /// `waiting` means that the swap round is over, and no sale is open yet.
    phase: PhaseJson,
    /// The package that was last rolled over into this one.
    #[serde(skip_serializing_if = "Option::is_none")]
    follows: Option<FollowsJson>,
    /// Present while rights are being made, invited or removed.
    #[serde(skip_serializing_if = "Option::is_none")]
    progress: Option<ProgressJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    answer_by: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    swaps_until: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    offer_days: Option<u64>,
    /// The package's `on_sale_from`.
    #[serde(skip_serializing_if = "Option::is_none")]
    new_subscribers_from: Option<Time>,
    /// The earliest `on_sale_from` of its showtimes; absent if one of them has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    single_tickets_from: Option<Time>,
    continuing: bool,
    /// After a restore, nobody lapses or is invoiced, and the swap round does not end, until the deadlines are set
    /// again.
    paused: bool,
    /// For every state of a right.
    #[schema(value_type = BTreeMap<String, CountJson>)]
    counts: BTreeMap<StateJson, CountJson>,
    /// The number of unanswered rights that no e-mail reaches, and that have not been told in another way.
    letters: usize,
    /// The same, without those that are not invited yet.
    untold: usize,
    /// The number of `untold` rights whose deadline has passed. Their seats stay until staff decide.
    untold_overdue: usize,
    /// The numbers of rights that are `overdue`, that are `uninvoiced`, and that have `unsold` dates.
    overdue: usize,
    uninvoiced: usize,
    /// The number of rights that have `arrears`.
    in_arrears: usize,
    unsold: usize,
    /// What the rights that are kept have cost, before any refunds.
    renewed: MoneyJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    home: Option<HomeJson>,
    /// One character for each seat of the home plan: `u` undecided, `m` wants to move, `k` kept, `p` paused, `e` given
    /// up, `n` a new subscriber's, `.` nobody's.
    map: String,
}

impl RenewalJson {
    /// Whether anybody is still undecided, or staff have something to do.
    pub(super) fn is_running(&self) -> bool {
        let undecided = [StateJson::Open, StateJson::Moving, StateJson::Ordered, StateJson::Impossible];
        let has_any = |state: &StateJson| self.counts.get(state).is_some_and(|count| count.rights > 0);
        undecided.iter().any(has_any) || self.paused || self.uninvoiced + self.unsold > 0
    }
}

const fn mark(state: &RightState) -> Option<char> {
    match state {
        RightState::Placing | RightState::Draft | RightState::Open | RightState::Ordered(_) => Some('u'),
        RightState::Moving(_) => Some('m'),
        RightState::Kept(_) => Some('k'),
        RightState::Paused => Some('p'),
        RightState::Ended | RightState::Lapsed | RightState::Cancelled(_) => Some('e'),
        RightState::Impossible(_) | RightState::Waiting(_) => None,
    }
}

fn map(state: &State, package: &Package, seats: usize, now_ms: u64) -> String {
    let (mut map, offers) = (vec!['.'; seats], Offers::new(state, package, now_ms));
    let of_rights = state.rights_in(package.id).filter_map(|right| Some((right, mark(&right.state)?)));
    let of_rights = of_rights.flat_map(|(right, mark)| right.seats.iter().map(move |seat| (seat, mark)));
    let new = state
        .season_tickets_in(package.id)
        .filter(|one| one.seat.right.is_none() && one.state != SeasonTicketState::Ended);
    for (seat, mark) in of_rights.chain(new.map(|one| (&one.seat, 'n'))) {
        // A seat that was given up may be somebody else's by now.
        if let Some(TicketPlace::Seat(number)) = offers.as_ref().and_then(|offers| offers.locate(seat))
            && let Some(slot) = map.get_mut(number as usize).filter(|slot| mark != 'e' || **slot == '.')
        {
            *slot = mark;
        }
    }
    map.into_iter().collect()
}

pub(crate) fn view(state: &State, package: &Package, sends_email: bool, now_ms: u64) -> RenewalJson {
    let (renewal, dates) = (state.renewal(package.id), PackageDates::for_renewal(state, package, now_ms));
    let on_sale = PackageDates::new(state, package, now_ms);
    let (terms, home) = (renewal.and_then(|renewal| renewal.terms), dates.home());
    let mut counts: BTreeMap<_, _> = StateJson::ALL.into_iter().map(|state| (state, CountJson::default())).collect();
    for right in state.rights_in(package.id) {
        let count = counts.entry(StateJson::new(&right.state)).or_default();
        count.rights += 1;
        count.seats +=
            if let RightState::Waiting(wanted) = &right.state { wanted.quantity as usize } else { right.seats.len() };
    }
    let count = |matches: &dyn Fn(&SeatRight) -> bool| state.rights_in(package.id).filter(|one| matches(one)).count();
    let needs_letter = |right: &SeatRight| needs_letter(state, right, sends_email, now_ms);
    let kept = state.rights_in(package.id).filter(|right| matches!(right.state, RightState::Kept(_)));
    let progress = renewal.and_then(|renewal| state.renewal_progress(renewal));
    let seats = home.and_then(|home| state.plan(home.details.plan)).map_or(0, |plan| plan.seats.len());
    RenewalJson {
        package: package.id,
        name: package.details.name.to_string(),
        phase: renewal.map_or(Phase::Preparing, |renewal| renewal.phase(&on_sale)).into(),
        follows: renewal
            .and_then(|one| one.follows)
            .map(|id| FollowsJson { id, name: state.package_name(id).to_owned() }),
        progress: progress.map(|(done, total)| ProgressJson { done, total }),
        answer_by: terms.map(|terms| Time(terms.answer_by_ms)),
        swaps_until: terms.map(|terms| Time(terms.swaps_until_ms)),
        offer_days: terms.map(|terms| terms.offer_ms / DAY_MS),
        new_subscribers_from: package.details.on_sale_from_ms.map(Time),
        single_tickets_from: on_sale.included().map(|(_, date)| date.details.on_sale_from_ms).min().flatten().map(Time),
        continuing: package.details.is_continuing,
        paused: renewal.is_some_and(|renewal| renewal.is_paused.is_some()),
        counts,
        letters: count(&needs_letter),
        untold: count(&|right| right.is_untold() && needs_letter(right)),
        untold_overdue: count(&|right| {
            right.is_untold() && terms.is_some_and(|terms| right.deadline_ms(terms) <= now_ms)
        }),
        unsold: count(&|right| !unsold(state, &dates, right).is_empty()),
        overdue: count(&SeatRight::is_overdue),
        in_arrears: count(&|right| super::view::has_arrears(state, right)),
        uninvoiced: count(&|right| lacks_invoice(state, right)),
        renewed: MoneyJson::new(kept.map(|right| right.quoted).sum(), package.details.currency),
        home: home.map(|home| HomeJson { showtime: home.id, plan: home.details.plan }),
        map: map(state, package, seats, now_ms),
    }
}
