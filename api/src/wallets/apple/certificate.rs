//! The few fields of an X.509 certificate (RFC 5280, section 4.1) that signing a pass needs.

use aws_lc_rs::signature::{
    RSA_PKCS1_2048_8192_SHA256, RSA_PKCS1_2048_8192_SHA384, RSA_PKCS1_2048_8192_SHA512, UnparsedPublicKey,
};
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use yasna::models::TaggedDerValue;
use yasna::tags::TAG_UTCTIME;

/// `userId`, where Apple puts the pass type identifier.
const USER_ID: &[u64] = &[0, 9, 2342, 19_200_300, 100, 1, 1];
/// `organizationalUnitName`, where Apple puts the team identifier.
const UNIT: &[u64] = &[2, 5, 4, 11];

pub(super) struct Certificate {
    pub(super) der: Vec<u8>,
    /// In DER, like `issuer`, `subject` and `signed`.
    pub(super) serial: Vec<u8>,
    pub(super) issuer: Vec<u8>,
    subject: Vec<u8>,
    pub(super) from_ms: u64,
    pub(super) until_ms: u64,
    pub(super) public_key: Vec<u8>,
    signed: Vec<u8>,
    signature: Vec<u8>,
}

/// The members of a sequence, each in DER.
#[expect(clippy::redundant_closure_for_method_calls, reason = "the method is not general enough in its lifetimes")]
fn members(der: &[u8]) -> Option<Vec<Vec<u8>>> {
    yasna::parse_der(der, |reader| reader.collect_sequence_of(|member| member.read_der())).ok()
}

#[expect(clippy::redundant_closure_for_method_calls, reason = "the method is not general enough in its lifetimes")]
fn value(der: &[u8]) -> Option<TaggedDerValue> {
    yasna::parse_der(der, |reader| reader.read_tagged_der()).ok()
}

/// A bit string of whole bytes.
fn bits(der: &[u8]) -> Option<Vec<u8>> {
    value(der)?.value().strip_prefix(&[0]).map(<[u8]>::to_vec)
}

fn moment_ms(der: &[u8]) -> Option<u64> {
    let time = value(der)?;
    let text = std::str::from_utf8(time.value()).ok()?;
    let century = match time.tag() {
        TAG_UTCTIME if text < "50" => "20",
        TAG_UTCTIME => "19",
        _ => "",
    };
    let time = DateTime::strptime("%Y%m%d%H%M%SZ", format!("{century}{text}")).ok()?;
    u64::try_from(TimeZone::UTC.to_timestamp(time).ok()?.as_millisecond()).ok()
}

impl Certificate {
    /// None unless it is a certificate of version 3.
    pub(super) fn read(der: &[u8]) -> Option<Self> {
        let [signed, _algorithm, signature] = <[Vec<u8>; 3]>::try_from(members(der)?).ok()?;
        let fields = members(&signed)?;
        let [_version, serial, _algorithm, issuer, validity, subject, key] = fields.first_chunk()?.clone();
        let validity = members(&validity)?;
        Some(Self {
            der: der.to_vec(),
            serial,
            issuer,
            subject,
            from_ms: moment_ms(validity.first()?)?,
            until_ms: moment_ms(validity.get(1)?)?,
            public_key: bits(members(&key)?.get(1)?)?,
            signed,
            signature: bits(&signature)?,
        })
    }

    fn of_subject(&self, wanted: &[u64]) -> Option<String> {
        members(&self.subject)?.iter().find_map(|set| {
            let (name, text) = yasna::parse_der(value(set)?.value(), |reader| {
                reader.read_sequence(|pair| Ok((pair.next().read_oid()?, pair.next().read_tagged_der()?)))
            })
            .ok()?;
            String::from_utf8(text.value().to_vec()).ok().filter(|_| name.components() == wanted)
        })
    }

    pub(super) fn pass_type(&self) -> Option<String> {
        self.of_subject(USER_ID)
    }

    pub(super) fn team(&self) -> Option<String> {
        self.of_subject(UNIT)
    }

    pub(super) fn is_issued_by(&self, other: &Self) -> bool {
        let algorithms = [&RSA_PKCS1_2048_8192_SHA256, &RSA_PKCS1_2048_8192_SHA384, &RSA_PKCS1_2048_8192_SHA512];
        let verifies =
            |with| UnparsedPublicKey::new(with, &other.public_key).verify(&self.signed, &self.signature).is_ok();
        self.issuer == other.subject && algorithms.into_iter().any(|algorithm| verifies(algorithm))
    }
}
