//! Merchants: organizations that take online payments into their own Stripe account.
//!
//! The command that places an order ties the order permanently to the organization's current account. Accounts are
//! never removed, and replacement keys always belong to the same account and mode, so every later call about the order
//! reaches the account that holds its money. An order without an account is paid through the cluster's own provider.
//!
//! Keys are sealed and opened in `api`, and Stripe is called from `node`.

pub mod alerts;
pub mod balance;
pub mod disputes;
pub mod test_sales;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{Actor, ChangeMerchant, MerchantChange, text};
use crate::finance::tasks;
use crate::ids::{OrderId, OrganizationId};
use crate::messages::owners::{self, Setting};
use crate::state::{Context, State};
use crate::store::table::{Table, owner};
use crate::{Added, limits, rules_version};

/// Whether payments move real money. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Mode {
    Test,
    Live,
}

impl Mode {
    /// The name in the API.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Test => "test",
            Self::Live => "live",
        }
    }
}

/// A secret that is encrypted with a key derived from the cluster's secret.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Sealed(pub Box<[u8]>);

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct AccountId {
    pub organization: OrganizationId,
    /// The index in [`Merchant::accounts`].
    pub number: u8,
}

/// A Stripe account in one mode.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Account {
    pub mode: Mode,
    /// Stripe's id of the account.
    pub reference: Box<str>,
    pub key: Sealed,
    pub webhook_secret: Sealed,
    /// Whether this account takes the new orders in its mode. Otherwise it only serves the orders that it already has.
    pub is_current: bool,
    /// When a secret was last saved, in ms.
    pub saved_at_ms: u64,
    /// When the first webhook signed with the current `webhook_secret` arrived; `None` until then.
    pub first_webhook_at_ms: Option<u64>,
}

/// An organization's Stripe accounts.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Merchant {
    /// Append-only, because orders refer to accounts by index.
    pub accounts: Vec<Account>,
    /// The mode for new orders. If `None`, new orders are paid through the cluster's provider.
    pub selling_mode: Option<Mode>,
    /// Like `account_problem`, this is about where new orders are paid, which may be the cluster's provider.
    pub refusals: Added<alerts::Refusals, 9>,
    pub account_problem: Added<alerts::AccountProblem, 9>,
    /// The payment methods that Stripe refuses there, so that its page does not offer them.
    pub refused_methods: Added<Vec<Box<str>>, 13>,
    pub voiding: Added<test_sales::Voiding, 13>,
}

impl Merchant {
    /// All accounts, each with its index, which is its [`AccountId::number`].
    pub fn numbered(&self) -> impl Iterator<Item = (u8, &Account)> {
        (0..=u8::MAX).zip(&self.accounts)
    }

