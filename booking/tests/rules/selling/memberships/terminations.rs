//! Notices of withdrawal and cancellation.

use booking::catalogue::prices::{Fee, FeeAmount, Per};
use booking::command::rejection::Conflict;
use booking::command::{ChangeTermination, DeclareTermination, EraseBuyer, TerminationChange};
use booking::finance::books::invoices::TaxRounding;
use booking::finance::books::items::TaxSum;
use booking::finance::terminations::{Contract, Declaration, Effect, Ending, Obstacle, TerminationState};
use booking::ids::{MessageId, OrderId, RefundId, TerminationId};
use booking::limits::DAY_MS;
use booking::messages::MessageKind;
use booking::selling::memberships::MembershipOrigin;
use booking::selling::memberships::notices::MemberNews;
use booking::{Added, Payload, Rejection};

use super::{BoxOffice, FRIDAY, JOINING, PRICE, SHOW, euros, member, person};
use crate::fixture::SHOP;

impl BoxOffice {
    /// From the order's buyer, who has proved who they are.
    pub(crate) fn notice(
        &mut self,
        order: OrderId,
        contract: Contract,
        cancels_at: Option<Ending>,
    ) -> DeclareTermination {
        let (sender, (reference, reason)) = (self.latest(order).buyer.clone(), Default::default());
        DeclareTermination {
            id: TerminationId(self.next_id()),
            organization: SHOP,
            declaration: Declaration { sender, contract, reference, cancels_at, reason },
            order: Some(order),
            refund: Some(RefundId(self.next_id())),
            received_at_ms: None,
            restored: Added(None),
            membership: Added(None),
            expected_refund: Added(None),
        }
    }

    /// What was done, or why not.
    fn declare(&mut self, notice: DeclareTermination) -> Result<Effect, Obstacle> {
        let id = notice.id;
        self.as_buyer(notice).unwrap();
        let stored = self.fixture.state.termination(id).unwrap();
        match stored.state {
            TerminationState::CarriedOut(effect) => Ok(effect),
            TerminationState::Open | TerminationState::Closed => {
                Err(self.fixture.state.termination_effect(stored).unwrap_err())
            }
        }
    }

    /// Returns the refund and what was set off.
    fn withdraw_membership(&mut self, order: OrderId) -> Result<[i64; 2], Obstacle> {
        let notice = self.notice(order, Contract::Membership, None);
        self.declare(notice).map(|effect| [effect.refund.amount, effect.set_off])
    }

    fn change_notice(&mut self, id: TerminationId, change: TerminationChange) -> Result<TerminationState, Rejection> {
        self.apply(
            ChangeTermination { id, organization: Some(SHOP), change, expected_refund: Added(None) }.into_command(),
        )?;
        Ok(self.fixture.state.termination(id).unwrap().state)
    }
}

#[test]
fn a_withdrawal_sets_off_what_the_membership_has_saved() {
    let mut office = BoxOffice::with_friends();
    office.set_invoicing(TaxRounding::PerTicket);
    let (hold, _) = office.hold_for(JOINING, SHOW, 1).unwrap();
    let order = office.order_paid("ada", &[hold], Some(false));
    office.invoice(order.id, "Firm").unwrap();
    let [_, refunded] = [(); 2].map(|()| office.book("ada", FRIDAY, 1));
    office.refund_by_buyer(refunded.id).unwrap();
    assert_eq!(office.withdraw_membership(order.id), Ok([PRICE - 1_800, 1_800]));
    assert!(office.memberships()[0].is_withdrawn() && office.latest(order.id).tickets[0].is_valid());
    assert_eq!(
        office.month_figures(office.this_month()).memberships(),
        [TaxSum { rate: 1_900, gross: 1_800, tax: 287 }]
    );
    assert_eq!(*office.month_figures(office.this_month()).prepaid_memberships, None);
    let credit_note = office.fixture.state.invoices_of(order.id).last().unwrap().total();
    assert_eq!((credit_note, office.latest(order.id).refunded_amount()), (1_800 - PRICE, PRICE - 1_800));
    assert_eq!(office.withdraw_membership(order.id), Err(Obstacle::Over));

    let order = office.order_paid("bea", &[], Some(false));
    for showtime in [SHOW, FRIDAY] {
        office.book("bea", showtime, 2);
    }
    assert_eq!(office.withdraw_membership(order.id), Ok([0, PRICE]), "nobody owes more than the price");
}

