//! Who people are: links that prove addresses, sessions, members.

use booking::accounts::{Purpose, Role};
use booking::command::{
    AskLink, BeginSession, ChangeContact, ContactChange, DeleteUser, EndSessions, FollowLink, Invite, PlaceOrder,
    RevokeInvitation, SetOperator, SetPassword, SetRole, UpdateUser,
};
use booking::contacts::ContactId;
use booking::ids::{LinkId, MailId, OrderId, OrganizationId, PlanId, SessionId, UserId, VenueId};
use booking::keys::Scope;
use booking::letters::Letter;
use booking::limits::{
    INVITATION_MS, LINK_MS, LINKS_PER_ADDRESS_MAX, ORDERS_REWRITTEN_MAX, SESSION_MS, SESSIONS_PER_USER_MAX,
};
use booking::orders::{Buyer, OrderStep};
use booking::{Actor, Command, Rejection, Reply, State, Thing, invariants};

use super::house::{House, RowOf, SHOP, place_hold, plan, sell};

pub(super) const ADA: UserId = UserId(1);
pub(super) const GRACE: UserId = UserId(2);

pub(super) fn ask(id: u128, email: &str) -> Command {
    Command::AskLink(AskLink { id: LinkId(id), email: email.into(), of: None })
}

fn invite(id: u128, email: &str, role: Role) -> Command {
    Command::Invite(Invite { id: LinkId(id), organization: SHOP, email: email.into(), role })
}

pub(super) fn follow(link: u128, user: UserId, password: &str) -> Command {
    let (name, password) = (Some("Somebody".into()), Some(password.into()));
    Command::FollowLink(Box::new(FollowLink { link: LinkId(link), user, name, password }))
}

pub(super) fn begin(state: &State, id: u128, user: UserId) -> Command {
    let password_at = state.user(user).map_or(0, |user| user.password_at);
    Command::BeginSession(BeginSession { id: SessionId(id), user, password_at, device: "phone".into(), proof: None })
}

fn set_role(user: UserId, role: Option<Role>) -> Command {
    Command::SetRole(SetRole { organization: SHOP, user, role })
}

/// A house where Ada, an owner, and Grace, a customer, have accounts.
pub(super) fn house() -> House {
    let mut house = House::new();
    house.must(invite(1, "ada@x.org", Role::Owner));
    house.must(follow(1, ADA, "hash"));
    house.must(ask(2, "grace@x.org"));
    house.must(follow(2, GRACE, "hash"));
    house
}

pub(super) fn refused(house: &mut House, command: Command) -> Rejection {
    house.apply(command, None).reply.unwrap_err()
}

pub(super) fn is_sound(house: &House) {
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
}

#[test]
fn a_link_makes_an_account_once() {
    let mut house = house();
    let ada = house.state.user_by_address(" ADA@X.org ").unwrap();
    assert_eq!((ada.id, ada.role(SHOP), &*ada.name), (ADA, Some(Role::Owner), "Somebody"));
    assert_eq!(house.state.user(GRACE).unwrap().roles, []);
    let gone = refused(&mut house, follow(2, UserId(9), "other"));
    assert_eq!(gone, Rejection::NotFound(Thing::Link));
    is_sound(&house);
}

#[test]
fn a_link_to_an_account_that_is_there_sets_its_password_and_ends_its_sessions() {
    let mut house = house();
    house.must(begin(&house.state.clone(), 1, ADA));
    house.must(ask(3, "Ada@x.org"));
    house.must(ask(4, "ada@x.org"));
    let before = house.state.user(ADA).unwrap().clone();
    house.must(follow(4, UserId(9), "another"));
    let after = house.state.user(ADA).unwrap();
    assert_eq!((&*after.password, after.roles == before.roles, &after.name), ("another", true, &before.name));
    assert!(house.state.session(SessionId(1)).is_none());
    assert!(house.state.user(UserId(9)).is_none());
    // What was compared before is no longer the password.
    let late = Command::BeginSession(BeginSession {
        id: SessionId(2),
        user: ADA,
        password_at: before.password_at,
        device: "phone".into(),
        proof: None,
    });
    assert!(matches!(refused(&mut house, late), Rejection::Conflicting(_)));
    // The other link was for the same end: it is none any more.
    assert_eq!(refused(&mut house, follow(3, UserId(9), "third")), Rejection::NotFound(Thing::Link));
    assert!(house.state.mails(MailId(0)).any(|mail| mail.letter == Letter::PasswordSet && &*mail.to == "ada@x.org"));
    is_sound(&house);
}

