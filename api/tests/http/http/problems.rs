//! Error responses (problem documents), security headers, and invalid requests on every route.

use std::sync::Arc;

use axum::body::{Body, Bytes};
use axum::http::Request;
use raft::SystemClock;
use serde_json::{Value, json};

use crate::catalogue::search::node_with_search_index;
use crate::support::{Fixture, Node, SECRET, cluster};

#[tokio::test]
async fn unknown_paths_and_methods_get_problem_responses() {
    let node = Node::start().await;
    node.buyer("GET", "/api/v1/nothing", &Value::Null).await.problem(404, "not-found");
    node.buyer("GET", "/nothing", &Value::Null).await.problem(404, "not-found");
    let refused = node.buyer("PUT", "/api/v1/events", &Value::Null).await;
    refused.problem(405, "method-not-allowed");
    let mut allowed: Vec<&str> = refused.header("allow").split(',').collect();
    allowed.sort_unstable();
    assert_eq!(allowed, ["GET", "HEAD", "POST"]);
    node.request("GET", "/api/v1/events", &[("accept", "text/html")], &Value::Null)
        .await
        .problem(406, "not-acceptable");
    node.request("GET", "/api/v1/events", &[("accept", "text/html, */*;q=0.1")], &Value::Null).await.expect(200);
    node.request("GET", "/api/v1/events", &[("accept", "application/json;q=0")], &Value::Null)
        .await
        .problem(406, "not-acceptable");
}

#[tokio::test]
async fn invalid_tokens_are_rejected_even_on_public_routes() {
    let node = Node::start().await;
    for token in ["Bearer nonsense", "Bearer usk_nonsense", "Basic YTpi", "Bearer", "Bearer uht_x", ""] {
        let headers = [("authorization", token)];
        let refused = node.request("GET", "/api/v1/events", &headers, &Value::Null).await;
        refused.problem(401, "token-invalid");
        assert_eq!(refused.header("www-authenticate"), "Bearer");
    }
    node.request("GET", "/api/v1/events", &[("x-hold-token", "x")], &Value::Null).await.problem(401, "token-invalid");
    node.buyer("POST", "/api/v1/events", &json!({"title": "x"})).await.problem(401, "token-missing");
}

#[tokio::test]
async fn bodies_are_parsed_strictly() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let pointer = |refused: Value| refused["errors"][0]["pointer"].as_str().unwrap().to_owned();
    for (body, expected_pointer) in [
        (json!({"places": "1-1"}), "/places"),
        (json!({"places": [1]}), "/places/0"),
        (json!({"places": [{"ticket": 1}]}), "/places/0/ticket"),
        (json!({"places": ["1-1"], "price": 1}), "/price"),
        (json!({"areas": [{"area": "GA"}]}), "/areas/0"),
        (json!({"areas": [{"area": "GA", "quantity": -1}]}), "/areas/0/quantity"),
        (json!({"best_available": {"quantity": 1e99}}), "/best_available/quantity"),
        (json!([]), ""),
    ] {
        let refused = node.buyer("POST", &fixture.holds_path(), &body).await.problem(400, "malformed-request");
        assert!(pointer(refused.clone()).starts_with(expected_pointer), "{body}: {refused}");
    }
    let raw = |body: &'static str, media_type: &'static str| {
        let request = Request::builder().method("POST").uri(fixture.holds_path()).header("content-type", media_type);
        request.body(Body::from(body)).unwrap()
    };
    for body in ["", "{", "nonsense", "{\"places\":[]} x", "{\"places\":[],\"places\":[]}", "\u{0}"] {
        node.send(raw(body, "application/json")).await.problem(400, "malformed-request");
    }
    for levels in [33, 60_000] {
        let deep: &'static str = Box::leak("[".repeat(levels).into_boxed_str());
        let refused = node.send(raw(deep, "application/json")).await.problem(400, "malformed-request");
        assert!(refused["detail"].as_str().unwrap().contains("32 levels"), "{refused}");
    }
    let brackets: &'static str = Box::leak(format!("{{\"voucher\": \"\\\"{}\"}}", "[".repeat(40)).into_boxed_str());
    node.send(raw(brackets, "application/json")).await.problem(422, "voucher-invalid");
    node.send(raw("{}", "text/plain")).await.problem(415, "unsupported-media-type");
    node.send(raw("{}", "application/json; charset=utf-8")).await.problem(422, "rule-violated");
}

