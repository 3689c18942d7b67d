//! Pins what a hold, its release and its sale cost on one node, from the router to the log and back. A feature that
//! raises a figure makes every buyer pay for it, whether they use it or not.

use std::alloc::{GlobalAlloc, Layout, System};
use std::process::Command;
use std::sync::atomic::{AtomicU64, Ordering};

use axum::body::{Body, to_bytes};
use axum::http::Request;
use serde_json::{Value, json};

use crate::support::{Fixture, Node, id, plan, showtime};

/// The allocations and the bytes of log.
const PINNED: [(&str, u64, u64); 3] = [("hold", 101, 168), ("release", 79, 128), ("sale", 170, 224)];
/// Raft allocates each time that it is woken, and it is woken more often on a busy machine.
const ALLOCATIONS_SLACK: u64 = 8;
/// Numbers in the log take more bytes as they grow.
const BYTES_SLACK: u64 = 4;
const ROUNDS: usize = 101;

static ALLOCATIONS: AtomicU64 = AtomicU64::new(0);

struct CountingAllocator;

#[expect(unsafe_code, reason = "an allocator needs it")]
// SAFETY: every call is handed to `System` unchanged.
unsafe impl GlobalAlloc for CountingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        ALLOCATIONS.fetch_add(1, Ordering::Relaxed);
        // SAFETY: the caller upholds the contract.
        unsafe { System.alloc(layout) }
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        ALLOCATIONS.fetch_add(1, Ordering::Relaxed);
        // SAFETY: the caller upholds the contract.
        unsafe { System.alloc_zeroed(layout) }
    }

    unsafe fn realloc(&self, at: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        ALLOCATIONS.fetch_add(1, Ordering::Relaxed);
        // SAFETY: the caller upholds the contract.
        unsafe { System.realloc(at, layout, size) }
    }

    unsafe fn dealloc(&self, at: *mut u8, layout: Layout) {
        // SAFETY: the caller upholds the contract.
        unsafe { System.dealloc(at, layout) }
    }
}

#[global_allocator]
static ALLOCATOR: CountingAllocator = CountingAllocator;

#[derive(Default)]
struct Costs {
    allocations: Vec<u64>,
    log_bytes: Vec<u64>,
}

impl Costs {
    async fn send(&mut self, node: &Node, (method, path): (&str, &str), token: Option<&str>, body: &Value) -> Value {
        let mut request = Request::builder().method(method).uri(path).header("content-type", "application/json");
        request = request.header("idempotency-key", format!("{:032}", self.allocations.len()));
        if let Some(token) = token {
            request = request.header("authorization", format!("Bearer {token}"));
        }
        let request = request.body(if body.is_null() { Body::empty() } else { body.to_string().into() }).unwrap();
        let log_bytes = node.cluster.status().log_bytes;
        let allocations = ALLOCATIONS.load(Ordering::Relaxed);
        let response = node.api.handle(request).await;
        self.allocations.push(ALLOCATIONS.load(Ordering::Relaxed) - allocations);
        self.log_bytes.push(node.cluster.status().log_bytes - log_bytes);
        assert!(response.status().is_success(), "{response:?}");
        serde_json::from_slice(&to_bytes(response.into_body(), usize::MAX).await.unwrap()).unwrap()
    }
}

/// The least of the counts, because a node does other things as well, and more of them on a busy machine.
fn least(counts: &[u64]) -> u64 {
    *counts.iter().min().unwrap()
}

async fn measure() -> [(u64, u64); 3] {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let mut long_row = plan();
    let seat = |n: usize| {
        json!({"seat_guid": n.to_string(), "seat_number": n.to_string(), "category": "All",
            "position": {"x": n * 20, "y": 0}})
    };
    long_row["zones"][0]["rows"] = json!([{"row_number": "1", "seats": (0..2 * ROUNDS).map(seat).collect::<Vec<_>>()}]);
    let plan = id(&node.staff("POST", &format!("/api/v1/venues/{}/plans", fixture.venue), &long_row).await.expect(201));
    let path = format!("/api/v1/events/{}/showtimes", fixture.event);
    let path =
        format!("/api/v1/showtimes/{}/holds", id(&node.staff("POST", &path, &showtime(&plan)).await.expect(201)));
    let [mut holds, mut releases, mut sales] = [(); 3].map(|()| Costs::default());
    for round in 0..ROUNDS {
        let places = json!({"places": [(2 * round).to_string(), (2 * round + 1).to_string()]});
        let hold = holds.send(&node, ("POST", &path), None, &places).await;
        let own = format!("/api/v1/holds/{}", id(&hold));
        releases.send(&node, ("DELETE", &own), hold["token"].as_str(), &Value::Null).await;
        let hold = holds.send(&node, ("POST", &path), None, &places).await;
        let order = json!({"holds": [id(&hold)], "buyer": {"name": "Ada", "email": "ada@example.org"},
            "payment": {"method": "box_office", "kind": "cash"}});
        sales.send(&node, ("POST", "/api/v1/orders"), Some(&node.key), &order).await;
    }
    [holds, releases, sales].map(|costs| (least(&costs.allocations), least(&costs.log_bytes)))
}

#[tokio::test]
async fn a_hold_and_a_sale_cost_what_is_pinned() {
    // The count is that of the whole process, so no other test may run in it.
    if std::env::var_os("USHER_TEST_ALONE").is_none() {
        let mut alone = Command::new(std::env::current_exe().unwrap());
        alone.args(["--exact", "selling::costs::a_hold_and_a_sale_cost_what_is_pinned"]).env("USHER_TEST_ALONE", "1");
        let output = alone.output().unwrap();
        let printed = String::from_utf8_lossy(&output.stdout);
        return assert!(output.status.success() && printed.contains("1 passed"), "{printed}");
    }
    let measured = measure().await;
    let is_as_pinned = PINNED.iter().zip(measured).all(|(pinned, (allocations, bytes))| {
        allocations.abs_diff(pinned.1) <= ALLOCATIONS_SLACK && bytes.abs_diff(pinned.2) <= BYTES_SLACK
    });
    assert!(is_as_pinned, "pinned are {PINNED:?}, but measured were {measured:?}");
}
