//! The lifecycle of an image: it is added, used by events, and purged a day after its last use.

use booking::catalogue::VenueDetails;
use booking::catalogue::images::{EventImage, Focus, ImageFile, ImageStyle};
use booking::catalogue::views::SectionView;
use booking::command::{
    AddImage, CreateEvent, CreateOrganization, CreateVenue, DeleteEvent, DeleteVenue, SetImageStyle, SetVenueViews,
    UpdateEvent, UpdateOrganization,
};
use booking::identity::brand::{Brand, Texts};
use booking::ids::{EventId, ImageId, OrganizationId, VenueId};
use booking::state::invariants;
use booking::{
    Actor, Added, Change, Command, Loader, Position, Proposal, Rejection, Reply, Request, Resource, State, limits,
};

use crate::fixture::{MIDNIGHT_MS, SHOP, event_details};

const RIVAL: OrganizationId = OrganizationId(2);
const DAY_MS: u64 = limits::UNUSED_IMAGE_KEPT_MS;

/// A state with its log index, its clock and all changes reported so far.
struct ImageFixture {
    state: State,
    index: u64,
    now_ms: u64,
    changes: Vec<Change>,
}

impl ImageFixture {
    fn new() -> Self {
        let mut fixture = Self { state: State::default(), index: 0, now_ms: MIDNIGHT_MS, changes: Vec::new() };
        fixture.apply(Command::RaiseRulesVersion(booking::RULES_VERSION)).unwrap();
        for (id, name) in [(SHOP, "Shop"), (RIVAL, "Rival")] {
            fixture.apply(Command::CreateOrganization(CreateOrganization { id, name: name.into() })).unwrap();
        }
        fixture
    }

    fn apply(&mut self, command: Command) -> Result<Reply, Rejection> {
        self.apply_as(Actor::Buyer, command)
    }

    fn apply_as(&mut self, actor: Actor, command: Command) -> Result<Reply, Rejection> {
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
        self.apply(Command::AddImage(AddImage {
            id: ImageId(id),
            organization,
            files,
            color: [1, 2, 3],
            transparent: Added(None),
        }))
    }

    fn set_event_images(&mut self, event: u128, images: &[u128]) -> Result<Reply, Rejection> {
        let shown = |id: &u128| EventImage { image: ImageId(*id), alt: "a stage".into() };
        let (id, organization) = (EventId(event), SHOP);
        let mut details = event_details();
        details.images = images.iter().map(shown).collect();
        match self.state.event(id).map(|event| event.version) {
            Some(expected) => self.apply(Command::UpdateEvent(UpdateEvent {
                organization,
                id,
                expected,
                details,
                intervals: Added(None),
            })),
            None => self.apply(Command::CreateEvent(CreateEvent { id, organization, details, intervals: Added(None) })),
        }
    }

    fn files(&self) -> Vec<u8> {
        self.state.files().map(|hash| hash[0]).collect()
    }

    fn advance(&mut self, ms: u64) {
        self.now_ms += ms;
        self.apply(Command::Tick).unwrap();
    }
}

#[test]
fn unused_image_is_purged_after_a_day_and_used_image_is_kept() {
    let mut fixture = ImageFixture::new();
    fixture.add(1, SHOP, &[10, 11]).unwrap();
    fixture.add(2, SHOP, &[20]).unwrap();
    fixture.set_event_images(7, &[1]).unwrap();
    fixture.advance(DAY_MS - 1);
    assert_eq!(fixture.files(), [10, 11, 20]);
    fixture.advance(1);
    assert_eq!(fixture.files(), [10, 11]);
    assert!(fixture.changes.contains(&Change::ImagePurged(ImageId(2))));
    assert_eq!(fixture.set_event_images(7, &[2]), Err(Rejection::NotFound(Resource::Image)));
    // The day until the purge starts when the last event stops using the image. The purge is cancelled if an event uses
    // the image again.
    fixture.set_event_images(8, &[1, 1]).unwrap();
    fixture.set_event_images(7, &[]).unwrap();
    fixture.advance(2 * DAY_MS);
    fixture.apply(Command::DeleteEvent(DeleteEvent { organization: SHOP, id: EventId(8) })).unwrap();
    fixture.advance(DAY_MS - 1);
    fixture.set_event_images(7, &[1]).unwrap();
    fixture.advance(DAY_MS);
    assert_eq!(fixture.files(), [10, 11]);
    fixture.set_event_images(7, &[]).unwrap();
    fixture.advance(DAY_MS);
    assert_eq!(fixture.files(), [0_u8; 0]);
    assert_eq!(fixture.state.files_digest(), 0);
}

