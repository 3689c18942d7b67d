//! Checks the price of an order before it is placed: a free order does not need the payment provider, and one below the
//! provider's minimum is not sent there. Deliberately not here: calculating prices (`booking::prices`).

use booking::State;
use booking::command::{Pay, PayRest, PlaceOrder};
use booking::ids::OrganizationId;
use booking::money::Money;
use booking::orders::Quote;

use crate::action::Action;
use crate::app::App;
use crate::merchants::method;
use crate::money::{MoneyJson, decimal};
use crate::problem::{Kind, Problem};

fn told(money: Money) -> String {
    format!("{} {}", money.currency, decimal(money.amount, money.currency))
}

/// Refuses an order that cannot be paid as its buyer wants to, and says what to do instead. `is_free`: so its buyer says.
pub(super) async fn check(app: &App, action: &Action, order: &PlaceOrder, is_free: bool) -> Result<(), Problem> {
    if order.pay.is_at_desk() {
        return Ok(());
    }
    // The holds may have been taken a moment ago, through another node.
    let are_known = |state: &State| order.holds.iter().all(|id| state.hold(*id).is_some()).then_some(());
    app.find(are_known).await?;
    // The rules say what else is wrong; and a repeat, whose holds an order has by now, gets its answer from them.
    let Some((organization, cost)) = due(&app.cluster.state(), order) else { return Ok(()) };
    if cost.amount == 0 || matches!(order.pay, Pay::Remote { rest: PayRest::Transfer, .. }) {
        // Whoever pays nothing yet may name anybody's address.
        return if order.organization.is_some() { Ok(()) } else { action.sends_letter(app) };
    }
    if is_free {
        let why = format!("this order is not free: it costs {}", told(cost));
        return Err(Kind::RuleViolated.detail(why).with("pointer", "/payment/method"));
    }
    check_least(app, organization, cost)
}

/// Whom an order pays, and what is left to pay after gift vouchers; none if the rules would refuse it.
fn due(state: &State, order: &PlaceOrder) -> Option<(OrganizationId, Money)> {
    let Quote { organization, total, parts } =
        state.quote(&order.holds, order.organization, order.voucher.as_deref()).ok()?;
    let Pay::Remote { gifts, .. } = &order.pay else { return Some((organization, total)) };
    let covered: i64 = state.gifts_for(organization, gifts, (total, &parts)).ok()?.iter().map(|one| one.amount).sum();
    Some((organization, Money { amount: total.amount - covered, ..total }))
}

/// Refuses an amount that the provider does not take.
pub(crate) fn check_least(app: &App, organization: OrganizationId, cost: Money) -> Result<(), Problem> {
    let online = method::online(app, &app.cluster.state(), organization);
    let least = online.iter().flat_map(|online| online.least_amount);
    match least.copied().find(|least| least.currency == cost.currency && cost.amount < least.amount) {
        None => Ok(()),
        Some(least) => {
            let why = format!(
                "this order costs {}, and the minimum for online payments is {}: add something to the order, save the \
                 voucher for another order, or pay at the box office",
                told(cost),
                told(least)
            );
            let least = MoneyJson::from(least);
            let least = serde_json::to_value(least).unwrap_or_default();
            Err(Kind::AmountTooSmall.detail(why).with("least", least))
        }
    }
}
