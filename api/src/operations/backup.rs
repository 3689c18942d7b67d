//! `/api/v1/cluster/backup`: streams a consistent, encrypted copy of all data. The `storage` crate defines the file
//! format; restoring is an offline command in `node`.

use std::fs::File;
use std::io::Read;

use axum::body::{Body, Bytes};
use axum::extract::State as AxumState;
use axum::http::{HeaderValue, header};
use axum::response::Response;
use futures_util::stream;
use tokio::sync::mpsc;

use crate::app::{App, random_u128};
use crate::http::headers::LOG_INDEX;
use crate::http::problem::{Kind, Problem};
use crate::http::write_request::WriteRequest;
use crate::identity::audit;

const CHUNK_BYTES: usize = 256 * 1024;
/// The most chunks that are read before the client has received them, which bounds a download's buffer at about 1 MiB.
const CHUNKS_AHEAD: usize = 4;

#[utoipa::path(post, path = "/api/v1/cluster/backup", tag = "Cluster", summary = "Download a backup",
    description = "A consistent copy of all data and pictures, in one file with a checksum. It is encrypted with the \
        cluster secret, and cannot be restored without it. Restore it with `usher cluster restore`.",
    responses((status = 200, description = "The file", body = String, content_type = "application/octet-stream",
        headers(("X-Segments-Missing" = u64, description = "Files of the archive that no node has sent"),
            ("X-Pictures-Missing" = u64, description = "Files of pictures that no node has sent")))))]
pub(crate) async fn download(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<Response, Problem> {
    request.no_body()?;
    let failed = |error: std::io::Error| {
        tracing::error!(%error, "a backup could not be written");
        Kind::Internal.problem()
    };
    audit::must_record(&app, &request, booking::identity::audit::Action::BackupTaken, String::new()).await?;
    let path = app.config.scratch_dir.join(format!("usher-backup-{:032x}", random_u128()));
    let (index, missing) = Box::pin(app.cluster.backup(&path)).await?;
    let file = File::open(&path).map_err(failed)?;
    // The open file stays readable after unlinking, so nothing is left on disk even if the client disconnects.
    std::fs::remove_file(&path).map_err(failed)?;
    let len = file.metadata().map_err(failed)?.len();
    let (sender, receiver) = mpsc::channel(CHUNKS_AHEAD);
    std::thread::Builder::new()
        .name("sending a backup".to_owned())
        .spawn(move || stream_file(file, &sender))
        .map_err(failed)?;
    let body = stream::unfold(receiver, |mut receiver| async move { Some((receiver.recv().await?, receiver)) });
    let mut response = Response::new(Body::from_stream(body));
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/octet-stream"));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    headers.insert(header::CONTENT_LENGTH, len.into());
    headers.insert(LOG_INDEX, index.into());
    headers.insert("x-segments-missing", missing.segments.into());
    headers.insert("x-pictures-missing", missing.pictures.into());
    Ok(response)
}

/// Streams the file as fast as the client reads it. An error truncates the response, which the client can detect from
/// `Content-Length`.
fn stream_file(mut file: File, sender: &mpsc::Sender<std::io::Result<Bytes>>) {
    loop {
        let mut chunk = vec![0; CHUNK_BYTES];
        let chunk = match file.read(&mut chunk) {
            Ok(0) => return,
            Ok(n) => {
                chunk.truncate(n);
                Ok(chunk.into())
            }
            Err(error) => Err(error),
        };
        if sender.blocking_send(chunk).is_err() {
            return;
        }
    }
}
