//! `usher payments`: handles payment tasks that keep failing, and compares orders with the provider's ledger. Only
//! `compare` and `try-stripe` call the provider; the other commands are REST calls.

use std::collections::BTreeMap;
use std::path::PathBuf;

use anyhow::Context;
use booking::finance::merchants::disputes::DASHBOARD_REFUND;
use clap::Subcommand;
use client::{Address, NegativeResult, RestClient, items, percent_encode, table, text};
use serde_json::{Value, json};

use super::{Globals, catalogue, try_stripe};
use crate::config;
use crate::payments::stripe::{self, Mode, Stripe};

/// Ledger lines requested per page.
const LEDGER_PAGE_SIZE: usize = 100;

/// The subcommands of `usher payments`.
#[derive(Debug, Subcommand)]
pub(crate) enum PaymentsCommand {
    /// List open tasks for the payment provider.
    Tasks {
        /// Only tasks that keep failing.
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
        /// The task was not done and will not be.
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
    TryStripe(try_stripe::TryStripeArgs),
}

/// The client that reads the provider's ledger for `usher payments compare`.
enum Ledger {
    Generic(Box<RestClient>),
    Stripe(Box<Stripe>),
}

impl Ledger {
    fn new(provider: Option<Address>, is_stripe: bool, key: &str) -> anyhow::Result<Self> {
        let stripe_address: Address = stripe::API_URL.parse()?;
        match provider {
            Some(address) if !is_stripe && address != stripe_address => {
                Ok(Self::Generic(Box::new(RestClient::new(address, Some(key)))))
            }
            address => Ok(Self::Stripe(Box::new(Stripe::new(address.unwrap_or(stripe_address), key, "")?))),
        }
    }

    /// Removes the orders that are paid to a different account, and returns them.
    async fn split_off_other_accounts(&self, orders: &mut Vec<Value>) -> anyhow::Result<Vec<Value>> {
        let account_of =
            |order: &Value| Some((order.get("stripe_account")?.as_str()?.to_owned(), order["test"] == true));
        let mut this_account = None;
        if let Self::Stripe(stripe) = self
            && orders.iter().any(|order| account_of(order).is_some())
        {
            let account = stripe.account().await.map_err(anyhow::Error::msg)?;
            this_account = Some((account.into(), stripe.mode == Mode::Test));
        }
        // If no order names this account, assume that it is the cluster's.
        let this_account = this_account
            .filter(|this_account| orders.iter().any(|order| account_of(order).as_ref() == Some(this_account)));
        Ok(orders.extract_if(.., |order| account_of(order) != this_account).collect())
    }

    async fn read(self, organization: &str) -> anyhow::Result<BTreeMap<String, LedgerLine>> {
        match self {
            Self::Generic(mut provider) => read_generic_ledger(&mut provider, organization).await,
            Self::Stripe(stripe) => {
                let lines = stripe.ledger(organization).await.map_err(anyhow::Error::msg)?.into_iter();
                Ok(lines
                    .map(|(order, (captured, refunded, metadata))| {
                        (order.to_string(), LedgerLine { amounts: Amounts { captured, refunded }, metadata })
                    })
                    .collect())
            }
        }
    }
}

/// An order's amounts according to Usher or to the provider, in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
struct Amounts {
    captured: i64,
    refunded: i64,
}

impl Amounts {
    const fn add(&mut self, other: Self) {
        self.captured += other.captured;
        self.refunded += other.refunded;
    }
}

/// What the provider knows about an order.
#[derive(Default)]
struct LedgerLine {
    amounts: Amounts,
    /// Has the buyer and the places, which matter if a restore has lost the order.
    metadata: Value,
}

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
            let response = rest.post_empty(&format!("/api/v1/tasks/{task}/retry")).await?;
            output.result(&response, || format!("retrying {task}"));
        }
        PaymentsCommand::Resolve { task, done, note, .. } => {
            let body = json!({ "done": done, "note": note });
            let resolved = rest.post(&format!("/api/v1/tasks/{task}/resolve"), &body).await?;
            output.result(&resolved, || format!("resolved {task} as {}", if done { "done" } else { "not done" }));
        }
        PaymentsCommand::Compare { provider, stripe, provider_key_file, organization } => {
            let key = config::read_secret("--provider-key-file", &provider_key_file).map_err(anyhow::Error::msg)?;
            let ledger = Ledger::new(provider, stripe, &key).map_err(|error| NegativeResult(error.to_string()))?;
            let comparison = compare(&mut rest, ledger, organization).await?;
            output.result(&comparison, || format_comparison(&comparison));
            let differences = items(&comparison, "differences").len();
            if differences > 0 {
                return Err(
                    NegativeResult(format!("{differences} orders differ from the payment provider's ledger")).into()
                );
            }
        }
        PaymentsCommand::TryStripe(args) => Box::pin(try_stripe::run(args, output)).await?,
    }
    Ok(())
}

/// The key's organization. It is needed even if there are no orders, to check that the provider has no payments either.
async fn own_organization(rest: &mut RestClient, orders: &[Value]) -> anyhow::Result<String> {
    if let Some(order) = orders.first() {
        return Ok(text(order, "organization"));
    }
    let organizations = rest.list("/api/v1/organizations").await?;
    match organizations.as_slice() {
        [one] => Ok(text(one, "id")),
        _ => Err(NegativeResult(
            "there are no orders yet, and the key can see several organizations: choose one with --organization"
                .to_owned(),
        )
        .into()),
    }
}

