//! Builds years of sales through the API. The cluster begins in the past, and its time is set forward week by week.

use std::cell::Cell;

use anyhow::Context;
use client::{Output, RestClient, now_ms, timestamp};
use futures_util::future::try_join_all;
use serde_json::{Value, json};

use super::mix::Sale;
use super::setup::{self, Target};
use crate::local::clock::LaggingClock;

const WEEKS_PER_YEAR: u64 = 52;
/// Tickets are sold this long before the performance, so a fifth of a year's orders are for future dates.
const LEAD_WEEKS: u64 = 10;
const ORDERS_PER_SHOWTIME: u64 = 167;
const ORDERS_PER_CUSTOMER: u64 = 10;
const PLAN_ROWS: u32 = 4;
const CONNECTIONS: usize = 192;
const SAMPLES: u64 = 30;
const DAY_MS: u64 = 86_400_000;

#[derive(Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub(super) struct HistorySize {
    pub(super) years: u64,
    pub(super) orders_per_year: u64,
}

impl HistorySize {
    const fn weeks(self) -> u64 {
        self.years * WEEKS_PER_YEAR + LEAD_WEEKS
    }

    pub(super) const fn days(self) -> u64 {
        self.weeks() * 7
    }

    const fn orders_per_week(self) -> u64 {
        self.orders_per_year.div_ceil(WEEKS_PER_YEAR)
    }

    pub(super) const fn orders(self) -> u64 {
        self.weeks() * self.orders_per_week()
    }

    /// The orders whose performance is more than two weeks ago at the end.
    pub(super) const fn settled_orders(self) -> u64 {
        (self.weeks() - LEAD_WEEKS - 2) * self.orders_per_week()
    }

    pub(super) const fn showtimes(self) -> u64 {
        self.weeks() * self.orders_per_week().div_ceil(ORDERS_PER_SHOWTIME)
    }

    pub(super) const fn customers(self) -> u64 {
        self.orders().div_ceil(ORDERS_PER_CUSTOMER)
    }
}

/// An order to be looked up.
pub(super) struct Sample {
    pub(super) order: String,
    pub(super) customer: String,
    pub(super) surname: String,
    pub(super) showtime: String,
    /// Such as `2026-12`.
    pub(super) month: String,
}

/// A different pronounceable word for each number below a million.
fn surname(customer: u64) -> String {
    const SYLLABLES: [&str; 10] = ["ba", "den", "fi", "gor", "ku", "lam", "mo", "ner", "si", "tav"];
    (0..6).filter_map(|digit| SYLLABLES.get((customer / 10_u64.pow(digit) % 10) as usize).copied()).collect()
}

/// Orders from evenly spaced days. They are read on the last node, so that the first one does not have them cached.
pub(super) async fn samples(target: &Target, size: HistorySize) -> anyhow::Result<Vec<Sample>> {
    let mut rest = RestClient::new(target.nodes.last().context("no node")?.clone(), Some(&target.key));
    let mut samples = Vec::new();
    for nth in 1..=SAMPLES {
        let until = timestamp(now_ms() - size.days() * DAY_MS * nth / (SAMPLES + 1));
        let page = rest.get(&format!("/api/v1/orders?limit=1&sort=newest&placed_until={until}")).await?;
        let field = |path: &str| page.pointer(&format!("/items/0/{path}")).and_then(Value::as_str).map(str::to_owned);
        let [Some(order), Some(customer), Some(name), Some(showtime)] =
            ["id", "customer", "buyer/name", "items/0/showtime"].map(field)
        else {
            continue;
        };
        let (surname, month) = (name.replace("Alex ", ""), until.chars().take(7).collect());
        samples.push(Sample { order, customer, surname, showtime, month });
    }
    Ok(samples)
}

/// Continues with the week that the clock has reached.
pub(super) async fn build(
    target: &Target,
    clock: &LaggingClock,
    size: HistorySize,
    output: Output,
) -> anyhow::Result<()> {
    let mut rest = target.rest().await?;
    let plan = setup::create_plan(&mut rest, setup::plan_with_rows(PLAN_ROWS).to_string().as_bytes()).await?;
    for week in size.days().saturating_sub(clock.days_behind()) / 7..size.weeks() {
        let days_ago = size.days() - week * 7;
        let today_ms = now_ms() - days_ago * DAY_MS;
        let starts =
            (0..size.showtimes() / size.weeks()).map(|nth| today_ms + (LEAD_WEEKS * 7 + 1) * DAY_MS + nth * 900_000);
        let showtimes = setup::create_event(&mut rest, &plan, &["All"], starts.map(timestamp)).await?;
        sell_week(target, rest.seen_index(), &showtimes, size, week).await?;
        // A longer step would be a leap, after which nothing expires for a while.
        for days in [2, 4, 6, 7] {
            clock.advance(&mut rest, days_ago - days).await?;
        }
        if (week + 1) % 4 == 0 {
            output.print_line(format!("{} of {} orders", (week + 1) * size.orders_per_week(), size.orders()));
        }
    }
    Ok(())
}

async fn sell_week(
    target: &Target,
    index: u64,
    showtimes: &[String],
    size: HistorySize,
    week: u64,
) -> anyhow::Result<()> {
    let next = &Cell::new(0);
    let sellers = target.nodes.iter().cycle().take(CONNECTIONS).map(|node| async move {
        let mut rest = RestClient::new(node.clone(), Some(&target.key));
        rest.wait_for_index(index);
        while next.get() < size.orders_per_week() {
            let nth = next.replace(next.get() + 1);
            let number = week * size.orders_per_week() + nth;
            let surname = surname(number % size.customers());
            let sale = Sale {
                number,
                showtime: showtimes.get(nth as usize % showtimes.len()).context("a showtime")?,
                first_seat: 2 * (nth as usize / showtimes.len()) as u32,
                buyer: json!({"name": format!("Alex {surname}"), "email": format!("{surname}@example.org")}),
            };
            sale.make(&mut rest).await?;
        }
        anyhow::Ok(())
    });
    try_join_all(sellers).await.map(drop)
}