#[test]
fn a_saving_that_was_set_off_is_owed_once_its_ticket_goes_back() {
    let mut office = BoxOffice::with_friends();
    office.set_invoicing(TaxRounding::PerTicket);
    let order = office.order_paid("ada", &[], Some(false));
    office.invoice(order.id, "Firm").unwrap();
    let tickets = office.book("ada", SHOW, 2);
    office.withdraw_membership(order.id).unwrap();
    let id = office.fixture.state.terminations_of(SHOP).next().unwrap().id;
    let refund = |office: &mut BoxOffice, is_all| {
        let change = TerminationChange::RefundSetOff { refund: RefundId(office.next_id()), is_all };
        office.change_notice(id, change).map(|_| office.latest(order.id).refunded_amount())
    };
    assert_eq!(refund(&mut office, false), Err(Conflict::LineAlreadyRefunded.into()));
    office.give_back(super::CLERK, &tickets, &[0], None).unwrap();
    let set_off = office.fixture.state.set_off(office.fixture.state.termination(id).unwrap()).unwrap();
    assert_eq!([set_off.kept, set_off.due], [1_800, 900]);
    assert_eq!([false, true].map(|is_all| refund(&mut office, is_all)), [Ok(PRICE - 900), Ok(PRICE)]);
    assert_eq!(refund(&mut office, true), Err(Conflict::LineAlreadyRefunded.into()));
    assert_eq!(office.fixture.state.invoices_of(order.id).map(|invoice| invoice.total()).sum::<i64>(), 0);
}

#[test]
fn staff_match_a_notice_and_somebody_with_a_second_period_stays_a_member() {
    let mut office = BoxOffice::with_friends();
    let [first, _] = [(); 2].map(|()| office.order_paid("ada", &[], Some(false)));
    let notice =
        DeclareTermination { order: None, refund: None, ..office.notice(first.id, Contract::Membership, None) };
    let id = notice.id;
    assert_eq!(office.declare(notice), Err(Obstacle::Unmatched));
    office.change_notice(id, TerminationChange::Match(first.id)).unwrap();
    let effect = Effect { stays_member: true, ..Effect::new(euros(PRICE), 0) };
    assert_eq!(
        office.change_notice(id, TerminationChange::CarryOut(RefundId(1))),
        Ok(TerminationState::CarriedOut(effect))
    );
    assert!(office.fixture.state.is_running(&office.memberships()[1], office.fixture.now_ms));
}

#[test]
fn waived_fees_are_savings_too() {
    let mut office = BoxOffice::with_friends();
    office.set_scheme(super::FRIENDS, |scheme| (scheme.benefits.discount, scheme.benefits.waives_fees) = (None, true));
    let order = office.order_paid("ada", &[], Some(false));
    office.book("ada", SHOW, 3);
    assert_eq!(office.withdraw_membership(order.id), Ok([PRICE - 3 * 253, 3 * 253]));
}

#[test]
fn a_waived_order_fee_is_saved_once_for_each_order_that_stands() {
    let withdrawal = |order_fee| {
        let mut office = BoxOffice::with_friends();
        office.set_scheme(super::FRIENDS, |scheme| {
            (scheme.benefits.discount, scheme.benefits.waives_fees) = (None, true);
        });
        let fee = Fee { name: "Post".into(), amount: FeeAmount::Absolute(order_fee), per: Per::Order };
        office.reprice(SHOW, |prices| (prices.fees, prices.taxes) = (vec![fee], Vec::new()));
        let order = office.order_paid("ada", &[], Some(false));
        let [_, refunded] = [2, 1].map(|tickets| office.book("ada", SHOW, tickets));
        office.refund_by_buyer(refunded.id).unwrap();
        office.withdraw_membership(order.id).unwrap()
    };
    let [refund, set_off] = withdrawal(1);
    assert_eq!(withdrawal(201), [refund - 200, set_off + 200]);
}

#[test]
fn a_withdrawal_that_is_not_beyond_doubt_waits_for_staff() {
    let mut office = BoxOffice::with_friends();
    let [holding, gift, late] = [("ada", false), ("bea", true), ("cy", false)]
        .map(|(name, is_gift)| office.order_paid(name, &[], Some(is_gift)).id);
    office.hold_for(member(office.known("ada").unwrap()), SHOW, 1).unwrap();
    assert_eq!(office.withdraw_membership(holding), Err(Obstacle::Held));
    let id = office.memberships()[1].id;
    office.as_buyer(booking::command::ActivateMembership { id, member: person("di") }).unwrap();
    assert_eq!(office.withdraw_membership(gift), Err(Obstacle::Used));
    office.advance(20 * DAY_MS);
    assert_eq!(office.withdraw_membership(late), Err(Obstacle::Late));
    assert!(office.memberships().iter().all(|one| !one.is_withdrawn()));
}

