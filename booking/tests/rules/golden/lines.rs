//! Samples of extras, funds and order lines.

use std::sync::Arc;

use booking::command::{
    CollectExtras, ExtraQuantity, LineQuantity, NewDonation, NewGift, NewLines, NewMembership, Pay, PlaceHold,
    PlaceOrder, RefundOrder, SetExtra, SetFund,
};
use booking::finance::books::month_report::MonthFigures;
use booking::finance::books::tills::Totals;
use booking::finance::donations::{Fund, FundDetails};
use booking::finance::lost_sales::contents::{OrderContents, RefundContents};
use booking::finance::money::{Currency, Money};
use booking::finance::payments::remote::GiftPurchase;
use booking::finance::refunds::lines::LineRefund;
use booking::ids::{ExtraId, FundId, GiftId, RefundId, TicketId};
use booking::messages::MessageKind;
use booking::selling::extras::{Extra, ExtraDetails, SoldExtra, Variant};
use booking::selling::holds::Hold;
use booking::selling::orders::lines::{OrderLine, Product};
use booking::selling::orders::{Buyer, Order};
use booking::{Actor, Added, Payload, Record, RecordKey, Reply};

use super::{EVENT, ORDER, ORG, PLAN, Pinned, SHOW, memberships};
use crate::fixture::{empty_hold, plain_order};

const EXTRA: ExtraId = ExtraId(0x71);
const FUND: FundId = FundId(0x72);

fn purchase() -> GiftPurchase {
    GiftPurchase { gift: NewGift { id: GiftId(1), code: "c".into() }, message: "m".into() }
}

fn pin_catalogue(pinned: &mut Pinned) {
    let details = ExtraDetails {
        name: "n".into(),
        description: "d".into(),
        price: Money { amount: 1, currency: Currency::EUR },
        vat_rate: Some(2),
        variants: vec![Variant { name: "v".into(), price: Some(3) }],
        stock: Some(4),
        events: vec![EVENT],
        closes_before_start_ms: 5,
        is_one_per_ticket: true,
        is_offered: false,
    };
    let extra = Arc::new(Extra { id: EXTRA, organization: ORG, details: details.clone(), version: 6 });
    pinned.pin("Command", &SetExtra { id: EXTRA, organization: ORG, expected: Some(1), details }.into_command());
    let details = FundDetails { name: "n".into(), description: "d".into(), amounts: vec![1], is_offered: true };
    let fund = Arc::new(Fund { id: FUND, organization: ORG, details: details.clone(), version: 2 });
    pinned.pin("Command", &SetFund { id: FUND, organization: ORG, expected: None, details }.into_command());
    for (key, record, reply) in [
        (RecordKey::Extra(EXTRA), Record::Extra(extra.clone()), Reply::Extra(extra)),
        (RecordKey::Fund(FUND), Record::Fund(fund.clone()), Reply::Fund(fund)),
    ] {
        pinned.pin("RecordKey", &key);
        pinned.pin("Record", &record);
        pinned.pin("Reply", &reply);
    }
}

fn pin_commands(pinned: &mut Pinned) {
    let wanted = ExtraQuantity { id: EXTRA, variant: Some("v".into()), quantity: 2 };
    let lines = NewLines {
        extras: vec![(SHOW, wanted.clone())],
        donations: vec![NewDonation { fund: FUND, amount: 3 }],
        gift: Some((purchase(), 4)),
        adds_to: Some(ORDER),
        currency: Some(Currency::EUR),
        memberships: vec![NewMembership { id: memberships::ID, scheme: memberships::SCHEME, is_gift: true }],
    };
    let refund = RefundOrder {
        id: RefundId(1),
        order: ORDER,
        organization: None,
        tickets: vec![],
        keeps_fees: false,
        reason: "".into(),
        gift: Added(None),
        lines: Added(Some([LineQuantity { line: 1, quantity: Some(2) }].into())),
        donate_to: Added(Some(FUND)),
    };
    let (ticket, named) = (TicketId(1), vec![(ORDER, 3)]);
    for command in [
        PlaceHold { extras: Added(Some([wanted].into())), ..empty_hold(1, SHOW, PLAN) }.into_command(),
        PlaceOrder { lines: Added(Some(lines.into())), ..plain_order(ORDER, vec![], Buyer::default(), Pay::Cash) }
            .into_command(),
        refund.into_command(),
        CollectExtras { organization: ORG, ticket, generation: Some(2), lines: named.clone(), is_undo: true }
            .into_command(),
    ] {
        pinned.pin("Command", &command);
    }
    pinned.pin("Reply", &Reply::Lines(named.into()));
}

pub(super) fn pin(pinned: &mut Pinned) {
    pin_catalogue(pinned);
    pin_commands(pinned);
    let sold = SoldExtra {
        id: EXTRA,
        variant: Some("v".into()),
        sold_for: SHOW,
        showtime: SHOW,
        collected: Some((1, Actor::Node)),
    };
    let products = [
        Product::GiftVoucher(purchase()),
        Product::Extra(sold),
        Product::Donation { fund: FUND, instead_of: Some(RefundId(1)) },
    ];
    let lines = products.map(|product| OrderLine { product, name: "n".into(), quantity: 1, price: 2, vat_rate: 3 });
    let (donation, adds_to) = (Added(lines.last().cloned()), Added(Some(ORDER)));
    let (lines, mut order) = (Added(Some(lines.into())), super::orders::order());
    pinned.pin("Record", &Record::Hold(Hold { extras: lines.clone(), ..super::hold() }.into()));
    pinned.pin("OrderContents", &OrderContents { lines: lines.clone(), adds_to, ..OrderContents::default() });
    *order.refunds[0].lines = Some([LineRefund { line: 1, quantity: 2, amount: 3 }].into());
    let contents = RefundContents {
        order: ORDER,
        id: RefundId(1),
        total: 2,
        tickets: [3].into(),
        keeps_fees: false,
        returned: None,
        is_resale: false,
        tickets_issued: 4,
        exchange: None,
        credit: Vec::new(),
        lines: order.refunds[0].lines.clone(),
        donation,
    };
    pinned.pin("RefundContents", &contents);
    pinned.pin("Record", &Record::Order(Order { lines, adds_to, ..order }.into()));
    let (extras, donations) = (Added(Some(Vec::new())), Added(Some(1)));
    pinned.pin("MonthFigures", &MonthFigures { extras, donations, ..MonthFigures::default() });
    pinned.pin("Totals", &Totals { donations, ..Totals::default() });
    pinned.pin("MessageKind", &MessageKind::Confirmation(ORDER));
}
