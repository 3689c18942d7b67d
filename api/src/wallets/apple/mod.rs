//! Apple Wallet: the certificate that signs an organization's passes. `certificate`: reading one; `package`: a pass as a
//! file; `signature`: its signature; `service`: what devices call.

mod certificate;
mod package;
pub(crate) mod service;
mod signature;

use aws_lc_rs::hmac;
use aws_lc_rs::signature::KeyPair as _;
use serde::{Deserialize, Serialize};
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};

use super::credentials::{rsa_key, wrong};
use crate::hex::hex;
use crate::problem::Problem;
use crate::time::Time;
use certificate::Certificate;

/// An organization's certificate and key. It has no `Debug`, so that it cannot end up in a log.
#[derive(Serialize, Deserialize)]
pub(super) struct Signer {
    pub(super) pass_type: String,
    pub(super) team: String,
    pub(super) expires_at_ms: u64,
    /// What the tokens of passes derive from. A pass's token can never change, so this outlives certificates and the
    /// cluster's secret.
    pub(super) seed: [u8; 32],
    /// The certificate and its issuer's, in DER.
    chain: [Vec<u8>; 2],
    /// In PEM.
    key: String,
}

/// A push notification that makes a device ask for its updated passes.
pub struct ApplePush {
    /// The pass type identifier.
    pub topic: String,
    /// Hexadecimal digits.
    pub token: String,
    /// The client certificate, and its issuer's.
    pub chain: Vec<CertificateDer<'static>>,
    pub key: PrivateKeyDer<'static>,
}

fn read(pointer: &str, pem: &str, now_ms: u64) -> Result<Certificate, Problem> {
    let der = CertificateDer::from_pem_slice(pem.as_bytes()).ok();
    let certificate = der.and_then(|der| Certificate::read(&der));
    let certificate = certificate.ok_or_else(|| wrong(pointer, "expected a certificate in PEM format"))?;
    if certificate.until_ms <= now_ms {
        return Err(wrong(pointer, format!("the certificate expired at {}", Time(certificate.until_ms))));
    }
    if certificate.from_ms > now_ms {
        return Err(wrong(pointer, format!("the certificate is not valid before {}", Time(certificate.from_ms))));
    }
    Ok(certificate)
}

impl Signer {
    /// Checks that the three belong together. Whether they are really Apple's is up to the phone.
    pub(super) fn checked(certificate: &str, intermediate: &str, key: String, now_ms: u64) -> Result<Self, Problem> {
        let (own, issuer) = (read("/certificate", certificate, now_ms)?, read("/intermediate", intermediate, now_ms)?);
        let names = own.pass_type().filter(|name| name.starts_with("pass.")).zip(own.team());
        let (pass_type, team) = names.ok_or_else(|| wrong("/certificate", "this is not a Pass Type ID certificate"))?;
        if !own.is_issued_by(&issuer) {
            let why =
                "this is not the certificate that issued yours: download the matching WWDR certificate from Apple";
            return Err(wrong("/intermediate", why));
        }
        if rsa_key(&key).map_err(|why| wrong("/private_key", why))?.public_key().as_ref() != own.public_key {
            return Err(wrong("/private_key", "the private key does not belong to the certificate"));
        }
        let expires_at_ms = own.until_ms.min(issuer.until_ms);
        Ok(Self { pass_type, team, expires_at_ms, seed: rand::random(), chain: [own.der, issuer.der], key })
    }

    /// A secret that stands for a text.
    fn token(&self, text: &str) -> String {
        hex(hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &self.seed), text.as_bytes()).as_ref())
    }

    pub(super) fn push(self, token: &str) -> Option<ApplePush> {
        let key = PrivateKeyDer::from_pem_slice(self.key.as_bytes()).ok()?;
        let chain = self.chain.map(CertificateDer::from).into();
        Some(ApplePush { topic: self.pass_type, token: token.to_owned(), chain, key })
    }
}
