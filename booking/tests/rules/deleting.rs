//! Showtimes and seating plans are removed where nobody has anything to do with them, and nothing that follows them remembers.

use std::sync::Arc;

use booking::command::{
    BlockPlaces, CancelOrder, CreateShowtime, DeleteEvent, DeletePlan, DeleteShowtime, DeleteVenue, UpdateShowtime,
};
use booking::ids::{BlockId, EventId, OrderId, OrganizationId, PlanId, RefundId, ShowtimeId, VenueId};
use booking::{Change, Command, Loader, Rejection, invariants};

use super::house::{AreaOf, House, RowOf, SHOP, place_hold, plan, sell, showtime_details};

const PLAN: PlanId = PlanId(1);
const ROW: RowOf<'static> = RowOf { section: "Hall", label: "A", seats: 6, category: "All", gap: None, special: &[] };
const FLOOR: AreaOf<'static> = AreaOf { id: "floor", category: "All", capacity: 20 };

fn open(house: &mut House, showtime: u128) -> ShowtimeId {
    house.open(showtime, &plan(PLAN, (SHOP, VenueId(1)), &[ROW], &[FLOOR]))
}

fn delete(id: ShowtimeId) -> Command {
    Command::DeleteShowtime(DeleteShowtime { organization: SHOP, id })
}

fn delete_plan(id: PlanId) -> Command {
    Command::DeletePlan(DeletePlan { organization: SHOP, id })
}

fn refused(house: &mut House, command: Command) -> String {
    match house.apply(command, None).reply {
        Err(Rejection::Conflicting(why)) => why.to_string(),
        other => panic!("{other:?}"),
    }
}

fn is_sound(house: &House) {
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
    let mut loader = Loader::new();
    house.state.records(&mut |key, record| loader.put(key, record).unwrap());
    assert_eq!(loader.finish().unwrap().digest(), house.state.digest());
}

#[test]
fn a_showtime_that_nobody_has_to_do_with_is_removed_and_then_all_that_it_was_made_of() {
    let mut house = House::new();
    let id = open(&mut house, 10);
    let block = BlockPlaces {
        id: BlockId(1),
        organization: SHOP,
        showtime: id,
        plan: PLAN,
        seats: vec![1, 2],
        areas: Vec::new(),
        reason: "camera".into(),
    };
    house.must(Command::BlockPlaces(block));
    // New prices leave the old ones behind.
    let showtime = house.state.showtime(id).unwrap().clone();
    let mut details = showtime.details.clone();
    Arc::make_mut(&mut details.prices).tiers[0].fees = 1;
    let update = UpdateShowtime { organization: SHOP, id, expected: showtime.version, details };
    house.must(Command::UpdateShowtime(Box::new(update)));
    house.must(place_hold(1, id, PLAN, &[4]));
    assert!(refused(&mut house, delete(id)).contains("right now"));
    assert!(refused(&mut house, delete_plan(PLAN)).contains("showtimes use"));
    let other = DeleteShowtime { organization: OrganizationId(9), id };
    assert!(matches!(house.apply(Command::DeleteShowtime(other), None).reply, Err(Rejection::NotFound(_))));

    house.now_ms += 300_000;
    let applied = house.must(delete(id));
    assert!(applied.changes.contains(&Change::ShowtimeDeleted(id)));
    assert!(applied.changes.contains(&Change::EventChanged(EventId(1))), "search finds events by their dates");
    assert!(house.state.showtime(id).is_none() && house.state.inventory(id).is_none());
    is_sound(&house);
    assert!(matches!(house.apply(delete(id), None).reply, Err(Rejection::NotFound(_))));

    house.must(delete_plan(PLAN));
    house.must(Command::DeleteEvent(DeleteEvent { organization: SHOP, id: EventId(1) }));
    house.must(Command::DeleteVenue(DeleteVenue { organization: SHOP, id: VenueId(1) }));
    is_sound(&house);
}

#[test]
fn whoever_bought_keeps_their_showtime_and_its_plan() {
    let mut house = House::new();
    let id = open(&mut house, 10);
    house.must(place_hold(1, id, PLAN, &[0, 1]));
    house.must(sell(1, 1));
    assert!(refused(&mut house, delete(id)).contains("has orders"));
    let (order, refund) = (OrderId(1), RefundId(1));
    house.must(Command::CancelOrder(CancelOrder { order, organization: Some(SHOP), refund, reason: "".into() }));
    assert!(refused(&mut house, delete(id)).contains("has orders"));

    // The order keeps the plan that it was of, though the showtime has moved.
    let other = plan(PlanId(2), (SHOP, VenueId(1)), &[ROW], &[]);
    house.must(Command::ImportPlan(Arc::new(other.clone())));
    let version = house.state.showtime(id).unwrap().version;
    let details = showtime_details(&other);
    let update = UpdateShowtime { organization: SHOP, id, expected: version, details: details.clone() };
    house.must(Command::UpdateShowtime(Box::new(update)));
    assert!(refused(&mut house, delete_plan(PLAN)).contains("earlier orders"));
    assert!(refused(&mut house, delete_plan(PlanId(2))).contains("showtimes use"));
    is_sound(&house);

    let second = CreateShowtime { id: ShowtimeId(11), organization: SHOP, event: EventId(1), details, plan: None };
    house.must(Command::CreateShowtime(Box::new(second)));
    house.must(delete(ShowtimeId(11)));
    is_sound(&house);
}
