//! Tells random stories, shrinks one that breaks a law, and checks that every pair of actions has met on one order.

use std::collections::{BTreeMap, BTreeSet};

use booking::finance::books::report::{GroupBy, RowKey};
use booking::selling::packages::renewal::RightState;
use booking::state::invariants;
use booking::{RULES_VERSION, rules_version};
use seeded::Rng;

use super::baskets::BasketAction;
use super::money::MoneyAction;
use super::moving_in::MovingAction;
use super::restore::{Sources, Tally};
use super::story::{Action, Story};
use super::subscriptions::PACKAGE;
use crate::random::env_number;

const STORIES: u64 = 1_500;
const STEPS: usize = 50;
/// In these seeds, appeals and returns meet lost refunds in ways that few others do.
const RARE_RESTORES: [u64; 6] = [444, 814, 1_406, 1_802, 1_900, 2_506];
/// An order begins with exactly one of these.
const SALES: [Action; 5] =
    [Action::Buy, Action::SellToGroup, Action::Reserve, Action::BuyWithCredit, Action::Subscribe];
const LATER: [Action; 28] = [
    Action::Exchange,
    Action::ExchangeWithCode,
    Action::ExchangeUnpaid,
    Action::ChangeSeats,
    Action::ChangeType,
    Action::WaiveDifference,
    Action::Pay,
    Action::Refund,
    Action::Return,
    Action::TakeBack,
    Action::Cancel,
    Action::OfferChoice,
    Action::RefundEverybody,
    Action::Reprice,
    Action::Wait,
    Action::ExchangeWithCredit,
    Action::MoveOntoReturn,
    Action::Money(MoneyAction::RefundAsCredit),
    Action::Money(MoneyAction::AnswerRefunds),
    Action::Money(MoneyAction::PayOut),
    Action::Money(MoneyAction::Dispute),
    Action::Money(MoneyAction::LoseDispute),
    Action::Money(MoneyAction::WinDispute),
    Action::Money(MoneyAction::RepayChargeback),
    Action::Money(MoneyAction::SellReturn),
    Action::Money(MoneyAction::Merge),
    Action::Money(MoneyAction::UndoMerge),
    Action::Money(MoneyAction::CashUp),
];

const WITH_BASKETS: [Action; 4] = [
    Action::Basket(BasketAction::AddExtras),
    Action::Basket(BasketAction::Collect),
    Action::Basket(BasketAction::RefundLine),
    Action::Basket(BasketAction::DonateRefund),
];
/// The houses of this seed and later ones also sell extras, and take donations.
const FIRST_WITH_BASKETS: u64 = 1 << 32;
/// From this seed on, they also have members.
const FIRST_WITH_MEMBERS: u64 = 1 << 33;
/// From this seed on, they also move in from another system. A restore leaves imports to staff, so it has none of
/// these.
const FIRST_MOVING_IN: u64 = 1 << 34;
const MOVING_IN: [Action; 4] = [
    Action::Moving(MovingAction::ImportVoucher),
    Action::Moving(MovingAction::ImportUnpaid),
    Action::Moving(MovingAction::PayDebt),
    Action::Moving(MovingAction::RefundImported),
];

/// At least `count` seeds for houses that sell only tickets, and half as many for each other kind.
fn seeds(count: u64) -> impl Iterator<Item = u64> {
    let count = env_number("BOOKING_SEEDS").unwrap_or(0).max(count);
    [FIRST_WITH_MEMBERS, FIRST_WITH_BASKETS].into_iter().flat_map(move |first| first..first + count / 2).chain(0..count)
}

/// Each step has a seed of its own, so that leaving one out changes the others little.
type Step = (Action, u64);

fn steps(rules: u32, seed: u64) -> Vec<Step> {
    let mut rng = Rng::new(seed, 1);
    // Half of the houses sell no subscriptions.
    let sales = &SALES[..SALES.len() - usize::from(seed.is_multiple_of(2) || rules < rules_version::PACKAGES)];
    let step = |nth| {
        let actions: &[Action] = if seed >= FIRST_WITH_MEMBERS && (nth == 0 || rng.one_in(8)) {
            &[Action::BuyAsMember, Action::BuyAsMember, Action::RefundMembership][..if nth == 0 { 1 } else { 3 }]
        } else if seed >= FIRST_MOVING_IN && rng.one_in(4) {
            &MOVING_IN
        } else if nth < 2 || rng.one_in(12) {
            sales
        } else if seed >= FIRST_WITH_BASKETS && rng.one_in(6) {
            &WITH_BASKETS
        } else if seed >= FIRST_WITH_BASKETS && rules >= rules_version::ADDED_TICKETS && rng.one_in(20) {
            &[Action::AddTicket]
        } else {
            &LATER
        };
        (rng.choose(actions), rng.next_u64())
    };
    (0..STEPS).map(step).collect()
}

