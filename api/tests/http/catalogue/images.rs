//! Images: uploading, attaching to events, serving, and deriving colours and previews.

use std::time::Duration;

use axum::body::Body;
use axum::http::Request;
use booking::command::{AddImage, Command, Request as CommandRequest};
use booking::ids::ImageId;
use futures_util::future::join_all;
use image::{DynamicImage, ImageFormat, Rgb, RgbImage};
use serde_json::{Value, json};
use tokio::time::Instant;

use crate::support::{Node, TestResponse, id};

pub(crate) fn png(width: u32, height: u32, red: u8) -> Vec<u8> {
    let image = RgbImage::from_fn(width, height, |x, y| Rgb([red, (x % 256) as u8, (y % 256) as u8]));
    let mut bytes = std::io::Cursor::new(Vec::new());
    DynamicImage::from(image).write_to(&mut bytes, ImageFormat::Png).unwrap();
    bytes.into_inner()
}

pub(crate) async fn upload(
    node: &Node,
    key: &str,
    idempotency_key: &str,
    media_type: &str,
    bytes: Vec<u8>,
) -> TestResponse {
    let mut request = Request::post("/api/v1/images").header("content-type", media_type);
    if !key.is_empty() {
        request = request.header("authorization", format!("Bearer {key}"));
    }
    if !idempotency_key.is_empty() {
        request = request.header("idempotency-key", idempotency_key);
    }
    node.send(request.body(Body::from(bytes)).unwrap()).await
}

#[tokio::test]
async fn an_image_is_uploaded_attached_to_an_event_and_served() {
    let node = Node::start().await;
    let uploaded = upload(&node, &node.key, "poster", "image/png", png(900, 600, 200)).await;
    let image = uploaded.expect(201);
    let widths: Vec<&Value> = image["files"].as_array().unwrap().iter().map(|f| &f["width"]).collect();
    assert_eq!(widths, [320, 640, 900]);
    assert_eq!((&image["width"], &image["height"], &image["uses"]), (&json!(900), &json!(600), &json!(0)));
    assert!(image["color"].as_str().unwrap().starts_with("#c"), "{image}");
    let again = upload(&node, &node.key, "poster", "image/png", png(900, 600, 200)).await;
    assert_eq!((again.expect(201), again.header("idempotency-replayed")), (image.clone(), "true"));

    let event_body = json!({"title": "Play", "images": [{"image": image["id"], "alt": "A stage"}]});
    let event = node.staff("POST", "/api/v1/events", &event_body).await.expect(201);
    assert_eq!(event["images"][0]["files"], image["files"]);
    assert_eq!(event["images"][0]["color"], image["color"]);
    assert_eq!(event["images"][0]["colors"], image["colors"]);
    let path = format!("/api/v1/events/{}", id(&event));
    assert_eq!(node.staff("GET", &path, &Value::Null).await.expect(200)["images"], event["images"]);
    let described = node.staff("GET", &format!("/api/v1/images/{}", id(&image)), &Value::Null).await.expect(200);
    assert_eq!(described["uses"], 1);
    let listed = node.staff("GET", "/api/v1/images", &Value::Null).await.expect(200);
    assert_eq!(listed["items"], json!([described]));
    // The `images` field of a response is accepted in a request, and a patch that omits the field keeps the images.
    let back = node.staff("PATCH", &path, &json!({"images": event["images"]})).await.expect(200);
    assert_eq!(back["images"], event["images"]);
    assert_eq!(node.staff("PATCH", &path, &json!({"title": "Plays"})).await.expect(200)["images"], event["images"]);

    for file in image["files"].as_array().unwrap() {
        let read = node.buyer("GET", file["url"].as_str().unwrap(), &Value::Null).await;
        assert_eq!((read.status.as_u16(), read.header("content-type")), (200, "image/jpeg"));
        assert!(read.header("cache-control").contains("immutable"));
        assert_eq!(read.body.len() as u64, file["bytes"].as_u64().unwrap());
        let size = image::load_from_memory(&read.body).unwrap();
        assert_eq!((json!(size.width()), json!(size.height())), (file["width"].clone(), file["height"].clone()));
        let conditional = [("if-none-match", read.header("etag"))];
        let unchanged = node.request("GET", file["url"].as_str().unwrap(), &conditional, &Value::Null).await;
        assert_eq!((unchanged.status.as_u16(), unchanged.body.len()), (304, 0));
    }
    let gone = node.staff("PATCH", &path, &json!({"images": []})).await.expect(200);
    assert_eq!(gone["images"], json!([]));
}

