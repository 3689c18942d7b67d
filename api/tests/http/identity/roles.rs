//! Authorization: calls every route of the OpenAPI document as each role, anonymously, and as the owner of another
//! organization, and compares the results with the role table in the manual.

use std::collections::{BTreeMap, BTreeSet};

use booking::identity::api_keys::Scope;
use serde_json::{Value, json};

use crate::identity::accounts::{Browser, invite_member, register};
use crate::support::{Fixture, Node, TestResponse, id};

/// The scopes of each role, parsed from the table in the manual.
fn scopes_by_role() -> BTreeMap<String, BTreeSet<String>> {
    let manual = include_str!("../../../../docs/api/authentication.md");
    let (_, section) = manual.split_once("## Roles and scopes").unwrap();
    let mut rows = section.lines().filter(|line| line.starts_with('|'));
    let cells = |row: &str| row.trim_matches('|').split('|').map(|cell| cell.trim().to_owned()).collect::<Vec<_>>();
    let roles = cells(rows.next().unwrap());
    let mut role_scopes: BTreeMap<String, BTreeSet<String>> =
        roles.iter().skip(1).map(|role| (role.clone(), BTreeSet::new())).collect();
    for row in rows {
        let cells = cells(row);
        let Some(scope) = cells[0].strip_prefix('`').and_then(|rest| rest.split('`').next()) else { continue };
        for (role, cell) in roles.iter().zip(&cells).skip(1).filter(|(_, cell)| *cell == "yes") {
            assert_eq!(cell, "yes");
            role_scopes.get_mut(role).unwrap().insert(scope.to_owned());
        }
    }
    role_scopes
}

/// The credentials that a route requires, according to the OpenAPI document.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Requirement {
    Nothing,
    Token,
    SignedIn,
    AnyScope(BTreeSet<String>),
}

struct Operation {
    method: String,
    path: String,
    requirement: Requirement,
    roles: BTreeSet<String>,
}

fn operations(document: &Value) -> Vec<Operation> {
    let mut all = Vec::new();
    for (path, methods) in document["paths"].as_object().unwrap() {
        for (method, operation) in methods.as_object().unwrap() {
            let names = |list: &Value| -> BTreeSet<String> {
                list.as_array().into_iter().flatten().map(|v| v.as_str().unwrap().to_owned()).collect()
            };
            let scopes = names(&operation["x-scopes"]);
            let security: BTreeSet<String> = operation["security"]
                .as_array()
                .into_iter()
                .flatten()
                .map(|one| one.as_object().unwrap().keys().next().cloned().unwrap_or_default())
                .collect();
            let requirement = if !scopes.is_empty() {
                Requirement::AnyScope(scopes)
            } else if security.is_empty() || security.contains("") {
                Requirement::Nothing
            } else if security.len() == 1 && security.contains("session") {
                Requirement::SignedIn
            } else {
                Requirement::Token
            };
            all.push(Operation {
                method: method.to_uppercase(),
                path: path.clone(),
                requirement,
                roles: names(&operation["x-roles"]),
            });
        }
    }
    all
}

enum TestCaller {
    Anonymous,
    SignedIn(Browser),
    Key(String),
}

impl TestCaller {
    async fn status_of(&self, node: &Node, method: &str, path: &str) -> u16 {
        let response = match self {
            Self::Anonymous => node.buyer(method, path, &Value::Null).await,
            Self::SignedIn(browser) => {
                let on_page = browser.request(node, method, path, &Value::Null).await;
                // A request that has changed something may be answered differently the second time.
                if method == "GET" || !on_page.status.is_success() {
                    let by_script = node.request(method, path, &[("cookie", browser.cookie())], &Value::Null).await;
                    let statuses = [&by_script, &on_page].map(access_status);
                    assert_eq!(statuses[0], statuses[1], "{method} {path} without a browser's headers");
                    // An answer that names the time differs by itself. Free disk space can even change and change back.
                    let again = browser.request(node, method, path, &Value::Null).await;
                    if on_page.status.is_success() && again.body == on_page.body && path != "/api/v1/cluster/health" {
                        assert!(by_script.body == on_page.body, "the body of {path} without a browser's headers");
                    }
                }
                on_page
            }
            Self::Key(key) => node.with_token(key, method, path, &Value::Null).await,
        };
        access_status(&response)
    }
}

