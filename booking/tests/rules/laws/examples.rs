//! Single cases of the laws. Amounts are in euros.

use booking::Added;
use booking::catalogue::prices::calculation::Discount::{Amount, Fixed, Share};
use booking::catalogue::prices::reductions::Reason;
use booking::catalogue::prices::terms::CapReason;
use booking::catalogue::prices::{Fee, FeeAmount, Per, Prices};
use booking::command::rejection::{Conflict, Violation};
use booking::command::{ChangeHold, ExchangeTickets, LostSaleDecision, PlaceHold, SetResale, UpdateVoucher};
use booking::finance::books::report::{GroupBy, RowKey};
use booking::finance::lost_sales::contents::OrderContents;
use booking::ids::{HoldId, OrderId, TicketId, VoucherId};
use booking::selling::exchanges::{ExchangeRule, ExchangeSearch, LowerPrice, ProposedPlaces};
use booking::selling::orders::Waiver;
use booking::selling::promo_codes::VoucherDetails;
use booking::{Actor, Command, RULES_VERSION, Rejection, Resource};

use super::{ADULT, CHILD, CLUB, DATES, FREE_EXCHANGES, House, Kind, SEATED, STANDING, showtime};
use crate::box_office::{CLERK, euros};
use crate::fixture;
use crate::fixture::SHOP;
use crate::selling::exchanges::valid;

const SEAT: Kind = (SEATED, ADULT);
const PIT: Kind = (STANDING, ADULT);
const KID: Kind = (SEATED, CHILD);
const CODE: Option<&str> = Some("CODE");

fn whole_euros(cents: i64) -> i64 {
    assert_eq!(cents % 100, 0, "{cents}");
    cents / 100
}

/// `adults` has the prices of both bands for each date. A child pays 16, and a member of the club 20.
fn house_under(rules: u32, adults: &[[i64; 2]]) -> House {
    House::new(rules, |date, (band, ticket_type)| 100 * [adults[date % adults.len()][band], 16, 20][ticket_type])
}

fn house(adults: &[[i64; 2]]) -> House {
    house_under(RULES_VERSION, adults)
}

impl House {
    fn held(&mut self, by: Actor, date: usize, kinds: &[Kind], code: Option<&str>) -> Result<HoldId, Rejection> {
        let wanted = self.wanted(date, kinds, code);
        self.hold(by, wanted)
    }

    fn buy(&mut self, date: usize, kinds: &[Kind], code: Option<&str>) -> Result<OrderId, Rejection> {
        let hold = self.held(Actor::Buyer, date, kinds, code)?;
        self.order(Actor::Buyer, 0, vec![hold], None)
    }

    fn tickets(&self, order: OrderId) -> Vec<TicketId> {
        valid(&self.office.latest(order))
    }

    /// Asks to exchange the oldest valid tickets.
    fn ask(
        &mut self,
        by: Actor,
        order: OrderId,
        date: usize,
        kinds: &[Kind],
        code: Option<&str>,
    ) -> Result<ExchangeTickets, Rejection> {
        let wanted = self.wanted(date, kinds, code);
        self.request(by, order, &self.tickets(order)[..kinds.len()], wanted)
    }

    /// Returns what the order costs afterwards.
    fn settle(&mut self, request: ExchangeTickets) -> Result<i64, Rejection> {
        let order = request.order;
        self.apply(request.staff.map_or(Actor::Buyer, |_| CLERK), request)?;
        self.pay_difference(order);
        Ok(whole_euros(self.paid(order)))
    }

    fn swap(&mut self, order: OrderId, date: usize, kinds: &[Kind], code: Option<&str>) -> Result<i64, Rejection> {
        self.ask(Actor::Buyer, order, date, kinds, code).and_then(|request| self.settle(request))
    }

    fn refund(&mut self, order: OrderId, positions: &[usize]) -> i64 {
        let (before, all) = (self.paid(order), self.tickets(order));
        let request =
            self.refund_request(Actor::Buyer, order, &positions.iter().map(|nth| all[*nth]).collect::<Vec<_>>());
        self.apply(Actor::Buyer, request).unwrap();
        whole_euros(before - self.paid(order))
    }

