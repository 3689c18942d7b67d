//! Exchanges, erasures and other changes from after the backup. `laws::restore` has their combinations.

use std::collections::BTreeMap;
use std::sync::Arc;

use booking::catalogue::ShowtimeState;
use booking::command::LostSaleDecision::Restore;
use booking::command::rejection::Conflict;
use booking::command::{
    Actor, AskLink, ChangeBlocks, ChangeCustomer, CreateCustomer, CustomerChange, DecideLostChange, EraseBuyer,
    EraseCustomer, FollowLink, Invite, LinksOf, LostChangeDecision, MarkRestored, OpenSales, Pay, PlaceHold,
    RefundShowtime, ReleaseHold, ReplaceLinks, RevokeApiKey, SetResale,
};
use booking::customers::consent::{Channel, ConsentAnswer, Source};
use booking::customers::{CustomerDetails, CustomerProfile};
use booking::finance::books::tenders::Method::{Cash, Invoice};
use booking::finance::lost_sales::Obstacle;
use booking::finance::lost_sales::sources::CapturedPayment;
use booking::identity::accounts::Role;
use booking::identity::audit::Action;
use booking::identity::audit::changes::FieldValue;
use booking::ids::{LinkId, OrderId, UserId};
use booking::limits::{DAY_MS, LOST_CHANGE_KEPT_MS};
use booking::operations::backups::lost_changes::{LossCount, LossTopic, LostChange, LostChangeState};
use booking::selling::inventory::PlaceState::{Blocked, Free, Held, Sold};
use booking::selling::reservations::ReservationEnd;
use booking::{Added, Command, Payload, Rejection};
use itertools::Itertools as _;

use crate::box_office::{BoxOffice, CLERK, PLAN, SHOW, TICKET_PRICE, all_by, paying};
use crate::finance::lost_sales::lost_log;
use crate::fixture::{EXCHANGE_RULE, KEY, SHOP, empty_hold};
use crate::selling::exchanges::{FRIDAY, self_service};
use crate::selling::waitlist;

const ADA: &str = "ada@example.org";

impl BoxOffice {
    fn blocked_on_friday(&self) -> u32 {
        self.fixture.state.inventory(FRIDAY).unwrap().total().get(Blocked)
    }

    /// Returns a restored copy that has read the log of what `change` did here.
    pub(crate) fn losing(&mut self, change: impl FnOnce(&mut Self)) -> Self {
        let mut new = self.successor();
        self.fixture.log = Some(Vec::new());
        change(self);
        // A new leader reads the same entries again.
        for _ in 0..2 {
            new.read_log(self.fixture.log.as_ref().unwrap(), self);
        }
        new
    }

    fn losses(&self) -> BTreeMap<LossTopic, (u32, u32)> {
        let counts = &self.fixture.state.lost_sales_search().unwrap().report.as_ref().unwrap().counts;
        counts.iter().map(|(topic, LossCount { repeated, missing })| (*topic, (*repeated, *missing))).collect()
    }

    pub(crate) fn lost_changes(&self) -> Vec<Arc<LostChange>> {
        self.fixture.state.lost_changes().cloned().collect()
    }

    /// The action, the names and the state of each lost change.
    pub(crate) fn listed(&self) -> Vec<(Action, String, LostChangeState)> {
        let names =
            |change: &LostChange| change.people.iter().flat_map(|one| &one.contact).map(|one| &one.name).join(", ");
        self.fixture.state.lost_changes().map(|change| (change.action, names(change), change.state)).collect()
    }

    /// The fields of which a lost change has the values.
    fn values(&self, nth: usize) -> String {
        self.lost_changes()[nth].changes.iter().map(|one| &one.field).join(" ")
    }

    pub(crate) fn decide_change(&mut self, nth: usize, decision: LostChangeDecision) -> Result<(), Rejection> {
        self.apply(DecideLostChange { id: self.lost_changes()[nth].id, decision }.into_command()).map(drop)
    }

