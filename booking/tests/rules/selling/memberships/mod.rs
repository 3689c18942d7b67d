//! Memberships, and where they meet the other features. A ticket costs 45.00, with a fee of 2.53.

use std::sync::Arc;

use booking::catalogue::prices::calculation::Discount;
use booking::catalogue::prices::{Per, TicketType};
use booking::command::rejection::{Conflict, Violation};
use booking::command::{
    ActivateMembership, CancelOrder, ChangeCustomer, ChangeHold, ChangeMembership, CreateCustomer, CreateVouchers,
    CustomerChange, EraseCustomer, GrantMembership, ImportMembers, LineQuantity, MembershipChange, NewLines,
    NewMembership, PlaceHold, PlaceOrder, RefundOrder, ReleaseHold, Replaced, Reserve, SeatType, SendMemberLink,
    SetScheme,
};
use booking::customers::CustomerDetails;
use booking::customers::importing::RowOutcome;
use booking::finance::books::invoices::TaxRounding;
use booking::finance::books::items::TaxSum;
use booking::finance::books::report::GroupBy;
use booking::ids::{
    CustomerId, EventId, HoldId, MembershipId, MessageId, OrderId, RefundId, SchemeId, ShowtimeId, VoucherId,
};
use booking::limits::DAY_MS;
use booking::messages::MessageKind;
use booking::selling::exchanges::ExchangeRule;
use booking::selling::memberships::benefits::Beneficiary;
use booking::selling::memberships::notices::MemberNews;
use booking::selling::memberships::schemes::{Benefits, SchemeDetails};
use booking::selling::memberships::staff::ImportedMember;
use booking::selling::memberships::{Membership, MembershipState};
use booking::selling::orders::{Buyer, Order, OrderState};
use booking::selling::promo_codes::VoucherDetails;
use booking::selling::reservations::ReservationEnd;
use booking::selling::waitlist::EntryState;
use booking::{Actor, Added, Payload, Rejection, Reply, Resource};

use super::exchanges::{FRIDAY, valid};
use crate::box_office::{BoxOffice, CLERK, PLAN, SHOW, TICKET_PRICE, euros};
use crate::fixture;
use crate::fixture::{EXCHANGE_RULE, MIDNIGHT_MS, SHOP, empty_hold, plain_order};

mod accounting;
mod conditions;
pub(crate) mod periods;
mod presales;
pub(crate) mod terminations;

pub(crate) const FRIENDS: SchemeId = SchemeId(1);
const ACCESS: SchemeId = SchemeId(2);
/// In cents, including 19% VAT.
pub(crate) const PRICE: i64 = 2_380;
/// A fifth off the price, and the fee.
const FRIENDS_TICKET: i64 = TICKET_PRICE - 900;
const JOINING: Beneficiary = Beneficiary { customer: None, joining: Some(FRIENDS) };
const NOBODY: Beneficiary = Beneficiary { customer: None, joining: None };

const fn member(customer: CustomerId) -> Beneficiary {
    Beneficiary { customer: Some(customer), joining: None }
}

fn person(name: &str) -> Buyer {
    Buyer { name: name.into(), email: format!("{name}@example.org").into(), ..Buyer::default() }
}

fn details(name: &str) -> CustomerDetails {
    CustomerDetails { name: name.into(), emails: [person(name).email].into(), ..CustomerDetails::default() }
}

impl BoxOffice {
    /// By default it takes a fifth off two tickets for each performance.
    pub(crate) fn set_scheme(&mut self, id: SchemeId, edit: impl FnOnce(&mut SchemeDetails)) {
        let found = self.fixture.state.scheme(id);
        let (expected, (name, description)) = (found.map(|found| found.version), ("Friends".into(), "".into()));
        let benefits =
            Benefits { discount: Some(Discount::Share(2_000)), tickets_per_showtime: 2, ..Benefits::default() };
        let usual = SchemeDetails {
            name,
            description,
            price: Some(euros(PRICE)),
            vat_rate: 1_900,
            zero_vat_chosen: Added(None),
            months: 12,
            benefits,
            is_offered: true,
        };
        let mut details = found.map_or(usual, |found| found.details.clone());
        edit(&mut details);
        self.apply(SetScheme { id, organization: SHOP, expected, details }.into_command()).unwrap();
    }

