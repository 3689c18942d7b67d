//! Health conditions: what can be wrong with a cluster, each with its consequence and remedy. The alert e-mails, the
//! health page, `usher doctor` and `usher top` all show this one list.
//!
//! None of it is in the replicated state, because it matters most when the cluster has no majority. Every node asks the
//! others for their facts and for what has been e-mailed.
//!
//! - `mod`: the kinds of conditions
//! - `observation`: gathering the facts, and finding the conditions in them
//! - `backup`: the conditions of the continuous backup
//! - `ledger`: which conditions have lasted long enough, and who has been told
//! - `email`: the text of an alert
//! - `watch`: the loops that run on every node
//! - `view`: `/api/v1/cluster/health`

pub(crate) mod backup;
pub(crate) mod email;
pub(crate) mod ledger;
pub(crate) mod observation;
pub(crate) mod view;
pub(crate) mod watch;

use booking::contacts::Channel;
use booking::messages::pauses::PauseCause;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// What is wrong. Nodes send it to each other, and skip the kinds that they do not know.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ConditionKind {
    NoMajority,
    NodeDown,
    ClusterReplaced,
    SalesClosed,
    LostSales,
    ClusterTimeWrong,
    PaymentsRefused,
    PaymentsFailing,
    MailPaused,
    DiskNearlyFull,
    BackupBehind,
    BackupDamaged,
    BackupOff,
    DiskLow,
    CertificateFailing,
    CertificateExpires,
    ClockWrong,
    SmsPaused,
}

/// The texts and the alert rule of a kind of condition.
pub struct Description {
    pub title: &'static str,
    /// Whether sales or data are at risk now, and not only soon.
    pub is_urgent: bool,
    pub consequence: &'static str,
    pub remedy: &'static str,
    /// The rule in `deploy/monitoring/alerts.yml` that reports the same.
    pub alert_rule: &'static str,
}

const fn urgent(
    title: &'static str,
    alert_rule: &'static str,
    consequence: &'static str,
    remedy: &'static str,
) -> Description {
    Description { title, is_urgent: true, consequence, remedy, alert_rule }
}

const fn soon(
    title: &'static str,
    alert_rule: &'static str,
    consequence: &'static str,
    remedy: &'static str,
) -> Description {
    Description { title, is_urgent: false, consequence, remedy, alert_rule }
}

const NO_MAJORITY: Description = urgent(
    "Too few nodes are responding",
    "UsherNoLeader",
    "Sales have stopped, unless the other nodes are running and only this one is cut off. No confirmed order is lost.",
    "Start the missing nodes, and check the network between them. Sales resume by themselves.",
);
const NODE_DOWN: Description = urgent(
    "A node is not responding",
    "UsherNodeDown",
    "Sales continue, but may stop if another node fails.",
    "Check its power, its network and its log. If it will not start, replace it: run `usher cluster remove` and \
     `usher setup` on another node.",
);
const SALES_CLOSED: Description = urgent(
    "Sales are closed after a restore",
    "UsherSalesClosed",
    "Nobody can book, and nothing is backed up.",
    "Check Lost sales in the staff pages, then run `usher backup open-sales`.",
);
const CLUSTER_REPLACED: Description = urgent(
    "This cluster has been replaced by a restored one",
    "UsherClusterReplaced",
    "It has stopped its sales, messages and payments. Its last sales appear under Lost sales on the new cluster.",
    "Switch these machines off once `usher backup status` says ok. If the other cluster is only a trial, run \
     `usher backup open-sales --replace` here.",
);
const LOST_SALES: Description = soon(
    "A restore has lost sales",
    "UsherLostSales",
    "Customers have paid for tickets that are in no order, and their money is not in the books.",
    "Restore or refund them under Lost sales in the staff pages.",
);
const CLUSTER_TIME_WRONG: Description = urgent(
    "Usher's time differs from the machines' clocks",
    "UsherClusterTimeOff",
    "Unless the clocks are wrong, sales open and close at the wrong time, and invoices get the wrong date.",
    "Check the clocks, then run `usher cluster time`.",
);
const BACKUP_BEHIND: Description = urgent(
    "The backup is not keeping up",
    "UsherBackupFailing",
    "Sales continue. If all machines were lost now, the latest sales would be lost with them.",
    "Check the bucket or folder, its access key and the line to it. The backup catches up by itself.",
);
const BACKUP_DAMAGED: Description = soon(
    "The backup has not passed its weekly check",
    "UsherBackupUnverified",
    "Some earlier moments may be impossible to restore.",
    "Run `usher backup verify`, and make sure that nothing else changes or deletes files there.",
);
const BACKUP_OFF: Description = soon(
    "No continuous backup is set up",
    "UsherBackupOff",
    "If all machines were lost, everything since your last backup file would be lost with them.",
    "Set one up under Services, or with `usher backup setup`.",
);
const PAYMENTS_REFUSED: Description = urgent(
    "The payment provider refuses payments",
    "UsherPaymentsRefused",
    "Customers cannot pay online. The desk still works.",
    "Read the reason under Payments, and correct the account at the provider.",
);
const PAYMENTS_FAILING: Description = urgent(
    "Calls to the payment provider are failing",
    "UsherPaymentsFailing",
    "Online payments and refunds are delayed. They are tried again.",
    "Run `usher payments tasks --trouble`, and check the provider's status and your keys.",
);
const MAIL_PAUSED: Description = urgent(
    "E-mails are not being sent",
    "UsherLettersPaused",
    "Customers do not get their tickets by e-mail. They are kept for two days, and sending resumes by itself.",
    "Send a test e-mail under Services, which shows the mail server's reply.",
);
const DISK_NEARLY_FULL: Description = urgent(
    "A disk is nearly full",
    "UsherDiskNearlyFull",
    "The node stops when its disk is full, and the other nodes store just as much.",
    "Free up space or enlarge the disk now.",
);
const DISK_LOW: Description = soon(
    "A disk is filling up",
    "UsherDiskLow",
    "The node stops when its disk is full.",
    "Free up space or enlarge the disk.",
);
const CERTIFICATE_FAILING: Description = soon(
    "The certificate for HTTPS cannot be obtained or renewed",
    "UsherCertificateFailing",
    "Browsers cannot open your booking pages without one, or once the present one has expired.",
    "Check that all nodes have the same domain and directory in [https], and run `usher doctor`.",
);
const CERTIFICATE_EXPIRES: Description = soon(
    "A certificate expires soon or has expired",
    "UsherCertificateExpires",
    "Once it has expired, browsers block your booking pages (http, https), or the nodes refuse each other (peers).",
    "Usher renews https by itself; `usher doctor` says why it cannot. Replace the others: a node picks up a new http \
    certificate at once, and those for peers after a restart.",
);
const CLOCK_WRONG: Description = soon(
    "A machine's clock is wrong",
    "UsherClockOff",
    "Sales are not affected, but signing in on that node may fail.",
    "Run an NTP client (chrony, systemd-timesyncd) on it.",
);
const SMS_PAUSED: Description = soon(
    "Text messages are not being sent",
    "UsherLettersPaused",
    "They are kept for two days, and sending resumes by itself.",
    "Check [sms], and the account's balance at the gateway.",
);

