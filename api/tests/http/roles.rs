//! Every route of the OpenAPI document, asked by every role, by nobody, and by another organization's owner: who is let in
//! is what the manual's table says.

use std::collections::{BTreeMap, BTreeSet};

use booking::keys::Scope;
use serde_json::{Value, json};

use crate::accounts::{Browser, invited, register};
use crate::support::{House, Node, id};

/// The manual's table: which role has which scopes.
fn table() -> BTreeMap<String, BTreeSet<String>> {
    let manual = include_str!("../../../deploy/accounts.md");
    let mut rows = manual.lines().filter(|line| line.starts_with('|'));
    let cells = |row: &str| row.trim_matches('|').split('|').map(|cell| cell.trim().to_owned()).collect::<Vec<_>>();
    let roles = cells(rows.next().unwrap());
    let mut may: BTreeMap<String, BTreeSet<String>> =
        roles.iter().skip(1).map(|role| (role.clone(), BTreeSet::new())).collect();
    for row in rows {
        let cells = cells(row);
        let Some(scope) = cells[0].strip_prefix('`').and_then(|rest| rest.split('`').next()) else { continue };
        for (role, cell) in roles.iter().zip(&cells).skip(1).filter(|(_, cell)| *cell == "yes") {
            assert_eq!(cell, "yes");
            may.get_mut(role).unwrap().insert(scope.to_owned());
        }
    }
    may
}

/// What a route asks of its caller, as the document says.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Asked {
    Nothing,
    Token,
    SignedIn,
    One(BTreeSet<String>),
}

struct Operation {
    method: String,
    path: String,
    asked: Asked,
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
            let asked = if !scopes.is_empty() {
                Asked::One(scopes)
            } else if security.is_empty() || security.contains("") {
                Asked::Nothing
            } else if security.len() == 1 && security.contains("session") {
                Asked::SignedIn
            } else {
                Asked::Token
            };
            all.push(Operation { method: method.to_uppercase(), path: path.clone(), asked });
        }
    }
    all
}

/// Who asks.
enum Who {
    Nobody,
    Signed(Browser),
    Key(String),
}

impl Who {
    async fn ask(&self, node: &Node, method: &str, path: &str) -> u16 {
        let answer = match self {
            Self::Nobody => node.buyer(method, path, &Value::Null).await,
            Self::Signed(browser) => browser.ask(node, method, path, &Value::Null).await,
            Self::Key(key) => node.with(key, method, path, &Value::Null).await,
        };
        answer.status.as_u16()
    }
}

