//! What tokens for programs rest on: signing keys that follow one another, clients, grants.

use booking::accounts::Role;
use booking::command::{
    AddSigningKey, Authorize, BeginSession, CreateClient, DeleteClient, EndGrant, EndSessions, FollowLink, Invite,
    RedeemCode, RefreshGrant,
};
use booking::ids::{ClientId, GrantId, LinkId, SessionId, SigningKeyId, UserId};
use booking::issuer::{ClientDetails, CodeTerms, Granted};
use booking::keys::Scope;
use booking::limits::{
    ACCESS_TOKEN_MS, CODE_MS, GRANTS_PER_SESSION_MAX, REFRESH_REPEAT_MS, SIGNING_KEY_AHEAD_MS, SIGNING_KEYS_MAX,
    TOKEN_LEEWAY_MS,
};
use booking::{Command, Rejection, Reply, Thing, invariants};

use super::house::{House, SHOP};

const ADA: UserId = UserId(1);
const SESSION: SessionId = SessionId(2);
const CLIENT: ClientId = ClientId(3);
const OTHER: ClientId = ClientId(4);

fn key(id: u128) -> Command {
    let (modulus, sealed) = (vec![1; 256].into(), [2].into());
    Command::AddSigningKey(Box::new(AddSigningKey { id: SigningKeyId(id), modulus, sealed }))
}

fn client(id: ClientId) -> Command {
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
        granted: vec![Granted::Scope(Scope::Sell), Granted::Identity],
        terms: CodeTerms { challenge: [1; 32], redirect: [2; 32], nonce: None },
    }))
}

fn redeem(id: u128) -> Command {
    Command::RedeemCode(RedeemCode { id: GrantId(id), client: CLIENT, challenge: [1; 32], redirect: [2; 32] })
}

fn refresh(id: u128, generation: u32) -> Command {
    Command::RefreshGrant(RefreshGrant { id: GrantId(id), client: CLIENT, generation })
}

/// A house with two programs, where Ada is signed in.
fn house() -> House {
    let mut house = House::new();
    let email = "ada@x.org".into();
    house.must(Command::Invite(Invite { id: LinkId(1), organization: SHOP, email, role: Role::Staff }));
    let (name, password) = (Some("Ada".into()), Some("hash".into()));
    house.must(Command::FollowLink(Box::new(FollowLink { link: LinkId(1), user: ADA, name, password })));
    let password_at = house.state.user(ADA).unwrap().password_at;
    house.must(Command::BeginSession(BeginSession {
        id: SESSION,
        user: ADA,
        password_at,
        device: "phone".into(),
        proof: None,
    }));
    house.must(client(CLIENT));
    house.must(client(OTHER));
    house
}

fn reply(house: &mut House, command: Command) -> Result<Reply, Rejection> {
    let reply = house.apply(command, None).reply;
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
    reply
}

fn live(id: u128, generation: u32) -> Result<Reply, Rejection> {
    Ok(Reply::Grant { id: GrantId(id), generation })
}

#[test]
fn a_key_is_published_before_it_signs_and_until_its_last_token_has_ended() {
    let mut house = house();
    let signs = |house: &House| house.state.signing_key_at(house.now_ms).map(|key| key.id.0);
    assert_eq!(signs(&house), None);
    // Nobody can have learnt of another key before the first.
    house.must(key(1));
    assert_eq!(signs(&house), Some(1));
    house.must(key(2));
    assert_eq!((signs(&house), house.state.signing_keys().count()), (Some(1), 2));
    assert!(matches!(reply(&mut house, key(3)), Err(Rejection::Conflicting(_))), "one at a time");
    house.now_ms += SIGNING_KEY_AHEAD_MS - 1;
    assert_eq!(signs(&house), Some(1));
    house.now_ms += 1;
    assert_eq!(signs(&house), Some(2));
    house.now_ms += ACCESS_TOKEN_MS + TOKEN_LEEWAY_MS - 1;
    house.must(Command::Tick);
    assert!(house.state.signing_key(SigningKeyId(1)).is_some(), "its last token is good");
    house.now_ms += 1;
    house.must(Command::Tick);
    assert!(house.state.signing_key(SigningKeyId(1)).is_none());
    for id in 10..20 {
        house.must(key(id));
        assert!(house.state.signing_keys().count() <= SIGNING_KEYS_MAX);
        house.now_ms += SIGNING_KEY_AHEAD_MS;
    }
    assert!(matches!(reply(&mut house, key(1).clone()), Ok(Reply::SigningKey(_))));
}

