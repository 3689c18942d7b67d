//! User accounts: e-mail verification links, sessions and organization members.

use booking::command::{
    AskLink, BeginSession, ChangeContact, ContactChange, DeleteUser, EndSessions, FollowLink, Invite, PlaceOrder,
    RevokeInvitation, SetOperator, SetPassword, SetRole, UpdateUser,
};
use booking::identity::accounts::{LinkPurpose, Role};
use booking::identity::api_keys::Scope;
use booking::ids::{LinkId, MessageId, OrderId, OrganizationId, PlanId, SessionId, UserId, VenueId};
use booking::limits::{
    INVITATION_MS, LINK_MS, LINKS_PER_ADDRESS_MAX, ORDERS_REWRITTEN_MAX, SESSION_MS, SESSIONS_PER_USER_MAX,
};
use booking::messages::MessageKind;
use booking::messages::contacts::ContactId;
use booking::selling::orders::{Buyer, OrderStep};
use booking::state::invariants;
use booking::{Actor, Added, Command, Rejection, Reply, Resource, State};

use crate::fixture::{Fixture, RowSpec, SHOP, place_hold, plan, sell};

pub(crate) const ADA: UserId = UserId(1);
pub(crate) const GRACE: UserId = UserId(2);

pub(crate) fn request_link(id: u128, email: &str) -> Command {
    Command::AskLink(AskLink { id: LinkId(id), email: email.into(), user: None })
}

fn invite(id: u128, email: &str, role: Role) -> Command {
    Command::Invite(Invite { id: LinkId(id), organization: SHOP, email: email.into(), role, as_operator: Added(None) })
}

pub(crate) fn follow_link(link: u128, user: UserId, password: &str) -> Command {
    let (name, password) = (Some("Somebody".into()), Some(password.into()));
    Command::FollowLink(Box::new(FollowLink { link: LinkId(link), user, name, password }))
}

pub(crate) fn begin_session(state: &State, id: u128, user: UserId) -> Command {
    let password_at = state.user(user).map_or(0, |user| user.password_index);
    Command::BeginSession(BeginSession {
        id: SessionId(id),
        user,
        password_index: password_at,
        device: "phone".into(),
        proof: None,
    })
}

fn set_role(user: UserId, role: Option<Role>) -> Command {
    Command::SetRole(SetRole { organization: SHOP, user, role })
}

/// A fixture in which Ada (an owner) and Grace (a customer) have accounts.
pub(crate) fn with_accounts() -> Fixture {
    let mut fixture = Fixture::new();
    fixture.must(invite(1, "ada@x.org", Role::Owner));
    fixture.must(follow_link(1, ADA, "hash"));
    fixture.must(request_link(2, "grace@x.org"));
    fixture.must(follow_link(2, GRACE, "hash"));
    fixture
}

pub(crate) fn rejection_of(fixture: &mut Fixture, command: Command) -> Rejection {
    fixture.apply(command, None).reply.unwrap_err()
}