    fn consent(&self, is_granted: bool) -> Command {
        let id = self.fixture.state.customer_by_email(SHOP, ADA).unwrap().id;
        let answer =
            ConsentAnswer { channel: Channel::Email, is_granted, wording: "News".into(), source: Source::Staff };
        ChangeCustomer { organization: SHOP, id, change: CustomerChange::Consent(answer) }.into_command()
    }
}

#[test]
fn an_exchange_without_money_is_blocked_and_restored_from_the_log() {
    let (mut old, order) = self_service(4_500, EXCHANGE_RULE);
    let mut new = old.losing(|old| drop(old.change_date(order.id, FRIDAY).unwrap()));
    assert_eq!((new.obstacles(), new.blocked_on_friday(), new.sold()), (vec![None], 2, [2, 0]));
    let id = new.fixture.state.lost_sales().next().unwrap().id;
    new.decide_lost(id, Restore).unwrap();
    assert_eq!((new.obstacles(), new.blocked_on_friday(), new.sold()), (vec![], 0, [0, 2]));
    assert_eq!(new.latest(order.id).tickets, old.latest(order.id).tickets, "the buyer's codes still admit");
}

#[test]
fn the_provider_alone_is_enough_to_restore_a_dearer_exchange() {
    let (mut old, order) = self_service(5_500, EXCHANGE_RULE);
    let mut new = old.successor();
    old.change_date(order.id, FRIDAY).unwrap();
    let paid = old.captured(&old.fixture.state.pending_exchange_order(order.id).unwrap().clone());
    new.read_provider(&paid, &[]);
    assert_eq!((new.obstacles(), new.blocked_on_friday()), (vec![None], 2));
    assert_eq!(new.change_date(order.id, FRIDAY), Err(Conflict::LostExchange.into()), "it would be paid for twice");
    new.decide_lost(paid.order, Restore).unwrap();
    assert_eq!((new.sold(), new.at_provider()), ([0, 2], (2 * TICKET_PRICE + 2_000, 0)));
}

#[test]
fn a_lower_price_is_refunded_once_although_the_buyer_repeats_the_exchange() {
    let (mut old, order) = self_service(3_500, EXCHANGE_RULE);
    let mut new = old.successor();
    old.change_date(order.id, FRIDAY).unwrap();
    let paid = old.sell_by_card(1, &[]);
    // The refund of an earlier version has no contents, so it does not tell of the exchange.
    new.read_provider(&CapturedPayment { order: order.id, ..paid }, &[(2_000, &[])]);
    assert_eq!(new.obstacles(), [Some(Obstacle::AlreadyBooked)]);
    new.change_date(order.id, FRIDAY).unwrap();
    assert_eq!((new.obstacles(), new.sold(), new.at_provider()), (vec![], [0, 2], (2 * TICKET_PRICE - 2_000, 0)));
}

#[test]
fn a_seat_that_becomes_free_is_blocked_for_the_lost_sale_that_wants_it() {
    let mut old = BoxOffice::new();
    let mut new = old.successor();
    let paid = old.sell_by_card(1, &[]);
    let other = new.sell(1, all_by(Cash)).unwrap();
    new.read_provider(&paid, &[]);
    assert_eq!(new.first_seats(), [Sold, Free, Free]);
    new.refund(&other, &[], false).unwrap();
    assert_eq!((new.first_seats(), new.obstacles()), ([Blocked, Free, Free], vec![None]));
}

