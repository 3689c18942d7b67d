//! `payments`: what does not get done by itself, and whether the provider's books say what the orders say.
//! Deliberately thin: everything but `compare` and `try-stripe` is a REST call.

use std::collections::BTreeMap;
use std::path::PathBuf;

use anyhow::Context;
use clap::Subcommand;
use client::{Address, Refused, Rest, items, table, text};
use serde_json::{Value, json};

use super::{Globals, catalogue, try_stripe};
use crate::config;
use crate::payments::stripe::{self, Mode, Stripe};

/// Lines of the provider's ledger asked for at a time.
const LEDGER_PAGE: usize = 100;

/// `usher payments …`
#[derive(Debug, Subcommand)]
pub(crate) enum PaymentsCommand {
    /// List open tasks for the payment provider.
    Tasks {
        /// Only those that keep failing.
        #[arg(long)]
        trouble: bool,
    },
    /// Retry a task now.
    Retry {
        /// The task's id.
        task: String,
    },
    /// Report the outcome of a task that keeps failing, after looking it up at the payment provider.
    Resolve {
        /// The task's id.
        task: String,
        /// The money was captured, the intent cancelled or the refund made.
        #[arg(long, conflicts_with = "not_done", required_unless_present = "not_done")]
        done: bool,
        /// It was not done and will not be.
        #[arg(long)]
        not_done: bool,
        /// A note for the order's history.
        #[arg(long, default_value = "")]
        note: String,
    },
    /// Compare the organization's orders with the payment provider's ledger, and fail if they differ.
    Compare {
        /// The payment provider's base URL.
        #[arg(long, value_name = "URL", required_unless_present = "stripe")]
        provider: Option<Address>,
        /// The payment provider is Stripe.
        #[arg(long)]
        stripe: bool,
        /// The file with the payment provider's API key.
        #[arg(long, value_name = "FILE")]
        provider_key_file: PathBuf,
        /// The organization's id. Needed if the key can see several organizations and its own has no orders yet.
        #[arg(long, value_name = "ID")]
        organization: Option<String>,
    },
    /// Try every call that Usher makes to Stripe, with a test key. Needs no cluster.
    TryStripe(try_stripe::TryArgs),
}

/// Where the provider's side of a comparison comes from.
enum Ledger {
    Generic(Box<Rest>),
    Stripe(Box<Stripe>),
}

impl Ledger {
    fn new(provider: Option<Address>, is_stripe: bool, key: &str) -> Result<Self, String> {
        let stripes: Address = stripe::API_URL.parse()?;
        match provider {
            Some(address) if !is_stripe && address != stripes => {
                Ok(Self::Generic(Box::new(Rest::new(address, Some(key)))))
            }
            address => Ok(Self::Stripe(Box::new(Stripe::new(address.unwrap_or(stripes), key, "")?))),
        }
    }

    /// Takes out the orders that are paid to another account than this one, and returns them.
    async fn select(&self, orders: &mut Vec<Value>) -> anyhow::Result<Vec<Value>> {
        let account_of =
            |order: &Value| Some((order.get("stripe_account")?.as_str()?.to_owned(), order["test"] == true));
        let mut this = None;
        if let Self::Stripe(stripe) = self
            && orders.iter().any(|order| account_of(order).is_some())
        {
            let account = stripe.account().await.map_err(anyhow::Error::msg)?;
            this = Some((account.into(), stripe.mode == Mode::Test));
        }
        // An account that no order names is taken for the cluster's.
        let this = this.filter(|this| orders.iter().any(|order| account_of(order).as_ref() == Some(this)));
        Ok(orders.extract_if(.., |order| account_of(order) != this).collect())
    }

    async fn read(self, organization: &str) -> anyhow::Result<BTreeMap<String, Money>> {
        match self {
            Self::Generic(mut provider) => ledger(&mut provider, organization).await,
            Self::Stripe(stripe) => {
                let lines = stripe.ledger(organization).await.map_err(anyhow::Error::msg)?.into_iter();
                Ok(lines
                    .map(|(order, (captured, refunded))| (order.to_string(), Money { captured, refunded }))
                    .collect())
            }
        }
    }
}

/// What one side says of an order's money, in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
struct Money {
    captured: i64,
    refunded: i64,
}

/// `usher payments …`
pub(super) async fn payments(command: PaymentsCommand, globals: &Globals) -> anyhow::Result<()> {
    let (mut rest, output) = (globals.rest(), globals.output());
    match command {
        PaymentsCommand::Tasks { trouble } => {
            let tasks = rest.list(if trouble { "/api/v1/tasks?state=trouble" } else { "/api/v1/tasks" }).await?;
            let head = ["id", "duty", "order", "since", "trouble"];
            let row = |task: &Value| {
                let mut row = catalogue::cells(task, &["id", "duty", "order", "since"]);
                row.push(text(&task["trouble"], "why"));
                row
            };
            let rows: Vec<_> = tasks.iter().map(row).collect();
            output.result(&Value::Array(tasks), || table(&head, &rows));
        }
        PaymentsCommand::Retry { task } => {
            let tried = rest.post_nothing(&format!("/api/v1/tasks/{task}/retry")).await?;
            output.result(&tried, || format!("retrying {task}"));
        }
        PaymentsCommand::Resolve { task, done, note, .. } => {
            let body = json!({ "done": done, "note": note });
            let resolved = rest.post(&format!("/api/v1/tasks/{task}/resolve"), &body).await?;
            output.result(&resolved, || format!("resolved {task} as {}", if done { "done" } else { "not done" }));
        }
        PaymentsCommand::Compare { provider, stripe, provider_key_file, organization } => {
            let key = config::read_secret("--provider-key-file", &provider_key_file).map_err(anyhow::Error::msg)?;
            let ledger = Ledger::new(provider, stripe, &key).map_err(Refused)?;
            let compared = compare(&mut rest, ledger, organization).await?;
            output.result(&compared, || written(&compared));
            let differences = items(&compared, "differences").len();
            if differences > 0 {
                return Err(Refused(format!("{differences} orders differ from the payment provider's ledger")).into());
            }
        }
        PaymentsCommand::TryStripe(args) => Box::pin(try_stripe::run(args, output)).await?,
    }
    Ok(())
}

