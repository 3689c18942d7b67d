//! The search fixture: a state that is changed by commands, as on a node, and a search over it. The examples use it
//! too.

use std::collections::BTreeMap;
use std::sync::{Arc, RwLock};
use std::time::Duration;

use booking::catalogue::plans::{Area, Category, Plan, Point, Row, Run, Seat, Section, attribute};
use booking::catalogue::prices::{PriceTier, Prices, TicketType};
use booking::catalogue::{
    EventDetails, EventState, OrphanRule, ShowtimeDetails, ShowtimeState, VenueDetails, Visibility,
};
use booking::command::{
    AreaQuantity, BlockPlaces, CreateEvent, CreateOrganization, CreateShowtime, CreateVenue, DeleteEvent, UpdateEvent,
    UpdateShowtime, UpdateVenue,
};
use booking::finance::money::Currency;
use booking::ids::{BlockId, EventId, OrganizationId, PlanId, ShowtimeId, VenueId};
use booking::{Added, Change, Command, Position, Proposal, Request, State};
use search::{Query, ReadState, ResultPage, Search};

/// The cluster time of all commands, in November 2026.
pub(crate) const NOW_MS: u64 = 1_795_000_000_000;
pub(crate) const DAY_MS: u64 = 86_400_000;
pub(crate) const A: OrganizationId = OrganizationId(1);
pub(crate) const B: OrganizationId = OrganizationId(2);

/// The state and the log index it reflects, behind a lock as on a node.
#[derive(Clone, Default)]
pub(crate) struct World {
    applied_state: Arc<RwLock<(u64, State)>>,
    ids: Arc<std::sync::atomic::AtomicU64>,
}

impl World {
    /// Creates a state with the organizations `A` and `B`.
    pub(crate) fn new() -> Self {
        let world = Self::default();
        for (id, name) in [(A, "A"), (B, "B")] {
            world.apply(Command::CreateOrganization(CreateOrganization { id, name: name.into() }));
        }
        world
    }

    pub(crate) fn read(&self) -> ReadState {
        let applied_state = self.applied_state.clone();
        Arc::new(move |callback| {
            let applied_state = applied_state.read().unwrap();
            callback(applied_state.0, &applied_state.1);
        })
    }

    /// Applies a command, which must succeed. Returns its log index and its changes.
    pub(crate) fn apply(&self, command: Command) -> (u64, Vec<Change>) {
        let mut applied_state = self.applied_state.write().unwrap();
        applied_state.0 += 1;
        let request = Request::from_node(command);
        let at = Position { index: applied_state.0, offset: 0 };
        let applied = applied_state.1.apply(at, &Proposal { at_ms: NOW_MS, request });
        assert!(applied.reply.is_ok(), "{:?}", applied.reply);
        (applied_state.0, applied.changes)
    }

    pub(crate) fn state(&self) -> State {
        self.applied_state.read().unwrap().1.clone()
    }

    pub(crate) fn index(&self) -> u64 {
        self.applied_state.read().unwrap().0
    }

    pub(crate) fn id(&self) -> u128 {
        u128::from(self.ids.fetch_add(1, std::sync::atomic::Ordering::Relaxed)) + 1_000
    }

    pub(crate) fn venue(&self, organization: OrganizationId, name: &str, city: &str, geo: (i32, i32)) -> VenueId {
        let id = VenueId(self.id());
        let details = VenueDetails {
            name: name.into(),
            city: city.into(),
            country: "DE".into(),
            zone: "Europe/Berlin".into(),
            geo: Some(geo),
            ..VenueDetails::default()
        };
        self.apply(Command::CreateVenue(CreateVenue { id, organization, details }));
        id
    }

    /// Imports a plan with rows of ten seats and, unless `area` is 0, an area of that capacity. The last seat of the
    /// first row is a wheelchair place.
    pub(crate) fn plan(&self, organization: OrganizationId, venue: VenueId, rows: u32, area: u32) -> PlanId {
        let id = PlanId(self.id());
        self.apply(Command::ImportPlan(Arc::new(plan(id, organization, venue, rows, 10, area))));
        id
    }