pub(crate) fn assert_invariants(fixture: &Fixture) {
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

#[test]
fn a_link_creates_an_account_once() {
    let mut fixture = with_accounts();
    let ada = fixture.state.user_by_address(" ADA@X.org ").unwrap();
    assert_eq!((ada.id, ada.role(SHOP), &*ada.name), (ADA, Some(Role::Owner), "Somebody"));
    assert_eq!(fixture.state.user(GRACE).unwrap().roles, []);
    let gone = rejection_of(&mut fixture, follow_link(2, UserId(9), "other"));
    assert_eq!(gone, Rejection::NotFound(Resource::Link));
    assert_invariants(&fixture);
}

#[test]
fn link_to_an_existing_account_resets_its_password_and_ends_its_sessions() {
    let mut fixture = with_accounts();
    fixture.must(begin_session(&fixture.state.clone(), 1, ADA));
    fixture.must(request_link(3, "Ada@x.org"));
    fixture.must(request_link(4, "ada@x.org"));
    let before = fixture.state.user(ADA).unwrap().clone();
    fixture.must(follow_link(4, UserId(9), "another"));
    let after = fixture.state.user(ADA).unwrap();
    assert_eq!((&*after.password, after.roles == before.roles, &after.name), ("another", true, &before.name));
    assert!(fixture.state.session(SessionId(1)).is_none());
    assert!(fixture.state.user(UserId(9)).is_none());
    // A sign-in that was verified against the old password is rejected.
    let late = Command::BeginSession(BeginSession {
        id: SessionId(2),
        user: ADA,
        password_index: before.password_index,
        device: "phone".into(),
        proof: None,
    });
    assert!(matches!(rejection_of(&mut fixture, late), Rejection::Conflicting(_)));
    // The other link had the same purpose, so it is no longer valid.
    assert_eq!(rejection_of(&mut fixture, follow_link(3, UserId(9), "third")), Rejection::NotFound(Resource::Link));
    assert!(
        fixture
            .state
            .messages_from(MessageId(0))
            .any(|message| message.kind == MessageKind::PasswordSet && &*message.to == "ada@x.org")
    );
    assert_invariants(&fixture);
}

#[test]
fn link_requests_do_not_reveal_accounts_and_are_limited_per_address() {
    let mut fixture = with_accounts();
    for n in 0..2 * LINKS_PER_ADDRESS_MAX as u128 {
        for (id, email) in [(100 + n, "ada@x.org"), (200 + n, "nobody@x.org")] {
            assert_eq!(fixture.must(request_link(id, email)).reply, Ok(Reply::Link(LinkId(id))));
        }
    }
    let to = |email: &str| fixture.state.messages_from(MessageId(0)).filter(|message| &*message.to == email).count();
    assert_eq!((to("ada@x.org"), to("nobody@x.org")), (LINKS_PER_ADDRESS_MAX + 1, LINKS_PER_ADDRESS_MAX));
    for bad in ["", "ada", "@x.org", "ada@", "a b@x.org", "<ada@x.org>", "a@x.org,b@x.org", "a@x\n.org"] {
        assert!(matches!(rejection_of(&mut fixture, request_link(300, bad)), Rejection::Violating(_)), "{bad}");
    }
    assert_invariants(&fixture);
}

#[test]
fn links_and_sessions_expire() {
    let mut fixture = with_accounts();
    fixture.must(request_link(3, "alan@x.org"));
    fixture.must(begin_session(&fixture.state.clone(), 1, GRACE));
    fixture.now_ms += LINK_MS;
    assert_eq!(rejection_of(&mut fixture, follow_link(3, UserId(9), "hash")), Rejection::NotFound(Resource::Link));
    assert!(fixture.state.link(LinkId(3)).is_none());
    fixture.must(invite(4, "alan@x.org", Role::Staff));
    fixture.now_ms += INVITATION_MS;
    assert_eq!(rejection_of(&mut fixture, follow_link(4, UserId(9), "hash")), Rejection::NotFound(Resource::Link));
    assert!(fixture.state.session(SessionId(1)).is_some());
    fixture.now_ms += SESSION_MS;
    fixture.must(Command::Tick);
    assert!(fixture.state.session(SessionId(1)).is_none());
    assert_invariants(&fixture);
}

#[test]
fn session_limit_ends_the_oldest_and_a_new_password_ends_all_others() {
    let mut fixture = with_accounts();
    for n in 1..=SESSIONS_PER_USER_MAX as u128 + 1 {
        fixture.must(begin_session(&fixture.state.clone(), n, ADA));
    }
    fixture.must(begin_session(&fixture.state.clone(), 99, GRACE));
    assert_eq!(fixture.state.sessions_of(ADA).count(), SESSIONS_PER_USER_MAX);
    assert!(fixture.state.session(SessionId(1)).is_none());
    let other = Command::EndSessions(EndSessions { user: GRACE, id: Some(SessionId(5)), except: None });
    assert_eq!(rejection_of(&mut fixture, other), Rejection::NotFound(Resource::Session));
    fixture.must(Command::EndSessions(EndSessions { user: ADA, id: Some(SessionId(5)), except: None }));
    assert!(fixture.state.session(SessionId(5)).is_none());

    let password_at = fixture.state.user(ADA).unwrap().password_index;
    let set = |password: &str, renewed, session| {
        let password = password.into();
        Command::SetPassword(SetPassword {
            user: ADA,
            password_index: password_at,
            password,
            is_rehash: renewed,
            session,
        })
    };
    fixture.must(set("renewed", true, None));
    assert_eq!(fixture.state.sessions_of(ADA).count(), SESSIONS_PER_USER_MAX - 1);
    fixture.must(set("another", false, Some(SessionId(7))));
    assert_eq!(fixture.state.sessions_of(ADA).map(|s| s.id.0).collect::<Vec<_>>(), [7]);
    assert!(matches!(rejection_of(&mut fixture, set("late", false, None)), Rejection::Conflicting(_)));
    assert_eq!(fixture.state.sessions_of(GRACE).count(), 1);
    assert_invariants(&fixture);
}

#[test]
fn an_address_is_changed_by_its_link_and_never_taken_from_another() {
    let mut fixture = with_accounts();
    let to = |id, email: &str| Command::AskLink(AskLink { id: LinkId(id), email: email.into(), user: Some(ADA) });
    fixture.must(to(3, "lovelace@x.org"));
    assert_eq!(fixture.state.link(LinkId(3)).unwrap().purpose, LinkPurpose::Address(ADA));
    fixture.must(follow_link(3, UserId(9), "hash"));
    let ada = fixture.state.user_by_address("lovelace@x.org").unwrap();
    assert_eq!((ada.id, fixture.state.user_by_address("ada@x.org")), (ADA, None));
    assert!(
        fixture
            .state
            .messages_from(MessageId(0))
            .any(|m| m.kind == MessageKind::AddressChanged && &*m.to == "ada@x.org")
    );
    fixture.must(to(4, "grace@x.org"));
    assert!(matches!(rejection_of(&mut fixture, follow_link(4, UserId(9), "hash")), Rejection::Conflicting(_)));
    // A change of letter case only.
    fixture.must(to(5, "Lovelace@x.org"));
    fixture.must(follow_link(5, UserId(9), "hash"));
    assert_eq!(&*fixture.state.user(ADA).unwrap().email, "Lovelace@x.org");
    assert_invariants(&fixture);
}

#[test]
fn an_organization_keeps_its_last_owner() {
    let mut fixture = with_accounts();
    for command in
        [set_role(ADA, None), set_role(ADA, Some(Role::Staff)), Command::DeleteUser(DeleteUser { user: ADA })]
    {
        assert!(matches!(rejection_of(&mut fixture, command), Rejection::Conflicting(_)));
    }
    assert_eq!(rejection_of(&mut fixture, set_role(GRACE, Some(Role::Owner))), Rejection::NotFound(Resource::User));
    fixture.must(invite(3, "grace@x.org", Role::Owner));
    fixture.must(follow_link(3, UserId(9), "ignored"));
    assert_eq!(fixture.state.user(GRACE).unwrap().role(SHOP), Some(Role::Owner));
    assert_eq!(&*fixture.state.user(GRACE).unwrap().password, "hash", "an invitation sets no password of an account");
    fixture.must(set_role(ADA, None));
    assert_eq!(fixture.state.staff_of(SHOP).map(|user| user.id).collect::<Vec<_>>(), [GRACE]);
    fixture.must(Command::DeleteUser(DeleteUser { user: ADA }));
    assert!(fixture.state.user(ADA).is_none());
    assert_invariants(&fixture);
}

#[test]
fn invitations_are_unique_and_scoped_to_their_organization() {
    let mut fixture = with_accounts();
    fixture.must(invite(3, "alan@x.org", Role::Scanner));
    assert!(matches!(rejection_of(&mut fixture, invite(4, "ALAN@x.org", Role::Staff)), Rejection::Conflicting(_)));
    assert!(matches!(rejection_of(&mut fixture, invite(4, "ada@x.org", Role::Staff)), Rejection::Conflicting(_)));
    let revoke = |organization| Command::RevokeInvitation(RevokeInvitation { organization, id: LinkId(3) });
    assert_eq!(rejection_of(&mut fixture, revoke(OrganizationId(77))), Rejection::NotFound(Resource::Link));
    fixture.must(revoke(SHOP));
    assert_eq!(rejection_of(&mut fixture, follow_link(3, UserId(9), "hash")), Rejection::NotFound(Resource::Link));
    let nowhere = Invite {
        id: LinkId(5),
        organization: OrganizationId(77),
        email: "a@x.org".into(),
        role: Role::Staff,
        as_operator: Added(None),
    };
    assert_eq!(rejection_of(&mut fixture, Command::Invite(nowhere)), Rejection::NotFound(Resource::Organization));
    assert_invariants(&fixture);
}

#[test]
fn role_changes_take_effect_immediately() {
    let mut fixture = with_accounts();
    let may = |fixture: &Fixture, user, scope| fixture.state.may(Actor::User(user), SHOP, scope);
    assert!(
        may(&fixture, ADA, Scope::Members) && may(&fixture, ADA, Scope::Sell) && !may(&fixture, ADA, Scope::Cluster)
    );
    assert!(!may(&fixture, GRACE, Scope::Read));
    fixture.must(invite(3, "grace@x.org", Role::Scanner));
    fixture.must(follow_link(3, UserId(9), "hash"));
    assert!(may(&fixture, GRACE, Scope::Scan) && !may(&fixture, GRACE, Scope::Sell));
    fixture.must(set_role(GRACE, Some(Role::Staff)));
    assert!(may(&fixture, GRACE, Scope::Sell) && !may(&fixture, GRACE, Scope::Members));
    assert!(!fixture.state.may(Actor::User(GRACE), OrganizationId(77), Scope::Sell));
    fixture.must(set_role(GRACE, None));
    assert!(!may(&fixture, GRACE, Scope::Scan));
    fixture.must(Command::SetOperator(SetOperator { user: GRACE, is_operator: true }));
    assert!(may(&fixture, GRACE, Scope::Cluster) && !may(&fixture, GRACE, Scope::Sell));
    assert_invariants(&fixture);
}

#[test]
fn deleting_a_user_removes_all_personal_data() {
    let mut fixture = with_accounts();
    fixture.must(begin_session(&fixture.state.clone(), 1, GRACE));
    fixture.must(request_link(3, "grace@x.org"));
    fixture.must(Command::AskLink(AskLink { id: LinkId(4), email: "new@x.org".into(), user: Some(GRACE) }));
    let version = fixture.state.user(GRACE).unwrap().version;
    fixture.must(Command::UpdateUser(UpdateUser { user: GRACE, expected: version, name: "Grace".into() }));
    let again = Command::UpdateUser(UpdateUser { user: GRACE, expected: version, name: "Other".into() });
    assert!(matches!(rejection_of(&mut fixture, again), Rejection::VersionConflict { .. }));
    fixture.must(Command::DeleteUser(DeleteUser { user: GRACE }));
    let state = &fixture.state;
    assert!(state.user(GRACE).is_none() && state.session(SessionId(1)).is_none());
    assert!(state.link(LinkId(3)).is_none() && state.link(LinkId(4)).is_none());
    assert!(!state.messages_from(MessageId(0)).any(|message| message.to.contains("grace")));
    assert_invariants(&fixture);
}

/// More orders than one command may rewrite, so that changing them all takes three commands.
const ORDERS: u32 = ORDERS_REWRITTEN_MAX as u32 * 2 + 1;

fn with_many_orders() -> Fixture {
    let mut fixture = with_accounts();
    let rows = [RowSpec { section: "s", label: "A", seats: ORDERS, category: "c", gap: None, special: &[] }];
    let plan = plan(PlanId(1), SHOP, VenueId(1), &rows, &[]);
    let showtime = fixture.open(1, &plan);
    for seat in 0..ORDERS {
        let id = u128::from(seat) + 1;
        fixture.must(place_hold(id, showtime, plan.id, &[seat]));
        let Command::PlaceOrder(order) = sell(id, id) else { unreachable!("it is one") };
        let buyer = Buyer { name: "Grace".into(), email: "Grace@x.org".into(), ..Buyer::default() };
        fixture.must(Command::PlaceOrder(Box::new(PlaceOrder { buyer, ..*order })));
    }
    fixture
}

#[test]
fn orders_survive_an_address_change_and_are_anonymized_with_the_account() {
    let mut fixture = with_many_orders();
    fixture.must(Command::AskLink(AskLink { id: LinkId(4), email: "new@x.org".into(), user: Some(GRACE) }));
    let mut change = || fixture.must(follow_link(4, GRACE, "hash")).reply;
    let more = Ok(Reply::Link(LinkId(4)));
    assert_eq!([change(), change(), change(), change()], [(); 4].map(|()| more.clone()));
    assert_eq!(change(), Ok(Reply::User(GRACE)));
    let grace = fixture.state.user(GRACE).unwrap().clone();
    assert_eq!((&*grace.email, fixture.state.orders_of_address("new@x.org").count()), ("new@x.org", ORDERS as usize));
    let found: Vec<_> = fixture.state.orders_of_user(&grace).map(|order| order.id).collect();
    assert!(found.is_sorted_by(|a, b| a > b) && found.len() == ORDERS as usize, "each once, the newest first");
    assert_invariants(&fixture);
    let id = ContactId::Order(OrderId(1));
    let change = ContactChange::Phone(Some("+4915123456789".into()));
    fixture.must(Command::ChangeContact(Box::new(ChangeContact { id, organization: None, change })));
    while fixture.must(Command::DeleteUser(DeleteUser { user: GRACE })).reply != Ok(Reply::Done) {}
    assert_eq!(fixture.state.contact(id), None);
    assert!(fixture.state.orders_of(SHOP, OrderId::ALL).all(|order| order.buyer == Buyer::default()));
    // Messages about orders are removed at once. Account messages to the old address stay until they expire.
    assert!(fixture.state.messages_from(MessageId(0)).all(|message| message.kind.order().is_none()));
    assert_invariants(&fixture);
}

#[test]
fn address_change_requests_cannot_block_the_owners_password_reset() {
    let mut fixture = with_accounts();
    for id in 10..20 {
        fixture.must(Command::AskLink(AskLink { id: LinkId(id), email: "grace@x.org".into(), user: Some(ADA) }));
    }
    fixture.must(request_link(20, "grace@x.org"));
    assert!(fixture.state.link(LinkId(12)).is_some() && fixture.state.link(LinkId(13)).is_none());
    fixture.must(follow_link(20, GRACE, "another hash"));
}

#[test]
fn deleting_a_user_anonymizes_any_number_of_orders() {
    let mut fixture = with_many_orders();
    let mut delete = || fixture.must(Command::DeleteUser(DeleteUser { user: GRACE })).reply;
    assert_eq!([delete(), delete(), delete()], [Ok(Reply::User(GRACE)), Ok(Reply::User(GRACE)), Ok(Reply::Done)]);
    assert_eq!(fixture.state.orders_of_address("grace@x.org").count(), 0);
    let orders: Vec<_> = fixture.state.orders_of(SHOP, OrderId::ALL).collect();
    assert_eq!(orders.len(), ORDERS as usize);
    for order in orders {
        assert_eq!((&order.buyer, order.tickets[0].is_valid()), (&Buyer::default(), true));
        assert_eq!(order.history.last().unwrap().2, OrderStep::BuyerErased);
    }
    assert_invariants(&fixture);
}
