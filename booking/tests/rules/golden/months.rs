//! Golden samples of accounting settings and closed months.

use std::sync::Arc;

use booking::command::{CloseMonth, SetAccounting};
use booking::finance::books::accounting::{AccountingSettings, Chart, DatevSettings};
use booking::finance::books::items::TaxSum;
use booking::finance::books::month_report::{
    MonthChecks, MonthFigures, MonthNames, MonthPayout, MonthReport, Performance, RollForward,
};
use booking::finance::books::months::{ClosedMonth, Month, MonthPeriod};
use booking::finance::books::tenders::Method;
use booking::finance::books::tills::Flow;
use booking::finance::money::Currency;
use booking::{Actor, Added, Command, Record, RecordKey};

use super::{EVENT, KEY, ORG, SHOW};

const MONTH: Month = Month(24_323);

fn settings(chart: Chart) -> AccountingSettings {
    let accounts = [("cash".into(), 5)].into();
    let datev = DatevSettings { chart, adviser: Some(1), client: Some(2), first_month: 3, account_length: 4, accounts };
    AccountingSettings { zone: "z".into(), gift_tax_rate: Some(700), datev }
}

fn figures() -> MonthFigures {
    let taxes = |rate| vec![TaxSum { rate, gross: 2, tax: 1 }];
    let balance = |opening| RollForward { opening, added: 2, released: 1 };
    MonthFigures {
        flows: vec![Flow { method: Method::Card, received: 1, received_count: 2, paid_out: 3, paid_out_count: 4 }],
        tickets: taxes(3),
        fees: taxes(4),
        taxed_gifts: taxes(5),
        deferred: balance(3),
        gifts: balance(4),
        refunds: balance(5),
        receivables: balance(6),
        rounding: 1,
        movements: 2,
        floats: 3,
        cash_differences: 4,
        card_differences: 5,
        provider_opening: 6,
        chargebacks: 7,
        provider_fees: 8,
        provider_payouts: 9,
        payouts: vec![MonthPayout { reference: "p".into(), amount: 1, at_ms: 2, received_at_ms: Some(3) }],
        till_closings: 10,
        terminal_totals: 11,
        cash_without_till: 12,
        details: Added(None),
        extras: Added(None),
        memberships: Added(None),
        donations: Added(None),
    }
}

pub(super) fn report() -> MonthReport {
    MonthReport {
        period: MonthPeriod { month: MONTH, zone: "z".into(), starts_at_ms: 1, ends_at_ms: 2 },
        sections: [(Currency::EUR, figures())].into(),
        checks: MonthChecks {
            entries: 1,
            earlier_entries: 2,
            unbalanced: 3,
            corrections: 4,
            open_tills: 5,
            undecided_credits: 6,
            statement_until_ms: Some(7),
            invoices: 8,
            invoice_range: Some((9, 10)),
            reconciliation: Added(None),
        },
        names: MonthNames {
            performances: [(SHOW, Performance { event: EVENT, starts_at_ms: 1, zone: "z".into() })].into(),
            events: [(EVENT, "e".into())].into(),
            people: [(Actor::Key(KEY), "k".into())].into(),
        },
    }
}

pub(super) fn commands() -> Vec<Command> {
    vec![
        Command::SetAccounting(SetAccounting { organization: ORG, settings: settings(Chart::Skr03) }.into()),
        Command::CloseMonth(CloseMonth { organization: ORG, report: report() }.into()),
    ]
}

pub(super) fn records() -> Vec<(RecordKey, Record)> {
    let closed = ClosedMonth { report: report(), closed_at_ms: 3, by: "b".into() };
    vec![
        (RecordKey::Accounting(ORG), Record::Accounting(Arc::new(settings(Chart::Skr04)))),
        (RecordKey::ClosedMonth(ORG, MONTH), Record::ClosedMonth(Arc::new(closed))),
    ]
}
