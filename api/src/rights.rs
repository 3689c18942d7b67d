//! What each route requires of its caller: the column of the route table that is checked before the route runs and
//! before a body is read. A handler does not check that scope again: it gets the organization from
//! [`Caller::authorized`]. Which role has which scope is defined only in `booking::accounts::roles`. Deliberately not
//! here: who owns a thing. Each route checks that itself, and answers others with 404.

use axum::http::request::Parts;
use booking::keys::Scope;

use crate::app::App;
use crate::caller::Caller;
use crate::problem::Problem;

/// What a route asks of its caller.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Needs {
    /// Nothing: what is shown depends on who asks.
    Nothing,
    /// Some token: of the thing itself, or of whoever may act on it.
    Token,
    /// Somebody who is signed in: it is about that user.
    SignedIn,
    /// One of these scopes.
    One(&'static [Scope]),
    /// A secret that is no caller's: the cluster's, the payment provider's signature.
    Secret,
}

pub(crate) const CATALOGUE: Needs = Needs::One(&[Scope::Catalogue]);
/// What staff see of the catalogue.
pub(crate) const SEEN: Needs = Needs::One(&[Scope::Read, Scope::Catalogue]);
pub(crate) const ORDERS: Needs = Needs::One(&[Scope::Read, Scope::Sell]);
pub(crate) const SELL: Needs = Needs::One(&[Scope::Sell]);
pub(crate) const SCAN: Needs = Needs::One(&[Scope::Scan]);
/// What was scanned.
pub(crate) const SCANNED: Needs = Needs::One(&[Scope::Scan, Scope::Sell, Scope::Read]);
pub(crate) const KEYS: Needs = Needs::One(&[Scope::Keys]);
pub(crate) const MEMBERS: Needs = Needs::One(&[Scope::Members]);
pub(crate) const AUDIT: Needs = Needs::One(&[Scope::Audit]);
pub(crate) const CLUSTER: Needs = Needs::One(&[Scope::Cluster]);
/// What was written to people.
pub(crate) const MAILS: Needs = Needs::One(&[Scope::Cluster, Scope::Read, Scope::Sell]);
/// Having that sent which was not.
pub(crate) const RETRIED: Needs = Needs::One(&[Scope::Cluster, Scope::Sell]);
/// Whoever works for any organization, or runs the cluster.
pub(crate) const ANY: Needs = Needs::One(&[
    Scope::Read,
    Scope::Catalogue,
    Scope::Sell,
    Scope::Keys,
    Scope::Cluster,
    Scope::Scan,
    Scope::Members,
    Scope::Audit,
]);

impl Needs {
    /// Refuses a caller who may not come here at all.
    fn check(self, caller: &mut Caller) -> Result<(), Problem> {
        match self {
            Self::Nothing | Self::Secret => Ok(()),
            Self::Token => caller.must_be_somebody(),
            Self::SignedIn => caller.must_be_signed_in().map(|_| ()),
            Self::One(scopes) => caller.authorize(scopes),
        }
    }

    /// Checks a request's caller before its route runs. Routes that ask nothing read their caller themselves, if they
    /// need one.
    pub(crate) async fn admit(self, app: &App, parts: &mut Parts) -> Result<(), Problem> {
        if matches!(self, Self::Nothing | Self::Secret) {
            return Ok(());
        }
        let mut caller = Caller::of(app, parts).await?;
        self.check(&mut caller)?;
        // Whoever was admitted is who acts: nobody is looked up twice.
        parts.extensions.insert(caller);
        Ok(())
    }

    /// The names of the scopes of which one is needed.
    pub(crate) fn scopes(self) -> Vec<&'static str> {
        let Self::One(scopes) = self else { return Vec::new() };
        Scope::NAMES.iter().filter(|(scope, _)| scopes.contains(scope)).map(|(_, name)| *name).collect()
    }
}
