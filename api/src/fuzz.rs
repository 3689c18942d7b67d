//! Entry points for `tests/fuzz`: requests without a connection, live sockets over a pipe, seating plans, pictures and
//! tokens. Each function takes untrusted input and panics if an invariant is violated. Only built with the feature
//! `fuzz`.

use std::net::{IpAddr, Ipv4Addr};

use axum::body::{Body, to_bytes};
use axum::http::{HeaderMap, HeaderValue, Request};
use booking::ids::{HoldId, OrganizationId, ShowtimeId, TicketId};
use tokio::io::{AsyncReadExt, AsyncWriteExt};

use crate::catalogue::plans;
use crate::http::client_address::ClientAddress;
use crate::http::tokens::Tokens;
use crate::identity::accounts::passkeys;
use crate::selling::tickets::code::{self, CodeClaims};
use crate::{Api, Config};

pub use crate::identity::openid::fuzz as issuer;

/// An HTTP request as raw bytes.
pub struct RawRequest<'a> {
    /// Arbitrary bytes; not necessarily a valid method.
    pub method: &'a [u8],
    /// Path and query.
    pub target: &'a [u8],
    pub headers: &'a [(&'a [u8], &'a [u8])],
    pub body: Vec<u8>,
}

/// A response with its body fully read.
pub struct RawResponse {
    pub status: u16,
    pub content_type: Option<String>,
    /// Whether both `X-Request-Id` and `X-Log-Index` are present.
    pub has_tracing_headers: bool,
    pub location: Option<String>,
    pub body: Vec<u8>,
}

/// Sends a request. `None` if it is not valid HTTP, which hyper would reject before it reaches us.
pub async fn send_request(api: &Api, raw: RawRequest<'_>) -> Option<RawResponse> {
    let mut request = Request::builder().method(raw.method).uri(raw.target);
    for (name, value) in raw.headers {
        request = request.header(*name, *value);
    }
    let response = api.handle(request.body(Body::from(raw.body)).ok()?).await;
    let (parts, body) = response.into_parts();
    let text = |name: &str| Some(parts.headers.get(name)?.to_str().ok()?.to_owned());
    Some(RawResponse {
        status: parts.status.as_u16(),
        content_type: text("content-type"),
        has_tracing_headers: text("x-request-id").is_some() && text("x-log-index").is_some(),
        location: text("location"),
        body: to_bytes(body, usize::MAX).await.ok()?.to_vec(),
    })
}

/// Checks that a client cannot spoof its address. `lines` are the values that the client put into the proxy header
/// (`Forwarded` if `standard`, otherwise `X-Forwarded-For`). The proxy then adds the real address, either to the last
/// line or as a new one.
pub fn check_client_address(standard: bool, added_to_last: bool, lines: &[&[u8]]) {
    let (proxy, client) = (IpAddr::V4(Ipv4Addr::new(10, 0, 0, 1)), IpAddr::V4(Ipv4Addr::new(198, 51, 100, 1)));
    let mut config = Config::new(Vec::new(), b"");
    let Ok(proxies) = "10.0.0.0/8".parse() else { return };
    config.trusted_proxies = vec![proxies];
    let (header, appended) =
        if standard { ("forwarded", "for=198.51.100.1") } else { ("x-forwarded-for", "198.51.100.1") };
    header.clone_into(&mut config.proxy_header);
    let mut lines: Vec<Vec<u8>> = lines.iter().map(|line| line.to_vec()).collect();
    match lines.last_mut().filter(|_| added_to_last) {
        Some(last) => last.extend([b", ", appended.as_bytes()].concat()),
        None => lines.push(appended.as_bytes().to_vec()),
    }
    let mut headers = HeaderMap::new();
    for line in lines {
        let Ok(line) = HeaderValue::from_bytes(&line) else { return };
        headers.append(header, line);
    }
    let resolved = ClientAddress::from_connection(&config, proxy).resolve_forwarded(&config, &headers);
    // An unparsable line or an unclosed quote hides the real address. All such clients share the proxy's address, and
    // so one rate limit.
    let hidden = added_to_last && resolved.address == proxy;
    assert!(!resolved.is_proxy && (resolved.address == client || hidden), "{headers:?} is taken for {resolved:?}");
}

/// Whether a passkey response is accepted, for registering a passkey if `is_new` is set and otherwise for signing in.
pub fn passkey(api: &Api, client_json: &str, authenticator_bytes: &[u8], name: &[u8], is_new: bool) -> bool {
    passkeys::fuzz::is_accepted(&api.app, client_json, authenticator_bytes, name, is_new)
}

/// Sends bytes on an open live socket, and returns everything received until it closes.
pub async fn live(api: &Api, bytes: &[u8], compressed: bool) -> Vec<u8> {
    let Some(permit) = api.app.selling.hub.try_acquire_socket() else { panic!("a socket that closed kept its place") };
    let (near, far) = tokio::io::duplex(1 << 20);
    let (mut reader, mut writer) = tokio::io::split(near);
    let viewing = async {
        drop(writer.write_all(bytes).await);
        drop(writer.shutdown().await);
        let mut all = Vec::new();
        drop(reader.read_to_end(&mut all).await);
        all
    };
    let serving = crate::selling::live::serve_socket(
        api.app.clone(),
        crate::selling::live::ViewerIdentity::default(),
        far,
        compressed,
        permit,
    );
    tokio::join!(viewing, serving).0
}