#[test]
fn savings_are_not_set_off_unless_the_buyer_had_asked_to_start() {
    let mut office = BoxOffice::with_rules(11);
    office.set_scheme(super::FRIENDS, |_| {});
    let order = office.order_paid("ada", &[], Some(false));
    office.fixture.must(booking::Command::RaiseRulesVersion(12));
    let booked = office.book("ada", SHOW, 1);
    assert_eq!(office.withdraw_membership(order.id), Err(Obstacle::Used));
    office.give_back(super::CLERK, &booked, &[0], None).unwrap();
    assert_eq!(office.withdraw_membership(order.id), Ok([PRICE, 0]));
}

#[test]
fn a_notice_without_proof_counts_from_its_arrival_and_changes_nothing_until_it_is_confirmed() {
    let mut office = BoxOffice::with_friends();
    let order = office.order_paid("ada", &[], Some(false));
    let notice = DeclareTermination { refund: None, ..office.notice(order.id, Contract::Membership, None) };
    let (id, carry_out) = (notice.id, TerminationChange::CarryOut(RefundId(1)));
    office.as_buyer(notice).unwrap();
    office.advance(20 * DAY_MS);
    assert_eq!(office.change_notice(id, TerminationChange::Close), Ok(TerminationState::Closed));
    assert_eq!(office.change_notice(id, carry_out), Ok(TerminationState::Closed));
    assert_eq!(office.change_notice(id, TerminationChange::Reopen), Ok(TerminationState::Open));
    assert_eq!(office.latest(order.id).refunded_amount(), 0);
    let done = TerminationState::CarriedOut(Effect::new(euros(PRICE), 0));
    for _ in 0..2 {
        assert_eq!((office.change_notice(id, carry_out), office.latest(order.id).refunded_amount()), (Ok(done), PRICE));
    }
    office.advance(366 * DAY_MS);
    assert_eq!(office.fixture.state.termination(id), None);
}

#[test]
fn a_cancelled_membership_runs_to_its_end_without_a_reminder() {
    let mut office = BoxOffice::with_friends();
    let order = office.order_paid("ada", &[], Some(false));
    let mut extraordinary = office.notice(order.id, Contract::Membership, Some(Ending::Term));
    extraordinary.declaration.reason = "I have moved away".into();
    let id = extraordinary.id;
    assert_eq!(office.declare(extraordinary), Err(Obstacle::NeedsDecision));
    let carry_out = TerminationChange::CarryOut(RefundId(1));
    assert_eq!(office.change_notice(id, carry_out), Err(Conflict::TerminationNeedsStaff.into()));
    let (notice, last_day_ms) = (
        office.notice(order.id, Contract::Membership, Some(Ending::Term)),
        office.memberships()[0].ends_at_ms - DAY_MS,
    );
    assert_eq!(office.declare(notice), Ok(Effect { last_day_ms: Some(last_day_ms), ..Effect::new(euros(0), 0) }));
    office.advance(350 * DAY_MS);
    assert!(office.fixture.state.is_running(&office.memberships()[0], office.fixture.now_ms));
    assert!(office.news().iter().all(|(_, news)| *news != MemberNews::Reminder));
    office
        .apply(EraseBuyer { organization: SHOP, email: person("ada").email, after: OrderId(0) }.into_command())
        .unwrap();
    assert_eq!(office.fixture.state.terminations_of(SHOP).count(), 0);
}

