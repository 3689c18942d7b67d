//! The `usher` executable: one binary for nodes, operators, the demo and benchmarks.
//!
//! - `cli`, `input_error`: the command line, and what it refuses
//! - `config`: a node's configuration
//! - `run`: a node's start-up and shutdown
//! - `alerts`: watching the cluster's health, and e-mailing the operators
//! - `acme`: obtaining and renewing the certificate for `https.domain`
//! - `domain`: asking that domain's addresses whether they are ready
//! - `payments`: HTTP clients for payment providers
//! - `mail`: sending e-mail by SMTP
//! - `sms`: sending text messages through a gateway
//! - `push`: sending browser notifications
//! - `webhooks`: sending change events to webhooks
//! - `wallets`: updating passes in Apple Wallet and Google Wallet
//! - `pool`: idle connections to webhooks and to Apple
//! - `traces`: exporting traces to an OpenTelemetry collector
//! - `setup`, `doctor`, `top`, `watch`: the commands of those names
//! - `terminal`: the terminal that `top` and `watch` draw on
//!
//! Two modules contain `unsafe` code:
//!
//! - `allocator`: jemalloc as the global allocator
//! - `host_names`: host name resolution in a static binary
//!
//! Related crates: `node/effects` schedules the leader's external calls, `node/backup` is the continuous backup,
//! `node/client` has the REST client and the output helpers, and `node/lab` has `demo`, `bench` and `mock-psp`.

mod acme;
mod alerts;
#[cfg(target_os = "linux")]
mod allocator;
mod cli;
mod config;
mod doctor;
mod domain;
mod host_names;
mod input_error;
mod mail;
mod payments;
mod pool;
mod push;
mod run;
mod setup;
mod sms;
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
