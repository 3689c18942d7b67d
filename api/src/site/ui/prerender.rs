//! The content of the programme and of an event's page as HTML, for search engines, for browsers without scripts, and
//! for the time until the scripts have loaded.
//!
//! The header and the hero have the markup and the classes of `ui/src/shop/App.svelte` and `ui/src/shop`, so that
//! nothing moves when the scripts replace them. What follows has the class `late`: a browser that runs scripts shows it
//! only if they take long.

use std::fmt::Write as _;

use axum::http::HeaderMap;
use booking::State;
use booking::catalogue::images::EventImage;
use booking::catalogue::{Showtime, Venue};
use booking::finance::money::Money;
use booking::identity::organizations::Organization;
use booking::selling::presales::PresaleGroup;
use documents::escape::markup;
use documents::format::Formatter;
use documents::time::format_local;
use pictures::text_colour;
use translations::{Programme as Texts, fill};

use crate::app::App;
use crate::catalogue::events::description;
use crate::catalogue::images;
use crate::catalogue::programme::sale::{Sale, SaleStatus};
use crate::catalogue::programme::tickets::{TicketsLeft, TicketsStatus};
use crate::catalogue::programme::{PublicEvent, PublicShowtime};
use crate::catalogue::search::HitJson;
use crate::http::read_request::languages;

/// The `sizes` of a page's hero image. It must match `ui/src`, or the image would be fetched twice.
pub(super) const HERO_IMAGE_SIZES: &str = "(min-width: 44rem) 50vw, 100vw";
const SHOWTIMES_MAX: usize = 200;
const SLOTS_MAX: usize = 48;
/// A longer summary stands below the booking button, as in `ui/src/shop/pages/Event.svelte`.
const SHORT_SUMMARY_MAX: usize = 110;
const MARK: &str = "<svg viewBox=\"0 0 32 22\" width=\"32\" height=\"22\" aria-hidden=\"true\"><path d=\"M2 0h18v3h2V0h8a2 \
    2 0 0 1 2 2v5a4 4 0 0 0 0 8v5a2 2 0 0 1-2 2h-8v-3h-2v3H2a2 2 0 0 1-2-2v-5a4 4 0 0 0 0-8V2a2 2 0 0 1 2-2zm18 6v4h2V6zm0 \
    7v4h2v-4z\" fill-rule=\"evenodd\"/></svg>";
const TICKET_ICON: &str = "<svg class=\"icon\" viewBox=\"0 0 24 24\" aria-hidden=\"true\"><path d=\"M3 6h18v3.5a2.5 2.5 0 0 0 \
    0 5V18H3v-3.5a2.5 2.5 0 0 0 0-5zM14.5 9v0m0 3v0m0 3v0\"/></svg>";

#[derive(Default)]
pub(super) struct Prerendered {
    pub(super) html: String,
    /// CSS custom properties as `name:value;`. The content security policy forbids inline styles, so
    /// `ui/public/theme.js` sets them.
    pub(super) properties: String,
}

impl Prerendered {
    fn set_colour(&mut self, name: &str, colour: [u8; 3]) {
        // Writing to a `String` cannot fail.
        let _ = write!(self.properties, "--{name}:#{};", hex::encode(colour));
    }

    /// Sets what limits the size of the title, as `ui/src/shop/showtimes/letters.ts` does.
    fn set_title_size(&mut self, title: &str) {
        let longest = title.split([' ', '-']).map(|word| word.chars().count()).max().unwrap_or_default();
        let letters = longest.max((title.chars().count() * 2).div_ceil(5)).max(6);
        let _ = write!(self.properties, "--letters:{letters};");
    }

    /// Adds the hero image, and takes the page's colours from it.
    fn add_poster(&mut self, state: &State, poster: &EventImage) {
        let Some(file) = state.image(poster.image).and_then(|image| image.files.last()) else { return };
        let _ = write!(
            self.html,
            "<img class=\"poster\" src=\"{}\" srcset=\"{}\" sizes=\"{HERO_IMAGE_SIZES}\" width=\"{}\" height=\"{}\" \
             alt=\"{}\" fetchpriority=\"high\">",
            images::widest_url(poster, state).unwrap_or_default(),
            srcset(state, poster),
            file.width,
            file.height,
            markup(&poster.alt)
        );
        if let Some(style) = state.image_style(poster.image) {
            self.set_colour("paper-light", style.background);
            self.set_colour("paper-dark", style.dark_background);
            self.set_colour("on-paper-light", text_colour(style.background));
            let _ = write!(self.properties, "--poster-focus:{}% {}%;", style.focus.x, style.focus.y);
        }
    }

