//! The keys derived from one cluster secret. Each token is an HMAC of the id of its resource, so every node produces
//! the same token, also for a retried request. The parent module decides which secret is in use and when previous ones
//! expire.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use aws_lc_rs::signature::Ed25519KeyPair;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use booking::customers::Customer;
use booking::ids::{
    ClientId, CustomerId, EntryId, EventId, GrantId, HoldId, KeyId, LinkId, MembershipId, OrderId, OrganizationId,
    SessionId, TicketId, UserId,
};
use booking::messages::consent::SubscriptionId;
use booking::selling::orders::Order;
use booking::selling::packages::renewal::SeatRight;
use hmac::{Hmac, KeyInit, Mac};
use sha2::{Digest, Sha256};
use subtle::ConstantTimeEq;

use super::right_code::RightCode;
use super::{HoldToken, TicketToken, constant_time_eq};
use crate::http::tokens::vapid::Signer;

type HmacSha256 = Hmac<Sha256>;

/// The length of a secret's id, in hex digits.
const KEY_ID_LEN: usize = 8;

/// The bit that marks a ticket key id as also identifying its cluster secret. Such an id has 11 bits derived from the
/// secret, followed by the low 4 bits of the key's number.
const TICKET_SERIES: u16 = 0x8000;

/// Creates and verifies tokens with the keys derived from one cluster secret.
pub struct DerivedKeys {
    holds: HmacSha256,
    api_keys: HmacSha256,
    tickets: HmacSha256,
    ticket_codes: HmacSha256,
    sessions: HmacSha256,
    links: HmacSha256,
    entries: HmacSha256,
    subscriptions: HmacSha256,
    requests: HmacSha256,
    clients: HmacSha256,
    codes: HmacSha256,
    refresh_tokens: HmacSha256,
    second_factors: HmacSha256,
    challenges: HmacSha256,
    queues: HmacSha256,
    payment_statuses: HmacSha256,
    confirmations: HmacSha256,
    promoter_links: HmacSha256,
    consents: HmacSha256,
    rights: HmacSha256,
    members: HmacSha256,
    gift_memberships: HmacSha256,
    /// Seals the signing keys.
    signing_key_seal: [u8; 32],
    /// Seals stored secrets, such as Stripe keys and webhook secrets.
    stored_secret_seal: [u8; 32],
    /// Signs Web Push requests.
    push: Option<Signer>,
    /// The public id of the cluster secret.
    key_id: String,
    /// The high bits of this secret's ticket key ids, used once the cluster has had more than one secret.
    ticket_series: u16,
    /// By organization and key number. Deriving a pair takes as long as a signature.
    ticket_pairs: Mutex<BTreeMap<(OrganizationId, u16), Arc<Ed25519KeyPair>>>,
}

fn new_hmac(key: &[u8]) -> HmacSha256 {
    // HMAC accepts keys of any length, so the fallback is never used.
    <HmacSha256 as KeyInit>::new_from_slice(key)
        .unwrap_or_else(|_| <HmacSha256 as KeyInit>::new(&hmac::digest::Key::<HmacSha256>::default()))
}

fn derive(secret: &[u8], purpose: &str) -> [u8; 32] {
    new_hmac(secret).chain_update(purpose).finalize().into_bytes().into()
}

