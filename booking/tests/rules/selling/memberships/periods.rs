//! The days on which a member has their benefits.

use std::collections::BTreeMap;
use std::sync::Arc;

use booking::command::{
    ChangeCustomer, ChangeMembership, CustomerChange, GrantMembership, MembershipChange, SetUtcOffset,
};
use booking::ids::{CustomerId, MembershipId};
use booking::limits::DAY_MS;
use booking::selling::memberships::{Membership, MembershipOrigin, MembershipState};
use booking::{Command, Payload, Rejection, State};
use jiff::civil::Date;
use jiff::tz::Offset;
use jiff::{Timestamp, ToSpan};
use seeded::Rng;

use super::{BoxOffice, CLERK, FRIENDS};
use crate::fixture::SHOP;

const HOUR_MS: u64 = 3_600_000;

fn date(ms: u64) -> Date {
    Offset::UTC.to_datetime(Timestamp::from_millisecond(ms.cast_signed()).unwrap()).date()
}

/// Without the rest of the day on which it begins.
const fn whole_days(one: &Membership) -> u64 {
    (one.ends_at_ms - one.starts_at_ms) / DAY_MS
}

/// The law of periods: each has the length that was paid for or is in `granted_days`, and they neither overlap nor
/// leave a gap from now on.
pub(crate) fn breach(
    state: &State,
    customer: CustomerId,
    now_ms: u64,
    granted_days: &BTreeMap<MembershipId, u64>,
) -> Option<String> {
    let mut own: Vec<_> =
        state.memberships_of_customer(customer).filter(|one| one.state == MembershipState::Active).collect();
    own.sort_by_key(|one| one.starts_at_ms);
    let (house_ms, mut end_ms) = (state.house_ms(SHOP, now_ms), 0);
    for one in own {
        let first = date(one.starts_at_ms.next_multiple_of(DAY_MS));
        let same_day = first + i64::from(one.months).months();
        let fair_end = if same_day.day() == first.day() { same_day } else { same_day.tomorrow().unwrap() };
        let has_length =
            granted_days.get(&one.id).map_or(date(one.ends_at_ms) == fair_end, |days| whole_days(one) == *days);
        if !has_length || !one.ends_at_ms.is_multiple_of(DAY_MS) {
            return Some(format!("wrong length: {one:?}"));
        } else if one.starts_at_ms < end_ms {
            return Some(format!("overlap: {one:?}"));
        } else if one.starts_at_ms > end_ms.max(house_ms) {
            return Some(format!("gap: {one:?}"));
        }
        end_ms = one.ends_at_ms;
    }
    None
}

impl BoxOffice {
    fn join(&mut self, name: &str) -> MembershipId {
        self.order_paid(name, &[], Some(false)).memberships().next().unwrap().1.id
    }

    fn membership(&self, id: MembershipId) -> Arc<Membership> {
        self.fixture.state.membership(id).unwrap().clone()
    }

    fn period(&self, id: MembershipId) -> [u64; 2] {
        [self.membership(id).starts_at_ms, self.membership(id).ends_at_ms]
    }

    fn is_member(&self, name: &str) -> bool {
        self.fixture.state.running_memberships(self.known(name).unwrap(), self.fixture.now_ms).next().is_some()
    }

    fn change_membership(&mut self, id: MembershipId, change: MembershipChange) -> Result<(), Rejection> {
        self.apply(ChangeMembership { organization: SHOP, id, change }.into_command()).map(drop)
    }

    fn refund_membership(&mut self, id: MembershipId) -> Result<(), Rejection> {
        let MembershipOrigin::Order(order) = self.membership(id).origin else { return Ok(()) };
        self.give_back(CLERK, &self.latest(order), &[], Some(0))
    }

    fn edit_customer(&mut self, id: CustomerId, change: CustomerChange) -> Result<(), Rejection> {
        self.apply(ChangeCustomer { organization: SHOP, id, change }.into_command()).map(drop)
    }

    fn set_offset(&mut self, hours: i32) {
        self.apply(SetUtcOffset { organization: SHOP, offset_s: hours * 3_600 }.into_command()).unwrap();
    }

    fn advance_to(&mut self, at_ms: u64) {
        self.advance(at_ms - self.fixture.now_ms);
    }
}

