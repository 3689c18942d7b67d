//! What the unit tests in `tests/http/unit` call, under the paths it has in this crate. It is not an API, and no other
//! crate may use it. The tests are outside the crate because `#[cfg(test)]` would compile all of it a second time.

pub mod accounts {
    pub mod attempts {
        pub use crate::accounts::attempts::{Attempts, FREE, FREE_OF_CALLER, FREE_OF_SITE, PAUSE};
    }
    pub mod factor {
        pub use crate::accounts::factor::{code, compare, letters, recovery, secret};
    }
    pub mod passwords {
        pub use crate::accounts::passwords::{Compared, check, compare_now, hash_now};
    }
}
pub mod books {
    pub mod period {
        pub use crate::books::period::Period;
    }
    pub mod schedule {
        pub use crate::books::schedule::{Every, first_ms};
    }
}
pub mod brand {
    pub use crate::brand::colour;
}
pub mod certificate {
    pub use crate::certificate::{Certificate, TlsFiles};
}
pub mod compression {
    pub use crate::compression::{pack, takes};
}
pub mod conditional {
    pub use crate::conditional::{expected, has};
}
pub mod contacts {
    pub mod phone {
        pub use crate::contacts::phone::read;
    }
}
pub mod docs {
    pub use crate::docs::openapi;
    pub mod schemas {
        pub use crate::docs::schemas::write_out;
    }
    pub mod shared {
        pub use crate::docs::shared::share;
    }
}
pub mod events {
    pub mod words {
        pub use crate::events::words::{category, language, tags};
    }
}
pub mod hex {
    pub use crate::hex::hex;
}
pub mod images {
    pub mod sent {
        pub use crate::images::sent::{BYTES_MAX, Sent};
    }
}
pub mod issuer {
    pub mod credentials {
        pub use crate::issuer::credentials::of_form;
    }
    pub mod page {
        pub use crate::issuer::page::place;
    }
    pub mod ring {
        pub use crate::issuer::ring::{make, open};
    }
    pub mod targets {
        pub use crate::issuer::targets::{LOOPBACK, is_registered};
    }
}
pub mod letters {
    pub mod dress {
        pub use crate::letters::dress::{Button, CONTROL, Dress, GROUNDS, HOUSE, TEXT, button, contrast};
    }
    pub mod linked {
        pub use crate::letters::linked::{html, paragraphs};
    }
    pub mod looks {
        pub use crate::letters::looks::{html, text};
    }
    pub mod originals {
        pub use crate::letters::originals::original;
    }
    pub mod quiet_hours {
        pub use crate::letters::quiet_hours::{read_time, written};
    }
    pub mod sheet {
        pub use crate::letters::sheet::{Card, Sheet};
    }
    pub mod short {
        pub mod gsm {
            pub use crate::letters::short::gsm::{message, width};
        }
    }
    pub mod templates {
        pub use crate::letters::templates::{Values, fill, names, parts, values};
    }
    pub mod words {
        pub use crate::letters::words::{Words, fill};
    }
}
pub mod live {
    pub mod frames {
        pub use crate::live::frames::Frame;
    }
}
pub mod merchants {
    pub mod sealing {
        pub use crate::merchants::sealing::slots;
    }
}
pub mod metrics {
    pub use crate::metrics::Class;
}
pub mod mismatch {
    pub use crate::mismatch::plainly;
}
pub mod money {
    pub use crate::money::{decimal, digits, read};
}
pub mod moving {
    pub mod amounts {
        pub use crate::moving::amounts::read;
    }
    pub mod codes {
        pub use crate::moving::codes::{is_cut, of};
    }
    pub mod seats {
        pub use crate::moving::seats::words;
    }
}
pub mod names {
    pub use crate::names::code;
}
pub mod orders {
    pub mod csv {
        pub use crate::orders::csv::cell;
    }
    pub mod sheet {
        pub use crate::orders::sheet::Sheet;
    }
}
pub mod patch {
    pub use crate::patch::{lay_over, patched};
}
pub mod peer {
    pub use crate::peer::{FORWARDED, Network, Peer, Shares};
}
pub mod people {
    pub use crate::people::{name, receives};
}
pub mod plans {
    pub mod csv {
        pub use crate::plans::csv::read;
        pub mod header {
            pub use crate::plans::csv::header::{COLUMNS, open};
        }
    }
    pub mod encoding {
        pub use crate::plans::encoding::decode;
    }
    pub mod export {
        pub use crate::plans::export::form;
    }
    pub mod generate {
        pub use crate::plans::generate::{HallBody, Numbering, RowLabels, read, row_label, seat_number};
    }
    pub mod import {
        pub use crate::plans::import::ParsedPlan;
    }
    pub mod json {
        pub use crate::plans::json::read;
    }
    pub mod names {
        pub use crate::plans::names::{Names, Taken};
    }
    pub mod numbers {
        pub use crate::plans::numbers::{Habit, count};
    }
    pub mod order {
        pub use crate::plans::order::{By, of, put};
    }
}
pub mod problem {
    pub use crate::problem::{Kind, Problem};
}
pub mod programme {
    pub mod calendar {
        pub use crate::programme::calendar::{moment, sequence};
    }
    pub mod escape {
        pub use crate::programme::escape::{calendar, fold, in_script, markup};
    }
}
pub mod push {
    pub use crate::push::Push;
    pub mod encrypt {
        pub use crate::push::encrypt::{encrypt, seal};
    }
    pub mod signer {
        pub use crate::push::signer::Signer;
    }
}
pub mod queues {
    pub mod draw {
        pub use crate::queues::draw::{Draws, KEPT_MS, places, seed_hash};
    }
    pub mod pacing {
        pub use crate::queues::pacing::health_after;
    }
    pub mod proofs {
        pub use crate::queues::proofs::Proofs;
    }
}
pub mod rates {
    pub use crate::rates::{Quota, Quotas, Rates};
}
pub mod readers {
    pub use crate::readers::{AT_A_TIME, Readers};
}
pub mod reasons {
    pub use crate::reasons::readable;
}
pub mod routes {
    pub use crate::routes::{ROUTES, ROW_COUNT, Target, parameters};
}
pub mod seats {
    pub use crate::seats::packed;
}
pub mod showtimes {
    pub mod series {
        pub use crate::showtimes::series::{SeriesBody, date_time, moment, wall_times};
    }
}
pub mod spreadsheet {
    pub use crate::spreadsheet::{Locale, harmless};
}
pub mod tickets {
    pub mod code {
        pub use crate::tickets::code::{Claim, LETTERS, PREFIX, base45, from_base45, public_keys, read, write};
    }
    pub mod fonts {
        pub use crate::tickets::fonts::Fonts;
    }
    pub mod paper {
        pub use crate::tickets::paper::Paper;
    }
    pub mod pdf {
        pub use crate::tickets::pdf::{CURTAIN, legible, spell, write};
    }
    pub mod qr {
        pub use crate::tickets::qr::Squares;
    }
    pub mod words {
        pub use crate::tickets::words::Words;
    }
}
pub mod time {
    pub use crate::time::{MAX_MS, Time, local, minute_of_day, minutes_on, moment_ms, of_place, which};
}
pub mod tokens {
    pub use crate::tokens::{Tokens, secret_hash};
    pub mod derived {
        pub use crate::tokens::derived::Derived;
    }
}
pub mod traces {
    pub mod parent {
        pub use crate::traces::parent::Parent;
    }
}
pub mod ui {
    pub use crate::ui::is_page;
    pub mod files {
        pub use crate::ui::files::{BUILT, FOR_EVER, File, Files, Pieces, SHELL};
    }
}
pub mod webhooks {
    pub mod target {
        pub use crate::webhooks::target::{RESERVED, Target, is_public};
    }
}
