//! Credentials for wallets are stored as sealed JSON. Both platforms sign with an RSA key.

use aws_lc_rs::rsa::KeyPair;
use booking::Command;
use booking::command::{ChangeWallet, WalletChange};
use booking::merchants::Sealed;
use booking::wallets::WalletId;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio_rustls::rustls::pki_types::PrivateKeyDer;
use tokio_rustls::rustls::pki_types::pem::PemObject;

use crate::app::App;
use crate::problem::{Kind, Problem};
use crate::sealing::Slot;

fn slot(id: WalletId) -> Slot {
    Slot(format!("{} {}", id.organization, id.platform.name()))
}

pub(super) fn seal(app: &App, id: WalletId, credentials: &impl Serialize) -> Result<Sealed, Problem> {
    slot(id).seal(&app.tokens, &serde_json::to_string(credentials).map_err(|_| Kind::Internal.problem())?)
}

/// None if there are none, or if they were sealed under a cluster secret that this node does not have.
pub(super) fn open<T: DeserializeOwned>(app: &App, id: WalletId) -> Option<T> {
    let wallet = app.cluster.state().wallet(id).cloned()?;
    serde_json::from_str(&slot(id).open(app, &wallet.credentials)?).ok()
}

/// The commands that seal credentials under the newest cluster secret.
pub(crate) fn outdated(app: &App) -> Vec<Command> {
    let state = app.cluster.state();
    let resealed = state.wallets().filter_map(|(id, wallet)| {
        let new = slot(id).reseal(app, &wallet.credentials)?;
        let change = WalletChange::Reseal { old: wallet.credentials.clone(), new };
        Some(Command::ChangeWallet(Box::new(ChangeWallet { id, change })))
    });
    resealed.collect()
}

/// Reads a private key in PEM, or says what is wrong with it.
pub(super) fn rsa_key(pem: &str) -> Result<KeyPair, &'static str> {
    if pem.contains("ENCRYPTED PRIVATE KEY") || pem.contains("Proc-Type: 4,ENCRYPTED") {
        return Err("the private key is protected by a password: remove it with `openssl pkey`");
    }
    let der = PrivateKeyDer::from_pem_slice(pem.as_bytes()).map_err(|_| "expected a private key in PEM format")?;
    let key = KeyPair::from_pkcs8(der.secret_der()).or_else(|_| KeyPair::from_der(der.secret_der()));
    key.map_err(|_| "expected an RSA key of at least 2048 bits")
}

/// A member of the request is wrong.
pub(super) fn wrong(pointer: &str, why: impl Into<String>) -> Problem {
    Kind::RuleViolated.detail(why.into()).with("pointer", pointer)
}