async fn compare(rest: &mut RestClient, provider: Ledger, organization: Option<String>) -> anyhow::Result<Value> {
    let mut orders = rest.list("/api/v1/orders").await?;
    let organization = match organization {
        Some(named) => named,
        None => own_organization(rest, &orders).await?,
    };
    let others = provider.split_off_other_accounts(&mut orders).await.context("the payment provider's account")?;
    // The provider is read after the orders, so a payment that was captured in between appears only in the provider's
    // ledger and is reported as a difference.
    let mut theirs = provider.read(&organization).await.context("the payment provider's ledger")?;
    // An organization's own account may also be the cluster's, so compare the removed orders too if this ledger has
    // them.
    orders.extend(others.into_iter().filter(|order| theirs.contains_key(&text(order, "id"))));
    let (mut pending, mut sums, mut differences) = (0, Amounts::default(), Vec::new());
    for order in &orders {
        let (id, ours) = (text(order, "id"), order_amounts(order));
        pending += u32::from(order["state"] == "pending");
        sums.add(ours);
        let mut line = theirs.remove(&id).unwrap_or_default();
        for later in items(order, "payments").iter().filter_map(|one| theirs.remove(one["provider_order"].as_str()?)) {
            line.amounts.add(later.amounts);
        }
        if line.amounts != ours {
            differences.push(difference(&id, ours, &line));
        }
    }
    for (id, line) in theirs.into_iter().filter(|(_, line)| line.amounts != Amounts::default()) {
        // A payment that came too late for its exchange is in no list, but can be looked up.
        let found = match rest.get(&format!("/api/v1/orders/{}", percent_encode(&id))).await {
            Ok(order) => Some(order),
            Err(client::RestError::Problem { status: 400 | 404 | 410, .. }) => None,
            Err(error) => return Err(error.into()),
        };
        let ours = found.filter(|order| order["id"] == *id).as_ref().map_or_default(order_amounts);
        sums.add(ours);
        if line.amounts != ours {
            differences.push(difference(&id, ours, &line));
        }
    }
    Ok(json!({ "orders": orders.len(), "pending": pending, "captured": sums.captured, "refunded": sums.refunded,
        "differences": differences }))
}

fn difference(order: &str, ours: Amounts, theirs: &LedgerLine) -> Value {
    let side = |money: Amounts| json!({ "captured": money.captured, "refunded": money.refunded });
    json!({ "order": order, "ours": side(ours), "theirs": side(theirs.amounts),
        "buyer": theirs.metadata.get("buyer"), "places": theirs.metadata.get("places") })
}

/// The amounts that the provider should have captured and refunded, according to the order.
fn order_amounts(order: &Value) -> Amounts {
    let mut sums = Amounts::default();
    // Only payments through the provider have an id.
    for payment in items(order, "payments").iter().filter(|payment| payment["id"].is_string()) {
        let amount = |name| payment.get(name).and_then(|money| money["amount"].as_i64()).unwrap_or(0);
        sums.add(Amounts { captured: amount("captured"), refunded: amount("refunded") });
    }
    let is_refund = |dispute: &&Value| dispute["reason"] == DASHBOARD_REFUND && dispute["state"] == "lost";
    let in_dashboard = items(order, "disputes").iter().filter(is_refund);
    sums.refunded += in_dashboard.filter_map(|refund| refund.pointer("/amount/amount")?.as_i64()).sum::<i64>();
    sums
}

/// The provider's ledger by order, for one organization.
async fn read_generic_ledger(
    provider: &mut RestClient,
    organization: &str,
) -> anyhow::Result<BTreeMap<String, LedgerLine>> {
    let mut all = BTreeMap::new();
    let mut after = String::new();
    loop {
        let page = provider.get(&format!("/v1/ledger?limit={LEDGER_PAGE_SIZE}{after}")).await?;
        let lines = items(&page, "data");
        for line in lines.iter().filter(|line| text(&line["metadata"], "organization") == organization) {
            let LedgerLine { amounts, metadata } = all.entry(text(&line["metadata"], "order")).or_default();
            metadata.clone_from(&line["metadata"]);
            amounts.captured += line["captured"].as_i64().unwrap_or(0);
            amounts.refunded += line["refunded"].as_i64().unwrap_or(0);
        }
        match lines.last().filter(|_| text(&page, "has_more") == "true") {
            Some(last) => after = format!("&after={}", percent_encode(&text(last, "payment_intent"))),
            None => return Ok(all),
        }
    }
}

fn format_comparison(comparison: &Value) -> String {
    let differences = items(comparison, "differences");
    let mut lines = vec![format!(
        "{} orders ({} pending), captured {}, refunded {} in minor units: {}",
        comparison["orders"],
        comparison["pending"],
        comparison["captured"],
        comparison["refunded"],
        if differences.is_empty() {
            "the payment provider's ledger matches"
        } else {
            "the payment provider's ledger differs for"
        }
    )];
    lines.extend(differences.iter().map(|entry| {
        let side = |name: &str| {
            let money = entry.get(name).unwrap_or(&Value::Null);
            format!("captured {} refunded {}", text(money, "captured"), text(money, "refunded"))
        };
        let amounts = format!("  {}: orders {}, ledger {}", text(entry, "order"), side("ours"), side("theirs"));
        let reference = ["buyer", "places"].into_iter().filter_map(|name| entry.get(name)?.as_str());
        reference.fold(amounts, |lines, line| format!("{lines}\n      {}", line.replace(char::is_control, " ")))
    }));
    lines.join("\n")
}
