//! Somebody who proves who it is by more than a password: by codes that change, by recovery codes, by a passkey. Each is good once,
//! whichever node is shown it, and also at the same moment. And API keys, which are good until they are revoked.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use booking::accounts::{Proof, Signed};
use booking::command::{
    AddPasskey, AskLink, BeginSession, CreateApiKey, FollowLink, RemoveSecondFactor, RevokeApiKey, SetSecondFactor,
};
use booking::ids::{KeyId, LinkId, PasskeyId, SessionId, UserId};
use booking::keys::Scope;
use booking::{Command, Rejection, Reply, State, Thing, limits};

use crate::buyers::Market;
use crate::draw::Draw;
use crate::house::SHOP;
use crate::people::Asker;
use crate::trace::Trace;

/// Nobody else has this number.
const NUMBER: UserId = UserId(3);

/// What must be so, by all that was answered.
#[derive(Clone, Default)]
struct Proven {
    user: Option<UserId>,
    factor: Option<Factor>,
    /// The passkey, and what it signed last.
    passkey: Option<Signed>,
    key: Option<KeyId>,
    revoked: Vec<KeyId>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Factor {
    seed: u128,
    step: u64,
    recovered: u16,
}

impl Factor {
    fn take(&mut self, proof: Proof) {
        match proof {
            Proof::Step(step) => self.step = step,
            Proof::Recovery(number) => self.recovered |= 1 << number,
            Proof::Passkey(_) => {}
        }
    }
}

/// What the run was told last.
#[derive(Default)]
pub(crate) struct Proofs(Mutex<Proven>);

impl Proofs {
    /// Compares a state that reflects all of it.
    pub(crate) fn compare(&self, machine: usize, state: &State, trace: &Trace) {
        let proven = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let is_there = |key: KeyId| state.api_key_by_hash(&hash(key)).is_some();
        for key in proven.revoked.iter().filter(|key| is_there(**key)) {
            trace.wrong(format!("n{machine}: {key} was revoked and is there"));
        }
        if let Some(key) = proven.key.filter(|key| !is_there(*key)) {
            trace.wrong(format!("n{machine}: {key} was made and is not there"));
        }
        let Some(id) = proven.user else { return };
        let Some(user) = state.user(id) else {
            trace.wrong(format!("n{machine}: {id} registered and is not there"));
            return;
        };
        let factor = user.second_factor.as_deref();
        let factor = factor.map(|f| Factor { seed: f.seed, step: f.step, recovered: f.recovered });
        if factor != proven.factor {
            trace.wrong(format!("n{machine}: the second factor of {id} is {factor:?}, not {:?}", proven.factor));
        }
        let signed = user.passkeys.first().map(|passkey| Signed {
            passkey: passkey.id,
            asked_at_ms: passkey.used_at_ms.unwrap_or(0),
            count: passkey.count,
        });
        if signed != proven.passkey {
            trace.wrong(format!("n{machine}: the passkey of {id} is {signed:?}, not {:?}", proven.passkey));
        }
    }
}

/// Stands for that of a key's secret.
fn hash(key: KeyId) -> [u8; 32] {
    let half = key.0.to_be_bytes();
    std::array::from_fn(|n| half[n % half.len()])
}

/// See the module.
pub(crate) struct Holder {
    asker: Asker,
    proven: Proven,
}

impl Holder {
    pub(crate) fn new(market: &Arc<Market>, draw: Draw) -> Self {
        Self { asker: Asker::new(market, NUMBER, draw), proven: Proven::default() }
    }

    /// Somebody new, of whom everything is known.
    async fn register(&mut self) -> Option<()> {
        let user = UserId(self.asker.name());
        let (id, email) = (LinkId(user.0), format!("{:x}@example.org", user.0));
        let ask = AskLink { id, email: email.into(), of: None };
        self.asker.ask(Command::AskLink(ask), &Ok(Reply::Link(id))).await?;
        let follow = FollowLink { link: id, user, name: Some("Alan".into()), password: Some("hash".into()) };
        self.asker.ask(Command::FollowLink(Box::new(follow)), &Ok(Reply::User(user))).await?;
        self.asker.user = user;
        self.proven.user = Some(user);
        self.asker.count("people registered");
        Some(())
    }

    fn begin(&mut self, proof: Option<Proof>) -> Option<(SessionId, Command)> {
        let password_at = self.asker.password_at()?;
        let (id, user) = (SessionId(self.asker.name()), self.asker.user);
        Some((id, Command::BeginSession(BeginSession { id, user, password_at, device: "phone".into(), proof })))
    }

    async fn sets_up(&mut self) -> Option<()> {
        let (session, begin) = self.begin(None)?;
        self.asker.ask(begin, &Ok(Reply::Session(session))).await?;
        let (user, seed, step) = (self.asker.user, self.asker.name(), 1);
        let set = SetSecondFactor { user, seed, step, session };
        self.asker.ask(Command::SetSecondFactor(set), &Ok(Reply::User(user))).await?;
        self.proven.factor = Some(Factor { seed, step, recovered: 0 });
        Some(())
    }

    fn taken(&mut self, proof: Proof) {
        self.asker.count("proofs taken");
        match (&mut self.proven.factor, proof) {
            (_, Proof::Passkey(signed)) => self.proven.passkey = Some(signed),
            (Some(factor), proof) => factor.take(proof),
            (None, _) => {}
        }
    }

