//! Over real connections: keep-alive, pipelines, bad bytes, slow senders, the end.

use std::io::ErrorKind;
use std::net::SocketAddr;
use std::time::Duration;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::oneshot;

use crate::support::{SECRET, cluster};

const WITHIN: Duration = Duration::from_secs(10);

pub(crate) async fn serve(change: impl FnOnce(&mut api::Config)) -> (TcpStream, oneshot::Sender<()>) {
    let mut config = api::Config::new(Vec::new(), SECRET.as_bytes());
    change(&mut config);
    let api = api::Api::new(config, cluster().await).unwrap();
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let (stop, stopped) = oneshot::channel::<()>();
    let mut tasks = tokio::task::JoinSet::new();
    tasks.spawn(async move {
        api.serve(listener, async { drop(stopped.await) }).await.unwrap();
    });
    tasks.detach_all();
    (TcpStream::connect(address).await.unwrap(), stop)
}

async fn read_until(stream: &mut TcpStream, what: &str, times: usize) -> String {
    let mut text = String::new();
    let mut part = [0; 4096];
    let read = async {
        while text.matches(what).count() < times {
            let n = stream.read(&mut part).await.unwrap();
            assert!(n > 0, "it ended after {text}");
            text.push_str(&String::from_utf8_lossy(&part[..n]));
        }
    };
    tokio::time::timeout(WITHIN, read).await.unwrap();
    text
}

async fn ends(stream: &mut TcpStream) {
    let mut rest = Vec::new();
    tokio::time::timeout(WITHIN, stream.read_to_end(&mut rest)).await.unwrap().unwrap();
}

#[tokio::test]
async fn a_connection_takes_one_request_after_the_other() {
    let (mut stream, _stop) = serve(|_| {}).await;
    stream.write_all(&b"GET /healthz HTTP/1.1\r\nhost: a\r\n\r\n".repeat(3)).await.unwrap();
    read_until(&mut stream, "\"alive\"", 3).await;
    stream.write_all(b"nonsense\r\n\r\n").await.unwrap();
    ends(&mut stream).await;
}

#[tokio::test]
async fn a_sender_that_never_finishes_its_head_is_let_go() {
    let (mut stream, _stop) = serve(|c| c.header_timeout = Duration::from_millis(200)).await;
    stream.write_all(b"GET /healthz HTTP/1.1\r\nhost: a\r\n").await.unwrap();
    ends(&mut stream).await;
}

#[tokio::test]
async fn idle_connections_end_when_the_node_stops() {
    let (mut stream, stop) = serve(|_| {}).await;
    stream.write_all(b"GET /healthz HTTP/1.1\r\nhost: a\r\n\r\n").await.unwrap();
    read_until(&mut stream, "\"alive\"", 1).await;
    drop(stop);
    ends(&mut stream).await;
}

#[tokio::test]
async fn further_connections_wait_for_a_place() {
    let (mut first, _stop) = serve(|c| c.connections_max = 1).await;
    let mut second = TcpStream::connect(first.peer_addr().unwrap()).await.unwrap();
    let ask = b"GET /healthz HTTP/1.1\r\nhost: a\r\n\r\n";
    second.write_all(ask).await.unwrap();
    // The server runs on this test's thread, so each round trip gives it a turn to serve the second connection too.
    for _ in 0..20 {
        first.write_all(ask).await.unwrap();
        read_until(&mut first, "\"alive\"", 1).await;
    }
    let early = second.try_read(&mut [0; 64]).map_err(|error| error.kind());
    assert_eq!(early, Err(ErrorKind::WouldBlock), "the second connection was served beyond the limit");
    drop(first);
    read_until(&mut second, "\"alive\"", 1).await;
}

#[tokio::test]
async fn heads_are_bounded() {
    for headers in ["x: y\r\n".repeat(150), format!("x: {}\r\n", "y".repeat(70_000))] {
        let (mut stream, _stop) = serve(|_| {}).await;
        stream.write_all(format!("GET /healthz HTTP/1.1\r\nhost: a\r\n{headers}\r\n").as_bytes()).await.unwrap();
        read_until(&mut stream, "HTTP/1.1 431 ", 1).await;
    }
}

/// Whether the node answers over a new connection.
async fn is_served(address: SocketAddr, path: &str, expected: &str) -> bool {
    let mut stream = TcpStream::connect(address).await.unwrap();
    let ask = format!("GET {path} HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n");
    let mut answer = String::new();
    // It may be closed before it was asked anything.
    let asked = stream.write_all(ask.as_bytes()).await.is_ok() && stream.read_to_string(&mut answer).await.is_ok();
    asked && answer.contains(expected)
}

#[tokio::test]
async fn an_address_has_its_share_of_connections() {
    let (mut first, _stop) = serve(|c| c.connections_per_address = 1).await;
    let address = first.peer_addr().unwrap();
    first.write_all(b"GET /healthz HTTP/1.1\r\nhost: a\r\n\r\n").await.unwrap();
    read_until(&mut first, "\"alive\"", 1).await;
    assert!(!is_served(address, "/healthz", "alive").await);
    drop(first);
    let again = async { while !is_served(address, "/healthz", "alive").await {} };
    tokio::time::timeout(WITHIN, again).await.unwrap();
}

#[tokio::test]
async fn whoever_takes_nothing_of_its_answers_is_let_go() {
    let (mut idle, _stop) = serve(|c| c.header_timeout = Duration::from_millis(500)).await;
    let address = idle.peer_addr().unwrap();
    // Far more than the system keeps for a reader who does not read.
    idle.write_all(&b"GET /api/v1/openapi.json HTTP/1.1\r\nhost: a\r\n\r\n".repeat(200)).await.unwrap();
    let alone = async { while !is_served(address, "/metrics", "usher_http_connections 1\n").await {} };
    tokio::time::timeout(WITHIN, alone).await.unwrap();
}