impl DerivedKeys {
    /// Derives a separate key for each purpose.
    pub fn new(secret: &[u8]) -> Self {
        let holds = derive(secret, "usher hold tokens 1");
        let id: [u8; 32] = Sha256::digest(holds).into();
        let key_id = hex::encode(id.get(..KEY_ID_LEN / 2).unwrap_or_default());
        let [.., high, low] = id;
        Self {
            holds: new_hmac(&holds),
            api_keys: new_hmac(&derive(secret, "usher API keys 1")),
            tickets: new_hmac(&derive(secret, "usher ticket tokens 1")),
            ticket_codes: new_hmac(&derive(secret, "usher ticket codes 1")),
            sessions: new_hmac(&derive(secret, "usher sessions 1")),
            links: new_hmac(&derive(secret, "usher links 1")),
            entries: new_hmac(&derive(secret, "usher waitlist entries 1")),
            subscriptions: new_hmac(&derive(secret, "usher subscriptions 1")),
            requests: new_hmac(&derive(secret, "usher requests with secrets 1")),
            clients: new_hmac(&derive(secret, "usher client secrets 1")),
            codes: new_hmac(&derive(secret, "usher authorization codes 1")),
            refresh_tokens: new_hmac(&derive(secret, "usher refresh tokens 1")),
            second_factors: new_hmac(&derive(secret, "usher second factors 1")),
            challenges: new_hmac(&derive(secret, "usher passkey challenges 1")),
            queues: new_hmac(&derive(secret, "usher queues 1")),
            payment_statuses: new_hmac(&derive(secret, "usher payment statuses 1")),
            confirmations: new_hmac(&derive(secret, "usher confirmations 1")),
            consents: new_hmac(&derive(secret, "usher consents 1")),
            rights: new_hmac(&derive(secret, "usher seat rights 1")),
            members: new_hmac(&derive(secret, "usher members 1")),
            gift_memberships: new_hmac(&derive(secret, "usher gift memberships 1")),
            promoter_links: new_hmac(&derive(secret, "usher promoter links 1")),
            signing_key_seal: derive(secret, "usher signing keys 1"),
            stored_secret_seal: derive(secret, "usher payment keys 1"),
            push: Signer::new(derive(secret, "usher notifications 1")),
            key_id,
            ticket_series: TICKET_SERIES | u16::from_be_bytes([high, low]) << 4 & !TICKET_SERIES,
            ticket_pairs: Mutex::default(),
        }
    }

    /// The public id of the cluster secret. Hold and ticket tokens contain it.
    pub(crate) fn key_id(&self) -> &str {
        &self.key_id
    }

    /// The high bits of this secret's ticket key ids. See [`TICKET_SERIES`].
    pub(crate) fn ticket_series(&self) -> u16 {
        self.ticket_series
    }

    fn access_hash(&self, kind: [u8; 3], id: u128, generation: u32) -> [u8; 32] {
        let hash = self.holds.clone().chain_update(kind).chain_update(id.to_be_bytes());
        hash.chain_update(generation.to_be_bytes()).finalize().into_bytes().into()
    }

    fn hold_hash(&self, id: HoldId) -> [u8; 32] {
        self.access_hash(*b"hld", id.0, 0)
    }

    fn order_hash(&self, order: &Order) -> [u8; 32] {
        match *order.link {
            Some(link) => self.access_hash(*b"ord", order.id.0, link.generation.into()),
            None => self.hold_hash(order.access_holds().next().unwrap_or_default()),
        }
    }

    /// The token of a hold and of the order made from it.
    pub fn hold(&self, id: HoldId) -> String {
        self.hold_token(self.hold_hash(id))
    }

    /// The token in an order's e-mails. It looks like that of a hold, and is sent in the same ways.
    pub(crate) fn order(&self, order: &Order) -> String {
        self.hold_token(self.order_hash(order))
    }

    fn hold_token(&self, hash: [u8; 32]) -> String {
        let mut text = String::with_capacity(60);
        text.push_str("uht_");
        text.push_str(&self.key_id);
        text.push('_');
        URL_SAFE_NO_PAD.encode_string(hash, &mut text);
        text
    }

    fn ticket_hash(&self, id: TicketId, generation: u16) -> [u8; 32] {
        let hash = self.tickets.clone().chain_update(b"tkt").chain_update(id.0.to_be_bytes());
        hash.chain_update(generation.to_be_bytes()).finalize().into_bytes().into()
    }

    /// The token for the recipient of a transferred ticket. Each transfer gives a different token.
    pub fn ticket(&self, id: TicketId, generation: u16) -> String {
        let mut text = format!("utt_{}_", self.key_id);
        URL_SAFE_NO_PAD.encode_string(self.ticket_hash(id, generation), &mut text);
        text
    }

