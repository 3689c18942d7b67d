//! Users who sign in and authorize an OAuth client. Each user sends one request at a time, and no other client touches
//! their records, so every result is predictable whichever node leads. An authorization code or refresh token works
//! only once, reusing an old one ends the grant, and ending a session ends its grants.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use booking::command::{
    Authorize, BeginSession, CreateClient, EndSessions, FollowLink, Invite, RedeemCode, RefreshGrant, SetRole,
};
use booking::identity::accounts::Role;
use booking::identity::api_keys::Scope;
use booking::identity::openid::{ClientDetails, CodeTerms, Permission, Stage};
use booking::ids::{ClientId, GrantId, LinkId, SessionId, UserId};
use booking::{Actor, Added, Command, Rejection, Reply, Resource, State};
use raft::CommandResult;
use seeded::Rng;

use crate::buyers::Workload;
use crate::fixture::{SHOP, keyed_request};
use crate::trace::Trace;

pub(crate) const USERS: [UserId; 2] = [UserId(1), UserId(2)];
const OAUTH_CLIENT: ClientId = ClientId(1);
const HASH: [u8; 32] = [5; 32];
/// A prefix that keeps these clients' idempotency keys and ids distinct from those of other clients.
const KEY_PREFIX: u128 = 1 << 32;
/// A longer gap between two results means that cluster time has jumped, which happens if wall clocks jump while the
/// whole cluster is down. Results are then unpredictable, because authorization codes and repeated refresh tokens are
/// valid for only a minute.
const TIME_JUMP_MS: u64 = 50_000;

/// The state of one user's account that follows from the results so far.
#[derive(Clone, Default)]
struct ExpectedAccount {
    session: Option<SessionId>,
    /// The active grant and the generation of its refresh token.
    grant: Option<(GrantId, u32)>,
    role: Option<Role>,
    /// Grants that have ended and must never reappear.
    ended_grants: Vec<GrantId>,
}

#[derive(Default)]
pub(crate) struct ExpectedAccounts(Mutex<BTreeMap<UserId, ExpectedAccount>>);

impl ExpectedAccounts {
    /// Checks the expectations against a node's state, which must have applied every command that got a result.
    pub(crate) fn verify(&self, machine: usize, state: &State, trace: &Trace) {
        for (id, expected) in self.0.lock().unwrap_or_else(PoisonError::into_inner).iter() {
            let role = state.user(*id).and_then(|user| user.role(SHOP));
            if expected.role.is_some() && role != expected.role {
                trace.violation(format!("n{machine}: {id} was made {:?} and is {role:?}", expected.role));
            }
            if let Some(session) = expected.session.filter(|session| state.session(*session).is_none()) {
                trace.violation(format!("n{machine}: session {session} was begun and is not there"));
            }
            if let Some((grant, generation)) = expected.grant {
                let actual = state.grant(grant).map(|grant| grant.stage.clone());
                if !matches!(actual, Some(Stage::Live { generation: now, .. }) if now == generation) {
                    trace.violation(format!("n{machine}: grant {grant} was at {generation} and is {actual:?}"));
                }
            }
            for grant in expected.ended_grants.iter().filter(|grant| state.grant(**grant).is_some()) {
                trace.violation(format!("n{machine}: grant {grant} had ended and is there again"));
            }
        }
    }
}

/// The commands that register the OAuth client and add the users to the organization.
pub(crate) fn setup_commands() -> Vec<Command> {
    let details = ClientDetails {
        name: "till".into(),
        redirect_uris: vec!["https://till.example/cb".into()],
        logout_uris: Vec::new(),
        scopes: vec![Scope::Read],
    };
    let client = CreateClient { id: OAUTH_CLIENT, organization: SHOP, secret: None, details };
    let mut commands = vec![Command::CreateClient(Box::new(client))];
    for user in USERS {
        let (link, email) = (LinkId(user.0), format!("{}@example.org", { user.0 }).into());
        commands.push(Command::Invite(Invite {
            id: link,
            organization: SHOP,
            email,
            role: Role::Staff,
            as_operator: Added(None),
        }));
        let (name, password) = (Some("Grace".into()), Some("hash".into()));
        commands.push(Command::FollowLink(Box::new(FollowLink { link, user, name, password })));
    }
    commands
}

/// Sends one user's requests in sequence, and checks each result against the expected one.
pub(crate) struct SequentialClient {
    pub(crate) workload: Arc<Workload>,
    pub(crate) rng: Rng,
    pub(crate) user: UserId,
    /// A prefix that keeps this client's ids distinct.
    id_prefix: u128,
    serial: u128,
    /// The cluster time of the last result.
    last_result_ms: u64,
}