#[tokio::test]
async fn concurrent_webp_requests_get_jpeg_until_conversion_finishes() {
    let node = Node::start().await;
    let image = upload(&node, &node.key, "", "image/png", png(900, 600, 200)).await.expect(201);
    let file = &image["files"][1];
    let path = file["url"].as_str().unwrap().replace(".jpg", ".webp");
    let (began, nothing) = (Instant::now(), Value::Null);
    let converted = loop {
        // More requests than the blocking pool can queue.
        let responses = join_all((0..30).map(|_| node.buyer("GET", &path, &nothing))).await;
        for response in &responses {
            assert_eq!(response.status.as_u16(), 200);
            let format = image::guess_format(&response.body).unwrap();
            assert_eq!(response.header("content-type"), format.to_mime_type());
            assert_eq!(response.header("cache-control").contains("immutable"), format == ImageFormat::WebP);
        }
        if let Some(response) = responses.into_iter().find(|response| response.header("content-type") == "image/webp") {
            break response;
        }
        assert!(began.elapsed() < Duration::from_mins(1), "it was never converted");
    };
    assert!((converted.body.len() as u64) < file["bytes"].as_u64().unwrap());
    let decoded = image::load_from_memory(&converted.body).unwrap();
    assert_eq!((decoded.width(), decoded.height()), (640, 427));
    let conditional = [("if-none-match", converted.header("etag"))];
    assert_eq!(node.request("GET", &path, &conditional, &nothing).await.status.as_u16(), 304);
    assert_eq!(node.request("GET", file["url"].as_str().unwrap(), &conditional, &nothing).await.status.as_u16(), 200);
    node.buyer("GET", &format!("/images/{}.webp", "0".repeat(64)), &nothing).await.problem(404, "not-found");
}

#[tokio::test]
async fn invalid_images_are_rejected_with_a_reason() {
    let node = Node::start().await;
    let refused = upload(&node, &node.key, "", "image/png", b"no picture".to_vec()).await;
    assert!(refused.problem(422, "invalid-image")["detail"].as_str().unwrap().contains("not a JPEG, PNG or WebP"));
    let svg = b"<svg xmlns='http://www.w3.org/2000/svg'/>".to_vec();
    upload(&node, &node.key, "", "image/svg+xml", svg).await.problem(415, "unsupported-media-type");
    upload(&node, &node.key, "", "image/png", vec![0; (16 << 20) + 1]).await.problem(413, "too-large");
    upload(&node, &node.key, "", "image/png", png(900, 40, 1)).await.problem(422, "invalid-image");
    let event = |image: &str| json!({"title": "Play", "images": [{"image": image}]});
    let unknown = event("img_00000000000000000000000000");
    node.staff("POST", "/api/v1/events", &unknown).await.problem(404, "not-found");
    node.staff("POST", "/api/v1/events", &event("poster.png")).await.problem(400, "malformed-request");
    for path in ["/images/poster.jpg", "/images/00.jpg", &format!("/images/{}.jpg", "0".repeat(64))] {
        node.buyer("GET", path, &Value::Null).await.problem(404, "not-found");
    }
}

#[tokio::test]
async fn images_belong_to_an_organization() {
    let node = Node::start().await;
    let organization = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let other_key = organization["key"].as_str().unwrap();
    let image = upload(&node, &node.key, "", "image/png", png(100, 100, 9)).await.expect(201);
    let path = format!("/api/v1/images/{}", id(&image));
    node.with_token(other_key, "GET", &path, &Value::Null).await.problem(404, "not-found");
    assert_eq!(node.with_token(other_key, "GET", "/api/v1/images", &Value::Null).await.expect(200)["items"], json!([]));
    let stolen = json!({"title": "Play", "images": [{"image": image["id"]}]});
    node.with_token(other_key, "POST", "/api/v1/events", &stolen).await.problem(404, "not-found");
    upload(&node, "", "", "image/png", png(100, 100, 9)).await.problem(401, "token-missing");
    node.buyer("GET", "/api/v1/images", &Value::Null).await.problem(401, "token-missing");
    node.buyer("GET", &path, &Value::Null).await.problem(401, "token-missing");
    let scope = json!({"name": "door", "scopes": ["sell"]});
    let seller = node.staff("POST", "/api/v1/keys", &scope).await.expect(201);
    let seller = seller["key"].as_str().or(seller["secret"].as_str()).unwrap().to_owned();
    upload(&node, &seller, "", "image/png", png(100, 100, 9)).await.problem(403, "role-required");
}

/// A PNG poster whose upper and lower parts each have one colour.
fn poster(above: [u8; 3], below: [u8; 3]) -> Vec<u8> {
    let image = RgbImage::from_fn(400, 600, |_, y| Rgb(if y < 400 { above } else { below }));
    let mut bytes = std::io::Cursor::new(Vec::new());
    DynamicImage::from(image).write_to(&mut bytes, ImageFormat::Png).unwrap();
    bytes.into_inner()
}

