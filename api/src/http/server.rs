//! A listening socket: accepts connections, enforces connection limits and shuts down gracefully.

use std::net::IpAddr;
use std::os::fd::AsFd as _;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use axum::body::Body;
use axum::extract::Request;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use futures_util::FutureExt;
use futures_util::future::{Either, ready};
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{Semaphore, watch};
use tokio::task::JoinSet;

use crate::app::App;
use crate::http::client_address::ClientAddress;
use crate::http::dispatch::Handler;
use crate::http::error::Error;
use crate::http::tls::Certificate;
use crate::http::traces;

/// The time that a client has to complete the TLS handshake.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);
/// The size limit for a request's line and headers. hyper also limits the number of headers to 100.
const HEAD_BYTES_MAX: usize = 32 * 1024;
/// The pause after a failed accept (most likely out of file descriptors), and the interval for checking at shutdown
/// whether all sockets have closed.
const PAUSE: Duration = Duration::from_millis(20);
/// The time after which a public port closes an idle connection. A browser does not notice when the machine at the
/// other end loses power, and would wait in vain on that connection, whereas a new one goes to an address that answers.
const PUBLIC_IDLE_TIMEOUT: Duration = Duration::from_secs(5);
/// The limit on connections that only get a redirect.
const REDIRECT_CONNECTIONS_MAX: usize = 4_096;

/// What a listener is for.
#[derive(Clone, Copy)]
pub(crate) enum Port {
    /// `http.listen`, for proxies, the command line and monitoring.
    Main,
    /// `https.listen`, for the internet: no metrics, no cluster secret, and no proxy is trusted.
    Https,
    /// `https.redirect_listen`, where this handler takes the place of the API.
    Redirect(Handler),
}

impl Port {
    fn client(self, app: &App, address: IpAddr) -> ClientAddress {
        match self {
            Self::Main => ClientAddress::from_connection(&app.config, address),
            Self::Https | Self::Redirect(_) => ClientAddress { address: address.to_canonical(), is_proxy: false },
        }
    }
}

/// Serves until `shutdown` completes, then lets in-flight requests finish and waits for WebSockets to close.
pub(crate) async fn serve(
    app: App,
    listener: TcpListener,
    port: Port,
    shutdown: impl Future<Output = ()>,
    open_sockets: impl Fn() -> usize,
) -> Result<(), Error> {
    let connections_max = match port {
        Port::Main | Port::Https => app.config.connections_max,
        Port::Redirect(_) => app.config.connections_max.min(REDIRECT_CONNECTIONS_MAX),
    };
    let connection_permits = Arc::new(Semaphore::new(connections_max));
    let (stop, stopping) = watch::channel(false);
    let mut connections = JoinSet::new();
    let mut shutdown = std::pin::pin!(shutdown);
    loop {
        let permit = tokio::select! {
            () = &mut shutdown => break,
            permit = connection_permits.clone().acquire_owned() => permit,
        };
        let accepted = tokio::select! {
            () = &mut shutdown => break,
            accepted = listener.accept() => accepted,
        };
        while connections.try_join_next().is_some() {}
        match accepted {
            Ok((stream, peer)) => {
                let client = port.client(&app, peer.ip());
                let Some(client_permit) = app.http.connections.try_acquire(client) else {
                    app.metrics.connections_refused.fetch_add(1, Ordering::Relaxed);
                    continue;
                };
                let (app, stopping) = (app.clone(), stopping.clone());
                connections.spawn(async move {
                    app.metrics.connections.fetch_add(1, Ordering::Relaxed);
                    if let Err(error) = handle_connection(&app, stream, port, client, stopping).await {
                        tracing::debug!(%error, "a connection ended with an error");
                    }
                    app.metrics.connections.fetch_sub(1, Ordering::Relaxed);
                    drop((permit, client_permit));
                });
            }
            Err(error) => {
                tracing::warn!(%error, "cannot accept a connection");
                tokio::time::sleep(PAUSE).await;
            }
        }
    }
    drop(listener);

    stop.send_replace(true);
    let all_ended = async {
        while connections.join_next().await.is_some() {}
        while open_sockets() > 0 {
            tokio::time::sleep(PAUSE).await;
        }
    };
    if tokio::time::timeout(app.config.drain_timeout, all_ended).await.is_err() {
        tracing::warn!("requests were cut off at shutdown because they took too long");
    }
    Ok(())
}

async fn handle_connection(
    app: &App,
    stream: TcpStream,
    port: Port,
    client: ClientAddress,
    stopping: watch::Receiver<bool>,
) -> Result<(), Box<dyn std::error::Error + Send + Sync>> {
    // Responses are small and written whole, so Nagle's algorithm would only delay them.
    stream.set_nodelay(true)?;
    // Have the kernel drop a client that stops reading its response.
    platform::set_tcp_user_timeout(stream.as_fd(), app.config.header_timeout)?;
    let acceptor = match port {
        Port::Main => app.http.certificate.as_ref().map(Certificate::acceptor),
        Port::Https => Some(app.http.acme_certificate.acceptor().ok_or("there is no certificate yet")?),
        Port::Redirect(_) => None,
    };
    match acceptor {
        None => serve_http(app, stream, port, client, stopping).await?,
        Some(acceptor) => {
            let stream = tokio::time::timeout(HANDSHAKE_TIMEOUT, acceptor.accept(stream)).await??;
            serve_http(app, stream, port, client, stopping).await?;
        }
    }
    Ok(())
}

async fn serve_http(
    app: &App,
    stream: impl AsyncRead + AsyncWrite + Unpin + Send + 'static,
    port: Port,
    client: ClientAddress,
    mut stopping: watch::Receiver<bool>,
) -> hyper::Result<()> {
    let service = service_fn(|request: hyper::Request<Incoming>| {
        let request = request.map(Body::new);
        let response = match port {
            Port::Redirect(respond) => Either::Left(respond(request, app.clone())),
            Port::Https if let Some(refusal) = refuse_in_public(&request) => Either::Left(ready(refusal).boxed()),
            Port::Main | Port::Https => Either::Right(traces::handle(app, request, Some(client))),
        };
        response.map(Ok::<_, !>)
    });
    let idle_timeout = if matches!(port, Port::Main) { app.config.header_timeout } else { PUBLIC_IDLE_TIMEOUT };
    let serving = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(idle_timeout)
        .max_buf_size(HEAD_BYTES_MAX)
        // Responses are short, so copying headers and body into one buffer is cheaper than a vectored write.
        .writev(false)
        .serve_connection(TokioIo::new(stream), service)
        .with_upgrades();
    let mut serving = std::pin::pin!(serving);
    tokio::select! {
        result = &mut serving => result,
        () = wait_until_true(&mut stopping) => {
            serving.as_mut().graceful_shutdown();
            serving.await
        }
    }
}

/// The response to a request that only the main port takes. A leaked cluster secret must not be enough from the
/// internet.
fn refuse_in_public(request: &Request) -> Option<Response> {
    if request.headers().contains_key("x-cluster-secret") {
        return Some((StatusCode::FORBIDDEN, "The cluster secret is accepted only at http.listen.\n").into_response());
    }
    (request.uri().path() == "/metrics").then(|| StatusCode::NOT_FOUND.into_response())
}

/// Waits until the value is true or its sender is dropped.
pub(crate) async fn wait_until_true(value: &mut watch::Receiver<bool>) {
    drop(value.wait_for(|now| *now).await);
}
