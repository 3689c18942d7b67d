//! Pictures: uploading, showing with an event, reading back, forgetting.

use std::time::Duration;

use axum::body::Body;
use axum::http::Request;
use booking::command::{AddImage, Command, Request as Asked};
use booking::ids::ImageId;
use futures_util::future::join_all;
use image::{DynamicImage, ImageFormat, Rgb, RgbImage};
use serde_json::{Value, json};
use tokio::time::Instant;

use crate::support::{Answer, Node, id};

pub(crate) fn png(width: u32, height: u32, red: u8) -> Vec<u8> {
    let image = RgbImage::from_fn(width, height, |x, y| Rgb([red, (x % 256) as u8, (y % 256) as u8]));
    let mut bytes = std::io::Cursor::new(Vec::new());
    DynamicImage::from(image).write_to(&mut bytes, ImageFormat::Png).unwrap();
    bytes.into_inner()
}

pub(crate) async fn upload(node: &Node, key: &str, once: &str, media_type: &str, bytes: Vec<u8>) -> Answer {
    let mut request = Request::post("/api/v1/images").header("content-type", media_type);
    if !key.is_empty() {
        request = request.header("authorization", format!("Bearer {key}"));
    }
    if !once.is_empty() {
        request = request.header("idempotency-key", once);
    }
    node.send(request.body(Body::from(bytes)).unwrap()).await
}

#[tokio::test]
async fn a_picture_is_uploaded_shown_with_an_event_and_read() {
    let node = Node::start().await;
    let made = upload(&node, &node.key, "poster", "image/png", png(900, 600, 200)).await;
    let image = made.expect(201);
    let widths: Vec<&Value> = image["files"].as_array().unwrap().iter().map(|f| &f["width"]).collect();
    assert_eq!(widths, [320, 640, 900]);
    assert_eq!((&image["width"], &image["height"], &image["uses"]), (&json!(900), &json!(600), &json!(0)));
    assert!(image["color"].as_str().unwrap().starts_with("#c"), "{image}");
    let again = upload(&node, &node.key, "poster", "image/png", png(900, 600, 200)).await;
    assert_eq!((again.expect(201), again.header("idempotency-replayed")), (image.clone(), "true"));

    let shown = json!({"title": "Play", "images": [{"image": image["id"], "alt": "A stage"}]});
    let event = node.staff("POST", "/api/v1/events", &shown).await.expect(201);
    assert_eq!(event["images"][0]["files"], image["files"]);
    assert_eq!(event["images"][0]["color"], image["color"]);
    assert_eq!(event["images"][0]["colors"], image["colors"]);
    let path = format!("/api/v1/events/{}", id(&event));
    assert_eq!(node.staff("GET", &path, &Value::Null).await.expect(200)["images"], event["images"]);
    let described = node.staff("GET", &format!("/api/v1/images/{}", id(&image)), &Value::Null).await.expect(200);
    assert_eq!(described["uses"], 1);
    let listed = node.staff("GET", "/api/v1/images", &Value::Null).await.expect(200);
    assert_eq!(listed["items"], json!([described]));
    // What was read may be sent back, and what is not named stays.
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
        let seen = [("if-none-match", read.header("etag"))];
        let unchanged = node.ask("GET", file["url"].as_str().unwrap(), &seen, &Value::Null).await;
        assert_eq!((unchanged.status.as_u16(), unchanged.body.len()), (304, 0));
    }
    let gone = node.staff("PATCH", &path, &json!({"images": []})).await.expect(200);
    assert_eq!(gone["images"], json!([]));
}

#[tokio::test]
async fn a_crowd_gets_a_picture_as_webp_or_as_jpeg_until_that_is_ready() {
    let node = Node::start().await;
    let image = upload(&node, &node.key, "", "image/png", png(900, 600, 200)).await.expect(201);
    let file = &image["files"][1];
    let path = file["url"].as_str().unwrap().replace(".jpg", ".webp");
    let (began, nothing) = (Instant::now(), Value::Null);
    let converted = loop {
        // More than can wait for a reader thread.
        let crowd = join_all((0..30).map(|_| node.buyer("GET", &path, &nothing))).await;
        for answer in &crowd {
            assert_eq!(answer.status.as_u16(), 200);
            let format = image::guess_format(&answer.body).unwrap();
            assert_eq!(answer.header("content-type"), format.to_mime_type());
            assert_eq!(answer.header("cache-control").contains("immutable"), format == ImageFormat::WebP);
        }
        if let Some(answer) = crowd.into_iter().find(|answer| answer.header("content-type") == "image/webp") {
            break answer;
        }
        assert!(began.elapsed() < Duration::from_mins(1), "it was never converted");
    };
    assert!((converted.body.len() as u64) < file["bytes"].as_u64().unwrap());
    let shown = image::load_from_memory(&converted.body).unwrap();
    assert_eq!((shown.width(), shown.height()), (640, 427));
    let seen = [("if-none-match", converted.header("etag"))];
    assert_eq!(node.ask("GET", &path, &seen, &nothing).await.status.as_u16(), 304);
    assert_eq!(node.ask("GET", file["url"].as_str().unwrap(), &seen, &nothing).await.status.as_u16(), 200);
    node.buyer("GET", &format!("/images/{}.webp", "0".repeat(64)), &nothing).await.problem(404, "not-found");
}

