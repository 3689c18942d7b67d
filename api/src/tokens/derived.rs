//! What derives from one secret of the cluster: each bearer secret is a keyed hash of what it stands for, so that any node
//! and any replay give the same. Not which secret is in use, nor how long another is good (see `tokens`).

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use booking::ids::{ClientId, EntryId, GrantId, HoldId, KeyId, LinkId, OrganizationId, SessionId, TicketId, UserId};
use booking::letters::consent::SubscriptionId;
use hmac::{Hmac, KeyInit, Mac};
use sha2::{Digest, Sha256};
use subtle::ConstantTimeEq;

use super::{HoldToken, TicketToken, same};
use crate::hex::hex;
use crate::push::Signer;

type Keyed = Hmac<Sha256>;

/// Characters of a key's id.
const KEY_ID_LEN: usize = 8;

/// Names of ticket keys that tell by which secret they are: 11 bits of it, and the last 4 of the key's number.
const TICKET_SERIES: u16 = 0x8000;

/// Makes and checks bearer secrets with keys that derive from one secret of the cluster.
pub struct Derived {
    holds: Keyed,
    api_keys: Keyed,
    tickets: Keyed,
    ticket_codes: Keyed,
    sessions: Keyed,
    links: Keyed,
    entries: Keyed,
    subscriptions: Keyed,
    requests: Keyed,
    clients: Keyed,
    codes: Keyed,
    refreshing: Keyed,
    second_factors: Keyed,
    challenges: Keyed,
    queues: Keyed,
    /// What signing keys are sealed with.
    sealing: [u8; 32],
    /// What Stripe keys and the secrets of webhooks are sealed with.
    slot_sealing: [u8; 32],
    /// Signs notifications.
    push: Option<Signer>,
    /// Names the secret.
    key_id: String,
    /// What its ticket keys are named by while there is another secret.
    ticket_series: u16,
}

fn keyed(key: &[u8]) -> Keyed {
    // Keys of any length are accepted.
    <Keyed as KeyInit>::new_from_slice(key)
        .unwrap_or_else(|_| <Keyed as KeyInit>::new(&hmac::digest::Key::<Keyed>::default()))
}

fn derive(secret: &[u8], purpose: &str) -> [u8; 32] {
    keyed(secret).chain_update(purpose).finalize().into_bytes().into()
}

impl Derived {
    /// Derives the keys.
    pub fn new(secret: &[u8]) -> Self {
        let holds = derive(secret, "usher hold tokens 1");
        let id: [u8; 32] = Sha256::digest(holds).into();
        let key_id = hex(id.get(..KEY_ID_LEN / 2).unwrap_or_default());
        let [.., high, low] = id;
        Self {
            holds: keyed(&holds),
            api_keys: keyed(&derive(secret, "usher API keys 1")),
            tickets: keyed(&derive(secret, "usher ticket tokens 1")),
            ticket_codes: keyed(&derive(secret, "usher ticket codes 1")),
            sessions: keyed(&derive(secret, "usher sessions 1")),
            links: keyed(&derive(secret, "usher links 1")),
            entries: keyed(&derive(secret, "usher waitlist entries 1")),
            subscriptions: keyed(&derive(secret, "usher subscriptions 1")),
            requests: keyed(&derive(secret, "usher requests with secrets 1")),
            clients: keyed(&derive(secret, "usher client secrets 1")),
            codes: keyed(&derive(secret, "usher authorization codes 1")),
            refreshing: keyed(&derive(secret, "usher refresh tokens 1")),
            second_factors: keyed(&derive(secret, "usher second factors 1")),
            challenges: keyed(&derive(secret, "usher passkey challenges 1")),
            queues: keyed(&derive(secret, "usher queues 1")),
            sealing: derive(secret, "usher signing keys 1"),
            slot_sealing: derive(secret, "usher payment keys 1"),
            push: Signer::new(derive(secret, "usher notifications 1")),
            key_id,
            ticket_series: TICKET_SERIES | u16::from_be_bytes([high, low]) << 4 & !TICKET_SERIES,
        }
    }

    /// Names the secret to anybody: tokens of holds and tickets say it, too.
    pub(crate) fn key_id(&self) -> &str {
        &self.key_id
    }