impl ConditionKind {
    pub const ALL: [Self; 18] = [
        Self::NoMajority,
        Self::NodeDown,
        Self::ClusterReplaced,
        Self::SalesClosed,
        Self::LostSales,
        Self::ClusterTimeWrong,
        Self::PaymentsRefused,
        Self::PaymentsFailing,
        Self::MailPaused,
        Self::DiskNearlyFull,
        Self::BackupBehind,
        Self::BackupDamaged,
        Self::BackupOff,
        Self::DiskLow,
        Self::CertificateFailing,
        Self::CertificateExpires,
        Self::ClockWrong,
        Self::SmsPaused,
    ];

    pub fn describe(self) -> Description {
        match self {
            Self::NoMajority => NO_MAJORITY,
            Self::NodeDown => NODE_DOWN,
            Self::SalesClosed => SALES_CLOSED,
            Self::ClusterReplaced => CLUSTER_REPLACED,
            Self::LostSales => LOST_SALES,
            Self::ClusterTimeWrong => CLUSTER_TIME_WRONG,
            Self::BackupBehind => BACKUP_BEHIND,
            Self::BackupDamaged => BACKUP_DAMAGED,
            Self::BackupOff => BACKUP_OFF,
            Self::PaymentsRefused => PAYMENTS_REFUSED,
            Self::PaymentsFailing => PAYMENTS_FAILING,
            Self::MailPaused => MAIL_PAUSED,
            Self::DiskNearlyFull => DISK_NEARLY_FULL,
            Self::DiskLow => DISK_LOW,
            Self::CertificateFailing => CERTIFICATE_FAILING,
            Self::CertificateExpires => CERTIFICATE_EXPIRES,
            Self::ClockWrong => CLOCK_WRONG,
            Self::SmsPaused => SMS_PAUSED,
        }
    }
}

/// Identifies a condition: its kind, and the URL of the node that it is about, if any.
pub(crate) type ConditionKey = (ConditionKind, Option<String>);

/// Something that is wrong now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Condition {
    pub kind: ConditionKind,
    /// The URL of the node that it is about.
    pub node: Option<String>,
    /// What was seen, such as a figure or a server's reply.
    pub detail: String,
    /// The kind's remedy, or a more exact one.
    pub remedy: String,
    /// When it was first seen, by the clock of the node that saw it.
    pub since_ms: u64,
}

impl Condition {
    pub(crate) fn key(&self) -> ConditionKey {
        (self.kind, self.node.clone())
    }

    /// The title, with the node if there is one.
    pub fn headline(&self) -> String {
        let title = self.kind.describe().title;
        self.node.as_ref().map_or_else(|| title.to_owned(), |node| format!("{title}: {node}"))
    }
}

/// What to do when a mail server or gateway accepts no messages.
pub fn pause_remedy(channel: Channel, cause: PauseCause) -> &'static str {
    match (cause, channel == Channel::Email) {
        (PauseCause::Unreachable, true) => {
            "Correct server, port and security under Services or in [mail], or check firewalls and routes."
        }
        (PauseCause::SignIn, true) => "Correct the user and the password or OAuth client under Services or in [mail].",
        (PauseCause::Quota, true) => {
            "Wait for the limit to pass. Enter it under Services, or as mail.letters_per_minute, _hour or _day, to \
             keep a part of it for tickets."
        }
        (PauseCause::Sender, true) => "Allow the account to send as the sender, or correct that address.",
        (PauseCause::Refusals, true) => "Ask whoever runs the mail server what its reply means.",
        (PauseCause::Unreachable, false) => "Correct sms.url, or check firewalls and routes.",
        (PauseCause::SignIn | PauseCause::Quota | PauseCause::Sender | PauseCause::Refusals, false) => {
            SMS_PAUSED.remedy
        }
    }
}