    fn with_friends() -> Self {
        let mut office = Self::new();
        office.set_scheme(FRIENDS, |_| {});
        office.change_event(|event| *event.exchanges = Some(ExchangeRule { fee: 0, max: 10, ..EXCHANGE_RULE }));
        office
    }

    fn as_buyer(&mut self, command: impl Payload) -> Result<Reply, Rejection> {
        self.clerk = Actor::Buyer;
        let reply = self.apply(command.into_command());
        self.clerk = CLERK;
        reply
    }

    fn known(&self, name: &str) -> Option<CustomerId> {
        self.fixture.state.customer_by_email(SHOP, &person(name).email).map(|customer| customer.id)
    }

    pub(crate) fn grant(&mut self, name: &str, scheme: SchemeId) -> CustomerId {
        if self.known(name).is_none() {
            self.apply(CreateCustomer { organization: SHOP, details: details(name) }.into_command()).unwrap();
        }
        let (id, customer) = (MembershipId(self.next_id()), self.known(name).unwrap());
        let grant = GrantMembership { id, organization: SHOP, scheme, customer, ends_at_ms: None, language: None };
        self.apply(grant.into_command()).unwrap();
        customer
    }

    fn memberships(&self) -> Vec<Arc<Membership>> {
        self.fixture.state.memberships_of(SHOP, MembershipId(0)).cloned().collect()
    }

    fn wanted_for(&mut self, who: Beneficiary, showtime: ShowtimeId, count: usize) -> PlaceHold {
        let inventory = self.fixture.state.inventory(showtime).unwrap();
        let seats = (0..600).filter(|seat| inventory.is_free(*seat)).take(count).collect();
        PlaceHold { seats, beneficiary: Added(Some(who.into())), ..empty_hold(self.next_id() << 8, showtime, PLAN) }
    }

    /// Returns the hold and its total.
    fn try_hold(&mut self, wanted: PlaceHold) -> Result<(HoldId, i64), Rejection> {
        let id = wanted.id;
        self.as_buyer(wanted).map(|_| (id, self.fixture.state.hold(id).unwrap().places.total()))
    }

    fn hold_for(&mut self, who: Beneficiary, showtime: ShowtimeId, count: usize) -> Result<(HoldId, i64), Rejection> {
        let wanted = self.wanted_for(who, showtime, count);
        self.try_hold(wanted)
    }

    /// Keeps the hold's seats, and returns its new total.
    fn rework(&mut self, id: HoldId, who: Option<Beneficiary>, code: Option<&str>) -> Result<i64, Rejection> {
        let hold = self.fixture.state.hold(id).unwrap();
        let (seats, beneficiary) = (hold.places.seats.iter().map(|one| one.seat).collect(), Added(who.map(Box::new)));
        let wanted =
            PlaceHold { seats, beneficiary, voucher: code.map(Box::from), ..empty_hold(id.0, hold.showtime, PLAN) };
        self.as_buyer(ChangeHold { organization: None, wanted })
            .map(|_| self.fixture.state.hold(id).unwrap().places.total())
    }

    /// `gift` is `None` for an order without a membership.
    fn order_unpaid(&mut self, name: &str, holds: &[HoldId], gift: Option<bool>) -> Result<Arc<Order>, Rejection> {
        let is_current = self.fixture.state.follows(booking::rules_version::TERMINATIONS);
        let message = Added((gift == Some(true) && is_current).then(|| "For you".into()));
        let new = gift.map(|is_gift| NewMembership {
            id: MembershipId(self.next_id()),
            scheme: FRIENDS,
            is_gift,
            message,
            starts_on_request: Added(is_current.then_some(())),
        });
        let lines =
            NewLines { memberships: Vec::from_iter(new), currency: Some(euros(0).currency), ..NewLines::default() };
        let (id, pay) = (OrderId(self.next_id()), self.pay_online());
        self.as_buyer(PlaceOrder {
            lines: Added(Some(lines.into())),
            ..plain_order(id, holds.into(), person(name), pay)
        })?;
        Ok(self.latest(id))
    }