    fn reprice_all(&mut self, change: impl Fn(&mut Prices)) {
        (0..DATES).for_each(|date| self.office.reprice(showtime(date), &change));
    }

    fn edit_code(&mut self, id: VoucherId, basis_points: u32) {
        let voucher = self.state().voucher(id).unwrap();
        let details =
            VoucherDetails { discount: Some((Share(basis_points), Per::Ticket)), ..(*voucher.details).clone() };
        self.apply(CLERK, UpdateVoucher { organization: SHOP, id, expected: voucher.version, details: details.into() })
            .unwrap();
    }

    fn proposed_difference(&self, order: OrderId, date: usize) -> Option<i64> {
        let (state, tickets) = (self.state(), self.tickets(order));
        let search = ExchangeSearch::new(state, state.order(order)?, &tickets, false, state.now_ms()).unwrap();
        let proposed = search.propose(state.showtime(showtime(date))?);
        if let ProposedPlaces::Found { difference, .. } = proposed { Some(difference) } else { None }
    }

    fn upgrade(&mut self) {
        self.office.fixture.must(Command::RaiseRulesVersion(RULES_VERSION));
    }
}

#[test]
fn a_voucher_gives_the_new_ticket_what_it_would_give_in_a_sale() {
    let cases = [
        (Share(5_000), 100, 40, SEAT, 20),
        (Share(5_000), 40, 100, SEAT, 50),
        (Share(5_000), 40, 20, SEAT, 10),
        (Share(5_000), 40, 60, SEAT, 30),
        (Share(5_000), 40, 40, KID, 8),
        (Fixed(euros(2_500)), 100, 40, SEAT, 25),
        (Amount(euros(3_000)), 20, 100, SEAT, 70),
    ];
    for (discount, from, to, kind, expected) in cases {
        for (sold_under, per) in
            [10, RULES_VERSION].into_iter().flat_map(|rules| [(rules, Per::Ticket), (rules, Per::Order)])
        {
            let mut house = house_under(sold_under, &[[from; 2], [to; 2]]);
            let code = house.add_code("CODE", Some((discount, per)), |code| code.max_uses = Some(1));
            let order = house.buy(0, &[SEAT], CODE).unwrap();
            house.upgrade();
            assert_eq!(house.swap(order, 1, &[kind], None), Ok(expected), "{discount:?} per {per:?}");
            assert_eq!(house.office.report(GroupBy::Voucher).rows[&RowKey::Voucher(code)].takings(), expected * 100);
        }
    }
}

#[test]
fn a_percentage_applies_to_the_new_price_and_not_to_its_fee() {
    let mut house = house(&[[65, 26]]);
    house.reprice_all(|prices| prices.tiers.iter_mut().for_each(|tier| tier.fees = 150));
    house.add_code("CODE", Some((Share(5_000), Per::Ticket)), |_| {});
    let order = house.buy(0, &[SEAT; 2], CODE).unwrap();
    assert_eq!(house.swap(order, 0, &[PIT; 2], None), Ok(29));
}

#[test]
fn a_voucher_keeps_its_rule_and_counts_only_where_it_is_valid() {
    for sold_under in [10, RULES_VERSION] {
        let mut house = house_under(sold_under, &[[100, 40]]);
        let code =
            house.add_code("CODE", Some((Share(5_000), Per::Ticket)), |code| code.scope.showtimes = vec![showtime(0)]);
        let order = house.buy(0, &[SEAT], CODE).unwrap();
        house.edit_code(code, 9_000);
        house.upgrade();
        assert_eq!([1, 0].map(|date| house.swap(order, date, &[PIT], None)), [Ok(40), Ok(20)]);
    }
}