/// The organization of the key: without orders the provider must know of none either, and is asked all the same.
async fn mine(rest: &mut Rest, orders: &[Value]) -> anyhow::Result<String> {
    if let Some(order) = orders.first() {
        return Ok(text(order, "organization"));
    }
    let seen = rest.list("/api/v1/organizations").await?;
    match seen.as_slice() {
        [one] => Ok(text(one, "id")),
        _ => Err(Refused(
            "there are no orders yet, and the key can see several organizations: choose one with --organization"
                .to_owned(),
        )
        .into()),
    }
}

async fn compare(rest: &mut Rest, provider: Ledger, organization: Option<String>) -> anyhow::Result<Value> {
    let mut orders = rest.list("/api/v1/orders").await?;
    let organization = match organization {
        Some(named) => named,
        None => mine(rest, &orders).await?,
    };
    let others = provider.select(&mut orders).await.context("the payment provider's account")?;
    // Their side is read second: what was captured meanwhile is theirs alone for a moment, and told as such.
    let mut theirs = provider.read(&organization).await.context("the payment provider's ledger")?;
    // An organization's own account may also be the cluster's.
    orders.extend(others.into_iter().filter(|order| theirs.contains_key(&text(order, "id"))));
    let (mut pending, mut sums, mut differences) = (0, Money::default(), Vec::new());
    for order in &orders {
        let id = text(order, "id");
        let ours = of_order(order);
        pending += u32::from(order["state"] == "pending");
        sums.captured += ours.captured;
        sums.refunded += ours.refunded;
        let said = theirs.remove(&id).unwrap_or_default();
        if said != ours {
            differences.push(difference(&id, ours, said));
        }
    }
    let unknown = theirs.into_iter().filter(|(_, said)| *said != Money::default());
    differences.extend(unknown.map(|(id, said)| difference(&id, Money::default(), said)));
    Ok(json!({ "orders": orders.len(), "pending": pending, "captured": sums.captured, "refunded": sums.refunded,
        "differences": differences }))
}

fn difference(order: &str, ours: Money, theirs: Money) -> Value {
    let side = |money: Money| json!({ "captured": money.captured, "refunded": money.refunded });
    json!({ "order": order, "ours": side(ours), "theirs": side(theirs) })
}

/// What the provider captured for an order and gave back, as the order tells it.
fn of_order(order: &Value) -> Money {
    let amount = |value: &Value| value["amount"].as_i64().unwrap_or(0);
    // Only a payment by the provider has an id.
    let by_provider = items(order, "payments").iter().filter(|payment| payment["id"].is_string());
    let captured: i64 = by_provider.clone().map(|payment| amount(&payment["captured"])).sum();
    let done = items(order, "refunds").iter().filter(|refund| refund["state"] == "done");
    let to_vouchers = |refund: &Value| items(refund, "credited").iter().map(|one| amount(&one["amount"])).sum::<i64>();
    let in_money = done.map(|refund| amount(&refund["amount"]) - to_vouchers(refund));
    let refunded = if by_provider.count() > 0 { in_money.sum() } else { 0 };
    Money { captured, refunded }
}

/// The provider's ledger by order, for one organization.
async fn ledger(provider: &mut Rest, organization: &str) -> anyhow::Result<BTreeMap<String, Money>> {
    let mut all = BTreeMap::new();
    let mut after = String::new();
    loop {
        let page = provider.get(&format!("/v1/ledger?limit={LEDGER_PAGE}{after}")).await?;
        let lines = items(&page, "data");
        for line in lines.iter().filter(|line| text(&line["metadata"], "organization") == organization) {
            let of: &mut Money = all.entry(text(&line["metadata"], "order")).or_default();
            of.captured += line["captured"].as_i64().unwrap_or(0);
            of.refunded += line["refunded"].as_i64().unwrap_or(0);
        }
        match lines.last().filter(|_| text(&page, "has_more") == "true") {
            Some(last) => after = format!("&after={}", text(last, "payment_intent")),
            None => return Ok(all),
        }
    }
}

fn written(compared: &Value) -> String {
    let differences = items(compared, "differences");
    let mut lines = vec![format!(
        "{} orders ({} pending), captured {}, refunded {} in minor units: {}",
        compared["orders"],
        compared["pending"],
        compared["captured"],
        compared["refunded"],
        if differences.is_empty() {
            "the payment provider's ledger matches"
        } else {
            "the payment provider's ledger differs for"
        }
    )];
    lines.extend(differences.iter().map(|of| {
        let side = |name: &str| {
            let money = of.get(name).unwrap_or(&Value::Null);
            format!("captured {} refunded {}", text(money, "captured"), text(money, "refunded"))
        };
        format!("  {}: orders {}, ledger {}", text(of, "order"), side("ours"), side("theirs"))
    }));
    lines.join("\n")
}
