//! Code shared by the commands of `usher`: an HTTP and REST client, printing results, and stop signals. It is used by
//! the command line, by a node's calls to external services, and by the lab (`usher demo`, `usher bench`).
//!
//! It is a separate crate because the lab needs nothing else from the product, so the two compile in parallel.
//!
//! - `address`: a server's scheme, host and port, and percent-encoding
//! - `stream`: a TCP or TLS connection
//! - `http`: HTTP/1.1 over such a connection
//! - `headers`: building request headers
//! - `rest`: REST calls with retries
//! - `members`: promoting a new node to a voter
//! - `output`: what commands print
//! - `process`: stop signals and the open-file limit
//! - `dates`: formatting timestamps
//!
//! This is not a general HTTP client: it has no redirects, cookies, compression or proxies.

mod address;
mod dates;
mod headers;
mod http;
mod members;
mod output;
mod process;
mod rest;
mod stream;

pub use address::{Address, InvalidAddress, percent_encode};
pub use dates::{date_after_days, local_time, now_ms, timestamp};
pub use headers::{InvalidHeader, append_header, append_secret_header, header_map};
pub use http::{Connection, HttpError, Response};
pub use hyper::{HeaderMap, Method};
pub use members::promote_when_ready;
pub use output::{NegativeResult, Output, print_error, table};
pub use process::{StopSignals, raise_open_files};
pub use rest::{RestClient, RestError, items, new_idempotency_key, text};
pub use stream::{Stream, TrustStoreError, connect_tcp, tls_config, trusted_roots};
