//! Running a cluster: its status, members and time, backups, HTTPS, health checks, metrics, traces and replacing its
//! secret.

pub(crate) mod archive;
pub(crate) mod backup;
pub(crate) mod certificate;
pub(crate) mod cluster;
pub(crate) mod conditions;
pub(crate) mod continuous_backup;
pub(crate) mod health;
pub(crate) mod keys;
pub(crate) mod members;
pub(crate) mod metrics;
pub(crate) mod resealing;
pub(crate) mod spans;
pub(crate) mod time;

use std::sync::Mutex;
use std::sync::atomic::AtomicBool;

#[derive(Default)]
pub(crate) struct OperationsState {
    /// Whether the node is shutting down, which `readyz` reports.
    pub(crate) stopping: AtomicBool,
    /// Whether an operator has taken the node out of service. Lasts until it is undone or the node restarts.
    pub(crate) out_of_service: AtomicBool,
    /// Whether new showtimes, seating plans, pictures and vouchers are refused because memory is running out.
    pub(crate) memory_full: AtomicBool,
    /// Whether the port for HTTPS is closed because this node is not ready and another is.
    pub(crate) refuses_visitors: AtomicBool,
    pub(crate) health: Mutex<conditions::source::PublishedHealth>,
    metrics_cache: metrics::MetricsCache,
}
