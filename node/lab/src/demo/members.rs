//! The demo's membership schemes, with members whose periods end throughout the year, and the presales for them.

use client::{RestClient, text};
use serde_json::{Value, json};

use super::sales::FIRST_NAMES;

const LAST_NAMES: [&str; 3] = ["Gruber", "Sandoval", "Yalçın"];
const MEMBERS: u64 = 18;

/// `showtimes` are those that are not on sale yet. The first scheme's members can book them already.
pub(super) async fn seed(
    rest: &mut RestClient,
    schemes: &[Value],
    showtimes: &[String],
    now_s: u64,
) -> anyhow::Result<()> {
    for (nth, scheme) in schemes.iter().enumerate() {
        let key = format!("demo-scheme-{nth}");
        let id = text(&rest.post_with_key("/api/v1/membership-schemes", scheme, &key).await?, "id");
        let names = FIRST_NAMES.iter().cycle().zip(LAST_NAMES.iter().cycle());
        let member = |(number, (first, last)): (u64, (&&str, &&str))| {
            let email = format!("{}.member{number}@example.com", first.to_lowercase());
            let details = json!({"name": format!("{first} {last}"), "emails": [email]});
            json!({"details": details, "valid_until": client::date_after_days(now_s, 9 + 20 * number)})
        };
        let members: Vec<_> = (0..if nth == 0 { MEMBERS } else { 2 }).zip(names).map(member).collect();
        rest.post(&format!("/api/v1/membership-schemes/{id}/imports"), &json!({"members": members})).await?;
        let presales =
            json!({"presales": [{"scheme": id, "from": format!("{}T00:00:00Z", client::date_after_days(now_s, 0))}]});
        for showtime in showtimes.iter().filter(|_| nth == 0) {
            rest.patch(&format!("/api/v1/showtimes/{showtime}"), &presales).await?;
        }
    }
    Ok(())
}
