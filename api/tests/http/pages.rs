//! What visitors and search engines get before any script runs: the addresses and content of the programme and of an
//! event's page, `robots.txt`, and what is said about the tickets that are left. The tests hold with and without the
//! web UI in the binary.

use axum::http::Request;
use serde_json::{Value, json};

use crate::catalogue::images::{png, upload};
use crate::catalogue::search::node_with_search_index;
use crate::selling::timed_entry::add_series;
use crate::support::{Fixture, Node, id, plan, showtime};

async fn page(node: &Node, path: &str, language: &str) -> String {
    let headers = [("accept", "text/html"), ("accept-language", language)];
    let response = node.request("GET", path, &headers, &Value::Null).await;
    assert_eq!(response.status, 200, "{path}");
    assert!(!response.header("content-security-policy").contains("unsafe"));
    String::from_utf8(response.body).unwrap()
}

/// The part of a page that people see, without the data for scripts.
fn content(page: &str) -> &str {
    page.split_once("<main>").unwrap().1.split_once("</main>").unwrap().0
}

/// Changes the fixture's event and returns its path.
async fn change_event(node: &Node, fixture: &Fixture, changes: &Value) -> String {
    let event = node.staff("PATCH", &format!("/api/v1/events/{}", fixture.event), changes).await.expect(200);
    event["path"].as_str().unwrap().to_owned()
}

#[tokio::test]
async fn an_address_has_the_title_in_ascii() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let long = "word ".repeat(30);
    for (title, language, slug) in [
        ("Die Zauberflöte: Größe & Übermut!", "de", "die-zauberfloete-groesse-uebermut-"),
        ("İstanbul’da Çılgın Düğün Şarkısı", "de", "istanbulda-cilgin-dugun-sarkisi-"),
        ("Gülümse", "tr", "gulumse-"),
        ("L'été 2099", "fr", "lete-2099-"),
        ("Чайка", "ru", ""),
        (long.trim(), "en", "word-".repeat(12).as_str()),
    ] {
        let path = change_event(&node, &fixture, &json!({"title": title, "languages": [language]})).await;
        assert_eq!(path, format!("/events/{slug}{}", fixture.event));
        page(&node, &path, "en").await;
    }
}

#[tokio::test]
async fn earlier_addresses_lead_to_the_canonical_one() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = change_event(&node, &fixture, &json!({"title": "New title"})).await;
    let stale = node.buyer("GET", &format!("/events/play-{}?voucher=X", fixture.event), &Value::Null).await;
    assert_eq!(stale.status, 301);
    assert_eq!(stale.header("location"), format!("{path}?voucher=X"));
    assert_eq!(stale.header("cache-control"), "no-cache");
    let mut addresses = vec![path.clone(), format!("/events/{}", fixture.event)];
    if !::pages::FILES.is_empty() {
        addresses.push(format!("/e/{}", fixture.event));
    }
    for address in addresses {
        let html = page(&node, &address, "en").await;
        assert!(html.contains(&format!("<link rel=\"canonical\" href=\"http://localhost{path}\">")), "{html}");
        assert!(html.contains(&format!("\"og:url\" content=\"http://localhost{path}\"")) && !html.contains("noindex"));
    }

    change_event(&node, &fixture, &json!({"visibility": "unlisted"})).await;
    assert!(page(&node, &path, "en").await.contains("noindex"));
    // A redirect would give away the title of an event that is not public.
    change_event(&node, &fixture, &json!({"state": "archived"})).await;
    for address in [path, format!("/events/play-{}", fixture.event), "/events/play".to_owned()] {
        let response = node.request("GET", &address, &[("accept", "text/html")], &Value::Null).await;
        assert_eq!(response.status, 404, "{address}");
        assert!(!String::from_utf8_lossy(&response.body).contains("New title"));
    }
}