#[test]
fn an_order_is_matched_only_beyond_doubt() {
    let mut office = BoxOffice::with_friends();
    let first = office.order_paid("ada", &[], Some(false));
    let mut declaration = office.notice(first.id, Contract::Membership, None).declaration;
    let meant =
        |office: &BoxOffice, notice: &Declaration| office.fixture.state.order_meant_by(SHOP, notice).map(|one| one.id);
    assert_eq!(meant(&office, &declaration), Some(first.id));
    assert_eq!(meant(&office, &Declaration { contract: Contract::GiftVoucher, ..declaration.clone() }), None);
    let husband = booking::selling::orders::Buyer { name: "Tom".into(), is_by_name: Added(None), ..person("ada") };
    assert_eq!(meant(&office, &Declaration { sender: husband, ..declaration.clone() }), None);

    let second = office.order_paid("ada", &[], Some(false));
    assert_eq!(meant(&office, &declaration), None);
    assert_eq!(meant(&office, &Declaration { cancels_at: Some(Ending::Term), ..declaration.clone() }), Some(second.id));
    declaration.reference = first.booking_reference().to_string().into();
    assert_eq!(meant(&office, &declaration), Some(first.id));
    assert_eq!(meant(&office, &Declaration { sender: person("bea"), ..declaration }), None);
}

#[test]
fn strangers_cannot_keep_a_proved_sender_out_and_staff_discard_their_notices_together() {
    let mut office = BoxOffice::with_friends();
    let order = office.order_paid("ada", &[], Some(false));
    let send = |office: &mut BoxOffice| {
        let notice = office.notice(order.id, Contract::Subscription, None);
        office.as_buyer(DeclareTermination { order: None, refund: None, ..notice }).map(drop)
    };
    assert_eq!([(); 10].map(|()| send(&mut office)), [const { Ok(()) }; 10]);
    assert_eq!(send(&mut office), Err(Conflict::TooManyTerminations.into()));
    let own = office.notice(order.id, Contract::Membership, Some(Ending::Now));
    assert_eq!(office.declare(own.clone()), Err(Obstacle::NeedsDecision));
    office.advance(DAY_MS);
    assert_eq!(send(&mut office), Ok(()));

    office.change_notice(own.id, TerminationChange::DiscardUnmatched).unwrap();
    let is_open = office.fixture.state.terminations_of(SHOP).map(|one| one.state == TerminationState::Open);
    assert_eq!(is_open.collect::<Vec<_>>(), [[false; 10].as_slice(), &[true; 2]].concat(), "her own and a later one");
}

#[test]
fn a_refund_that_differs_from_the_one_shown_waits_to_be_confirmed() {
    let mut office = BoxOffice::with_friends();
    let order = office.order_paid("ada", &[], Some(false));
    office.book("ada", SHOW, 1);
    let notice = office.notice(order.id, Contract::Membership, None);
    let id = notice.id;
    office.as_buyer(DeclareTermination { expected_refund: Added(Some(PRICE)), ..notice }).unwrap();
    assert_eq!(office.fixture.state.termination(id).unwrap().state, TerminationState::Open);
    let mut confirm = |shown| {
        let change = TerminationChange::CarryOut(RefundId(1));
        let reply =
            office.as_buyer(ChangeTermination { id, organization: None, change, expected_refund: Added(Some(shown)) });
        (reply.map(drop), office.latest(order.id).refunded_amount())
    };
    assert_eq!(confirm(PRICE), (Err(Conflict::RefundChanged.into()), 0));
    assert_eq!(confirm(PRICE - 900), (Ok(()), PRICE - 900));
}

#[test]
fn a_finished_notice_stays_finished_after_a_restore_and_nobody_is_written_to_again() {
    let mut old = BoxOffice::with_friends();
    let [withdrawn, cancelled, closed] = ["ada", "bea", "cem"].map(|name| old.order_paid(name, &[], Some(false)).id);
    let new = old.losing(|old| {
        old.withdraw_membership(withdrawn).unwrap();
        let notice = old.notice(cancelled, Contract::Membership, Some(Ending::Term));
        old.declare(notice).unwrap();
        let notice = DeclareTermination { refund: None, ..old.notice(closed, Contract::Membership, None) };
        old.as_buyer(notice.clone()).unwrap();
        old.change_notice(notice.id, TerminationChange::Close).unwrap();
    });
    let notices = |office: &BoxOffice| office.fixture.state.terminations_of(SHOP).cloned().collect::<Vec<_>>();
    assert_eq!((notices(&new).len(), notices(&new)), (3, notices(&old)));
    let mut messages = new.fixture.state.messages_from(MessageId(0));
    assert!(messages.all(|message| !matches!(message.kind, MessageKind::Termination(_))));
    let cancelled = new.memberships().into_iter().find(|one| one.origin == MembershipOrigin::Order(cancelled)).unwrap();
    assert!(cancelled.is_cancelled.is_some(), "the member is not asked to renew");
}