/// Parses an uploaded seating plan. An accepted plan must be valid, or be reported as invalid by the rules, and must
/// survive an export.
pub fn plan(bytes: &[u8]) -> Option<booking::catalogue::plans::Plan> {
    plans::fuzz::json_plan(bytes)
}

/// Like `plan`, for a plan in CSV.
pub fn table(bytes: &[u8]) -> Option<booking::catalogue::plans::Plan> {
    plans::fuzz::csv_plan(bytes)
}

/// Like `plan`, for the short description of a simple hall.
pub fn hall(bytes: &[u8]) -> Option<booking::catalogue::plans::Plan> {
    plans::fuzz::generated_plan(bytes)
}

/// Processes an uploaded picture, and checks that the outputs are valid JPEGs of ascending width, none wider than the
/// input's longer side. Large pictures are skipped, because they are slow and behave like small ones.
pub fn picture(bytes: &[u8]) {
    let reader = image::ImageReader::new(std::io::Cursor::new(bytes)).with_guessed_format();
    let Some((width, height)) = reader.ok().and_then(|reader| reader.into_dimensions().ok()) else { return };
    if u64::from(width) * u64::from(height) > 250_000 {
        return;
    }
    let Ok(output) = pictures::process(bytes, pictures::Shape::POSTER, raft::FILE_BYTES_MAX) else { return };
    let mut previous_width = 0;
    for file in output.files {
        assert!(file.width > previous_width && u32::from(file.width) <= width.max(height), "of growing width");
        previous_width = file.width;
        let decoded =
            image::load_from_memory_with_format(&file.jpeg, image::ImageFormat::Jpeg).map(|i| (i.width(), i.height()));
        assert_eq!(decoded.ok(), Some((u32::from(file.width), u32::from(file.height))), "a JPEG of that size");
    }
}

/// Small pictures in every format, as fuzzing seeds.
pub fn sample_pictures() -> Vec<Vec<u8>> {
    use image::{DynamicImage, ImageFormat, Rgba, RgbaImage};
    let painted = RgbaImage::from_fn(70, 90, |x, y| Rgba([x as u8, y as u8, 9, if x > 40 { 255 } else { 90 }]));
    let (clear, opaque) = (DynamicImage::from(painted.clone()), DynamicImage::from(painted).to_rgb8().into());
    let formats: [(&DynamicImage, ImageFormat); 5] = [
        (&clear, ImageFormat::Png),
        (&opaque, ImageFormat::Png),
        (&clear, ImageFormat::WebP),
        (&opaque, ImageFormat::WebP),
        (&opaque, ImageFormat::Jpeg),
    ];
    let encoded = |(image, format): &(&DynamicImage, ImageFormat)| {
        let mut bytes = std::io::Cursor::new(Vec::new());
        image.write_to(&mut bytes, *format).ok()?;
        Some(bytes.into_inner())
    };
    formats.iter().filter_map(encoded).collect()
}

/// Parses text as a token, and checks that it gives access to a hold only if it is that hold's token. Returns whether
/// it parsed as a hold token.
pub fn hold_token(text: &str) -> bool {
    let tokens = Tokens::new(b"a secret that nobody guesses");
    // Encoding is canonical: a parsed token must encode to the same text.
    let session = tokens.verify_session(text).map(|id| tokens.session(id));
    let link = tokens.verify_link(text).map(|id| tokens.link(id));
    assert!(session.into_iter().chain(link).all(|own| own == text), "a token has one form");
    let Some(token) = tokens.parse_hold_token(text) else { return false };
    for id in [HoldId(0), HoldId(7), HoldId(u128::MAX)] {
        assert_eq!(tokens.has_hold_token(&[token], id), tokens.hold(id) == text, "a token has one form");
    }
    true
}

/// The token of hold 7, as a fuzzing seed.
pub fn sample_hold_token() -> String {
    Tokens::new(b"a secret that nobody guesses").hold(HoldId(7))
}

/// The number of the organization's newest ticket key in these checks. Codes that name a higher number must not verify.
const TICKET_KEY: u16 = 3;

/// Parses text as a ticket code, and checks that it verifies for an organization only if it is exactly what that
/// organization would issue.
pub fn ticket_code(text: &str) {
    let (tokens, [shop, other]) = (Tokens::new(b"a secret that nobody guesses"), [1, 2].map(OrganizationId));
    let Some(signed) = code::parse(text) else { return };
    let written = code::encode(&tokens, shop, &signed.claims);
    let decoded = written.as_deref().and_then(code::parse).map(|signed| signed.claims);
    assert_eq!(decoded, Some(signed.claims), "what is read can be written");
    let ours = written.as_deref() == Some(text.trim()) && signed.claims.key <= TICKET_KEY;
    assert_eq!(signed.is_signed_by(&tokens, shop, TICKET_KEY), ours, "a code has one form");
    assert!(!ours || !signed.is_signed_by(&tokens, other, TICKET_KEY), "a code is of one organization");
}

/// A valid ticket code, as a fuzzing seed.
pub fn sample_ticket_code() -> Option<String> {
    let claim =
        CodeClaims { key: TICKET_KEY, subject: code::Subject::Ticket(TicketId(7), ShowtimeId(8)), generation: 1 };
    code::encode(&Tokens::new(b"a secret that nobody guesses"), OrganizationId(1), &claim)
}
