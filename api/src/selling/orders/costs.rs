//! Checks the price of an order before it is placed: the method `free` requires that nothing is due, and an online
//! payment must reach the provider's minimum amount. Prices are calculated in `booking::catalogue::prices`.

use booking::State;
use booking::command::{Pay, PayRest, PlaceOrder};
use booking::finance::money::Money;
use booking::ids::OrganizationId;
use booking::selling::orders::Quote;
use documents::money::format_decimal;

use crate::app::App;
use crate::customers::household;
use crate::finance::merchants::method;
use crate::http::problem::{Kind, Problem};
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;

fn format_money(money: Money) -> String {
    format!("{} {}", money.currency, format_decimal(money.amount, money.currency))
}

/// Rejects an order that cannot be paid by the chosen method, and says what to do instead. `is_free` means that the
/// buyer chose the method `free`. An order that costs nothing adds no stranger to a household.
pub(super) async fn check(
    app: &App,
    request: &WriteRequest,
    order: &mut PlaceOrder,
    is_free: bool,
) -> Result<(), Problem> {
    if order.pay.is_at_desk() {
        return Ok(());
    }
    // The holds may just have been created through another node.
    let are_known = |state: &State| order.holds.iter().all(|id| state.hold(*id).is_some()).then_some(());
    app.find(are_known).await?;
    // If no price can be calculated, the rules decide: they reject the order or, for a retry whose holds already belong
    // to an order, return the recorded reply.
    let Some(Cost { organization, total, due: cost }) = cost_of(&app.cluster.state(), order) else { return Ok(()) };
    if total.amount == 0 {
        household::prevent_free_joining(&request.caller, organization, &mut order.buyer);
    }
    if cost.amount == 0 || matches!(order.pay, Pay::Remote { rest: PayRest::Transfer, .. }) {
        // A buyer who pays nothing now could enter anybody's address, so the e-mail rate limit applies.
        return if order.organization.is_some() { Ok(()) } else { request.limit_message_rate(app) };
    }
    if is_free {
        let detail = format!("this order is not free: it costs {}", format_money(cost));
        return Err(Kind::RuleViolated.detail(detail).with("pointer", "/payment/method"));
    }
    check_minimum(app, organization, cost)
}

pub(crate) fn check_minimum(app: &App, organization: OrganizationId, cost: Money) -> Result<(), Problem> {
    let advice = "add something to the order, save the voucher for another order, or pay at the box office";
    check_minimum_of(app, organization, cost, "order", advice)
}

struct Cost {
    organization: OrganizationId,
    total: Money,
    /// What is left after gift vouchers.
    due: Money,
}

/// `None` if the rules would reject the order.
fn cost_of(state: &State, order: &PlaceOrder) -> Option<Cost> {
    let lines = order.lines.as_deref().cloned().unwrap_or_default();
    let Quote { organization, total, parts, .. } =
        state.quote_with_lines(&order.holds, &lines, order.organization, order.voucher.as_deref(), None).ok()?;
    let Pay::Remote { gifts, .. } = &order.pay else { return Some(Cost { organization, total, due: total }) };
    let covered: i64 = state.gift_tenders(organization, gifts, total, &parts).ok()?.iter().map(|one| one.amount).sum();
    Some(Cost { organization, total, due: Money { amount: total.amount - covered, ..total } })
}

/// Rejects an amount below the provider's minimum.
pub(crate) fn check_minimum_of(
    app: &App,
    organization: OrganizationId,
    cost: Money,
    what: &str,
    advice: &str,
) -> Result<(), Problem> {
    let online = method::online(app, &app.cluster.state(), organization);
    let minimum = online.iter().flat_map(|online| online.minimum_amounts);
    match minimum.copied().find(|minimum| minimum.currency == cost.currency && cost.amount < minimum.amount) {
        None => Ok(()),
        Some(minimum) => {
            let detail = format!(
                "this {what} costs {}, and the minimum for online payments is {}: {advice}",
                format_money(cost),
                format_money(minimum)
            );
            let minimum = MoneyJson::from(minimum);
            let minimum = serde_json::to_value(minimum).unwrap_or_default();
            Err(Kind::AmountTooSmall.detail(detail).with("least", minimum))
        }
    }
}