/// A caller who is asked for their password has been let through, so that refusal is told apart as 428.
fn access_status(response: &TestResponse) -> u16 {
    let asks_for_password = response.status == 403 && response.json()["reason"] == "password-required";
    if asks_for_password { 428 } else { response.status.as_u16() }
}

#[tokio::test]
async fn route_access_matches_the_role_table() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let organization = node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200);
    let organization = id(&organization["items"][0]);
    let role_scopes = scopes_by_role();
    let mut callers: Vec<(&str, TestCaller, BTreeSet<String>)> =
        vec![("nobody", TestCaller::Anonymous, BTreeSet::new())];
    for role in ["customer", "scanner", "staff", "owner"] {
        let email = format!("{role}@example.org");
        let caller = if role == "customer" {
            register(&node, &email).await
        } else {
            invite_member(&node, &node.key, &organization, &email, role).await
        };
        callers.push((role, TestCaller::SignedIn(caller), role_scopes[role].clone()));
    }
    let operator = register(&node, "operator@example.org").await;
    let user = id(&operator.request(&node, "GET", "/api/v1/account", &Value::Null).await.expect(200));
    node.staff("PUT", &format!("/api/v1/cluster/operators/{user}"), &Value::Null).await.expect(200);
    callers.push(("operator", TestCaller::SignedIn(operator), role_scopes["operator"].clone()));
    let created = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let key = created["key"].as_str().unwrap().to_owned();
    let foreign = invite_member(&node, &key, &id(&created), "foreign@example.org", "owner").await;
    callers.push(("another organization's owner", TestCaller::SignedIn(foreign), role_scopes["owner"].clone()));
    // A key has exactly its own scopes, whether or not they match a role.
    let body = json!({"name": "reader", "scopes": ["read"]});
    let reader = node.staff("POST", "/api/v1/keys", &body).await.expect(201);
    let reader = TestCaller::Key(reader["secret"].as_str().unwrap().to_owned());
    callers.push(("a key that reads", reader, BTreeSet::from(["read".to_owned()])));

    let document = node.buyer("GET", "/api/v1/openapi.json", &Value::Null).await.expect(200);
    let operations = operations(&document);
    let mut requirement_counts = BTreeMap::new();
    let mut failures = Vec::new();
    for Operation { method, path, requirement, .. } in &operations {
        // These routes end the caller's session or upgrade to a WebSocket.
        if path.ends_with("/sign-out") || path.ends_with("/live") || (method == "DELETE" && path == "/api/v1/sessions")
        {
            continue;
        }
        *requirement_counts.entry(format!("{requirement:?}")).or_insert(0) += 1;
        let ours = path.replace("{organization}", &organization).replace("{showtime}", &fixture.showtime);
        let real = fill_parameters(&ours);
        for (name, caller, scopes) in &callers {
            let status = caller.status_of(&node, method, &real).await;
            let is_anonymous = matches!(caller, TestCaller::Anonymous);
            let is_signed_in = matches!(caller, TestCaller::SignedIn(_));
            // The status that the authorization check must return, if any. The handler may still fail for other
            // reasons.
            let denied_status = match requirement {
                Requirement::Nothing => None,
                Requirement::Token => is_anonymous.then_some(401),
                Requirement::SignedIn => (!is_signed_in).then_some(401),
                Requirement::AnyScope(_) if is_anonymous => Some(401),
                Requirement::AnyScope(needed) => needed.is_disjoint(scopes).then_some(403),
            };
            let is_allowed =
                !matches!(status, 401 | 403) || matches!(requirement, Requirement::Nothing | Requirement::Token);
            if denied_status.map_or(!is_allowed, |denied_status| status != denied_status) {
                failures.push(format!("{method} {real} by {name}: {status}, but it asks for {requirement:?}"));
            }
        }
        // Another organization's owner gets 404 for our resources, despite having the required scope.
        if ours != *path && matches!(requirement, Requirement::AnyScope(_)) && !real.contains('{') {
            let (_, foreign, scopes) = callers.iter().find(|(name, ..)| name.starts_with("another")).unwrap();
            let Requirement::AnyScope(needed) = requirement else { continue };
            let status = foreign.status_of(&node, method, &real).await;
            // A missing body may be reported before the resource is looked up.
            if !needed.is_disjoint(scopes) && !matches!(status, 404 | 400 | 415 | 422) {
                failures.push(format!("{method} {real} by another organization's owner: {status}"));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(operations.len() > 110 && requirement_counts.len() >= 8, "{} {requirement_counts:?}", operations.len());
}

/// Everything that a limited role can change, so that no route joins this list unnoticed.
const BOX_OFFICE_CHANGES: &[&str] = &[
    "/blocks",
    "/customers",
    "/customers/{customer}",
    "/customers/{customer}/bookings/preview",
    "/customers/{customer}/consents",
    "/customers/{customer}/duplicates/{other}",
    "/customers/{customer}/links",
    "/customers/{customer}/merges/{other}",
    "/customers/{customer}/merges/{other}",
    "/customers/{customer}/merges/{other}/undo",
    "/customers/{customer}/merges/{other}/undo/preview",
    "/customers/{customer}/orders/{order}",
    "/gift-vouchers/{gift}/block",
    "/gift-vouchers/{gift}/replace",
    "/gift-vouchers/{gift}/unblock",
    "/gift-vouchers/{gift}/void",
    "/letters/posting",
    "/mails/{mail}/retry",
    "/memberships",
    "/memberships/{membership}",
    "/memberships/{membership}/emails",
    "/orders/{order}/invoices",
    "/orders/{order}/invoices/preview",
    "/orders/{order}/letters",
    "/orders/{order}/link",
    "/orders/{order}/payments",
    "/orders/{order}/payouts",
    "/orders/{order}/pickup",
    "/orders/{order}/reissue",
    "/packages/{package}/waitlist",
    "/postings/{posting}/method-changes",
    "/postings/{posting}/reversal",
    "/reservations",
    "/reservations/preview",
    "/season-tickets/{season_ticket}",
    "/seat-rights/{right}/code",
    "/seat-rights/{right}/offer",
    "/showtimes/{showtime}/blocks/{block}",
    "/showtimes/{showtime}/briefing",
    "/showtimes/{showtime}/calls/{call}",
    "/showtimes/{showtime}/collections",
    "/showtimes/{showtime}/guest-list",
    "/showtimes/{showtime}/reseat",
    "/showtimes/{showtime}/scans",
    "/showtimes/{showtime}/scans/upload",
    "/tickets/{ticket}/admission",
    "/tills",
    "/tills/{till}/close",
    "/tills/{till}/movements",
    "/waitlist/{entry}/offer",
];
const ACCOUNTANT_CHANGES: &[&str] = &[
    "/accounting-settings",
    "/bank-credits",
    "/bank-credits/{credit}/answer",
    "/bank-credits/{credit}/corrections",
    "/bank-credits/{credit}/decision",
    "/bank-statement-columns",
    "/bank-statement-previews",
    "/bank-statements",
    "/months/{month}/close",
    "/orders/{order}/payments",
    "/orders/{order}/payouts",
    "/postings/{posting}/reversal",
];

#[tokio::test]
async fn every_role_reaches_the_routes_that_name_it_and_no_others() {
    let node = Node::start().await;
    let organization = id(&node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200)["items"][0]);
    let operations = operations(&node.buyer("GET", "/api/v1/openapi.json", &Value::Null).await.expect(200));
    let mut changes = BTreeMap::<&str, Vec<&str>>::new();
    for (_, role) in booking::identity::accounts::Role::NAMES {
        let member = invite_member(&node, &node.key, &organization, &format!("{role}@example.org"), role).await;
        for Operation { method, path, requirement, roles } in &operations {
            if *requirement == Requirement::SignedIn || path.ends_with("/sign-out") || path.ends_with("/live") {
                continue;
            }
            let address = fill_parameters(&path.replace("{organization}", &organization));
            let status = access_status(&member.request(&node, method, &address, &Value::Null).await);
            assert_ne!(status, 500, "{method} {path} by {role}");
            if matches!(requirement, Requirement::AnyScope(_)) {
                assert!(
                    status != 401 && (status != 403) == roles.contains(role),
                    "{method} {path} by {role}: {status}"
                );
                changes
                    .entry(role)
                    .or_default()
                    .extend(path.strip_prefix("/api/v1").filter(|_| method != "GET" && status != 403));
            }
        }
        changes.entry(role).or_default().sort_unstable();
    }
    assert_eq!((&*changes["box_office"], &*changes["accountant"]), (BOX_OFFICE_CHANGES, ACCOUNTANT_CHANGES));
}

/// Roles bundle scopes, which could hide a wrong scope on a route. This test therefore uses one key per scope, and one
/// key with every scope except the route's.
#[tokio::test]
async fn every_route_enforces_the_scopes_in_its_row() {
    let node = Node::start().await;
    let organization = node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200);
    let organization = id(&organization["items"][0]);
    let document = node.buyer("GET", "/api/v1/openapi.json", &Value::Null).await.expect(200);
    let operations = operations(&document);
    let all: BTreeSet<String> = Scope::NAMES.iter().map(|(_, name)| (*name).to_owned()).collect();
    let mut keys = BTreeMap::new();
    let (mut failures, mut denials) = (Vec::new(), 0);
    for Operation { method, path, requirement, .. } in &operations {
        let mut tried: Vec<BTreeSet<String>> = all.iter().map(|scope| BTreeSet::from([scope.clone()])).collect();
        let required = if let Requirement::AnyScope(required) = requirement { Some(required) } else { None };
        tried.extend(required.map(|required| &all - required).filter(|others| !others.is_empty()));
        let address = fill_parameters(&path.replace("{organization}", &organization));
        for scopes in tried {
            if !keys.contains_key(&scopes) {
                let key = node.staff("POST", "/api/v1/keys", &json!({"name": "test", "scopes": scopes})).await;
                keys.insert(scopes.clone(), key.expect(201)["secret"].as_str().unwrap().to_owned());
            }
            let response = node.with_token(&keys[&scopes], method, &address, &Value::Null).await;
            let missing =
                (response.status == 403).then(|| response.json()["scope"].as_str().map(str::to_owned)).flatten();
            let is_right = match required {
                Some(required) if required.is_disjoint(&scopes) => {
                    denials += 1;
                    missing.is_some_and(|scope| required.contains(&scope))
                }
                // Webhooks receive orders, so these routes also require a scope that can read orders.
                Some(_) if path.starts_with("/api/v1/webhooks") && missing.as_deref() == Some("read") => true,
                // The export of everything needs several scopes together, which its own tests check.
                Some(_) if path.ends_with("{organization}/export") => missing.as_deref() == Some("sell"),
                Some(_) => !matches!(response.status.as_u16(), 401 | 403 | 500),
                // A handler responds with 500 if it relies on a scope that its row in the route table does not require.
                None => response.status != 500,
            };
            if !is_right {
                failures.push(format!(
                    "{method} {path} with {scopes:?}: {}, but it asks for {requirement:?}",
                    response.status
                ));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(denials > 1_000, "only {denials} requests lacked a scope");
}

/// Replaces the remaining path parameters with ids that do not exist.
fn fill_parameters(path: &str) -> String {
    let kinds = [
        ("{venue}", "ven"),
        ("{extra}", "xtr"),
        ("{fund}", "fnd"),
        ("{plan}", "pln"),
        ("{event}", "evt"),
        ("{showtime}", "sht"),
        ("{block}", "blk"),
        ("{hold}", "hld"),
        ("{order}", "ord"),
        ("{ticket}", "tkt"),
        ("{image}", "img"),
        ("{voucher}", "vch"),
        ("{task}", "tsk"),
        ("{key}", "key"),
        ("{session}", "ses"),
        ("{user}", "usr"),
        ("{link}", "lnk"),
        ("{client}", "cli"),
        ("{grant}", "gra"),
        ("{mail}", "mal"),
        ("{message}", "msg"),
        ("{passkey}", "psk"),
        ("{entry}", "wle"),
        ("{till}", "til"),
        ("{posting}", "pst"),
        ("{gift}", "gft"),
        ("{credit}", "crd"),
        ("{change}", "chg"),
        ("{customer}", "cus"),
        ("{other}", "cus"),
        ("{webhook}", "whk"),
        ("{package}", "pkg"),
        ("{season_ticket}", "stk"),
        ("{right}", "rgt"),
        ("{call}", "ord"),
    ];
    let filled = kinds.iter().fold(path.to_owned(), |path, (name, prefix)| {
        path.replace(name, &format!("{prefix}_00000000000000000000000009"))
    });
    let filled =
        filled.replace("{node}", "9").replace("{pending}", "9").replace("{invoice}", "9").replace("{month}", "2098-01");
    filled.replace("{file}", "none.png").replace("{code}", "conflict")
}
