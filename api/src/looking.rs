//! Searches long lists a few items at a time, so that changes do not have to wait until the end. Deliberately not here:
//! pages as callers see them (see `lists`).

use booking::State;

use crate::app::App;

/// Things taken out of the state at once: bounds the time that it is held.
pub(crate) const AT_ONCE_MAX: usize = 250;

/// A page of things.
pub(crate) struct Found<K, T> {
    pub(crate) things: Vec<T>,
    /// After which to look on; none at the end.
    pub(crate) next: Option<K>,
    /// All that was applied until then is in it.
    pub(crate) index: u64,
}

/// The things that are wanted after a key, as many as `limit` says; at most `most` are looked at. `take` answers the next few after a
/// key, with theirs; none at the end.
pub(crate) async fn look<K: Copy, T>(
    app: &App,
    (mut after, limit, most): (Option<K>, usize, usize),
    take: impl Fn(&State, Option<K>, usize) -> Vec<(K, T)>,
    wants: impl Fn(&T) -> bool,
) -> Found<K, T> {
    let mut found = Found { things: Vec::new(), next: None, index: app.cluster.state().index() };
    let (mut last, mut looked_at) = (None, 0);
    while looked_at < most {
        let some = take(&app.cluster.state(), after, AT_ONCE_MAX);
        if some.is_empty() {
            return found;
        }
        looked_at += some.len();
        for (key, thing) in some {
            after = Some(key);
            if !wants(&thing) {
                continue;
            }
            if found.things.len() >= limit {
                found.next = last;
                return found;
            }
            last = Some(key);
            found.things.push(thing);
        }
        tokio::task::yield_now().await;
    }
    found.next = after;
    found
}
