//! A customer for each round, who is merged with a duplicate, exchanges tickets and returns one for resale.

use serde_json::{Value, json};

use tests::fixture::{hold, text};
use tests::harness::{Cluster, unique_key};
use tests::http::Call;

use super::{Records, cash_sale};

impl Records {
    pub(super) async fn add_customer(&mut self, cluster: &Cluster, through: usize) {
        let (round, showtime, area) = (self.round, self.stage.showtimes[0].clone(), self.stage.area.clone());
        let seats = [4, 5, 6].map(|nth| self.place(nth).to_owned());
        let mut send = async |call: Call, status| self.send_as_staff(cluster, through, call).await.expect(status);
        let hold_seat = |nth: usize| hold(&showtime, &[&seats[nth]], &unique_key());
        let cash = json!({ "method": "box_office", "kind": "cash" });
        let sale =
            |held: &Value, name: &str| Call::post("/api/v1/orders", &cash_sale(held, &format!("{name}-{round}")));

        let held = send(hold_seat(0), 201).await;
        send(Call::patch(&format!("/api/v1/holds/{}", text(&held, "id")), &json!({ "places": seats[..2] })), 200).await;
        let order = send(sale(&held, "regular"), 201).await;
        let order_path = format!("/api/v1/orders/{}", text(&order, "id"));
        let exchanges = format!("{order_path}/exchanges");

        // A seat costs 47.50 with its fee, and standing 25.00.
        let standing = json!({ "areas": [{ "area": area, "quantity": 1 }] });
        let held = send(Call::post(&format!("/api/v1/showtimes/{showtime}/holds"), &standing), 201).await;
        let cheaper = json!({ "tickets": [order["tickets"][0]["id"]], "holds": [held["id"]],
            "expected_difference": -2_250, "lower_price": "credit" });
        let changed = send(Call::post(&exchanges, &cheaper), 201).await;
        let held = send(hold_seat(2), 201).await;
        let dearer = json!({ "tickets": [changed["tickets"][2]["id"]], "holds": [held["id"]],
            "expected_difference": 2_250, "payment": cash });
        send(Call::post(&exchanges, &dearer), 201).await;

        send(Call::new("POST", &format!("/api/v1/tickets/{}/return", text(&order["tickets"][1], "id"))), 200).await;
        let held = send(hold_seat(1), 201).await;
        let resold = send(sale(&held, "duplicate"), 201).await;
        assert_eq!(send(Call::get(&order_path), 200).await["tickets"][1]["resale"], "sold");

        let [customer, duplicate] = [&order, &resold].map(|order| text(order, "customer"));
        let refusal = json!({ "channel": "email", "granted": false });
        send(Call::post(&format!("/api/v1/customers/{duplicate}/consents"), &refusal), 200).await;
        send(Call::new("PUT", &format!("/api/v1/customers/{customer}/merges/{duplicate}")), 200).await;
        let merged = send(Call::get(&format!("/api/v1/customers/{customer}")), 200).await;
        assert_eq!(merged["totals"]["orders"], 2, "{merged}");
        assert_eq!(merged["totals"]["credit"][0]["amount"], 2_250, "{merged}");
        assert_eq!(merged["consents"][0]["state"], "refused", "{merged}");

        self.orders.extend([&order, &resold].map(|order| text(order, "id")));
        self.paths.push(format!("/api/v1/customers/{customer}"));
    }
}
