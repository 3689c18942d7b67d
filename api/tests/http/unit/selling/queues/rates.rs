//! Tests the admission rates against a model of the nodes, in simulated time.

use api::internals::selling::queues::rates::{LOWEST_RATE, ProviderLimit, QueueLoad, Rates, START_RATE, Service};
use booking::ids::ShowtimeId;

const STRIPE: Option<ProviderLimit> = Some(ProviderLimit { account: None, orders_per_second: 24 });
const CROWDED: QueueLoad = QueueLoad {
    showtime: ShowtimeId(1),
    rate: START_RATE,
    configured_rate: 60_000,
    demand: 1_000_000,
    service: Service::Quick,
    provider: None,
    buyers_per_mille: 1_000,
};

fn next(rates: &mut Rates, load: QueueLoad) -> u32 {
    rates.next(vec![load])[0].1
}

#[test]
fn the_rate_finds_what_the_nodes_can_serve_and_nobody_waits_long() {
    for capacity in [150.0, 400.0, 1_000.0] {
        let (mut rates, mut load, mut backlog) = (Rates::default(), CROWDED, 0.0_f64);
        // People learn of their turn at their next poll.
        let (mut told, mut served, mut waits) = (0.0, 0.0, Vec::new());
        for _ in 0..300 {
            load.rate = next(&mut rates, load);
            load.service = match backlog / capacity {
                0.25.. => Service::Slow,
                0.02.. => Service::Busy,
                _ => Service::Quick,
            };
            let people = f64::from(load.rate) / 60.0;
            backlog += std::mem::replace(&mut told, people / 2.0) + people / 2.0;
            served += backlog.min(capacity);
            backlog = (backlog - capacity).max(0.0);
            waits.push(backlog / capacity);
        }
        waits.sort_by(f64::total_cmp);
        assert!(served > 0.75 * 300.0 * capacity, "{capacity}: {}", served / 300.0);
        assert!(waits[290] < 1.0, "{capacity}: {:?}", &waits[290..]);
    }
}

#[test]
fn queues_share_their_account_and_leave_what_they_do_not_need() {
    let queue = |id, demand| QueueLoad { showtime: ShowtimeId(id), demand, provider: STRIPE, ..CROWDED };
    let rates_of = |queues| {
        let mut rates = Rates::default().next(queues);
        rates.sort_unstable();
        rates.into_iter().map(|(_, rate)| rate).collect::<Vec<_>>()
    };
    assert_eq!(rates_of(vec![queue(1, 9_000), queue(2, 9_000)]), [676, 677]);
    assert_eq!(rates_of(vec![queue(1, 9_000), queue(2, 24), queue(3, 0)]), [1_329, 676, 1_353]);
    assert_eq!(rates_of(vec![queue(1, 9_000), QueueLoad { configured_rate: 100, ..queue(2, 9_000) }]), [1_253, 100]);
    assert_eq!(rates_of(vec![queue(1, 9_000), QueueLoad { provider: None, ..queue(2, 9_000) }]), [1_353, 3_450]);
}

#[test]
fn the_rate_stays_within_its_bounds_and_grows_only_while_it_is_used() {
    let after = |seconds, load: QueueLoad| {
        let mut rates = Rates::default();
        (0..seconds).fold(load.rate, |rate, _| next(&mut rates, QueueLoad { rate, ..load }))
    };
    assert_eq!(after(60, CROWDED), 60_000);
    assert_eq!(after(60, QueueLoad { service: Service::Slow, ..CROWDED }), LOWEST_RATE);
    assert_eq!(after(60, QueueLoad { service: Service::Slow, configured_rate: 5, ..CROWDED }), 5);
    assert_eq!(after(60, QueueLoad { service: Service::Busy, rate: 60_000, ..CROWDED }), START_RATE);
    assert_eq!(after(60, QueueLoad { demand: 100, ..CROWDED }), START_RATE);
    assert_eq!(after(1, QueueLoad { demand: 0, rate: 60_000, ..CROWDED }), START_RATE);
}