#[test]
fn an_erasure_and_a_revoked_key_are_repeated_once_and_the_rest_is_listed() {
    let mut old = BoxOffice::new();
    let order = old.sell(1, all_by(Cash)).unwrap();
    let new = old.losing(|old| {
        old.reprice(SHOW, |prices| prices.tiers[0].fees = 0);
        old.apply(EraseBuyer { organization: SHOP, email: ADA.into(), after: OrderId(0) }.into_command()).unwrap();
        old.apply(RevokeApiKey { organization: SHOP, id: KEY }.into_command()).unwrap();
    });
    let state = &new.fixture.state;
    assert_eq!((&*new.latest(order.id).buyer.email, state.customer_count(SHOP)), ("", 0));
    assert!(state.api_key(KEY).is_none());
    let expected = [(LossTopic::Erasures, (1, 0)), (LossTopic::Access, (1, 0)), (LossTopic::Performances, (0, 1))];
    assert_eq!(new.losses(), expected.into());
    let (open, repeated) = (LostChangeState::Open, LostChangeState::Repeated);
    let listed = [(Action::ShowtimeChanged, open), (Action::BuyerErased, repeated), (Action::KeyRevoked, repeated)];
    assert_eq!(new.listed(), listed.map(|(action, state)| (action, String::new(), state)));
    let repriced = &new.lost_changes()[0];
    assert_eq!((repriced.actor, &*repriced.object, repriced.organization), (CLERK, &*SHOW.to_string(), Some(SHOP)));
    assert!(!repriced.changes.is_empty(), "staff see the new values");
}

fn create(office: &mut BoxOffice, name: &str) {
    let emails = [format!("{name}@example.org").into()].into();
    let details = CustomerDetails { name: name.into(), emails, ..CustomerDetails::default() };
    office.apply(CreateCustomer { organization: SHOP, details }.into_command()).unwrap();
}

#[test]
fn a_lost_customer_is_listed_with_all_that_staff_must_enter_again() {
    let new = BoxOffice::new().losing(|old| {
        let [number, salutation, title] = ["17", "Ms", "Dr"].map(|text| Added(Some(text.into())));
        let profile = CustomerProfile { number, salutation, title, ..CustomerProfile::default() }.into();
        let details = CustomerDetails { name: "School".into(), is_institution: true, profile, ..Default::default() };
        old.apply(CreateCustomer { organization: SHOP, details }.into_command()).unwrap();
    });
    assert_eq!(new.values(0), "name institution customer_number salutation customer_title");
}

fn edit(office: &mut BoxOffice, email: &str, change: impl FnOnce(&mut CustomerDetails)) {
    let customer = office.fixture.state.customer_by_email(SHOP, email).unwrap().clone();
    let mut details = customer.details.clone();
    change(&mut details);
    let change = CustomerChange::Edit { expected: customer.version, details };
    office.apply(ChangeCustomer { organization: SHOP, id: customer.id, change }.into_command()).unwrap();
}

#[test]
fn a_lost_household_and_a_lost_merge_name_both_people() {
    let mut old = BoxOffice::new();
    for name in ["ann", "ben", "cem", "dee"] {
        create(&mut old, name);
    }
    let id = |name| old.fixture.state.customer_by_email(SHOP, &format!("{name}@example.org")).unwrap().id;
    let [ben, cem, dee] = ["ben", "cem", "dee"].map(id);
    let new = old.losing(|old| {
        edit(old, "ann@example.org", |details| {
            details.phone = "0172 4444444".into();
            *details.profile.number = Some("17".into());
            *details.profile.household = Some(ben);
        });
        old.apply(ChangeCustomer { organization: SHOP, id: cem, change: CustomerChange::Merge(dee) }.into_command())
            .unwrap();
    });
    let open = LostChangeState::Open;
    assert_eq!(
        new.listed(),
        [
            (Action::CustomerChanged, "ann, ben".to_owned(), open),
            (Action::CustomersMerged, "cem, dee".to_owned(), open)
        ]
    );
    assert_eq!(new.values(0), "phone customer_number household");
    assert_eq!(new.lost_changes()[0].changes[2].after, Some(FieldValue::Text("ben".into())));
}