#[test]
fn the_answer_is_the_same_whoever_asks_and_few_links_are_on_their_way() {
    let mut house = house();
    for n in 0..2 * LINKS_PER_ADDRESS_MAX as u128 {
        for (id, email) in [(100 + n, "ada@x.org"), (200 + n, "nobody@x.org")] {
            assert_eq!(house.must(ask(id, email)).reply, Ok(Reply::Link(LinkId(id))));
        }
    }
    let to = |email: &str| house.state.mails(MailId(0)).filter(|mail| &*mail.to == email).count();
    assert_eq!((to("ada@x.org"), to("nobody@x.org")), (LINKS_PER_ADDRESS_MAX + 1, LINKS_PER_ADDRESS_MAX));
    for bad in ["", "ada", "@x.org", "ada@", "a b@x.org", "<ada@x.org>", "a@x.org,b@x.org", "a@x\n.org"] {
        assert!(matches!(refused(&mut house, ask(300, bad)), Rejection::Violating(_)), "{bad}");
    }
    is_sound(&house);
}

#[test]
fn links_and_sessions_end() {
    let mut house = house();
    house.must(ask(3, "alan@x.org"));
    house.must(begin(&house.state.clone(), 1, GRACE));
    house.now_ms += LINK_MS;
    assert_eq!(refused(&mut house, follow(3, UserId(9), "hash")), Rejection::NotFound(Thing::Link));
    assert!(house.state.link(LinkId(3)).is_none());
    house.must(invite(4, "alan@x.org", Role::Staff));
    house.now_ms += INVITATION_MS;
    assert_eq!(refused(&mut house, follow(4, UserId(9), "hash")), Rejection::NotFound(Thing::Link));
    assert!(house.state.session(SessionId(1)).is_some());
    house.now_ms += SESSION_MS;
    house.must(Command::Tick);
    assert!(house.state.session(SessionId(1)).is_none());
    is_sound(&house);
}

#[test]
fn a_further_session_ends_the_oldest_and_a_new_password_all_others() {
    let mut house = house();
    for n in 1..=SESSIONS_PER_USER_MAX as u128 + 1 {
        house.must(begin(&house.state.clone(), n, ADA));
    }
    house.must(begin(&house.state.clone(), 99, GRACE));
    assert_eq!(house.state.sessions_of(ADA).count(), SESSIONS_PER_USER_MAX);
    assert!(house.state.session(SessionId(1)).is_none());
    let other = Command::EndSessions(EndSessions { user: GRACE, id: Some(SessionId(5)), but: None });
    assert_eq!(refused(&mut house, other), Rejection::NotFound(Thing::Session));
    house.must(Command::EndSessions(EndSessions { user: ADA, id: Some(SessionId(5)), but: None }));
    assert!(house.state.session(SessionId(5)).is_none());

    let password_at = house.state.user(ADA).unwrap().password_at;
    let set = |password: &str, renewed, session| {
        let password = password.into();
        Command::SetPassword(SetPassword { user: ADA, password_at, password, renewed, session })
    };
    house.must(set("renewed", true, None));
    assert_eq!(house.state.sessions_of(ADA).count(), SESSIONS_PER_USER_MAX - 1);
    house.must(set("another", false, Some(SessionId(7))));
    assert_eq!(house.state.sessions_of(ADA).map(|s| s.id.0).collect::<Vec<_>>(), [7]);
    assert!(matches!(refused(&mut house, set("late", false, None)), Rejection::Conflicting(_)));
    assert_eq!(house.state.sessions_of(GRACE).count(), 1);
    is_sound(&house);
}

#[test]
fn an_address_is_changed_by_its_link_and_never_taken_from_another() {
    let mut house = house();
    let to = |id, email: &str| Command::AskLink(AskLink { id: LinkId(id), email: email.into(), of: Some(ADA) });
    house.must(to(3, "lovelace@x.org"));
    assert_eq!(house.state.link(LinkId(3)).unwrap().purpose, Purpose::Address(ADA));
    house.must(follow(3, UserId(9), "hash"));
    let ada = house.state.user_by_address("lovelace@x.org").unwrap();
    assert_eq!((ada.id, house.state.user_by_address("ada@x.org")), (ADA, None));
    assert!(house.state.mails(MailId(0)).any(|m| m.letter == Letter::AddressChanged && &*m.to == "ada@x.org"));
    house.must(to(4, "grace@x.org"));
    assert!(matches!(refused(&mut house, follow(4, UserId(9), "hash")), Rejection::Conflicting(_)));
    // Only the letters' case.
    house.must(to(5, "Lovelace@x.org"));
    house.must(follow(5, UserId(9), "hash"));
    assert_eq!(&*house.state.user(ADA).unwrap().email, "Lovelace@x.org");
    is_sound(&house);
}

