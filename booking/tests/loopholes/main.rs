//! A search for ways to pay less than is due. The random tests wander, but a thrifty customer searches: so in small
//! houses this tries every sequence of what one customer with two addresses can do alone, up to some number of steps.
//! `LOOPHOLE_STEPS` adds further steps.
//!
//! - `houses`: what each house sells, and on which terms
//! - `customer`: the moves, and what the customer holds after them
//! - `honest`: the least that this would cost directly, worked out without the product's code

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests may panic")]

mod customer;
#[path = "../rules/fixture.rs"]
#[expect(dead_code, reason = "the other tests need more of it")]
mod fixture;
mod honest;
mod houses;

use std::collections::{BTreeMap, BTreeSet};

use booking::RULES_VERSION;

use customer::{Customer, Move};
use houses::House;

/// The first loophole of each shape, which is the names of its moves.
type Findings = BTreeMap<String, String>;

fn shape(moves: &[Move]) -> String {
    moves.iter().map(Move::name).collect::<Vec<_>>().join(", ")
}

/// Searches breadth first, so the shortest loopholes come first. It ends early once it `has_enough`.
fn search(house: &'static House, rules: u32, steps: usize, has_enough: impl Fn(&Findings) -> bool) -> Findings {
    let (mut findings, mut seen, mut tried) = (Findings::new(), BTreeSet::new(), 0_u64);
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
                if let Err(breach) = honest::check(house, &holdings) {
                    findings.entry(shape(&path)).or_insert_with(|| format!("{breach} after {path:?}"));
                    if has_enough(&findings) {
                        return findings;
                    }
                } else if seen.insert(holdings) {
                    frontier.push(path);
                }
            }
        }
    }
    println!("{}: {steps} steps, {tried} moves tried, {} states", house.name, seen.len());
    findings
}

#[track_caller]
fn assert_none(house: &'static House, steps: usize) {
    let further = std::env::var("LOOPHOLE_STEPS").map_or(0, |steps| steps.parse().unwrap());
    let findings = search(house, RULES_VERSION, steps + further, |findings| findings.len() >= 10);
    assert!(findings.is_empty(), "{findings:#?}");
}

/// The search must find the loopholes that rules 11 have, or finding none would prove nothing.
#[track_caller]
fn assert_found_under_rules_11(house: &'static House, shapes: &[&str]) {
    let has_all = |findings: &Findings| shapes.iter().all(|shape| findings.contains_key(*shape));
    let steps = shapes.iter().map(|shape| shape.split(", ").count()).max().unwrap();
    let findings = search(house, 11, steps, has_all);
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
fn rules_11_sell_single_evenings_at_the_price_of_a_season() {
    let shapes = ["subscribe, pass on, cancel", "subscribe, return, buy returned, refund"];
    assert_found_under_rules_11(&houses::SEASON, &shapes);
}

#[test]
fn rules_11_let_an_exchange_exceed_a_presale_code() {
    assert_found_under_rules_11(&houses::PRESALE, &["buy, exchange"]);
}
