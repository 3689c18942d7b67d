//! No ticket e-mail is lost to a mail server's quota, refusals or sign-in errors, and the configured limits hold
//! through a change of leader.

use std::time::Duration;

use serde_json::{Value, json};
use tests::fixture::{FixtureSpec, SalesFixture, text};
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT};
use tests::http::Call;
use tests::mail_server::{CLIENT_SECRET, MailServer, Refusal};
use tests::waiting::{never, until};

/// Allows for the back-off that has built up while a busy machine ran the checks of a pause.
const RESUME_TIMEOUT: Duration = Duration::from_mins(2);

struct Shop {
    cluster: Cluster,
    server: MailServer,
    sale: SalesFixture,
}

impl Shop {
    async fn open(setup: Setup<'_>) -> Self {
        let server = MailServer::start().await;
        let mut cluster = Cluster::start(server.configure(setup)).await;
        let sale = SalesFixture::create(&mut cluster, FixtureSpec { rows: 1, ..FixtureSpec::default() }).await;
        Self { cluster, server, sale }
    }

    /// Sells a ticket to each of the buyers `{name}0@example.org`, `{name}1@example.org` and so on.
    async fn sell(&mut self, name: &str, count: usize) {
        for n in 0..count {
            let holds = format!("/api/v1/showtimes/{}/holds", self.sale.showtimes[0]);
            let places = json!({ "places": [self.sale.places.pop()] });
            let hold = self.cluster.call_as_staff(Call::post(&holds, &places)).await.expect(201);
            let buyer = json!({ "name": "Ada", "email": format!("{name}{n}@example.org") });
            let order =
                json!({ "holds": [hold["id"]], "buyer": buyer, "payment": { "method": "box_office", "kind": "cash" } });
            self.cluster.call_as_staff(Call::post("/api/v1/orders", &order)).await.expect(201);
        }
    }

    async fn outbox(&mut self, state: &str) -> Vec<Value> {
        let path = format!("/api/v1/mails?state={state}&limit=100&consistency=linearizable");
        self.cluster.call_as_staff(Call::get(&path)).await.expect(200)["items"].as_array().unwrap().clone()
    }

    /// Waits until this many e-mails are recorded as sent, and checks that the server has accepted no more.
    async fn expect_sent(&mut self, count: usize) {
        let is_sent = async || (self.outbox("sent").await.len() >= count).then_some(());
        until("the e-mails are sent", RESUME_TIMEOUT, is_sent).await;
        assert_eq!(self.server.state().accepted.len(), count);
    }

    /// Waits until sending is paused with this cause, or not at all. Returns the pause.
    async fn expect_pause(&mut self, cause: Option<&str>) -> Value {
        until("the pause is as expected", WAIT_TIMEOUT, async || {
            let list = self.cluster.call_as_staff(Call::get("/api/v1/sending-pauses")).await.expect(200);
            (list["pauses"][0]["cause"].as_str() == cause).then(|| list["pauses"][0].clone())
        })
        .await
    }