impl SequentialClient {
    pub(crate) fn new(workload: &Arc<Workload>, user: UserId, rng: Rng) -> Self {
        Self { workload: Arc::clone(workload), rng, user, id_prefix: KEY_PREFIX + user.0, serial: 0, last_result_ms: 0 }
    }

    /// Returns a new value for use as an id or idempotency key.
    pub(crate) fn next_id(&mut self) -> u128 {
        self.serial += 1;
        self.id_prefix << 64 | self.serial
    }

    pub(crate) fn violation(&self, message: String) {
        self.workload.machines.trace.violation(message);
    }

    pub(crate) fn count(&self, kind: &'static str) {
        self.workload.machines.trace.count(kind);
    }

    /// The log index at which the user's password was last set, or `None` if no running node has the user.
    pub(crate) fn password_index(&self) -> Option<u64> {
        let user = self.user;
        self.workload.machines.find_in_state(|state| state.user(user).map(|user| user.password_index))
    }

    /// Submits a command. Returns `None` if there was no result, or if cluster time has jumped since the previous
    /// result.
    async fn submit(&mut self, command: Command) -> Option<CommandResult> {
        // The user has no role in the shop, so the key is made as with the cluster secret.
        let actor = if matches!(command, Command::CreateApiKey(_)) { Actor::Node } else { Actor::User(self.user) };
        let request = keyed_request(actor, self.next_id(), command);
        let result = self.workload.submit(&mut self.rng, &request).await?;
        let before_ms = std::mem::replace(&mut self.last_result_ms, result.at_ms);
        (before_ms == 0 || result.at_ms <= before_ms + TIME_JUMP_MS).then_some(result)
    }

    /// Submits a command, and reports a violation if its outcome is not `expected`.
    pub(crate) async fn expect_outcome(&mut self, command: Command, expected: &Result<Reply, Rejection>) -> Option<()> {
        let description = format!("{command:?}");
        let actual = self.submit(command).await?.outcome;
        if actual != *expected {
            self.violation(format!("{description} was answered {actual:?} in place of {expected:?}"));
        }
        Some(())
    }

    /// Submits a command, and reports a violation unless it is rejected as a conflict.
    pub(crate) async fn expect_conflict(&mut self, command: Command) -> Option<()> {
        let description = format!("{command:?}");
        let actual = self.submit(command).await?.outcome;
        if !matches!(actual, Err(Rejection::Conflicting(_) | Rejection::Conflict(_))) {
            self.violation(format!("{description} was answered {actual:?}, and cannot be"));
        }
        Some(())
    }

    /// Submits two commands concurrently, through random nodes.
    pub(crate) async fn submit_both(&mut self, one: Command, two: Command) -> Option<[Result<Reply, Rejection>; 2]> {
        let [one, two] = [one, two].map(|command| keyed_request(Actor::User(self.user), self.next_id(), command));
        let mut other_rng = Rng::new(self.rng.next_u64(), 0);
        let (one, two) = futures_util::future::join(
            self.workload.submit(&mut self.rng, &one),
            self.workload.submit(&mut other_rng, &two),
        )
        .await;
        let (one, two) = (one?, two?);
        let in_time = one.at_ms.max(two.at_ms) <= self.last_result_ms + TIME_JUMP_MS;
        in_time.then_some([one.outcome, two.outcome])
    }
}

/// The simulated client that signs one user in and manages that user's OAuth grant.
pub(crate) struct AccountClient {
    client: SequentialClient,
    expected: ExpectedAccount,
}

fn grant_not_found() -> Result<Reply, Rejection> {
    Err(Rejection::NotFound(Resource::Grant))
}

fn redeem(id: GrantId) -> Command {
    Command::RedeemCode(RedeemCode { id, client: OAUTH_CLIENT, challenge: HASH, redirect: HASH })
}

fn refresh(id: GrantId, generation: u32) -> Command {
    Command::RefreshGrant(RefreshGrant { id, client: OAUTH_CLIENT, generation })
}

impl AccountClient {
    pub(crate) fn new(workload: &Arc<Workload>, user: UserId, rng: Rng) -> Self {
        Self { client: SequentialClient::new(workload, user, rng), expected: ExpectedAccount::default() }
    }

