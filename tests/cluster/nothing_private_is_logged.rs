//! No log of any node, at its most talkative, has a password, a token, a name or an address of somebody in it, nor what a
//! caller wrote: through registering, signing in, staff's work, a program's token, and a purchase that is paid.

use serde_json::{Value, json};
use tests::harness::{Cluster, PATIENCE, Setup, draw_key};
use tests::http::{Answer, Call};
use tests::provider::Provider;
use tests::stage::{Stage, Wanted, hold, text};
use tests::waiting::until;

const PASSWORD: &str = "canary of a password";
const EMAIL: &str = "canary.address@example.org";
const NAME: &str = "Canary Surname";
const PHONE: &str = "+49 30 7654321";
const BACK: &str = "https://till.example/cb";
/// RFC 7636, appendix B.
const VERIFIER: &str = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
const CHALLENGE: &str = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";

/// One who asks, and notes what must not be found again.
struct Asker<'a> {
    cluster: &'a mut Cluster,
    secrets: Vec<String>,
    turn: usize,
}

impl Asker<'_> {
    /// Asks the nodes in turn.
    async fn ask(&mut self, call: Call) -> Answer {
        self.turn += 1;
        let call = if call.method == "GET" { call } else { call.once(&draw_key()) };
        self.cluster.call(self.turn % 3 + 1, &call).await.unwrap()
    }

    fn notes(&mut self, secret: &str) -> String {
        assert!(secret.len() > 6, "{secret:?} would be found by accident");
        self.secrets.push(secret.to_owned());
        secret.to_owned()
    }

    /// Registers by a link, signs in, with a wrong password first, looks at the account, and begins with a second factor.
    /// Returns the session's cookie.
    async fn has_an_account(&mut self) -> String {
        self.ask(Call::post("/api/v1/account/links", &json!({ "email": EMAIL }))).await.expect(202);
        let mails = self.cluster.staff(Call::get("/api/v1/mails")).await.expect(200);
        let letter = text(&mails["items"][0], "text");
        let link = self.notes(letter.split('#').nth(1).unwrap().split_whitespace().next().unwrap());
        let follow = json!({ "token": link, "name": NAME, "password": PASSWORD });
        self.ask(Call::post("/api/v1/account/links/follow", &follow)).await.expect(200);
        let wrong = self.notes("a canary that is wrong");
        let mut session = String::new();
        for (password, status) in [(wrong.as_str(), 401), (PASSWORD, 201)] {
            let sign_in = json!({ "email": EMAIL, "password": password });
            let answer = self.ask(Call::post("/api/v1/sessions", &sign_in)).await;
            answer.expect(status);
            if let Some(cookie) = answer.header("set-cookie") {
                let cookie = cookie.split(';').next().unwrap().to_owned();
                self.notes(cookie.split_once('=').unwrap().1);
                self.ask(Call::get("/api/v1/account").header("cookie", cookie.clone())).await.expect(200);
                session = cookie;
            }
        }
        let factor = "/api/v1/account/second-factor";
        let offer = self.ask(Call::new("POST", factor).header("cookie", session.clone())).await.expect(200);
        self.notes(&text(&offer, "secret"));
        let code = self.notes("canary code");
        let take = json!({ "seed": self.notes(&text(&offer, "seed")), "code": code, "password": PASSWORD });
        self.ask(Call::new("PUT", factor).json(&take).header("cookie", session.clone())).await.expect(422);
        session
    }

    /// Lets a program act for the account: a code, tokens for it, and others for the refresh token.
    async fn lets_a_program_act(&mut self, program: &Value, session: String) {
        let (id, secret) = (text(program, "id"), text(program, "secret"));
        let form = |path: &str, fields: &str| {
            let call = Call::new("POST", path).header("content-type", "application/x-www-form-urlencoded");
            call.bytes(format!("client_id={id}&{fields}").into_bytes())
        };
        let asks = format!(
            "response_type=code&redirect_uri={BACK}&scope=openid&code_challenge={CHALLENGE}&code_challenge_method=S256&decision=allow"
        );
        let allow = form("/oauth/authorize", &asks).header("cookie", session);
        let answer = self.ask(allow.header("sec-fetch-site", "same-origin")).await;
        assert_eq!(answer.status, 303, "{}", answer.told());
        let back = answer.header("location").unwrap().to_owned();
        let code = self.notes(back.split(['?', '&']).find_map(|part| part.strip_prefix("code=")).unwrap());
        let verifier = self.notes(VERIFIER);
        let mut with =
            format!("grant_type=authorization_code&code={code}&redirect_uri={BACK}&code_verifier={verifier}");
        for _ in 0..2 {
            let answer = self.ask(form("/oauth/token", &format!("client_secret={secret}&{with}"))).await.expect(200);
            for token in ["access_token", "id_token"] {
                self.notes(&text(&answer, token));
            }
            with = format!("grant_type=refresh_token&refresh_token={}", self.notes(&text(&answer, "refresh_token")));
        }
    }

    /// Makes a key and a program, and has both used. Returns the program.
    async fn works_as_staff(&mut self) -> Value {
        let staff = self.cluster.key.clone();
        self.notes(&staff);
        let made = self.cluster.staff(Call::post("/api/v1/keys", &json!({ "name": NAME, "scopes": ["read"] }))).await;
        let key = self.notes(&text(&made.expect(201), "secret"));
        let search = format!("/api/v1/orders?email={EMAIL}&buyer=canary-of-a-query");
        self.ask(Call::get(&search).bearer(&key)).await.expect(200);
        let program = json!({ "name": NAME, "redirect_uris": [BACK], "scopes": ["read"], "confidential": true });
        let program = self.cluster.staff(Call::post("/api/v1/clients", &program)).await.expect(201);
        let secret = self.notes(&text(&program, "secret"));
        let form = format!("grant_type=client_credentials&client_id={}&client_secret={secret}", text(&program, "id"));
        let form = Call::new("POST", "/oauth/token").bytes(form.into_bytes());
        let answer = self.ask(form.header("content-type", "application/x-www-form-urlencoded")).await;
        let token = self.notes(&text(&answer.expect(200), "access_token"));
        self.ask(Call::get("/api/v1/events").bearer(&token)).await.expect(200);
        program
    }

    /// Buys a ticket and pays for it.
    async fn buys(&mut self, stage: &Stage) {
        let held = self.ask(hold(&stage.showtimes[0], &[&stage.places[0]], &draw_key())).await.expect(201);
        let token = self.notes(&text(&held, "token"));
        let buyer = json!({ "name": NAME, "email": EMAIL, "phone": PHONE });
        let card = self.notes("tok_4242424242424242");
        let order = json!({ "holds": [held["id"]], "buyer": buyer, "payment": { "method": "mock", "token": card } });
        let order = self.ask(Call::post("/api/v1/orders", &order).bearer(&token)).await.expect(201);
        let path = format!("/api/v1/orders/{}", text(&order, "id"));
        let paid: Value = until("the order is paid", PATIENCE, async || {
            let answer = self.cluster.call(1, &Call::get(&path).bearer(&token)).await.ok()?.json();
            (answer["state"] == "paid").then_some(answer)
        })
        .await;
        let ticket = format!("/api/v1/tickets/{}", text(&paid["tickets"][0], "id"));
        let code = self.ask(Call::get(&ticket).bearer(&token)).await.expect(200);
        self.notes(&text(&code, "code"));
        let friend = json!({ "name": NAME, "email": EMAIL });
        let passed = self.ask(Call::post(&format!("{ticket}/transfer"), &friend).bearer(&token)).await.expect(200);
        let theirs = self.notes(&text(&passed, "token"));
        let code = self.ask(Call::get(&ticket).bearer(&theirs)).await.expect(200);
        self.notes(&text(&code, "code"));
        // Some mail filters write the `#` of a link as `%23`: what follows it reaches the node then, and must stop there.
        for path in [format!("/o/{}%23{token}", text(&order, "id")), format!("/account%23{token}")] {
            self.ask(Call::get(&path).header("accept", "text/html")).await;
        }
        // What a stranger writes into an address, and where there is none.
        self.ask(Call::get("/canary-of-a-path%0a%1b[31m?canary-of-a-query")).await.expect(404);
        self.ask(Call::post("/api/v1/orders", &json!({ "canary-of-a-member": NAME })).bearer(&token)).await.expect(400);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn whatever_people_do() {
    let mut provider = Provider::prepare();
    let mut cluster = Cluster::start(provider.told(Setup::nodes(3).with("log", "level", "trace"))).await;
    let nodes: Vec<_> = cluster.nodes.iter().map(|node| node.http).collect();
    provider.start(&nodes).await;
    let stage = Stage::set(&mut cluster, Wanted { rows: 2, row: 10, ..Wanted::default() }).await;
    cluster.staff(Call::post("/api/v1/cluster/signing-keys", &json!({}))).await.expect(201);
    let mut asker = Asker { cluster: &mut cluster, secrets: Vec::new(), turn: 0 };
    let session = asker.has_an_account().await;
    let program = asker.works_as_staff().await;
    asker.lets_a_program_act(&program, session).await;
    asker.buys(&stage).await;
    let mut secrets = asker.secrets;
    secrets.extend([PASSWORD, EMAIL, "canary", "Canary", "Surname", "7654321"].map(str::to_owned));

    let mut requests = Vec::new();
    for node in &cluster.nodes {
        // Lines of requests are written a moment later, in their order.
        let last = Call::get("/api/v1/venues").header("x-request-id", "the-last-request");
        cluster.call(node.number, &last).await.unwrap();
        let whole = async || Some(node.log_text()).filter(|log| log.contains("request_id=\"the-last-request\""));
        let log = until("the last line of the log", PATIENCE, whole).await;
        for secret in &secrets {
            let found = log.lines().find(|line| line.contains(secret.as_str()));
            assert!(found.is_none(), "node {}: {secret} is in {found:?}", node.number);
        }
        let control = log.lines().find(|line| line.chars().any(|c| c.is_control() && c != '\t'));
        assert!(control.is_none(), "node {}: {control:?}", node.number);
        requests.extend(log.lines().filter(|line| line.contains(" requests: ")).map(str::to_owned));
    }
    assert!(requests.len() > 30, "{} requests left a line", requests.len());
    for told in ["method=POST route=\"/api/v1/orders\" status=201", "caller=\"key_", "organization=\"org_"] {
        assert!(requests.iter().any(|line| line.contains(told)), "{told}");
    }
}
