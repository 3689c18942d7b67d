//! PEERS: what nodes say to each other, over streams of their own for control, forwarded requests, the log,
//! snapshots and files, so that none of them waits behind another. Deliberately not HTTP.

pub(crate) mod append;
mod client;
pub(crate) mod file_stream;
pub(crate) mod frame;
pub(crate) mod handshake;
mod link;
pub(crate) mod message;
pub(crate) mod plausible;
mod secrets;
pub(crate) mod server;
pub(crate) mod snapshot_stream;
pub(crate) mod tls;
pub(crate) mod unproven;

pub(crate) use client::Clients;
pub(crate) use frame::Outbox;
pub(crate) use handshake::{PROTOCOL, Party, Purpose};
pub(crate) use link::{Link, NoAnswer, dial_to_join};
pub(crate) use message::{Ask, Change, Reply, push_answer, put_forward};
pub(crate) use secrets::{Secrets, share as share_secret};
pub(crate) use server::serve;
pub(crate) use tls::Tls;