    pub(crate) fn event(&self, organization: OrganizationId, details: EventDetails) -> EventId {
        let id = EventId(self.id());
        self.apply(Command::CreateEvent(CreateEvent { id, organization, details, intervals: Added(None) }));
        id
    }

    pub(crate) fn showtime(&self, event: EventId, details: ShowtimeDetails) -> ShowtimeId {
        let id = ShowtimeId(self.id());
        let organization = self.state().event(event).unwrap().organization;
        self.apply(Command::CreateShowtime(Box::new(CreateShowtime { id, organization, event, details, plan: None })));
        id
    }

    pub(crate) fn change_event(&self, id: EventId, change: impl FnOnce(&mut EventDetails)) -> (u64, Vec<Change>) {
        let event = self.state().event(id).unwrap().clone();
        let mut details = event.details.clone();
        change(&mut details);
        let (organization, expected) = (event.organization, event.version);
        self.apply(Command::UpdateEvent(UpdateEvent { organization, id, expected, details, intervals: Added(None) }))
    }

    pub(crate) fn change_showtime(
        &self,
        id: ShowtimeId,
        change: impl FnOnce(&mut ShowtimeDetails),
    ) -> (u64, Vec<Change>) {
        let showtime = self.state().showtime(id).unwrap().clone();
        let mut details = showtime.details.clone();
        change(&mut details);
        let (organization, expected) = (showtime.organization, showtime.version);
        self.apply(Command::UpdateShowtime(Box::new(UpdateShowtime { organization, id, expected, details })))
    }

    pub(crate) fn rename_venue(&self, id: VenueId, name: &str) -> (u64, Vec<Change>) {
        let venue = self.state().venue(id).unwrap().clone();
        let mut details = venue.details.clone();
        details.name = name.into();
        let (organization, expected) = (venue.organization, venue.version);
        self.apply(Command::UpdateVenue(UpdateVenue { id, organization, expected, details }))
    }

    pub(crate) fn delete_event(&self, id: EventId) -> (u64, Vec<Change>) {
        let organization = self.state().event(id).unwrap().organization;
        self.apply(Command::DeleteEvent(DeleteEvent { organization, id }))
    }

    /// Takes seats, or places of the only area, off sale.
    pub(crate) fn block(&self, showtime: ShowtimeId, seats: Vec<u32>, quantity: u32) -> (u64, Vec<Change>) {
        let record = self.state().showtime(showtime).unwrap().clone();
        let areas = if quantity > 0 { vec![AreaQuantity { area: 0, quantity }] } else { Vec::new() };
        self.apply(Command::BlockPlaces(BlockPlaces {
            id: BlockId(self.id()),
            organization: record.organization,
            showtime,
            plan: record.details.plan,
            seats,
            areas,
            reason: "".into(),
            release_minutes_before: Added(None),
        }))
    }

    /// Starts a search over this state and waits until it has caught up.
    pub(crate) fn search(&self, folder: Option<&std::path::Path>) -> Search {
        let search = Search::start(folder.map(Into::into), self.read()).unwrap();
        wait(|| search.metrics().ready && search.index() >= self.index());
        search
    }
}

/// Waits for a condition for at most 5 minutes, which is long enough to index 100,000 events.
pub(crate) fn wait(mut until: impl FnMut() -> bool) {
    let (_never, receiver) = std::sync::mpsc::channel::<()>();
    for _ in 0..30_000 {
        if until() {
            return;
        }
        // Nothing is ever sent, so this sleeps for the timeout.
        let _ = receiver.recv_timeout(Duration::from_millis(10));
    }
    panic!("it did not come to pass within 5 min");
}

