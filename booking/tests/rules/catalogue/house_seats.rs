//! Blocks that release themselves before their showtime.

use booking::catalogue::ShowtimeState::{OnSale, Postponed};
use booking::catalogue::blocks::bulk::BlockTemplate;
use booking::command::rejection::Violation;
use booking::command::{BlockPlaces, ChangeBlocks};
use booking::ids::{BlockId, ShowtimeId};
use booking::limits::DAY_MS;
use booking::selling::inventory::PlaceState;
use booking::{Added, Payload, Rejection};

use crate::box_office::{BoxOffice, PLAN, SHOW};
use crate::fixture::{SHOP, SHOW_START_MS};
use crate::selling::exchanges::FRIDAY;

const TWO_HOURS_MS: u64 = 7_200_000;

impl BoxOffice {
    pub(crate) fn block_house_seats(&mut self, minutes: Option<u32>) -> Result<(), Rejection> {
        let block = BlockPlaces {
            id: BlockId(self.next_id()),
            organization: SHOP,
            showtime: SHOW,
            plan: PLAN,
            seats: vec![0, 1],
            areas: Vec::new(),
            reason: "House".into(),
            release_minutes_before: Added(minutes),
        };
        self.apply(block.into_command()).map(drop)
    }

    fn change_house_seats(&mut self, templates: Vec<BlockTemplate>, showtimes: &[ShowtimeId]) {
        let change = ChangeBlocks { organization: SHOP, showtimes: showtimes.into(), templates, is_release: false };
        self.apply(change.into_command()).unwrap();
    }

    fn blocked_at(&mut self, at_ms: u64) -> [u32; 2] {
        self.advance(at_ms - self.fixture.now_ms);
        [SHOW, FRIDAY].map(|id| self.fixture.state.inventory(id).unwrap().total().get(PlaceState::Blocked))
    }
}

#[test]
fn house_seats_go_on_sale_at_their_time_and_not_later_than_that() {
    let mut office = BoxOffice::new();
    office.block_house_seats(Some(120)).unwrap();
    assert_eq!(office.blocked_at(SHOW_START_MS - TWO_HOURS_MS - 1), [2, 0]);
    assert_eq!(office.fixture.state.next_due_ms(), Some(SHOW_START_MS - TWO_HOURS_MS));
    assert_eq!(office.blocked_at(SHOW_START_MS - TWO_HOURS_MS), [0, 0]);
    assert_eq!(office.block_house_seats(Some(120)), Err(Violation::ReleasePassed.into()));
    office.block_house_seats(Some(30)).unwrap();
}

#[test]
fn they_wait_for_the_new_date_of_a_postponed_showtime() {
    let mut office = BoxOffice::new();
    office.block_house_seats(Some(120)).unwrap();
    office.update_showtime(SHOW, |details| details.state = Postponed);
    assert_eq!(office.blocked_at(SHOW_START_MS), [2, 0]);
    office.update_showtime(SHOW, |details| (details.state, details.starts_at_ms) = (OnSale, SHOW_START_MS + DAY_MS));
    assert_eq!(office.blocked_at(SHOW_START_MS + DAY_MS - TWO_HOURS_MS - 1), [2, 0]);
    assert_eq!(office.blocked_at(SHOW_START_MS + DAY_MS - TWO_HOURS_MS), [0, 0]);
}

#[test]
fn a_copy_takes_the_time_along_and_a_later_change_can_remove_it() {
    let mut office = BoxOffice::new();
    office.update_showtime(FRIDAY, |details| details.starts_at_ms = SHOW_START_MS + DAY_MS);
    office.block_house_seats(Some(120)).unwrap();
    let copy = office.fixture.state.block_templates(SHOW);
    office.change_house_seats(copy.clone(), &[FRIDAY]);
    let with = |minutes| vec![BlockTemplate { release_minutes_before: Added(minutes), ..copy[0].clone() }];
    office.change_house_seats(with(Some(None)), &[SHOW]);
    office.change_house_seats(with(None), &[SHOW, FRIDAY]);
    assert_eq!(office.blocked_at(SHOW_START_MS), [2, 2]);
    assert_eq!(office.blocked_at(SHOW_START_MS + DAY_MS - TWO_HOURS_MS), [2, 0]);
    assert!(office.fixture.state.block_effect(FRIDAY, &copy[0], false).is_too_late);
}
