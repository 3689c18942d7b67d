//! The life of a picture: taken in, shown by events, forgotten a day after none shows it.

use booking::catalogue::VenueDetails;
use booking::catalogue::views::View;
use booking::command::{
    AddImage, CreateEvent, CreateOrganization, CreateVenue, DeleteEvent, DeleteVenue, SetImageLook, SetVenueViews,
    UpdateEvent, UpdateOrganization,
};
use booking::ids::{EventId, ImageId, OrganizationId, VenueId};
use booking::images::{EventImage, Focus, ImageFile, ImageLook};
use booking::organizations::{Brand, Texts};
use booking::{
    Actor, Added, Change, Command, Loader, Position, Proposal, Rejection, Reply, Request, State, Thing, invariants,
    limits,
};

use super::house::{MIDNIGHT_MS, SHOP, event_details};

const RIVAL: OrganizationId = OrganizationId(2);
const DAY_MS: u64 = limits::UNUSED_IMAGE_KEPT_MS;

/// A state and its clock.
struct World {
    state: State,
    index: u64,
    now_ms: u64,
    changes: Vec<Change>,
}

impl World {
    fn new() -> Self {
        let mut world = Self { state: State::default(), index: 0, now_ms: MIDNIGHT_MS, changes: Vec::new() };
        world.ask(Command::RaiseRulesVersion(booking::RULES_VERSION)).unwrap();
        for (id, name) in [(SHOP, "Shop"), (RIVAL, "Rival")] {
            world.ask(Command::CreateOrganization(CreateOrganization { id, name: name.into() })).unwrap();
        }
        world
    }

    fn ask(&mut self, command: Command) -> Result<Reply, Rejection> {
        self.ask_as(Actor::Buyer, command)
    }

    fn ask_as(&mut self, actor: Actor, command: Command) -> Result<Reply, Rejection> {
        self.index += 1;
        let request = Request { actor, idempotency: None, command, origin: None };
        let proposal = Proposal { at_ms: self.now_ms, request };
        let applied = self.state.apply(Position { index: self.index, offset: 0 }, &proposal);
        self.changes.extend(applied.changes);
        assert_eq!(invariants::check(&self.state), Vec::<String>::new());
        applied.reply
    }

    fn add(&mut self, id: u128, organization: OrganizationId, hashes: &[u8]) -> Result<Reply, Rejection> {
        let file = |(width, hash): (u16, &u8)| ImageFile { hash: [*hash; 32], width, height: 90, bytes: 800 };
        let files = (100..).zip(hashes).map(file).collect();
        self.ask(Command::AddImage(AddImage { id: ImageId(id), organization, files, color: [1, 2, 3] }))
    }

    fn show(&mut self, event: u128, images: &[u128]) -> Result<Reply, Rejection> {
        let shown = |id: &u128| EventImage { image: ImageId(*id), alt: "a stage".into() };
        let (id, organization) = (EventId(event), SHOP);
        let mut details = event_details();
        details.images = images.iter().map(shown).collect();
        match self.state.event(id).map(|event| event.version) {
            Some(expected) => self.ask(Command::UpdateEvent(UpdateEvent {
                organization,
                id,
                expected,
                details,
                intervals: Added(None),
            })),
            None => self.ask(Command::CreateEvent(CreateEvent { id, organization, details, intervals: Added(None) })),
        }
    }

    fn files(&self) -> Vec<u8> {
        self.state.files().map(|hash| hash[0]).collect()
    }

    fn pass(&mut self, ms: u64) {
        self.now_ms += ms;
        self.ask(Command::Tick).unwrap();
    }
}

