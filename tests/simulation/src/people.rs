//! People who sign in, and a program that they let act for them. Each asks for one thing after the other and nobody else
//! touches what is theirs, so that each answer follows from those before, whoever leads by then: a code is good once, each
//! refresh token is good once, whoever shows an old one ends the grant, and a session takes its grants along.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use booking::accounts::Role;
use booking::command::{
    Authorize, BeginSession, CreateClient, EndSessions, FollowLink, Invite, RedeemCode, RefreshGrant, SetRole,
};
use booking::ids::{ClientId, GrantId, LinkId, SessionId, UserId};
use booking::issuer::{ClientDetails, CodeTerms, Granted, Stage};
use booking::keys::Scope;
use booking::{Actor, Command, Rejection, Reply, State, Thing};
use raft::Answer;

use crate::buyers::Market;
use crate::draw::Draw;
use crate::house::{SHOP, once};
use crate::trace::Trace;

pub(crate) const PEOPLE: [UserId; 2] = [UserId(1), UserId(2)];
const PROGRAM: ClientId = ClientId(1);
const HASH: [u8; 32] = [5; 32];
/// Keys of theirs are like nobody else's.
const KEYS: u128 = 1 << 32;
/// Codes and repeated refresh tokens are good for a minute of cluster time. Between two answers it passes only where time
/// stepped forward, because the whole cluster was down and clocks had jumped.
const STEP_MS: u64 = 50_000;

/// What somebody was told, and what must therefore be so.
#[derive(Clone, Default)]
struct Told {
    session: Option<SessionId>,
    /// What the program may do, and the number of its refresh token.
    grant: Option<(GrantId, u32)>,
    role: Option<Role>,
    /// What has ended, for good.
    over: Vec<GrantId>,
}

/// What all of them were told.
#[derive(Default)]
pub(crate) struct People(Mutex<BTreeMap<UserId, Told>>);

impl People {
    /// Compares a state that reflects all of it.
    pub(crate) fn compare(&self, machine: usize, state: &State, trace: &Trace) {
        for (id, told) in self.0.lock().unwrap_or_else(PoisonError::into_inner).iter() {
            let role = state.user(*id).and_then(|user| user.role(SHOP));
            if told.role.is_some() && role != told.role {
                trace.wrong(format!("n{machine}: {id} was made {:?} and is {role:?}", told.role));
            }
            if let Some(session) = told.session.filter(|session| state.session(*session).is_none()) {
                trace.wrong(format!("n{machine}: session {session} was begun and is not there"));
            }
            if let Some((grant, generation)) = told.grant {
                let found = state.grant(grant).map(|grant| grant.stage.clone());
                if !matches!(found, Some(Stage::Live { generation: now, .. }) if now == generation) {
                    trace.wrong(format!("n{machine}: grant {grant} was at {generation} and is {found:?}"));
                }
            }
            for grant in told.over.iter().filter(|grant| state.grant(**grant).is_some()) {
                trace.wrong(format!("n{machine}: grant {grant} had ended and is there again"));
            }
        }
    }
}

/// What makes them members, and the program known, before anything begins.
pub(crate) fn setting_up() -> Vec<Command> {
    let details = ClientDetails {
        name: "till".into(),
        redirect_uris: vec!["https://till.example/cb".into()],
        logout_uris: Vec::new(),
        scopes: vec![Scope::Read],
    };
    let client = CreateClient { id: PROGRAM, organization: SHOP, secret: None, details };
    let mut commands = vec![Command::CreateClient(Box::new(client))];
    for user in PEOPLE {
        let (link, email) = (LinkId(user.0), format!("{}@example.org", user.0).into());
        commands.push(Command::Invite(Invite { id: link, organization: SHOP, email, role: Role::Staff }));
        let (name, password) = (Some("Grace".into()), Some("hash".into()));
        commands.push(Command::FollowLink(Box::new(FollowLink { link, user, name, password })));
    }
    commands
}