    fn add_section(&mut self, heading: &str, text: &str) {
        if text.trim().is_empty() {
            return;
        }
        let _ = write!(self.html, "<h2 class=\"rule\">{}</h2>", markup(heading));
        self.html.push_str(&description::html(text));
    }
}

/// The WebP files of a picture with their widths; empty if this node does not know the picture (yet).
pub(super) fn srcset(state: &State, image: &EventImage) -> String {
    let files = images::urls_with_widths(image, state).into_iter();
    files.map(|(url, width)| format!("{} {width}w", url.replace(".jpg", ".webp"))).collect::<Vec<_>>().join(", ")
}

/// The hit that leads the programme, and its picture: the first that has one, if possible in the visitor's language.
pub(super) fn lead_event<'a>(
    state: &'a State,
    hits: &'a [HitJson],
    language: &str,
) -> Option<(&'a HitJson, &'a EventImage)> {
    let pictured = hits.iter().filter_map(|hit| {
        let image = state.event(hit.id)?.details.images.first()?;
        state.image(image.image).is_some().then_some((hit, image))
    });
    pictured.min_by_key(|(hit, _)| !hit.languages.iter().any(|tag| tag.split('-').next() == Some(language)))
}

fn next_venue<'a>(state: &'a State, hit: &HitJson) -> Option<&'a Venue> {
    let next = state.showtime(hit.next_showtime.as_ref()?.id)?;
    Some(state.venue(state.plan(next.details.plan)?.venue)?)
}

fn venue_and_city(venue: &Venue) -> String {
    let parts = [&*venue.details.name, &*venue.details.city];
    markup(&parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", "))
}

/// Writes pages in the visitor's language. Its texts come from the translations and need no escaping.
pub(super) struct Renderer {
    pub(super) texts: &'static Texts,
    formatter: Formatter,
    /// Without the web UI, the only other page for buyers is the plain queue page.
    has_web_ui: bool,
}

impl Renderer {
    pub(super) fn new(app: &App, headers: &HeaderMap) -> Self {
        let translated =
            |code: String| translations::find(&code).map(|all| all.programme).filter(|texts| texts.language == code);
        let texts = languages(headers).find_map(translated).unwrap_or(translations::ENGLISH.programme);
        Self { texts, formatter: Formatter::for_language(Some(texts.language)), has_web_ui: app.site.files.is_built() }
    }

