//! The executable `usher`: one binary for nodes, operators, the demo and measurements.
//! Deliberately tiny: what to do is in `cli`, what a node is in `run`.
//!
//! | file | what |
//! |---|---|
//! | `cli/` `config/` `run/` | the command line; the configuration; a node from start to end |
//! | `payments/` `mail/` `effects/` | the payment provider over HTTP; letters by SMTP; what the leader does in the outside world (a crate) |
//! | `sms` `push` `webhooks` | text messages through a gateway; notifications for browsers; changes for other programs |
//! | `wallets/` | updates for passes in Apple Wallet and Google Wallet |
//! | `pool` | idle connections to webhooks and to Apple |
//! | `traces/` | traces for an OpenTelemetry collector |
//! | `client/` | asking a cluster over HTTP, and telling what came of it (a crate) |
//! | `watch/` `doctor/` | what `usher watch` and `doctor` do; `demo`, `bench` and `mock-psp` are in `tests/lab` (a crate) |
//! | `top/` `terminal` | what `usher top` does; the terminal that it and `watch` draw on |
//! | `allocator` `sync_file_range` `batch_scheduling` `host_names` | those with `unsafe`: mimalloc; a system call that must not be there; one that no crate has; looking up hosts in a static program |

mod allocator;
mod batch_scheduling;
mod cli;
mod config;
mod doctor;
mod host_names;
mod mail;
mod payments;
mod pool;
mod push;
mod run;
mod sms;
mod sync_file_range;
mod terminal;
mod top;
mod traces;
mod wallets;
mod watch;
mod webhooks;

use std::process::ExitCode;

fn main() -> ExitCode {
    host_names::set_up();
    cli::main()
}
