//! Importing a bank's export as credits, and previewing that. A credit's id is derived from the bank's data, so an
//! interrupted import can be completed by sending the file again.

use std::collections::HashSet;
use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::command::rejection::Conflict;
use booking::command::{ImportStatement, RecordStatementEnd};
use booking::finance::bank_transfers::credits::{Credit, CreditState, CreditStatus};
use booking::finance::bank_transfers::periods::StatementPeriod;
use booking::ids::{CreditId, OrganizationId};
use booking::{Added, State};
use serde::Serialize;
use utoipa::ToSchema;

use super::charsets::CharsetJson;
use super::columns::ColumnsJson;
use super::credits::{self, OrderNameJson};
use super::doubts::DoubtJson;
use super::planning::{Line, plan};
use super::questions::{Answers, QuestionsJson};
use super::reading::{Contents, ImportJson, Reading, read};
use super::suggestions::{SuggestionJson, Suggestions};
use super::verdicts::{self, ReturnReasonJson};
use crate::app::App;
use crate::http::idempotency;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Consistency;
use crate::http::response::ApiResponse;
use crate::http::write_request::{LargeWriteRequest, WriteRequest};
use crate::json::money::MoneyJson;

const PREVIEW_LINES_MAX: usize = 2_000;
/// How often an import starts again because somebody else added credits at the same time.
const ATTEMPTS_MAX: usize = 20;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = BankLineOutcome)]
enum Outcome {
    Uncertain,
    ToReturn,
    Short,
    Unmatched,
    Paid,
    Payout,
    Known,
}

/// The credits that an import has changed.
#[derive(Default)]
struct Imported {
    ids: HashSet<CreditId>,
    /// Earlier credits that were unmatched, and that the import lists again. A fuller text may now match them.
    relisted: HashSet<CreditId>,
}

impl Imported {
    /// Adds a batch that was planned on `state`.
    fn add(&mut self, state: &State, batch: &ImportStatement) {
        let is_unmatched =
            |id: &CreditId| state.credit(*id).is_some_and(|credit| credit.state == CreditState::Unmatched);
        self.ids.extend(batch.lines.iter().map(|line| line.credit.id));
        self.relisted.extend(batch.lines.iter().filter_map(|line| line.verdict.other()).filter(is_unmatched));
    }
}

/// What became of a line, and its credit if the line is among those `imported`.
fn outcome<'a>(state: &'a State, line: &Line, imported: &Imported) -> (Outcome, Option<&'a Credit>) {
    let id = [line.credit.id, line.legacy_id].into_iter().find(|id| imported.ids.contains(id));
    let Some(credit) = id.and_then(|id| state.credit(id)) else { return (Outcome::Known, None) };
    let first = credit.details.as_ref().and_then(|details| details.same_as).filter(|id| imported.relisted.contains(id));
    let matched = first.and_then(|id| state.credit(id)).filter(|first| first.state != CreditState::Unmatched);
    let credit = matched.unwrap_or(credit);
    let outcome = match verdicts::of(state, credit).status {
        _ if credit.state == CreditState::Duplicate || credit.own_amount() == 0 => Outcome::Known,
        _ if state.payout_of_credit(credit.id).is_some() => Outcome::Payout,
        CreditStatus::Repeated | CreditStatus::Reversed => Outcome::Known,
        CreditStatus::Uncertain => Outcome::Uncertain,
        CreditStatus::Unmatched | CreditStatus::Ignored => Outcome::Unmatched,
        CreditStatus::Paid => Outcome::Paid,
        CreditStatus::Short => Outcome::Short,
        CreditStatus::ToReturn(_) | CreditStatus::Returned => Outcome::ToReturn,
    };
    (outcome, Some(credit))
}

fn count(summary: &mut ImportJson, state: &State, lines: &[Line], imported: &Imported) {
    for (outcome, _) in lines.iter().map(|line| outcome(state, line, imported)) {
        summary.uncertain += u32::from(outcome == Outcome::Uncertain);
        *match outcome {
            Outcome::Known => &mut summary.known,
            Outcome::Paid => &mut summary.paid,
            Outcome::Payout => &mut summary.payouts,
            Outcome::Short => &mut summary.short,
            Outcome::ToReturn => &mut summary.to_return,
            Outcome::Unmatched | Outcome::Uncertain => &mut summary.unmatched,
        } += 1;
    }
}