#[tokio::test]
async fn pages_have_their_content_in_the_html_and_escape_it() {
    let node = node_with_search_index().await;
    let fixture = Fixture::build(&node).await;
    let venue = json!({"name": "House <u>", "address": "<u>Street", "city": "<u>Ulm"});
    node.staff("PATCH", &format!("/api/v1/venues/{}", fixture.venue), &venue).await.expect(200);
    let picture = id(&upload(&node, &node.key, "", "image/png", png(400, 300, 9)).await.expect(201));
    let details = json!({"title": "Faust & </script><u>", "summary": "<u><!--boot-->", "accessibility": "Lift <u>",
        "description": "First <u>\n\nSecond", "images": [{"image": picture, "alt": "\"><u>"}]});
    let path = change_event(&node, &fixture, &details).await;

    let html = page(&node, &path, "en").await;
    assert!(!html.contains("<u>") && !html.contains(" style="), "{html}");
    assert_eq!(structured_data(&html)["@graph"][0]["name"], details["title"]);
    for part in [
        "Faust &amp; &lt;/script&gt;&lt;u&gt;</h1>",
        "<img class=\"poster\" src=\"/images/",
        "<p>Second</p>",
        "Lift &lt;u&gt;",
        "1 January 2099",
        "46.50",
    ] {
        assert!(content(&html).contains(part), "{part} is not in {html}");
    }
    assert!(content(&page(&node, &path, "it, de-AT").await).contains("1. Januar 2099"));
    if ::pages::FILES.is_empty() {
        return;
    }
    assert!(content(&html).contains(&format!("href=\"/s/{}\"", fixture.showtime)));

    node.buyer("GET", "/api/v1/search?consistency=linearizable", &Value::Null).await.expect(200);
    let home = page(&node, "/?utm_source=newsletter", "en").await;
    assert!(!home.contains("<u>") && home.contains("\"og:image\" content=\"http://localhost/images/"), "{home}");
    assert!(content(&home).contains(&format!("<a href=\"{path}\">Faust &amp;")) && content(&home).contains("46.50"));
    for private in ["/basket", "/legal", "/withdraw"] {
        assert!(page(&node, private, "en").await.contains("noindex"), "{private}");
    }
}

#[tokio::test]
async fn no_page_minds_a_parameter_that_it_does_not_know() {
    let node = node_with_search_index().await;
    let fixture = Fixture::build(&node).await;
    node.buyer("GET", "/api/v1/search?consistency=linearizable", &Value::Null).await.expect(200);
    let mut paths = vec![format!("/events/{}?", fixture.event), "/?".to_owned()];
    if !::pages::FILES.is_empty() {
        paths.extend(["/?q=play&".to_owned(), "/?q=nothing&".to_owned()]);
    }
    for path in paths {
        let plain = page(&node, &path, "en").await;
        for tags in ["srsltid=AfmB", "_gl=1*x7k2*_ga*MTIz", "utm_source=news&dm_i=4AB1,9XYZ", "amp", "limit=1&cursor=x"]
        {
            let tagged = page(&node, &format!("{path}{tags}"), "en").await;
            assert_eq!(tagged.split("</main>").next(), plain.split("</main>").next(), "{path}{tags}");
        }
    }
}

fn structured_data(html: &str) -> Value {
    serde_json::from_str(html.split_once("application/ld+json\">").unwrap().1.split_once("</script>").unwrap().0)
        .unwrap()
}