#[test]
fn a_ticket_that_rules_10_made_free_keeps_its_amount_until_it_is_exchanged_again() {
    let mut house = house_under(10, &[[100, 40]]);
    house.add_code("CODE", Some((Share(5_000), Per::Ticket)), |_| {});
    let order = house.buy(0, &[SEAT], CODE).unwrap();
    assert_eq!(house.swap(order, 0, &[PIT], None), Ok(0));
    house.upgrade();
    assert!(house.office.latest(order).parts[1].places.reductions().eq([(Reason::Unknown, 4_000)]));
    assert_eq!([0, 1].map(|date| house.swap(order, date, &[PIT], None)), [Ok(0), Ok(20)]);
}

#[test]
fn a_voucher_counts_once_for_the_whole_order() {
    for (discount, per, max_tickets, expected) in [
        (Amount(euros(2_000)), Per::Order, None, 70),
        (Fixed(euros(5_000)), Per::Order, None, 50),
        (Share(10_000), Per::Ticket, Some(1), 60),
    ] {
        let mut house = house(&[[30, 30]]);
        let code = house.add_code("CODE", Some((discount, per)), |code| code.max_tickets = max_tickets);
        let order = house.buy(0, &[SEAT, SEAT, PIT], CODE).unwrap();
        for kinds in [&[SEAT][..], &[SEAT], &[PIT], &[PIT], &[SEAT, SEAT, PIT]] {
            assert_eq!(house.swap(order, 1, kinds, CODE), Ok(expected), "{discount:?}");
        }
        assert_eq!(house.state().voucher(code).unwrap().ordered, 1);
    }
}

#[test]
fn an_order_that_is_restored_from_its_payment_keeps_its_voucher() {
    for is_shortened in [false, true] {
        let mut old = house(&[[100, 40]]);
        old.add_code("CODE", Some((Share(5_000), Per::Ticket)), |_| {});
        let (mut new, id) = (House { office: old.office.successor(), ..old.clone() }, OrderId(1));
        let (hold, pay) = (old.held(Actor::Buyer, 0, &[SEAT], CODE).unwrap(), old.office.pay_online());
        old.apply(Actor::Buyer, fixture::plain_order(id, vec![hold], super::buyer(0), pay)).unwrap();
        let mut paid = old.office.captured(&old.office.latest(id));
        if is_shortened {
            *paid.reference.contents = paid.reference.contents.take().map(OrderContents::without_terms);
        }
        new.office.read_provider(&paid, &[]);
        new.office.decide_lost(id, LostSaleDecision::Restore).unwrap();
        assert_eq!(new.swap(id, 1, &[PIT], None), Ok(20));
    }
}

#[test]
fn one_price_for_all_tickets_stays_when_one_of_them_becomes_cheap() {
    let mut house = house(&[[100, 20]]);
    house.add_code("CODE", Some((Fixed(euros(9_000)), Per::Order)), |_| {});
    let order = house.buy(0, &[SEAT; 2], CODE).unwrap();
    assert_eq!([PIT, SEAT, SEAT, PIT].map(|kind| house.swap(order, 1, &[kind], None).unwrap()), [90; 4]);
    assert_eq!(house.refund(order, &[0, 1]), 90);
}

#[test]
fn one_price_for_all_tickets_is_due_again_after_a_called_off_ticket_was_cheap_for_a_while() {
    let mut house = house(&[[100, 20], [100, 20]]);
    house.add_code("CODE", Some((Fixed(euros(9_000)), Per::Order)), |_| {});
    let order = house.buy(0, &[SEAT; 2], CODE).unwrap();
    house.cancel(0, true);
    assert_eq!(house.swap(order, 1, &[PIT], None), Ok(45 + 20));
    let (ticket, seat) = (*house.tickets(order).last().unwrap(), house.wanted(1, &[SEAT], None));
    let request = house.request(Actor::Buyer, order, &[ticket], seat).unwrap();
    assert_eq!(house.settle(request), Ok(90));
}

#[test]
fn a_second_voucher_replaces_the_first() {
    let mut house = house(&[[100, 40]]);
    house.add_code("CODE", Some((Share(5_000), Per::Ticket)), |_| {});
    house.add_code("CLUB", None, |code| code.unlocks = true);
    let order = house.buy(0, &[SEAT], CODE).unwrap();
    assert_eq!(house.swap(order, 0, &[(SEATED, CLUB)], Some("CLUB")), Ok(20));
}