#[tokio::test]
async fn oversized_and_slow_bodies_are_rejected() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let places = vec!["1-1"; 20_000];
    node.buyer("POST", &fixture.holds_path(), &json!({"places": places})).await.problem(413, "too-large");
    let many = std::iter::repeat_with(|| Ok::<_, std::io::Error>(Bytes::from_static(&[b' '; 1_000]))).take(100);
    let body = Body::from_stream(futures_util::stream::iter(many));
    let request =
        Request::builder().method("POST").uri(fixture.holds_path()).header("content-type", "application/json");
    node.send(request.body(body).unwrap()).await.problem(413, "too-large");
    // A seating plan may exceed the usual body limit, but only if staff send it.
    let path = format!("/api/v1/venues/{}/plans", fixture.venue);
    let large = json!({"zones": [], "note": "x".repeat(100_000)});
    node.buyer("POST", &path, &large).await.problem(401, "token-missing");
    node.staff("POST", &path, &large).await.problem(422, "invalid-plan");
    let larger = json!({"zones": [], "note": "x".repeat(17_000_000)});
    node.staff("POST", &path, &larger).await.problem(413, "too-large");

    let never = Body::from_stream(futures_util::stream::pending::<Result<Bytes, std::io::Error>>());
    let request =
        Request::builder().method("POST").uri(fixture.holds_path()).header("content-type", "application/json");
    node.send(request.body(never).unwrap()).await.problem(408, "request-timeout");
}

#[tokio::test]
async fn an_unreached_min_log_index_times_out_with_503() {
    let node = Node::start().await;
    let ahead = (node.cluster.applied() + 1_000).to_string();
    let refused = node.request("GET", "/api/v1/events", &[("x-min-log-index", &ahead)], &Value::Null).await;
    refused.problem(503, "node-behind");
    assert_eq!(refused.header("retry-after"), "1");
    node.request("GET", "/api/v1/events", &[("x-min-log-index", "soon")], &Value::Null)
        .await
        .problem(400, "malformed-request");
}

#[tokio::test]
async fn a_node_outside_a_cluster_says_so() {
    let api = api::Api::new(api::Config::new(Vec::new(), SECRET.as_bytes()), cluster().await).unwrap();
    let node = Node {
        disk: storage::MemDisk::new(),
        cluster: cluster().await,
        api,
        key: String::new(),
        clock: Arc::new(SystemClock),
    };
    node.buyer("GET", "/healthz", &Value::Null).await.expect(200);
    assert_eq!(node.buyer("GET", "/readyz", &Value::Null).await.expect(503)["reasons"], json!(["not-joined"]));
    let refused = node.buyer("GET", "/api/v1/events?consistency=linearizable", &Value::Null).await;
    refused.problem(503, "no-leader");
    let body = json!({"organization": "x"});
    node.buyer("POST", "/api/v1/cluster/init", &body).await.problem(401, "token-missing");
    let wrong = [("x-cluster-secret", "wrong")];
    node.request("POST", "/api/v1/cluster/init", &wrong, &body).await.problem(401, "token-invalid");
}

#[tokio::test]
async fn a_cluster_is_founded_once() {
    let node = Node::start().await;
    let headers = [("x-cluster-secret", SECRET)];
    let again = node.request("POST", "/api/v1/cluster/init", &headers, &json!({"organization": "x"})).await;
    again.problem(409, "conflict");
    assert_eq!(node.buyer("GET", "/readyz", &Value::Null).await.expect(200)["ready"], true);
    let cluster = node.staff("GET", "/api/v1/cluster", &Value::Null).await.expect(200);
    assert_eq!((cluster["nodes"][0]["role"].as_str(), cluster["nodes"].as_array().unwrap().len()), (Some("leader"), 1));
    assert_eq!(cluster["leader"], cluster["this_node"]["id"]);
    let digest = node.staff("GET", "/api/v1/cluster/digest", &Value::Null).await.expect(200);
    assert_eq!(digest["digest"].as_str().unwrap().len(), 32);
    let same = format!("/api/v1/cluster/digest?index={}", digest["index"]);
    assert_eq!(node.staff("GET", &same, &Value::Null).await.expect(200), digest);
    node.staff("GET", "/api/v1/cluster/digest?index=1", &Value::Null).await.problem(404, "not-found");
    node.staff("DELETE", "/api/v1/cluster/nodes/7", &Value::Null).await.problem(404, "not-found");
    node.staff("POST", "/api/v1/cluster/nodes/x/promote", &Value::Null).await.problem(404, "not-found");
    node.staff("POST", "/api/v1/cluster/leader", &json!({"node": "x"})).await.problem(400, "malformed-request");
}

