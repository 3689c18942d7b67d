//! Price arithmetic: the largest amounts, rounding and discounts, checked against independent calculations.

use std::sync::Arc;

use booking::catalogue::prices::calculation::{BASIS_POINTS_WHOLE, Discount, share};
use booking::catalogue::prices::{Fee, FeeAmount, Per, PriceTier, Prices, Tax, TicketType};
use booking::command::{AreaTickets, CreateVouchers, Pay, PlaceHold, PlaceOrder, UpdateShowtime, UpdateVoucher};
use booking::finance::money::Money;
use booking::ids::{HoldId, OrderId, PlanId, ShowtimeId, VenueId, VoucherId};
use booking::limits::{AMOUNT_MAX, FEES_MAX, PLACES_PER_ORDER_MAX, PRICES_KEPT_MAX, TAXES_MAX};
use booking::selling::holds::HoldState;
use booking::selling::orders::{Buyer, OrderState};
use booking::selling::promo_codes::{VoucherDetails, VoucherScope};
use booking::state::invariants;
use booking::{Command, Rejection, Reply};

use crate::fixture::{AreaSpec, Fixture, RowSpec, SHOP, empty_hold, plain_order, plan};

const PLAN: PlanId = PlanId(1);

fn setup(prices: Prices) -> (Fixture, ShowtimeId) {
    let row = RowSpec { section: "s", label: "A", seats: 100, category: "seat", gap: None, special: &[] };
    let area = AreaSpec { id: "f", category: "seat", capacity: 2_100 };
    let mut fixture = Fixture::new();
    let id = fixture.open(10, &plan(PLAN, SHOP, VenueId(1), &[row], &[area]));
    set_prices(&mut fixture, id, prices);
    (fixture, id)
}

fn set_prices(fixture: &mut Fixture, id: ShowtimeId, prices: Prices) {
    let showtime = fixture.state.showtime(id).unwrap();
    let (expected, mut details) = (showtime.version, showtime.details.clone());
    details.prices = Arc::new(prices);
    details.max_places_per_order = PLACES_PER_ORDER_MAX;
    fixture.must(Command::UpdateShowtime(UpdateShowtime { organization: SHOP, id, expected, details }.into()));
}

fn tier(price: i64, fees: i64) -> Vec<PriceTier> {
    let types = vec![TicketType::unnamed(price)];
    vec![PriceTier { id: "t".into(), name: "t".into(), fees, categories: vec!["seat".into()], types }]
}

fn hold_standing(id: u128, showtime: ShowtimeId, quantity: u32) -> Command {
    let areas = vec![AreaTickets { area: 0, quantity, ticket_type: None }];
    Command::PlaceHold(PlaceHold { areas, ..empty_hold(id, showtime, PLAN) })
}

/// The details of a voucher with a discount per order.
pub(crate) fn voucher(discount: Discount) -> Box<VoucherDetails> {
    Box::new(VoucherDetails {
        note: "".into(),
        discount: Some((discount, Per::Order)),
        scope: VoucherScope::default(),
        unlocks: false,
        block: None,
        max_uses: None,
        max_uses_per_buyer: None,
        max_tickets: None,
        from_ms: None,
        until_ms: None,
    })
}

