//! Refusals of marketing that have no customer any more. They are kept under a hash of each way to recognise the
//! person, and return to whichever record gets one of those, so that an old list cannot bring a consent back.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::consent::{self, Channel, Consent, ConsentState, Source};
use super::update;
use crate::ids::{CustomerId, OrganizationId};
use crate::rules_version;
use crate::state::{Context, State};

/// At most one for each channel. They have no wording, because staff may have put a name into it.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct KeptRefusals(pub Box<[Consent]>);

/// The refusals that count for a customer.
pub(super) fn of_customer(state: &State, id: CustomerId) -> Vec<Consent> {
    let current = Channel::ALL.into_iter().filter_map(|channel| state.own_consent(id, channel));
    current.filter(|consent| consent.state == ConsentState::Refused).cloned().collect()
}

pub(super) fn keep(
    state: &mut State,
    cx: &mut Context,
    organization: OrganizationId,
    keys: impl Iterator<Item = u128>,
    refusals: &[Consent],
) {
    if refusals.is_empty() || !state.follows(rules_version::KEPT_REFUSALS) {
        return;
    }
    for key in keys {
        let earlier = state.customers.refusals.get(&(organization, key)).into_iter().flat_map(|kept| &kept.0);
        let others = earlier.filter(|old| refusals.iter().all(|new| new.channel != old.channel));
        let all = others.chain(refusals).map(|one| Consent { wording: Box::default(), ..one.clone() }).collect();
        state.customers.refusals.insert(&mut cx.journal, (organization, key), Arc::new(KeptRefusals(all)));
    }
}

/// Gives a customer the refusals that are kept for its details, unless the customer or staff have lifted them since.
pub(super) fn recall(state: &mut State, cx: &mut Context, id: CustomerId) {
    let Some(customer) = state.customer(id).filter(|_| !state.customers.refusals.is_empty()).cloned() else { return };
    let kept = customer.details.keys().filter_map(|key| state.customers.refusals.get(&(customer.organization, key)));
    for refusal in kept.flat_map(|kept| kept.0.iter().cloned()).collect::<Vec<_>>() {
        let is_settled = state.own_consent(customer.id, refusal.channel).is_some_and(|current| match current.state {
            ConsentState::Refused => true,
            ConsentState::Granted => current.source != Source::Import && current.index > refusal.index,
            ConsentState::Unconfirmed => false,
        });
        if !is_settled {
            let refusal = Consent { index: cx.at.index, ..refusal };
            update(state, cx, customer.id, |customer| consent::push(customer, refusal));
        }
    }
}