#[test]
fn tickets_in_an_area_keep_their_own_terms_when_their_types_change() {
    let mut house = house(&[[40, 40]]);
    house.add_code("CODE", Some((Share(10_000), Per::Ticket)), |code| code.max_tickets = Some(1));
    let order = house.buy(0, &[PIT, PIT, (STANDING, CHILD)], CODE).unwrap();
    let ticket_types =
        [(1, "child"), (2, "adult"), (0, "child")].map(|(nth, new)| (house.tickets(order)[nth], new.into())).into();
    assert_eq!(
        house.settle(ExchangeTickets { ticket_types, ..fixture::exchange(9_000, order, vec![], vec![]) }),
        Ok(16 + 40)
    );
}

#[test]
fn a_promised_price_is_recorded_as_a_gift_and_never_becomes_money() {
    let mut house = house(&[[40, 0], [80, 0], [40, 0]]);
    let code = house.add_code("CODE", Some((Amount(euros(100)), Per::Ticket)), |_| {});
    let order = house.buy(0, &[SEAT], CODE).unwrap();
    house.cancel(0, true);
    assert_eq!([1, 1, 2].map(|date| house.swap(order, date, &[SEAT], None).unwrap()), [39; 3]);
    let reasons = [(Reason::Code(code), 100), (Reason::Cap(CapReason::PricePromise), 4_000)];
    assert!(house.office.latest(order).parts[2].places.reductions().eq(reasons));
}

#[test]
fn each_ticket_has_its_own_promised_price() {
    let mut one = house(&[[40, 40], [60, 30]]);
    let order = one.buy(0, &[SEAT; 3], None).unwrap();
    one.cancel(0, true);
    assert_eq!(one.swap(order, 1, &[SEAT, SEAT, PIT], None), Ok(110));

    for (second, fee) in [(20, 0), (0, 0), (0, 200)] {
        let mut house = house(&[[80, second], [80, 60]]);
        house.office.reprice(showtime(1), |prices| prices.tiers[STANDING].fees = fee);
        let order = house.buy(0, &[SEAT, PIT], None).unwrap();
        house.cancel(0, true);
        assert_eq!(house.swap(order, 1, &[SEAT, PIT], None), Ok(80 + second));
        assert_eq!(house.refund(order, &[1]), second);
    }
}

#[test]
fn a_cancelled_date_returns_its_fees_per_order() {
    let mut house = house(&[[60, 0], [40, 0]]);
    house.reprice_all(|prices| {
        prices.fees.push(Fee { name: "Fee".into(), amount: FeeAmount::Share(1_000), per: Per::Order });
    });
    let holds =
        [(0, &[SEAT; 2][..]), (1, &[SEAT])].map(|(date, kinds)| house.held(Actor::Buyer, date, kinds, None).unwrap());
    let order = house.order(Actor::Buyer, 0, holds.into(), None).unwrap();
    house.cancel(0, true);
    assert_eq!(house.clone().refund(order, &[0, 1]), 132);
    assert_eq!([house.refund(order, &[0]), house.refund(order, &[0])], [66, 66]);
    assert_eq!(house.office.report(GroupBy::Showtime).rows[&RowKey::Showtime(showtime(0))].takings(), 0);
    assert_eq!(house.refund(order, &[0]), 44);
}

#[test]
fn a_cancelled_date_returns_the_difference_that_was_kept() {
    let mut house = house(&[[60, 0], [40, 0]]);
    house.office.change_event(|event| event.exchanges.as_mut().unwrap().lower_price = LowerPrice::Keep);
    let order = house.buy(0, &[SEAT; 2], None).unwrap();
    assert_eq!(house.swap(order, 1, &[SEAT], None), Ok(120));
    house.cancel(1, true);
    assert_eq!([house.refund(order, &[1]), house.refund(order, &[0])], [60, 60]);
}

