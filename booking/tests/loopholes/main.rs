//! A search for ways to pay less than is due. The random tests wander, but a thrifty customer searches: so in small
//! houses this tries every sequence of what one customer with two addresses can do alone, up to some number of steps.
//! `LOOPHOLE_STEPS` adds further steps.
//!
//! - `houses`: what each house sells, and on which terms
//! - `moves`, `customer`, `holdings`: what can be done, doing it, and what the customer holds afterwards
//! - `honest`: the least that this would cost directly, worked out without the product's code

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests may panic")]
#![expect(clippy::print_stdout, reason = "each search reports its size")]

mod customer;
#[path = "../rules/fixture.rs"]
#[expect(dead_code, reason = "the other tests need more of it")]
mod fixture;
mod holdings;
mod honest;
mod houses;
mod moves;

use std::collections::{BTreeMap, BTreeSet};

use booking::{Command, RULES_VERSION};

use customer::Customer;
use houses::House;
use moves::Move;

/// The first loophole of each shape, which is the names of its moves.
type Findings = BTreeMap<String, String>;

fn shape(moves: &[Move]) -> String {
    moves.iter().map(Move::name).collect::<Vec<_>>().join(", ")
}

#[derive(Default)]
struct Outcome {
    findings: Findings,
    /// The most that the exceptions to law 1 have saved, in cents.
    largest_gain: i64,
    /// The first moves that have led to it.
    way_to_gain: Vec<Move>,
    /// The names of the commands that were accepted.
    commands: BTreeSet<&'static str>,
}

/// Searches breadth first, so the shortest loopholes come first. It ends early once it `has_enough`.
fn search(house: &'static House, rules: u32, steps: usize, has_enough: impl Fn(&Findings) -> bool) -> Outcome {
    let (mut outcome, mut seen, mut tried) = (Outcome::default(), BTreeSet::new(), 0_u64);
    let start = Customer::enters(house, rules);
    // A state takes far more memory than the moves that lead to it, and little time to reach again.
    let mut frontier: Vec<Vec<Move>> = vec![Vec::new()];
    for _ in 0..steps {
        for path in std::mem::take(&mut frontier) {
            let before = path.iter().fold(start.clone(), |customer, made| customer.after(made).unwrap());
            for next in before.moves() {
                tried += 1;
                let Some(after) = before.after(&next) else { continue };
                let (holdings, path) = (after.holdings(), [&path[..], &[next]].concat());
                outcome.commands.extend(&after.sent);
                match honest::check(house, &holdings) {
                    Ok(gain) => {
                        if gain > outcome.largest_gain {
                            (outcome.largest_gain, outcome.way_to_gain) = (gain, path.clone());
                        }
                        frontier.extend(seen.insert(holdings).then_some(path));
                    }
                    Err(breach) => {
                        outcome.findings.entry(shape(&path)).or_insert_with(|| format!("{breach} after {path:?}"));
                        if has_enough(&outcome.findings) {
                            return outcome;
                        }
                    }
                }
            }
        }
    }
    let (name, states, gain, way) = (house.name, seen.len(), outcome.largest_gain, &outcome.way_to_gain);
    println!("{name}: {steps} steps, {tried} moves tried, {states} states, largest gain {gain} after {way:?}");
    outcome
}

#[track_caller]
#[expect(clippy::disallowed_methods, reason = "the depth is the developer's choice, not the rules'")]
fn assert_none(house: &'static House, steps: usize) -> Outcome {
    let further = std::env::var("LOOPHOLE_STEPS").map_or(0, |steps| steps.parse().unwrap());
    let outcome = search(house, RULES_VERSION, steps + further, |findings| findings.len() >= 10);
    assert!(outcome.findings.is_empty(), "{:#?}", outcome.findings);
    outcome
}

/// The search must find the loopholes that rules 11 have, or finding none would prove nothing.
#[track_caller]
fn assert_found_under_rules_11(house: &'static House, shapes: &[&str]) {
    let has_all = |findings: &Findings| shapes.iter().all(|shape| findings.contains_key(*shape));
    let steps = shapes.iter().map(|shape| shape.split(", ").count()).max().unwrap();
    let findings = search(house, 11, steps, has_all).findings;
    assert!(has_all(&findings), "{findings:#?}");
}

#[test]
fn a_free_companion_always_has_a_paid_ticket() {
    assert_found_under_rules_11(&houses::FREE_COMPANION, &["buy", "buy, exchange", "buy, call off, exchange"]);
    assert_none(&houses::FREE_COMPANION, 3);
}

#[test]
fn an_unpaid_exchange_or_a_return_leaves_no_companion_alone() {
    assert_found_under_rules_11(&houses::SOLD_OUT, &["buy, exchange unpaid, return, pay"]);
    assert_none(&houses::SOLD_OUT, 4);
}