    /// See [`TICKET_SERIES`].
    pub(crate) fn ticket_series(&self) -> u16 {
        self.ticket_series
    }

    /// The generation is 0 until a hold's token can be changed.
    fn hold_hash(&self, id: HoldId) -> [u8; 32] {
        let hash = self.holds.clone().chain_update(b"hld").chain_update(id.0.to_be_bytes());
        hash.chain_update(0_u32.to_be_bytes()).finalize().into_bytes().into()
    }

    /// The token of a hold and of the order made from it.
    pub fn hold(&self, id: HoldId) -> String {
        let mut text = String::with_capacity(60);
        text.push_str("uht_");
        text.push_str(&self.key_id);
        text.push('_');
        URL_SAFE_NO_PAD.encode_string(self.hold_hash(id), &mut text);
        text
    }

    fn ticket_hash(&self, id: TicketId, generation: u16) -> [u8; 32] {
        let hash = self.tickets.clone().chain_update(b"tkt").chain_update(id.0.to_be_bytes());
        hash.chain_update(generation.to_be_bytes()).finalize().into_bytes().into()
    }

    /// The token of whoever a ticket was passed on to; the next who gets it has another.
    pub fn ticket(&self, id: TicketId, generation: u16) -> String {
        let mut text = format!("utt_{}_", self.key_id);
        URL_SAFE_NO_PAD.encode_string(self.ticket_hash(id, generation), &mut text);
        text
    }

    /// Reads a ticket's token; none if it cannot be one of ours.
    pub fn read_ticket(&self, text: &str) -> Option<TicketToken> {
        self.hash_of(text, "utt_").map(TicketToken)
    }

    /// Whether one of the tokens is this ticket's, as often as it was passed on; in constant time for each.
    pub fn opens_ticket(&self, shown: &[TicketToken], id: TicketId, generation: u16) -> bool {
        if shown.is_empty() {
            return false;
        }
        let hash = self.ticket_hash(id, generation);
        shown.iter().fold(false, |found, token| found | bool::from(token.0.ct_eq(&hash)))
    }

    /// What an organization's ticket key by its number is made of (Ed25519).
    pub(crate) fn ticket_seed(&self, organization: OrganizationId, key: u16) -> [u8; 32] {
        let hash = self.ticket_codes.clone().chain_update(b"org").chain_update(organization.0.to_be_bytes());
        hash.chain_update(key.to_be_bytes()).finalize().into_bytes().into()
    }

    /// What a session is shown by: `uss_`, its id, a hash.
    pub fn session(&self, id: SessionId) -> String {
        named("uss_", &id.to_string(), &tag(&self.sessions, id.0))
    }

    /// The session that is shown; none if it cannot be one of ours. Whether it has ended is not looked at.
    pub fn read_session(&self, text: &str) -> Option<SessionId> {
        let (id, hash) = read_named(text, "uss_", SessionId::PREFIX)?;
        let id: SessionId = id.parse().ok()?;
        bool::from(tag(&self.sessions, id.0).ct_eq(&hash)).then_some(id)
    }

    /// What a link is followed by: `usl_`, its id, a hash.
    pub fn link(&self, id: LinkId) -> String {
        named("usl_", &id.to_string(), &tag(&self.links, id.0))
    }

    /// The link that is followed; none if it cannot be one of ours. Whether it was followed already is not looked at.
    pub fn read_link(&self, text: &str) -> Option<LinkId> {
        let (id, hash) = read_named(text, "usl_", LinkId::PREFIX)?;
        let id: LinkId = id.parse().ok()?;
        bool::from(tag(&self.links, id.0).ct_eq(&hash)).then_some(id)
    }

    fn entry_hash(&self, id: EntryId, mailed: bool) -> [u8; 32] {
        let hash = self.entries.clone().chain_update(id.0.to_be_bytes()).chain_update([u8::from(mailed)]);
        hash.finalize().into_bytes().into()
    }

    /// The token of an entry on a waitlist: as whoever joined is shown it, or as it is mailed to the address, which proves that it
    /// is theirs.
    pub fn entry(&self, id: EntryId, mailed: bool) -> String {
        named("uwt_", &id.to_string(), &self.entry_hash(id, mailed))
    }

