//! A pool of keep-alive connections to a payment provider.

use std::sync::{Mutex, PoisonError};

use client::{Address, Connection};

/// As many as one organization uses in a rush, so that none of its calls waits for a handshake.
const IDLE_MAX: usize = effects::RetryPolicy::DEFAULT.calls_per_organization_max;

pub(super) struct ConnectionPool {
    address: Address,
    idle: Mutex<Vec<Connection>>,
}

impl ConnectionPool {
    pub(super) fn new(address: Address) -> Self {
        Self { address, idle: Mutex::default() }
    }

    /// Returns a connection, and whether it is a reused one.
    pub(super) fn take(&self) -> (Connection, bool) {
        let idle = self.idle.lock().unwrap_or_else(PoisonError::into_inner).pop();
        idle.map_or_else(|| (Connection::new(self.address.clone()), false), |idle| (idle, true))
    }

    pub(super) fn release(&self, connection: Connection) {
        let mut idle = self.idle.lock().unwrap_or_else(PoisonError::into_inner);
        if idle.len() < IDLE_MAX {
            idle.push(connection);
        }
    }
}