#[test]
fn one_that_is_shown_stays_and_one_that_is_not_goes_a_day_later() {
    let mut world = World::new();
    world.add(1, SHOP, &[10, 11]).unwrap();
    world.add(2, SHOP, &[20]).unwrap();
    world.show(7, &[1]).unwrap();
    world.pass(DAY_MS - 1);
    assert_eq!(world.files(), [10, 11, 20]);
    world.pass(1);
    assert_eq!(world.files(), [10, 11]);
    assert!(world.changes.contains(&Change::ImageForgotten(ImageId(2))));
    assert_eq!(world.show(7, &[2]), Err(Rejection::NotFound(Thing::Image)));
    // Its day begins when the last event ceases to show it, and ends when one shows it again.
    world.show(8, &[1, 1]).unwrap();
    world.show(7, &[]).unwrap();
    world.pass(2 * DAY_MS);
    world.ask(Command::DeleteEvent(DeleteEvent { organization: SHOP, id: EventId(8) })).unwrap();
    world.pass(DAY_MS - 1);
    world.show(7, &[1]).unwrap();
    world.pass(DAY_MS);
    assert_eq!(world.files(), [10, 11]);
    world.show(7, &[]).unwrap();
    world.pass(DAY_MS);
    assert_eq!(world.files(), [0_u8; 0]);
    assert_eq!(world.state.files_digest(), 0);
}

#[test]
fn what_an_organization_shows_stays_as_long_as_it_does() {
    let mut world = World::new();
    world.add(1, SHOP, &[10]).unwrap();
    world.add(2, RIVAL, &[20]).unwrap();
    world.add(3, SHOP, &[30]).unwrap();
    let look = |world: &mut World, image: Option<u128>, terms: &str| {
        let logo = image.map(|id| EventImage { image: ImageId(id), alt: "a mask".into() });
        let poster = image.map(|_| EventImage { image: ImageId(3), alt: "the foyer".into() });
        let texts = Texts { terms: terms.into(), ..Texts::default() };
        let expected = world.state.organization(SHOP).unwrap().version;
        let brand = Brand { logo, texts, poster, ..Brand::default() };
        let update = UpdateOrganization { id: SHOP, expected, name: "The Shop".into(), brand };
        world.ask(Command::UpdateOrganization(Box::new(update)))
    };
    look(&mut world, Some(1), "").unwrap();
    assert_eq!(&*world.state.organization(SHOP).unwrap().name, "The Shop");
    assert_eq!(look(&mut world, Some(2), ""), Err(Rejection::NotFound(Thing::Image)), "another organization's");
    let long = "x".repeat(limits::TEXT_CHARS_MAX + 1);
    assert!(matches!(look(&mut world, Some(1), &long), Err(Rejection::Violating(_))));
    world.pass(2 * DAY_MS);
    assert_eq!(world.files(), [10, 30]);
    look(&mut world, None, "Terms").unwrap();
    world.pass(DAY_MS);
    assert_eq!(world.files(), [0_u8; 0]);
}

#[test]
fn a_view_from_a_section_stays_as_long_as_its_venue_shows_it() {
    let mut world = World::new();
    world.add(1, SHOP, &[10]).unwrap();
    world.add(2, RIVAL, &[20]).unwrap();
    let (name, zone) = ("Hall".into(), "Europe/Vienna".into());
    let details = VenueDetails { name, zone, ..VenueDetails::default() };
    world.ask(Command::CreateVenue(CreateVenue { id: VenueId(1), organization: SHOP, details })).unwrap();
    let show = |world: &mut World, seen: &[(&str, u128)]| {
        let image = |id: u128| EventImage { image: ImageId(id), alt: "the stage".into() };
        let views = seen.iter().map(|(section, id)| View { section: (*section).into(), image: image(*id) }).collect();
        let set = SetVenueViews { organization: SHOP, venue: VenueId(1), views };
        world.ask(Command::SetVenueViews(Box::new(set)))
    };
    show(&mut world, &[("Stalls", 1), ("Circle", 1)]).unwrap();
    assert_eq!(show(&mut world, &[("Stalls", 2)]), Err(Rejection::NotFound(Thing::Image)), "another organization's");
    assert!(matches!(show(&mut world, &[("Stalls", 1), ("Stalls", 1)]), Err(Rejection::Violating(_))));
    assert_eq!(world.state.venue_views(VenueId(1)).len(), 2);
    world.pass(2 * DAY_MS);
    assert_eq!(world.files(), [10]);
    world.ask(Command::DeleteVenue(DeleteVenue { organization: SHOP, id: VenueId(1) })).unwrap();
    assert_eq!(world.state.venue_views(VenueId(1)), &[]);
    world.pass(DAY_MS);
    assert_eq!(world.files(), [0_u8; 0]);
}