    /// Waits until `usher doctor` on this node has a warning that contains `seen`. Returns its remedy.
    async fn doctors_remedy(&mut self, node: usize, seen: &str) -> String {
        let config = self.cluster.node(node).config.clone();
        until("the doctor warns", WAIT_TIMEOUT, async || {
            let out = self.cluster.cli(node, &["doctor", "--config", config.to_str().unwrap()]).await;
            let report: Value = serde_json::from_slice(&out.stdout).unwrap();
            let warnings = report["findings"].as_array()?.iter().filter(|finding| finding["level"] != "ok");
            warnings.filter(|finding| text(finding, "seen").contains(seen)).map(|found| text(found, "remedy")).next()
        })
        .await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_used_up_quota_pauses_sending_and_is_shown_everywhere() {
    let mut shop = Shop::open(Setup::nodes(3).slow_elections()).await;
    shop.sell("early", 12).await;
    shop.expect_sent(12).await;
    let sign_ins = shop.server.state().sign_ins;
    let tokens = shop.server.state().tokens_issued;
    assert!(sign_ins <= 3 && tokens == 1, "{sign_ins} sign-ins with {tokens} tokens");

    let reply = "550 5.4.5 Daily user sending limit exceeded for {to}";
    shop.server.state().refusal = Some(Refusal { command: ".", to: "", reply });
    shop.sell("late", 10).await;
    let pause = shop.expect_pause(Some("quota")).await;
    assert!(text(&pause, "reply").starts_with("550 5.4.5 Daily user sending limit exceeded for [address]"), "{pause}");
    let refused = shop.server.state().refused;
    until("a probe", WAIT_TIMEOUT, async || (shop.server.state().refused > refused).then_some(())).await;
    let leader = shop.cluster.leader().await;
    let follower = leader % 3 + 1;
    assert!(shop.doctors_remedy(follower, "550 5.4.5").await.contains("letters_per_minute"));
    let top = shop.cluster.cli_ok(follower, &["top", "--once"]).await;
    assert_eq!(top["figures"]["letters"]["pauses"], json!([pause]));
    assert!(shop.cluster.metric(follower, r#"usher_letters_paused{way="email"}"#).await > 0.0);
    assert!(shop.server.state().refused < 10, "only probes are sent");
    let log = shop.cluster.node(leader).log_text();
    assert_eq!(log.matches("Daily user sending limit").count(), 1, "{log}");
    assert!(!log.contains("@example.org") && !log.contains("token-") && !log.contains(CLIENT_SECRET), "{log}");

    shop.cluster.node(leader).kill();
    shop.server.state().refusal = None;
    shop.expect_sent(22).await;
    shop.expect_pause(None).await;
    assert!(shop.cluster.metric(follower, r#"usher_letter_pauses_total{way="email"}"#).await > 0.0);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_server_that_defers_what_comes_too_fast_gets_every_email_once() {
    let mut shop = Shop::open(Setup::nodes(1)).await;
    shop.server.state().per_second = Some(2);
    shop.sell("buyer", 12).await;
    shop.expect_sent(12).await;
    let deferred = shop.server.state().refused;
    // A slow server can have all waiting e-mails under way at once. It accepts two of them after each rest.
    let most = 10 + 8 + 6 + 4 + 2;
    assert!((1..=most).contains(&deferred), "{deferred} deferrals");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_unknown_refusal_fails_an_email_only_if_others_are_accepted() {
    let mut shop = Shop::open(Setup::nodes(1)).await;
    let reply = "550 Administrative prohibition";
    shop.server.state().refusal = Some(Refusal { command: "RCPT", to: "", reply });
    shop.sell("all", 4).await;
    shop.expect_pause(Some("refusals")).await;
    shop.server.state().refusal = Some(Refusal { command: "RCPT", to: "bad", reply });
    shop.expect_sent(4).await;
    shop.expect_pause(None).await;

    let refused = shop.server.state().refused;
    shop.sell("bad", 1).await;
    until("its refusal", WAIT_TIMEOUT, async || (shop.server.state().refused > refused).then_some(())).await;
    shop.sell("good", 1).await;
    let failed = until("its failure", WAIT_TIMEOUT, async || shop.outbox("failed").await.pop()).await;
    assert!(failed["to"] == "bad0@example.org" && text(&failed, "why").starts_with(reply), "{failed}");
    shop.expect_sent(5).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_expired_client_secret_and_a_refused_token_pause_sending() {
    let mut shop = Shop::open(Setup::nodes(1)).await;
    shop.server.state().is_secret_expired = true;
    shop.server.state().tokens_revoked = 1;
    shop.sell("buyer", 5).await;
    let pause = shop.expect_pause(Some("sign_in")).await;
    assert!(text(&pause, "reply").ends_with("AADSTS7000222: The provided client secret keys are expired."), "{pause}");
    assert!(shop.doctors_remedy(1, "AADSTS7000222").await.contains("OAuth client"));
    shop.server.state().is_secret_expired = false;
    shop.expect_sent(5).await;
    assert_eq!(shop.server.state().tokens_issued, 2, "the refused token was replaced");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_hourly_limit_keeps_room_for_tickets_under_the_next_leader() {
    let mut shop = Shop::open(Setup::nodes(3).slow_elections().with("mail", "letters_per_hour", 10)).await;
    shop.sell("early", 6).await;
    shop.expect_sent(6).await;
    let path = format!("/api/v1/showtimes/{}/messages", shop.sale.showtimes[0]);
    let mailing = json!({ "subject": "Late", "text": "We open late." });
    shop.cluster.call_as_staff(Call::post(&path, &mailing)).await.expect(201);
    shop.expect_sent(8).await;
    let leader = shop.cluster.leader().await;
    shop.cluster.node(leader).kill();
    shop.sell("late", 3).await;
    shop.expect_sent(10).await;
    let too_many = async || (shop.server.state().accepted.len() > 10).then(|| "the limit is exceeded".to_owned());
    never(Duration::from_secs(1), too_many).await;
    assert!(shop.server.state().accepted[8..].iter().all(|email| email.to.starts_with("late")));
}
