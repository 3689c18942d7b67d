//! The table of health conditions, the most urgent first. A row has the kind, its name in the API, its urgency, its
//! topic, the rule in `deploy/monitoring/alerts.yml` that reports the same, and its title, consequence and remedy.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

const URGENT: bool = true;
const WARNING: bool = false;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Topic {
    /// It is not safe to stop a node, so `usher cluster status --check` fails.
    Nodes,
    Backup,
    Clock,
    Other,
}

pub struct Description {
    pub name: &'static str,
    /// Whether sales or data are at risk now, and not only soon.
    pub is_urgent: bool,
    pub topic: Topic,
    pub alert_rule: &'static str,
    pub title: &'static str,
    pub consequence: &'static str,
    pub remedy: &'static str,
}

macro_rules! conditions {
    ($($kind:ident $name:literal $urgent:ident $topic:ident $rule:ident $title:literal $means:literal $fix:literal)*) => {
        /// The kind of a health condition. Nodes send it to each other, and skip the kinds that they do not know.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
        #[serde(rename_all = "snake_case")]
        pub enum ConditionKind {
            $($kind,)*
        }

        impl ConditionKind {
            pub const ALL: &[Self] = &[$(Self::$kind,)*];

            pub fn describe(self) -> Description {
                match self {
                    $(Self::$kind => Description {
                        name: $name,
                        is_urgent: $urgent,
                        topic: Topic::$topic,
                        alert_rule: stringify!($rule),
                        title: $title,
                        consequence: $means,
                        remedy: $fix,
                    },)*
                }
            }
        }
    };
}