#[test]
fn a_file_that_two_pictures_share_goes_with_the_last() {
    let mut world = World::new();
    world.add(1, SHOP, &[10, 11]).unwrap();
    world.add(2, RIVAL, &[10]).unwrap();
    let both = world.state.files_digest();
    world.show(7, &[1]).unwrap();
    world.pass(DAY_MS);
    assert!(world.state.image(ImageId(2)).is_none());
    assert_eq!((world.files(), world.state.files_digest()), (vec![10, 11], both));
}

#[test]
fn what_cannot_be_shown_is_refused() {
    let mut world = World::new();
    world.add(1, RIVAL, &[10]).unwrap();
    assert_eq!(world.show(7, &[1]), Err(Rejection::NotFound(Thing::Image)), "another organization's");
    assert!(matches!(world.add(1, SHOP, &[10]), Err(Rejection::Conflicting(_))));
    assert!(matches!(world.add(2, SHOP, &[]), Err(Rejection::Violating(_))));
    assert!(matches!(world.add(2, SHOP, &[1; limits::FILES_PER_IMAGE_MAX + 1]), Err(Rejection::Violating(_))));
    world.add(2, SHOP, &[20]).unwrap();
    let many = vec![2; limits::IMAGES_PER_EVENT_MAX + 1];
    assert!(matches!(world.show(7, &many), Err(Rejection::Violating(_))));
    assert!(world.state.event(EventId(7)).is_none());
}

#[test]
fn a_loaded_state_forgets_the_same_at_the_same_time() {
    let mut world = World::new();
    world.add(1, SHOP, &[10, 11]).unwrap();
    world.pass(1_000);
    world.add(2, SHOP, &[11, 20]).unwrap();
    world.show(7, &[2]).unwrap();
    let mut loader = Loader::new();
    world.state.records(&mut |key, record| loader.put(key, record).unwrap());
    let again = loader.finish().unwrap();
    assert_eq!(again.files_digest(), world.state.files_digest());
    assert_eq!(again.digest(), world.state.digest());
    let kept = std::mem::replace(&mut world.state, again);
    let (index, now_ms) = (world.index, world.now_ms);
    world.pass(DAY_MS);
    let again = std::mem::replace(&mut world.state, kept);
    (world.index, world.now_ms) = (index, now_ms);
    world.pass(DAY_MS);
    assert_eq!((again.digest(), world.files()), (world.state.digest(), vec![11, 20]));
}

#[test]
fn the_look_of_a_picture_is_kept_beside_it_and_goes_with_it() {
    let mut world = World::new();
    world.add(1, SHOP, &[10]).unwrap();
    assert_eq!(world.state.image_look(ImageId(1)), None);
    let look = |x, y| ImageLook { paper: [9, 8, 7], dark_paper: [1, 2, 3], focus: Focus { x, y } };
    let set = |world: &mut World, organization, id, look| {
        world.ask(Command::SetImageLook(SetImageLook { organization, id: ImageId(id), look }))
    };
    assert_eq!(
        set(&mut world, RIVAL, 1, look(50, 30)),
        Err(Rejection::NotFound(Thing::Image)),
        "another organization's"
    );
    assert_eq!(set(&mut world, SHOP, 2, look(50, 30)), Err(Rejection::NotFound(Thing::Image)));
    for outside in [look(101, 0), look(0, 101)] {
        assert!(matches!(set(&mut world, SHOP, 1, outside), Err(Rejection::Violating(_))));
    }
    for wanted in [look(50, 30), look(100, 0)] {
        set(&mut world, SHOP, 1, wanted).unwrap();
        assert_eq!(world.state.image_look(ImageId(1)), Some(&wanted));
    }
    let by_itself = SetImageLook { organization: SHOP, id: ImageId(1), look: look(50, 50) };
    world.ask_as(Actor::Node, Command::SetImageLook(by_itself)).unwrap();
    assert_eq!(world.state.image_look(ImageId(1)), Some(&look(100, 0)), "what staff chose stays");
    let mut loader = Loader::new();
    world.state.records(&mut |key, record| loader.put(key, record).unwrap());
    let again = loader.finish().unwrap();
    assert_eq!((again.digest(), again.image_look(ImageId(1))), (world.state.digest(), Some(&look(100, 0))));
    world.pass(DAY_MS);
    assert_eq!((world.state.image(ImageId(1)), world.state.image_look(ImageId(1))), (None, None));
}