#[test]
fn an_organization_keeps_its_last_owner() {
    let mut house = house();
    for command in
        [set_role(ADA, None), set_role(ADA, Some(Role::Staff)), Command::DeleteUser(DeleteUser { user: ADA })]
    {
        assert!(matches!(refused(&mut house, command), Rejection::Conflicting(_)));
    }
    assert_eq!(refused(&mut house, set_role(GRACE, Some(Role::Owner))), Rejection::NotFound(Thing::User));
    house.must(invite(3, "grace@x.org", Role::Owner));
    house.must(follow(3, UserId(9), "ignored"));
    assert_eq!(house.state.user(GRACE).unwrap().role(SHOP), Some(Role::Owner));
    assert_eq!(&*house.state.user(GRACE).unwrap().password, "hash", "an invitation sets no password of an account");
    house.must(set_role(ADA, None));
    assert_eq!(house.state.members_of(SHOP).map(|user| user.id).collect::<Vec<_>>(), [GRACE]);
    house.must(Command::DeleteUser(DeleteUser { user: ADA }));
    assert!(house.state.user(ADA).is_none());
    is_sound(&house);
}

#[test]
fn an_invitation_is_one_of_its_organization() {
    let mut house = house();
    house.must(invite(3, "alan@x.org", Role::Scanner));
    assert!(matches!(refused(&mut house, invite(4, "ALAN@x.org", Role::Staff)), Rejection::Conflicting(_)));
    assert!(matches!(refused(&mut house, invite(4, "ada@x.org", Role::Staff)), Rejection::Conflicting(_)));
    let revoke = |organization| Command::RevokeInvitation(RevokeInvitation { organization, id: LinkId(3) });
    assert_eq!(refused(&mut house, revoke(OrganizationId(77))), Rejection::NotFound(Thing::Link));
    house.must(revoke(SHOP));
    assert_eq!(refused(&mut house, follow(3, UserId(9), "hash")), Rejection::NotFound(Thing::Link));
    let nowhere =
        Invite { id: LinkId(5), organization: OrganizationId(77), email: "a@x.org".into(), role: Role::Staff };
    assert_eq!(refused(&mut house, Command::Invite(nowhere)), Rejection::NotFound(Thing::Organization));
    is_sound(&house);
}

#[test]
fn what_a_user_may_do_follows_the_role_at_once() {
    let mut house = house();
    let may = |house: &House, user, scope| house.state.may(Actor::User(user), SHOP, scope);
    assert!(may(&house, ADA, Scope::Members) && may(&house, ADA, Scope::Sell) && !may(&house, ADA, Scope::Cluster));
    assert!(!may(&house, GRACE, Scope::Read));
    house.must(invite(3, "grace@x.org", Role::Scanner));
    house.must(follow(3, UserId(9), "hash"));
    assert!(may(&house, GRACE, Scope::Scan) && !may(&house, GRACE, Scope::Sell));
    house.must(set_role(GRACE, Some(Role::Staff)));
    assert!(may(&house, GRACE, Scope::Sell) && !may(&house, GRACE, Scope::Members));
    assert!(!house.state.may(Actor::User(GRACE), OrganizationId(77), Scope::Sell));
    house.must(set_role(GRACE, None));
    assert!(!may(&house, GRACE, Scope::Scan));
    house.must(Command::SetOperator(SetOperator { user: GRACE, is_operator: true }));
    assert!(may(&house, GRACE, Scope::Cluster) && !may(&house, GRACE, Scope::Sell));
    is_sound(&house);
}

#[test]
fn nothing_personal_is_left_of_a_user_who_goes() {
    let mut house = house();
    house.must(begin(&house.state.clone(), 1, GRACE));
    house.must(ask(3, "grace@x.org"));
    house.must(Command::AskLink(AskLink { id: LinkId(4), email: "new@x.org".into(), of: Some(GRACE) }));
    let version = house.state.user(GRACE).unwrap().version;
    house.must(Command::UpdateUser(UpdateUser { user: GRACE, expected: version, name: "Grace".into() }));
    let again = Command::UpdateUser(UpdateUser { user: GRACE, expected: version, name: "Other".into() });
    assert!(matches!(refused(&mut house, again), Rejection::VersionConflict { .. }));
    house.must(Command::DeleteUser(DeleteUser { user: GRACE }));
    let state = &house.state;
    assert!(state.user(GRACE).is_none() && state.session(SessionId(1)).is_none());
    assert!(state.link(LinkId(3)).is_none() && state.link(LinkId(4)).is_none());
    assert!(!state.mails(MailId(0)).any(|mail| mail.to.contains("grace")));
    is_sound(&house);
}

