//! Selling tickets and admitting their holders: availability and the live feed, queues, holds, reservations, promo
//! codes, orders, extras, memberships, packages and their renewal, waitlists, tickets, wallet passes and scans. Also
//! what front of house needs for an evening, the figures of an event, the widget, and imported orders.

pub(crate) mod availability;
pub(crate) mod door;
pub(crate) mod exchanges;
pub(crate) mod extras;
pub(crate) mod figures;
pub(crate) mod front_of_house;
pub(crate) mod holds;
pub(crate) mod imports;
pub(crate) mod live;
pub(crate) mod memberships;
pub(crate) mod orders;
pub(crate) mod packages;
pub(crate) mod promo_codes;
pub(crate) mod promoter;
pub(crate) mod queues;
pub(crate) mod renewal;
pub(crate) mod reservations;
pub(crate) mod seats;
pub(crate) mod tickets;
pub(crate) mod waitlist;
pub(crate) mod wallets;
pub(crate) mod widget;

use documents::fonts::Fonts;
use std::sync::Arc;

use axum::body::Bytes;
use booking::ids::{PackageId, ShowtimeId};
use raft::Cluster;

use crate::config::Config;
use crate::http::blocking_pool::BlockingPool;
use crate::http::client_address::AddressLimiter;
use crate::http::error::Error;
use live::Hub;
use queues::WaitingRoom;
use seats::{Encodings, SnapshotCache};

/// The queue length for printing tickets and invoices; when the queue is full, requests fail with 429. Each job takes a
/// few milliseconds and a few KB.
const PRINT_QUEUE_MAX: usize = 200;
const ORDER_QUEUE_MAX: usize = 500;
const PACKAGE_QUEUE_MAX: usize = 500;

pub(crate) struct SellingState {
    pub(crate) hub: Arc<Hub>,
    /// Open WebSockets per IP address.
    sockets: Arc<AddressLimiter>,
    snapshots: SnapshotCache<ShowtimeId, Encodings>,
    package_snapshots: SnapshotCache<PackageId, Bytes>,
    package_pool: BlockingPool,
    waiting_room: WaitingRoom,
    order_index: Arc<orders::index::SharedOrderIndex>,
    pub(crate) order_pool: BlockingPool,
    pub(crate) print_pool: BlockingPool,
    pub(crate) fonts: Arc<Fonts>,
}

impl SellingState {
    pub(crate) fn new(config: &Config, cluster: &Cluster) -> Result<Self, Error> {
        Ok(Self {
            hub: Hub::new(cluster, config.sockets_max, config.live_threads).map_err(Error::Threads)?,
            sockets: AddressLimiter::new(config.sockets_per_address),
            snapshots: SnapshotCache::default(),
            package_snapshots: SnapshotCache::default(),
            package_pool: BlockingPool::new("seat maps of packages", PACKAGE_QUEUE_MAX),
            waiting_room: WaitingRoom::default(),
            order_index: Arc::default(),
            order_pool: BlockingPool::new("searches for orders", ORDER_QUEUE_MAX),
            print_pool: BlockingPool::new("tickets to print", PRINT_QUEUE_MAX),
            fonts: Arc::new(Fonts::load(config.ticket_fonts.as_deref())),
        })
    }
}
