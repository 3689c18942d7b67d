//! The audit log: what is written down, of whom, and that nothing can be taken out of it unseen.

use booking::accounts::Role;
use booking::audit::{Action, AuditLog, Deed, Origin};
use booking::command::{
    BlockPlaces, CreateApiKey, CreateClient, DeleteEvent, Invite, RefreshGrant, ReleaseHold, ReportAction,
    RevokeApiKey, SetOperator, SetPassword, SetRole,
};
use booking::ids::{
    BlockId, ClientId, EventId, GrantId, HoldId, KeyId, LinkId, PlanId, SessionId, ShowtimeId, UserId, VenueId,
};
use booking::issuer::ClientDetails;
use booking::keys::Scope;
use booking::{Actor, Command, Loader, Position, Proposal, Record, RecordKey, Reply, Request, State, invariants};

use super::accounts::{ADA, GRACE, begin, follow, house, is_sound};
use super::house::{House, RowOf, SHOP, place_hold, plan, sell};

const PLAN: PlanId = PlanId(1);
const ROW: RowOf<'static> = RowOf { section: "Hall", label: "A", seats: 5, category: "All", gap: None, special: &[] };

fn open(house: &mut House) -> ShowtimeId {
    house.open(1, &plan(PLAN, (SHOP, VenueId(1)), &[ROW], &[]))
}

fn written(house: &House, organization: impl Into<AuditLog>) -> Vec<Action> {
    house.state.deeds(organization).map(|deed| deed.action).collect()
}

fn newest(house: &House, organization: impl Into<AuditLog>) -> Deed {
    (**house.state.deeds(organization).next_back().unwrap()).clone()
}

#[test]
fn it_tells_who_did_what_to_what_from_where() {
    let mut house = house();
    let showtime = open(&mut house);
    let command = Command::BlockPlaces(BlockPlaces {
        id: BlockId(1),
        organization: SHOP,
        showtime,
        plan: PLAN,
        seats: vec![0, 1, 2],
        areas: Vec::new(),
        reason: "camera".into(),
    });
    let origin = Origin { address: Some([192, 0, 2, 7].into()), request: "0123456789abcdef".into() };
    let request =
        Request { actor: Actor::User(ADA), idempotency: None, command, origin: Some(Box::new(origin.clone())) };
    house.index += 1;
    let at = Position { index: house.index, offset: 0 };
    assert!(house.state.apply(at, &Proposal { at_ms: house.now_ms, request }).reply.is_ok());
    let deed = newest(&house, SHOP);
    assert_eq!((deed.actor, deed.action, deed.count), (Actor::User(ADA), Action::PlacesBlocked, 3));
    assert_eq!(
        (&*deed.object, &*deed.name),
        (&*showtime.to_string(), &*house.state.event(EventId(1)).unwrap().details.title)
    );
    assert_eq!((deed.at_ms, deed.origin.as_deref()), (house.now_ms, Some(&origin)));
    is_sound(&house);
}

#[test]
fn what_is_removed_has_a_name_and_what_is_refused_was_not_done() {
    let mut house = house();
    let before = written(&house, SHOP).len();
    let delete = |id| Command::DeleteEvent(DeleteEvent { organization: SHOP, id });
    let title = house.state.event(EventId(1)).unwrap().details.title.clone();
    assert!(house.apply(delete(EventId(9)), None).reply.is_err());
    assert_eq!(written(&house, SHOP).len(), before);
    house.must(delete(EventId(1)));
    let deed = newest(&house, SHOP);
    assert_eq!((deed.action, deed.name), (Action::EventDeleted, title));
}

#[test]
fn buyers_write_nothing_and_the_box_office_does() {
    let mut house = house();
    let showtime = open(&mut house);
    let before = written(&house, SHOP);
    house.must(place_hold(1, showtime, PLAN, &[0]));
    // Grace works for nobody: what she does with her account is her business.
    house.must(begin(&house.state.clone(), 7, GRACE));
    assert_eq!((written(&house, SHOP), written(&house, AuditLog::Cluster).len()), (before, 1));
    house.must(sell(1, 1));
    assert_eq!(newest(&house, SHOP).action, Action::OrderSold);
    house.must(place_hold(2, showtime, PLAN, &[1, 2]));
    let release = |organization| Command::ReleaseHold(ReleaseHold { id: HoldId(2), organization });
    house.must(release(Some(SHOP)));
    let ended = newest(&house, SHOP);
    assert_eq!((ended.action, ended.count), (Action::HoldReleased, 2));
    // It is over: whoever ends it again does nothing.
    house.must(release(Some(SHOP)));
    assert_eq!(newest(&house, SHOP), ended);
}

