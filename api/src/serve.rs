//! The listening socket: accepting connections, their limits, and a clean shutdown. Deliberately not here: loading the
//! certificate (`certificate`), and requests (`edge`).

use std::convert::Infallible;
use std::net::IpAddr;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use axum::body::Body;
use futures_util::FutureExt;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use socket2::SockRef;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{Semaphore, watch};
use tokio::task::JoinSet;

use crate::app::App;
use crate::error::Error;
use crate::peer::Peer;
use crate::traces;

/// Time for a client to shake hands.
const HANDSHAKE_WITHIN: Duration = Duration::from_secs(10);
/// Most bytes of a request's head; of headers hyper takes 100.
const HEAD_BYTES_MAX: usize = 32 * 1024;
/// Pause after a failed accept (out of descriptors, most likely), and between two looks whether all sockets are gone.
const PAUSE: Duration = Duration::from_millis(20);

/// Serves until `shutdown` is done, then lets requests in flight end and closes sockets with a hint to reconnect.
pub(crate) async fn serve(app: App, listener: TcpListener, shutdown: impl Future<Output = ()>) -> Result<(), Error> {
    let places = Arc::new(Semaphore::new(app.config.connections_max));
    let (stop, stopping) = watch::channel(false);
    let mut connections = JoinSet::new();
    let mut shutdown = std::pin::pin!(shutdown);
    loop {
        let place = tokio::select! {
            () = &mut shutdown => break,
            place = places.clone().acquire_owned() => place,
        };
        let accepted = tokio::select! {
            () = &mut shutdown => break,
            accepted = listener.accept() => accepted,
        };
        while connections.try_join_next().is_some() {}
        match accepted {
            Ok((stream, peer)) => {
                let Some(share) = app.connections.take(Peer::connected(&app.config, peer.ip())) else {
                    app.metrics.connections_refused.fetch_add(1, Ordering::Relaxed);
                    continue;
                };
                let (app, stopping) = (app.clone(), stopping.clone());
                connections.spawn(async move {
                    app.metrics.connections.fetch_add(1, Ordering::Relaxed);
                    if let Err(error) = connection(&app, (stream, peer.ip()), stopping).await {
                        tracing::debug!(%error, "a connection ended with an error");
                    }
                    app.metrics.connections.fetch_sub(1, Ordering::Relaxed);
                    drop((place, share));
                });
            }
            Err(error) => {
                tracing::warn!(%error, "cannot accept a connection");
                tokio::time::sleep(PAUSE).await;
            }
        }
    }
    drop(listener);
    app.stopping.store(true, Ordering::Relaxed);
    app.hub.close();
    stop.send_replace(true);
    let all_ended = async {
        while connections.join_next().await.is_some() {}
        while app.hub.sockets() > 0 {
            tokio::time::sleep(PAUSE).await;
        }
    };
    if tokio::time::timeout(app.config.drain_timeout, all_ended).await.is_err() {
        tracing::warn!("requests were cut off at shutdown because they took too long");
    }
    Ok(())
}

async fn connection(
    app: &App,
    (stream, from): (TcpStream, IpAddr),
    stopping: watch::Receiver<bool>,
) -> Result<(), Box<dyn std::error::Error + Send + Sync>> {
    // Answers are small and complete: waiting for more to send would only delay them.
    stream.set_nodelay(true)?;
    // Whoever takes nothing of an answer is let go by the system.
    SockRef::from(&stream).set_tcp_user_timeout(Some(app.config.header_timeout))?;
    match &app.certificate {
        None => talk(app, (stream, from), stopping).await?,
        Some(certificate) => {
            let stream = tokio::time::timeout(HANDSHAKE_WITHIN, certificate.acceptor().accept(stream)).await??;
            talk(app, (stream, from), stopping).await?;
        }
    }
    Ok(())
}

async fn talk(
    app: &App,
    (stream, from): (impl AsyncRead + AsyncWrite + Unpin + Send + 'static, IpAddr),
    mut stopping: watch::Receiver<bool>,
) -> hyper::Result<()> {
    let service = service_fn(|request: hyper::Request<Incoming>| {
        traces::answer(app, request.map(Body::new), Some(from)).map(Ok::<_, Infallible>)
    });
    let serving = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(app.config.header_timeout)
        .max_buf_size(HEAD_BYTES_MAX)
        // Answers are short: to copy head and body together costs less than a vectored write.
        .writev(false)
        .serve_connection(TokioIo::new(stream), service)
        .with_upgrades();
    let mut serving = std::pin::pin!(serving);
    tokio::select! {
        ended = &mut serving => ended,
        () = is_true(&mut stopping) => {
            serving.as_mut().graceful_shutdown();
            serving.await
        }
    }
}

/// Waits until the value is true, or nobody is left to make it so.
pub(crate) async fn is_true(value: &mut watch::Receiver<bool>) {
    drop(value.wait_for(|now| *now).await);
}
