//! The state behind OAuth tokens: signing key rotation, clients and grants.

use booking::command::{
    AddSigningKey, Authorize, BeginSession, CreateClient, DeleteClient, EndGrant, EndSessions, FollowLink, Invite,
    RedeemCode, RefreshGrant,
};
use booking::identity::accounts::Role;
use booking::identity::api_keys::Scope;
use booking::identity::openid::{ClientDetails, CodeTerms, Permission};
use booking::ids::{ClientId, GrantId, LinkId, SessionId, SigningKeyId, UserId};
use booking::limits::{
    ACCESS_TOKEN_MS, AUTHORIZATION_CODE_MS, GRANTS_PER_SESSION_MAX, REFRESH_REPEAT_MS, SIGNING_KEY_AHEAD_MS,
    SIGNING_KEYS_MAX, TOKEN_LEEWAY_MS,
};
use booking::state::invariants;
use booking::{Added, Command, Rejection, Reply, Resource};

use crate::fixture::{Fixture, SHOP};

const ADA: UserId = UserId(1);
const SESSION: SessionId = SessionId(2);
const CLIENT: ClientId = ClientId(3);
const OTHER: ClientId = ClientId(4);

fn add_key(id: u128) -> Command {
    let (modulus, sealed) = (vec![1; 256].into(), [2].into());
    Command::AddSigningKey(Box::new(AddSigningKey { id: SigningKeyId(id), modulus, sealed }))
}

fn create_client(id: ClientId) -> Command {
    let details = ClientDetails {
        name: "Till".into(),
        redirect_uris: vec!["https://till.example/cb".into()],
        logout_uris: Vec::new(),
        scopes: vec![Scope::Sell],
    };
    Command::CreateClient(Box::new(CreateClient { id, organization: SHOP, secret: None, details }))
}

fn authorize(id: u128) -> Command {
    Command::Authorize(Box::new(Authorize {
        id: GrantId(id),
        client: CLIENT,
        session: SESSION,
        permissions: vec![Permission::Scope(Scope::Sell), Permission::Identity],
        terms: CodeTerms { challenge: [1; 32], redirect: [2; 32], nonce: None },
    }))
}

fn redeem(id: u128) -> Command {
    Command::RedeemCode(RedeemCode { id: GrantId(id), client: CLIENT, challenge: [1; 32], redirect: [2; 32] })
}

fn refresh(id: u128, generation: u32) -> Command {
    Command::RefreshGrant(RefreshGrant { id: GrantId(id), client: CLIENT, generation })
}

/// A fixture with two clients and a session for Ada.
fn setup() -> Fixture {
    let mut fixture = Fixture::new();
    let email = "ada@x.org".into();
    fixture.must(Command::Invite(Invite {
        id: LinkId(1),
        organization: SHOP,
        email,
        role: Role::Staff,
        as_operator: Added(None),
    }));
    let (name, password) = (Some("Ada".into()), Some("hash".into()));
    fixture.must(Command::FollowLink(Box::new(FollowLink { link: LinkId(1), user: ADA, name, password })));
    let password_at = fixture.state.user(ADA).unwrap().password_index;
    fixture.must(Command::BeginSession(BeginSession {
        id: SESSION,
        user: ADA,
        password_index: password_at,
        device: "phone".into(),
        proof: None,
    }));
    fixture.must(create_client(CLIENT));
    fixture.must(create_client(OTHER));
    fixture
}

fn apply_checked(fixture: &mut Fixture, command: Command) -> Result<Reply, Rejection> {
    let reply = fixture.apply(command, None).reply;
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
    reply
}

fn active_grant(id: u128, generation: u32) -> Result<Reply, Rejection> {
    Ok(Reply::Grant { id: GrantId(id), generation })
}

#[test]
fn key_is_published_before_it_signs_and_until_its_last_token_expires() {
    let mut fixture = setup();
    let active_key = |fixture: &Fixture| fixture.state.signing_key_at(fixture.now_ms).map(|key| key.id.0);
    assert_eq!(active_key(&fixture), None);
    // The first key signs at once, because no client can have cached an earlier key set.
    fixture.must(add_key(1));
    assert_eq!(active_key(&fixture), Some(1));
    fixture.must(add_key(2));
    assert_eq!((active_key(&fixture), fixture.state.signing_keys().count()), (Some(1), 2));
    assert!(matches!(apply_checked(&mut fixture, add_key(3)), Err(Rejection::Conflicting(_))), "one at a time");
    fixture.now_ms += SIGNING_KEY_AHEAD_MS - 1;
    assert_eq!(active_key(&fixture), Some(1));
    fixture.now_ms += 1;
    assert_eq!(active_key(&fixture), Some(2));
    fixture.now_ms += ACCESS_TOKEN_MS + TOKEN_LEEWAY_MS - 1;
    fixture.must(Command::Tick);
    assert!(fixture.state.signing_key(SigningKeyId(1)).is_some(), "its last token is good");
    fixture.now_ms += 1;
    fixture.must(Command::Tick);
    assert!(fixture.state.signing_key(SigningKeyId(1)).is_none());
    for id in 10..20 {
        fixture.must(add_key(id));
        assert!(fixture.state.signing_keys().count() <= SIGNING_KEYS_MAX);
        fixture.now_ms += SIGNING_KEY_AHEAD_MS;
    }
    assert!(matches!(apply_checked(&mut fixture, add_key(1).clone()), Ok(Reply::SigningKey(_))));
}

