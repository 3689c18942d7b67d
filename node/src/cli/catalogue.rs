//! `usher event` and `usher showtime`: a few REST calls for scripts and for operators without a browser. The rest of
//! the catalogue is managed through the REST API.

use std::path::PathBuf;

use anyhow::Context as _;
use clap::{Args, Subcommand};
use client::{RestClient, items, table, text};
use serde_json::{Value, json};

use super::Globals;
use crate::input_error::InputError;

/// The subcommands of `usher event`.
#[derive(Debug, Subcommand)]
pub(crate) enum EventCommand {
    /// List the events that the key can see, or public events without a key.
    List,
    /// Create an event. It is a draft until you publish it.
    Create {
        /// The event's title.
        #[arg(long)]
        title: String,
        /// A one-sentence summary.
        #[arg(long)]
        summary: Option<String>,
        /// The category, such as theatre, concert or comedy.
        #[arg(long)]
        category: Option<String>,
    },
    /// Show an event.
    Show {
        /// The event's id.
        event: String,
    },
    /// Publish an event.
    Publish {
        /// The event's id.
        event: String,
    },
}

/// The subcommands of `usher showtime`.
#[derive(Debug, Subcommand)]
pub(crate) enum ShowtimeCommand {
    /// List an event's showtimes.
    List {
        /// The event's id.
        event: String,
    },
    /// Create a showtime. It is a draft until you put it on sale.
    Create(Box<ShowtimeArgs>),
    /// Put a showtime on sale.
    OnSale {
        /// The showtime's id.
        showtime: String,
    },
    /// Change a showtime's prices. Existing holds and orders keep theirs.
    Prices {
        /// The showtime's id.
        showtime: String,
        /// A JSON file with any of `price_tiers`, `fees` and `taxes`.
        file: PathBuf,
    },
    /// Move a showtime to another version of its seating plan, with everything that is held and sold.
    MovePlan {
        /// The showtime's id.
        showtime: String,
        /// The new seating plan's id.
        #[arg(long)]
        plan: String,
        /// Show what would change without changing anything.
        #[arg(long)]
        dry_run: bool,
    },
}

/// The arguments of `usher showtime create`.
#[derive(Debug, Args)]
pub(crate) struct ShowtimeArgs {
    /// The event's id.
    #[arg(long)]
    event: String,
    /// The seating plan's id.
    #[arg(long)]
    plan: String,
    /// When the showtime begins, such as 2026-12-24T19:30:00Z.
    #[arg(long, value_name = "TIME")]
    starts_at: String,
    /// The time zone, such as Europe/Vienna.
    #[arg(long, value_name = "ZONE")]
    zone: String,
    /// The currency of the prices; by default that of your other tickets, or EUR for the first.
    #[arg(long)]
    currency: Option<String>,
    /// A price tier as NAME=AMOUNT:CATEGORY[,CATEGORY…], with the amount in minor units. Can be repeated.
    #[arg(long = "tier", value_name = "TIER", required = true, value_parser = parse_tier)]
    tiers: Vec<Tier>,
}

/// A price tier from `--tier`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Tier {
    name: String,
    amount: i64,
    categories: Vec<String>,
}

fn parse_tier(input: &str) -> Result<Tier, InputError> {
    let invalid =
        || InputError::Malformed(input.to_owned(), "NAME=AMOUNT:CATEGORY[,CATEGORY…], for example Stalls=4500:Stalls");
    let (name, rest) = input.split_once('=').ok_or_else(invalid)?;
    let (amount, categories) = rest.split_once(':').ok_or_else(invalid)?;
    let amount = amount.parse().map_err(|_| invalid())?;
    let categories: Vec<String> = categories.split(',').map(|c| c.trim().to_owned()).collect();
    if name.is_empty() || categories.iter().any(String::is_empty) {
        return Err(invalid());
    }
    Ok(Tier { name: name.to_owned(), amount, categories })
}

pub(super) async fn event(command: EventCommand, globals: &Globals) -> anyhow::Result<()> {
    let (mut rest, output) = (globals.rest(), globals.output());
    let event = match command {
        EventCommand::List => {
            let events = rest.list("/api/v1/events").await?;
            let rows: Vec<_> = events.iter().map(|e| cells(e, &["id", "state", "category", "title"])).collect();
            output.result(&Value::Array(events), || table(&["id", "state", "category", "title"], &rows));
            return Ok(());
        }
        EventCommand::Create { title, summary, category } => {
            let mut body = json!({"title": title});
            for (name, value) in [("summary", summary), ("category", category)] {
                if let (Some(value), Some(body)) = (value, body.as_object_mut()) {
                    body.insert(name.to_owned(), value.into());
                }
            }
            rest.post("/api/v1/events", &body).await?
        }
        EventCommand::Show { event } => rest.get(&format!("/api/v1/events/{event}")).await?,
        EventCommand::Publish { event } => {
            rest.patch(&format!("/api/v1/events/{event}"), &json!({"state": "published"})).await?
        }
    };
    output.result(&event, || all_fields(&event));
    Ok(())
}

