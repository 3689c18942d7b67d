//! The demo's sales of the past weeks: tickets at the desk, a promo code, reservations, invoices, bank transfers,
//! subscriptions, extras, donations and a gift voucher. Each sale is planned for a day, and made when the demo's clock
//! shows that day.

use anyhow::Context as _;
use client::{RestClient, items, text};
use serde_json::{Value, json};

use super::HISTORY_DAYS;

/// Takes 10% off in every organization.
pub(super) const PROMO_CODE: &str = "WELCOME10";
const TICKETS_PER_ORDER: u64 = 10;
const GIFT_CENTS: i64 = 5_000;
pub(super) const FIRST_NAMES: [&str; 7] = ["Ilse", "Tobias", "Selin", "Henrik", "Marlene", "Kerem", "Paula"];
const LAST_NAMES: [&str; 6] = ["Haberl", "Brandl", "Aydemir", "Petersen", "Novotny", "Whitlock"];

#[derive(Debug, Clone, Copy)]
enum SaleKind {
    Cash,
    Card,
    PromoCode,
    Reservation,
    Invoice { school: &'static str, is_paid: bool },
    Transfer { is_paid: bool },
    GiftVoucher,
    Subscription { tier: &'static str },
    Basket { extras: usize, donation: Option<i64> },
}

/// The days ago, kind and number of tickets of the sales that every organization has.
const DESK_EXAMPLES: [(u64, SaleKind, u64); 6] = [
    (20, SaleKind::Invoice { school: "Lindenschule", is_paid: true }, 10),
    (9, SaleKind::PromoCode, 2),
    (6, SaleKind::Reservation, 4),
    (5, SaleKind::Invoice { school: "Gymnasium am Park", is_paid: false }, 8),
    (2, SaleKind::PromoCode, 3),
    (1, SaleKind::Reservation, 2),
];
/// The same for organizations with a bank account.
const TRANSFER_EXAMPLES: [(u64, SaleKind, u64); 3] = [
    (12, SaleKind::Transfer { is_paid: true }, 2),
    (3, SaleKind::GiftVoucher, 0),
    (1, SaleKind::Transfer { is_paid: false }, 4),
];

/// The days ago, price tier and number of seats of the subscriptions sold.
const SUBSCRIBERS: [(u64, &str, u64); 6] =
    [(26, "premium", 2), (24, "stalls", 2), (22, "circle", 1), (17, "stalls", 3), (11, "circle", 2), (4, "upper", 2)];

/// The days ago, tickets, kinds of extra and donation of the orders that have more than tickets.
const BASKETS: [(u64, u64, usize, Option<i64>); 6] = [
    (18, 2, 3, Some(1_200)),
    (14, 2, 1, None),
    (10, 4, 3, None),
    (7, 1, 2, Some(300)),
    (3, 2, 3, Some(600)),
    (1, 3, 1, None),
];

struct Sale {
    days_ago: u64,
    /// The id of a showtime, or of a package for a subscription.
    subject: String,
    kind: SaleKind,
    tickets: u64,
}

/// The planned sales of one organization.
pub(super) struct SalesPlan {
    organization: String,
    sales: Vec<Sale>,
    /// As the API returned them.
    pub(super) extras: Vec<Value>,
    pub(super) funds: Vec<String>,
}

impl SalesPlan {
    pub(super) const fn new(organization: String) -> Self {
        Self { organization, sales: Vec::new(), extras: Vec::new(), funds: Vec::new() }
    }

    /// Plans the sale of this many tickets at the desk.
    pub(super) fn add_tickets(&mut self, showtime: &str, tickets: u64) {
        let (orders, stagger) = (tickets.div_ceil(TICKETS_PER_ORDER), self.sales.len() as u64);
        for n in 0..orders {
            self.sales.push(Sale {
                days_ago: order_days_ago(n, orders, stagger),
                subject: showtime.to_owned(),
                kind: if n % 3 == 0 { SaleKind::Cash } else { SaleKind::Card },
                tickets: (tickets - n * TICKETS_PER_ORDER).min(TICKETS_PER_ORDER),
            });
        }
    }

    /// Plans examples of the other kinds of sale.
    pub(super) fn add_examples(&mut self, showtime: &str, has_bank_account: bool) {
        let transfers = TRANSFER_EXAMPLES.into_iter().filter(|_| has_bank_account);
        for (days_ago, kind, tickets) in DESK_EXAMPLES.into_iter().chain(transfers) {
            self.sales.push(Sale { days_ago, subject: showtime.to_owned(), kind, tickets });
        }
    }

    pub(super) fn add_subscribers(&mut self, package: &str) {
        for (days_ago, tier, tickets) in SUBSCRIBERS {
            self.sales.push(Sale {
                days_ago,
                subject: package.to_owned(),
                kind: SaleKind::Subscription { tier },
                tickets,
            });
        }
    }

    pub(super) fn add_baskets(&mut self, showtime: &str) {
        for (days_ago, tickets, extras, donation) in BASKETS {
            let kind = SaleKind::Basket { extras, donation };
            self.sales.push(Sale { days_ago, subject: showtime.to_owned(), kind, tickets });
        }
    }

    /// Makes the sales that are planned for this day.
    pub(super) async fn sell(&self, rest: &mut RestClient, days_ago: u64) -> anyhow::Result<()> {
        for (number, sale) in self.sales.iter().enumerate().filter(|(_, sale)| sale.days_ago == days_ago) {
            let mut seller = SaleRequests { rest: &mut *rest, sale, number };
            seller.send(self).await.with_context(|| format!("sale {number}, {:?}", sale.kind))?;
        }
        Ok(())
    }
}

/// How long ago the `n`th of a showtime's `orders` was placed. Sales pick up towards the present, and `stagger` keeps
/// showtimes from all selling on the same days.
pub(super) const fn order_days_ago(n: u64, orders: u64, stagger: u64) -> u64 {
    const STEPS: u64 = 7;
    let (age, whole) = ((orders - 1 - n) * STEPS + stagger % STEPS, orders * STEPS);
    HISTORY_DAYS * age * (age + whole) / (2 * whole * whole)
}

/// Sends the requests of one sale.
struct SaleRequests<'a> {
    rest: &'a mut RestClient,
    sale: &'a Sale,
    number: usize,
}

impl SaleRequests<'_> {
    async fn send(&mut self, plan: &SalesPlan) -> anyhow::Result<()> {
        let name = self.buyer_name();
        let at_desk = json!({"name": name});
        let online = json!({"name": name, "email": format!("{}@example.com", name.to_lowercase().replace(' ', "."))});
        let tender = |method: &str| json!({"method": "box_office", "tenders": [{"method": method}]});
        let transfer = json!({"method": "transfer"});
        match self.sale.kind {
            SaleKind::Cash => {
                self.order(at_desk, json!({"method": "box_office", "kind": "cash"})).await?;
            }
            SaleKind::PromoCode => {
                // These numbers are reserved for fiction.
                let phone = format!("+44 7700 900{:03}", self.number % 1_000);
                self.order(json!({"name": name, "phone": phone}), tender("card")).await?;
            }
            SaleKind::Card => {
                self.order(at_desk, tender("card")).await?;
            }
            SaleKind::Subscription { .. } => {
                self.order(online, tender("card")).await?;
            }
            SaleKind::Basket { extras, donation } => {
                let extras: Vec<_> = plan.extras.iter().take(extras).map(|extra| self.choose(extra)).collect();
                let donation = plan.funds.first().zip(donation);
                let donations = Vec::from_iter(donation.map(|(fund, amount)| json!({"fund": fund, "amount": amount})));
                let order = json!({
                    "holds": [self.hold().await?], "buyer": online, "payment": tender("card"),
                    "extras": extras, "donations": donations,
                });
                self.post("orders", order).await?;
            }
            SaleKind::Reservation => {
                let hold = self.hold().await?;
                self.post("reservations", json!({"hold": hold, "name": name, "note": "Booked by phone"})).await?;
            }
            SaleKind::Invoice { school, is_paid } => {
                let id = text(&self.order(json!({"name": school}), tender("invoice")).await?, "id");
                let buyer = json!({"name": school, "address": "Schulweg 4\n12345 Musterstadt"});
                self.post(&format!("orders/{id}/invoices"), json!({"buyer": buyer})).await?;
                if is_paid {
                    self.post(&format!("orders/{id}/payments"), json!({"tenders": [{"method": "transfer"}]})).await?;
                }
            }
            SaleKind::Transfer { is_paid } => {
                let order = self.order(online, transfer).await?;
                if is_paid {
                    self.receive_transfer(&order).await?;
                }
            }
            SaleKind::GiftVoucher => {
                let body = json!({
                    "organization": plan.organization, "amount": GIFT_CENTS, "message": "Happy birthday!",
                    "buyer": online, "payment": transfer,
                });
                let ordered = self.post("gift-orders", body).await?;
                self.receive_transfer(ordered.get("order").context("no order")?).await?;
            }
        }
        Ok(())
    }