    async fn sign_in(&mut self) -> Option<SessionId> {
        let password_index = self.client.password_index()?;
        let (id, user, device) = (SessionId(self.client.next_id()), self.client.user, "phone".into());
        let begin = BeginSession { id, user, password_index, device, proof: None };
        self.client.expect_outcome(Command::BeginSession(begin), &Ok(Reply::Session(id))).await?;
        self.expected.session = Some(id);
        Some(id)
    }

    /// Authorizes the OAuth client. Sometimes the code is redeemed twice concurrently, as if it had been stolen.
    async fn authorize(&mut self, session: SessionId) -> Option<()> {
        let id = GrantId(self.client.next_id());
        let terms = CodeTerms { challenge: HASH, redirect: HASH, nonce: None };
        let granted = vec![Permission::Identity];
        let authorize = Authorize { id, client: OAUTH_CLIENT, session, permissions: granted, terms };
        let issued = Ok(Reply::Grant { id, generation: 0 });
        self.client.expect_outcome(Command::Authorize(Box::new(authorize)), &issued).await?;
        if !self.client.rng.one_in(6) {
            self.client.expect_outcome(redeem(id), &issued).await?;
            self.expected.grant = Some((id, 0));
            return Some(());
        }
        let actual = self.client.submit_both(redeem(id), redeem(id)).await?;
        let ended = Ok(Reply::GrantEnded);
        if actual != [issued.clone(), ended.clone()] && actual != [ended, issued] {
            self.client.violation(format!("the code of {id} was redeemed by two: {actual:?}"));
        }
        self.client.count("codes redeemed by two");
        self.expected.ended_grants.push(id);
        self.client.expect_outcome(refresh(id, 0), &grant_not_found()).await
    }

    /// Records that a grant has ended, and checks that its refresh token no longer works.
    async fn expect_grant_ended(&mut self, id: GrantId, generation: u32) -> Option<()> {
        self.expected.grant = None;
        self.expected.ended_grants.push(id);
        self.client.count("grants ended");
        self.client.expect_outcome(refresh(id, generation), &grant_not_found()).await
    }

    /// Performs one random action. Returns `None` if the account's state is no longer known.
    async fn step(&mut self) -> Option<()> {
        let session = match self.expected.session {
            Some(session) => session,
            None => self.sign_in().await?,
        };
        let Some((id, generation)) = self.expected.grant else { return self.authorize(session).await };
        match self.client.rng.below(12) {
            0 => {
                let sign_out = EndSessions { user: self.client.user, id: Some(session), except: None };
                self.client.expect_outcome(Command::EndSessions(sign_out), &Ok(Reply::Done)).await?;
                self.expected.session = None;
                self.expect_grant_ended(id, generation).await
            }
            1 => {
                self.client.expect_outcome(redeem(id), &Ok(Reply::GrantEnded)).await?;
                self.expect_grant_ended(id, generation).await
            }
            2 | 3 if generation > 1 => {
                self.client.expect_outcome(refresh(id, generation - 2), &Ok(Reply::GrantEnded)).await?;
                self.expect_grant_ended(id, generation).await
            }
            4 => {
                let role = if self.expected.role == Some(Role::Scanner) { Role::Staff } else { Role::Scanner };
                // The role is unknown until there is a result.
                self.expected.role = None;
                let set = SetRole { organization: SHOP, user: self.client.user, role: Some(role) };
                self.client.expect_outcome(Command::SetRole(set), &Ok(Reply::User(self.client.user))).await?;
                self.expected.role = Some(role);
                Some(())
            }
            roll => {
                let next = Ok(Reply::Grant { id, generation: generation + 1 });
                self.client.expect_outcome(refresh(id, generation), &next).await?;
                if roll == 5 {
                    // A new request with the old token, as if the OAuth client had not received the response.
                    self.client.expect_outcome(refresh(id, generation), &next).await?;
                }
                self.expected.grant = Some((id, generation + 1));
                self.client.count("grants refreshed");
                Some(())
            }
        }
    }

    /// Runs until the workload is stopped.
    pub(crate) async fn run(mut self) {
        let workload = Arc::clone(&self.client.workload);
        workload.client_started();
        while !workload.is_stopped() {
            if self.step().await.is_none() {
                // The account's state is no longer known. Forget all expectations, except that ended grants stay ended.
                self.expected = ExpectedAccount {
                    ended_grants: std::mem::take(&mut self.expected.ended_grants),
                    ..ExpectedAccount::default()
                };
            }
            workload
                .accounts
                .0
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
                .insert(self.client.user, self.expected.clone());
            tokio::time::sleep(Duration::from_millis(100 + self.client.rng.below(300))).await;
        }
        workload.client_finished();
    }
}
