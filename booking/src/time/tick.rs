//! The rule of the `Tick` command, which the leader proposes to run everything that depends on time.

use crate::catalogue::changes::pending;
use crate::catalogue::{blocks, example};
use crate::command::reply::Ticked;
use crate::finance::bank_transfers::{credits, reminders};
use crate::finance::books::{order_postings, schedule, set_offs};
use crate::finance::merchants::test_sales;
use crate::finance::refunds;
use crate::identity::openid::signing;
use crate::identity::privacy;
use crate::messages::{self, mailings, sale_alerts};
use crate::selling::orders::booking_reference;
use crate::selling::waitlist::{inviting, joining};
use crate::selling::{calls, holds, memberships, packages, queues, reservations, wallets};
use crate::state::{Context, State};
use crate::{customers, time};

/// Expires due holds and unpaid orders, earliest first and at most `limits::EXPIRED_PER_TICK_MAX`. If none are left,
/// runs one batch of each kind of background work, such as notifications, refunds and invitations.
pub(crate) fn run(state: &mut State, cx: &mut Context) -> Ticked {
    signing::purge_expired(state, cx);
    time::repair::tick(state, cx);
    let may_erase = state.leap_on_trial(cx.now_ms).is_none();
    let reply = holds::expire_earliest(state, cx);
    if !reply.more {
        pending::tick(state, cx);
        messages::showtime::tick(state, cx);
        calls::places::tick(state, cx);
        sale_alerts::tick(state, cx);
        mailings::sending::tick(state, cx);
        refunds::choice::tick(state, cx);
        refunds::showtime::tick(state, cx);
        inviting::tick(state, cx);
        if may_erase {
            privacy::tick(state, cx);
            memberships::notices::tick(state, cx);
            calls::tick(state, cx);
            crate::finance::terminations::tick(state, cx);
            crate::operations::backups::lost_changes::tick(state, cx);
            blocks::release::tick(state, cx);
        }
        example::removal::tick(state, cx);
        test_sales::tick(state, cx);
        reservations::tick(state, cx);
        wallets::tick(state, cx);
        packages::renewal::tick::run(state, cx);
        order_postings::continue_backfill(state, cx);
        booking_reference::tick(state, cx);
        customers::linking::tick(state, cx);
        set_offs::tick(state, cx);
        schedule::tick(state, cx);
        reminders::tick(state, cx);
        if may_erase {
            credits::tick(state, cx);
        }
        queues::purging::tick(state, cx);
        let more = joining::tick(state, cx)
            || state.extra_dates.next_in_progress().is_some()
            || order_postings::is_backfilling(state)
            || booking_reference::next_duplicate(state).is_some()
            || pending::next_ms(state).is_some_and(|due_ms| due_ms <= cx.now_ms)
            || state.is_linking_customers()
            || set_offs::is_due(state)
            || packages::renewal::tick::next_ms(state).is_some_and(|due_ms| due_ms <= cx.now_ms)
            || queues::purging::is_due(state)
            || time::repair::is_due(state);
        return Ticked { more };
    }
    reply
}
