//! What an event lacks before it can be published, as JSON.

use booking::catalogue::completeness::Gap;
use serde::Serialize;
use serde_json::{Value, json};
use utoipa::ToSchema;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Gap)]
pub(crate) struct GapJson {
    /// One of `title`, `summary`, `description`, `image`, `image-alt`, `category`, `languages`, `accessibility`,
    /// `showtimes`, `on-sale`, `over`, `prices`, `unpriced`, `sales-ended`, `address`, `taxes`.
    code: &'static str,
    /// Whether the gap prevents publication; if not, it is only advice.
    pub(crate) blocks: bool,
    detail: String,
    /// The ID of the showtime or venue concerned, or a JSON pointer to the image.
    #[serde(skip_serializing_if = "Option::is_none")]
    of: Option<String>,
}

pub(crate) fn gap_json(gap: &Gap) -> GapJson {
    let (code, of, detail): (_, Option<String>, String) = match gap {
        Gap::Title => ("title", None, "a title".into()),
        Gap::Summary => ("summary", None, "a one-sentence summary for lists".into()),
        Gap::Description => ("description", None, "a description".into()),
        Gap::Image => ("image", None, "a picture".into()),
        Gap::ImageAlt(n) => (
            "image-alt",
            Some(format!("/images/{n}")),
            "a description of the picture for people who cannot see it".into(),
        ),
        Gap::Category => ("category", None, "a category, such as theatre".into()),
        Gap::Languages => ("languages", None, "the languages of the performance".into()),
        Gap::Accessibility => ("accessibility", None, "accessibility information".into()),
        Gap::Showtimes => ("showtimes", None, "a showtime: the event will be listed, but nothing is on sale".into()),
        Gap::OnSale => ("on-sale", None, "a showtime that is on sale".into()),
        Gap::Over => ("over", None, "a showtime that is not over or cancelled".into()),
        Gap::Prices(id) => ("prices", Some(id.to_string()), "prices for a showtime that is on sale".into()),
        Gap::Unpriced(id, category) => (
            "unpriced",
            Some(id.to_string()),
            format!("a price for the category {category}: its seats are not on sale"),
        ),
        Gap::SalesEnded(id) => {
            ("sales-ended", Some(id.to_string()), "a later end of sales: they have already closed".into())
        }
        Gap::Address(id) => ("address", Some(id.to_string()), "the venue's address and city".into()),
        Gap::Taxes => ("taxes", None, "the organization's VAT, or that it charges none: set /price-defaults".into()),
    };
    GapJson { code, blocks: gap.blocks_publication(), detail, of }
}

/// A gap as a JSON value, for a field of a problem.
pub(crate) fn gap_value(gap: &Gap) -> Value {
    serde_json::to_value(gap_json(gap)).unwrap_or_else(|_| json!({}))
}
