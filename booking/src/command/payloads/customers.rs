//! Payloads of the commands about customers. They are stored in the log, so append-only.

use serde::{Deserialize, Serialize};

use crate::customers::CustomerDetails;
use crate::customers::consent::ConsentAnswer;
use crate::customers::importing::ImportedCustomer;
use crate::customers::settings::CustomerSettings;
use crate::ids::{CustomerId, HoldId, OrderId, OrganizationId, RightId};
use crate::messages::contacts::ContactId;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateCustomer {
    pub organization: OrganizationId,
    pub details: CustomerDetails,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeCustomer {
    pub organization: OrganizationId,
    pub id: CustomerId,
    pub change: CustomerChange,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum CustomerChange {
    Edit {
        expected: u64,
        details: CustomerDetails,
    },
    /// Merges that customer into this one.
    Merge(CustomerId),
    Unmerge(CustomerId),
    NotDuplicate(CustomerId),
    /// Links an order that has no customer, or the wrong one.
    TakeOrder(OrderId),
    Consent(ConsentAnswer),
    /// Has the log index of the unconfirmed consent.
    ConfirmConsent(u64),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EraseCustomer {
    pub organization: OrganizationId,
    pub id: CustomerId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportCustomers {
    pub organization: OrganizationId,
    pub rows: Vec<ImportedCustomer>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetCustomerSettings {
    pub organization: OrganizationId,
    pub settings: CustomerSettings,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UndoMerge {
    pub organization: OrganizationId,
    pub id: CustomerId,
    /// The customer that was merged into `id`.
    pub other: CustomerId,
    /// These go to the other person instead of their default owner.
    pub moved_orders: Vec<OrderId>,
    pub moved_reservations: Vec<HoldId>,
    /// Whether to replace the other person's name, e-mail address and phone number on each booking.
    pub corrects_contacts: bool,
    /// Whether to give back credit that the other person's orders have spent.
    pub restores_credit: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EditCustomerAndBookings {
    pub organization: OrganizationId,
    pub id: CustomerId,
    pub expected: u64,
    pub details: CustomerDetails,
    /// The new number in international form, for each booking with text messages. Those of other bookings whose number
    /// changes stop.
    pub sms_phones: Vec<(ContactId, Box<str>)>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportExport {
    pub organization: OrganizationId,
    /// Otherwise it has only customers.
    pub is_whole: bool,
    pub customers: u32,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplaceLinks {
    pub organization: OrganizationId,
    pub of: LinksOf,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum LinksOf {
    Order(OrderId),
    SeatRight(RightId),
    /// All of theirs. Their devices are signed out too.
    Customer(CustomerId),
}
