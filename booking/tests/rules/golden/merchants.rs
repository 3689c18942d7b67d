//! Golden samples for organizations' own Stripe accounts and for disputes.

use std::sync::Arc;

use booking::command::{ChangeMerchant, MerchantChange, ReportDispute};
use booking::finance::merchants::alerts::{AccountProblem, Refusals};
use booking::finance::merchants::disputes::{Dispute, DisputeState, Disputes};
use booking::finance::merchants::{Account, AccountId, Merchant, Mode, Sealed};
use booking::finance::money::Money;
use booking::finance::tasks::Task;
use booking::ids::TaskId;
use booking::store::legacy::records::Payee;
use booking::{Added, Command, Record, RecordKey};

use super::{ORDER, ORG};

fn sealed(byte: u8) -> Sealed {
    Sealed([byte].into())
}

pub(super) fn dispute(state: DisputeState) -> Dispute {
    Dispute {
        reference: "d".into(),
        state,
        amount: Money { amount: 1, currency: "EUR".parse().unwrap() },
        reason: "r".into(),
        opened_at_ms: 2,
        respond_by_ms: Some(3),
        as_of_ms: 4,
    }
}

pub(super) fn merchant_commands() -> Vec<Command> {
    let (key, webhook_secret) = (Some(sealed(1)), Some(sealed(2)));
    let changes = [
        MerchantChange::SaveKeys { mode: Mode::Test, reference: "a".into(), key, webhook_secret },
        MerchantChange::SetMode(Some(Mode::Live)),
        MerchantChange::WebhookReceived { webhook_secret: sealed(2) },
        MerchantChange::Reseal { old: sealed(1), new: sealed(3) },
        MerchantChange::AccountChecked { account: Some(1), problem: Some("p".into()) },
        MerchantChange::SessionAccepted { account: 1 },
        MerchantChange::RefundDelayed { task: TaskId(1), awaits_balance: true },
    ];
    let changes = changes.map(|change| Command::ChangeMerchant(Box::new(ChangeMerchant { organization: ORG, change })));
    let report = ReportDispute { organization: ORG, order: ORDER, dispute: dispute(DisputeState::Lost) };
    changes.into_iter().chain([Command::ReportDispute(Box::new(report))]).collect()
}

pub(super) fn merchant_records() -> Vec<(RecordKey, Record)> {
    use DisputeState::{Closed, Lost, NeedsResponse, UnderReview, Won};
    let account = Account {
        mode: Mode::Live,
        reference: "a".into(),
        key: sealed(1),
        webhook_secret: sealed(2),
        is_current: true,
        saved_at_ms: 3,
        first_webhook_at_ms: Some(4),
    };
    let merchant = Merchant { accounts: vec![account], selling_mode: Some(Mode::Live), ..Merchant::default() };
    let disputes =
        Disputes { all: [NeedsResponse, UnderReview, Closed, Lost, Won].map(dispute).into(), written_off: Added(None) };
    let with_alerts = Merchant {
        refusals: Added(Some(Refusals { count: 1, first_at_ms: 2, last_at_ms: 3, reason: "r".into() })),
        account_problem: Added(Some(AccountProblem { since_ms: 4, reason: "p".into() })),
        ..Merchant::default()
    };
    let waiting = Task { awaits_balance_since_ms: Added(Some(4)), ..super::orders::task() };
    vec![
        (RecordKey::Merchant(ORG), Record::Merchant(Arc::new(merchant))),
        (RecordKey::Payee(ORDER), Record::Payee(Arc::new(Payee(AccountId { organization: ORG, number: 1 })))),
        (RecordKey::Disputes(ORG, ORDER), Record::Disputes(Arc::new(disputes))),
        (RecordKey::Merchant(ORG), Record::Merchant(Arc::new(with_alerts))),
        (RecordKey::Task(waiting.id), Record::Task(Arc::new(waiting))),
    ]
}