fn tell(rules: u32, seed: u64, steps: &[Step]) -> Story {
    let mut story = Story::new(rules, seed >= FIRST_WITH_BASKETS, &mut Rng(seed));
    if seed >= FIRST_WITH_MEMBERS {
        story.add_scheme(&mut Rng::new(seed, 3));
    }
    for (action, seed) in steps {
        story.step(*action, &mut Rng(*seed));
    }
    story.check_books();
    story
}

/// Goes back to each of these moments of the story, and returns the first breach of law 9.
fn restore(
    story: &Story,
    moments: impl IntoIterator<Item = usize>,
    sources: &[Sources],
    tally: &mut Tally,
) -> Option<(Sources, String)> {
    let cases = moments.into_iter().flat_map(|moment| sources.iter().map(move |sources| (moment, *sources)));
    cases.into_iter().find_map(|(moment, sources)| {
        Some((sources, format!("{} (from entry {moment})", story.check_restore(moment, sources, tally).err()?)))
    })
}

fn entries(story: &Story) -> usize {
    story.house.office.fixture.log.iter().flatten().count()
}

/// Leaves out steps for as long as `breach` finds one.
fn shrink(rules: u32, seed: u64, breach: impl Fn(&Story) -> Option<String>) -> (Vec<Action>, String) {
    let (mut steps, breach) = (steps(rules, seed), |steps: &[Step]| breach(&tell(rules, seed, steps)));
    let mut length = 0;
    while length != steps.len() {
        length = steps.len();
        for nth in (0..length).rev() {
            let shorter = [&steps[..nth], &steps[nth + 1..]].concat();
            if breach(&shorter).is_some() {
                steps = shorter;
            }
        }
    }
    (steps.iter().map(|step| step.0).collect(), breach(&steps).unwrap())
}

#[test]
fn a_restore_changes_nothing_once_staff_have_done_what_the_pages_ask() {
    let mut tally = Tally::default();
    for seed in seeds(STORIES / 4).chain(RARE_RESTORES) {
        let (story, mut rng) = (tell(RULES_VERSION, seed, &steps(RULES_VERSION, seed)), Rng::new(seed, 2));
        let moments = [rng.index(entries(&story)), rng.index(entries(&story))];
        if let Some((sources, _)) = restore(&story, moments, &Sources::ALL, &mut tally) {
            let breach = |story: &Story| Some(restore(story, 0..entries(story), &[sources], &mut Tally::default())?.1);
            panic!("seed {seed} breaks law 9 with {sources:?}: {:?}", shrink(RULES_VERSION, seed, breach));
        }
    }
    tally.assert_enough();
}

#[test]
fn the_laws_of_prices_and_money_hold() {
    let (mut met, mut renewed, mut cancelled) = (BTreeSet::new(), 0, 0);
    for seed in (FIRST_MOVING_IN..FIRST_MOVING_IN + STORIES / 5).chain(seeds(STORIES)) {
        let story = tell(RULES_VERSION, seed, &steps(RULES_VERSION, seed));
        if let Some(law) = story.broken.keys().next() {
            panic!(
                "seed {seed} breaks law {law}: {:?}",
                shrink(RULES_VERSION, seed, |story| story.broken.get(law).cloned())
            );
        }
        assert_eq!(invariants::check(story.house.state()), [""; 0], "seed {seed}");
        let report = story.house.office.report(GroupBy::Tax);
        assert!(
            report.rows.get(&RowKey::Rate(0)).is_none_or(|row| row.sold == 0 && row.takings() == 0),
            "seed {seed} has an amount without its tax"
        );
        for right in story.house.state().rights_in(PACKAGE) {
            renewed += usize::from(matches!(right.state, RightState::Kept(_)));
            cancelled += usize::from(matches!(right.state, RightState::Cancelled(_)));
        }
        for actions in story.bookings.values().map(|booking| &booking.actions) {
            met.extend(actions.iter().flat_map(|one| actions.iter().map(|other| (*one, *other))));
        }
    }
    assert!(renewed > 50 && cancelled > 10, "only {renewed} were renewed, and {cancelled} of those cancelled");
    let later = || LATER.into_iter().chain(WITH_BASKETS).chain([Action::RefundMembership]);
    let pairs = SALES
        .into_iter()
        .chain([Action::BuyAsMember])
        .chain(later())
        .flat_map(|one| later().map(move |other| (one, other)));
    assert_eq!(pairs.filter(|pair| !met.contains(pair)).collect::<Vec<_>>(), [], "these never met on one order");
}

/// Shows that the test can fail: it finds each fault of the rules that stored no terms.
#[test]
fn rules_10_break_each_law_within_a_few_steps() {
    let (rules, mut found) = (rules_version::TERMS - 1, BTreeMap::new());
    for seed in 0..STORIES / 10 {
        for law in tell(rules, seed, &steps(rules, seed)).broken.into_keys() {
            found.entry(law).or_insert_with(|| shrink(rules, seed, |story| story.broken.get(&law).cloned()));
        }
    }
    assert!(
        found.keys().eq(&[1, 2, 3, 4, 5, 6, 7, 8]) && found.values().all(|(steps, _)| steps.len() <= 6),
        "{found:#?}"
    );
}