    /// Parses a ticket token. Returns `None` if it is malformed or from another secret.
    pub fn parse_ticket_token(&self, text: &str) -> Option<TicketToken> {
        self.decode_hash(text, "utt_").map(TicketToken)
    }

    /// Whether one of the tokens is for this generation of the ticket. Each comparison takes constant time.
    pub fn has_ticket_token(&self, tokens: &[TicketToken], id: TicketId, generation: u16) -> bool {
        if tokens.is_empty() {
            return false;
        }
        let hash = self.ticket_hash(id, generation);
        tokens.iter().fold(false, |found, token| found | bool::from(token.0.ct_eq(&hash)))
    }

    /// An organization's ticket key with the given number.
    pub(crate) fn ticket_pair(&self, organization: OrganizationId, key: u16) -> Option<Arc<Ed25519KeyPair>> {
        let mut pairs = self.ticket_pairs.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = pairs.get(&(organization, key)) {
            return Some(known.clone());
        }
        let hash = self.ticket_codes.clone().chain_update(b"org").chain_update(organization.0.to_be_bytes());
        let seed = hash.chain_update(key.to_be_bytes()).finalize().into_bytes();
        let pair = Arc::new(Ed25519KeyPair::from_seed_unchecked(&seed).ok()?);
        pairs.insert((organization, key), pair.clone());
        Some(pair)
    }

    /// A session token: `uss_`, the session's id and an HMAC.
    pub fn session(&self, id: SessionId) -> String {
        format_token("uss_", &id.to_string(), &tag(&self.sessions, id.0))
    }

    /// Verifies a session token and returns the session's id. Does not check whether the session has ended.
    pub fn verify_session(&self, text: &str) -> Option<SessionId> {
        let (id, hash) = split_token(text, "uss_", SessionId::PREFIX)?;
        let id: SessionId = id.parse().ok()?;
        bool::from(tag(&self.sessions, id.0).ct_eq(&hash)).then_some(id)
    }

    /// A link token: `usl_`, the link's id and an HMAC.
    pub fn link(&self, id: LinkId) -> String {
        format_token("usl_", &id.to_string(), &tag(&self.links, id.0))
    }

    /// Verifies a link token and returns the link's id. Does not check whether the link has been used.
    pub fn verify_link(&self, text: &str) -> Option<LinkId> {
        let (id, hash) = split_token(text, "usl_", LinkId::PREFIX)?;
        let id: LinkId = id.parse().ok()?;
        bool::from(tag(&self.links, id.0).ct_eq(&hash)).then_some(id)
    }

    /// A payment status token: `ups_`, the order's id and an HMAC.
    pub(crate) fn payment_status(&self, id: OrderId) -> String {
        format_token("ups_", &id.to_string(), &tag(&self.payment_statuses, id.0))
    }

    /// Verifies a payment status token and returns the order's id.
    pub(super) fn verify_payment_status(&self, text: &str) -> Option<OrderId> {
        let (id, hash) = split_token(text, "ups_", OrderId::PREFIX)?;
        let id: OrderId = id.parse().ok()?;
        bool::from(tag(&self.payment_statuses, id.0).ct_eq(&hash)).then_some(id)
    }

    /// Shows that the password was entered in this session: `uct_`, the time at which that expires, and an HMAC.
    pub(crate) fn confirmation(&self, session: SessionId, until_ms: u64) -> String {
        let key = self.confirmations.clone().chain_update(until_ms.to_be_bytes());
        format_token("uct_", &until_ms.to_string(), &tag(&key, session.0))
    }

    /// The token that confirms a consent: `umc_`, the customer's id and an HMAC, which covers the consent's log index.
    pub(crate) fn consent(&self, customer: CustomerId, index: u64) -> String {
        let key = self.consents.clone().chain_update(index.to_be_bytes());
        format_token("umc_", &customer.to_string(), &tag(&key, customer.0))
    }