    fn order_paid(&mut self, name: &str, holds: &[HoldId], gift: Option<bool>) -> Arc<Order> {
        let order = self.order_unpaid(name, holds, gift).unwrap();
        self.capture(order.id, order.total.amount).unwrap()
    }

    fn book(&mut self, name: &str, showtime: ShowtimeId, count: usize) -> Arc<Order> {
        let (hold, _) = self.hold_for(member(self.known(name).unwrap()), showtime, count).unwrap();
        self.order_paid(name, &[hold], None)
    }

    fn give_back(&mut self, by: Actor, order: &Order, tickets: &[usize], line: Option<u16>) -> Result<(), Rejection> {
        let (id, tickets) = (RefundId(self.next_id()), tickets.iter().map(|nth| order.tickets[*nth].id).collect());
        let (organization, (reason, gift, donate_to)) = ((by == CLERK).then_some(SHOP), Default::default());
        let lines = Added(line.map(|line| [LineQuantity { line, quantity: None }].into()));
        let refund = RefundOrder {
            id,
            order: order.id,
            organization,
            tickets,
            keeps_fees: false,
            reason,
            gift,
            lines,
            donate_to,
        };
        self.apply(refund.into_command()).map(drop)
    }

    fn difference(&mut self, order: OrderId, to: ShowtimeId) -> i64 {
        let request = self.request(order, to);
        self.fixture
            .state
            .quote_exchange(&request, Actor::Buyer, self.fixture.now_ms)
            .unwrap()
            .exchange
            .amounts
            .difference()
    }

    fn add_promo_code(&mut self, code: &str, edit: impl FnOnce(&mut VoucherDetails)) -> VoucherId {
        let (first, mut details) = (VoucherId(self.next_id()), crate::catalogue::prices::voucher(Discount::Share(1)));
        edit(&mut details);
        self.apply(CreateVouchers { first, organization: SHOP, codes: vec![code.into()], details }.into_command())
            .unwrap();
        first
    }

    fn news(&self) -> Vec<(String, MemberNews)> {
        let about = |message: &Arc<booking::messages::Message>| {
            if let MessageKind::Member(about) = &message.kind {
                Some((message.to.to_string(), about.news))
            } else {
                None
            }
        };
        self.fixture.state.messages_from(MessageId(0)).filter_map(about).collect()
    }
}

#[test]
fn joining_and_its_benefit_are_one_order() {
    let mut office = BoxOffice::with_friends();
    let (hold, total) = office.hold_for(JOINING, SHOW, 3).unwrap();
    assert_eq!(total, 2 * FRIENDS_TICKET + TICKET_PRICE);
    for gift in [None, Some(true)] {
        assert_eq!(office.order_unpaid("ada", &[hold], gift), Err(Violation::JoiningWithoutMembership.into()));
    }
    assert_eq!(office.reserve(hold, ReservationEnd::BeforeStart(60)), Err(Violation::JoiningWithoutMembership.into()));
    assert_eq!(office.rework(hold, Some(NOBODY), None), Ok(3 * TICKET_PRICE));
    assert_eq!(office.rework(hold, Some(JOINING), None), Ok(total));

    let order = office.order_unpaid("ada", &[hold], Some(false)).unwrap();
    let ada = member(office.known("ada").unwrap());
    assert_eq!((order.total.amount, office.hold_for(ada, FRIDAY, 1).unwrap().1), (total + PRICE, TICKET_PRICE));
    office.capture(order.id, order.total.amount).unwrap();
    assert_eq!([SHOW, FRIDAY].map(|id| office.hold_for(ada, id, 1).unwrap().1), [TICKET_PRICE, FRIENDS_TICKET]);
    assert_eq!(office.news(), [("ada@example.org".into(), MemberNews::Card)]);

    let (report, month) = (office.report(GroupBy::Event).total, office.month_figures(office.this_month()));
    assert_eq!((report.takings(), report.memberships, report.discounts), (total + PRICE, PRICE, 1_800));
    assert_eq!(month.memberships(), [TaxSum { rate: 1_900, gross: PRICE, tax: 380 }]);
    office.set_invoicing(TaxRounding::PerTicket);
    office.invoice(order.id, "Firm").unwrap();
    office.give_back(CLERK, &order, &[], Some(0)).unwrap();
    let invoices: Vec<_> = office.fixture.state.invoices_of(order.id).collect();
    assert_eq!(invoices.iter().map(|invoice| invoice.total()).sum::<i64>(), total);
    assert!(invoices.iter().flat_map(|invoice| &invoice.lines).all(|line| line.starts_at_ms >= MIDNIGHT_MS));
}