#[test]
fn who_works_here_is_seen_signing_in_where_she_works() {
    let mut house = house();
    house.must(Command::SetOperator(SetOperator { user: ADA, is_operator: true }));
    house.must(begin(&house.state.clone(), 7, ADA));
    for row in [SHOP.into(), AuditLog::Cluster] {
        let deed = newest(&house, row);
        assert_eq!((deed.action, deed.actor, &*deed.object), (Action::SignedIn, Actor::User(ADA), &*ADA.to_string()));
    }
    let password_at = house.state.user(ADA).unwrap().password_at;
    let renew = SetPassword { user: ADA, password_at, password: "hash".into(), renewed: true, session: None };
    house.must(Command::SetPassword(renew));
    assert_eq!(newest(&house, SHOP).action, Action::SignedIn, "the same password, hashed better, is no deed");
    house.must(Command::Invite(Invite {
        id: LinkId(5),
        organization: SHOP,
        email: "joan@x.org".into(),
        role: Role::Staff,
    }));
    house.must(follow(5, UserId(5), "hash"));
    let joined = newest(&house, SHOP);
    assert_eq!((joined.action, &*joined.name), (Action::MemberJoined, "staff"));
    let told = format!("{:?}", house.state.deeds(SHOP).chain(house.state.deeds(AuditLog::Cluster)).collect::<Vec<_>>());
    assert!(!told.contains("x.org") && !told.contains("hash"), "{told}");
}

#[test]
fn refusals_that_matter_are_written_down() {
    let mut house = house();
    let details = ClientDetails {
        name: "Till".into(),
        redirect_uris: vec!["https://till.example/cb".into()],
        logout_uris: Vec::new(),
        scopes: vec![Scope::Sell],
    };
    let client = ClientId(3);
    house.must(Command::CreateClient(Box::new(CreateClient { id: client, organization: SHOP, secret: None, details })));
    house.must(begin(&house.state.clone(), 7, ADA));
    let terms = booking::issuer::CodeTerms { challenge: [1; 32], redirect: [2; 32], nonce: None };
    let (id, session) = (GrantId(1), SessionId(7));
    house.must(Command::Authorize(Box::new(booking::command::Authorize {
        id,
        client,
        session,
        granted: vec![],
        terms,
    })));
    let redeem = booking::command::RedeemCode { id, client, challenge: [1; 32], redirect: [2; 32] };
    house.must(Command::RedeemCode(redeem));
    let refresh = |generation| Command::RefreshGrant(RefreshGrant { id, client, generation });
    for generation in 0..2 {
        house.must(refresh(generation));
    }
    assert_eq!(newest(&house, SHOP).action, Action::ProgramAllowed, "a token that is good is no deed");
    assert_eq!(house.must(refresh(0)).reply, Ok(Reply::GrantEnded));
    assert_eq!(newest(&house, SHOP).action, Action::TokenReused);
    let guessed = ReportAction { action: Action::PasswordGuessed, object: "".into(), user: Some(ADA) };
    house.must(Command::ReportAction(guessed));
    assert_eq!(newest(&house, SHOP).action, Action::PasswordGuessed);
    let forged = ReportAction { action: Action::NodeRemoved, object: "1\n2".into(), user: None };
    assert!(house.apply(Command::ReportAction(forged), None).reply.is_err());
}

fn loaded(state: &State, change: impl Fn(&mut Deed) -> bool) -> State {
    let mut loader = Loader::new();
    state.records(&mut |key, record| {
        let (key, record) = match (key, record) {
            (RecordKey::Deed(id), Record::Deed(deed)) => {
                let mut deed = (*deed).clone();
                if !change(&mut deed) {
                    return;
                }
                (RecordKey::Deed(id), Record::Deed(deed.into()))
            }
            other => other,
        };
        loader.put(key, record).unwrap();
    });
    loader.finish().unwrap()
}

#[test]
fn a_deed_that_is_missing_or_was_changed_shows() {
    let mut house = house();
    for id in 10..15 {
        let key = CreateApiKey {
            id: KeyId(id),
            organization: SHOP,
            name: "till".into(),
            scopes: vec![Scope::Sell],
            hash: [id as u8; 32],
            expires_at_ms: None,
        };
        house.must(Command::CreateApiKey(key));
        house.must(Command::RevokeApiKey(RevokeApiKey { organization: SHOP, id: KeyId(id) }));
    }
    let sound = |state: &State| !invariants::check(state).iter().any(|broken| broken.contains("does not follow"));
    assert!(sound(&loaded(&house.state, |_| true)));
    assert!(!sound(&loaded(&house.state, |deed| deed.id.number != 5)));
    assert!(!sound(&loaded(&house.state, |deed| {
        if deed.id.number == 5 {
            deed.actor = Actor::User(GRACE);
        }
        true
    })));
}

#[test]
fn what_is_old_is_forgotten_from_the_beginning() {
    let mut house = house();
    let old = written(&house, SHOP).len();
    house.now_ms += 10_000;
    house.must(Command::SetRole(SetRole { organization: SHOP, user: ADA, role: Some(Role::Owner) }));
    assert!(house.state.deed_before(house.now_ms).is_some());
    house.must(Command::ForgetDeeds(house.now_ms));
    assert_eq!((written(&house, SHOP), house.state.deed_before(house.now_ms)), (vec![Action::MemberChanged], None));
    assert_eq!(newest(&house, SHOP).id.number as usize, old + 1, "the numbers go on");
    is_sound(&house);
}
