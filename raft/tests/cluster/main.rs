//! Whole clusters in one process: real nodes with in-memory disks and an in-memory network. Unlike in the simulation,
//! time is real.

#[cfg(test)]
mod archive;
#[cfg(test)]
mod archive_index;
#[cfg(test)]
mod chaos;
#[cfg(test)]
mod faults;
#[cfg(test)]
mod files;
#[cfg(test)]
#[path = "../../../booking/tests/rules/fixture.rs"]
#[expect(dead_code, reason = "only its builders are used")]
mod fixture;
#[cfg(test)]
mod harness;
#[cfg(test)]
mod hostile;
#[cfg(test)]
mod members;
#[cfg(test)]
mod recovery;
#[cfg(test)]
mod replication;
#[cfg(test)]
mod upgrade;
