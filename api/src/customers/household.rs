//! The people who share an address, and asking which of them is meant.
//!
//! Only staff and the owner of an address are asked, because the question reveals that the address is a customer's.
//! Everybody else gets the same answer whether or not the address is known.

use booking::customers::Customer;
use booking::ids::{CustomerId, OrganizationId};
use booking::selling::orders::Buyer;
use booking::{Added, State};
use serde::Serialize;
use serde_json::json;
use utoipa::ToSchema;

use crate::http::caller::Caller;
use crate::http::problem::{Kind, Problem};
use crate::json::people::IfNameDiffers;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = NamedCustomer)]
pub(crate) struct NamedJson {
    #[schema(value_type = String)]
    id: CustomerId,
    name: String,
}

impl NamedJson {
    pub(super) fn new(customer: &Customer) -> Self {
        Self { id: customer.id, name: customer.details.name.to_string() }
    }

    /// For the owner of an address, who sees nothing that a merge has brought.
    pub(crate) fn for_address(state: &State, id: CustomerId, email: &str) -> Option<Self> {
        Some(Self { id, name: state.own_details(id, email)?.name.into() })
    }
}

fn may_know_address(caller: &Caller, organization: OrganizationId, email: &str) -> bool {
    caller.can_sell(organization) || caller.proved().is_some_and(|proved| proved.user.has_email(email))
}

/// Settles who is meant if the buyer's address is known only under other names. A caller who may know that is refused,
/// unless their `answer` leaves no doubt. If they want to be asked, that includes a buyer without a name.
///
/// For any other caller, another name means another person. That is the smaller mistake: two records of one person can
/// be merged, whereas a membership on somebody else's record benefits the wrong person.
pub(crate) fn settle_who_is_meant(
    state: &State,
    caller: &Caller,
    organization: OrganizationId,
    buyer: &mut Buyer,
    answer: Option<IfNameDiffers>,
) -> Result<(), Problem> {
    if !may_know_address(caller, organization, &buyer.email) {
        buyer.is_by_name = Added((answer != Some(IfNameDiffers::SamePerson)).then_some(()));
        return Ok(());
    }
    let email = &*buyer.email;
    let is_named = state.customers_by_email(organization, email).any(|customer| !customer.details.name.is_empty());
    let is_unnamed = answer == Some(IfNameDiffers::Ask) && buyer.name.is_empty() && is_named;
    if answer == Some(IfNameDiffers::OtherPerson)
        || !(is_unnamed || state.name_differs(organization, email, &buyer.name))
    {
        return Ok(());
    } else if answer == Some(IfNameDiffers::SamePerson) {
        let unclear = Kind::Conflict.detail("several people have this address: give the name of one of them");
        return if state.is_shared_address(organization, email) {
            Err(unclear.with_reason("name-needed"))
        } else {
            Ok(())
        };
    }
    let all = state.customers_by_email(organization, email);
    let customers: Vec<_> = if caller.can_sell(organization) {
        all.map(|customer| NamedJson::new(customer)).collect()
    } else {
        all.filter_map(|customer| NamedJson::for_address(state, customer.id, email)).collect()
    };
    let problem =
        Kind::Conflict.detail("this address is known under another name: say who is meant").with_reason("name-differs");
    Err(problem.with("customers", json!(customers)))
}

/// Keeps a stranger out of a household when there is nothing to pay. Their order goes to the record that the address
/// has.
pub(crate) fn prevent_free_joining(caller: &Caller, organization: OrganizationId, buyer: &mut Buyer) {
    if !may_know_address(caller, organization, &buyer.email) {
        buyer.is_by_name = Added(None);
    }
}
