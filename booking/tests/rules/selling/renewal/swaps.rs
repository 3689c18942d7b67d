//! Compares the swap round with a search of every way to seat the parties, which shares no code with it.

use booking::limits::DAY_MS;
use booking::selling::packages::renewal::Answer;
use itertools::Itertools as _;
use seeded::Rng;

use super::{ANSWER_MS, Theatre, row, wish};
use crate::random::env_number;

const CASES: u64 = 600;

/// The seats that a party would take, the best first and its own last. The most senior party comes first.
type Party = Vec<Vec<u32>>;

/// Parties in the first `seats` seats. With `size`, all have that size and want each other's or vacant places as a
/// whole; without it, a wish may need the seats of several others.
fn parties(rng: &mut Rng, seats: u32, size: Option<u32>) -> Vec<Party> {
    let (mut all, mut next) = (Vec::<Party>::new(), 0);
    while all.len() < 6 {
        let own = size.unwrap_or_else(|| 1 + rng.below_u32(3));
        if next + own > seats {
            break;
        }
        let at = |first: u32| (first..first + own).collect_vec();
        let first = |rng: &mut Rng| {
            if size.is_some() { rng.below_u32(seats / own) * own } else { rng.below_u32(seats - own + 1) }
        };
        let wishes = (0..rng.index(4)).map(|_| at(first(rng))).filter(|one| *one != at(next)).unique().collect_vec();
        if rng.percent(85) {
            all.insert(rng.index(all.len() + 1), wishes.into_iter().chain([at(next)]).collect());
        }
        next += own;
    }
    all
}

/// For each party, the position in its list of the seats that it gets.
fn run(empty: &Theatre, parties: &[Party]) -> Vec<usize> {
    let mut theatre = empty.clone();
    let rows = (1..)
        .zip(parties)
        .flat_map(|(nth, party)| party.last().unwrap().iter().map(move |seat| row(&format!("p{nth}"), *seat, nth)));
    theatre.import(rows.collect());
    theatre.open();
    for (right, party) in theatre.rights().iter().zip(parties) {
        match party.split_last().unwrap().1 {
            [] => drop(theatre.keep("p", right.id).unwrap()),
            wishes => theatre.answer(right.id, Answer::Move(wishes.iter().map(|seats| wish(seats)).collect())).unwrap(),
        }
    }
    theatre.wait(ANSWER_MS + DAY_MS);
    assert!(theatre.run_swaps().iter().all(Result::is_ok), "each chain works by itself");
    let position = |(right, party): (&_, &Party)| party.iter().position(|seats| *seats == theatre.seats(right));
    let rights = theatre.rights();
    rights.iter().map(|right| &**right).zip(parties).map(position).collect::<Option<_>>().expect("nobody is worse off")
}

/// Every way to give each party one of its choices, without two in one seat.
fn seatings<'a>(parties: &'a [&Party]) -> impl Iterator<Item = Vec<usize>> + 'a {
    let all = parties.iter().map(|party| 0..party.len()).multi_cartesian_product();
    all.filter(move |choices| choices.iter().zip(parties).flat_map(|(nth, party)| &party[*nth]).all_unique())
}

fn is_better(one: &[usize], other: &[usize]) -> bool {
    one != other && one.iter().zip(other).all(|(one, other)| one <= other)
}

