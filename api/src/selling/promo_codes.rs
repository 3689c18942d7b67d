//! `/api/v1/vouchers`: lets staff manage vouchers and promo codes. Buyers send a code with a hold or an order, and
//! `booking::selling::promo_codes` applies it.

use axum::extract::State as AxumState;
use booking::catalogue::prices::Per;
use booking::catalogue::prices::calculation::Discount;
use booking::command::reply::NewVouchers;
use booking::command::{CreateVouchers, DeleteVoucher, UpdateVoucher};
use booking::finance::money::Money;
use booking::ids::{BlockId, EventId, OrganizationId, ShowtimeId, VoucherId};
use booking::limits;
use booking::selling::promo_codes::{
    Code, GENERATED_CODE_CHARS, Voucher, VoucherDetails, VoucherScope, code_from_bits,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::{App, random_u128};
use crate::http::pagination::{Page, Sort, SortParam};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::http::{conditional, patch};
use crate::json::money::MoneyJson;
use crate::json::names;
use crate::json::prices::PerJson;
use crate::json::time::Time;

/// The most vouchers to scan for one page of the list. This bounds how long the state is held.
const SCANNED_MAX: usize = 5_000;
/// The longest prefix that still leaves room in a code for a hyphen and the random part.
const PREFIX_MAX: usize = limits::VOUCHER_CODE_CHARS_MAX - GENERATED_CODE_CHARS - 1;

/// Exactly one of `basis_points`, `amount` and `fixed_price`.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Discount)]
pub(crate) struct DiscountJson {
    /// Percentage off the price, in hundredths of a per cent, rounded half up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 10_000, examples(1000))]
    basis_points: Option<u32>,
    /// Amount off the price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    amount: Option<MoneyJson>,
    /// New price, if it is lower.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    fixed_price: Option<MoneyJson>,
    #[serde(default)]
    per: PerJson,
}

impl DiscountJson {
    pub(crate) fn new(discount: Discount, per: Per) -> Self {
        let empty = Self { basis_points: None, amount: None, fixed_price: None, per: per.into() };
        match discount {
            Discount::Share(basis_points) => Self { basis_points: Some(basis_points), ..empty },
            Discount::Amount(money) => Self { amount: Some(money.into()), ..empty },
            Discount::Fixed(money) => Self { fixed_price: Some(money.into()), ..empty },
        }
    }

    pub(crate) fn parse(self) -> Result<(Discount, Per), Problem> {
        let money = |m: MoneyJson| Money { amount: m.amount, currency: m.currency };
        let given = [
            self.basis_points.map(Discount::Share),
            self.amount.map(|m| Discount::Amount(money(m))),
            self.fixed_price.map(|m| Discount::Fixed(money(m))),
        ];
        let mut given = given.into_iter().flatten();
        let (Some(discount), None) = (given.next(), given.next()) else {
            let detail = "a discount must have exactly one of basis_points, amount and fixed_price";
            return Err(Kind::RuleViolated.detail(detail).with("pointer", "/discount"));
        };
        Ok((discount, self.per.into()))
    }
}

/// A voucher's settings. An empty list means no restriction.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct VoucherBody {
    /// Not case-sensitive: 3 to 32 of A–Z, 0–9, `-` and `_`. Random by default. Cannot be changed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, min_length = 3, max_length = 32, examples("SUMMER-26"))]
    code: Option<Box<str>>,
    /// What the voucher is for; only visible to staff.
    #[serde(default)]
    #[schema(value_type = String, max_length = 200)]
    note: Box<str>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    discount: Option<DiscountJson>,
    /// Only for showtimes of these events.
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 100)]
    events: Vec<EventId>,
    /// Only for these showtimes, in addition to those of `events`.
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 100)]
    showtimes: Vec<ShowtimeId>,
    /// Only for price tiers with these IDs.
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 100)]
    tiers: Vec<Box<str>>,
    /// Only for ticket types with these IDs.
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 100)]
    ticket_types: Vec<Box<str>>,
    /// Whether the voucher unlocks hidden ticket types.
    #[serde(default)]
    unlocks_hidden: bool,
    /// ID of a block whose seats can be booked with the voucher.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    block: Option<BlockId>,
    /// Maximum number of holds and orders that use the voucher.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 1_000_000)]
    max_uses: Option<u32>,
    /// Maximum number of uses per buyer, by e-mail address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 1_000_000)]
    max_uses_per_buyer: Option<u32>,
    /// Number of tickets that a single use covers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 100)]
    max_tickets: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    valid_from: Option<Time>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    valid_until: Option<Time>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = VoucherUses)]
struct UsesJson {
    /// Uses by active holds. They become available again if the hold ends without an order.
    held: u32,
    /// Uses by orders.
    ordered: u32,
    /// Remaining uses; absent if unlimited.
    #[serde(skip_serializing_if = "Option::is_none")]
    left: Option<u32>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Voucher)]
