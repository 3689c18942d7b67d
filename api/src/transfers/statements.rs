//! `POST /api/v1/bank-statements`: a bank's export becomes credits. Each has an id made of what the bank says, so an
//! import that breaks off is finished by sending the file again.

use axum::extract::State as Shared;
use booking::bank::credits::Payer;
use booking::command::{Booked, ImportCredits};
use booking::ids::{CreditId, OrganizationId};
use booking::limits;
use booking::money::{Currency, Money};
use jiff::civil::Date;
use jiff::tz::TimeZone;
use serde::Serialize;
use utoipa::ToSchema;

use crate::action::LargeAction;
use crate::app::App;
use crate::idempotency::{self, hash_of};
use crate::money::digits;
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reply::Reply;

/// Entries that could not be read and are named in the answer.
const TOLD_MAX: usize = 100;

#[derive(Debug, Clone, Copy, Default, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = BankFormat)]
enum FormatJson {
    #[default]
    Camt,
    Csv,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BankUnreadable)]
struct UnreadableJson {
    line: usize,
    why: String,
}

#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = BankImport)]
pub(crate) struct ImportJson {
    format: FormatJson,
    /// In the file. The next five add up to this.
    credits: usize,
    /// Imported or recorded before.
    known: u32,
    paid: u32,
    short: u32,
    to_return: u32,
    unmatched: u32,
    /// Left out, like `pending`.
    debits: usize,
    pending: usize,
    /// The first 100 entries that could not be read.
    unreadable: Vec<UnreadableJson>,
}

/// None if its amount is beyond what any order costs.
fn booked(organization: OrganizationId, credit: bank::Credit) -> Option<Booked> {
    let bank::Credit { booked, amount, currency, payer, iban, text, identity } = credit;
    let day = Date::new(booked.year, booked.month.cast_signed(), booked.day.cast_signed()).ok()?;
    let day_ms = u64::try_from(day.to_zoned(TimeZone::UTC).ok()?.timestamp().as_millisecond()).ok()?;
    let id = CreditId::mint(day_ms, hash_of(&[&organization.0.to_be_bytes(), identity.as_bytes()]));
    let amount = i64::try_from(amount).ok().filter(|amount| *amount <= limits::TENDER_MAX)?;
    let mut codes = bank::references_in(&text);
    codes.truncate(limits::ORDERS_PER_CREDIT_MAX);
    let payer = Payer { name: payer.into(), iban: iban.into(), text: text.into() };
    Some(Booked { id, amount: Money { amount, currency: currency.parse().ok()? }, payer, codes })
}

/// The credits of a file, oldest first, and what else it had.
fn read(file: &[u8], organization: OrganizationId, currency: Currency) -> Result<(Vec<Booked>, ImportJson), Problem> {
    let decimals = |code: &str| u8::try_from(digits(code.parse().ok()?)).ok();
    let bank::Statement { format, mut credits, debits, pending, unreadable } =
        bank::read(file, &currency.to_string(), decimals).map_err(|why| Kind::RuleViolated.detail(why.to_string()))?;
    // Whoever paid first gets seats that two late transfers are for.
    credits.sort_by_key(|credit| credit.booked);
    let entries = credits.len() + debits;
    let credits: Vec<Booked> = credits.into_iter().filter_map(|credit| booked(organization, credit)).collect();
    let unreadable = unreadable.into_iter().take(TOLD_MAX).map(|one| UnreadableJson { line: one.line, why: one.why });
    let told = ImportJson {
        format: if format == bank::Format::Csv { FormatJson::Csv } else { FormatJson::Camt },
        credits: credits.len(),
        debits: entries - credits.len(),
        pending,
        unreadable: unreadable.collect(),
        ..ImportJson::default()
    };
    Ok((credits, told))
}

#[utoipa::path(post, path = "/api/v1/bank-statements", tag = "Desk and books", summary = "Import a bank statement",
    description = "CAMT.053 or CSV, up to 10 MB. Credits pay the orders whose references they have. Those that were \
        imported before change nothing.",
    request_body(content = String, content_type = "application/octet-stream"),
    responses((status = 200, description = "What became of its entries", body = ImportJson)))]
pub(crate) async fn import(
    Shared(app): Shared<App>,
    LargeAction(action): LargeAction<{ bank::BYTES_MAX }>,
) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    action.mark()?;
    let currency = app.cluster.state().bank_account(organization).map_or(Currency::EUR, |account| account.currency);
    let file = action.body.clone();
    let (credits, mut told) = app.reporters.read(move || read(&file, organization, currency)).await??;
    let mut index = app.cluster.applied();
    for some in credits.chunks(limits::CREDITS_PER_IMPORT_MAX) {
        // A file that overlaps an earlier one costs the log only what is new.
        let new: Vec<Booked> = {
            let state = app.cluster.state();
            some.iter().filter(|credit| state.credit(credit.id).is_none()).cloned().collect()
        };
        told.known += (some.len() - new.len()) as u32;
        if new.is_empty() {
            continue;
        }
        let command = ImportCredits { organization, credits: new };
        let answer = app.cluster.propose(organization, action.request(idempotency::minted(), command)).await?;
        let tally = answer.reply()?;
        told.known += tally.known;
        told.paid += tally.paid;
        told.short += tally.short;
        told.to_return += tally.to_return;
        told.unmatched += tally.unmatched;
        index = answer.index;
    }
    Ok(Reply::ok(&told)?.at(index))
}
