//! What an export has, and what it leaves out. A test checks that every kind of record is in one of the two tables.

use super::output::Output;
use super::{Source, Written, books, catalogue, customers, lists, readme, sales, settings};

/// A file of the export, with the folder that it lists, if any.
pub(super) struct Part {
    pub(super) name: &'static str,
    pub(super) about: &'static str,
    /// The names of the kinds of record that it exports.
    kinds: &'static [&'static str],
    /// An estimate of the work, in which an order counts as one.
    steps: fn(&Source) -> u64,
    write: fn(&Source, &mut Output, &str) -> Written,
}

pub(super) const PARTS: &[Part] = &[
    Part {
        name: "organisation.json",
        about: "Your name, branding, seller details, e-mail templates and other settings, and the moment of this \
            export.",
        kinds: &[
            "Organization",
            "CustomerSettings",
            "Retention",
            "Schedule",
            "QuietHours",
            "Template",
            "Sites",
            "Invoicing",
            "Accounting",
            "ReportSchedule",
            "BankAccount",
            "GiftShop",
            "ArchiveGap",
        ],
        steps: |_| 1,
        write: settings::organization,
    },
    Part {
        name: "staff.json",
        about: "The people who work for you, with their roles.",
        kinds: &["User"],
        steps: |_| 1,
        write: settings::staff,
    },
    Part {
        name: "venues.json",
        about: "Venues, with their notes for visitors and their views of the stage.",
        kinds: &["Venue", "VenueNotes", "VenueViews"],
        steps: |_| 1,
        write: catalogue::venues,
    },
    Part {
        name: "plans.json",
        about: "The list of seating plans. Each plan is a file in the folder plans, which Usher can import.",
        kinds: &["Plan"],
        steps: |_| 1,
        write: catalogue::plans,
    },
    Part {
        name: "events.json",
        about: "Events, with their descriptions and questions.",
        kinds: &["Event", "Intervals"],
        steps: |_| 1,
        write: catalogue::events,
    },
    Part {
        name: "performances.json",
        about: "Performances, with their prices, blocked seats and briefings. The files call them showtimes.",
        kinds: &["Showtime", "Block", "Briefing", "Waitlist", "Queue"],
        steps: |_| 1,
        write: catalogue::performances,
    },
    Part {
        name: "pictures.json",
        about: "The list of posters, logos and views. Each is in the folder pictures, in its largest size. One \
            that the nodes have lost has no file.",
        kinds: &["Image", "ImageLook"],
        steps: |source| catalogue::own_pictures(source).count() as u64 * catalogue::PICTURE_STEPS,
        write: catalogue::pictures,
    },
    Part {
        name: "promo-codes.json",
        about: "Promo codes, and how often each was used.",
        kinds: &["Voucher"],
        steps: |_| 1,
        write: catalogue::promo_codes,
    },
    Part {
        name: "subscriptions.json",
        about: "Subscriptions, with their performances and prices. The files call them packages.",
        kinds: &["Package"],
        steps: |_| 1,
        write: catalogue::packages,
    },
    Part {
        name: "customers.csv",
        about: "One line for each customer, with notes, access needs and answers about marketing. Usher can import \
            it.",
        kinds: &[],
        steps: |source| source.state.customer_count(source.organization) as u64,
        write: customers::table,
    },
    Part {
        name: "customers.json",
        about: "The same customers, with their merged records, their credit and the history of their consents.",
        kinds: &["Customer", "Unsubscribed"],
        steps: |source| source.state.customer_count(source.organization) as u64,
        write: customers::records,
    },
    Part {
        name: "orders.csv",
        about: "One line for each order, archived ones too. Amounts are in cents or pence.",
        kinds: &[],
        steps: |source| source.state.order_count(source.organization),
        write: sales::order_table,
    },
    Part {
        name: "orders.json",
        about: "The same orders, with their tickets, prices, payments, disputes, refunds, exchanges, answers, \
            scans and history.",
        kinds: &["Order", "Prices", "Contact", "Disputes", "Payee", "Updated"],
        steps: |source| source.state.order_count(source.organization),
        write: sales::orders,
    },
    Part {
        name: "tickets.csv",
        about: "One line for each ticket that was ever issued. Valid ones have their code.",
        kinds: &[],
        steps: |source| source.state.order_count(source.organization),
        write: sales::tickets,
    },
    Part {
        name: "upcoming-tickets.csv",
        about: "Only the valid tickets for performances to come, a transferred one under the name of its holder.",
        kinds: &[],
        steps: |_| 1,
        write: |source, output, name| sales::upcoming_tickets(source, output, name, true),
    },
    Part {
        name: "single-tickets.csv",
        about: "The same, without the evenings of the season tickets in subscribers.csv. Usher can import it.",
        kinds: &[],
        steps: |_| 1,
        write: |source, output, name| sales::upcoming_tickets(source, output, name, false),
    },
    Part {
        name: "subscribers.csv",
        about: "One line for each season ticket, and for each seat that is kept for a renewal. Usher can import it.",
        kinds: &[],
        steps: |_| 1,
        write: lists::subscribers,
    },
    Part {
        name: "members.csv",
        about: "One line for each member, with the number on their card and their last day. Usher can import it.",
        kinds: &[],
        steps: |_| 1,
        write: lists::members,
    },
    Part {
        name: "season-tickets.json",
        about: "Who has which seat in which subscription, and what became of each evening.",
        kinds: &["SeasonTicket"],
        steps: |_| 1,
        write: sales::season_tickets,
    },
    Part {
        name: "renewals.json",
        about: "The deadlines of each renewal, and how far it has got.",
        kinds: &["Renewal"],
        steps: |_| 1,
        write: sales::renewals,
    },
    Part {
        name: "seat-rights.json",
        about: "Who can renew which seats, what they have answered, and who waits for a subscription.",
        kinds: &["SeatRight"],
        steps: |_| 1,
        write: sales::seat_rights,
    },
    Part {
        name: "extras.json",
        about: "Drinks, programmes and the like, with their prices and stock. Those sold are in the orders.",
        kinds: &["Extra"],
        steps: |_| 1,
        write: sales::extras,
    },
    Part {
        name: "funds.json",
        about: "What donations can be given for. The donations are in the orders.",
        kinds: &["Fund"],
        steps: |_| 1,
        write: sales::funds,
    },
    Part {
        name: "membership-schemes.json",
        about: "What can be joined, with its price and its benefits.",
        kinds: &["Scheme"],
        steps: |_| 1,
        write: sales::schemes,
    },
    Part {
        name: "memberships.json",
        about: "Who is or was a member, with the number on their card and their period.",
        kinds: &["Membership"],
        steps: |_| 1,
        write: sales::memberships,
    },
    Part {
        name: "reservations.json",
        about: "Reservations that have not been collected.",
        kinds: &["Reservation"],
        steps: |_| 1,
        write: sales::reservations,
    },
    Part {
        name: "calls.json",
        about: "Who has been rung about a change of date, and the reservations that a cancellation has ended.",
        kinds: &["Call"],
        steps: |_| 1,
        write: sales::calls,
    },
    Part {
        name: "letters.json",
        about: "Letters to post, and those that were posted.",
        kinds: &["Letter"],
        steps: |_| 1,
        write: sales::letters,
    },
    Part {
        name: "terminations.json",
        about: "Notices of withdrawal and cancellation.",
        kinds: &["Termination"],
        steps: |_| 1,
        write: sales::terminations,
    },
    Part {
        name: "waitlists.json",
        about: "The people on waitlists, with their wishes and offers.",
        kinds: &["Entry", "ExtraDate", "Invited"],
        steps: |_| 1,
        write: customers::waitlists,
    },
    Part {
        name: "sale-alerts.json",
        about: "The people who want an e-mail when a sale opens.",
        kinds: &["Alert"],
        steps: |_| 1,
        write: customers::sale_alerts,
    },
    Part {
        name: "mailings.json",
        about: "What you have written to ticket holders.",
        kinds: &["Mailing"],
        steps: |_| 1,
        write: customers::mailings,
    },
    Part {
        name: "outbox.json",
        about: "The e-mails and text messages of the last 30 days, without their personal links. \
            Those about something that has ended, such as a reservation, have no text.",
        kinds: &["Message"],
        steps: |source| customers::own_messages(source).count() as u64,
        write: customers::messages,
    },
    Part {
        name: "journal.csv",
        about: "Every entry in the books, as debit and credit.",
        kinds: &["Posting"],
        steps: |source| source.state.order_count(source.organization),
        write: books::journal,
    },
    Part {
        name: "invoices.json",
        about: "The list of invoices and credit notes. Each is a PDF in the folder invoices.",
        kinds: &["Invoice"],
        steps: |source| books::own_invoices(source).count() as u64 * books::INVOICE_STEPS,
        write: books::invoices,
    },
    Part {
        name: "gift-vouchers.csv",
        about: "Gift vouchers and customers' credit, with their codes and balances.",
        kinds: &[],
        steps: |_| 1,
        write: books::gift_voucher_table,
    },
    Part {
        name: "gift-vouchers.json",
        about: "The same vouchers, with their history and their latest uses. The journal has all uses.",
        kinds: &["Gift"],
        steps: |_| 1,
        write: books::gift_vouchers,
    },
    Part {
        name: "tills.json",
        about: "Each session at a till, with its closing.",
        kinds: &["Till"],
        steps: |_| 1,
        write: books::tills,
    },
    Part {
        name: "bank-credits.json",
        about: "The money that your bank statements showed as received, and the orders that it paid.",
        kinds: &["Credit"],
        steps: |_| 1,
        write: books::bank_credits,
    },
    Part {
        name: "payouts.json",
        about: "What the payment provider has paid out to your bank.",
        kinds: &["ProviderPayout"],
        steps: |_| 1,
        write: books::payouts,
    },
    Part {
        name: "months.json",
        about: "The figures of each closed month.",
        kinds: &["ClosedMonth"],
        steps: |_| 1,
        write: books::months,
    },
    Part {
        name: "lost-sales.json",
        about: "Sales that a restore has lost, and that were not entered again.",
        kinds: &["LostSale"],
        steps: |_| 1,
        write: sales::lost_sales,
    },
    Part {
        name: "audit-log.csv",
        about: "What staff and programs did, oldest first.",
        kinds: &["AuditEntry"],
        steps: |source| source.state.audit_entries(source.organization).count() as u64,
        write: settings::audit_log,
    },
];

