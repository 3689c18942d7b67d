//! WHAT COMMANDS SHARE: asking a cluster over HTTP, telling what came of it, being asked to stop. The command line, a node's
//! calls to services of others, and the laboratory use it.
//! *Why apart from them*: the laboratory needs nothing else of the product, so it is built beside it.
//!
//! | file | what |
//! |---|---|
//! | `address` `stream` `http` `rest` | where a node is; a connection to it; HTTP over that; REST calls on top of it |
//! | `members` | giving a new node its vote |
//! | `output` | what commands print |
//! | `process` | what ends a process that serves, and how many files it may open |
//! | `dates` | moments as text |
//!
//! Deliberately not a general client: no redirects, no cookies, no compression, no proxies.

mod address;
mod dates;
mod http;
mod members;
mod output;
mod process;
mod rest;
mod stream;

pub use address::Address;
pub use dates::{now_ms, on_day, timestamp};
pub use http::{Connection, HttpError, Response};
pub use members::promote_when_ready;
pub use output::{Output, Refused, complain, table};
pub use process::{StopSignals, raise_open_files};
pub use rest::{Failure, Rest, items, new_key, text};
pub use stream::{Stream, trusted_roots};