#[tokio::test]
async fn a_backup_matches_its_content_length() {
    let node = Node::start().await;
    Fixture::build(&node).await;
    node.buyer("POST", "/api/v1/cluster/backup", &Value::Null).await.problem(401, "token-missing");
    let backup = node.staff("POST", "/api/v1/cluster/backup", &Value::Null).await;
    assert_eq!((backup.status.as_u16(), backup.header("content-type")), (200, "application/octet-stream"));
    assert_eq!(backup.header("content-length"), backup.body.len().to_string());
    assert!(backup.body.len() > 1_000);
}

#[tokio::test]
async fn pages_and_documents_are_served() {
    let node = Node::start().await;
    for (path, media_type, text) in [
        ("/", "text/html; charset=utf-8", "Usher"),
        ("/docs", "text/html; charset=utf-8", "docs.js"),
        ("/docs.js", "text/javascript; charset=utf-8", "openapi.json"),
        ("/style.css", "text/css; charset=utf-8", "main"),
        ("/problems/seats-taken", "text/html; charset=utf-8", "Choose other seats"),
        (
            "/metrics",
            "text/plain; version=0.0.4; charset=utf-8",
            "usher_http_requests_total{route=\"cluster\",status=\"201\"} 1",
        ),
    ] {
        let page = node.buyer("GET", path, &Value::Null).await;
        assert_eq!((page.status.as_u16(), page.header("content-type")), (200, media_type), "{path}");
        assert!(String::from_utf8_lossy(&page.body).contains(text), "{path}");
    }
    node.buyer("GET", "/problems/none", &Value::Null).await.problem(404, "not-found");
    assert_eq!(node.buyer("GET", "/api/v1/openapi.json", &Value::Null).await.expect(200)["openapi"], "3.1.0");
}

#[tokio::test]
async fn pages_have_and_obey_a_strict_content_security_policy() {
    let node = Node::start().await;
    let policy = "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; base-uri 'none'; \
        form-action 'none'; frame-ancestors 'none'";
    let page = node.buyer("GET", "/problems/seats-taken", &Value::Null).await;
    assert_eq!(page.header("content-security-policy"), policy);
    // The page contains nothing that the policy would block.
    let text = String::from_utf8_lossy(&page.body);
    for forbidden in ["<style", " style=", "<script>", "onclick", "<form", "<img", "<base", "://"] {
        assert!(!text.contains(forbidden), "{forbidden}");
    }
    // `/` is the web UI, or a page that explains how to build the UI. Its policy may allow images and sockets, but
    // nothing inline.
    let page = node.buyer("GET", "/", &Value::Null).await;
    let page_policy = page.header("content-security-policy");
    for directive in
        ["default-src 'none'", "script-src 'self'", "style-src 'self'", "base-uri 'none'", "frame-ancestors 'none'"]
    {
        assert!(page_policy.split("; ").any(|rule| rule == directive), "{directive}: {page_policy}");
    }
    assert!(!page_policy.contains("unsafe"), "{page_policy}");
    let text = String::from_utf8_lossy(&page.body);
    for forbidden in ["<style", " style=", "<script>", "onclick", "<base"] {
        assert!(!text.contains(forbidden), "{forbidden}");
    }
}

#[tokio::test]
async fn every_response_has_security_headers() {
    let node = Node::start().await;
    let authorization = format!("Bearer {}", node.key);
    let document = node.buyer("GET", "/api/v1/openapi.json", &Value::Null).await.expect(200);
    let paths = document["paths"].as_object().unwrap();
    let routes = paths.iter().flat_map(|(path, methods)| {
        methods.as_object().unwrap().keys().map(move |method| (method.to_uppercase(), path.as_str()))
    });
    let others = ["/nothing", "/e/evt_1", "/assets/none.js", "/%0a", "/manual", "/manual/"];
    let others = others.map(|path| ("GET".to_owned(), path));
    for (method, path) in routes.chain(others).chain([("PUT".to_owned(), "/api/v1/events")]) {
        for headers in [&[][..], &[("authorization", authorization.as_str())]] {
            let response = node.request(&method, path, headers, &Value::Null).await;
            assert_eq!(response.header("x-content-type-options"), "nosniff", "{method} {path}");
            assert_eq!(response.header("referrer-policy"), "no-referrer", "{method} {path}");
            let mut policy = response.header("content-security-policy").to_owned();
            if ["/docs", "/manual/"].contains(&path) {
                policy = policy.replace("style-src 'self' 'unsafe-inline';", "");
            }
            assert!(
                policy.contains("frame-ancestors 'none'") && !policy.contains("unsafe"),
                "{method} {path}: {policy}"
            );
            assert!(policy.contains("default-src 'none'"), "{method} {path}: {policy}");
            // HSTS is sent only over TLS.
            assert_eq!(response.header("strict-transport-security"), "");
        }
    }
}