/// Each reason for excluding records from the export, with the record kinds that it covers.
pub const EXCLUDED: &[(&str, &[&str])] = &[
    (
        "Passwords, sessions, API keys, invitations, webhooks, connected apps, and the keys for Stripe and the \
        wallets, because they give access. Customers' accounts belong to the customers, who can download them \
        themselves.",
        &["ApiKey", "Session", "Link", "SigningKey", "Client", "Grant", "Webhook", "Merchant", "Wallet"],
    ),
    (
        "The refusals of people who were erased, and the old codes of tickets from another system, because Usher \
        keeps only hashes of them.",
        &["KeptRefusals", "Imported"],
    ),
    (
        "Baskets, places in a queue, and payments, reminders, webhook deliveries and wallet updates that are \
        under way, because they mean nothing elsewhere.",
        &[
            "Hold",
            "Arrivals",
            "AdmissionBatch",
            "Claim",
            "Retired",
            "Task",
            "PaymentReminder",
            "Delivery",
            "Pass",
            "IdempotencyRecord",
        ],
    ),
    (
        "Seat maps, the change feed and the summaries of the archive, because they follow from the other files.",
        &[
            "Cells",
            "Areas",
            "ChangeEvent",
            "Horizon",
            "ArchiveSegment",
            "OrderArchive",
            "ArchivedShowtime",
            "ArchivedDay",
            "ArchivedUses",
            "ArchivedReferences",
            "ArchivedGift",
        ],
    ),
    (
        "Usher's own notes of how far it has read your bank and your payment provider, what the columns of your \
        bank's files mean, and which data are samples, because \
        they say nothing about your sales.",
        &["Opening", "StatementEnd", "ColumnMapping", "BalanceCursor", "BalanceChange", "Example"],
    ),
    (
        "The mail server, backups, certificates and clock, because they are the operator's, who may serve other \
        organisations too.",
        &[
            "Meta",
            "Pauses",
            "TimeChanges",
            "Backup",
            "Restore",
            "Certificates",
            "MailSettings",
            "Succession",
            "LostSalesSearch",
        ],
    ),
    ("The list of changes that a restore has lost, because it is only a reminder for staff.", &["LostChange"]),
];

pub fn exported_kinds() -> impl Iterator<Item = &'static str> {
    PARTS.iter().flat_map(|part| part.kinds).copied()
}

pub(super) fn write(source: &Source, output: &mut Output) -> Written {
    let steps: Vec<u64> = PARTS.iter().map(|part| (part.steps)(source).max(1)).collect();
    output.set_total(steps.iter().sum());
    output.file("README.html", &readme::page(source))?;
    PARTS
        .iter()
        .zip(steps)
        .try_for_each(|(part, steps)| output.part(steps, |output| (part.write)(source, output, part.name)))
}
