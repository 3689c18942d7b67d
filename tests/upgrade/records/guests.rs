//! A guest for each round, who is admitted by mistake.

use serde_json::json;

use tests::fixture::text;
use tests::harness::Cluster;
use tests::http::Call;

use super::Records;

impl Records {
    pub(super) async fn add_guest(&mut self, cluster: &Cluster, through: usize) {
        let showtime_path = format!("/api/v1/showtimes/{}", self.stage.showtimes[0]);
        let list_path = format!("{showtime_path}/guest-list");
        let new_guests = json!({ "text": format!("Guest {} +1", "I".repeat(self.round)), "reason": "Band" });
        let mut send = async |call: Call| self.send_as_staff(cluster, through, call).await.expect(200);
        assert_eq!(send(Call::post(&list_path, &new_guests)).await["lines"][0]["outcome"], "added");

        let listed = send(Call::get(&list_path)).await;
        let order = text(listed["items"].as_array().unwrap().last().unwrap(), "order");
        let ticket = text(&send(Call::get(&format!("/api/v1/orders/{order}"))).await["tickets"][0], "id");
        let ticket_path = format!("/api/v1/tickets/{ticket}");
        let scan = json!({ "code": send(Call::get(&ticket_path)).await["code"], "gate": "A" });
        assert_eq!(send(Call::post(&format!("{showtime_path}/scans"), &scan)).await["verdict"], "admitted");
        let undone = self.send_as_staff(cluster, through, Call::delete(&format!("{ticket_path}/admission"))).await;
        assert_eq!(undone.status / 100, 2, "{}", undone.summary());

        self.orders.push(order);
        self.paths.push(list_path);
    }
}
