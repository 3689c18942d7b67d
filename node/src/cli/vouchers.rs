//! `usher voucher`: a few REST calls for scripts and for operators without a browser. Editing a voucher, or restricting
//! it to price tiers, is done through the REST API.

use clap::{ArgGroup, Args, Subcommand};
use client::{items, table, text};
use serde_json::{Map, Value, json};

use super::{Globals, catalogue};
use crate::input_error::InputError;

/// The subcommands of `usher voucher`.
#[derive(Debug, Subcommand)]
pub(crate) enum VoucherCommand {
    /// List the organization's vouchers.
    List,
    /// Create a voucher, or many with random codes.
    Create(Box<VoucherArgs>),
    /// End a voucher. Existing holds and orders do not change.
    End {
        /// The voucher's id.
        voucher: String,
    },
}

/// The arguments of `usher voucher create`.
#[derive(Debug, Args)]
#[command(group(ArgGroup::new("good").args(["percent", "amount", "fixed_price", "unlocks_hidden", "block"]).required(true).multiple(true)))]
pub(crate) struct VoucherArgs {
    /// The code; random if you leave it out.
    #[arg(long, conflicts_with = "count")]
    code: Option<String>,
    /// Create this many vouchers, with random codes.
    #[arg(long)]
    count: Option<u32>,
    /// A prefix for the random codes.
    #[arg(long, default_value = "", requires = "count")]
    prefix: String,
    /// A discount in per cent, such as 10 or 12.5.
    #[arg(long, value_name = "PERCENT", value_parser = basis_points, conflicts_with_all = ["amount", "fixed_price"])]
    percent: Option<u32>,
    /// A discount in minor units.
    #[arg(long, conflicts_with = "fixed_price")]
    amount: Option<i64>,
    /// A fixed price instead of the usual one, in minor units.
    #[arg(long)]
    fixed_price: Option<i64>,
    /// The currency of the amount; by default that of your tickets.
    #[arg(long)]
    currency: Option<String>,
    /// Apply the discount once to all tickets together, not to each.
    #[arg(long)]
    per_order: bool,
    /// Only for this showtime. Can be repeated.
    #[arg(long = "showtime", value_name = "SHOWTIME")]
    showtimes: Vec<String>,
    /// Only for showtimes of this event. Can be repeated.
    #[arg(long = "event", value_name = "EVENT")]
    events: Vec<String>,
    /// Only for this ticket type. Can be repeated.
    #[arg(long = "ticket-type", value_name = "TYPE")]
    ticket_types: Vec<String>,
    /// Unlock hidden ticket types.
    #[arg(long)]
    unlocks_hidden: bool,
    /// Unlock the seats of this block.
    #[arg(long)]
    block: Option<String>,
    /// How many holds and orders can use the voucher; by default any number, or with --count one.
    #[arg(long)]
    max_uses: Option<u32>,
    /// How many times one buyer can use the voucher.
    #[arg(long)]
    max_uses_per_buyer: Option<u32>,
    /// How many tickets each use covers.
    #[arg(long)]
    max_tickets: Option<u32>,
    /// When the voucher expires, such as 2026-12-24T19:30:00Z.
    #[arg(long, value_name = "TIME")]
    valid_until: Option<String>,
}

/// Parses a percentage with up to two decimals into basis points.
fn basis_points(input: &str) -> Result<u32, InputError> {
    let invalid = || InputError::Malformed(input.to_owned(), "a percentage such as 10 or 12.5");
    let (whole, part) = input.split_once('.').unwrap_or((input, "0"));
    if part.is_empty() || part.len() > 2 || !part.bytes().all(|b| b.is_ascii_digit()) {
        return Err(invalid());
    }
    let whole: u32 = whole.parse().map_err(|_| invalid())?;
    let part: u32 = format!("{part:0<2}").parse().map_err(|_| invalid())?;
    whole.checked_mul(100).map(|whole| whole + part).filter(|all| *all <= 10_000).ok_or_else(invalid)
}

impl VoucherArgs {
    fn discount(&self) -> Value {
        let mut discount = Map::new();
        let money = |amount: i64| json!({ "amount": amount, "currency": self.currency });
        let given = [
            ("basis_points", self.percent.map(Value::from)),
            ("amount", self.amount.map(money)),
            ("fixed_price", self.fixed_price.map(money)),
        ];
        discount.extend(given.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?))));
        if discount.is_empty() {
            return Value::Null;
        }
        discount.insert("per".to_owned(), if self.per_order { "order" } else { "ticket" }.into());
        Value::Object(discount)
    }

    fn body(&self) -> Value {
        let all = json!({
            "code": self.code, "discount": self.discount(), "showtimes": self.showtimes, "events": self.events,
            "ticket_types": self.ticket_types, "unlocks_hidden": self.unlocks_hidden, "block": self.block,
            "max_uses": self.max_uses, "max_uses_per_buyer": self.max_uses_per_buyer,
            "max_tickets": self.max_tickets, "valid_until": self.valid_until,
        });
        let present = all.as_object().into_iter().flatten().filter(|(_, value)| !value.is_null());
        Value::Object(present.map(|(name, value)| (name.clone(), value.clone())).collect())
    }
}

pub(super) async fn voucher(command: VoucherCommand, globals: &Globals) -> anyhow::Result<()> {
    let (mut rest, output) = (globals.rest(), globals.output());
    match command {
        VoucherCommand::List => {
            let vouchers = rest.list("/api/v1/vouchers").await?;
            let head = ["id", "code", "held", "ordered", "left"];
            let row = |v: &Value| {
                let mut row = catalogue::cells(v, &["id", "code"]);
                row.extend(["held", "ordered", "left"].map(|name| text(&v["uses"], name)));
                row
            };
            let rows: Vec<_> = vouchers.iter().map(row).collect();
            output.result(&Value::Array(vouchers), || table(&head, &rows));
        }
        VoucherCommand::Create(mut args) => {
            if args.amount.or(args.fixed_price).is_some() {
                args.currency = Some(catalogue::currency_or_own(&mut rest, args.currency.take()).await?);
            }
            let created = match args.count {
                Some(count) => {
                    let body = json!({ "count": count, "prefix": args.prefix, "voucher": args.body() });
                    rest.post("/api/v1/vouchers/bulk", &body).await?
                }
                None => json!({ "items": [rest.post("/api/v1/vouchers", &args.body()).await?] }),
            };
            let codes = items(&created, "items").iter().map(|v| text(v, "code")).collect::<Vec<_>>();
            output.result(&created, || codes.join("\n"));
        }
        VoucherCommand::End { voucher } => {
            let ended = rest.delete(&format!("/api/v1/vouchers/{voucher}")).await?;
            output.result(&ended, || format!("ended {voucher}"));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentages_are_parsed_exactly() {
        for (input, expected) in [("10", 1_000), ("12.5", 1_250), ("0.01", 1), ("100", 10_000), ("33.33", 3_333)] {
            assert_eq!(basis_points(input), Ok(expected));
        }
        for input in ["", "-1", "1.", ".5", "1.234", "100.01", "9999999999", "1,5", "x"] {
            assert!(basis_points(input).is_err(), "{input}");
        }
    }
}