    /// A member's token: `umt_`, the customer's id and an HMAC, which covers the address that it is sent to.
    pub(crate) fn member(&self, record: &Customer, email: &str) -> String {
        let key =
            of_generation(&self.members, *record.maintenance.link_generation).chain_update(email.to_ascii_lowercase());
        format_token("umt_", &record.id.to_string(), &tag(&key, record.id.0))
    }

    /// The token that activates a gift: `ugm_`, the membership's id and an HMAC.
    pub(crate) fn gift_membership(&self, id: MembershipId) -> String {
        format_token("ugm_", &id.to_string(), &tag(&self.gift_memberships, id.0))
    }

    pub(crate) fn right(&self, right: &SeatRight) -> RightCode {
        RightCode::new(right.id, tag(&of_generation(&self.rights, *right.code_generation), right.id.0))
    }

    /// A promoter's token: `upt_`, the event's id and an HMAC, which covers the log index that created the link.
    pub(crate) fn promoter_link(&self, event: EventId, index: u64) -> String {
        let key = self.promoter_links.clone().chain_update(index.to_be_bytes());
        format_token("upt_", &event.to_string(), &tag(&key, event.0))
    }

    fn entry_hash(&self, id: EntryId, mailed: bool, generation: Option<u16>) -> [u8; 32] {
        let key = of_generation(&self.entries, generation.filter(|_| mailed));
        key.chain_update(id.0.to_be_bytes()).chain_update([u8::from(mailed)]).finalize().into_bytes().into()
    }

    /// The token that is returned on joining a waitlist.
    pub fn entry(&self, id: EntryId) -> String {
        format_token("uwt_", &id.to_string(), &self.entry_hash(id, false, None))
    }

    /// The token in a waitlist entry's e-mails, which proves ownership of the address.
    pub fn mailed_entry(&self, id: EntryId, generation: Option<u16>) -> String {
        format_token("uwt_", &id.to_string(), &self.entry_hash(id, true, generation))
    }

    /// Verifies a waitlist token. Returns the entry's id, and whether this is the token that was sent by e-mail.
    pub fn verify_entry(&self, text: &str, generation_of: impl Fn(EntryId) -> Option<u16>) -> Option<(EntryId, bool)> {
        let (id, hash) = split_token(text, "uwt_", EntryId::PREFIX)?;
        let id: EntryId = id.parse().ok()?;
        let is_match = |mailed: &bool| self.entry_hash(id, *mailed, generation_of(id)).ct_eq(&hash).into();
        [false, true].into_iter().find(is_match).map(|mailed| (id, mailed))
    }

    fn subscription_hash(&self, id: SubscriptionId) -> [u8; 32] {
        let hash = self.subscriptions.clone().chain_update(id.organization.0.to_be_bytes());
        hash.chain_update(id.address.to_be_bytes()).finalize().into_bytes().into()
    }

    /// An unsubscribe token: `uns_`, the organization, an HMAC and the hash of the e-mail address. It is
    /// self-contained, so it still works long after the message has been purged.
    pub(crate) fn subscription(&self, id: SubscriptionId) -> String {
        let address = URL_SAFE_NO_PAD.encode(id.address.to_be_bytes());
        format!("{}.{address}", format_token("uns_", &id.organization.to_string(), &self.subscription_hash(id)))
    }

    /// Verifies an unsubscribe token and returns the subscription's id.
    pub(super) fn verify_subscription(&self, text: &str) -> Option<SubscriptionId> {
        let (rest, address) = text.rsplit_once('.')?;
        let (organization, hash) = split_token(rest, "uns_", OrganizationId::PREFIX)?;
        let address = URL_SAFE_NO_PAD.decode(address).ok()?.try_into().map(u128::from_be_bytes).ok()?;
        let id = SubscriptionId { organization: organization.parse().ok()?, address };
        bool::from(self.subscription_hash(id).ct_eq(&hash)).then_some(id)
    }

