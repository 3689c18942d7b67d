//! The second factor: each code once, few tries, and no way around it; but a passkey, which is both factors at once. And an organization that changes hands.

use booking::accounts::{Proof, Role, Signed};
use booking::audit::{Action, AuditLog};
use booking::command::{
    AddPasskey, BeginSession, RemovePasskey, RemoveSecondFactor, SetRole, SetSecondFactor, TransferOwnership,
};
use booking::ids::{MailId, PasskeyId, SessionId};
use booking::letters::Letter;
use booking::limits::{CODE_PAUSE_MS, CODE_TRIES, PASSKEYS_MAX, RECOVERY_CODES};
use booking::{Command, Rejection, Reply, Thing};

use super::accounts::{ADA, GRACE, begin, house, is_sound, refused};
use super::house::{House, SHOP};

fn proved(house: &House, id: u128, proof: Option<Proof>) -> Command {
    let Command::BeginSession(begin) = begin(&house.state, id, ADA) else { unreachable!("it begins one") };
    Command::BeginSession(BeginSession { proof, ..begin })
}

fn set(session: u128) -> Command {
    Command::SetSecondFactor(SetSecondFactor { user: ADA, seed: 1, step: 100, session: SessionId(session) })
}

/// Ada has a second factor, and one session.
fn guarded() -> House {
    let mut house = house();
    for session in [1, 2] {
        house.must(begin(&house.state.clone(), session, ADA));
    }
    house.must(set(2));
    house
}

#[test]
fn a_code_is_taken_once_and_none_is_no_way_in() {
    let mut house = guarded();
    assert!(house.state.session(SessionId(1)).is_none(), "who signed in without it must sign in with it");
    assert!(house.state.session(SessionId(2)).is_some());
    let mut none_is_taken = |proof| {
        let command = proved(&house, 3, proof);
        assert!(matches!(refused(&mut house, command), Rejection::Conflicting(_)), "{proof:?}");
    };
    for proof in [None, Some(Proof::Step(100)), Some(Proof::Step(99)), Some(Proof::Recovery(10))] {
        none_is_taken(proof);
    }
    for (id, proof) in [(3, Proof::Step(101)), (4, Proof::Recovery(7))] {
        let right = proved(&house, id, Some(proof));
        house.must(right);
        let again = proved(&house, 9, Some(proof));
        assert!(matches!(refused(&mut house, again), Rejection::Conflicting(_)), "{proof:?}");
    }
    let left = house.state.user(ADA).unwrap().second_factor.as_ref().unwrap().recovery_left();
    assert_eq!(left, RECOVERY_CODES - 1);
    is_sound(&house);
}

#[test]
fn codes_cannot_be_guessed_at_speed() {
    let mut house = guarded();
    for _ in 0..CODE_TRIES {
        house.must(Command::TrySecondFactor(ADA));
    }
    let until_ms = house.now_ms + CODE_PAUSE_MS;
    assert_eq!(refused(&mut house, Command::TrySecondFactor(ADA)), Rejection::TooManyTries { until_ms });
    house.now_ms = until_ms;
    house.must(Command::TrySecondFactor(ADA));
    refused(&mut house, Command::TrySecondFactor(ADA));
    // Whoever proves it begins anew.
    let right = proved(&house, 3, Some(Proof::Step(101)));
    house.must(right);
    house.must(Command::TrySecondFactor(ADA));
    assert_eq!(refused(&mut house, Command::TrySecondFactor(GRACE)), Rejection::NotFound(Thing::User));
}

#[test]
fn it_is_turned_off_by_what_proves_it_or_by_an_operator() {
    let mut house = guarded();
    let off = |proof| Command::RemoveSecondFactor(RemoveSecondFactor { user: ADA, proof });
    assert!(matches!(refused(&mut house, set(2)), Rejection::Conflicting(_)));
    assert!(matches!(refused(&mut house, off(Some(Proof::Step(3)))), Rejection::Conflicting(_)));
    house.must(off(Some(Proof::Recovery(0))));
    house.must(begin(&house.state.clone(), 5, ADA));
    house.must(set(5));
    house.must(off(None));
    // Whoever runs the cluster did it, and the cluster's own log says so.
    assert_eq!(house.state.deeds(AuditLog::Cluster).next_back().unwrap().action, Action::SecondFactorRemoved);
    assert!(matches!(refused(&mut house, off(None)), Rejection::Conflicting(_)));
    let told = house.state.mails(MailId(0)).filter(|mail| mail.letter == Letter::SecondFactorRemoved).count();
    assert_eq!(told, 2);
    is_sound(&house);
}