#[test]
fn uses_are_counted_with_the_hold_and_come_back() {
    let mut office = BoxOffice::with_friends();
    let ada = member(office.grant("ada", FRIENDS));
    assert_eq!(
        [(); 3].map(|()| office.hold_for(ada, SHOW, 1).unwrap().1),
        [FRIENDS_TICKET, FRIENDS_TICKET, TICKET_PRICE]
    );
    office.advance(3_600_000);
    let order = office.book("ada", SHOW, 2);
    assert_eq!(order.total.amount, 2 * FRIENDS_TICKET);

    // Neither a renewal nor joining again as a guest gives more.
    office.grant("ada", FRIENDS);
    assert_eq!(office.hold_for(Beneficiary { joining: Some(FRIENDS), ..ada }, SHOW, 1).unwrap().1, TICKET_PRICE);
    let (hold, _) = office.hold_for(JOINING, SHOW, 1).unwrap();
    assert_eq!(office.order_unpaid("ada", &[hold], Some(false)), Err(Conflict::AllowanceUsed.into()));
    let halves = [(); 2].map(|()| office.hold_for(JOINING, SHOW, 2).unwrap().0);
    assert_eq!(office.order_unpaid("bea", &halves, Some(false)), Err(Conflict::AllowanceUsed.into()));

    office.give_back(CLERK, &order, &[0], None).unwrap();
    assert_eq!(office.hold_for(ada, SHOW, 2).unwrap().1, FRIENDS_TICKET + TICKET_PRICE);
}

#[test]
fn a_late_payment_does_not_exceed_the_allowance() {
    let mut office = BoxOffice::with_friends();
    let ada = member(office.grant("ada", FRIENDS));
    let (hold, _) = office.hold_for(ada, SHOW, 2).unwrap();
    let late = office.order_unpaid("ada", &[hold], None).unwrap();
    office.advance(3 * 3_600_000);
    let wanted = PlaceHold { seats: vec![50], ..office.wanted_for(ada, SHOW, 1) };
    assert_eq!(office.try_hold(wanted).unwrap().1, FRIENDS_TICKET);
    let late = office.capture(late.id, late.total.amount).unwrap();
    assert_eq!((valid(&late).len(), late.refunded_amount()), (0, 2 * FRIENDS_TICKET));
}

#[test]
fn an_unpaid_membership_leaves_nothing_behind() {
    let mut office = BoxOffice::with_friends();
    let order = office.order_unpaid("ada", &[], Some(false)).unwrap();
    assert_eq!(office.memberships()[0].state, MembershipState::Pending);
    let cancel = CancelOrder { order: order.id, organization: Some(SHOP), refund: RefundId(1), reason: "".into() };
    office.apply(cancel.into_command()).unwrap();
    office.advance(3 * 3_600_000);
    assert_eq!((office.memberships(), office.news()), (vec![], vec![]));
}