#[tokio::test]
async fn what_cannot_be_shown_is_refused_and_says_why() {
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
async fn pictures_belong_to_an_organization() {
    let node = Node::start().await;
    let made = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let theirs = made["key"].as_str().unwrap();
    let image = upload(&node, &node.key, "", "image/png", png(100, 100, 9)).await.expect(201);
    let path = format!("/api/v1/images/{}", id(&image));
    node.with(theirs, "GET", &path, &Value::Null).await.problem(404, "not-found");
    assert_eq!(node.with(theirs, "GET", "/api/v1/images", &Value::Null).await.expect(200)["items"], json!([]));
    let stolen = json!({"title": "Play", "images": [{"image": image["id"]}]});
    node.with(theirs, "POST", "/api/v1/events", &stolen).await.problem(404, "not-found");
    upload(&node, "", "", "image/png", png(100, 100, 9)).await.problem(401, "token-missing");
    node.buyer("GET", "/api/v1/images", &Value::Null).await.problem(401, "token-missing");
    node.buyer("GET", &path, &Value::Null).await.problem(401, "token-missing");
    let scope = json!({"name": "door", "scopes": ["sell"]});
    let seller = node.staff("POST", "/api/v1/keys", &scope).await.expect(201);
    let seller = seller["key"].as_str().or(seller["secret"].as_str()).unwrap().to_owned();
    upload(&node, &seller, "", "image/png", png(100, 100, 9)).await.problem(403, "role-required");
}

/// A poster: its upper part in one colour, its lower part in another.
fn poster(above: [u8; 3], below: [u8; 3]) -> Vec<u8> {
    let image = RgbImage::from_fn(400, 600, |_, y| Rgb(if y < 400 { above } else { below }));
    let mut bytes = std::io::Cursor::new(Vec::new());
    DynamicImage::from(image).write_to(&mut bytes, ImageFormat::Png).unwrap();
    bytes.into_inner()
}

#[tokio::test]
async fn pages_are_printed_in_the_colours_of_a_poster_and_crop_it_where_staff_say() {
    let node = Node::start().await;
    let made = upload(&node, &node.key, "once", "image/png", poster([0xf3, 0xbf, 0xae], [0x0d, 0x34, 0x40])).await;
    let image = made.expect(201);
    assert_eq!(image["colors"], json!({"paper": "#f3bfae", "ink": "#21141a", "dark_paper": "#0d3440"}));
    assert_eq!(image["focus"], json!({"x": 50, "y": 50}));
    let shown = json!({"title": "Play", "state": "published", "images": [{"image": image["id"], "alt": "The sea"}]});
    let event = id(&node.staff("POST", "/api/v1/events", &shown).await.expect(201));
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
    // Who has read the event before is told, though the event is the same.
    let seen = [("if-none-match", before.header("etag"))];
    let after = node.ask("GET", &path, &seen, &Value::Null).await.expect(200);
    assert_eq!(after["images"][0]["focus"], json!({"x": 50, "y": 10}));
    // A repeated upload changes nothing of what staff chose meanwhile.
    let again = upload(&node, &node.key, "once", "image/png", poster([0xf3, 0xbf, 0xae], [0x0d, 0x34, 0x40])).await;
    assert_eq!(again.expect(201)["focus"], json!({"x": 50, "y": 10}));

    // Links to the event show the part that staff chose: there is nothing but sky at its upper edge.
    let widest = image["files"][1]["url"].as_str().unwrap().trim_end_matches(".jpg").to_owned();
    let read = node.buyer("GET", &format!("{widest}-50-0.jpg"), &Value::Null).await;
    let preview = image::load_from_memory(&read.body).unwrap().into_rgb8();
    assert_eq!((preview.dimensions(), read.header("content-type")), ((400, 210), "image/jpeg"));
    assert!(preview.pixels().all(|pixel| pixel.0[0] > 200), "the sea is to be seen");
    for name in ["-50", "-50-101", "-50-0-0", "-a-b", "--"] {
        node.buyer("GET", &format!("{widest}{name}.jpg"), &Value::Null).await.problem(404, "not-found");
    }
}

/// As older versions left it: a picture whose colours nobody has looked at.
#[tokio::test]
async fn the_colours_of_older_pictures_are_found_in_the_background() {
    let node = Node::start().await;
    let made = upload(&node, &node.key, "", "image/png", poster([0xf3, 0xbf, 0xae], [0x0d, 0x34, 0x40])).await;
    let same = node.cluster.state().image(id(&made.expect(201)).parse().unwrap()).unwrap().clone();
    let older =
        AddImage { id: ImageId(7), organization: same.organization, files: same.files.clone(), color: same.color };
    let request = Asked::of_node(Command::AddImage(older));
    node.cluster.propose(None, request).await.unwrap().outcome.unwrap();
    let path = format!("/api/v1/images/{}", ImageId(7));
    assert_eq!(node.staff("GET", &path, &Value::Null).await.expect(200).get("colors"), None);
    let _serving = node.serve().await;
    let began = Instant::now();
    while node.cluster.state().image_look(ImageId(7)).is_none() {
        assert!(began.elapsed() < Duration::from_secs(30), "nobody looked at it");
        tokio::task::yield_now().await;
    }
    let found = node.staff("GET", &path, &Value::Null).await.expect(200);
    // It is looked at as it was kept, smaller and as a JPEG.
    let made = made.json();
    for name in ["paper", "dark_paper", "ink"] {
        let [then, now] =
            [&made, &found].map(|image| u32::from_str_radix(&image["colors"][name].as_str().unwrap()[1..], 16));
        let (then, now) = (then.unwrap().to_be_bytes(), now.unwrap().to_be_bytes());
        assert!(then.iter().zip(now).all(|(then, now)| then.abs_diff(now) < 4), "{name}: {then:?} and {now:?}");
    }
}
