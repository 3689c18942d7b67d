//! Editing an order after it was placed: who may change which fields, and what its history records.

use booking::command::UpdateOrder;
use booking::command::rejection::Conflict;
use booking::ids::{OrderId, OrganizationId};
use booking::limits::ORDER_STEPS_MAX;
use booking::selling::orders::OrderStep;
use booking::state::invariants;
use booking::{Command, Rejection, Reply, Resource};

use crate::finance::refunds::Shop;
use crate::fixture::SHOP;

pub(crate) fn empty_update(order: OrderId, organization: Option<OrganizationId>) -> UpdateOrder {
    UpdateOrder {
        order,
        organization,
        expected: None,
        name: None,
        email: None,
        phone: None,
        sms_phone: booking::Added(None),
        language: None,
        note: None,
        answers: Vec::new(),
    }
}

pub(crate) fn update(shop: &mut Shop, update: UpdateOrder) -> Result<Reply, Rejection> {
    let applied = shop.fixture.apply(Command::UpdateOrder(Box::new(update)), None);
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
    applied.reply
}

#[test]
fn staff_edit_the_buyer_and_the_note() {
    let mut shop = Shop::new();
    let order = shop.paid_order(&[(1, &[0])]);
    let before = shop.get(order);
    let edit = UpdateOrder {
        name: Some("Bea".into()),
        email: Some("bea@example.org".into()),
        phone: Some("+43 1".into()),
        note: Some("calls back".into()),
        ..empty_update(order, Some(SHOP))
    };
    let foreign = UpdateOrder { organization: Some(OrganizationId(9)), ..edit.clone() };
    assert_eq!(update(&mut shop, foreign), Err(Rejection::NotFound(Resource::Order)));
    let wrong_version = UpdateOrder { expected: Some(before.version + 1), ..edit.clone() };
    let version = before.version;
    assert_eq!(update(&mut shop, wrong_version), Err(Rejection::VersionConflict { version }));
    update(&mut shop, edit.clone()).unwrap();
    let now = shop.get(order);
    assert_eq!((&*now.buyer.name, &*now.buyer.email, &*now.note), ("Bea", "bea@example.org", "calls back"));
    let new_steps: Vec<_> = now.history.iter().skip(before.history.len()).map(|(_, _, step)| step.clone()).collect();
    assert_eq!(new_steps, [OrderStep::BuyerChanged, OrderStep::NoteChanged]);
    // Repeating the same edit changes nothing.
    update(&mut shop, edit).unwrap();
    assert_eq!(shop.get(order), now);
    update(&mut shop, UpdateOrder { phone: Some("".into()), ..empty_update(order, Some(SHOP)) }).unwrap();
    assert_eq!(shop.get(order).buyer.phone, None);
    for wrong in [
        UpdateOrder { email: Some("".into()), ..empty_update(order, Some(SHOP)) },
        UpdateOrder { email: Some("nowhere".into()), ..empty_update(order, Some(SHOP)) },
        UpdateOrder { name: Some(" ".into()), ..empty_update(order, Some(SHOP)) },
        UpdateOrder { note: Some("n".repeat(2_001).into()), ..empty_update(order, Some(SHOP)) },
    ] {
        let rejected = update(&mut shop, wrong);
        assert!(matches!(rejected, Err(Rejection::Violating(_))), "{rejected:?}");
    }
}

#[test]
fn buyers_edit_only_their_name_and_a_limited_number_of_times() {
    let mut shop = Shop::new();
    let order = shop.paid_order(&[(1, &[0])]);
    for staff_only in [
        UpdateOrder { email: Some("a@b".into()), ..empty_update(order, None) },
        UpdateOrder { note: Some("n".into()), ..empty_update(order, None) },
    ] {
        let rejected = update(&mut shop, staff_only);
        assert!(matches!(rejected, Err(Rejection::Violating(_))), "{rejected:?}");
    }
    let mut done = 0;
    let rejected = loop {
        let edit = UpdateOrder { name: Some(format!("Ada {done}").into()), ..empty_update(order, None) };
        match update(&mut shop, edit) {
            Ok(_) => done += 1,
            Err(rejection) => break rejection,
        }
    };
    assert!(matches!(rejected, Rejection::Conflicting(_)), "{rejected:?}");
    assert_eq!(shop.get(order).history.len(), ORDER_STEPS_MAX / 2);
    shop.refund(order, Some(SHOP), &[0], false).unwrap();
    assert!(shop.get(order).history.len() > ORDER_STEPS_MAX / 2, "its refund is told all the same");
    let closed = update(&mut shop, UpdateOrder { name: Some("Ada".into()), ..empty_update(order, None) });
    assert_eq!(closed, Err(Conflict::OrderClosed.into()));
}