#[test]
fn an_organization_is_handed_over_in_one_step() {
    let mut house = house();
    let hand = |from, to| Command::TransferOwnership(TransferOwnership { organization: SHOP, from, to });
    assert_eq!(refused(&mut house, hand(ADA, GRACE)), Rejection::NotFound(Thing::User), "she is no member");
    house.must(super::accounts::ask(7, "grace@x.org"));
    let join = booking::command::Invite {
        id: booking::ids::LinkId(8),
        organization: SHOP,
        email: "grace@x.org".into(),
        role: Role::Scanner,
    };
    house.must(Command::Invite(join));
    house.must(super::accounts::follow(8, GRACE, "hash"));
    assert!(matches!(refused(&mut house, hand(GRACE, ADA)), Rejection::Conflicting(_)), "she owns nothing");
    assert!(matches!(refused(&mut house, hand(ADA, ADA)), Rejection::Conflicting(_)));
    assert_eq!(house.must(hand(ADA, GRACE)).reply, Ok(Reply::User(GRACE)));
    let role = |id| house.state.user(id).unwrap().role(SHOP);
    assert_eq!((role(ADA), role(GRACE)), (Some(Role::Staff), Some(Role::Owner)));
    let leave = Command::SetRole(SetRole { organization: SHOP, user: GRACE, role: None });
    assert!(matches!(refused(&mut house, leave), Rejection::Conflicting(_)));
}

fn add(id: u8, count: u32) -> Command {
    Command::AddPasskey(Box::new(AddPasskey {
        id: PasskeyId(u128::from(id)),
        user: ADA,
        credential: [id].into(),
        key: [1].into(),
        algorithm: -7,
        name: " phone ".into(),
        count,
        proof: Some(Proof::Step(1_000 + u64::from(id))),
    }))
}

#[test]
fn a_passkey_signs_in_once_for_each_signature_and_no_longer_than_it_is_there() {
    let mut house = guarded();
    let Command::AddPasskey(unproved) = add(1, 0) else { unreachable!("it adds one") };
    let unproved = Command::AddPasskey(Box::new(AddPasskey { proof: None, ..*unproved }));
    assert!(matches!(refused(&mut house, unproved), Rejection::Conflicting(_)), "it is no way past the second factor");
    house.must(add(1, 0));
    house.must(add(2, 5));
    assert!(matches!(refused(&mut house, add(1, 0)), Rejection::Conflicting(_)));
    let signed =
        |passkey, asked_at_ms, count| Some(Proof::Passkey(Signed { passkey: PasskeyId(passkey), asked_at_ms, count }));
    // The first does not count; the second does, and a copy of it shows by its count.
    let tries = [
        (signed(1, 10, 0), true),
        (signed(1, 10, 0), false),
        (signed(1, 9, 0), false),
        (signed(1, 11, 0), true),
        (signed(2, 20, 5), false),
        (signed(2, 20, 6), true),
        (signed(2, 21, 0), false),
        (signed(3, 99, 0), false),
    ];
    for (session, (proof, is_taken)) in (10..).zip(tries) {
        let command = proved(&house, session, proof);
        assert_eq!(house.apply(command, None).reply.is_ok(), is_taken, "{proof:?}");
    }
    // It proves nothing where a code of the app is asked for.
    let off = RemoveSecondFactor { user: ADA, proof: signed(1, 99, 0) };
    assert!(matches!(refused(&mut house, Command::RemoveSecondFactor(off)), Rejection::Conflicting(_)));

    let remove = Command::RemovePasskey(RemovePasskey { user: ADA, id: PasskeyId(1) });
    house.must(remove.clone());
    assert_eq!(refused(&mut house, remove), Rejection::NotFound(Thing::Passkey));
    let gone = proved(&house, 30, signed(1, 99, 0));
    assert_eq!(refused(&mut house, gone), Rejection::NotFound(Thing::Passkey));
    let told = house.state.mails(MailId(0)).filter(|mail| mail.letter == Letter::PasskeyAdded).count();
    assert_eq!((told, &*house.state.user(ADA).unwrap().passkeys[0].name), (2, "phone"));
    for id in 3..3 + PASSKEYS_MAX as u8 - 1 {
        house.must(add(id, 0));
    }
    assert!(matches!(refused(&mut house, add(99, 0)), Rejection::Violating(_)));
    // Whoever comes back by a link may not be who added them.
    house.must(super::accounts::ask(7, "ada@x.org"));
    house.must(super::accounts::follow(7, ADA, "another hash"));
    assert!(house.state.user(ADA).unwrap().passkeys.is_empty());
    is_sound(&house);
}
