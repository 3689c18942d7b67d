//! Showtimes and seating plans can be deleted only while unused, and deleting them leaves no dependent records behind.

use std::sync::Arc;

use booking::command::{
    BlockPlaces, CancelOrder, CreateShowtime, DeleteEvent, DeletePlan, DeleteShowtime, DeleteVenue, UpdateShowtime,
};
use booking::ids::{BlockId, EventId, OrderId, OrganizationId, PlanId, RefundId, ShowtimeId, VenueId};
use booking::state::invariants;
use booking::{Change, Command, Loader, Rejection};

use crate::fixture::{AreaSpec, Fixture, RowSpec, SHOP, place_hold, plan, sell, showtime_details};

const PLAN: PlanId = PlanId(1);
const ROW: RowSpec<'static> =
    RowSpec { section: "Hall", label: "A", seats: 6, category: "All", gap: None, special: &[] };
const FLOOR: AreaSpec<'static> = AreaSpec { id: "floor", category: "All", capacity: 20 };

fn open(fixture: &mut Fixture, showtime: u128) -> ShowtimeId {
    fixture.open(showtime, &plan(PLAN, SHOP, VenueId(1), &[ROW], &[FLOOR]))
}

fn delete(id: ShowtimeId) -> Command {
    Command::DeleteShowtime(DeleteShowtime { organization: SHOP, id })
}

fn delete_plan(id: PlanId) -> Command {
    Command::DeletePlan(DeletePlan { organization: SHOP, id })
}

fn conflict_of(fixture: &mut Fixture, command: Command) -> String {
    match fixture.apply(command, None).reply {
        Err(Rejection::Conflicting(why)) => why.to_string(),
        other => panic!("{other:?}"),
    }
}

fn assert_invariants(fixture: &Fixture) {
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
    let mut loader = Loader::new();
    fixture.state.records(&mut |key, record| loader.put(key, record).unwrap());
    assert_eq!(loader.finish().unwrap().digest(), fixture.state.digest());
}

#[test]
fn unused_showtime_is_deleted_and_then_its_plan_event_and_venue() {
    let mut fixture = Fixture::new();
    let id = open(&mut fixture, 10);
    let block = BlockPlaces {
        id: BlockId(1),
        organization: SHOP,
        showtime: id,
        plan: PLAN,
        seats: vec![1, 2],
        areas: Vec::new(),
        reason: "camera".into(),
        release_minutes_before: booking::Added(None),
    };
    fixture.must(Command::BlockPlaces(block));
    // Changing the prices leaves an old price version that must be deleted too.
    let showtime = fixture.state.showtime(id).unwrap().clone();
    let mut details = showtime.details.clone();
    Arc::make_mut(&mut details.prices).tiers[0].fees = 1;
    let update = UpdateShowtime { organization: SHOP, id, expected: showtime.version, details };
    fixture.must(Command::UpdateShowtime(Box::new(update)));
    fixture.must(place_hold(1, id, PLAN, &[4]));
    assert!(conflict_of(&mut fixture, delete(id)).contains("right now"));
    assert!(conflict_of(&mut fixture, delete_plan(PLAN)).contains("showtimes use"));
    let other = DeleteShowtime { organization: OrganizationId(9), id };
    assert!(matches!(fixture.apply(Command::DeleteShowtime(other), None).reply, Err(Rejection::NotFound(_))));

    fixture.now_ms += 300_000;
    let applied = fixture.must(delete(id));
    assert!(applied.changes.contains(&Change::ShowtimeDeleted(id)));
    assert!(applied.changes.contains(&Change::EventChanged(EventId(1))), "search finds events by their dates");
    assert!(fixture.state.showtime(id).is_none() && fixture.state.inventory(id).is_none());
    assert_invariants(&fixture);
    assert!(matches!(fixture.apply(delete(id), None).reply, Err(Rejection::NotFound(_))));

    fixture.must(delete_plan(PLAN));
    fixture.must(Command::DeleteEvent(DeleteEvent { organization: SHOP, id: EventId(1) }));
    fixture.must(Command::DeleteVenue(DeleteVenue { organization: SHOP, id: VenueId(1) }));
    assert_invariants(&fixture);
}

#[test]
fn orders_prevent_deleting_their_showtime_and_plan() {
    let mut fixture = Fixture::new();
    let id = open(&mut fixture, 10);
    fixture.must(place_hold(1, id, PLAN, &[0, 1]));
    fixture.must(sell(1, 1));
    assert!(conflict_of(&mut fixture, delete(id)).contains("has orders"));
    let (order, refund) = (OrderId(1), RefundId(1));
    fixture.must(Command::CancelOrder(CancelOrder { order, organization: Some(SHOP), refund, reason: "".into() }));
    assert!(conflict_of(&mut fixture, delete(id)).contains("has orders"));

    // The order still refers to its original plan after the showtime has moved to another.
    let other = plan(PlanId(2), SHOP, VenueId(1), &[ROW], &[]);
    fixture.must(Command::ImportPlan(Arc::new(other.clone())));
    let version = fixture.state.showtime(id).unwrap().version;
    let details = showtime_details(&other);
    let update = UpdateShowtime { organization: SHOP, id, expected: version, details: details.clone() };
    fixture.must(Command::UpdateShowtime(Box::new(update)));
    assert!(conflict_of(&mut fixture, delete_plan(PLAN)).contains("earlier orders"));
    assert!(conflict_of(&mut fixture, delete_plan(PlanId(2))).contains("showtimes use"));
    assert_invariants(&fixture);

    let second = CreateShowtime { id: ShowtimeId(11), organization: SHOP, event: EventId(1), details, plan: None };
    fixture.must(Command::CreateShowtime(Box::new(second)));
    fixture.must(delete(ShowtimeId(11)));
    assert_invariants(&fixture);
}
