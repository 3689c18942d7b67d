//! Golden samples for example data and for deleting showtimes and plans.

use std::sync::Arc;

use booking::catalogue::example::{Example, ExampleId, ExampleRemoval};
use booking::command::{
    CreateEvent, CreateVenue, DeletePlan, DeleteShowtime, ExampleEvent, ExampleSale, MakeExample, Pay, PlaceOrder,
    RemoveExample,
};
use booking::{Actor, Added, Command, Record, RecordKey};

use super::super::fixture::empty_hold;
use super::{EVENT, HOLD, ORDER, ORG, PLAN, SHOW, VENUE, buyer, event_details, series, small_plan, venue_details};

pub(super) fn example_commands() -> Vec<Command> {
    let organization = ORG;
    let Command::CreateShowtimes(showtimes) = series() else { unreachable!("a series") };
    let event = CreateEvent { id: EVENT, organization, details: event_details(), intervals: Added(None) };
    let order = PlaceOrder {
        id: ORDER,
        organization: Some(ORG),
        holds: vec![HOLD],
        buyer: buyer(),
        pay: Pay::Cash,
        voucher: None,
        answers: Vec::new(),
        beyond_limit: false,
        waiver: Added(None),
        customer: Added(None),
        consent: Added(None),
        lines: Added(None),
        campaign: Added(None),
    };
    vec![
        Command::DeleteShowtime(DeleteShowtime { organization, id: SHOW }),
        Command::DeletePlan(DeletePlan { organization, id: PLAN }),
        Command::MakeExample(Box::new(MakeExample {
            organization,
            venue: CreateVenue { id: VENUE, organization, details: venue_details() },
            plan: Arc::new(small_plan()),
            events: vec![ExampleEvent { event, showtimes: *showtimes }],
            sales: vec![ExampleSale { hold: empty_hold(HOLD.0, SHOW, PLAN), order }],
        })),
        Command::RemoveExample(RemoveExample { organization }),
    ]
}

pub(super) fn example_record() -> (RecordKey, Record) {
    let removing = Some(ExampleRemoval { by: Actor::Node, next_ms: 7 });
    let example = Example { organization: ORG, venue: VENUE, events: [EVENT].into(), removal: removing };
    (RecordKey::Example(ExampleId(ORG)), Record::Example(Arc::new(example)))
}