/// Somebody who asks for one thing after the other, and knows what must be answered.
pub(crate) struct Asker {
    pub(crate) market: Arc<Market>,
    pub(crate) draw: Draw,
    pub(crate) user: UserId,
    /// Sets the names of this one's things apart.
    number: u128,
    serial: u128,
    /// Cluster time of the last answer, in ms.
    seen_ms: u64,
}

impl Asker {
    pub(crate) fn new(market: &Arc<Market>, user: UserId, draw: Draw) -> Self {
        Self { market: Arc::clone(market), draw, user, number: KEYS + user.0, serial: 0, seen_ms: 0 }
    }

    /// Names what is asked for now.
    pub(crate) fn name(&mut self) -> u128 {
        self.serial += 1;
        self.number << 64 | self.serial
    }

    pub(crate) fn wrong(&self, what: String) {
        self.market.machines.trace.wrong(what);
    }

    pub(crate) fn count(&self, what: &'static str) {
        self.market.machines.trace.count(what);
    }

    /// Since when the user has this password; nothing if no node that runs knows.
    pub(crate) fn password_at(&self) -> Option<u64> {
        let user = self.user;
        self.market.machines.know(|state| state.user(user).map(|user| user.password_at))
    }

    /// Nothing if nobody answered, or time stepped forward meanwhile.
    async fn answer(&mut self, command: Command) -> Option<Answer> {
        let request = once(Actor::User(self.user), self.name(), command);
        let answer = self.market.ask(&mut self.draw, &request).await?;
        let before_ms = std::mem::replace(&mut self.seen_ms, answer.at_ms);
        (before_ms == 0 || answer.at_ms <= before_ms + STEP_MS).then_some(answer)
    }

    /// Asks for something of which the answer is known.
    pub(crate) async fn ask(&mut self, command: Command, wanted: &Result<Reply, Rejection>) -> Option<()> {
        let told = format!("{command:?}");
        let found = self.answer(command).await?.outcome;
        if found != *wanted {
            self.wrong(format!("{told} was answered {found:?} in place of {wanted:?}"));
        }
        Some(())
    }

    /// Asks for what contradicts something that was answered before.
    pub(crate) async fn is_refused(&mut self, command: Command) -> Option<()> {
        let told = format!("{command:?}");
        let found = self.answer(command).await?.outcome;
        if !matches!(found, Err(Rejection::Conflicting(_) | Rejection::Conflict(_))) {
            self.wrong(format!("{told} was answered {found:?}, and cannot be"));
        }
        Some(())
    }

    /// Asks for two things at the same moment, through whichever nodes.
    pub(crate) async fn both(&mut self, one: Command, two: Command) -> Option<[Result<Reply, Rejection>; 2]> {
        let [one, two] = [one, two].map(|command| once(Actor::User(self.user), self.name(), command));
        let mut other = Draw::new(self.draw.next(), 0);
        let (one, two) =
            futures_util::future::join(self.market.ask(&mut self.draw, &one), self.market.ask(&mut other, &two)).await;
        let (one, two) = (one?, two?);
        let in_time = one.at_ms.max(two.at_ms) <= self.seen_ms + STEP_MS;
        in_time.then_some([one.outcome, two.outcome])
    }
}

/// One of them.
pub(crate) struct Person {
    asker: Asker,
    told: Told,
}

fn gone() -> Result<Reply, Rejection> {
    Err(Rejection::NotFound(Thing::Grant))
}

fn redeem(id: GrantId) -> Command {
    Command::RedeemCode(RedeemCode { id, client: PROGRAM, challenge: HASH, redirect: HASH })
}

fn refresh(id: GrantId, generation: u32) -> Command {
    Command::RefreshGrant(RefreshGrant { id, client: PROGRAM, generation })
}

impl Person {
    pub(crate) fn new(market: &Arc<Market>, user: UserId, draw: Draw) -> Self {
        Self { asker: Asker::new(market, user, draw), told: Told::default() }
    }

    async fn sign_in(&mut self) -> Option<SessionId> {
        let password_at = self.asker.password_at()?;
        let (id, user, device) = (SessionId(self.asker.name()), self.asker.user, "phone".into());
        let begin = BeginSession { id, user, password_at, device, proof: None };
        self.asker.ask(Command::BeginSession(begin), &Ok(Reply::Session(id))).await?;
        self.told.session = Some(id);
        Some(id)
    }

