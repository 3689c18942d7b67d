//! Presales for promo codes, members and subscribers.

use booking::Added;
use booking::command::rejection::Violation;
use booking::command::{CreatePackage, HoldPackage, NewLines, NewMembership, PlaceHold};
use booking::ids::{MembershipId, PackageId};
use booking::limits::DAY_MS;
use booking::selling::presales::{Presale, PresaleGroup};
use booking::{Payload, Rejection};

use super::{FRIENDS, JOINING, NOBODY, member};
use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE};
use crate::fixture;
use crate::fixture::{MIDNIGHT_MS, SHOP, package_details};
use crate::selling::exchanges::{FRIDAY, valid};

const GENERAL_MS: u64 = MIDNIGHT_MS + 10 * DAY_MS;

const fn too_early<T>(from_ms: u64) -> Result<T, Rejection> {
    Err(Rejection::NotOnSale { from_ms: Some(from_ms) })
}

impl BoxOffice {
    /// Each group can buy from so many days after the start, and everybody from the tenth.
    fn open_early(&mut self, groups: &[(PresaleGroup, u64)]) {
        self.update_showtime(SHOW, |details| {
            let presales = groups.iter().map(|&(group, days)| Presale { group, from_ms: MIDNIGHT_MS + days * DAY_MS });
            (details.on_sale_from_ms, *details.presales) = (Some(GENERAL_MS), Some(presales.collect()));
        });
    }
}

#[test]
fn each_group_buys_from_its_own_time() {
    let mut office = BoxOffice::with_friends();
    let ada = member(office.grant("ada", FRIENDS));
    let code =
        office.add_promo_code("EARLY", |code| (code.discount, code.unlocks, code.max_uses) = (None, false, Some(1)));
    office.add_promo_code("OTHER", |_| {});
    office.open_early(&[(PresaleGroup::Scheme(FRIENDS), 1), (PresaleGroup::Voucher(code), 2)]);
    let with_code = |office: &mut BoxOffice, code: &str| {
        let wanted = PlaceHold { voucher: Some(code.into()), ..office.wanted_for(NOBODY, SHOW, 1) };
        office.try_hold(wanted)
    };
    assert_eq!(office.hold_for(ada, SHOW, 1), too_early(MIDNIGHT_MS + DAY_MS));
    office.advance(DAY_MS);
    assert_eq!(with_code(&mut office, "EARLY"), too_early(MIDNIGHT_MS + 2 * DAY_MS));
    assert_eq!(
        (office.hold_for(NOBODY, SHOW, 1), with_code(&mut office, "OTHER")),
        (too_early(GENERAL_MS), too_early(GENERAL_MS))
    );
    office.hold_for(ada, SHOW, 1).unwrap();
    let (joining, _) = office.hold_for(JOINING, SHOW, 1).unwrap();
    assert_eq!(office.rework(joining, Some(NOBODY), None), too_early(GENERAL_MS));

    office.advance(DAY_MS);
    let (hold, total) = with_code(&mut office, "EARLY").unwrap();
    assert_eq!(
        (total, with_code(&mut office, "EARLY")),
        (TICKET_PRICE, Err(Rejection::VoucherUsedUp { by_buyer: false }))
    );
    assert_eq!(
        (office.rework(hold, None, Some("")), office.rework(hold, None, None)),
        (too_early(GENERAL_MS), Ok(total))
    );
    office.advance(8 * DAY_MS);
    assert_eq!(with_code(&mut office, "EARLY").unwrap().1, TICKET_PRICE, "the announced link still works");
    office.update_showtime(SHOW, |details| details.on_sale_from_ms = None);
}