/// With every price, fee, tax and quantity at its maximum, the totals equal those calculated with 128-bit integers.
#[test]
fn maximum_amounts_do_not_overflow() {
    let fee = |n: usize, amount, per| Fee { name: format!("fee {n}").into(), amount, per };
    let half = FEES_MAX / 2;
    let fees = (0..FEES_MAX).map(|n| {
        let per = if n < half { Per::Ticket } else { Per::Order };
        fee(n, if n % 2 == 0 { FeeAmount::Absolute(AMOUNT_MAX) } else { FeeAmount::Share(BASIS_POINTS_WHOLE) }, per)
    });
    let tax = |n: usize| Tax {
        name: format!("{n}").into(),
        rate: BASIS_POINTS_WHOLE,
        included: false,
        on_tickets: true,
        on_fees: true,
        kind: booking::Added(None),
    };
    let taxes = (0..TAXES_MAX).map(tax).collect();
    let (mut fixture, id) = setup(Prices { tiers: tier(AMOUNT_MAX, AMOUNT_MAX), fees: fees.collect(), taxes });

    let (max, places, taxes) = (i128::from(AMOUNT_MAX), i128::from(PLACES_PER_ORDER_MAX), TAXES_MAX as i128);
    let ticket = (max + max * (1 + half as i128)) * (1 + taxes);
    let absolute = (half..FEES_MAX).filter(|n| n % 2 == 0).count() as i128 * max;
    let shares = (half..FEES_MAX).filter(|n| n % 2 == 1).count() as i128 * max * places;
    let expected_total = ticket * places + (absolute + shares) * (1 + taxes);
    let mut hold_ids = Vec::new();
    for n in 1..=20 {
        let applied = fixture.must(hold_standing(n, id, PLACES_PER_ORDER_MAX));
        let Ok(Reply::Hold(hold)) = applied.reply else { panic!() };
        assert_eq!(i128::from(hold.places.total()), expected_total);
        hold_ids.push(hold.id);
    }
    // The 20 holds are for the same showtime, so together they exceed the limit of places per order.
    let order = |holds| {
        let (buyer, pay, voucher, answers) = (Buyer::default(), Pay::Cash, None, Vec::new());
        let (id, organization, beyond_limit) = (OrderId(1), Some(SHOP), false);
        PlaceOrder {
            id,
            organization,
            holds,
            buyer,
            pay,
            voucher,
            answers,
            beyond_limit,
            waiver: booking::Added(None),
            customer: booking::Added(None),
            consent: booking::Added(None),
            lines: booking::Added(None),
            campaign: booking::Added(None),
            replaces_offer: booking::Added(None),
            let_in: booking::Added(None),
        }
    };
    let rejected = fixture.apply(Command::PlaceOrder(Box::new(order(hold_ids))), None);
    assert_eq!(rejected.reply, Err(Rejection::TooManyPlaces { max: PLACES_PER_ORDER_MAX }));
    let applied = fixture.must(Command::PlaceOrder(Box::new(order(vec![HoldId(1)]))));
    let Ok(Reply::Order(order)) = applied.reply else { panic!() };
    assert_eq!(i128::from(order.total.amount), expected_total);
    assert!(20 * expected_total < 1 << 53, "a client that counts in doubles counts right, too");
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

#[test]
fn percentage_is_rounded_half_up_once() {
    for (amount, basis_points, expected) in [
        (0, 1_900, 0),
        (1, 5_000, 1),
        (1, 4_999, 0),
        (3, 5_000, 2),
        (105, 1_000, 11),
        (104, 1_000, 10),
        (12_345, 1_900, 2_346),
        (AMOUNT_MAX, BASIS_POINTS_WHOLE, AMOUNT_MAX),
        (AMOUNT_MAX * 100, BASIS_POINTS_WHOLE, AMOUNT_MAX * 100),
    ] {
        assert_eq!(share(amount, basis_points), expected, "{basis_points} of {amount}");
    }
    for amount in 0..3_000_i64 {
        for basis_points in [1, 7, 333, 825, 1_900, 2_500, 9_999] {
            let exact = i128::from(amount) * i128::from(basis_points);
            let rounded = i128::from(share(amount, basis_points)) * i128::from(BASIS_POINTS_WHOLE);
            assert!(exact - rounded < 5_000 && rounded - exact <= 5_000, "{basis_points} of {amount}");
        }
    }
}

/// Every kind of discount is distributed over the tickets exactly to the cent, and no total is negative.
#[test]
fn order_discount_is_distributed_to_the_cent() {
    let (mut fixture, id) = setup(Prices { tiers: tier(1_999, 0), ..Prices::default() });
    let money = |amount| Money { amount, currency: "EUR".parse().unwrap() };
    let discounts = [
        Discount::Share(1),
        Discount::Share(3_333),
        Discount::Share(BASIS_POINTS_WHOLE),
        Discount::Amount(money(1)),
        Discount::Amount(money(1_000)),
        Discount::Amount(money(AMOUNT_MAX)),
        Discount::Fixed(money(0)),
        Discount::Fixed(money(1_234)),
        Discount::Fixed(money(AMOUNT_MAX)),
    ];
    let mut n = 0;
    for discount in discounts {
        n += 1;
        let code = format!("CODE{n}");
        let (codes, details) = (vec![code.as_str().into()], voucher(discount));
        let create = CreateVouchers { first: VoucherId(n), organization: SHOP, codes, details };
        fixture.must(Command::CreateVouchers(Box::new(create)));
        for quantity in [1, 2, 3, 7, 61] {
            let Command::PlaceHold(mut hold) = hold_standing(n * 1_000 + u128::from(quantity), id, quantity) else {
                panic!()
            };
            hold.voucher = Some(code.as_str().into());
            let Ok(Reply::Hold(hold)) = fixture.must(Command::PlaceHold(hold)).reply else { panic!() };
            let subtotal = 1_999 * i64::from(quantity);
            let off = match discount {
                Discount::Share(basis_points) => share(subtotal, basis_points),
                Discount::Amount(money) => subtotal.min(money.amount),
                Discount::Fixed(money) => subtotal - subtotal.min(money.amount),
            };
            assert_eq!(
                (hold.places.discount(), hold.places.total()),
                (off, subtotal - off),
                "{discount:?} of {quantity}"
            );
            assert!(hold.places.more.len() <= 1, "equal tickets differ by a cent at most: {:?}", hold.places);
        }
        fixture.now_ms += 400_000;
    }
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

/// Every old price version is kept, so further price changes are rejected after `PRICES_KEPT_MAX` of them.
#[test]
fn number_of_price_changes_is_limited() {
    let (mut fixture, id) = setup(Prices { tiers: tier(1, 0), ..Prices::default() });
    for n in 0..i64::from(PRICES_KEPT_MAX) - 1 {
        set_prices(&mut fixture, id, Prices { tiers: tier(2 + n, 0), ..Prices::default() });
    }
    let showtime = fixture.state.showtime(id).unwrap().clone();
    assert_eq!(showtime.prices_version, PRICES_KEPT_MAX);
    assert!((0..=PRICES_KEPT_MAX).all(|number| fixture.state.prices_of(id, number).is_some()));
    let mut details = showtime.details.clone();
    let update = |details| UpdateShowtime { organization: SHOP, id, expected: showtime.version, details };
    details.prices = Arc::new(Prices { tiers: tier(0, 0), ..Prices::default() });
    let rejected = fixture.apply(Command::UpdateShowtime(update(details).into()), None);
    assert!(matches!(rejected.reply, Err(Rejection::Conflicting(_))), "{:?}", rejected.reply);
    // Details other than the prices can still be changed.
    let mut details = showtime.details.clone();
    details.max_extensions = 3;
    fixture.must(Command::UpdateShowtime(update(details).into()));
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

/// The buyer saw a total of zero, but staff changed the voucher before the order was placed. The order must not start a
/// payment that the buyer did not ask for, and that a cluster without a payment provider could not take.
#[test]
fn order_that_is_no_longer_free_is_rejected_and_keeps_its_hold() {
    let (mut fixture, id) = setup(Prices { tiers: tier(1_000, 0), fees: Vec::new(), taxes: Vec::new() });
    let (codes, details) = (vec!["GIFT".into()], voucher(Discount::Share(BASIS_POINTS_WHOLE)));
    let create = CreateVouchers { first: VoucherId(1), organization: SHOP, codes, details };
    fixture.must(Command::CreateVouchers(create.into()));
    fixture.must(hold_standing(1, id, 1));
    let order = PlaceOrder {
        voucher: Some("GIFT".into()),
        ..plain_order(
            OrderId(1),
            vec![HoldId(1)],
            Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() },
            Pay::Free,
        )
    };
    assert_eq!(fixture.state.quote(&order.holds, None, order.voucher.as_deref(), None).unwrap().total.amount, 0);
    let change = |fixture: &mut Fixture, share| {
        let expected = fixture.state.voucher(VoucherId(1)).unwrap().version;
        let details = voucher(Discount::Share(share));
        let update = UpdateVoucher { organization: SHOP, id: VoucherId(1), expected, details };
        fixture.must(Command::UpdateVoucher(update.into()));
    };
    change(&mut fixture, BASIS_POINTS_WHOLE / 2);
    let rejected = fixture.apply(Command::PlaceOrder(order.clone().into()), None).reply;
    assert!(matches!(rejected, Err(Rejection::Violating(_))), "{rejected:?}");
    assert_eq!(fixture.state.hold(HoldId(1)).unwrap().state, HoldState::Active);
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
    change(&mut fixture, BASIS_POINTS_WHOLE);
    fixture.must(Command::PlaceOrder(order.into()));
    assert_eq!(fixture.state.order(OrderId(1)).unwrap().state, OrderState::Paid);
}
