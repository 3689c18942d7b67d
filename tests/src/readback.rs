//! Reads orders, seat maps, holds and digests back from every node, and compares them with the responses in a history.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use serde_json::Value;

use crate::checker;
use crate::fixture::text;
use crate::harness::{Cluster, WAIT_TIMEOUT};
use crate::history::{History, HoldState, Invocation, Observation, Op, Outcome, RecordedHistory, RecordedShowtime};
use crate::http::{Call, Client, HttpResponse};
use crate::waiting::until;

/// How an acknowledged hold ended, according to the history.
#[derive(Debug, Clone, PartialEq, Eq)]
enum HoldEnd {
    /// No client tried to sell or release the hold.
    Kept,
    Sold(String),
    Released,
    Expired,
    /// A sale or release was requested, but its outcome is unknown.
    Unknown,
}

#[derive(Debug)]
struct AcknowledgedHold<'a> {
    showtime: &'a str,
    places: &'a [String],
    area: u32,
    end: HoldEnd,
}

/// The acknowledged holds by id.
fn acknowledged_holds(recorded: &RecordedHistory) -> HashMap<&str, AcknowledgedHold<'_>> {
    let mut all = HashMap::new();
    for op in &recorded.ops {
        if let (Invocation::Hold { showtime, places, area }, Some((_, Observation::Held { hold, .. }))) =
            (&op.asked, op.response())
        {
            all.insert(hold.as_str(), AcknowledgedHold { showtime, places, area: *area, end: HoldEnd::Kept });
        }
    }
    for op in &recorded.ops {
        let (hold, end) = match (&op.asked, op.response().map(|(_, observation)| observation)) {
            (Invocation::Sell { hold }, Some(Observation::Sold { order, .. })) => (hold, HoldEnd::Sold(order.clone())),
            (Invocation::Release { hold }, Some(Observation::Released { life: HoldState::Released })) => {
                (hold, HoldEnd::Released)
            }
            (Invocation::Release { hold }, Some(Observation::Released { .. }))
            | (Invocation::Sell { hold } | Invocation::Extend { hold }, Some(Observation::Refused { .. })) => {
                (hold, HoldEnd::Expired)
            }
            (Invocation::Sell { hold } | Invocation::Release { hold }, None) => (hold, HoldEnd::Unknown),
            _ => continue,
        };
        if let Some(acknowledged) = all.get_mut(hold.as_str()) {
            acknowledged.end = end;
        }
    }
    all
}

impl History {
    /// Checks the history for linearizability, then reads everything back from every running node.
    pub async fn check(&self, cluster: &mut Cluster) {
        let recorded = self.recorded();
        let verdict = checker::check(&recorded);
        println!("{verdict}");
        assert!(verdict.passed(), "{verdict}");
        read_back(&recorded, cluster).await;
    }
}

/// Compares every running node with what was acknowledged, and the nodes with one another.
pub async fn read_back(recorded: &RecordedHistory, cluster: &mut Cluster) {
    let (highest_index, all) = (recorded.highest_index(), acknowledged_holds(recorded));
    for number in cluster.running() {
        for showtime_info in &recorded.showtimes {
            let holds: HashMap<&str, &AcknowledgedHold> =
                all.iter().filter(|(_, h)| h.showtime == showtime_info.showtime).map(|(id, h)| (*id, h)).collect();
            let uncertain = unknown_places(recorded, &holds, showtime_info);
            check_showtime(cluster, number, showtime_info, &holds, &uncertain, highest_index).await;
        }
    }
    let settled = cluster.settle().await;
    cluster.assert_digests_agree_below(settled).await;
}

/// The places that an operation of unknown outcome may have left held.
fn unknown_places<'a>(
    recorded: &'a RecordedHistory,
    holds: &HashMap<&str, &'a AcknowledgedHold>,
    showtime_info: &RecordedShowtime,
) -> BTreeSet<&'a str> {
    let requested = recorded.ops.iter().filter_map(|op: &'a Op| match (&op.asked, &op.outcome) {
        (Invocation::Hold { showtime, places, .. }, Outcome::Unknown) if *showtime == showtime_info.showtime => {
            Some(places)
        }
        _ => None,
    });
    let unresolved = holds.values().filter(|h| h.end == HoldEnd::Unknown).flat_map(|h| h.places);
    requested.flatten().chain(unresolved).map(String::as_str).collect()
}

