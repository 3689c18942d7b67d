//! Unit tests of `src/http`: routing, headers, limits, error messages, tokens and TLS.

mod blocking_pool;
mod client_address;
mod compression;
mod conditional;
mod normal_json;
mod patch;
mod rate_limits;
mod reasons;
mod router;
mod serde_errors;
mod tls;
mod tokens;
mod traces;