    /// Lets the program act; now and then somebody has seen the code and redeems it, too.
    async fn authorize(&mut self, session: SessionId) -> Option<()> {
        let id = GrantId(self.asker.name());
        let terms = CodeTerms { challenge: HASH, redirect: HASH, nonce: None };
        let granted = vec![Granted::Identity];
        let authorize = Authorize { id, client: PROGRAM, session, granted, terms };
        let given = Ok(Reply::Grant { id, generation: 0 });
        self.asker.ask(Command::Authorize(Box::new(authorize)), &given).await?;
        if !self.asker.draw.one_in(6) {
            self.asker.ask(redeem(id), &given).await?;
            self.told.grant = Some((id, 0));
            return Some(());
        }
        let found = self.asker.both(redeem(id), redeem(id)).await?;
        let ended = Ok(Reply::GrantEnded);
        if found != [given.clone(), ended.clone()] && found != [ended, given] {
            self.asker.wrong(format!("the code of {id} was redeemed by two: {found:?}"));
        }
        self.asker.count("codes redeemed by two");
        self.told.over.push(id);
        self.asker.ask(refresh(id, 0), &gone()).await
    }

    /// It has ended: nothing of it is good any more.
    async fn over(&mut self, id: GrantId, generation: u32) -> Option<()> {
        self.told.grant = None;
        self.told.over.push(id);
        self.asker.count("grants ended");
        self.asker.ask(refresh(id, generation), &gone()).await
    }

    /// Does one thing; nothing if what is theirs is not known any more.
    async fn visit(&mut self) -> Option<()> {
        let session = match self.told.session {
            Some(session) => session,
            None => self.sign_in().await?,
        };
        let Some((id, generation)) = self.told.grant else { return self.authorize(session).await };
        match self.asker.draw.below(12) {
            0 => {
                let out = EndSessions { user: self.asker.user, id: Some(session), but: None };
                self.asker.ask(Command::EndSessions(out), &Ok(Reply::Done)).await?;
                self.told.session = None;
                self.over(id, generation).await
            }
            1 => {
                self.asker.ask(redeem(id), &Ok(Reply::GrantEnded)).await?;
                self.over(id, generation).await
            }
            2 | 3 if generation > 1 => {
                self.asker.ask(refresh(id, generation - 2), &Ok(Reply::GrantEnded)).await?;
                self.over(id, generation).await
            }
            4 => {
                let role = if self.told.role == Some(Role::Scanner) { Role::Staff } else { Role::Scanner };
                // Whatever becomes of it, the old one is not sure any more.
                self.told.role = None;
                let set = SetRole { organization: SHOP, user: self.asker.user, role: Some(role) };
                self.asker.ask(Command::SetRole(set), &Ok(Reply::User(self.asker.user))).await?;
                self.told.role = Some(role);
                Some(())
            }
            again => {
                let next = Ok(Reply::Grant { id, generation: generation + 1 });
                self.asker.ask(refresh(id, generation), &next).await?;
                if again == 5 {
                    // By another request: its answer was lost on the way to the program, which has nothing but the old one.
                    self.asker.ask(refresh(id, generation), &next).await?;
                }
                self.told.grant = Some((id, generation + 1));
                self.asker.count("grants refreshed");
                Some(())
            }
        }
    }

    /// Goes on until the market closes.
    pub(crate) async fn run(mut self) {
        let market = Arc::clone(&self.asker.market);
        market.enter();
        while !market.is_closed() {
            if self.visit().await.is_none() {
                // What ended stays so; all else begins anew.
                self.told = Told { over: std::mem::take(&mut self.told.over), ..Told::default() };
            }
            market.people.0.lock().unwrap_or_else(PoisonError::into_inner).insert(self.asker.user, self.told.clone());
            tokio::time::sleep(Duration::from_millis(100 + self.asker.draw.below(300))).await;
        }
        market.leave();
    }
}
