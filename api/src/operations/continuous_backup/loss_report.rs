//! The report of what a restore has lost besides sales.

use booking::operations::backups::lost_changes::{LossReport, LossTopic};
use serde::Serialize;
use utoipa::ToSchema;

/// A topic's name in the API, and its description.
pub const fn describe_loss(topic: LossTopic) -> (&'static str, &'static str) {
    match topic {
        LossTopic::Erasures => ("erasures", "erasures of personal data"),
        LossTopic::Refusals => ("refusals", "refusals of marketing and messages"),
        LossTopic::Access => ("access", "keys, sessions, roles and passwords that were ended"),
        LossTopic::TicketCodes => ("ticket_codes", "tickets that were transferred or reissued"),
        LossTopic::Performances => ("performances", "changes to performances, such as prices and cancellations"),
        LossTopic::Reservations => ("reservations", "reservations"),
        LossTopic::Blocks => ("blocks", "blocked and released seats"),
        LossTopic::SeatChanges => ("seat_changes", "seat changes"),
        LossTopic::Returns => ("returns", "returns for resale"),
        LossTopic::ImportedTickets => ("imported_tickets", "imports of tickets"),
        LossTopic::Bank => ("bank", "bank statements and credits"),
        LossTopic::Invoices => ("invoices", "invoices"),
        LossTopic::Tills => ("tills", "tills opened or closed, and cash movements"),
        LossTopic::Corrections => ("corrections", "corrections and write-offs"),
        LossTopic::Months => ("months", "closed months"),
        LossTopic::Scans => ("scans", "scans at the door"),
        LossTopic::OrderDetails => ("order_details", "changes to the details of orders"),
        LossTopic::Customers => ("customers", "changes to customers"),
        LossTopic::Waitlists => ("waitlists", "waitlist entries and on-sale alerts"),
        LossTopic::Messages => ("messages", "announcements and templates"),
        LossTopic::Programme => ("programme", "changes to events and venues"),
        LossTopic::PromoCodes => ("promo_codes", "changes to promo codes"),
        LossTopic::Accounts => ("accounts", "accounts, keys and rights that were granted"),
        LossTopic::Settings => ("settings", "changes to settings"),
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LossReport)]
pub(crate) struct ReportJson {
    /// Whether a part of the log could not be read, so that more may be lost.
    incomplete: bool,
    lines: Vec<LineJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LossReportLine)]
struct LineJson {
    /// Such as `erasures` or `reservations`. More may be added.
    topic: &'static str,
    /// In English.
    description: &'static str,
    /// How many the restored cluster has repeated by itself.
    repeated: u32,
    /// How many it has not. `/api/v1/lost-changes` names them.
    missing: u32,
}

impl ReportJson {
    pub(crate) fn new(report: &LossReport) -> Self {
        let lines = report.counts.iter().map(|(topic, count)| {
            let (topic, description) = describe_loss(*topic);
            LineJson { topic, description, repeated: count.repeated, missing: count.missing }
        });
        Self { incomplete: report.has_gap, lines: lines.collect() }
    }
}