    /// An OAuth client's secret. It is never stored: it is returned when the client is created, and derived again if
    /// that request is retried.
    pub(crate) fn client(&self, id: ClientId) -> String {
        format_token("ucs_", &id.to_string(), &tag(&self.clients, id.0))
    }

    /// A grant's authorization code: `uac_`, the grant's id and an HMAC.
    pub fn code(&self, id: GrantId) -> String {
        format_token("uac_", &id.to_string(), &tag(&self.codes, id.0))
    }

    /// Verifies an authorization code and returns the grant's id. Does not check whether the code has been redeemed.
    pub fn verify_code(&self, text: &str) -> Option<GrantId> {
        let (id, hash) = split_token(text, "uac_", GrantId::PREFIX)?;
        let id: GrantId = id.parse().ok()?;
        bool::from(tag(&self.codes, id.0).ct_eq(&hash)).then_some(id)
    }

    fn refresh_hash(&self, id: GrantId, generation: u32) -> [u8; 32] {
        let hash = self.refresh_tokens.clone().chain_update(id.0.to_be_bytes()).chain_update(generation.to_be_bytes());
        hash.finalize().into_bytes().into()
    }

    /// A refresh token: `urt_`, the generation, the grant's id and an HMAC.
    pub fn refresh(&self, id: GrantId, generation: u32) -> String {
        format_token(&format!("urt_{generation}_"), &id.to_string(), &self.refresh_hash(id, generation))
    }

    /// Verifies a refresh token and returns its grant and generation.
    pub fn verify_refresh(&self, text: &str) -> Option<(GrantId, u32)> {
        let (number, rest) = text.strip_prefix("urt_")?.split_once('_')?;
        let generation: u32 = number.parse().ok()?;
        let (id, hash) = split_token(rest, "", GrantId::PREFIX)?;
        let id: GrantId = id.parse().ok()?;
        bool::from(self.refresh_hash(id, generation).ct_eq(&hash)).then_some((id, generation))
    }

    /// The key material for a user's second factor (index 0) and for its recovery codes (1 and up).
    pub(crate) fn second_factor(&self, user: UserId, seed: u128, index: u8) -> [u8; 32] {
        let hash = self.second_factors.clone().chain_update(user.0.to_be_bytes()).chain_update(seed.to_be_bytes());
        hash.chain_update([index]).finalize().into_bytes().into()
    }

    fn challenge_hash(&self, payload: &[u8], user: Option<UserId>) -> [u8; 32] {
        let user = user.map_or(0, |user| user.0).to_be_bytes();
        self.challenges.clone().chain_update(payload).chain_update(user).finalize().into_bytes().into()
    }

    /// A passkey challenge: the issue time, a nonce and an HMAC. It is bound to `user`, which is `None` for signing in.
    pub fn challenge(&self, at_ms: u64, nonce: u128, user: Option<UserId>) -> String {
        let mut bytes = [at_ms.to_be_bytes().as_slice(), &nonce.to_be_bytes()].concat();
        bytes.extend(self.challenge_hash(&bytes, user));
        URL_SAFE_NO_PAD.encode(bytes)
    }

    /// Verifies a passkey challenge for this user and returns its issue time in ms.
    pub fn verify_challenge(&self, text: &str, user: Option<UserId>) -> Option<u64> {
        let bytes = URL_SAFE_NO_PAD.decode(text).ok()?;
        let (payload, hash) = bytes.split_at_checked(24)?;
        constant_time_eq(&self.challenge_hash(payload, user), hash)
            .then(|| payload.first_chunk().map(|at| u64::from_be_bytes(*at)))?
    }

    /// An HMAC for the waiting room's signed values. All parts but the last must have a fixed length.
    pub(crate) fn queue_tag(&self, parts: &[&[u8]]) -> [u8; 32] {
        parts.iter().fold(self.queues.clone(), Mac::chain_update).finalize().into_bytes().into()
    }

    /// The Web Push signer. `None` if no valid P-256 key could be derived, which is negligibly unlikely.
    pub fn push(&self) -> Option<&Signer> {
        self.push.as_ref()
    }

