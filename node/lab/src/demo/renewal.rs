//! Puts the demo's next season into renewal: its subscribers are rolled over, more are imported, and some have
//! answered.

use anyhow::Context as _;
use client::{RestClient, items, text};
use serde_json::{Value, json};

use super::sales::FIRST_NAMES;

/// The phases, in days from the start of the demo.
const ANSWER_DAY: u64 = 21;
const SWAPS_DAY: u64 = 35;
pub(super) const NEW_SUBSCRIBERS_DAY: u64 = 50;
pub(super) const SINGLE_TICKETS_DAY: u64 = 80;

const LAST_NAMES: [&str; 4] = ["Eder", "Lindqvist", "Karaca", "Moravec"];
/// The imported couples sit in these rows, six in each.
const ROWS: [&str; 4] = ["M", "N", "P", "Q"];
const COUPLES: usize = 24;
/// The couples from this one on have no e-mail address.
const FIRST_BY_POST: usize = 22;
/// Who wants whose seats: a direct swap, and a chain that begins with the seats of `ENDS`.
const WISHES: [(usize, usize); 4] = [(0, 7), (7, 0), (13, 3), (19, 13)];
const WANTS_PREMIUM: usize = 21;
const ENDS: usize = 3;
const PAUSES: usize = 16;
const KEEP: [usize; 11] = [1, 2, 4, 5, 6, 8, 10, 11, 14, 17, 20];

pub(super) fn time(now_s: u64, day: u64) -> String {
    format!("{}T09:00:00Z", client::date_after_days(now_s, day))
}

fn name(couple: usize) -> String {
    let pick = |names: &[&'static str]| names.get(couple % names.len()).copied().unwrap_or_default();
    format!("{} {}", pick(&FIRST_NAMES), pick(&LAST_NAMES))
}

fn details(couple: usize) -> Value {
    let email =
        (couple < FIRST_BY_POST).then(|| format!("{}@example.com", name(couple).to_lowercase().replace(' ', ".")));
    json!({"name": name(couple), "emails": Vec::from_iter(email), "postal_address": format!("Mustergasse {}\n1020 Wien", couple + 1)})
}

/// The ids of the packages.
pub(super) struct Seasons {
    pub(super) this: String,
    pub(super) next: String,
}

impl Seasons {
    async fn await_work(&self, rest: &mut RestClient) -> anyhow::Result<()> {
        while rest.get(&format!("/api/v1/packages/{}/renewal", self.next)).await?.get("progress").is_some() {
            tokio::time::sleep(std::time::Duration::from_millis(100)).await;
        }
        Ok(())
    }

    pub(super) async fn renew(&self, rest: &mut RestClient, now_s: u64) -> anyhow::Result<()> {
        let path = |resource: &str| format!("/api/v1/packages/{}/{resource}", self.next);
        let seat = |nth: usize| {
            let (couple, row) = (nth / 2, ROWS.get(nth / 12));
            let (seat, since) = ((107 + nth % 12).to_string(), (2001 + couple).to_string());
            json!({"details": details(couple), "section": "Stalls centre", "row": row, "seat": seat, "since": since})
        };
        rest.post_with_key(&path("rollover"), &json!({"from": self.this}), "demo-rollover").await?;
        self.await_work(rest).await?;
        rest.post(&path("subscriber-imports"), &json!({"subscribers": (0..2 * COUPLES).map(seat).collect::<Vec<_>>()}))
            .await?;
        let terms = json!({"answer_by": time(now_s, ANSWER_DAY), "swaps_until": time(now_s, SWAPS_DAY)});
        rest.put(&path("renewal"), &terms).await?;
        self.await_work(rest).await?;

        let rights = rest.get(&format!("/api/v1/seat-rights?package={}&limit=100", self.next)).await?;
        let right =
            |couple| items(&rights, "items").iter().find(|one| text(one, "name") == name(couple)).context("no right");
        let mut answers = vec![(ENDS, json!({"decision": "end"})), (PAUSES, json!({"decision": "pause"}))];
        for (couple, other) in WISHES {
            let places: Vec<_> = items(right(other)?, "seats").iter().map(|seat| text(seat, "place")).collect();
            answers.push((couple, json!({"decision": "move", "wishes": [{"places": places}, {"tier": "premium"}]})));
        }
        answers.push((WANTS_PREMIUM, json!({"decision": "move", "wishes": [{"tier": "premium"}]})));
        for (couple, answer) in answers {
            let id = text(right(couple)?, "id");
            rest.post_with_key(&format!("/api/v1/seat-rights/{id}/answer"), &answer, &format!("demo-answer-{id}"))
                .await?;
        }
        for couple in KEEP {
            let (right, payment) = (right(couple)?, json!({"method": "box_office", "tenders": [{"method": "card"}]}));
            let (id, buyer) = (text(right, "id"), json!({"name": name(couple), "email": text(right, "email")}));
            let hold = rest
                .post_with_key(&format!("/api/v1/seat-rights/{id}/holds"), &json!({}), &format!("demo-hold-{id}"))
                .await?;
            let order = json!({"holds": [text(&hold, "id")], "buyer": buyer, "payment": payment});
            rest.post_with_key("/api/v1/orders", &order, &format!("demo-order-{id}")).await?;
        }
        for newcomer in COUPLES..COUPLES + 2 {
            let customer = rest
                .post_with_key("/api/v1/customers", &details(newcomer), &format!("demo-newcomer-{newcomer}"))
                .await?;
            let wanted = json!({"customer": text(&customer, "id"), "quantity": 2});
            rest.post_with_key(&path("waitlist"), &wanted, &format!("demo-waits-{newcomer}")).await?;
        }
        Ok(())
    }
}