#[tokio::test]
async fn pages_stay_small_with_5000_slots_or_performances() {
    let node = node_with_search_index().await;
    let fixture = Fixture::build(&node).await;
    // Numbers that do not repeat compress no better than prose.
    let description: Vec<String> = (1..300_u64).map(|nth| format!("{:x}", nth.pow(5) % 65_521)).collect();
    let path = change_event(&node, &fixture, &json!({"description": description.join(" "), "timed_entry": true})).await;
    let times: Vec<String> = (0..20).map(|nth| format!("{}:{}0", 10 + nth / 2, nth % 2 * 3)).collect();
    for month in 1..=10 {
        let (from, until) = (format!("2098-{month:02}-01"), format!("2098-{month:02}-25"));
        add_series(&node, &fixture, json!({"from": from, "until": until, "times": times})).await;
    }
    let data = structured_data(&page(&node, &path, "en").await);
    let [event] = &data["@graph"].as_array().unwrap()[..] else { panic!("{data}") };
    assert_eq!(
        [&event["startDate"], &event["endDate"], &event["offers"]["lowPrice"]],
        ["2098-01-01", "2099-01-01", "46.50"]
    );

    node.buyer("GET", "/api/v1/search?consistency=linearizable", &Value::Null).await.expect(200);
    let with_scripts =
        ["s", "q", "w"].map(|page| format!("/{page}/{}", fixture.showtime)).into_iter().chain(["/".into()]);
    let addresses: Vec<String> = with_scripts.filter(|_| !::pages::FILES.is_empty()).chain([path.clone()]).collect();
    for timed_entry in [true, false] {
        change_event(&node, &fixture, &json!({"timed_entry": timed_entry})).await;
        for address in &addresses {
            let sent = node
                .request("GET", address, &[("accept", "text/html"), ("accept-encoding", "gzip")], &Value::Null)
                .await;
            assert!(sent.status == 200 && sent.body.len() < 25_000, "{address} has {} bytes", sent.body.len());
            assert_eq!(page(&node, address, "en").await.contains("ld+json"), *address == path, "{address}");
        }
    }
    let data = structured_data(&page(&node, &path, "en").await);
    assert_eq!(data["@graph"].as_array().unwrap().len(), 36);
    assert_eq!(data["@graph"][0]["startDate"], "2098-01-01T10:00:00+01:00");
}

#[tokio::test]
async fn a_sole_organizations_pages_have_its_icon_and_its_logo_keeps_its_transparency() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let mut file = std::io::Cursor::new(Vec::new());
    let logo = image::RgbaImage::from_fn(300, 100, |x, _| image::Rgba([200, 0, 0, if x < 100 { 0 } else { 255 }]));
    logo.write_to(&mut file, image::ImageFormat::Png).unwrap();
    let request = Request::post("/api/v1/images?transparent=true").header("content-type", "image/png");
    let request = request.header("authorization", format!("Bearer {}", node.key));
    let uploaded = node.send(request.body(file.into_inner().into()).unwrap()).await.expect(201);
    let picture = async |url: &str| {
        let response = node.buyer("GET", url, &Value::Null).await;
        assert_eq!(response.header("content-type"), "image/png", "{url}");
        let picture = image::load_from_memory(&response.body).unwrap().into_rgba8();
        (picture.dimensions(), picture.get_pixel(0, 0).0[3])
    };
    assert_eq!(picture(uploaded["files"][0]["url"].as_str().unwrap()).await, ((300, 100), 0));

    let icon =
        async || node.buyer("GET", "/manifest.webmanifest", &Value::Null).await.json()["icons"][0]["src"].clone();
    assert_eq!(icon().await, "/icon-512.png");
    let organization = format!("/api/v1/organizations/{}", uploaded["organization"].as_str().unwrap());
    node.staff("PATCH", &organization, &json!({"icon": {"image": id(&uploaded)}})).await.expect(200);
    assert_eq!(picture(icon().await.as_str().unwrap()).await, ((512, 512), 255));
    if !::pages::FILES.is_empty() {
        let html = page(&node, &format!("/e/{}", fixture.event), "en").await;
        let linked =
            |rel: &str| html.split_once(&format!("rel=\"{rel}\" href=\"")).unwrap().1.split('"').next().unwrap();
        assert_eq!(
            [picture(linked("icon")).await, picture(linked("apple-touch-icon")).await],
            [((64, 64), 0), ((180, 180), 255)]
        );
        assert!(!html.contains("favicon.svg"));
    }
}

