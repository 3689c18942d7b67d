//! The audit log: which actions are recorded and for whom, and that removed or changed entries are detected.

use booking::command::{
    BlockPlaces, CreateApiKey, CreateClient, DeleteEvent, Invite, RefreshGrant, ReleaseHold, ReportAction,
    RevokeApiKey, SetOperator, SetPassword, SetRole,
};
use booking::identity::accounts::Role;
use booking::identity::api_keys::Scope;
use booking::identity::audit::changes::{FieldChange, FieldValue};
use booking::identity::audit::{Action, AuditEntry, AuditLog, Origin};
use booking::identity::openid::ClientDetails;
use booking::ids::{
    BlockId, ClientId, EventId, GrantId, HoldId, KeyId, LinkId, PlanId, SessionId, ShowtimeId, UserId, VenueId,
};
use booking::state::invariants;
use booking::{Actor, Added, Command, Loader, Position, Proposal, Record, RecordKey, Reply, Request, State};

use super::accounts::{ADA, GRACE, assert_invariants, begin_session, follow_link, with_accounts};
use crate::fixture::{Fixture, RowSpec, SHOP, place_hold, plan, sell};

const PLAN: PlanId = PlanId(1);
const ROW: RowSpec<'static> =
    RowSpec { section: "Hall", label: "A", seats: 5, category: "All", gap: None, special: &[] };

fn open(fixture: &mut Fixture) -> ShowtimeId {
    fixture.open(1, &plan(PLAN, SHOP, VenueId(1), &[ROW], &[]))
}

fn logged_actions(fixture: &Fixture, organization: impl Into<AuditLog>) -> Vec<Action> {
    fixture.state.audit_entries(organization).map(|entry| entry.action).collect()
}

fn newest_entry(fixture: &Fixture, organization: impl Into<AuditLog>) -> AuditEntry {
    (**fixture.state.audit_entries(organization).next_back().unwrap()).clone()
}

#[test]
fn entry_records_actor_action_object_and_origin() {
    let mut fixture = with_accounts();
    let showtime = open(&mut fixture);
    let command = Command::BlockPlaces(BlockPlaces {
        id: BlockId(1),
        organization: SHOP,
        showtime,
        plan: PLAN,
        seats: vec![0, 1, 2],
        areas: Vec::new(),
        reason: "camera".into(),
        release_minutes_before: Added(None),
    });
    let origin = Origin { address: Some([192, 0, 2, 7].into()), request_id: "0123456789abcdef".into() };
    let request =
        Request { actor: Actor::User(ADA), idempotency: None, command, origin: Some(Box::new(origin.clone())) };
    fixture.index += 1;
    let at = Position { index: fixture.index, offset: 0 };
    assert!(fixture.state.apply(at, &Proposal { at_ms: fixture.now_ms, request }).reply.is_ok());
    let entry = newest_entry(&fixture, SHOP);
    assert_eq!((entry.actor, entry.action, entry.count), (Actor::User(ADA), Action::PlacesBlocked, 3));
    assert_eq!(
        (&*entry.object, &*entry.name),
        (&*showtime.to_string(), &*fixture.state.event(EventId(1)).unwrap().details.title)
    );
    assert_eq!((entry.at_ms, entry.origin.as_deref()), (fixture.now_ms, Some(&origin)));
    assert_invariants(&fixture);
}

#[test]
fn deletions_log_the_name_and_rejected_commands_log_nothing() {
    let mut fixture = with_accounts();
    let before = logged_actions(&fixture, SHOP).len();
    let delete = |id| Command::DeleteEvent(DeleteEvent { organization: SHOP, id });
    let title = fixture.state.event(EventId(1)).unwrap().details.title.clone();
    assert!(fixture.apply(delete(EventId(9)), None).reply.is_err());
    assert_eq!(logged_actions(&fixture, SHOP).len(), before);
    fixture.must(delete(EventId(1)));
    let entry = newest_entry(&fixture, SHOP);
    assert_eq!((entry.action, entry.name), (Action::EventDeleted, title));
}