#[test]
fn whoever_joins_twice_and_gets_one_payment_back_is_a_member_at_once() {
    let mut office = BoxOffice::with_friends();
    let [first, second] = ["fay"; 2].map(|name| office.join(name));
    let year = office.period(first);
    office.refund_membership(first).unwrap();
    assert_eq!((office.period(second), office.is_member("fay")), (year, true));
}

#[test]
fn a_renewal_follows_the_last_day_and_the_end_of_the_period_before() {
    let mut office = BoxOffice::with_friends();
    let [first, renewal] = ["gus"; 2].map(|name| office.join(name));
    let [_, end_ms] = office.period(first);
    for end_ms in [end_ms + 90 * DAY_MS, end_ms - 90 * DAY_MS] {
        office.change_membership(first, MembershipChange::EndAt(end_ms)).unwrap();
        assert_eq!(office.period(renewal)[0], end_ms);
    }
    let before = office.period(renewal);
    office.advance(10 * DAY_MS);
    office.change_membership(first, MembershipChange::End).unwrap();
    assert_eq!(office.period(renewal)[0], office.fixture.now_ms);
    office.advance(DAY_MS);
    office.change_membership(first, MembershipChange::Reinstate).unwrap();
    assert_eq!(office.period(renewal), before);
}

#[test]
fn merged_periods_follow_each_other_until_the_merge_is_undone() {
    let mut office = BoxOffice::with_friends();
    let first = office.join("ida");
    office.advance(60 * DAY_MS);
    let second = office.join("voss");
    office.advance(90 * DAY_MS);
    let ([ida, voss], own) = (["ida", "voss"].map(|name| office.known(name).unwrap()), office.period(second));
    let shown = office.fixture.state.periods_moved_by_merge(ida, voss, office.fixture.now_ms);
    office.edit_customer(ida, CustomerChange::Merge(voss)).unwrap();
    assert_eq!(shown, [Membership::clone(&office.membership(second))]);
    assert_eq!(office.period(second)[0], office.period(first)[1]);
    assert!(whole_days(&office.membership(second)) >= 365);
    office.advance(DAY_MS);
    office.edit_customer(ida, CustomerChange::Unmerge(voss)).unwrap();
    assert_eq!(office.period(second), own);
}

#[test]
fn somebody_who_joined_while_wrongly_merged_gets_their_own_year_and_number() {
    let mut office = BoxOffice::with_friends();
    let members = office.join("ada");
    office.order_paid("bea", &[], Some(true));
    let [ada, bea] = ["ada", "bea"].map(|name| office.known(name).unwrap());
    office.edit_customer(ada, CustomerChange::Merge(bea)).unwrap();
    let joined = office.join("bea");
    let number = office.membership(members).number.clone();
    assert_eq!(office.membership(joined).number, number);
    office.advance(3 * DAY_MS);
    let mails = office.news().len();
    office.edit_customer(ada, CustomerChange::Unmerge(bea)).unwrap();
    assert_eq!((office.period(joined)[0], office.is_member("bea")), (office.fixture.now_ms, true));
    assert_eq!([members, joined].map(|id| office.membership(id).number == number), [true, false]);
    assert_eq!(office.news()[mails..].iter().map(|(to, _)| to).collect::<Vec<_>>(), ["bea@example.org"]);
}

#[test]
fn a_period_ends_at_midnight_at_the_house_but_a_released_one_never_earlier_than_before() {
    for (rules, offset_hours, hours_after_utc) in [(12, -5, 5), (12, 1, -1), (11, -5, 5), (11, 1, 0)] {
        let mut office = BoxOffice::with_rules(rules);
        office.set_scheme(FRIENDS, |_| {});
        office.advance(12 * HOUR_MS);
        let id = office.join("ada");
        office.fixture.apply(Command::RaiseRulesVersion(12), None);
        office.set_offset(offset_hours);
        let end_ms = office.period(id)[1].saturating_add_signed(hours_after_utc * HOUR_MS.cast_signed());
        office.advance_to(end_ms - 1);
        assert!(office.is_member("ada"), "rules {rules} at UTC{offset_hours:+}");
        office.advance(1);
        assert!(!office.is_member("ada"), "rules {rules} at UTC{offset_hours:+}");
    }
}

