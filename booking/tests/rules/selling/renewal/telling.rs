//! A right lapses, or is invoiced, only after its holder has been told. Every tick of the theatre checks that.

use std::collections::{BTreeMap, BTreeSet};

use booking::catalogue::ShowtimeState;
use booking::command::rejection::Conflict;
use booking::command::{
    AnswerRight, ChangeCustomer, ChangeTermination, CustomerChange, DeclareTermination, EraseCustomer, PostLetters,
    RenewalChange, ReportMessage, TerminationChange, UpdatePackage,
};
use booking::customers::CustomerDetails;
use booking::finance::terminations::{Contract, Ending};
use booking::ids::{MessageId, RefundId, RightId};
use booking::limits::{DAY_MS, LETTER_KEPT_MS};
use booking::messages::MessageKind;
use booking::messages::letters::PostReason;
use booking::selling::inventory::PlaceState::{Blocked, Free};
use booking::selling::packages::renewal::{Answer, ImportedSubscriber, News, Origin, RenewalTerms, RightState};
use booking::{Command, Payload as _, Reply};

use super::examples::{between_seasons, in_renewal};
use super::{ANSWER_MS, BACK, FRONT, OFFER_MS, Theatre, details, email, package, row, wish};
use crate::fixture::SHOP;

/// The mail server, and what has reached subscribers, as somebody outside would note it.
#[derive(Clone, Default)]
pub(super) struct Post {
    pub(super) refused: BTreeSet<Box<str>>,
    pub(super) is_down: bool,
    /// The seats that the holder of an open right knows of, and the earliest time at which silence may count.
    reached: BTreeMap<RightId, (Vec<u32>, u64)>,
}

impl Theatre {
    /// Notes that the offer of a right has reached its holder, who needs some days to answer.
    pub(super) fn reach(&mut self, id: RightId, days: u64) {
        let Some(right) = self.state().seat_right(id).filter(|right| right.state.is_undecided()) else { return };
        let days = if days > 0 && right.continues(self.state()) { days + 13 } else { days };
        let known = (self.seats(right), self.now_ms() + days * DAY_MS);
        if self.post.reached.get(&id).is_none_or(|(seats, _)| *seats != known.0) {
            self.post.reached.insert(id, known);
        }
    }

    pub(super) fn forget_reach(&mut self, id: RightId) {
        self.post.reached.remove(&id);
    }

    fn deliver(&mut self, kind: &MessageKind, days: u64) {
        if let MessageKind::SeatRight(about) = kind
            && about.news.has_offer()
            && self.state().seat_right(about.right).is_some_and(|right| right.state == RightState::Open)
        {
            self.reach(about.right, days);
        }
    }

    /// Returns whether more is due.
    pub(super) fn tick(&mut self) -> bool {
        let before = self.rights();
        let reply = self.office.apply(Command::Tick).unwrap();
        for old in before.iter().filter(|old| old.state == RightState::Open) {
            let Some(new) = self.state().seat_right(old.id) else { continue };
            if matches!(new.state, RightState::Lapsed | RightState::Kept(_)) {
                let (seats, from_ms) = self.post.reached.get(&old.id).unwrap_or_else(|| panic!("nobody told {old:?}"));
                assert!(
                    *seats == self.seats(old) && *from_ms <= self.now_ms(),
                    "{old:?} was told too little or too late"
                );
                assert!(
                    new.state == RightState::Lapsed || new.quoted <= old.quoted,
                    "{new:?} costs more than was said"
                );
            }
        }
        let state = &self.office.fixture.state;
        let is_open = |id: &RightId| {
            state.seat_right(*id).is_some_and(|right| matches!(right.state, RightState::Open | RightState::Ordered(_)))
        };
        let is_moving =
            |id: &RightId| state.seat_right(*id).is_some_and(|right| matches!(right.state, RightState::Moving(_)));
        self.post.reached.retain(|id, known| {
            // Whoever has sent wishes knows of the offer, and may still order it.
            known.1 = if is_moving(id) { 0 } else { known.1 };
            is_open(id) || is_moving(id)
        });
        reply == Reply::Ticked { more: true }
    }

