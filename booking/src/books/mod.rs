//! The books: a ledger of everything that happens to an organization's money, and what writes to it at the desk.
//!
//! | file | what |
//! |---|---|
//! | `ledger` | postings, which never change |
//! | `following` | the postings that follow from a change to an order, and from orders older than the ledger |
//! | `tenders` | ways to pay, and cash rounding |
//! | `settling` | refunds paid out and invoices paid at the desk |
//! | `tills` | a person's session at a desk, and its closing |
//! | `gifts` `shop` | gift vouchers; buying and spending them online |
//! | `invoices` | invoices and credit notes |
//! | `items` `report` | what a posting sold or took back; sums of postings |
//! | `schedule` | reports by e-mail |
//!
//! The books always balance: money received − money paid out = takings + cash rounding + refunds still to be paid + the
//! balance of gift vouchers − unpaid invoices.

pub(crate) mod following;
pub mod gifts;
pub mod invoices;
pub mod items;
pub mod ledger;
pub mod report;
pub mod schedule;
pub(crate) mod settling;
pub mod shop;
pub mod tenders;
pub mod tills;

pub use following::Opening;

use crate::ids::OrganizationId;
use crate::rejection::{Rejection, Thing};
use crate::state::State;
use crate::store::table::{Table, owner};

/// The owners of all records about money.
#[derive(Debug, Clone, Default)]
pub(crate) struct Books {
    ledger: ledger::Ledger,
    opening: Table<Opening>,
    tills: tills::Tills,
    gifts: gifts::Gifts,
    invoices: invoices::Invoices,
    invoicing: Table<invoices::Invoicing>,
    schedules: Table<schedule::ReportSchedule>,
    shops: Table<shop::GiftShop>,
}

owner!(Books {
    ledger: ledger::Posting,
    opening: Opening,
    tills: tills::Till,
    gifts: gifts::Gift,
    invoices: invoices::Invoice,
    invoicing: invoices::Invoicing,
    schedules: schedule::ReportSchedule,
    shops: shop::GiftShop
});

pub(crate) fn must_exist(state: &State, organization: OrganizationId) -> Result<(), Rejection> {
    if state.organization(organization).is_some() { Ok(()) } else { Err(Rejection::NotFound(Thing::Organization)) }
}
