//! The keys, webhooks, apps, invitations and report links of a member end with that member's role.

use serde_json::{Value, json};

use super::accounts::{Browser, PASSWORD, invite_member};
use crate::support::{Fixture, Node, TestResponse, id};

const NONE: &Value = &Value::Null;

struct Member {
    browser: Browser,
    /// The path of the membership.
    path: String,
}

/// An organization with two owners, Ada and Ben.
struct House {
    node: Node,
    path: String,
    event: String,
    ada: Member,
    ben: Member,
}

impl Member {
    async fn invite(node: &Node, organization: &str, email: &str) -> Self {
        let browser = invite_member(node, &node.key, organization, email, "owner").await;
        let user = id(&browser.request(node, "GET", "/api/v1/account", NONE).await.expect(200));
        Self { browser, path: format!("/api/v1/organizations/{organization}/members/{user}") }
    }

    /// Sends a request after entering the password again.
    async fn send(&self, node: &Node, method: &str, path: &str, body: &Value) -> TestResponse {
        let confirmation = self.browser.confirm(node).await;
        let headers =
            [("cookie", self.browser.cookie()), ("sec-fetch-site", "same-origin"), ("x-confirmation", &confirmation)];
        node.request(method, path, &headers, body).await
    }
}

impl House {
    async fn open() -> Self {
        let node = Node::start().await;
        let organization = id(&node.staff("GET", "/api/v1/organizations", NONE).await.expect(200)["items"][0]);
        let event = Fixture::build(&node).await.event;
        let ada = Member::invite(&node, &organization, "ada@example.org").await;
        let ben = Member::invite(&node, &organization, "ben@example.org").await;
        Self { node, path: format!("/api/v1/organizations/{organization}"), event, ada, ben }
    }

    /// Has Ada make one of each kind, and her key make a second key. Returns the secrets of the two keys.
    async fn give_access_as_ada(&self) -> [String; 2] {
        let post = async |path: &str, body| self.ada.send(&self.node, "POST", path, &body).await.expect(201);
        let key = post("/api/v1/keys", json!({"name": "Website", "scopes": ["read", "keys"]})).await;
        assert_eq!(key["made_by"]["name"], "Ada");
        let secret = key["secret"].as_str().unwrap();
        let spare = json!({"name": "Spare", "scopes": ["read"]});
        let spare = self.node.with_token(secret, "POST", "/api/v1/keys", &spare).await.expect(201);
        post("/api/v1/webhooks", json!({"url": "https://ada.example/hook", "types": ["order.*"]})).await;
        post("/api/v1/clients", json!({"name": "Till", "scopes": ["read"], "redirect_uris": [], "confidential": true}))
            .await;
        post(&format!("{}/invitations", self.path), json!({"email": "friend@example.org", "role": "owner"})).await;
        self.ada.send(&self.node, "PUT", &self.link_path(), NONE).await.expect(200);
        [secret.to_owned(), spare["secret"].as_str().unwrap().to_owned()]
    }

    fn link_path(&self) -> String {
        format!("/api/v1/events/{}/promoter-link", self.event)
    }

    /// How many keys, webhooks, apps, invitations and report links there are. The first key is counted too.
    async fn counts(&self) -> Vec<usize> {
        let mut counts = Vec::new();
        for path in ["/api/v1/keys", "/api/v1/webhooks", "/api/v1/clients", &format!("{}/invitations", self.path)] {
            counts.push(self.node.staff("GET", path, NONE).await.expect(200)["items"].as_array().unwrap().len());
        }
        counts.push(usize::from(self.node.staff("GET", &self.link_path(), NONE).await.expect(200)["url"].is_string()));
        counts
    }

    /// Ada's access as Ben sees it.
    async fn listed(&self, query: &str) -> Vec<Value> {
        let path = format!("{}/given-access{query}", self.ada.path);
        self.ben.browser.request(&self.node, "GET", &path, NONE).await.expect(200)["items"].as_array().unwrap().clone()
    }

    async fn status_with(&self, secret: &str) -> u16 {
        self.node.with_token(secret, "GET", "/api/v1/orders", NONE).await.status.as_u16()
    }
}

#[tokio::test]
async fn everything_that_an_owner_made_ends_when_the_owner_is_removed() {
    let house = House::open().await;
    let secrets = house.give_access_as_ada().await;
    assert_eq!(house.counts().await, [3, 1, 1, 1, 1]);
    let listed = house.listed("").await;
    let summary: Vec<_> = listed.iter().map(|one| json!([one["kind"], one["ends"], one["can_take_over"]])).collect();
    let ending = |kind| json!([kind, true, true]);
    // Nobody is known to have made the first key, and Ben lacks its scope `cluster`.
    let mut expected = vec![json!(["api_key", false, false])];
    expected.extend(["api_key", "api_key", "webhook", "app", "invitation", "report_link"].map(ending));
    assert_eq!(summary, expected);

    house.node.staff("DELETE", &house.ada.path, NONE).await.expect(204);
    assert_eq!(house.counts().await, [1, 0, 0, 0, 0]);
    for secret in &secrets {
        assert_eq!(house.status_with(secret).await, 401);
    }
    let revoked = house.node.staff("GET", "/api/v1/audit?action=key_revoked", NONE).await.expect(200);
    assert_eq!(revoked["items"].as_array().unwrap().len(), 2);
}