    pub(super) fn send_mail(&mut self) {
        let waiting =
            self.state().messages_from(MessageId(0)).filter(|message| message.is_waiting() && !self.post.is_down);
        for message in waiting.cloned().collect::<Vec<_>>() {
            let error = self.post.refused.contains(&message.to).then(|| "no mailbox".into());
            if error.is_none() {
                self.deliver(&message.kind, 1);
            }
            self.office.fixture.must(ReportMessage { id: message.id, error }.into_command());
        }
    }

    /// Ticks off the letters that are not posted yet. Returns them.
    pub(super) fn post_letters(&mut self) -> Vec<MessageId> {
        let unposted: Vec<_> =
            self.state().letters_of(SHOP).filter(|letter| letter.posted_at_ms.is_none()).cloned().collect();
        for letter in &unposted {
            self.deliver(&letter.kind, 6);
        }
        let letters: Vec<_> = unposted.iter().map(|letter| letter.id).collect();
        if !letters.is_empty() {
            self.apply(PostLetters { organization: SHOP, letters: letters.clone(), is_posted: true }).unwrap();
        }
        letters
    }

    pub(super) fn ring(&mut self, right: RightId) -> bool {
        let command = AnswerRight { right, organization: Some(SHOP), answer: Answer::Told };
        let is_told = self.office.apply(command.into_command()).is_ok();
        if is_told {
            self.reach(right, 6);
        }
        is_told
    }

    fn to_post(&self) -> Vec<(&'static str, PostReason)> {
        let unposted = self.state().letters_of(SHOP).filter(|letter| letter.posted_at_ms.is_none());
        let listed = unposted.filter(|letter| self.state().addressee(&letter.kind).is_some());
        let mut all: Vec<_> = listed
            .filter_map(|letter| Some((letter.kind.name(), letter.reason(self.state(), true, self.now_ms())?)))
            .collect();
        all.sort_by_key(|(name, _)| *name);
        all
    }
}

fn raise_prices(theatre: &mut Theatre) {
    let old = theatre.state().package(package(theatre.season)).unwrap().clone();
    let mut dearer =
        UpdatePackage { id: old.id, organization: SHOP, expected: old.version, details: old.details.clone() };
    dearer.details.prices.iter_mut().for_each(|one| one.price += 300);
    theatre.apply(dearer).unwrap();
}

/// Helga has seat 1, a postal address and no e-mail address, and is invited.
fn with_helga(is_continuing: bool) -> (Theatre, RightId) {
    let mut theatre = Theatre::new(1, |_, package| package.is_continuing = is_continuing);
    let helga = CustomerDetails { emails: [].into(), ..details("helga") };
    theatre.import(vec![ImportedSubscriber { details: helga, ..row("helga", 1, 1) }]);
    theatre.open();
    let id = theatre.rights()[0].id;
    (theatre, id)
}

#[test]
fn a_refused_invitation_keeps_the_seats_until_staff_have_rung() {
    let mut theatre = between_seasons(false);
    theatre.post.refused.insert(email("ben"));
    theatre.roll_over();
    theatre.open();
    assert_eq!(theatre.to_post(), [("renewal", PostReason::EmailFailed)]);
    theatre.wait_days(ANSWER_MS + 5 * DAY_MS);
    let ben = theatre.right("ben");
    assert_eq!((&theatre.right("ada").state, theatre.on_each_date(2)), (&RightState::Lapsed, [Blocked; 3]));
    assert!(ben.is_untold() && !ben.is_overdue() && theatre.news(ben.id) == [News::Invited]);
    assert_eq!(theatre.answer(ben.id, Answer::Told), Err(Conflict::RightNotOpen.into()), "that is for staff to say");

    assert!(theatre.ring(ben.id));
    theatre.wait_days(OFFER_MS - DAY_MS);
    assert_eq!(theatre.on_each_date(2), [Blocked; 3]);
    theatre.wait_days(DAY_MS);
    assert_eq!((&theatre.right("ben").state, theatre.on_each_date(2)), (&RightState::Lapsed, [Free; 3]));
}

