//! Golden samples for organizations and their branding.

use booking::Command;
use booking::catalogue::images::EventImage;
use booking::command::UpdateOrganization;
use booking::identity::brand::{Brand, Texts};
use booking::identity::organizations::Organization;

use super::{IMAGE, ORG};

fn brand() -> Brand {
    let texts = Texts { help: "h".into(), accessibility: "a".into(), terms: "t".into(), privacy: "p".into() };
    let [logo, poster] = ["l", "p"].map(|alt| Some(EventImage { image: IMAGE, alt: alt.into() }));
    Brand { accent: Some([1, 2, 3]), logo, email: "e@x".into(), texts, poster, ..Brand::default() }
}

pub(super) fn organization() -> Organization {
    Organization {
        id: ORG,
        name: "O".into(),
        created_at_ms: 1,
        ticket_key: 2,
        brand: brand(),
        version: 3,
        uses_other_register: booking::Added(None),
        price_defaults: booking::Added(None),
    }
}

pub(super) fn update_organization() -> Command {
    let update = UpdateOrganization { id: ORG, expected: 7, name: "O".into(), brand: brand() };
    Command::UpdateOrganization(Box::new(update))
}