#[test]
fn a_package_opens_early_and_gives_its_subscribers_a_presale() {
    let (mut office, package) = (BoxOffice::with_friends(), PackageId(1));
    let code = office.add_promo_code("EARLY", |code| code.max_uses = Some(1));
    let mut details = package_details(vec![SHOW, FRIDAY]);
    details.presales = vec![Presale { group: PresaleGroup::Voucher(code), from_ms: MIDNIGHT_MS }];
    let create = |details| CreatePackage { id: package, organization: SHOP, details }.into_command();
    assert_eq!(office.apply(create(details.clone())), Err(Violation::PresaleNotEarlier.into()));
    details.on_sale_from_ms = Some(GENERAL_MS);
    office.apply(create(details)).unwrap();
    office.open_early(&[(PresaleGroup::Package(package), 0)]);
    let subscribe = |office: &mut BoxOffice, code: Option<&str>| {
        let wanted = PlaceHold { voucher: code.map(Box::from), ..office.wanted_for(NOBODY, SHOW, 1) };
        office.as_buyer(HoldPackage { package, wanted: wanted.clone() }).map(|_| wanted.id)
    };
    assert_eq!(subscribe(&mut office, None), too_early(GENERAL_MS));
    let hold = subscribe(&mut office, Some("EARLY")).unwrap();
    assert_eq!(office.order_paid("bea", &[hold], None).total.amount, 10_000);
    assert_eq!(subscribe(&mut office, Some("EARLY")), Err(Rejection::VoucherUsedUp { by_buyer: false }));
    let (bea, ada) = (member(office.known("bea").unwrap()), member(office.grant("ada", FRIENDS)));
    assert_eq!(
        (office.hold_for(bea, SHOW, 1).unwrap().1, office.hold_for(ada, SHOW, 1)),
        (TICKET_PRICE, too_early(GENERAL_MS))
    );
}

#[test]
fn a_presale_code_keeps_its_limit_in_an_exchange_and_on_a_package() {
    let (mut office, package) = (BoxOffice::with_friends(), PackageId(1));
    let code = office.add_promo_code("EARLY", |code| {
        (code.discount, code.unlocks, code.max_tickets) = (None, true, Some(2));
    });
    office.open_early(&[(PresaleGroup::Voucher(code), 0)]);
    let with_code = |office: &mut BoxOffice, count| PlaceHold {
        voucher: Some("EARLY".into()),
        ..office.wanted_for(NOBODY, SHOW, count)
    };
    let wanted = with_code(&mut office, 2);
    let holds = [office.try_hold(wanted).unwrap().0, office.hold(FRIDAY, 2)];
    let order = office.order_paid("ada", &holds, None);
    let (tickets, wanted) = (valid(&order), with_code(&mut office, 2));
    let (hold, _) = office.try_hold(wanted).unwrap();
    let mut exchange = |tickets: &[_]| {
        let request = fixture::exchange(office.next_id(), order.id, tickets.into(), vec![hold]);
        office.as_buyer(request).map(drop)
    };
    let too_many = Err(Violation::TooManyForVoucher { most: 2 }.into());
    assert_eq!((exchange(&tickets[2..]), exchange(&tickets[..2])), (too_many.clone(), Ok(())));

    let mut details = package_details(vec![SHOW, FRIDAY]);
    details.presales = vec![Presale { group: PresaleGroup::Voucher(code), from_ms: MIDNIGHT_MS }];
    details.on_sale_from_ms = Some(GENERAL_MS);
    office.apply(CreatePackage { id: package, organization: SHOP, details }.into_command()).unwrap();
    let wanted = PlaceHold { seats: vec![100, 101, 102], ..with_code(&mut office, 3) };
    assert_eq!(office.as_buyer(HoldPackage { package, wanted }).map(drop), too_many);
}

#[test]
fn somebody_who_joins_for_a_presale_cannot_pay_by_transfer() {
    let mut office = BoxOffice::with_friends();
    office.enable_transfers(25);
    office.open_early(&[(PresaleGroup::Scheme(FRIENDS), 0)]);
    let memberships = vec![NewMembership {
        id: MembershipId(1),
        scheme: FRIENDS,
        is_gift: false,
        message: Added(None),
        starts_on_request: Added(None),
    }];
    let lines = NewLines { memberships, ..NewLines::default() };
    for (showtime, is_offered) in [(SHOW, false), (FRIDAY, true)] {
        let (hold, _) = office.hold_for(JOINING, showtime, 1).unwrap();
        let state = &office.fixture.state;
        let quote = state.quote_with_lines(&[hold], &lines, None, None, None).unwrap();
        let transfer = state.transfer_deadlines(SHOP, quote.total.currency, &quote.parts, office.fixture.now_ms);
        assert_eq!(transfer.is_some(), is_offered);
    }
}