pub(crate) struct VoucherJson {
    #[schema(value_type = String)]
    id: VoucherId,
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[serde(flatten)]
    body: VoucherBody,
    uses: UsesJson,
    /// Whether the voucher has been ended. Only vouchers that were used are kept after they end.
    ended: bool,
    created_at: Time,
}

/// Vouchers that only differ in their codes.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct BulkBody {
    #[schema(minimum = 1, maximum = 1_000)]
    count: u32,
    /// Start of all codes, followed by a hyphen.
    #[serde(default)]
    #[schema(max_length = 19, examples("PRESS"))]
    prefix: String,
    /// The vouchers' settings, without `code`. Here `max_uses` is 1 by default, and `null` allows any number.
    voucher: VoucherBody,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = VoucherCode)]
pub(crate) struct CodeJson {
    #[schema(value_type = String)]
    id: VoucherId,
    #[schema(value_type = String)]
    code: Box<str>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Vouchers)]
pub(crate) struct BulkJson {
    items: Vec<CodeJson>,
}

impl VoucherBody {
    fn from_details(d: &VoucherDetails) -> Self {
        let discount = d.discount.map(|(discount, per)| DiscountJson::new(discount, per));
        Self {
            code: None,
            note: d.note.clone(),
            discount,
            events: d.scope.events.clone(),
            showtimes: d.scope.showtimes.clone(),
            tiers: d.scope.tiers.clone(),
            ticket_types: d.scope.ticket_types.clone(),
            unlocks_hidden: d.unlocks,
            block: d.block,
            max_uses: d.max_uses,
            max_uses_per_buyer: d.max_uses_per_buyer,
            max_tickets: d.max_tickets,
            valid_from: d.from_ms.map(Time),
            valid_until: d.until_ms.map(Time),
        }
    }

    fn into_details(self) -> Result<Box<VoucherDetails>, Problem> {
        let discount = self.discount.map(DiscountJson::parse).transpose()?;
        let scope = VoucherScope {
            events: self.events,
            showtimes: self.showtimes,
            tiers: self.tiers,
            ticket_types: self.ticket_types,
        };
        Ok(Box::new(VoucherDetails {
            note: self.note,
            discount,
            scope,
            unlocks: self.unlocks_hidden,
            block: self.block,
            max_uses: self.max_uses,
            max_uses_per_buyer: self.max_uses_per_buyer,
            max_tickets: self.max_tickets,
            from_ms: self.valid_from.map(|t| t.0),
            until_ms: self.valid_until.map(|t| t.0),
        }))
    }
}

pub(crate) fn view(v: &Voucher) -> VoucherJson {
    VoucherJson {
        id: v.id,
        organization: v.organization,
        body: VoucherBody { code: Some(v.code.clone()), ..VoucherBody::from_details(&v.details) },
        uses: UsesJson { held: v.held, ordered: v.ordered, left: v.uses_left() },
        ended: v.ended,
        created_at: Time(v.created_at_ms),
    }
}

/// Generates an unguessable code, with a hyphen after `prefix` unless that is empty.
pub(crate) fn random_code(prefix: &str) -> Box<str> {
    let code = code_from_bits(random_u128());
    if prefix.is_empty() { code.into() } else { format!("{prefix}-{code}").into() }
}

#[utoipa::path(post, path = "/api/v1/vouchers", tag = "Vouchers", summary = "Create a voucher",
    description = "A voucher can give a discount, unlock hidden ticket types, open a block or a presale. \
        Without a `code`, it gets a random one of 12 characters. Choose your own only for codes that may become \
        public.", request_body = VoucherBody,
    responses((status = 201, description = "The voucher", body = VoucherJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    let mut body: VoucherBody = request.json()?;
    let code = body.code.take().map_or_else(|| random_code(""), |typed| names::normalize_code(&typed));
    let first = app.mint(VoucherId::mint);
    let command = CreateVouchers { first, organization, codes: vec![code], details: body.into_details()? };
    let written = app.commit(&request, organization, command).await?;
    let NewVouchers::One(voucher) = &written.reply else { return Err(Kind::Internal.problem()) };
    Ok(written.created(&view(voucher))?.version(voucher.version))
}

#[utoipa::path(post, path = "/api/v1/vouchers/bulk", tag = "Vouchers", summary = "Create many vouchers",
    description = "Up to 1,000 with random codes: all or none.", request_body = BulkBody,
    responses((status = 201, description = "The IDs and codes", body = BulkJson)))]
