//! How the orders of `usher bench --years` are paid, and what happens to them afterwards.

use anyhow::Context as _;
use client::{RestClient, items, text};
use serde_json::{Value, json};

use super::orders::poll_order;
use super::setup;

const CARD_TOKEN: &str = "tok_4242424242424242";
const EXCHANGE_FEE: i64 = 200;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Story {
    Card,
    Cash,
    Invoice,
    /// A gift voucher from the desk pays a part, and a card the rest.
    GiftVoucher,
    /// The fee is paid by card.
    Exchange,
    /// One of the tickets is refunded as credit.
    Credit,
    /// One of the tickets is returned, and nobody buys its seat.
    Return,
}

impl Story {
    /// Of 100 orders, 78 are paid by card.
    const fn of(number: u64) -> Self {
        // The step spreads each kind over the performances.
        match number * 37 % 100 {
            0..60 => Self::Card,
            60..72 => Self::Cash,
            72..82 => Self::Invoice,
            82..86 => Self::GiftVoucher,
            86..93 => Self::Exchange,
            93..98 => Self::Credit,
            _ => Self::Return,
        }
    }
}

/// One order, which has two seats to itself.
pub(super) struct Sale<'a> {
    pub(super) number: u64,
    pub(super) showtime: &'a str,
    pub(super) first_seat: u32,
    pub(super) buyer: Value,
}

// Replies to idempotency keys are kept for a day of real time, which would here be the replies of all years. So no
// request has one.
impl Sale<'_> {
    async fn hold(&self, rest: &mut RestClient, seats: &[u32]) -> anyhow::Result<String> {
        let places: Vec<String> = seats.iter().map(|nth| setup::place_id(self.first_seat + nth)).collect();
        let path = format!("/api/v1/showtimes/{}/holds", self.showtime);
        Ok(text(&rest.post_without_key(&path, &json!({ "places": places })).await?, "id"))
    }

    pub(super) async fn make(&self, rest: &mut RestClient) -> anyhow::Result<()> {
        let story = Story::of(self.number);
        let hold = self.hold(rest, if story == Story::Exchange { &[0] } else { &[0, 1] }).await?;
        let order = json!({"holds": [hold], "payment": payment(rest, story).await?, "buyer": self.buyer});
        let mut order = rest.post_without_key("/api/v1/orders", &order).await?;
        let id = text(&order, "id");
        if text(&order, "state") != "paid" {
            order = poll_order(rest, &id, |order| (text(order, "state") == "paid").then(|| order.clone())).await?;
        }
        let ticket = text(items(&order, "tickets").first().context("an order has no tickets")?, "id");
        let (path, body) = match story {
            Story::Card | Story::Cash | Story::GiftVoucher => return Ok(()),
            Story::Invoice => {
                (format!("orders/{id}/payments"), json!({"tenders": [{"method": "transfer", "reference": id}]}))
            }
            Story::Credit => (format!("orders/{id}/refunds"), json!({"tickets": [ticket], "to_gift_voucher": true})),
            Story::Return => (format!("tickets/{ticket}/return"), json!({})),
            Story::Exchange => {
                let holds = [self.hold(rest, &[1]).await?];
                let body = json!({"tickets": [ticket], "holds": holds, "fee": EXCHANGE_FEE, "payment": by_card()});
                (format!("orders/{id}/exchanges"), body)
            }
        };
        rest.post_without_key(&format!("/api/v1/{path}"), &body).await?;
        if story == Story::Exchange {
            poll_order(rest, &id, |order| items(order, "exchanges").first().map(drop)).await?;
        }
        Ok(())
    }
}

fn by_card() -> Value {
    json!({"method": "mock", "token": CARD_TOKEN})
}

async fn payment(rest: &mut RestClient, story: Story) -> anyhow::Result<Value> {
    Ok(match story {
        Story::Card | Story::Exchange | Story::Credit | Story::Return => by_card(),
        Story::Cash => json!({"method": "box_office", "kind": "cash"}),
        Story::Invoice => json!({"method": "box_office", "tenders": [{"method": "invoice"}]}),
        Story::GiftVoucher => {
            let sale = json!({"gift": {"amount": 5_000}, "payment": {"method": "box_office", "kind": "cash"}});
            let order = rest.post_without_key("/api/v1/orders", &sale).await?;
            let code = order.pointer("/lines/0/gift/code").context("a gift voucher has no code")?;
            json!({"method": "mock", "token": CARD_TOKEN, "gift_vouchers": [code]})
        }
    })
}