/// The textbook's result for equal parties: each in turn asks for its best place that is still to be had, and lets that
/// place's tenant go first.
fn by_the_book(parties: &[Party]) -> Vec<usize> {
    let (mut result, mut line) = (vec![None::<usize>; parties.len()], (0..parties.len()).collect_vec());
    let mut asking: Vec<(usize, usize)> = Vec::new();
    while let Some(&party) = line.first() {
        let is_gone = |seats: &Vec<u32>| {
            result.iter().zip(parties).any(|(got, other)| got.is_some_and(|nth| other[nth] == *seats))
        };
        let best = parties[party].iter().position(|seats| !is_gone(seats)).unwrap();
        let tenant = line.iter().copied().find(|other| parties[*other].last() == Some(&parties[party][best]));
        asking.push((party, best));
        let ring = tenant.map_or(Some(asking.len() - 1), |tenant| asking.iter().position(|(one, _)| *one == tenant));
        if let Some(from) = ring {
            for (served, nth) in asking.split_off(from) {
                result[served] = Some(nth);
            }
            line.retain(|one| result[*one].is_none());
            asking.pop();
        } else {
            line.retain(|one| Some(*one) != tenant);
            line.insert(0, tenant.unwrap());
        }
    }
    result.into_iter().flatten().collect()
}

fn cases(size: impl Fn(u64) -> Option<u32>) -> impl Iterator<Item = (u64, Vec<Party>, Vec<usize>)> {
    let mut empty = Theatre::new(1, |_, _| {});
    empty.office.is_strict = false;
    (0..env_number("BOOKING_SEEDS").unwrap_or(0).max(CASES)).map(move |seed| {
        let parties = parties(&mut Rng::new(seed, 3), if size(seed) == Some(1) { 7 } else { 10 }, size(seed));
        let result = run(&empty, &parties);
        (seed, parties, result)
    })
}

#[test]
fn among_equal_parties_no_seating_is_better_and_no_group_could_do_better_alone() {
    let mut in_rings = 0;
    for (seed, parties, result) in cases(|seed| Some(1 + u32::from(seed.is_multiple_of(2)))) {
        let all = parties.iter().collect_vec();
        assert_eq!(
            seatings(&all).find(|other| is_better(other, &result)),
            None,
            "seed {seed}: {parties:?} got {result:?}"
        );
        for group in (0..parties.len()).powerset().skip(1) {
            let (members, got): (Vec<_>, Vec<_>) = group.iter().map(|nth| (&parties[*nth], result[*nth])).unzip();
            let is_own = |(nth, party): (&usize, &&Party)| members.iter().any(|one| one.last() == Some(&party[*nth]));
            let mut alone = seatings(&members).filter(|choices| choices.iter().zip(&members).all(is_own));
            in_rings += usize::from(
                group.len() > 2 && got.iter().zip(&members).all(|one| is_own(one) && *one.0 + 1 < one.1.len()),
            );
            assert_eq!(alone.find(|other| is_better(other, &got)), None, "seed {seed}: {group:?} of {parties:?}");
        }
        assert_eq!(result, by_the_book(&parties), "seed {seed}: seniority in {parties:?}");
    }
    assert!(in_rings > 10, "only {in_rings} rings of three or more");
}

/// Which wishes fit together is then a packing problem, so the round promises less.
#[test]
fn among_mixed_parties_nobody_is_worse_off_and_no_wish_is_left_that_free_seats_would_meet() {
    let (mut best, mut all_cases) = (0, 0);
    for (seed, parties, result) in cases(|_| None) {
        all_cases += 1;
        let all = seatings(&parties.iter().collect_vec()).collect_vec();
        assert!(all.contains(&result), "seed {seed}: two parties share a seat");
        let alone = |other: &&Vec<usize>| other.iter().zip(&result).filter(|(one, own)| one != own).count() == 1;
        assert_eq!(
            all.iter().filter(alone).find(|other| is_better(other, &result)),
            None,
            "seed {seed}: {parties:?} got {result:?}"
        );
        best += u64::from(!all.iter().any(|other| is_better(other, &result)));
    }
    assert!(best * 100 >= all_cases * 65, "no other seating was better in only {best} of {all_cases} cases");
}

#[test]
fn a_couple_changes_places_with_two_single_subscribers() {
    let parties = [vec![vec![2, 3], vec![0, 1]], vec![vec![0], vec![2]], vec![vec![1], vec![3]]];
    assert_eq!(run(&Theatre::new(1, |_, _| {}), &parties), [0, 0, 0]);
}