pub(crate) async fn bulk(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    let mut body: BulkBody = request.json()?;
    if request.untyped_json::<serde_json::Value>()?.pointer("/voucher/max_uses").is_none() {
        body.voucher.max_uses = Some(1);
    }
    let invalid = |detail: String, pointer: &str| Err(Kind::RuleViolated.detail(detail).with("pointer", pointer));
    if body.voucher.code.is_some() {
        return invalid("these vouchers get random codes: leave code out".to_owned(), "/voucher/code");
    }
    let max = limits::VOUCHERS_PER_COMMAND_MAX;
    if body.count == 0 || body.count as usize > max {
        return invalid(format!("count must be 1 to {max}, not {}", body.count), "/count");
    }
    let prefix = &*names::normalize_code(&body.prefix);
    if prefix.len() > PREFIX_MAX {
        return invalid(format!("prefix must have at most {PREFIX_MAX} characters"), "/prefix");
    }
    let codes = (0..body.count).map(|_| random_code(prefix)).collect();
    let first = app.mint(VoucherId::mint);
    let command = CreateVouchers { first, organization, codes, details: body.voucher.into_details()? };
    let written = app.write(&request, organization, command).await?;
    let (first, count) = match &written.reply {
        NewVouchers::Many { first, count } => (*first, *count),
        NewVouchers::One(voucher) => (voucher.id, 1),
    };
    let items = {
        let state = app.cluster.state();
        // Skip any voucher that has been deleted in the meantime.
        let created = (0..u128::from(count)).filter_map(|n| state.voucher(VoucherId(first.0.wrapping_add(n))));
        created.map(|v| CodeJson { id: v.id, code: v.code.clone() }).collect()
    };
    written.created(&BulkJson { items })
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    code: Option<String>,
    sort: Option<Sort>,
}

#[utoipa::path(get, path = "/api/v1/vouchers", tag = "Vouchers", summary = "List vouchers",
    description = "Your organization's. A page may have fewer items than `limit`; the list ends when \
        `next_cursor` is null.",
    params(SortParam,
        ("code" = Option<String>, Query, description = "Only the active voucher with this code")),
    responses((status = 200, description = "A page of vouchers", body = Page<VoucherJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, ListFilter { code, sort }) = request.list()?;
    let limit = query.limit()?;
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    if let Some(code) = &code {
        let found =
            Code::parse(&names::normalize_code(code)).and_then(|code| state.voucher_by_code(organization, &code));
        let items = query.sorted(sort, found.into_iter(), |v| v.id)?.map(|v| view(v)).collect();
        return Ok(state.ok(&Page { items, next_cursor: None })?.with_body_etag());
    }
    // When sorting oldest first, the scan can start at the cursor.
    let from = query.after()?.filter(|_| sort != Some(Sort::Newest)).unwrap_or(VoucherId(0));
    let mut vouchers = query.sorted(sort, state.vouchers(from), |v| v.id)?;
    let (mut items, mut last) = (Vec::new(), None);
    for voucher in vouchers.by_ref().take(SCANNED_MAX) {
        last = Some(voucher.id);
        if voucher.organization == organization {
            items.push(view(voucher));
        }
        if items.len() >= limit {
            break;
        }
    }
    let next_cursor = last.filter(|_| vouchers.next().is_some()).map(|id| id.to_string());
    Ok(state.ok(&Page { items, next_cursor })?.with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/vouchers/{voucher}", tag = "Vouchers", summary = "Get a voucher",
    responses((status = 200, description = "The voucher", body = VoucherJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<VoucherId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    let voucher = state.voucher(id).filter(|v| v.organization == organization);
    let voucher = voucher.ok_or_else(|| Kind::NotFound.problem())?;
    // Using a voucher does not change its version, so the `ETag` has to include the counts.
    let uses = format!("{}-{}", voucher.held, voucher.ordered);
    Ok(state.ok(&view(voucher))?.variant(voucher.version, &uses))
}

#[utoipa::path(patch, path = "/api/v1/vouchers/{voucher}", tag = "Vouchers", summary = "Update a voucher",
    description = "JSON merge patch: omitted members are unchanged, null clears optional ones. Holds and orders that \
        already use it do not change.", request_body = VoucherBody,
    responses((status = 200, description = "The voucher", body = VoucherJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<VoucherId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let find_owned = |s: &booking::State| s.voucher(id).filter(|v| v.organization == organization).cloned();
    let voucher = app.must_find(find_owned).await?;
    let body = patch::merge(&request, &VoucherBody::from_details(&voucher.details))?;
    if body.code.is_some() {
        let detail = "a voucher's code cannot be changed: end this voucher and create another one";
        return Err(Kind::RuleViolated.detail(detail).with("pointer", "/code"));
    }
    let details = body.into_details()?;
    let if_match = conditional::expected_version(request.headers())?;
    let expected = if_match.unwrap_or(voucher.version);
    let written = app.commit(&request, organization, UpdateVoucher { organization, id, expected, details }).await;
    let written = written.map_err(|problem| problem.conflict_unless_conditional(if_match))?;
    let voucher = &written.reply;
    Ok(written.ok(&view(voucher))?.version(voucher.version))
}

#[utoipa::path(delete, path = "/api/v1/vouchers/{voucher}", tag = "Vouchers", summary = "End a voucher",
    description = "It can no longer be used, and its code is available again. Holds and orders that already use it do \
        not change. A voucher that was used can still be read, as `ended`; others are deleted.",
    responses((status = 204, description = "Ended")))]
pub(crate) async fn delete(
    AxumState(app): AxumState<App>,
    Id(id): Id<VoucherId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    Ok(app.commit(&request, organization, DeleteVoucher { organization, id }).await?.no_content())
}