    pub(super) fn language(&self) -> &'static str {
        self.texts.language
    }

    /// Begins a page with its header.
    fn begin(&self, state: &State, organization: Option<&Organization>) -> Prerendered {
        let mut page = Prerendered::default();
        if let Some(accent) = organization.and_then(|organization| organization.brand.accent) {
            for theme in ["light", "dark"] {
                page.set_colour(&format!("accent-{theme}"), accent);
                page.set_colour(&format!("on-accent-{theme}"), text_colour(accent));
            }
        }
        if !self.has_web_ui {
            return page;
        }
        let name = markup(organization.map_or("Usher", |organization| &*organization.name));
        let logo = organization.and_then(|organization| organization.brand.logo.as_ref());
        let logo = logo.and_then(|logo| images::urls_with_widths(logo, state).into_iter().next());
        let brand =
            logo.map_or_else(|| format!("{MARK}{name}"), |(url, _)| format!("<img src=\"{url}\" alt=\"{name}\">"));
        let _ = write!(
            page.html,
            "<header class=\"top paper\"><div class=\"wrap\"><a class=\"brand\" href=\"/\">{brand}</a><nav>\
             <a href=\"/\">{}</a><a href=\"/find\">{TICKET_ICON}{}</a></nav></div></header>",
            self.texts.title, self.texts.my_tickets
        );
        page
    }

    fn date(&self, showtime: &Showtime) -> String {
        self.formatter.format_showtime(&showtime.details)
    }

    /// The date without its year, which fits on one line of a phone.
    fn short_date(&self, showtime: &Showtime) -> String {
        let local = format_local(showtime.details.starts_at_ms, &showtime.details.zone);
        self.date(showtime).replace(&format!(" {}", local.get(..4).unwrap_or_default()), "")
    }

    /// The lowest price in a sentence with `{price}`, if there is such a price.
    fn price(&self, tickets: TicketsLeft, sentence: &str) -> Option<String> {
        let price = tickets.price_from?;
        let amount = self.formatter.format_money(Money { amount: price.amount, currency: price.currency });
        Some(if price.amount == 0 { self.texts.free.to_owned() } else { fill(sentence, &[("price", &amount)]) })
    }

    fn shortage(&self, tickets: TicketsLeft) -> Option<&'static str> {
        match tickets.status {
            TicketsStatus::Available => None,
            TicketsStatus::Few => Some(self.texts.last_tickets),
            TicketsStatus::SoldOut => Some(self.texts.sold_out),
        }
    }

    /// Why a showtime cannot be booked online now; `None` if it can.
    fn obstacle(&self, sale: &Sale, showtime: &Showtime) -> Option<String> {
        let text = match sale.status {
            SaleStatus::Open | SaleStatus::Few => return None,
            SaleStatus::Presale | SaleStatus::NotYet => {
                let when = self.formatter.format_time_in_zone(sale.opens_at?.0, &showtime.details.zone);
                return Some(fill(self.texts.on_sale_from, &[("when", &when)]));
            }
            SaleStatus::BoxOffice => self.texts.box_office_only,
            SaleStatus::MembersOnly => self.texts.members_only,
            SaleStatus::HoldersOnly => {
                let has_pass = showtime.details.only_for().iter().any(|one| matches!(one, PresaleGroup::Package(_)));
                if has_pass { self.texts.holders_only } else { self.texts.members_only }
            }
            SaleStatus::CodeOnly => self.texts.code_only,
            SaleStatus::Paused => self.texts.paused,
            SaleStatus::SoldOut => self.texts.sold_out,
            SaleStatus::Closed | SaleStatus::Over => self.texts.sales_closed,
            SaleStatus::Postponed => self.texts.postponed,
            SaleStatus::Cancelled => self.texts.cancelled,
        };
        Some(text.to_owned())
    }

    /// The link to the queue or to the seats; empty if there is nothing to book.
    fn booking_link(&self, showing: &PublicShowtime, class: &str, label: &str) -> String {
        let (id, status) = (showing.showtime.id, showing.sale.status);
        let has_seat_page = matches!(
            status,
            SaleStatus::Open
                | SaleStatus::Few
                | SaleStatus::MembersOnly
                | SaleStatus::HoldersOnly
                | SaleStatus::CodeOnly
        );
        if showing.has_queue && status.has_sale() {
            let plain = if self.has_web_ui { "" } else { "/plain" };
            format!("<a class=\"{class}\" href=\"/q/{id}{plain}\">{}</a>", self.texts.join_queue)
        } else if self.has_web_ui && has_seat_page {
            format!("<a class=\"{class}\" href=\"/s/{id}\">{label}</a>")
        } else {
            String::new()
        }
    }

    /// The box with the next date that has tickets, its price and the booking button.
    fn next_date(&self, coming: &[&PublicShowtime], has_slots: bool) -> String {
        let rank = |showing: &PublicShowtime| showing.sale.advertising_rank(showing.tickets);
        let Some((position, next)) = coming.iter().enumerate().min_by_key(|(_, showing)| rank(showing)) else {
            return String::new();
        };
        let obstacle = self.obstacle(&next.sale, &next.showtime);
        let label = if coming.len() == 1 {
            self.texts.only_date
        } else if position > 0 && obstacle.is_none() {
            self.texts.next_available_date
        } else {
            self.texts.next_date
        };
        let line = obstacle.or_else(|| self.price(next.tickets, self.texts.tickets_from));
        let mut actions = self.booking_link(next, "button main", self.texts.book_date);
        if has_slots {
            actions = format!("<a class=\"button main\" href=\"#showtimes\">{}</a>", self.texts.choose_tickets);
        } else if coming.len() > 1 || actions.is_empty() {
            let all = fill(self.texts.all_dates, &[("n", &coming.len().to_string())]);
            let all = if coming.len() > 1 { all.as_str() } else { self.texts.details };
            let _ = write!(actions, "<a class=\"button\" href=\"#showtimes\">{all}</a>");
        }
        format!(
            "<div class=\"next-date\"><p><span class=\"dim\">{label}</span> <strong>{}</strong> {}</p>\
             <div class=\"row\">{actions}</div></div>",
            self.short_date(&next.showtime),
            line.as_deref().unwrap_or(self.texts.available)
        )
    }

    fn date_row(&self, showing: &PublicShowtime, has_seats: bool) -> String {
        let details = &showing.showtime.details;
        let price = self.price(showing.tickets, self.texts.price_from);
        let shortage = self.shortage(showing.tickets).map(str::to_owned);
        let obstacle = self.obstacle(&showing.sale, &showing.showtime);
        let price = price.filter(|_| obstacle.is_none() || showing.sale.status == SaleStatus::BoxOffice);
        let facts = [price, obstacle.or(shortage)];
        let reason = (!details.reason.is_empty()).then(|| markup(&details.reason));
        let facts: Vec<String> =
            [Some(venue_and_city(&showing.venue))].into_iter().chain(facts).chain([reason]).flatten().collect();
        format!(
            "<li id=\"{}\"><p><strong><time datetime=\"{}\">{}</time></strong><br>{}</p>{}</li>",
            showing.showtime.id,
            format_local(details.starts_at_ms, &details.zone),
            self.date(&showing.showtime),
            facts.join(" · "),
            self.booking_link(
                showing,
                "button small",
                if has_seats { self.texts.choose_seats } else { self.texts.choose_tickets }
            )
        )
    }

    pub(super) fn event(&self, state: &State, public_event: &PublicEvent) -> Prerendered {
        let details = &public_event.event.details;
        let organization = state.organization(public_event.event.organization).map(|organization| &**organization);
        let mut page = self.begin(state, organization);
        page.set_title_size(&details.title);
        let coming: Vec<&PublicShowtime> = public_event.showtimes.iter().collect();
        let (mut venues, has_slots) = (Vec::<&Venue>::new(), details.timed_entry.is_some());
        for showing in &coming {
            if venues.iter().all(|venue| venue.id != showing.venue.id) {
                venues.push(&showing.venue);
            }
        }
        let poster = details.images.first().filter(|poster| state.image(poster.image).is_some());
        let pictured = if poster.is_some() { " pictured" } else { "" };
        let _ = write!(page.html, "<main><section class=\"paper lit\"><div class=\"wrap hero booking{pictured}\">");
        if let Some(poster) = poster {
            page.add_poster(state, poster);
        }
        let _ = write!(page.html, "<div class=\"hero-text\"><h1 class=\"show-title\">{}</h1>", markup(&details.title));
        let summary = details.summary_in(self.texts.language);
        if !summary.is_empty() {
            let long = if summary.chars().count() > SHORT_SUMMARY_MAX { " long" } else { "" };
            let _ = write!(page.html, "<p class=\"say{long}\">{}</p>", markup(summary));
        }
        let age = details.age_limit.filter(|age| *age > 0).map(|age| fill(self.texts.ages, &[("n", &age.to_string())]));
        let _ = write!(
            page.html,
            "{}<p class=\"small hero-facts\"><strong>{}</strong><br>{}</p></div></div></section>\
             <div class=\"wrap late\"><h2 class=\"rule\" id=\"showtimes\">{}</h2><ol class=\"plain stack\">",
            self.next_date(&coming, has_slots),
            venues.iter().map(|venue| venue_and_city(venue)).collect::<Vec<_>>().join(" · "),
            age.unwrap_or_default(),
            self.texts.dates
        );
        let listed = coming.iter().take(if has_slots { SLOTS_MAX } else { SHOWTIMES_MAX });
        let has_seats = |plan| !has_slots && state.plan(plan).is_some_and(|plan| !plan.seats.is_empty());
        page.html.extend(listed.map(|showing| self.date_row(showing, has_seats(showing.showtime.details.plan))));
        let note = if coming.is_empty() { self.texts.no_dates } else { self.texts.fees_included };
        let _ = write!(page.html, "</ol><p class=\"rule\">{note}</p>");
        page.add_section(self.texts.about, details.description_in(self.texts.language));
        page.add_section(self.texts.access, &details.accessibility);
        for venue in venues {
            page.add_section(&venue.details.name, &documents::venue::address(&venue.details, ", "));
        }
        page.html.push_str("</div></main>");
        page
    }

    /// The next date of a hit with the number of dates, and a second line with venue, price and what is left.
    fn hit_lines(&self, state: &State, hit: &HitJson, name_of: fn(&Venue) -> Option<String>) -> String {
        let Some(next) = hit.next_showtime.as_ref().and_then(|next| state.showtime(next.id)) else {
            return String::new();
        };
        let obstacle = hit.next_showtime.as_ref().and_then(|found| self.obstacle(&found.sale, next));
        let facts = [
            next_venue(state, hit).and_then(name_of),
            hit.tickets.and_then(|tickets| self.price(tickets, self.texts.price_from)),
            obstacle.or_else(|| hit.tickets.and_then(|tickets| self.shortage(tickets)).map(str::to_owned)),
        ];
        let count = if hit.timed_entry.is_some() { self.texts.timed_entry } else { self.texts.date_count };
        let count = fill(count, &[("n", &hit.showtimes_total.to_string())]);
        let count = if hit.showtimes_total > 1 { format!(" · {count}") } else { String::new() };
        let facts: Vec<String> = facts.into_iter().flatten().collect();
        format!("<p><strong>{}</strong>{count}<br>{}</p>", self.short_date(next), facts.join(" · "))
    }

    /// The programme. Unless it is filtered, the organization's poster leads it, or else the first event with one.
    pub(super) fn programme(
        &self,
        state: &State,
        organization: Option<&Organization>,
        hits: &[HitJson],
        is_filtered: bool,
    ) -> Prerendered {
        let title = |hit: &HitJson| state.event(hit.id).map_or_default(|event| event.details.title.clone());
        let poster = organization.and_then(|organization| organization.brand.poster.as_ref()).filter(|_| !is_filtered);
        let lead = lead_event(state, hits, self.language()).filter(|_| !is_filtered && poster.is_none());
        let venues = || hits.iter().filter_map(|hit| next_venue(state, hit));
        // An organization's own programme leaves out what never differs, as `ui/src/shop/pages/Browse.svelte` does.
        let name_of: fn(&Venue) -> Option<String> =
            match venues().next().filter(|_| organization.is_some() && !is_filtered) {
                Some(first) if venues().all(|venue| venue.id == first.id) => |_| None,
                Some(first) if venues().all(|venue| venue.details.city == first.details.city) => {
                    |venue| Some(markup(&venue.details.name))
                }
                _ => |venue| Some(venue_and_city(venue)),
            };
        let mut page = self.begin(state, organization);
        page.html.push_str("<main>");
        if let Some(poster) = poster {
            page.html.push_str("<section class=\"paper\"><div class=\"wrap hero banner\">");
            page.add_poster(state, poster);
            page.html.push_str("</div></section>");
        } else if let Some((hit, image)) = lead {
            page.html.push_str("<section class=\"paper lit\"><article class=\"wrap hero pictured\">");
            page.add_poster(state, image);
            page.set_title_size(&title(hit));
            let status = hit.next_showtime.as_ref().map(|next| next.sale.status);
            let can_book = matches!(status, Some(SaleStatus::Open | SaleStatus::Few));
            let _ = write!(
                page.html,
                "<div class=\"hero-text\"><h2 class=\"show-title\">{}</h2><p class=\"say\">{}</p>{}\
                 <a class=\"button main\" href=\"{}\">{}</a></div></article></section>",
                markup(&title(hit)),
                markup(&hit.snippet_text(self.texts.language)),
                self.hit_lines(state, hit, name_of),
                hit.path,
                if can_book { self.texts.book_tickets } else { self.texts.details }
            );
        }
        let _ = write!(
            page.html,
            "<div class=\"wrap late\"><h1 class=\"rule\">{}</h1><ol class=\"plain stack\">",
            self.texts.title
        );
        for hit in hits {
            let (title, lines) = (markup(&title(hit)), self.hit_lines(state, hit, name_of));
            let _ = write!(page.html, "<li><h2><a href=\"{}\">{title}</a></h2>{lines}</li>", hit.path);
        }
        page.html.push_str("</ol></div></main>");
        page
    }
}