#[test]
fn box_office_actions_are_logged_but_buyer_actions_are_not() {
    let mut fixture = with_accounts();
    let showtime = open(&mut fixture);
    let before = logged_actions(&fixture, SHOP);
    fixture.must(place_hold(1, showtime, PLAN, &[0]));
    // Grace belongs to no organization, so her account activity is not logged.
    fixture.must(begin_session(&fixture.state.clone(), 7, GRACE));
    assert_eq!((logged_actions(&fixture, SHOP), logged_actions(&fixture, AuditLog::Cluster).len()), (before, 1));
    fixture.must(sell(1, 1));
    assert_eq!(newest_entry(&fixture, SHOP).action, Action::OrderSold);
    fixture.must(place_hold(2, showtime, PLAN, &[1, 2]));
    let release = |organization| Command::ReleaseHold(ReleaseHold { id: HoldId(2), organization });
    fixture.must(release(Some(SHOP)));
    let ended = newest_entry(&fixture, SHOP);
    assert_eq!((ended.action, ended.count), (Action::HoldReleased, 2));
    // Releasing a hold that has already ended logs nothing.
    fixture.must(release(Some(SHOP)));
    assert_eq!(newest_entry(&fixture, SHOP), ended);
}

#[test]
fn staff_sign_ins_are_logged_in_their_organization() {
    let mut fixture = with_accounts();
    fixture.must(Command::SetOperator(SetOperator { user: ADA, is_operator: true }));
    fixture.must(begin_session(&fixture.state.clone(), 7, ADA));
    for log in [SHOP.into(), AuditLog::Cluster] {
        let entry = newest_entry(&fixture, log);
        assert_eq!(
            (entry.action, entry.actor, &*entry.object),
            (Action::SignedIn, Actor::User(ADA), &*ADA.to_string())
        );
    }
    let password_at = fixture.state.user(ADA).unwrap().password_index;
    let renew =
        SetPassword { user: ADA, password_index: password_at, password: "hash".into(), is_rehash: true, session: None };
    fixture.must(Command::SetPassword(renew));
    assert_eq!(newest_entry(&fixture, SHOP).action, Action::SignedIn, "the same password, hashed better, is no deed");
    fixture.must(Command::Invite(Invite {
        id: LinkId(5),
        organization: SHOP,
        email: "joan@x.org".into(),
        role: Role::Staff,
        as_operator: Added(None),
    }));
    fixture.must(follow_link(5, UserId(5), "hash"));
    let joined = newest_entry(&fixture, SHOP);
    assert_eq!((joined.action, &*joined.name), (Action::MemberJoined, "staff"));
    let dump = format!(
        "{:?}",
        fixture.state.audit_entries(SHOP).chain(fixture.state.audit_entries(AuditLog::Cluster)).collect::<Vec<_>>()
    );
    assert!(!dump.contains("x.org") && !dump.contains(r#"hash""#), "{dump}");
}

#[test]
fn token_reuse_and_password_guessing_are_logged() {
    let mut fixture = with_accounts();
    let details = ClientDetails {
        name: "Till".into(),
        redirect_uris: vec!["https://till.example/cb".into()],
        logout_uris: Vec::new(),
        scopes: vec![Scope::Sell],
    };
    let client = ClientId(3);
    fixture.must(Command::CreateClient(Box::new(CreateClient {
        id: client,
        organization: SHOP,
        secret: None,
        details,
    })));
    fixture.must(begin_session(&fixture.state.clone(), 7, ADA));
    let terms = booking::identity::openid::CodeTerms { challenge: [1; 32], redirect: [2; 32], nonce: None };
    let (id, session) = (GrantId(1), SessionId(7));
    fixture.must(Command::Authorize(Box::new(booking::command::Authorize {
        id,
        client,
        session,
        permissions: vec![],
        terms,
    })));
    let redeem = booking::command::RedeemCode { id, client, challenge: [1; 32], redirect: [2; 32] };
    fixture.must(Command::RedeemCode(redeem));
    let refresh = |generation| Command::RefreshGrant(RefreshGrant { id, client, generation });
    for generation in 0..2 {
        fixture.must(refresh(generation));
    }
    assert_eq!(newest_entry(&fixture, SHOP).action, Action::ClientAuthorized, "a token that is good is no deed");
    assert_eq!(fixture.must(refresh(0)).reply, Ok(Reply::GrantEnded));
    assert_eq!(newest_entry(&fixture, SHOP).action, Action::TokenReused);
    let guessed = ReportAction { action: Action::PasswordGuessed, object: "".into(), user: Some(ADA) };
    fixture.must(Command::ReportAction(guessed));
    assert_eq!(newest_entry(&fixture, SHOP).action, Action::PasswordGuessed);
    let forged = ReportAction { action: Action::NodeRemoved, object: "1\n2".into(), user: None };
    assert!(fixture.apply(Command::ReportAction(forged), None).reply.is_err());
}

fn reload_with(state: &State, change: impl Fn(&mut AuditEntry) -> bool) -> State {
    let mut loader = Loader::new();
    state.records(&mut |key, record| {
        let (key, record) = match (key, record) {
            (RecordKey::AuditEntry(id), Record::AuditEntry(entry)) => {
                let mut entry = (*entry).clone();
                if !change(&mut entry) {
                    return;
                }
                (RecordKey::AuditEntry(id), Record::AuditEntry(entry.into()))
            }
            other => other,
        };
        loader.put(key, record).unwrap();
    });
    loader.finish().unwrap()
}

#[test]
fn missing_or_changed_entries_are_detected() {
    let mut fixture = with_accounts();
    for id in 10..15 {
        let key = CreateApiKey {
            id: KeyId(id),
            organization: SHOP,
            name: "till".into(),
            scopes: vec![Scope::Sell],
            hash: [id as u8; 32],
            expires_at_ms: None,
        };
        fixture.must(Command::CreateApiKey(key));
        fixture.must(Command::RevokeApiKey(RevokeApiKey { organization: SHOP, id: KeyId(id) }));
    }
    let chain_is_intact =
        |state: &State| !invariants::check(state).iter().any(|broken| broken.contains("does not follow"));
    assert!(chain_is_intact(&reload_with(&fixture.state, |_| true)));
    assert!(!chain_is_intact(&reload_with(&fixture.state, |entry| entry.id.number != 5)));
    assert!(!chain_is_intact(&reload_with(&fixture.state, |entry| {
        if entry.id.number == 5 {
            entry.actor = Actor::User(GRACE);
        }
        true
    })));
}

#[test]
fn old_entries_are_purged_from_the_start_of_the_log() {
    let mut fixture = with_accounts();
    let old = logged_actions(&fixture, SHOP).len();
    fixture.now_ms += 10_000;
    fixture.must(Command::SetRole(SetRole { organization: SHOP, user: ADA, role: Some(Role::Owner) }));
    assert!(fixture.state.audit_entry_before(fixture.now_ms).is_some());
    fixture.must(Command::PurgeAuditEntries(fixture.now_ms));
    assert_eq!(
        (logged_actions(&fixture, SHOP), fixture.state.audit_entry_before(fixture.now_ms)),
        (vec![Action::MemberChanged], None)
    );
    assert_eq!(newest_entry(&fixture, SHOP).id.number as usize, old + 1, "the numbers go on");
    assert_invariants(&fixture);
}

#[test]
fn the_hash_of_a_new_entry_covers_its_changed_fields() {
    let mut fixture = with_accounts();
    fixture.must(Command::SetOperator(SetOperator { user: ADA, is_operator: true }));
    let entry = newest_entry(&fixture, AuditLog::Cluster);
    let with_price = |amount| {
        let after = Some(FieldValue::Number(amount));
        let change = FieldChange { field: "price".into(), of: None, before: None, after };
        AuditEntry { changes: Added(Some([change].into())), ..entry.clone() }
    };
    let as_older_entry = AuditEntry { hashes_changes: Added(None), ..entry.clone() };
    let hashes = [&entry, &with_price(1), &with_price(2), &as_older_entry].map(AuditEntry::hash);
    assert_eq!(std::collections::BTreeSet::from(hashes).len(), 4);
}