#[test]
fn brand_images_are_kept_while_in_use() {
    let mut fixture = ImageFixture::new();
    fixture.add(1, SHOP, &[10]).unwrap();
    fixture.add(2, RIVAL, &[20]).unwrap();
    fixture.add(3, SHOP, &[30]).unwrap();
    let set_brand = |fixture: &mut ImageFixture, image: Option<u128>, terms: &str| {
        let logo = image.map(|id| EventImage { image: ImageId(id), alt: "a mask".into() });
        let poster = image.map(|_| EventImage { image: ImageId(3), alt: "the foyer".into() });
        let texts = Texts { terms: terms.into(), ..Texts::default() };
        let expected = fixture.state.organization(SHOP).unwrap().version;
        let brand = Brand { logo, texts, poster, ..Brand::default() };
        let update = UpdateOrganization { id: SHOP, expected, name: "The Shop".into(), brand };
        fixture.apply(Command::UpdateOrganization(Box::new(update)))
    };
    set_brand(&mut fixture, Some(1), "").unwrap();
    assert_eq!(&*fixture.state.organization(SHOP).unwrap().name, "The Shop");
    assert_eq!(
        set_brand(&mut fixture, Some(2), ""),
        Err(Rejection::NotFound(Resource::Image)),
        "another organization's"
    );
    let long = "x".repeat(limits::TEXT_CHARS_MAX + 1);
    assert!(matches!(set_brand(&mut fixture, Some(1), &long), Err(Rejection::Violating(_))));
    fixture.advance(2 * DAY_MS);
    assert_eq!(fixture.files(), [10, 30]);
    set_brand(&mut fixture, None, "Terms").unwrap();
    fixture.advance(DAY_MS);
    assert_eq!(fixture.files(), [0_u8; 0]);
}

#[test]
fn section_view_image_is_kept_while_its_venue_uses_it() {
    let mut fixture = ImageFixture::new();
    fixture.add(1, SHOP, &[10]).unwrap();
    fixture.add(2, RIVAL, &[20]).unwrap();
    let (name, zone) = ("Hall".into(), "Europe/Vienna".into());
    let details = VenueDetails { name, zone, ..VenueDetails::default() };
    fixture.apply(Command::CreateVenue(CreateVenue { id: VenueId(1), organization: SHOP, details })).unwrap();
    let show = |fixture: &mut ImageFixture, seen: &[(&str, u128)]| {
        let image = |id: u128| EventImage { image: ImageId(id), alt: "the stage".into() };
        let views =
            seen.iter().map(|(section, id)| SectionView { section: (*section).into(), image: image(*id) }).collect();
        let set = SetVenueViews { organization: SHOP, venue: VenueId(1), views };
        fixture.apply(Command::SetVenueViews(Box::new(set)))
    };
    show(&mut fixture, &[("Stalls", 1), ("Circle", 1)]).unwrap();
    assert_eq!(
        show(&mut fixture, &[("Stalls", 2)]),
        Err(Rejection::NotFound(Resource::Image)),
        "another organization's"
    );
    assert!(matches!(show(&mut fixture, &[("Stalls", 1), ("Stalls", 1)]), Err(Rejection::Violating(_))));
    assert_eq!(fixture.state.venue_views(VenueId(1)).len(), 2);
    fixture.advance(2 * DAY_MS);
    assert_eq!(fixture.files(), [10]);
    fixture.apply(Command::DeleteVenue(DeleteVenue { organization: SHOP, id: VenueId(1) })).unwrap();
    assert_eq!(fixture.state.venue_views(VenueId(1)), &[]);
    fixture.advance(DAY_MS);
    assert_eq!(fixture.files(), [0_u8; 0]);
}

#[test]
fn shared_file_is_kept_while_any_image_uses_it() {
    let mut fixture = ImageFixture::new();
    fixture.add(1, SHOP, &[10, 11]).unwrap();
    fixture.add(2, RIVAL, &[10]).unwrap();
    let both = fixture.state.files_digest();
    fixture.set_event_images(7, &[1]).unwrap();
    fixture.advance(DAY_MS);
    assert!(fixture.state.image(ImageId(2)).is_none());
    assert_eq!((fixture.files(), fixture.state.files_digest()), (vec![10, 11], both));
}