#[tokio::test]
async fn the_manual_is_served_with_its_pictures() {
    let node = Node::start().await;
    let get = async |path: &str| node.buyer("GET", path, &Value::Null).await;
    let bare = get("/manual").await;
    assert_eq!((bare.status.as_u16(), bare.header("location")), (308, "/manual/"));
    if ::pages::FILES.is_empty() {
        assert_eq!(get("/manual/").await.status, 404);
        return;
    }
    for (path, status, text) in [
        ("/manual/", 200, "Usher manual"),
        ("/manual/guide/desk", 200, "Sell tickets at the desk"),
        ("/manual/guide/desk.html", 200, "Sell tickets at the desk"),
        ("/manual/internals/architecture", 404, "/manual/assets/"),
        ("/manual/../index", 404, "/manual/assets/"),
    ] {
        let page = get(path).await;
        assert_eq!((page.status.as_u16(), page.header("content-type")), (status, "text/html; charset=utf-8"), "{path}");
        let html = String::from_utf8_lossy(&page.body);
        assert!(html.contains(text) && !html.contains("<script>"), "{path}");
        assert_eq!(page.header("cache-control"), "no-cache", "{path}");
    }
    let mut paths = ::pages::FILES.iter().map(|(path, ..)| *path);
    let picture = get(paths.find(|path| path.starts_with("/manual/") && path.contains(".webp")).unwrap()).await;
    assert_eq!(picture.header("content-type"), "image/webp");
    assert!(picture.header("cache-control").contains("immutable"));
}

#[tokio::test]
async fn robots_txt_names_the_sitemap_and_excludes_private_pages() {
    let node = Node::start().await;
    let robots = node.buyer("GET", "/robots.txt", &Value::Null).await;
    assert_eq!(robots.header("content-type"), "text/plain; charset=utf-8");
    let text = String::from_utf8(robots.body).unwrap();
    assert!(text.starts_with("User-agent: *\n") && text.contains("\nSitemap: http://localhost/sitemap.xml\n"));
    let is_excluded =
        |path: &str| text.lines().filter_map(|line| line.strip_prefix("Disallow: ")).any(|rule| path.starts_with(rule));
    assert!(["/admin/orders", "/basket", "/o/ord_1", "/t/tkt_1", "/account", "/manual/"].into_iter().all(is_excluded));
    assert!(!["/", "/events/play-evt_1", "/e/evt_1", "/assets/a.js", "/images/a.jpg"].into_iter().any(is_excluded));
}

/// Creates a showtime of the fixture's event. Row 1 costs 20.00, and its seat 10 is a wheelchair space. Row 2 costs
/// 1.00 with a code. The floor has 50 places at 45.00. Children pay 5.00.
async fn showtime_with_three_prices(node: &Node, fixture: &Fixture, starts_at: &str) -> String {
    let mut hall = plan();
    hall["categories"] = json!(["All", "Cheap", "Press"].map(|name| json!({"name": name, "color": "#112233"})));
    for (row, category) in [(0_usize, "Cheap"), (1, "Press")] {
        for seat in hall["zones"][0]["rows"][row]["seats"].as_array_mut().unwrap() {
            seat["category"] = json!(category);
        }
    }
    hall["zones"][0]["rows"][0]["seats"][9]["attributes"] = json!(["wheelchair"]);
    let hall = id(&node.staff("POST", &format!("/api/v1/venues/{}/plans", fixture.venue), &hall).await.expect(201));
    let kind = |id: &str, amount: u32| json!({"id": id, "name": id, "price": {"amount": amount, "currency": "EUR"}, "hidden": id == "press"});
    let tier =
        |name: &str, types: Value| json!({"id": name, "name": name, "categories": [name], "ticket_types": types});
    let mut body = showtime(&hall);
    body["starts_at"] = json!(starts_at);
    body["max_places_per_order"] = json!(100);
    body["price_tiers"] = json!([
        tier("All", json!([kind("adult", 4500), kind("child", 500)])),
        tier("Cheap", json!([kind("press", 100), kind("adult", 2000), kind("child", 500)])),
        tier("Press", json!([kind("press", 100)])),
    ]);
    id(&node.staff("POST", &format!("/api/v1/events/{}/showtimes", fixture.event), &body).await.expect(201))
}