#[test]
fn a_ticket_gets_its_best_discount_only() {
    let mut office = BoxOffice::with_friends();
    let ada = member(office.grant("ada", FRIENDS));
    for (code, rate) in [("TENTH", 1_000), ("HALF", 5_000)] {
        office.add_promo_code(code, |code| code.discount = Some((Discount::Share(rate), Per::Ticket)));
    }
    let (hold, _) = office.hold_for(ada, SHOW, 3).unwrap();
    assert_eq!(office.rework(hold, None, Some("TENTH")), Ok(2 * FRIENDS_TICKET + TICKET_PRICE - 450));
    assert_eq!(office.rework(hold, None, Some("HALF")), Ok(3 * (TICKET_PRICE - 2_250)));
    assert_eq!(office.hold_for(ada, SHOW, 2).unwrap().1, 2 * FRIENDS_TICKET, "the code has used no allowance");

    office.set_scheme(ACCESS, |scheme| {
        (scheme.price, scheme.benefits.discount) = (None, Some(Discount::Fixed(euros(1_000))));
        (scheme.benefits.tickets_per_showtime, scheme.benefits.waives_fees) = (1, true);
    });
    office.grant("ada", ACCESS);
    assert_eq!(office.hold_for(ada, FRIDAY, 4).unwrap().1, 1_000 + 2 * 3_600 + 4_500);
    assert_eq!(
        office.hold_for(Beneficiary { joining: Some(ACCESS), ..NOBODY }, SHOW, 1),
        Err(Conflict::SchemeNotSold.into())
    );
    office.set_scheme(FRIENDS, |scheme| scheme.benefits.excluded_events = vec![EventId(1)]);
    assert_eq!(office.hold_for(JOINING, SHOW, 1).unwrap().1, TICKET_PRICE);
}

#[test]
fn a_hidden_type_needs_the_allowance_and_follows_an_exchange() {
    let mut office = BoxOffice::with_friends();
    office.set_scheme(FRIENDS, |scheme| scheme.benefits.ticket_types = vec!["friend".into()]);
    for showtime in [SHOW, FRIDAY] {
        office.reprice(showtime, |prices| {
            let named = |id: &str, price| TicketType {
                id: id.into(),
                name: id.into(),
                hidden: id == "friend",
                ..TicketType::unnamed(price)
            };
            prices.tiers[0].types = vec![named("adult", 4_500), named("friend", 2_000)];
        });
    }
    let ada = member(office.grant("ada", FRIENDS));
    let typed = |office: &mut BoxOffice, who, showtime, count| {
        let wanted = office.wanted_for(who, showtime, count);
        PlaceHold {
            types: wanted.seats.iter().map(|&seat| SeatType { seat, ticket_type: "friend".into() }).collect(),
            ..wanted
        }
    };
    for (who, count, refusal) in
        [(NOBODY, 1, Rejection::NotFound(Resource::TicketType)), (ada, 3, Conflict::AllowanceUsed.into())]
    {
        let wanted = typed(&mut office, who, SHOW, count);
        assert_eq!(office.try_hold(wanted), Err(refusal));
    }
    let wanted = typed(&mut office, ada, SHOW, 2);
    let (hold, total) = office.try_hold(wanted).unwrap();
    assert_eq!(total, 2 * 2_253, "no discount comes on top");
    let order = office.order_paid("ada", &[hold], None);

    let mut wanted = typed(&mut office, NOBODY, FRIDAY, 2);
    *wanted.replaces = Some(Replaced { order: order.id, tickets: valid(&order) }.into());
    let holds = vec![office.try_hold(wanted).unwrap().0];
    let request = fixture::exchange(office.next_id(), order.id, valid(&order), holds);
    let other = office.book("ada", FRIDAY, 1);
    assert_eq!(office.exchange(request.clone()), Err(Rejection::NotFound(Resource::TicketType)));
    office.give_back(CLERK, &other, &[0], None).unwrap();
    assert_eq!(office.exchange(request).unwrap().total.amount, total);
}

