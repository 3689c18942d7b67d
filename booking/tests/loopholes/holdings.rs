//! What a customer holds, and what they have paid for it.

use booking::catalogue::prices::terms::Benefit;

use crate::houses::Kind;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Place {
    pub(crate) date: usize,
    pub(crate) kind: Kind,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Status {
    Own,
    PassedOn,
    Returned {
        is_wanted_back: bool,
        is_held: bool,
    },
    /// An unpaid exchange is going to give it.
    Awaited,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct HeldTicket {
    pub(crate) place: Place,
    pub(crate) status: Status,
    pub(crate) is_being_exchanged: bool,
    pub(crate) total: i64,
    /// With whether it is used.
    pub(crate) benefit: Option<(Benefit, bool)>,
    pub(crate) has_code: bool,
    pub(crate) is_evening: bool,
}

impl HeldTicket {
    pub(crate) const fn admits(&self) -> bool {
        matches!(self.status, Status::Own | Status::PassedOn)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct HeldOrder {
    pub(crate) address: usize,
    /// With money or credit, and without a gift voucher that it has bought.
    pub(crate) paid: i64,
    /// Whether a ticket has been refunded or exchanged. Only in houses where that can make the others cheaper.
    pub(crate) has_changed: bool,
    pub(crate) can_withdraw: bool,
    pub(crate) tickets: Vec<HeldTicket>,
}

/// All that matters about a state. The search goes on from only one of the states that have the same.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Holdings {
    pub(crate) orders: Vec<HeldOrder>,
    pub(crate) is_member: bool,
    pub(crate) is_subscriber: bool,
    pub(crate) is_called_off: bool,
    /// What has been paid by card and not gone back to it.
    pub(crate) cash: i64,
    /// The balances of the customer's gift vouchers.
    pub(crate) credit: Vec<i64>,
}
