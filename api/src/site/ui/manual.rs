//! Serves the manual, which the UI's build generates from `docs/` as a static site.

use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Redirect, Response};

use super::Files;

const FOLDER: &str = "/manual/";
const NOT_FOUND: &str = "/manual/404.html";
/// The content security policy of the manual and of the API's viewer. Their libraries write styles inline, and neither
/// shows text that users have entered as HTML.
pub(crate) const CSP: HeaderValue = HeaderValue::from_static(
    "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self'; \
     connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
);

/// `None` if the path is not in the manual, or if the UI was not built. A page's address has no `.html`.
pub(super) fn respond(files: &Files, path: &str, headers: &HeaderMap) -> Option<Response> {
    if Some(path) == FOLDER.strip_suffix('/') {
        return Some(Redirect::permanent(FOLDER).into_response());
    }
    let page = Some(path.strip_prefix(FOLDER)?).filter(|page| !page.is_empty()).unwrap_or("index");
    let found = files.serve(path, headers).or_else(|| files.serve(&format!("{FOLDER}{page}.html"), headers));
    let not_found = || Some((StatusCode::NOT_FOUND, files.serve(NOT_FOUND, headers)?).into_response());
    let mut response = found.or_else(not_found)?;
    response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, CSP);
    Some(response)
}