#[test]
fn a_cancellation_without_a_choice_costs_no_fee_and_keeps_nothing() {
    let mut house = house(&[[60, 0], [40, 0]]);
    house.reprice_all(|prices| prices.tiers[SEATED].fees = 500);
    house.office.change_event(|event| {
        *event.exchanges = Some(ExchangeRule { free: 0, fee: 300, lower_price: LowerPrice::Keep, ..FREE_EXCHANGES });
        event.refunds.as_mut().unwrap().keeps_fees = true;
    });
    let order = house.buy(0, &[SEAT; 3], None).unwrap();
    house.cancel(0, false);
    assert_eq!(house.swap(order, 1, &[SEAT], None), Ok(65 + 65 + 45));
    assert_eq!([house.refund(order, &[0]), house.refund(order, &[0, 1])], [65, 65 + 40]);
}

#[test]
fn a_hidden_type_follows_its_own_ticket_and_no_other() {
    let (mut house, club) = (house(&[[50, 50]]), (SEATED, CLUB));
    house.add_code("CODE", None, |code| {
        (code.unlocks, code.max_uses, code.scope.showtimes) = (true, Some(1), vec![showtime(0)]);
    });
    let order = house.buy(0, &[club, SEAT], CODE).unwrap();
    let refused = Err(Rejection::NotFound(Resource::TicketType));
    assert_eq!(house.swap(order, 1, &[club], None), refused);
    house.cancel(0, true);
    assert_eq!(house.proposed_difference(order, 1), Some(0));
    assert_eq!(house.swap(order, 1, &[club, club], None), refused);
    let request = house.ask(Actor::Buyer, order, 1, &[club], None).unwrap();
    assert_eq!(house.order(Actor::Buyer, 1, request.holds.clone(), None), Err(Violation::HoldForExchange.into()));
    assert_eq!(house.settle(request), Ok(70));
}

#[test]
fn limits_count_returned_tickets_and_unpaid_exchanges() {
    let mut house = house(&[[40, 40], [60, 60], [60, 60]]);
    house.add_code("CODE", Some((Share(1_000), Per::Ticket)), |code| code.max_uses_per_buyer = Some(1));
    house.office.update_showtime(showtime(1), |details| details.max_places_per_buyer = Some(2));
    let [first, second] = [(); 2].map(|()| house.buy(0, &[SEAT; 2], None).unwrap());
    let unpaid = house.ask(Actor::Buyer, first, 1, &[SEAT; 2], CODE).unwrap();
    house.apply(Actor::Buyer, unpaid).unwrap();
    let too_many = Rejection::TooManyForBuyer { showtime: showtime(1), max: 2, has: 2 };
    assert_eq!(house.swap(second, 1, &[SEAT; 2], None), Err(too_many.clone()));
    assert_eq!(house.swap(second, 2, &[SEAT; 2], CODE), Err(Rejection::VoucherUsedUp { by_buyer: true }));
    assert_eq!(house.swap(first, 1, &[SEAT; 2], CODE), Ok(108), "a second attempt replaces the first");
    for ticket in house.tickets(first) {
        house
            .apply(CLERK, SetResale { organization: Some(SHOP), ticket, is_returned: true, more_tickets: Added(None) })
            .unwrap();
    }
    assert_eq!(house.buy(1, &[SEAT; 2], None), Err(too_many));
}

#[test]
fn a_late_payment_does_not_exceed_the_limit_for_each_buyer() {
    let mut house = house(&[[40, 40]]);
    house.office.update_showtime(showtime(0), |details| details.max_places_per_buyer = Some(2));
    let (hold, pay) = (house.held(Actor::Buyer, 0, &[SEAT; 2], None).unwrap(), house.office.pay_online());
    house.apply(Actor::Buyer, fixture::plain_order(OrderId(1), vec![hold], super::buyer(0), pay)).unwrap();
    house.office.advance(3_600_000);
    house.buy(0, &[SEAT], None).unwrap();
    assert_eq!(house.office.capture(OrderId(1), 8_000).unwrap().refunded_amount(), 8_000);
}

