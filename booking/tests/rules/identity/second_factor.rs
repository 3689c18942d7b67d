//! The second factor: each code is accepted once, attempts are throttled, and only a passkey (which counts as both
//! factors) can replace it. Also tests transferring the ownership of an organization.

use booking::command::{
    AddPasskey, BeginSession, RemovePasskey, RemoveSecondFactor, SetRole, SetSecondFactor, TransferOwnership,
};
use booking::identity::accounts::{PasskeyAssertion, Proof, Role};
use booking::identity::audit::{Action, AuditLog};
use booking::ids::{MessageId, PasskeyId, SessionId};
use booking::limits::{PASSKEYS_MAX, RECOVERY_CODES, TOTP_ATTEMPTS, TOTP_RETRY_INTERVAL_MS};
use booking::messages::MessageKind;
use booking::{Added, Command, Rejection, Reply, Resource};

use super::accounts::{ADA, GRACE, assert_invariants, begin_session, rejection_of, with_accounts};
use crate::fixture::{Fixture, SHOP};

fn sign_in_with(fixture: &Fixture, id: u128, proof: Option<Proof>) -> Command {
    let Command::BeginSession(begin) = begin_session(&fixture.state, id, ADA) else { unreachable!("it begins one") };
    Command::BeginSession(BeginSession { proof, ..begin })
}

fn set_second_factor(session: u128) -> Command {
    Command::SetSecondFactor(SetSecondFactor { user: ADA, seed: 1, step: 100, session: SessionId(session) })
}

/// A fixture in which Ada has a second factor and one session.
fn with_second_factor() -> Fixture {
    let mut fixture = with_accounts();
    for session in [1, 2] {
        fixture.must(begin_session(&fixture.state.clone(), session, ADA));
    }
    fixture.must(set_second_factor(2));
    fixture
}

#[test]
fn code_is_required_and_accepted_only_once() {
    let mut fixture = with_second_factor();
    assert!(fixture.state.session(SessionId(1)).is_none(), "who signed in without it must sign in with it");
    assert!(fixture.state.session(SessionId(2)).is_some());
    let mut assert_rejected = |proof| {
        let command = sign_in_with(&fixture, 3, proof);
        assert!(matches!(rejection_of(&mut fixture, command), Rejection::Conflicting(_)), "{proof:?}");
    };
    for proof in [None, Some(Proof::Step(100)), Some(Proof::Step(99)), Some(Proof::Recovery(10))] {
        assert_rejected(proof);
    }
    for (id, proof) in [(3, Proof::Step(101)), (4, Proof::Recovery(7))] {
        let right = sign_in_with(&fixture, id, Some(proof));
        fixture.must(right);
        let again = sign_in_with(&fixture, 9, Some(proof));
        assert!(matches!(rejection_of(&mut fixture, again), Rejection::Conflicting(_)), "{proof:?}");
    }
    let left = fixture.state.user(ADA).unwrap().second_factor.as_ref().unwrap().recovery_codes_left();
    assert_eq!(left, RECOVERY_CODES - 1);
    assert_invariants(&fixture);
}

#[test]
fn code_attempts_are_throttled() {
    let mut fixture = with_second_factor();
    for _ in 0..TOTP_ATTEMPTS {
        fixture.must(Command::TrySecondFactor(ADA));
    }
    let until_ms = fixture.now_ms + TOTP_RETRY_INTERVAL_MS;
    assert_eq!(rejection_of(&mut fixture, Command::TrySecondFactor(ADA)), Rejection::TooManyTries { until_ms });
    fixture.now_ms = until_ms;
    fixture.must(Command::TrySecondFactor(ADA));
    rejection_of(&mut fixture, Command::TrySecondFactor(ADA));
    // A correct code resets the attempt limit.
    let right = sign_in_with(&fixture, 3, Some(Proof::Step(101)));
    fixture.must(right);
    fixture.must(Command::TrySecondFactor(ADA));
    assert_eq!(rejection_of(&mut fixture, Command::TrySecondFactor(GRACE)), Rejection::NotFound(Resource::User));
}

#[test]
fn second_factor_is_removed_with_a_code_or_by_an_operator() {
    let mut fixture = with_second_factor();
    let off = |proof| Command::RemoveSecondFactor(RemoveSecondFactor { user: ADA, proof });
    assert!(matches!(rejection_of(&mut fixture, set_second_factor(2)), Rejection::Conflicting(_)));
    assert!(matches!(rejection_of(&mut fixture, off(Some(Proof::Step(3)))), Rejection::Conflicting(_)));
    fixture.must(off(Some(Proof::Recovery(0))));
    fixture.must(begin_session(&fixture.state.clone(), 5, ADA));
    fixture.must(set_second_factor(5));
    fixture.must(off(None));
    // An operator removed the second factor, so the action is in the cluster's audit log.
    assert_eq!(fixture.state.audit_entries(AuditLog::Cluster).next_back().unwrap().action, Action::SecondFactorRemoved);
    assert!(matches!(rejection_of(&mut fixture, off(None)), Rejection::Conflicting(_)));
    let notifications = fixture
        .state
        .messages_from(MessageId(0))
        .filter(|message| message.kind == MessageKind::SecondFactorRemoved)
        .count();
    assert_eq!(notifications, 2);
    assert_invariants(&fixture);
}