#[tokio::test]
async fn every_route_lets_in_whom_the_table_says() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let organization = node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200);
    let organization = id(&organization["items"][0]);
    let may = table();
    let mut callers: Vec<(&str, Who, BTreeSet<String>)> = vec![("nobody", Who::Nobody, BTreeSet::new())];
    for role in ["customer", "scanner", "staff", "owner"] {
        let email = format!("{role}@example.org");
        let who = if role == "customer" {
            register(&node, &email).await
        } else {
            invited(&node, (&node.key, &organization), &email, role).await
        };
        callers.push((role, Who::Signed(who), may[role].clone()));
    }
    let operator = register(&node, "operator@example.org").await;
    let user = id(&operator.ask(&node, "GET", "/api/v1/account", &Value::Null).await.expect(200));
    node.staff("PUT", &format!("/api/v1/cluster/operators/{user}"), &Value::Null).await.expect(200);
    callers.push(("operator", Who::Signed(operator), may["operator"].clone()));
    let made = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let key = made["key"].as_str().unwrap().to_owned();
    let foreign = invited(&node, (&key, &id(&made)), "foreign@example.org", "owner").await;
    callers.push(("another organization's owner", Who::Signed(foreign), may["owner"].clone()));
    // A key has its scopes, whatever they are called together.
    let body = json!({"name": "reader", "scopes": ["read"]});
    let reader = node.staff("POST", "/api/v1/keys", &body).await.expect(201);
    let reader = Who::Key(reader["secret"].as_str().unwrap().to_owned());
    callers.push(("a key that reads", reader, BTreeSet::from(["read".to_owned()])));

    let document = node.buyer("GET", "/api/v1/openapi.json", &Value::Null).await.expect(200);
    let operations = operations(&document);
    let mut asked_of = BTreeMap::new();
    let mut wrong = Vec::new();
    for Operation { method, path, asked } in &operations {
        // These end the caller's session, or upgrade.
        if path.ends_with("/sign-out") || path.ends_with("/live") || (method == "DELETE" && path == "/api/v1/sessions")
        {
            continue;
        }
        *asked_of.entry(format!("{asked:?}")).or_insert(0) += 1;
        let ours = path.replace("{organization}", &organization).replace("{showtime}", &house.showtime);
        let real = fill(&ours);
        for (name, who, scopes) in &callers {
            let status = who.ask(&node, method, &real).await;
            let is_nobody = matches!(who, Who::Nobody);
            let is_signed_in = matches!(who, Who::Signed(_));
            // What stands behind may refuse it for what it is; what stands before must not, or must.
            let refused = match asked {
                Asked::Nothing => None,
                Asked::Token => is_nobody.then_some(401),
                Asked::SignedIn => (!is_signed_in).then_some(401),
                Asked::One(_) if is_nobody => Some(401),
                Asked::One(needed) => needed.is_disjoint(scopes).then_some(403),
            };
            let let_in = !matches!(status, 401 | 403) || matches!(asked, Asked::Nothing | Asked::Token);
            if refused.map_or(!let_in, |refused| status != refused) {
                wrong.push(format!("{method} {real} by {name}: {status}, but it asks for {asked:?}"));
            }
        }
        // Whatever another organization's owner may do at home, here there is nothing to be found.
        if ours != *path && matches!(asked, Asked::One(_)) && !real.contains('{') {
            let (_, foreign, scopes) = callers.iter().find(|(name, ..)| name.starts_with("another")).unwrap();
            let Asked::One(needed) = asked else { continue };
            let status = foreign.ask(&node, method, &real).await;
            // A body that is missing may be told before anything is looked up.
            if !needed.is_disjoint(scopes) && !matches!(status, 404 | 400 | 415 | 422) {
                wrong.push(format!("{method} {real} by another organization's owner: {status}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(operations.len() > 110 && asked_of.len() >= 8, "{} {asked_of:?}", operations.len());
}

/// Roles bundle scopes, so this asks with one key for each scope, and with one that has all but the route's.
#[tokio::test]
async fn every_route_enforces_the_scopes_in_its_row() {
    let node = Node::start().await;
    let organization = node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200);
    let organization = id(&organization["items"][0]);
    let document = node.buyer("GET", "/api/v1/openapi.json", &Value::Null).await.expect(200);
    let operations = operations(&document);
    let all: BTreeSet<String> = Scope::NAMES.iter().map(|(_, name)| (*name).to_owned()).collect();
    let mut keys = BTreeMap::new();
    let (mut wrong, mut refusals) = (Vec::new(), 0);
    for Operation { method, path, asked } in &operations {
        let mut tried: Vec<BTreeSet<String>> = all.iter().map(|scope| BTreeSet::from([scope.clone()])).collect();
        let required = if let Asked::One(required) = asked { Some(required) } else { None };
        tried.extend(required.map(|required| &all - required).filter(|others| !others.is_empty()));
        let address = fill(&path.replace("{organization}", &organization));
        for scopes in tried {
            if !keys.contains_key(&scopes) {
                let key = node.staff("POST", "/api/v1/keys", &json!({"name": "test", "scopes": scopes})).await;
                keys.insert(scopes.clone(), key.expect(201)["secret"].as_str().unwrap().to_owned());
            }
            let answer = node.with(&keys[&scopes], method, &address, &Value::Null).await;
            let missing = (answer.status == 403).then(|| answer.json()["scope"].as_str().map(str::to_owned)).flatten();
            let is_right = match required {
                Some(required) if required.is_disjoint(&scopes) => {
                    refusals += 1;
                    missing.is_some_and(|scope| required.contains(&scope))
                }
                // Webhooks are sent orders, so they also need a scope that reads those.
                Some(_) if path.starts_with("/api/v1/webhooks") && missing.as_deref() == Some("read") => true,
                Some(_) => !matches!(answer.status.as_u16(), 401 | 403 | 500),
                // A handler that relies on a scope which its row does not require answers 500.
                None => answer.status != 500,
            };
            if !is_right {
                wrong.push(format!("{method} {path} with {scopes:?}: {}, but it asks for {asked:?}", answer.status));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(refusals > 1_000, "only {refusals} requests lacked a scope");
}

/// Ids of nothing in place of those that are left.
fn fill(path: &str) -> String {
    let kinds = [
        ("{venue}", "ven"),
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
        ("{gift}", "gft"),
        ("{credit}", "crd"),
        ("{change}", "chg"),
        ("{webhook}", "whk"),
    ];
    let filled = kinds.iter().fold(path.to_owned(), |path, (name, prefix)| {
        path.replace(name, &format!("{prefix}_00000000000000000000000009"))
    });
    let filled = filled.replace("{node}", "9").replace("{invoice}", "9");
    filled.replace("{file}", "none.png").replace("{code}", "conflict")
}
