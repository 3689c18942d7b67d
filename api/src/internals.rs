//! Re-exports the items that the unit tests in `tests/http/unit` need, under the same paths as in this crate. This is
//! not a public API, and no other crate may use it. The tests live outside the crate because `#[cfg(test)]` would
//! compile all of it a second time.

pub mod catalogue {
    pub mod brand {
        pub use crate::catalogue::brand::parse_colour;
    }
    pub mod events {
        pub mod normalize {
            pub use crate::catalogue::events::normalize::{category, language_tag, tags};
        }
    }
    pub mod images {
        pub mod cache {
            pub use crate::catalogue::images::cache::{BYTES_MAX, ImageCache};
        }
    }
    pub mod showtimes {
        pub mod series {
            pub use crate::catalogue::showtimes::series::{SeriesBody, parse_date_time, resolve_wall_time, wall_times};
        }
    }
}
pub mod customers {
    pub mod personal_data {
        pub use crate::customers::personal_data::{NOT_PERSONAL, personal_kinds};
    }
}
pub mod export {
    pub mod contents {
        pub use crate::export::contents::{EXCLUDED, exported_kinds};
    }
}
pub mod finance {
    pub mod books {
        pub mod period {
            pub use crate::finance::books::period::Period;
        }
        pub mod schedule {
            pub use crate::finance::books::schedule::{ReportFrequency, first_due_ms};
        }
    }
    pub mod invoice_numbers {
        pub use crate::finance::bank_transfers::invoice_numbers::{Mention, Number, mention, numbers};
    }
    pub mod merchants {
        pub mod secrets {
            pub use crate::finance::merchants::secrets::slots;
        }
    }
}
pub mod http {
    pub mod blocking_pool {
        pub use crate::http::blocking_pool::CONCURRENCY;
    }
    pub mod client_address {
        pub use crate::http::client_address::{AddressLimiter, ClientAddress, FORWARDED, Network};
    }
    pub mod compression {
        pub use crate::http::compression::{accepts_encoding, compress};
    }
    pub mod conditional {
        pub use crate::http::conditional::{expected_version, is_cached};
    }
    pub mod metrics {
        pub use crate::http::metrics::Class;
    }
    pub mod normal_json {
        pub use crate::http::normal_json::normal_form;
    }
    pub mod patch {
        pub use crate::http::patch::patched;
    }
    pub mod problem {
        pub use crate::http::problem::{Kind, Problem};
    }
    pub mod rate_limits {
        pub use crate::http::rate_limits::{Quota, Quotas, RateLimiter};
        pub mod attempts {
            pub use crate::http::rate_limits::attempts::{
                AttemptLimiter, FREE_ATTEMPTS, FREE_ATTEMPTS_PER_CLIENT, FREE_ATTEMPTS_PER_SITE, REFILL_INTERVAL,
            };
        }
    }
    pub mod reasons {
        pub use crate::http::reasons::{OF_API, code, readable};
    }
    pub mod router {
        pub use crate::http::router::{ROUTES, ROW_COUNT, RouteMatch, parameters};
    }
    pub mod serde_errors {
        pub use crate::http::serde_errors::user_message;
    }
    pub mod tls {
        pub use crate::http::tls::{Certificate, TlsFiles};
    }
    pub mod tokens {
        pub use crate::http::tokens::{Tokens, secret_hash};
        pub mod derived {
            pub use crate::http::tokens::derived::DerivedKeys;
        }
        pub mod vapid {
            pub use crate::http::tokens::vapid::Signer;
        }
    }
    pub mod traces {
        pub mod parent {
            pub use crate::http::traces::parent::TraceParent;
        }
    }
}
pub mod identity {
    pub mod accounts {
        pub mod passwords {
            pub use crate::identity::accounts::passwords::{PasswordCheck, check, hash_blocking, verify_blocking};
        }
        pub mod second_factor {
            pub use crate::identity::accounts::second_factor::{base32, code, recovery_code, secret, verify_code};
        }
    }
    pub mod openid {
        pub mod credentials {
            pub use crate::identity::openid::credentials::form_decode;
        }
        pub mod keyring {
            pub use crate::identity::openid::keyring::{generate_sealed, open};
        }
        pub mod page {
            pub use crate::identity::openid::page::display_target;
        }
        pub mod redirect_uris {
            pub use crate::identity::openid::redirect_uris::{LOOPBACK, is_registered};
        }
    }
}
pub mod integrations {
    pub mod webhooks {
        pub mod target {
            pub use crate::integrations::webhooks::target::{RESERVED, WebhookTarget, is_public};
        }
    }
}
pub mod json {
    pub mod names {
        pub use crate::json::names::normalize_code;
    }
    pub mod people {
        pub use crate::json::people::{normalize_email, parse_name};
    }
    pub mod time {
        pub use crate::json::time::Time;
    }
}
pub mod operations {
    pub mod conditions {
        pub use crate::operations::conditions::backup::BackupFacts;
        pub use crate::operations::conditions::observation::{NodeFacts, ObservedNode};
    }
}
pub mod messages {
    pub mod mail_server {
        pub mod delays {
            pub use crate::messages::mail_server::delays::longest_wait_s;
        }
    }
    pub mod contacts {
        pub mod phone {
            pub use crate::messages::contacts::phone::parse;
        }
    }
    pub mod push {
        pub use crate::messages::push::PushConfig;
        pub mod encrypt {
            pub use crate::messages::push::encrypt::{encrypt, seal};
        }
    }
    pub mod quiet_hours {
        pub use crate::messages::quiet_hours::{format_time, parse_time};
    }
}
pub mod selling {
    pub mod imports {
        pub mod amounts {
            pub use crate::selling::imports::amounts::parse;
        }
        pub mod codes {
            pub use crate::selling::imports::codes::{hash_code, is_rounded};
        }
        pub mod seats {
            pub use crate::selling::imports::seats::normalize_label;
        }
    }
    pub mod live {
        pub mod frames {
            pub use crate::selling::live::frames::{Frame, FrameHeader};
        }
        pub mod pacing {
            pub use crate::selling::live::pacing::{FramePacer, TICK};
        }
    }
    pub mod orders {
        pub mod csv {
            pub use crate::selling::orders::csv::push_cell;
        }
        pub mod index {
            pub use crate::selling::orders::index::SharedOrderIndex;
        }
        pub mod spreadsheet {
            pub use crate::selling::orders::spreadsheet::OrderSpreadsheet;
        }
    }
    pub mod queues {
        pub mod draw {
            pub use crate::selling::queues::draw::{CACHE_TTL_MS, DrawCache, positions, seed_hash};
        }
        pub mod pacing {
            pub use crate::selling::queues::pacing::{highest_rate, refresh_seconds};
        }
        pub mod rates {
            pub use crate::selling::queues::rates::{
                LOWEST_RATE, ProviderLimit, QueueLoad, Rates, START_RATE, Service,
            };
        }
        pub mod proofs {
            pub use crate::selling::queues::proofs::Proofs;
        }
    }
    pub mod seats {
        pub use crate::selling::seats::packed;
    }
    pub mod tickets {
        pub mod code {
            pub use crate::selling::tickets::code::{CodeClaims, PREFIX, Subject, encode, parse, public_keys};
        }
    }
}
pub mod site {
    pub mod openapi {
        pub use crate::site::openapi::openapi;
        pub mod schemas {
            pub use crate::site::openapi::schemas::flatten_all_of;
        }
        pub mod shared {
            pub use crate::site::openapi::shared::deduplicate;
        }
    }
    pub mod ui {
        pub use crate::site::ui::is_page;
        pub mod files {
            pub use crate::site::ui::files::{CACHE_IMMUTABLE, File, Files, PreloadManifest};
        }
    }
}
