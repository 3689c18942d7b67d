//! Unit tests of `rates`.

use std::time::Duration;

use api::internals::metrics::Class;
use api::internals::peer::Peer;
use api::internals::problem::Problem;
use api::internals::rates::{Quota, Quotas, Rates};
use booking::command::Actor;
use booking::ids::{KeyId, OrganizationId};

fn peer(address: &str) -> Peer {
    Peer { address: address.parse().unwrap(), is_proxy: false }
}

fn rates(change: impl FnOnce(&mut Quotas)) -> Rates {
    let mut quotas = Quotas::default();
    change(&mut quotas);
    Rates::new(&quotas)
}

fn taken(times: usize, mut take: impl FnMut() -> Result<(), Problem>) -> usize {
    (0..times).filter(|_| take().is_ok()).count()
}

#[test]
fn what_was_taken_comes_back_evenly() {
    let mut rates = rates(|q| q.holds = Quota { requests: 4, within_s: 3_600 });
    for (minutes, free) in [(0, 4), (14, 0), (1, 1), (30, 2), (120, 4)] {
        // Moving the start back lets that much time pass.
        rates.holds.began -= Duration::from_mins(minutes);
        let hold = || rates.of_buyer(peer("192.0.2.1"), Class::PlaceHold);
        assert_eq!(taken(5, hold), free, "after {minutes} more minutes");
    }
}

#[test]
fn nobody_is_bounded_by_what_another_asks() {
    let quota = Quota { requests: 10, within_s: 3_600 };
    let rates = rates(|q| (q.address, q.caller, q.organization) = (quota, quota, quota));
    for n in 1..=3 {
        let from = peer(&format!("2001:db8:0:{n}::1"));
        assert_eq!(taken(20, || rates.of_address(from, Class::Read)), 10);
        assert!(rates.of_address(peer(&format!("2001:db8:0:{n}::2")), Class::Read).is_err(), "a household is one");
        assert!(rates.of_address(from, Class::Operation).is_ok());
        assert!(rates.of_address(Peer { is_proxy: true, ..from }, Class::Read).is_ok());
        let key = || rates.of_caller(Actor::Key(KeyId(n)), None).map(drop);
        assert_eq!(taken(20, key), 10);
        assert_eq!(taken(20, || rates.of_organization(OrganizationId(n))), 10);
        assert!(rates.of_caller(Actor::Key(KeyId(n + 100)), Some(OrganizationId(n))).is_err());
    }
    assert_eq!(rates.refused().map(|(_, refused)| refused), [33, 0, 0, 0, 0, 30, 33]);
}

#[test]
fn a_quota_that_runs_low_is_told() {
    let rates = rates(|q| q.caller = Quota { requests: 10, within_s: 3_600 });
    let mut told = Vec::new();
    while let Ok(standing) = rates.of_caller(Actor::Key(KeyId(1)), None) {
        told.push(standing.map(|s| s.left));
    }
    assert_eq!(told, [None, None, None, None, None, Some(4), Some(3), Some(2), Some(1), Some(0)]);
}