#[test]
fn a_corrected_address_is_corrected_again() {
    let mut old = BoxOffice::new();
    create(&mut old, "wrong");
    let new = old.losing(|old| {
        edit(old, "wrong@example.org", |details| details.phone = "0172 4444444".into());
        edit(old, "wrong@example.org", |details| details.emails = [ADA.into()].into());
    });
    assert!(new.fixture.state.customer_by_email(SHOP, "wrong@example.org").is_none());
    assert!(new.fixture.state.customer_by_email(SHOP, ADA).is_some());
    assert_eq!(new.lost_changes()[1].state, LostChangeState::Repeated);
}

#[test]
fn a_change_is_named_until_its_person_is_erased_and_is_ticked_off_and_removed() {
    let mut new = BoxOffice::new().losing(|old| {
        for name in ["ben", "cem", "dana"] {
            create(old, name);
        }
        let id = old.fixture.state.customer_by_email(SHOP, "ben@example.org").unwrap().id;
        old.apply(EraseCustomer { organization: SHOP, id }.into_command()).unwrap();
    });
    let names = |office: &BoxOffice| office.listed().into_iter().map(|(_, names, _)| names).collect_vec();
    assert_eq!(names(&new), ["", "cem", "dana"]);
    assert_eq!(new.lost_changes()[2].changes.iter().map(|one| &*one.field).collect_vec(), ["name", "email"]);
    new.apply(EraseBuyer { organization: SHOP, email: "cem@example.org".into(), after: OrderId(0) }.into_command())
        .unwrap();
    let stored = format!("{:?}", new.lost_changes());
    assert!(stored.contains("dana@") && !stored.contains("ben@") && !stored.contains("cem@"), "{stored}");

    for (decision, state) in
        [(LostChangeDecision::Done, LostChangeState::Done), (LostChangeDecision::Reopen, LostChangeState::Open)]
    {
        new.decide_change(2, decision).unwrap();
        assert_eq!(new.listed()[2], (Action::CustomerCreated, "dana".into(), state));
    }
    assert_eq!(new.decide_change(2, LostChangeDecision::Repeat), Err(Conflict::LostChangeNotRepeatable.into()));
    new.advance(LOST_CHANGE_KEPT_MS);
    assert_eq!(new.listed(), []);
}

#[test]
fn without_repeating_an_erasure_is_offered_and_names_nobody() {
    let mut old = BoxOffice::new();
    let order = old.sell(1, all_by(Cash)).unwrap();
    let mut new = old.successor();
    old.fixture.log = Some(Vec::new());
    old.apply(EraseCustomer { organization: SHOP, id: order.customer.unwrap() }.into_command()).unwrap();
    let mut log = lost_log(old.fixture.log.as_ref().unwrap());
    log.repeat_nothing();
    new.read_lost_log(&log, &old);
    assert_eq!(new.listed(), [(Action::CustomerErased, String::new(), LostChangeState::Open)]);
    assert_eq!((&*new.latest(order.id).buyer.email, new.losses()[&LossTopic::Erasures]), (ADA, (0, 1)));
    new.decide_change(0, LostChangeDecision::Repeat).unwrap();
    assert_eq!((&*new.latest(order.id).buyer.email, new.losses()[&LossTopic::Erasures]), ("", (1, 0)));
}

#[test]
fn a_consent_is_offered_unless_it_was_withdrawn_and_lifts_no_later_refusal() {
    let mut old = BoxOffice::new();
    let ada = old.sell(1, all_by(Cash)).unwrap().customer.unwrap();
    let withdrawn = old.clone().losing(|old| {
        for is_granted in [true, false] {
            old.apply(old.consent(is_granted)).unwrap();
        }
    });
    assert_eq!(withdrawn.listed(), [(Action::ConsentRefused, "Ada".into(), LostChangeState::Repeated)]);

    let mut new = old.losing(|old| drop(old.apply(old.consent(true)).unwrap()));
    let mut refused = new.clone();
    refused.advance(1_000);
    refused.apply(refused.consent(false)).unwrap();
    assert_eq!(refused.decide_change(0, LostChangeDecision::Repeat), Err(Conflict::ConsentRequestOutdated.into()));
    new.decide_change(0, LostChangeDecision::Repeat).unwrap();
    assert!(new.fixture.state.may_market(ada, Channel::Email));
}