/// Builds a plan with `rows` rows of `row_length` seats each and, unless `area` is 0, an area of that capacity.
pub(crate) fn plan(
    id: PlanId,
    organization: OrganizationId,
    venue: VenueId,
    rows: u32,
    row_length: u32,
    area: u32,
) -> Plan {
    let category = Category { name: "all".into(), color: "#000000".into(), extra: "".into() };
    let seats = (0..rows * row_length).map(|n| Seat {
        id: format!("{}-{}", n / row_length, n % row_length).into(),
        number: (n % row_length).to_string().into(),
        row: n / row_length,
        category: 0,
        attributes: if n == row_length - 1 { attribute::WHEELCHAIR } else { 0 },
        at: Point { x_milli: (n % row_length).cast_signed() * 500, y_milli: (n / row_length).cast_signed() * 900 },
        extra: "".into(),
    });
    let make_row = |n: u32| Row {
        section: 0,
        label: n.to_string().into(),
        first: n * row_length,
        len: row_length,
        extra: "".into(),
    };
    let areas = (area > 0).then(|| Area {
        id: "floor".into(),
        name: "Floor".into(),
        section: 0,
        category: Some(0),
        capacity: area,
        shape: "".into(),
    });
    let mut plan = Plan {
        id,
        organization,
        venue,
        name: "plan".into(),
        hash: [7; 32],
        size: Point { x_milli: 50_000, y_milli: 50_000 },
        focal_point: Point::default(),
        categories: vec![category],
        sections: vec![Section { id: "hall".into(), name: "Hall".into(), extra: "".into() }],
        rows: (0..rows).map(make_row).collect(),
        seats: seats.collect(),
        areas: areas.into_iter().collect(),
        runs: (0..rows).map(|n| Run { first: n * row_length, len: row_length }).collect(),
        by_id: Vec::new(),
        extra: "".into(),
        created_at_ms: 0,
        capacity_of: Added(None),
    };
    plan.build_index();
    plan
}

pub(crate) fn event(title: &str) -> EventDetails {
    EventDetails {
        title: title.into(),
        summary: "".into(),
        description: "".into(),
        category: "".into(),
        tags: Vec::new(),
        languages: Vec::new(),
        age_limit: None,
        images: Vec::new(),
        accessibility: "".into(),
        visibility: Visibility::Public,
        refunds: None,
        questions: Vec::new(),
        state: EventState::Published,
        descriptions: Added(None),
        summaries: Added(None),
        timed_entry: Added(None),
        exchanges: Added(None),
        resale: Added(None),
        resale_same_price: Added(None),
    }
}

/// A showtime that is on sale and starts in `days` days. It costs 20.00 plus a fee of 1.00.
pub(crate) fn showtime(plan: PlanId, days: u64) -> ShowtimeDetails {
    ShowtimeDetails {
        plan,
        starts_at_ms: NOW_MS + days * DAY_MS,
        ends_at_ms: None,
        zone: "Europe/Berlin".into(),
        on_sale_from_ms: None,
        on_sale_until_ms: None,
        hold_ttl_ms: 300_000,
        max_extensions: 1,
        payment_time_ms: 600_000,
        max_places_per_order: 10,
        max_places_per_buyer: None,
        orphan_rule: OrphanRule::Off,
        orphan_rule_until_percent: 90,
        presales: Added(None),
        only_for: Added(None),
        currency: "EUR".parse::<Currency>().unwrap(),
        prices: prices(2_000),
        state: ShowtimeState::OnSale,
        reason: "".into(),
    }
}

pub(crate) fn prices(price: i64) -> Arc<Prices> {
    let types = vec![TicketType::unnamed(price)];
    let tier = PriceTier { id: "t".into(), name: "all".into(), fees: 100, categories: vec!["all".into()], types };
    Arc::new(Prices { tiers: vec![tier], ..Prices::default() })
}

/// Searches as an anonymous caller.
pub(crate) fn find(search: &Search, parameters: &[(&str, &str)]) -> Arc<ResultPage> {
    find_as(search, None, parameters)
}

pub(crate) fn find_as(
    search: &Search,
    staff_of: Option<OrganizationId>,
    parameters: &[(&str, &str)],
) -> Arc<ResultPage> {
    let query = Query::parse(parameters.iter().copied()).unwrap();
    search.find(&query, staff_of, NOW_MS).unwrap().0
}

pub(crate) fn titles(found: &ResultPage) -> Vec<String> {
    found.hits.iter().map(|hit| hit.entry.event.details.title.to_string()).collect()
}

/// The number of events for each value of a facet.
pub(crate) fn counts(values: &[search::FacetCount]) -> BTreeMap<String, u32> {
    values.iter().map(|value| (value.text.clone(), value.events)).collect()
}