#[test]
fn a_released_period_keeps_its_days_when_it_moves() {
    let mut office = BoxOffice::with_rules(11);
    office.set_scheme(FRIENDS, |_| {});
    let [first, second] = ["fay"; 2].map(|name| office.join(name));
    let days = whole_days(&office.membership(second));
    office.fixture.must(Command::RaiseRulesVersion(12));
    office.refund_membership(first).unwrap();
    assert_eq!((whole_days(&office.membership(second)), office.is_member("fay")), (days, true));
}

const NAMES: [&str; 3] = ["ada", "bea", "cy"];

struct Story {
    office: BoxOffice,
    records: [CustomerId; 3],
    granted_days: BTreeMap<MembershipId, u64>,
}

impl Story {
    /// Returns whether it was the undoing of a merge.
    fn step(&mut self, rng: &mut Rng) -> Result<bool, Rejection> {
        let (office, [one, other]) = (&mut self.office, [(); 2].map(|()| rng.choose(&self.records)));
        let all = office.memberships();
        let some = &all[rng.index(all.len())];
        match rng.below(10) {
            0 => drop(office.join(rng.choose(&NAMES))),
            1 => {
                let id = MembershipId(office.next_id());
                let ends_at_ms = Some((office.fixture.now_ms + (2 + rng.below(400)) * DAY_MS).next_multiple_of(DAY_MS));
                let grant = GrantMembership {
                    id,
                    organization: SHOP,
                    scheme: FRIENDS,
                    customer: one,
                    ends_at_ms,
                    language: None,
                };
                office.apply(grant.into_command())?;
                assert_eq!(Some(office.period(id)[1]), ends_at_ms);
                self.granted_days.insert(id, whole_days(&office.membership(id)));
            }
            2 => office.refund_membership(some.id)?,
            3 => {
                office.change_membership(some.id, rng.choose(&[MembershipChange::End, MembershipChange::Reinstate]))?;
            }
            4 => {
                let days = 1 + rng.below(200);
                let end_ms = some.starts_at_ms.next_multiple_of(DAY_MS) + days * DAY_MS;
                office.change_membership(some.id, MembershipChange::EndAt(end_ms))?;
                self.granted_days.insert(some.id, days);
            }
            5 => office.change_membership(some.id, MembershipChange::GiveTo(one))?,
            6 => office.edit_customer(one, CustomerChange::Merge(other))?,
            7 => return office.edit_customer(one, CustomerChange::Unmerge(other)).map(|()| true),
            _ => office.advance(rng.below(60 * DAY_MS)),
        }
        Ok(false)
    }
}

#[test]
fn the_days_of_benefit_equal_the_days_paid_for_or_granted() {
    let mut moves = 0;
    for seed in 0..40 {
        let (mut office, rng) = (BoxOffice::with_friends(), &mut Rng::new(seed, 0));
        office.is_strict = false;
        office.set_scheme(FRIENDS, |scheme| scheme.months = rng.choose(&[1, 3, 12]));
        office.set_offset(rng.choose(&[-8, 0, 13]));
        let records = NAMES.map(|name| office.grant(name, FRIENDS));
        let mut story = Story { office, records, granted_days: BTreeMap::new() };
        for step in 0..60 {
            let before = story.office.memberships();
            let is_undone_merge = story.step(rng) == Ok(true);
            let (state, now_ms) = (&story.office.fixture.state, story.office.fixture.now_ms);
            for id in records {
                assert_eq!(breach(state, id, now_ms, &story.granted_days), None, "seed {seed}, step {step}");
            }
            for old in before {
                let start_ms = story.office.period(old.id)[0];
                let loses_days = start_ms < old.starts_at_ms.min(state.house_ms(SHOP, now_ms));
                assert!(is_undone_merge || !loses_days, "seed {seed}, step {step}: {old:?} moves into the past");
                moves += usize::from(start_ms != old.starts_at_ms);
            }
        }
        assert_eq!(booking::state::invariants::check(&story.office.fixture.state), [""; 0], "seed {seed}");
    }
    assert!(moves > 200, "only {moves} periods have moved");
}