async fn hold(node: &Node, showtime: &str, wish: &Value) {
    node.staff("POST", &format!("/api/v1/showtimes/{showtime}/holds"), wish).await.expect(201);
}

#[tokio::test]
async fn the_programme_advertises_what_an_adult_can_still_get() {
    let node = node_with_search_index().await;
    let fixture = Fixture::build(&node).await;
    assert_eq!(
        node.staff("DELETE", &format!("/api/v1/showtimes/{}", fixture.showtime), &Value::Null).await.status,
        204
    );
    let first = showtime_with_three_prices(&node, &fixture, "2099-02-01T19:00:00Z").await;
    let get = async |path: &str| node.buyer("GET", &format!("/api/v1{path}"), &Value::Null).await;
    let hit = async || get("/search?consistency=linearizable").await.expect(200)["items"][0].clone();
    let euros = |amount: u32| json!({"amount": amount, "currency": "EUR"});
    let path = format!("/showtimes/{first}");
    let untouched = get(&path).await;
    assert_eq!(untouched.expect(200)["tickets"], json!({"status": "available", "price_from": euros(2000)}));
    assert_eq!(hit().await["price_from"], euros(500), "the lowest price of any type");

    // Only the wheelchair space is left at the lower price.
    hold(&node, &first, &json!({"places": (1..=9).map(|n| format!("1-{n}")).collect::<Vec<_>>()})).await;
    let dearer = get(&path).await;
    assert_eq!(dearer.expect(200)["tickets"], json!({"status": "available", "price_from": euros(4500)}));
    assert_ne!(dearer.header("etag"), untouched.header("etag"));
    let data = get(&format!("/events/{}/jsonld", fixture.event)).await;
    assert_eq!(serde_json::from_slice::<Value>(&data.body).unwrap()["@graph"][0]["offers"]["lowPrice"], "45.00");

    hold(&node, &first, &json!({"areas": [{"area": "GA", "quantity": 48}]})).await;
    assert_eq!(
        get(&path).await.expect(200)["tickets"],
        json!({"status": "few", "count": 3, "price_from": euros(4500)})
    );
    assert_eq!(hit().await["tickets"], json!({"status": "few", "price_from": euros(4500)}));

    hold(&node, &first, &json!({"places": ["1-10"], "areas": [{"area": "GA", "quantity": 2}]})).await;
    assert_eq!(hit().await["tickets"], json!({"status": "sold_out"}));

    let second = showtime_with_three_prices(&node, &fixture, "2099-03-01T19:00:00Z").await;
    let found = hit().await;
    assert_eq!((id(&found["showtimes"][0]), id(&found["next_showtime"])), (first, second));
    assert_eq!(found["tickets"], json!({"status": "available", "price_from": euros(2000)}));
    let html = page(&node, found["path"].as_str().unwrap(), "en").await;
    let next = html.split_once("Next available date").unwrap().1.split_once("</p>").unwrap().0;
    assert!(next.contains("1 March") && next.contains("20"), "{next}");
    assert!(content(&html).contains("Sold out"));
}

#[tokio::test]
async fn the_programme_leads_with_an_event_in_the_visitors_language() {
    let node = node_with_search_index().await;
    let picture = id(&upload(&node, &node.key, "", "image/png", png(400, 300, 9)).await.expect(201));
    for (title, language) in [("Lügen", "de"), ("Lies", "en-GB")] {
        let details = json!({"title": title, "languages": [language], "images": [{"image": picture, "alt": "Poster"}]});
        change_event(&node, &Fixture::build(&node).await, &details).await;
    }
    node.buyer("GET", "/api/v1/search?consistency=linearizable", &Value::Null).await.expect(200);
    for (language, first, second) in [("en", ">Lies<", ">Lügen<"), ("de", ">Lügen<", ">Lies<")] {
        let home = page(&node, "/", language).await;
        assert!(content(&home).find(first).unwrap() < content(&home).find(second).unwrap(), "{home}");
    }
}