#[test]
fn tickets_that_are_given_up_do_not_count_against_a_quota() {
    let mut house = house(&[[40, 40]]);
    house.reprice_all(|prices| prices.tiers.iter_mut().for_each(|tier| *tier.types[CHILD].quota = Some(1)));
    let order = house.buy(0, &[SEAT, KID], None).unwrap();
    let ticket_types = house.tickets(order).into_iter().zip(["child".into(), "adult".into()]).collect();
    assert_eq!(
        house.settle(ExchangeTickets { ticket_types, ..fixture::exchange(9_000, order, vec![], vec![]) }),
        Ok(56)
    );
    assert_eq!(house.proposed_difference(order, 0), Some(0));
    let request = house.ask(Actor::Buyer, order, 0, &[KID], None).unwrap();
    let for_the_adult = ExchangeTickets { tickets: vec![house.tickets(order)[1]], ..request.clone() };
    assert_eq!(house.settle(for_the_adult), Err(Conflict::QuotaExceeded { name: "child".into(), left: 0 }.into()));
    assert_eq!(house.settle(request), Ok(56));
}

#[test]
fn limits_per_order_count_all_bands_and_the_tickets_that_stay() {
    let (mut house, standing_kid) = (house(&[[40, 40]]), (STANDING, CHILD));
    house.reprice_all(|prices| prices.tiers.iter_mut().for_each(|tier| tier.types[CHILD].max_per_order = 2));
    let too_many = |wanted| Violation::TicketTypeQuantity { id: "child".into(), min: 1, max: 2, wanted }.into();
    assert_eq!(house.buy(0, &[KID, KID, standing_kid, standing_kid], None), Err(too_many(4)));
    let holds = [KID, standing_kid].map(|kind| house.held(Actor::Buyer, 0, &[kind; 2], None).unwrap());
    assert_eq!(house.order(Actor::Buyer, 0, holds.into(), None), Err(too_many(4)));
    let order = house.buy(0, &[SEAT, SEAT, KID, KID], None).unwrap();
    assert_eq!(house.swap(order, 0, &[standing_kid], None), Err(too_many(3)));
    house.office.update_showtime(showtime(1), |details| details.max_places_per_order = 2);
    house.swap(order, 1, &[SEAT; 2], None).unwrap();
    assert_eq!(house.swap(order, 1, &[KID; 2], None), Err(Rejection::TooManyPlaces { max: 2 }));
}

/// Pupils pay 15, or 8 on the third date, and four teachers go free. The fee of 1.50 is waived.
fn school(rules: u32, pupils: usize) -> (House, Vec<Kind>, Option<Waiver>) {
    let mut house = House::new(rules, |date, (band, ticket_type)| match (ticket_type, band, date) {
        (CHILD, SEATED, 2) => 800,
        (CHILD, SEATED, _) => 1_500,
        _ => 3_000,
    });
    house.reprice_all(|prices| prices.tiers.iter_mut().for_each(|tier| tier.fees = 150));
    let waiver = Waiver { reason: "School".into(), free_places: 4, waives_fees: true };
    (house, [vec![SEAT; 4], vec![KID; pupils]].concat(), Some(waiver))
}

#[test]
fn a_group_keeps_its_terms_in_an_exchange() {
    for sold_under in [10, RULES_VERSION] {
        let (mut house, kinds, waiver) = school(sold_under, 49);
        let hold = house.held(CLERK, 0, &kinds, None).unwrap();
        let id = house.order(CLERK, 0, vec![hold], waiver).unwrap();
        house.upgrade();
        for (date, waives_difference, expected) in [(1, false, 735), (2, false, 392), (3, true, 392)] {
            let mut request = house.ask(CLERK, id, date, &kinds, None).unwrap();
            request.staff.as_mut().unwrap().waives_difference = waives_difference;
            assert_eq!(house.settle(request), Ok(expected));
            let order = house.office.latest(id);
            assert_eq!(order.valid_tickets_at(showtime(date)).filter(|ticket| order.is_comp(ticket)).count(), 4);
            assert_eq!([0, 4].map(|nth| house.clone().refund(id, &[nth])), [0, expected / 49]);
        }
        assert_eq!(house.swap(id, 3, &[PIT], None), Ok(392 + 30), "a free place is free only in its band");
    }
}