#[test]
fn an_exchange_keeps_the_discount_until_the_membership_is_refunded() {
    let mut office = BoxOffice::with_friends();
    let (hold, _) = office.hold_for(JOINING, SHOW, 2).unwrap();
    let order = office.order_paid("ada", &[hold], Some(false));
    office.set_scheme(FRIENDS, |scheme| scheme.benefits.discount = Some(Discount::Share(500)));
    assert_eq!(office.difference(order.id, FRIDAY), 0);
    office.book("ada", FRIDAY, 1);
    assert_eq!(office.difference(order.id, FRIDAY), 900, "only one use is left there");

    assert_eq!(office.give_back(Actor::Buyer, &order, &[], Some(0)), Err(Violation::NotRefundable.into()));
    office.give_back(CLERK, &order, &[], Some(0)).unwrap();
    assert_eq!((office.latest(order.id).refunded_amount(), valid(&office.latest(order.id)).len()), (PRICE, 2));
    assert_eq!([SHOW, FRIDAY].map(|to| office.difference(order.id, to)), [1_800, 1_800]);
    assert_eq!(office.hold_for(member(office.known("ada").unwrap()), FRIDAY, 1).unwrap().1, TICKET_PRICE);
}

#[test]
fn a_refund_of_all_tickets_leaves_the_membership() {
    let mut office = BoxOffice::with_friends();
    let (hold, _) = office.hold_for(JOINING, SHOW, 1).unwrap();
    let order = office.order_paid("ada", &[hold], Some(false));
    let order = office.refund_by_buyer(order.id).unwrap();
    assert_eq!((order.state, order.refunded_amount()), (OrderState::PartlyRefunded, FRIENDS_TICKET));
    assert!(office.fixture.state.is_running(&office.memberships()[0], office.fixture.now_ms));
}

#[test]
fn a_companion_is_free_but_never_alone() {
    let mut office = BoxOffice::with_friends();
    office.set_scheme(ACCESS, |scheme| {
        scheme.benefits = Benefits { tickets_per_showtime: 1, has_free_companion: true, ..Benefits::default() };
    });
    let ada = member(office.grant("ada", ACCESS));
    assert_eq!(office.hold_for(ada, SHOW, 1).unwrap().1, TICKET_PRICE);
    let order = office.book("ada", SHOW, 2);
    assert_eq!((order.total.amount, office.hold_for(ada, SHOW, 2).unwrap().1), (TICKET_PRICE, 2 * TICKET_PRICE));
    let free = order.tickets.iter().position(|ticket| ticket.line(&order).unwrap().unit_total() == 0).unwrap();
    assert_eq!(office.give_back(Actor::Buyer, &order, &[1 - free], None), Err(Violation::CompanionAlone.into()));
    let alone = |office: &mut BoxOffice, nth: usize| {
        let (holds, pay) = (vec![office.hold(FRIDAY, 1)], office.pay_online());
        let request = fixture::exchange(office.next_id(), order.id, vec![order.tickets[nth].id], holds);
        let quote = office.fixture.state.quote_exchange(
            &booking::command::ExchangeTickets { pay, ..request },
            Actor::Buyer,
            office.fixture.now_ms,
        );
        quote.map(|quote| quote.exchange.amounts.difference())
    };
    assert_eq!(
        [1 - free, free].map(|nth| alone(&mut office, nth)),
        [Err(Violation::CompanionAlone.into()), Ok(TICKET_PRICE)]
    );
    assert_eq!(office.difference(order.id, FRIDAY), 0);
}

