//! `/api/v1/gift-voucher-imports`. The staff pages read the CSV or Excel file, and send its rows as JSON.

use axum::extract::State as AxumState;
use booking::command::{ImportGift, ImportGifts, Payload as _};
use booking::customers::CustomerDetails;
use booking::customers::importing::ImportedCustomer;
use booking::finance::gift_vouchers::importing::GiftOutcome;
use booking::finance::money::Money;
use booking::{Added, Position, Proposal, Reply, Request, State, limits};
use search::names::tidy;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::new_gift;
use crate::app::App;
use crate::customers::import::RowJson;
use crate::customers::view::DetailsJson;
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;
use crate::http::rows;
use crate::http::write_request::LargeWriteRequest;
use crate::json::money::{MoneyJson, sums};

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ImportedGiftVoucher)]
struct RowBody {
    /// Without one, it needs a `customer`, and gets a new code.
    #[serde(default)]
    code: String,
    /// The amount that can still be spent.
    balance: MoneyJson,
    /// For staff.
    #[serde(default)]
    note: String,
    #[serde(default)]
    blocked: bool,
    /// Whose credit it is.
    customer: Option<DetailsJson>,
}

impl RowBody {
    fn parse(self, app: &App, households: bool) -> Result<ImportGift, Problem> {
        if !(1..=limits::AMOUNT_MAX).contains(&self.balance.amount) {
            return Err(Kind::RuleViolated
                .detail("the balance is not above zero, or too large")
                .with("pointer", "/balance"));
        }
        let code = Some(self.code.trim()).filter(|code| !code.is_empty());
        let details = self.customer.map(|details| details.into_details(&CustomerDetails::default())).transpose()?;
        Ok(ImportGift {
            gift: new_gift(app, code),
            had_code: code.is_some(),
            balance: Money { amount: self.balance.amount, currency: self.balance.currency },
            note: tidy(&self.note).chars().take(limits::NAME_CHARS_MAX).collect(),
            is_blocked: self.blocked,
            customer: details.map(|details| ImportedCustomer::of_row(&details, Added(households.then_some(())))),
        })
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = GiftVoucherImport)]
pub(crate) struct ImportBody {
    #[schema(max_items = 20_000)]
    #[serde(deserialize_with = "rows::deserialize")]
    vouchers: Vec<RowBody>,
    #[serde(default)]
    preview: bool,
    /// Whether somebody of another name at a known e-mail address is a further person in that household.
    #[serde(default)]
    households: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GiftVoucherImportResult)]
struct ResultJson {
    /// In the order of the request.
    rows: Vec<RowJson>,
    /// The balances of the new vouchers, by currency.
    imported: Vec<MoneyJson>,
}

impl ResultJson {
    /// `outcomes` are those of the rows that could be parsed.
    fn new(parsed: &[Result<ImportGift, Problem>], outcomes: &[GiftOutcome]) -> Self {
        let created = parsed.iter().flatten().zip(outcomes).filter(|(_, outcome)| **outcome == GiftOutcome::Created);
        let imported = sums(created.map(|(row, _)| row.balance));
        let mut outcomes = outcomes.iter().map(RowJson::of_gift);
        let row = |one: &Result<_, Problem>| one.as_ref().err().map(RowJson::refused).or_else(|| outcomes.next());
        Self { rows: parsed.iter().filter_map(row).collect(), imported }
    }
}

#[utoipa::path(post, path = "/api/v1/gift-voucher-imports", tag = "Desk and books",
    summary = "Import gift vouchers and credit",
    description = "Their balances are booked as paid in another system, and no e-mail is sent. Customers are recognised \
        as in their own import. A refused row does not stop the others. A file can be imported twice, if each \
        customer's credit without a code is in one request.", request_body = ImportBody,
    responses((status = 200, description = "The result of each row", body = ResultJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    LargeWriteRequest(request): LargeWriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    let ImportBody { vouchers, preview, households } = request.json()?;
    if !(1..=limits::IMPORTED_GIFTS_MAX).contains(&vouchers.len()) {
        return Err(Problem::malformed(
            "body",
            "/vouchers",
            &format!("expected 1 to {} rows", limits::IMPORTED_GIFTS_MAX),
        ));
    }
    let inner = app.clone();
    let parse = move || vouchers.into_iter().map(|row| row.parse(&inner, households)).collect::<Vec<_>>();
    let parsed = app.finance.report_pool.run(parse).await?;
    let command = ImportGifts { organization, rows: parsed.iter().flatten().cloned().collect() };
    if !preview {
        let written = app.write(&request, organization, command).await?;
        return written.ok(&ResultJson::new(&parsed, &written.reply));
    }
    app.cluster.linearizable().await?;
    let copy = app.cluster.detach();
    let try_out = move || {
        let proposal = Proposal { at_ms: 0, request: Request::from_node(command.into_command()) };
        State::clone(copy.state()).apply(Position { index: copy.index() + 1, offset: 0 }, &proposal).reply
    };
    match app.finance.report_pool.run(try_out).await? {
        Ok(Reply::ImportedGifts(outcomes)) => ApiResponse::ok(&ResultJson::new(&parsed, &outcomes)),
        Ok(_) => Err(Kind::Internal.problem()),
        Err(rejection) => Err(Problem::rejected(&rejection, None)),
    }
}