#[tokio::test]
async fn a_manager_keeps_only_the_report_links_whichever_way_the_role_is_lost() {
    for is_handed_over in [false, true] {
        let house = House::open().await;
        house.give_access_as_ada().await;
        assert!(house.listed("?role=owner").await.is_empty());
        assert!(house.listed("?role=staff").await.iter().all(|one| one["kind"] != "report_link"));
        if is_handed_over {
            house.ada.send(&house.node, "POST", &format!("{}/ownership", house.ben.path), NONE).await.expect(200);
        } else {
            house.node.staff("PATCH", &house.ada.path, &json!({"role": "staff"})).await.expect(200);
        }
        assert_eq!(house.counts().await, [1, 0, 0, 0, 1]);
        house.node.staff("PATCH", &house.ada.path, &json!({"role": "box_office"})).await.expect(200);
        assert_eq!(house.counts().await, [1, 0, 0, 0, 0]);
    }
}

#[tokio::test]
async fn deleting_the_account_ends_it_too() {
    let house = House::open().await;
    house.give_access_as_ada().await;
    house.ada.send(&house.node, "POST", "/api/v1/account/delete", &json!({"password": PASSWORD})).await.expect(204);
    assert_eq!(house.counts().await, [1, 0, 0, 0, 0]);
}

#[tokio::test]
async fn what_another_owner_takes_over_stays_until_that_owner_leaves() {
    let house = House::open().await;
    let [website, spare] = house.give_access_as_ada().await;
    let listed = house.listed("").await;
    let takeovers = format!("{}/access-takeovers", house.path);
    let take_over =
        async |ids: Vec<&Value>| house.ben.send(&house.node, "POST", &takeovers, &json!({"ids": ids})).await;
    take_over(vec![&listed[0]["id"]]).await.expect(403);
    take_over(vec![&json!("key_unknown")]).await.expect(404);
    let kept = listed.iter().filter(|one| one["ends"] == true && one["name"] != "Spare");
    take_over(kept.map(|one| &one["id"]).collect()).await.expect(204);

    house.ben.send(&house.node, "DELETE", &house.ada.path, NONE).await.expect(204);
    assert_eq!(house.counts().await, [2, 1, 1, 1, 1]);
    assert_eq!([house.status_with(&website).await, house.status_with(&spare).await], [200, 401]);

    let organization = house.path.rsplit('/').next().unwrap();
    Member::invite(&house.node, organization, "cy@example.org").await;
    house.ben.send(&house.node, "DELETE", &house.ben.path, NONE).await.expect(204);
    assert_eq!(house.counts().await, [1, 0, 0, 0, 0]);
}

#[tokio::test]
async fn a_webhook_ends_with_whoever_chose_its_url() {
    let house = House::open().await;
    let webhook = json!({"url": "https://house.example/hook", "types": ["order.*"]});
    let mut paths = Vec::new();
    for _ in 0..2 {
        let created = house.ben.send(&house.node, "POST", "/api/v1/webhooks", &webhook).await.expect(201);
        paths.push(format!("/api/v1/webhooks/{}", id(&created)));
    }
    house.ada.send(&house.node, "PATCH", &paths[0], &json!({"description": "Orders"})).await.expect(200);
    house.ada.send(&house.node, "PATCH", &paths[1], &json!({"url": "https://ada.example/hook"})).await.expect(200);
    house.node.staff("DELETE", &house.ada.path, NONE).await.expect(204);
    house.node.staff("GET", &paths[0], NONE).await.expect(200);
    house.node.staff("GET", &paths[1], NONE).await.expect(404);
}

#[tokio::test]
async fn a_key_for_the_cluster_ends_when_its_maker_is_no_longer_an_operator() {
    let house = House::open().await;
    let operator = format!("/api/v1/cluster/operators/{}", house.ada.path.rsplit('/').next().unwrap());
    house.node.staff("PUT", &operator, NONE).await.expect(200);
    let monitoring = json!({"name": "Prometheus", "scopes": ["cluster"]});
    house.ada.send(&house.node, "POST", "/api/v1/keys", &monitoring).await.expect(201);
    house.node.staff("DELETE", &house.ada.path, NONE).await.expect(204);
    assert_eq!(house.counts().await[0], 2);
    house.node.staff("DELETE", &operator, NONE).await.expect(204);
    assert_eq!(house.counts().await[0], 1);
}

/// A node that lags can authorise a request by a key or a role that the leader has already ended.
#[tokio::test]
async fn a_request_that_was_under_way_makes_no_lasting_key() {
    use booking::command::{CreateApiKey, Payload as _};
    use booking::identity::api_keys::Scope;
    use booking::{Actor, Request};

    let house = House::open().await;
    house.give_access_as_ada().await;
    let her_key = house.listed("").await[1]["id"].as_str().unwrap().parse().unwrap();
    let her_account = house.ada.path.rsplit('/').next().unwrap().parse().unwrap();
    house.node.staff("DELETE", &house.ada.path, NONE).await.expect(204);
    let organization = house.path.rsplit('/').next().unwrap().parse().unwrap();
    for actor in [Actor::Key(her_key), Actor::User(her_account)] {
        let scopes = vec![Scope::Read];
        let create =
            CreateApiKey { id: her_key, organization, name: "Late".into(), scopes, hash: [7; 32], expires_at_ms: None };
        let result =
            house.node.cluster.propose(None, Request { actor, ..Request::from_node(create.into_command()) }).await;
        assert!(result.unwrap().outcome.is_err(), "{actor}");
    }
}