#[tokio::test]
async fn a_poster_has_a_palette_and_is_cropped_at_its_focus() {
    let node = Node::start().await;
    let uploaded = upload(&node, &node.key, "once", "image/png", poster([0xf3, 0xbf, 0xae], [0x0d, 0x34, 0x40])).await;
    let image = uploaded.expect(201);
    assert_eq!(image["colors"], json!({"paper": "#f3bfae", "ink": "#21141a", "dark_paper": "#0d3440"}));
    assert_eq!(image["focus"], json!({"x": 50, "y": 50}));
    let event_body =
        json!({"title": "Play", "state": "published", "images": [{"image": image["id"], "alt": "The sea"}]});
    let event = id(&node.staff("POST", "/api/v1/events", &event_body).await.expect(201));
    let path = format!("/api/v1/events/{event}");
    let before = node.buyer("GET", &path, &Value::Null).await;
    assert_eq!(before.expect(200)["images"][0].get("focus"), None);

    let change = format!("/api/v1/images/{}", id(&image));
    let changed = node.staff("PATCH", &change, &json!({"focus": {"x": 50, "y": 10}})).await.expect(200);
    assert_eq!((&changed["focus"], &changed["colors"]), (&json!({"x": 50, "y": 10}), &image["colors"]));
    for wrong in [json!({"focus": {"x": 50, "y": 101}}), json!({"focus": {"x": 50, "y": -1}}), json!({"colors": {}})] {
        let refused = node.staff("PATCH", &change, &wrong).await;
        assert!([400, 422].contains(&refused.status.as_u16()), "{wrong}: {}", refused.status);
    }
    node.buyer("PATCH", &change, &json!({"focus": {"x": 0, "y": 0}})).await.problem(401, "token-missing");
    // The event's `ETag` changes, although the event itself has not.
    let conditional = [("if-none-match", before.header("etag"))];
    let after = node.request("GET", &path, &conditional, &Value::Null).await.expect(200);
    assert_eq!(after["images"][0]["focus"], json!({"x": 50, "y": 10}));
    // A retried upload keeps the focus that staff have set since.
    let again = upload(&node, &node.key, "once", "image/png", poster([0xf3, 0xbf, 0xae], [0x0d, 0x34, 0x40])).await;
    assert_eq!(again.expect(201)["focus"], json!({"x": 50, "y": 10}));

    // Link previews are cropped around the given focus. At the top edge, only the upper colour is visible.
    let widest = image["files"][1]["url"].as_str().unwrap().trim_end_matches(".jpg").to_owned();
    let read = node.buyer("GET", &format!("{widest}-50-0.jpg"), &Value::Null).await;
    let preview = image::load_from_memory(&read.body).unwrap().into_rgb8();
    assert_eq!((preview.dimensions(), read.header("content-type")), ((400, 210), "image/jpeg"));
    assert!(preview.pixels().all(|pixel| pixel.0[0] > 200), "the sea is to be seen");
    for name in ["-50", "-50-101", "-50-0-0", "-a-b", "--"] {
        node.buyer("GET", &format!("{widest}{name}.jpg"), &Value::Null).await.problem(404, "not-found");
    }
}

/// Older versions stored images without a colour palette.
#[tokio::test]
async fn palettes_of_older_images_are_computed_in_the_background() {
    let node = Node::start().await;
    let uploaded = upload(&node, &node.key, "", "image/png", poster([0xf3, 0xbf, 0xae], [0x0d, 0x34, 0x40])).await;
    let same = node.cluster.state().image(id(&uploaded.expect(201)).parse().unwrap()).unwrap().clone();
    let older = AddImage {
        id: ImageId(7),
        organization: same.organization,
        files: same.files.clone(),
        color: same.color,
        transparent: booking::Added(None),
    };
    let request = CommandRequest::from_node(Command::AddImage(older));
    node.cluster.propose(None, request).await.unwrap().outcome.unwrap();
    let path = format!("/api/v1/images/{}", ImageId(7));
    assert_eq!(node.staff("GET", &path, &Value::Null).await.expect(200).get("colors"), None);
    let _serving = node.serve().await;
    let began = Instant::now();
    while node.cluster.state().image_style(ImageId(7)).is_none() {
        assert!(began.elapsed() < Duration::from_secs(30), "nobody looked at it");
        tokio::task::yield_now().await;
    }
    let found = node.staff("GET", &path, &Value::Null).await.expect(200);
    // The palette comes from the stored, downscaled JPEG, so it may differ slightly.
    let uploaded = uploaded.json();
    for name in ["paper", "dark_paper", "ink"] {
        let [then, now] =
            [&uploaded, &found].map(|image| u32::from_str_radix(&image["colors"][name].as_str().unwrap()[1..], 16));
        let (then, now) = (then.unwrap().to_be_bytes(), now.unwrap().to_be_bytes());
        assert!(then.iter().zip(now).all(|(then, now)| then.abs_diff(now) < 4), "{name}: {then:?} and {now:?}");
    }
}