async fn check_showtime(
    cluster: &Cluster,
    number: usize,
    showtime_info: &RecordedShowtime,
    holds: &HashMap<&str, &AcknowledgedHold<'_>>,
    uncertain: &BTreeSet<&str>,
    highest_index: u64,
) {
    let orders = orders(cluster, number, &showtime_info.showtime, highest_index).await;
    // Maps each sold place to its order.
    let mut sold: BTreeMap<String, String> = BTreeMap::new();
    for (order, places) in &orders {
        for place in places {
            let other = sold.insert(place.clone(), order.clone());
            assert!(other.is_none(), "node {number}: {place} is sold in {order} and in {other:?}");
        }
    }
    for acknowledged in holds.values().filter(|h| h.area == 0) {
        let HoldEnd::Sold(order) = &acknowledged.end else { continue };
        let places = orders.get(order).unwrap_or_else(|| panic!("node {number} has lost {order}"));
        let bought: BTreeSet<&String> = acknowledged.places.iter().collect();
        assert_eq!(places.iter().collect::<BTreeSet<_>>(), bought, "node {number}: {order}");
    }
    for acknowledged in holds.values().filter(|h| h.area > 0) {
        let HoldEnd::Sold(order) = &acknowledged.end else { continue };
        assert!(orders.contains_key(order), "node {number} has lost {order}");
    }
    let states = seats(cluster, number, &showtime_info.showtime, highest_index).await;
    let on_map = |state: u8| -> BTreeSet<&str> {
        let named = showtime_info.places.iter().zip(states.bytes());
        named.filter(|(_, s)| *s == state).map(|(place, _)| place.as_str()).collect()
    };
    let sold: BTreeSet<&str> = sold.keys().map(String::as_str).collect();
    assert_eq!(on_map(b'2'), sold, "node {number}: the map's sold places are the orders'");
    let mut live: BTreeMap<&str, &str> = BTreeMap::new();
    let mut client = Client::new(cluster.nodes[number - 1].http);
    for (id, acknowledged) in holds.iter().filter(|(_, h)| h.end == HoldEnd::Kept) {
        if !is_active(cluster, number, &mut client, id, highest_index).await {
            continue;
        }
        for place in acknowledged.places {
            let other = live.insert(place, id);
            assert!(other.is_none(), "node {number}: {place} is held by {id} and by {other:?}");
        }
    }
    let held = on_map(b'1');
    // A hold may have expired between reading the map and reading the hold, but an expired hold never becomes active
    // again.
    let unexplained: Vec<&&str> = held.iter().filter(|p| !live.contains_key(*p) && !uncertain.contains(*p)).collect();
    let missing: Vec<&&str> = live.keys().filter(|p| !held.contains(*p)).collect();
    assert!(missing.is_empty(), "node {number}: acknowledged and not on the map: {missing:?}");
    let again = seats(cluster, number, &showtime_info.showtime, highest_index).await;
    let still_held =
        |place: &&&str| showtime_info.places.iter().zip(again.bytes()).any(|(p, s)| p == **place && s == b'1');
    let unexplained: Vec<_> = unexplained.into_iter().filter(still_held).collect();
    assert!(unexplained.is_empty(), "node {number}: held for nobody: {unexplained:?}");
}

/// Whether a hold that no client ended is still active. Asserts that an inactive one has passed its deadline or been
/// purged.
async fn is_active(cluster: &Cluster, number: usize, client: &mut Client, id: &str, highest_index: u64) -> bool {
    let path = format!("/api/v1/holds/{id}?consistency=local");
    let read = Call::get(&path).bearer(&cluster.key).header("x-min-log-index", highest_index);
    let response = send_until_response(&format!("node {number} reads a hold"), client, &read).await;
    // An expired hold is purged after a while.
    if response.status == 404 {
        return false;
    }
    let hold = response.expect(200);
    let expired = hold["state"] == "expired" && text(&hold, "expires_at") <= text(&hold, "now");
    assert!(expired || hold["state"] == "active", "node {number}: {hold}");
    !expired
}

async fn send_until_response(what: &str, client: &mut Client, call: &Call) -> HttpResponse {
    until(what, WAIT_TIMEOUT, async || client.send(call).await.ok().filter(|a| a.status < 500)).await
}

/// The place ids of all orders of a showtime, by order id, as one node reports them at log index `at_least` or later.
pub async fn orders(cluster: &Cluster, number: usize, showtime: &str, at_least: u64) -> BTreeMap<String, Vec<String>> {
    let mut found = BTreeMap::new();
    let mut cursor: Option<String> = None;
    let mut client = Client::new(cluster.nodes[number - 1].http);
    loop {
        let from = cursor.as_ref().map_or_default(|c| format!("&cursor={c}"));
        let path = format!("/api/v1/orders?showtime={showtime}&limit=100&consistency=local{from}");
        let call = Call::get(&path).bearer(&cluster.key).header("x-min-log-index", at_least);
        let page = send_until_response(&format!("node {number} lists orders"), &mut client, &call).await.expect(200);
        for order in page["items"].as_array().expect("items") {
            let items = order["items"].as_array().expect("an order's items");
            let of_showtime = items.iter().filter(|item| item["showtime"] == showtime);
            let places = of_showtime.flat_map(|i| i["places"].as_array().expect("an item's places"));
            let places = places.map(|p| text(p, "id")).collect();
            assert_eq!(order["state"], "paid", "{order}");
            found.insert(text(order, "id"), places);
        }
        cursor = page["next_cursor"].as_str().map(str::to_owned);
        if cursor.is_none() {
            return found;
        }
    }
}

/// A showtime's seat map on one node, as one digit per seat.
pub async fn seats(cluster: &Cluster, number: usize, showtime: &str, at_least: u64) -> String {
    let path = format!("/api/v1/showtimes/{showtime}/seats");
    let call = Call::get(&path).header("accept", "application/json").header("x-min-log-index", at_least);
    let what = format!("node {number} shows the map at {at_least}");
    let map = until(&what, WAIT_TIMEOUT, async || cluster.call(number, &call).await.ok().filter(|a| a.status < 500));
    text(&map.await.expect(200), "states")
}

/// The number of free places in an area, from an availability response.
pub fn area_free(availability: &Value, area: &str) -> u64 {
    let areas = availability["areas"].as_array().expect("areas");
    areas.iter().find(|a| a["id"] == area).and_then(|a| a["free"].as_u64()).expect("the area")
}