#[test]
fn the_two_kinds_of_companion_do_not_add_up() {
    assert_found_under_rules_11(&houses::ACCESS, &["buy"]);
    assert_none(&houses::ACCESS, 2);
}

#[test]
fn a_members_price_stays_within_its_allowance() {
    assert_found_under_rules_11(&houses::DISCOUNT, &["buy, exchange", "buy, exchange unpaid, exchange"]);
    assert_none(&houses::DISCOUNT, 4);
}

#[test]
fn a_members_ticket_type_stays_within_its_allowance() {
    assert_found_under_rules_11(&houses::CLUB, &["buy, call off, exchange"]);
    assert_none(&houses::CLUB, 4);
}

#[test]
fn an_evening_keeps_its_saving_only_with_a_whole_season() {
    let shapes = ["subscribe, pass on, cancel", "subscribe, buy, cancel", "subscribe, return, buy returned, refund"];
    assert_found_under_rules_11(&houses::SEASON, &shapes);
    let saving = 3 * (houses::Kind::Back.price() - houses::SHARE);
    assert_eq!(assert_none(&houses::SEASON, 4).largest_gain, saving);
}

#[test]
fn a_presale_code_keeps_its_limit() {
    assert_found_under_rules_11(&houses::PRESALE, &["buy, exchange"]);
    assert_none(&houses::PRESALE, 4);
}

#[test]
fn a_ticket_that_stays_keeps_only_its_share_of_a_price_for_two() {
    assert_found_under_rules_11(&houses::PAIRS, &["buy"]);
    // Beside a seat at the front, one at the back pays a third. It keeps that share when it moves to the front.
    assert_eq!(assert_none(&houses::PAIRS, 4).largest_gain, houses::PAIR_PRICE * 2 / 3);
}

#[test]
fn an_exchange_saves_only_the_fee_per_order_on_its_difference() {
    let difference = 2 * (houses::Kind::Front.price() - houses::Kind::Back.price());
    assert_eq!(assert_none(&houses::FEES, 4).largest_gain, difference * houses::ORDER_FEE_PERCENT / 100);
}

#[test]
fn a_price_step_is_not_sold_twice() {
    assert_eq!(assert_none(&houses::STEP, 4).largest_gain, 0);
}

#[test]
fn a_visit_is_not_used_twice() {
    assert_eq!(assert_none(&houses::VISIT_CARD, 4).largest_gain, 0);
}

#[test]
fn no_credit_becomes_cash() {
    assert_eq!(assert_none(&houses::CREDIT, 4).largest_gain, 0);
}

#[test]
fn the_features_leave_no_loophole_between_them() {
    assert_none(&houses::EVERYTHING, 4);
}

#[test]
fn every_command_of_a_customer_is_a_move_or_excused() {
    let searches = [(&houses::SEASON, 4), (&houses::CREDIT, 2)];
    let sent = searches.into_iter().flat_map(|(house, steps)| search(house, RULES_VERSION, steps, |_| false).commands);
    let listed = moves::EXCUSED.map(|(_, names)| names).into_iter().chain([moves::NOT_BY_CUSTOMERS]);
    let known: BTreeSet<_> = listed.flat_map(str::split_whitespace).chain(sent).collect();
    let all: BTreeSet<_> = Command::NAMES.iter().copied().collect();
    assert_eq!(known.symmetric_difference(&all).collect::<Vec<_>>(), [&""; 0]);
}

/// Nobody at the house knows what a customer has done, so nobody could enter it again.
#[test]
fn a_restore_never_only_lists_what_a_customer_has_done() {
    const STAFF_BRANCHES: [&str; 3] =
        ["if c.organization.is_some()", "if c.is_by_staff_only()", "if c.is_invitation(state)"];
    let rows = Command::NAMES.iter().zip(Command::LOSSES);
    for (name, cell) in
        rows.filter(|(name, _)| !moves::NOT_BY_CUSTOMERS.split_whitespace().any(|other| other == **name))
    {
        let has_staff_branch = STAFF_BRANCHES.iter().any(|branch| cell.starts_with(branch));
        let of_customers = if has_staff_branch { cell.split_once("else").unwrap().1 } else { cell };
        let is_kept = ["Harmless", "Sale", "Repeated", "Offered"].iter().any(|loss| of_customers.contains(loss));
        assert!(is_kept && !of_customers.contains("Listed"), "{name}: {cell}");
        let must_be_repeated = ["AnswerRight", "ActivateMembership"].contains(name);
        assert!(!must_be_repeated || (cell.contains("Repeated") && !cell.contains("Harmless")), "{name}: {cell}");
    }
}
