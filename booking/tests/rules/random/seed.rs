//! Says how to replay a run that fails.

/// Prints the seed of a run that panics.
pub(super) struct Seed(pub(super) u64);

impl Drop for Seed {
    #[expect(clippy::print_stderr, reason = "says how to replay a failure")]
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("replay with BOOKING_SEED={}", self.0);
        }
    }
}