#[test]
fn a_reservation_keeps_its_terms_when_it_shrinks_moves_and_is_collected() {
    let (mut house, kinds, waiver) = school(RULES_VERSION, 60);
    let total = |house: &House, hold| whole_euros(house.state().hold(hold).unwrap().places.total());
    let hold = house.held(CLERK, 0, &kinds, None).unwrap();
    for waiver in [waiver.clone(), None] {
        house.apply(CLERK, house.reservation(hold, waiver)).unwrap();
        assert_eq!(total(&house, hold), 900);
    }
    let mut without = house.clone();
    without.apply(CLERK, house.reservation(hold, Some(Waiver::default()))).unwrap();
    assert_eq!(total(&without, hold), 1_116);

    let wanted = PlaceHold { id: hold, ..house.wanted(0, &kinds[..10], None) };
    let by_token = ChangeHold { organization: None, wanted };
    assert_eq!(house.apply(Actor::Buyer, by_token.clone()), Err(Violation::WaiverNeedsDesk.into()));
    house.apply(CLERK, by_token).unwrap();
    assert_eq!(total(&house, hold), 90);

    let matinee = house.held(CLERK, 2, &kinds[..10], None).unwrap();
    let mut moved = house.reservation(matinee, None);
    *moved.moves = Some(hold);
    assert_eq!(house.state().quote_reservation(&moved, house.state().now_ms()).unwrap().total.amount, 4_800);
    house.apply(CLERK, moved).unwrap();
    assert_eq!(house.state().active_holds(showtime(0)).count(), 0);
    let order = house.order(CLERK, 0, vec![matinee], None).unwrap();
    assert_eq!((house.paid(order), house.office.latest(order).waiver.as_deref()), (4_800, waiver.as_ref()));
}

#[test]
fn a_reservation_covers_the_whole_sale_or_nothing() {
    let (mut house, kinds, waiver) = school(RULES_VERSION, 2);
    let code = house.add_code("CODE", Some((Share(2_000), Per::Ticket)), |code| code.max_uses = Some(1));
    let [first, second, cancelled, matinee] = [(0, CODE), (1, None), (3, None), (2, None)]
        .map(|(date, code)| house.held(CLERK, date, &kinds[2..], code).unwrap());
    house.cancel(3, false);
    let mut sale = house.reservation(first, waiver);
    *sale.more_holds = Some(vec![second, cancelled]);
    assert!(house.apply(CLERK, sale.clone()).is_err() && house.state().reservation(first).is_none());
    *sale.more_holds = Some(vec![second]);
    house.apply(CLERK, sale).unwrap();
    house.edit_code(code, 9_000);
    let mut moved = house.reservation(matinee, None);
    *moved.moves = Some(first);
    house.apply(CLERK, moved).unwrap();
    assert!(house.state().reserved_with(house.state().reservation(second).unwrap()).eq([matinee]));
    let order = house.order(CLERK, 0, vec![matinee, second], None).unwrap();
    assert_eq!(house.paid(order), 2 * 640 + 2 * 1_500);
}

#[test]
fn a_group_that_comes_on_two_nights_has_free_places_on_both() {
    let mut house = house(&[[40; 2], [40; 2]]);
    let holds = [0, 1].map(|date| house.held(CLERK, date, &[SEAT, SEAT, KID, KID], None).unwrap());
    let waiver = Waiver { reason: "School".into(), free_places: 2, waives_fees: false };
    let id = house.order(CLERK, 0, holds.into(), Some(waiver)).unwrap();
    let order = house.office.latest(id);
    let free: Vec<_> = order.tickets.iter().filter(|ticket| order.is_comp(ticket)).map(|ticket| ticket.part).collect();
    assert_eq!((free, whole_euros(house.paid(id))), (vec![0, 1], 2 * 40 + 4 * 16));
}