#[test]
fn an_email_that_goes_out_late_leaves_the_list_and_gives_time_to_answer() {
    let mut theatre = between_seasons(false);
    theatre.post.is_down = true;
    theatre.roll_over();
    theatre.open();
    assert_eq!(theatre.to_post(), []);
    theatre.wait_days(ANSWER_MS + DAY_MS);
    assert_eq!(theatre.to_post(), [("renewal", PostReason::EmailNotSent); 2]);
    theatre.post.is_down = false;
    theatre.wait(0);
    assert_eq!((theatre.to_post(), theatre.right("ben").offered_until_ms), (vec![], theatre.now_ms() + OFFER_MS));
}

#[test]
fn somebody_without_email_is_invoiced_only_after_their_letter_and_gets_the_rest_by_post() {
    let (mut theatre, helga) = with_helga(true);
    theatre.wait_days(ANSWER_MS + DAY_MS);
    assert_eq!(
        (&theatre.rights()[0].state, theatre.to_post()),
        (&RightState::Open, vec![("renewal", PostReason::NoEmail)])
    );
    theatre.post_letters();
    theatre.wait_days(18 * DAY_MS);
    assert_eq!((&theatre.rights()[0].state, theatre.post_letters().len()), (&RightState::Open, 1), "the reminder");
    theatre.wait_days(DAY_MS);
    assert!(matches!(theatre.rights()[0].state, RightState::Kept(_)));
    assert_eq!(theatre.to_post(), [("invoice", PostReason::NoEmail), ("tickets", PostReason::NoEmail)]);

    let id = theatre.state().seat_right(helga).unwrap().customer.unwrap();
    theatre.apply(EraseCustomer { organization: SHOP, id }).unwrap();
    assert_eq!(theatre.to_post(), []);
    theatre.wait(LETTER_KEPT_MS);
    theatre.wait(0);
    assert_eq!(theatre.state().letters_of(SHOP).count(), 0);
}

#[test]
fn a_tick_can_be_undone_and_a_letter_with_an_older_offer_tells_nothing() {
    let (mut theatre, _) = with_helga(false);
    let letters = theatre.post_letters();
    assert!(!theatre.rights()[0].is_untold());
    theatre.apply(PostLetters { organization: SHOP, letters: letters.clone(), is_posted: false }).unwrap();
    theatre.wait_days(ANSWER_MS + DAY_MS);
    assert!(theatre.rights()[0].is_untold());

    theatre.offer(&theatre.rights()[0].clone(), &[2]).unwrap();
    theatre.apply(PostLetters { organization: SHOP, letters, is_posted: true }).unwrap();
    assert!(theatre.rights()[0].is_untold() && theatre.to_post().len() == 1);
}

#[test]
fn a_first_email_address_gets_the_invitation() {
    let (mut theatre, helga) = with_helga(false);
    let customer = theatre.state().customer(theatre.rights()[0].customer.unwrap()).unwrap().clone();
    let change = CustomerChange::Edit { expected: customer.version, details: details("helga") };
    theatre.apply(ChangeCustomer { organization: SHOP, id: customer.id, change }).unwrap();
    assert_eq!((theatre.news(helga), theatre.to_post()), (vec![News::Invited], vec![]));
    assert!(!theatre.rights()[0].is_untold());
}