#[test]
fn ownership_is_transferred_in_one_step() {
    let mut fixture = with_accounts();
    let transfer = |from, to| Command::TransferOwnership(TransferOwnership { organization: SHOP, from, to });
    assert_eq!(
        rejection_of(&mut fixture, transfer(ADA, GRACE)),
        Rejection::NotFound(Resource::User),
        "she is no member"
    );
    fixture.must(super::accounts::request_link(7, "grace@x.org"));
    let join = booking::command::Invite {
        id: booking::ids::LinkId(8),
        organization: SHOP,
        email: "grace@x.org".into(),
        role: Role::Scanner,
        as_operator: Added(None),
    };
    fixture.must(Command::Invite(join));
    fixture.must(super::accounts::follow_link(8, GRACE, "hash"));
    assert!(matches!(rejection_of(&mut fixture, transfer(GRACE, ADA)), Rejection::Conflicting(_)), "she owns nothing");
    assert!(matches!(rejection_of(&mut fixture, transfer(ADA, ADA)), Rejection::Conflicting(_)));
    assert_eq!(fixture.must(transfer(ADA, GRACE)).reply, Ok(Reply::User(GRACE)));
    let role = |id| fixture.state.user(id).unwrap().role(SHOP);
    assert_eq!((role(ADA), role(GRACE)), (Some(Role::Staff), Some(Role::Owner)));
    let leave = Command::SetRole(SetRole { organization: SHOP, user: GRACE, role: None });
    assert!(matches!(rejection_of(&mut fixture, leave), Rejection::Conflicting(_)));
}

fn add_passkey(id: u8, count: u32) -> Command {
    Command::AddPasskey(Box::new(AddPasskey {
        id: PasskeyId(u128::from(id)),
        user: ADA,
        credential: [id].into(),
        key: [1].into(),
        algorithm: -7,
        name: " phone ".into(),
        sign_count: count,
        proof: Some(Proof::Step(1_000 + u64::from(id))),
    }))
}

#[test]
fn passkey_signatures_work_once_and_only_until_the_passkey_is_removed() {
    let mut fixture = with_second_factor();
    let Command::AddPasskey(unproved) = add_passkey(1, 0) else { unreachable!("it adds one") };
    let unproved = Command::AddPasskey(Box::new(AddPasskey { proof: None, ..*unproved }));
    assert!(
        matches!(rejection_of(&mut fixture, unproved), Rejection::Conflicting(_)),
        "it is no way past the second factor"
    );
    fixture.must(add_passkey(1, 0));
    fixture.must(add_passkey(2, 5));
    assert!(matches!(rejection_of(&mut fixture, add_passkey(1, 0)), Rejection::Conflicting(_)));
    let signed = |passkey, asked_at_ms, count| {
        Some(Proof::Passkey(PasskeyAssertion {
            passkey: PasskeyId(passkey),
            challenge_issued_at_ms: asked_at_ms,
            sign_count: count,
        }))
    };
    // Passkey 1 has no signature counter, so only the challenge time stops a signature from being reused. Passkey 2 has
    // a counter, which exposes a cloned key.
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
    for (session, (proof, is_accepted)) in (10..).zip(tries) {
        let command = sign_in_with(&fixture, session, proof);
        assert_eq!(fixture.apply(command, None).reply.is_ok(), is_accepted, "{proof:?}");
    }
    // A passkey is not accepted where a code from the authenticator app is required.
    let off = RemoveSecondFactor { user: ADA, proof: signed(1, 99, 0) };
    assert!(matches!(rejection_of(&mut fixture, Command::RemoveSecondFactor(off)), Rejection::Conflicting(_)));

    let remove = Command::RemovePasskey(RemovePasskey { user: ADA, id: PasskeyId(1) });
    fixture.must(remove.clone());
    assert_eq!(rejection_of(&mut fixture, remove), Rejection::NotFound(Resource::Passkey));
    let gone = sign_in_with(&fixture, 30, signed(1, 99, 0));
    assert_eq!(rejection_of(&mut fixture, gone), Rejection::NotFound(Resource::Passkey));
    let notifications =
        fixture.state.messages_from(MessageId(0)).filter(|message| message.kind == MessageKind::PasskeyAdded).count();
    assert_eq!((notifications, &*fixture.state.user(ADA).unwrap().passkeys[0].name), (2, "phone"));
    for id in 3..3 + PASSKEYS_MAX as u8 - 1 {
        fixture.must(add_passkey(id, 0));
    }
    assert!(matches!(rejection_of(&mut fixture, add_passkey(99, 0)), Rejection::Violating(_)));
    // A password reset by link removes all passkeys, because somebody else may have added them.
    fixture.must(super::accounts::request_link(7, "ada@x.org"));
    fixture.must(super::accounts::follow_link(7, ADA, "another hash"));
    assert!(fixture.state.user(ADA).unwrap().passkeys.is_empty());
    assert_invariants(&fixture);
}

#[test]
fn codes_and_passkeys_work_after_the_time_was_set_back() {
    let mut fixture = with_second_factor();
    fixture.must(add_passkey(1, 0));
    let sign_in = |fixture: &mut Fixture, id| {
        fixture.now_ms += 1;
        let challenge_issued_at_ms = fixture.state.time_of_stamp(fixture.now_ms);
        let assertion = PasskeyAssertion { passkey: PasskeyId(1), challenge_issued_at_ms, sign_count: 0 };
        fixture.must(sign_in_with(fixture, id, Some(Proof::Passkey(assertion))));
        fixture.must(Command::TrySecondFactor(ADA));
    };
    sign_in(&mut fixture, 3);
    crate::time::set_time(&mut fixture, -40 * crate::time::DAY);
    sign_in(&mut fixture, 4);
}