    pub(crate) fn signing_key_seal(&self) -> &[u8; 32] {
        &self.signing_key_seal
    }

    pub(crate) fn stored_secret_seal(&self) -> &[u8; 32] {
        &self.stored_secret_seal
    }

    /// A keyed hash of a request that contains secrets, so that readers of the log cannot brute-force them.
    pub fn hash_request(&self, body: &[u8]) -> [u8; 32] {
        self.requests.clone().chain_update(body).finalize().into_bytes().into()
    }

    fn decode_hash(&self, text: &str, prefix: &str) -> Option<[u8; 32]> {
        let rest = text.strip_prefix(prefix)?.strip_prefix(self.key_id.as_str())?.strip_prefix('_')?;
        let mut hash = [0; 32];
        let len = URL_SAFE_NO_PAD.decode_slice(rest, &mut hash).ok()?;
        (len == hash.len()).then_some(hash)
    }

    /// Parses a hold token. Returns `None` if it is malformed or from another secret.
    pub fn parse_hold_token(&self, text: &str) -> Option<HoldToken> {
        self.decode_hash(text, "uht_").map(HoldToken)
    }

    /// Whether one of the tokens is this hold's. Each comparison takes constant time.
    pub fn has_hold_token(&self, tokens: &[HoldToken], id: HoldId) -> bool {
        if tokens.is_empty() {
            return false;
        }
        let hash = self.hold_hash(id);
        tokens.iter().fold(false, |found, token| found | bool::from(token.0.ct_eq(&hash)))
    }

    /// Whether one of the tokens is that of this order's e-mails.
    pub(super) fn has_order_token(&self, tokens: &[HoldToken], order: &Order) -> bool {
        tokens.iter().fold(false, |found, token| found | bool::from(token.0.ct_eq(&self.order_hash(order))))
    }

    /// An API key's secret. It is never stored: it is returned when the key is created, and derived again if that
    /// request is retried.
    pub fn api_key(&self, id: KeyId) -> String {
        let hash = self.api_keys.clone().chain_update(b"key").chain_update(id.0.to_be_bytes()).finalize();
        let mut text = String::with_capacity(48);
        text.push_str("usk_");
        URL_SAFE_NO_PAD.encode_string(hash.into_bytes(), &mut text);
        text
    }
}

fn tag(key: &HmacSha256, id: u128) -> [u8; 32] {
    key.clone().chain_update(id.to_be_bytes()).finalize().into_bytes().into()
}

/// A link that has never been replaced has no generation. The zero byte keeps one apart from an address.
fn of_generation(key: &HmacSha256, generation: Option<u16>) -> HmacSha256 {
    generation.into_iter().fold(key.clone(), |key, number| key.chain_update([0]).chain_update(number.to_be_bytes()))
}

fn format_token(prefix: &str, id: &str, hash: &[u8; 32]) -> String {
    let id = id.split_once('_').map_or(id, |(_, digits)| digits);
    let mut text = format!("{prefix}{id}_");
    URL_SAFE_NO_PAD.encode_string(hash, &mut text);
    text
}

/// The id that a token claims to be for. Nothing has been verified yet.
pub(crate) fn claimed_id<Id: std::str::FromStr>(token: &str, id_prefix: &str) -> Option<Id> {
    format!("{id_prefix}_{}", token.split('_').nth(1)?).parse().ok()
}

/// Splits a token into its id, with the prefix `id_prefix` restored, and its HMAC.
fn split_token(text: &str, prefix: &str, id_prefix: &str) -> Option<(String, [u8; 32])> {
    let (digits, rest) = text.strip_prefix(prefix)?.split_at_checked(26)?;
    let mut hash = [0; 32];
    let len = URL_SAFE_NO_PAD.decode_slice(rest.strip_prefix('_')?, &mut hash).ok()?;
    (len == hash.len()).then(|| (format!("{id_prefix}_{digits}"), hash))
}
