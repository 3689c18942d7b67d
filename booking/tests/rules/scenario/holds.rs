//! The steps that place and change holds.

use booking::command::{AreaTickets, BestAvailable, ChangeHold, PlaceHold, SeatType, TypeQuantity};
use booking::ids::{HoldId, OrganizationId, PlanId, ShowtimeId};
use booking::{Added, Command};

use super::{Arguments, Runner, number};

impl Runner {
    pub(super) fn hold_command(&mut self, arguments: &Arguments) -> Command {
        let (showtime, plan) = self.showtime(arguments.positional[1]);
        let id = HoldId(self.next_id());
        Command::PlaceHold(self.wanted_places(id, showtime, plan, arguments))
    }

    pub(super) fn change_command(&self, organization: Option<OrganizationId>, arguments: &Arguments) -> Command {
        let id = HoldId(self.holds.id(arguments.positional[1]));
        let showtime = self.fixture.state.hold(id).unwrap().showtime;
        let plan = self.fixture.state.showtime(showtime).unwrap().details.plan;
        let wanted = self.wanted_places(id, showtime, plan, arguments);
        Command::ChangeHold(Box::new(ChangeHold { organization, wanted }))
    }

    fn wanted_places(&self, id: HoldId, showtime: ShowtimeId, plan: PlanId, arguments: &Arguments) -> PlaceHold {
        let split_type =
            |word: &&str| word.split_once(':').map(|(id, ticket_type)| (id.to_owned(), ticket_type.to_owned()));
        let seat_names: Vec<String> =
            arguments.positional[2..].iter().map(|w| split_type(w).map_or((*w).to_owned(), |(id, _)| id)).collect();
        let seats = self.seats(plan, seat_names.iter().map(String::as_str));
        let types = seats.iter().zip(&arguments.positional[2..]).filter_map(|(seat, word)| {
            split_type(word).map(|(_, ticket_type)| SeatType { seat: *seat, ticket_type: ticket_type.as_str().into() })
        });
        let types = types.collect();
        let best = arguments.named.get("best").map(|quantity| {
            let sections = &self.fixture.state.plan(plan).unwrap().sections;
            BestAvailable {
                quantity: number(quantity),
                tier: arguments.named.get("tier").map(|t| (*t).into()),
                section: arguments
                    .named
                    .get("section")
                    .map(|name| sections.iter().position(|s| &*s.id == *name).map_or(999, |i| i as u16)),
                accessible: arguments.named.get("accessible").map_or(0, |n| number(n)),
                spread: arguments.named.get("spread").map_or(0, |n| number(n)),
                pick: arguments.named.get("pick").map_or_else(Vec::new, |ids| self.seats(plan, ids.split(','))),
                types: arguments
                    .named
                    .get("types")
                    .map_or_else(Vec::new, |all| all.split(',').map(type_quantity).collect()),
            }
        });
        let plan_named = arguments.named.get("plan").map_or(plan, |name| PlanId(number(&name[1..])));
        let stored_plan = self.fixture.state.plan(plan).unwrap();
        let area = |(name, value): (&&str, &&str)| {
            let (id, ticket_type) =
                name.split_once(':').map_or((*name, None), |(id, ticket_type)| (id, Some(ticket_type.into())));
            let area = stored_plan.area_index(id)?;
            Some(AreaTickets { area, quantity: number(value), ticket_type })
        };
        let areas = arguments.named.iter().filter_map(area).collect();
        let voucher = arguments.named.get("voucher").map(|code| (*code).into());
        PlaceHold {
            id,
            showtime,
            plan: plan_named,
            seats,
            best,
            areas,
            types,
            voucher,
            access: Added(None),
            replaces: Added(None),
            extras: Added(None),
            beneficiary: Added(None),
        }
    }
}

/// Parses `type*quantity`.
fn type_quantity(text: &str) -> TypeQuantity {
    let (id, quantity) = text.split_once('*').unwrap();
    TypeQuantity { ticket_type: id.into(), quantity: number(quantity) }
}
