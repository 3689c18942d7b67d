//! A member for each round, who joins with a ticket, drinks and a donation, pays the member's price, and
//! gains a household.

use serde_json::{Value, json};

use tests::fixture::text;
use tests::harness::Cluster;
use tests::http::Call;

use super::{Records, cash_sale, euros};

impl Records {
    pub(super) async fn add_member(&mut self, cluster: &Cluster, through: usize) {
        let (round, event) = (self.round, self.stage.event.clone());
        let holds = format!("/api/v1/showtimes/{}/holds", self.stage.showtimes[0]);
        let seats = [7, 8].map(|nth| self.place(nth).to_owned());
        let mut create = async |path: &str, body: Value| {
            self.send_as_staff(cluster, through, Call::post(path, &body)).await.expect(201)
        };
        let name = format!("Round {round}");

        let scheme =
            json!({ "name": name, "price": euros(3_000), "vat_rate": 0, "discount": { "basis_points": 2_000 } });
        let scheme = create("/api/v1/membership-schemes", scheme).await;
        assert_eq!(scheme["vat_rate_chosen"], true);
        let wine = json!({ "name": name, "price": euros(600), "vat_rate": 1_900, "stock": 5, "events": [event] });
        let wine = create("/api/v1/extras", wine).await;
        let fund = create("/api/v1/funds", json!({ "name": name })).await;

        let held =
            create(&holds, json!({ "places": [seats[0]], "extras": [{ "id": wine["id"], "quantity": 2 }] })).await;
        let mut sale = cash_sale(&held, &format!("member-{round}"));
        sale["memberships"] = json!([{ "scheme": scheme["id"] }]);
        sale["donations"] = json!([{ "fund": fund["id"], "amount": 500 }]);
        let joined = create("/api/v1/orders", sale).await;
        // A seat costs 45.00 and a fee of 2.50.
        assert_eq!(joined["total"]["amount"], 4_750 + 2 * 600 + 3_000 + 500, "{joined}");

        let held = create(&holds, json!({ "places": [seats[1]], "customer": joined["customer"] })).await;
        let as_member = create("/api/v1/orders", cash_sale(&held, &format!("member-{round}"))).await;
        assert_eq!(as_member["total"]["amount"], 3_600 + 250, "{as_member}");

        let partner = json!({ "name": format!("Partner {round}"), "number": format!("P-{round}"),
            "household": joined["customer"] });
        let partner = create("/api/v1/customers", partner).await;

        self.orders.extend([&joined, &as_member].map(|order| text(order, "id")));
        self.paths.extend([
            format!("/api/v1/membership-schemes/{}", text(&scheme, "id")),
            format!("/api/v1/memberships?customer={}", text(&joined, "customer")),
            format!("/api/v1/customers/{}", text(&partner, "id")),
            format!("/api/v1/extras/{}", text(&wine, "id")),
        ]);
    }
}