    /// The account that takes new orders in a mode.
    pub fn current(&self, mode: Mode) -> Option<(u8, &Account)> {
        self.numbered().find(|(_, account)| account.mode == mode && account.is_current)
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Merchants {
    all: Table<Merchant>,

    disputes: Table<disputes::Disputes>,
    payouts: balance::Payouts,
    cursors: Table<balance::BalanceCursor>,
    balance_changes: Table<balance::BalanceChange>,
}

owner!(Merchants {
    all: Merchant,
    disputes: disputes::Disputes,
    payouts: balance::ProviderPayout,
    cursors: balance::BalanceCursor,
    balance_changes: balance::BalanceChange
});

impl State {
    pub fn merchant(&self, organization: OrganizationId) -> Option<&Arc<Merchant>> {
        self.merchants.all.get(&organization)
    }

    pub fn merchant_account(&self, id: AccountId) -> Option<&Account> {
        self.merchant(id.organization)?.accounts.get(usize::from(id.number))
    }

    /// The accounts of all organizations.
    pub fn merchant_accounts(&self) -> impl Iterator<Item = (AccountId, &Account)> {
        self.merchants.all.iter().flat_map(|(&organization, merchant)| {
            merchant.numbered().map(move |(number, account)| (AccountId { organization, number }, account))
        })
    }

    /// The account that an organization's next order is paid to; `None` for the cluster's provider.
    pub fn selling_account(&self, organization: OrganizationId) -> Option<(AccountId, &Account)> {
        let merchant = self.merchant(organization)?;
        let (number, account) = merchant.current(merchant.selling_mode?)?;
        Some((AccountId { organization, number }, account))
    }

    /// The account that an order is paid to; `None` for the cluster's provider.
    pub fn payee(&self, order: OrderId) -> Option<AccountId> {
        let order = self.order(order)?;
        order.payee.map(|number| AccountId { organization: order.organization, number })
    }
}

/// Removes the disputes of an order that is about to be removed.
pub(crate) fn remove_disputes(state: &mut State, cx: &mut Context, order: OrderId) {
    let Some(organization) = state.order(order).map(|order| order.organization) else { return };

    state.merchants.disputes.remove(&mut cx.journal, (organization, order));
}

pub(crate) fn change(state: &mut State, cx: &mut Context, actor: Actor, c: &ChangeMerchant) -> Result<(), Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Resource::Organization));
    }
    let before = state.merchant(c.organization).cloned().unwrap_or_default();
    let mut merchant = Merchant::clone(&before);
    match &c.change {
        MerchantChange::SaveKeys { mode, reference, key, webhook_secret } => {
            save_keys(
                &mut merchant,
                *mode,
                reference,
                NewSecrets { key: key.as_ref(), webhook_secret: webhook_secret.as_ref() },
                cx.now_ms,
            )?;
            let setting = Setting::StripeKeys { mode: *mode, account: reference.clone() };
            owners::tell_of(state, cx, c.organization, actor, setting);
        }
        MerchantChange::SetMode(mode) => {
            if mode.is_some_and(|mode| merchant.current(mode).is_none()) {
                return Err(Conflict::PaymentKeysMissing.into());
            }
            if std::mem::replace(&mut merchant.selling_mode, *mode) != *mode {
                owners::tell_of(state, cx, c.organization, actor, Setting::StripeMode(*mode));
                if state.follows(rules_version::VOIDED_TEST_SALES) {
                    merchant.start_voiding();
                }
            }
        }
        MerchantChange::WebhookReceived { webhook_secret } => {
            for account in merchant.accounts.iter_mut().filter(|account| account.webhook_secret == *webhook_secret) {
                account.first_webhook_at_ms.get_or_insert(cx.now_ms);
            }
        }
        MerchantChange::Reseal { old, new } => {
            check_size(new)?;
            let secrets =
                merchant.accounts.iter_mut().flat_map(|account| [&mut account.key, &mut account.webhook_secret]);
            secrets.filter(|sealed| **sealed == *old).for_each(|sealed| sealed.clone_from(new));
        }
        MerchantChange::AccountChecked { account, problem } if *account == merchant.selling_number() => {
            merchant.set_account_problem(problem.as_deref(), cx.now_ms);
        }
        MerchantChange::SessionAccepted { account } if Some(*account) == merchant.selling_number() => {
            merchant.clear_alerts();
        }
        MerchantChange::MethodsRefused { account, methods } if *account == merchant.selling_number() => {
            text::count("methods", methods.len(), 0, limits::PAYMENT_METHODS_MAX)?;
            methods.iter().try_for_each(|method| text::name("methods", method))?;
            *merchant.refused_methods = Some(methods.clone()).filter(|methods| !methods.is_empty());
        }
        // The organization has switched to another account during the check.
        MerchantChange::AccountChecked { .. }
        | MerchantChange::SessionAccepted { .. }
        | MerchantChange::MethodsRefused { .. } => {}
        MerchantChange::RefundDelayed { task, awaits_balance } => {
            tasks::set_awaits_balance(state, cx, c.organization, *task, *awaits_balance);
        }
    }
    if merchant.selling_number() != before.selling_number() {
        merchant.clear_alerts();
        *merchant.refused_methods = None;
    }
    if merchant != *before {
        state.merchants.all.insert(&mut cx.journal, c.organization, Arc::new(merchant));
    }
    Ok(())
}

fn check_size(sealed: &Sealed) -> Result<(), Rejection> {
    text::count("bytes of a sealed key", sealed.0.len(), 1, limits::SEALED_BYTES_MAX)
}

/// The secrets to save for an account. A field that is `None` keeps the stored secret.
#[derive(Clone, Copy)]
struct NewSecrets<'a> {
    key: Option<&'a Sealed>,
    webhook_secret: Option<&'a Sealed>,
}

/// Replaces the secrets of a known account, or adds an account. Either way that account becomes the current one of its
/// mode.
fn save_keys(
    merchant: &mut Merchant,
    mode: Mode,
    reference: &str,
    NewSecrets { key, webhook_secret }: NewSecrets<'_>,
    now_ms: u64,
) -> Result<(), Rejection> {
    text::name("account", reference)?;
    key.into_iter().chain(webhook_secret).try_for_each(check_size)?;
    for account in merchant.accounts.iter_mut().filter(|account| account.mode == mode) {
        account.is_current = *account.reference == *reference;
    }
    if let Some(account) = merchant.accounts.iter_mut().find(|account| account.mode == mode && account.is_current) {
        account.saved_at_ms = now_ms;
        if let Some(key) = key {
            account.key = key.clone();
        }
        if let Some(secret) = webhook_secret {
            (account.webhook_secret, account.first_webhook_at_ms) = (secret.clone(), None);
        }
        return Ok(());
    }
    let (Some(key), Some(webhook_secret)) = (key.cloned(), webhook_secret.cloned()) else {
        return Err(Conflict::NewAccountNeedsBothKeys.into());
    };
    if merchant.accounts.len() >= limits::MERCHANT_ACCOUNTS_MAX {
        return Err(text::too_many("Stripe accounts", limits::MERCHANT_ACCOUNTS_MAX));
    }
    let reference = reference.into();
    let new = Account {
        mode,
        reference,
        key,
        webhook_secret,
        is_current: true,
        saved_at_ms: now_ms,
        first_webhook_at_ms: None,
    };
    merchant.accounts.push(new);
    Ok(())
}