#[test]
fn a_reservation_keeps_a_members_price_when_it_changes_or_moves() {
    let mut office = BoxOffice::with_friends();
    let ada = member(office.grant("ada", FRIENDS));
    let (old, _) = office.hold_for(ada, SHOW, 2).unwrap();
    office.reserve(old, ReservationEnd::BeforeStart(60)).unwrap();
    office.set_scheme(FRIENDS, |scheme| scheme.benefits.discount = None);
    assert_eq!(office.rework(old, None, None), Ok(2 * FRIENDS_TICKET));
    let (hold, (note, customer, more_holds, waiver)) = (office.hold(FRIDAY, 2), Default::default());
    let (buyer, until, moves) = (person("ada"), ReservationEnd::BeforeStart(60), Added(Some(old)));
    office
        .apply(
            Reserve { organization: SHOP, hold, buyer, note, until, customer, more_holds, waiver, moves }
                .into_command(),
        )
        .unwrap();
    assert_eq!(office.rework(hold, None, None), Ok(2 * FRIENDS_TICKET));
    assert_eq!(office.fixture.state.uses_of_membership(office.memberships()[0].id), [(FRIDAY, 2)].into());
}

#[test]
fn a_member_is_reminded_once_and_renews_from_the_old_end() {
    let mut office = BoxOffice::with_friends();
    for name in ["ada", "bea"] {
        office.order_paid(name, &[], Some(false));
    }
    office.advance(330 * DAY_MS);
    office.order_paid("bea", &[], Some(false));
    let [_, old, new] = &office.memberships()[..] else { panic!() };
    assert_eq!((new.starts_at_ms, &new.number), (old.ends_at_ms, &old.number));
    assert_eq!(new.ends_at_ms - new.starts_at_ms, 366 * DAY_MS, "2028 is a leap year");
    let reminded = |office: &BoxOffice| -> Vec<_> {
        office.news().into_iter().filter(|(_, news)| *news == MemberNews::Reminder).map(|(to, _)| to).collect()
    };
    assert_eq!(reminded(&office), [""; 0]);
    for _ in 0..2 {
        office.advance(7 * DAY_MS);
        assert_eq!(reminded(&office), ["ada@example.org"]);
    }
    office.advance(30 * DAY_MS);
    let now_ms = office.fixture.now_ms;
    assert_eq!(
        office.memberships().iter().map(|one| office.fixture.state.is_running(one, now_ms)).collect::<Vec<_>>(),
        [false, false, true]
    );
    assert!(office.fixture.state.next_due_ms().is_none_or(|due_ms| due_ms > now_ms));
}

#[test]
fn a_gift_starts_when_it_is_activated_once() {
    let mut office = BoxOffice::with_friends();
    office.order_paid("ada", &[], Some(true));
    let (id, ada) = (office.memberships()[0].id, member(office.known("ada").unwrap()));
    assert_eq!(office.hold_for(ada, SHOW, 1).unwrap().1, TICKET_PRICE);
    office.advance(20 * DAY_MS);
    office.as_buyer(ActivateMembership { id, member: person("bea") }).unwrap();
    assert_eq!(
        office.as_buyer(ActivateMembership { id, member: person("cy") }),
        Err(Conflict::GiftMembershipUsed.into())
    );
    assert_eq!(
        (office.memberships()[0].starts_at_ms, office.news()),
        (office.fixture.now_ms, vec![("bea@example.org".into(), MemberNews::Card)])
    );
    assert_eq!(office.fixture.state.gift_message(&office.memberships()[0]), Some("For you"));
    office.apply(EraseCustomer { organization: SHOP, id: ada.customer.unwrap() }.into_command()).unwrap();
    office.advance(1);
    assert_eq!(office.fixture.state.gift_message(&office.memberships()[0]), None);
    assert_eq!(office.book("bea", SHOW, 1).total.amount, FRIENDS_TICKET);
}