#[test]
fn a_new_account_is_offered_to_operators_without_another_e_mail() {
    let (link, user) = (LinkId(7), UserId(8));
    let mut new = BoxOffice::new().losing(|old| {
        old.fixture.must(AskLink { id: link, email: ADA.into(), user: None }.into_command());
        old.fixture
            .must(FollowLink { link, user, name: Some("Ada".into()), password: Some("hash".into()) }.into_command());
    });
    assert_eq!(new.listed(), [(Action::AccountCreated, "Ada".into(), LostChangeState::Open)]);
    assert_eq!((new.lost_changes()[0].organization, new.fixture.state.user(user)), (None, None));
    new.decide_change(0, LostChangeDecision::Repeat).unwrap();
    assert_eq!(&*new.fixture.state.user(user).unwrap().email, ADA);
    assert_eq!(new.fixture.state.messages_before(None).count(), 0);
}

#[test]
fn people_keep_their_places_on_a_waitlist() {
    let (fixture, showtime) = waitlist::sold_out();
    let mut new = BoxOffice { fixture, ..BoxOffice::new() }.losing(|old| {
        for number in [2, 1] {
            waitlist::join(&mut old.fixture, number, showtime, waitlist::preferences(1));
        }
    });
    waitlist::refund_seats(&mut new.fixture, &[3]);
    waitlist::advance(&mut new.fixture, 1_000);
    assert_eq!([2, 1].map(|number| waitlist::offered(&new.fixture, number)), [vec![3], vec![]]);
}

#[test]
fn a_return_that_still_stood_is_repeated_also_for_a_lost_order() {
    let mut old = BoxOffice::new();
    let mut order = None;
    let mut new = old.losing(|old| {
        let sold = order.insert(old.sell(2, all_by(Cash)).unwrap());
        for (nth, is_returned) in [(0, true), (1, true), (1, false)] {
            let ticket = sold.tickets[nth].id;
            old.apply(
                SetResale { organization: Some(SHOP), ticket, is_returned, more_tickets: Added(None) }.into_command(),
            )
            .unwrap();
        }
    });
    assert_eq!(new.listed(), [(Action::TicketReturned, "Ada".into(), LostChangeState::Waiting)]);
    new.decide_lost(order.unwrap().id, Restore).unwrap();
    assert_eq!((new.first_seats(), new.listed()[0].2), ([Free, Sold, Free], LostChangeState::Repeated));
}

#[test]
fn a_link_that_staff_have_replaced_stays_ended() {
    let mut old = BoxOffice::new();
    let order = old.sell(1, all_by(Cash)).unwrap();
    let replace = ReplaceLinks { organization: SHOP, of: LinksOf::Order(order.id) };
    let new = old.losing(|old| drop(old.apply(replace.into_command()).unwrap()));
    assert!(!new.latest(order.id).has_first_link());
    assert_eq!(new.latest(order.id).link, old.latest(order.id).link);
}

#[test]
fn a_lost_erasure_of_an_address_spares_a_household_that_the_backup_still_has() {
    let mut old = BoxOffice::new();
    let order = old.sell(1, all_by(Cash)).unwrap();
    let mut details = CustomerDetails { name: "Ben".into(), emails: [ADA.into()].into(), ..CustomerDetails::default() };
    *details.profile.household = *order.customer;
    old.apply(CreateCustomer { organization: SHOP, details }.into_command()).unwrap();
    let ben = old.fixture.state.customers_by_email(SHOP, ADA).last().unwrap().clone();
    let new = old.losing(|old| {
        let change = CustomerChange::Merge(ben.id);
        old.apply(ChangeCustomer { organization: SHOP, id: order.customer.unwrap(), change }.into_command()).unwrap();
        old.apply(EraseBuyer { organization: SHOP, email: ADA.into(), after: OrderId(0) }.into_command()).unwrap();
    });
    assert!(new.fixture.state.customer(ben.id).is_some());
    assert_eq!(new.losses()[&LossTopic::Erasures], (0, 1), "staff are told to erase again");
}

