//! Black-box tests of the cluster, with real processes, disks and networks. Most modules test one of the numbered
//! promises in `docs/internals/architecture.md`, and `docs/internals/testing.md` maps promises to tests. Behaviour that
//! a single process can show is tested in the crates.

mod backups;
mod consistency;
mod disks;
mod operations;
mod outages;
mod security;