    /// The entry whose token is shown, and whether it is the one that was mailed; none if it cannot be one of ours.
    pub fn read_entry(&self, text: &str) -> Option<(EntryId, bool)> {
        let (id, hash) = read_named(text, "uwt_", EntryId::PREFIX)?;
        let id: EntryId = id.parse().ok()?;
        let same = |mailed: &bool| self.entry_hash(id, *mailed).ct_eq(&hash).into();
        [false, true].into_iter().find(same).map(|mailed| (id, mailed))
    }

    fn subscription_hash(&self, id: SubscriptionId) -> [u8; 32] {
        let hash = self.subscriptions.clone().chain_update(id.organization.0.to_be_bytes());
        hash.chain_update(id.address.to_be_bytes()).finalize().into_bytes().into()
    }

    /// What one unsubscribes by: `uns_`, the organization, the hash of the address, a hash of both. In it is all that is needed, so
    /// that it works when the e-mail is long forgotten.
    pub(crate) fn subscription(&self, id: SubscriptionId) -> String {
        let address = URL_SAFE_NO_PAD.encode(id.address.to_be_bytes());
        format!("{}.{address}", named("uns_", &id.organization.to_string(), &self.subscription_hash(id)))
    }

    /// Whose subscription is shown; none if it cannot be one of ours.
    pub(super) fn read_subscription(&self, text: &str) -> Option<SubscriptionId> {
        let (rest, address) = text.rsplit_once('.')?;
        let (organization, hash) = read_named(rest, "uns_", OrganizationId::PREFIX)?;
        let address = URL_SAFE_NO_PAD.decode(address).ok()?.try_into().map(u128::from_be_bytes).ok()?;
        let id = SubscriptionId { organization: organization.parse().ok()?, address };
        bool::from(self.subscription_hash(id).ct_eq(&hash)).then_some(id)
    }

    /// What a client shows that it is itself by; shown once, derived again for a replay, kept nowhere.
    pub(crate) fn client(&self, id: ClientId) -> String {
        named("ucs_", &id.to_string(), &tag(&self.clients, id.0))
    }

    /// The code of a grant.
    pub fn code(&self, id: GrantId) -> String {
        named("uac_", &id.to_string(), &tag(&self.codes, id.0))
    }

    /// The grant whose code is shown; none if it cannot be one of ours. Whether it was redeemed is not looked at.
    pub fn read_code(&self, text: &str) -> Option<GrantId> {
        let (id, hash) = read_named(text, "uac_", GrantId::PREFIX)?;
        let id: GrantId = id.parse().ok()?;
        bool::from(tag(&self.codes, id.0).ct_eq(&hash)).then_some(id)
    }

    fn refresh_hash(&self, id: GrantId, generation: u32) -> [u8; 32] {
        let hash = self.refreshing.clone().chain_update(id.0.to_be_bytes()).chain_update(generation.to_be_bytes());
        hash.finalize().into_bytes().into()
    }

    /// The refresh token of a grant by its number: `urt_`, the number, the grant, a hash.
    pub fn refresh(&self, id: GrantId, generation: u32) -> String {
        named(&format!("urt_{generation}_"), &id.to_string(), &self.refresh_hash(id, generation))
    }

    /// The grant and number of the refresh token that is shown; none if it cannot be one of ours.
    pub fn read_refresh(&self, text: &str) -> Option<(GrantId, u32)> {
        let (number, rest) = text.strip_prefix("urt_")?.split_once('_')?;
        let generation: u32 = number.parse().ok()?;
        let (id, hash) = read_named(rest, "", GrantId::PREFIX)?;
        let id: GrantId = id.parse().ok()?;
        bool::from(self.refresh_hash(id, generation).ct_eq(&hash)).then_some((id, generation))
    }

    /// What the secret of a user's second factor (0) and its recovery codes (1 and on) are made of.
    pub(crate) fn second_factor(&self, user: UserId, seed: u128, which: u8) -> [u8; 32] {
        let hash = self.second_factors.clone().chain_update(user.0.to_be_bytes()).chain_update(seed.to_be_bytes());
        hash.chain_update([which]).finalize().into_bytes().into()
    }

    fn challenge_hash(&self, asked: &[u8], user: Option<UserId>) -> [u8; 32] {
        let user = user.map_or(0, |user| user.0).to_be_bytes();
        self.challenges.clone().chain_update(asked).chain_update(user).finalize().into_bytes().into()
    }