    /// A party takes one of what is scarce, and otherwise one for each ticket.
    fn choose(&self, extra: &Value) -> Value {
        let variant = items(extra, "variants").iter().cycle().nth(self.number).map(|variant| text(variant, "name"));
        let quantity = if extra.get("stock").is_some_and(Value::is_u64) { 1 } else { self.sale.tickets };
        json!({"id": text(extra, "id"), "variant": variant, "quantity": quantity})
    }

    fn buyer_name(&self) -> String {
        let pick = |names: &[&'static str]| names.get(self.number % names.len()).copied().unwrap_or_default();
        format!("{} {}", pick(&FIRST_NAMES), pick(&LAST_NAMES))
    }

    async fn hold(&mut self) -> anyhow::Result<String> {
        let voucher = matches!(self.sale.kind, SaleKind::PromoCode).then_some(PROMO_CODE);
        let quantity = self.sale.tickets;
        let (collection, wanted) = if let SaleKind::Subscription { tier } = self.sale.kind {
            ("packages", json!({"best_available": {"quantity": quantity, "tier": tier}}))
        } else {
            ("showtimes", json!({"best_available": {"quantity": quantity}, "voucher": voucher}))
        };
        Ok(text(&self.post(&format!("{collection}/{}/holds", self.sale.subject), wanted).await?, "id"))
    }

    async fn order(&mut self, buyer: Value, payment: Value) -> anyhow::Result<Value> {
        let hold = self.hold().await?;
        self.post("orders", json!({"holds": [hold], "buyer": buyer, "payment": payment})).await
    }

    async fn receive_transfer(&mut self, order: &Value) -> anyhow::Result<()> {
        let amount = order.pointer("/total/amount").and_then(Value::as_i64).context("no total")?;
        self.post("bank-credits", json!({"order": text(order, "id"), "amount": amount})).await?;
        Ok(())
    }

    /// A sale posts to each resource at most once, so that name completes the idempotency key.
    async fn post(&mut self, path: &str, body: Value) -> anyhow::Result<Value> {
        let resource = path.rsplit('/').next().unwrap_or(path);
        let key = format!("demo-{resource}-{}-{}", self.number, self.sale.subject);
        Ok(self.rest.post_with_key(&format!("/api/v1/{path}"), &body, &key).await?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tickets_are_sold_in_order_over_the_past_weeks() {
        let mut plan = SalesPlan::new(String::new());
        plan.add_tickets("showtime", 195);
        let days: Vec<u64> = plan.sales.iter().map(|sale| sale.days_ago).collect();
        assert_eq!(plan.sales.iter().map(|sale| sale.tickets).sum::<u64>(), 195);
        assert!(days.iter().rev().is_sorted(), "{days:?}");
        assert!((21..=HISTORY_DAYS).contains(&days[0]) && days.last() == Some(&0), "{days:?}");
    }
}
