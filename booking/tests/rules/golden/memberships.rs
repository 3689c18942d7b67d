//! Samples of schemes, memberships and presales.

use std::sync::Arc;

use booking::catalogue::prices::calculation::Discount;
use booking::catalogue::prices::terms::{Benefit, MemberTerms, Terms};
use booking::command::{
    ActivateMembership, ChangeMembership, GrantMembership, ImportMembers, MembershipChange, PlaceHold, SendMemberLink,
    SetScheme,
};
use booking::customers::CustomerDetails;
use booking::finance::books::month_report::MonthFigures;
use booking::finance::money::{Currency, Money};
use booking::ids::{CustomerId, MembershipId, PackageId, SchemeId, VoucherId};
use booking::messages::MessageKind;
use booking::selling::memberships::benefits::Beneficiary;
use booking::selling::memberships::buying::SoldMembership;
use booking::selling::memberships::notices::{MemberMessage, MemberNews};
use booking::selling::memberships::schemes::{Benefits, Scheme, SchemeDetails};
use booking::selling::memberships::staff::ImportedMember;
use booking::selling::memberships::{Membership, MembershipOrigin, MembershipState, NextStep};
use booking::selling::orders::Buyer;
use booking::selling::orders::lines::Product;
use booking::selling::presales::{Presale, PresaleGroup};
use booking::selling::queues::{LineProgress, Queue, Settings};
use booking::{Added, Payload, Record, RecordKey, Reply};

use super::{EVENT, ORDER, ORG, PLAN, Pinned, SHOW};
use crate::fixture::empty_hold;

pub(super) const SCHEME: SchemeId = SchemeId(0x73);
pub(super) const ID: MembershipId = MembershipId(0x74);
const CUSTOMER: CustomerId = CustomerId(0x75);

fn pin_scheme(pinned: &mut Pinned) {
    let benefits = Benefits {
        discount: Some(Discount::Share(1)),
        excluded_events: vec![EVENT],
        ticket_types: vec!["t".into()],
        tickets_per_showtime: 2,
        waives_fees: true,
        has_free_companion: false,
    };
    let (price, (name, description)) = (Some(Money { amount: 3, currency: Currency::EUR }), ("n".into(), "d".into()));
    let details = SchemeDetails {
        name,
        description,
        price,
        vat_rate: 4,
        zero_vat_chosen: Added(None),
        months: 5,
        benefits,
        is_offered: true,
    };
    let scheme = Arc::new(Scheme { id: SCHEME, organization: ORG, details: details.clone(), version: 6 });
    pinned.pin("Command", &SetScheme { id: SCHEME, organization: ORG, expected: Some(7), details }.into_command());
    pinned.pin("RecordKey", &RecordKey::Scheme(SCHEME));
    pinned.pin("Record", &Record::Scheme(scheme.clone()));
    let mut exempt = Scheme::clone(&scheme);
    *exempt.details.zero_vat_chosen = Some(());
    pinned.pin("Record", &Record::Scheme(exempt.into()));
    pinned.pin("Reply", &Reply::Scheme(scheme));
}

fn pin_commands(pinned: &mut Pinned) {
    use MembershipChange::{End, EndAt, GiveTo, Reinstate, SendCard};
    let (organization, scheme, language) = (ORG, SCHEME, || Some("l".into()));
    let row =
        ImportedMember { details: CustomerDetails::default(), number: "1".into(), ends_at_ms: 2, language: language() };
    let commands = [
        GrantMembership { id: ID, organization, scheme, customer: CUSTOMER, ends_at_ms: Some(1), language: language() }
            .into_command(),
        ActivateMembership { id: ID, member: Buyer::default() }.into_command(),
        ImportMembers { organization, scheme, rows: vec![row] }.into_command(),
        SendMemberLink { organization, email: "e".into(), language: language(), showtime: Some(SHOW) }.into_command(),
    ];
    let changes = [End, Reinstate, EndAt(1), GiveTo(CUSTOMER), SendCard];
    let changes = changes.map(|change| ChangeMembership { organization, id: ID, change }.into_command());
    commands.iter().chain(&changes).for_each(|command| pinned.pin("Command", command));
    pinned.pin("Reply", &Reply::Membership(ID));
    for news in [MemberNews::Card, MemberNews::Reminder, MemberNews::Link(Some(SHOW))] {
        let message =
            MemberMessage { organization, customer: CUSTOMER, membership: Some(ID), news, language: language() };
        pinned.pin("MessageKind", &MessageKind::Member(message.into()));
    }
}

fn pin_memberships(pinned: &mut Pinned) {
    use MembershipState::{Active, Ended, Gift, Pending, Refunded};
    let origins = [MembershipOrigin::Order(ORDER), MembershipOrigin::Staff, MembershipOrigin::Import];
    for (nth, state) in [Pending, Gift, Active, Ended(1), Refunded(2)].into_iter().enumerate() {
        let membership = Membership {
            id: ID,
            organization: ORG,
            scheme: SCHEME,
            customer: Some(CUSTOMER),
            origin: origins[nth % 3],
            state,
            months: 3,
            starts_at_ms: 4,
            ends_at_ms: 5,
            number: "6".into(),
            language: Some("l".into()),
            next_step: Some([NextStep::Reminder, NextStep::Release][nth % 2]),
        };
        pinned.pin("Record", &Record::Membership(membership.into()));
    }
    pinned.pin("RecordKey", &RecordKey::Membership(ID));
    pinned.pin("Product", &Product::Membership(SoldMembership { id: ID, scheme: SCHEME, months: 1, is_gift: true }));
    pinned.pin("MonthFigures", &MonthFigures { memberships: Added(Some(Vec::new())), ..MonthFigures::default() });
}

pub(super) fn pin(pinned: &mut Pinned) {
    pin_scheme(pinned);
    pin_commands(pinned);
    pin_memberships(pinned);
    let beneficiary = Added(Some(Beneficiary { customer: Some(CUSTOMER), joining: Some(SCHEME) }.into()));
    pinned.pin("Command", &PlaceHold { beneficiary: beneficiary.clone(), ..empty_hold(1, SHOW, PLAN) }.into_command());
    let terms = [Benefit::Price, Benefit::Companion].map(|benefit| {
        let (membership, discount, benefit) = (Some(ID), Some(Discount::Share(1)), Some(benefit));
        let member =
            MemberTerms { scheme: SCHEME, membership, discount, waives_fees: false, benefit, is_used: true, amount: 2 };
        Terms { member: Some(member), ..Terms::default() }
    });
    let (mut hold, mut showtime) = (super::hold(), super::showtime());
    (*hold.places.terms, hold.beneficiary) = (Some(terms.into()), beneficiary);
    pinned.pin("Record", &Record::Hold(hold.into()));
    let groups =
        [PresaleGroup::Voucher(VoucherId(1)), PresaleGroup::Scheme(SCHEME), PresaleGroup::Package(PackageId(2))];
    *showtime.details.presales = Some(groups.map(|group| Presale { group, from_ms: 3 }).into());
    pinned.pin("Record", &Record::Showtime(showtime.into()));
    let queue = Queue {
        serial: 1,
        settings: Settings::default(),
        seed: [7; 32],
        drawn_at_ms: None,
        public: LineProgress::default(),
        members: LineProgress::default(),
        health: 2,
        rate_used_until_ms: 3,
        presale_drawn_at_ms: Added(Some(4)),
    };
    pinned.pin("Record", &Record::Queue(queue.into()));
}