#[test]
fn invalid_and_foreign_images_are_rejected() {
    let mut fixture = ImageFixture::new();
    fixture.add(1, RIVAL, &[10]).unwrap();
    assert_eq!(fixture.set_event_images(7, &[1]), Err(Rejection::NotFound(Resource::Image)), "another organization's");
    assert!(matches!(fixture.add(1, SHOP, &[10]), Err(Rejection::Conflicting(_))));
    assert!(matches!(fixture.add(2, SHOP, &[]), Err(Rejection::Violating(_))));
    assert!(matches!(fixture.add(2, SHOP, &[1; limits::FILES_PER_IMAGE_MAX + 1]), Err(Rejection::Violating(_))));
    fixture.add(2, SHOP, &[20]).unwrap();
    let many = vec![2; limits::IMAGES_PER_EVENT_MAX + 1];
    assert!(matches!(fixture.set_event_images(7, &many), Err(Rejection::Violating(_))));
    assert!(fixture.state.event(EventId(7)).is_none());
}

#[test]
fn reloaded_state_purges_the_same_images_at_the_same_time() {
    let mut fixture = ImageFixture::new();
    fixture.add(1, SHOP, &[10, 11]).unwrap();
    fixture.advance(1_000);
    fixture.add(2, SHOP, &[11, 20]).unwrap();
    fixture.set_event_images(7, &[2]).unwrap();
    let mut loader = Loader::new();
    fixture.state.records(&mut |key, record| loader.put(key, record).unwrap());
    let reloaded = loader.finish().unwrap();
    assert_eq!(reloaded.files_digest(), fixture.state.files_digest());
    assert_eq!(reloaded.digest(), fixture.state.digest());
    let original = std::mem::replace(&mut fixture.state, reloaded);
    let (index, now_ms) = (fixture.index, fixture.now_ms);
    fixture.advance(DAY_MS);
    let reloaded = std::mem::replace(&mut fixture.state, original);
    (fixture.index, fixture.now_ms) = (index, now_ms);
    fixture.advance(DAY_MS);
    assert_eq!((reloaded.digest(), fixture.files()), (fixture.state.digest(), vec![11, 20]));
}

#[test]
fn image_style_is_stored_and_purged_with_its_image() {
    let mut fixture = ImageFixture::new();
    fixture.add(1, SHOP, &[10]).unwrap();
    assert_eq!(fixture.state.image_style(ImageId(1)), None);
    let style = |x, y| ImageStyle { background: [9, 8, 7], dark_background: [1, 2, 3], focus: Focus { x, y } };
    let set = |fixture: &mut ImageFixture, organization, id, style| {
        fixture.apply(Command::SetImageStyle(SetImageStyle { organization, id: ImageId(id), style }))
    };
    assert_eq!(
        set(&mut fixture, RIVAL, 1, style(50, 30)),
        Err(Rejection::NotFound(Resource::Image)),
        "another organization's"
    );
    assert_eq!(set(&mut fixture, SHOP, 2, style(50, 30)), Err(Rejection::NotFound(Resource::Image)));
    for outside in [style(101, 0), style(0, 101)] {
        assert!(matches!(set(&mut fixture, SHOP, 1, outside), Err(Rejection::Violating(_))));
    }
    for wanted in [style(50, 30), style(100, 0)] {
        set(&mut fixture, SHOP, 1, wanted).unwrap();
        assert_eq!(fixture.state.image_style(ImageId(1)), Some(&wanted));
    }
    let automatic = SetImageStyle { organization: SHOP, id: ImageId(1), style: style(50, 50) };
    fixture.apply_as(Actor::Node, Command::SetImageStyle(automatic)).unwrap();
    assert_eq!(fixture.state.image_style(ImageId(1)), Some(&style(100, 0)), "what staff chose stays");
    let mut loader = Loader::new();
    fixture.state.records(&mut |key, record| loader.put(key, record).unwrap());
    let reloaded = loader.finish().unwrap();
    assert_eq!((reloaded.digest(), reloaded.image_style(ImageId(1))), (fixture.state.digest(), Some(&style(100, 0))));
    fixture.advance(DAY_MS);
    assert_eq!((fixture.state.image(ImageId(1)), fixture.state.image_style(ImageId(1))), (None, None));
}
