//! The people who share an address, and asking which of them is meant.

use booking::State;
use booking::customers::Customer;
use booking::ids::{CustomerId, OrganizationId};
use booking::selling::orders::Buyer;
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

/// Refuses a buyer whose address is known only under other names, unless their `answer` leaves no doubt. A caller who
/// wants to be asked is also asked about a buyer without a name.
pub(crate) fn ask_who(
    state: &State,
    caller: &Caller,
    organization: OrganizationId,
    (buyer, answer): (&Buyer, Option<IfNameDiffers>),
) -> Result<(), Problem> {
    let (email, all) = (&*buyer.email, state.customers_by_email(organization, &buyer.email));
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
    let problem =
        Kind::Conflict.detail("this address is known under another name: say who is meant").with_reason("name-differs");
    let customers: Vec<_> = if caller.can_sell(organization) {
        all.map(|customer| NamedJson::new(customer)).collect()
    } else if caller.proved().is_some_and(|proved| proved.user.has_email(email)) {
        all.filter_map(|customer| NamedJson::for_address(state, customer.id, email)).collect()
    } else {
        return Err(problem);
    };
    Err(problem.with("customers", json!(customers)))
}

/// Refuses a buyer who would join a household with neither a payment nor proof of its address.
pub(crate) fn check_free_joining(
    state: &State,
    caller: &Caller,
    organization: OrganizationId,
    buyer: &Buyer,
) -> Result<(), Problem> {
    let is_joining = buyer.is_by_name.is_some() && state.name_differs(organization, &buyer.email, &buyer.name);
    let has_proved = caller.proved().is_some_and(|proved| proved.user.has_email(&buyer.email));
    if is_joining && !has_proved && !caller.can_sell(organization) {
        let detail = "another person can be added to this address only after signing in with it";
        return Err(Kind::Conflict.detail(detail).with_reason("address-unproved"));
    }
    Ok(())
}
