//! What is on sale, and where: venues, seating plans, events, showtimes, blocks, pictures and branding. Also the public
//! programme, search, and the example data that a new organization can try.

pub(crate) mod blocks;
pub(crate) mod booked;
pub(crate) mod brand;
pub(crate) mod events;
pub(crate) mod example;
pub(crate) mod images;
pub(crate) mod plans;
pub(crate) mod price_defaults;
pub(crate) mod programme;
pub(crate) mod search;
pub(crate) mod showtimes;
pub(crate) mod venues;
pub(crate) mod visibility;

use std::sync::Arc;

use axum::http::HeaderMap;
use raft::Cluster;

use crate::app::App;
use crate::config::Config;
use crate::http::blocking_pool::BlockingPool;
use crate::http::error::Error;
use crate::http::public_cache::{PublicCache, Validity};
use crate::http::response::ApiResponse;
use crate::selling::live::Hub;
use images::ImageCache;
use plans::geometry::GeometryCache;
use plans::warnings::PlanWarningCache;

/// The most jobs that may wait in each of the pools for seating plans and for pictures; further jobs are rejected.
/// Bounds memory, because each job holds up to 16 MiB.
const UPLOAD_QUEUE_MAX: usize = 6;

pub(crate) struct CatalogueState {
    pub(crate) search: Arc<::search::Search>,
    pub(crate) geometries: GeometryCache,
    plan_warnings: PlanWarningCache,
    public_cache: PublicCache,
    pub(crate) plan_pool: BlockingPool,
    picture_pool: BlockingPool,
    image_cache: ImageCache,
    /// Held while a picture is converted to WebP.
    webp_lock: Arc<tokio::sync::Mutex<()>>,
}

impl CatalogueState {
    pub(crate) fn new(config: &Config, cluster: &Cluster, hub: &Arc<Hub>) -> Result<Self, Error> {
        Ok(Self {
            search: search::start(cluster, hub, config.search_folder.clone()).map_err(Error::Threads)?,
            geometries: GeometryCache::default(),
            plan_warnings: PlanWarningCache::default(),
            public_cache: PublicCache::default(),
            plan_pool: BlockingPool::new("seating plans", UPLOAD_QUEUE_MAX),
            picture_pool: BlockingPool::new("pictures", UPLOAD_QUEUE_MAX),
            image_cache: ImageCache::default(),
            webp_lock: Arc::default(),
        })
    }
}

/// The response from the public cache, or else from `make`. One that may differ between visitors must have no key.
pub(crate) async fn cached<E>(
    app: &App,
    key: Option<String>,
    headers: &HeaderMap,
    make: impl Future<Output = Result<ApiResponse, E>>,
) -> Result<ApiResponse, E> {
    let Some(key) = key else { return make.await };
    let applied = app.cluster.state().index();
    let validity = Validity { applied, search_index: app.catalogue.search.index(), second: app.now_ms() / 1_000 };
    match app.catalogue.public_cache.get(&key, validity, headers) {
        Some(response) => Ok(response),
        None => make.await.inspect(|response| app.catalogue.public_cache.put(key, validity, response)),
    }
}