    /// What a passkey of a user is asked to sign, or one of whoever signs in: a time, something drawn, and their hash.
    pub fn challenge(&self, at_ms: u64, drawn: u128, user: Option<UserId>) -> String {
        let mut bytes = [at_ms.to_be_bytes().as_slice(), &drawn.to_be_bytes()].concat();
        bytes.extend(self.challenge_hash(&bytes, user));
        URL_SAFE_NO_PAD.encode(bytes)
    }

    /// When it was asked for, in ms, if it was, for this user.
    pub fn read_challenge(&self, text: &str, user: Option<UserId>) -> Option<u64> {
        let bytes = URL_SAFE_NO_PAD.decode(text).ok()?;
        let (asked, hash) = bytes.split_at_checked(24)?;
        same(&self.challenge_hash(asked, user), hash).then(|| asked.first_chunk().map(|at| u64::from_be_bytes(*at)))?
    }

    /// Signs what belongs to queues. All parts but the last must have a fixed length.
    pub(crate) fn queue_tag(&self, parts: &[&[u8]]) -> [u8; 32] {
        parts.iter().fold(self.queues.clone(), Mac::chain_update).finalize().into_bytes().into()
    }

    /// What signs notifications; there is always one but for a chance of none.
    pub(crate) fn push(&self) -> Option<&Signer> {
        self.push.as_ref()
    }

    /// What signing keys are sealed with.
    pub(crate) fn sealing(&self) -> &[u8; 32] {
        &self.sealing
    }

    /// What Stripe keys and the secrets of webhooks are sealed with.
    pub(crate) fn slot_sealing(&self) -> &[u8; 32] {
        &self.slot_sealing
    }

    /// A hash of a request with secrets in it, from which nobody who reads the log can find them by trying.
    pub fn request(&self, body: &[u8]) -> [u8; 32] {
        self.requests.clone().chain_update(body).finalize().into_bytes().into()
    }

    fn hash_of(&self, text: &str, prefix: &str) -> Option<[u8; 32]> {
        let rest = text.strip_prefix(prefix)?.strip_prefix(self.key_id.as_str())?.strip_prefix('_')?;
        let mut hash = [0; 32];
        let len = URL_SAFE_NO_PAD.decode_slice(rest, &mut hash).ok()?;
        (len == hash.len()).then_some(hash)
    }

    /// Reads a hold token; none if it cannot be one of ours.
    pub fn read_hold(&self, text: &str) -> Option<HoldToken> {
        self.hash_of(text, "uht_").map(HoldToken)
    }

    /// Whether one of the tokens is this hold's; in constant time for each.
    pub fn opens(&self, shown: &[HoldToken], id: HoldId) -> bool {
        if shown.is_empty() {
            return false;
        }
        let hash = self.hold_hash(id);
        shown.iter().fold(false, |found, token| found | bool::from(token.0.ct_eq(&hash)))
    }

    /// The secret of an API key: shown once, derived again for a replay, kept nowhere.
    pub fn api_key(&self, id: KeyId) -> String {
        let hash = self.api_keys.clone().chain_update(b"key").chain_update(id.0.to_be_bytes()).finalize();
        format!("usk_{}", URL_SAFE_NO_PAD.encode(hash.into_bytes()))
    }
}

fn tag(key: &Keyed, id: u128) -> [u8; 32] {
    key.clone().chain_update(id.to_be_bytes()).finalize().into_bytes().into()
}

fn named(prefix: &str, id: &str, hash: &[u8; 32]) -> String {
    let id = id.split_once('_').map_or(id, |(_, digits)| digits);
    let mut text = format!("{prefix}{id}_");
    URL_SAFE_NO_PAD.encode_string(hash, &mut text);
    text
}

/// The id, with the prefix that ids of its kind have, and the hash.
fn read_named(text: &str, prefix: &str, kind: &str) -> Option<(String, [u8; 32])> {
    let (digits, rest) = text.strip_prefix(prefix)?.split_at_checked(26)?;
    let mut hash = [0; 32];
    let len = URL_SAFE_NO_PAD.decode_slice(rest.strip_prefix('_')?, &mut hash).ok()?;
    (len == hash.len()).then(|| (format!("{kind}_{digits}"), hash))
}