conditions! {
    NodeRemoved "node_removed" URGENT Nodes UsherNodeNotReady
        "This node has been removed from the cluster"
        "It no longer sells, and knows nothing about the other nodes."
        "Continue on another node. Stop this one and empty its data folder."
    NoMajority "no_majority" URGENT Nodes UsherNoLeader
        "Too few nodes are responding"
        "Sales have stopped, unless the other nodes are running and only this one is cut off. No confirmed order is \
         lost."
        "Start the missing nodes, and check the network between them. Sales resume by themselves."
    NodeDamaged "node_damaged" URGENT Nodes UsherNodeDamaged
        "A node is damaged"
        "It takes no part in the cluster, so sales may stop if another node fails."
        "Replace it: run `usher cluster remove` on another node, stop it and empty its data folder, and let it join \
         with the line that `usher setup` prints on another node."
    NodeDown "node_down" URGENT Nodes UsherNodeDown
        "A node is not responding"
        "Sales continue, but may stop if another node fails."
        "Check its power, its network and its log. If it will not start, replace it: run `usher cluster remove` and \
         `usher setup` on another node."
    NodeNotReady "node_not_ready" URGENT Nodes UsherNodeNotReady
        "A node responds but cannot sell"
        "Sales continue on the other nodes, but may stop if one of them fails."
        "Check its log, its disk and its network to the other nodes. If a restart does not help, replace it."
    ClusterReplaced "cluster_replaced" URGENT Other UsherClusterReplaced
        "This cluster has been replaced by a restored one"
        "It has stopped its sales, messages and payments. Its last sales appear under Lost sales on the new \
         cluster."
        "Switch these machines off once `usher backup status` says ok. If the other cluster is only a trial, run \
         `usher backup open-sales --replace` here."
    SalesClosed "sales_closed" URGENT Backup UsherSalesClosed
        "Sales are closed after a restore"
        "Nobody can book, no money moves, nothing is sent, and nothing is backed up."
        "Check Lost sales in the staff pages, then run `usher backup open-sales`."
    ClusterTimeWrong "cluster_time_wrong" URGENT Other UsherClusterTimeOff
        "Usher's time differs from the machines' clocks"
        "If every clock differs by more than a day, nothing is sold. Otherwise sales may open and close at the wrong \
         time."
        "Check the clocks, then run `usher cluster time`."
    PaymentsRefused "payments_refused" URGENT Other UsherPaymentsRefused
        "The payment provider refuses payments"
        "Customers cannot pay online. The desk still works."
        "Read the reason under Payments, and correct the account at the provider."
    PaymentsFailing "payments_failing" URGENT Other UsherPaymentsFailing
        "Calls to the payment provider are failing"
        "Customers may be unable to pay online. Payments and refunds that have begun are tried again."
        "Run `usher payments tasks --trouble`, and check the provider's status and your keys."
    MailPaused "mail_paused" URGENT Other UsherLettersPaused
        "E-mails are not being sent"
        "Customers do not get their tickets by e-mail. They are kept, and sending resumes by itself."
        "Send a test e-mail under Settings › Mail server, which shows the mail server's reply."
    DiskNearlyFull "disk_nearly_full" URGENT Nodes UsherDiskNearlyFull
        "A disk is nearly full"
        "The node stops when its disk is full, and the other nodes store just as much."
        "Free up space or enlarge the disk now."
    ArchiveLost "archive_lost" URGENT Other UsherArchiveLost
        "No node has a file of the archive"
        "Sales continue. Order lists, exports and erasures fail until the file is back or has been given up."
        "Usher fetches it from the continuous backup if that has it. Otherwise copy the files/ folder of another \
         backup to a node, or give the file up with `usher cluster archive --give-up`."
    BackupUnusable "backup_unusable" URGENT Backup UsherBackupUnusable
        "The backup cannot be restored"
        "Sales continue. If all machines were lost now, some or all of your data would be lost with them."
        "Usher replaces missing files with a new snapshot. If a folder is empty, mount it, or set the backup up \
         again."
    BackupBehind "backup_behind" URGENT Backup UsherBackupFailing
        "The backup is not keeping up"
        "Sales continue. If all machines were lost now, the latest sales would be lost with them."
        "Check the bucket or folder, its access key and the line to it. The backup catches up by itself."
    BackupDamaged "backup_damaged" URGENT Backup UsherBackupUnverified
        "The backup has not passed its check"
        "Some earlier moments may be impossible to restore."
        "Run `usher backup verify`, and make sure that nothing else changes or deletes files there."
    TasksStalled "tasks_stalled" WARNING Other UsherLettersLate
        "Work is waiting, and none of it gets done"
        "Customers or other programs may be waiting for news. Nothing is lost, and Usher keeps trying."
        "Run `usher doctor`, and check the server that this work goes to. If that is well, restart the leader."
    LostSales "lost_sales" WARNING Other UsherLostSales
        "A restore has lost sales"
        "Customers have paid for tickets that are in no order, and their money is not in the books."
        "Restore or refund them under Lost sales in the staff pages."
    BackupOff "backup_off" WARNING Backup UsherBackupOff
        "No continuous backup is set up"
        "If all machines were lost, everything since your last backup file would be lost with them."
        "Set one up under Settings › Backup, or with `usher backup setup`."
    BackupOnDataDisk "backup_on_data_disk" WARNING Backup UsherBackupOnDataDisk
        "The backup is on the same disk as the data"
        "If that disk fails, your data and its backup are lost together."
        "Set the backup up in a bucket or on another machine's disk, under Settings › Backup."
    TwoNodes "two_nodes" WARNING Nodes UsherTooFewNodes
        "The cluster has only two nodes"
        "Sales stop when either machine fails."
        "Add a third machine: `usher setup` on a node prints the line to run there."
    NodeDrained "node_drained" WARNING Nodes UsherNodeLeftDrained
        "A node is out of service"
        "It keeps its data up to date, but visitors are sent to the other nodes."
        "When your work on it is done, put it back under System health, or with `usher cluster drain NODE --undo`."
    ArchiveIncomplete "archive_incomplete" WARNING Other UsherArchiveIncomplete
        "A node lacks part of the archive"
        "Sales continue. Old orders, reports and parts of the audit log or the change feed may be unreadable."
        "Start any node that is down, and check for free disk space."
    DiskLow "disk_low" WARNING Other UsherDiskLow
        "A disk is filling up"
        "The node stops when its disk is full."
        "Free up space or enlarge the disk."
    CertificateFailing "certificate_failing" WARNING Other UsherCertificateFailing
        "The certificate for HTTPS cannot be obtained or renewed"
        "Browsers cannot open your booking pages without one, or once the present one has expired."
        "Check that all nodes have the same domain and directory in [https], and run `usher doctor`."
    CertificateExpires "certificate_expires" WARNING Other UsherCertificateExpires
        "A certificate expires soon or has expired"
        "Once it has expired, browsers block your booking pages (http, https), or the nodes refuse each other \
         (peers)."
        "Usher renews https by itself; `usher doctor` says why it cannot. Replace the others: a node picks up a new \
         http certificate at once, and those for peers after a restart."
    ClockWrong "clock_wrong" WARNING Clock UsherClockOff
        "A machine's clock is wrong"
        "Sales are not affected, but signing in on that node may fail."
        "Run an NTP client (chrony, systemd-timesyncd) on it."
    SmsPaused "sms_paused" WARNING Other UsherLettersPaused
        "Text messages are not being sent"
        "They are kept for two days, and sending resumes by itself."
        "Check the key and the sender in [sms], and the account's balance at the gateway."
    SingleNode "single_node" WARNING Other UsherTooFewNodes
        "The cluster has only one node"
        "Sales stop when this machine fails, and no other is left to tell you."
        "Add two more machines: `usher setup` prints the line to run there. If one machine is your choice, set \
         accept_single_node = true in [alerts]."
}