#[tokio::test]
async fn cors_allows_only_our_own_and_listed_origins() {
    let allowed = "https://www.theatre.example";
    let node = Node::start_with_config(Arc::new(SystemClock), |c| c.allowed_origins = vec![allowed.to_owned()]).await;
    let ours = [("origin", "http://localhost")];
    // `Vary: Origin` is always set, also without an `Origin` header, so that caches keep origins apart.
    for headers in [&ours[..], &[("origin", "https://elsewhere.example")], &[]] {
        for path in ["/api/v1/events", "/api/v1/openapi.json", "/api/v1/events/none", "/", "/.well-known/jwks.json"] {
            let response = node.request("GET", path, headers, &Value::Null).await;
            let varies = response.headers.get_all("vary").iter().any(|name| name == "origin");
            assert!(varies, "{path} {headers:?}");
        }
    }
    let response = node.request("GET", "/api/v1/events", &ours, &Value::Null).await;
    assert_eq!(response.header("access-control-allow-origin"), "http://localhost");
    let response =
        node.request("GET", "/api/v1/events", &[("origin", "https://elsewhere.example")], &Value::Null).await;
    assert_eq!(response.header("access-control-allow-origin"), "");
    let response = node.request("GET", "/api/v1/events", &[("origin", allowed)], &Value::Null).await;
    assert_eq!(response.header("access-control-allow-origin"), allowed);
    for origin in ["http://localhost", allowed] {
        let preflight = [("origin", origin), ("access-control-request-method", "POST")];
        let response = node.request("OPTIONS", "/api/v1/orders", &preflight, &Value::Null).await;
        assert_eq!((response.status.as_u16(), response.header("access-control-allow-origin")), (204, origin));
        // This header must be absent, so that browsers send no session cookie across origins.
        assert_eq!(response.header("access-control-allow-credentials"), "");
    }
}

/// Sends wrong ids, bodies and types to every route. Each request must get a documented status below 500.
#[tokio::test]
async fn no_request_causes_a_server_error() {
    let node = node_with_search_index().await;
    let fixture = Fixture::build(&node).await;
    let document = node.buyer("GET", "/api/v1/openapi.json", &Value::Null).await.expect(200);
    let bodies = [
        Value::Null,
        json!({}),
        json!([]),
        json!("x"),
        json!(1e308),
        json!({"places": {}, "holds": 7}),
        json!({"name": {"a": []}, "title": null, "state": 3}),
        json!({"holds": ["hld_00000000000000000000000001"],
            "payment": {"method": "box_office", "kind": "comp"}, "buyer": {}}),
    ];
    let mut request_count = 0;
    for (path, methods) in document["paths"].as_object().unwrap() {
        for method in methods.as_object().unwrap().keys() {
            for value in [
                "x",
                "%00",
                "..%2f..%2f",
                "sht_00000000000000000000000001",
                fixture.showtime.as_str(),
                fixture.event.as_str(),
            ] {
                let parameters = path.split('/').map(|part| if part.starts_with('{') { value } else { part });
                let path = parameters.collect::<Vec<_>>().join("/");
                for body in &bodies {
                    let token = if request_count % 3 == 0 { None } else { Some(format!("Bearer {}", node.key)) };
                    let headers: Vec<(&str, &str)> = token.iter().map(|t| ("authorization", t.as_str())).collect();
                    let response = node.request(&method.to_uppercase(), &path, &headers, body).await;
                    request_count += 1;
                    let status = response.status.as_u16();
                    assert!(
                        status < 500,
                        "{method} {path} {body}: {status} {}",
                        String::from_utf8_lossy(&response.body)
                    );
                    let documented = methods[method]["responses"].as_object().unwrap();
                    // The `default` response covers all problems and lists their statuses in its description.
                    let specific = documented.get(&status.to_string());
                    let declared = specific.unwrap_or(&documented["default"]);
                    let resolved = declared["$ref"]
                        .as_str()
                        .and_then(|reference| document.pointer(reference.trim_start_matches('#')));
                    let resolved = resolved.unwrap_or(declared);
                    let listed = resolved["description"].as_str().unwrap().contains(&format!(" {status}: "));
                    assert!(specific.is_some() || listed, "{method} {path} {body}: {status} is not documented");
                    if status >= 400 {
                        // OAuth pages and endpoints have their own media types for errors.
                        let media_type = response.header("content-type").split(';').next().unwrap_or_default();
                        let media_types = resolved["content"].as_object().unwrap();
                        assert!(media_types.contains_key(media_type), "{method} {path}: {status} as {media_type}");
                    }
                }
                if !path.contains(value) {
                    break;
                }
            }
        }
    }
    assert!(request_count > 500);
}
