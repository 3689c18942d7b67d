//! Two subscribers for each round, who are rolled over to the next season. One renews, and the other pauses.

use serde_json::{Value, json};

use tests::fixture::text;
use tests::harness::{Cluster, WAIT_TIMEOUT};
use tests::http::Call;
use tests::waiting::until;

use super::{Records, cash_sale, euros, put};

impl Records {
    pub(super) async fn add_subscriber(&mut self, cluster: &Cluster, through: usize) {
        let this_season = self.add_package(cluster, through, 2031).await;
        let next_season = self.add_package(cluster, through, 2032).await;
        let (round, seats) = (self.round, [0, 1].map(|nth| self.place(nth).to_owned()));
        let holds = format!("/api/v1/packages/{this_season}/holds");
        let rights = format!("/api/v1/seat-rights?package={next_season}");
        let renewal = format!("/api/v1/packages/{next_season}/renewal");
        let mut send = async |call: Call, status| self.send_as_staff(cluster, through, call).await.expect(status);

        let mut orders = Vec::new();
        for (place, name) in seats.iter().zip(["renewing", "pausing"]) {
            let held = send(Call::post(&holds, &json!({ "places": [place] })), 201).await;
            orders.push(send(Call::post("/api/v1/orders", &cash_sale(&held, &format!("{name}-{round}"))), 201).await);
        }

        // The leader rolls over and invites in steps of its own.
        let mut await_rights = async |call: Call, state: &str| {
            send(call, 200).await;
            let are_ready = async || {
                let page = send(Call::get(&format!("{rights}&state={state}")), 200).await;
                let is_idle = send(Call::get(&renewal), 200).await["progress"].is_null();
                page["items"].as_array().cloned().filter(|items| items.len() == 2 && is_idle)
            };
            until(&format!("both rights are {state}"), WAIT_TIMEOUT, are_ready).await
        };
        let rollover = Call::post(&format!("/api/v1/packages/{next_season}/rollover"), &json!({ "from": this_season }));
        await_rights(rollover, "draft").await;
        let open = await_rights(put(&renewal, &json!({ "answer_by": "2031-12-01T00:00:00Z" })), "open").await;

        let path_of = |order: &Value| {
            let right = open.iter().find(|right| right["customer"] == order["customer"]).unwrap();
            format!("/api/v1/seat-rights/{}", text(right, "id"))
        };
        let (renewing, pausing) = (path_of(&orders[0]), path_of(&orders[1]));
        let held = send(Call::new("POST", &format!("{renewing}/holds")), 201).await;
        let renewed = send(Call::post("/api/v1/orders", &cash_sale(&held, &format!("renewing-{round}"))), 201).await;
        assert_eq!(renewed["total"]["amount"], 6_000, "{renewed}");
        assert_eq!(send(Call::get(&renewing), 200).await["state"], "kept");
        let pause = Call::post(&format!("{pausing}/answer"), &json!({ "decision": "pause" }));
        assert_eq!(send(pause, 200).await["state"], "paused");

        self.orders.extend(orders.iter().chain([&renewed]).map(|order| text(order, "id")));
        self.paths.extend([this_season, next_season].map(|id| format!("/api/v1/season-tickets?package={id}")));
        self.paths.extend([rights, renewal]);
    }

    /// Puts two new dates in the autumn of this year on sale as a package for 60.00, and returns its id.
    async fn add_package(&mut self, cluster: &Cluster, through: usize, year: u32) -> String {
        let (round, plan) = (self.round, self.stage.plan.clone());
        let path = format!("/api/v1/events/{}/showtimes", self.stage.event);
        let mut create = async |path: &str, body: Value| {
            self.send_as_staff(cluster, through, Call::post(path, &body)).await.expect(201)
        };
        let tiers =
            json!([{ "id": "all", "name": "All", "price": euros(4_500), "categories": ["Stalls", "Standing"] }]);
        let mut dates = Vec::new();
        for month in [10, 11] {
            let starts_at = format!("{year}-{month}-{round:02}T18:00:00Z");
            let date = json!({ "plan": plan, "starts_at": starts_at, "price_tiers": tiers, "state": "on_sale" });
            dates.push(text(&create(&path, date).await, "id"));
        }
        let package = json!({ "name": format!("Round {round}, {year}"), "showtimes": dates, "state": "on_sale",
            "prices": [{ "tier": "all", "price": euros(6_000) }] });
        text(&create("/api/v1/packages", package).await, "id")
    }
}