#[test]
fn code_is_single_use_bound_to_its_client_and_valid_for_a_minute() {
    let mut fixture = setup();
    assert_eq!(apply_checked(&mut fixture, authorize(1)), active_grant(1, 0));
    let granted = fixture.state.grant(GrantId(1)).unwrap().permissions.clone();
    assert_eq!(granted, [Permission::Identity, Permission::Scope(Scope::Sell)]);
    let foreign = RedeemCode { id: GrantId(1), client: OTHER, challenge: [1; 32], redirect: [2; 32] };
    assert_eq!(apply_checked(&mut fixture, Command::RedeemCode(foreign)), Err(Rejection::NotFound(Resource::Grant)));
    for (challenge, redirect) in [([9; 32], [2; 32]), ([1; 32], [9; 32])] {
        let guess = RedeemCode { id: GrantId(1), client: CLIENT, challenge, redirect };
        assert!(matches!(apply_checked(&mut fixture, Command::RedeemCode(guess)), Err(Rejection::Conflicting(_))));
    }
    assert_eq!(apply_checked(&mut fixture, redeem(1)), active_grant(1, 0));
    assert_eq!(apply_checked(&mut fixture, redeem(1)), Ok(Reply::GrantEnded), "twice: somebody else has it");
    assert_eq!(apply_checked(&mut fixture, refresh(1, 0)), Err(Rejection::NotFound(Resource::Grant)));

    fixture.must(authorize(2));
    fixture.now_ms += AUTHORIZATION_CODE_MS;
    assert_eq!(apply_checked(&mut fixture, redeem(2)), Ok(Reply::GrantEnded));
    let mut excess_scope = authorize(3);
    if let Command::Authorize(c) = &mut excess_scope {
        c.permissions.push(Permission::Scope(Scope::Catalogue));
    }
    assert!(
        matches!(apply_checked(&mut fixture, excess_scope), Err(Rejection::Violating(_))),
        "more than the client may ask for"
    );
}

#[test]
fn reused_refresh_token_revokes_the_grant_unless_it_is_a_prompt_retry() {
    let mut fixture = setup();
    for id in 1..=3 {
        fixture.must(authorize(id));
        fixture.must(redeem(id));
        assert_eq!(apply_checked(&mut fixture, refresh(id, 0)), active_grant(id, 1));
    }
    fixture.now_ms += REFRESH_REPEAT_MS;
    assert_eq!(apply_checked(&mut fixture, refresh(1, 0)), active_grant(1, 1), "the answer was lost");
    assert_eq!(apply_checked(&mut fixture, refresh(1, 1)), active_grant(1, 2));
    assert_eq!(apply_checked(&mut fixture, refresh(1, 0)), Ok(Reply::GrantEnded), "the one before the last but one");
    assert!(fixture.state.grant(GrantId(1)).is_none());
    fixture.now_ms += 1;
    assert_eq!(apply_checked(&mut fixture, refresh(2, 0)), Ok(Reply::GrantEnded), "long after");
    assert_eq!(apply_checked(&mut fixture, refresh(3, 5)), Ok(Reply::GrantEnded), "never given");
}

#[test]
fn grants_are_limited_and_end_with_their_session_or_client() {
    let mut fixture = setup();
    for id in 1..=GRANTS_PER_SESSION_MAX as u128 + 1 {
        fixture.must(authorize(id));
        fixture.must(redeem(id));
    }
    assert!(fixture.state.grant(GrantId(1)).is_none(), "the oldest made room");
    let end_grant = |client, user| Command::EndGrant(EndGrant { id: GrantId(2), client, user });
    let foreign = Err(Rejection::NotFound(Resource::Grant));
    assert_eq!(apply_checked(&mut fixture, end_grant(Some(OTHER), None)), foreign);
    assert_eq!(apply_checked(&mut fixture, end_grant(None, Some(UserId(9)))), foreign);
    assert_eq!(apply_checked(&mut fixture, end_grant(None, Some(ADA))), Ok(Reply::Done));
    fixture.must(Command::EndSessions(EndSessions { user: ADA, id: None, except: None }));
    assert_eq!(fixture.state.grants_of_session(SESSION).count(), 0);
    assert_eq!(apply_checked(&mut fixture, authorize(100)), Err(Rejection::NotFound(Resource::Session)));

    let password_at = fixture.state.user(ADA).unwrap().password_index;
    let id = SESSION;
    fixture.must(Command::BeginSession(BeginSession {
        id,
        user: ADA,
        password_index: password_at,
        device: "phone".into(),
        proof: None,
    }));
    fixture.must(authorize(101));
    let id = CLIENT;
    fixture.must(Command::DeleteClient(DeleteClient { organization: SHOP, id }));
    assert!(fixture.state.grant(GrantId(101)).is_none());
    assert_eq!(apply_checked(&mut fixture, redeem(101)), Err(Rejection::NotFound(Resource::Grant)));
}

#[test]
fn a_key_signs_and_codes_expire_after_the_time_was_set_back() {
    let mut fixture = setup();
    fixture.must(add_key(1));
    fixture.must(authorize(1));
    crate::time::set_time(&mut fixture, -40 * crate::time::DAY);
    assert!(fixture.state.signing_key_at(fixture.state.now_ms()).is_some());
    fixture.now_ms += AUTHORIZATION_CODE_MS;
    assert_ne!(apply_checked(&mut fixture, redeem(1)), active_grant(1, 0));
    assert!(fixture.state.grant(GrantId(1)).is_none());
}
