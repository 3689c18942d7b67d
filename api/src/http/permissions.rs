//! What each route requires of its caller. This column of the route table is checked before the handler runs and before
//! the body is read. A handler does not check the scope again: it gets the organization from [`Caller::authorized`].
//! Only `booking::identity::accounts::roles` defines which role has which scope.
//!
//! Ownership of a resource is not checked here. Each route does that itself, and responds to other callers with 404.

use axum::http::request::Parts;
use booking::identity::accounts::Role::{self, Accountant, BoxOffice};
use booking::identity::api_keys::Scope;

use crate::app::App;
use crate::http::caller::Caller;
use crate::http::problem::Problem;

/// The credentials that a route requires.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Access {
    /// No credentials, although the response may depend on the caller.
    Public,
    /// Any valid token. The handler checks that the token is the resource's own, or that of a caller who may act on the
    /// resource.
    Token,
    /// A signed-in user or a known device. A handler that needs an account asks for one.
    SignedIn,
    /// At least one of these scopes. A member with a limited role needs to be among these roles instead.
    AnyScope(&'static [Scope], &'static [Role]),
    /// A secret that the handler checks itself, such as the cluster secret or a payment provider's signature.
    Secret,
}

pub(crate) const CATALOGUE: Access = Access::AnyScope(&[Scope::Catalogue], &[]);
/// May read the staff's view of the catalogue.
pub(crate) const READ_CATALOGUE: Access = Access::AnyScope(&[Scope::Read, Scope::Catalogue], &[BoxOffice, Accountant]);
pub(crate) const ORDERS: Access = Access::AnyScope(&[Scope::Read, Scope::Sell], &[BoxOffice, Accountant]);
pub(crate) const CUSTOMERS: Access = Access::AnyScope(&[Scope::Read, Scope::Sell], &[BoxOffice]);
/// For reports, exports and the bank.
pub(crate) const READ_MONEY: Access = Access::AnyScope(&[Scope::Read, Scope::Sell], &[Accountant]);
/// For what has gone wrong with payments.
pub(crate) const READ_PAYMENTS: Access = Access::AnyScope(&[Scope::Sell], &[Accountant]);
pub(crate) const CLOSE_MONTHS: Access = Access::AnyScope(&[Scope::Catalogue], &[Accountant]);
/// For serving one customer.
pub(crate) const DESK: Access = Access::AnyScope(&[Scope::Sell], &[BoxOffice]);
/// For what reaches many customers, or cannot be undone.
pub(crate) const SELL: Access = Access::AnyScope(&[Scope::Sell], &[]);
/// For taking seats off sale and releasing them.
pub(crate) const BLOCKS: Access = Access::AnyScope(&[Scope::Catalogue], &[BoxOffice]);
/// For bank statements and the transfers in them.
pub(crate) const BANK: Access = Access::AnyScope(&[Scope::Sell], &[Accountant]);
/// For one order's money. The handler keeps the accountant to bank transfers.
pub(crate) const DESK_OR_BANK: Access = Access::AnyScope(&[Scope::Sell], &[BoxOffice, Accountant]);
pub(crate) const FRONT_OF_HOUSE: Access = Access::AnyScope(&[Scope::Scan, Scope::Sell, Scope::Read], &[BoxOffice]);
pub(crate) const SCAN: Access = Access::AnyScope(&[Scope::Scan], &[BoxOffice]);
pub(crate) const READ_SCANS: Access =
    Access::AnyScope(&[Scope::Scan, Scope::Sell, Scope::Read], &[BoxOffice, Accountant]);
pub(crate) const KEYS: Access = Access::AnyScope(&[Scope::Keys], &[]);
pub(crate) const MEMBERS: Access = Access::AnyScope(&[Scope::Members], &[]);
pub(crate) const AUDIT: Access = Access::AnyScope(&[Scope::Audit], &[]);
pub(crate) const CLUSTER: Access = Access::AnyScope(&[Scope::Cluster], &[]);
/// For the e-mails, text messages and push messages that Usher has sent.
pub(crate) const READ_MESSAGES: Access =
    Access::AnyScope(&[Scope::Cluster, Scope::Read, Scope::Sell], &[BoxOffice, Accountant]);
pub(crate) const RETRY_MESSAGE: Access = Access::AnyScope(&[Scope::Cluster, Scope::Sell], &[BoxOffice]);
/// Any organization's staff, or a cluster operator.
pub(crate) const ANY: Access = Access::AnyScope(
    &[
        Scope::Read,
        Scope::Catalogue,
        Scope::Sell,
        Scope::Keys,
        Scope::Cluster,
        Scope::Scan,
        Scope::Members,
        Scope::Audit,
    ],
    &[BoxOffice, Accountant],
);

impl Access {
    /// Fails if the caller may not use the route at all.
    fn check(self, caller: &mut Caller) -> Result<(), Problem> {
        match self {
            Self::Public | Self::Secret => Ok(()),
            Self::Token => caller.must_be_authenticated(),
            Self::SignedIn => caller.must_have_proved().map(|_| ()),
            Self::AnyScope(scopes, roles) => caller.authorize(scopes, roles),
        }
    }

    /// Authenticates and checks the caller before the handler runs. On routes that need no credentials, the handler
    /// identifies the caller itself if it has to.
    pub(crate) async fn enforce(self, app: &App, parts: &mut Parts) -> Result<(), Problem> {
        if matches!(self, Self::Public | Self::Secret) {
            return Ok(());
        }
        let mut caller = Caller::identify(app, parts).await?;
        self.check(&mut caller)?;
        // The handler reuses this caller, so credentials are looked up only once.
        parts.extensions.insert(caller);
        Ok(())
    }

    /// The names of the roles that have access.
    pub(crate) fn roles(self) -> Vec<&'static str> {
        let Self::AnyScope(scopes, limited) = self else { return Vec::new() };
        let has_scope = |role: Role| role.scopes().iter().any(|scope| scopes.contains(scope));
        let has_access = |role: Role| if role.is_limited() { limited.contains(&role) } else { has_scope(role) };
        Role::NAMES.into_iter().filter(|(role, _)| has_access(*role)).map(|(_, name)| name).collect()
    }

    /// The names of the scopes that give access; any one of them is enough.
    pub(crate) fn scopes(self) -> Vec<&'static str> {
        let Self::AnyScope(scopes, _) = self else { return Vec::new() };
        Scope::NAMES.iter().filter(|(scope, _)| scopes.contains(scope)).map(|(_, name)| *name).collect()
    }
}
