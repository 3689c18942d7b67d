//! The columns of a bank's CSV files as JSON, and the mapping that staff save for them.

use axum::extract::State as AxumState;
use bank::Role;
use booking::command::SetColumnMapping;
use booking::finance::bank_transfers::statements::ColumnMapping;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = BankColumnRole)]
pub(super) enum RoleJson {
    Unused,
    Date,
    ValueDate,
    Amount,
    Credit,
    Debit,
    BatchItemAmount,
    Direction,
    Balance,
    Currency,
    Payer,
    Iban,
    Text,
    TransactionType,
    Status,
    BankReference,
}

/// The names are stored in mappings, so they never change.
const ROLES: [(&str, RoleJson, Option<Role>); 16] = [
    ("unused", RoleJson::Unused, None),
    ("date", RoleJson::Date, Some(Role::Date)),
    ("value_date", RoleJson::ValueDate, Some(Role::ValueDate)),
    ("amount", RoleJson::Amount, Some(Role::Amount)),
    ("credit", RoleJson::Credit, Some(Role::Credit)),
    ("debit", RoleJson::Debit, Some(Role::Debit)),
    ("batch_item_amount", RoleJson::BatchItemAmount, Some(Role::BatchItemAmount)),
    ("direction", RoleJson::Direction, Some(Role::Direction)),
    ("balance", RoleJson::Balance, Some(Role::Balance)),
    ("currency", RoleJson::Currency, Some(Role::Currency)),
    ("payer", RoleJson::Payer, Some(Role::Payer)),
    ("iban", RoleJson::Iban, Some(Role::Iban)),
    ("text", RoleJson::Text, Some(Role::Text)),
    ("transaction_type", RoleJson::TransactionType, Some(Role::TransactionType)),
    ("status", RoleJson::Status, Some(Role::Status)),
    ("bank_reference", RoleJson::BankReference, Some(Role::BankReference)),
];

impl RoleJson {
    pub(super) fn of(role: Option<Role>) -> Self {
        ROLES.iter().find(|(.., other)| *other == role).map_or(Self::Unused, |(_, json, _)| *json)
    }

    pub(super) fn name(self) -> &'static str {
        ROLES.iter().find(|(_, json, _)| *json == self).map_or("unused", |(name, ..)| name)
    }
}

/// The mapping with these role names; `None` if one is unknown.
pub(super) fn mapping<'a>(names: impl Iterator<Item = &'a str>) -> Option<bank::ColumnMapping> {
    let role = |name: &str| ROLES.iter().find(|(other, ..)| *other == name).map(|(.., role)| *role);
    Some(bank::ColumnMapping { roles: names.map(role).collect::<Option<_>>()? })
}

#[derive(Debug, Clone, Serialize, ToSchema)]
#[schema(as = BankColumn)]
struct ColumnJson {
    /// Empty if the file has no header.
    name: String,
    samples: Vec<String>,
    role: RoleJson,
}

#[derive(Debug, Clone, Serialize, ToSchema)]
#[schema(as = BankColumns)]
pub(super) struct ColumnsJson {
    /// The same for all files with this header.
    fingerprint: String,
    /// Whether the organization has saved a mapping for this header.
    saved: bool,
    columns: Vec<ColumnJson>,
}

impl ColumnsJson {
    pub(super) fn new(columns: &bank::Columns, saved: bool) -> Self {
        let column = |column: &bank::Column| ColumnJson {
            name: column.name.clone(),
            samples: column.samples.clone(),
            role: RoleJson::of(column.role),
        };
        let fingerprint = format!("{:016x}", columns.fingerprint);
        Self { fingerprint, saved, columns: columns.columns.iter().map(column).collect() }
    }
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct BankColumnMapping {
    /// From `columns` in a preview.
    fingerprint: String,
    /// The role of each column from left to right. An empty list removes the mapping.
    roles: Vec<RoleJson>,
}

fn check(roles: &[RoleJson]) -> Result<(), Problem> {
    let count = |role: RoleJson| roles.iter().filter(|other| **other == role).count();
    let invalid = |detail: &str| Err(Kind::RuleViolated.detail(detail.to_owned()).with("pointer", "/roles"));
    let has_date = count(RoleJson::Date) + count(RoleJson::ValueDate) > 0;
    if !roles.is_empty() && (!has_date || count(RoleJson::Amount) + count(RoleJson::Credit) == 0) {
        return invalid("one column must be the date, and one the amount or the credit");
    }
    if ROLES.iter().any(|(_, role, _)| !matches!(role, RoleJson::Unused | RoleJson::Text) && count(*role) > 1) {
        return invalid("only the text can be in several columns");
    }
    Ok(())
}

#[utoipa::path(put, path = "/api/v1/bank-statement-columns", tag = "Desk and books",
    summary = "Save what the columns of a bank's CSV files mean",
    description = "Every later file with the same header is read this way.", request_body = BankColumnMapping,
    responses((status = 200, description = "The mapping", body = BankColumnMapping)))]
pub(crate) async fn set(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let body: BankColumnMapping = request.json()?;
    let fingerprint = u64::from_str_radix(&body.fingerprint, 16)
        .map_err(|_| Problem::malformed("body", "/fingerprint", "expected the fingerprint from a preview"))?;
    check(&body.roles)?;
    let mapping =
        ColumnMapping { roles: body.roles.iter().map(|role| role.name().into()).collect(), ..ColumnMapping::default() };
    app.commit(&request, organization, SetColumnMapping { organization, fingerprint, mapping }).await?.ok(&body)
}
