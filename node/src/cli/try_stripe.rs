//! `payments try-stripe`: the test payment from the command line. It needs no cluster.

use std::path::PathBuf;

use anyhow::Context;
use api::payments::Payments;
use clap::Args;
use client::{Address, Output, Refused};
use serde_json::json;

use crate::config;
use crate::payments::stripe::trial::{Step, Trial};
use crate::payments::stripe::{self, Stripe};

/// `usher payments try-stripe …`
#[derive(Debug, Args)]
pub(crate) struct TryArgs {
    /// The file with a test key from Stripe. Live keys are refused.
    #[arg(long, value_name = "FILE")]
    provider_key_file: PathBuf,
    /// The amount of each test payment.
    #[arg(long, default_value = "10.00 EUR")]
    amount: String,
    /// Leave out the last step, in which you pay on Stripe's page.
    #[arg(long)]
    skip_page: bool,
    /// The base URL of Stripe's API.
    #[arg(long, value_name = "URL", default_value = stripe::API_URL)]
    provider: Address,
}

pub(super) async fn run(args: TryArgs, output: Output) -> anyhow::Result<()> {
    let key = config::read_private("--provider-key-file", &args.provider_key_file).map_err(Refused)?;
    let stripe = Stripe::new(args.provider, &key, "https://example.com").map_err(Refused)?;
    let amount = Payments::amount(&args.amount).context("--amount must look like \"10.00 EUR\"")?;
    let trial = Trial::new(stripe, amount).map_err(Refused)?;
    let mut passed = Vec::new();
    let mut tell = |name: &'static str, result: Result<(), String>| {
        result.map_err(anyhow::Error::msg).context(name).map(|()| {
            output.say(format!("ok  {name}"));
            passed.push(name);
        })
    };
    for (step, _, name) in Step::ALL {
        tell(name, trial.take(step).await)?;
    }
    if !args.skip_page {
        // Also with --json, which silences everything else.
        let show = |page: &str| {
            Output::new(false)
                .say(format!("Pay with card 4242 4242 4242 4242, any future date and any CVC, at\n{page}"));
        };
        tell("pay on Stripe's page, capture and refund", trial.on_page(show).await)?;
    }
    output.result(&json!({ "passed": passed }), || "Stripe answered every call as Usher expects.".to_owned());
    Ok(())
}