#[test]
fn a_code_is_good_once_for_its_program_and_for_a_minute() {
    let mut house = house();
    assert_eq!(reply(&mut house, authorize(1)), live(1, 0));
    let granted = house.state.grant(GrantId(1)).unwrap().granted.clone();
    assert_eq!(granted, [Granted::Identity, Granted::Scope(Scope::Sell)]);
    let foreign = RedeemCode { id: GrantId(1), client: OTHER, challenge: [1; 32], redirect: [2; 32] };
    assert_eq!(reply(&mut house, Command::RedeemCode(foreign)), Err(Rejection::NotFound(Thing::Grant)));
    for (challenge, redirect) in [([9; 32], [2; 32]), ([1; 32], [9; 32])] {
        let guess = RedeemCode { id: GrantId(1), client: CLIENT, challenge, redirect };
        assert!(matches!(reply(&mut house, Command::RedeemCode(guess)), Err(Rejection::Conflicting(_))));
    }
    assert_eq!(reply(&mut house, redeem(1)), live(1, 0));
    assert_eq!(reply(&mut house, redeem(1)), Ok(Reply::GrantEnded), "twice: somebody else has it");
    assert_eq!(reply(&mut house, refresh(1, 0)), Err(Rejection::NotFound(Thing::Grant)));

    house.must(authorize(2));
    house.now_ms += CODE_MS;
    assert_eq!(reply(&mut house, redeem(2)), Ok(Reply::GrantEnded));
    let mut beyond = authorize(3);
    if let Command::Authorize(c) = &mut beyond {
        c.granted.push(Granted::Scope(Scope::Catalogue));
    }
    assert!(matches!(reply(&mut house, beyond), Err(Rejection::Violating(_))), "more than the client may ask for");
}

#[test]
fn an_old_refresh_token_ends_the_grant_unless_its_answer_was_just_lost() {
    let mut house = house();
    for id in 1..=3 {
        house.must(authorize(id));
        house.must(redeem(id));
        assert_eq!(reply(&mut house, refresh(id, 0)), live(id, 1));
    }
    house.now_ms += REFRESH_REPEAT_MS;
    assert_eq!(reply(&mut house, refresh(1, 0)), live(1, 1), "the answer was lost");
    assert_eq!(reply(&mut house, refresh(1, 1)), live(1, 2));
    assert_eq!(reply(&mut house, refresh(1, 0)), Ok(Reply::GrantEnded), "the one before the last but one");
    assert!(house.state.grant(GrantId(1)).is_none());
    house.now_ms += 1;
    assert_eq!(reply(&mut house, refresh(2, 0)), Ok(Reply::GrantEnded), "long after");
    assert_eq!(reply(&mut house, refresh(3, 5)), Ok(Reply::GrantEnded), "never given");
}

#[test]
fn grants_end_with_their_session_client_or_user_and_are_few() {
    let mut house = house();
    for id in 1..=GRANTS_PER_SESSION_MAX as u128 + 1 {
        house.must(authorize(id));
        house.must(redeem(id));
    }
    assert!(house.state.grant(GrantId(1)).is_none(), "the oldest made room");
    let mine = |client, user| Command::EndGrant(EndGrant { id: GrantId(2), client, user });
    let foreign = Err(Rejection::NotFound(Thing::Grant));
    assert_eq!(reply(&mut house, mine(Some(OTHER), None)), foreign);
    assert_eq!(reply(&mut house, mine(None, Some(UserId(9)))), foreign);
    assert_eq!(reply(&mut house, mine(None, Some(ADA))), Ok(Reply::Done));
    house.must(Command::EndSessions(EndSessions { user: ADA, id: None, but: None }));
    assert_eq!(house.state.grants_of_session(SESSION).count(), 0);
    assert_eq!(reply(&mut house, authorize(100)), Err(Rejection::NotFound(Thing::Session)));

    let password_at = house.state.user(ADA).unwrap().password_at;
    let id = SESSION;
    house.must(Command::BeginSession(BeginSession { id, user: ADA, password_at, device: "phone".into(), proof: None }));
    house.must(authorize(101));
    let id = CLIENT;
    house.must(Command::DeleteClient(DeleteClient { organization: SHOP, id }));
    assert!(house.state.grant(GrantId(101)).is_none());
    assert_eq!(reply(&mut house, redeem(101)), Err(Rejection::NotFound(Thing::Grant)));
}