/// A copy of the state with every acknowledged write, and its log index.
async fn current_state(app: &App) -> Result<(State, u64), Problem> {
    let state = app.read(Consistency::Linearizable).await?;
    Ok((State::clone(&state), state.index()))
}

/// Imports the lines that are new. Also returns the log index of the last command.
async fn import_lines(
    app: &App,
    request: &WriteRequest,
    organization: OrganizationId,
    lines: &Arc<Vec<Line>>,
) -> Result<(Imported, u64), Problem> {
    let (mut imported, mut attempts) = (Imported::default(), 0);
    'attempt: loop {
        attempts += 1;
        let ((state, mut index), lines) = (current_state(app).await?, lines.clone());
        let work = move || (plan(&state, organization, &lines), state);
        let (batches, state) = app.finance.report_pool.run(work).await?;
        for batch in batches {
            let (mut added, key) = (Imported::default(), idempotency::minted());
            added.add(&state, &batch);
            let result = app.cluster.propose(organization, request.command_request(key, batch)).await?;
            if result.outcome == Err(Conflict::CreditsChanged.into()) && attempts < ATTEMPTS_MAX {
                continue 'attempt;
            }
            result.accepted()?;
            index = result.index;
            imported.ids.extend(added.ids);
            imported.relisted.extend(added.relisted);
        }
        return Ok((imported, index));
    }
}

/// Records what a statement covers, unless that is known, and returns the log index.
async fn record_period(
    app: &App,
    request: &WriteRequest,
    organization: OrganizationId,
    period: StatementPeriod,
) -> Result<Option<u64>, Problem> {
    if app.cluster.state().statement_periods(organization).contains(&period) {
        return Ok(None);
    }
    let command = RecordStatementEnd { organization, day_ms: period.last_day_ms, period: Added(Some(period)) };
    let result = app.cluster.propose(organization, request.command_request(idempotency::minted(), command)).await?;
    result.accepted()?;
    Ok(Some(result.index))
}

#[utoipa::path(post, path = "/api/v1/bank-statements", tag = "Desk and books", summary = "Import a bank statement",
    description = "CAMT, MT940 or CSV, or a ZIP archive of such files, up to 10 MB. Credits pay the orders whose \
        references or invoice numbers they have. Those that were imported before change nothing. A file whose preview \
        has `questions`, or a `charset` that is not chosen, is refused with the reason `statement-in-doubt` until they are answered.",
    params(Answers),
    request_body(content = String, content_type = "application/octet-stream"),
    responses((status = 200, description = "What became of its entries", body = ImportJson)))]
pub(crate) async fn import(
    AxumState(app): AxumState<App>,
    LargeWriteRequest(request): LargeWriteRequest<{ bank::BYTES_MAX }>,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.idempotency()?;
    let ((state, _), file, now_ms) = (current_state(&app).await?, request.body.clone(), app.now_ms());
    let answers: Answers = request.query()?;
    let work = move || {
        let reading = read(&state, organization, &file, &answers, now_ms)?;
        if reading.charset.as_ref().is_some_and(CharsetJson::is_open) {
            let detail = "the file is not in UTF-8: send its character set, such as `charset=windows-1252`";
            return Err(Kind::Conflict.detail(detail).with_reason("statement-in-doubt"));
        }
        let contents = reading.result.map_err(|error| Kind::RuleViolated.detail(error.to_string()))?;
        answers.check(&contents.questions).map(|()| (contents, reading.charset))
    };
    let (Contents { lines, mut summary, periods, .. }, charset) = app.finance.report_pool.run(work).await??;
    if let Some(command) = charset.and_then(|charset| charset.to_remember) {
        // If the rules refuse it, staff are only asked again.
        Box::pin(app.cluster.propose(organization, request.command_request(idempotency::minted(), command))).await?;
    }
    let lines = Arc::new(lines);
    let (imported, mut index) = Box::pin(import_lines(&app, &request, organization, &lines)).await?;
    for period in periods {
        index = Box::pin(record_period(&app, &request, organization, period)).await?.unwrap_or(index);
    }
    app.catch_up(index).await?;
    let state = State::clone(&app.cluster.state());
    count(&mut summary, &state, &lines, &imported);
    Ok(ApiResponse::ok(&summary)?.at_index(index))
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BankPreviewLine)]
struct LineJson {
    line: usize,
    booked: String,
    amount: MoneyJson,
    payer: String,
    text: String,
    outcome: Outcome,
    /// What the order of a `short` line would have yet to pay.
    #[serde(skip_serializing_if = "Option::is_none")]
    missing: Option<MoneyJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    why: Option<ReturnReasonJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    doubt: Option<DoubtJson>,
    orders: Vec<OrderNameJson>,
    /// Orders that an `unmatched` line may be meant for.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    suggestions: Vec<SuggestionJson>,
}

