//! The detached signature of a pass's manifest: CMS `SignedData` (RFC 5652, section 5) with the signing time and both
//! certificates, which Wallet requires.

use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::signature::RSA_PKCS1_SHA256;
use sha2::{Digest, Sha256};
use yasna::models::{ObjectIdentifier, TaggedDerValue};
use yasna::tags::{TAG_GENERALIZEDTIME, TAG_UTCTIME};
use yasna::{DERWriter, Tag, construct_der};

use super::Signer;
use super::certificate::Certificate;
use crate::wallets::credentials::rsa_key;

/// In DER.
const NULL: &[u8] = &[5, 0];
const DATA: &[u64] = &[1, 2, 840, 113_549, 1, 7, 1];
const SIGNED_DATA: &[u64] = &[1, 2, 840, 113_549, 1, 7, 2];
const CONTENT_TYPE: &[u64] = &[1, 2, 840, 113_549, 1, 9, 3];
const MESSAGE_DIGEST: &[u64] = &[1, 2, 840, 113_549, 1, 9, 4];
const SIGNING_TIME: &[u64] = &[1, 2, 840, 113_549, 1, 9, 5];
const RSA: &[u64] = &[1, 2, 840, 113_549, 1, 1, 1];
const SHA_256: &[u64] = &[2, 16, 840, 1, 101, 3, 4, 2, 1];

fn oid(components: &[u64]) -> Vec<u8> {
    construct_der(|writer| writer.write_oid(&ObjectIdentifier::from_slice(components)))
}

fn octets(bytes: &[u8]) -> Vec<u8> {
    construct_der(|writer| writer.write_bytes(bytes))
}

fn sequence(members: &[&[u8]]) -> Vec<u8> {
    construct_der(|writer| {
        writer.write_sequence(|writer| members.iter().for_each(|member| writer.next().write_der(member)));
    })
}

fn write_set(writer: DERWriter<'_>, members: &[&[u8]]) {
    writer.write_set_of(|writer| members.iter().for_each(|member| writer.next().write_der(member)));
}

fn set(members: &[&[u8]]) -> Vec<u8> {
    construct_der(|writer| write_set(writer, members))
}

/// A set as `[0] IMPLICIT`.
fn tagged_set(members: &[&[u8]]) -> Vec<u8> {
    construct_der(|writer| writer.write_tagged_implicit(Tag::context(0), |writer| write_set(writer, members)))
}

fn time(now_ms: u64) -> Option<Vec<u8>> {
    let now = jiff::Timestamp::from_millisecond(i64::try_from(now_ms).ok()?).ok()?;
    let text = now.strftime("%Y%m%d%H%M%SZ").to_string();
    let (tag, text) =
        if text.as_str() < "2050" { (TAG_UTCTIME, text.get(2..)?) } else { (TAG_GENERALIZEDTIME, &*text) };
    Some(construct_der(|writer| writer.write_tagged_der(&TaggedDerValue::from_tag_and_bytes(tag, text.into()))))
}

pub(super) fn sign(signer: &Signer, manifest: &[u8], now_ms: u64) -> Option<Vec<u8>> {
    let [own, issuer] = &signer.chain;
    let (certificate, key) = (Certificate::read(own)?, rsa_key(&signer.key).ok()?);
    let attribute = |name, value: &[u8]| sequence(&[&oid(name), &set(&[value])]);
    let attributes: [&[u8]; 3] = [
        &attribute(CONTENT_TYPE, &oid(DATA)),
        &attribute(SIGNING_TIME, &time(now_ms)?),
        &attribute(MESSAGE_DIGEST, &octets(&Sha256::digest(manifest))),
    ];
    let mut signature = vec![0; key.public_modulus_len()];
    key.sign(&RSA_PKCS1_SHA256, &SystemRandom::new(), &set(&attributes), &mut signature).ok()?;
    let version = construct_der(|writer| writer.write_u8(1));
    let algorithm = |name| sequence(&[&oid(name), NULL]);
    let signer_info = sequence(&[
        &version,
        &sequence(&[&certificate.issuer, &certificate.serial]),
        &algorithm(SHA_256),
        &tagged_set(&attributes),
        &algorithm(RSA),
        &octets(&signature),
    ]);
    let signed_data = sequence(&[
        &version,
        &set(&[&algorithm(SHA_256)]),
        &sequence(&[&oid(DATA)]),
        &tagged_set(&[own, issuer]),
        &set(&[&signer_info]),
    ]);
    let content = construct_der(|writer| writer.write_tagged(Tag::context(0), |writer| writer.write_der(&signed_data)));
    Some(sequence(&[&oid(SIGNED_DATA), &content]))
}
