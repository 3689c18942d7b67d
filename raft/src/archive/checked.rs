//! The queries of the state cannot fail, so they leave out archived orders that cannot be read. Whoever passes their
//! results on runs them through one of these functions, which turn such a result into an error.

use std::cell::Cell;
use std::sync::Weak;

use futures_util::FutureExt as _;

use crate::error::Error;

tokio::task_local! {
    static IS_INCOMPLETE: Cell<bool>;
    static CALLER: Weak<()>;
}

pub(super) fn report_incomplete() {
    if IS_INCOMPLETE.try_with(|flag| flag.set(true)).is_err() {
        tracing::warn!("a background task could not read archived orders");
    }
}

/// Fails if a query of the running work was incomplete.
pub(crate) fn ensure_complete() -> Result<(), Error> {
    if IS_INCOMPLETE.try_with(Cell::get).unwrap_or(false) { Err(Error::SegmentMissing) } else { Ok(()) }
}

/// After an incomplete query, the work cannot propose commands either.
pub fn check_archive_reads<T>(work: impl Future<Output = T>) -> impl Future<Output = Result<T, Error>> {
    IS_INCOMPLETE.scope(Cell::new(false), work.map(|result| ensure_complete().map(|()| result)))
}

pub fn check_archive_reads_sync<T>(work: impl FnOnce() -> T) -> Result<T, Error> {
    IS_INCOMPLETE.sync_scope(Cell::new(false), || {
        let result = work();
        ensure_complete().map(|()| result)
    })
}

/// Like [`check_archive_reads_sync`], but all reads fail once `caller` has been dropped. That ends a long scan whose
/// result nobody waits for.
pub fn check_archive_reads_for<T>(caller: Weak<()>, work: impl FnOnce() -> T) -> Result<T, Error> {
    CALLER.sync_scope(caller, || check_archive_reads_sync(work))
}

pub(super) fn is_cancelled() -> bool {
    CALLER.try_with(|caller| caller.strong_count() == 0).unwrap_or(false)
}