#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = BankPreview)]
pub(crate) struct PreviewJson {
    /// What importing the file would report. It is missing if the file cannot be read.
    #[serde(skip_serializing_if = "Option::is_none")]
    summary: Option<ImportJson>,
    /// Why a table cannot be read with these columns.
    #[serde(skip_serializing_if = "Option::is_none")]
    refusal: Option<String>,
    questions: QuestionsJson,
    /// Up to 2,000 credits, those that need attention first.
    lines: Vec<LineJson>,
    /// Only for CSV files.
    #[serde(skip_serializing_if = "Option::is_none")]
    columns: Option<ColumnsJson>,
    /// Only for a file that is neither in UTF-8 nor in UTF-16 with its mark, and does not name its character set.
    #[serde(skip_serializing_if = "Option::is_none")]
    charset: Option<CharsetJson>,
}

fn preview_lines(state: &State, lines: &[Line], imported: &Imported) -> Vec<LineJson> {
    let mut outcomes: Vec<_> = lines.iter().map(|line| (line, outcome(state, line, imported))).collect();
    outcomes.sort_by_key(|(line, (outcome, _))| (*outcome, line.number));
    let suggestions = Suggestions::default();
    let json = outcomes.into_iter().take(PREVIEW_LINES_MAX).map(|(line, (outcome, credit))| LineJson {
        line: line.number,
        booked: credits::day(line.booked_ms()),
        amount: line.credit.amount.into(),
        payer: line.credit.payer.name.to_string(),
        text: line.credit.payer.text.to_string(),
        outcome,
        missing: credit.and_then(|credit| verdicts::of(state, credit).missing),
        why: credit.and_then(|credit| verdicts::of(state, credit).why),
        doubt: credit.and_then(Credit::doubt).map(Into::into),
        orders: credit.map_or_default(|credit| credits::order_names(state, &credit.orders)),
        suggestions: credit.map_or_default(|credit| suggestions.for_credit(state, credit)),
    });
    json.collect()
}

#[utoipa::path(post, path = "/api/v1/bank-statement-previews", tag = "Desk and books", summary = "Preview a bank statement",
    description = "Says what importing the file would do, and changes nothing.",
    params(Answers),
    request_body(content = String, content_type = "application/octet-stream"),
    responses((status = 200, description = "What would become of its entries", body = PreviewJson)))]
pub(crate) async fn preview(
    AxumState(app): AxumState<App>,
    LargeWriteRequest(request): LargeWriteRequest<{ bank::BYTES_MAX }>,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let answers: Answers = request.query()?;
    let ((state, index), file, now_ms) = (current_state(&app).await?, request.body.clone(), app.cluster.now_ms());
    let work = move || {
        let Reading { result, columns, charset } = read(&state, organization, &file, &answers, now_ms)?;
        if charset.as_ref().is_some_and(CharsetJson::is_open) {
            return Ok(PreviewJson { charset, ..PreviewJson::default() });
        }
        let Contents { lines, mut summary, questions, .. } = match result {
            Ok(statement) => statement,
            Err(error) if columns.is_none() && charset.is_none() => {
                return Err(Kind::RuleViolated.detail(error.to_string()));
            }
            Err(error) => {
                return Ok(PreviewJson {
                    refusal: Some(error.to_string()),
                    columns,
                    charset,
                    ..PreviewJson::default()
                });
            }
        };
        let batches = plan(&state, organization, &lines);
        let mut imported = Imported::default();
        for batch in &batches {
            imported.add(&state, batch);
        }
        let after = state.after_imports(index, now_ms, batches.into_iter().map(booking::Command::ImportStatement));
        let after = after.map_err(|rejection| Problem::rejected(&rejection, None))?;
        count(&mut summary, &after, &lines, &imported);
        Ok(PreviewJson {
            summary: Some(summary),
            refusal: None,
            questions,
            lines: preview_lines(&after, &lines, &imported),
            columns,
            charset,
        })
    };
    Ok(ApiResponse::ok(&app.finance.report_pool.run(work).await??)?.at_index(index))
}