#[test]
fn an_earlier_deadline_has_to_be_told_again() {
    let mut theatre = in_renewal(false);
    theatre.post.refused.insert(email("ben"));
    let answer_by_ms = theatre.now_ms() + 5 * DAY_MS;
    theatre
        .change(RenewalChange::Terms(RenewalTerms { answer_by_ms, swaps_until_ms: answer_by_ms, offer_ms: OFFER_MS }))
        .unwrap();
    theatre.wait_days(6 * DAY_MS);
    assert_eq!([&theatre.right("ada").state, &theatre.right("ben").state], [&RightState::Lapsed, &RightState::Open]);
}

#[test]
fn a_price_above_last_seasons_needs_a_yes_also_after_a_pause_and_the_archive() {
    let mut theatre = between_seasons(true);
    theatre.wait(crate::fixture::SHOW_START_MS + 90 * DAY_MS - theatre.now_ms());
    assert!(theatre.office.archive_later() < 2, "no order was archived");
    raise_prices(&mut theatre);
    theatre.roll_over();
    theatre.open();
    let (ada, ben) = (theatre.right("ada"), theatre.right("ben"));
    assert_eq!([&ada, &ben].map(|right| right.former_price(theatre.state())), [Some(2 * BACK), Some(FRONT)]);
    theatre.answer(ada.id, Answer::Continue).unwrap();
    theatre.answer(ben.id, Answer::Pause).unwrap();

    theatre.season = 2;
    raise_prices(&mut theatre);
    theatre.roll_over();
    theatre.open();
    theatre.wait_days(ANSWER_MS);
    assert!(matches!(theatre.right("ada").state, RightState::Kept(_)), "she has agreed to this price");
    assert_eq!(theatre.right("ben").state, RightState::Lapsed);
}

#[test]
fn wishes_and_a_failed_payment_get_one_email_each() {
    let mut theatre = in_renewal(false);
    let (ada, ben) = (theatre.right("ada").id, theatre.right("ben").id);
    for seat in [3, 4] {
        theatre.wait(1);
        theatre.answer(ben, Answer::Move(vec![wish(&[seat])])).unwrap();
    }
    let (hold, pay) = (theatre.hold(ada).unwrap(), theatre.office.pay_online());
    theatre.order("ada", hold, pay).unwrap();
    theatre.wait(DAY_MS);
    assert_eq!([theatre.news(ada), theatre.news(ben)], [[News::Invited, News::NotPaid], [News::Invited, News::Wished]]);
}

#[test]
fn a_cancelled_date_does_not_hide_a_higher_price() {
    let mut theatre = between_seasons(true);
    raise_prices(&mut theatre);
    theatre.set_date(1, ShowtimeState::Cancelled);
    theatre.roll_over();
    theatre.open();
    let ben = theatre.right("ben");
    assert!(ben.quoted < FRONT && ben.former_price(theatre.state()) == Some(FRONT), "{ben:?}");
}

#[test]
fn a_cancellation_that_waits_for_staff_stops_the_invoice() {
    let mut theatre = in_renewal(true);
    let notices = ["ada", "ben"].map(|name| {
        let Origin::Season(first) = theatre.right(name).origin else { panic!() };
        let order = theatre.state().season_ticket(first).unwrap().order;
        let unproved = DeclareTermination {
            refund: None,
            ..theatre.office.notice(order, Contract::Subscription, Some(Ending::Term))
        };
        theatre.apply(unproved.clone()).unwrap();
        unproved.id
    });
    theatre.wait_days(ANSWER_MS + DAY_MS);
    assert_eq!(
        (&theatre.right("ada").state, theatre.news(theatre.right("ada").id)),
        (&RightState::Open, vec![News::Invited])
    );

    for (id, change) in notices.into_iter().zip([TerminationChange::CarryOut(RefundId(1)), TerminationChange::Close]) {
        theatre
            .apply(ChangeTermination { id, organization: Some(SHOP), change, expected_refund: booking::Added(None) })
            .unwrap();
    }
    theatre.wait_days(3 * DAY_MS);
    assert!(
        theatre.right("ada").state == RightState::Ended && matches!(theatre.right("ben").state, RightState::Kept(_))
    );
}
