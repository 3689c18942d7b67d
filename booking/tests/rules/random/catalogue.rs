//! Random commands for venues, events, images, branding and API keys. They use only a few ids, so that they often
//! collide.

use booking::catalogue::EventState;
use booking::catalogue::images::{EventImage, Focus, ImageFile, ImageStyle};
use booking::catalogue::views::SectionView;
use booking::command::{
    AddImage, CreateApiKey, CreateEvent, CreateVenue, DeleteEvent, DeleteVenue, RevokeApiKey, SetImageStyle,
    SetVenueViews, UpdateEvent, UpdateOrganization, UpdateVenue,
};
use booking::identity::api_keys::Scope;
use booking::identity::brand::Brand;
use booking::ids::{EventId, ImageId, KeyId, VenueId};
use booking::{Added, Command, State};

use super::{Generator, recent_id};
use crate::fixture::{event_details, venue_details};

impl Generator {
    fn some_image(&mut self) -> ImageId {
        ImageId(u128::from(self.rng.below(6)))
    }

    pub(super) fn catalogue(&mut self, state: &State) -> Command {
        let organization = self.organization();
        // Event 1 is left alone, because all showtimes belong to it.
        let (venue, event) = (VenueId(u128::from(self.rng.below(5))), EventId(u128::from(2 + self.rng.below(5))));
        let mut details = event_details();
        let image_count = self.rng.below(4);
        details.images =
            (0..image_count).map(|_| EventImage { image: self.some_image(), alt: "a stage".into() }).collect();
        details.state = self.rng.choose(&[EventState::Draft, EventState::Published, EventState::Archived]);
        match self.rng.below(12) {
            0 => Command::CreateVenue(CreateVenue { id: venue, organization, details: venue_details() }),
            1 => {
                let expected = state.venue(venue).map_or(0, |v| v.version);
                Command::UpdateVenue(UpdateVenue { organization, id: venue, expected, details: venue_details() })
            }
            2 => Command::DeleteVenue(DeleteVenue { organization, id: venue }),
            3 => Command::CreateEvent(CreateEvent { id: event, organization, details, intervals: Added(None) }),
            4 => {
                let expected = state.event(event).map_or(0, |e| e.version);
                Command::UpdateEvent(UpdateEvent { organization, id: event, expected, details, intervals: Added(None) })
            }
            5 => Command::DeleteEvent(DeleteEvent { organization, id: event }),
            6 => Command::CreateApiKey(CreateApiKey {
                id: KeyId(self.last_id),
                organization,
                name: "key".into(),
                scopes: vec![Scope::Sell, Scope::Read, Scope::Sell],
                hash: [self.rng.below(250) as u8; 32],
                expires_at_ms: None,
            }),
            7 | 8 => {
                let file = |width| ImageFile { hash: [self.rng.below(5) as u8; 32], width, height: 9, bytes: 9 };
                let files = [320, 640].map(file).to_vec();
                Command::AddImage(AddImage {
                    id: self.some_image(),
                    organization,
                    files,
                    color: [1, 2, 3],
                    transparent: Added(None),
                })
            }
            9 => {
                let expected = state.organization(organization).map_or(0, |current| current.version);
                let logo = self.rng.one_in(2).then(|| EventImage { image: self.some_image(), alt: "mark".into() });
                let brand = Brand { accent: Some([9, 9, 9]), poster: logo.clone(), logo, ..Brand::default() };
                let update = UpdateOrganization { id: organization, expected, name: "name".into(), brand };
                Command::UpdateOrganization(Box::new(update))
            }
            10 if self.rng.one_in(2) => {
                let view = |section: &str| SectionView {
                    section: section.into(),
                    image: EventImage { image: self.some_image(), alt: "stage".into() },
                };
                let views = ["Stalls", "Circle"].map(view).to_vec();
                Command::SetVenueViews(Box::new(SetVenueViews { organization, venue: VenueId(100), views }))
            }
            10 => {
                let focus = Focus { x: self.rng.below(102) as u8, y: 50 };
                let style = ImageStyle { background: [1, 2, 3], dark_background: [4, 5, 6], focus };
                Command::SetImageStyle(SetImageStyle { organization, id: self.some_image(), style })
            }
            _ => {
                Command::RevokeApiKey(RevokeApiKey { organization, id: KeyId(recent_id(&mut self.rng, self.last_id)) })
            }
        }
    }
}