/// More orders than one command changes, bought as a guest with Grace's address.
const ORDERS: u32 = ORDERS_REWRITTEN_MAX as u32 * 2 + 1;

fn busy_house() -> House {
    let mut house = house();
    let rows = [RowOf { section: "s", label: "A", seats: ORDERS, category: "c", gap: None, special: &[] }];
    let plan = plan(PlanId(1), (SHOP, VenueId(1)), &rows, &[]);
    let showtime = house.open(1, &plan);
    for seat in 0..ORDERS {
        let id = u128::from(seat) + 1;
        house.must(place_hold(id, showtime, plan.id, &[seat]));
        let Command::PlaceOrder(order) = sell(id, id) else { unreachable!("it is one") };
        let buyer = Buyer { name: "Grace".into(), email: "Grace@x.org".into(), ..Buyer::default() };
        house.must(Command::PlaceOrder(Box::new(PlaceOrder { buyer, ..*order })));
    }
    house
}

#[test]
fn what_was_bought_stays_ones_own_with_another_address_and_goes_with_the_account() {
    let mut house = busy_house();
    house.must(Command::AskLink(AskLink { id: LinkId(4), email: "new@x.org".into(), of: Some(GRACE) }));
    let mut change = || house.must(follow(4, GRACE, "hash")).reply;
    let more = Ok(Reply::Link(LinkId(4)));
    assert_eq!([change(), change(), change()], [more.clone(), more, Ok(Reply::User(GRACE))]);
    let grace = house.state.user(GRACE).unwrap().clone();
    assert_eq!((&*grace.email, house.state.orders_of_address("new@x.org").count()), ("new@x.org", 0));
    let found: Vec<_> = house.state.orders_of_user(&grace).map(|order| order.id).collect();
    assert!(found.is_sorted_by(|a, b| a > b) && found.len() == ORDERS as usize, "each once, the newest first");
    is_sound(&house);
    let id = ContactId::Order(OrderId(1));
    let change = ContactChange::Phone(Some("+4915123456789".into()));
    house.must(Command::ChangeContact(Box::new(ChangeContact { id, organization: None, change })));
    while house.must(Command::DeleteUser(DeleteUser { user: GRACE })).reply != Ok(Reply::Done) {}
    assert_eq!(house.state.contact(id), None);
    assert!(house.state.orders_of(SHOP, OrderId::ALL).all(|order| order.buyer == Buyer::default()));
    // What went to the old address about the account itself is forgotten in time.
    assert!(house.state.mails(MailId(0)).all(|mail| mail.letter.order().is_none()));
    is_sound(&house);
}

#[test]
fn nobody_is_kept_from_an_account_by_whoever_wants_its_address() {
    let mut house = house();
    for id in 10..20 {
        house.must(Command::AskLink(AskLink { id: LinkId(id), email: "grace@x.org".into(), of: Some(ADA) }));
    }
    house.must(ask(20, "grace@x.org"));
    assert!(house.state.link(LinkId(12)).is_some() && house.state.link(LinkId(13)).is_none());
    house.must(follow(20, GRACE, "another hash"));
}

#[test]
fn orders_of_a_user_who_goes_stay_without_a_name_however_many_they_are() {
    let mut house = busy_house();
    let mut go = || house.must(Command::DeleteUser(DeleteUser { user: GRACE })).reply;
    assert_eq!([go(), go(), go()], [Ok(Reply::User(GRACE)), Ok(Reply::User(GRACE)), Ok(Reply::Done)]);
    assert_eq!(house.state.orders_of_address("grace@x.org").count(), 0);
    let orders: Vec<_> = house.state.orders_of(SHOP, OrderId::ALL).collect();
    assert_eq!(orders.len(), ORDERS as usize);
    for order in orders {
        assert_eq!((&order.buyer, order.tickets[0].is_valid()), (&Buyer::default(), true));
        assert_eq!(order.history.last().unwrap().2, OrderStep::BuyerErased);
    }
    is_sound(&house);
}