#[test]
fn a_refusal_is_repeated_and_a_consent_is_not() {
    for is_granted in [false, true] {
        let mut old = BoxOffice::new();
        old.sell(1, all_by(Cash)).unwrap();
        old.apply(old.consent(!is_granted)).unwrap();
        let new = old.losing(|old| drop(old.apply(old.consent(is_granted)).unwrap()));
        let state = &new.fixture.state;
        assert!(!state.may_market(state.customer_by_email(SHOP, ADA).unwrap().id, Channel::Email));
        let expected = if is_granted { (LossTopic::Customers, (0, 1)) } else { (LossTopic::Refusals, (1, 0)) };
        assert_eq!(new.losses(), [expected].into());
    }
}

#[test]
fn somebody_who_bought_and_was_erased_after_the_backup_comes_back_without_a_name() {
    let mut old = BoxOffice::new();
    let mut new = old.successor();
    old.fixture.log = Some(Vec::new());
    let paid = old.sell_by_card(1, &[]);
    old.apply(EraseBuyer { organization: SHOP, email: ADA.into(), after: OrderId(0) }.into_command()).unwrap();
    new.read_log(old.fixture.log.as_ref().unwrap(), &old);
    new.read_provider(&paid, &[]);
    new.decide_lost(paid.order, Restore).unwrap();
    assert_eq!((&*new.latest(paid.order).buyer.email, new.fixture.state.customer_count(SHOP)), ("", 0));
}

#[test]
fn the_refunds_of_a_cancelled_date_wait_until_those_that_were_made_are_known() {
    let mut old = BoxOffice::new();
    let paid = old.sell_by_card(1, &[]);
    old.update_showtime(SHOW, |details| details.state = ShowtimeState::Cancelled);
    old.advance(1_000);
    old.apply(
        RefundShowtime { organization: SHOP, showtime: SHOW, keeps_fees: false, reason: "".into() }.into_command(),
    )
    .unwrap();
    for refunds in [&[][..], &[(TICKET_PRICE, &[0][..])]] {
        let mut new = old.successor();
        new.apply(MarkRestored { restored_at_ms: 0, close_sales: true }.into_command()).unwrap();
        new.advance(60_000);
        assert_eq!(new.at_provider(), (TICKET_PRICE, 0));
        new.read_provider(&paid, refunds);
        new.apply(OpenSales.into_command()).unwrap();
        new.advance(1_000);
        assert_eq!(new.at_provider(), if refunds.is_empty() { (TICKET_PRICE, 1) } else { (0, 0) });
    }
}

#[test]
fn a_payment_that_was_under_way_keeps_its_seat_until_sales_are_opened() {
    let mut office = BoxOffice::new();
    let card = office.by_card();
    office.buy_with(1, &[], card).unwrap();
    office.apply(MarkRestored { restored_at_ms: 0, close_sales: true }.into_command()).unwrap();
    office.advance(DAY_MS);
    assert_eq!(office.first_seats()[0], Held);
    office.apply(OpenSales.into_command()).unwrap();
    office.advance(crate::fixture::UNANSWERED_ORDER_MS);
    assert_eq!(office.first_seats()[0], Free);
}

#[test]
fn refunding_a_gift_voucher_of_which_a_part_has_gone_back_empties_it() {
    let mut office = BoxOffice::new();
    office.open_shop();
    let card = office.by_card();
    let bought = office.order_gift("PRESENT", 5_000, card).unwrap();
    let paid = office.captured(&bought);
    let mut new = office.successor();
    new.read_provider(&paid, &[(1_000, &[])]);
    new.refund(&bought, &[], false).unwrap();
    assert_eq!((new.left_on("PRESENT"), new.at_provider(), new.obstacles()), (Some((0, 0)), (4_000, 1), vec![]));
}