#[test]
fn a_membership_follows_a_merge_and_ends_with_an_erasure() {
    let mut office = BoxOffice::with_friends();
    let (ada, bea) = (office.grant("ada", FRIENDS), office.order_paid("bea", &[], Some(true)).customer.unwrap());
    for (change, price) in [(CustomerChange::Merge(ada), FRIENDS_TICKET), (CustomerChange::Unmerge(ada), TICKET_PRICE)]
    {
        office.apply(ChangeCustomer { organization: SHOP, id: bea, change }.into_command()).unwrap();
        assert_eq!(office.hold_for(member(bea), SHOW, 1).unwrap().1, price);
    }
    let id = office.memberships()[0].id;
    for (change, price) in [(MembershipChange::End, TICKET_PRICE), (MembershipChange::Reinstate, FRIENDS_TICKET)] {
        office.apply(ChangeMembership { organization: SHOP, id, change }.into_command()).unwrap();
        assert_eq!(office.hold_for(member(ada), FRIDAY, 1).unwrap().1, price);
    }
    for name in ["ada"; 5].into_iter().chain(["bea", "cy"]) {
        office
            .as_buyer(SendMemberLink { organization: SHOP, email: person(name).email, language: None, showtime: None })
            .unwrap();
    }
    assert_eq!(office.news().into_iter().map(|(to, _)| to).collect::<Vec<_>>(), ["ada@example.org"; 4]);
    office.apply(EraseCustomer { organization: SHOP, id: ada }.into_command()).unwrap();
    let erased = &office.memberships()[0];
    assert_eq!((erased.customer, &*erased.number, erased.is_withdrawn()), (None, "", true));
    assert_eq!((office.known("ada"), office.news()), (None, vec![]));
}

#[test]
fn members_are_imported_silently_and_only_once() {
    let mut office = BoxOffice::with_friends();
    let row = |name, number: &str, days: u64| {
        let ends_at_ms = (MIDNIGHT_MS - 50 * DAY_MS + days * DAY_MS).next_multiple_of(DAY_MS);
        ImportedMember {
            details: details(name),
            number: number.into(),
            ends_at_ms,
            language: None,
            is_by_name: Added(None),
        }
    };
    let rows = vec![
        row("ada", "F-1", 60),
        row("bea", "", 10),
        row("cy", "f 1", 90),
        row("ada", "F-2", 60),
        row("di", "", 900),
    ];
    let mut import = || {
        let import = ImportMembers { organization: SHOP, scheme: FRIENDS, rows: rows.clone() };
        let Ok(Reply::ImportedCustomers(outcomes)) = office.apply(import.into_command()) else { panic!() };
        let letter = |outcome: &RowOutcome| match outcome {
            RowOutcome::Created(_) | RowOutcome::Housemate(_) | RowOutcome::Completed(_) => '+',
            RowOutcome::Unchanged(_) => '=',
            RowOutcome::Refused(_) => '!',
        };
        outcomes.iter().map(letter).collect::<String>()
    };
    assert_eq!([import(), import()], ["++!!+", "==!!="]);
    office.advance(1_000);
    let prices =
        ["ada", "bea", "di"].map(|name| office.hold_for(member(office.known(name).unwrap()), SHOW, 1).unwrap().1);
    assert_eq!(
        (prices, office.news(), office.known("cy")),
        ([FRIENDS_TICKET, TICKET_PRICE, FRIENDS_TICKET], vec![], None)
    );
}

#[test]
fn an_offer_from_the_waitlist_has_a_members_price() {
    let mut office = BoxOffice::with_friends();
    office.grant("1", FRIENDS);
    office.update_showtime(SHOW, |details| details.max_places_per_order = 100);
    let holds = [(); 6].map(|()| office.hold(SHOW, 100));
    for entry in [1, 2] {
        super::waitlist::join(&mut office.fixture, entry, SHOW, super::waitlist::preferences(3));
    }
    office.apply(ReleaseHold { id: holds[0], organization: Some(SHOP) }.into_command()).unwrap();
    let offers = [1, 2].map(|entry| {
        let EntryState::Offered(hold) = super::waitlist::entry_state(&office.fixture, entry) else { panic!() };
        hold
    });
    let totals = offers.map(|id| office.fixture.state.hold(id).unwrap().places.total());
    assert_eq!(totals, [2 * FRIENDS_TICKET + TICKET_PRICE, 3 * TICKET_PRICE]);
    assert_eq!(office.order_paid("1", &offers[..1], None).total.amount, totals[0]);
    assert_eq!(office.fixture.state.uses_of_membership(office.memberships()[0].id), [(SHOW, 2)].into());
}