    /// Signs in by it, and whoever looked over a shoulder does not.
    async fn shows(&mut self, proof: Proof) -> Option<()> {
        let (id, begin) = self.begin(Some(proof))?;
        self.asker.ask(begin, &Ok(Reply::Session(id))).await?;
        self.taken(proof);
        let (_, again) = self.begin(Some(proof))?;
        self.asker.is_refused(again).await
    }

    /// The same proof is shown twice at the same moment: one is let in.
    async fn shown_by_two(&mut self, proof: Proof) -> Option<()> {
        let ((one, first), (two, second)) = (self.begin(Some(proof))?, self.begin(Some(proof))?);
        let found = self.asker.both(first, second).await?;
        let is_in = [one, two].map(|id| Ok(Reply::Session(id)));
        let let_in = found.iter().zip(&is_in).filter(|(found, is_in)| found == is_in).count();
        let refused = found
            .iter()
            .filter(|found| matches!(found, Err(Rejection::Conflicting(_) | Rejection::Conflict(_))))
            .count();
        if (let_in, refused) != (1, 1) {
            self.asker.wrong(format!("{proof:?} was shown by two: {found:?}"));
        }
        self.taken(proof);
        Some(())
    }

    async fn adds_a_passkey(&mut self, proof: Proof) -> Option<()> {
        let (id, user) = (PasskeyId(self.asker.name()), self.asker.user);
        let bytes: Box<[u8]> = id.0.to_be_bytes().into();
        let (credential, name, proof_of) = (bytes.clone(), "phone".into(), Some(proof));
        let add = AddPasskey { id, user, credential, key: bytes, algorithm: -7, name, count: 1, proof: proof_of };
        self.asker.ask(Command::AddPasskey(Box::new(add)), &Ok(Reply::User(user))).await?;
        self.taken(proof);
        self.proven.passkey = Some(Signed { passkey: id, asked_at_ms: 0, count: 1 });
        Some(())
    }

    /// Makes a key, or revokes the one that there is.
    async fn changes_keys(&mut self) -> Option<()> {
        let organization = SHOP;
        let Some(id) = self.proven.key.take() else {
            let id = KeyId(self.asker.name());
            let (name, scopes, hash) = ("till".into(), vec![Scope::Read], hash(id));
            let create = CreateApiKey { id, organization, name, scopes, hash, expires_at_ms: None };
            self.asker.ask(Command::CreateApiKey(create), &Ok(Reply::ApiKey(id))).await?;
            self.proven.key = Some(id);
            return Some(());
        };
        let revoke = || Command::RevokeApiKey(RevokeApiKey { organization, id });
        self.asker.ask(revoke(), &Ok(Reply::ApiKey(id))).await?;
        self.proven.revoked.push(id);
        self.asker.count("API keys revoked");
        self.asker.ask(revoke(), &Err(Rejection::NotFound(Thing::ApiKey))).await
    }

    /// Does one thing; nothing if what is so is not known any more.
    async fn visit(&mut self) -> Option<()> {
        if self.proven.user.is_none() {
            return self.register().await;
        }
        let Some(factor) = self.proven.factor else { return self.sets_up().await };
        let next = Proof::Step(factor.step + 1);
        match (self.asker.draw.below(12), self.proven.passkey) {
            (0, _) => {
                let (_, begin) = self.begin(None)?;
                self.asker.is_refused(begin).await
            }
            (1, _) => {
                let number = self.asker.draw.below(u64::from(limits::RECOVERY_CODES)) as u8;
                if factor.recovered >> number & 1 == 0 {
                    return self.shows(Proof::Recovery(number)).await;
                }
                let (_, begin) = self.begin(Some(Proof::Recovery(number)))?;
                self.asker.is_refused(begin).await
            }
            (2, _) => {
                let user = self.asker.user;
                let remove = RemoveSecondFactor { user, proof: Some(next) };
                self.asker.ask(Command::RemoveSecondFactor(remove), &Ok(Reply::User(user))).await?;
                self.proven.factor = None;
                Some(())
            }
            (3 | 4, _) => self.changes_keys().await,
            (5 | 6, _) => self.shown_by_two(next).await,
            (7..=9, None) => self.adds_a_passkey(next).await,
            (n @ 7..=9, Some(last)) => {
                let signed = Signed { asked_at_ms: last.asked_at_ms + 1, count: last.count + 1, ..last };
                let signed = Proof::Passkey(signed);
                if n == 7 { self.shown_by_two(signed).await } else { self.shows(signed).await }
            }
            _ => self.shows(next).await,
        }
    }

    /// Goes on until the market closes.
    pub(crate) async fn run(mut self) {
        let market = Arc::clone(&self.asker.market);
        market.enter();
        while !market.is_closed() {
            if self.visit().await.is_none() {
                // What was revoked stays so; all else begins anew, with somebody of whom nothing is asked yet.
                self.proven = Proven { revoked: std::mem::take(&mut self.proven.revoked), ..Proven::default() };
            }
            *market.proofs.0.lock().unwrap_or_else(PoisonError::into_inner) = self.proven.clone();
            tokio::time::sleep(Duration::from_millis(100 + self.asker.draw.below(300))).await;
        }
        market.leave();
    }
}