pub(super) async fn showtime(command: ShowtimeCommand, globals: &Globals) -> anyhow::Result<()> {
    let (mut rest, output) = (globals.rest(), globals.output());
    let showtime = match command {
        ShowtimeCommand::List { event } => {
            let showtimes = rest.list(&format!("/api/v1/events/{event}/showtimes")).await?;
            let rows: Vec<_> = showtimes.iter().map(|s| cells(s, &["id", "state", "starts_at", "plan"])).collect();
            output.result(&Value::Array(showtimes), || table(&["id", "state", "starts_at", "plan"], &rows));
            return Ok(());
        }
        ShowtimeCommand::Create(args) => {
            let currency = currency_or_own(&mut rest, args.currency).await?;
            let tiers: Vec<Value> = args.tiers.iter().enumerate().map(|(i, t)| tier_json(i, t, &currency)).collect();
            let body = json!({
                "plan": args.plan, "starts_at": args.starts_at, "zone": args.zone, "price_tiers": tiers,
            });
            rest.post(&format!("/api/v1/events/{}/showtimes", args.event), &body).await?
        }
        ShowtimeCommand::OnSale { showtime } => {
            rest.patch(&format!("/api/v1/showtimes/{showtime}"), &json!({"state": "on_sale"})).await?
        }
        ShowtimeCommand::Prices { showtime, file } => {
            let bytes = std::fs::read(&file).with_context(|| file.display().to_string())?;
            let prices: Value = serde_json::from_slice(&bytes).with_context(|| file.display().to_string())?;
            for name in prices.as_object().context("the file must be a JSON object")?.keys() {
                let known = ["price_tiers", "fees", "taxes"].contains(&name.as_str());
                anyhow::ensure!(
                    known,
                    "{}: unexpected {name}; expected only price_tiers, fees and taxes",
                    file.display()
                );
            }
            rest.patch(&format!("/api/v1/showtimes/{showtime}"), &prices).await?
        }
        ShowtimeCommand::MovePlan { showtime, plan, dry_run } => {
            let body = json!({"plan": plan, "dry_run": dry_run});
            let response = rest.post(&format!("/api/v1/showtimes/{showtime}/plan"), &body).await?;
            if dry_run {
                output.result(&response, || format_migration(&response));
                return Ok(());
            }
            response
        }
    };
    output.result(&showtime, || all_fields(&showtime));
    Ok(())
}

/// Formats the result of a dry run of a plan migration.
fn format_migration(response: &Value) -> String {
    let count = |name: &str| text(response, name);
    let mut lines = vec![format!(
        "possible: {}; {} unchanged, {} moved, {} lost, {} of another price",
        count("possible"),
        count("unchanged"),
        count("moved_count"),
        count("lost_count"),
        count("repriced_count")
    )];
    for (name, what) in [("moved", "moved"), ("lost", "lost"), ("repriced", "repriced"), ("areas", "area prevents it")]
    {
        lines.extend(items(response, name).iter().map(|place| {
            let to = text(place, "to_label");
            let to = if to.is_empty() { to } else { format!(" -> {to}") };
            format!("{what}: {} {}{to}", text(place, "label"), text(place, "state"))
        }));
    }
    lines.join("\n")
}

/// The currency that was given, or else the house's. The first prices are in euros.
pub(super) async fn currency_or_own(rest: &mut RestClient, given: Option<String>) -> anyhow::Result<String> {
    if let Some(given) = given {
        return Ok(given);
    }
    let defaults = rest.get("/api/v1/price-defaults").await?;
    Ok(defaults.get("currency").and_then(Value::as_str).unwrap_or("EUR").to_owned())
}

fn tier_json(index: usize, tier: &Tier, currency: &str) -> Value {
    json!({
        "id": format!("t{}", index + 1),
        "name": tier.name,
        "price": {"amount": tier.amount, "currency": currency},
        "fees": {"amount": 0, "currency": currency},
        "categories": tier.categories,
    })
}

pub(super) fn cells(value: &Value, names: &[&str]) -> Vec<String> {
    names.iter().map(|name| text(value, name)).collect()
}

fn all_fields(value: &Value) -> String {
    let names = value.as_object().into_iter().flatten().filter(|(_, v)| !v.is_null()).map(|(name, _)| name);
    names.map(|name| format!("{name}: {}", text(value, name))).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_tiers() {
        let tier = parse_tier("Best seats=9500:Premium, Box").unwrap();
        assert_eq!(
            tier,
            Tier { name: "Best seats".into(), amount: 9500, categories: vec!["Premium".into(), "Box".into()] }
        );
        for bad in ["", "a", "a=1", "a=x:b", "=1:b", "a=1:", "a=1:b,"] {
            assert!(parse_tier(bad).is_err(), "{bad}");
        }
    }
}