#[test]
fn a_lost_payment_that_replaced_a_reversed_one_is_shown_in_full() {
    let mut old = BoxOffice::new();
    let order = old.sell(1, all_by(Invoice)).unwrap().id;
    old.pay_invoice(order, paying(&[(Cash, Some(4_000), "")])).unwrap();
    let mistake = old.fixture.state.postings_of(order).last().unwrap().0;
    let new = old.losing(|old| old.reverse_posting(mistake, Some(paying(&[(Cash, Some(3_000), "")]))).unwrap());
    let sale = new.fixture.state.lost_sale(order).unwrap();
    assert_eq!(new.fixture.state.unbooked_invoice_amount(sale), 3_000);
}

#[test]
fn a_cancelled_reservation_is_cancelled_again_and_staff_enter_a_lost_one_before_sales_open() {
    let until = ReservationEnd::BeforeStart(30);
    let mut old = BoxOffice::new();
    let (link, user) = (LinkId(7), UserId(8));
    old.fixture.must(AskLink { id: link, email: ADA.into(), user: None }.into_command());
    old.fixture.must(FollowLink { link, user, name: Some("Ada".into()), password: Some("hash".into()) }.into_command());
    let reserve = |office: &mut BoxOffice| {
        let hold = office.hold(SHOW, 1);
        office.reserve(hold, until).map(|_| hold).unwrap()
    };
    let cancel = |office: &mut BoxOffice, id| office.apply(ReleaseHold { id, organization: Some(SHOP) }.into_command());
    let first = reserve(&mut old);
    let mut new = old.losing(|old| {
        let [_, passing] = [reserve(old), reserve(old)];
        cancel(old, passing).and_then(|_| cancel(old, first)).unwrap();
    });
    let reserved = (Action::SeatsReserved, "Sedge".into(), LostChangeState::Open);
    assert_eq!(new.listed(), [reserved, (Action::HoldReleased, "Sedge".into(), LostChangeState::Repeated)]);
    assert_eq!((new.first_seats(), new.values(0)), ([Free; 3], "starts_at places valid_until".into()));
    let missing: u32 = new.losses().values().map(|(_, missing)| missing).sum();
    assert_eq!(missing, 1, "the reservation that was made and cancelled is not missing");

    new.apply(MarkRestored { restored_at_ms: 0, close_sales: true }.into_command()).unwrap();
    new.clerk = Actor::User(user);
    let hold = PlaceHold { seats: vec![1], ..empty_hold(new.next_id(), SHOW, PLAN) };
    assert_eq!(new.apply(hold.clone().into_command()), Err(Conflict::SalesClosed.into()), "she is not staff yet");
    let link = LinkId(9);
    let invite =
        Invite { id: link, organization: SHOP, email: ADA.into(), role: Role::BoxOffice, as_operator: Added(None) };
    new.fixture.must(invite.into_command());
    new.fixture.must(FollowLink { link, user, name: None, password: None }.into_command());
    new.apply(hold.clone().into_command()).unwrap();
    new.reserve(hold.id, until).unwrap();
    assert_eq!(new.place_order(vec![hold.id], Pay::Cash).map(drop), Err(Conflict::SalesClosed.into()));
}

#[test]
fn a_lost_block_names_its_seats_and_its_reason() {
    let new = BoxOffice::new().losing(|old| {
        old.block_house_seats(None).unwrap();
        let templates = old.fixture.state.block_templates(SHOW);
        for is_release in [true, false] {
            let change =
                ChangeBlocks { organization: SHOP, showtimes: vec![SHOW], templates: templates.clone(), is_release };
            old.apply(change.into_command()).unwrap();
        }
    });
    assert_eq!(new.values(0), "places reason");
    assert_eq!(new.lost_changes().iter().map(|one| &one.changes).counts().into_values().collect_vec(), [3]);
}
